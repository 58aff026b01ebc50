import Analyzer
import ArgumentParser
import FailscopeKit
import Model
import Platform
import Reporting

extension ReportFormat: OutputFormat {
  /// Whether its sentences on one incident depend on those that follow.
  var needsAllIncidents: Bool { [.terminal, .summary, .markdown, .html, .jira].contains(self) }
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

  @Flag(name: .customLong("json"), help: .json)
  var wantsJSON = false

  @Flag(help: "Show all phases, evidence, settings and advice. On a terminal, the report opens in $PAGER.")
  var full = false

  @Flag(help: "Write only what the first screen says, with --format markdown or jira.")
  var short = false

  @Option(
    help: ArgumentHelp("Describe only the incident with this number in the list.", valueName: "n"),
    transform: OptionValues.number(in: 1...Int.max, "Write the number of an incident, from 1 on")
  )
  var incident: Int?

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

  var format: ReportFormat { chosenFormat ?? output.flatMap { ReportFormat(fileName: $0) } ?? .terminal }

  mutating func validate() throws {
    if wantsJSON { chosenFormat = try chosenFormat?.replacedByJSON() ?? .json }
    if short, full || ![.terminal, .summary, .markdown, .jira].contains(format) {
      throw ValidationError(
        "--short is for --format markdown and jira, without --full. For JSON, use --format summary."
      )
    }
  }

  func write(_ result: AnalysisResult, lines: [NearbyLine] = [], redaction: RedactionOptions, input: InputOptions)
    throws
  {
    var (report, events, timelines) = redaction.plan.applied(
      to: result,
      page: format == .html ? result.pageEvents(with: lines) : []
    )
    try report.choose(incident: incident)
    if let chosen = report.chosenIncident, !format.needsAllIncidents {
      (report.incidents, report.chosenIncident) = ([report.incidents[chosen]], nil)
    }
    if format == .json, file == nil { return try json(report) { try StandardOutput.write($0) } }
    guard format == .terminal else {
      return try Self.write(
        Array(report.text(in: format, events: events, timelines: timelines, isShort: short).utf8),
        to: file
      )
    }
    let display = file == nil ? Display.standardOutput : .file
    var options = TerminalOptions(
      width: display.width(width),
      color: display.isColored(color),
      ascii: ascii,
      isBrief: !full,
      threads: input.threads
    )
    if redaction.redact.isEmpty { options.checkArguments = input.checkArguments }
    let text = terminalBytes(report, options: options)
    if full, display.isTerminal, Pager.show(text) { return }
    try Self.write(text, to: file)
  }

  /// Nil for standard output.
  private var file: String? { output == "-" || output == "/dev/stdout" ? nil : output }

  func write(text: String) throws { try Self.write(Array(text.utf8), to: file) }

  private static func write(_ bytes: [UInt8], to file: String?) throws {
    guard let file else { return try StandardOutput.write(bytes) }
    try System.saveResult(bytes, to: file)
  }
}
