import Algorithms
package import Model

/// Joins the signs of lasting troubles and of their repairs into rounds, for `RiskSeries`.
package struct RiskReader: ReadsConditions {
  let context: TroubleContext
  var conditions: Conditions { context.conditions }
  let troubles: TroubleReader
  /// The times whose errors an incident explains, in the order of their beginnings.
  let incidents: [Window]

  /// Limits the risks, because their names come from the log and each risk takes a pass over its repairs.
  private static let mostRisks = 64

  package init(_ context: TroubleContext, _ troubles: TroubleReader, besides incidents: [Incident]) {
    (self.context, self.troubles) = (context, troubles)
    self.incidents = incidents.filter { $0.kind != .replicaOutage }.map {
      Window(from: $0.startedAt - Horizon.trouble, to: $0.endedAt)
    }.sorted { $0.from < $1.from }
  }

  /// In time order; `earlier` are the incidents of lines that were discarded.
  package func rounds(after earlier: [Incident]) -> [RiskSpan] {
    let all = signs.sorted { $0.line.precedes($1.line) }
    let (signs, known) = (Dictionary(grouping: all, by: \.risk), Dictionary(grouping: earlier, by: \.risk))
    let open = earlier.filter { $0.status != .resolved }.compactMap(\.risk)
    return (open + all.map(\.risk).distinct.suffix(Self.mostRisks)).distinct.flatMap { risk in
      rounds(of: risk, signs[risk] ?? [], after: known[risk]?.max { $0.startedAt < $1.startedAt })
    }.sorted { $0.began < $1.began }
  }

  private func rounds(of risk: Risk, _ signs: [RiskSign], after earlier: Incident?) -> [RiskSpan] {
    var repairs = repairs(of: risk, on: signs.first?.line.member ?? earlier?.rootCause.member)[...]
    var open = earlier.map { RiskSpan(risk, of: $0) }
    let coveredUntil = earlier?.endedAt ?? open?.latest ?? Window.always.from
    var spans: [RiskSpan] = []
    for next in signs.filter({ $0.line.at > coveredUntil }).map(Optional.some) + [nil] {
      // A reload is logged before its errors.
      let between = repairs.prefix { line in next.map { line.at + Slack.step < $0.line.at } ?? true }
      if var ended = open.flatMap({ $0.end == nil ? end($0, before: next, by: between) : $0 }) {
        let latest = ended.latest
        ended.mending = between.first { $0.at >= latest && removesCause($0, of: risk) }.map(tracks.evidence)
        spans.append(ended)
        open = nil
      }
      guard let next else { break }
      repairs = repairs.drop { $0.precedes(next.line) }
      if open == nil { open = RiskSpan(next, context.tracks) } else { open?.add(next, context.tracks) }
    }
    return spans + [open].compacted()
  }

  /// The span with its end; nil if the span lasts until the next sign, or else until the end of the log.
  private func end(_ span: RiskSpan, before next: RiskSign?, by repairs: ArraySlice<Occurrence>) -> RiskSpan? {
    guard next?.line.folded == nil else { return nil }
    let repair = repairs.first { $0.at >= span.latest && proves($0, endOf: span) }
    var expiry = span.expiry
    if let task = next?.task, span.task != nil { expiry = span.latest + (task == span.task ? Horizon.lately : 0) }
    let now = next?.line.at ?? log.lastAt
    var ended = span
    ended.end = [repair?.at, expiry.flatMap { $0 < now ? $0 : nil }].compacted().min()
    ended.repair = ended.end == repair?.at ? repair.map(tracks.evidence) : nil
    return ended.end == nil ? nil : ended
  }
}

extension Occurrence {
  /// Events and remarks are numbered apart.
  func precedes(_ other: Occurrence) -> Bool { (at, arrival) < (other.at, other.arrival) }
}
