public import Model
import Remediation

/// The report as a ticket for GitHub or GitLab: a short summary, everything else folded, and sections for people to fill in.
///
/// It stays under 60,000 characters. A note names what is left out. Text from logs is escaped.
public func markdown(_ report: Report, isShort: Bool = false) -> String {
  Ticket<MarkdownText>.text(of: report, isShort: isShort)
}

/// The ticket in Jira's wiki markup, within Jira's limit of 32,767 characters per field.
public func jira(_ report: Report, isShort: Bool = false) -> String {
  Ticket<JiraText>.text(of: report, isShort: isShort)
}

/// More incidents would make a ticket unreadable.
let maxTicketIncidents = 12

extension Ticket {
  /// The most important incident comes first, and each of the others is folded whole.
  ///
  /// A comment has only the answers and the advice.
  init(_ report: Report, isComment: Bool = false) {
    self.init()
    let isWanted = { (section: Section) in !isComment || [.answers, .advice].contains(section.importance) }
    let summary = Summary(report)
    head(of: summary)
    let level = report.incidents.count == 1 ? 1 : 2
    var advice: Set<[String]> = []
    for (rank, (number, incident)) in report.incidentsByImportance.prefix(maxTicketIncidents).enumerated() {
      let own = incident.withoutRepeated(&advice).sections(in: report, isMain: rank == 0)
      let sections = (own + [.evidence(incident.allEvidence)]).filter(isWanted)
      if rank == 0 {
        let main = IncidentSummary(at: number - 1, in: report, beforeSteps: !report.steps.isEmpty)
        add(main, in: report, isTitled: summary.titlesIncident)
        add(sections, level: level + 1, fold: isComment ? "More advice" : "All phases, evidence and advice")
        if level > 1 { overview(of: report) }
      } else {
        // Jira cannot show a fold inside another.
        let fold = Markup.fold("Incident \(number), \(incident.status.rawValue)")
        add(fold.begin)
        add(IncidentSummary(at: number - 1, in: report), in: report, isTitled: true)
        for section in sections { add(section, level: level + 1) }
        add(fold.end)
      }
    }
    let evidence = report.findings.flatMap(\.evidence) + report.notable.map(\.evidence)
    add((report.sections + [.evidence(evidence)]).filter(isWanted), level: 2, fold: "Members, settings and logs")
    guard !isComment else { return }
    if !report.incidents.isEmpty { addPrompts() }
    let name = Markup.prose("\(report.generator.name) \(report.generator.version)")
    add(Markup.emphasised("\(name): \(report.input.linesText). Times are \(zoneName)."))
  }

  private mutating func head(of summary: Summary) {
    let cluster = summary.report.cluster.name.map { "\($0.prefix(60)): " } ?? ""
    add(Markup.heading(Markup.prose(cluster + summary.subject), level: 1))
    guard summary.opensWithState else { return }
    let verdict = Markup.strong(summary.word ?? summary.report.verdict.status.rawValue.uppercased())
    add(verdict + (summary.stateBelowSubject.map { ": " + Markup.prose($0) } ?? ""))
  }

  private mutating func overview(of report: Report) {
    // A table of hundreds of incidents must not take the room of the commands.
    add(Section(title: report.overview.title, importance: .causes, blocks: report.overview.blocks), level: 2)
    let isCut = report.incidents.count > maxTicketIncidents
    let cut = isCut ? "This ticket describes \(maxTicketIncidents) of them. " : ""
    add(Markup.emphasised(cut + "Later steps that several incidents have in common are listed once."))
  }

  /// The first screen as a ticket.
  init(_ summary: Summary) {
    self.init()
    let report = summary.report
    head(of: summary)
    if let main = summary.main { add(main, in: report, isTitled: summary.titlesIncident) }
    add(summary.remarks + [summary.unreadFiles?.answer, summary.missing?.answer].compactMap(\.self))
    let steps = summary.steps.enumerated().map { $1.entryForTicket("Step \($0 + 1)") }
    let rest = Block.text(restText(summary.omittedSteps, "more step"))
    add(Section(title: summary.stepsTitle, importance: .answers, blocks: [.entries(steps), rest]), level: 2)
    if report.incidents.count > 1 {
      let table = report.incidentTableWithCauses(most: maxTicketIncidents)
      add(Section(title: report.overview.title, importance: .causes, blocks: [.table(table)]), level: 2)
    }
    add(Markup.emphasised(Markup.prose("Times are \(zoneName)." + (summary.note.map { " " + $0 } ?? ""))))
  }

  fileprivate static func text(of report: Report, isShort: Bool) -> String {
    guard isShort else { return Ticket(report.withStoreName).text }
    return Ticket(Summary(report).squeezed { Ticket($0).text.utf8.count <= Summary.maxBytes }).text
  }

  private mutating func add(_ summary: IncidentSummary, in report: Report, isTitled: Bool) {
    let incident = summary.incident
    if isTitled { add(Markup.heading(Markup.prose(summary.title, limit: 400), level: 2)) }
    let levels = "Severity: \(incident.severity.rawValue). Status: \(incident.status.rawValue)."
    let labels = summary.store.label(incident.labels.capitalised)
    add("\(Markup.strong(levels)) \(Markup.prose(labels)) \(Markup.code(incident.id, limit: 200))")
    if let (rows, markup) = Self.written(.table(summary.timeline.table)) {
      add(rows, name: "Timeline", .answers, as: markup)
    }
    add(summary.answers + [incident.position].compactMap(\.self))
  }

  private mutating func add(_ answers: [Answer]) {
    let items = answers.map { Markup.item("\(Markup.strong($0.label)) \(Markup.prose($0.text, limit: 900))") }
    if !items.isEmpty { add(items, name: "Answers", .answers) { $0.joined(separator: "\n") } }
  }

  private mutating func addPrompts() {
    add(Markup.heading("Impact on business", level: 2))
    add(Markup.prompt("Who noticed, and what did it cost?"))
    add(Markup.heading("Follow-ups", level: 2))
    add(Markup.prompt("Who does what until when?"))
    add(Markup.task(""))
  }
}

extension Summary {
  /// Whether the explained incident needs a heading besides the ticket's.
  fileprivate var titlesIncident: Bool { main?.title != subject }
}

extension Incident {
  /// Where the new primary's history begins, which is what a restore or a rewind asks for.
  fileprivate var position: Answer? {
    guard hasNewLeader else { return nil }
    let timeline = timelineTo.map { "The new timeline is \($0)." }
    let replayed = lastReplayedLSN.map { "\(newPrimary ?? "The new primary") had replayed WAL up to \($0)." }
    let sentences = [timeline, replayed].compactMap(\.self)
    return sentences.isEmpty ? nil : Answer(.position, sentences.joined(separator: " "))
  }

  /// The incident without the later steps that are in `advice`, to which it adds its own steps.
  fileprivate func withoutRepeated(_ advice: inout Set<[String]>) -> Incident {
    var incident = self
    incident.remediation = remediation.filter { step in
      advice.insert([step.summary] + step.cautions + step.commands).inserted
    }
    return incident
  }
}
