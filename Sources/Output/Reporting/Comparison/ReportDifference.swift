public import Model

/// Compares two reports: of two drills, before and after a change of settings, or of a log that has grown.
public struct ReportDifference: Codable, Hashable, Sendable {
  /// Incidents in both reports.
  public var incidents: [IncidentDifference]
  /// Titles of incidents that are only in the first report.
  public var gone: [String]
  /// Titles of incidents that are only in the second report.
  public var new: [String]
  public var verdict: Change<String>

  /// Matches incidents by id, the others by kind in order of time.
  public init(from before: Report, to after: Report) {
    var (old, others) = (before.incidents, after.incidents)
    var pairs: [(before: Incident, after: Incident)] = []
    // The id matches the same incident in a longer log, the kind matches two drills.
    let rules: [(Incident, Incident) -> Bool] = [{ $0.id == $1.id }, { $0.kind == $1.kind }]
    for isMatch in rules {
      for incident in old {
        guard let index = others.firstIndex(where: { isMatch(incident, $0) }) else { continue }
        pairs.append((incident, others.remove(at: index)))
        old.removeAll { $0 == incident }
      }
    }
    pairs.sort { $0.before.startedAt < $1.before.startedAt }
    incidents = pairs.map { IncidentDifference(from: $0.before, to: $0.after) }
    gone = old.map(\.title)
    new = others.map(\.title)
    verdict = Change(before: before.verdict.status.rawValue, after: after.verdict.status.rawValue)
  }

  /// Whether there is a new incident or finding, or a write outage is longer.
  public var isWorse: Bool {
    !new.isEmpty || incidents.contains { $0.isOutageLonger || !$0.newFindings.isEmpty }
  }
}

/// A value in both reports; nil if a report does not have it.
public struct Change<Value: Codable & Hashable & Sendable>: Codable, Hashable, Sendable {
  public var before: Value?
  public var after: Value?

  public var isChange: Bool { before != after }
}

extension Change<Double> {
  /// The difference in seconds; nil if a value is missing.
  public var delta: Double? {
    guard let before, let after else { return nil }
    return ((after - before) * 1000).rounded() / 1000
  }
}

public struct IncidentDifference: Codable, Hashable, Sendable {
  public var before: String
  public var after: String
  public var rootCause: Change<String>
  public var status: Change<String>
  public var lostWrites: Change<String>
  /// In seconds; nil if the outage is not known or has not ended.
  public var writeOutage: Change<Double>
  /// The seconds that an outage without an end has lasted at least.
  public var openWriteOutage: Change<Double>
  public var isOutageLonger: Bool
  public var failedWrites: Change<Int>
  public var phases: [PhaseDifference]
  public var newFindings: [String]
  public var goneFindings: [String]
  public var newRemedies: [String]
  public var goneRemedies: [String]

  init(from old: Incident, to new: Incident) {
    before = old.title
    after = new.title
    rootCause = Change(before: old.rootCause.code.rawValue, after: new.rootCause.code.rawValue)
    status = Change(before: old.status.rawValue, after: new.status.rawValue)
    lostWrites = Change(before: old.impact.lostWrites.verdict.rawValue, after: new.impact.lostWrites.verdict.rawValue)
    let (earlier, later) = (old.impact.writeOutage, new.impact.writeOutage)
    writeOutage = Change(before: earlier?.duration, after: later?.duration)
    openWriteOutage = Change(before: earlier?.openMinimum, after: later?.openMinimum)
    let known = Change(before: earlier?.duration ?? earlier?.openMinimum, after: later?.duration ?? later?.openMinimum)
    // An outage that ended may be shorter than another one that never did.
    let isComparable = old.id == new.id || openWriteOutage.before == nil || openWriteOutage.after != nil
    isOutageLonger = isComparable && (known.delta ?? 0) > 0.5
    failedWrites = Change(before: old.impact.failedWrites, after: new.impact.failedWrites)
    phases = PhaseDifference.all(from: old, to: new)
    let findings = Self.codes(old.findings.map(\.code.rawValue), new.findings.map(\.code.rawValue))
    (newFindings, goneFindings) = (findings.added, findings.removed)
    let remedies = Self.codes(old.remediation.map(\.code.rawValue), new.remediation.map(\.code.rawValue))
    (newRemedies, goneRemedies) = (remedies.added, remedies.removed)
  }

  private static func codes(_ old: [String], _ new: [String]) -> (added: [String], removed: [String]) {
    (Set(new).subtracting(old).sorted(), Set(old).subtracting(new).sorted())
  }
}

/// The total duration of all phases of the same name.
public struct PhaseDifference: Codable, Hashable, Sendable {
  public var name: String
  /// In seconds; nil if the phase is missing or has not ended.
  public var duration: Change<Double>

  static func all(from old: Incident, to new: Incident) -> [PhaseDifference] {
    PhaseName.allCases.compactMap { name in
      let change = Change(before: total(of: name, in: old), after: total(of: name, in: new))
      guard change.before != nil || change.after != nil else { return nil }
      return PhaseDifference(name: name.rawValue, duration: change)
    }
  }

  private static func total(of name: PhaseName, in incident: Incident) -> Double? {
    let durations = incident.phases.filter { $0.name == name }.map(\.duration)
    guard !durations.isEmpty, !durations.contains(nil) else { return nil }
    return (durations.compactMap { $0 }.reduce(0, +) * 1000).rounded() / 1000
  }
}

extension ImpactWindow {
  /// The seconds that it has lasted at least; nil if it has ended.
  var openMinimum: Double? { to == nil ? minimum ?? 0 : nil }
}
