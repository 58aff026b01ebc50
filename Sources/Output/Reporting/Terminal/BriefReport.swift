import Diagnosis
import Model
import Remediation

/// The first screen: what happened, the current state, and what to do next.
struct BriefReport {
  private enum Part {
    case overview, moments, answers, remarks, firstStep, firstSentence, steps, whatIf, missing
  }

  /// What a screen gives up until it fits, in this order; `--full` has all of it.
  private enum Cut: Comparable, CaseIterable {
    case nothing, quotes, pastIncidents, asides, reasons, details, waits, openIncidents, splits, footer
  }

  private static let mostRows = 32
  /// The table has so many of the newest incidents, besides those that are open or have harmed data.
  private static let newestIncidents = 3
  private static let maxListedIncidents = 12

  private let summary: Summary
  private var options: TerminalOptions
  /// Whether a live screen shows these rows without scrolling; the steps move up if that brings the first into view.
  private var fits: (([String]) -> Bool)?
  private var cut = Cut.nothing
  private var report: Report { summary.report }

  init(summary: Summary, options: TerminalOptions, fits: (([String]) -> Bool)? = nil) {
    (self.summary, self.options) = (summary, options)
    // A narrow terminal shows the same as one of 80 columns, and --what-if comes in addition.
    var trial = self
    trial.options.width = max(80, options.width)
    let room = Self.mostRows + trial.page(of: [.whatIf]).lines.count
    for cut in Cut.allCases {
      trial.cut = cut
      if trial.page.lines.count <= room { break }
    }
    (cut, self.fits) = (trial.cut, fits)
  }

  /// The timeline, the cause, the steps and whatever warns of lost data always stay.
  private func shows(_ answer: Answer) -> Bool {
    let isBroken = [.degraded, .outage].contains(report.verdict.status)
    return switch answer.topic {
    case .line, .detail: cut < .quotes || summary.main?.moments.isEmpty != false
    case .also, .missing, .soon: cut < .asides || answer.style == .critical || !isBroken
    case .waits, .lossReason: cut < .waits
    case .cause, .clients, .now, .loss, .advice, .known, .trouble, .position, .leftOut: true
    }
  }

  var page: TerminalPage {
    var page = TerminalPage(options: options)
    if summary.opensWithState {
      page.title(state, Run(summary.title), note: when)
      unreadFiles(on: &page)
    }
    if let now = summary.now {
      page.blank()
      page.labelled(now.label, now.text, style: now.style, most: 12)
      page.blank()
    }
    page.append(rows)
    // A last line that leads to a command always stays.
    if cut == .footer, check == nil, options.restCommand == nil { return page }
    if cut < .footer { page.blank() }
    page.paragraph(footer, style: .faint)
    if let command = options.restCommand { page.command(command, indent: 2) }
    return page
  }

  /// The commands that show more; the timeline is left out if the line would be longer than 80 columns.
  private var footer: String {
    let purpose: String = summary.steps.allSatisfy(\.brief.hints.isEmpty) ? "Now" : "To fill in the values"
    let evidence: String = "Evidence: \(options.rest)."
    let query: String = check.map { " \(purpose): \($0)." } ?? ""
    let whole: String = "\(evidence) Timeline: failscope timeline.\(query)"
    // After `tail`, the last line leads to a command of its own.
    return options.restCommand == nil && whole.count <= 80 ? whole : evidence + query
  }

  private var state: Run {
    Run((summary.word ?? report.verdict.status.rawValue.uppercased()) + "  ", report.verdict.status.style)
  }

  /// What stands between the state and the last line.
  var rows: TerminalPage { page(of: order) }

  /// Nil if the cluster cannot be asked or has just been, or if a step has that command.
  private var check: String? {
    let places = options.checkArguments.isEmpty && report.isOfCompose ? ["--compose"] : options.checkArguments
    let isInStep = summary.steps.contains { $0.brief.command.contains { $0.hasPrefix(CommandBlock.check) } }
    guard !places.isEmpty, !isInStep, report.verdict.asked == nil, report.isOfPatroni else { return nil }
    return CommandBlock.checking(places)
  }

  private var order: [Part] {
    if report.isPastBesideTrouble { return [.remarks, .steps, .overview, .moments, .answers, .whatIf, .missing] }
    let story: [Part] = [.overview, .moments, .answers, .remarks]
    guard let fits, summary.main != nil, summary.steps.first?.isUrgent == true,
      [Part.firstStep, .firstSentence].contains(where: {
        !fits(page(of: story + [$0]).lines) && fits(page(of: [.overview, .moments, $0]).lines)
      })
    else { return story + [.steps, .whatIf, .missing] }
    return [.overview, .moments, .steps, .answers, .remarks, .whatIf, .missing]
  }

  /// The day of the incident, or when and how often the title's line was logged.
  private var when: String {
    if let open = report.currentIncident, open.status != .resolved, open.id != summary.main?.incident.id {
      return open.startedAt.hasDay ? "\(dateText(open.startedAt)) \(zoneName)" : ""
    }
    if let main = summary.main { return main.when }
    guard report.bearing != nil else { return "" }
    let count = report.titleLine?.count ?? 1
    let at = report.titleLine?.evidence.at ?? report.verdictParts.evidence.first?.at ?? report.input.lastAt
    // A reservation has its own time, and the row of its line the count.
    if report.isTitledByReservation { return at.flatMap { $0.hasDay ? "\(dateText($0)) \(zoneName)" : nil } ?? "" }
    let time = at.flatMap { $0.isDated ? "\(startText($0)) \(zoneName)" : nil }
    return count > 1 ? countText(count, "time") + (time.map { " since " + $0 } ?? "") : time ?? ""
  }

  /// Below present trouble, an incident that is over must not be read as its story.
  private func title(of main: IncidentSummary) -> String {
    // The rest of a whole title is the outage's length, which the rows show, too.
    let words = cut < .details ? main.incident.title : main.incident.shortTitle ?? main.incident.title
    if report.isPastBesideTrouble { return "Incident \(main.number) (resolved): \(words)" }
    return main.title.replacing(main.incident.title, with: words)

  }

  private var hasOverview: Bool { report.incidents.count > 1 && report.chosenIncident == nil }

  /// Of several incidents: a table of the others, and the title of the one that is explained.
  private var overview: TerminalPage {
    var page = TerminalPage(options: options)
    guard let main = summary.main, hasOverview else { return page }
    let newest = cut < .pastIncidents ? Self.newestIncidents : 0
    let table = report.shortIncidentTable(
      newest: newest,
      listsOpen: cut < .openIncidents,
      most: Self.maxListedIncidents
    )
    let omitted = report.incidents.count - 1 - table.rows.count
    if !table.rows.isEmpty { page.table(table) }
    // At the last cut, only the numbers of the incidents show that some are left out.
    if omitted > 0, cut < .openIncidents {
      page.paragraph(
        "--full has \(countText(omitted, "more incident")).",
        indent: table.rows.isEmpty ? 0 : 2,
        style: .faint
      )
    }
    if !table.rows.isEmpty { page.blank() }
    page.paragraph(title(of: main), style: main.style)
    return page
  }

  private func page(of parts: [Part]) -> TerminalPage {
    var page = TerminalPage(options: options)
    for part in parts {
      switch part {
      case .overview:
        page.blank()
        page.append(overview)
      case .moments: moments(on: &page)
      case .answers:
        if summary.main?.moments.isEmpty == false || !hasOverview { page.blank() }
        for answer in summary.main?.answers ?? [] where shows(answer) {
          page.labelled(
            answer.label,
            cut < .reasons ? answer.text : answer.gist ?? answer.text,
            style: answer.style,
            most: 7
          )
        }
      case .remarks:
        for remark in summary.remarks where shows(remark) && !summary.isInLastRows(remark) {
          page.labelled(remark.label, remark.text, style: remark.style, most: 6)
        }
        lastRows(on: &page)
      case .firstStep: steps(summary.steps.prefix(1), on: &page)
      case .firstSentence:
        steps(
          summary.steps.prefix(1).map { Summary.Step(remedy: $0.remedy, brief: $0.brief, isWhole: false) }[...],
          on: &page
        )
      case .steps: steps(summary.steps[...], on: &page)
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
        page.title(state, Run(main.title, main.style), note: main.when)
        unreadFiles(on: &page)
      } else if report.incidents.count == 1 || report.chosenIncident != nil {
        page.paragraph(title(of: main), style: main.style)
      }
      page.moments(of: main) { (cut < .details || $0.weight > .detail) && (cut < .splits || !$0.isOfSplit) }
    } else if report.bearing == nil, report.steps.isEmpty {
      let isUnknown = report.verdict.status == .unknown
      page.paragraph(report.input.periodText + (isUnknown ? " \(report.input.linesText)." : ""))
      page.blank()
    }
  }

  private func unreadFiles(on page: inout TerminalPage) {
    guard let answer = summary.unreadFiles?.answer else { return }
    page.labelled(answer.label, answer.text, style: .warning, most: 4)
    page.blank()
  }

  private func lastRows(on page: inout TerminalPage) {
    guard !summary.lastRows.isEmpty, cut < .asides else { return }
    page.blank()
    for row in summary.lastRows {
      let time = row.evidence.at == nil ? "no time" : coarseClockText(row.at)
      page.item(time.leftPadded(to: 8) + "  ", row.summary, style: .faint, most: 2)
    }
  }

  private func missing(on page: inout TerminalPage) {
    let missing = summary.missing.flatMap { shows($0.answer) ? $0 : nil }
    let leftOut: Answer? = report.leftOut
    if missing != nil || summary.note != nil || leftOut != nil { page.blank() }
    if let leftOut { page.labelled(leftOut.label, leftOut.text, style: leftOut.style, most: 2) }
    if let missing {
      page.labelled(missing.answer.label, missing.answer.text, style: .faint, most: 6)
      if let command = missing.command { page.command(command, indent: 5) }
    }
    if let note = summary.note { page.labelled("Note:", note, style: .faint, most: 8) }
  }

  private func steps(_ steps: ArraySlice<Summary.Step>, on page: inout TerminalPage) {
    guard !steps.isEmpty else { return }
    page.blank()
    page.line(Run(summary.stepsTitle, .strong))
    for (index, step) in steps.enumerated() {
      let lead = "\(index + 1).".leftPadded(to: 4)
      page.entry(step.entry(lead), column: lead.count + 1, indent: 5)
    }
  }
}

extension Report {
  fileprivate var isOfPatroni: Bool { input.sources.contains { $0.components.contains("patroni") } }

  fileprivate var isOfCompose: Bool {
    input.sources.contains { $0.framing.hasPrefix(Framing.compose.rawValue) && $0.components.contains("patroni") }
  }

  /// The table in fewer columns, so that a title fits on its row.
  ///
  /// Without `listsOpen`, only the state and the steps tell the members that other incidents have left broken.
  fileprivate func shortIncidentTable(newest: Int, listsOpen: Bool, most count: Int) -> Table {
    let main = mainIncidentIndex
    let listed = rankedIndices.filter { index in
      let incident = incidents[index]
      let isOpen = incident.status == .ongoing || listsOpen && incident.status == .degraded
      let matters = isOpen || incident.impact.isDataHarmed || incident.impact.isLossSuspected
      return index != main && (matters || index >= incidents.count - newest)
    }
    let rows = listed.prefix(count).sorted().map { index in
      let incident = incidents[index]
      let title =
        (incident.shortTitle ?? incident.title) + (shownStatus(of: incident) == .resolved ? "" : " (not over)")
      return [
        "\(index + 1)", incident.startedAt.isDated ? input.timeText(incident.startedAt) : "?", incident.outageText,
        title,
      ]
    }
    // `check` has no such option.
    let hint = verdict.asked == nil ? " (--incident N explains one)" : ""
    return Table(
      titles: ["#", "Began", "No writes", "Other incidents" + hint],
      rows: rows,
      right: [0, 2]
    )
  }
}
