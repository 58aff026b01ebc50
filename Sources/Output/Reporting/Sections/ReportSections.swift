import Model
import Remediation
import State

extension Report {
  var incidentTable: Table {
    let rows = incidents.enumerated().map { index, incident in
      let name = incident.titleWithoutLength
      return [String(index + 1), startText(incident.startedAt), incident.status.rawValue, incident.outageText, name]
    }
    let titles = ["#", "Began (\(zoneName))", "Status", "Write outage", "Incident"]
    return Table(titles: titles, rows: rows, right: [0, 3])
  }

  /// The table with only the most important incidents, for a form that explains just one of them.
  func incidentTableWithCauses(most count: Int) -> Table {
    let all = incidentTable
    let rows = rankedIndices.prefix(count).sorted().map {
      all.rows[$0] + [store.label(incidents[$0].rootCause.headline)]
    }
    return Table(titles: all.titles + ["Cause"], rows: rows, right: all.right)
  }

  /// The time without writes in all incidents, as a sentence with a blank after it; empty if none is known.
  var totalOutageText: String {
    let outages = incidents.flatMap(\.impact.writeOutages)
    let total = incidents.compactMap(\.impact.secondsWithoutWrites).reduce(0, +)
    let isOpen = outages.contains(where: \.isLowerBound) || incidents.contains { $0.impact.failedWrites == nil }
    return total > 0 ? "In all, \(isOpen ? "at least " : "")\(durationText(total)) without writes. " : ""
  }

  /// The incidents with their numbers in that order; only the chosen one if there is one.
  var incidentsByImportance: [(number: Int, incident: Incident)] {
    rankedIndices.prefix(chosenIncident == nil ? .max : 1).map { ($0 + 1, incidents[$0]) }
  }

  /// The title of an incident, with its number if there are several.
  func title(at index: Int) -> String {
    (incidents.count > 1 ? "Incident \(index + 1): " : "") + incidents[index].title
  }

  /// All incidents, if there are several.
  var overview: Section {
    let blocks = incidents.count > 1 ? [Block.table(incidentTable), .text(String(totalOutageText.dropLast()))] : []
    return Section(title: "\(incidents.count) incidents", importance: .answers, blocks: blocks)
  }

  /// The advice that stands with no incident.
  var otherSteps: [Remedy] {
    let plan = stepsWithCopies
    return (incidents.isEmpty ? plan : []) + remediation.filter { !steps.covers($0) && !plan.covers($0) }
  }

  /// The sections that belong to no incident.
  var sections: [Section] {
    let title = incidents.isEmpty ? "Findings" : "Findings outside the incidents"
    return [
      .notable(notable), .findings(findings, title: title, importance: .answers, store: store),
      .steps(otherSteps, title: "What to do", importance: .answers, store: store).headed(
        by: incidents.isEmpty ? shownSteps : []
      ),
      .timeline(
        timelineOutsideIncidents ?? [],
        title: incidents.isEmpty ? "Timeline" : "Timeline outside the incidents",
        store: store
      ),
      sourceSection, memberSection, routeSection,
      settingSection,
      coverageSection,
    ]
  }

  /// The list of sources; empty if there are incidents.
  private var sourceSection: Section {
    let sources = input.sources.prefix(20).map { source in
      let components = source.components.isEmpty ? "none recognised" : source.components.list()
      return [source.name, groupedText(source.lines), components]
    }
    let blocks: [Block] = [
      .text("\(input.periodText) \(input.linesText)."),
      .table(Table(titles: ["Log", "Lines", "Components"], rows: sources, right: [1])),
      .text(restText(input.sources.count - sources.count, "more log")),
    ]
    return Section(title: "What was read", importance: .details, blocks: incidents.isEmpty ? blocks : [])
  }

  private var memberSection: Section {
    let titles = ["Member", "Role", "State", "Timeline", "Also known as"]
    let facts = [cluster.systemIdentifier.map { "System identifier: \($0)." }, cluster.dcs.map { "DCS: \($0)." }]
    let blocks: [Block] = [
      .table(Table(titles: titles, rows: cluster.members.map(\.row), right: [3])),
      .text(facts.compactMap(\.self).list(separator: " ")),
    ]
    let title = "Members at the end of the log"
    return Section(title: title, note: cluster.name ?? "", importance: .details, blocks: blocks)
  }

  private var settingSection: Section {
    let told = Set(
      incidents.lazy.flatMap(\.downtime).flatMap(\.settings).filter { $0.observed != nil }.map {
        [$0.component, $0.setting]
      }
    )
    let others = settingsObserved.filter { !told.contains([$0.component, $0.setting]) || chosenIncident != nil }
    let rows = others.map { [$0.name, $0.valueText, $0.from.label] }
    let problems = settingsObserved.compactMap { setting in
      setting.problem.map {
        Entry(lead: "problem", style: .warning, title: setting.name, text: $0, evidence: setting.evidence)
      }
    }
    let table = Block.table(Table(titles: ["Setting", "Value", "How known"], rows: rows))
    return Section(
      title: "\(others.count < settingsObserved.count ? "Other settings" : "Settings") seen in the log",
      importance: .details,
      blocks: [table, .entries(problems)]
    )
  }

  /// Which logs are missing or have gaps, which clocks are wrong, and what else is wrong with the input.
  var coverageSection: Section {
    let incomplete = coverage.filter(\.isIncomplete)
    // Without a time in its lines, a log has no clock.
    let clocks = input.sources.filter { $0.firstAt != nil }.compactMap { source in
      source.clock.note.map { Entry(lead: "clock", title: source.name, text: $0) }
    }
    let clients = input.sources.compactMap(\.client).map {
      Entry(lead: "client", text: "\($0.text), which --place can change: \($0.evidence.text.prefix(160))")
    }
    let warnings = input.warnings.prefix(20).map { Entry(lead: "warning", style: .warning, text: $0) }
    let whole = "\(countText(coverage.count - incomplete.count, "other log")) without gaps."
    let blocks: [Block] = [
      .entries(incomplete.map(\.entry) + clients + clocks + warnings),
      .text(restText(input.warnings.count - warnings.count, "more warning")),
      .text(incomplete.isEmpty ? "No log is missing, and none has a gap." : whole),
    ]
    return Section(title: "What the log does not show", importance: .story, blocks: blocks)
  }
}

extension Incident {
  /// The time without writes, for a table.
  var outageText: String {
    guard risk == nil else { return "-" }
    guard let total = impact.secondsWithoutWrites else { return impact.failedWrites == nil ? "not known" : "none seen" }
    let isExact = !impact.writeOutages.contains(where: \.isLowerBound)
    if !isExact, let most = impact.mostSecondsWithoutWrites, let bounds = boundsText(total, most) { return bounds }
    return total == 0 && !isExact ? "not known" : durationText(isExact ? total : nil, atLeast: total)
  }

  /// The title for a table that has a column for the length of the outage.
  fileprivate var titleWithoutLength: String { impact.writeOutage?.to == nil ? title : shortTitle ?? title }
}

extension Coverage {
  fileprivate var entry: Entry {
    let spans = gaps.prefix(5).map { "\(spanText(from: $0.from, to: $0.to)), \(durationText($0.duration))" }
    let rest = gaps.count > 5 ? [restText(gaps.count - 5, "more gap")] : []
    let unknown = isBarelyRecognised ? ["\(groupedText(unrecognisedLines)) of \(countText(lines, "line")) unknown"] : []
    let note = (spans + rest + unknown).list(separator: "; ")
    return Entry(lead: incompleteText, style: .warning, title: name, text: wouldChange ?? "", note: note)
  }
}
