import Analyzer
import ArgumentParser
import Configuration
import Containers
import Model
import Reporting

struct AuditCommand: ParsableCommand {
  enum Format: String, OptionWord { case terminal, json }
  enum Threshold: String, OptionWord { case mistake, choice }

  static let name = "audit"
  static let configuration = CommandConfiguration(
    commandName: name,
    abstract: "Find mistakes in a cluster's configuration before they cause an outage.",
    usage: """
      failscope audit [<options>] <path> ...
      failscope audit --compose [<options>] [-- <docker compose options> ...]
      """,
    discussion: """
      Reads the files of Patroni, PostgreSQL, etcd, HAProxy, PgBouncer and repmgr, Compose files, units and the output of \
      'patronictl show-config'. The content tells them apart. A value that is not known gives no finding.

      EXAMPLES:
        failscope audit /etc/patroni /etc/haproxy /etc/default/etcd
        failscope audit --compose
        patronictl show-config | failscope audit - patroni.yml
        failscope audit deploy/ --format json --fail-on mistake

      \(ExitStatus.table(option: "--fail-on"))
      """
  )

  @Argument(help: ArgumentHelp("Files and folders; - is standard input.", valueName: "path"), completion: .file())
  var paths: [String] = []

  @Flag(
    help: "Ask Docker for the configuration in the containers of a Compose project. Give Compose's options after --."
  )
  var compose = false

  @Option(help: "terminal: for people. json: for scripts.")
  var format = Format.terminal

  @Option(help: "End with status 2 if there is a mistake, or even a risky choice.")
  var failOn: Threshold?

  @Option(help: "Whether to use colours. auto follows NO_COLOR and TERM=dumb.")
  var color = ColorChoice.auto

  func validate() throws {
    if paths.isEmpty, !compose { throw ValidationError("Name files or folders, or use --compose.") }
  }

  func run() throws {
    let arguments = compose ? ComposeArguments(paths) : nil
    let project = try arguments?.project()
    let (files, display) = (ConfigurationFiles(paths: arguments?.paths ?? paths), Display.standardOutput)
    let audit = Audit((project?.documents ?? []) + files.documents)
    let complaints = (project?.problems ?? []) + files.complaints
    for complaint in complaints { Complaint.write(complaint) }
    guard audit.documents.contains(where: { $0.problem == nil }) else {
      throw Failure("there is no configuration that could be judged")
    }
    let options = TerminalOptions(width: display.width(nil), color: display.isColored(color))
    try StandardOutput.whileRead {
      try StandardOutput.write(
        format == .json
          ? audit.json(complaints: complaints).text
          : audit.terminalText(options, isComplete: complaints.isEmpty)
      )
    }
    if let failOn, audit.findings.contains(where: { failOn == .choice || !$0.rule.isChoice }) {
      throw ExitStatus.thresholdMet
    }
    if !complaints.isEmpty { throw ExitStatus.notAnalyzed }
  }
}
