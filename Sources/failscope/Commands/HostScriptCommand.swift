import Model
import ArgumentParser
import HostAccess

struct HostScriptCommand: ParsableCommand {
  static let name = "host-script"
  static let configuration = CommandConfiguration(
    commandName: name,
    abstract: "Print the script that reads the logs of an ssh:// host.",
    discussion: """
      The script only reads. Run it by hand or with Ansible, and give its output to failscope.

      EXAMPLES:
        failscope host-script --since 2h | sudo sh > db1.txt
        failscope db1.txt db2.txt
      """
  )

  @Option(
    help: ArgumentHelp("Leave out everything before TIME. (default: 24h)", valueName: "time"),
    transform: OptionValues.time
  )
  var since: TimeBound?

  func run() throws {
    var input = try InputOptions.parse([])
    input.since = since
    let range = try FetchedLogs.range(of: input)
    // It may be run much later.
    try StandardOutput.write(HostScript.collecting(from: range.start, to: range.end.advanced(bySeconds: 365 * 86_400)))
  }
}
