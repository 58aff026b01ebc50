import Model

extension Observations {
  /// Whether the DCS has worked since it last lost a member: it has elected a leader, or a primary has kept its lock.
  public var hasStoreMajority: Bool {
    guard let loss = store.lostMembers.map(\.by.at).max() else { return false }
    return isLockKept(after: loss) || occurrences.contains(.dcsLeaderElected, in: Window(from: loss + 0.001, to: nil))
  }
}
