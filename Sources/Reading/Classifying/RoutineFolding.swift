/// The limits on routine lines in memory.
public struct RoutineFolding: Hashable, Sendable {
  /// The lines of each message and source that are kept on both sides of a disturbance.
  var count = 16
  /// The milliseconds that are kept on both sides of a disturbance.
  var window: Int64 = 45_000
  /// The number of routine events kept before buffering begins.
  var allowance = 1024
  /// The same for each source's clock readings; nil doubles their interval instead of buffering them.
  var readings: Int? = 1024
  /// From so many events on, a message counts as routine.
  var limit = 10_000
  /// A log of a hundred incidents has some ten thousand events.
  public var maximum = 1_000_000

  /// For a single log, whose arrival order is its time order.
  public static let inOrder = RoutineFolding()
  /// For several logs, or one that is filtered by time.
  public static let outOfOrder = RoutineFolding(allowance: 100_000, readings: nil)
  public static let none = RoutineFolding(count: .max, window: .max, allowance: .max, readings: nil, limit: .max)
  /// For a caller that discards events itself.
  public static var endless: RoutineFolding {
    var folding = none
    folding.maximum = .max
    return folding
  }
}
