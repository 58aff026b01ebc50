public import Model

/// An incident whose id stays the same while more becomes known about it.
public struct TrackedIncident: Sendable, Hashable, Codable {
  /// The id with which it was opened.
  public let id: String
  /// 1 when it was opened, and one more with each change.
  public internal(set) var revision = 1
  public internal(set) var incident: Incident
  /// Whether it is resolved or withdrawn.
  public internal(set) var isClosed = false
  /// Whether later lines showed that it is not an incident of its own.
  public internal(set) var isWithdrawn = false
  /// The incident that it turned out to be a part of.
  var mergedInto: String?
  /// Whether its first events were evicted, so that it can only end.
  var isArchived = false
  var phases: [PhaseKey: TrackedPhase] = [:]

  private enum CodingKeys: String, CodingKey {
    case id
    case revision
    case incident
    case isClosed = "is_closed"
    case isWithdrawn = "is_withdrawn"
    case mergedInto = "merged_into"
    case isArchived = "is_archived"
    case phases
  }

  init(_ incident: Incident) {
    id = incident.id
    self.incident = incident
  }
}

/// Identifies a phase of an incident.
struct PhaseKey: Hashable, Sendable, Codable {
  var name: PhaseName
  var member: String?
}

/// A phase as it was last reported.
struct TrackedPhase: Hashable, Sendable, Codable {
  var phase: Phase
  var revision: Int
}

extension Incident {
  /// The codes and names that have to change for a new revision.
  ///
  /// Durations are not included, since they grow with every line.
  var signature: [String?] {
    let codes: [any Sendable] = [
      status, kind, severity, rootCause.code, impact.lostWrites.verdict, impact.dualPrimary,
    ]
    let names = [
      rootCause.member, oldPrimary, newPrimary, timelineTo.map { "\($0)" },
      impact.writeOutage.map { $0.to == nil ? "open" : "over" },
    ]
    let findings = Set(findings.map { "\($0.code.rawValue) \($0.member ?? "")" }).sorted()
    return codes.map { "\($0)" } + names + findings + remediation.map(\.code.rawValue)
  }
}
