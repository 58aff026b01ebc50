import Diagnosis
import Model
import Remediation

extension Incident {
  /// The sections that follow the summary; the main incident has the plan for the cluster.
  func sections(in report: Report, isMain: Bool) -> [Section] {
    let steps = report.steps
    let later = remediation.filter { $0.urgency != .now && !steps.covers($0) }
    let store = report.store
    let told = phases.flatMap(findings(of:))
    return [
      .steps(isMain ? report.stepsWithCopies : [], title: "Next", importance: .answers, store: store).headed(
        by: isMain ? report.shownSteps : []
      ), whatIfSection,
      causeSection(store),
      .findings(findings.filter { !told.contains($0) }, title: "Findings", importance: .story, store: store),
      impactSection,
      downtimeSection(in: report), .timeline(timeline, phases: bars, title: "All events", store: store),
      .steps(later, title: "What to do later", importance: .advice, store: store),
    ]
  }

  /// The findings that only give a phase its severity and more lines, and are told with it.
  private func findings(of phase: Phase) -> [Finding] {
    let names: [FindingCode: PhaseName] = [.noServerAvailable: .routingOutage, .poolerStuck: .poolReconnect]
    return findings.filter { finding in
      finding.code == .promotionStalled
        ? phase.name == .promotion && downtime.contains { self.phase(of: $0) == phase }
        : phase.name == names[finding.code] && phase.evidence.contains(where: finding.evidence.contains)
    }
  }

  private func lines(of phase: Phase) -> [Evidence] {
    let found = findings(of: phase).flatMap(\.evidence)
    return found.isEmpty ? Array(phase.evidence.prefix(1)) : found
  }

  /// The phase that is the same time as a wait, and is told with it.
  private func phase(of wait: DowntimeSegment) -> Phase? {
    phases.first { $0.slack == 0 && $0.from == wait.from && $0.to == wait.to && $0.duration != nil }
      ?? phases.first { $0.slack == 0 && $0.name == .detection && wait.isSameTime(as: $0) }
  }

  private func title(of phase: Phase, _ store: StoreName) -> String {
    store.label(phase.label) + (timelines(of: phase).map { ", " + $0 } ?? "")
      + findings(of: phase).map { "; \($0.severity.rawValue): \(store.words(of: $0.code.rawValue))" }.joined()
  }

  /// How long the write outage would have been with the settings of `--what-if`, wait by wait.
  var whatIfSection: Section {
    let rows = (whatIf?.segments ?? []).map { segment in
      let length = durationText(segment.duration, minimum: segment.minimum, maximum: segment.maximum)
      let was = segment.recorded.map { durationText($0) } ?? "-"
      return [was, length, segment.waitingFor, was == length ? "unchanged" : segment.explanation]
    }
    let broken = (whatIf?.violations ?? []).map { Entry(lead: "broken rule", style: .warning, text: $0) }
    let unanswered = (whatIf?.unanswered ?? []).map { Entry(lead: "note", text: $0) }
    let waits = Table(titles: ["Was", "Would be", "Waiting for", "Why"], rows: rows, right: [0, 1])
    return Section(
      title: "What if \(whatIf?.settingsText ?? "")",
      note: whatIf?.lengthText(was: impact.writeOutage?.duration) ?? "",
      importance: .answers,
      blocks: [.table(waits), .entries(broken + unanswered)]
    )
  }

  private var impactSection: Section {
    let errors = impact.errors.prefix(12).map { [groupedText($0.count), $0.text] }
    let lost = impact.lostWrites
    let text = "The answer above rests on these lines."
    let loss = Entry(
      lead: "data loss",
      style: lost.verdict.style,
      text: text,
      evidence: (lost.evidence + (lost.why?.evidence ?? [])).distinct
    )
    let blocks: [Block] = [
      .table(
        Table(
          titles: ["Clients saw", "Took", "When (\(zoneName))"],
          rows: impact.windowRows(besides: phases),
          right: [1]
        )
      ),
      .text(impact.countsText), .table(Table(titles: ["Times", "Error"], rows: errors, right: [0])),
      .text(restText(impact.errors.count - errors.count, "other error")), .entries(loss.evidence.isEmpty ? [] : [loss]),
    ]
    return Section(title: "Impact", importance: .causes, blocks: blocks + lossTables)
  }

  /// The answer to "Data lost?" names only the first few clients and tables.
  private var lossTables: [Block] {
    let clients = (impact.lostWrites.ofLoggedClients?.clients ?? []).map { client in
      [client.name, countText(from: client.lower, to: client.upper, "write")]
        + [client.first, client.last].map { $0?.at?.timeOfDay ?? "" }
    }
    let wal = impact.lostWrites.wal
    let bound = wal?.areRowsLowerBounds == true ? "at least " : ""
    let tables = (wal?.tables ?? []).map { table in
      [table.name ?? "(unidentified; may be TOAST chunks)", table.database ?? ""]
        + [table.inserts, table.updates, table.deletes].map { bound + groupedText($0) }
    }
    return [
      .table(Table(titles: ["Client", "Lost", "First", "Last"], rows: clients.count > 1 ? clients : [], right: [1])),
      .table(
        Table(titles: ["Lost in table", "Database", "Inserts", "Updates", "Deletes"], rows: tables, right: [2, 3, 4])
      ),
    ]
  }

  /// What the write outage was spent on, and which settings would shorten it.
  private func downtimeSection(in report: Report) -> Section {
    let start = downtime.first?.from ?? startedAt
    let end = downtime.last?.to ?? report.input.lastAt ?? start
    let length = max(0.001, end.seconds(since: start))
    let waits = zip(downtime, downtime.shares).map { segment, share in
      let phase = phase(of: segment)
      let span =
        "From \(clockText(segment.from, uncertainty: phase?.uncertainty ?? 0))"
        + (segment.to == nil ? " to the end of the log" : "")
      let isVague =
        segment.duration != nil && impact.writeOutage.map { $0.isStartVague && $0.from == segment.from } == true
      return Entry(
        lead: (isVague ? "up to " : "") + durationText(segment.duration, atLeast: nil),
        title: "waiting for \(segment.waitingFor)" + (phase.map { " (\(title(of: $0, report.store)))" } ?? ""),
        text: ([segment.explanation] + segment.settings.map { $0.text + "." }).list(separator: " "),
        note: span + (share.isEmpty ? "" : ", \(share) of the outage") + ".",
        evidence: phase.map(lines) ?? [],
        span: (segment.from.seconds(since: start) / length, (segment.to ?? end).seconds(since: start) / length)
      )
    }
    let isOver = downtime.allSatisfy { $0.duration != nil }
    let open = isFailing(in: report) ? "writes are still failing" : "no line shows writes working again"
    let note = isOver ? "" : open
    let others = (otherOutages ?? []).map { other in
      let parts = other.downtime.map { "\(durationText($0.duration, atLeast: nil)) waiting for \($0.waitingFor)" }
      return Entry(
        lead: "also",
        title: "the outage from \(other.from.timeOfDay)",
        text: "\(other.cause.explanation) \(parts.list(separator: "; "))."
      )
    }
    let rest = otherPhases(report.store)
    let lead = waits.isEmpty || rest.isEmpty ? "" : "Phases that overlap these waits, or follow them:"
    let blocks: [Block] = [.entries(waits + others), .text(lead), .entries(rest)]
    return Section(title: "Where the time went", note: note, importance: .causes, blocks: blocks)
  }

  private func otherPhases(_ store: StoreName) -> [Entry] {
    let told = downtime.compactMap(phase(of:))
    return phases.filter { !told.contains($0) }.map { phase in
      let isFound =
        phase.name == .timelineSplit && findings.contains { $0.code == .timelineSplit && $0.member == phase.member }
      let isWaitedFor = phase.name == .detection && phase.slack == 0 && downtime.contains { $0.to == phase.to }
      let spare = phase.slack.map { ", \($0 == 0 ? "none" : durationText($0)) to spare" } ?? ""
      return Entry(
        lead: phase.tookText,
        title: title(of: phase, store),
        text: isFound || isWaitedFor ? "" : phase.explanation,
        note:
          "From \(clockText(phase.from, uncertainty: phase.uncertainty))\(spare)\(impact.window(of: phase)?.boundsText ?? "").",
        evidence: lines(of: phase),
        quotesInTerminal: 0
      )
    }
  }

  private func causeSection(_ store: StoreName) -> Section {
    // The summary begins with the explanation, but has only the conclusions of several causes.
    let cause = Entry(
      lead: "cause",
      title: store.label(rootCause.headline) + (rootCause.component.map { ", seen in \($0)" } ?? ""),
      text: hasSeveralCauses ? rootCause.explanation : "",
      evidence: rootCause.evidence
    )
    // If a finding has the same text, the name is enough.
    let found = rootCause.contributing.filter { other in findings.contains { $0.summary == other.explanation } }
    var worse = rootCause.contributing.filter { !found.contains($0) }.map {
      Entry(lead: "made worse by", title: store.words(of: $0.code.rawValue), text: $0.explanation)
    }
    if !found.isEmpty {
      worse.append(Entry(lead: "made worse by", title: found.map { store.words(of: $0.code.rawValue) }.list()))
    }
    let rejected = rootCause.alternatives.map {
      Entry(lead: "less likely", title: store.words(of: $0.code.rawValue), text: $0.rejectedBecause)
    }
    return Section(title: "Root cause", importance: .causes, blocks: [.entries([cause] + worse + rejected)])
  }
}
