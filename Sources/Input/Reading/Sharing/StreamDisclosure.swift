import Model
package import Parsers

/// Leaves of a growing log only what may be shown, line by line and within the wrappers of collectors.
package final class StreamDisclosure {
  private var scanner = InputScanner(input: .standardInput)
  private var table = SourceTable()
  private var disclosure: Disclosure
  private var linesRead: Int = 0

  package init(_ catalogue: ParserCatalogue) { disclosure = Disclosure(catalogue) }

  /// What stands in the place of each of the next lines; nil for one that is shown whole.
  package func shown(_ lines: [ArraySlice<UInt8>]) -> [[UInt8]?] {
    var edits = [[LineEdit]](repeating: [], count: lines.count)
    let bytes: [UInt8] = lines.reduce(into: []) { $0 += $1 + [.lineFeed] }
    for batch in [scanner.feed(bytes, into: &table), scanner.flush(into: &table)].compactMap(\.self) {
      for record in batch.lines {
        let (edit, index): (LineEdit?, Int) =
          (disclosure.shown(record, in: batch, isOfCluster: nil), Int(record.number) - 1 - linesRead)
        if let edit, edits.indices.contains(index) { edits[index].append(edit) }
      }
    }
    linesRead += lines.count
    return zip(lines, edits).map { $1.isEmpty ? nil : $1.applied(to: $0).line }
  }
}
