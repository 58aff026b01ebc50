@_exported public import Analyzer
@_exported public import Model
import Platform
import Reporting

/// Turns the logs of a cluster into a report.
public struct LogAnalyzer: Sendable {
  /// Why there is no report.
  public struct Failure: Error, CustomStringConvertible {
    public let description: String
  }

  /// Events kept in memory; the longest incidents have a few thousand, and a smaller window is no faster.
  package static let window = 20_000

  /// Such as `since`, `until` and `parserDirectories`.
  public var options: AnalysisOptions

  /// Without options, it reads logs as the command line does.
  public init(options: AnalysisOptions? = nil) {
    self.options = options ?? AnalysisOptions(version: Version.current, window: Self.window)
  }

  /// The report on files, folders and archives, with passwords and the literals of statements hidden.
  ///
  /// Throws `Failure` if an input cannot be read to its end, or no line is recognised.
  public func report(onPaths paths: [String]) throws -> Report {
    let result = analysis(ofPaths: paths)
    guard result.isRecognised, !result.isPartlyUnread else {
      throw Failure(
        description: result.complaints.isEmpty ? "no line was recognised" : result.complaints.joined(separator: "\n")
      )
    }
    return Redactor(plan: RedactionPlan(hidden: []), for: result.report).redacted(result.report)
  }

  /// The report on the bytes of one log in any form that a file may have; they pass through a temporary file.
  public func report(onBytes bytes: [UInt8]) throws -> Report {
    var folder = try ScratchFolder()
    try folder.append(bytes, to: "stdin")
    let path = folder.path + "/stdin"
    var report = try report(onPaths: [path])
    _ = consume folder
    report.changeTexts { text, _ in text.replace(path, with: "-") }
    return report
  }

  /// The report on what could be read, with its events and the complaints about the rest; nothing in it is hidden.
  public func analysis(ofPaths paths: [String], progress: (AnalysisProgress) -> Void = { _ in }) -> AnalysisResult {
    BatchAnalysis(options: options).run(paths: paths, progress: progress)
  }
}
