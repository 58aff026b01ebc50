import Model
import Reporting

/// Writes a JSON and a Markdown file for each incident into a directory.
public struct ReportDirectory: Sendable {
  /// The directory, which must exist.
  private let path: String
  /// Replaces a file atomically, so that nobody reads an incomplete one.
  private let replaceFile: @Sendable (String, [UInt8]) throws -> Void

  public init(path: String, replaceFile: @escaping @Sendable (String, [UInt8]) throws -> Void) {
    self.path = path
    self.replaceFile = replaceFile
  }

  public func write(_ alert: Alert) async -> AlertSender.Outcome {
    do {
      let name = path + "/" + Self.fileName(alert.id)
      try replaceFile(name + ".json", Array(try json(alert.report).utf8))
      try replaceFile(name + ".md", Array(markdown(alert.report).utf8))
      return .delivered
    } catch {
      return .failed("the files of \(alert.id) could not be written: \(error)")
    }
  }

  /// Replaces every character that could leave the directory.
  public static func fileName(_ id: String) -> String {
    String(id.map { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_" || $0 == "-") ? $0 : "-" })
  }
}
