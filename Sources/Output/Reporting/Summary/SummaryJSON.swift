public import Model
import Remediation
import State

/// The short report as JSON (`failscope.summary/1`).
///
/// The steps and the main rows of one incident take at most 4 kB, unless it has a long plan.
public func summaryJSON(_ report: Report, isOneLine: Bool = false) -> String {
  let summary = Summary(report)
  var document = SummaryDocument(summary: summary, textLimit: 0)
  // A long incident may exceed the size, but long names must not fill it.
  let hasLongNames = report.cluster.members.contains { $0.name.utf8.count > 48 }
  let limits = [(600, true), (600, false), (200, false)] + (hasLongNames ? [(80, false), (30, false)] : [])
  for (limit, countsBriefs) in limits {
    func candidate(_ summary: Summary) -> SummaryDocument {
      SummaryDocument(summary: summary, textLimit: limit, hasBriefs: countsBriefs)
    }
    document = candidate(summary.squeezed { candidate($0).fits })
    if document.fits { break }
  }
  document.hasCommands = document.fits || !hasLongNames
  document.isWhole = document.hasCommands
  document.hasBriefs = document.summary.steps.allSatisfy(\.isOfOrdinarySize)
  let value = document.value(of: report.incidentsByImportance.prefix(maxTicketIncidents).map(\.number).sorted())
  return (isOneLine ? value.line : value.rows()) + "\n"
}

private struct SummaryDocument {
  let summary: Summary
  /// The most characters of a sentence; commands and their cautions are never cut.
  let textLimit: Int
  var hasCommands = true
  var hasBriefs = true
  /// Whether it has the supporting rows and the prevention, for which no step gives up its commands.
  var isWhole = false
  private var report: Report { summary.report }

  var fits: Bool { value(of: summary.main.map { [$0.number] } ?? []).rows().utf8.count < Summary.maxBytes }

  func value(of numbers: [Int]) -> JSONValue {
    let incidents = numbers.map { number in
      summary.main.flatMap { $0.number == number ? $0 : nil } ?? IncidentSummary(at: number - 1, in: report)
    }
    let now = report.incidents.isEmpty ? nil : report.stateAlone
    let notes =
      summary.remarks.map(\.sentence)
      + [
        summary.now?.text, report.incidents.lazy.compactMap { $0.warningOfOnlyCopy(in: report) }.first,
        summary.main?.incident.stepAfterLoss, summary.main?.answer(.soon),
        summary.unreadFiles?.answer.text, summary.missing?.answer.text, summary.note.map(\.withFullStop),
      ]
      .compactMap(\.self)
    return [
      "schema": .string(ReportSchema.summaryIdentifier), "cluster": text(report.cluster.name),
      "status": .string(report.verdict.status.rawValue),
      "title": .visible(summary.subject, limit: max(textLimit, hasCommands ? Summary.longestSubject : 0)),
      "now": text(now ?? report.verdict.headline), "zone": .string(zoneName),
      "incidents": .array(incidents.map(value)), "omitted_incidents": .integer(report.incidents.count - numbers.count),
      "next_steps": .array(summary.steps.map(value)), "omitted_steps": .integer(summary.omittedSteps),
      "notes": .array(notes.map(text)),
    ]
  }

  private func value(of summary: IncidentSummary) -> JSONValue {
    let (incident, impact) = (summary.incident, summary.incident.impact)
    let isEndUntimed = summary.moments.last.map { $0.time == nil && $0.at == incident.endedAt } ?? false
    let phases = summary.timeline.rows.compactMap(\.phase).map { phase -> JSONValue in
      let hasTime = phase.evidence.isEmpty || phase.evidence.contains { $0.at != nil }
      return [
        "name": .string(phase.name.rawValue), "from": instant(hasTime ? phase.from : nil),
        "duration_s": number(phase.duration),
      ]
    }
    let (rows, outage) = (isWhole ? summary.timeline.rows : summary.moments, impact.writeOutage)
    let prevention: [Remedy] = isWhole ? incident.prevention(besides: report.steps) : []
    return [
      "id": text(incident.id), "key": text(incident.key), "title": text(incident.title),
      "kind": .string(incident.kind.rawValue),
      "severity": .string(incident.severity.rawValue), "status": .string(incident.status.rawValue),
      "started_at": instant(incident.startedAt), "ended_at": instant(isEndUntimed ? nil : incident.endedAt),
      "old_primary": text(incident.oldPrimary), "new_primary": text(incident.newPrimary),
      "timeline_to": incident.timelineTo.map(JSONValue.integer) ?? .null,
      "last_replayed_lsn": text(incident.lastReplayedLSN),
      "write_outage_s": number(impact.writeOutage?.statedDuration),
      "total_write_outage_s": number(impact.secondsWithoutWrites),
      "write_outage_min_s": number(outage?.minimum ?? outage?.statedDuration),
      "write_outage_max_s": number(outage?.maximum),
      "write_outage_so_far_s": number(impact.writeOutages.last.flatMap { $0.to == nil ? $0.countedSeconds : nil }),
      "failed_writes": impact.failedWrites.map(JSONValue.integer) ?? .null,
      "clients": text(incident.concernsClients && !impact.isPlain ? Answers.clients(of: incident, in: report) : nil),
      "cause": ["code": .string(incident.rootCause.code.rawValue), "text": text(incident.rootCause.explanation)],
      "lost_writes": [
        "verdict": .string(impact.lostWrites.verdict.rawValue),
        "text": text(incident.concernsData ? Answers.loss(in: incident) : nil),
        "why": text(impact.lostWrites.why?.text),
        "lower": impact.lostWrites.lower.map(JSONValue.integer) ?? .null,
        "upper": impact.lostWrites.upper.map(JSONValue.integer) ?? .null,
        "scope": impact.lostWrites.countedScope.map { .string($0.rawValue) } ?? .null,
      ],
      "dual_primary": .string(impact.dualPrimary.rawValue), "why_so_long": text(summary.answer(.waits)),
      "phases": .array(phases),
      "timeline": .array(
        rows.map { ["at": instant($0.time), "text": text($0.text), "phase": text($0.phase?.name.rawValue)] }
      ),
      "prevention": .array(prevention.map { ["code": .string($0.code.rawValue), "text": text($0.summary)] }),
    ]
  }

  private func value(of step: Summary.Step) -> JSONValue {
    let (remedy, isWhole) = (step.remedy, step.isWhole && hasCommands)
    let whole = { (texts: [String]) in JSONValue.array(isWhole ? texts.map { .visible($0, limit: .max) } : []) }
    return [
      "code": .string(remedy.code.rawValue),
      "member": text(
        remedy.member
      ),
      "text": text(remedy.summary), "is_whole": .boolean(isWhole),
      "instruction": hasBriefs ? .visible(remedy.forPeople.instruction, limit: .max) : .null,
      "plain_command": hasBriefs ? remedy.forPeople.commandValue : .null,
      "risk": whole([remedy.risk].compactMap(\.self))[0] ?? .null,
      "preconditions": whole(remedy.preconditions), "commands": whole(remedy.block),
    ]
  }

  private func text(_ raw: String?) -> JSONValue { raw.map { .visible($0, limit: textLimit) } ?? .null }

  private func number(_ value: Double?) -> JSONValue { value.map(JSONValue.number) ?? .null }

  private func instant(_ at: Instant?) -> JSONValue { at.flatMap { $0.isDated ? .string($0.rfc3339) : nil } ?? .null }
}

extension LostWrites {
  /// The old primary's WAL has the commits of all clients, and a client's log only its own.
  fileprivate var countedScope: Scope? {
    if let scope { return scope }
    if wal?.hasCommits != nil { return .allClients }
    return ofLoggedClients == nil ? nil : .loggedClients
  }
}

extension Incident {
  /// The first steps that make a repeat less likely or shorter; looking for more lines is none.
  fileprivate func prevention(besides plan: [Remedy]) -> [Remedy] {
    let steps = remediation.filter { step in
      step.urgency != .now && ![.collectMoreLogs, .inspectCluster].contains(step.code) && !plan.covers(step)
    }
    return Array(steps.prefix(3))
  }
}

extension Summary.Step {
  /// False only with names of hundreds of characters.
  fileprivate var isOfOrdinarySize: Bool { brief.text.utf8.count + brief.command.joined().utf8.count <= 2_000 }
}

extension JSONValue {
  /// Indented, with each small object on one line, so that a timeline reads as a table.
  fileprivate func rows(indent: String = "") -> String {
    let inner = indent + " "
    switch self {
    case .array(let elements) where !elements.isEmpty:
      return "[\n" + elements.map { inner + $0.rows(indent: inner) }.joined(separator: ",\n") + "\n\(indent)]"
    case .object(let members):
      let pairs = members.map { "\(JSONValue.string($0.key).line): \($0.value.rows(indent: inner))" }
      return members.count <= 3
        ? "{\(pairs.joined(separator: ", "))}" : "{\n\(inner)\(pairs.joined(separator: ",\n" + inner))\n\(indent)}"
    default: return line
    }
  }
}
