import Model

/// What a primary's commits wait for.
public enum SynchronyState: String, Sendable {
  /// No synchronous standby is missing.
  case served
  /// Commits wait, because strict mode has too few standbys.
  case waiting
  /// A standby confirms commits again, and Patroni has yet to name it.
  case joined
  /// Commits do not wait, but there is no synchronous standby that could take over.
  case dropped
  case off
}

extension Claim<SynchronyState> {
  fileprivate static let kinds: [EventKind] = [
    .replicationSyncMissing, .replicationSyncChanged, .serverParameterChanged, .recoveryStandbyEntered,
  ]

  fileprivate static func of(_ line: Occurrence) -> Self? {
    switch (line.kind, line.reason) {
    // With a reason, one session has given up its wait, which says nothing of the standbys.
    case (.replicationSyncMissing, nil): found(.waiting)
    case (.replicationSyncChanged, .assigned): becomes(.served)
    case (.replicationSyncChanged, .disabled): becomes(.off)
    // Patroni does not confirm the standbys of a quorum.
    case (.replicationSyncChanged, .joined):
      line.mode == .quorum ? becomes(.served) : becomes(.joined, from: [.waiting, .dropped])
    case (.replicationSyncChanged, .removed): dropping
    case (.replicationSyncChanged, .narrowed) where line[.members] == nil: dropping
    case (.replicationSyncChanged, _): becomes(.served, from: [.dropped])
    case (.serverParameterChanged, _) where line.clearsSynchronousStandbys: becomes(.off, from: [.waiting, .joined])
    case (.recoveryStandbyEntered, _): found(.off, over: [.served, .waiting, .joined, .dropped])
    default: nil
    }
  }

  private static let dropping = becomes(.dropped, from: [.served, .off, nil])
}

extension Track<SynchronyState> {
  init(synchronyOf member: String, in occurrences: Occurrences, coverage: LogCoverage) {
    let lines = occurrences.of(Claim<SynchronyState>.kinds, member: member)
    let heard = coverage.end(of: lines.last)
    self.init(
      lines,
      in: coverage.reach(of: lines.last?.source),
      lifetime: { _ in .lasts(until: heard) },
      claim: Claim.of
    )
  }
}
