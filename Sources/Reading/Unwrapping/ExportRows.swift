/// Splits the beginning of an export into rows, whether or not they hold log lines.
public enum ExportRows {
  /// The cells of each row of a table, without empty rows and rules.
  public static func cells(in text: [UInt8], separator: UInt8) -> [[String]] {
    var (rows, position) = ([[String]](), 0)
    while position < text.count {
      let cells = Cell.row(of: text.span, &position, separator: separator).cells
      if cells.contains(where: { $0.holdsWords(text.span) }) { rows.append(cells.map { text.span.text($0.text) }) }
    }
    return rows
  }

  /// The keys of each innermost JSON object, as paths such as `host.name`; empty if the text is no JSON.
  public static func keys(in text: [UInt8]) -> [[String]] {
    var (reader, rows) = (RowReader(titles: [:]), [[Cell]]())
    guard reader.read(text, as: .json, { rows.append($0) }), let titles = reader.titles else { return [] }
    return rows.map { row in row.compactMap { titles[$0.column].map { String($0.dropFirst()) } } }
  }
}
