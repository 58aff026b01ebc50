import Analyzer
import ArgumentParser
import Configuration
import DockerAccess
import HostAccess
import Model
import Platform
import Reading
import Reporting

struct AuditCommand: ParsableCommand {
  enum Format: String, OutputFormat { case terminal, json }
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
      'patronictl show-config'. Files are recognised by their content. A setting with an unknown value is skipped.

      EXAMPLES:
        failscope audit /etc/patroni /etc/haproxy /etc/default/etcd
        failscope audit ssh://db1 ssh://db2 ssh://db3 --sudo
        failscope audit --compose
        patronictl show-config | failscope audit - patroni.yml
        failscope audit deploy/ --format json --fail-on mistake

      \(ExitStatus.table(option: "--fail-on"))
      """
  )

  @Argument(
    help: ArgumentHelp("Files, folders and ssh://host; - is standard input.", valueName: "path"),
    completion: .file()
  )
  var paths: [String] = []

  @Flag(
    help: "Read the configuration from the containers of a Compose project. Give Compose's options after --."
  )
  var compose = false

  @Flag(help: "Read hosts with 'sudo -n'.")
  var sudo = false

  @Option(
    help: ArgumentHelp("How long to wait for hosts.", valueName: "seconds"),
    transform: OptionValues.number(in: 1...86_400, "Write seconds, such as 300")
  )
  var sshTimeout: Int = 60

  @Option(help: "terminal: for people. json: for scripts.")
  var format = Format.terminal

  @Flag(name: .customLong("json"), help: .json)
  var wantsJSON = false

  @Option(help: "End with status 2 if there is a mistake, or even a risky choice.")
  var failOn: Threshold?

  @Option(help: "Whether to use colours. auto follows NO_COLOR and TERM=dumb.")
  var color = ColorChoice.auto

  mutating func validate() throws {
    if wantsJSON { format = try format.replacedByJSON() }
    if paths.isEmpty, !compose { throw ValidationError("Name files or folders, or use --compose.") }
  }

  func run() throws {
    let (audit, display) = (try audit(), Display.standardOutput)
    let isJudged = audit.documents.contains { $0.problem == nil }
    let complaints = audit.omissions.filter { $0.reason == .unread || !isJudged }
    for complaint in complaints { Complaint.write(complaint.text) }
    guard isJudged else {
      throw Failure("there is no configuration that could be judged")
    }
    let options = TerminalOptions(width: display.width(nil), color: display.isColored(color))
    try StandardOutput.whileRead {
      try StandardOutput.write(format == .json ? audit.json.text : audit.terminalText(options))
    }
    if let failOn, audit.findings.contains(where: { failOn == .choice || $0.kind == .mistake }) {
      throw ExitStatus.thresholdMet
    }
    if !complaints.isEmpty { throw ExitStatus.notAnalyzed }
  }

  private func audit() throws -> Audit {
    let arguments = compose ? ComposeArguments(paths) : nil
    let (project, paths) = (try arguments?.project(), arguments?.paths ?? paths)
    var replies: [String] = []
    let files = ConfigurationSearch(paths: paths.filter { !HostAddress.isAddress($0) }) { path in
      if InputKind(at: path) == .hostOutput { replies.append(path) }
      return replies.last == path
    }
    let hosts = try copies(of: HostAddress.all(in: paths), replies)
    let losses =
      (project?.problems ?? []) + hosts.flatMap { host in host.lossesOfConfiguration.map { "\(host.title): \($0)" } }
    // The project names its unreadable files itself.
    let inContainers = project?.documents.filter { $0.problem == nil } ?? []
    return Audit(
      inContainers + hosts.flatMap { Document.all(on: $0.facts) } + files.documents,
      omissions: losses.map { Omission(.unread, $0) } + files.omissions
    )
  }

  private func copies(of addresses: [HostAddress], _ replies: [String]) throws -> [HostCopy] {
    guard !addresses.isEmpty || !replies.isEmpty else { return [] }
    let fetcher = try HostFetcher()
    for path in replies { fetcher.read(repliesAt: path) }
    System.catchingInterrupt {
      fetcher.fetch(addresses, script: HostScript.auditing, usesSudo: sudo, timeout: sshTimeout) { _ in }
    }
    return fetcher.copies
  }
}
