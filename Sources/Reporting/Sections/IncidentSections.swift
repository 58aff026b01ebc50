import Diagnosis
import Model
import Remediation

extension Incident {
  /// The sections that follow the summary; the main incident has the plan for the cluster.
  func sections(in report: Report, isMain: Bool) -> [Section] {
    let steps = report.steps
    let later = remediation.filter { $0.urgency != .now && !steps.covers($0) }
    let store = report.store
    return [
      .steps(isMain ? steps : [], title: "Next", importance: .answers, store: store), whatIfSection, impactSection,
      downtimeSection(in: report), phaseSection(store), timelineSection(in: report),
      .findings(findings, title: "Findings", importance: .story, store: store),
      .steps(later, title: "What to do later", importance: .advice, store: store), causeSection(store),
    ]
  }

  /// How long the write outage would have been with the settings of `--what-if`, wait by wait.
  var whatIfSection: Section {
    let rows = (whatIf?.segments ?? []).map { segment in
      let length = durationText(segment.duration, minimum: segment.minimum, maximum: segment.maximum)
      return [segment.recorded.map { durationText($0) } ?? "-", length, segment.waitingFor, segment.explanation]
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
    let loss = Entry(lead: "data loss", style: lost.verdict.style, text: text, evidence: lost.evidence)
    let blocks: [Block] = [
      .table(Table(titles: ["Clients saw", "Took", "When (\(zoneName))"], rows: impact.windowRows, right: [1])),
      .text(impact.countsText), .table(Table(titles: ["Times", "Error"], rows: errors, right: [0])),
      .text(restText(impact.errors.count - errors.count, "other error")), .entries(lost.evidence.isEmpty ? [] : [loss]),
    ]
    return Section(title: "Impact", importance: .causes, blocks: blocks)
  }

  /// What the write outage was spent on, and which settings would shorten it.
  private func downtimeSection(in report: Report) -> Section {
    let start = downtime.first?.from ?? startedAt
    let end = downtime.last?.to ?? report.input.lastAt ?? start
    let length = max(0.001, end.seconds(since: start))
    let waits = zip(downtime, downtime.shares).map { segment, share in
      let span = "\(segment.from.timeOfDay) to \(segment.to?.timeOfDay ?? "the end of the log")"
      return Entry(
        lead: durationText(segment.duration, atLeast: nil),
        title: "waiting for \(segment.waitingFor)",
        text: ([segment.explanation] + segment.settings.map { $0.text + "." }).list(separator: " "),
        note: span + (share.isEmpty ? "" : ", \(share) of the outage"),
        span: (segment.from.seconds(since: start) / length, (segment.to ?? end).seconds(since: start) / length)
      )
    }
    let isOver = downtime.allSatisfy { $0.duration != nil }
    let total = durationText(impact.writeOutage?.statedDuration ?? downtime.reduce(0) { $0 + ($1.duration ?? 0) })
    let least = impact.writeOutage?.isLowerBound != false ? "at least " : ""
    let open = isFailing(in: report) ? "writes are still failing" : "no line shows writes working again"
    let note = isOver ? "\(least)\(total) without writes" : open
    let others = (otherOutages ?? []).map { other in
      let parts = other.downtime.map { "\(durationText($0.duration, atLeast: nil)) waiting for \($0.waitingFor)" }
      return Entry(
        lead: "also",
        title: "the outage from \(other.from.timeOfDay)",
        text: "\(other.cause.explanation) \(parts.list(separator: "; "))."
      )
    }
    return Section(title: "Where the time went", note: note, importance: .causes, blocks: [.entries(waits + others)])
  }

  private func phaseSection(_ store: StoreName) -> Section {
    let entries = phases.map { phase in
      let spare = phase.slack.map { ", \($0 == 0 ? "none" : durationText($0)) to spare" } ?? ""
      return Entry(
        lead: phase.tookText,
        title: store.label(phase.label),
        text: "\(phase.explanation) From \(clockText(phase.from, uncertainty: phase.uncertainty))\(spare).",
        evidence: Array(phase.evidence.prefix(1))
      )
    }
    let note = "to spare: how much longer without prolonging the outage"
    return Section(title: "Phases", note: note, importance: .story, blocks: [.chart(self, store), .entries(entries)])
  }

  private func timelineSection(in report: Report) -> Section {
    let entries = FoldedEntry.fold(timeline)
    let date = entries.first.map { "\(dateText($0.entry.at)) \(zoneName)" } ?? ""
    let timeline = Timeline(entries: entries, members: report.cluster.members.map(\.name))
    return Section(title: "Timeline", note: date, importance: .story, blocks: [.timeline(timeline)])
  }

  private func causeSection(_ store: StoreName) -> Section {
    // The summary begins with the explanation of the cause.
    let cause = Entry(
      lead: "cause",
      title: store.label(rootCause.headline),
      note: rootCause.component.map { "Seen in: \($0)" } ?? "",
      evidence: rootCause.evidence
    )
    let worse = rootCause.contributing.map { other in
      // If a finding has the same text, the name is enough.
      let isFound = findings.contains { $0.summary == other.explanation }
      let text = isFound ? "" : other.explanation
      return Entry(lead: "made worse by", title: store.words(of: other.code.rawValue), text: text)
    }
    let rejected = rootCause.alternatives.map { other in
      let title = "\(store.words(of: other.code.rawValue)), \(percentText(other.confidence)) sure"
      return Entry(lead: "less likely", title: title, text: other.rejectedBecause)
    }
    return Section(title: "Root cause", importance: .causes, blocks: [.entries([cause] + worse + rejected)])
  }
}
