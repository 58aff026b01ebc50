import Diagnosis
import Model
import Remediation

/// The first screen: what happened, the current state, and what to do next.
struct BriefReport {
  private enum Part {
    case overview, moments, answers, remarks, firstStep, firstSentence, steps, whatIf, missing
  }

  /// For one incident; a table of several and the last line come on top of it.
  private static let maxRows = 38
  private static let maxListedIncidents = 20

  let summary: Summary
  let options: TerminalOptions
  /// Whether a live screen shows these rows without scrolling; the steps move up if that brings the first into view.
  var fits: (([String]) -> Bool)?
  private var report: Report { summary.report }

  var page: TerminalPage {
    var page = TerminalPage(options: options)
    if summary.opensWithState {
      let word = summary.word ?? report.verdict.status.rawValue.uppercased()
      page.title(Run(word + "  ", report.verdict.status.style), Run(summary.title), note: when)
    }
    if let now = summary.now {
      page.blank()
      page.labelled(now.label, now.text, style: now.style, most: 12)
      page.blank()
    }
    page.append(rows)
    page.blank()
    let places = options.checkArguments.isEmpty && report.isOfCompose ? ["--compose"] : options.checkArguments
    if report.isUnaskedAllClear, !places.isEmpty {
      page.paragraph(
        "A log shows no dead proxy or frozen replay; \(CommandBlock.checking(places)) asks.",
        style: .faint
      )
    }
    page.paragraph("All phases, evidence and advice: \(options.rest).", style: .faint)
    if let command = options.restCommand { page.command(command, indent: 2) }
    return page
  }

  /// What stands between the state and the last line.
  var rows: TerminalPage {
    let order = order
    // The table, and what --what-if asks for, come in addition to the screen.
    let counted = order.filter { $0 != .overview && $0 != .whatIf }
    return page(of: summary.fitted { page(of: $0, counted).screenRows <= Self.maxRows }, order)
  }

  private var order: [Part] {
    if report.isPastBesideTrouble { return [.remarks, .steps, .overview, .moments, .answers, .whatIf, .missing] }
    let story: [Part] = [.overview, .moments, .answers, .remarks]
    guard let fits, summary.main != nil, summary.steps.first?.isUrgent == true,
      [Part.firstStep, .firstSentence].contains(where: {
        !fits(page(of: summary, story + [$0]).lines) && fits(page(of: summary, [.overview, .moments, $0]).lines)
      })
    else { return story + [.steps, .whatIf, .missing] }
    return [.overview, .moments, .steps, .answers, .remarks, .whatIf, .missing]
  }

  /// The day of the incident, or when and how often the title's line was logged.
  private var when: String {
    if let main = summary.main { return main.when }
    guard report.bearing != nil else { return "" }
    let count = report.titleLine?.count ?? 1
    let at = report.titleLine?.evidence.at ?? report.verdictParts.evidence.first?.at ?? report.input.lastAt
    // A reservation has its own time, and the row of its line the count.
    if report.isTitledByReservation { return at.flatMap { $0.hasDay ? "\(dateText($0)) \(zoneName)" : nil } ?? "" }
    let time = at.flatMap { $0.isDated ? "\(startText($0)) \(zoneName)" : nil }
    return count > 1 ? countText(count, "time") + (time.map { " since " + $0 } ?? "") : time ?? ""
  }

  /// A table of the incidents, if there are several.
  private var overview: TerminalPage {
    var page = TerminalPage(options: options)
    guard let main = summary.main, report.incidents.count > 1, report.chosenIncident == nil else { return page }
    let table = report.shortIncidentTable(most: Self.maxListedIncidents)
    page.table(table)
    page.paragraph(restText(report.incidents.count - table.rows.count, "earlier incident"), indent: 2, style: .faint)
    if report.incidents.count(where: { $0.impact.writeOutage != nil }) > 1 {
      page.paragraph(report.totalOutageText, indent: 2, style: .faint)
    }
    page.blank()
    page.line(Run("Incident \(main.number)", .strong), Run("  (others: --incident N)", .faint))
    return page
  }

  private func page(of summary: Summary, _ parts: [Part]) -> TerminalPage {
    var page = TerminalPage(options: options)
    for part in parts {
      switch part {
      case .overview:
        page.blank()
        page.append(overview)
      case .moments: moments(on: &page)
      case .answers: if let main = summary.main { page.answers(of: main) }
      case .remarks:
        for remark in summary.remarks where remark.topic != .witness {
          page.labelled(remark.label, remark.text, style: remark.style, most: 6)
        }
      case .firstStep: steps(summary.steps.prefix(1), on: &page)
      case .firstSentence:
        steps(summary.steps.prefix(1).map { Summary.Step(remedy: $0.remedy, isWhole: false) }[...], on: &page)
      case .steps:
        steps(summary.steps[...], on: &page)
        page.paragraph(restText(summary.omittedSteps, "more step"), indent: 2, style: .faint)
      case .whatIf: if let main = summary.main { page.section(main.incident.whatIfSection) }
      case .missing: missing(on: &page)
      }
    }
    return page
  }

  /// The incident's title and timeline, or the period of a log without one.
  private func moments(on page: inout TerminalPage) {
    if let main = summary.main {
      if !summary.opensWithState {
        page.title(Run(""), Run(main.title, main.style), note: main.when)
      } else if report.incidents.count == 1 || report.chosenIncident != nil {
        page.paragraph(main.title, style: main.style)
      }
      page.moments(of: main)
    } else if report.bearing == nil {
      page.paragraph("\(report.input.periodText) \(report.input.linesText).")
      page.blank()
    }
  }

  private func missing(on page: inout TerminalPage) {
    let witness = summary.remarks.first { $0.topic == .witness }
    if summary.missing != nil || summary.note != nil || witness != nil { page.blank() }
    if let witness { page.labelled(witness.label, witness.text, style: witness.style, most: 6) }
    if let missing = summary.missing {
      page.labelled(missing.answer.label, missing.answer.text, style: .faint, most: 6)
      if let command = missing.command { page.command(command, indent: 5) }
    }
    if let note = summary.note { page.labelled("Note:", note, style: .faint, most: 8) }
  }

  private func steps(_ steps: ArraySlice<Summary.Step>, on page: inout TerminalPage) {
    guard !steps.isEmpty else { return }
    page.blank()
    page.line(Run(summary.stepsTitle, .strong))
    var explained: Set<String> = []
    for (index, step) in steps.enumerated() {
      var entry = step.entry
      entry.commands.removeAll { CommandBlock.isHint($0) && !explained.insert($0).inserted }
      (entry.lead, entry.style) = ("  \(index + 1).", .strong)
      page.entry(entry, column: 5, indent: 5)
    }
  }
}

extension Report {
  /// Whether all seems well with a cluster under Patroni, by its logs alone.
  fileprivate var isUnaskedAllClear: Bool {
    [.healthy, .recovered].contains(verdict.status) && verdict.asked == nil
      && input.sources.contains { $0.components.contains("patroni") }
  }

  fileprivate var isOfCompose: Bool {
    input.sources.contains { $0.framing.hasPrefix(Framing.compose.rawValue) && $0.components.contains("patroni") }
  }

  /// The table in fewer columns, so that a title fits on its row.
  fileprivate func shortIncidentTable(most count: Int) -> Table {
    let rows = rankedIndices.prefix(count).sorted().map { index in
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
