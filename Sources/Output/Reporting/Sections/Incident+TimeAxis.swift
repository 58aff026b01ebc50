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

extension TerminalPage {
  /// The phases as bars over time, so that a reader sees which of them overlap.
  ///
  /// On a narrow terminal, each label is above its bar.
  mutating func phaseChart(of incident: Incident, store: StoreName) {
    let (from, to) = incident.timeAxis
    let names = ["no writes"] + incident.phases.map { store.label($0.label) }
    let labels = isNarrow ? 0 : min(24, names.map { visible($0, limit: 100).width }.max() ?? 0)
    let columns = width - 2 - labels - 1
    let clocks = (coarseClockText(from), coarseClockText(to))
    let axis = clocks.0 + clocks.1.leftPadded(to: columns - clocks.0.count)
    line(Run(blanks(2 + labels + 1) + axis, .faint))
    let (full, light, more) = options.ascii ? ("#", ".", ">") : ("█", "░", "▶")

    func column(of instant: Instant, rounding: FloatingPointRoundingRule) -> Int {
      let share = instant.seconds(since: from) / max(0.001, to.seconds(since: from))
      return Int((min(2, max(-1, share)) * Double(columns)).rounded(rounding))
    }

    func row(_ label: String, _ start: Instant, _ end: Instant?, slack: Double? = nil, _ style: Style) {
      let first = min(columns - 1, max(0, column(of: start, rounding: .down)))
      let last = end.map { min(columns, max(first + 1, column(of: $0, rounding: .up))) } ?? columns
      let isOpen = end.map { $0 > to } ?? true
      var bar = blanks(first) + repeated(full, last - first - (isOpen ? 1 : 0)) + (isOpen ? more : "")
      if let slack, slack > 0, let end {
        let spare = column(of: end.advanced(bySeconds: min(slack, 1e6)), rounding: .up)
        bar += repeated(light, min(columns, spare) - last)
      }
      if isNarrow { line(Run("  " + label)) }
      let name = "  " + cell(label, labels) + " "
      line(Run(name), Run(bar, style))
    }

    if let outage = incident.impact.writeOutage {
      row("no writes", outage.from, outage.to, .strong)
    }
    for phase in incident.phases {
      let style = phase.slack == 0 ? Style.critical : .plain
      row(store.label(phase.label), phase.from, phase.to, slack: phase.slack, style)
    }
    paragraph("\(full) duration, \(light) time to spare, \(more) ongoing", indent: 2, style: .faint)
  }
}
