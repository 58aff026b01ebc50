public import Model
import Reading

/// The rows and columns of a table or of JSON, to say why no line of it was recognised.
public struct ExportOutline: Sendable {
  public let source: SourceID
  /// Nil if only the beginning was seen, and a row is not one line.
  public let rows: Int?
  /// The titles of a table, or the keys of JSON objects.
  public let columns: [String]
  public let isJSON: Bool

  private static let messageWords: Set<String> = [
    "message", "msg", "log", "line", "text", "body", "content", "raw", "original", "payload", "textpayload",
  ]

  /// The column whose name suggests that it holds the log line.
  public var messageColumn: String? {
    columns.first { column in
      let word = String(column.lowercased().split { !$0.isLetter }.last ?? "")
      return Self.messageWords.contains(word) || word.hasSuffix("message")
    }
  }
}

/// Keeps the beginning of the first input, since a pipe cannot be read again.
struct FirstLines {
  private var text: [UInt8] = []
  /// The lines that are not empty.
  private var count = 0
  private var source: SourceID?

  /// No further line is kept after this many bytes.
  private static let enough = 16 << 10
  /// The reader has cut off a line of this length.
  private static let longestLine = 1 << 20
  /// A title or a note may stand above the header.
  private static let linesAboveHeader = 5

  mutating func consume(_ batch: LineBatch) {
    guard source == nil, let first = batch.lines.first(where: { $0.source >= 0 }) else { return }
    source = SourceID(Int(first.source))
    for record in batch.lines {
      guard text.count < Self.enough else { break }
      text += batch.bytes[record.range].prefix(Self.longestLine)
      text.append(0x0A)
      if !record.range.isEmpty { count += 1 }
    }
  }

  /// Nil unless no program was found, and the input begins with JSON objects or a table with a header.
  func outline(in result: AnalysisResult) -> ExportOutline? {
    let tallies = result.report.input.sources
    guard !result.isRecognised, let source, result.sources.indices.contains(source.index), let found = objects ?? table
    else { return nil }
    let own = zip(result.sources, tallies).filter { $0.0.input == result.sources[source.index].input }
    let lines = own.reduce(0) { $0 + $1.1.lines - $1.1.recognisedLines }
    let isWhole = lines <= count && text.count < Self.longestLine
    let hasRowPerLine = found.rows > 1 && found.above + found.rows == count
    return ExportOutline(
      source: source,
      rows: isWhole ? found.rows : hasRowPerLine ? lines - found.above : nil,
      columns: found.columns,
      isJSON: found.above == 0
    )
  }

  /// `above` is the number of lines up to the header.
  private typealias Rows = (columns: [String], rows: Int, above: Int)

  private var objects: Rows? {
    guard text.first(where: { $0 > 0x20 && $0 != UInt8(ascii: "[") }) == UInt8(ascii: "{") else { return nil }
    let rows = ExportRows.keys(in: text)
    let keys = Array(rows.joined()).distinct
    return keys.isEmpty ? nil : (keys, rows.count, 0)
  }

  private var table: Rows? {
    for separator in ",;\t|".utf8 {
      let rows = ExportRows.cells(in: text, separator: separator)
      for (index, header) in rows.prefix(Self.linesAboveHeader + 1).enumerated() {
        let body = rows[(index + 1)...]
        if Self.isHeader(header, of: body) { return (header.filter { !$0.isEmpty }, body.count, index + 1) }
      }
    }
    return nil
  }

  /// Whether a row has only names, one of them above numbers or times, which tells it from prose and from data.
  private static func isHeader(_ cells: [String], of body: ArraySlice<[String]>) -> Bool {
    let rows = body.filter { $0.count == cells.count }
    let names = cells.filter { !$0.isEmpty }
    func isNumeric(_ cell: String) -> Bool { cell.first?.isNumber == true || cell.count(where: \.isNumber) >= 4 }
    return names.count > 1 && !rows.isEmpty && rows.count * 4 >= body.count * 3
      && names.allSatisfy { $0.first?.isNumber == false && !$0.contains { ":=".contains($0) } }
      && cells.indices.contains { column in !isNumeric(cells[column]) && rows.allSatisfy { isNumeric($0[column]) } }
  }
}
