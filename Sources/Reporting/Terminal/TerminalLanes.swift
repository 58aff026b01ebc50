public import Model

extension [ClusterTimeline] {
  /// A lane for each track, and below them each change with its line.
  public func terminalText(_ options: TerminalOptions, _ redactor: Redactor) -> String {
    var page = TerminalPage(options: options)
    for timeline in self { TerminalLanes(timeline, redactor)?.write(to: &page) }
    if isEmpty { page.paragraph("No line with a time shows the state of a cluster.") }
    return page.text
  }
}

private struct TerminalLanes {
  private typealias Lane = ClusterTimeline.Lane

  private let timeline: ClusterTimeline
  private let redactor: Redactor
  private let from: Instant
  private let to: Instant

  init?(_ timeline: ClusterTimeline, _ redactor: Redactor) {
    let spans = timeline.lanes.flatMap(\.spans)
    guard let from = spans.map(\.from).min(), let to = spans.map(\.to).max() else { return nil }
    (self.timeline, self.redactor, self.from, self.to) = (timeline, redactor, from, to)
  }

  func write(to page: inout TerminalPage) {
    let title = timeline.name ?? timeline.members.joined(separator: ", ")
    page.heading(
      redactor.redacted(title.isEmpty ? "Timeline" : title),
      note: "\(from.dateAndTime), \(durationText(to.seconds(since: from)))"
    )
    let margin = min(page.width / 3, timeline.lanes.map { page.visible(label(of: $0)).width }.max() ?? 0)
    let columns = page.width - margin - 1
    let start = coarseClockText(from)
    page.line(
      Run(blanks(margin + 1) + start + page.cell(coarseClockText(to), columns - start.count, right: true), .faint)
    )
    for lane in timeline.lanes {
      page.line([Run(page.cell(label(of: lane), margin) + " ")] + bar(of: lane, columns, page))
    }
    page.paragraph(
      "A dot means that the log does not show the state; ? and \(page.options.ascii ? ":" : "╌") that it is only presumed.",
      style: .faint
    )
    page.heading("Changes")
    writeChanges(to: &page, margin: margin)
  }

  private func label(of lane: Lane) -> String {
    lane.subject.rawValue + (lane.member.map { " " + redactor.redacted($0) } ?? "")
  }

  private func word(for span: ClusterTimeline.Span) -> String {
    (span.value.map(redactor.redacted) ?? "free") + (span.basis == .shown ? "" : "?")
  }

  private func style(of value: String?, in lane: Lane) -> Style {
    switch (lane.subject, value) {
    case (.lock, _?), (_, "work"), (_, "primary"): .good
    case (_, "standby"), (_, "running"), (_, "streaming"), (_, "restoring"), (_, "served"): .plain
    case (_, "starting"), (_, "stopping"), (_, "joined"), (_, "dropped"), (.replication, "waiting"): .warning
    default: .critical
    }
  }

  /// Where several spans share a column, trouble is drawn, so that a short outage in a long log stays visible.
  private func bar(of lane: Lane, _ columns: Int, _ page: TerminalPage) -> [Run] {
    func column(_ instant: Instant) -> Int {
      min(columns - 1, Int(instant.seconds(since: from) / max(0.001, to.seconds(since: from)) * Double(columns)))
    }
    var cells = [(word: String, style: Style, isShown: Bool)?](repeating: nil, count: columns)
    for span in lane.spans {
      let cell = (word: word(for: span), style: style(of: span.value, in: lane), isShown: span.basis == .shown)
      for place in column(span.from)...column(span.to) where cells[place]?.style != .critical { cells[place] = cell }
    }
    var (rest, runs) = (cells[...], [Run]())
    while let cell = rest.first {
      let length = rest.prefix { $0?.word == cell?.word }.count
      rest.removeFirst(length)
      let fills = cell.map { $0.isShown ? $0.style.fill : (drawn: "╌", ascii: ":") } ?? (drawn: "·", ascii: ".")
      let fill = page.options.ascii ? fills.ascii : fills.drawn
      let name = cell.map { page.visible($0.word) }.flatMap { $0.width < length ? $0 : nil }
      runs.append(
        Run(fill + (name?.text ?? "") + repeated(fill, length - 1 - (name?.width ?? 0)), cell?.style ?? .faint)
      )
    }
    return runs
  }

  private func writeChanges(to page: inout TerminalPage, margin: Int) {
    let changes = timeline.lanes.flatMap { lane in
      lane.spans.indices.filter { $0 == 0 || lane.spans[$0 - 1].value != lane.spans[$0].value }.map {
        (lane: lane, span: lane.spans[$0])
      }
    }.sorted { $0.span.from < $1.span.from }
    let columns = min(page.width / 4, changes.map { page.visible(word(for: $0.span)).width }.max() ?? 0)
    var day = dateText(from)
    for (lane, span) in changes {
      if dateText(span.from) != day { page.line(Run(dateText(span.from), .strong)) }
      day = dateText(span.from)
      let time = span.from.timeOfDay + "  "
      let place =
        span.evidence.first.map { redactor.redacted("\($0.path == "-" ? "stdin" : $0.path):\($0.line)") } ?? ""
      let room = page.width - time.count - margin - columns - 3
      // Paths differ at their ends.
      let shown = place.count <= room ? place : page.ellipsis + place.suffix(max(0, room - page.ellipsis.count))
      page.line(
        Run(time, .faint),
        Run(page.cell(label(of: lane), margin) + " "),
        Run(page.cell(word(for: span), columns), style(of: span.value, in: lane)),
        Run(page.isNarrow ? "" : "  " + shown, .faint)
      )
      if page.isNarrow { page.paragraph(place, indent: 2, style: .faint) }
    }
  }
}

extension Style {
  /// A lane can be read without colours.
  fileprivate var fill: (drawn: String, ascii: String) {
    switch self {
    case .good: ("═", "=")
    case .critical: ("█", "#")
    case .warning: ("░", "~")
    default: ("─", "-")
    }
  }
}
