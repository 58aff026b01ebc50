import Model

// The waits of a failover: lock, election, promotion.

extension WaitList {
  var failover: [Wait?] { [lockFree, election, promotion] + afterSecondFault }

  private var afterSecondFault: [Wait] {
    guard let fault = facts.secondFault else { return [] }
    let member = fault.member
    return [
      Wait(.secondFault, after: [.promotion], until: fault.lostAt, "clients' writes to reach \(member)") {
        "\(member) accepted writes, but was lost before one had reached it."
      },
      Wait(.recovery, after: [.secondFault], until: fault.writableAt, "\(member) to return after a second fault") {
        "\(member) had been promoted, but stopped accepting writes. No other member took over."
      },
    ]
  }

  private var lockFree: Wait {
    let manager = facts.tracks.manager
    func wait(_ waitingFor: String, _ explanation: () -> String) -> Wait {
      Wait(.lockFree, after: [.fault], until: milestones.lockFreeAt, waitingFor, explanation)
    }
    if let earlier = facts.draft.changes.dropLast().within(Window(from: outage.from, to: outage.to)).last {
      return wait("a new leader, and then for another one") {
        "\(earlier.newPrimary) took over first, and was replaced in turn."
      }
    }
    if let change = facts.change, let fault = milestones.faultAt, facts.isAfterOnset(change.faultAt),
      !facts.isAfterOnset(fault),
      let link = facts.draft.outages.first?.breaks.first?.link, [.pooler, .route].contains(link)
    {
      return wait("the \(link == .pooler ? "pooler" : "proxy") to return, with a failover meanwhile") {
        "Clients were locked out before the primary was lost."
      }
    }
    guard manager.hasLock else {
      let isPlanned = facts.change?.isPlanned == true
      return wait(isPlanned ? "the old primary to stop" : "\(manager.judge) to give up on the old primary") {
        manager.detection(of: facts.change?.oldPrimary ?? "the old primary", isPlanned: isPlanned)
      }.bounded(by: isPlanned ? [] : manager.patience.map { advice($0.component, $0.setting) })
    }
    if let change = facts.change, let free = milestones.lockFreeAt,
      let back = facts.changes.returnOfNewPrimary(in: change, freeAt: free), let member = back.member
    {
      return Wait(.lockFree, after: [.fault], until: back.at, "\(member) to be started again") {
        "It was down as well, and could not take over before."
      }
    }
    if isPaused {
      return wait("someone to resume the paused cluster") { "In a paused cluster, Patroni promotes no standby." }
    }
    if lackedStore {
      return wait("the DCS") { "No member may be promoted without the DCS, and the new primary could not reach it." }
        .bounded(by: [advice(.failsafeMode, suggested: "true")])
    }
    switch facts.lockRelease {
    case .stopped:
      return wait("the old primary to stop and release the leader lock") {
        "The old primary wrote its shutdown checkpoint and released the lock."
      }.bounded(by: [advice("postgresql", "checkpoint_timeout", suggested: "a CHECKPOINT before a planned stop")])
    case .givenUp:
      let timeout = advice(.primaryStartTimeout, suggested: "a lower value, or 0 for an immediate failover")
      return wait("Patroni on the old primary to release the leader lock") {
        "PostgreSQL could not be kept running or started there, so Patroni released the lock for another member."
      }.bounded(.crashRecovery, by: [timeout, advice(.loopWait)])
    case .expired(let expiry) where facts.isAfterOnset(expiry.renewedAt - facts.tracks.timing.round):
      return wait("the end of an earlier fault, and then for a new leader") {
        "Writes had stopped while the old primary still renewed its lock."
      }
    case .expired(let expiry):
      return wait("the leader lock to expire") {
        "The lost leader did not release its lock, which stays in the DCS until its ttl has passed."
      }.bounded(.lockExpiry(expiry), by: [advice.ttl])
    case .unknown where !facts.hasAgents:
      return wait("another member to take over") { "The log has no lines of the members, which would show the reason." }
    case .unknown:
      return wait("a member to take the leader lock") {
        "The log does not show whether the lock was released or expired."
      }.bounded(by: [advice.ttl])
    }
  }

  /// Whether the cluster was paused until just before the new primary took the lock, which nobody had ordered.
  private var isPaused: Bool {
    guard let change = facts.change, !change.isPlanned else { return false }
    return facts.tracks.agents[change.newPrimary]?.lastRound(in: .upTo(change.acquiredAt))?[.paused] != nil
  }

  /// Whether both primaries were without the DCS for longer than a lock lasts, until shortly before the takeover.
  private var lackedStore: Bool {
    guard let change = facts.change, let demotion = facts.demotionsWithoutStore(of: change.oldPrimary)?.first else {
      return false
    }
    let late = Window(from: min(demotion.at, change.faultAt) + facts.tracks.timing.ttl, to: change.acquiredAt)
    guard let failure = facts.episode(.storeFailure, of: change.newPrimary, in: late)?.last else {
      return false
    }
    let before = Window(from: late.from, to: failure.at)
    return change.acquiredAt.seconds(since: failure.at) < facts.tracks.timing.ttl
      && facts.first(.lockRead, of: change.newPrimary, in: before) == nil
      && facts.tracks.agents[change.newPrimary]?.lastRound(in: before) == nil
  }

  private var election: Wait {
    let seconds = milestones.lockFreeAt.flatMap { milestones.leaderElectedAt?.seconds(since: $0) }
    let hasLock = facts.tracks.manager.hasLock
    let race = milestones.lockFreeAt.map { Window(from: $0, to: milestones.leaderElectedAt) }
    let refusals = race.flatMap { facts.episode(.declinedElection, of: facts.change?.newPrimary, in: $0) }
    if refusals?.named(.setting).contains("primary_race_backoff") == true {
      return Wait(.election, after: [.lockFree], until: milestones.leaderElectedAt, "primary_race_backoff to pass") {
        "Nobody held the leader lock, but Patroni puts off the election for one round, and for longer while WAL still arrives."
      }
    }
    if refusals?.seconds ?? 0 >= PatroniDefaults.loopWait {
      return Wait(.election, after: [.lockFree], until: milestones.leaderElectedAt, "a member that may be promoted") {
        "Nobody held the leader lock, but round after round the standby that took it in the end did not qualify."
      }
    }
    // The DCS notifies the candidates, so only a long election can have waited for the next loop.
    let bound: WaitBound = hasLock && (seconds ?? 0) > Slack.peer ? .haLoop : .unsettable
    return Wait(.election, after: [.lockFree], until: milestones.leaderElectedAt, "the election") {
      "The candidates queried each other for their WAL positions; a member that does not answer costs a timeout."
    }.bounded(bound, by: hasLock ? [advice(.loopWait)] : [])
  }

  private var promotion: Wait {
    guard let stall = facts.promotionStall else {
      return Wait(.promotion, after: [.election], until: milestones.writableAt, "the promotion") {
        "The new primary replayed the rest of its WAL and left recovery."
      }
    }
    // connect_timeout would not help: Patroni does not pass it on to primary_conninfo.
    let awaited = "the WAL receiver to give up on the old primary"
    return Wait(.promotion, after: [.election], until: milestones.writableAt, awaited) {
      "The promotion waited for the WAL receiver, which was still trying to "
        + (stall.isNameLookup ? "resolve the host name of" : "connect to") + " the lost primary."
    }.bounded(.receiver(inNameLookup: stall.isNameLookup), by: stall.isNameLookup ? [advice.resolver] : [])
  }
}
