import Algorithms
import Model
import State

/// The rows that the first screen leaves to its sentences: what made an outage possible or long, and its other edges.
struct Circumstances {
  let incident: Incident
  let report: Report

  var rows: [TimelineRow] { requests + incident.findings.compactMap(obstacle) + laterLosses }

  /// A request precedes its effect, and a pasted `docker stop pg1` has no time, so both may lie outside the incident.
  private var requests: [TimelineRow] {
    let outside: [TimelineEntry] = report.timelineOutsideIncidents ?? []
    let cited: [TimelineEntry] = outside.filter { entry in
      entry.isOf(.operatorCommand, .operatorRequested, .runtimeStateChanged) && entry.at <= incident.startedAt
        && incident.rootCause.evidence.contains(entry.evidence)
    }
    return (cited + [pastedCommand(among: outside)].compacted()).distinct.map { TimelineRow($0, place: .min) }
  }

  private func pastedCommand(among outside: [TimelineEntry]) -> TimelineEntry? {
    guard let last = outside.last(where: { $0.at <= incident.startedAt && $0.isOf(.operatorCommand) }),
      !last.hasTime, last.member != nil, last.member == incident.rootCause.member
    else { return nil }
    return report.incidents.first { $0.startedAt >= last.at }?.id == incident.id ? last : nil
  }

  private func obstacle(in finding: Finding) -> TimelineRow? {
    func row(_ text: String) -> TimelineRow {
      let at: Instant? = finding.evidence.first?.at
      return TimelineRow(at: at ?? incident.startedAt, hasTime: at != nil, text: text, weight: .support)
    }
    switch finding.code {
    case .clusterPaused: return row("the cluster is paused: no automatic failover").stated(by: .agentPauseChanged)
    case .noPromotableMember: return row("no standby is fit to take over")
    case .commitsWaiting: return row("commits wait for a synchronous standby")
    default: return nil
    }
  }

  /// The silence with which a further outage begins has no line.
  private var laterLosses: [TimelineRow] {
    incident.outageAccounts.prefix(Answers.mostOutages).adjacentPairs().compactMap { earlier, account in
      guard account.cause.code == .hostLost, account.cause.member != earlier.cause.member else { return nil }
      return account.cause.sign(proxy: "").map { TimelineRow(at: account.from, text: $0, weight: .support) }
    }
  }

  /// The beginning of the first outage if no row has it, and the end of the log if the incident is not over.
  func edges(besides rows: [TimelineRow]) -> [TimelineRow] {
    let outages: [ImpactWindow] = incident.impact.writeOutages
    let first: TimelineRow? = outages.first.flatMap { beginning(of: $0, besides: rows) }
    return [first, endOfLog].compacted().filter(\.at.isDated)
  }

  private func beginning(of outage: ImpactWindow, besides rows: [TimelineRow]) -> TimelineRow? {
    let isLogged: Bool = incident.timeline.contains { $0.at == outage.from && $0.isOf(.clientWriteSucceeded) }
    let isTold: Bool = rows.contains { $0.text.hasPrefix("writes stop") && abs($0.at.seconds(since: outage.from)) < 1 }
    guard !isLogged, !isTold else { return nil }
    // Such a start is only the last sign of life, at which the fault's row stands.
    if !outage.isOpenAtStart, outage.isStartVague(inLogUpTo: report.input.lastAt) { return nil }
    let words: String = outage.isOpenAtStart ? "writes have stopped by now" : "writes stop"
    return TimelineRow(at: outage.from, text: words, weight: .support, place: incident.timeline.count)
  }

  private var endOfLog: TimelineRow? {
    guard incident.status != .resolved, let last = report.input.lastAt, let rest = whatIsLeft else { return nil }
    return TimelineRow(at: last, text: "the log ends; \(rest)", weight: .support, place: .max)
  }

  private var whatIsLeft: String? {
    if incident.impact.writeOutages.last.map({ $0.to == nil }) == true {
      return incident.isFailing(in: report) ? "writes still fail" : "no line shows that writes work"
    }
    guard let member = incident.phases.first(where: { $0.name == .redundancyLost && $0.to == nil })?.member else {
      return nil
    }
    // Pasted lines without a time follow the last dated one.
    let goesOn: Bool = incident.timeline.contains { !$0.hasTime && $0.member == member }
    return goesOn ? nil : "no line shows that \(member) is back"
  }
}
