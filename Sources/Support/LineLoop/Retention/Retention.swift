/// Says how much of the routine lines and clock readings is kept.
///
/// They matter only near a disturbance: an event that is not routine. So they are buffered, and a disturbance flushes the
/// buffers. Otherwise old entries are counted and evicted.
public struct Retention: Sendable {
  /// How many lines of each buffer, and how many milliseconds, are kept on both sides of a disturbance.
  public var count: Int = 0
  public var window: Int64 = 0
  /// How many more routine lines are kept before buffering begins.
  public var allowance: Int = 0
  /// The same for the readings of each source; nil if arrival order is not time order, so that their step doubles instead.
  public var readings: Int?
  /// The bounds of the chosen period, which count as disturbances.
  public var since: Int64?
  public var until: Int64?
  /// The number of disturbances so far.
  public var epoch: Int = 0
  /// The readings that were emitted; the caller removes them.
  public var output: [LineReading] = []
  /// The number of readings that all sources have emitted.
  var emitted: Int = 0

  public init() {}
}
