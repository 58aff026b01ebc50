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
    discussion: """
        docker compose logs | failscope        explain piped logs
        failscope analyze incident/            explain a saved incident
        failscope incident/ --format summary   write a summary for a ticket
      """,
    version: Version.current,
    groupedSubcommands: [
      CommandGroup(
        name: "Everyday",
        subcommands: [AnalyzeCommand.self, CheckCommand.self, TailCommand.self, KubeCommand.self, ExplainCommand.self]
      ),
      CommandGroup(
        name: "Review",
        subcommands: [
          TimelineCommand.self, EventsCommand.self, DiffCommand.self, StatsCommand.self, BundleCommand.self,
        ]
      ),
      CommandGroup(name: "Prevention", subcommands: [AuditCommand.self, MonitorCommand.self]),
      CommandGroup(
        name: "Integration",
        subcommands: [HostScriptCommand.self, ParsersCommand.self, SchemaCommand.self, MCPCommand.self]
      ),
    ],
    defaultSubcommand: AnalyzeCommand.self
  )

  /// Follows the subcommands in `--help`; as the discussion, it would stand before them.
  static let helpEnding: String = """
    failscope reads the logs of Patroni, PostgreSQL, etcd, HAProxy and PgBouncer.
    It says what failed and why, how long writes failed, whether data was lost, and
    what to do next. It never runs what it recommends. It only reads, except that
    'monitor' writes to a table of its own.

    If HAProxy or your client prints no times, add --timestamps to
    'docker compose logs', or use --compose.

    EXAMPLES:
      failscope --compose
      failscope check --compose
      docker compose logs -f | failscope
      failscope ssh://db1 ssh://db2 ssh://db3 --since 2h --sudo
      failscope incident.log --output report.html
      failscope --generate-completion-script bash > failscope.bash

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

  /// Printed if the program is started without arguments on a terminal.
  static let shortHelp = """
    failscope explains from logs what happened to a PostgreSQL cluster.

      docker compose logs | failscope        read logs from a pipe
      failscope --compose                    ask Docker about the project here
      failscope pg1.log pg2.log haproxy.log  read files and directories
      docker compose logs -f | failscope     watch a running cluster
      failscope timeline incident.log        show who was primary and when
      failscope events incident.log          print all events in order of time
      failscope explain timeline_split       explain a code in a report
      failscope monitor --dsn 'host=…'       test the cluster with writes and reads
      failscope --help                       show all commands and options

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
