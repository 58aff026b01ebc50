import ArgumentParser
import FailscopeKit
import Platform
import Remediation
import Model
import Reporting

enum CheckFormat: String, OutputFormat {
  case terminal
  case json
  case markdown
}

struct CheckCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "check",
    abstract: "Check on the live cluster which remedies of a report are still needed.",
    discussion: """
      A report describes the cluster at the end of its log. Before you act on it, 'check' queries PostgreSQL and Patroni, \
      and says which remedies are still needed, already done, or have become dangerous. It changes nothing: its queries \
      run in read-only transactions with a time limit. The role pg_monitor is enough.

      EXAMPLES:
        failscope analyze incident/ --format json > incident.json
        failscope check --report incident.json --patroni pg1:8008 --patroni pg2:8008
        failscope check --report incident.json --dsn 'host=pg1 user=failscope'
        failscope check --report incident.json --dsn pg1='host=10.0.0.1 user=me'
        patronictl list --format json > list.json
        failscope check --report incident.json --patronictl-list list.json

      EXIT STATUS:
        0   nothing is left to do, there is a leader, and all other members stream
        1   a file could not be read, or is not a report
        2   a remedy is still needed
        3   a remedy has become dangerous, or the cluster is in danger
        4   no source answered
        5   a remedy or the leader is in doubt, or a member may be out of service
        64  wrong arguments
        69  libpq or curl is needed, but not installed
      """
  )

  @Option(help: "Report from 'failscope analyze --format json', or - for standard input.", completion: .file())
  var report: String

  @OptionGroup(title: "Sources")
  var sources: CheckSources

  @Option(help: "Format of the result.")
  var format = CheckFormat.terminal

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
    if wantsJSON { format = try format.replacedByJSON() }
    guard !sources.isEmpty else {
      throw ValidationError("Name what to query: --dsn, --patroni or --patronictl-list")
    }
  }

  func run() throws {
    let report = try ReportInput.report(report)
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
    case .terminal:
      let options = TerminalOptions(width: display.width(width), color: display.isColored(color), ascii: ascii)
      return terminal(check, options: options)
    case .json: return try json(check)
    case .markdown: return markdown(check)
    }
  }
}
