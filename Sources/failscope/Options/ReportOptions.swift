import Analyzer
import ArgumentParser
import Model
import Reporting

enum ReportFormat: String, OptionWord {
  case terminal
  case json
  case markdown
  case html
  case jira
  case gitlab
  case pagerduty
  case otlp
  case chromeTrace = "chrome-trace"
  case csv
  case cloudevents

  /// The format implied by a file's extension.
  init?(fileName: String) {
    guard let dot = fileName.lastIndex(of: ".") else { return nil }
    switch fileName[fileName.index(after: dot)...].lowercased() {
    case "html", "htm": self = .html
    case "json": self = .json
    case "md": self = .markdown
    case "csv": self = .csv
    default: return nil
    }
  }
}

/// When `--fail-on` ends the program with status 2.
enum FailureThreshold: String, OptionWord {
  case incident
  /// The cluster is degraded or down at the end of the log.
  case degraded
  /// Writes fail at the end of the log.
  case outage

  func isMet(by report: Report) -> Bool {
    switch (self, report.verdict.status) {
    case (.incident, _): !report.incidents.isEmpty
    case (.degraded, .degraded), (.degraded, .outage), (.outage, .outage): true
    case (.degraded, _), (.outage, _): false
    }
  }
}

extension Report {
  /// Renders the report with default options; `events` is used only for HTML.
  func text(in format: ReportFormat, events: [PageEvent] = []) throws -> String {
    switch format {
    case .terminal: terminal(self)
    case .json: try json(self)
    case .markdown: markdown(self)
    case .html: html(self, events: events)
    case .jira: jira(self)
    case .gitlab: gitLabTimeline(self)
    case .pagerduty: try pagerDuty(self)
    case .otlp: openTelemetryTrace(self)
    case .chromeTrace: chromeTrace(self)
    case .csv: csv(self)
    case .cloudevents: try cloudEvents(self)
    }
  }

  /// Writes the report in the format implied by the file's extension.
  func save(to path: String) throws {
    try System.saveResult(Array(text(in: ReportFormat(fileName: path) ?? .terminal).utf8), to: path)
  }
}

struct ReportOptions: ParsableArguments {
  @Option(
    name: .customLong("format"),
    help: """
      Format of the report. (default: by the name of the output file if it ends in .html, .json, .md or .csv, else \
      terminal)
      """
  )
  var chosenFormat: ReportFormat?

  @Flag(help: "Show all phases, evidence, settings and advice. On a terminal, the report opens in $PAGER.")
  var full = false

  @Option(help: "Whether to use colours in the terminal report. auto follows NO_COLOR and TERM=dumb.")
  var color = ColorChoice.auto

  @Option(
    help: ArgumentHelp(
      "Width of the terminal report. (default: that of the terminal, else COLUMNS, else 80)",
      valueName: "columns"
    ),
    transform: OptionValues.width
  )
  var width: Int?

  @Flag(help: "Use only ASCII characters in the terminal report.")
  var ascii = false

  @Option(
    name: [.customShort("o"), .long],
    help: ArgumentHelp("Write the report to FILE instead of standard output.", valueName: "file"),
    completion: .file()
  )
  var output: String?

  @Option(
    help: ArgumentHelp(
      "End with status 2 if there was an incident, or if the cluster is degraded (or worse) or has an outage at the end "
        + "of the log.",
      valueName: "threshold"
    )
  )
  var failOn: FailureThreshold?

  @OptionGroup(title: "Redaction")
  var redaction: RedactionOptions

  var format: ReportFormat { chosenFormat ?? output.flatMap { ReportFormat(fileName: $0) } ?? .terminal }

  func write(_ result: AnalysisResult, threads: Int) throws {
    let file = output == "-" || output == "/dev/stdout" ? nil : output
    let (report, events) = redaction.applied(to: result, listsEvents: format == .html)
    if format == .json, file == nil { return try json(report) { try StandardOutput.write($0) } }
    guard format == .terminal else {
      return try Self.write(Array(report.text(in: format, events: events).utf8), to: file)
    }
    let display = file == nil ? Display.standardOutput : .file
    let options = TerminalOptions(
      width: display.width(width),
      height: display.rows,
      color: display.isColored(color),
      ascii: ascii,
      isBrief: !full,
      threads: threads
    )
    let text = terminalBytes(report, options: options)
    if full, display.isTerminal, Pager.show(text) { return }
    try Self.write(text, to: file)
  }

  private static func write(_ bytes: [UInt8], to file: String?) throws {
    guard let file else { return try StandardOutput.write(bytes) }
    try System.saveResult(bytes, to: file)
  }
}
