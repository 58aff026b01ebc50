import Model

/// What clients waited for during a write outage, and how the waits depend on each other.
final class CriticalPath: Sendable {
  let facts: IncidentFacts
  let outage: ImpactWindow?
  /// Nil without an outage, or if the outage is not over.
  let graph: WaitGraph?
  private let candidates: [Wait]

  init(facts: IncidentFacts, outage: ImpactWindow?, values: SettingValues) {
    self.facts = facts
    self.outage = outage
    let advice = BoundingSettings(values: values)
    let waits = outage.map { WaitList(facts: facts, outage: $0, advice: advice).all } ?? []
    candidates = waits
    graph = outage.flatMap { outage in outage.to.map { WaitGraph(waits, from: outage.from, to: $0) } }
  }

  /// Shorter segments are merged with a neighbour, in seconds.
  private static let shortest = 0.1

  /// The segments for the report, which partition the write outage exactly.
  func segments() -> [DowntimeSegment] {
    guard let outage else { return [] }
    guard let end = outage.to else { return ongoing(outage) }
    var steps = Self.merged(graph?.path ?? [])
    guard let last = steps.last else { return [unexplained(from: outage.from, to: end)] }
    // The first segment includes the client's pause before the fault, as the client could not have failed earlier.
    let isLate = facts.isAfterOnset(steps[0].from)
    if !isLate { steps[0].from = outage.from }
    let segments =
      (isLate ? [unexplained(from: outage.from, to: steps[0].from)] : [])
      + steps.map { segment($0.wait, from: $0.from, to: $0.to) }
    return last.to < end ? segments + [unexplained(from: last.to, to: end)] : segments
  }

  /// The finished waits of an outage that is not over, and the open one.
  private func ongoing(_ outage: ImpactWindow) -> [DowntimeSegment] {
    var start = outage.from
    let finished = candidates.compactMap { wait -> WaitGraph.PathPart<Instant>? in
      guard wait.name != .fault, let end = wait.end, end > start else { return nil }
      defer { start = end }
      return WaitGraph.PathPart(wait: wait, from: start, to: end)
    }
    let known = Self.merged(finished).map { segment($0.wait, from: $0.from, to: $0.to) }
    let open = OpenWait(facts: facts)
    let last = Wait(.recovery, after: [], until: nil, open.waitingFor) { open.explanation }
    return known + [segment(last, from: known.last?.to ?? outage.from, to: nil)]
  }

  private func segment(_ wait: Wait, from: Instant, to: Instant?) -> DowntimeSegment {
    DowntimeSegment(
      from: from,
      to: to,
      duration: to?.seconds(since: from),
      waitingFor: wait.waitingFor,
      explanation: wait.explanation,
      settings: wait.settings
    )
  }

  /// A part of the outage for which no line shows what writes waited for.
  private func unexplained(from: Instant, to: Instant) -> DowntimeSegment {
    let wait = Wait(.client, after: [], until: to, DowntimeSegment.anything) {
      "No line shows why writes did not work in this time."
    }
    return segment(wait, from: from, to: to)
  }

  /// Joins steps that are too short to the one before them, or else to the one after.
  private static func merged(_ steps: [WaitGraph.PathPart<Instant>]) -> [WaitGraph.PathPart<Instant>] {
    var result: [WaitGraph.PathPart<Instant>] = []
    for step in steps {
      let isShort = step.to.seconds(since: step.from) < shortest
      if isShort, let last = result.indices.last {
        result[last].to = step.to
      } else if let last = result.last, last.to.seconds(since: last.from) < shortest {
        result[result.count - 1] = WaitGraph.PathPart(wait: step.wait, from: last.from, to: step.to)
      } else {
        result.append(step)
      }
    }
    return result
  }
}
