import Algorithms
import Model

/// The title and the summary of an incident: fit for a ticket.
struct IncidentWords {
  let facts: IncidentFacts
  let impact: Impact
  let rootCause: RootCause
  let findings: [Finding]
  /// Whether more lines follow than those that are known here.
  let goesOn: Bool
  let sequel: LaterTracks?

  var title: String {
    guard let outage = impact.writeOutage else { return shortTitle }
    guard outage.to != nil else { return shortTitle + (isFailing && !isFailureTheHead ? ", writes still fail" : "") }
    if let bounds = boundsWithoutPrimary { return "\(shortTitle), \(bounds) without a primary" }
    // Both ends may be in the same second of a log without fractions.
    guard let length = impact.lengthWithoutWrites else { return shortTitle }
    return "\(shortTitle), \(impact.otherWriteOutages.isEmpty ? "" : "in all ")\(length) without writes"
  }

  /// Without the logs of clients and proxies, only the time without a primary has an upper bound.
  private var boundsWithoutPrimary: String? {
    guard let window = impact.writeOutages.only, window.maximum == nil, window.observedBy != .client,
      let outage = facts.draft.outages.only,
      let most = facts.observations.proofsOfWork(around: outage).longestWithoutPrimary
    else { return nil }
    return boundsText(window.countedSeconds, most)
  }

  var shortTitle: String { head + promotion + harm }

  private var isFailureTheHead: Bool {
    facts.refusal?.isOfPrimary
      ?? (facts.kind == .primaryOutage && rootCause.code != .diskFull && primary == nil && !facts.isLeaderless)
  }

  /// Lost writes and two primaries, which matter more than the length of the outage.
  private var harm: String {
    if facts.mayCommitsHaveWaited, impact.writeOutage == nil { return ", commits may have waited for it" }
    let dual = isDualProven && facts.kind != .splitBrain ? ", two primaries" : ""
    let lost = impact.lostWrites
    if lost.verdict == .possible, let count = lost.lower, count > 0 {
      return dual + ", probably \(countText(from: count, to: lost.upper, "write")) lost"
    }
    guard lost.verdict == .confirmed else { return dual + (impact.isLossSuspected ? ", writes possibly lost" : "") }
    guard let count = lost.lower, count > 0 else { return dual + ", writes lost" }
    let noun = count == lost.wal?.commits ? "commit" : "write"
    return dual + ", \(count == lost.upper ? "" : "at least ")\(countText(count, noun)) lost"
  }

  /// What became of a promotion, if the new primary's own lines do not show that it accepted writes.
  private var promotion: String {
    guard let change = facts.change, !change.isStandby, facts.milestones.writableAt == nil else { return "" }
    let later = Window(from: change.acquiredAt, to: facts.window.to)
    let isGivenUp =
      facts.has(.failedPromotion)
      || facts.has(.lockRelease, of: change.newPrimary, in: later)
    let subject = facts.kind == .primaryOutage ? "" : ", promotion"
    if isGivenUp { return subject + " failed" }
    let isOpen = facts.status == .ongoing && facts.tracks.isLogging(change.newPrimary)
    return isOpen ? subject + " not confirmed" : ""
  }

  /// Whether a line near the end of the log shows that writes fail; that no line shows them working proves nothing.
  private var isFailing: Bool {
    facts.status == .ongoing && facts.writesAtEnd == .fail && sequel?.doWritesFail != false
  }

  // MARK: - What failed

  /// The title without the length of the outage.
  private var head: String {
    if let answered = answered(isFailing: isFailing) { return answered }
    return switch facts.kind {
    case .failover where rootCause.code == .poolerRestart: "Pooler down, then failover" + move
    case .failover where rootCause.code == .proxyRestart: "Proxy down, then failover" + move
    case .failover: "Failover" + move
    case .switchover: "Switchover" + move
    case .splitBrain:
      (isDualProven ? "Two primaries" : "Probably two primaries") + (bothPrimaries.map { ": \($0)" } ?? "")
        + (facts.draft.changes.count > 1 ? ", leader" + move : "")
    case .primaryOutage where rootCause.code == .diskFull: "Disk full" + place
    case .primaryOutage where rootCause.code == .proxyRestart: "Proxy down"
    case .primaryOutage where isFailing && primary != nil && facts.conditions.restartingLeader == facts.oldPrimary:
      "\(primary ?? "") is still starting"
    case .primaryOutage:
      primary.map { "\($0) \(loss)" + (facts.showsNoTakeover ? ", no failover" : "") } ?? headOfUnseenPrimary
    case .dcsOutage:
      ([.networkPartition, .dcsUnreachable].contains(rootCause.code) ? "No contact with the DCS" : "DCS outage")
        + (reaction.map { ", \($0)" } ?? "")
    case .replicaOutage: facts.draft.has(.replicaTrouble) ? "Outage of \(replica)" : "Replication lag on \(replica)"
    case .lastingTrouble: "Persistent problem"
    case .bootstrapFailure: "Cluster could not be initialised"
    case .routingOutage where facts.draft.isClientsOnly && facts.areClientsAnswered:
      "Clients got errors from the database"
    case .routingOutage:
      isShownByProxy ? "Primary unreachable through the proxy" : "Clients could not reach the primary"
    case .poolerOutage where facts.draft.has(.poolerDown): "Pooler down"
    case .poolerOutage: hasPoolerLines ? "Pooler rejected clients" : "Probably a pooler outage"
    case .saturation: (facts.draft.has(.diskFull) ? "Disk full" : "Connections exhausted") + place
    }
  }

  /// The title of an incident of which only landmarks are known.
  private var proven: String? {
    if let split = facts.draft.all(.split).first {
      return "Timeline split" + (Unnamed.name(split.member).map { " on \($0)" } ?? "")
    }
    guard let last = facts.draft.barePromotions.last else { return nil }
    if let old = last.oldUpstream, let new = last.newUpstream, old != new { return "Failover \(old) → \(new)" }
    return "Promotion\(last.newUpstream.map { " of " + $0 } ?? "") to timeline \(last.timeline)"
  }

  /// The title where clients are not known to have missed the primary: it answered them, was made a standby,
  /// or stopped with everything else, or they only read.
  private func answered(isFailing: Bool) -> String? {
    if let proven { return proven }
    if let anew = facts.recreation { return "New, empty cluster created" + (anew.member.map { " on \($0)" } ?? "") }
    if let refusal = facts.refusal { return refusal.title(primary: Unnamed.name(facts.subject), isFailing: isFailing) }
    if facts.draft.stackStop != nil {
      let hasStopped = facts.draft.stackStop?.isPresumedStop == true ? "probably stopped" : "stopped"
      let verb = facts.first(.foundStopped) == nil ? hasStopped : "restarted"
      return "Whole cluster \(verb)" + (facts.change == nil ? "" : ", failover" + move)
    }
    if facts.kind == .primaryOutage, let change = facts.change { return "Promotion of \(change.newPrimary)" }
    if let count = facts.crashLoop, rootCause.code != .diskFull {
      return "\(primary ?? "Primary") crashed \(count) times"
    }
    if facts.change == nil, facts.draft.endsAsStandby { return "\(primary ?? "Primary") became a standby leader" }
    if facts.kind == .primaryOutage, facts.status == .ongoing, facts.stepToStandby != nil {
      return "\(primary ?? "Primary") began to step down on request"
    }
    if facts.kind == .primaryOutage, let lock = facts.lostLock {
      return "\(primary ?? lock.member) lost its leader lock and stepped down"
    }
    let isReadsOnly = facts.draft.isClientsOnly && facts.writeOutages.isEmpty && !facts.readOutages.isEmpty
    return isReadsOnly ? "Clients' reads failed" : nil
  }

  /// What failed and when, as a sentence; `when` begins with a blank or is empty.
  private func opening(_ when: String) -> String {
    if let answered = answered(isFailing: false) {
      return "\(answered)\(facts.crashLoop == nil || when.isEmpty ? "" : ", first")\(when)."
    }
    return switch facts.kind {
    case .failover, .switchover:
      "\(head) began\(when)." + (move == longMove ? "" : " The lead went\(longMove).")
    case .replicaOutage: "\(head) began\(when)."
    case .splitBrain:
      "The incident began\(when); \(bothPrimaries ?? "two members") were \(isDualProven ? "" : "probably ")primary at "
        + "the same time." + (facts.change == nil ? "" : " The lead went\(longMove).")
    case .primaryOutage where rootCause.code == .diskFull: "\(head)\(when)."
    case .primaryOutage: lossOfPrimary(when)
    case .dcsOutage: "The DCS outage began\(when)" + (reaction.map { "; \($0)." } ?? ".")
    case .bootstrapFailure, .routingOutage, .poolerOutage, .saturation, .lastingTrouble: "\(head)\(when)."
    }
  }

  private func lossOfPrimary(_ when: String) -> String {
    guard let primary else { return headOfUnseenPrimary + (when.isEmpty ? "." : ". The incident began\(when).") }
    let name = Unnamed.name(facts.oldPrimary) == nil ? "The primary" : primary
    let outcome = facts.showsNoTakeover ? "; no standby took over" : ""
    return "\(name) was \(loss)\(when)\(outcome)."
  }

  /// From whom to whom leadership went, as far as the lines name them.
  private var move: String { move(naming: 4) }

  /// A summary has room for more leaders than a title.
  private var longMove: String { move(naming: 12) }

  private func move(naming most: Int) -> String {
    switch (facts.oldPrimary, facts.newPrimary) {
    case (_?, _?) where facts.draft.changes.count > 1: " " + stations(upTo: most).joined(separator: " → ")
    case (nil, _?) where facts.draft.changes.count > 1:
      " to " + stations(upTo: most).dropFirst().joined(separator: " → ")
    case (let old?, let new?): " \(old) → \(new)"
    case (nil, let new?): " to \(new)"
    case (let old?, nil): " from \(old)"
    case (nil, nil): ""
    }
  }

  /// The members that led one after the other, without those that lost the lock before their promotion; of many only
  /// the ends.
  private func stations(upTo most: Int) -> [String] {
    let changes = facts.draft.changes
    var all = changes.prefix(1).map(\.oldPrimary)
    for (change, next) in changes.adjacentPairs() {
      let term = Window(from: change.acquiredAt - Slack.stamp, to: next.acquiredAt + facts.tracks.timing.lateRound)
      let isUnpromoted =
        facts.first(.withdrawnPromotion, of: change.newPrimary, in: term) != nil
        && facts.tracks.servers[change.newPrimary]?.openings.within(term).isEmpty != false
      if !isUnpromoted || all.last == next.newPrimary { all.append(change.newPrimary) }
    }
    all += changes.suffix(1).map(\.newPrimary)
    let names = all.map { Unnamed.name($0) ?? "…" }
    return names.count <= most ? names : names.prefix(most / 2) + ["…"] + names.suffix(most / 2)
  }

  private var isDualProven: Bool { impact.dualPrimary == .proven }

  private var bothPrimaries: String? {
    let names =
      (facts.overlap.map { [Unnamed.name($0.old), Unnamed.name($0.new)] } ?? [facts.oldPrimary, facts.subject])
      .compactMap { $0 }
    return names.count == 2 ? "\(names[0]) and \(names[1])" : nil
  }

  /// Nil if no line names the primary, and members only tell that nobody led, or clients and proxies that writes failed.
  private var primary: String? {
    facts.oldPrimary.flatMap { member in
      Unnamed.name(member).map { (facts.isInStandbyCluster ? "Standby leader " : "Primary ") + $0 }
        ?? (facts.isLeaderless ? nil : "Primary")
    }
  }

  /// Clients alone cannot tell a lost primary from a broken way to it.
  private var loss: String {
    !isFailing ? "interrupted" : facts.draft.isClientsOnly && rootCause.code == .unknown ? "out of reach" : "lost"
  }

  private var headOfUnseenPrimary: String {
    let cluster = facts.isInStandbyCluster ? "standby cluster" : "cluster"
    if facts.isLeaderless {
      return "The \(cluster) \(isFailing || facts.status == .ongoing && sequel == nil ? "has" : "had") no leader"
    }
    let complaints = facts.draft.all(.client).flatMap(\.evidence)
    if !complaints.isEmpty, complaints.allSatisfy({ facts.tracks.shows(.failedConnection, $0) }) {
      return "Clients could not connect"
    }
    return isFailing
      ? "Writes fail"
      : "Writes failed"
  }

  /// What the primary did without the DCS; nil if no line shows it.
  private var reaction: String? {
    guard let primary = facts.oldPrimary else { return nil }
    let hasSteppedDown =
      facts.draft.has(.primaryInterruption)
      || facts.episode(.stepDown, of: primary)?.because(.dcs, .renewFailed) != nil
    if hasSteppedDown { return "\(primary) stepped down" }
    return facts.draft.has(.leaderWithoutStore) ? "\(primary) stayed primary" : nil
  }

  /// The member, called a replica only if a line shows that it is one.
  private var replica: String {
    let role = isReplicaShown ? "replica" : "server"
    let lost = facts.draft.lostMembers.compactMap(Unnamed.name)
    if (2...4).contains(lost.count) { return "\(role)s \(listText(lost))" }
    // A standby that only its upstream reports has no name.
    return Unnamed.name(facts.subject).map { "\(role) \($0)" } ?? "a \(role)"
  }

  private var isReplicaShown: Bool {
    let leader = Unnamed.name(facts.tracks.leadership.leader(at: facts.start))
    guard let member = facts.subject, leader == nil else { return true }
    return facts.conditions.isStandby(member)
      || facts.tracks.servers[member]?.changes.contains { $0.state == .recovery } != false
  }

  /// Whether the proxy's own lines show that it did not reach the primary; else only clients are known to have failed.
  private var isShownByProxy: Bool { rootCause.code != .unknown || facts.draft.isShownByProxy }

  /// Whether the pooler's own lines show its trouble; else it is only the most likely place.
  private var hasPoolerLines: Bool {
    facts.draft.has(.descriptorsExhausted) || facts.has(.poolerRefusal)
  }

  private var place: String { facts.subject.map { " on \($0)" } ?? "" }

  // MARK: - Summary

  /// Three to six sentences: what failed, what it did to clients, how it ended, what is left to do.
  var summary: String {
    [whatFailed, whatClientsSaw, dataSentence, howItEnded, whatIsLeft].compactMap { $0 }.joined(separator: " ")
  }

  private var whatFailed: String {
    let first = facts.draft.precedents.first?.incident
    let start = first.map { $0.milestones.faultAt ?? $0.startedAt } ?? facts.milestones.faultAt ?? facts.start
    let when = start.isDated ? " at " + start.dateAndTime : ""
    return opening(when) + " " + (rootCause.conclusion ?? "The log does not show the cause.")
  }

  private var whatClientsSaw: String? {
    guard let outage = impact.writeOutage else {
      return facts.hasClients ? "No client in the log shows a write outage." : nil
    }
    let failed =
      impact.failedWrites.map {
        $0 > 0 ? "; \($0) \($0 == 1 ? "write" : "writes") failed" : "; no write failed, but clients had to wait"
      } ?? ""
    guard let to = outage.to else {
      let since = outage.isStartVague(inLogUpTo: facts.log.lastAt) ? "since some time after" : "since"
      let stopped = outage.stopWords(inLogUpTo: facts.log.lastAt)
      return isFailing
        ? "Writes have not worked \(since) \(outage.from.timeOfDay)\(failed)."
        : "Writes \(stopped) \(outage.from.timeOfDay)\(failed); the log does not show when they worked again."
    }
    let start = outage.isOpenAtStart || outage.isStartVague ? "until" : "from \(outage.from.timeOfDay) to"
    let which =
      impact.otherWriteOutages.isEmpty ? "Writes" : "In the longest of \(impact.writeOutages.count) outages, writes"
    return "\(which) did not work for \(Self.length(of: outage)), \(start) \(to.timeOfDay)\(failed)."
  }

  private var dataSentence: String? {
    switch impact.lostWrites.verdict {
    case .confirmed: "Confirmed writes were lost. \(impact.lostWrites.account)"
    case .possible: "Confirmed writes may be lost. \(impact.lostWrites.account)"
    case .unknown, .none: nil
    }
  }

  private var howItEnded: String {
    if let term = facts.staleReturn { return "\(term.member) took the lock back at \(term.from.timeOfDay)." }
    if let sequel, let end = sequel.end {
      return sequel.hasEndedUnseen
        ? "It was over when the log went on at \(end.dateAndTime)."
        : "Service and redundancy were restored at \(end.dateAndTime)."
    }
    return switch facts.status {
    case .resolved where facts.isOnProbation: "The problem had paused \(atTheEnd), and may return."
    case .resolved where facts.draft.endsAsStandby: "A standby cluster accepts no writes."
    case .resolved where facts.isRestoredWithoutTime: "Service and redundancy were restored; no line says when."
    case .resolved: "Service and redundancy were restored at \((facts.end ?? facts.start).timeOfDay)."
    case .degraded:
      facts.draft.isReplicaOnly
        ? Unnamed.capitalised("\(facts.subject ?? "The replica") had not recovered \(atTheEnd).")
        : "Writes work again, but \(stillOut) had not recovered \(atTheEnd)."
    case .ongoing:
      isFailing ? "The incident was not over \(atTheEnd)." : "The log does not show how it ended."
    }
  }

  private var atTheEnd: String {
    goesOn || sequel != nil ? "by \((sequel?.lastAt ?? facts.log.lastAt).dateAndTime)" : "when the log ended"
  }

  private var stillOut: String {
    let out = facts.draft.lostMembers.filter { !facts.isBack($0) }
    return out.isEmpty ? "a member" : out.joined(separator: ", ")
  }

  private var whatIsLeft: String? {
    findings.first { $0.severity == .critical && $0.code != .leaderLost && $0.code != .noServerAvailable }?.summary
  }

  /// The length of an outage that is over: `36.3 s`, `1.5 to 11.0 s`, or `at least 1.5 s` without an upper bound.
  private static func length(of outage: ImpactWindow) -> String {
    let seconds = outage.statedDuration ?? 0
    guard outage.isLowerBound else { return briefDurationText(seconds) }
    return boundsText(seconds, outage.statedMaximum) ?? "an unknown time"
  }
}
