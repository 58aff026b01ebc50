public import Model

/// The result of checking a report's remedies against a live cluster (`failscope.check/1`).
public struct Check: Encodable, Hashable, Sendable {
  public var schema = "failscope.check/1"
  public var generator: Generator
  /// When the cluster was queried, by the local clock.
  public var checkedAt: Instant
  /// The time of the last log line in the report.
  public var reportedUntil: Instant?
  public var identity: ClusterIdentity
  /// The overall result: the most serious answer.
  public let outcome: CheckOutcome
  public var cluster: CheckedCluster
  public var asked: [AskedSource]
  /// What to know before doing anything, the most serious first.
  public var notes: [CheckNote]
  /// In the order of the report; a remedy for several incidents is listed once.
  public var remedies: [CheckedRemedy]

  /// Why the cluster needs attention although the report advises nothing that is left to do; nil if it does not.
  public var trouble: String? {
    notes.first { $0.isLeaderless || $0.code == .leaderUnknown }?.summary
      ?? cluster.members.first(where: \.isOut).map { "\($0.name) \($0.summary)." }
  }

  private enum CodingKeys: String, CodingKey {
    case schema, generator
    case checkedAt = "checked_at"
    case reportedUntil = "reported_until"
    case identity, outcome, cluster, asked, notes, remedies
  }
}

public enum CheckAnswer: String, Codable, CaseIterable, Hashable, Sendable {
  /// The remedy would do harm now, because of what it does or of the cluster's state.
  case nowDangerous = "now_dangerous"
  case stillNeeded = "still_needed"
  case cannotTell = "cannot_tell"
  case alreadyDone = "already_done"
}

public enum CheckOutcome: String, Codable, CaseIterable, Hashable, Sendable {
  case allDone = "all_done"
  case stillNeeded = "still_needed"
  case nowDangerous = "now_dangerous"
  case cannotTell = "cannot_tell"
  case noAnswer = "no_answer"

  static func of(_ remedies: [CheckedRemedy], notes: [CheckNote], isAnswered: Bool, isMemberOut: Bool) -> Self {
    guard isAnswered else { return .noAnswer }
    let answers = Set(remedies.map(\.answer))
    if answers.contains(.nowDangerous) || notes.contains(where: { $0.severity == .critical }) { return .nowDangerous }
    if answers.contains(.stillNeeded) { return .stillNeeded }
    if notes.contains(where: \.isLeaderless) { return .nowDangerous }
    if notes.contains(where: { $0.code == .leaderUnknown }) { return .cannotTell }
    return answers.contains(.cannotTell) || isMemberOut ? .cannotTell : .allDone
  }
}

/// Whether the queried cluster is the one in the report.
public enum ClusterIdentity: String, Codable, CaseIterable, Hashable, Sendable {
  /// The system identifiers or the cluster names are equal.
  case same
  /// A value differs that would be equal in the same cluster.
  case other
  /// Nothing contradicts it, but only the members' names support it.
  case unproven
}

/// A source that was queried, or should have been.
public struct AskedSource: Encodable, Hashable, Sendable {
  public enum Kind: String, Codable, CaseIterable, Hashable, Sendable {
    case postgresql
    case patroni
    case file
  }

  public var kind: Kind
  /// The address or the file name, without secrets.
  public var place: String
  public var member: String?
  /// Why it did not answer; nil if it did.
  public var problem: String?

  public var isAnswered: Bool { problem == nil }
}

public struct CheckedCluster: Encodable, Hashable, Sendable {
  public var name: String?
  public var systemIdentifier: String?
  public var leader: String?
  public var timeline: Int?
  public var isPaused: Bool?
  public var members: [CheckedMember] = []

  private enum CodingKeys: String, CodingKey {
    case name
    case systemIdentifier = "system_identifier"
    case leader, timeline
    case isPaused = "paused"
    case members
  }
}

public struct CheckedMember: Encodable, Hashable, Sendable {
  public var name: String
  /// Completes a sentence about the member: `streams from pg2 on timeline 5`.
  public var summary: String
  /// Such as `streaming`; docs/reference/formats.md lists the values.
  public var condition: String
  public var facts: [CheckedFact] = []
  /// Whether it is out of service, or no source shows that it leads or follows the leader.
  var isOut: Bool

  private enum CodingKeys: String, CodingKey {
    case name, summary, condition, facts
  }
}

public struct CheckedFact: Encodable, Hashable, Sendable {
  public var name: String
  public var value: String
  /// `postgresql`, `patroni`, `dcs` or `file`.
  public var source: String
}

public struct CheckNote: Encodable, Hashable, Sendable {
  public var code: CheckNoteCode
  public var severity: Severity
  public var member: String?
  public var summary: String

  fileprivate var isLeaderless: Bool { code == .noLeader || code == .leaderDisputed }
}

public enum CheckNoteCode: String, Codable, CaseIterable, Hashable, Sendable {
  case dualPrimary = "dual_primary"
  case otherCluster = "other_cluster"
  case systemIDMismatch = "system_id_mismatch"
  /// The leader's timeline is older than the report's.
  case timelineWentBack = "timeline_went_back"
  /// There is no leader, or the holder of the leader lock does not run as primary.
  case noLeader = "no_leader"
  case leaderDisputed = "leader_disputed"
  /// No source shows whether there is a healthy leader.
  case leaderUnknown = "leader_unknown"
  case promotedSince = "promoted_since"
  case clusterPaused = "cluster_paused"
  case memberUnreachable = "member_unreachable"
  /// A source answered only some of the queries.
  case incompleteAnswer = "incomplete_answer"
  case identityUnproven = "identity_unproven"
  /// It is not known which member a server or a Patroni belongs to.
  case unnamedMember = "unnamed_member"
}

public struct CheckedRemedy: Encodable, Hashable, Sendable {
  public var code: RemedyCode
  public var urgency: Urgency
  public var summary: String
  public var member: String?
  /// The incidents that it was advised for.
  public var incidents: [String]
  public var answer: CheckAnswer
  /// The reasons for the answer, one sentence each.
  public var reasons: [String]
  /// How to find out, if no answer shows it.
  public var wouldTell: String?
  /// Conditions that the check cannot verify.
  public var preconditions: [String] = []
  /// The commands of the remedy if it is still needed, else commands that show more.
  public var commands: [String] = []

  private enum CodingKeys: String, CodingKey {
    case code, urgency, summary, member, incidents, answer, reasons
    case wouldTell = "would_tell"
    case preconditions, commands
  }
}
