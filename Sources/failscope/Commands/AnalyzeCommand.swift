import Analyzer
import ArgumentParser
import Correlation
import Model

struct AnalyzeCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "analyze",
    abstract: "Explain what happened.",
    usage: "failscope analyze [<options>] [<path> ...]",
    discussion: """
      Finds the incidents in the logs and reports on them. The files may come from several members and components, in any \
      order. Prefixes of Docker, kubectl, journald, syslog and others are recognised.

      From a log store (loki, victorialogs, elasticsearch, opensearch, cloudwatch), it reads the lines around changes \
      of leader and outages of the last 24 hours, or since --since.

      EXAMPLES:
        docker compose logs --no-color --timestamps | failscope analyze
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
      """
  )

  @OptionGroup(title: "Input")
  var input: InputOptions

  @OptionGroup(title: "Report")
  var report: ReportOptions

  @Option(
    name: .customLong("what-if"),
    help: ArgumentHelp(
      "Calculate how long each write outage would have been with other settings: patroni.ttl=20,haproxy.inter=1s. "
        + "Numbers without a unit are seconds, for HAProxy milliseconds. Can be repeated.",
      valueName: "settings"
    ),
    transform: OptionValues.hypotheses
  )
  var whatIf: [[HypotheticalSetting]] = []

  func run() throws {
    try input.refuseOverwriting(report.output)
    let run = try AnalysisRun(
      FetchedLogs(input),
      hypotheses: whatIf.flatMap { $0 },
      listsEvents: report.format == .html
    )
    if !whatIf.isEmpty, run.result.report.incidents.allSatisfy({ $0.whatIf == nil }) {
      Complaint.write("--what-if: the log shows no write outage to calculate.")
    }
    try run.writeReport(report, threads: input.threads)
  }
}
