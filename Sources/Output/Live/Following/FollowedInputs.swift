public import Analyzer
public import HostAccess
public import Reading

/// All inputs of a live run.
public struct FollowedInputs: ~Copyable {
  public struct Arrival: Sendable, Hashable {
    public var input: Int
    public var event: FollowerEvent
    /// The file offset after the event; nil for a pipe.
    public var place: FileOffset?
  }

  public private(set) var isFinished = false

  private var pipe: StandardInputFollower?
  private var compose: ComposeFollower?
  /// The input of the pipe or the command; there is at most one of them.
  private var stream = 0
  private let files: FollowedFiles
  private var hosts = FollowedHosts()

  /// Follows files, folders, patterns and standard input.
  ///
  /// - Parameters:
  ///   - paths: what the user named; `-` is standard input.
  ///   - hosts: further logs, on other machines.
  ///   - start: where to begin in files that already exist.
  ///   - checkpoints: how far an earlier run has read; these inputs keep their indices.
  public init(
    paths: [String],
    hosts: [HostFollower] = [],
    start: FileFollower.Start,
    checkpoints: [InputCheckpoint] = []
  ) {
    self.hosts.followers = hosts
    files = FollowedFiles(paths.filter { $0 != "-" }, start: start, checkpoints: checkpoints)
    guard paths.contains("-") else { return }
    stream = files.addStream(.standardInput)
    pipe = StandardInputFollower()
  }

  /// Follows a pipe that another reader shares.
  public init(pipe: StandardInputFollower) {
    self.init(paths: ["-"], start: .beginning)
    self.pipe = pipe
  }

  /// Follows `docker compose logs` or `kubectl logs`, and the log files in `containers`.
  public init(
    compose command: ComposeFollower.Command,
    containers: [HostFollower] = [],
    checkpoints: [InputCheckpoint] = []
  ) {
    hosts.followers = containers
    files = FollowedFiles([], start: .beginning, checkpoints: checkpoints)
    let name = command.isKubernetes ? "kubernetes" : "compose"
    stream = files.addStream(InputIdentity(path: command.name, index: 0, name: name))
    compose = ComposeFollower(command, ownName: command.isKubernetes ? nil : OwnContainer.current?.name)
  }

  /// By input index; `read` may add more.
  public var identities: [InputIdentity] { files.identities }

  /// Whether there is nothing to read, now or later.
  public var isEmpty: Bool { pipe == nil && compose == nil && files.isEmpty && hosts.followers.isEmpty }

  public var unreadableFiles: [UnreadableFile] {
    files.unreadableFiles + hosts.unreadable + [compose?.failure].compactMap(\.self)
  }

  /// The files' inputs that have not reached their end since the start.
  public var backlog: [Int] { files.backlog }

  public var isBehind: Bool { !backlog.isEmpty || hosts.followers.contains(where: \.isBehind) }

  /// The files and folders that the user's paths stand for now.
  public var paths: [String] { files.paths.current + hosts.followers.map(\.address.text) }

  package func isStream(_ input: Int) -> Bool { input == stream && (pipe != nil || compose != nil) }

  public var readsStandardInput: Bool { pipe != nil }

  /// The program and the arguments that print the logs of Compose or Kubernetes once; nil for other inputs.
  public var printingCommand: [String]? { compose?.printingCommand }

  public var descriptors: [Int32] {
    (pipe?.descriptors ?? compose?.descriptors ?? []) + hosts.followers.flatMap(\.descriptors)
  }

  /// The inputs whose logs were deleted since the last call; they may come back.
  public func takeDeleted() -> [Int] { files.takeDeleted() }

  /// Takes lines from the journal, to skip them when a command prints them again.
  public mutating func replay(_ bytes: [UInt8], of input: Int, maskedBy catalogue: ParserCatalogue = .bundled) {
    if !hosts.followers.isEmpty { hosts.replay(bytes, of: input, maskedBy: catalogue) }
    guard input == stream else { return }
    compose?.replay(bytes)
    pipe?.replay(bytes, maskedBy: catalogue)
  }

  /// Reads at most a block of each input.
  ///
  /// `ready` are the readable descriptors; `uptime` is in seconds on a monotonic clock.
  public mutating func read(ready: Set<Int32>, uptime: Double, skipping: [Int] = []) -> [Arrival] {
    let events = pipe?.read(ready: ready, uptime: uptime) ?? compose?.read(ready: ready, uptime: uptime) ?? []
    let arrivals =
      events.map { Arrival(input: stream, event: $0) } + files.read(uptime: uptime, skipping: skipping)
      + hosts.read(ready: ready, uptime: uptime, register: files.addStream)
    if arrivals.contains(where: { $0.event == .finished }) {
      isFinished = compose != nil || files.isEmpty && hosts.followers.isEmpty
    }
    return arrivals
  }

  /// Ends the command that was started, if there is one.
  public mutating func stop() {
    compose?.stop()
    for host in hosts.followers { host.stop() }
  }
}
