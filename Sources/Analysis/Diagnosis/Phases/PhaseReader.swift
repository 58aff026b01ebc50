import Algorithms
import Model

/// Finds the phases of an incident.
struct PhaseReader {
  static let meanings = [failoverMeanings, routingMeanings, unmanagedMeanings, redundancyMeanings]

  let facts: IncidentFacts
  let path: CriticalPath
  let sequel: LaterTracks?
  var milestones: Milestones { facts.milestones }

  /// All phases in time order.
  func phases() -> [Phase] {
    // A replica may be away while another incident moves the lead.
    let ofPrimary = facts.kind == .replicaOutage && facts.draft.outages.isEmpty ? [] : [demotion, readOnlyWindow]
    let single =
      ofPrimary + [
        detection, election, promotion, routingSwitch, poolReconnect, clientRecovery, failsafe, redundancyLost,
      ]
    let splits = facts.splits.map(timelineSplit)
    let phases = single.compactMap { $0 } + routingOutages + storeOutages + unmanagedPhases + splits + rejoins
    return phases.filter { $0.from < facts.boundary ?? $0.from + Slack.tick }.sorted {
      ($0.from, order(of: $0.name)) < ($1.from, order(of: $1.name))
    }
  }

  private func order(of name: PhaseName) -> Int { PhaseName.allCases.firstIndex(of: name) ?? 0 }
}

// MARK: - One phase

extension PhaseReader {
  /// The beginning or the end of a phase, with the line that shows it if there is one.
  struct Edge {
    var at: Instant
    var by: Occurrence?

    init(_ at: Instant, by: Occurrence? = nil) {
      self.at = at
      self.by = by
    }

    init(_ occurrence: Occurrence) { self.init(occurrence.at, by: occurrence) }
  }

  /// A phase with the lines that show its edges; `wait` is the part of the outage whose slack it has.
  func phase(
    _ name: PhaseName,
    member: String? = nil,
    from: Edge,
    to: Edge?,
    wait: Wait.Name? = nil,
    _ explanation: () -> String
  ) -> Phase {
    let back = name == .redundancyLost ? nil : member.flatMap { sequel?.returns[$0] }
    var to = to ?? (back ?? sequel?.end).map { Edge($0) }
    if let boundary = facts.boundary, to?.at ?? boundary >= boundary { to = Edge(boundary) }
    let end = to.map { max($0.at, from.at) }
    let isMeasured = [from.by, to?.by].allSatisfy { $0.map(facts.tracks.coverage.hasTime) ?? true }
    let duration = isMeasured ? end?.seconds(since: from.at) : nil
    let isOfOtherOutage = facts.draft.outages.count > 1 && wait.flatMap { path.graph?.wait($0)?.end } != end
    return Phase(
      name: name,
      member: Unnamed.name(member),
      from: from.at,
      to: end,
      duration: duration,
      minimum: duration == nil
        ? max(0, (to?.by?.earliest ?? end ?? sequel?.lastAt ?? facts.log.lastAt).seconds(since: from.at)) : nil,
      uncertainty: max(from.by?.uncertainty ?? 0, to?.by?.uncertainty ?? 0),
      slack: isOfOtherOutage ? nil : wait.flatMap { path.graph?.slack(of: $0) },
      explanation: explanation(),
      evidence: [from.by, to?.by].compactMap { $0 }.map(facts.tracks.evidence)
    )
  }

  /// The edge at an instant, with the first of the steps that was taken then as evidence.
  func edge(at instant: Instant?, _ steps: Sign...) -> Edge? { instant.map { edge(at: $0, steps) } }

  func edge(at instant: Instant, _ steps: [Sign]) -> Edge {
    Edge(instant, by: steps.firstNonNil { facts.first($0, in: Window(from: instant, to: instant)) })
  }
}
