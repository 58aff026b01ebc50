/// The rows that a statement returned, as text.
public struct Rows: Hashable, Sendable {
  /// One list per row; nil is null.
  public var values: [[String?]] = []

  /// Nil also if the row or column does not exist.
  public func value(_ column: Int, ofRow row: Int = 0) -> String? {
    guard values.indices.contains(row), values[row].indices.contains(column) else { return nil }
    return values[row][column]
  }

  package func integer(_ column: Int, ofRow row: Int = 0) -> Int? { value(column, ofRow: row).flatMap { Int($0) } }
}
