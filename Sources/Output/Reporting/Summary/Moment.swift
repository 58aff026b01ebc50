import Diagnosis
import Model
import Remediation

/// One row of an incident's short timeline, with the phase that it belongs to.
struct Moment {
  /// Decides which moments stay if there are too many.
  enum Weight: Comparable {
    case detail, step, turn
  }

  /// Gives the order even if the moment has no time.
  var at: Instant
  var hasTime = true
  var text: String
  var weight = Weight.turn
  var phase: Phase?
  /// Whether it tells that a member has diverged, which the state and the steps tell as well.
  var isOfSplit = false

  /// Orders pasted lines, which share one instant.
  var line = 0

  /// The time; nil for pasted text without one.
  var time: Instant? { hasTime && at.isDated ? at : nil }
}

/// Chooses the moments of an incident that mattered.
struct MomentFinder {
  let incident: Incident
  let report: Report

  private static let counts = 2...8
  /// Turns are kept beyond that, as a timeline without one of them would not add up.
  private static let mostTurns = 16
  /// Less than this many seconds apart, two things are one moment.
  private static let instant = 1.0

  /// In time order.
  var moments: [Moment] {
    let fault = fault
    var all = phases.filter { $0 != fault.phase }.compactMap(beginning) + takeovers + service(after: fault) + repair
    // A fault of which nothing is known but its time adds nothing to another row of that time.
    let isBare = fault.phase == nil && firstCause.sign(proxy: proxy) == nil
    if !isBare || !all.contains(where: { $0.at.seconds(since: fault.at) < Self.instant }) { all.insert(fault, at: 0) }
    var texts: Set<String> = []
    all = all.filter { texts.insert($0.text).inserted || $0.weight == .turn }
    all += citedLines(besides: all).prefix(max(0, Self.counts.lowerBound - all.count))
    let kept = all.enumerated().sorted { ($1.element.weight, $0.offset) < ($0.element.weight, $1.offset) }
      .prefix(max(Self.counts.upperBound, min(Self.mostTurns, all.count { $0.weight == .turn })))
    return
      kept
      .sorted { ($0.element.at, $0.element.line, $0.offset) < ($1.element.at, $1.element.line, $1.offset) }
      .map(\.element)
  }

  /// Without those that would mislead beside the cause.
  private var phases: [Phase] {
    let isOfDCS =
      incident.kind == .dcsOutage && firstCause.code != .networkPartition || causes.contains(where: \.isOfDCS)
      || incident.findings.contains { $0.code == .dcsQuorumLost }
    let longest = incident.phases.filter { $0.name == .dcsOutage }.max { $0.seconds < $1.seconds }
    return incident.phases.filter { phase in
      switch phase.name {
      case .dcsOutage: isOfDCS && phase == longest
      // With several takeovers, it runs from the first fault to the last of them.
      case .detection:
        (phase.seconds > 0 || phase.to == nil) && takeovers.isEmpty
          && ![.poolerRestart, .proxyRestart].contains(firstCause.code)
      case .redundancyLost: !incident.hasNewLeader
      // The log ends before the old primary has made room for a successor.
      case .promotion:
        phase.member != nil
          || !incident.phases.contains { $0.name == .demotion && ($0.to.map { $0 > phase.from } ?? true) }
      default: true
      }
    }
  }

  // MARK: - The fault and the takeover

  private var faultAt: Instant { incident.milestones.faultAt ?? incident.startedAt }

  private var causes: [RootCause] { incident.outageAccounts.map(\.cause) + [incident.rootCause] }

  private var firstCause: RootCause { causes[0] }

  var fault: Moment {
    let cause = firstCause
    let names: [PhaseName] = [
      .detection, .dcsOutage, .stall, .unmanagedPrimary, .demotion, .routingOutage, .redundancyLost,
    ]
    if cause.isOfDCS, let phase = phases.first(where: { $0.name == .dcsOutage }), var failure = beginning(of: phase) {
      failure.weight = .turn
      return failure
    }

    let lines = incident.timeline.filter { $0.at == faultAt }
    // A primary that confirmed a write was not lost yet, whatever trouble it had before.
    let lastWrite = incident.impact.writeOutages.first.flatMap { outage in
      outage.observedBy == .client && [.containerStopped, .hostLost].contains(cause.code)
        && cause.member == incident.oldPrimary
        && outage.from < takeovers.first?.at ?? incident.milestones.leaderElectedAt ?? faultAt ? outage.from : nil
    }
    // Others notice a silence only after a while.
    let silence =
      cause.code == .patroniStalled
      ? phases.first { $0.name == .stall && $0.member == cause.member && $0.from < faultAt }?.from : nil
    let at = lastWrite.flatMap { $0.seconds(since: faultAt) >= Self.instant ? $0 : nil } ?? silence ?? faultAt
    let isFirstSignOutage =
      incident.impact.writeOutages.first.map { abs($0.from.seconds(since: at)) < Self.instant } == true
    let begun = phases.filter { abs($0.from.seconds(since: at)) < Self.instant }
    // A pooler that is killed logs nothing, so without a client only its new start has a time.
    if cause.code == .poolerRestart, incident.endedAt == at { return Moment(at: at, text: "the pooler starts again") }
    return Moment(
      at: at,
      hasTime: lines.isEmpty || lines.contains { $0.evidence.at != nil },
      text: cause.sign(proxy: proxy) ?? (isFirstSignOutage ? "writes stop" : "trouble begins")
        + (cause.member.map { incident.isOfEntrance ? "" : " on \($0)" } ?? ""),
      phase: names.lazy.compactMap { name in begun.first { $0.name == name } }.first
    )
  }

  /// The moment at which a phase begins; nil for phases that other moments tell.
  private func beginning(of phase: Phase) -> Moment? {
    let member = phase.member ?? "a member"
    let isBrief = phase.duration.map { $0 < Self.instant } ?? false
    // No line shows the end of such a phase, but it does not go on.
    let isOver = phase.to == nil && incident.status == .resolved
    func moment(_ text: String, _ weight: Moment.Weight) -> Moment {
      let hasTime = phase.evidence.isEmpty || phase.evidence.contains { $0.at != nil }
      return Moment(at: phase.from, hasTime: hasTime, text: text, weight: weight, phase: isOver ? nil : phase)
    }
    return switch phase.name {
    case .promotion where phase.member != nil && !incident.hasNewLeader && phase.member == incident.oldPrimary:
      moment("\(member) leads again", .turn)
    case .promotion where phase.to == nil:
      moment("\(member) \(isInOwnLog(phase) ? "begins" : "has begun") to take over", .turn)
    case .promotion: moment(isInOwnLog(phase) ? "\(member) takes over" : "\(member) has taken over by now", .turn)
    case .dualPrimary: moment("two members \(incident.impact.dualPrimary == .proven ? "" : "may ")accept writes", .turn)
    case .readOnlyWindow where phase.from == incident.milestones.routedAt:
      moment("\(proxy) sends clients to \(member)", .turn)
    case .readOnlyWindow: moment("clients reach a read-only server", .turn)
    case .detection where firstCause.code == .patroniStalled: moment("\(member) is missed", .detail)
    case .detection where !firstCause.isOfDCS: moment("trouble begins on \(member)", .step)
    case .clientRecovery where phase.to == nil && !isOver: moment("clients still cannot write", .turn)
    case .failsafe: moment("\(member) stays primary without the DCS", .turn)
    case .rejoin where phase.duration ?? .infinity >= 5 * Self.instant || incident.status != .resolved:
      moment("\(member) starts again", .step)
    case .demotion: moment("\(member) steps down", .step)
    // The DCS worked for the member that took over, so what lasts is no outage of it.
    case .dcsOutage
    where phase.to == nil && incident.hasNewLeader && incident.milestones.leaderElectedAt ?? phase.from > phase.from:
      Moment(at: phase.from, text: "\(member)'s requests to the DCS fail", weight: .step)
    case .dcsOutage: moment("requests to the DCS fail", .step)
    case .stall where firstCause.code != .patroniStalled: moment("\(member) falls silent", .detail)
    case .unmanagedPrimary where ![.patroniStalled, .patroniStopped].contains(firstCause.code):
      moment("\(member) runs on without its manager", .detail)
    case .election where !isBrief: moment("the standbys compete to lead", .detail)
    case .routingOutage where !isBrief: moment("\(proxy) has no server for writes", .detail)
    default: nil
    }
  }

  /// Other members notice a new leader only in their next round or after a restart.
  private func isInOwnLog(_ promotion: Phase) -> Bool {
    guard promotion.member != nil else {
      let own = [EventKind.leaderAcquired, .promotionRequested, .timelineSelected].map(\.rawValue)
      return incident.timeline.contains { own.contains($0.kind) }
    }
    let logs = report.input.sources.filter { $0.member == promotion.member }
    guard !logs.isEmpty else { return !report.coverage.contains { $0.member == promotion.member && $0.source == nil } }
    return logs.contains {
      $0.firstAt ?? promotion.from <= promotion.from && promotion.from <= $0.lastAt ?? promotion.from
    }
  }

  private var proxy: String {
    report.input.sources.contains { $0.components.contains("haproxy") } ? "HAProxy" : "the proxy"
  }

  /// The takeovers before the last one, which alone is a phase.
  private var takeovers: [Moment] {
    (incident.interimLeaders ?? []).suffix(Answers.mostOutages).map {
      Moment(at: $0.from, text: "\($0.member ?? "a member") takes over")
    }
  }

  // MARK: - Writes

  private func service(after fault: Moment) -> [Moment] {
    let all = incident.impact.writeOutages
    let told = all.count > Answers.mostOutages ? all.filter { $0 == incident.impact.writeOutage } : all
    let moments = (told.flatMap { [start(of: $0, after: fault), end(of: $0)] } + [writable]).compactMap(\.self)
    let isQuiet =
      incident.status == .resolved && moments.isEmpty
      && !incident.phases.contains { [.redundancyLost, .promotion].contains($0.name) }
    guard isQuiet, let end = incident.endedAt, end > faultAt else { return moments }
    return [Moment(at: end, text: "the symptoms end")]
  }

  /// An outage is counted from the last write that worked, which may be a moment before the fault.
  private func start(of outage: ImpactWindow, after fault: Moment) -> Moment? {
    guard outage == incident.impact.writeOutages.first else {
      return Moment(at: outage.from, text: "writes stop again")
    }
    let isApart = !outage.isOpenAtStart && abs(outage.from.seconds(since: fault.at)) > 2 * Self.instant
    let words = incident.mayOutageBeginEarlier ? "writes stop at the latest" : "writes stop"
    return isApart ? Moment(at: outage.from, text: words) : nil
  }

  private func end(of outage: ImpactWindow) -> Moment? {
    let impact = incident.impact
    let failed = impact.failedWrites.flatMap { $0 > 0 && impact.isPlain ? "; \(groupedText($0)) had failed" : nil }
    let length =
      impact.otherWriteOutages.isEmpty || outage.isLowerBound ? "" : " after \(durationText(outage.countedSeconds))"
    let isWayInDoubt =
      incident.status != .resolved && outage.observedBy != .proxy
      && (report.verdictParts.doubts.contains(Verdict.writesDoubt)
        || report.steps.contains { [.restartProxy, .startPooler].contains($0.code) })
    let words =
      outage.observedBy == .client
      ? "writes work again"
      : isWayInDoubt ? "PostgreSQL is ready on \(incident.newPrimary ?? "the primary")" : "writes are possible again"
    return outage.to.map { Moment(at: $0, text: outage.isEndVague ? "the logs break off" : words + (failed ?? length)) }
  }

  /// Nil if it follows the takeover at once, or the first write follows it at once.
  private var writable: Moment? {
    guard let at = incident.milestones.writableAt, let member = incident.newPrimary,
      !incident.phases.contains(where: { $0.name == .promotion && at.seconds(since: $0.from) < 2 * Self.instant }),
      !incident.impact.writeOutages.compactMap(\.to).contains(where: { abs($0.seconds(since: at)) < Self.instant })
    else { return nil }
    let recovery = incident.phases.first { $0.name == .clientRecovery && $0.from == at }
    return Moment(at: at, text: "\(member) accepts writes", weight: .detail, phase: recovery)
  }

  // MARK: - The way back

  private var repair: [Moment] {
    let steps = incident.findings.compactMap { finding -> Moment? in
      let member = finding.member ?? "a member"
      switch finding.code {
      case .timelineSplit where finding.severity != .info:
        let fails = found(.memberStartFailed, on: finding.member) != nil
        var split = moment(
          finding,
          "\(member) has diverged"
            + (fails ? ", does not start" : isRewoundAtOnce(finding.member) ? ", is rewound" : ""),
          .turn
        )
        split?.isOfSplit = true
        split?.phase = incident.phases.first {
          $0.name == .timelineSplit && $0.member == finding.member
            && (finding.evidence.first?.at ?? $0.from).seconds(since: $0.from) > -Self.instant
        }
        return split
      case .memberStartFailed where !incident.findings.contains { $0.code == .timelineSplit && $0.severity != .info }:
        return moment(finding, "\(member) does not start", .step)
      case .walRemoved: return moment(finding, "WAL that \(member) needs is gone", .step)
      case .rewindRan where !isRewoundAtOnce(finding.member): return moment(finding, "\(member) is rewound", .step)
      case .rewindFailed: return moment(finding, "pg_rewind fails on \(member)", .step)
      case .reinitRan: return moment(finding, "\(member) is rebuilt (reinit)", .step)
      default: return nil
      }
    }
    guard let lost = incident.phases.first(where: { $0.name == .redundancyLost }), let back = lost.to,
      incident.status == .resolved, incident.milestones.redundancyRestoredAt != nil || lost.duration == nil
    else { return steps }
    let isAlone =
      incident.phases.allSatisfy { $0.name != .rejoin || $0.member == lost.member }
      && (incident.kind != .replicaOutage
        || incident.findings.allSatisfy { $0.code != .replicationBroken || $0.member == lost.member })
    let wasLost = [incident.oldPrimary, incident.rootCause.member].contains(lost.member)
    let text =
      isAlone
      ? "\(lost.member ?? "the standby") \(wasLost ? "is back" : "replicates again")" : "the lost members are back"
    return steps + [Moment(at: back, hasTime: lost.duration != nil, text: text, line: .max)]
  }

  private func found(_ code: FindingCode, on member: String?) -> Finding? {
    incident.findings.first { $0.code == code && $0.member == member }
  }

  private func isRewoundAtOnce(_ member: String?) -> Bool {
    found(.timelineSplit, on: member)?.severity ?? .info != .info && found(.rewindRan, on: member) != nil
      && found(.memberStartFailed, on: member) == nil
  }

  // MARK: - Lines

  /// The lines that findings rest on, for an incident with few phases.
  private func citedLines(besides others: [Moment]) -> [Moment] {
    let told = incident.rootCause.evidence + [report.decidingLine(of: incident)?.evidence].compactMap(\.self)
    let cited = Set(incident.allEvidence).subtracting(told)
    var kinds: Set = [EventKind.leaderAcquired.rawValue]
    return incident.timeline.filter { entry in
      cited.contains(entry.evidence) && (incident.kind != .replicaOutage || entry.member == incident.rootCause.member)
        && others.allSatisfy { abs($0.at.seconds(since: entry.at)) >= Self.instant }
        && kinds.insert(entry.kind).inserted
    }
    .map { moment($0, $0.summary) }
  }

  private func moment(_ entry: TimelineEntry, _ text: String) -> Moment {
    Moment(at: entry.at, hasTime: entry.evidence.at != nil, text: text, weight: .step)
  }

  private func moment(_ finding: Finding, _ text: String, _ weight: Moment.Weight) -> Moment? {
    guard let line = finding.evidence.first else { return nil }
    if let at = line.at { return Moment(at: at, text: text, weight: weight) }
    let place = incident.timeline.firstIndex { $0.evidence == line }
    let at = (place.map { incident.timeline[$0] } ?? incident.timeline.last)?.at ?? incident.startedAt
    return Moment(at: at, hasTime: false, text: text, weight: weight, line: 1 + (place ?? incident.timeline.count))
  }
}

extension Impact {
  /// Whether a client saw both ends of a single outage, so that title and timeline say all there is about clients.
  var isPlain: Bool {
    guard let outage = writeOutage, otherWriteOutages.isEmpty else { return false }
    return outage.observedBy == .client && outage.to != nil && !outage.isLowerBound
  }
}

extension Phase {
  /// How long it took, or has taken so far.
  var seconds: Double { duration ?? minimum ?? 0 }
}

extension Incident {
  fileprivate var isOfEntrance: Bool { kind == .poolerOutage || kind == .routingOutage }
}

extension Incident {
  /// The waits that are over, and that made up a good part of an outage that was not brief.
  var longWaits: [DowntimeSegment] {
    let total = downtime.reduce(0) { $0 + ($1.duration ?? 0) }
    guard total >= 5 else { return [] }
    return downtime.filter { !$0.isVague && $0.duration ?? 0 >= total / 5 }
  }

  /// Whether the wait began with the outage, at a time that the log only bounds.
  func isStartVague(of wait: DowntimeSegment) -> Bool {
    impact.writeOutage.map { $0.isStartVague && $0.from == wait.from } ?? false
  }

  /// Whether no client shows when writes stopped, and the fault was logged well before the line that proves the stop.
  var mayOutageBeginEarlier: Bool {
    guard let outage = impact.writeOutages.first, outage.observedBy != .client, !outage.isStartVague else {
      return false
    }
    return outage.from.seconds(since: milestones.faultAt ?? startedAt) > 2
  }

  /// Whether a wait may have begun before the outage is known to have.
  func mayBeginEarlier(_ wait: DowntimeSegment) -> Bool {
    mayOutageBeginEarlier && wait.from.seconds(since: impact.writeOutages.first?.from ?? wait.from) < 1
  }
}

extension DowntimeSegment {
  /// An outage is counted from the last write, a moment before the phase in which it waits.
  func isSameTime(as phase: Phase) -> Bool {
    guard let to, let end = phase.to, phase.duration != nil else { return false }
    return (-1..<2).contains(phase.from.seconds(since: from)) && abs(end.seconds(since: to)) < 1
  }
}
