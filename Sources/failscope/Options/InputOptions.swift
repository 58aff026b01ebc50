import Analyzer
import ArgumentParser
import Diagnosis
import HostAccess
import Model
import Platform

/// The input options that `analyze`, `events` and `bundle` share.
struct InputOptions: ParsableArguments {
  @Argument(
    help: ArgumentHelp(
      "Log files (also .gz and .zst), directories with log files, ssh://host, log stores such as loki://host, or - for standard "
        + "input.",
      valueName: "path"
    ),
    completion: .file()
  )
  var paths: [String] = []

  @Flag(
    help: "Read the logs, states and configuration of a Compose project from Docker. Give Compose's options after --."
  )
  var compose = false

  @Option(
    help: ArgumentHelp(
      "Leave out everything before TIME: 21:57, yesterday, 1h, '10 min ago' or '2026-11-23 01:54'. 1h counts back "
        + "from the end of the log, and for Docker, a host or a log store from now.",
      valueName: "time"
    ),
    transform: OptionValues.time
  )
  var since: TimeBound?

  @Option(help: ArgumentHelp("Leave out everything after TIME.", valueName: "time"), transform: OptionValues.time)
  var until: TimeBound?

  @Flag(
    name: .customLong("all"),
    help: "Read a log store's whole time range, not only the lines around leader changes and outages."
  )
  var readsAll = false

  @Flag(help: "Read hosts with 'sudo -n'.")
  var sudo = false

  @Option(
    help: ArgumentHelp("How long to wait for hosts. (default: 60)", valueName: "seconds"),
    transform: OptionValues.number(in: 1...86_400, "Write seconds, such as 300")
  )
  var sshTimeout: Int?

  @Option(help: "Year of the last line, for logs that do not print one.", transform: OptionValues.year)
  var year: Int?

  @Option(
    help: "Number of logs that are read at once; the report is the same. (default: two for each core, at most 16)",
    transform: OptionValues.threads
  )
  var threads = min(16, 2 * System.cores)

  /// Throws `ValidationError` if `--until` is before `--since`, as far as both are known.
  func validate() throws {
    if let since = since?.exactInstant, let until = until?.exactInstant, until < since {
      throw ValidationError("--until \(until.rfc3339) is before --since \(since.rfc3339).")
    }
  }

  /// The paths, or `-` if there are none and standard input is not a terminal.
  ///
  /// Throws `Failure` if there is nothing to read.
  func resolvedPaths() throws -> [String] {
    guard paths.isEmpty else { return paths }
    guard !System.isTerminal(System.standardInput) else {
      throw Failure("there is no input. Name log files, or pipe a log into failscope.", status: .usage)
    }
    return ["-"]
  }

  /// The arguments with which `failscope check` asks the same containers and hosts.
  var checkArguments: [String] {
    let options = compose ? ComposeArguments(paths).options : []
    let hosts = paths.filter(HostAddress.isAddress).distinct
    let flags = (compose ? ["--compose"] : []) + (sudo && !hosts.isEmpty ? ["--sudo"] : [])
    return flags + hosts + (options.isEmpty ? [] : ["--"] + options)
  }

  /// With `21:57` and `1h` counted back from the end of a log.
  func period(in log: Input) -> (since: Instant?, until: Instant?) {
    guard let first = log.firstAt, let last = log.lastAt else { return (since?.exactInstant, until?.exactInstant) }
    let start = since?.instant(before: last)
    return (start, until?.instant(before: last, from: start ?? first))
  }

  func analysisOptions(_ reading: ReadingOptions, hypotheses: [HypotheticalSetting] = []) -> AnalysisOptions {
    var options = reading.analysisOptions(year: year, hypotheses: hypotheses)
    options.since = since?.exactInstant
    options.until = until?.exactInstant
    options.threads = threads
    options.hosts = reading.hosts ?? []
    return options
  }

  /// Throws if writing the output would destroy one of the logs.
  func refuseOverwriting(_ output: String?) throws {
    guard let output, !System.isPipe(output), let real = System.realPath(of: output),
      paths.contains(where: { System.realPath(of: $0) == real })
    else { return }
    throw Failure("\(output) is one of the logs. Choose another file for --output.", status: .usage)
  }
}
