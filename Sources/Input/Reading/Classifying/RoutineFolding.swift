public import Model

/// The limits on routine lines in memory.
public struct RoutineFolding: Hashable, Sendable {
  /// The lines of each message and source that are kept on both sides of a disturbance.
  var count = 8
  /// The milliseconds that are kept on both sides of a disturbance.
  var window: Int64 = 45_000
  /// The number of routine events kept before buffering begins.
  var allowance = 1024
  /// The same for each source's clock readings; nil doubles their interval instead of buffering them.
  var readings: Int? = 1024
  /// From so many events on, a message counts as routine.
  var limit = 10_000
  /// The same for the rounds of a loop.
  var rounds: Int = 500
  /// The lines around these are kept, as they show the cluster's state at both ends of a chosen period.
  public var since: Instant?
  public var until: Instant?

  /// For a single log, whose arrival order is its time order.
  public static let inOrder = RoutineFolding()
  /// For several logs, or one that is filtered by time.
  public static let outOfOrder = RoutineFolding(allowance: 10_000, readings: nil)
  /// For a log that is being written, whose buffers are flushed whenever it pauses.
  public static let live = RoutineFolding(readings: nil)
  public static let none = RoutineFolding(allowance: .max, readings: nil, limit: .max, rounds: .max)

  /// For one of several logs that are read apart.
  public func shared(by logs: Int) -> RoutineFolding {
    var share = self
    share.allowance /= logs
    return share
  }
}
