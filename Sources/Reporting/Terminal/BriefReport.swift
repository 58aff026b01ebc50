import Diagnosis
import Model

/// The first screen: what happened, the current state, and what to do next.
struct BriefReport {
  /// For one incident; a table of several and the last line come on top of it.
  private static let maxRows = 38
  private static let maxListedIncidents = 20

  let summary: Summary
  let options: TerminalOptions
  private var report: Report { summary.report }

  var page: TerminalPage {
    var page = TerminalPage(options: options)
    if summary.opensWithState {
      let word = summary.word ?? report.verdict.status.rawValue.uppercased()
      page.title(Run(word + "  ", report.verdict.status.style), Run(summary.title), note: when)
    }
    page.append(rows)
    page.blank()
    page.paragraph("All phases, evidence and advice: \(options.rest).", style: .faint)
    if let command = options.restCommand { page.command(command, indent: 2) }
    return page
  }

  /// What stands between the state and the last line.
  var rows: TerminalPage {
    var page = overview
    // Whoever asks for --what-if gets it in addition to the screen.
    page.append(body(of: summary.fitted { body(of: $0, hasWhatIf: false).screenRows <= Self.maxRows }, hasWhatIf: true))
    return page
  }

  /// The day of the incident, or when and how often the title's line was logged.
  private var when: String {
    if let main = summary.main { return main.when }
    guard report.bearing != nil else { return "" }
    let count = report.titleLine?.count ?? 1
    let at = report.titleLine?.evidence.at ?? report.verdictParts.evidence.first?.at ?? report.input.lastAt
    let time = at.flatMap { $0.isDated ? "\(startText($0)) \(zoneName)" : nil }
    return count > 1 ? countText(count, "time") + (time.map { " since " + $0 } ?? "") : time ?? ""
  }

  /// A table of the incidents, if there are several.
  private var overview: TerminalPage {
    var page = TerminalPage(options: options)
    guard let main = summary.main, report.incidents.count > 1, report.chosenIncident == nil else { return page }
    let table = report.shortIncidentTable(latest: Self.maxListedIncidents, and: main.number)
    page.table(table)
    page.paragraph(restText(report.incidents.count - table.rows.count, "earlier incident"), indent: 2, style: .faint)
    if report.incidents.count(where: { $0.impact.writeOutage != nil }) > 1 {
      page.paragraph(report.totalOutageText, indent: 2, style: .faint)
    }
    page.blank()
    page.line(Run("Incident \(main.number)", .strong), Run("  (others: --incident N)", .faint))
    return page
  }

  private func body(of summary: Summary, hasWhatIf: Bool) -> TerminalPage {
    var page = TerminalPage(options: options)
    if let main = summary.main, summary.opensWithState {
      if report.incidents.count == 1 || report.chosenIncident != nil { page.paragraph(main.title, style: main.style) }
      page.story(of: main)
    } else if let main = summary.main {
      page.summary(main)
    } else if report.bearing == nil {
      page.paragraph("\(report.input.periodText) \(report.input.linesText).")
      page.blank()
    }
    for remark in summary.remarks { page.labelled(remark.label, remark.text, style: remark.style, most: 6) }
    steps(of: summary, on: &page)
    if hasWhatIf, let main = summary.main { page.section(main.incident.whatIfSection) }
    if summary.missing != nil || summary.note != nil { page.blank() }
    if let missing = summary.missing {
      page.labelled(missing.answer.label, missing.answer.text, style: .faint, most: 6)
      if let command = missing.command { page.command(command, indent: 5) }
    }
    if let note = summary.note { page.labelled("Note:", note, style: .faint, most: 8) }
    return page
  }

  private func steps(of summary: Summary, on page: inout TerminalPage) {
    guard !summary.steps.isEmpty else { return }
    page.blank()
    page.line(Run(summary.stepsTitle, .strong))
    var explained: Set<String> = []
    for (index, step) in summary.steps.enumerated() {
      var entry = step.entry
      entry.commands.removeAll { $0.hasPrefix("# export ") && !explained.insert($0).inserted }
      (entry.lead, entry.style) = ("  \(index + 1).", .strong)
      page.entry(entry, column: 5, indent: 5)
    }
    page.paragraph(restText(summary.omittedSteps, "more step"), indent: 2, style: .faint)
  }
}

extension Report {
  /// The table in fewer columns, so that a title fits on its row.
  fileprivate func shortIncidentTable(latest count: Int, and number: Int) -> Table {
    let first = max(0, incidents.count - count)
    let indices = number <= first ? [number - 1] + Array(first + 1..<incidents.count) : Array(first..<incidents.count)
    let rows = indices.map { index in
      let incident = incidents[index]
      let title = (incident.shortTitle ?? incident.title) + (incident.status == .resolved ? "" : " (not over)")
      return [
        "\(index + 1)", incident.startedAt.isDated ? input.timeText(incident.startedAt) : "?", incident.outageText,
        title,
      ]
    }
    return Table(titles: ["#", "Began", "No writes", "Incident"], rows: rows, right: [0, 2])
  }
}
