public import Model

/// Reads files that `failscope analyze --format json` wrote.
public enum ReportFile {
  /// Throws `ReportFileError` if the bytes are not a report, or of another version.
  public static func report(from bytes: [UInt8]) throws(ReportFileError) -> Report {
    struct Head: Decodable { var schema: String? }
    guard let head = try? Head(json: bytes) else { throw JSONValue(parsing: bytes) == nil ? .notJSON : .noReport }
    guard let schema = head.schema else { throw .noReport }
    guard schema == ReportSchema.identifier else { throw .unknownSchema(schema) }
    do {
      return try Report(json: bytes)
    } catch {
      throw .incomplete((error as? DecodingError).map(place) ?? "")
    }
  }

  private static func place(of error: DecodingError) -> String {
    let path: [any CodingKey] =
      switch error {
      case .keyNotFound(let key, let context): context.codingPath + [key]
      case .typeMismatch(_, let context), .valueNotFound(_, let context), .dataCorrupted(let context):
        context.codingPath
      @unknown default: []
      }
    return path.map(\.stringValue).joined(separator: ".")
  }
}

public enum ReportFileError: Error, CustomStringConvertible {
  case notJSON
  case noReport
  case unknownSchema(String)
  /// A key is missing or has the wrong type; the value is its path.
  case incomplete(String)

  public var description: String {
    switch self {
    case .notJSON: "is not JSON"
    case .noReport: "is not a report"
    case .unknownSchema(let schema): "has the unknown format '\(schema)'"
    case .incomplete(let place): "is damaged at '\(place)'"
    }
  }
}
