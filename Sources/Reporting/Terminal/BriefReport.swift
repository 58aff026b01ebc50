import Model

/// The most rows of a short report, also on a tall terminal and with a table of incidents.
private let maxRows = 40

/// What the short report gives up to fit the screen; each case includes those before it.
private enum Saving: Comparable, CaseIterable {
  case nothing
  case emptyLines
  /// The note's text after its first clause.
  case restOfNote
  /// Why the outage took so long, or all but two of the other lines worth checking.
  case background
  /// The summaries of later steps, and all but one of the other lines.
  case laterSteps
}

/// The one-screen report: what happened, the current state, and what to do next.
///
/// A terminal shows the last rows of a longer text, so the report is shortened until its title stays visible.
struct BriefReport {
  private let report: Report
  private let options: TerminalOptions
  /// The incident that is described.
  private let main: Int?
  private let steps: [Remedy]
  private let graveLines: [Notable]

  init(_ report: Report, options: TerminalOptions) {
    self.report = report
    self.options = options
    main = report.mainIncidentIndex
    guard let incident = main.map({ report.incidents[$0] }) else {
      (steps, graveLines) = (report.remediation.filter { $0.urgency != .later }, [])
      return
    }
    let next = incident.nextSteps + report.remediation.filter { $0.urgency == .now }
    let needsLogs = incident.rootCause.code == .unknown && !incident.nextSteps.isEmpty
    let logs = (incident.remediation + report.remediation).first { needsLogs && $0.code == .collectMoreLogs }
    steps = (next + [logs].compactMap(\.self)).distinct
    graveLines = Array(report.notable.filter { $0.isGrave(besides: report.incidents) }.prefix(2))
  }

  var page: TerminalPage {
    let (saving, whole) = layout
    let body = body(saving: saving, wholeSteps: whole, hasWhatIf: true)
    guard let main, report.incidents.count > 1 else { return body }
    var page = overview(with: main, rows: maxRows - body.screenRows)
    page.append(body)
    return page
  }

  /// The layout that fits with the commands of most steps, or else the shortest.
  private var layout: (saving: Saving, wholeSteps: Int) {
    // The shell's prompt takes a row.
    let rows = min(options.height, maxRows) - 1
    for whole in (0...min(steps.count, 8)).reversed() {
      // Only the commands of an urgent first step are worth more than facts.
      let isWorthFacts = whole == 0 || whole == 1 && steps[0].urgency == .now
      for saving in Saving.allCases where isWorthFacts || saving < .background {
        // Whoever asks for --what-if gets it in addition to the screen.
        if body(saving: saving, wholeSteps: whole, hasWhatIf: false).screenRows <= rows { return (saving, whole) }
      }
    }
    return (.laterSteps, 0)
  }

  /// Everything but the table of incidents; the first `wholeSteps` steps have their commands.
  private func body(saving: Saving, wholeSteps: Int, hasWhatIf: Bool) -> TerminalPage {
    var page = TerminalPage(options: options)
    page.hasBlanks = saving < .emptyLines
    let listed = steps.prefix(max(1, wholeSteps + (saving < .laterSteps ? 2 : 0)))
    let findings: [Finding]
    if let main {
      let incident = report.incidents[main]
      let hasSteps = incident.status == .resolved && !steps.isEmpty
      let answers = Answers.all(to: incident, in: report, beforeSteps: hasSteps).filter {
        saving < .background || !$0.isBackground
      }
      page.summary(answers, of: incident, titled: report.title(at: main))
      findings = others(besides: Array(listed) + incident.remediation.prefix(incident.nextSteps.isEmpty ? 1 : 0))
      also(findings.map { $0.withoutEnding(saidIn: answers) }, on: &page)
      next(listed, whole: wholeSteps, isOngoing: incident.status == .ongoing, on: &page)
      if hasWhatIf { page.section(incident.whatIfSection) }
    } else {
      // "Incomplete" names the missing logs.
      findings = others(besides: []).filter { $0.code != .missingSource }
      summaryWithoutIncident(on: &page)
      also(findings, on: &page)
      let lines = saving < .background ? 3 : saving < .laterSteps ? 2 : 1
      page.section(.notable(report.notable.prefix(lines)))
      page.paragraph(restText(report.notable.count - lines, "more line"), indent: 2, style: .faint)
      next(listed, whole: wholeSteps, isOngoing: false, on: &page)
    }
    page.blank()
    let warnings = report.input.warnings.filter { warning in !findings.contains { $0.isRepeated(by: warning) } }
    if let first = warnings.first {
      let more = warnings.count > 1 ? " (\(restText(warnings.count - 1, "more note")))" : ""
      page.labelled("Note:", (saving < .restOfNote ? first : first.firstClause) + more, style: .faint, most: 8)
    }
    page.paragraph("All phases, evidence and advice: \(options.rest). Times are \(zoneName).", style: .faint)
    if let command = options.restCommand { page.command(command, indent: 2) }
    return page
  }

  // MARK: - What happened

  /// The verdict, and a table of the incident that is described below and of as many of the latest as fit.
  private func overview(with main: Int, rows: Int) -> TerminalPage {
    let all = report.incidentTable
    var verdict = report.verdict
    // The answers below have the headline's words unless the incident is over.
    if !report.incidents[main].isOver(in: report) { verdict.headline = "The log shows \(all.rows.count) incidents." }
    func page(listing count: Int) -> TerminalPage {
      let isEarlier = main < all.rows.count - count
      let listed = (isEarlier ? [all.rows[main]] : []) + all.rows.suffix(isEarlier ? count - 1 : count)
      var page = TerminalPage(options: options)
      page.verdict(verdict)
      page.blank()
      page.table(Table(titles: all.titles, rows: listed, right: all.right))
      page.paragraph(restText(all.rows.count - count, "earlier incident"), indent: 2, style: .faint)
      page.blank()
      return page
    }
    return page(listing: (3...8).last { page(listing: $0).screenRows <= rows } ?? 2)
  }

  private func summaryWithoutIncident(on page: inout TerminalPage) {
    page.verdict(report.verdict)
    page.blank()
    page.paragraph("\(report.input.periodText) \(report.input.linesText).")
    let incomplete = report.coverage.filter(\.isIncomplete)
    if !incomplete.isEmpty {
      let names =
        incomplete.prefix(4).map { "\($0.name) (\($0.incompleteText))" } + (incomplete.count > 4 ? ["others"] : [])
      page.labelled("Incomplete:", names.list(), most: 3)
    }
    if report.verdict.status == .unknown, let change = incomplete.compactMap(\.wouldChange).first {
      page.labelled("To find out:", change, most: 4)
    }
  }

  /// The first findings outside the incidents, unless a step covers the same finding and member.
  private func others(besides steps: [Remedy]) -> [Finding] {
    let serious = report.findings.filter { finding in
      finding.severity != .info
        && !steps.contains { step in
          // Compares whole words, so that pg1 does not match pg10.
          step.answers.contains(finding.code)
            && step.summary.split(whereSeparator: " .,:'()".contains).contains { $0 == finding.member ?? "" }
        }
    }
    let missing = serious.filter { $0.code == .missingSource }
    guard missing.count > 1, var all = missing.first else { return Array(serious.prefix(2)) }
    all.summary = "Other logs mention \(listText(missing.compactMap(\.member))), but their own logs are missing."
    return Array((serious.filter { $0.code != .missingSource } + [all]).prefix(2))
  }

  /// Prints the findings, and the critical lines outside the incidents.
  private func also(_ findings: [Finding], on page: inout TerminalPage) {
    for finding in findings {
      let time = finding.concernsWholeLog ? "" : report.input.timeText(finding.evidence.first?.at)
      let hasTime = finding.evidence.first?.at.map { finding.summary.contains(coarseClockText($0)) } ?? false
      page.labelled("Also:", (hasTime ? "" : time) + finding.summary, style: finding.severity.style, most: 2)
    }
    for line in graveLines {
      let text = (line.member.map { "\($0): " } ?? "") + line.meaning
      page.labelled("Also:", report.input.timeText(line.evidence.at) + text, style: line.severity.style, most: 2)
    }
  }

  // MARK: - What to do

  /// Prints the first `whole` steps with their commands, so that no command is seen before those of earlier steps.
  private func next(_ listed: ArraySlice<Remedy>, whole: Int, isOngoing: Bool, on page: inout TerminalPage) {
    guard !steps.isEmpty else { return }
    page.blank()
    page.line(Run(isOngoing || steps.contains { $0.urgency == .now } ? "Next" : "Soon", .strong))
    var explained: Set<String> = []
    for (index, step) in listed.enumerated() {
      // The first screen has no room for checks and notes.
      var entry = Entry(lead: "  \(index + 1).", style: .strong, text: step.summary)
      if index < whole {
        entry.cautions = step.cautions
        entry.commands = step.commands.filter { !$0.explainsPlaceholder || explained.insert($0).inserted }
      } else if !step.cautions.isEmpty || !step.commands.isEmpty {
        entry.text += step.cautions.isEmpty ? " The commands are in --full." : " Read the cautions in --full first."
      }
      page.entry(entry, column: 5, indent: 5)
    }
    page.paragraph(restText(steps.count - listed.count, "more step"), indent: 2, style: .faint)
  }
}

extension String {
  /// Whether it is a comment such as `# CLUSTER: …`.
  fileprivate var explainsPlaceholder: Bool {
    hasPrefix("# ") && dropFirst(2).drop { $0.isUppercase || $0.isNumber || $0 == "_" }.hasPrefix(": ")
  }

  /// The text before its first semicolon, as a sentence.
  fileprivate var firstClause: String { firstRange(of: "; ").map { String(self[..<$0.lowerBound]) + "." } ?? self }
}

extension Finding {
  /// Whether a warning about the input says the same; both begin `The clock of pg1 is`.
  fileprivate func isRepeated(by warning: String) -> Bool {
    code == .clockSkew && warning.split(separator: " ").starts(with: summary.split(separator: " ").prefix(5))
  }

  /// The finding with only its first sentence, if an answer above it has the rest.
  fileprivate func withoutEnding(saidIn answers: [Answer]) -> Finding {
    guard let stop = summary.firstRange(of: ". "),
      answers.contains(where: { $0.text.contains(summary[stop.upperBound...]) })
    else { return self }
    var short = self
    short.summary = summary[..<stop.lowerBound] + "."
    return short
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
