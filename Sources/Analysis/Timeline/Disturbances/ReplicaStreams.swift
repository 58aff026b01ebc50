import Model

// A replica that runs, or tries to, but does not follow its upstream or is far behind.

extension ReplicaTrouble {
  /// Lines that show that a member cannot follow until somebody repairs it.
  var failures: [Disturbance] {
    guard !isInitialising else { return [] }
    let kinds: [EventKind] = [
      .replicationWALMissing, .replicationSlotLost, .timelineDiverged, .replicationAhead, .serverStartFailed,
      .faultSystemIDMismatch, .faultDataLost, .faultDataCorrupt, .agentStartFailed, .cloneFailed,
    ]
    let signs = occurrences.of(kinds, member: member)
    var result: [Disturbance] = []
    for sign in signs where !sign.isSaidByUpstream && !isLeader(at: sign.at) && isRelevant(sign) {
      if let last = result.last, last.window.contains(sign.at) { continue }
      let end = recovery(after: sign.at)
      if let end, end.seconds(since: sign.at) < patience(with: sign) { continue }
      result.append(trouble(from: sign.at, to: end, by: sign))
    }
    return result
  }

  /// Leaves out single damaged pages, which only fail queries, and timelines that the upstream gets a moment later.
  private func isRelevant(_ sign: Occurrence) -> Bool {
    let retry = Window(from: sign.at, to: sign.at + ServerTime.archiveRetry)
    return switch sign.kind {
    case .faultDataCorrupt: sign.reason != .page && sign.reason != .other
    case .timelineDiverged where sign.reason == .notInHistory: recovery(after: sign.at) == nil
    case .replicationSlotLost: !sign.isOfLogicalSlot
    case .replicationAhead: tracks.staysAheadOfUpstream(sign)
    case .replicationWALMissing:
      !tracks.isOvercome(sign) || !occurrences.contains(.recoveryRestored, member: member, in: retry)
    default: !tracks.isOvercome(sign)
    }
  }

  /// How long the member may take to recover by itself, in seconds.
  private func patience(with sign: Occurrence) -> Double {
    switch sign.kind {
    case .cloneFailed: ServerTime.start
    case .serverStartFailed: tracks.timing.lateRound
    default: ServerTime.streamRetry
    }
  }

  /// A standby that keeps trying to get past one position in the WAL, up to the end of the log.
  ///
  /// A standby that restores from the archive waits, too, but its position advances.
  var standstills: [Disturbance] {
    let stream = tracks.replication[member]?.streams.last
    guard stream.map({ $0.to != nil }) ?? true else { return [] }
    let since = Window(from: stream?.to ?? log.firstAt, to: nil)
    // Patroni compares the timelines in every round, but only a member on an older one is stuck.
    let own = occurrences.last(.timelineLocal, member: member)?.integer(.timeline) ?? .max
    let isBehind = own < occurrences.last(.timelineOfLeader, member: member)?.integer(.timeline) ?? 0
    let kinds =
      [EventKind.recoveryWaitingForWAL, .recoveryEndOfWAL, .timelineEnded] + (isBehind ? [.timelineLocal] : [])
    return kinds.compactMap { kind in
      let tries = occurrences.of(kind, member: member, in: since)
      guard let first = tries.first, let last = tries.last, last.at.seconds(since: first.at) >= ServerTime.standstill,
        tracks.goesOn(tries), tries.allSatisfy({ $0[.lsn] == first[.lsn] }), !isLeader(at: first.at),
        let leader = tracks.leadership.leader(at: first.at), isWorking(leader, after: first)
      else { return nil }
      return trouble(from: first.at, to: nil, by: first, last)
    }
  }

  /// A replica whose stream stays broken although its leader keeps working.
  var breaks: [Disturbance] {
    let signs =
      occurrences.of(
        [.replicationBroken, .replicationConnectFailed, .replicationReceiverStopped, .replicationSlotChanged],
        member: member
      ).filter { $0.kind != .replicationSlotChanged || $0.reason == .missing }
    var result: [Disturbance] = []
    for failure in signs where !isLeader(at: failure.at) {
      if let last = result.last, last.window.contains(failure.at) { continue }
      guard let leader = tracks.leadership.leader(at: failure.at), isWorking(leader, after: failure) else { continue }
      let end = recovery(after: failure.at)
      // A stream that times out had been dead for long before.
      let isLong = (end ?? log.lastAt).seconds(since: failure.at) > Self.patience || hasTimedOut(failure, on: leader)
      guard isLong, !isBeingBuilt(at: failure.at) else { continue }
      let pause = tracks.standstill(endedBy: failure)
      result.append(trouble(from: pause?.last.at ?? failure.at, to: end, by: pause?.last, failure))
    }
    return result
  }

  private func hasTimedOut(_ failure: Occurrence, on leader: String) -> Bool {
    let around = Window(from: failure.at, to: failure.at).widened(bySeconds: ServerTime.streamTrial)
    return failure.kind != .replicationConnectFailed && failure.reason == .timeout
      && tracks.episode(.lostStandby, of: leader, in: around)?.because(.timeout) != nil
  }

  /// A stream that broke while the leader was in trouble, and stays broken although a primary has long been back.
  var leftBehind: [Disturbance] {
    guard let broken = MemberAtEnd(member, in: conditions).replication, broken.state == .broken,
      let leader = tracks.leadership.terms.last?.member, leader != member,
      let primary = tracks.servers[leader]?.currentChange, primary.state.isWritable, primary.from > broken.from,
      (tracks.agents[member]?.lastSign(upTo: log.lastAt)?.at ?? primary.from) > primary.from + tracks.timing.ttl
    else { return [] }
    return [trouble(from: primary.from, to: nil, by: broken.began)]
  }

  /// A lag of up to one WAL segment is normal, in MB.
  private static let normalLag = 16

  /// A replica that listings show far behind for longer than a moment.
  var lags: [Disturbance] {
    let listed = occurrences.of(.clusterMemberListed, member: member).filter { $0.integer(.lag) != nil }
    guard let first = listed.first(where: isBehind) else { return [] }
    let after = listed.after(index: first.index)
    let end = after.first { !isBehind($0) }
    guard let last = after.prefix(while: isBehind).last, last.at.seconds(since: first.at) >= Horizon.trouble else {
      return []
    }
    return [Disturbance(.replicaLag, of: member, in: Window(from: first.at, to: end?.at), by: [first, last])]
  }

  private func isBehind(_ listed: Occurrence) -> Bool { (listed.integer(.lag) ?? 0) > Self.normalLag }
}

extension Occurrence {
  /// Whether a line about a lost slot shows it to be a logical one; a standby's WAL receiver would end with FATAL.
  public var isOfLogicalSlot: Bool { shows(.logicalSlot) || (!isSaidByUpstream && event.level == .error) }
}
