import Model

// The waits after a leader stepped down because of the DCS, until it has the lock again.

extension WaitList {
  var storeOutage: [Wait?] { [store, election, promotion] }

  private var store: Wait {
    // When the old leader could use the DCS again for good.
    let back = facts.oldPrimary.flatMap { facts.tracks.store.unreachable(for: $0, in: facts.window).last?.window.to }
    return Wait(.store, after: [.fault], until: back, "the DCS") {
      "The leader had stepped down without the DCS, and no member may be promoted without it."
    }.bounded(.storeOutage, by: [advice(.failsafeMode, suggested: "true")])
  }

  private var election: Wait {
    let elected = milestones.leaderElectedAt
    // Without a line that shows the DCS back, the wait for it is part of this one.
    let waitingFor = store.end == nil ? "the DCS and the leader lock" : "the next HA loop and the leader lock"
    return Wait(.election, after: [.store], until: elected, waitingFor) {
      "At its next loop, a member notices that the DCS answers again and takes the lock."
    }.bounded(.haLoop, by: [advice(.loopWait)])
  }

  private var promotion: Wait {
    Wait(.promotion, after: [.election], until: milestones.writableAt, "the promotion") {
      "PostgreSQL left recovery and accepted writes again."
    }
  }
}
