import Model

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
  /// Orders pasted lines, which share one instant.
  var line = 0

  /// The time; nil for pasted text without one.
  var time: Instant? { hasTime && at.isDated ? at : nil }
}

/// Chooses the moments of an incident that mattered.
struct MomentFinder {
  let incident: Incident
  let report: Report

  private static let counts = 4...8
  /// Less than this many seconds apart, two things are one moment.
  private static let instant = 1.0

  /// In time order.
  var moments: [Moment] {
    let fault = fault
    var all =
      incident.phases.filter { $0 != fault.phase }.compactMap(beginning) + takeovers + service + otherOutages + repair
    // Where the log begins with the takeover, no line shows a fault before it.
    if fault.phase != nil || incident.rootCause.code != .unknown || !all.contains(where: { $0.at == fault.at }) {
      all.insert(fault, at: 0)
    }
    var texts: Set<String> = []
    all = all.filter { $0.weight == .turn || texts.insert($0.text).inserted }
    all += citedLines(besides: all).prefix(max(0, Self.counts.lowerBound - all.count))
    let kept = all.enumerated().sorted { ($1.element.weight, $0.offset) < ($0.element.weight, $1.offset) }
    return kept.prefix(Self.counts.upperBound)
      .sorted { ($0.element.at, $0.element.line, $0.offset) < ($1.element.at, $1.element.line, $1.offset) }.map(
        \.element
      )
  }

  // MARK: - The fault and the takeover

  private var faultAt: Instant { incident.milestones.faultAt ?? incident.startedAt }

  private var fault: Moment {
    let names: [PhaseName] = [
      .detection, .dcsOutage, .stall, .unmanagedPrimary, .demotion, .routingOutage, .redundancyLost,
    ]
    let begun = incident.phases.filter { abs($0.from.seconds(since: faultAt)) < Self.instant }
    let lines = incident.timeline.filter { $0.at == faultAt }
    return Moment(
      at: faultAt,
      hasTime: lines.isEmpty || lines.contains { $0.evidence.at != nil },
      text: firstSign,
      phase: names.lazy.compactMap { name in begun.first { $0.name == name } }.first
    )
  }

  /// The cause in a few words; its explanation follows the timeline.
  private var firstSign: String {
    let cause = incident.outageAccounts.first?.cause ?? incident.rootCause
    let member = cause.member ?? "a server"
    return switch cause.code {
    case .containerStopped: "\(member)'s container stops"
    case .hostLost: "\(member) is lost"
    case .postmasterCrash, .backendCrash: "PostgreSQL crashes on \(member)"
    case .outOfMemory: "\(member) runs out of memory"
    case .diskFull: "\(member)'s disk is full"
    case .patroniStalled: "Patroni falls silent on \(member)"
    case .postgresStalled: "PostgreSQL hangs on \(member)"
    case .networkPartition: "\(member) is cut off"
    case .dcsQuorumLost, .dcsUnreachable, .dcsSlow, .dcsFull: "trouble with the DCS begins"
    case .operatorSwitchover, .operatorFailover: "a change of leader is requested"
    case .operatorRestart: "\(member) is stopped on request"
    case .proxyRestart: "\(proxy) goes down"
    case .poolerRestart: "the pooler goes down"
    case .connectionsExhausted: "connections run out"
    default: "trouble begins" + (cause.member.map { " on \($0)" } ?? "")
    }
  }

  /// The moment at which a phase begins; nil for phases that other moments tell.
  private func beginning(of phase: Phase) -> Moment? {
    let member = phase.member ?? "a member"
    let isBrief = phase.duration.map { $0 < Self.instant } ?? false
    func moment(_ text: String, _ weight: Moment.Weight) -> Moment {
      let hasTime = phase.evidence.isEmpty || phase.evidence.contains { $0.at != nil }
      return Moment(at: phase.from, hasTime: hasTime, text: text, weight: weight, phase: phase)
    }
    return switch phase.name {
    case .promotion where phase.member != nil && incident.kind == .dcsOutage && phase.member == incident.oldPrimary:
      moment("\(member) leads again", .turn)
    case .promotion where phase.to == nil:
      moment("\(member) \(isInOwnLog(phase) ? "begins" : "has begun") to take over", .turn)
    case .promotion: moment(isInOwnLog(phase) ? "\(member) takes over" : "\(member) has taken over by now", .turn)
    case .dualPrimary: moment("two members \(incident.impact.dualPrimary == .proven ? "" : "may ")accept writes", .turn)
    case .readOnlyWindow where phase.from == incident.milestones.routedAt:
      moment("\(proxy) sends clients to \(member)", .turn)
    case .readOnlyWindow: moment("clients reach a read-only server", .turn)
    case .failsafe: moment("\(member) stays primary without the DCS", .turn)
    case .rejoin: moment("\(member) starts again", .step)
    case .demotion: moment("\(member) steps down", .step)
    case .dcsOutage: moment("requests to the DCS fail", .step)
    case .stall: moment("\(member) falls silent", .detail)
    case .unmanagedPrimary: moment("\(member) runs on without its manager", .detail)
    case .election where !isBrief: moment("the standbys compete to lead", .detail)
    case .routingOutage where !isBrief: moment("\(proxy) has no server for writes", .detail)
    default: nil
    }
  }

  /// Other members notice a new leader only in their next round or after a restart.
  private func isInOwnLog(_ promotion: Phase) -> Bool {
    guard promotion.member != nil else { return true }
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
    let last = incident.phases.first { $0.name == .promotion }
    return entries(.leaderAcquired).filter { entry in
      last.map { entry.at < $0.from && entry.member != $0.member } ?? false
    }
    .map { moment($0, "\($0.member ?? "a member") takes over") }
  }

  // MARK: - Writes

  private var service: [Moment] {
    let outage = incident.impact.writeOutage
    var moments: [Moment] = []
    // An outage is counted from the last write that worked, a moment before the fault.
    if let outage, !outage.isOpenAtStart, abs(outage.from.seconds(since: faultAt)) > 2 * Self.instant {
      moments.append(
        Moment(
          at: outage.from,
          text: outage.observedBy == .client ? "the last write works" : "writes stop",
          weight: outage == incident.impact.writeOutages.first ? .step : .turn
        )
      )
    }
    if let writable = incident.milestones.writableAt, let member = incident.newPrimary,
      outage?.to.map({ abs($0.seconds(since: writable)) >= Self.instant }) ?? true
    {
      let recovery = incident.phases.first { $0.name == .clientRecovery && $0.from == writable }
      moments.append(Moment(at: writable, text: "\(member) accepts writes", weight: .detail, phase: recovery))
    }
    guard let outage, let end = outage.to else {
      let isQuiet =
        incident.status == .resolved && moments.isEmpty && !incident.phases.contains { $0.name == .redundancyLost }
      guard isQuiet, let end = incident.endedAt, end > faultAt else { return moments }
      return [Moment(at: end, text: "the symptoms end")]
    }
    let failed = incident.impact.failedWrites.flatMap {
      $0 > 0 && incident.impact.isPlain ? "; \(groupedText($0)) had failed" : nil
    }
    let words = outage.observedBy == .client ? "writes work again\(failed ?? "")" : "writes are possible again"
    return moments + [Moment(at: end, text: outage.isEndVague ? "the logs break off" : words)]
  }

  /// A single further outage; more would crowd the rest out.
  private var otherOutages: [Moment] {
    guard let outage = incident.impact.otherWriteOutages.first, incident.impact.otherWriteOutages.count == 1,
      let end = outage.to
    else { return [] }
    let isSecond = outage != incident.impact.writeOutages.first
    let back = Moment(at: end, text: outage.observedBy == .client ? "writes work again" : "writes are possible again")
    return (isSecond ? [Moment(at: outage.from, text: "writes stop again")] : []) + [back]
  }

  // MARK: - The way back

  private var repair: [Moment] {
    let steps = incident.findings.compactMap { finding -> Moment? in
      let member = finding.member ?? "a member"
      switch finding.code {
      case .timelineSplit where finding.severity != .info:
        let fails = incident.findings.contains { $0.code == .memberStartFailed && $0.member == finding.member }
        var split = moment(
          finding,
          fails ? "\(member) has diverged, does not start" : "\(member) turns out to have diverged",
          .turn
        )
        split?.phase = incident.phases.first { $0.name == .timelineSplit && $0.member == finding.member }
        return split
      case .memberStartFailed where !incident.findings.contains { $0.code == .timelineSplit && $0.severity != .info }:
        return moment(finding, "\(member) does not start", .step)
      case .walRemoved: return moment(finding, "WAL that \(member) needs is gone", .step)
      case .rewindRan: return moment(finding, "\(member) is rewound", .step)
      case .rewindFailed: return moment(finding, "pg_rewind fails on \(member)", .step)
      case .reinitRan: return moment(finding, "\(member) is rebuilt (reinit)", .step)
      default: return nil
      }
    }
    guard let lost = incident.phases.first(where: { $0.name == .redundancyLost }), let back = lost.to,
      incident.status == .resolved, incident.milestones.redundancyRestoredAt != nil || lost.duration == nil
    else { return steps }
    let isAlone = incident.phases.allSatisfy { $0.name != .rejoin || $0.member == lost.member }
    let text = isAlone ? "\(lost.member ?? "the standby") is back" : "the lost members are back"
    return steps + [Moment(at: back, hasTime: lost.duration != nil, text: text, line: .max)]
  }

  // MARK: - Lines

  /// The lines that cause and findings rest on, for an incident with few phases.
  private func citedLines(besides others: [Moment]) -> [Moment] {
    let cited = Set(incident.allEvidence)
    var (times, kinds) = (Set(others.map(\.at)), Set([EventKind.leaderAcquired.rawValue]))
    return incident.timeline.filter {
      cited.contains($0.evidence) && times.insert($0.at).inserted && kinds.insert($0.kind).inserted
    }
    .map { moment($0, $0.summary) }
  }

  private func entries(_ kind: EventKind) -> [TimelineEntry] { incident.timeline.filter { $0.kind == kind.rawValue } }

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
