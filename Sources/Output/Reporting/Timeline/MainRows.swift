import Diagnosis
import Model
import Remediation

/// Finds the turns of an incident: its fault, the beginnings of its phases, the edges of its outages and its repair.
struct MainRows {
  let incident: Incident
  let report: Report

  /// Less than this many seconds apart, two things are one moment.
  private static let instant = 1.0
  /// Patroni logs a divergence at each start of the server, and again with the output of pg_rewind, in seconds.
  private static let repairReach = 30.0

  /// The fault comes first.
  var rows: [TimelineRow] {
    let fault = fault
    var all = phases.filter { $0 != fault.phase }.compactMap(beginning) + takeovers + service(after: fault) + repair
    // A fault of which nothing is known but its time adds nothing to another row of that time.
    let isBare = fault.phase == nil && incident.risk == nil && firstCause.sign(proxy: proxy) == nil
    if !isBare || !all.contains(where: { $0.at.seconds(since: fault.at) < Self.instant }) { all.insert(fault, at: 0) }
    var texts: Set<String> = []
    all = all.filter { texts.insert($0.text).inserted || $0.weight == .turn }
    return all + citedLines(besides: all).prefix(max(0, 2 - all.count))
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

  private var fault: TimelineRow {
    if let risk = incident.risk { return TimelineRow(at: incident.startedAt, text: risk.words.beginning) }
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
    let begun = phases.filter { $0.from > min(at, faultAt) - Self.instant && $0.from < at + Self.instant }
    // A pooler that is killed logs nothing, so without a client only its new start has a time.
    if cause.code == .poolerRestart, incident.endedAt == at {
      return TimelineRow(at: at, text: "the pooler starts again")
    }
    var row = TimelineRow(
      at: at,
      hasTime: lines.isEmpty || lines.contains(where: \.hasTime),
      text: cause.sign(proxy: proxy) ?? (isFirstSignOutage ? "writes stop" : incident.shortTitle ?? incident.title),
      phase: names.lazy.compactMap { name in begun.first { $0.name == name } }.first
    )
    // Routine lines are no events of the timeline, so without one the time is that of the last heartbeat.
    let isVague = incident.impact.writeOutages.first?.isStartVague(inLogUpTo: report.input.lastAt) ?? true
    row.isEarliest = isVague && row.hasTime && !lines.contains(where: \.hasTime) && cause.code != .patroniStalled
    guard cause.sign(proxy: proxy) == nil else {
      row.statement = cause.statement
      return row
    }
    if isFirstSignOutage { return row.stated(by: .clientWriteSucceeded, reach: 0) }
    // Without a cause that is an act, the first symptom opens the list.
    if let place = incident.timeline.firstIndex(where: { $0.at == faultAt && $0.tellsOfChange }) {
      (row.text, row.place) = (incident.timeline[place].plainSummary, place)
      row.entries = [incident.timeline[place]]
    }
    return row
  }

  /// The moment at which a phase begins; nil for phases that other moments tell.
  private func beginning(of phase: Phase) -> TimelineRow? {
    let member = phase.member ?? "a member"
    let isBrief = phase.duration.map { $0 < Self.instant } ?? false
    // No line shows the end of such a phase, but it does not go on.
    let isOver = phase.to == nil && incident.status == .resolved
    func moment(_ text: String, _ weight: TimelineRow.Weight) -> TimelineRow {
      let hasTime = phase.evidence.isEmpty || phase.evidence.contains { $0.at != nil }
      var row = TimelineRow(at: phase.from, hasTime: hasTime, text: text, weight: weight, phase: isOver ? nil : phase)
      // It follows the line with which the second server accepts writes.
      if phase.name == .dualPrimary { row.place = incident.timeline.count }
      row.statement = phase.statement(isRouted: phase.from == incident.milestones.routedAt)
      return row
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
    case .detection where !firstCause.isOfDCS:
      moment("\(member) is missed", firstCause.code == .patroniStalled ? .detail : .step)
    case .clientRecovery where phase.to == nil && !isOver: moment("clients still cannot write", .turn)
    case .failsafe: moment("\(member) stays primary without the DCS", .turn)
    case .rejoin where phase.duration ?? .infinity >= 5 * Self.instant || incident.status != .resolved:
      moment("\(member) starts again", .step)
    case .demotion: moment("\(member) steps down", .step)
    // The DCS worked for the member that took over, so what lasts is no outage of it.
    case .dcsOutage
    where phase.to == nil && incident.hasNewLeader && incident.milestones.leaderElectedAt ?? phase.from > phase.from:
      TimelineRow(at: phase.from, text: "\(member)'s requests to the DCS fail", weight: .step)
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
  private var takeovers: [TimelineRow] {
    (incident.interimLeaders ?? []).suffix(Answers.mostOutages).map {
      TimelineRow(at: $0.from, text: "\($0.member ?? "a member") takes over").stated(by: .leaderAcquired, of: $0.member)
    }
  }

  // MARK: - Writes

  private func service(after fault: TimelineRow) -> [TimelineRow] {
    let all = incident.impact.writeOutages
    let told = all.count > Answers.mostOutages ? all.filter { $0 == incident.impact.writeOutage } : all
    let moments = (told.flatMap { [start(of: $0, after: fault), end(of: $0)] } + [writable]).compactMap(\.self)
    let isQuiet =
      incident.status == .resolved && moments.isEmpty
      && !incident.phases.contains { [.redundancyLost, .promotion].contains($0.name) }
    guard isQuiet, let end = incident.endedAt, end > fault.at else { return moments }
    return [TimelineRow(at: end, text: incident.risk?.words.end ?? "the symptoms end", place: .max)]
  }

  /// An outage is counted from the last write that worked, which may be a moment before the fault.
  private func start(of outage: ImpactWindow, after fault: TimelineRow) -> TimelineRow? {
    let isFirst = outage == incident.impact.writeOutages.first
    let isApart = !outage.isOpenAtStart && abs(outage.from.seconds(since: fault.at)) > 2 * Self.instant
    guard !isFirst || isApart else { return nil }
    let doubt = incident.mayOutageBeginEarlier ? " at the latest" : ""
    // A single write between two outages ends the first before it begins the second.
    let isAtEnd = incident.impact.writeOutages.contains { $0 != outage && $0.to == outage.from }
    return TimelineRow(at: outage.from + (isAtEnd ? 0.001 : 0), text: "writes stop" + (isFirst ? doubt : " again"))
      .stated(by: .clientWriteSucceeded, reach: 0)
  }

  private func end(of outage: ImpactWindow) -> TimelineRow? {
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
    guard let end = outage.to else { return nil }
    if outage.isEndVague { return TimelineRow(at: end, text: "the logs break off", place: .max) }
    return TimelineRow(at: end, text: words + (failed ?? length), place: .max).stated(
      by: .clientWriteSucceeded,
      reach: 0
    )
  }

  /// Nil if it follows the takeover at once, or the first write follows it at once.
  private var writable: TimelineRow? {
    guard let at = incident.milestones.writableAt, let member = incident.newPrimary,
      !incident.phases.contains(where: { $0.name == .promotion && at.seconds(since: $0.from) < 2 * Self.instant }),
      !incident.impact.writeOutages.compactMap(\.to).contains(where: { abs($0.seconds(since: at)) < Self.instant })
    else { return nil }
    let recovery = incident.phases.first { $0.name == .clientRecovery && $0.from == at }
    return TimelineRow(at: at, text: "\(member) accepts writes", weight: .detail, phase: recovery)
      .stated(by: .serverReady, .timelineSelected, of: member)
  }

  // MARK: - The way back

  private static let rewind: [EventKind] = [.rewindSucceeded, .rewindStarted, .serverShutdownRequested]

  private var repair: [TimelineRow] {
    let steps = incident.findings.compactMap { finding -> TimelineRow? in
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
        let outcome: [EventKind] = fails ? [.serverStartFailed] : isRewoundAtOnce(finding.member) ? Self.rewind : []
        split?.statement = TimelineRow.Statement(
          kinds: [.timelineDiverged, .rewindDiverged] + outcome,
          member: finding.member,
          reach: Self.repairReach
        )
        split?.phase = incident.phases.first {
          $0.name == .timelineSplit && $0.member == finding.member
            && (finding.evidence.first?.at ?? $0.from).seconds(since: $0.from) > -Self.instant
        }
        return split
      case .memberStartFailed where !incident.findings.contains { $0.code == .timelineSplit && $0.severity != .info }:
        return moment(finding, "\(member) does not start", .step)?.stated(by: .serverStartFailed, of: finding.member)
      case .walRemoved:
        return moment(finding, "WAL that \(member) needs is gone", .step)?.stated(by: .replicationWALMissing)
      case .rewindRan where !isRewoundAtOnce(finding.member):
        return moment(finding, "\(member) is rewound", .step)?
          .stated(by: .rewindSucceeded, .rewindDiverged, of: finding.member, reach: Self.repairReach)
      case .rewindFailed:
        return moment(finding, "pg_rewind fails on \(member)", .step)?.stated(by: .rewindFailed, of: finding.member)
      case .reinitRan:
        return moment(finding, "\(member) is rebuilt (reinit)", .step)?
          .stated(by: .cloneSucceeded, .cloneStarted, .cloneDataRemoved, of: finding.member)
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
    let row = TimelineRow(at: back, hasTime: lost.duration != nil, text: text, place: .max)
    return steps + [isAlone ? row.stated(by: .replicationStreaming, .clusterMemberListed, of: lost.member) : row]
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
  private func citedLines(besides others: [TimelineRow]) -> [TimelineRow] {
    let told = incident.rootCause.evidence + [report.decidingLine(of: incident)?.evidence].compactMap(\.self)
    let cited = Set(incident.allEvidence).subtracting(told)
    var kinds: Set = [EventKind.leaderAcquired.rawValue]
    return incident.timeline.enumerated().filter { _, entry in
      cited.contains(entry.evidence) && (incident.kind != .replicaOutage || entry.member == incident.rootCause.member)
        && others.allSatisfy { abs($0.at.seconds(since: entry.at)) >= Self.instant }
        && kinds.insert(entry.kind).inserted
    }
    .map { TimelineRow($1, place: $0, weight: .step) }
  }

  private func moment(_ finding: Finding, _ text: String, _ weight: TimelineRow.Weight) -> TimelineRow? {
    guard let line = finding.evidence.first else { return nil }
    if let at = line.at { return TimelineRow(at: at, text: text, weight: weight) }
    let place = incident.timeline.firstIndex { $0.evidence == line }
    let at = (place.map { incident.timeline[$0] } ?? incident.timeline.last)?.at ?? incident.startedAt
    return TimelineRow(at: at, hasTime: false, text: text, weight: weight, place: place ?? incident.timeline.count)
  }
}

extension Phase {
  /// The lines with which it begins; `isRouted` says that it begins when the proxy marks the new primary UP.
  fileprivate func statement(isRouted: Bool) -> TimelineRow.Statement? {
    switch name {
    case .promotion: .init(kinds: [.leaderAcquired, .promotionRequested], member: member)
    case .demotion: .init(kinds: [.leaderDemoting, .leaderDemoted, .serverShutdownRequested], member: member)
    case .readOnlyWindow: .init(kinds: [isRouted ? .proxyServerUp : .clientWriteFailed])
    case .routingOutage: .init(kinds: [.proxyNoServer])
    case .dcsOutage: .init(kinds: [.dcsUnreachable])
    case .failsafe: .init(kinds: [.dcsFailsafe], member: member)
    case .rejoin: .init(kinds: [.agentStarted, .serverStarting], member: member)
    default: nil
    }
  }
}
