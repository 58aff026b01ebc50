package import Analyzer
package import Model
import Diagnosis
import Reading
import Reporting

/// Logs that a tool asks for, with times, zones and settings written as on the command line.
package struct LogRequest {
  package let paths: [String]
  package let since: String?
  package let until: String?
  package let zones: [String]
  package let whatIf: String?
  package let selection: EventQuery?
}

/// The commands behind the tools, so that an agent gets the same answers as a user.
package protocol ToolCommands {
  func analysis(_ request: LogRequest) throws -> AnalysisResult
  func savedReport(at path: String) throws -> Report
  func explanation(of text: String, width: Int) throws -> String
  func message(for error: any Error) -> String
}

/// Reads logs for the tools, within the folders that the user allows.
struct LogLoader {
  let files: FileAccess
  let redaction: RedactionPlan
  let commands: any ToolCommands

  func analysis(of paths: [String], _ arguments: ToolArguments, selection: EventQuery? = nil) throws -> AnalysisResult {
    let request = LogRequest(
      paths: try paths.map(files.readable),
      since: arguments.text(.since),
      until: arguments.text(.until),
      zones: arguments.texts(.timezone),
      whatIf: arguments.text(.whatIf),
      selection: selection
    )
    return try commands.analysis(request)
  }

  /// The redacted report on logs, or one that was saved as JSON.
  func report(on path: String, _ arguments: ToolArguments) throws -> Report {
    let file = try files.readable(path)
    let report =
      try InputKind(at: file) == .report ? commands.savedReport(at: file) : analysis(of: [path], arguments).report
    return Redactor(plan: redaction, for: report).redacted(report)
  }
}
