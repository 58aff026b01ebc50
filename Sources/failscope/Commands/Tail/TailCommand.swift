import Configuration
import DockerAccess
import Diagnosis
import HostAccess
import Analyzer
import ArgumentParser
import Live
import Model
import Platform
import Reading

struct TailCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "tail",
    abstract: "Follow the logs of a running cluster and report incidents at once.",
    usage: """
      failscope tail [<options>] [<path> ...]
      failscope tail --compose [<options>] [-- <docker compose options> ...]
      failscope tail --kubernetes [<options>] [-- <kubectl options> ...]
      """,
    discussion: """
      Shows events, phases and incidents as they happen: in a full-screen view on a terminal, else line by line. Without a \
      path, it reads standard input. It follows folders and quoted patterns, also files that are created, renamed or \
      truncated later. It stops at the end of the input or at Ctrl-C; --report then writes the same report as 'analyze'.

      EXAMPLES:
        docker compose logs --follow --timestamps --no-color | failscope tail
        failscope tail --compose
        failscope tail --compose -- -p shop -f prod.yml
        failscope tail /var/log/patroni /var/log/postgresql '/var/log/haproxy*.log'
        journalctl -f --lines=all -o short-iso-precise | failscope tail
        failscope tail --kubernetes -- -n shop -l app=pg
        failscope tail --compose --state-dir /var/lib/failscope --exec page
        failscope tail --compose --webhook env:WEBHOOK_URL --webhook-format slack

      \(ExitStatus.table())
      """
  )

  @Argument(
    help: ArgumentHelp(
      "Log files, directories with log files, quoted patterns, ssh://host, or - for standard input.",
      valueName: "path"
    ),
    completion: .file()
  )
  var paths: [String] = []

  @Flag(help: "Follow 'docker compose logs' and the members' log files. Give Compose's options after --.")
  var compose = false

  @Flag(help: "Follow 'kubectl logs' for the pods that the options after -- choose, also those that are created later.")
  var kubernetes = false

  @Flag(help: "Read hosts with 'sudo -n'.")
  var sudo = false

  /// Accepted out of habit.
  @Flag(name: .shortAndLong, help: .hidden)
  var follow = false

  @Option(
    help: ArgumentHelp("Where to start in existing files; recent is about 1 MB before the end.", valueName: "where")
  )
  var from = TailStart.recent

  @Option(
    help: ArgumentHelp(
      "Leave out everything before TIME: 21:57, yesterday, 1h, '10 min ago' or '2026-11-23 01:54'.",
      valueName: "time"
    ),
    transform: OptionValues.time
  )
  var since: TimeBound?

  @OptionGroup var reading: ReadingOptions

  @OptionGroup(title: "Output")
  var output: TailOutputOptions

  @OptionGroup(title: "Alerts and metrics")
  var action: TailActionOptions

  @OptionGroup(title: "State and bundles")
  var state: TailStateOptions

  mutating func validate() throws {
    if compose, kubernetes { throw ValidationError("Give either --compose or --kubernetes.") }
    if compose, !ComposeArguments(paths).paths.isEmpty {
      throw ValidationError("Give the options of Compose after --.")
    }
    since = since.map { .exact($0.instant(before: System.now)) }
  }

  func run() throws {
    var informed = self
    if case let addresses = try HostAddress.all(in: paths), !addresses.isEmpty {
      // A host that fails here is named when it is followed.
      let fetcher = try HostFetcher()
      fetcher.fetch(addresses, script: HostScript.describing, usesSudo: sudo, timeout: 10) { _ in }
      informed.reading.learn(from: fetcher.copies, areFollowed: true)
    }
    // What fails here is named when the logs are followed, which also works with version 1 of Compose.
    let project = compose ? try? ComposeArguments(paths).project(patience: 10) : nil
    if System.isInterrupted { return }
    if let project { informed.reading.hosts = [project.facts(isLive: true)] }
    try informed.watch(project)
  }

  private func watch(_ project: ComposeProject?) throws {
    System.keepMemorySmall()
    SignalQueue.begin()
    let warnings = WarningQueue()
    for problem in project?.problems ?? [] { warnings.add(problem + ".") }
    let isCommand = compose || kubernetes
    let words = try isCommand ? [] : namedPaths().filter { !HostAddress.isAddress($0) }
    let live = liveOptions
    let catalogue: ParserCatalogue = ParserDirectories.catalogue(live.analysis.parserDirectories)
    let storage = try TailStorage(
      statePath: state.statePath,
      bundlePath: state.bundleDir,
      limit: state.keptLines << 20,
      recent: live.wholeIncidents,
      needsAllLines: words.contains("-"),
      showsSecrets: output.showSecrets,
      catalogue: catalogue,
      analysis: readingOptions
    ) { warnings.add($0) }
    let inputs = try followedInputs(words, project, storage.previousRun?.inputs ?? [])
    let diagnostics = isCommand ? [] : InputPlan(paths: words, awaitsMissing: true).diagnostics
    for diagnostic in diagnostics { Complaint.write(diagnostic) }
    if inputs.isEmpty, diagnostics.isEmpty {
      throw Failure("there is nothing to follow: these files are copies of a log that was read.")
    }
    if inputs.isEmpty { throw ExitStatus.notAnalyzed }
    let actions = try IncidentActions(
      action,
      store: storage.store,
      warnings: warnings,
      resolveDelay: reading.quietPeriod
    ) { System.now }
    var run = try TailRun(
      inputs: inputs,
      catalogue: catalogue,
      options: live,
      output: output,
      actions: actions,
      storage: storage
    )
    let source = project == nil ? [] : ["--compose"] + (paths.isEmpty ? [] : ["--"] + paths)
    try run.run(analyzeOptions: readingOptions + timeOptions + source)
    if diagnostics.contains(where: \.isLoss) { throw ExitStatus.notAnalyzed }
  }

  /// Shows the live screen for a pipe on which somebody else reports.
  func show(_ pipe: StandardInputFollower) throws {
    let actions = try IncidentActions(action, store: nil, warnings: WarningQueue(), resolveDelay: reading.quietPeriod) {
      System.now
    }
    var run = try TailRun(
      inputs: FollowedInputs(pipe: pipe),
      catalogue: ParserDirectories.catalogue(liveOptions.analysis.parserDirectories),
      options: liveOptions,
      output: output,
      actions: actions,
      storage: TailStorage()
    )
    try run.show()
  }

  /// Defaults to standard input.
  private func namedPaths() throws -> [String] {
    if paths.isEmpty, System.isTerminal(System.standardInput) {
      throw Failure("there is no input. Name log files, pipe logs into failscope, or use --compose.", status: .usage)
    }
    return paths.isEmpty ? ["-"] : paths
  }

  private func followedInputs(_ words: [String], _ project: ComposeProject?, _ checkpoints: [InputCheckpoint]) throws
    -> FollowedInputs
  {
    let time = since?.exactInstant?.rfc3339
    if kubernetes {
      return FollowedInputs(compose: .kubernetes(options: paths, since: time), checkpoints: checkpoints)
    }
    let start = since?.exactInstant ?? System.now.advanced(bySeconds: from == .end ? 0 : -3600)
    guard compose else {
      let hosts = try HostAddress.all(in: paths).map { HostFollower($0, since: start, usesSudo: sudo) }
      return FollowedInputs(paths: words, hosts: hosts, start: from.fileStart, checkpoints: checkpoints)
    }
    return FollowedInputs(
      compose: .here(projectOptions: paths, since: time),
      containers: project?.followers(since: start) ?? [],
      checkpoints: checkpoints
    )
  }

  /// The options with which `bundle` and `analyze` read the same lines in the same way.
  private var readingOptions: [String] {
    let isDefault = reading.quietPeriod == ReadingOptions.defaultQuietPeriod
    let places: [String] = reading.places.flatMap { ["--place", "\($0.name)=\($0.place.rawValue)"] }
    return reading.timezones.flatMap { ["--timezone", "\($0.source)=\($0.zone)"] }
      + reading.parserDirectories.flatMap { ["--parsers", $0] }
      + places
      + (isDefault ? [] : ["--quiet-period", "\(reading.quietPeriod)"])
      + (output.showSecrets ? ["--show-secrets"] : [])
  }

  private var timeOptions: [String] {
    (since?.exactInstant.map { ["--since", $0.rfc3339] } ?? [])
      + (reading.displayTimezone.map { ["--display-timezone=\($0)"] } ?? [])
  }

  private var liveOptions: LiveOptions {
    var analysis = reading.analysisOptions()
    analysis.since = since?.exactInstant
    analysis.hosts = reading.hosts ?? []
    analysis.correlation.configured = ConfiguredCluster.all(in: analysis.documentsOfHosts)
    let words = paths.flatMap { $0.split(separator: "=", maxSplits: 1) }
    func value(_ names: Substring...) -> String? {
      words.drop { !names.contains($0) }.dropFirst().first.map(String.init)
    }
    if compose || kubernetes {
      analysis.correlation.origin = Origin([
        .project: value("-p", "--project-name"), .namespace: value("-n", "--namespace"), .context: value("--context"),
      ])
    }
    var options = LiveOptions(analysis: analysis)
    options.showsSecrets = output.showSecrets
    options.tellsAllEvents = output.shownEvents == .all
    return options
  }
}
