public import Model
import Remediation

/// The report as one page that needs no network; its policy allows only its own style and script.
///
/// Without a script, it shows everything but the lines of the log. Text from logs is escaped.
public func html(_ report: Report, events: [PageEvent] = [], timelines: [ClusterTimeline] = []) -> String {
  HTMLReport(
    report: report.withStoreName,
    events: events.prefix(PageEvent.most).sorted { $0.at < $1.at },
    timelines: timelines
  ).page
}

struct HTMLReport {
  let report: Report
  let events: [PageEvent]

  private static let maxIncidents = 50

  let timelines: [ClusterTimeline]

  var page: String {
    let summary = Summary(report)
    return HTMLText.page(
      title: summary.subject,
      body: """
        <a class="skip" href="#main">Skip to the report</a>
        \(header(summary))
        <main id="main">
        \(sections.filter { !$0.isEmpty }.joined(separator: "\n"))
        </main>
        \(footer)
        <script type="application/json" id="events">\(HTMLText.data(.array(listed.map(\.row))))</script>
        <script>\(PageAsset.script.text)</script>
        """
    )
  }

  /// Every cited line is there, also where the log could not be read again.
  private var listed: [PageEvent] {
    // Each piece of a rotated log has a line of that number.
    func key(_ source: String, _ line: Int, _ at: Instant?) -> String { "\(source):\(line)@\(at?.milliseconds ?? 0)" }
    var known = Set(events.flatMap { [key($0.source, $0.line, nil), key($0.source, $0.line, $0.at)] })
    let incidents = report.incidentsByImportance.prefix(Self.maxIncidents).map(\.incident)
    let rows = incidents.flatMap(\.timeline) + (report.timelineOutsideIncidents ?? [])
    let cited =
      incidents.flatMap(\.allEvidence) + report.findings.flatMap(\.evidence) + report.notable.map(\.evidence)
      + rows.map(\.evidence)
    let missing = cited.filter { known.insert(key($0.source, $0.line, $0.path == nil ? nil : $0.at)).inserted }.map {
      PageEvent(
        at: $0.at ?? .undated,
        uncertainty: 0,
        source: $0.source,
        line: $0.line,
        component: "",
        kind: "",
        text: $0.text
      )
    }
    return (events + missing).sorted { $0.at < $1.at }
  }

  private func header(_ summary: Summary) -> String {
    let name = report.cluster.name.map { " of cluster \(HTMLText.code($0))" } ?? ""
    let status = report.verdict.status
    // A cluster that has recovered can still have lost data.
    let harm = report.incidents.compactMap(\.harmBadge).distinct.joined()
    let badge = HTMLText.badge(summary.word?.lowercased() ?? status.rawValue, status.style) + harm
    let state = summary.stateBelowSubject.map { "<p>\(HTMLText.escaped($0))</p>" } ?? ""
    return """
      <header>
      <p class="soft">Incident report\(name)</p>
      <h1>\(badge) \(HTMLText.escaped(summary.subject))</h1>
      \(state)\(overview)
      </header>
      """
  }

  private var overview: String {
    guard report.incidents.count > 1 else { return "" }
    let all = report.incidentTable
    let shown = Set(report.incidentsByImportance.prefix(Self.maxIncidents).map { String($0.number) })
    // A phone has room for little more than the title.
    func ordered(_ row: [String]) -> [String] { [row[0]] + row.suffix(1) + row.dropFirst().dropLast() }
    let rows = zip(all.rows, report.incidents).map { row, incident in
      var cells = ordered(row).map { HTMLText.escaped($0, limit: 300) }
      if shown.contains(row[0]) { cells[1] = HTMLText.element("a", ["href": "#incident-\(row[0])"], cells[1]) }
      if incident.harmBadge != nil { cells[1] = HTMLText.element("span", ["class": "risk"], cells[1]) }
      return cells
    }
    return HTMLText.table(Table(titles: ordered(all.titles), rows: rows, right: [0, 4]), caption: "All incidents")
  }

  private var sections: [String] {
    let shown = report.incidentsByImportance.prefix(Self.maxIncidents)
    let summaries: [IncidentSummary] = shown.map { number, _ in
      let isMain: Bool = report.mainIncidentIndex == number - 1
      return IncidentSummary(at: number - 1, in: report, beforeSteps: isMain && !report.steps.isEmpty)
    }
    let incidents = charts(of: summaries) + summaries.map { HTMLIncident(summary: $0, report: report).markup }
    let rest = report.incidents.count - shown.count
    let note = rest > 0 ? "<p>\(countText(rest, "more incident")) left out for length.</p>" : ""
    let others = report.sections.filter { !$0.isEmpty }.map {
      HTMLText.section($0, level: 2, isOpen: $0.importance == .answers || report.incidents.isEmpty)
    }
    return incidents + [note] + others + [pane]
  }

  /// One for each cluster, across its incidents.
  private func charts(of summaries: [IncidentSummary]) -> [String] {
    let clusters = timelines.isEmpty ? [ClusterTimeline(name: report.cluster.name, lanes: [])] : timelines
    return zip(clusters, ClusterRecord.incidents(of: report, by: clusters)).compactMap { states, incidents in
      let own = Set(incidents.map(\.id))
      let subjects: [Chart.Subject] = summaries.filter { own.contains($0.incident.id) }.sorted { $0.number < $1.number }
        .map { Chart.Subject(incident: $0.incident, number: $0.number, list: $0.timeline) }
      guard subjects.contains(where: \.incident.startedAt.isDated) else { return nil }
      return Chart(states, of: subjects, in: report).map { HTMLChart(chart: $0).markup }
    }
  }

  private var pane: String {
    """
    <section id="log" class="requires-script" aria-label="Lines of the log">
    <div class="tools requires-script"><strong>Log</strong>
    <input id="search" type="search" autocomplete="off" placeholder="Search" aria-label="Search the lines">
    <select id="source" aria-label="Source"><option value="">All sources</option></select>
    <span id="count" class="soft" role="status"></span><button type="button" id="close">Close</button></div>
    <div class="scroller" role="list" tabindex="0" aria-label="Lines of the log"></div>
    <pre id="chosen" tabindex="0">The page has the lines around the incidents, in the order of their corrected times. Choose one to get a link to it.</pre>
    </section>
    """
  }

  private var footer: String {
    let name = HTMLText.escaped("\(report.generator.name) \(report.generator.version)")
    return """
      <footer><p class="soft">\(name): \(HTMLText.escaped(report.input.linesText)). Times are \(zoneName).</p>\
      <p id="status" role="status" class="soft"></p></footer>
      """
  }
}
