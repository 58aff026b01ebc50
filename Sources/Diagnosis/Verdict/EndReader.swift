import Model

/// Describes the state of the cluster at the end of the log in one sentence.
struct EndReader {
  private let observations: Observations
  private let incidents: [Incident]
  private let cluster: Cluster
  private let concerns: ConcernReader
  let service: Writes?
  private let listing: ClusterListing?

  init(observations: Observations, incidents: [Incident], cluster: Cluster, writes: Writes?, doubt: String?) {
    self.observations = observations
    self.incidents = incidents
    self.cluster = cluster
    concerns = ConcernReader(observations: observations, doubt: doubt)
    service = writes
    listing = observations.listing
  }

  var end: EndOfLog {
    var end = stateOfCluster
    (end.foreignServices, end.doWritesWork) = (observations.foreignServices, service == .work)
    return end
  }

  private var stateOfCluster: EndOfLog {
    guard !observations.isQuiet(in: .always) else {
      return .empty
    }
    if let ongoing = incidents.last(where: { $0.status == .ongoing }) { return state(on: ongoing) }
    if let degraded = incidents.last(where: { $0.status == .degraded }) {
      return EndOfLog(
        service == .fail ? .outage : .degraded,
        words(of: degraded),
        because: degraded,
        leaving: hasNoStandby ? ", so there is no standby" : ""
      )
    }
    if let last = incidents.last { return state(after: last) }
    return quietState
  }

  // MARK: - With incidents

  /// An incident without a visible end counts as an outage only if a line near the end of the log shows that writes
  /// fail.
  private func state(on ongoing: Incident) -> EndOfLog {
    if ongoing.impact.writeOutage == nil, ongoing.impact.readOutage == nil, isStandbyCluster {
      return EndOfLog(.degraded, "No line shows that the standby cluster has recovered", because: ongoing)
    }
    let task = observations.leaderTask.flatMap { $0.seconds >= Horizon.task ? " \($0.clause)." : nil } ?? ""
    let doubt =
      observations.isLockFree
      ? "Nobody holds the leader lock at the end of the log, and no line shows that writes work."
      : "The log does not show whether writes work at its end."
    // A new primary at work shows more than the silence of clients.
    let isReplaced = ongoing.newPrimary != nil && ongoing.newPrimary != ongoing.oldPrimary
    let isOpen = !isReplaced && ongoing.impact.writeOutage.map { $0.to == nil } ?? false
    return switch service {
    case .fail: EndOfLog(.outage, "Writes do not work at the end of the log", because: ongoing, then: task)
    case .work where !isOpen: EndOfLog(.degraded, "Writes work, but the incident is not over", because: ongoing)
    case .work, nil: EndOfLog(.unknown, after: ongoing, String("\(task) \(doubt)".dropFirst()))
    }
  }

  /// A member in an unknown state may be a standby, and the log of one server names no others.
  private var hasNoStandby: Bool {
    let fine = cluster.members.filter { [.running, .streaming].contains($0.stateAtEnd) }
    return cluster.outOfService != nil && !cluster.members.contains { $0.stateAtEnd == .unknown } && !fine.isEmpty
      && fine.allSatisfy { [.leader, .standbyLeader].contains($0.roleAtEnd) }
  }

  private var isAtWork: Bool { service == .work || observations.isStandbyClusterAtWork }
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
    case .work: "Writes work, but \(lack)"
    case .fail: "Writes fail at the end of the log, and \(lack)"
    case nil:
      hindrance.map { "Writes may not work: \($0); \(lack)" }
        ?? unseen.map { "The log shows neither whether writes work nor whether \($0) is back\(out)" }
        ?? "It is not known whether writes work; \(lack)"
    }
  }

  private func state(after last: Incident) -> EndOfLog {
    let count = incidents.count == 1 ? "one incident" : "\(incidents.count) incidents"
    // A cluster that has lost its writes by becoming a standby cluster has not recovered.
    guard service == .work || isAtWork && observations.servers.values.allSatisfy(\.writableSpans.isEmpty) else {
      if isStandbyCluster { return EndOfLog(.unknown, after: last, "This standby cluster accepts no writes.") }
      let doubt = hindrance ?? "the log does not show whether writes worked after that"
      return EndOfLog(.unknown, after: last, "The incident ended, but \(doubt).")
    }
    if let concern = concerns.all.first(where: { $0.kind != .unexplained }) {
      return EndOfLog(concern.allows, "\(work) after \(count), but \(concern.clause).")
    }
    if let full = incidents.flatMap(\.findings).last(where: { $0.code == .diskFull }) {
      let doubt = "the log does not show whether \(full.member ?? "the server") has enough disk space again"
      return .clear(.recovered, "Writes work after \(count), but \(doubt)")
    }
    guard observations.directory.members.contains(where: observations.isHeard) else {
      return .clear(.recovered, "Writes work after \(count). Whether all members are back, only their own logs show")
    }
    return .recovered(from: incidents, count: incidents.count)
  }

  // MARK: - Without

  private var quietState: EndOfLog {
    if service != .work, listing?.lacksLeader == true {
      return EndOfLog(.unknown, "No leader is listed. If the listing is whole, no member accepts writes.")
    }
    if service != .work, let outage = listing?.outage { return EndOfLog(.outage, "Writes do not work: \(outage).") }
    if let listed = listing?.leader, let leader, listed != leader,
      listing?.isOfOneCluster == true || listing?.has(leader) == true
    {
      return EndOfLog(
        .unknown,
        "\(leader) leads in the log, but \(listed) in the listing: the change is not in the log."
      )
    }
    if let weakness = listing?.weakness { return EndOfLog(.degraded, "The log shows no incident, but \(weakness).") }
    if let member = observations.directory.members.first(where: isOut) {
      return quiet(but: "\(member) is out of service at its end")
    }
    guard isAtWork else { return unprovenState }
    if let concern = concerns.all.first {
      return concern.kind == .blindSpot
        ? quiet(but: concern.clause) : EndOfLog(concern.allows, "\(work), but \(concern.clause).")
    }
    if let gap = (observations.coverage.gaps + observations.clients.gaps).max(by: { $0.seconds < $1.seconds }) {
      let span = "from \(gap.lowerBound.timeOfDay) to \(gap.upperBound.timeOfDay)"
      return .clear(.healthy, "The log shows no incident, and the primary is working; there are no lines \(span)")
    }
    let isMoment = observations.lastAt.seconds(since: observations.firstAt) < Slack.stamp
    if isMoment, let leader {
      return .clear(.healthy, "\(leader) was working as the leader at this moment; the log shows no other time")
    }
    let since = observations.leadership.terms.last.flatMap { $0.beginning == .acquired ? $0.from.timeOfDay : nil }
    let span = since.map { "has been the leader since \($0)" } ?? "was the leader throughout"
    let promoted = concerns.promotion(after: .standbyLeader).map {
      "has been a primary since its standby cluster was promoted at \($0.at.timeOfDay)"
    }
    let proof = leader.map { "\($0) \(promoted ?? span)" } ?? "writes work at the end of the log"
    let early = observations.directory.members.first(where: observations.endsEarly).flatMap { member in
      observations.lastLine(of: member).map { "; the log of \(member) ends at \($0.timeOfDay)" }
    }
    let idle = observations.clients.writesSucceeded.last.flatMap { last in
      let isSilent =
        observations.coverage.silence(after: last) > max(observations.clients.longestPause, Horizon.trouble)
      return isSilent ? "; no client has logged a write since \(last.at.timeOfDay)" : nil
    }
    return .clear(.healthy, "No incident: \(proof)\(early ?? idle ?? "")\(observations.pastBackOff ?? "")")
  }

  private var leader: String? { concerns.leader }

  private func quiet(but doubt: String) -> EndOfLog {
    EndOfLog(.unknown, "The log shows no incident, but \(doubt).")
  }

  /// The state if no line shows a working primary, with the log that would show it.
  private var unprovenState: EndOfLog {
    if let hindrance { return quiet(but: hindrance) }
    if let silent = concerns.silence(of: [leader].compactMap(\.self)) { return quiet(but: silent) }
    if let leader, observations.unansweredSign(of: leader) != nil {
      return quiet(but: "at its end PostgreSQL on \(leader) does not answer \(observations.agentName)")
    }
    if let task = observations.leaderTask, service != .fail {
      return .unproven(": \(task.clause).")
    }
    if let leader, let lock = observations.freshLock(of: leader), service != .fail {
      if lock.statedRole == .standbyLeader {
        let step = "\(leader) becomes the standby leader at \(lock.at.timeOfDay)"
        return EndOfLog(.unknown, "The log ends as \(step). A standby cluster accepts no writes.")
      }
      if lock == concerns.promotion(after: .standbyLeader) {
        let step = "the promotion of the standby leader \(leader) began at \(lock.at.timeOfDay)"
        return .unproven(": \(step), and no line shows its end.")
      }
    }
    let promotions = observations.listedPromotions
    if promotions > 0, !observations.directory.members.contains(where: observations.isHeard) {
      let count = promotions == 1 ? "one promotion" : "\(promotions) promotions"
      return EndOfLog(.unknown, "The history lists \(count); only the members' logs from those times show why.")
    }
    if let leader, observations.isHeard(leader), let doubt = observations.doubt(about: leader), service != .fail {
      let line = doubt.at.isDated ? "the line of \(leader) at \(doubt.at.timeOfDay)" : "line \(doubt.lineNumber)"
      return .unproven(": see \(line).")
    }
    if let leader, observations.endsEarly(leader), let end = observations.lastLine(of: leader) {
      return quiet(but: "the log of \(leader), the leader, ends at \(end.timeOfDay)")
    }
    let leaderWithoutLog = leader.flatMap { observations.isHeard($0) ? nil : $0 }
    if let claim = listing?.claim {
      let source = "\(leaderWithoutLog ?? "the leader")'s own log"
      return EndOfLog(.unknown, "The log shows no incident: \(claim). Whether writes work, \(source) would show.")
    }
    if service == .fail {
      return EndOfLog(.unknown, "Writes do not work at the end of the log, which does not show why.")
    }
    let source = leaderWithoutLog.map { "; \($0)'s own log would show that" } ?? ""
    return .unproven("\(source).")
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
