import Model

/// What became of the members that were lost, in these lines or in earlier ones that are no longer held.
struct LostMembers {
  /// When members came back that earlier lines had lost.
  private(set) var returns: [String: Instant] = [:]
  /// See `CorrelationContext.doubted`.
  private(set) var doubted: [String: MemberState] = [:]

  init(_ observations: Observations, incidents: [IncidentFacts], earlier: CorrelationContext?, goesOn: Bool) {
    for (member, loss) in earlier?.losses ?? [:] {
      let before = earlier?.doubted[member]
      returns[member] = observations.conditions.restoration(of: member, after: loss, isDoubted: before != nil)
      // A return in the last lines is judged with the next ones, when it has had time to fail.
      if goesOn, let back = returns[member], back + Horizon.calm > observations.log.lastAt { returns[member] = nil }
      guard returns[member] == nil, before != nil || observations.conditions.needsProof(member, since: loss) else {
        continue
      }
      let state = observations.conditions.end(of: member).state
      // Without the earlier lines, heartbeats look like those of a sound standby.
      doubted[member] = [.running, .streaming].contains(state) ? (before == .diverged ? .diverged : .running) : state
    }
    let losses = incidents.flatMap { facts in facts.draft.lostMembers.map { ($0, facts.draft.lossOf($0)) } }
    for (member, loss) in Dictionary(losses, uniquingKeysWith: max)
    where doubted[member] == nil && observations.conditions.needsProof(member, since: loss)
      && observations.conditions.restoration(of: member, after: loss) == nil
    {
      doubted[member] = observations.conditions.end(of: member).state
    }
  }
}
