import Diagnosis
import Model
import Remediation

/// An incident in the full report, whose sections replace the first screen's moments and waits.
private struct Chapter {
  let index: Int
  let title: String
  let answers: [Answer]
  var sections: [Section]

  init(at index: Int, in report: Report, isMain: Bool) {
    let incident = report.incidents[index]
    let summary = IncidentSummary(at: index, in: report, beforeSteps: isMain && !report.steps.isEmpty)
    self.index = index
    title = report.incidents.count > 1 ? incident.title : summary.title
    answers = summary.answers.filter { $0.topic != .waits && $0.topic != .soon }
    let rows = incident.timeline.filter(Set(summary.timeline.entries).contains)
    var short = Section.timeline(rows, title: "Timeline", store: report.store)
    if rows.count < incident.timeline.count {
      short.blocks.append(.text("failscope timeline --full has all events, and a chart."))
    }
    sections = incident.sections(in: report, isMain: isMain).map { $0.isTimeline ? short : $0.withFewerQuotes }
  }
}

extension Section {
  /// A finding quotes its first line and cites the others; a phase beside the waits only cites, as the timeline has it.
  fileprivate var withFewerQuotes: Section {
    var section = self
    section.blocks = blocks.map { block in
      guard case .entries(let entries) = block else { return block }
      return .entries(
        entries.map { entry in
          var entry = entry
          guard let count = entry.quotesInTerminal else { return entry }
          entry.unquoted = Array(entry.evidence.dropFirst(count).prefix(Entry.mostLines))
          entry.evidence = Array(entry.evidence.prefix(count))
          return entry
        }
      )
    }
    return section
  }
}

extension TerminalPage {
  /// Incidents are formatted in batches of this size, so that the text is not held in memory twice.
  private static let batchSize = 64

  /// The incidents, and the sections that belong to none.
  mutating func details(of report: Report) {
    let main = report.mainIncidentIndex
    let indices = report.chosenIncident.map { $0..<$0 + 1 } ?? report.incidents.indices
    var repeats = Repeats()
    let titled = report.verdictParts.evidence
    var top = Repeats.Head(
      texts: Set(report.findings.filter { !titled.isEmpty && $0.evidence == titled }.map(\.summary))
    )
    for first in stride(from: indices.lowerBound, to: indices.upperBound, by: Self.batchSize) {
      let count = min(indices.upperBound - first, Self.batchSize)
      let whole = parallelMap(count: count, threads: options.threads) {
        Chapter(at: first + $0, in: report, isMain: first + $0 == main)
      }
      let chapters = whole.map { chapter in
        var short = chapter
        var head = Repeats.Head()
        head.add(chapter.answers, of: report.incidents[chapter.index])
        if chapter.index == main || chapter.index == indices.last {
          top.add(chapter.answers, of: report.incidents[chapter.index])
        }
        short.sections = repeats.removed(from: chapter.sections, below: head, place: "incident \(chapter.index + 1)")
        return short
      }
      let pages = parallelMap(count: count, threads: options.threads) { [options] in
        var page = TerminalPage(options: options, isFirst: false)
        page.chapter(chapters[$0], of: report)
        return page
      }
      for page in pages { append(page) }
    }
    let others = report.sections.filter { !$0.isTimeline || report.incidents.isEmpty }
    for section in repeats.removed(from: others, below: top, place: "this list") { self.section(section) }
  }

  private mutating func chapter(_ chapter: Chapter, of report: Report) {
    let incident = report.incidents[chapter.index]
    blank()
    line(
      Run(report.incidents.count > 1 ? "INCIDENT \(chapter.index + 1)" : "INCIDENT", .strong),
      Run("  \(report.store.words(of: incident.kind.rawValue)), "),
      Run("\(incident.severity.rawValue), \(incident.status.rawValue)", incident.severity.style),
      Run("  \(incident.id)", .faint)
    )
    rule(double: true)
    paragraph(chapter.title, style: incident.impact.isDataHarmed ? .critical : .strong, most: 3)
    blank()
    if incident.startedAt.isDated { labelled("Began:", "\(startText(incident.startedAt)) \(zoneName)") }
    for answer in chapter.answers { labelled(answer.label, answer.text, style: answer.style, most: 20) }
    for section in chapter.sections { self.section(section) }
  }
}
