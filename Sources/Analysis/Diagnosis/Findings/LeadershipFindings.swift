import Model

extension FindingDetectors {
  static let leadershipMeanings: Glossary = """
    leader_lost: The leader failed or stopped renewing its lock
      The member that held the leader lock could no longer act as leader, so the cluster needed another one.
      Why it happens: Its container, host, Patroni or PostgreSQL failed, or it lost the DCS.
      In the logs: Replicas lose their WAL stream, the leader's heartbeats end, and the lock is free after ttl.
      What to do next: Read the root cause, and bring the member back as a replica.
      See restart_member, detection
    dual_primary: Two members were primary at the same time
      Both accepted writes or could have. Those on the old primary exist nowhere else.
      Why it happens: PostgreSQL ran on without a working Patroni, or a network partition separated the members and
      there was no watchdog.
      In the logs: The old primary is active after the new one became writable, or two members report themselves as
      leader.
      What to do next: Stop the old primary, keep its data, compare and save its writes, and only then rebuild it.
      See fence_old_primary, salvage_diverged_writes, enable_watchdog
    no_promotable_member: No member could take over
      The leader lock was free, but every member declined to take it.
      Why it happens: Too much lag, the nofailover tag, a paused cluster, an older timeline, a missing synchronous
      standby, or no usable watchdog where one is required.
      In the logs: `My wal position exceeds maximum replication lag`, `I am not allowed to promote`, `Watchdog device is
      not usable`, `i am not the healthiest node`.
      What to do next: Decide whether the old primary can come back soon. If not, promote the most advanced member by
      hand. Writes that it has not received are then lost.
      See promote_manually, resume_cluster
    cluster_paused: Automatic failover was off
      The cluster was in maintenance mode: Patroni observes but does not act.
      Why it happens: Somebody ran patronictl pause and has not run patronictl resume yet.
      In the logs: `PAUSE:` in front of each heartbeat, and `Maintenance mode: on` below patronictl list.
      What to do next: Resume the cluster when no maintenance is in progress. First check which member that would
      demote.
      See resume_cluster, primary_outage
    """

  var leaderLost: Finding? {
    guard [.failover, .splitBrain, .primaryOutage].contains(facts.kind) else { return nil }
    guard let old = facts.oldPrimary else { return unnamedLeaderLost }
    if let lock = facts.lostLock {
      return facts.finding(.leaderLost, .critical, member: old, by: [lock.failure, lock.answer]) {
        "\(old) stepped down because its leader lock was gone from the DCS, which still answered."
      }
    }
    let signs = LossSigns(of: old, facts: facts)
    let gaveUp = facts.episode(.stepDown, of: old)?.because(.dcs)?.first
    guard gaveUp == nil, signs.loss.released == nil else { return nil }
    guard facts.change != nil || signs.loss.exit != nil || signs.loss.wentSilent else { return nil }
    // If no line shows the loss, the one that shows another member with the lock is the evidence.
    let loss = facts.change.map { $0.faultEvidence.isEmpty ? [$0.acquired] : $0.faultEvidence.prefix(3).map { $0 } }
    let interruption = facts.draft.all(.primaryInterruption).flatMap(\.evidence).prefix(3)
    let evidence = (loss ?? [signs.loss.exit] + interruption.map { $0 }).compactMap { $0 }
    guard !evidence.isEmpty else { return nil }
    return facts.finding(.leaderLost, .critical, member: old, by: evidence) {
      facts.tracks.manager.hasLock
        ? "The leader \(old) disappeared or stopped renewing its lock." : "The primary \(old) disappeared."
    }
  }

  /// A leader that hands over on request still answers the candidates.
  private var unnamedLeaderLost: Finding? {
    guard let change = facts.change, !change.isPlanned,
      case let race = Window(from: change.acquiredAt - facts.tracks.timing.lateRound, to: change.acquiredAt),
      let question = facts.episode(.silentPeer, in: race)?.last
    else { return nil }
    return facts.finding(.leaderLost, .critical, confidence: 0.7, by: [question]) {
      "The former leader lost its lock, and \(question[.member] ?? "a member") did not answer during the election."
    }
  }

  var dualPrimary: Finding? {
    guard facts.change != nil else { return strayPrimary }
    guard let overlap = facts.overlap else { return nil }
    let (old, new) = (overlap.old, overlap.new)
    let confidence = overlap.isProven ? 0.95 : 0.6
    return facts.finding(.dualPrimary, .critical, member: old, confidence: confidence, by: overlap.evidence) {
      overlap.isProven
        ? "\(old) stayed primary\(overlap.window.lengthText) after \(new) had become primary."
        : "\(old) may still have been primary after \(new) had become primary."
    }
  }

  /// A member that accepted writes while another member was the leader.
  private var strayPrimary: Finding? {
    facts.draft.all(.strayPrimary).first.map { stray in
      facts.finding(.dualPrimary, .critical, member: stray.member, by: stray.evidence) {
        "\(stray.member ?? "A member") accepted writes\(stray.window.lengthText)"
          + "\(facts.tracks.manager.hasLock ? " without the leader lock" : "") while "
          + "\(facts.oldPrimary ?? "another member") was the leader."
      }
    }
  }

  var clusterPaused: Finding? {
    guard [.primaryOutage, .failover, .dcsOutage, .splitBrain].contains(facts.kind) else { return nil }
    let pause = facts.conditions.pause(in: Window(from: facts.start, to: facts.draft.serviceEnd ?? facts.window.to))
    guard !pause.isEmpty else { return nil }
    return facts.finding(.clusterPaused, .warning, by: pause) {
      "The cluster is paused (maintenance mode): \(facts.tracks.agentName) promotes no standby automatically."
    }
  }

}

extension Window {
  /// How long it lasts, to follow a verb; empty without an end.
  var lengthText: String {
    seconds.map { $0 < 1 ? " for less than a second" : " for \(Int($0.rounded())) s" } ?? ""
  }
}
