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

  /// Follows files, folders, patterns and standard input.
  ///
  /// - Parameters:
  ///   - paths: what the user named; `-` is standard input.
  ///   - start: where to begin in files that already exist.
  ///   - checkpoints: how far an earlier run has read; these inputs keep their indices.
  public init(paths: [String], start: FileFollower.Start, checkpoints: [InputCheckpoint] = []) {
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

  /// Follows `docker compose logs` or `kubectl logs`.
  public init(compose command: ComposeFollower.Command, checkpoints: [InputCheckpoint] = []) {
    files = FollowedFiles([], start: .beginning, checkpoints: checkpoints)
    let name = command.isKubernetes ? "kubernetes" : "compose"
    stream = files.addStream(InputIdentity(path: command.name, index: 0, name: name))
    compose = ComposeFollower(command, ownName: command.isKubernetes ? nil : OwnContainer.current?.name)
  }

  /// By input index; `read` may add more.
  public var identities: [InputIdentity] { files.identities }

  /// Whether there is nothing to read, now or later.
  public var isEmpty: Bool { pipe == nil && compose == nil && files.isEmpty }

  public var unreadableFiles: [UnreadableFile] { files.unreadableFiles }

  /// The files and folders that the user's paths stand for now.
  public var paths: [String] { files.paths.current }

  public var readsStandardInput: Bool { pipe != nil }

  /// The program and the arguments that print the logs of Compose or Kubernetes once; nil for other inputs.
  public var printingCommand: [String]? { compose?.printingCommand }

  public var descriptors: [Int32] { pipe?.descriptors ?? compose?.descriptors ?? [] }

  /// The inputs whose logs were deleted since the last call; they may come back.
  public func takeDeleted() -> [Int] { files.takeDeleted() }

  /// Takes lines from the journal, to skip them when a command prints them again.
  public mutating func replay(_ bytes: [UInt8], of input: Int) {
    guard input == stream else { return }
    compose?.replay(bytes)
    pipe?.replay(bytes)
  }

  /// Reads at most a block of each input.
  ///
  /// `ready` are the readable descriptors; `uptime` is in seconds on a monotonic clock.
  public mutating func read(ready: Set<Int32>, uptime: Double) -> [Arrival] {
    let events = pipe?.read(ready: ready, uptime: uptime) ?? compose?.read(ready: ready, uptime: uptime) ?? []
    let arrivals = events.map { Arrival(input: stream, event: $0) } + files.read(uptime: uptime)
    if arrivals.contains(where: { $0.event == .finished }) { isFinished = files.isEmpty }
    return arrivals
  }

  /// Ends the command that was started, if there is one.
  public mutating func stop() {
    compose?.stop()
  }
}
