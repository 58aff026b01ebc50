import Model

struct HTMLIncident {
  let incident: Incident
  let number: Int
  let report: Report
  let events: [PageEvent]

  var markup: String {
    let summary = IncidentSummary(at: number - 1, in: report)
    let sections = (incident.sections(in: report) + [.evidence(incident.allEvidence)]).filter { !$0.isEmpty }
    let first = sections.filter { $0.importance == .answers }.map { HTMLText.section($0, level: 3) }
    let others = sections.filter { $0.importance != .answers }.map { HTMLText.section($0, level: 3) }
    return "<article id=\"incident-\(number)\" aria-labelledby=\"title-\(number)\">\n"
      + ([head(summary), moments(summary), answers(summary)] + first + [lanes] + others).joined(separator: "\n")
      + "\n</article>"
  }

  private func head(_ summary: IncidentSummary) -> String {
    """
    <h1 id="title-\(number)">\(HTMLText.escaped(summary.title, limit: 400))</h1>
    <p>\(HTMLText.badge(incident.severity.rawValue, incident.severity.style))\
    \(HTMLText.badge(incident.status.rawValue, incident.status.style))\
    \(HTMLText.escaped(report.store.label(incident.labels))) · \(HTMLText.code(incident.id))</p>
    """
  }

  private func moments(_ summary: IncidentSummary) -> String {
    HTMLText.block(.table(summary.timeline), title: "The moments that mattered in incident \(number)")
  }

  private func answers(_ summary: IncidentSummary) -> String {
    let rows = summary.answers.map { answer in
      "<dt>\(answer.label)</dt><dd>\(HTMLText.escaped(answer.text))</dd>"
    }
    return "<div class=\"answers \(incident.status.style.rawValue)\"><dl>\n\(rows.joined(separator: "\n"))\n</dl></div>"
  }

  private var lanes: String {
    let chart = LaneChart(incident: incident, events: events, members: report.cluster.members.map(\.name))
    guard !chart.lanes.isEmpty else { return "" }
    return """
      <h3>What happened when</h3>
      \(LaneDrawing(chart: chart, identifier: "lanes-\(number)", store: report.store).markup)
      <p class="legend">Bars are phases. Those with a red edge decided how long the outage took. A dashed bar shows how much
      longer a phase could have taken without prolonging the outage. ◆ change of leader or timeline, ▲ recovery, ✕ failure,
      ○ other event; a line through a mark shows how uncertain its time is. In the clients' lane, short strokes are
      operations that succeeded, long ones those that failed.</p>
      """
  }
}
