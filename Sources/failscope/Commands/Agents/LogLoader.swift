import Analyzer
import ArgumentParser
import Model
import Diagnosis
import Reading
import Reporting

/// Reads logs for the tools, with the options that the user gave to the command.
struct LogLoader {
  let files: FileAccess
  let redaction: RedactionOptions
  let parsers: ParserOptions

  /// Analyzes logs as the command line would with the same options.
  ///
  /// Throws `Failure` or an error of ArgumentParser.
  func analysis(
    of paths: [String],
    _ arguments: ToolArguments,
    hypotheses: [HypotheticalSetting] = [],
    selection: EventSelection? = nil
  ) throws -> AnalysisResult {
    var options = parsers.parserDirectories.map { "--parsers=\($0)" }
    options += arguments.text(.since).map { ["--since=\($0)"] } ?? []
    options += arguments.text(.until).map { ["--until=\($0)"] } ?? []
    options += arguments.texts(.timezone).map { "--timezone=\($0)" }
    let input = try InputOptions.parse(options + ["--"] + paths.map { try files.readable($0) })
    let run = try AnalysisRun(FetchedLogs(input), hypotheses: hypotheses, selection: selection)
    var result = run.result
    if !result.isRecognised { try run.requireRecognition() }
    result.report.input.warnings += AnalysisRun.complaints(about: input.reading, sources: result.sources)
    return result
  }

  /// The redacted report on logs, or one that was saved as JSON.
  func report(on path: String, _ arguments: ToolArguments) throws -> Report {
    let file = try files.readable(path)
    let report = try InputKind(at: file) == .report ? ReportInput.report(file) : analysis(of: [path], arguments).report
    return Redactor(plan: redaction.plan, for: report).redacted(report)
  }
}
