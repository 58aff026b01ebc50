public import Model

/// The report as a ticket for GitHub or GitLab: a short summary, everything else folded, and sections for people to fill in.
///
/// It stays under 60,000 characters. A note names what is left out. Text from logs is escaped.
public func markdown(_ report: Report) -> String { Ticket<MarkdownText>(report.withStoreName).text }

/// The ticket in Jira's wiki markup, within Jira's limit of 32,767 characters per field.
public func jira(_ report: Report) -> String { Ticket<JiraText>(report.withStoreName).text }

extension Ticket {
  /// More incidents would make a ticket unreadable.
  private static var maxIncidents: Int { 12 }

  fileprivate init(_ report: Report) {
    self.init()
    let isOnly = report.incidents.count == 1
    if !isOnly { head(of: report) }
    if report.incidents.count > Self.maxIncidents {
      add(Markup.emphasised("Below are \(Self.maxIncidents) of them; the JSON report has all."))
    }
    for (number, incident) in report.incidentsByImportance.prefix(Self.maxIncidents) {
      let level = isOnly ? 1 : 2
      summary(of: incident, number: number, level: level, in: report)
      let sections = incident.sections(in: report) + [.evidence(incident.allEvidence)]
      add(sections, level: level + 1, fold: "All phases, evidence and advice")
    }
    let evidence = report.findings.flatMap(\.evidence) + report.notable.map(\.evidence)
    add(report.sections + [.evidence(evidence)], level: 2, fold: "Members, settings and logs")
    if !report.incidents.isEmpty { addPrompts() }
    let name = Markup.prose("\(report.generator.name) \(report.generator.version)")
    add(Markup.emphasised("\(name): \(report.input.linesText). Times are UTC."))
  }

  mutating func head(of report: Report) {
    add(Markup.heading(report.incidents.isEmpty ? "No incident in this log" : "Incidents", level: 1))
    let verdict = Markup.strong(report.verdict.status.rawValue.uppercased())
    add("\(verdict): \(Markup.prose(report.verdict.headline))")
    add(report.overview, level: 2)
  }

  /// Adds the title and the summary.
  mutating func summary(of incident: Incident, number: Int, level: Int, in report: Report) {
    add(Markup.heading(Markup.prose(report.title(at: number - 1), limit: 400), level: level))
    let levels = "\(incident.severity.rawValue), \(incident.status.rawValue)"
    add("\(Markup.strong(levels)), \(Markup.prose(incident.labels)) \(Markup.code(incident.id, limit: 200))")
    let items = Answers.all(to: incident, in: report).map { answer in
      Markup.item("\(Markup.strong(answer.label)) \(Markup.prose(answer.text, limit: 900))")
    }
    add(items, name: "Answers", .answers) { $0.joined(separator: "\n") }
  }

  private mutating func addPrompts() {
    add(Markup.heading("Impact on business", level: 2))
    add(Markup.prompt("Who noticed, and what did it cost?"))
    add(Markup.heading("Follow-ups", level: 2))
    add(Markup.prompt("Who does what until when?"))
    add(Markup.task(""))
  }
}
