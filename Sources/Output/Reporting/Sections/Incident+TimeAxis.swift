import Model

/// Phases that may continue after writes work again.
private let aftermath: Set<PhaseName> = [.rejoin, .redundancyLost, .timelineSplit, .unmanagedPrimary, .failsafe]

extension Incident {
  /// The time that charts show: the write outage and the phases that decided it.
  ///
  /// The repair afterwards may take hours and would squeeze them, so it is left out.
  var timeAxis: (from: Instant, to: Instant) {
    let deciding = phases.filter { !aftermath.contains($0.name) }
    let shown = deciding.isEmpty ? phases : deciding
    let outages = impact.writeOutages
    var from = outages.first?.from ?? shown.map(\.from).min() ?? startedAt
    var to = outages.last?.to ?? shown.map { $0.to ?? $0.from.advanced(bySeconds: $0.minimum ?? 0) }.max() ?? from
    let reach = to.seconds(since: from)
    for phase in shown where phase.from < from && from.seconds(since: phase.from) <= reach { from = phase.from }
    for end in shown.compactMap(\.to) where end > to && end.seconds(since: to) <= reach { to = end }
    if to <= from { to = from.advanced(bySeconds: 1) }
    return (from, to)
  }
}
