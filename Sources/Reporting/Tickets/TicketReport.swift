public import Model

/// The report as a ticket for GitHub or GitLab: a short summary, everything else folded, and sections for people to fill in.
///
/// It stays under 60,000 characters. A note names what is left out. Text from logs is escaped.
public func markdown(_ report: Report) -> String { Ticket<MarkdownText>(report.withStoreName).text }

/// The ticket in Jira's wiki markup, within Jira's limit of 32,767 characters per field.
public func jira(_ report: Report) -> String { Ticket<JiraText>(report.withStoreName).text }

/// More incidents would make a ticket unreadable.
let maxTicketIncidents = 12

extension Ticket {
  /// The most important incident comes first, and each of the others is folded whole.
  ///
  /// A comment has only the answers and the advice.
  init(_ report: Report, isComment: Bool = false) {
    self.init()
    let isWanted = { (section: Section) in !isComment || [.answers, .advice].contains(section.importance) }
    let level = report.incidents.count == 1 ? 1 : 2
    if level > 1 { head(of: report) }
    var advice: Set<[String]> = []
    let urgent = report.incidents.isEmpty ? [] : report.remediation.filter { $0.urgency == .now }
    for (rank, (number, incident)) in report.incidentsByImportance.prefix(maxTicketIncidents).enumerated() {
      let own = incident.withoutRepeated(&advice).sections(in: report, others: rank == 0 ? urgent : [])
      let sections = (own + [.evidence(incident.allEvidence)]).filter(isWanted)
      if rank == 0 {
        summary(of: incident, number: number, level: level, in: report, beforeSteps: !urgent.isEmpty)
        add(sections, level: level + 1, fold: isComment ? "More advice" : "All phases, evidence and advice")
        if level > 1 { overview(of: report) }
      } else {
        // Jira cannot show a fold inside another.
        let fold = Markup.fold("Incident \(number), \(incident.status.rawValue)")
        add(fold.begin)
        summary(of: incident, number: number, level: level, in: report)
        for section in sections { add(section, level: level + 1) }
        add(fold.end)
      }
    }
    let evidence = report.findings.flatMap(\.evidence) + report.notable.map(\.evidence)
    var rest = report
    rest.remediation.removeAll(where: urgent.contains)
    add((rest.sections + [.evidence(evidence)]).filter(isWanted), level: 2, fold: "Members, settings and logs")
    guard !isComment else { return }
    if !report.incidents.isEmpty { addPrompts() }
    let name = Markup.prose("\(report.generator.name) \(report.generator.version)")
    add(Markup.emphasised("\(name): \(report.input.linesText). Times are \(zoneName)."))
  }

  private mutating func head(of report: Report) {
    add(Markup.heading(report.incidents.isEmpty ? "State of the cluster" : "Incidents", level: 1))
    let verdict = Markup.strong(report.verdict.status.rawValue.uppercased())
    add("\(verdict): \(Markup.prose(report.verdict.headline))")
  }

  private mutating func overview(of report: Report) {
    // A table of hundreds of incidents must not take the room of the commands.
    add(Section(title: report.overview.title, importance: .causes, blocks: report.overview.blocks), level: 2)
    let isCut = report.incidents.count > maxTicketIncidents
    let cut = isCut ? "This ticket describes \(maxTicketIncidents) of them; the JSON report has all. " : ""
    add(Markup.emphasised(cut + "Later steps that several incidents have in common are listed once."))
  }

  /// Adds the title and the summary.
  private mutating func summary(
    of incident: Incident,
    number: Int,
    level: Int,
    in report: Report,
    beforeSteps: Bool = false
  ) {
    add(Markup.heading(Markup.prose(report.title(at: number - 1), limit: 400), level: level))
    let levels = "\(incident.severity.rawValue), \(incident.status.rawValue)"
    let labels = report.store.label(incident.labels)
    add("\(Markup.strong(levels)), \(Markup.prose(labels)) \(Markup.code(incident.id, limit: 200))")
    let items = Answers.all(to: incident, in: report, beforeSteps: beforeSteps && incident.status == .resolved).map {
      answer in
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

extension Incident {
  /// The incident without the later steps that are in `advice`, to which it adds its own steps.
  fileprivate func withoutRepeated(_ advice: inout Set<[String]>) -> Incident {
    let next = nextSteps
    var incident = self
    incident.remediation = remediation.filter { step in
      advice.insert([step.summary] + step.cautions + step.commands).inserted || next.contains(step)
    }
    return incident
  }
}
