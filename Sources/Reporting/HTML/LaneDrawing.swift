import Model

/// Draws swimlanes as SVG.
///
/// The script of the page moves the parts when a reader zooms.
struct LaneDrawing {
  /// The width of the time axis, in units of the drawing.
  static let plotWidth = 980.0
  private static let plotLeft = 130.0
  private static let width = 1120.0
  private static let rowHeight = 18.0
  private static let marksHeight = 14.0
  private static let top = 40.0

  let chart: LaneChart
  let identifier: String
  let store: StoreName

  var markup: String {
    let label = "Swimlanes of the incident; arrow keys go from event to event, Enter shows the log lines"
    let svg = """
      <svg viewBox="0 0 \(decimal(Self.width)) \(decimal(height + 6))" role="group" aria-label="\(label)" \
      data-left="\(decimal(Self.plotLeft))" data-width="\(decimal(Self.plotWidth))" data-height="\(decimal(height))">
      \(patterns)<g class="ticks">\(ticks)</g>
      \(windows)\(laneMarkup)</svg>
      """
    return """
      <div class="chart" data-from="\(chart.home.from.milliseconds)" data-to="\(chart.home.to.milliseconds)" \
      data-first="\(chart.full.from.milliseconds)" data-last="\(chart.full.to.milliseconds)" \
      data-offset="\(DisplayZone.current.offset(chart.home.from))">
      \(tools)
      <div class="plot">\(svg)</div>
      </div>
      """
  }

  private var tools: String {
    let buttons = [
      ("in", "Zoom in"), ("out", "Zoom out"), ("left", "Earlier"), ("right", "Later"), ("home", "Outage"),
      ("all", "All"),
    ].map { "<button type=\"button\" data-act=\"\($0.0)\">\($0.1)</button>" }
    return "<div class=\"tools requires-script\">\(buttons.joined())"
      + "<span class=\"soft\">drag to move, Shift and wheel to zoom</span></div>"
  }

  // MARK: - Geometry

  private var laneHeights: [Double] {
    chart.lanes.map {
      Double($0.rows) * Self.rowHeight + ($0.marks.isEmpty ? 0 : Self.marksHeight) + ($0.operations.isEmpty ? 0 : 16)
        + 8
    }
  }

  private var height: Double { laneHeights.reduce(Self.top, +) }

  private func x(_ instant: Instant) -> Double {
    let span = max(0.001, chart.home.to.seconds(since: chart.home.from))
    let share = instant.seconds(since: chart.home.from) / span
    return Self.plotLeft + min(1, max(0, share)) * Self.plotWidth
  }

  // MARK: - Parts

  private var patterns: String {
    """
    <defs><pattern id="\(identifier)-outage" width="8" height="8" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">\
    <line class="hatch" x1="0" y1="0" x2="0" y2="8" stroke-opacity="0.28"/></pattern>\
    <pattern id="\(identifier)-readonly" width="8" height="8" patternUnits="userSpaceOnUse">\
    <circle class="dots" cx="2" cy="2" r="1" fill-opacity="0.5"/></pattern></defs>
    """
  }

  private var ticks: String {
    let span = chart.home.to.seconds(since: chart.home.from)
    return (0...6).map { number in
      let instant = chart.home.from.advanced(bySeconds: span * Double(number) / 6)
      let place = decimal(x(instant))
      let anchor = number == 0 ? "start" : number == 6 ? "end" : "middle"
      return "<line class=\"grid\" x1=\"\(place)\" x2=\"\(place)\" y1=\"18\" y2=\"\(decimal(height))\"/>"
        + "<text class=\"axis\" text-anchor=\"\(anchor)\" x=\"\(place)\" y=\"12\">\(coarseClockText(instant))</text>"
    }.joined()
  }

  private var windows: String {
    band(chart.incident.impact.writeOutage, name: "no writes", style: "outage", y: 18)
      + band(chart.incident.impact.readOnlyWindow, name: "writes refused as read-only", style: "readonly", y: 30)
  }

  private func band(_ window: ImpactWindow?, name: String, style: String, y: Double) -> String {
    guard let window else { return "" }
    let span = (window.from, window.to ?? chart.full.to)
    let label = "\(name), \(window.lengthText)"
    let pattern = " fill=\"url(#\(identifier)-\(style))\""
    return rectangle(style, span, y: y, height: height - y, title: label, pattern) + caption(label, span, y: y + 11)
  }

  private var laneMarkup: String {
    var y = Self.top
    return zip(chart.lanes, laneHeights).map { lane, laneHeight in
      defer { y += laneHeight }
      return
        "<line class=\"lane\" x1=\"0\" x2=\"100%\" y1=\"\(decimal(y))\" y2=\"\(decimal(y))\"/>"
        + "<text class=\"name\" x=\"4\" y=\"\(decimal(y + 17))\">\(HTMLText.escaped(store.label(lane.name), limit: 18))</text>\n"
        + states(lane.track, y: y + 4)
        + lane.bars.map { bar($0, y: y + 4 + Double($1) * Self.rowHeight) }.joined(separator: "\n")
        + lane.marks.map { mark($0, y: y + 4 + Double(lane.rows) * Self.rowHeight + 7) }.joined(separator: "\n")
        + operations(lane, y: y + laneHeight - 20)
    }.joined(separator: "\n")
  }

  private func bar(_ phase: Phase, y: Double) -> String {
    let span = (phase.from, phase.to ?? chart.full.to)
    let height = Self.rowHeight - 4
    let title = "\(store.label(phase.label)), \(phase.tookText): \(phase.explanation)"
    let button =
      " role=\"button\" aria-label=\"\(HTMLText.escaped(title, limit: 400))\" \(Self.data(phase.evidence, at: phase.from))"
    var markup = rectangle(phase.slack == 0 ? "phase path" : "phase", span, y: y, height: height, title: title, button)
    if let end = phase.to, let slack = phase.slack, slack > 0 {
      let spare = (end, end.advanced(bySeconds: slack))
      markup += rectangle("slack", spare, y: y, height: height, title: "\(durationText(slack)) to spare")
    }
    return markup + caption(store.label(phase.name.label), span, y: y + 12)
  }

  /// `attributes` are markup.
  private func rectangle(
    _ style: String,
    _ span: (from: Instant, to: Instant),
    y: Double,
    height: Double,
    title: String,
    _ attributes: String = ""
  ) -> String {
    let (left, right) = (x(span.from), x(span.to))
    return "<rect class=\"\(style)\"\(attributes) \(place(span.from, span.to)) x=\"\(decimal(left))\" "
      + "width=\"\(decimal(max(1.5, right - left)))\" y=\"\(decimal(y))\" height=\"\(decimal(height))\">"
      + "<title>\(HTMLText.escaped(title, limit: 400))</title></rect>"
  }

  /// A label at the start of a bar, moved left if it would not fit.
  private func caption(_ text: String, _ span: (from: Instant, to: Instant), y: Double) -> String {
    let right = Self.plotLeft + Self.plotWidth
    let isAtEdge = x(span.from) > right - Double(text.count) * 6.6
    let start = decimal(isAtEdge ? right - 3 : x(span.from) + 3)
    return "<text class=\"note\" aria-hidden=\"true\" \(place(span.from, span.to)) x=\"\(start)\" y=\"\(decimal(y))\""
      + "\(isAtEdge ? " text-anchor=\"end\"" : "") pointer-events=\"none\">\(HTMLText.escaped(text, limit: 80))</text>"
  }

  /// Attributes with an element's times, for zooming, and its initial visibility.
  private func place(_ from: Instant, _ to: Instant) -> String {
    let isShown = to >= chart.home.from && from <= chart.home.to
    return "data-a=\"\(from.milliseconds)\" data-b=\"\(to.milliseconds)\" "
      + "visibility=\"\(isShown ? "visible" : "hidden")\""
  }

  /// The line that the script shows for an element.
  private static func data(_ evidence: [Evidence], at: Instant) -> String {
    "data-line=\"\(HTMLText.address(source: evidence.first?.source ?? "", line: evidence.first?.line ?? 0, at: evidence.first?.at ?? at))\""
  }

  private func states(_ track: ClusterTimeline.Lane?, y: Double) -> String {
    guard let track else { return "" }
    return track.spans.map { span in
      let value = span.value ?? "free"
      let text =
        (track.member != nil ? value : "\(track.subject.rawValue): \(value)")
        + (span.basis == .shown ? "" : " (presumed)")
      let tone =
        ["fail", "down", "free", "no_server", "failing", "unresponsive", "no_quorum"].contains(value)
        ? "bad" : track.subject != .server || value == "primary" ? "good" : "plain"
      let line = HTMLText.address(
        source: span.evidence.first?.source ?? "",
        line: span.evidence.first?.line ?? 0,
        at: span.from
      )
      let button = " role=\"button\" aria-label=\"\(HTMLText.escaped(text, limit: 100))\" data-line=\"\(line)\""
      let label =
        "<text class=\"value\" aria-hidden=\"true\" \(place(span.from, span.to)) x=\"\(decimal(x(span.from) + 3))\" y=\"\(decimal(y + 11))\">\(HTMLText.escaped(text, limit: 60))</text>"
      return rectangle(
        "state \(tone)\(span.basis == .shown ? "" : " presumed")",
        (span.from, span.to),
        y: y,
        height: Self.rowHeight - 4,
        title: text,
        button
      )
        + label
    }.joined(separator: "\n")
  }

  private func mark(_ entry: TimelineEntry, y: Double) -> String {
    let tone = MarkTone(kind: entry.kind)
    let label = HTMLText.escaped("\(entry.timeText) \(entry.writer): \(entry.summary)", limit: 400)
    let y = decimal(y)
    return whisker(entry, y: y)
      + "<g class=\"mark \(tone.rawValue)\" role=\"button\" aria-label=\"\(label)\" \(place(entry.at, entry.at)) "
      + "data-y=\"\(y)\" \(Self.data([entry.evidence], at: entry.at)) transform=\"translate(\(decimal(x(entry.at))) \(y))\">"
      + "<title>\(label)</title><path d=\"\(tone.shape)\"/></g>"
  }

  /// A line through the mark that shows how uncertain its time is.
  private func whisker(_ entry: TimelineEntry, y: String) -> String {
    guard entry.uncertainty >= coarseUncertainty else { return "" }
    let from = entry.at.advanced(bySeconds: -entry.uncertainty)
    let to = entry.at.advanced(bySeconds: entry.uncertainty)
    return "<line class=\"whisker\" \(place(from, to)) x1=\"\(decimal(x(from)))\" x2=\"\(decimal(x(to)))\" "
      + "y1=\"\(y)\" y2=\"\(y)\"/>"
  }

  /// Draws successes short and failures long, so that the chart works without colour.
  private func operations(_ lane: LaneChart.Lane, y: Double) -> String {
    lane.operations.map { at, isSuccess in
      let (style, from, to) = isSuccess ? ("success", y, y + 5) : ("failure", y + 3, y + 16)
      let x = decimal(x(at))
      return "<line class=\"\(style)\" \(place(at, at)) x1=\"\(x)\" x2=\"\(x)\" "
        + "y1=\"\(decimal(from))\" y2=\"\(decimal(to))\"/>"
    }.joined()
  }
}

/// The category of an event; each has its own shape, so that the chart works without colour.
enum MarkTone: String {
  case good, bad, turn, plain

  init(kind: String) {
    if Self.goodKinds.contains(kind) {
      self = .good
    } else if Self.badKinds.contains(kind) || kind.hasPrefix("fault.") {
      self = .bad
    } else {
      self = ["leader", "promotion", "timeline", "operator"].contains(kind.prefix { $0 != "." }) ? .turn : .plain
    }
  }

  /// A triangle pointing up, a cross, a diamond or a circle around the origin.
  var shape: String {
    switch self {
    case .good: "M0 -6L6 5L-6 5Z"
    case .bad: "M-5 -5L5 5M5 -5L-5 5"
    case .turn: "M0 -6L6 0L0 6L-6 0Z"
    case .plain: "M-4 0A4 4 0 1 0 4 0A4 4 0 1 0 -4 0Z"
    }
  }

  private static let goodKinds: Set<String> = [
    "server.ready", "proxy.server_up", "client.restored", "replication.streaming", "rewind.succeeded",
    "clone.succeeded", "bootstrap.succeeded", "dcs.leader_elected",
  ]

  private static let badKinds: Set<String> = [
    "runtime.exited", "server.backend_crashed", "server.start_failed", "proxy.no_server", "proxy.server_down",
    "client.write_failed", "client.read_failed", "dcs.quorum_lost", "dcs.unreachable", "replication.broken",
    "rewind.failed", "clone.failed", "promotion.failed", "timeline.diverged", "leader.renew_failed", "leader.lost",
    "agent.server_down", "replication.wal_missing",
  ]
}
