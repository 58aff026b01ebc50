import Platform

/// Runs `docker compose logs --follow` or `kubectl logs --follow`, and restarts it when it ends.
///
/// A restarted command begins a little earlier and known lines are skipped, so no line is lost or repeated. A line that
/// was cut off when the command died is dropped, since it is printed again.
public struct ComposeFollower {
  public struct Command: Hashable, Sendable {
    /// `docker`, found on the PATH, or a path.
    var program = "docker"
    /// Whether the program is `docker-compose`, version 1, which has no `--since`.
    var isStandalone = false
    /// Whether the program is `kubectl`, which does not follow pods that are created later.
    var isKubernetes = false
    /// Options between `docker compose` and `logs`, such as `-p NAME` or `-f FILE`; for `kubectl`, those that choose pods.
    public internal(set) var projectOptions: [String] = []
    /// The value of `--since` for the first start: a time or a duration.
    var since: String?

    /// `kubectl logs` for the pods that `options` choose, such as `-n NAMESPACE -l app=pg`; `since` is a time.
    public static func kubernetes(options: [String], since: String?) -> Self {
      Self(program: "kubectl", isKubernetes: true, projectOptions: options, since: since)
    }

    /// The command's name, for messages.
    var name: String { isKubernetes ? "kubectl logs" : "docker compose logs" }

    /// The arguments; `since` replaces the value for the first start.
    func arguments(since: String?, follows: Bool = true) -> [String] {
      let since = since ?? self.since
      let logs = follows ? ["logs", "--follow"] : ["logs"]
      if isKubernetes {
        let start = since.map { ["--since-time=\($0)"] } ?? (follows ? ["--since=1h"] : [])
        // One pod that is not ready must not end the others' logs. With a selector, --tail is 10 unless it is given.
        let all = ["--all-containers", "--ignore-errors", "--tail=-1", "--max-log-requests=1000"]
        return logs + ["--prefix", "--timestamps"] + all + start + projectOptions
      }
      let words = projectOptions + logs + ["--timestamps", "--no-color"]
      return isStandalone ? words : ["compose"] + words + (since.map { ["--since", $0] } ?? [])
    }
  }

  /// The follower gives up after this many starts without any output.
  private static let attempts = 5
  private static let pauses = Backoff(first: 0.2, longest: 5)
  /// After this many seconds without output, all existing lines have arrived.
  private static let silence = 0.3
  private static let podDiscoveryInterval = 30.0

  private var command: Command
  private var child: ChildProcess?
  private var resumption = LineResumption()
  private var fragment: [UInt8] = []
  private var errorOutput: [UInt8] = []
  private var failures = 0
  private var backoff = pauses
  private var nextStart = -Double.infinity
  private var lastOutput = -Double.infinity
  /// Whether the command has printed anything since its last start, and since the first.
  private var hasPrinted = false
  private var hasEverPrinted = false
  private var isFinished = false
  /// When to start `kubectl` again, to find out whether there are new pods.
  private var nextPodDiscovery = Double.infinity
  /// Why the command last ended; nil once it prints again.
  private var lastReason: String?
  private var standalone = StandaloneCompose()
  /// Whether kubectl prints the containers that have ended, as one may begin and end between two of its starts.
  private var readsPrevious = false
  /// What kubectl has printed in place of a log, in this run and in the one before.
  private var refusals: (now: String?, before: String?)

  /// Why lines do not arrive.
  var failure: UnreadableFile? {
    (refusals.now ?? refusals.before ?? (failures > 1 ? lastReason : nil)).map {
      UnreadableFile(path: command.name, reason: $0)
    }
  }
  /// The line prefix of the container in which failscope runs; nil outside a container.
  private let ownName: [UInt8]?

  init(_ command: Command, ownName: String? = nil) {
    self.command = command
    self.ownName = ownName.map { Array($0.utf8) }
  }

  /// Takes whole lines from the journal, to skip them when the command prints them again.
  mutating func replay(_ bytes: [UInt8]) {
    for line in bytes.split(separator: 0x0A) { resumption.replay(line) }
  }

  /// The program and the arguments that print the logs once.
  var printingCommand: [String] { [command.program] + command.arguments(since: nil, follows: false) }

  var descriptors: [Int32] { child.map { [$0.output.number, $0.errors.number] } ?? [] }

  /// Reads at most a block, and starts the command if it is not running.
  ///
  /// `ready` are the readable descriptors; `uptime` is in seconds on a monotonic clock.
  mutating func read(ready: Set<Int32>, uptime: Double) -> [FollowerEvent] {
    guard !isFinished else { return [] }
    guard let child else { return start(uptime) }
    if ready.contains(child.errors.number), let bytes = child.errors.read(upTo: 4096) {
      errorOutput = Array((errorOutput + bytes).suffix(1024))
    }
    guard ready.contains(child.output.number) else {
      if hasPrinted, fragment.isEmpty, uptime - lastOutput > Self.silence { resumption.markCaughtUp() }
      if standalone.isRestartDue(at: uptime) || uptime >= nextPodDiscovery {
        child.stop()
        self.child = nil
        endRun()
        readsPrevious = command.isKubernetes && !readsPrevious && resumption.since != nil
      }
      return []
    }
    lastOutput = uptime
    let bytes = child.output.read(upTo: 256 * 1024) ?? []
    guard bytes.isEmpty else { return deliver(bytes) }
    return ended(child, uptime)
  }

  /// Ends the command and waits until it has exited.
  mutating func stop() {
    child?.stop()
    child = nil
    isFinished = true
  }

  private mutating func start(_ uptime: Double) -> [FollowerEvent] {
    guard uptime >= nextStart else { return [] }
    lastOutput = uptime
    standalone.started(at: uptime)
    if command.isKubernetes { nextPodDiscovery = uptime + (readsPrevious ? 3 : Self.podDiscoveryInterval) }
    hasPrinted = false
    resumption.restart()
    fragment = []
    errorOutput = []
    let arguments = command.arguments(
      since: command.isKubernetes ? resumption.sinceLastDiscovery : resumption.since,
      follows: !readsPrevious
    )
    child = ChildProcess(program: command.program, arguments: arguments + (readsPrevious ? ["--previous"] : []))
    guard child == nil else { return [] }
    nextStart = uptime + backoff.longest
    return [.note("\(command.name) could not be started: too many files are open.")]
  }

  private mutating func endRun() {
    guard !readsPrevious else { return }
    resumption.markRun(hasFailed: refusals.now != nil)
    refusals = (nil, refusals.now)
  }

  private mutating func deliver(_ bytes: [UInt8]) -> [FollowerEvent] {
    let earlier = refusals.now ?? refusals.before
    let all = fragment + bytes
    var kept: [UInt8] = []
    kept.reserveCapacity(all.count)
    var position = 0
    while let feed = all[position...].firstIndex(of: 0x0A) {
      let line = all[position..<feed]
      if isWanted(line) { kept += all[position...feed] }
      position = feed + 1
    }
    // A very long line must not fill the memory.
    fragment = all.count - position > 1 << 21 ? [] : Array(all[position...])
    hasPrinted = true
    hasEverPrinted = true
    if refusals.now == nil { (failures, lastReason, backoff) = (0, nil, Self.pauses) }
    let notes: [FollowerEvent] = refusals.now.map { earlier == nil ? [.note("\(command.name): \($0)")] : [] } ?? []
    return notes + (kept.isEmpty ? [] : [.bytes(kept)])
  }

  /// Skips repeated lines, and failscope's own output, which would otherwise be read in an endless loop.
  private mutating func isWanted(_ line: ArraySlice<UInt8>) -> Bool {
    // With --ignore-errors, they come among the lines, and the exit status is 0.
    if command.isKubernetes, ComposePrefix(line) == nil {
      let text = String(decoding: line.prefix(300), as: UTF8.self)
      if !readsPrevious, !text.isEmpty, !text.contains("waiting to start") { refusals.now = text }
      return false
    }
    guard resumption.isNew(line), !command.isStandalone || standalone.isWanted(line) else { return false }
    return ownName == nil || ComposePrefix(line)?.name != ownName
  }

  private mutating func ended(_ child: ChildProcess, _ uptime: Double) -> [FollowerEvent] {
    child.finish()
    self.child = nil
    endRun()
    if exchange(&readsPrevious, with: false) { return [.paused] }
    failures += 1
    nextStart = uptime + backoff.next()
    let reason = child.end?.reason(errorOutput) ?? "it does not respond"
    if !hasEverPrinted, let other = command.standalone {
      command = other
      return []
    }
    if case .notStarted = child.end {
      isFinished = true
      let program = command.isKubernetes ? "kubectl" : "docker compose"
      return [.note("\(program) could not be started: \(reason)."), .finished]
    }
    // Pods may be created later.
    guard hasEverPrinted || command.isKubernetes || failures < Self.attempts else {
      isFinished = true
      return [.note("\(command.name) exits immediately: \(reason)."), .finished]
    }
    defer { lastReason = reason }
    return reason == lastReason
      ? [.paused] : [.note("\(command.name) exited (\(reason)) and is started again."), .paused]
  }
}
