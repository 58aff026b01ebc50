public struct TimelineEntry: Codable, Hashable, Sendable {
  public var at: Instant
  public var uncertainty: Double
  public var source: String
  public var component: String
  public var member: String?
  public var kind: String
  public var summary: String
  public var evidence: Evidence
  /// The number of acts that the row stands for; nil for one.
  public var count: Int?
  /// True for a landmark, an edge of an outage, and a line on which the cause or a long wait rests; else nil.
  public var deciding: Bool?
  package var names = Names()

  /// The kind of the row that counts those which a limit has left out.
  public static let omittedKind = "rows.omitted"

  /// What the summary quotes from the fields of the line, for redaction.
  ///
  /// It is not stored, and so it makes no difference between two rows.
  package struct Names: Hashable, Sendable {
    package var hosts: [String] = []
    package var users: [String] = []
    package var databases: [String] = []

    package static func == (left: Names, right: Names) -> Bool { true }

    package func hash(into hasher: inout Hasher) {}
  }

  public init(
    at: Instant,
    uncertainty: Double,
    source: String,
    component: String,
    member: String? = nil,
    kind: String,
    summary: String,
    evidence: Evidence
  ) {
    self.at = at
    self.uncertainty = uncertainty
    self.source = source
    self.component = component
    self.member = member
    self.kind = kind
    self.summary = summary
    self.evidence = evidence
  }

  private enum CodingKeys: String, CodingKey {
    case at
    case uncertainty = "uncertainty_s"
    case source, component, member, kind, summary, evidence, count, deciding
  }
}

extension [TimelineEntry] {
  /// In time order, and with each line once, since the ranges of incidents can overlap.
  public var inOneOrder: [TimelineEntry] {
    var seen: Set<Evidence> = []
    return filter { seen.insert($0.evidence).inserted }.sorted { $0.at < $1.at }
  }
}
