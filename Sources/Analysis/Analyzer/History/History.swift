public import Model
import Diagnosis

/// What is left of the lines whose events were discarded.
public struct History: Sendable {
  /// It holds the incidents that began before this instant.
  public private(set) var boundary = Window.always.from
  /// One for each cluster.
  private var pasts: [Past] = []
  private var sourceReports = SourceReports()
  /// Up to the boundary.
  private var timelines: [ClusterTimeline] = []
  /// The latest ones, as a live log never ends.
  private var clockWarnings: [ClockWarning] = []
  /// Whether the latest cut went through an incident, and whether any did.
  private var isSplit = false
  private var wasSplit = false
  /// The latest periods whose repeated messages were discarded.
  private var thinned: [ClosedRange<Instant>] = []

  /// Empty without `keepsSightings`.
  private(set) var sightings: [EventPlace] = []
  private let keepsSightings: Bool

  /// How many events are held before old ones are discarded; nil for all.
  let window: Int?
  /// The number of latest incidents that keep all their evidence.
  private let wholeIncidents: Int
  /// The number of incidents that `retire` has removed.
  private var retired = 0
  /// A number of events.
  private var nextCompaction: Int

  public init(window: Int?, wholeIncidents: Int = 50, keepsSightings: Bool = false) {
    self.window = window
    self.wholeIncidents = wholeIncidents
    self.keepsSightings = keepsSightings
    nextCompaction = window ?? .max
  }

  public func isDue(events count: Int) -> Bool { count >= nextCompaction }

  /// `cut` is nil if there was nothing to discard.
  public mutating func add(_ cut: EventCut?, eventsLeft count: Int) {
    let (next, limit) = (max(window ?? 0, count * 2), (window ?? 0) * 2)
    // A live log blocks at twice the window, so the next compaction must come before that.
    nextCompaction = count < limit ? min(next, limit) : next
    if keepsSightings { sightings += cut?.discarded ?? [] }
    if let period = cut?.thinned {
      // Without a cut in between, it is still the same incident.
      let same = thinned.filter { $0.upperBound >= boundary }
      let whole = same.reduce(period) { min($0.lowerBound, $1.lowerBound)...max($0.upperBound, $1.upperBound) }
      thinned = thinned.dropLast(same.count).suffix(9) + [whole]
    }
    guard let cut, cut.boundary > boundary else { return }
    timelines = timelines(continuedBy: cut.result).map { $0.clamped(to: cut.boundary) }
    boundary = cut.boundary
    (isSplit, wasSplit) = (cut.isSplit, wasSplit || cut.isSplit)
    sourceReports.add(cut.result.sourceReports)
    keep(cut.result.clockWarnings)
    let done = shortened
    pasts = cut.result.pasts
    for place in pasts.indices {
      pasts[place].end(at: boundary)
      for index in pasts[place].closed.indices.dropLast(wholeIncidents).dropFirst(pasts.count == 1 ? done : 0) {
        pasts[place].closed[index].shorten()
      }
    }
  }

  /// The past of each group of sources, which are given by their names.
  func pasts(of groups: [Set<String>]) -> [Past] {
    var all = groups.map { _ in Past() }
    for past in pasts {
      let shared = groups.map { $0.intersection(past.sources).count }
      all[shared.indices.max { shared[$0] < shared[$1] } ?? 0].merge(past)
    }
    // The rest of an incident that was cut in two may be dated before its first line.
    for place in all.indices where !isSplit { all[place].boundary = boundary }
    all[0].retired = retired
    return all
  }

  func timelines(continuedBy later: AnalysisResult) -> [ClusterTimeline] {
    timelines.continued(by: later.timelines.map { $0.clamped(from: boundary) }.filter { !$0.lanes.isEmpty })
  }

  mutating func keep(_ warnings: [ClockWarning]) {
    clockWarnings = ClockWarning.merged(clockWarnings + warnings).suffix(100)
  }

  private var shortened: Int { pasts.reduce(0) { $0 + max(0, $1.closed.count - wholeIncidents) } }

  /// Removes the oldest resolved incidents beyond a count, as no later line can change them.
  public mutating func retire(beyond count: Int) -> [Incident] {
    let all = pasts.flatMap(\.closed).sorted { $0.startedAt < $1.startedAt }
    let old = all.dropLast(count).filter { incident in
      incident.status == .resolved && !pasts.contains { $0.mayContinue(incident, after: boundary) }
    }
    let ids = Set(old.map(\.id))
    for place in pasts.indices where !old.isEmpty { pasts[place].closed.removeAll { ids.contains($0.id) } }
    retired += old.count
    return old
  }

  /// Adds the incidents of an earlier run that began before this run's events.
  ///
  /// `retired` is the number of incidents that run had removed, and `latest` when the last of them began.
  public mutating func restore(_ earlier: [Incident], since beginning: Instant?, retired: Int, latest: Instant?) {
    self.retired = retired
    guard let beginning else {
      pasts = [Past(stored: earlier)]
      return
    }
    let old = earlier.filter { $0.startedAt < beginning }
    // The first lines may show the rest of a restored incident.
    let isCutInTwo = old.contains { incident in incident.risk == nil && incident.endedAt.map { $0 >= beginning } ?? true
    }
    let marks = [
      old.isEmpty ? nil : beginning.advanced(bySeconds: isCutInTwo ? 30 : 0), latest?.advanced(bySeconds: 30),
    ]
    boundary = marks.compactMap { $0 }.max() ?? boundary
    pasts = [Past(stored: earlier.filter { $0.startedAt < boundary })]
  }

  /// Describes the whole input, and says what was left out of it.
  func describeInput(of last: inout AnalysisResult) {
    var warnings = last.report.input.warnings
    if !clockWarnings.isEmpty {
      warnings.removeAll(where: Set(last.clockWarnings.map(\.text)).contains)
      warnings += ClockWarning.merged(clockWarnings + last.clockWarnings).map(\.text)
    }
    warnings += thinned.map {
      "from \($0.lowerBound.rfc3339) to \($0.upperBound.rfc3339), most repeated lines are only counted, because there are so many"
    }
    if wasSplit {
      warnings.append(
        "a problem that went on for very many lines is analysed in parts: a finding may describe only one of them, and "
          + "different faults are several incidents in a row"
      )
    }
    if !sourceReports.entries.isEmpty {
      var all = sourceReports
      all.add(last.sourceReports)
      last.report.list(all)
      warnings.append(
        "there are more events than are held at once: incidents that began before \(boundary.rfc3339) are reported as they "
          + "were seen then"
      )
    }
    if shortened > 0 {
      warnings.append(
        "the first \(shortened) of \(last.report.incidents.count) incidents are shortened to one line of evidence for each claim"
      )
    }
    last.report.input.warnings = warnings
  }
}

extension Incident {
  private static let shortTimeline = 8

  /// For the oldest of very many incidents: one line of evidence for each claim, and no commands.
  fileprivate mutating func shorten() {
    rootCause.evidence = Array(rootCause.evidence.prefix(1))
    impact.lostWrites.evidence = Array(impact.lostWrites.evidence.prefix(1))
    for index in phases.indices { phases[index].evidence = Array(phases[index].evidence.prefix(1)) }
    for index in findings.indices { findings[index].evidence = Array(findings[index].evidence.prefix(1)) }
    for index in remediation.indices {
      remediation[index].commands = []
      remediation[index].preconditions = []
      remediation[index].verify = []
      remediation[index].brief = nil
    }
    if timeline.count > Self.shortTimeline, let last = timeline.last {
      timeline = timeline.prefix(Self.shortTimeline - 1) + [last]
    }
  }

}
