/// Splits the beginning of an export into rows, whether or not they hold log lines.
public enum ExportRows {
  /// The cells of each row of a table, without empty rows and rules.
  public static func cells(in text: [UInt8], separator: UInt8) -> [[String]] {
    var rows: [[String]] = []
    Cell.rows(of: text.span, separator: separator) { cells in rows.append(cells.map { text.span.text($0.text) }) }
    return rows
  }

  /// The keys of each innermost JSON object, as paths such as `host.name`; empty if the text is no JSON.
  public static func keys(in text: [UInt8]) -> [[String]] {
    var (reader, rows) = (RowReader(titles: [:]), [[Cell]]())
    guard reader.read(text, as: .json, { rows.append($0) }), let titles = reader.titles else { return [] }
    return rows.map { row in row.compactMap { titles[$0.column].map { String($0.dropFirst()) } } }
  }
}
