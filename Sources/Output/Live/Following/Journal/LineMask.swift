import Reading
import Reporting

/// Turns the lines of one input into what the journal may keep of them.
struct LineMask {
  private let disclosure: StreamDisclosure
  private var redactor = LogRedactor()

  init(_ catalogue: ParserCatalogue) { disclosure = StreamDisclosure(catalogue) }

  /// Nil for a line that has nothing to hide.
  mutating func changed(_ lines: [ArraySlice<UInt8>]) -> [[UInt8]?] {
    zip(lines, disclosure.shown(lines)).map { line, shown in redactor.changed(shown?[...] ?? line) ?? shown }
  }
}
