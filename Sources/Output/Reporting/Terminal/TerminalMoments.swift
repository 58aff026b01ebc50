import Model

/// A bar gives up columns before a text is wrapped, and grows on a wide terminal.
private let barWidths = 5...10
/// With less room for the text, there are no bars, and the phase follows the text.
private let minTextColumns = 28

extension TerminalPage {
  /// The main rows of an incident, each with its phase as a bar over the time of the outage.
  mutating func moments(of summary: IncidentSummary, where isShown: (TimelineRow) -> Bool) {
    let shown = summary.moments.enumerated().filter { isShown($1) }.map { index, moment in
      let time = moment.time.map(summary.incident.timeText) ?? (index == 0 ? "first" : "later")
      return (
        moment, [time, moment.text, moment.phase.map { summary.store.label($0.name.label) } ?? "", moment.tookText]
      )
    }
    let rows = shown.map(\.1)
    let widths = (0..<2).map { column in rows.map { visible($0[column], limit: 200).width }.max() ?? 0 }
    let labels = rows.map { visible($0[2], limit: 200).width + 1 + $0[3].count }.max() ?? 0
    let shared = width - widths[0] - labels - 5
    let needed = rows.filter { !$0[2].isEmpty }.map { visible($0[1], limit: 200).width }.max() ?? 0
    let barColumns = min(max(barWidths.upperBound, (width - 80) / 2), max(barWidths.lowerBound, shared - needed))
    let room = shared - barColumns
    let columns = min(room, widths[1])
    for (moment, row) in shown {
      let time = row[0].leftPadded(to: widths[0]) + "  "
      guard let span = moment.span, room >= minTextColumns else {
        let phase = row[2...].filter { !$0.isEmpty }.joined(separator: ", ")
        item(time, phase.isEmpty ? row[1] : "\(row[1]) (\(phase))", style: .faint, most: isNarrow ? 4 : 2)
        continue
      }
      let texts = wrapped(row[1], indent: width - columns, most: 3)
      let bar =
        moment.time == nil ? [Run(blanks(barColumns))] : bar(of: span, over: summary.incident.timeAxis, barColumns)
      line(
        [Run(time, .faint), Run(cell(texts.first ?? "", columns) + "  ")] + bar
          + [Run(" " + cell(row[2], labels - row[3].count), span.style), Run(row[3])]
      )
      for text in texts.dropFirst() { line(Run(blanks(widths[0] + 2) + text)) }
    }
  }

  private func bar(of span: TimelineRow.Span, over axis: (from: Instant, to: Instant), _ barColumns: Int) -> [Run] {
    let (full, empty, more) = options.ascii ? ("#", ".", ">") : ("█", "·", "▶")
    func column(_ instant: Instant) -> Int {
      let share = instant.seconds(since: axis.from) / axis.to.seconds(since: axis.from)
      return Int((min(1, max(0, share)) * Double(barColumns)).rounded())
    }
    let first = min(barColumns - 1, column(span.from))
    let end = max(first + 1, span.to.map(column) ?? barColumns)
    let goesOn = span.to.map { $0 > axis.to } ?? true
    return [
      Run(repeated(empty, first), .faint), Run(repeated(full, end - first - 1) + (goesOn ? more : full), span.style),
      Run(repeated(empty, barColumns - end), .faint),
    ]
  }
}

extension TimelineRow {
  fileprivate typealias Span = (from: Instant, to: Instant?, style: Style)

  fileprivate var span: Span? { phase.map { ($0.from, $0.to, $0.style) } }
}

extension Phase {
  /// Red for what decided the length of the outage or endangers data.
  var style: Style {
    slack == 0 || [.dualPrimary, .timelineSplit].contains(name) ? .critical : name == .rejoin ? .good : .warning
  }
}
