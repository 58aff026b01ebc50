import Model

/// Describes the state of the cluster at the end of the log in one sentence.
struct VerdictReader {
  private let observations: Observations
  private let incidents: [Incident]
  private let cluster: Cluster
  /// Why the log does not prove that all is well; nil if there is no reason to doubt it.
  private let doubt: String?
  private let service: ServiceAtEnd
  private let listing: ClusterListing?

  init(observations: Observations, incidents: [Incident], cluster: Cluster, doubt: String?) {
    self.observations = observations
    self.incidents = incidents
    self.cluster = cluster
    self.doubt = doubt ?? Self.failingPod(in: observations)
    service = observations.service
    listing = ClusterListing(observations.occurrences)
  }

  /// An all-clear that rests on leaving lines out says so, as the reader may know better.
  func verdict() -> Verdict {
    let (verdict, others) = (verdictOnCluster, observations.foreignServices)
    guard let first = others.first, [.healthy, .recovered].contains(verdict.status) else { return verdict }
    let names = others.count == 1 ? "\(first) was" : "\(first) and \(others.count - 1) more were"
    return Verdict(verdict.status, "\(verdict.headline.dropLast()); \(names) taken for no part of the cluster.")
  }

  private var verdictOnCluster: Verdict {
    guard !observations.occurrences.all.isEmpty else {
      return Verdict(.unknown, "The log does not show the state of a cluster.")
    }
    if let ongoing = incidents.last(where: { $0.status == .ongoing }) { return verdict(on: ongoing) }
    if let degraded = incidents.last(where: { $0.status == .degraded }) {
      return Verdict(service == .fails ? .outage : .degraded, "\(words(of: degraded)): \(degraded.title).")
    }
    if let last = incidents.last { return verdict(after: last) }
    return quietVerdict
  }

  // MARK: - With incidents

  /// An incident without a visible end counts as an outage only if a line near the end of the log shows that writes
  /// fail.
  private func verdict(on ongoing: Incident) -> Verdict {
    if ongoing.impact.writeOutage == nil, ongoing.impact.readOutage == nil, isStandbyCluster {
      return Verdict(.degraded, "No line shows that the standby cluster has recovered: \(ongoing.title).")
    }
    let task = observations.leaderTask.flatMap { $0.seconds >= 8 ? " \($0.clause)." : nil } ?? ""
    let doubt =
      observations.isLockFree
      ? "Nobody holds the leader lock at the end of the log, and no line shows that writes work."
      : "The log does not show whether writes work at its end."
    // A new primary at work shows more than the silence of clients.
    let isReplaced = ongoing.newPrimary != nil && ongoing.newPrimary != ongoing.oldPrimary
    let isOpen = !isReplaced && ongoing.impact.writeOutage.map { $0.to == nil } ?? false
    return switch service {
    case .fails: Verdict(.outage, "Writes do not work at the end of the log: \(ongoing.title).\(task)")
    case .works where !isOpen: Verdict(.degraded, "Writes work, but the incident is not over: \(ongoing.title).")
    case .works, .unknown: Verdict(.unknown, "\(ongoing.title).\(task) \(doubt)")
    }
  }

  private var isStandbyCluster: Bool { observations.isStandbyCluster(at: observations.lastAt) }

  private func words(of degraded: Incident) -> String {
    let idle = degraded.findings.filter { $0.code == .replicationBroken }.compactMap(\.member)
    let states = observations.directory.members.map(observations.memberState)
    let areAllRunning = states.allSatisfy { [.running, .streaming].contains($0) }
    let old = degraded.newPrimary == nil || degraded.newPrimary == degraded.oldPrimary ? nil : degraded.oldPrimary
    let isOneDown = states.contains { [.stopped, .startFailed, .diverged, .unreachable].contains($0) }
    let unseen = old.flatMap { name in
      !isOneDown && !observations.isHeard(name) && observations.memberState(of: name) == .unknown ? name : nil
    }
    let unproven = old.flatMap { areAllRunning && observations.followsWithoutProof($0) ? $0 : nil }
    let named =
      areAllRunning && idle.count == 1
      ? "\(idle[0]) does not replicate"
      : unseen.map { "the log does not show whether \($0) is back" }
        ?? unproven.map { "the log does not show whether \($0) replicates again" }
    let out = cluster.outOfService.map { "; \($0)" } ?? ""
    let lack = named.map { $0 + out } ?? cluster.lack
    return switch service {
    case .works: "Writes work, but \(lack)"
    case .fails: "Writes fail at the end of the log, and \(lack)"
    case .unknown:
      hindrance.map { "Writes may not work: \($0); \(lack)" }
        ?? unseen.map { "The log shows neither whether writes work nor whether \($0) is back\(out)" }
        ?? "It is not known whether writes work; \(lack)"
    }
  }

  private func verdict(after last: Incident) -> Verdict {
    let count = incidents.count == 1 ? "one incident" : "\(incidents.count) incidents"
    guard service == .works else {
      if isStandbyCluster { return Verdict(.unknown, "\(last.title). This standby cluster accepts no writes.") }
      let doubt = hindrance ?? "the log does not show whether writes worked after that"
      return Verdict(.unknown, "\(last.title). The incident ended, but \(doubt).")
    }
    if let doubt { return Verdict(.unknown, "Writes work after \(count), but \(doubt).") }
    if let weakness { return Verdict(.degraded, "Writes work after \(count), but \(weakness).") }
    if let open = refusedReplication ?? observations.restoredPrimary ?? unfinishedCopy ?? freshLossOfSynchrony {
      return Verdict(.unknown, "Writes work after \(count), but \(open).")
    }
    if let full = incidents.flatMap(\.findings).last(where: { $0.code == .diskFull }) {
      let doubt = "the log does not show whether \(full.member ?? "the server") has enough disk space again"
      return Verdict(.recovered, "Writes work after \(count), but \(doubt).")
    }
    guard observations.directory.members.contains(where: observations.isHeard) else {
      return Verdict(.recovered, "Writes work after \(count). Whether all members are back, only their own logs show.")
    }
    return .recovered(from: incidents, count: incidents.count)
  }

  // MARK: - Without

  private var quietVerdict: Verdict {
    if service != .works, listing?.lacksLeader == true {
      return Verdict(.unknown, "No leader is listed. If the listing is whole, no member accepts writes.")
    }
    if service != .works, let outage = listing?.outage { return Verdict(.outage, "Writes do not work: \(outage).") }
    if let listed = listing?.leader, let leader, listed != leader,
      observations.occurrences.listsOneCluster || listing?.has(leader) == true
    {
      return Verdict(
        .unknown,
        "\(leader) leads in the log, but \(listed) in the listing: the change is not in the log."
      )
    }
    if let weakness = listing?.weakness { return Verdict(.degraded, "The log shows no incident, but \(weakness).") }
    if let member = observations.directory.members.first(where: isOut) {
      return unproven("\(member) is out of service at its end")
    }
    let isStandbyCluster = observations.isStandbyClusterAtWork
    guard service == .works || isStandbyCluster else { return unprovenVerdict }
    if let doubt = doubt ?? observations.disagreement { return unproven(doubt) }
    if let weakness {
      let claim = isStandbyCluster ? "The standby cluster is replicating" : "Writes work"
      return Verdict(.degraded, "\(claim), but \(weakness).")
    }
    if let lock = observations.leadership.terms.last?.began, lock.reason == "already_primary", let name = lock.member {
      let doubt = "\(name) had no leader lock before \(lock.at.timeOfDay), and the log does not show why"
      return Verdict(.unknown, "Writes work, but \(doubt).")
    }
    if let lock = promotion(after: "leader"), let name = lock.member {
      let doubt = "\(name) had to be promoted again at \(lock.at.timeOfDay), and the log does not show why"
      return Verdict(.unknown, "Writes work, but \(doubt).")
    }
    if let open = unfinishedCopy ?? silence(of: observations.directory.members) { return unproven(open) }
    if let stall = refusedReplication ?? pastStall ?? givenUpWaits ?? freshLossOfSynchrony {
      return Verdict(.unknown, "Writes work, but \(stall).")
    }
    if let gap = (observations.coverage.gaps + observations.clients.gaps).max(by: { $0.seconds < $1.seconds }) {
      let span = "from \(gap.lowerBound.timeOfDay) to \(gap.upperBound.timeOfDay)"
      return Verdict(.healthy, "The log shows no incident, and the primary is working; there are no lines \(span).")
    }
    let isMoment = observations.lastAt.seconds(since: observations.firstAt) < 1
    if isMoment, let leader {
      return Verdict(.healthy, "\(leader) was working as the leader at this moment; the log shows no other time.")
    }
    let since = observations.leadership.terms.last.flatMap { $0.beginning == .acquired ? $0.from.timeOfDay : nil }
    let span = since.map { "has been the leader since \($0)" } ?? "was the leader throughout"
    let promoted = promotion(after: "standby_leader").map {
      "has been a primary since its standby cluster was promoted at \($0.at.timeOfDay)"
    }
    let proof = leader.map { "\($0) \(promoted ?? span)" } ?? "writes work at the end of the log"
    let early = observations.directory.members.first(where: observations.endsEarly).flatMap { member in
      observations.lastLine(of: member).map { "; the log of \(member) ends at \($0.timeOfDay)" }
    }
    let idle = observations.clients.writesSucceeded.last.flatMap { last in
      let isSilent = observations.coverage.silence(after: last) > max(observations.clients.longestPause, 30)
      return isSilent ? "; no client has logged a write since \(last.at.timeOfDay)" : nil
    }
    return Verdict(.healthy, "No incident: \(proof)\(early ?? idle ?? "")\(pastBackOff ?? "").")
  }

  /// The line in which the last leader promotes its server although it had the lock already, in the given role.
  private func promotion(after role: String) -> Occurrence? {
    guard let term = observations.leadership.terms.last, let lock = term.began, lock.reason == "held",
      !term.isStandbyLeader
    else { return nil }
    return observations.agents[term.member]?.heartbeats.before(index: lock.index).last?[.role] == role ? lock : nil
  }

  /// Replication connections that are refused for half a minute and up to the end of the log.
  ///
  /// An upstream does not say whether they come from a standby or from a backup.
  private var refusedReplication: String? {
    let end = Window(from: observations.lastAt - 120, to: nil)
    let all = observations.occurrences.of(.faultAuthentication, .faultConfiguration, .replicationSlotChanged, in: end)
    let lines = all.filter { line in
      switch line.kind {
      case .replicationSlotChanged: line.reason == "missing" || line.reason == "active"
      case .faultConfiguration: line[.setting] == "max_wal_senders"
      // Patroni opens a replication connection to its own server, too.
      default:
        !["127.0.0.1", "::1", "[local]"].contains(line[.host] ?? "")
          && line.shows(.replicationLogin)
      }
    }
    guard let first = lines.first, let last = lines.last, last.at.seconds(since: first.at) >= 30,
      observations.goesOn(lines)
    else { return nil }
    return "replication connections keep being refused, last at \(last.at.timeOfDay): a standby may not be streaming"
  }

  /// The last time of half a minute or more in which a primary in strict mode confirmed no commit.
  private var pastStall: String? {
    let stalls = observations.synchrony.values.flatMap(\.spans).filter { span in
      // A new cluster waits for its first standby.
      span.state == .waiting && span.window.seconds ?? 0 >= 30
        && !observations.occurrences.contains(.bootstrapSucceeded, in: Window(from: span.from - 60, to: span.from))
    }
    guard let last = stalls.max(by: { $0.from < $1.from }), let end = last.to else { return nil }
    return "commits waited for a synchronous standby from \(last.from.timeOfDay) to \(end.timeOfDay)"
  }

  /// The last time at which three sessions in two minutes gave up their wait; a single one may have its own reason.
  private var givenUpWaits: String? {
    let times = observations.occurrences.of(.replicationSyncMissing).filter { $0.reason != nil }.map(\.at)
    let last = times.indices.last { $0 >= 2 && times[$0].seconds(since: times[$0 - 2]) <= 120 }
    return last.map { "sessions kept giving up their wait for a synchronous standby until \(times[$0].timeOfDay)" }
  }

  /// A clause about a member's pod that kept failing at some time that the log covers.
  private var pastBackOff: String? {
    let minutes = observations.lastAt.seconds(since: observations.firstAt) / 60
    return observations.occurrences.of(.runtimeFailedEarlier).last { line in
      guard let age = line[.value], observations.isNamedLikeMember(line[.name] ?? "")
      else { return false }
      let unit: Double = age.contains("d") ? 1440 : age.contains("h") ? 60 : 1
      return (Double(age.prefix(while: \.isNumber)) ?? 0) * unit <= minutes
    }.map { "; the pod \($0[.name] ?? "") kept failing until \($0[.value] ?? "") before its events were listed" }
  }

  private var leader: String? { Unnamed.name(observations.leadership.terms.last?.member) }

  private func unproven(_ doubt: String) -> Verdict {
    Verdict(.unknown, "The log shows no incident, but \(doubt).")
  }

  /// A member that is not seen with data after one method of copying it failed.
  private var unfinishedCopy: String? {
    let signs: [EventKind] = [.cloneSucceeded, .agentHeartbeat, .replicationStreaming, .serverReadyReadOnly]
    let open = observations.occurrences.of(.faultOther).last { line in
      line.reason == "copy_method"
        && !observations.occurrences.contains(signs, member: line.member, in: Window(from: line.at, to: nil))
    }
    return open.map { "no line shows that \(Unnamed.name($0.member) ?? "a member") got its data after a copy failed" }
  }

  /// The first of the members whose agent has missed a round.
  private func silence(of members: [String]) -> String? {
    members.first(where: observations.isOverdue).flatMap { member in
      if let last = observations.agents[member]?.signs.last, last.kind == .agentLockOwner {
        return "\(observations.agentName) on \(member) has not ended the round that it began at \(last.at.timeOfDay)"
      }
      return observations.lastLine(of: member).map { last in
        "\(observations.agentName) on \(member) has logged nothing since \(last.timeOfDay)"
      }
    }
  }

  /// The verdict if no line shows a working primary, with the log that would show it.
  private var unprovenVerdict: Verdict {
    if let hindrance { return unproven(hindrance) }
    if let silent = silence(of: [leader].compactMap(\.self)) { return unproven(silent) }
    if let leader, observations.unansweredSign(of: leader) != nil {
      return unproven("at its end PostgreSQL on \(leader) does not answer \(observations.agentName)")
    }
    if let task = observations.leaderTask, service != .fails {
      return Verdict(.unknown, "\(Verdict.unproven): \(task.clause).")
    }
    if let lock = observations.occurrences.last(.leaderAcquired, .agentHeartbeat, .serverReady, member: leader),
      let leader, lock.kind == .leaderAcquired, service != .fails
    {
      if lock[.role] == "standby_leader" {
        let step = "\(leader) becomes the standby leader at \(lock.at.timeOfDay)"
        return Verdict(.unknown, "The log ends as \(step). A standby cluster accepts no writes.")
      }
      if lock == promotion(after: "standby_leader") {
        let step = "the promotion of the standby leader \(leader) began at \(lock.at.timeOfDay)"
        return Verdict(.unknown, "\(Verdict.unproven): \(step), and no line shows its end.")
      }
    }
    let promotions = observations.occurrences.of(.clusterHistoryListed).count
    if promotions > 0, !observations.directory.members.contains(where: observations.isHeard) {
      let count = promotions == 1 ? "one promotion" : "\(promotions) promotions"
      return Verdict(.unknown, "The history lists \(count); only the members' logs from those times show why.")
    }
    if let leader, observations.isHeard(leader), let doubt = observations.doubt(about: leader), service != .fails {
      let line = doubt.at.isDated ? "the line of \(leader) at \(doubt.at.timeOfDay)" : "line \(doubt.event.line)"
      return Verdict(.unknown, "\(Verdict.unproven): see \(line).")
    }
    if let leader, observations.endsEarly(leader), let end = observations.lastLine(of: leader) {
      return unproven("the log of \(leader), the leader, ends at \(end.timeOfDay)")
    }
    let leaderWithoutLog = leader.flatMap { observations.isHeard($0) ? nil : $0 }
    if let claim = listing?.claim {
      let source = "\(leaderWithoutLog ?? "the leader")'s own log"
      return Verdict(.unknown, "The log shows no incident: \(claim). Whether writes work, \(source) would show.")
    }
    if service == .fails {
      return Verdict(.unknown, "Writes do not work at the end of the log, which does not show why.")
    }
    let source = leaderWithoutLog.map { "; \($0)'s own log would show that" } ?? ""
    return Verdict(.unknown, "\(Verdict.unproven)\(source).")
  }

  /// What keeps clients from writing although the primary may run.
  private var hindrance: String? {
    observations.closedEntrance
      ?? observations.directory.members.first(where: observations.commitsWait).map {
        "commits on \($0) wait: too few synchronous standbys are connected"
      }
      ?? observations.abandonedWait.map {
        "the promotion of \($0.member ?? "the leader") had not ended at \($0.at.timeOfDay), and only PostgreSQL's log "
          + "shows whether it did"
      }
  }

  /// Why an outage is near, or would follow the loss of the primary or of a proxy.
  private var weakness: String? {
    let occurrences = observations.occurrences
    let last = occurrences.last(.agentHeartbeat, .agentPauseChanged, .leaderKept, .leaderAcquired)
    if last?.reason == "paused", let member = last?.member, let leader, leader != member {
      return "\(member) runs as primary without the leader lock, and \(leader) may be a primary, too"
    }
    if last?.kind == .leaderKept {
      return "\(last?.member ?? "the primary") stays primary without a renewed leader lock"
    }
    let isPaused = last?[.paused] != nil || last?[.state] == "paused"
    if isPaused { return "the cluster is paused: no standby takes over automatically" }
    let ofMembers = observations.directory.members.lazy.compactMap(weakness).first
    return storesWeakness ?? ofMembers ?? lostSynchrony ?? observations.strandedProxy ?? crashLoop ?? stuckArchiving
  }

  /// Three crashes of one server within an hour, if the log ends too soon after them to show that they are over.
  private var crashLoop: String? {
    guard let last = observations.occurrences.last(.serverResettingSessions) else { return nil }
    let hour = Window(from: last.at - 3600, to: nil)
    let crashes = observations.occurrences.of(.serverResettingSessions, member: last.member, in: hour)
    guard let third = crashes.dropLast(2).last,
      observations.lastAt.seconds(since: last.at) <= last.at.seconds(since: third.at)
    else { return nil }
    let place = Unnamed.name(last.member).map { " on \($0)" } ?? ""
    return "PostgreSQL\(place) keeps crashing: \(crashes.count) times, last at \(last.at.timeOfDay)"
  }

  private var stuckArchiving: String? {
    guard let first = observations.stuckArchiving else { return nil }
    let name = Unnamed.name(first.member) ?? "the server"
    return "WAL archiving on \(name) has failed since \(first.at.timeOfDay): pg_wal grows, and backups lack that WAL"
  }

  /// In synchronous mode, Patroni promotes only a synchronous standby; naming another one takes it a few seconds.
  private var lostSynchrony: String? {
    guard let leader, let drop = droppedStandby, observations.lastAt.seconds(since: drop) > 15 else { return nil }
    return "\(leader) has had no synchronous standby since \(drop.timeOfDay): no standby takes over automatically"
  }

  private var freshLossOfSynchrony: String? {
    guard let leader, let drop = droppedStandby else { return nil }
    return "\(leader) dropped its last synchronous standby at \(drop.timeOfDay), and the log ends before it has another"
  }

  /// When the leader dropped its last synchronous standby, if it has named none since.
  private var droppedStandby: Instant? {
    guard let term = observations.leadership.terms.last,
      let span = observations.synchrony[term.member]?.spans.last, span.state == .dropped, let last = span.latest
    else { return nil }
    return last.at >= term.from ? last.at : nil
  }

  /// A pod that is named like the members and kept failing, unless its agent is at work.
  private static func failingPod(in observations: Observations) -> String? {
    let lines = observations.occurrences.of(.runtimeStateChanged).filter { line in
      // Kubernetes renews the event every few minutes while a container goes on failing.
      line.reason == "back_off" && (line.event.outer == nil || observations.lastAt.seconds(since: line.at) < 900)
    }
    return lines.compactMap { $0[.name] }.distinct.first { pod in
      guard observations.isNamedLikeMember(pod) else { return false }
      let beat = observations.agents[observations.directory.canonical(pod) ?? pod]?.heartbeats.last
      return beat.map { observations.lastAt.seconds(since: $0.at) > 60 } ?? true
    }.map { "the pod \($0) kept failing, and no line of \(observations.agentName) shows that it is back" }
  }

  /// Why a standby could not take over.
  private func weakness(of member: String) -> String? {
    guard member != leader else { return nil }
    if observations.isCutOff(member) { return "\(member) cannot connect to its upstream" }
    if let kill = observations.lastingKill(of: member) {
      return "\(observations.agentName) on \(member) was killed at \(kill.at.timeOfDay), and no line shows it back"
    }
    return observations.failingRounds(of: member).map {
      "\(member) has not worked as a standby since \($0.at.timeOfDay)"
    }
  }

  /// A lost member of the DCS; if the log ends soon after the loss, the whole cluster may have been stopped.
  private var storesWeakness: String? {
    guard let end = observations.occurrences.all.last?.at else { return nil }
    if let loss = observations.store.withoutQuorum.last, loss.window.to == nil,
      !observations.isLockKept(after: loss.window.from)
    {
      return "the DCS has lost its quorum: until it is back, no member can become leader"
    }
    let lost = observations.store.lostMembers.filter { end.seconds(since: $0.by.at) >= 15 }
    if lost.count > 1, !observations.hasStoreMajority {
      return
        "\(listText(lost.map(\.name))), members of the DCS, are missing: without a majority of them, nobody can lead"
    }
    return lost.first.map { "\($0.name), a member of the DCS, is missing: losing another one may stop the cluster" }
  }

  private func isOut(_ member: String) -> Bool {
    [.diverged, .startFailed].contains(observations.memberState(of: member))
  }
}

extension Observations {
  /// Whether a pod's name differs from a member's in its number at most.
  fileprivate func isNamedLikeMember(_ pod: String) -> Bool {
    func stem(_ name: String) -> String { String(name.reversed().drop(while: \.isNumber)) }
    return directory.members.contains { stem($0) == stem(pod) }
  }
}

extension Verdict {
  fileprivate init(_ status: VerdictStatus, _ headline: String) { self.init(status: status, headline: headline) }
}
