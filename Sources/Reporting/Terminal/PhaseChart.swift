import Model

/// The phases as bars over time, so that a reader sees which of them overlap.
struct PhaseChart {
  private let incident: Incident
  private let from: Instant
  private let to: Instant

  /// Nil if there is nothing to draw.
  init?(incident: Incident) {
    guard !incident.phases.isEmpty else { return nil }
    self.incident = incident
    (from, to) = Self.axis(of: incident)
  }

  /// The time that the chart shows: the write outage and the phases that decided it.
  ///
  /// The repair afterwards may take hours and would squeeze them, so it is left out.
  static func axis(of incident: Incident) -> (Instant, Instant) {
    let outage = incident.impact.writeOutage
    let deciding = incident.phases.filter { !aftermath.contains($0.name) }
    let shown = deciding.isEmpty ? incident.phases : deciding
    var from = outage?.from ?? shown.map(\.from).min() ?? incident.startedAt
    var to = outage?.to ?? shown.map { $0.to ?? $0.from.advanced(bySeconds: $0.minimum ?? 0) }.max() ?? from
    let reach = to.seconds(since: from)
    for phase in shown where phase.from < from && from.seconds(since: phase.from) <= reach { from = phase.from }
    for end in shown.compactMap(\.to) where end > to && end.seconds(since: to) <= reach { to = end }
    if to <= from { to = from.advanced(bySeconds: 1) }
    return (from, to)
  }

  /// Phases that may continue after writes work again.
  private static let aftermath: Set<PhaseName> = [
    .rejoin, .redundancyLost, .timelineSplit, .unmanagedPrimary, .failsafe,
  ]

  // MARK: - Drawing

  private static let tookColumn = 12

  /// Writes the axis and a row for each phase, with its label above the bar on a narrow terminal.
  func write(on page: inout TerminalPage) {
    let names = ["no writes"] + incident.phases.map(\.label)
    let labels = page.isNarrow ? 0 : min(24, names.map { page.visible($0, limit: 100).width }.max() ?? 0)
    let columns = page.width - 2 - labels - 1 - Self.tookColumn
    let clocks = (coarseClockText(from), coarseClockText(to))
    let axis = clocks.0 + clocks.1.leftPadded(to: columns - clocks.0.count)
    page.line(Run(blanks(2 + labels + 1) + axis + "took".leftPadded(to: Self.tookColumn), .faint))
    let (full, light, more) = page.options.ascii ? ("#", ".", ">") : ("█", "░", "▶")

    func row(_ label: String, _ start: Instant, _ end: Instant?, _ took: String, slack: Double? = nil, _ style: Style) {
      let first = min(columns - 1, max(0, column(of: start, columns, rounding: .down)))
      let last = end.map { min(columns, max(first + 1, column(of: $0, columns, rounding: .up))) } ?? columns
      let isOpen = end.map { $0 > to } ?? true
      var bar = blanks(first) + repeated(full, last - first - (isOpen ? 1 : 0)) + (isOpen ? more : "")
      if let slack, slack > 0, let end {
        let spare = column(of: end.advanced(bySeconds: min(slack, 1e6)), columns, rounding: .up)
        bar += repeated(light, min(columns, spare) - last)
      }
      if page.isNarrow { page.line(Run("  " + label)) }
      page.line(
        Run("  " + page.cell(label, labels) + " "),
        Run(bar.padded(to: columns), style),
        Run(page.cell(took, Self.tookColumn, right: true))
      )
    }

    if let outage = incident.impact.writeOutage {
      row("no writes", outage.from, outage.to, outage.lengthText, .strong)
    }
    for phase in incident.phases {
      let style = phase.slack == 0 ? Style.critical : .plain
      row(phase.label, phase.from, phase.to, phase.tookText, slack: phase.slack, style)
    }
    page.paragraph("\(full) duration, \(light) time to spare, \(more) ongoing", indent: 2, style: .faint)
  }

  private func column(of instant: Instant, _ columns: Int, rounding: FloatingPointRoundingRule) -> Int {
    let share = instant.seconds(since: from) / max(0.001, to.seconds(since: from))
    return Int((min(2, max(-1, share)) * Double(columns)).rounded(rounding))
  }
}
