/// A line about a problem or a change: the deciding one, or one that no incident or finding cites.
public struct Notable: Codable, Hashable, Sendable {
  /// The `meaning` of a line that no parser knows.
  public static let unknownError = "An error that no parser knows."

  /// The first of the lines.
  public var evidence: Evidence
  /// The number of such lines.
  public var count: Int
  public var severity: Severity
  public var member: String?
  /// What the line means, in one sentence.
  public var meaning: String
  /// What to do about it; nil if nothing has to be done.
  public var advice: String?
  /// The rest of its record that says why: a DETAIL, a HINT, or the error at the end of a traceback.
  public var detail: String?
  /// True if it names what has to be mended, and is no mere symptom.
  public var cause: Bool?
  /// True if it lasts, and false if a later line shows that it is over.
  public var open: Bool?
  /// True for the one line that says most about what is wrong.
  public var deciding: Bool?
  /// True if nothing of the cluster failed with it.
  public var noise: Bool?

  public init(
    evidence: Evidence,
    count: Int,
    severity: Severity,
    member: String? = nil,
    meaning: String,
    advice: String? = nil
  ) {
    self.evidence = evidence
    self.count = count
    self.severity = severity
    self.member = member
    self.meaning = meaning
    self.advice = advice
  }

  /// The meaning behind the member's name, unless a rule has put the name into it.
  package var placedMeaning: String { (member.map { meaning.contains($0) ? "" : "\($0): " } ?? "") + meaning }

  /// Whether the line is critical and was logged outside all incidents, so that none explains it.
  public func isGrave(besides incidents: [Incident]) -> Bool {
    severity == .critical
      && !incidents.contains { incident in
        if incident.risk != nil || open == true && cause == true && incident.status == .resolved { return false }
        // A line without a time may be from after an incident that is over.
        guard let at = evidence.at else { return incident.status != .resolved }
        return at.seconds(since: incident.startedAt) >= -30
          && incident.endedAt.map { at.seconds(since: $0) <= 1 } ?? true
      }
  }
}
