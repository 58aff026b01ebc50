import Diagnosis
import Model
import Remediation

/// What every format says first about an incident.
struct IncidentSummary {
  /// Where the state of the cluster is told.
  enum Setting {
    /// In the title and under "Now", if the incident is the only one.
    case alone
    /// The same, but a last row says what is not known.
    case aboveDoubts
    case belowState
  }

  let incident: Incident
  /// Counted from 1.
  let number: Int
  let title: String
  let timeline: ShortTimeline
  /// The main rows; none if the title and the cause tell them all.
  let moments: [TimelineRow]
  private(set) var answers: [Answer] = []
  let store: StoreName
  private(set) var lines: LineRows

  /// `beforeSteps` says that the plan follows.
  init(at index: Int, in report: Report, beforeSteps: Bool = false, setting: Setting = .alone) {
    let (incident, store) = (report.incidents[index], report.store)
    (self.incident, self.store, number) = (incident, store, index + 1)
    let state = report.incidents.count == 1 && setting != .belowState ? report.verdictParts : nil
    // All that happened to a replica is that it is broken.
    let isOfReplica = incident.kind == .replicaOutage && !incident.concernsClients && !incident.concernsData
    title = state?.lack.map { isOfReplica ? $0 : "\(incident.title); \($0)" } ?? report.title(at: index)
    lines = LineRows(report)
    timeline = ShortTimeline(incident, in: report)
    let found = timeline.mainRows
    // A fault that began no phase is no timeline, nor is the one second that a quoted line tells.
    let isGrowing =
      found.first?.phase.map {
        [.promotion, .detection, .dcsOutage].contains($0.name)
          || $0.to == nil && $0.seconds >= 1 && incident.rootCause.sign(proxy: "") != nil
      } ?? false
    let isOneInstant =
      isOfReplica && Set(found.map { $0.time.map(incident.timeText) }).count == 1
      && report.decidingLine(of: incident) != nil
    moments = found.count > 1 && !isOneInstant || isGrowing ? found : []
    let now = [state.flatMap { Self.now($0, hasDoubts: setting == .alone) }, Answers.failedRewind(in: incident)]
    let all =
      causes(in: report) + shortages + [
        Answer(.clients, clients(in: report, setting), style: incident.isFailing(in: report) ? .critical : .plain),
        Answer(.now, now.compactMap(\.self).joined(separator: " "), style: report.verdict.status.style),
        loss(in: report, setting), Answer(.lossReason, incident.impact.lostWrites.why?.text ?? ""),
        Answer(
          .waits,
          Answers.waits(
            of: incident,
            beside: moments.compactMap(\.phase),
            besideReason: report.decidingLine(of: incident)?.cause == true
          )
        ),
        Answer(.soon, beforeSteps ? "" : store.sentence(incident.followUps.joined(separator: " "))),
      ]
    answers = all.filter { !$0.text.isEmpty }
  }

  var style: Style { incident.impact.isDataHarmed ? .critical : .strong }

  /// The day, and the time if no timeline has it.
  var when: String {
    let start = incident.startedAt
    return start.isDated ? "\(moments.isEmpty || !start.hasDay ? startText(start) : dateText(start)) \(zoneName)" : ""
  }

  func answer(_ topic: Answer.Topic) -> String? { answers.first { $0.topic == topic }?.text }

  private static func now(_ state: Verdict.Parts, hasDoubts: Bool) -> String? {
    guard state.explained else { return state.title }
    guard hasDoubts, !state.doubts.isEmpty else { return state.service }
    return (state.service.map { $0 + " " } ?? "") + "The log does not show \(listText(state.doubts))."
  }

  /// One cause: a rule's words for a line are more exact than the conclusion that was drawn from the same line.
  private mutating func causes(in report: Report) -> [Answer] {
    let root = incident.rootCause
    let text = Answers.cause(of: incident)
    let own = [Answer(.cause, text, gist: text == root.explanation ? root.conclusion : nil)]
    let findings = incident.findings + (report.isPastBesideTrouble ? [] : report.findings)
    guard let line = report.decidingLine(of: incident) else {
      let known = lines.known(among: findings, most: 2, as: root.code == .unknown ? .known : .also)
      // Who pastes a few lines needs to see which one of them says why, and a shortage has no timeline to show.
      let isAsked =
        known.isEmpty
        && (report.input.isPost || [.saturation, .lastingTrouble].contains(incident.kind) && moments.isEmpty)
        && incident.status != .resolved
      return own + known + root.evidence.prefix(isAsked ? 1 : 0).map(lines.quote)
    }
    let rows: [Answer]
    let isOfBystander =
      incident.impact.writeOutage != nil && incident.kind != .replicaOutage && root.member != nil
      && ![nil, root.member, incident.newPrimary].contains(line.member)
    if isOfBystander, line.cause == true {
      rows = own + lines.rows(.also, line)
    } else if line.cause == true, !lines.isTold(line), root.code == .unknown || root.evidence.first == line.evidence {
      rows = lines.rows(.cause, line)
    } else if root.code == .unknown {
      rows = (root.evidence.contains(line.evidence) ? [] : own) + lines.rows(.trouble, line)
    } else {
      // Beside its cause, a symptom needs words only if a step speaks of it.
      let isCited =
        (root.evidence + incident.findings.filter { $0.code.rawValue == root.code.rawValue }.flatMap(\.evidence))
        .contains(line.evidence)
      let isLater = incident.status == .resolved && line.evidence.at ?? .undated > incident.endedAt ?? .undated
      let isNews =
        line.cause == true && !isCited || isLater || line.advice == nil
        || report.steps.contains { $0.code == .fixKnownProblem }
      let isAsked = line.cause == true || report.input.isPost
      rows = own + (isNews || isAsked ? lines.rows(isNews ? .trouble : nil, line) : [])
    }
    return rows + lines.known(among: findings, most: 1, as: .also)
  }

  /// What ran out at the same time, and is not the cause.
  private var shortages: [Answer] {
    incident.findings.filter { finding in
      [.diskFull, .connectionsExhausted].contains(finding.code)
        && finding.code.rawValue != incident.rootCause.code.rawValue && !lines.isTold(finding)
    }.map { Answer(.also, $0.summary, style: $0.severity.style) }
  }

  /// What the title and the timeline do not say about clients.
  private func clients(in report: Report, _ setting: Setting) -> String {
    let impact = incident.impact
    // A client may be hanging in its first failed write.
    let isUndecided =
      incident.status != .resolved && report.verdictParts.explained && report.verdictParts.service == nil
    let isNews =
      if let outage = impact.writeOutage {
        outage.to == nil
          ? (incident.isFailing(in: report)
            ? setting != .belowState || report.verdict.asked != nil : outage.observedBy != .cluster)
          : moments.isEmpty || outage.isOpenAtStart || outage.isEndVague
            || impact.writeOutages.count > Answers.mostOutages
      } else {
        incident.concernsClients && (impact.failedWrites != nil && !isUndecided || !impact.errors.isEmpty)
      }
    return isNews
      ? Answers.clients(of: incident, in: report, besideTimeline: setting != .alone && !moments.isEmpty) : ""
  }

  private func loss(in report: Report, _ setting: Setting) -> Answer {
    let other = setting == .alone || report.chosenIncident != nil ? nil : worseLoss(in: report)
    guard incident.hasLossToTell else { return other ?? Answer(.loss, "") }
    // The titles of the first release name no harm.
    let text = Answers.loss(in: incident, besideTitle: !report.isOfFirstRelease, isBrief: setting != .alone)
    let hasQueries = incident.impact.lostWrites.wal?.rows != nil
    let queries = hasQueries ? "check --format sql prints queries that list the rows." : nil
    let step = [incident.stepAfterLoss, queries].compactMap { $0.map { " " + $0 } }.joined()
    let own = text + (incident.warningOfOnlyCopy(in: report).map { " " + $0 } ?? "")
    let both = other.map { "\($0.text) Incident \(number): \(own)" } ?? own
    return Answer(.loss, both + step, style: other?.style ?? incident.impact.lostWrites.verdict.style, gist: both)
  }

  /// The answer for the other incident that is most likely to have lost writes, if that is likelier than for this one.
  private func worseLoss(in report: Report) -> Answer? {
    let worst = report.incidents.enumerated().max { $0.element.likelihoodOfLoss < $1.element.likelihoodOfLoss }
    guard let (index, other) = worst, other.likelihoodOfLoss > incident.likelihoodOfLoss else { return nil }
    let verdict = Answers.verdict(in: other, besideTitle: false, isAlone: false)
    let warning = other.warningOfOnlyCopy(in: report).map { " " + $0 } ?? ""
    return Answer(.loss, "Incident \(index + 1): \(verdict)\(warning)", style: other.impact.lostWrites.verdict.style)
  }
}
