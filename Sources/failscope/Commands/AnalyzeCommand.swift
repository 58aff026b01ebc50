import Analyzer
import ArgumentParser
import Diagnosis
import FailscopeKit
import Model
import Platform

struct AnalyzeCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "analyze",
    abstract: "Report what failed, why, and what to do next.",
    usage: "failscope analyze [<options>] [<path> ...]",
    discussion: """
      Finds the incidents in the logs and reports on them. The files may come from several members and components, in any \
      order. Prefixes of Docker, kubectl, journald, syslog and others are recognised.

      From a log store (loki, victorialogs, elasticsearch, opensearch, cloudwatch), it reads the lines around changes \
      of leader and outages of the last 24 hours, or since --since.

      EXAMPLES:
        failscope --compose
        failscope --compose -- -p shop
        docker compose logs | failscope
        docker compose logs -f | failscope
        failscope analyze pg1.log pg2.log.gz etcd/ --timezone pg1=Europe/Berlin
        failscope analyze incident.log --since 21:57
        failscope analyze 'loki://loki:3100/?{namespace="db"}' --since 7d
        failscope analyze incident.log --full
        failscope analyze incident.log --output ticket.md
        failscope analyze incident.log --redact names,addresses -o incident.html
        failscope analyze incident.log --format summary | jq -r .title
        failscope analyze incident.log --what-if patroni.ttl=20,haproxy.inter=1s
        failscope analyze today.log --fail-on outage || page-someone

      FORMATS:
        terminal      text for people: one screen, or everything with --full
        summary       the first screen as JSON, for a ticket
        json          everything, for scripts; 'failscope schema' describes it
        markdown      for an issue on GitHub or GitLab
        html          a single page with diagrams, evidence and search
        jira          wiki markup for Jira
        gitlab        /timeline quick actions, to paste into a GitLab incident
        pagerduty     events for PagerDuty's Events API v2, one per line
        otlp          a trace for Jaeger or Tempo
        chrome-trace  a trace for Perfetto
        csv           the timeline for a spreadsheet
        cloudevents   a batch of CloudEvents 1.0

      \(ExitStatus.table(option: "--fail-on"))

      ENVIRONMENT AND FILES:
        NO_COLOR, TERM=dumb          no colours
        COLUMNS                      width of a report that is not on a terminal
        PAGER                        program that shows 'analyze --full'
        ~/.config/failscope/parsers  your own parser files; $XDG_CONFIG_HOME is
                                     used instead of ~/.config if it is set
        ~/.cache/failscope           when containers ended and started, and the
                                     lost commits that 'check' has counted; or in
                                     $XDG_CACHE_HOME
      """
  )

  @OptionGroup(title: "Input")
  var input: InputOptions

  @OptionGroup(title: "Input")
  var reading: ReadingOptions

  @OptionGroup(title: "Report")
  var report: ReportOptions

  @OptionGroup(title: "Redaction")
  var redaction: RedactionOptions

  @Option(
    name: .customLong("what-if"),
    help: ArgumentHelp(
      "Calculate how long each write outage would have been with other settings: patroni.ttl=20,haproxy.inter=1s. "
        + "A number without a unit has the unit of its setting. Can be repeated.",
      valueName: "settings"
    ),
    transform: OptionValues.hypotheses
  )
  var whatIf: [[HypotheticalSetting]] = []

  @Flag(
    name: .shortAndLong,
    help: "Follow the logs as 'tail' does. On a terminal, a pipe that stays open needs no option."
  )
  var follow = false

  func run() throws {
    try input.refuseOverwriting(report.output)
    if follow, !isWatchedPipe { return try followWithTail() }
    // The live screen has no pseudonyms.
    let screen = try isWatchedPipe && redaction.redact.isEmpty ? tail() : nil
    let pipe = try isWatchedPipe ? OpenPipe(screen: screen, after: follow ? 0 : OpenPipe.patience) : nil
    defer { pipe?.finish() }
    let run = try AnalysisRun(
      FetchedLogs(input, reading),
      hypotheses: whatIf.flatMap { $0 },
      listsEvents: report.format == .html,
      showsSecrets: redaction.showSecrets,
      pipe: pipe
    )
    pipe?.finish()
    if !whatIf.isEmpty, run.result.report.incidents.allSatisfy({ $0.whatIf == nil }) {
      Complaint.write("--what-if: the log shows no write outage to calculate.")
    }
    try run.writeReport(report, redaction: redaction, input: input)
  }

  /// Whether a person at a terminal waits for the report on a pipe.
  private var isWatchedPipe: Bool {
    !input.compose && (input.paths.isEmpty || input.paths == ["-"]) && report.chosenFormat == nil
      && report.output == nil
      && System.canRedraw(System.standardOutput) && System.isPipe("/dev/stdin")
      && !System.isTerminal(System.standardInput)
  }

  private func followWithTail() throws {
    let options = [
      ("--until", input.until != nil), ("--year", input.year != nil), ("--redact", !redaction.redact.isEmpty),
      ("--what-if", !whatIf.isEmpty), ("--fail-on", report.failOn != nil), ("--incident", report.incident != nil),
      ("--full", report.full), ("--short", report.short),
      ("this --format", report.chosenFormat != nil && (report.chosenFormat != .summary || report.output != nil)),
    ]
    if let (name, _) = options.first(where: \.1) {
      throw Failure("--follow does not work with \(name). See 'failscope tail --help'.", status: .usage)
    }
    try tail().run()
  }

  /// `tail` with the options that both commands have.
  private func tail() throws -> TailCommand {
    var tail = try TailCommand.parse([])
    (tail.paths, tail.since, tail.reading, tail.sudo) = (input.paths, input.since, reading, input.sudo)
    (tail.output.color, tail.output.showSecrets) = (report.color, redaction.showSecrets)
    (tail.output.format, tail.output.report) = (report.chosenFormat == .summary ? .summary : nil, report.output)
    (tail.compose, tail.output.ascii) = (input.compose, report.ascii)
    try tail.validate()
    return tail
  }
}
