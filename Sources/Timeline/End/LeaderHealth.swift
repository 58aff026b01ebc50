import Model

/// Whether the last leader accepts writes at the end of the log, without any contrary sign.
///
/// Every step that destroys data depends on this, so any doubt counts as no.
public struct LeaderHealth {
  /// Whether lines prove it.
  public let isShown: Bool
  /// Whether others name the leader or got an answer from it at the end of the log.
  ///
  /// That is enough to replace the data of a member that can never follow it, if the leader is checked first.
  public let isReported: Bool
  /// Whether it still holds the lock at the end of the log, even if another member is a primary, too.
  public let holdsLock: Bool

  /// Whether lines show that nobody leads, or that the leader is no safe source of a copy; silence does not.
  public let isInTrouble: Bool

  public init(observations: Observations) {
    let evidence = observations.leadership.terms.last.map { LeaderEvidence(term: $0, observations: observations) }
    let isDoubted =
      observations.directory.members.contains { observations.end(of: $0).condition == .primary }
      || evidence.map { $0.hasGivenUp || $0.isDamaged } ?? false
    holdsLock = evidence.map { !$0.hasGivenUp && ($0.isSeenWell || $0.isFollowed) } ?? false
    isShown = !isDoubted && holdsLock
    isInTrouble =
      isDoubted || evidence?.isOut == true || observations.isLockFree || observations.listing?.lacksLeader == true
    isReported = isShown || !isDoubted && (evidence?.isNamed == true || Self.hasAnswered(observations))
  }

  /// Whether a standby's last attempt to follow met another primary: one that lacks the WAL, or whose timeline it cannot
  /// join.
  private static func hasAnswered(_ observations: Observations) -> Bool {
    let attempts = observations.occurrences.of(
      [.replicationWALMissing, .timelineDiverged, .rewindDiverged, .replicationConnectFailed, .rewindImpossible]
    )
    let last = attempts.last { $0.kind != .timelineDiverged || foreignHistories.contains($0.reason ?? .other) }
    guard let last, ![.replicationConnectFailed, .rewindImpossible].contains(last.kind) else { return false }
    return observations.lastAt.seconds(since: last.at) <= observations.timing.ttl
  }

  private static let foreignHistories: Set<Reason> = [.notInHistory, .notChild, .forkedBefore, .minRecovery]
}

private struct LeaderEvidence {
  let term: LeaderTerm
  let observations: Observations

  private var member: String { term.member }
  private var occurrences: Occurrences { observations.occurrences }

  private var lastSign: Occurrence? {
    let beats = occurrences.of(.agentHeartbeat, .leaderAcquired, .leaderRenewed, member: member).last {
      $0.kind != .agentHeartbeat || [.leader, .standbyLeader].contains($0.statedRole)
    }
    return [beats, listed].compactMap { $0 }.max { $0.index < $1.index }
  }

  private var listed: Occurrence? {
    occurrences.of(.clusterMemberListed, member: member).last {
      [.leader, .standbyLeader].contains($0.statedRole) && $0.state == .running
    }
  }

  /// Whether the member released the lock, stepped down or stopped after the last sign of leadership.
  var hasGivenUp: Bool {
    guard let sign = lastSign else { return false }
    let ends = occurrences.of(
      [.leaderReleased, .leaderDemoting, .leaderDemoted, .leaderLost, .serverShutDown, .runtimeExited, .agentStopping],
      member: member
    )
    return ends.contains { $0.index > sign.index }
  }

  /// Whether its server is shown not to be a primary, or others miss it.
  var isOut: Bool {
    let state = observations.servers[member]?.finalState ?? .unknown
    let attempt = occurrences.last(
      .replicationConnectFailed,
      .replicationStreaming,
      .replicationWALMissing,
      .timelineDiverged
    )
    return [.down, .starting, .stopping, .resetting].contains(state) || observations.stuckPromotion != nil
      || observations.silence(of: member)?.meaning == .witnessed || attempt?.kind == .replicationConnectFailed
  }

  /// Whether its data or its disk has a problem near the end of the log.
  var isDamaged: Bool {
    let recent = Window(from: observations.lastAt.advanced(bySeconds: -Horizon.recent), to: nil)
    let leading = Window(from: term.from, to: nil)
    return observations.harm(to: member) != nil || occurrences.contains(.faultDiskFull, member: member, in: recent)
      || occurrences.contains(.faultDataLost, .faultDataCorrupt, member: member, in: leading)
      || occurrences.of(.faultOther, member: member, in: leading).contains {
        $0.reason == .storage && $0.role == .server
      }
  }

  /// Whether its own lines, or a listing, show it working shortly before the end of the log.
  var isSeenWell: Bool {
    guard let sign = lastSign else { return false }
    guard observations.lastAt.seconds(since: sign.at) <= observations.timing.pace(of: member).expiry else {
      return false
    }
    if observations.isMissedByAll(term) { return false }
    if term.isStandbyLeader { return true }
    let history = observations.servers[member]
    return history?.finalState.isWritable == true || history?.hasServerLog != true && listed != nil
  }

  /// Whether other members name it as leader until the end of the log; for a leader without a log.
  var isNamed: Bool { naming != nil }

  /// Only the leader itself renews the lock, so members that name it for longer than a lock lives prove that it works.
  var isFollowed: Bool { naming.map { $0.last.seconds(since: $0.first) >= observations.timing.ttl } ?? false }

  /// When other members name it for the first and the last time, unless they could not reach it.
  private var naming: (first: Instant, last: Instant)? {
    guard observations.agents[member]?.signs.isEmpty != false, observations.servers[member]?.hasServerLog != true else {
      return nil
    }
    let named = occurrences.of(.agentHeartbeat, .agentLockOwner).filter { $0.member != member }
    let relevant = named.filter { $0.fields[.leader].flatMap { observations.directory.canonical($0) } == member }
    guard let first = relevant.first, let last = relevant.last, let latest = named.last(where: namesLeader),
      last.index == latest.index, observations.lastAt.seconds(since: last.at) <= observations.timing.ttl,
      !isOutOfReach(before: last.at)
    else { return nil }
    return (first.at, last.at)
  }

  private func namesLeader(_ occurrence: Occurrence) -> Bool {
    occurrence.fields[.leader] != nil || occurrence.statedRole == .leader
  }

  private func isOutOfReach(before instant: Instant) -> Bool {
    let recent = Window(from: instant.advanced(bySeconds: -observations.timing.ttl), to: nil)
    return occurrences.of(.replicationConnectFailed, .candidatePeerUnreachable, in: recent).contains { failure in
      let about = failure.fields[.member] ?? failure.fields[.host]
      return about.map { observations.directory.canonical($0) == member } ?? true
    }
  }
}
