import Diagnosis
import Model
import Remediation

/// The parts of a report between diagnosis and verdict; they stay apart, since later lines continue only some of them.
struct DraftReport {
  let log: CorrelatedLog
  let lines: NotableLines
  let sources: [InputSource]
  /// What the lines of this stretch show.
  var own: Report
  var past: Past
  let isLast: Bool
  /// Incidents that were over by then are left out.
  let since: Instant?
  /// Why lines or answers are missing, as a clause.
  let whyIncomplete: String?
  var settings = SettingAnswers()

  /// These limit what is known of each incident, or threaten the next one.
  private static let generalFindings: [FindingCode] = [
    .missingSource, .truncatedLog, .clockSkew, .dcsMemberLost, .dcsSingleMember,
  ]

  /// All parts together.
  var report: Report {
    var report = isLast ? past.whole(own) : own
    let risks = lines.riskIncidents
    if !risks.isEmpty {
      // One that was over in earlier lines may have returned.
      let ids = Set(risks.map(\.id))
      let others = report.incidents.filter { !ids.contains($0.id) }
      report.incidents = (others + risks).sorted { $0.startedAt < $1.startedAt }
    }
    if isLast { addUndated(to: &report) }
    if let since { report.incidents.removeAll { $0.status == .resolved && ($0.endedAt ?? since) < since } }
    // The lines that are missing may not be harmless.
    if whyIncomplete != nil { report.findings.removeAll { $0.code == .harmlessMessage } }
    settings.addFindings(to: &report)
    return report
  }

  /// Lines without a time stand at the end of the log, but may tell of any of its stretches.
  private func addUndated(to report: inout Report) {
    let isWhole = since == nil && log.log.firstAt.isDated
    let incident = isWhole ? log.undatedIncident(besides: report.incidents) : nil
    if let incident { report.incidents.insert(incident, at: 0) }
    let told = Set(incident?.timeline ?? [])
    let rows = log.undatedRows.filter { !told.contains($0) }
    if !rows.isEmpty { report.timelineOutsideIncidents = (report.timelineOutsideIncidents ?? []) + rows }
  }

  /// Adds the advice that can wait: for each incident, and for findings that neither those nor the coverage answer.
  mutating func addFollowUps(by context: AdviceContext) {
    let general = log.findings.filter { Self.generalFindings.contains($0.code) }
    for (index, facts) in log.facts.enumerated() {
      var incident = log.incidents[index]
      incident.findings += general
      own.incidents[index].remediation = context.followUps(of: incident, facts: facts)
    }
    let said = Set(own.incidents.flatMap(\.remediation).map(\.code) + [.collectMoreLogs])
    own.remediation = context.followUps(of: log.findings).filter { !$0.answers.isEmpty && !said.contains($0.code) }
  }

  /// The past as the next stretch sees it.
  func past(including advised: Report, _ context: AdviceContext) -> Past {
    let ids = Set(lines.riskIncidents.map(\.id))
    var next = past
    next.add(own.withLessons(of: advised), risks: advised.incidents.filter { ids.contains($0.id) }, on: log, context)
    return next
  }
}

extension Report {
  /// With what rules advise after its incidents, which later lines do not tell again.
  fileprivate func withLessons(of advised: Report) -> Report {
    let steps = Dictionary(advised.incidents.map { ($0.id, $0.remediation) }) { first, _ in first }
    var report = self
    for (index, incident) in incidents.enumerated() {
      let lessons = steps[incident.id, default: []].filter { $0.code == .fixKnownProblem && $0.urgency != .now }
      report.incidents[index].remediation = lessons + incident.remediation
    }
    return report
  }
}
