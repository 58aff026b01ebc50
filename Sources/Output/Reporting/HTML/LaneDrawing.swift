import Model

/// Draws swimlanes as SVG.
///
/// The script of the page moves the parts when a reader zooms.
struct LaneDrawing {
  /// The width of the time axis, in units of the drawing.
  private static let plotWidth = 980.0
  private static let plotLeft = 130.0
  private static let width = 1120.0
  private static let rowHeight = 18.0
  private static let top = 36.0
  /// A generous guess, for a page without its script, which measures.
  private static let letterWidth = 7.5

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
      \(legend)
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

  /// Only what the chart has.
  private var legend: String {
    func box(_ style: String, _ fill: String = "") -> String {
      "<rect class=\"\(style)\"\(fill) x=\"-11\" y=\"-6\" width=\"22\" height=\"12\"/>"
    }
    let spans = chart.lanes.flatMap { lane in
      lane.track.map { track in track.spans.map { Self.style(of: $0, in: track) } } ?? []
    }
    let bars = chart.lanes.flatMap(\.bars)
    let marks = chart.lanes.flatMap(\.marks)
    let results = chart.lanes.flatMap(\.operations).map(\.isSuccess)
    var items: [(isDrawn: Bool, sign: String, text: String)] = [
      (spans.contains { $0.contains("good") }, box("state good"), "leads or works"),
      (spans.contains { $0.contains("plain") }, box("state plain"), "runs"),
      (spans.contains { $0.contains("bad") }, box("state bad"), "fails"),
      (spans.contains { $0.contains("presumed") }, box("state presumed"), "presumed"),
      (!spans.isEmpty, "", "gap: not shown"),
      (!chart.incident.impact.writeOutages.isEmpty, box("outage", hatching), "no writes"),
      (bars.contains { !$0.isCritical }, box("phase"), "phase"),
      (bars.contains(where: \.isCritical), box("phase path"), "phase that prolongs the outage or endangers data"),
      (bars.contains { $0.phase.slack ?? 0 > 0 }, box("slack"), "time to spare"),
    ]
    items += marks.map { MarkTone(kind: $0.kind) }.distinct.map {
      (true, "<g class=\"mark \($0.rawValue)\"><path d=\"\($0.shape)\"/></g>", $0.meaning)
    }
    items += [
      (
        marks.contains { $0.uncertainty >= coarseUncertainty }, #"<path class="whisker" d="M-11 0H11"/>"#,
        "uncertain time"
      ),
      (results.contains(true), #"<path class="success" d="M0 -3V3"/>"#, "request works"),
      (results.contains(false), #"<path class="failure" d="M0 -7V7"/>"#, "request fails"),
    ]
    let list = items.filter(\.isDrawn).map { _, sign, text in
      "<li>\(sign.isEmpty ? "" : "<svg viewBox=\"-12 -8 24 16\" aria-hidden=\"true\">\(sign)</svg>")\(text)</li>"
    }
    return "<details><summary>Legend</summary><ul class=\"legend\">\(list.joined())</ul></details>"
  }

  // MARK: - Geometry

  private var laneHeights: [Double] {
    chart.lanes.map { Double($0.rows) * Self.rowHeight + 4 }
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
    <line class="hatch" x1="0" y1="0" x2="0" y2="8" stroke-opacity="0.28"/></pattern></defs>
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

  private var hatching: String { " fill=\"url(#\(identifier)-outage)\"" }

  private var windows: String {
    let impact = chart.incident.impact
    return impact.writeOutages.map { window in
      let span = (window.from, window.to ?? chart.full.to)
      let label = "no writes, \(window.lengthText)"
      return rectangle("outage", span, y: 18, height: height - 18, title: label, hatching)
        + (window == impact.writeOutage ? caption(label, span, y: 31) : "")
    }.joined()
  }

  private var laneMarkup: String {
    var y = Self.top
    return zip(chart.lanes, laneHeights).map { lane, laneHeight in
      defer { y += laneHeight }
      return
        "<line class=\"lane\" x1=\"0\" x2=\"100%\" y1=\"\(decimal(y))\" y2=\"\(decimal(y))\"/>"
        + "<text class=\"name\" x=\"4\" y=\"\(decimal(y + 15))\">\(HTMLText.escaped(Self.shortened(store.label(lane.name))))</text>\n"
        + states(lane.track, y: y + 4)
        + lane.bars.enumerated().map { bar($1, y: y + 4 + Double(lane.firstBarRow + $0) * Self.rowHeight) }.joined(
          separator: "\n"
        )
        + lane.marks.map { mark($0, y: y + 4 + Double(lane.marksRow) * Self.rowHeight + 7) }.joined(separator: "\n")
        + operations(lane, y: y + laneHeight - 20)
    }.joined(separator: "\n")
  }

  /// Members' names differ at their ends.
  private static func shortened(_ name: String) -> String {
    name.count > 16 ? "\(name.prefix(6))…\(name.suffix(9))" : name
  }

  private func bar(_ bar: PhaseBar, y: Double) -> String {
    let phase = bar.phase
    let span = (phase.from, bar.end)
    let height = Self.rowHeight - 4
    let title = "\(store.label(phase.label)), \(phase.tookText): \(phase.explanation)"
    let button =
      " role=\"button\" aria-label=\"\(HTMLText.escaped(title, limit: 400))\" \(Self.data(phase.evidence, at: phase.from))"
    var markup = rectangle(bar.isCritical ? "phase path" : "phase", span, y: y, height: height, title: title, button)
    if let end = phase.to, let slack = phase.slack, slack > 0 {
      let spare = (end, end.advanced(bySeconds: slack))
      markup += rectangle("slack", spare, y: y, height: height, title: "\(durationText(slack)) to spare")
    }
    return markup + caption(([store.label(phase.name.label)] + bar.details).list(), span, y: y + 11)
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

  /// A label in or beside its bar; for a bar out of sight, it stays at the edge.
  private func caption(_ text: String, _ span: (from: Instant, to: Instant), y: Double) -> String {
    let shown = span.to < chart.home.from ? "earlier: \(text)" : span.from > chart.home.to ? "later: \(text)" : text
    let (start, end) = (x(span.from), x(span.to))
    let length = Double(shown.count) * Self.letterWidth
    let isBefore = length > end - start && end + length > Self.plotLeft + Self.plotWidth
    let left = isBefore ? start - 4 : (length > end - start ? end : start) + 4
    return HTMLText.element(
      "text",
      [
        "class": "note", "aria-hidden": "true", "data-a": "\(span.from.milliseconds)",
        "data-b": "\(span.to.milliseconds)",
        "data-text": text, "x": decimal(left), "y": decimal(y), "text-anchor": isBefore ? "end" : "start",
      ],
      HTMLText.escaped(shown)
    )
  }

  /// Attributes with an element's times, for zooming, and its initial visibility.
  private func place(_ from: Instant, _ to: Instant, fits: Bool = true) -> String {
    let isShown = fits && to >= chart.home.from && from <= chart.home.to
    return "data-a=\"\(from.milliseconds)\" data-b=\"\(to.milliseconds)\" "
      + "visibility=\"\(isShown ? "visible" : "hidden")\""
  }

  /// The line that the script shows for an element.
  private static func data(_ evidence: [Evidence], at: Instant) -> String {
    "data-line=\"\(HTMLText.address(source: evidence.first?.source ?? "", line: evidence.first?.line ?? 0, at: evidence.first?.at ?? at))\""
  }

  private static func style(of span: ClusterTimeline.Span, in track: ClusterTimeline.Lane) -> String {
    let tones: [Style: String] = [.good: "good", .critical: "bad"]
    return "state \(tones[track.style(of: span)] ?? "plain")\(span.basis == .shown ? "" : " presumed")"
  }

  private func states(_ track: ClusterTimeline.Lane?, y: Double) -> String {
    guard let track else { return "" }
    return track.spans.map { span in
      let value = span.value ?? "free"
      let word = track.subject == .lock ? value : words(of: value)
      let text = (track.subject == .writes ? "writes " : "") + word + (span.basis == .shown ? "" : "?")
      let fits = Double(text.count) * Self.letterWidth <= x(span.to) - x(span.from)
      let line = HTMLText.address(
        source: span.evidence.first?.source ?? "",
        line: span.evidence.first?.line ?? 0,
        at: span.from
      )
      let button = " role=\"button\" aria-label=\"\(HTMLText.escaped(text, limit: 100))\" data-line=\"\(line)\""
      let label =
        "<text class=\"value\" aria-hidden=\"true\" \(place(span.from, span.to, fits: fits)) x=\"\(decimal(x(span.from) + 3))\" y=\"\(decimal(y + 11))\">\(HTMLText.escaped(text, limit: 60))</text>"
      return rectangle(
        Self.style(of: span, in: track),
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

  var meaning: String {
    switch self {
    case .good: "recovery"
    case .bad: "failure"
    case .turn: "change of leader or timeline"
    case .plain: "other event"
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
