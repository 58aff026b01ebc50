import ArgumentParser
import FailscopeKit
import HostAccess
import Platform
import Remediation
import Model
import Reporting

enum CheckFormat: String, OutputFormat {
  case terminal
  case json
  case markdown
  case summary
  case sql
}

struct CheckCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "check",
    abstract: "Query the running cluster, and say what to do now.",
    usage: """
      failscope check --compose [<options>] [-- <options of Compose>]
      failscope check [<options>] ssh://<host> ...
      failscope check --report <report> [<options>]
      """,
    discussion: """
      Fetches the logs as 'analyze' does. Then it queries Patroni, PostgreSQL, etcd, HAProxy and PgBouncer from inside their \
      containers or hosts, and prints one report from the logs and the answers. After a failover, the old primary's pg_waldump \
      counts the commits that exist only there. With --format sql, it prints the queries that list their rows in a copy of \
      that member. It changes nothing.

      With --report, it queries the given addresses instead, and says which remedies of that report are still needed, \
      already done, or have become dangerous. The role pg_monitor is enough for that.

      EXAMPLES:
        failscope check --compose
        failscope check --compose -- -p shop
        failscope check --compose --read-stopped -o lost.sql
        failscope check --sudo ssh://db1 ssh://db2 ssh://proxy
        failscope analyze incident/ --format json > incident.json
        failscope check --report incident.json --patroni pg1:8008 --patroni pg2:8008
        failscope check --report incident.json --dsn 'host=pg1 user=failscope'
        failscope check --report incident.json --dsn pg1='host=10.0.0.1 user=me'
        patronictl list --format json > list.json
        failscope check --report incident.json --patronictl-list list.json

      EXIT STATUS:
        0   writes work and a replica could take over; with --report, all is done;
            with --format sql, the queries were written
        1   an input could not be read or is not a report, the result could not be
            written, or --format sql has no queries to print
        2   the cluster is degraded; with --report, a remedy is still needed
        3   the cluster is down or in danger; with --report, a remedy has become
            dangerous
        4   nothing could be queried, or the check was interrupted
        5   the state of the cluster, of a part of it, or of a remedy is unknown
        64  wrong arguments
        69  --dsn needs libpq, or --patroni needs curl, and it is not installed
      """
  )

  @Argument(help: ArgumentHelp("The hosts of the cluster, each as ssh://host.", valueName: "host"))
  var hosts: [String] = []

  @Flag(help: "Query the containers of a Compose project. Give Compose's options after --.")
  var compose = false

  @Flag(help: "Count the lost commits of a stopped container, using a temporary read-only container without network.")
  var readStopped = false

  @Flag(help: "Query hosts with 'sudo -n'.")
  var sudo = false

  @Option(
    help: ArgumentHelp("Leave out the logs before TIME: 21:57, 1h or '2026-11-23 01:54'.", valueName: "time"),
    transform: OptionValues.time
  )
  var since: TimeBound?

  @Option(name: ReadingOptions.placeNames, help: ReadingOptions.placeHelp, transform: OptionValues.place)
  var places: [NamedPlace] = []

  @OptionGroup(title: "Redaction")
  var redaction: RedactionOptions

  @Flag(help: "Show all phases, evidence, settings and advice.")
  var full = false

  @Option(
    name: [.customShort("o"), .long],
    help: ArgumentHelp("Write the report to FILE instead of standard output.", valueName: "file"),
    completion: .file()
  )
  var output: String?

  @Option(help: "Report from 'failscope analyze --format json', or - for standard input.", completion: .file())
  var report: String?

  @OptionGroup(title: "Sources")
  var sources: CheckSources

  @Option(help: "Format of the result. (default: by the name of the output file, else terminal)")
  var format: CheckFormat?

  @Flag(name: .customLong("json"), help: .json)
  var wantsJSON = false

  @Option(help: "Whether to use colours on the terminal. auto follows NO_COLOR and TERM=dumb.")
  var color = ColorChoice.auto

  @Option(
    help: ArgumentHelp(
      "Width of the terminal format. (default: that of the terminal, else COLUMNS, else 80)",
      valueName: "columns"
    ),
    transform: OptionValues.width
  )
  var width: Int?

  @Flag(help: "Use only ASCII characters in the terminal format.")
  var ascii = false

  mutating func validate() throws {
    if wantsJSON { format = try format?.replacedByJSON() ?? .json }
    guard compose || !readStopped else { throw ValidationError("--read-stopped needs --compose") }
    if format == nil, output?.hasSuffix(".sql") == true { format = .sql }
    guard report == nil else { return try validateForReport() }
    guard format != .sql || redaction.redact.isEmpty else {
      throw ValidationError("--format sql does not work with --redact")
    }
    guard !sources.needsReport else { throw ValidationError("Addresses, certificates and saved lists need --report") }
    guard compose || !hosts.isEmpty else {
      throw ValidationError("Name what to query: --compose, ssh://host or --report")
    }
    guard (compose ? ComposeArguments(hosts).paths : hosts).allSatisfy(HostAddress.isAddress) else {
      throw ValidationError("Write a host as ssh://db1; saved logs are for 'failscope analyze'")
    }
  }

  private func validateForReport() throws {
    let others = [
      ("hosts", !hosts.isEmpty), ("--compose", compose), ("--sudo", sudo), ("--since", since != nil), ("--full", full),
      ("--output", output != nil), ("--format summary", format == .summary), ("--place", !places.isEmpty),
      ("--redact", !redaction.redact.isEmpty), ("--show-secrets", redaction.showSecrets),
      ("--read-stopped", readStopped), ("--format sql", format == .sql),
    ]
    if let (name, _) = others.first(where: \.1) { throw ValidationError("--report does not work with \(name)") }
    guard !sources.isEmpty else {
      throw ValidationError("Name what to query: --dsn, --patroni or --patronictl-list")
    }
  }

  func run() throws {
    if let report { return try check(ReportInput.report(report)) }
    var (input, options) = (try InputOptions.parse([]), try ReportOptions.parse([]))
    (input.paths, input.compose, input.sudo, input.since) = (hosts, compose, sudo, since)
    (options.chosenFormat, options.output) = (format.flatMap { ReportFormat(rawValue: $0.rawValue) }, output)
    (options.full, options.color, options.width, options.ascii) = (full, color, width, ascii)
    var reading = try ReadingOptions.parse([])
    reading.places = places
    try InsideCheck(
      input: input,
      reading: reading,
      output: options,
      redaction: redaction,
      patience: sources.timeout,
      readsStopped: readStopped,
      writesQueries: format == .sql
    ).run()
  }

  private func check(_ report: Report) throws {
    let answers = try sources.ask(for: report)
    let check = CheckMaker.check(
      report,
      answers: answers,
      at: System.now,
      generator: Generator(name: "failscope", version: Version.current)
    )
    try StandardOutput.whileRead { try StandardOutput.write(try text(of: check)) }
    switch check.outcome {
    case .allDone: return
    case .stillNeeded: throw ExitStatus.thresholdMet
    case .nowDangerous: throw ExitStatus.dangerous
    case .noAnswer: throw ExitStatus.noAnswer
    case .cannotTell: throw ExitStatus.undecided
    }
  }

  private func text(of check: Check) throws -> String {
    let display = Display.standardOutput
    switch format {
    case .terminal, .summary, .sql, nil:
      let options = TerminalOptions(width: display.width(width), color: display.isColored(color), ascii: ascii)
      return terminal(check, options: options)
    case .json: return try json(check)
    case .markdown: return markdown(check)
    }
  }
}
