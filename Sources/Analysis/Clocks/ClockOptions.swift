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

/// The time zone of one source, or of all sources without one of their own.
package struct SourceZone: Hashable, Sendable {
  /// A source's name, or `*` for all.
  package var source: String
  package var zone: String

  /// Parses `pg1=Europe/Berlin` or `UTC`.
  package init?(_ text: String) {
    let equals = text.lastIndex(of: "=")
    source = equals.map { String(text[..<$0]) } ?? "*"
    zone = equals.map { String(text[text.index(after: $0)...]) } ?? text
    guard !source.isEmpty, ClockOptions.isZone(zone) else { return nil }
  }
}
