import Model

/// Who holds the leader lock in the DCS.
public enum LockState: Hashable, Sendable {
  case free
  case held(by: String)
}

extension Claim<LockState> {
  fileprivate static let kinds: [EventKind] = [
    .agentHeartbeat, .agentLockOwner, .leaderAcquired, .leaderRenewed, .bootstrapSucceeded, .candidateRefused,
  ]

  /// Patroni logs what it read in the lock only after it has asked the other members, with a timeout of two seconds.
  private static let readingLag = PatroniDefaults.peerTimeout

  fileprivate static func of(_ line: Occurrence, _ directory: MemberDirectory) -> Self? {
    let own = LockState.held(by: line.member ?? Unnamed.successor)
    let named = line[.leader].map { found(.held(by: directory.canonical($0) ?? $0)) }
    return switch line.kind {
    case .leaderAcquired, .leaderRenewed, .bootstrapSucceeded: found(own)
    case .agentHeartbeat: [.leader, .standbyLeader].contains(line.statedRole) ? found(own) : named
    case .agentLockOwner: named ?? found(.free)
    // Members compare themselves and race only while nobody holds the lock.
    default: [.lostRace, .notHealthiest].contains(line.reason) ? found(.free, lag: readingLag) : nil
    }
  }
}

extension Track<LockState> {
  init(lockIn occurrences: Occurrences, directory: MemberDirectory, coverage: LogCoverage) {
    let lines = occurrences.of(Claim<LockState>.kinds)
    self.init(
      lines,
      in: coverage.reach,
      lifetime: { _ in .bridges(coverage.timing.ttl) },
      claim: { .of($0, directory) }
    )
  }
}
