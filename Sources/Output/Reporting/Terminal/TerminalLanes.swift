import Model

extension [ClusterStory] {
  /// A lane for each track and phase, and below them each row with its line.
  package func fullText(_ options: TerminalOptions) -> String {
    var page = TerminalPage(options: options)
    for story in self {
      TerminalLanes(story.states, story.phases, story.store)?.write(to: &page)
      page.section(.timeline(story.rows, phases: story.phases, title: "Events", store: story.store))
      guard story.rows.isEmpty else { continue }
      page.blank()
      page.paragraph("No line tells of a change.")
    }
    if isEmpty { page.paragraph("No line with a time shows the state of a cluster.") }
    return page.text
  }
}

private struct TerminalLanes {
  private typealias Lane = ClusterTimeline.Lane

  private let timeline: ClusterTimeline
  private let phases: [PhaseBar]
  private let store: StoreName
  private let from: Instant
  private let to: Instant
  /// Long times without any state, which get no room; in milliseconds.
  private let gaps: [Range<Int64>]

  private static let shortestGap: Int64 = 60_000

  init?(_ timeline: ClusterTimeline, _ phases: [PhaseBar], _ store: StoreName) {
    let spans = timeline.lanes.flatMap(\.spans)
    guard let from = spans.map(\.from).min(), let to = spans.map(\.to).max() else { return nil }
    (self.timeline, self.from, self.to) = (timeline, from, to)
    self.phases = phases.filter { $0.phase.from <= to && $0.end >= from }.sorted { $0.phase.from < $1.phase.from }
    self.store = store
    let shown = spans.map { $0.from.milliseconds..<max($0.from, $0.to).milliseconds + 1 }
    let known = RangeSet(shown).ranges
    gaps = zip(known, known.dropFirst()).map { $0.upperBound..<$1.lowerBound }.filter { $0.count >= Self.shortestGap }
  }

  func write(to page: inout TerminalPage) {
    let title = timeline.name ?? timeline.members.joined(separator: ", ")
    page.heading(
      title.isEmpty ? "Timeline" : title,
      note: "\(from.dateAndTime), \(durationText(to.seconds(since: from)))"
    )
    let names = phases.map(\.phase.name).distinct
    let labels = timeline.lanes.map(label) + names.map { store.label($0.label) }
    let margin = min(page.width * 2 / 5, labels.map { page.visible($0).width }.max() ?? 0)
    let columns = page.width - margin - 1
    let start = coarseClockText(from)
    page.line(
      Run(blanks(margin + 1) + start + page.cell(coarseClockText(to), columns - start.count, right: true), .faint)
    )
    for lane in timeline.lanes {
      page.line([Run(cell(of: lane, margin, page) + " ")] + bar(of: lane, columns, page))
    }
    page.blank()
    for name in names {
      page.line([Run(page.cell(store.label(name.label), margin) + " ")] + bar(of: name, columns, page))
    }
    page.blank()
    writeLegend(to: &page)
    guard !gaps.isEmpty else { return }
    let skipped = durationText(to.seconds(since: from) - drawnSeconds(upTo: to))
    page.paragraph(
      "The chart leaves out \(countText(gaps.count, "gap")) in the logs, \(skipped) in all.",
      style: .faint
    )
  }

  private func writeLegend(to page: inout TerminalPage) {
    var line = ""
    for fill in Fill.allCases where !phases.isEmpty || ![.phase, .open].contains(fill) {
      let item = "\(fill.sign(page.options)) \(fill.rawValue)"
      if line.count + item.count > page.width { page.line(Run(exchange(&line, with: ""), .faint)) }
      line += item + "  "
    }
    page.line(Run(line, .faint))
  }

  private func drawnSeconds(upTo instant: Instant) -> Double {
    let skipped = gaps.reduce(0) { $0 + max(0, min($1.upperBound, instant.milliseconds) - $1.lowerBound) }
    return instant.seconds(since: from) - Double(skipped) / 1000
  }

  private func column(_ instant: Instant, of columns: Int) -> Int {
    let share = max(0, drawnSeconds(upTo: instant) / max(0.001, drawnSeconds(upTo: to)))
    return min(columns - 1, Int(min(1, share) * Double(columns)))
  }

  private func caption(of bar: PhaseBar) -> String {
    ([bar.phase.member].compactMap(\.self) + bar.details).list()
  }

  /// Only a lane with one bar has a caption, as one between two bars could belong to either.
  private func bar(of name: PhaseName, _ columns: Int, _ page: TerminalPage) -> [Run] {
    let bars = phases.filter { $0.phase.name == name }
    var cells = [String](repeating: " ", count: columns)
    for bar in bars {
      let first = column(bar.phase.from, of: columns)
      let last = max(first, column(bar.end, of: columns))
      for place in first...last { cells[place] = Fill.phase.sign(page.options) }
      if bar.isOpen || bar.end > to { cells[last] = Fill.open.sign(page.options) }
      guard bars.count == 1 else { continue }
      for caption in [caption(of: bar), bar.details.list()] + bar.details.suffix(1) where !caption.isEmpty {
        let text = page.visible(" \(caption) ")
        let rooms = [last + 1..<columns, (0..<first).suffix(text.width), (first..<last).dropFirst()]
        if let room = rooms.first(where: { $0.count >= text.width }) {
          cells.replaceSubrange(room.prefix(text.width), with: [text.text])
          break
        }
      }
    }
    return [Run(cells.joined(), bars.contains(where: \.isCritical) ? .critical : .warning)]
  }

  private func label(of lane: Lane) -> String {
    lane.subject.rawValue + (lane.member.map { " " + $0 } ?? "")
  }

  /// A long label loses its middle, as members' names differ at their ends.
  private func cell(of lane: Lane, _ columns: Int, _ page: TerminalPage) -> String {
    let label = label(of: lane)
    let end = label.suffix(max(0, columns / 2 - page.ellipsis.count))
    return page.cell(label.count > columns ? "\(label.prefix(columns / 2))\(page.ellipsis)\(end)" : label, columns)
  }

  private func word(for span: ClusterTimeline.Span) -> String {
    (span.value ?? "free") + (span.basis == .shown ? "" : "?")
  }

  /// Where several spans share a column, trouble is drawn, so that a short outage in a long log stays visible.
  private func bar(of lane: Lane, _ columns: Int, _ page: TerminalPage) -> [Run] {
    var cells = [(word: String, style: Style, isShown: Bool)?](repeating: nil, count: columns)
    for span in lane.spans {
      let cell = (word: word(for: span), style: lane.style(of: span), isShown: span.basis == .shown)
      for place in column(span.from, of: columns)...column(span.to, of: columns) where cells[place]?.style != .critical
      { cells[place] = cell }
    }
    var (rest, runs) = (cells[...], [Run]())
    while let cell = rest.first {
      let length = rest.prefix { $0?.word == cell?.word }.count
      rest.removeFirst(length)
      let fill = (cell.map { $0.isShown ? Fill($0.style) : .presumed } ?? .unknown).sign(page.options)
      let name = cell.map { page.visible($0.word) }.flatMap { $0.width < length ? $0 : nil }
      runs.append(
        Run(fill + (name?.text ?? "") + repeated(fill, length - 1 - (name?.width ?? 0)), cell?.style ?? .faint)
      )
    }
    return runs
  }
}

/// A lane can be read without colours; the raw values are the legend.
private enum Fill: String, CaseIterable {
  case good = "leads or works"
  case plain = "runs"
  case changing = "changes"
  case broken = "fails"
  case presumed = "presumed (?)"
  case unknown = "not shown"
  case phase
  case open = "no end shown"

  init(_ style: Style) {
    let fills: [Style: Fill] = [.good: .good, .critical: .broken, .warning: .changing]
    self = fills[style] ?? .plain
  }

  func sign(_ options: TerminalOptions) -> String {
    switch self {
    case .good: options.ascii ? "=" : "═"
    case .plain: options.ascii ? "-" : "─"
    case .changing: options.ascii ? "~" : "░"
    case .broken: options.ascii ? "#" : "█"
    case .presumed: options.ascii ? ":" : "╌"
    case .unknown: options.ascii ? "." : "·"
    case .phase: options.ascii ? "*" : "■"
    case .open: options.ascii ? ">" : "▶"
    }
  }
}
