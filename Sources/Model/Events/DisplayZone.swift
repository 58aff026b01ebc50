import Synchronization

/// The time zone in which sentences and screens show times; instants in JSON and other data stay in UTC.
public struct DisplayZone: Sendable {
  public let name: String
  /// Milliseconds east of Greenwich at an instant.
  public let offset: @Sendable (Instant) -> Int64

  public init(name: String, offset: @escaping @Sendable (Instant) -> Int64) {
    self.name = name
    self.offset = offset
  }

  public static let utc = DisplayZone(name: "UTC") { _ in 0 }

  private static let chosen = Mutex(utc)

  /// The zone of this process, which is set before any analysis, as `TZ` is for other programs.
  public static var current: DisplayZone {
    get { chosen.withLock { $0 } }
    set { chosen.withLock { $0 = newValue } }
  }

  /// What a clock in this zone shows at an instant, counted as if it were UTC.
  public func wallTime(at instant: Instant) -> Instant { Instant(milliseconds: instant.milliseconds + offset(instant)) }

  /// When a clock in this zone shows a time; in the hour that repeats in autumn, the first time.
  public func instant(atWallTime wall: Instant) -> Instant {
    let candidates = [-86_400.0, 86_400].map { day in
      Instant(milliseconds: wall.milliseconds - offset(wall.advanced(bySeconds: day)))
    }
    return candidates.first { wallTime(at: $0) == wall } ?? candidates[0]
  }
}
