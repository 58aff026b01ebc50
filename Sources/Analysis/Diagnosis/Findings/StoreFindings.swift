import Model

extension FindingDetectors {
  static let storeMeanings: Glossary = """
    demoted_without_dcs: The leader demoted itself because it could not reach the DCS
      The primary was healthy but stopped accepting writes, because it could not prove that it was still the leader.
      Why it happens: The DCS did not answer within retry_timeout. Without failsafe_mode, demotion is the only safe
      reaction.
      In the logs: `demoting self because DCS is not accessible and I was a leader`.
      What to do next: Restore the DCS. With failsafe_mode, the primary would have stayed up as long as it reached all
      members.
      See restore_dcs, enable_failsafe
    failsafe_active: The primary ran without the DCS in failsafe mode
      Clients could write, but no failover was possible during that time.
      Why it happens: failsafe_mode is on, the DCS could not be reached, and all members confirmed the leader.
      In the logs: `continue to run as a leader because failsafe mode is enabled and all members are accessible`.
      What to do next: Repair the DCS before anything else fails. Do not restart any member meanwhile.
      See restore_dcs, failsafe
    dcs_quorum_lost: The DCS had no leader or no quorum
      No leader lock could be written, so the primary demotes itself or continues in failsafe mode.
      Why it happens: Most members of the DCS were down or unreachable: two of three, or one of two. A DCS with a single
      member stops with it.
      In the logs: etcd logs `lost leader`, `quorum is not active` or `etcdserver: no leader`, and Patroni `Error
      communicating with DCS` on every member.
      What to do next: Start the missing members, and remove none while there is no quorum. Patroni and PostgreSQL then
      recover by themselves. Restore from a snapshot only if members are lost for good.
      See restore_dcs, resize_dcs, enable_failsafe
    dcs_unreachable: One member cannot reach the DCS that others reach
      The fault is on this member or on its network path to the DCS.
      Why it happens: The network or a firewall, DNS, expired certificates or credentials, or a local Consul agent that
      is down.
      In the logs: `Error communicating with DCS` or connection errors on this member only.
      What to do next: On that host, test each endpoint of the DCS, for example with etcdctl endpoint health.
      See fix_network, fix_dns, demoted_without_dcs
    dcs_slow: The DCS answered slowly
      Requests took seconds. A little longer, and the leader would have demoted itself, or it did.
      Why it happens: etcd needs fast fsyncs. A slow or shared disk, compaction, a lack of CPU or packet loss delays
      them.
      In the logs: etcd logs `apply request took too long`, `slow fdatasync` or `leader failed to send out heartbeat on
      time`, Patroni `Loop time exceeded`.
      What to do next: Give etcd a fast disk of its own, and monitor wal_fsync_duration: its 99th percentile should be
      below 10 ms.
      See fix_dcs_latency, dcs_quorum_lost
    dcs_member_lost: A member of the DCS failed, but the quorum was kept
      The DCS works, but it tolerates fewer further failures.
      Why it happens: An etcd member crashed, was stopped, or lost its network.
      In the logs: `peer became inactive`, `lost TCP streaming connection with remote peer`, while a leader remains.
      What to do next: Start the member again before another one fails.
      See restore_dcs_member
    """

  var demotedWithoutStore: Finding? {
    guard let steps = facts.demotionsWithoutStore(), let member = steps.member else { return nil }
    let isRenewal = steps.reasons == [.renewFailed]
    let request = facts.failedFailsafe(before: steps.first)
    let failsafe = request.map {
      " Failsafe mode was on, but \($0[.member] ?? "a member") "
        + (!facts.tracks.shows(.silentPeer, $0) ? "rejected its request." : "did not answer.")
    }
    return facts.finding(.demotedWithoutDCS, .critical, member: member, by: [request] + steps.evidence) {
      isRenewal
        ? "\(member) stepped down because it could not renew the leader lock in the DCS."
        : "\(member) stepped down because it could not reach the DCS.\(failsafe ?? "")"
    }
  }

  var failsafeActive: Finding? {
    guard let first = facts.episode(.failsafe)?.first else { return nil }
    return facts.finding(.failsafeActive, .warning, member: first.member, by: [first]) {
      "\(first.member ?? "The primary") stayed primary without the DCS, in failsafe mode."
    }
  }

  var storeQuorumLost: Finding? {
    let isUnrouted = facts.kind == .routingOutage && !facts.storeLossesOfAll.isEmpty
    guard isUnrouted || facts.kind == .dcsOutage || facts.kind == .primaryOutage else { return nil }
    let members = facts.membersWithAgentLog
    let affected = members.compactMap { facts.tracks.store.unreachable(for: $0, in: facts.window).first }
    let quorum = facts.tracks.store.withoutQuorum.first { $0.window.overlaps(facts.window) }
    let isStoreWell = facts.tracks.isStoreWell(in: facts.window)
    let isEverybody = members.count > 1 && affected.count == members.count && !isStoreWell
    let isShown = quorum != nil && (!affected.isEmpty || facts.kind == .dcsOutage)
    guard isEverybody || isShown else { return nil }
    let lines = [quorum?.by] + affected.prefix(2).map(\.by)
    return facts.finding(.dcsQuorumLost, .critical, confidence: quorum == nil ? 0.7 : 0.95, by: lines) {
      if quorum == nil, let refusal = facts.storeRefusal.flatMap(StoreRefusal.init) {
        return "No member could use the DCS: \(refusal.reason)."
      }
      return quorum == nil
        ? "All members lost contact with the DCS at the same time." : "The DCS had no leader or no quorum."
    }
  }

  var storeUnreachable: Finding? {
    let members = facts.membersWithAgentLog
    let affected = members.compactMap { facts.tracks.store.unreachable(for: $0, in: facts.window).first }
    let refusal = facts.storeRefusal.flatMap(StoreRefusal.init)
    guard let (member, _, line) = affected.only,
      members.count > 1 || [.dcsOutage, .failover].contains(facts.kind) || refusal != nil,
      [.failover, .dcsOutage, .splitBrain, .primaryOutage].contains(facts.kind)
    else { return nil }
    return facts.finding(.dcsUnreachable, .warning, member: member, by: [line]) {
      if let refusal { return "\(member) could not use the DCS: \(refusal.reason)." }
      let failure = "\(member) could not \(line.isErrorFromStore ? "use" : "reach") the DCS"
      return members.count > 1 ? "\(failure), but other members could." : "\(failure)."
    }
  }

  var storeSlow: Finding? {
    // Once the members of its quorum are gone, every request is slow.
    let quorumEnd = storeQuorumLost == nil ? nil : facts.tracks.store.losses(around: facts.window).last?.at
    let delays = facts.episode(
      .slowStore,
      in: Window(from: facts.start - StoreTime.aftermath, to: quorumEnd ?? facts.window.to)
    )
    guard let delays = delays?.atLeast(5), [.dcsOutage, .failover].contains(facts.kind),
      facts.draft.has(.leaderWithoutStore)
    else {
      return nil
    }
    return facts.finding(.dcsSlow, .warning, confidence: 0.7, by: delays.evidence) {
      "The DCS answered slowly (\(delays.count) warnings)."
    }
  }

  var storeMemberLost: Finding? {
    let losses = facts.tracks.store.losses(around: facts.window)
    guard let first = losses.first else { return nil }
    let lines = [facts.tracks.storeFailure(at: first)].compactMap(\.self) + losses.prefix(3)
    return facts.finding(.dcsMemberLost, .warning, by: lines.distinct) {
      let error = facts.tracks.lastWords(at: first).map { " " + $0 } ?? ""
      if losses.count == 1, let member = facts.subject,
        facts.tracks.lostDCSMember(beside: member, at: facts.start) != nil
      {
        return "\(member) also carries a member of the DCS, which was lost with it." + error
      }
      return facts.tracks.store.lossText(losses) + "." + error
    }
  }
}

extension StoreHistory {
  /// Which members these lines show lost, as a sentence without its full stop.
  func lossText(_ losses: [Occurrence]) -> String {
    let named = names(lostBy: losses).map { "\(listText($0)), \($0.count == 1 ? "a member" : "members") of the DCS," }
    return (named ?? (losses.count == 1 ? "A member of the DCS" : "\(losses.count) members of the DCS"))
      + " stopped or became unreachable"
  }
}
