import Model
import Reporting

/// Writes a JSON and a Markdown file for each incident into a directory.
public enum ReportDirectory {
  /// The directory at `path` must exist; `replaceFile` must be atomic, so that nobody reads an incomplete file.
  public static func write(
    _ alert: Alert,
    to path: String,
    replaceFile: (String, [UInt8]) throws -> Void
  ) -> AlertSender.Outcome {
    do {
      let name = path + "/" + fileName(alert.id)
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
