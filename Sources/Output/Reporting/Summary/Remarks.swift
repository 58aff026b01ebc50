import Diagnosis
import Model
import Remediation

/// The rows of a summary that belong to no incident.
struct Remarks {
  private(set) var rows: [Answer] = []
  private let report: Report
  private var lines: LineRows

  private static let most = 2
  /// In seconds.
  private static let longAgo = 120.0
  private static let passing: [FindingCode] = [
    .dcsQuorumLost, .dcsMemberLost, .dcsSlow, .dcsUnreachable, .patroniKilled, .standbyStalled,
  ]

  init(in report: Report, beside main: IncidentSummary?) {
    self.report = report
    lines = main?.lines ?? LineRows(report)
    if main == nil || report.isPastBesideTrouble {
      addReasons()
    } else if let line = report.decidingLine(of: report.currentIncident), line.open == true, !lines.isTold(line),
      report.decidingLine(of: main?.incident) == nil
    {
      rows += lines.rows(.also, line)
    }
    for loss in report.findings where loss.code == .writesLost {
      rows.append(Answer(.loss, loss.summary, style: .critical))
    }
    addFindings()
    if main == nil {
      addOtherLines()
    } else {
      addGraveLines()
    }
  }

  /// The title's own line first, then what lies behind it.
  private mutating func addReasons() {
    let deciding = report.decidingLine(of: nil)
    addTitleLine(withAdvice: report.incidents.isEmpty && (deciding == report.titleLine || deciding == nil))
    if let deciding, deciding != report.titleLine {
      rows += lines.rows(rows.contains { $0.topic == .trouble } ? .also : .trouble, deciding)
    }
    rows += lines.known(among: report.findings, most: rows.isEmpty ? Self.most : 1)
  }

  private mutating func addTitleLine(withAdvice: Bool) {
    // The step names the place of a setting.
    let isOfSetting = report.findings.contains { $0.code == .misconfiguration && lines.isTold($0) }
    if let line = report.titleLine {
      rows += lines.rows(.trouble, line) + (withAdvice ? advice(for: line) : [])
    } else if report.bearing != nil, !isOfSetting, let line = report.verdictParts.evidence.first {
      rows.append(lines.quote(line))
    }
  }

  /// Without those that the title tells, or a step for the same member.
  private mutating func addFindings() {
    let serious = report.findings.filter { finding in
      (finding.severity != .info || finding.code == .openQuestion && finding.member != nil) && !finding.code.isAnswer
        && finding.code != .writesLost && !finding.concernsWholeLog && !lines.isTold(finding)
        && !(finding.evidence.isEmpty && FindingCode.reservations.contains(finding.code)
          && !report.verdictParts.explained)
        && !isInTitle(finding) && !isCause(finding) && !isLongOver(finding)
        && !report.steps.contains {
          $0.answers.contains(finding.code) && ($0.member != nil || report.bearing == .problem)
            && Unnamed.name($0.member) == Unnamed.name(finding.member)
        }
    }
    for finding in serious.prefix(Self.most) {
      // These name their own time.
      let isTimed = FindingCode.reservations.contains(finding.code) || finding.code == .dcsUnreachable
      rows.append(
        Answer(
          .also,
          timeText(isTimed ? nil : finding.evidence.first?.at) + finding.summary,
          style: finding.severity.style
        )
      )
    }
  }

  /// Whether passing trouble lies minutes before the incident that is explained, and has left nothing to do.
  private func isLongOver(_ finding: Finding) -> Bool {
    // The answers tell what is left of it.
    if Self.passing.contains(finding.code), report.verdict.asked != nil { return true }
    guard Self.passing.contains(finding.code), let main = report.mainIncidentIndex, let last = finding.evidence.last?.at
    else { return false }
    return last + Self.longAgo < report.incidents[main].startedAt
      && !report.steps.contains { $0.answers.contains(finding.code) }
  }

  private func isCause(_ finding: Finding) -> Bool {
    [.standbyStalled, .dcsMemberLost].contains(finding.code)
      && report.incidents.contains { $0.rootCause.evidence.contains(where: finding.evidence.contains) }
  }

  /// A title that names what is broken has every member that is out of service, cut off or not replicating.
  private func isInTitle(_ finding: Finding) -> Bool {
    let isIdle =
      finding.code == .atRisk
      && report.steps.contains { [.inspectCluster, .fixNetwork].contains($0.code) && $0.member == finding.member }
    return FindingCode.reservations.contains(finding.code) && report.verdictParts.lack != nil
      && report.cluster.members.contains {
        $0.name == finding.member
          && ([.stopped, .unreachable].contains($0.stateAtEnd) || $0.stateAtEnd.isFine && isIdle)
      }
  }

  /// Once a step answers the deciding line, the symptoms beside it add nothing.
  private mutating func addOtherLines() {
    let isAnswered = report.bearing == .harmless || report.decidingLine(of: nil) != nil && !report.steps.isEmpty
    let isBlank = report.verdict.status == .unknown && report.bearing == nil
    let others = report.notable.filter { line in
      !lines.isTold(line) && (line.severity != .info || isBlank && line.noise != true)
        && (!isAnswered || line.cause == true && line.open != false || line.advice == nil && line.severity == .critical)
    }
    let timeline: [TimelineEntry] = report.timelineOutsideIncidents ?? []
    let inTimeline = Set(timeline.map(\.evidence))
    let onScreen = Set(timeline.filter(\.tellsOfChange).suffix(Summary.mostLastRows).map(\.evidence))
    func isPast(_ line: Notable) -> Bool {
      // If the title tells no trouble, the screen must have the warning that began it.
      if isBlank, line.severity != .info, !onScreen.contains(line.evidence) { return false }
      return inTimeline.contains(line.evidence) && (line.open == false || line.severity == .info && line.open != true)
    }
    let shown = (others.filter { !isPast($0) } + others.filter(isPast)).prefix(Self.most)
    for line in shown {
      let advice = line.open ?? (line.cause == true || report.input.isPost) ? advice(for: line) : []
      rows += lines.rows(.also, line).map { $0.past(if: isPast(line) && advice.isEmpty) } + advice
    }
    guard others.count > Self.most else { return }
    let more = "The log has \(countText(others.count - Self.most, "more line")) worth checking."
    rows.append(Answer(.also, more, style: .faint).past(if: others.count { !isPast($0) } <= Self.most))
  }

  /// The plan has already judged the lines of a member that it repairs.
  private mutating func addGraveLines() {
    let repaired = report.steps.compactMap(\.member)
    let grave = report.notable.filter { line in
      // Whoever pastes a few lines may be asking about the one that says why, although its trouble is over.
      let isAsked: Bool = report.input.isPost && line.cause == true && line.open == false
      return (isAsked || line.isGrave(besides: report.incidents)) && !lines.isTold(line)
        && (line.cause == true || !repaired.contains { $0 == line.member })
    }
    var meanings = Set([report.titleLine?.meaning, report.decidingLine(of: nil)?.meaning])
    for line in grave.filter({ meanings.insert($0.meaning).inserted }).prefix(Self.most) {
      rows.append(
        Answer(
          .also,
          line.open == false ? line.sentence : timeText(line.evidence.at) + line.placedMeaning,
          style: line.severity.style
        )
      )
    }
  }

  /// The plan has the step for the deciding line.
  private func advice(for line: Notable) -> [Answer] {
    guard let advice = line.advice, line.deciding != true || report.steps.isEmpty,
      !report.steps.contains(where: { $0.summary == advice }), !rows.contains(where: { $0.text == advice })
    else { return [] }
    return [Answer(.advice, advice)]
  }

  /// When something happened, for the beginning of a sentence.
  private func timeText(_ at: Instant?) -> String {
    at.flatMap { $0.isDated ? "At \(report.input.timeText($0)): " : nil } ?? ""
  }
}

extension Report {
  /// Whether several incidents are over, and the title tells of something else.
  var isPastBesideTrouble: Bool {
    incidents.count > (verdict.asked == nil ? 1 : 0) && chosenIncident == nil && !verdictParts.explained
      && !steps.isEmpty
      && incidents.allSatisfy { $0.status == .resolved }
  }

  /// The notable line that the verdict's title tells.
  var titleLine: Notable? { notable.first { verdictParts.evidence.contains($0.evidence) } }
}

extension Input {
  /// A long log may have a few lines that look like prose, too.
  var isPost: Bool { proseLines != nil && lines <= 500 }

  /// With the date if the log covers several days.
  func timeText(_ at: Instant) -> String {
    firstAt.map(dateText) == lastAt.map(dateText) ? coarseClockText(at) : startText(at)
  }
}
