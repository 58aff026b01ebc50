import Model

// From the primary's loss to a writable new primary: demotion, detection, election, promotion.

extension PhaseReader {
  static let failoverMeanings: Glossary = """
    demotion: From the decision to demote until the server refuses writes
      The leader steps down: Patroni stops PostgreSQL and starts it again as a replica.
      Why it happens: The leader lost its lock or the DCS, or somebody requested a switchover. A clean shutdown writes a
      checkpoint, which takes longer the more dirty buffers there are.
      In the logs: `Demoting self (graceful)`, `(immediate)` or `(offline)`, followed by PostgreSQL's shutdown lines.
      What to do next: If a switchover takes long here, run CHECKPOINT on the primary just before the next one.
      See operator_switchover, demoted_without_dcs
    detection: From the failure of the primary until the leader lock is free
      The other members do not know yet that the leader failed, or must still wait for its lock.
      Why it happens: A failed leader cannot release its lock. The lock expires ttl seconds after its last renewal, so
      this phase lasts between ttl minus loop_wait and ttl. After a clean shutdown the lock is released at once.
      In the logs: It begins with the first broken connection or the exit of the process. It ends when the lock is
      released or expires, or when the replicas start to query each other for their positions.
      What to do next: If this phase is most of the outage, lower ttl, but keep loop_wait + 2 × retry_timeout ≤ ttl.
      Otherwise a slow DCS causes failovers.
      See leader_lost, election
    election: From the free leader lock until a member takes it
      The replicas compare their WAL positions over Patroni's REST API, and one of them takes the lock.
      Why it happens: This usually takes less than a second. A member that does not answer costs the 2 s timeout of the
      request. A replica does not compete while it still receives WAL, lags too far, or waits for synchronous standbys.
      In the logs: `Got response from`, `Request failed to` and `following a different leader because i am not the
      healthiest node`, until a member logs `promoted self to leader by acquiring session lock`.
      What to do next: If it took long, read what each candidate logged about itself: lag, timeline, nofailover tag,
      watchdog.
      See no_promotable_member, promotion
    promotion: From the leader lock until PostgreSQL accepts writes
      Patroni tells PostgreSQL to become primary. PostgreSQL stops the WAL receiver, replays the WAL that it has, begins
      a new timeline and accepts writes.
      Why it happens: Normally this takes well under a second. It takes longer if there is much WAL to replay, or if the
      WAL receiver hangs while it connects to the failed primary or looks up its name.
      In the logs: `received promote request`, then `redo done`, `selected new timeline ID`, `archive recovery complete`
      and `database system is ready to accept connections`.
      What to do next: Look at the time between `received promote request` and `redo done`. If PostgreSQL logged nothing
      in between, it waited for something other than replay.
      See promotion_stalled, set_connect_timeout
    """

  var demotion: Phase? {
    guard let old = facts.oldPrimary,
      let begun = facts.first(.demotion, of: old) ?? plannedStop(of: old)
    else { return nil }
    let span = facts.tracks.servers[old]?.changes.first { span in
      span.from >= begun.at - Slack.burst && [.stopping, .down, .recovery].contains(span.state)
    }
    let end = span?.began ?? facts.first(.demoted, of: old)
    return phase(.demotion, member: old, from: Edge(begun), to: end.map { Edge($0) }) {
      "\(old) stepped down: from the decision until PostgreSQL refused writes or was stopped."
    }
  }

  private func plannedStop(of member: String) -> Occurrence? {
    guard facts.change?.isPlanned == true else { return nil }
    return facts.first(.shutdown, of: member)
  }

  /// Whether the log begins before another member took over.
  private var isLossSeen: Bool {
    guard let change = facts.change, let first = facts.log.edges().first else { return false }
    return first.at < change.acquiredAt
  }

  var detection: Phase? {
    guard let change = facts.change, isLossSeen, let fault = milestones.faultAt, let free = milestones.lockFreeAt else {
      return nil
    }
    let from = Edge(fault, by: change.faultEvidence.first { $0.at == fault })
    let to = edge(at: free, [.race, .lockTaken])
    let isReleased = facts.tracks.shows(.lockRelease, to.by)
    return phase(.detection, member: change.oldPrimary, from: from, to: to, wait: .lockFree) {
      isReleased
        ? "\(change.oldPrimary) released the leader lock itself."
        : facts.tracks.manager.detection(of: change.oldPrimary, isPlanned: change.isPlanned)
    }
  }

  var election: Phase? {
    guard let change = facts.change, isLossSeen, let free = milestones.lockFreeAt else { return nil }
    let from = edge(at: free, [.race])
    let to = Edge(change.acquiredAt, by: change.acquired)
    return phase(.election, member: change.newPrimary, from: from, to: to, wait: .election) {
      facts.tracks.manager.hasLock
        ? "The candidates compared their WAL positions until \(change.newPrimary) took the lock."
        : "The standbys' WAL positions were compared until \(change.newPrimary) was chosen."
    }
  }

  var promotion: Phase? {
    guard let elected = milestones.leaderElectedAt, let member = facts.change?.newPrimary ?? facts.newPrimary,
      facts.change != nil || facts.first(.promotion, of: member) != nil
    else { return nil }
    let from = edge(at: elected, [.lockTaken, .round])
    let to = edge(at: milestones.writableAt, .writable)
    return phase(.promotion, member: member, from: from, to: to, wait: .promotion) {
      "\(member) \(facts.tracks.manager.hasChosen) but was still leaving recovery and did not accept writes."
    }
  }
}
