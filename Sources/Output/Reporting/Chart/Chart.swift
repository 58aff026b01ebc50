import Algorithms
import Model

/// One cluster over the time of its incidents, as the page and the terminal both draw it.
struct Chart {
  struct Subject {
    let incident: Incident
    /// Counted from 1.
    let number: Int
    let list: ShortTimeline
  }

  /// A time in which a component had one state, or the time of a phase.
  struct Piece {
    var from: Instant
    var to: Instant
    /// The longest first; a drawing takes the first that fits.
    var labels: [String]
    var style: Style
    var isPresumed: Bool = false
    /// Whether the log shows no end.
    var isOpen: Bool = false
    /// The address in the page that it leads to.
    var link: String?
  }

  struct Band {
    let name: String
    /// In time order; between them, the log does not show the state.
    var pieces: [Piece]
  }

  let axis: ChartAxis
  /// The clients, the proxy, each member and the DCS.
  let bands: [Band]
  /// The numbers of several incidents, and each phase that stands beside a row.
  let marks: [Band]
  let outages: [Piece]
  /// The times of the main rows.
  let ticks: [Instant]

  /// Nil if no line with a time shows a state.
  init?(_ states: ClusterTimeline, of subjects: [Subject], in report: Report) {
    let subjects: [Subject] = subjects.filter(\.incident.startedAt.isDated)
    let painter = BandPainter(states: states, incidents: subjects.map(\.incident), report: report)
    let (bands, marks) = (painter.bands, Self.marks(of: subjects, in: report))
    let edges: [Instant] = bands.flatMap(\.pieces).flatMap { [$0.from, $0.to] }
    guard let first = edges.min(), let last = edges.max(), first < last else { return nil }
    let times: [Instant] = subjects.flatMap(\.list.rows).compactMap(\.time)
    let turns: [Instant] = times + (marks.flatMap(\.pieces) + painter.outages).flatMap { [$0.from, $0.to] }
    // Without an incident, only the gaps of the log are shortened.
    let kept: [Chart.Piece] = turns.isEmpty ? bands.flatMap(\.pieces) : painter.outages.filter { !$0.isOpen }
    let axis = ChartAxis(
      through: turns.isEmpty ? edges : turns,
      within: first...last,
      keeping: kept.map { $0.to.seconds(since: $0.from) }.max() ?? 0
    )
    self.axis = axis
    (self.bands, self.marks) = (axis.clamped(bands), axis.clamped(marks))
    self.outages = painter.outages.compactMap(axis.clamped)
    let mainTimes: [Instant] = subjects.flatMap(\.list.mainRows).compactMap(\.time).filter(axis.period.contains)
    ticks = (mainTimes.isEmpty ? [axis.period.lowerBound] : mainTimes.sorted()) + [axis.period.upperBound]
    if self.bands.isEmpty { return nil }
  }

  private static func marks(of subjects: [Subject], in report: Report) -> [Band] {
    let numbers: [Piece] = subjects.map { subject in
      let incident: Incident = subject.incident
      let end: Instant? = incident.status == .resolved ? incident.endedAt : report.input.lastAt
      var piece = Piece(
        from: incident.startedAt,
        to: end ?? incident.startedAt,
        labels: ["\(subject.number)"],
        style: .plain
      )
      (piece.isOpen, piece.link) = (incident.status != .resolved, "#incident-\(subject.number)")
      return piece
    }
    let bars: [PhaseBar] = subjects.flatMap { subject in
      let named = Set(subject.list.rows.compactMap(\.phase).filter(\.isDrawn))
      return subject.incident.bars.filter { named.contains($0.phase) }
    }.sorted { $0.phase.from < $1.phase.from }
    let phases: [Band] = bars.map(\.phase.name).distinct.map { name in
      Band(name: report.store.label(name.label), pieces: bars.filter { $0.phase.name == name }.map(Piece.init))
    }
    return (subjects.count > 1 ? [Band(name: "incident", pieces: numbers)] : []) + phases
  }
}

extension Phase {
  /// The bands show the other phases by themselves.
  fileprivate var isDrawn: Bool {
    let main: [PhaseName] = [.detection, .promotion, .routingOutage, .readOnlyWindow, .timelineSplit, .dualPrimary]
    return main.contains(name) || slack == 0 && seconds >= 1
  }
}

extension Chart.Piece {
  fileprivate init(_ bar: PhaseBar) {
    let labels: [String] = [bar.details.list()] + bar.details.prefix(1)
    self.init(from: bar.phase.from, to: bar.end, labels: labels.distinct, style: bar.phase.style, isOpen: bar.isOpen)
    link = bar.phase.evidence.first.map { HTMLText.address(source: $0.source, line: $0.line, at: $0.at) }
  }

  /// With a question mark where the state is only presumed.
  var shownLabels: [String] { labels.filter { !$0.isEmpty }.map { $0 + (isPresumed ? "?" : "") } }
}
