import Algorithms
import Diagnosis
package import Model

/// What `failscope timeline` shows of one cluster: its states, its incidents, and the rows of its whole log.
package struct ClusterStory {
  /// A heading and its short list of rows.
  struct Chapter {
    /// How long there was no incident before it.
    var calm: String?
    let title: String
    let date: String
    let timeline: ShortTimeline
    var answers: [Answer] = []
    /// Nil for the events outside the incidents.
    var incident: Chart.Subject?
  }

  let states: ClusterTimeline
  let rows: [TimelineEntry]
  let phases: [PhaseBar]
  let chapters: [Chapter]
  let store: StoreName
  let report: Report
  /// By the name of a source, its file, for the rows that name none.
  let paths: [String: String]

  /// One for each cluster; only the range of the report's chosen incident, if it has one.
  package static func all(in whole: Report, timelines: [ClusterTimeline]) -> [ClusterStory] {
    var report = whole.withStoreName
    // A post-mortem refers to tickets, which scripts file under the title of the JSON report.
    let store = whole.store.withoutPrograms
    for (index, incident) in whole.incidents.enumerated() {
      report.incidents[index].title = store.sentence(incident.title)
    }

    // Lines without a time show no state, but they are rows.
    let clusters = timelines.isEmpty ? [ClusterTimeline(name: report.cluster.name, lanes: [])] : timelines
    let incidents = ClusterRecord.incidents(of: report, by: clusters)
    if let chosen = report.chosenIncident.map({ report.incidents[$0] }) {
      let states = zip(clusters, incidents).first { $1.contains(chosen) }?.0 ?? clusters[0]
      let end = chosen.status == .resolved ? chosen.endedAt : report.input.lastAt
      let range = states.clamped(from: chosen.startedAt - margin, to: (end ?? chosen.startedAt) + margin)
      return [ClusterStory(range, incidents: [chosen], others: [], in: report)]
    }
    let others = Dictionary(grouping: report.timelineOutsideIncidents ?? [], by: owner(among: clusters))
    let stories = clusters.indices.map { place in
      ClusterStory(clusters[place], incidents: incidents[place], others: others[place, default: []], in: report)
    }
    return timelines.isEmpty ? stories.filter { !$0.rows.isEmpty } : stories
  }

  private init(_ states: ClusterTimeline, incidents: [Incident], others: [TimelineEntry], in report: Report) {
    (self.states, store, self.report) = (states, report.store, report)
    rows = (others + incidents.flatMap(\.timeline)).inOneOrder
    phases = incidents.flatMap(\.bars)
    // A source without events, such as an empty file of the same member, has no row.
    let sources = report.input.sources.sorted { $0.events > $1.events }
    paths = Dictionary(sources.map { ($0.name, $0.path) }) { first, _ in first }
    chapters =
      Self.chapters(of: incidents, in: report) + Self.chapter(of: others, isAlone: incidents.isEmpty, in: report)
  }

  var chart: Chart? { Chart(states, of: chapters.compactMap(\.incident), in: report) }

  var shortRows: Set<TimelineEntry> { Set(chapters.flatMap(\.timeline.entries)) }

  /// The last line of the short form.
  var rest: String {
    let count = rows.filter { $0.kind != TimelineEntry.omittedKind }.count - shortRows.count
    return "--full has \(count > 0 ? countText(count, "more row") + ", " : "")the lines and the chart."
  }

  private static func chapters(of incidents: [Incident], in report: Report) -> [Chapter] {
    let numbers = Dictionary(zip(report.incidents.map(\.id), report.incidents.indices)) { first, _ in first }
    var latestEnd: Instant?
    var isOpen = false
    return incidents.map { incident in
      let start = incident.startedAt
      var chapter = Chapter(
        title: numbers[incident.id].map(report.title) ?? incident.title,
        date: start.hasDay ? "\(dateText(start)) \(zoneName)" : "",
        timeline: ShortTimeline(incident, in: report)
      )
      if !isOpen, let latestEnd, start >= latestEnd + 1 {
        chapter.calm = "No incident for \(durationText(start.seconds(since: latestEnd).rounded()))."
      }
      isOpen = isOpen || start.isDated && incident.endedAt == nil
      latestEnd = [latestEnd, incident.endedAt].compacted().max()
      chapter.answers = answers(about: incident, beside: chapter.timeline)
      chapter.incident = Chart.Subject(
        incident: incident,
        number: (numbers[incident.id] ?? 0) + 1,
        list: chapter.timeline
      )
      return chapter
    }
  }

  /// No single line says these.
  private static func answers(about incident: Incident, beside list: ShortTimeline) -> [Answer] {
    let cause = incident.tellsCauseByOutage ? Answers.cause(of: incident) : incident.rootCause.conclusion
    let loss = incident.hasLossToTell ? Answers.loss(in: incident, besideTitle: true, isBrief: true) : ""
    let answers = [
      Answer(.cause, cause.flatMap { $0.isEmpty ? nil : $0 } ?? incident.rootCause.explanation),
      Answer(.waits, Answers.waits(of: incident, beside: list.mainRows.compactMap(\.phase), besideReason: false)),
      Answer(.clients, clients(in: incident.impact)),
      Answer(.loss, loss, style: incident.impact.lostWrites.verdict.style),
      Answer(.lossReason, incident.impact.lostWrites.why?.text ?? ""),
    ]
    return answers.filter { !$0.text.isEmpty }
  }

  /// What the rows do not say: after one plain outage, its last row has the count.
  private static func clients(in impact: Impact) -> String {
    if let failed = impact.failedWrites, failed > 0, !impact.isPlain { return "\(countText(failed, "write")) failed." }
    guard impact.writeOutages.contains(where: { $0.to != nil && $0.observedBy != .client }) else { return "" }
    return "No client's log shows when writes stopped and resumed. For clients, the outage may have lasted longer."
  }

  /// Beside incidents, only a landmark without a time can be part of one of them.
  private static func chapter(of others: [TimelineEntry], isAlone: Bool, in report: Report) -> [Chapter] {
    let undated = others.filter { $0.kind.hasPrefix("proxy.") && !$0.hasTime }
    // Standbys fail the check for the primary all the time.
    let losses = undated.indices.filter { place in
      !undated[place].isOf(.proxyServerDown) || undated.dropFirst(place + 1).first?.isOf(.proxyNoServer) == true
    }
    let rows = isAlone ? others : losses.map { undated[$0] }
    guard isAlone || rows.contains(where: { $0.deciding == true }) else { return [] }
    let timeline = ShortTimeline(rows, store: report.store)
    let start = timeline.rows.first { $0.hasTime }?.at
    let date = start.flatMap { $0.hasDay ? "\(dateText($0)) \(zoneName)" : nil } ?? ""
    return [
      Chapter(
        title: isAlone ? "The log shows no incident" : "Lines without a time, in their order",
        date: date,
        timeline: timeline,
        answers: isAlone && report.incidents.isEmpty ? [Answer(.now, report.verdictParts.title)] : []
      )
    ]
  }

  /// The seconds around an incident that show the states before and after it.
  private static let margin = 5.0

  /// The cluster that has the row's member, or else a line of its log.
  private static func owner(among clusters: [ClusterTimeline]) -> (TimelineEntry) -> Int {
    let members = clusters.map { Set($0.members) }
    let sources = clusters.map { Set($0.lanes.flatMap(\.spans).flatMap(\.evidence).map(\.source)) }
    return { row in
      members.firstIndex { $0.contains(row.member ?? "") } ?? sources.firstIndex { $0.contains(row.source) } ?? 0
    }
  }
}
