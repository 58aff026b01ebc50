import Diagnosis
import Model
import Remediation

/// The short report as a value, from which the first screen, the summary in JSON and short tickets are written.
struct Summary {
  struct Step {
    let remedy: Remedy
    let brief: Remedy.Brief
    /// The copy of the data that the step of a stored report leaves to the user's choice.
    var copy: Remedy?
    /// Whether it comes with its cautions and commands; one is never shown without the other.
    var isWhole = true

    var isUrgent: Bool { remedy.urgency == .now || remedy.code == .restoreDCSMember }

    func entry(_ lead: String) -> Entry {
      guard isWhole else { return Entry(lead: lead, text: remedy.summary) }
      var pointing = brief
      if copy != nil { pointing.text = "\(brief.text.dropLast()) (see --full)." }
      return pointing.entry(lead)
    }

    /// The receiver of a ticket has no full report.
    func entryForTicket(_ lead: String) -> Entry {
      guard isWhole else { return Entry(lead: lead, text: remedy.summary + " Its commands are left out for length.") }
      var entry = brief.entry(lead)
      guard let copying = copy?.forPeople, !copying.command.isEmpty else { return entry }
      let hints = copying.hints.filter { !brief.hints.contains($0) }
      entry.commands =
        [CommandPassage(lead: (hints + ["To copy the data:"]).joined(separator: " "), copying.command)]
        + entry.commands.map { CommandPassage(lead: "Then:", $0.lines) }
      return entry
    }
  }

  /// The size of the short forms for one incident.
  static let maxBytes = 4_000
  /// So many urgent steps have room in that size.
  private static let sureSteps = 8
  static let mostLastRows = 5

  let report: Report
  /// The incident that is described; nil if there is none.
  let main: IncidentSummary?
  /// Whether the state of the cluster stands on top; else the title of the only incident tells it.
  let opensWithState: Bool
  /// What else the reader has to know: findings and lines outside the incidents.
  let remarks: [Answer]
  /// Without an incident: the newest rows of the timeline.
  let lastRows: [TimelineEntry]
  let unreadFiles: UnreadFiles?
  let missing: Missing?
  /// The first warning about the input.
  let note: String?
  private(set) var steps: [Step]
  private(set) var omittedSteps = 0

  init(_ whole: Report, opensWithState isAsked: Bool = false) {
    let report = whole.withStoreName
    let state = report.verdictParts
    let opensWithState = isAsked || report.incidents.count != 1 || !state.explained
    self.report = report
    self.opensWithState = opensWithState
    let (shown, all) = (report.shownSteps, report.stepsWithCopies)
    steps = zip(shown, shown.briefs).map { remedy, brief in
      let previous = all.prefix { $0 != remedy }.last
      return Step(remedy: remedy, brief: brief, copy: previous.flatMap { shown.contains($0) ? nil : $0 })
    }
    main = report.mainIncidentIndex.map {
      IncidentSummary(
        at: $0,
        in: report,
        beforeSteps: !report.steps.isEmpty,
        setting: opensWithState ? .belowState : .aboveDoubts
      )
    }
    remarks = Remarks(in: report, beside: main).rows
    let rows = main == nil && report.verdict.asked == nil ? report.timelineOutsideIncidents ?? [] : []
    // A line that lasts is quoted with its meaning instead.
    let quoted = Set(remarks.filter { !$0.isPast }.compactMap(\.line))
    // Below HEALTHY, the lines of a start or of a proxy's checks read as faults.
    let isHealthy = report.verdict.status == .healthy
    // A row without a time may be of any age.
    let hasTimes = report.input.lastAt?.isDated == true
    lastRows = rows.filter { row in
      (row.evidence.at != nil || !hasTimes) && row.tellsOfChange && !quoted.contains(row.evidence)
        && (!isHealthy || row.deciding == true)
    }.suffix(Self.mostLastRows)
    unreadFiles = UnreadFiles(in: report)
    // A title that gives the state already names the doubts about it.
    missing = Missing(in: report, beside: main, doubts: opensWithState && state.explained ? [] : state.doubts)
    let warnings = report.input.warnings.filter { !$0.hasPrefix(Input.assumedZone) }
    note = warnings.first.map { $0 + (warnings.count > 1 ? " (\(restText(warnings.count - 1, "more note")))" : "") }
  }

  /// Whether the screen leaves a remark to the timeline.
  func isInLastRows(_ remark: Answer) -> Bool {
    remark.isPast && (!lastRows.isEmpty || report.verdict.status == .healthy && report.verdict.asked == nil)
  }

  /// The worst that is true now.
  var title: String {
    if let main, !opensWithState { return main.title }
    let state = report.verdictParts
    guard report.verdict.asked == nil, let open = report.currentIncident, open.isFailing(in: report),
      open.impact.writeOutage.map({ $0.to == nil }) == true
    else {
      let isPast = report.bearing == .problem && main != nil && report.titleLine.map { $0.open != true } == true
      return (isPast ? "Logged earlier: " : "") + state.title
    }
    let hasTimeline: Bool = main?.incident.id == open.id && main?.moments.isEmpty == false
    return Answers.clients(of: open, in: report, besideTimeline: hasTimeline) + (state.service.map { " " + $0 } ?? "")
  }

  /// What works by the answers of the cluster; nil if it was not asked.
  var now: Answer? { report.verdict.asked.flatMap { _ in report.verdictParts.service }.map { Answer(.now, $0) } }

  /// In place of the status, where that is unknown and the lines still tell something.
  var word: String? {
    report.verdict.isSplitBrain ? "SPLIT BRAIN" : report.bearing?.rawValue.uppercased()
  }

  var stepsTitle: String {
    main != nil || steps.contains(where: \.isUrgent) ? "Next" : "Follow-up"
  }

  /// For a form with a fixed size: only the first cure is sure to keep its commands.
  func squeezed(_ fits: (Summary) -> Bool) -> Summary {
    let cure = steps.firstIndex { $0.remedy.code.isCure && !$0.remedy.commands.isEmpty } ?? 0
    var short = self
    for index in steps.indices.reversed() where index != cure && !fits(short) { short.steps[index].isWhole = false }
    while let last = short.steps.last, !last.isWhole, !last.isUrgent || short.steps.count > Self.sureSteps, !fits(short)
    {
      short.steps.removeLast()
      short.omittedSteps += 1
    }
    return short
  }
}
