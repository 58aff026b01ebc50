import Model

extension Conditions {
  /// Whether the DCS has worked since it last lost a member: it has elected a leader, or a primary has kept its lock.
  public var hasStoreMajority: Bool {
    guard let loss = tracks.store.lostMembers.map(\.by.at).max() else { return false }
    return isLockKept(after: loss)
      || log.occurrences.contains(.dcsLeaderElected, in: Window(from: loss + Slack.tick, to: nil))
  }

  /// Why the DCS still refuses requests, who still cannot use it, and whether any request got no answer at all.
  public var storeAtEnd: (refusal: StoreRefusal?, cutOff: [String], isNetworkBlamed: Bool) {
    let failures = log.occurrences.of(.dcsUnreachable, .dcsSpaceExceeded, .dcsReady)
    let open = tracks.store.unreachable.filter { $0.window.to == nil }
    // etcd is ready again when its alarm is disarmed.
    let last = failures.last { $0.kind != .dcsUnreachable || $0.fields[.error] != nil }
    // A refusal is over if the DCS has served the members since.
    let refusal = last.flatMap { line in
      open.contains { $0.window.from.seconds(since: line.at) < tracks.timing.ttl } ? StoreRefusal(line) : nil
    }
    let cutOff = open.map(\.member).filter { member in
      // A DCS that answers reads may still refuse writes.
      guard refusal == nil else { return true }
      let failure = log.occurrences.last(.dcsUnreachable, .leaderRenewFailed, member: member)
      if let failure, !wouldShowRecovery(of: member, from: failure) { return false }
      let answer = log.occurrences.last(.agentLockOwner, member: member)
      return (answer?.index ?? -1) <= (failure?.index ?? -1)
    }
    return (refusal, cutOff, failures.contains { $0.kind == .dcsUnreachable && !$0.isErrorFromStore })
  }

  /// Whether the log would show a member reaching the DCS again; without heartbeats, its errors only stop.
  private func wouldShowRecovery(of member: String, from failure: Occurrence) -> Bool {
    if log.lastAt <= failure.at + tracks.timing.slowRound { return true }
    return tracks.coverage.isComplete(after: failure) && !tracks.coverage.routine.withoutRounds.contains(member)
  }
}
