package import State
import Model

package enum LiveCondition: Hashable, Sendable {
  /// A condition that advice can be based on.
  case settled(MemberCondition)
  /// Patroni is copying, rewinding or starting the server; the text is Patroni's name for the state.
  case busy(String)

  package var word: String {
    switch self {
    case .settled(let condition): condition.rawValue
    case .busy: "busy"
    }
  }
}

extension ObservedCluster {
  package func condition(of member: ObservedMember, leader: ObservedLeader) -> LiveCondition {
    if member.possibleName != nil { return .settled(.unknown) }
    if member.isInRecovery?.value == false {
      // If several members are primaries and none holds the lock, none of them counts as the leader.
      let isOnlyOne = primaries.count == 1 && lockHolders.isEmpty && listedBy != .dcs
      return .settled(member.name == leader.name || isOnlyOne ? .leader : .primary)
    }
    // PostgreSQL's own answer is more reliable than Patroni's record of it.
    if member.server?.isInRecovery == nil, let condition = conditionByState(of: member) { return condition }
    if member.name == leader.name { return .settled(.leader) }
    return .settled(standbyCondition(of: member, leader: leader))
  }

  private func conditionByState(of member: ObservedMember) -> LiveCondition? {
    if member.isDown { return .settled(.down) }
    if member.isOutOfReach || isAbsentFromStore(member) { return .settled(.unreachable) }
    guard let state = member.state?.value else { return nil }
    // The names are those of `PostgresqlState` in `patroni/postgresql/misc.py`.
    switch state {
    case "creating replica", "starting", "restarting", "initializing new cluster", "running custom bootstrap script",
      "stopping", "starting after custom bootstrap":
      return .busy(state)
    case "start failed", "restart failed", "initdb failed", "custom bootstrap failed": return .settled(.startFailed)
    case "stopped", "stop failed", "crashed":
      // A running Patroni starts its server, unless the cluster is paused.
      let isAtWork = member.agent != nil && isPaused == false && state != "stop failed"
      return isAtWork ? .busy("\(state), with its Patroni at work") : .settled(.down)
    default: return nil
    }
  }

  private func standbyCondition(of member: ObservedMember, leader: ObservedLeader) -> MemberCondition {
    if hasDiverged(member) { return .diverged }
    if isOnOlderTimeline(member, than: leader) || member.isStreaming?.value == false { return .running }
    return member.isStreaming == nil ? .unknown : .streaming
  }

  /// Whether Patroni's record in the DCS lacks the member's key, which a running Patroni renews.
  package func isAbsentFromStore(_ member: ObservedMember) -> Bool { listedBy == .dcs && isUnlisted(member) }

  /// Whether a member that has not answered is missing from the live or saved member list.
  package func isUnlisted(_ member: ObservedMember) -> Bool {
    listedBy != nil && member.role == nil && !member.hasAnswered
  }

  package func isOnOlderTimeline(_ member: ObservedMember, than leader: ObservedLeader) -> Bool {
    guard let own = member.timeline?.value, let current = leader.timeline else { return false }
    return own < current
  }

  /// Whether the member has WAL beyond the end of its timeline, which proves that it diverged.
  func hasDiverged(_ member: ObservedMember) -> Bool {
    // Values from two sources may be of different moments.
    guard let timeline = member.timeline, let position = member.position, timeline.source == position.source,
      let end = history.first(where: { $0.from == timeline.value })?.lsn
    else { return false }
    return position.value > end
  }
}
