/// The user's information about clocks.
public struct ClockOptions: Hashable, Sendable {
  /// Time zones by source name; `*` is for all other sources.
  ///
  /// A value is an offset (`+02:00`, `UTC`) or an IANA name (`Europe/Berlin`).
  public var zones: [String: String]
  /// The year of the last line, for logs without years.
  public var year: Int?

  public init(zones: [String: String] = [:], year: Int? = nil) {
    self.zones = zones
    self.year = year
  }

  /// Whether `name` is an offset (`+02:00`, `UTC`) or a name in this machine's time zone database.
  public static func isZone(_ name: String) -> Bool { ZoneRules(named: name) != nil }
}
