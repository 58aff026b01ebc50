import Model

public enum LockState: Hashable, Sendable {
  case free
  case held(by: String)
}

extension Claim<LockState> {
  fileprivate static let kinds: [EventKind] = [
    .agentHeartbeat, .agentLockOwner, .leaderAcquired, .leaderRenewed, .bootstrapSucceeded, .candidateRefused,
  ]

  /// A member reports what it read before it asked the others, each with a timeout of two seconds.
  private static let reading = PatroniDefaults.peerTimeout

  fileprivate static func of(_ line: Occurrence, _ directory: MemberDirectory) -> Self? {
    let own = LockState.held(by: line.member ?? Unnamed.successor)
    let named = line[.leader].map { found(.held(by: directory.canonical($0) ?? $0)) }
    return switch line.kind {
    case .leaderAcquired, .leaderRenewed, .bootstrapSucceeded: found(own)
    case .agentHeartbeat: [.leader, .standbyLeader].contains(line.statedRole) ? found(own) : named
    case .agentLockOwner: named ?? found(.free)
    // Members compare themselves and race only while nobody holds the lock.
    default: [.lostRace, .notHealthiest].contains(line.reason) ? found(.free, lag: reading) : nil
    }
  }
}

extension Track<LockState> {
  init(lockIn occurrences: Occurrences, directory: MemberDirectory, timing: Timing) {
    self.init(
      occurrences.of(Claim<LockState>.kinds),
      lifetime: { _ in .bridges(timing.ttl) },
      claim: { .of($0, directory) }
    )
  }
}
