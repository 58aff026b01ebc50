public struct Incident: Codable, Hashable, Sendable {
  /// The same in every run, also when the log has grown.
  public var id: String
  /// Names a change of leader whichever other sources were read; nil for other incidents.
  public var key: String?
  public var kind: IncidentKind
  /// Nil unless the kind is `lastingTrouble`.
  public var risk: Risk?
  public var status: IncidentStatus
  /// True if it is open only because programs were stopped cleanly and not started again; nil otherwise.
  public var isPlannedStop: Bool?
  public var severity: Severity
  /// Fit for a ticket's title.
  public var title: String
  /// The same without the outage; nil in reports that were stored without it.
  public var shortTitle: String?
  /// Three to six sentences, fit for a ticket's first paragraph.
  public var summary: String
  /// `Instant.undated` if no line has a time.
  @NullIfUndated public var startedAt: Instant
  public var endedAt: Instant?
  public var duration: Double?
  public var rootCause: RootCause
  public var milestones: Milestones
  public var oldPrimary: String?
  public var newPrimary: String?
  /// The members that led between those two; nil if there are none.
  public var interimLeaders: [InterimLeader]?
  public var timelineFrom: Int?
  public var timelineTo: Int?
  /// Up to where the new primary had replayed WAL when it was promoted.
  public var lastReplayedLSN: String?
  public var impact: Impact
  public var phases: [Phase]
  /// Consecutive segments that cover the write outage exactly.
  public var downtime: [DowntimeSegment]
  /// Cause and waits of the shorter outages; nil if there are none.
  public var otherOutages: [OutageAccount]?
  /// The write outage with other settings; nil if the user gave none, or if there was no outage.
  public var whatIf: WhatIf?
  public var timeline: [TimelineEntry]
  public var findings: [Finding]
  /// The most urgent first.
  public var remediation: [Remedy]

  public init(
    id: String,
    kind: IncidentKind,
    status: IncidentStatus,
    severity: Severity,
    title: String,
    shortTitle: String? = nil,
    summary: String,
    startedAt: Instant,
    endedAt: Instant? = nil,
    duration: Double? = nil,
    rootCause: RootCause,
    milestones: Milestones,
    oldPrimary: String? = nil,
    newPrimary: String? = nil,
    timelineFrom: Int? = nil,
    timelineTo: Int? = nil,
    impact: Impact,
    phases: [Phase] = [],
    downtime: [DowntimeSegment] = [],
    whatIf: WhatIf? = nil,
    timeline: [TimelineEntry] = [],
    findings: [Finding] = [],
    remediation: [Remedy] = []
  ) {
    self.id = id
    self.kind = kind
    self.status = status
    self.severity = severity
    self.title = title
    self.shortTitle = shortTitle
    self.summary = summary
    self.startedAt = startedAt
    self.endedAt = endedAt
    self.duration = duration
    self.rootCause = rootCause
    self.milestones = milestones
    self.oldPrimary = oldPrimary
    self.newPrimary = newPrimary
    self.timelineFrom = timelineFrom
    self.timelineTo = timelineTo
    self.impact = impact
    self.phases = phases
    self.downtime = downtime
    self.whatIf = whatIf
    self.timeline = timeline
    self.findings = findings
    self.remediation = remediation
  }

  /// The id of an incident that follows a line, by that line's source and its time as printed.
  package static func identifier(after printed: Int64, in source: String) -> String {
    identifier(from: "incident-" + stableDigest("\(printed)").suffix(halfOfDigest), in: source)
  }

  /// This id as it would be if its source had another name; nil unless one of `sources` has given it.
  package func identifier(among sources: [String], renamedBy rename: (String) -> String) -> String? {
    let moment = String(id.dropLast(Self.halfOfDigest))
    let source: String? = sources.first { Self.identifier(from: moment, in: $0) == id }
    return source.map { Self.identifier(from: moment, in: rename($0)) }
  }

  /// The first half depends only on the time, so that redaction can form the second one anew.
  private static func identifier(from moment: String, in source: String) -> String {
    moment + stableDigest("\(source)|\(moment)").suffix(halfOfDigest)
  }

  private static let halfOfDigest: Int = 8

  /// The id of an incident whose kind and start no later line changes, such as a lasting trouble.
  public static func identifier(cluster: String?, kind: IncidentKind, startedAt: Instant) -> String {
    "\(kind.rawValue)-" + stableDigest("\(cluster ?? "")|\(kind.rawValue)|\(startedAt.rfc3339)")
  }

  private enum CodingKeys: String, CodingKey {
    case id, key, kind, risk, status, severity, title
    case isPlannedStop = "planned_stop"
    case shortTitle = "short_title"
    case summary
    case startedAt = "started_at"
    case endedAt = "ended_at"
    case duration = "duration_s"
    case rootCause = "root_cause"
    case milestones
    case oldPrimary = "old_primary"
    case newPrimary = "new_primary"
    case interimLeaders = "interim_leaders"
    case timelineFrom = "timeline_from"
    case timelineTo = "timeline_to"
    case lastReplayedLSN = "last_replayed_lsn"
    case impact, phases, downtime
    case otherOutages = "other_outages"
    case whatIf = "what_if"
    case timeline, findings, remediation
  }
}

/// Which trouble lasts, and where.
public struct Risk: Codable, Hashable, Sendable {
  public var code: RiskCode
  /// A member, a slot or a program.
  public var subject: String

  package init(_ code: RiskCode, of subject: String) {
    self.code = code
    self.subject = subject
  }
}

public struct InterimLeader: Codable, Hashable, Sendable {
  public var member: String?
  public var from: Instant

  package init(member: String?, from: Instant) {
    self.member = member
    self.from = from
  }
}

/// Why one write outage began, and what it was spent on.
public struct OutageAccount: Codable, Hashable, Sendable {
  public var from: Instant
  public var cause: RootCause
  public var downtime: [DowntimeSegment]

  public init(from: Instant, cause: RootCause, downtime: [DowntimeSegment]) {
    self.from = from
    self.cause = cause
    self.downtime = downtime
  }
}

/// The important moments of an incident, as far as the log shows them.
public struct Milestones: Codable, Hashable, Sendable {
  public var faultAt: Instant?
  public var firstErrorAt: Instant?
  public var lockFreeAt: Instant?
  public var leaderElectedAt: Instant?
  public var writableAt: Instant?
  public var routedAt: Instant?
  public var clientRecoveredAt: Instant?
  public var redundancyRestoredAt: Instant?

  public init(
    faultAt: Instant? = nil,
    firstErrorAt: Instant? = nil,
    lockFreeAt: Instant? = nil,
    leaderElectedAt: Instant? = nil,
    writableAt: Instant? = nil,
    routedAt: Instant? = nil,
    clientRecoveredAt: Instant? = nil,
    redundancyRestoredAt: Instant? = nil
  ) {
    self.faultAt = faultAt
    self.firstErrorAt = firstErrorAt
    self.lockFreeAt = lockFreeAt
    self.leaderElectedAt = leaderElectedAt
    self.writableAt = writableAt
    self.routedAt = routedAt
    self.clientRecoveredAt = clientRecoveredAt
    self.redundancyRestoredAt = redundancyRestoredAt
  }

  private enum CodingKeys: String, CodingKey {
    case faultAt = "fault_at"
    case firstErrorAt = "first_error_at"
    case lockFreeAt = "lock_free_at"
    case leaderElectedAt = "leader_elected_at"
    case writableAt = "writable_at"
    case routedAt = "routed_at"
    case clientRecoveredAt = "client_recovered_at"
    case redundancyRestoredAt = "redundancy_restored_at"
  }
}

/// One phase of an incident; phases may overlap.
public struct Phase: Codable, Hashable, Sendable {
  public var name: PhaseName
  public var member: String?
  public var from: Instant
  public var to: Instant?
  public var duration: Double?
  /// The minimum length of a phase without an end, in seconds.
  public var minimum: Double?
  public var uncertainty: Double
  /// How much longer it could have taken without prolonging the write outage, in seconds; 0 on the critical path.
  public var slack: Double?
  public var explanation: String
  public var evidence: [Evidence]

  public init(
    name: PhaseName,
    member: String? = nil,
    from: Instant,
    to: Instant? = nil,
    duration: Double? = nil,
    minimum: Double? = nil,
    uncertainty: Double,
    slack: Double? = nil,
    explanation: String,
    evidence: [Evidence] = []
  ) {
    self.name = name
    self.member = member
    self.from = from
    self.to = to
    self.duration = duration
    self.minimum = minimum
    self.uncertainty = uncertainty
    self.slack = slack
    self.explanation = explanation
    self.evidence = evidence
  }

  private enum CodingKeys: String, CodingKey {
    case name, member, from, to
    case duration = "duration_s"
    case minimum = "min_s"
    case uncertainty = "uncertainty_s"
    case slack = "slack_s"
    case explanation, evidence
  }
}

/// A part of the write outage and what clients waited for.
public struct DowntimeSegment: Codable, Hashable, Sendable {
  /// The explanation of an unfinished wait about which nothing else is known.
  public static let withoutReason = "The log does not show the end of this wait."
  /// What clients wait for if the log shows nothing more exact.
  package static let anyPrimary = "a writable primary"
  package static let anyWrite = "the primary to accept writes again"
  package static let anyConnection = "a connection that works"
  package static let anything = "something that the log does not show"

  package var isVague: Bool {
    [Self.anyPrimary, Self.anyWrite, Self.anyConnection, Self.anything].contains(waitingFor)
  }
  package var reason: String? { explanation == Self.withoutReason ? nil : explanation }

  public var from: Instant
  /// Nil if the log does not show the end of the outage.
  public var to: Instant?
  public var duration: Double?
  public var waitingFor: String
  public var explanation: String
  /// Settings that would shorten the segment.
  public var settings: [SettingAdvice]

  public init(
    from: Instant,
    to: Instant? = nil,
    duration: Double? = nil,
    waitingFor: String,
    explanation: String,
    settings: [SettingAdvice] = []
  ) {
    self.from = from
    self.to = to
    self.duration = duration
    self.waitingFor = waitingFor
    self.explanation = explanation
    self.settings = settings
  }

  private enum CodingKeys: String, CodingKey {
    case from, to
    case duration = "duration_s"
    case waitingFor = "waiting_for"
    case explanation, settings
  }
}

/// A setting that affects a segment of the outage.
public struct SettingAdvice: Codable, Hashable, Sendable {
  public var component: String
  public var setting: String
  public var observed: String?
  public var suggested: String?

  public init(component: String, setting: String, observed: String? = nil, suggested: String? = nil) {
    self.component = component
    self.setting = setting
    self.observed = observed
    self.suggested = suggested
  }
}
