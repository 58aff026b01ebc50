public struct Input: Codable, Hashable, Sendable {
  public var sources: [InputSource]
  public var lines: Int
  public var bytes: Int
  /// Lines that a parser recognised, including continuation lines.
  public var recognisedLines: Int
  /// Of a pasted text: the lines that a person wrote, and those of configurations; nil for plain logs.
  public var proseLines: Int?
  public var configurationLines: Int?
  /// Lines that became events.
  public var eventCount: Int
  public var firstAt: Instant?
  public var lastAt: Instant?
  public var warnings: [String]
  /// How the warning begins that only tells an assumed zone.
  package static let assumedZone = "UTC is assumed for the times in "

  public init(
    sources: [InputSource] = [],
    lines: Int = 0,
    bytes: Int = 0,
    recognisedLines: Int = 0,
    eventCount: Int = 0,
    firstAt: Instant? = nil,
    lastAt: Instant? = nil,
    warnings: [String] = []
  ) {
    self.sources = sources
    self.lines = lines
    self.bytes = bytes
    self.recognisedLines = recognisedLines
    self.eventCount = eventCount
    self.firstAt = firstAt
    self.lastAt = lastAt
    self.warnings = warnings
  }

  /// Whether any line is of a known program; `recognisedLines` includes empty ones.
  ///
  /// The heads of the component `client` are those of any logger, and show no program.
  public var isRecognised: Bool {
    sources.contains { $0.components.contains { $0 != "client" } || $0.events > 0 } || configurationLines ?? 0 > 0
  }

  private enum CodingKeys: String, CodingKey {
    case sources, lines, bytes
    case recognisedLines = "recognised_lines"
    case proseLines = "prose_lines"
    case configurationLines = "configuration_lines"
    case eventCount = "event_count"
    case firstAt = "first_at"
    case lastAt = "last_at"
    case warnings
  }
}

/// A stream of lines with its own clock.
public struct InputSource: Codable, Hashable, Sendable {
  public var name: String
  public var path: String
  public var framing: String
  public var components: [String]
  public var member: String?
  public var lines: Int
  public var recognisedLines: Int
  public var events: Int
  public var firstAt: Instant?
  public var lastAt: Instant?
  public var clock: SourceClock
  /// Nil unless it was read as a client without a parser.
  public var client: SourceClient?

  public init(
    name: String,
    path: String,
    framing: String,
    components: [String] = [],
    member: String? = nil,
    lines: Int = 0,
    recognisedLines: Int = 0,
    events: Int = 0,
    firstAt: Instant? = nil,
    lastAt: Instant? = nil,
    clock: SourceClock
  ) {
    self.name = name
    self.path = path
    self.framing = framing
    self.components = components
    self.member = member
    self.lines = lines
    self.recognisedLines = recognisedLines
    self.events = events
    self.firstAt = firstAt
    self.lastAt = lastAt
    self.clock = clock
  }

  private enum CodingKeys: String, CodingKey {
    case name, path, framing, components, member, lines
    case recognisedLines = "recognised_lines"
    case events
    case firstAt = "first_at"
    case lastAt = "last_at"
    case clock, client
  }
}

/// The clock of a source compared with the others; all times in the report are already corrected.
public struct SourceClock: Codable, Hashable, Sendable {
  /// Such as `UTC`, `+02:00` or `Europe/Berlin`.
  public var zone: String
  public var zoneFrom: ZoneOrigin
  /// How far the clock is ahead of the others, in seconds.
  public var offset: Double?
  public var lower: Double?
  public var upper: Double?
  public var offsetFrom: OffsetOrigin

  public init(
    zone: String,
    zoneFrom: ZoneOrigin,
    offset: Double? = nil,
    lower: Double? = nil,
    upper: Double? = nil,
    offsetFrom: OffsetOrigin
  ) {
    self.zone = zone
    self.zoneFrom = zoneFrom
    self.offset = offset
    self.lower = lower
    self.upper = upper
    self.offsetFrom = offsetFrom
  }

  private enum CodingKeys: String, CodingKey {
    case zone
    case zoneFrom = "zone_from"
    case offset = "offset_s"
    case lower = "lower_s"
    case upper = "upper_s"
    case offsetFrom = "offset_from"
  }
}

extension Input {
  /// In a warning, a line of the log follows these words.
  package static let beforeUnknownLine = " is not recognised: "
}
