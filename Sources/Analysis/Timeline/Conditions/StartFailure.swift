public import Model

/// Why a server did not start, as far as it decides which repair is advised.
public enum StartFailure: String, CaseIterable, Hashable, Sendable {
  case none
  /// Settings, a lock file, a port or memory; the data is not the problem.
  case environment
  /// A reason that the log does not show, as when the startup process died.
  case unclear
  /// The data directory lacks the checkpoint that recovery starts from.
  case data
}

/// What keeps a server with sound data from starting.
public enum StartObstacle: Hashable, Sendable {
  case lockFile
  /// The data is of another major version.
  case version
  /// The owner or the permissions of the data directory or of a key.
  case rights(String)
  /// The data directory is open to other users.
  case mode(String)
  /// Another process has its port.
  case port
  /// An address that it cannot listen on for another reason.
  case address(String)
  /// A file or a library that it cannot open.
  case file(String)
  case memory
  case setting(String)
}

/// What stops a rewind, and can be mended.
package enum RewindObstacle: Hashable, Sendable {
  /// The leader answers the member's server, but does not let its Patroni in.
  case login
  case error(String)
}

/// What a standby needs from its upstream before it can stream.
public enum UpstreamLack: Hashable, Sendable {
  case slot(String)
  case historyFile(String)
}

/// The end of the common history of two members.
public struct ForkPoint: Hashable, Sendable {
  /// The timeline that forked.
  public var timeline: Int
  public var lsn: LSN

  public init(timeline: Int, lsn: LSN) { (self.timeline, self.lsn) = (timeline, lsn) }
}
