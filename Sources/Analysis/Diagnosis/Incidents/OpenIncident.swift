package import Model

/// What the tracks of later lines show of an incident that was open where its own lines end.
struct LaterTracks: Sendable {
  /// When its lost members were back.
  var returns: [String: Instant] = [:]
  /// Nil while it is open.
  var end: Instant?
  var lastAt: Instant
  var doWritesFail = false
  /// Whether its outage ended while nothing was logged, so that `end` is only a bound.
  var hasEndedUnseen = false
}

/// An incident that goes on beyond a long silence, or beyond the events that are held.
package struct OpenIncident: Sendable {
  /// Nil for one that an earlier run of `tail` stored, and whose lines are lost.
  private let analyst: IncidentAnalyst?
  private var returns: [String: Instant] = [:]
  /// As far as the lines up to now show it.
  package var incident: Incident
  /// The members that are not back, and when they were lost.
  package private(set) var losses: [String: Instant]

  /// Why it is open although the later lines do not show its trouble, as a clause that can follow "but".
  package private(set) var probation: String?

  package var facts: IncidentFacts? { analyst?.facts }

  /// Nil if no later line could end it.
  init?(_ incident: Incident, by analyst: IncidentAnalyst?) {
    (self.incident, self.analyst) = (incident, analyst)
    let lost = analyst.map(\.facts).map { facts in
      facts.draft.lostMembers.filter { incident.status == .degraded && !facts.isBack($0) }.map {
        ($0, facts.draft.lossOf($0))
      }
    }
    losses = Dictionary(lost ?? incident.losses, uniquingKeysWith: max)
    let isOnProbation =
      analyst.map { $0.facts.draft.probation != nil } ?? (incident.status == .degraded && incident.endedAt == nil)
    guard incident.status == .ongoing || !losses.isEmpty || isOnProbation else { return nil }
  }

  package init?(stored incident: Incident) { self.init(incident, by: nil) }

  /// When its trouble was there, in time order; empty unless it recurs.
  package var spells: [Window] { facts?.draft.spells ?? [] }

  /// The rounds of a trouble that was expected to return where its own lines end.
  private var rounds: TroubleRounds? {
    guard let facts, let rounds = facts.draft.probation?.rounds, rounds.count > 1 else { return nil }
    return rounds.closed(at: facts.log.lastAt)
  }

  /// Whether it has lost a member that was not back at an instant.
  package func misses(_ member: String, at instant: Instant) -> Bool {
    losses[member] != nil || returns[member].map { $0 > instant } ?? false
  }

  /// Describes it anew from its own facts and the tracks of the later lines.
  package func followed(by later: CorrelatedLog, afterSilence: Bool) -> OpenIncident {
    guard let state = later.grounds.end, later.log.lastAt >= incident.startedAt else { return self }
    var next = self
    for (member, loss) in losses {
      guard let back = later.returns[member], back >= loss else { continue }
      (next.returns[member], next.losses[member]) = (back, nil)
    }
    var sequel = LaterTracks(returns: next.returns, lastAt: later.log.lastAt)
    sequel.doWritesFail = state.writes?.current == .fail
    let awaited = afterSilence ? nil : rounds
    let isExpected = awaited?.isExpected(at: sequel.lastAt) == true
    next.probation = isExpected ? facts?.draft.probation?.clause : nil
    if isExpected {
      sequel.end = nil
    } else if incident.status == .degraded {
      sequel.end = next.losses.isEmpty ? next.returns.values.max() ?? facts?.end ?? sequel.lastAt : nil
    } else if state.isAtWork, isOver(in: later) {
      let first = later.log.firstAt
      let rest = later.incidents.last { $0.startedAt < first + later.tracks.timing.failover }?.endedAt
      sequel.end = max(incident.startedAt, afterSilence ? first : awaited?.last.to ?? rest ?? sequel.lastAt)
      sequel.hasEndedUnseen = afterSilence
    }
    next.incident = analyst?.incident(followedBy: sequel) ?? sequel.end.map(incident.closed) ?? incident
    // Rules are matched while lines are read, so the facts alone do not give these.
    let problems = incident.findings.filter { $0.code == .knownProblem && !next.incident.findings.contains($0) }
    next.incident.findings.insert(contentsOf: problems, at: 0)
    if let present = state.present {
      next.losses = next.losses.filter { !present.needsNoRepair($0.key) }
      next.incident = present.ending(next.incident, lost: next.losses.keys, isAtWork: state.isAtWork)
    }
    return next
  }

  /// Without the line that ended an outage, only a working cluster with all members that it hit proves the end.
  private func isOver(in later: CorrelatedLog) -> Bool {
    let well = later.cluster.members.filter(\.stateAtEnd.isFine).map(\.name)
    let hit = incident.phases.filter { $0.to == nil }.compactMap(\.member) + [incident.oldPrimary].compactMap(\.self)
    return Set(well).isSuperset(of: hit) && !later.incidents.contains { $0.status == .ongoing }
  }
}

extension Incident {
  /// The members that were lost and have not returned.
  package var losses: [(member: String, at: Instant)] {
    phases.filter { status == .degraded && $0.name == .redundancyLost && $0.to == nil }.compactMap { phase in
      phase.member.map { ($0, phase.from) }
    }
  }

  /// For an end that none of its lines show, so that it cannot be described anew.
  func closed(at end: Instant) -> Incident {
    var closed = self
    (closed.status, closed.endedAt, closed.duration) = (.resolved, end, end.seconds(since: startedAt))
    if status == .ongoing { closed.title = shortTitle ?? title }
    closed.summary += " It was over by \(end.dateAndTime)."
    return closed
  }
}
