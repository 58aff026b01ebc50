import Model
import Remediation

struct HTMLIncident {
  let summary: IncidentSummary
  let report: Report

  private var incident: Incident { summary.incident }
  private var number: Int { summary.number }
  /// The title of the page is that of its only incident.
  private var isOnly: Bool { report.incidents.count == 1 }

  var markup: String {
    let isMain = report.mainIncidentIndex == number - 1
    let sections = (incident.sections(in: report, isMain: isMain) + [.evidence(incident.allEvidence)]).filter {
      !$0.isEmpty
    }
    let first = sections.filter { $0.importance == .answers }.map { HTMLText.section($0, level: isOnly ? 2 : 3) }
    let others = sections.filter { $0.importance != .answers }.map {
      HTMLText.section($0, level: isOnly ? 2 : 3, isOpen: false)
    }
    return "<article id=\"incident-\(number)\" aria-label=\"Incident \(number)\">\n"
      + ([head, rows, answers(summary)] + first + others).joined(separator: "\n") + "\n</article>"
  }

  private var head: String {
    let labels = "\(HTMLText.escaped(report.store.label(incident.labels))) · \(HTMLText.code(incident.id))"
    guard !isOnly else { return "<p class=\"soft\">\(incident.severity.rawValue) \(labels)</p>" }
    return """
      <h2>\(HTMLText.escaped(report.title(at: number - 1), limit: 400))</h2>
      <p>\(HTMLText.badge(incident.severity.rawValue, incident.severity.style))\
      \(HTMLText.badge(incident.status.rawValue, incident.status.style))\(incident.harmBadge ?? "")\(labels)</p>
      """
  }

  /// The time of each row leads to its line.
  private var rows: String {
    let table: Table = summary.timeline.table
    let rows: [[String]] = zip(summary.timeline.rows, summary.timeline.cells).map { row, cells in
      let line: Evidence? = row.entries.first?.evidence
      let address: String = HTMLText.address(source: line?.source ?? "", line: line?.line ?? 0, at: line?.at ?? row.at)
      let texts: [String] = cells.map { HTMLText.escaped($0, limit: 500) }
      let words: String = row.isMain ? HTMLText.element("strong", [:], texts[3]) : texts[3]
      return [HTMLText.element("a", ["href": address], texts[0]), texts[1], texts[2], words, texts[4]]
    }
    guard !rows.isEmpty else { return "" }
    let markup = HTMLText.table(
      Table(titles: table.titles, rows: rows, right: table.right),
      caption: "Timeline of incident \(number)"
    )
    return HTMLText.element("div", ["class": "rows"], markup)
  }

  private func evidence(for topic: Answer.Topic) -> [Evidence] {
    switch topic {
    case .cause: incident.rootCause.evidence
    case .loss: incident.impact.lostWrites.evidence
    case .lossReason: incident.impact.lostWrites.why?.evidence ?? []
    case .clients:
      incident.timeline.filter { ["client", "pooler", "proxy"].contains(where: $0.kind.hasPrefix) }.map(\.evidence)
    case .now: incident.timeline.suffix(2).map(\.evidence)
    case .waits: incident.phases.filter { $0.slack == 0 || $0.to == nil }.compactMap(\.evidence.last)
    case .known, .line: incident.findings.filter(\.code.isAnswer).flatMap(\.evidence)
    case .soon, .also, .missing, .leftOut, .advice, .trouble, .detail, .position: []
    }
  }

  private func answers(_ summary: IncidentSummary) -> String {
    let rows = summary.answers.map { answer in
      let text = HTMLText.escaped(answer.text)
      let styled =
        answer.topic == .loss ? HTMLText.element("span", ["class": "loss \(answer.style.rawValue)"], text) : text
      let links = evidence(for: answer.topic).distinct.prefix(3).map(HTMLText.link).joined(separator: " ")
      return
        "<dt>\(answer.label)</dt><dd>\(styled) \(links)</dd>"
    }
    let style = incident.harmBadge == nil ? incident.status.style : .critical
    return "<div class=\"answers \(style.rawValue)\"><dl>\n\(rows.joined(separator: "\n"))\n</dl></div>"
  }
}

extension Incident {
  /// Nil unless a line points to harm to the data.
  var harmBadge: String? {
    if impact.lostWrites.verdict == .confirmed { return HTMLText.badge("writes lost", .critical) }
    if impact.isLossSuspected { return HTMLText.badge("writes possibly lost", .critical) }
    return impact.dualPrimary == .proven ? HTMLText.badge("two primaries", .critical) : nil
  }
}
