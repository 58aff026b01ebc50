import ArgumentParser
import FailscopeKit
import Platform
import Reporting

struct Failscope: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "failscope",
    abstract: "Explains what happened to a PostgreSQL high-availability cluster, from its logs.",
    usage: """
      failscope [<options>] [<path> ...]
      failscope <subcommand> ...
      """,
    discussion: introduction,
    version: Version.current,
    subcommands: [
      AnalyzeCommand.self, TimelineCommand.self, TailCommand.self, CheckCommand.self, ExplainCommand.self,
      KubeCommand.self, EventsCommand.self, DiffCommand.self, StatsCommand.self, BundleCommand.self,
      AuditCommand.self, MonitorCommand.self, HostScriptCommand.self, ParsersCommand.self, SchemaCommand.self,
      MCPCommand.self,
    ],
    defaultSubcommand: AnalyzeCommand.self
  )

  private static let introduction: String = """
    failscope reads the logs of Patroni, PostgreSQL, etcd, HAProxy and PgBouncer.
    It says what failed and why, how long writes failed, whether data was lost, and
    what to do next. It never runs what it recommends. It only reads, except that
    'monitor' writes to a table of its own.

    If HAProxy or your client prints no times, add --timestamps to
    'docker compose logs', or use --compose.
    """

  /// Replaces ArgumentParser's text for `--help`, which describes every subcommand and does not fit two screens.
  ///
  /// The other subcommands are not hidden with `shouldDisplay`, as completion and the manual pages would lose them.
  static let overview: String = """
    \(introduction)

    USAGE: failscope [<options>] [<path> ...]
           failscope <subcommand> ...

    SUBCOMMANDS:
      analyze (default)  Report what failed, why, and what to do next.
      timeline           List the events of each incident, for a post-mortem.
      tail               Follow the logs and report incidents as they happen.
      check              Query the running cluster, and say what to do now.
      explain            Explain a code or term in a report, or a log line.

    OTHER SUBCOMMANDS:
      Fetch logs         kube, host-script
      Review and share   events, diff, stats, bundle
      Test a cluster     audit, monitor
      Integrate          parsers, schema, mcp

    'failscope help <subcommand>' describes a subcommand and its options.
    'failscope help analyze' also lists environment variables and files.
    'failscope --version' prints the version.

    EXAMPLES:
      docker compose logs | failscope
      docker compose logs -f | failscope
      failscope --compose
      failscope check --compose
      failscope incident.log --format summary
      failscope incident.log --output report.html
      failscope ssh://db1 ssh://db2 ssh://db3 --since 2h --sudo
      failscope --generate-completion-script bash > failscope.bash

    \(ExitStatus.table(option: "--fail-on"))
    """

  /// Printed if the program is started without arguments on a terminal.
  static let shortHelp = """
    failscope explains from logs what happened to a PostgreSQL cluster.

      docker compose logs | failscope        read logs from a pipe
      failscope --compose                    read the Compose project here
      failscope pg1.log pg2.log haproxy.log  read files and directories
      docker compose logs -f | failscope     watch a running cluster
      failscope timeline incident.log        list the events of each incident
      failscope events incident.log          print all events in order of time
      failscope explain timeline_split       explain a code in a report
      failscope monitor --dsn 'host=…'       test the cluster with writes and reads
      failscope --help                       list all subcommands

    """
}

// MARK: - Misspelt commands

extension Failscope {
  static let commandNames = configuration.subcommands.compactMap { $0.configuration.commandName }

  /// The command that a misspelt word most likely stands for: `analyze` for `analyse`.
  static func command(like word: String) -> String? {
    guard word.count < 20, word.allSatisfy(\.isLetter) else { return nil }
    let word = word.lowercased()
    let start = String(word.prefix(5))
    if start.count == 5, let name = commandNames.first(where: { $0.hasPrefix(start) }) { return name }
    let ranked = commandNames.map { (name: $0, distance: editDistance(word, $0)) }
    return ranked.filter { $0.distance <= word.count / 3 }.min { $0.distance < $1.distance }?.name
  }
}
