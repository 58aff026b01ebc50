import Model

/// A standard 24-line terminal, minus the shell prompt.
private let screenLines = 23
/// The first step, and all steps while writes fail, may take a second screen, but not a third.
private let maxLines = 40

extension TerminalPage {
  /// The one-screen report: what happened, the current state, and what to do next.
  mutating func brief(_ report: Report) {
    let printed: [Finding]
    if let index = report.mainIncidentIndex {
      let incident = report.incidents[index]
      if report.incidents.count > 1 {
        verdict(report.verdict)
        latest(report, with: index)
        blank()
      }
      summary(of: incident, titled: report.title(at: index), in: report)
      let steps = incident.nextSteps + report.remediation.filter { $0.urgency == .now }
      printed = others(in: report, besides: steps + incident.remediation.prefix(incident.nextSteps.isEmpty ? 1 : 0))
      for line in report.notable.filter({ $0.isGrave(besides: report.incidents) }).prefix(2) {
        let text = (line.member.map { "\($0): " } ?? "") + line.meaning
        labelled("Also:", report.input.timeText(line.evidence.at) + text, style: line.severity.style, most: 2)
      }
      next(steps, isOngoing: incident.status == .ongoing)
      section(incident.whatIfSection)
    } else {
      printed = summaryWithoutIncident(report)
      next(report.remediation.filter { $0.urgency != .later }, isOngoing: false)
    }
    blank()
    note(report.input.warnings.filter { warning in !printed.contains { $0.isRepeated(by: warning) } })
    paragraph("All phases, evidence and advice: \(options.rest). Times are UTC.", style: .faint)
  }

  // MARK: - Incidents

  /// The latest incidents in a table, the newest last, and the one that is described below.
  private mutating func latest(_ report: Report, with main: Int) {
    let all = report.incidentTable
    let isEarlier = main < all.rows.count - 8
    let rows = (isEarlier ? [all.rows[main]] : []) + all.rows.suffix(isEarlier ? 7 : 8)
    blank()
    table(Table(titles: all.titles, rows: rows, right: all.right))
    paragraph(restText(all.rows.count - 8, "earlier incident"), indent: 2, style: .faint)
  }

  /// Prints the title and the summary.
  mutating func summary(of incident: Incident, titled title: String, in report: Report) {
    let at = incident.startedAt.isDated ? "\(startText(incident.startedAt)) UTC" : ""
    let space = width - visible(title).width
    if space >= at.count + 2 {
      line(Run(title, .strong), Run(cell(at, space, right: true), .faint))
    } else {
      paragraph(title, style: .strong, most: 3)
      paragraph(at, style: .faint)
    }
    blank()
    for answer in Answers.all(to: incident, in: report) {
      labelled(answer.label, answer.text, style: answer.style, most: options.isBrief ? 5 : 20)
    }
  }

  /// Prints and returns findings outside the incidents, unless a step covers the same finding and member.
  private mutating func others(in report: Report, besides steps: [Remedy] = []) -> [Finding] {
    let serious = report.findings.filter { finding in
      finding.severity != .info
        && !steps.contains { step in
          // Compares whole words, so that pg1 does not match pg10.
          step.answers.contains(finding.code)
            && step.summary.split(whereSeparator: " .,:'()".contains).contains { $0 == finding.member ?? "" }
        }
    }
    for finding in serious.prefix(2) {
      let time = finding.concernsWholeLog ? "" : report.input.timeText(finding.evidence.first?.at)
      labelled("Also:", time + finding.summary, style: finding.severity.style, most: 2)
    }
    return Array(serious.prefix(2))
  }

  private mutating func next(_ steps: [Remedy], isOngoing: Bool) {
    guard !steps.isEmpty else { return }
    blank()
    line(Run(isOngoing || steps.contains { $0.urgency == .now } ? "Next" : "Soon", .strong))
    for (index, step) in steps.enumerated() {
      // The first screen has no room for checks and notes.
      let lead = "  \(index + 1)."
      let entry = Entry(
        lead: lead,
        style: .strong,
        text: step.summary,
        cautions: step.cautions,
        commands: step.commands
      )
      var page = TerminalPage(options: options, isFirst: false)
      page.entry(entry, column: 5, indent: 5)
      let room = (index == 0 || isOngoing ? maxLines : screenLines) - 2 - screenRows
      guard index == 0 || page.screenRows <= room else {
        return paragraph(restText(steps.count - index, "more step"), indent: 2, style: .faint)
      }
      append(page)
    }
  }

  /// Prints the first input warning in the remaining screen space.
  private mutating func note(_ warnings: [String]) {
    guard let first = warnings.first else { return }
    let others = warnings.count > 1 ? "1 of \(warnings.count): " : ""
    labelled("Note:", others + first, style: .faint, most: max(1, screenLines - 1 - screenRows))
  }

  // MARK: - No incident

  /// Returns the findings that it has printed.
  private mutating func summaryWithoutIncident(_ report: Report) -> [Finding] {
    verdict(report.verdict)
    blank()
    paragraph("\(report.input.periodText) \(report.input.linesText).")
    let incomplete = report.coverage.filter(\.isIncomplete)
    if !incomplete.isEmpty {
      let names =
        incomplete.prefix(4).map { "\($0.name) (\($0.incompleteText))" } + (incomplete.count > 4 ? ["others"] : [])
      labelled("Incomplete:", names.list(), most: 3)
    }
    if report.verdict.status == .unknown, let change = incomplete.compactMap(\.wouldChange).first {
      labelled("To find out:", change, most: 4)
    }
    let printed = others(in: report)
    section(.notable(report.notable.prefix(3)))
    paragraph(restText(report.notable.count - 3, "more line"), indent: 2, style: .faint)
    return printed
  }
}

extension Finding {
  /// Whether a warning about the input says the same; both begin `The clock of pg1 is`.
  fileprivate func isRepeated(by warning: String) -> Bool {
    code == .clockSkew && warning.split(separator: " ").starts(with: summary.split(separator: " ").prefix(5))
  }

  /// Whether it is about the log itself, not about something that happened at a time.
  fileprivate var concernsWholeLog: Bool { [.clockSkew, .missingSource, .truncatedLog].contains(code) }
}

extension Input {
  /// When something happened, for the beginning of a sentence; with the date if the log covers several days.
  fileprivate func timeText(_ at: Instant?) -> String {
    guard let at, at.isDated else { return "" }
    let isOneDay = firstAt.map(dateText) == lastAt.map(dateText)
    return "At \(isOneDay ? coarseClockText(at) : startText(at)): "
  }
}
