public import Model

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

extension Observations {
  /// Whether the last word on the lock is that it is free; a primary may still run without its agent.
  public var isLockFree: Bool {
    guard lock.last == .free, let line = lock.spans.last?.latest else { return false }
    return line.reason != .lostRace && lastAt.seconds(since: line.at) <= timing.ttl
  }

  /// Whether the lock passed to another member in a pause of its readings, and no line tells when.
  package func hasLockMovedUnseen(during window: Window) -> Bool {
    let readings = lock.shown.upTo(window.to ?? lastAt)
    guard let before = readings.last, let after = lock.shown.after(before.from).first, let line = after.began else {
      return false
    }
    let isOtherHolder = before.state != .free && after.state != .free && before.state != after.state
    let isDated = line.kind == .leaderAcquired && line.reason == .lock
    return isOtherHolder && !isDated && before.to ?? before.from < window.to ?? lastAt
  }

  /// Whether a member still held the lock when it would have expired without the DCS.
  public func isLockKept(after loss: Instant) -> Bool {
    lock.shown.last { $0.state != .free }?.to.map { $0 >= loss + timing.ttl } ?? false
  }
}
