public import Model
import Remediation

/// The report for an AI agent: the facts of the brief report and their evidence.
///
/// To save tokens, log lines are cited by location and printed once. `incident` is the 1-based number of the incident
/// to describe in full; an unknown number is ignored.
public func agentText(_ report: Report, incident number: Int? = nil) -> String {
  let report = report.withStoreName
  var page = AgentPage()
  // With a single incident, the headline would repeat its title.
  let headline = report.incidents.count == 1 ? "" : " \(report.verdict.headline)"
  page.line("Cluster at the end of the log: \(report.verdict.status.rawValue).\(headline)")
  page.line("\(report.input.periodText) \(report.input.linesText).")
  page.section(report.overview)
  if let number, report.incidents.indices.contains(number - 1) {
    let incident = report.incidents[number - 1]
    page.answers(at: number - 1, in: report)
    for section in incident.sections(in: report, isMain: true) { page.section(section) }
    page.section(report.coverageSection)
    page.section(.evidence(incident.allEvidence))
  } else if let index = report.mainIncidentIndex {
    let incident = report.incidents[index]
    page.answers(at: index, in: report)
    for section in incident.sections(in: report, isMain: true) where section.importance == .answers {
      page.section(section)
    }
    page.section(.evidence(incident.keyEvidence))
    page.others(in: report, urgencies: [.now])
  } else {
    page.section(report.coverageSection)
    page.others(in: report, urgencies: [.now, .soon])
    page.section(.notable(report.notable))
  }
  for warning in report.input.warnings.prefix(3) { page.line("Note: \(warning)") }
  return page.text
}

/// Builds the text for an agent; everything from a log is escaped and truncated.
struct AgentPage {
  /// Long enough for every sentence that failscope writes.
  private static let maxTextLength = 1_000
  private static let maxLogLineLength = 300
  /// Longer lists are truncated.
  private static let maxRows = 40

  private(set) var text = ""

  mutating func line(_ text: String, indent: Int = 0, limit: Int = maxTextLength) {
    self.text += blanks(indent) + VisibleText(text, limit: limit).text + "\n"
  }

  mutating func heading(_ title: String) {
    text += "\n"
    line(title)
  }

  mutating func section(_ section: Section) {
    guard !section.isEmpty else { return }
    heading(section.note.isEmpty ? section.title : "\(section.title) (\(section.note))")
    for block in section.blocks where !block.isEmpty {
      switch block {
      case .text(let text): line(text)
      case .table(let table): rows([table.titles] + table.rows) { $0.line($1.list(separator: " | ")) }
      case .timeline(let timeline):
        rows(timeline.table.rows) { $0.line($1.filter { !$0.isEmpty }.list(separator: " ")) }
      case .entries(let entries): rows(entries) { $0.entry($1) }
      case .lines(let lines): rows(lines) { $0.line("\($1.place) \($1.text)", limit: Self.maxLogLineLength) }

      }
    }
  }

  private mutating func rows<Row>(_ rows: [Row], _ write: (inout AgentPage, Row) -> Void) {
    for row in rows.prefix(Self.maxRows) { write(&self, row) }
    if rows.count > Self.maxRows { line("and \(rows.count - Self.maxRows) more") }
  }

  private mutating func entry(_ entry: Entry) {
    line("\(entry.lead): \(entry.sentences)" + (entry.places.isEmpty ? "" : " [\(entry.places)]"))
    for caution in entry.cautions { line(caution, indent: 3) }
    // A truncated command could do something else.
    for passage in entry.commands {
      if !passage.lead.isEmpty { line(passage.lead, indent: 3) }
      for command in passage.lines { line(command, indent: 5, limit: .max) }
    }
  }

  mutating func answers(at index: Int, in report: Report) {
    let incident = report.incidents[index]
    let summary = IncidentSummary(at: index, in: report, beforeSteps: !report.steps.isEmpty)
    heading(summary.title)
    line("Began: \(startText(incident.startedAt)) \(zoneName)")
    line("Root cause: \(report.store.label(incident.rootCause.headline))")
    for row in summary.timeline.cells { line(row.filter { !$0.isEmpty }.list(separator: " | ")) }
    for answer in summary.answers { line("\(answer.label) \(answer.text)") }
  }

  /// Findings and steps that belong to no incident.
  mutating func others(in report: Report, urgencies: [Urgency]) {
    let serious = report.findings.filter { $0.severity != .info }
    let title = "Findings outside the incidents"
    section(.findings(Array(serious.prefix(5)), title: title, importance: .answers, store: report.store))
    let steps = report.otherSteps.filter { urgencies.contains($0.urgency) }
    section(.steps(steps, title: "What to do", importance: .answers, store: report.store))
  }
}

extension Incident {
  /// The evidence for the root cause, serious findings and data loss, in time order.
  fileprivate var keyEvidence: [Evidence] {
    let serious = findings.filter { $0.severity != .info }.compactMap(\.evidence.first)
    let key = rootCause.evidence.prefix(3) + impact.lostWrites.evidence.prefix(1) + serious
    let chosen = Set(key.prefix(8))
    return allEvidence.filter(chosen.contains)
  }
}

extension PageEvent {
  /// The event as a line for an agent: `2025-08-10T21:57:43.740Z pg2:57 patroni leader.acquired INFO: promoted …`.
  public var agentLine: String {
    VisibleText("\(at.rfc3339) \(source):\(line) \(component) \(kind) \(text)", limit: 400).text
  }
}
