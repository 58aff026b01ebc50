package import Model

/// A member of the live cluster; each fact comes from the most reliable source.
package struct ObservedMember: Hashable, Sendable {
  /// The member's name, or its address if the name is unknown.
  package var name: String
  package var place: Place?
  /// Its role in the DCS.
  package var role: Fact<String>?
  /// The state of PostgreSQL, as Patroni calls it.
  package var state: Fact<String>?
  package var isInRecovery: Fact<Bool>?
  package var timeline: Fact<Int>?
  package var position: Fact<LSN>?
  /// In bytes.
  package var lag: Fact<Int>?
  package var isStreaming: Fact<Bool>?
  package var systemIdentifier: Fact<String>?
  package var isReplayPaused: Fact<Bool>?
  package var isRestartPending: Fact<Bool>?
  package var server: ServerFacts?
  package var agent: AgentFacts?
  /// Whether its Patroni read the DCS for its answer.
  package var isReadingStore = false
  package var serverProblem: Unanswered?
  package var agentProblem: Unanswered?
  /// The leader's name, if this is a primary without a name that may be the leader under another address.
  package var possibleName: String?

  package init(name: String) { self.name = name }

  package var hasAnswered: Bool { server != nil || agent != nil }

  /// Whether it was queried itself, not only listed by others.
  package var wasQueried: Bool { hasAnswered || serverProblem != nil || agentProblem != nil }

  /// Whether PostgreSQL's port is closed, and Patroni's too if that was queried.
  var isDown: Bool {
    !hasAnswered && serverProblem?.failure == .refused && (agentProblem?.failure ?? .refused) == .refused
  }

  /// Whether Patroni's port is closed and PostgreSQL, which can outlive it, was not queried.
  package var isOnlyAgentDown: Bool { !hasAnswered && serverProblem == nil && agentProblem?.failure == .refused }

  /// Whether it was queried and did not answer, but may be running.
  package var isOutOfReach: Bool { wasQueried && !hasAnswered && !isDown }

  package var onTimeline: String { timeline.map { " on timeline \($0.value)" } ?? "" }

  /// Whether this primary and the other member were queried in different ways, and no fact tells them apart.
  func mayBe(_ other: ObservedMember) -> Bool {
    func agree<Value>(_ fact: KeyPath<ObservedMember, Fact<Value>?>) -> Bool {
      Set([self, other].compactMap { $0[keyPath: fact]?.value }).count < 2
    }
    return (server == nil || other.server == nil) && (agent == nil || other.agent == nil) && agree(\.isInRecovery)
      && agree(\.timeline) && agree(\.systemIdentifier)
  }

  /// Patroni's lag counts what a standby has received, even if it replays none of it.
  mutating func addUnreplayedToLag() {
    let (received, replayed) = server.map { ($0.position, $0.replayed) } ?? (agent?.position, agent?.replayed)
    guard let received, let replayed, received > replayed else { return }
    let backlog = Int(clamping: received.bytes - replayed.bytes)
    if backlog > lag?.value ?? 0 { lag = Fact(backlog, server == nil ? .patroni : .postgresql) }
  }

  package mutating func learn(_ facts: ServerFacts) {
    server = facts
    isInRecovery.improve(facts.isInRecovery, from: .postgresql)
    timeline.improve(facts.timeline, from: .postgresql)
    position.improve(facts.position, from: .postgresql)
    systemIdentifier.improve(facts.systemIdentifier, from: .postgresql)
    isReplayPaused.improve(facts.isReplayPaused, from: .postgresql)
    isStreaming.improve(facts.isStreaming, from: .postgresql)
  }

  package mutating func learn(_ facts: AgentFacts) {
    agent = facts
    state.improve(facts.state, from: .patroni)
    // Patroni's values for a stopped server are outdated.
    if facts.state == "running" {
      isInRecovery.improve(facts.isInRecovery, from: .patroni)
      timeline.improve(facts.timeline, from: .patroni)
      position.improve(facts.position, from: .patroni)
      isStreaming.improve(facts.replicationState.map { $0 == "streaming" }, from: .patroni)
      isReplayPaused.improve(facts.isReplayPaused, from: .patroni)
    }
    systemIdentifier.improve(facts.systemIdentifier, from: .patroni)
    isRestartPending.improve(facts.isRestartPending, from: .patroni)
  }

  package mutating func learn(_ listed: ListedMember, from source: FactSource) {
    place = place ?? listed.place
    role.improve(listed.role, from: source)
    state.improve(listed.state, from: source)
    timeline.improve(listed.timeline, from: source)
    lag.improve(listed.lag, from: source)
    if listed.state == "streaming" { isStreaming.improve(true, from: source) }
    // Patroni versions that know this state use `streaming` for all standbys that stream.
    if listed.state == "in archive recovery" { isStreaming.improve(false, from: source) }
    isRestartPending.improve(listed.isRestartPending, from: source)
  }
}

extension AgentFacts {
  /// Patroni's role follows `pg_is_in_recovery()`; nil for other roles.
  package var isInRecovery: Bool? {
    switch role {
    case "primary", "master": false
    case "replica", "standby_leader": true
    default: nil
    }
  }
}
