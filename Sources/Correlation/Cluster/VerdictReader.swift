import Model

/// Describes the state of the cluster at the end of the log in one sentence.
struct VerdictReader {
  private let observations: Observations
  private let incidents: [Incident]
  private let cluster: Cluster
  private let concerns: ConcernReader
  let service: ServiceAtEnd
  private let listing: ClusterListing?

  init(observations: Observations, incidents: [Incident], cluster: Cluster, doubt: String?) {
    self.observations = observations
    self.incidents = incidents
    self.cluster = cluster
    concerns = ConcernReader(observations: observations, doubt: doubt)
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

  private var isAtWork: Bool { service == .works || observations.isStandbyClusterAtWork }
  private var work: String {
    observations.isStandbyClusterAtWork ? "The standby cluster is replicating" : "Writes work"
  }
  private var isStandbyCluster: Bool { observations.isStandbyCluster(at: observations.lastAt) }

  private func words(of degraded: Incident) -> String {
    let idle = degraded.findings.filter { $0.code == .replicationBroken }.compactMap(\.member)
    let states = observations.directory.members.map(observations.memberState)
    let areAllRunning = states.allSatisfy { [.running, .streaming].contains($0) }
    let old = degraded.newPrimary == nil || degraded.newPrimary == degraded.oldPrimary ? nil : degraded.oldPrimary
    let isOneDown = states.contains { [.stopped, .startFailed, .diverged, .unreachable].contains($0) }
    let unseen = old.flatMap { name in
      !isOneDown && observations.memberState(of: name) == .unknown ? name : nil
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
    // A cluster that has lost its writes by becoming a standby cluster has not recovered.
    guard service == .works || isAtWork && observations.servers.values.allSatisfy(\.writableSpans.isEmpty) else {
      if isStandbyCluster { return Verdict(.unknown, "\(last.title). This standby cluster accepts no writes.") }
      let doubt = hindrance ?? "the log does not show whether writes worked after that"
      return Verdict(.unknown, "\(last.title). The incident ended, but \(doubt).")
    }
    if let concern = concerns.all.first(where: { $0.kind != .unexplained }) {
      return Verdict(concern.allows, "\(work) after \(count), but \(concern.clause).")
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
    guard isAtWork else { return unprovenVerdict }
    if let concern = concerns.all.first {
      return concern.kind == .blindSpot
        ? unproven(concern.clause) : Verdict(concern.allows, "\(work), but \(concern.clause).")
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
    let promoted = concerns.promotion(after: "standby_leader").map {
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

  private var leader: String? { concerns.leader }

  private func unproven(_ doubt: String) -> Verdict {
    Verdict(.unknown, "The log shows no incident, but \(doubt).")
  }

  /// The verdict if no line shows a working primary, with the log that would show it.
  private var unprovenVerdict: Verdict {
    if let hindrance { return unproven(hindrance) }
    if let silent = concerns.silence(of: [leader].compactMap(\.self)) { return unproven(silent) }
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
      if lock == concerns.promotion(after: "standby_leader") {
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

  private func isOut(_ member: String) -> Bool {
    [.diverged, .startFailed].contains(observations.memberState(of: member))
  }
}

extension Verdict {
  fileprivate init(_ status: VerdictStatus, _ headline: String) { self.init(status: status, headline: headline) }
}
