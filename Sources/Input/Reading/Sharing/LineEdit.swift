import Model

/// What is shown in the place of a line, both without the wrapper of a collector.
package struct LineEdit: Sendable {
  let line: [UInt8]
  package let shown: [UInt8]
  /// The further lines of the input over which a terminal or a collector has spread it.
  package var continuation: Range<Int> = 0..<0

  /// So many bytes at either end tell lines apart well enough to look them up.
  fileprivate static let lengthOfKey: Int = 12
}

extension [LineEdit] {
  /// Makes the edits in a line as it was saved, and keeps its wrapper.
  ///
  /// `isWhole` is false if a text was not found as it was read. The line is then cut, so that nothing of that remains.
  package func applied(to saved: ArraySlice<UInt8>) -> (line: [UInt8], isWhole: Bool) {
    var line: [UInt8] = Self.withoutColours([UInt8](saved))
    if let edit = only {
      for encoding in [Cell.Encoding.verbatim, .quoted, .octal] {
        let written: [UInt8] = encoding == .verbatim ? edit.line : edit.line.encoded(as: encoding)
        guard let start = line.span.firstIndex(of: written.span, from: 0) else { continue }
        line.replaceSubrange(start..<start + written.count, with: edit.shown.encoded(as: encoding))
        return (line, true)
      }
    }
    let byEnding = Dictionary(grouping: self) { $0.line.suffix(LineEdit.lengthOfKey) }
    var made: Int = 0
    line = Self.edit(stringsIn: line, by: byEnding, made: &made, depth: 2)
    guard made < count else { return (line, true) }
    guard let edit = only, case let opening = [UInt8](edit.line.prefix(LineEdit.lengthOfKey)),
      let start = line.span.firstIndex(of: opening.span, from: 0)
    else { return ([], false) }
    return (line[..<start] + edit.shown, false)
  }

  /// A string of JSON may hold several lines, or the object of another collector.
  private static func edit(
    stringsIn text: [UInt8],
    by edits: [ArraySlice<UInt8>: [LineEdit]],
    made: inout Int,
    depth: Int
  ) -> [UInt8] {
    guard depth > 0 else { return text }
    let cells: [Cell] = RecordCells.strings(inJSON: text).map { Cell(text: $0, encoding: .json) }
    return text.changing(cells) { _, string in
      let lines: [[UInt8]] = string.split(separator: .lineFeed, omittingEmptySubsequences: false).map { written in
        let whole: [UInt8] = withoutColours([UInt8](written))
        let line: ArraySlice<UInt8> = whole[whole.span.trimmingEnd(whole.indices)]
        let candidates: [LineEdit] = (1...LineEdit.lengthOfKey).flatMap { edits[line.suffix($0)] ?? [] }
        guard let found = candidates.last(where: { line.suffix($0.line.count) == $0.line[...] }) else {
          return edit(stringsIn: [UInt8](written), by: edits, made: &made, depth: depth - 1)
        }
        made += 1
        return line.dropLast(found.line.count) + found.shown
      }
      return [UInt8](lines.joined(separator: [.lineFeed]))
    }
  }

  private static func withoutColours(_ line: consuming [UInt8]) -> [UInt8] {
    let end: Int = EscapeSequences.strip(&line, 0, line.count)
    line.removeLast(line.count - end)
    return line
  }
}
