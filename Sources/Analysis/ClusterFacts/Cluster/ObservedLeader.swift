import Model

package struct ObservedLeader: Hashable, Sendable {
  /// Whether other members can copy its data.
  package enum Health: Hashable, Sendable {
    case healthy
    /// There is no healthy leader; the reason is part of a sentence.
    case missing(String)
    /// No source shows whether the leader is healthy; the reason is part of a sentence.
    case unknown(String)
  }

  package var name: String?
  package var health: Health
  package var timeline: Int?

  package var isHealthy: Bool { health == .healthy }

  /// Seconds after which a saved list no longer shows who leads: twice the default `ttl`.
  static let longestListAge = 60.0
}

extension ObservedCluster {
  /// The members that PostgreSQL or their own Patroni call a primary; two that may be the same count once.
  package var primaries: [ObservedMember] {
    var seen: Set<String> = []
    return members.filter { $0.isInRecovery?.value == false && seen.insert($0.possibleName ?? $0.name).inserted }
  }

  /// The current leader.
  ///
  /// Remedies that destroy data need a healthy leader, so in doubt it does not count as healthy.
  package var leader: ObservedLeader {
    var leader = leaderByLock
    if leader.isHealthy, let name = leader.name, let other = members.first(where: { $0.possibleName != nil }) {
      leader.health = .unknown("\(other.name) may be \(name) or a second primary, so give its name")
    }
    return leader
  }

  private var leaderByLock: ObservedLeader {
    let holders = Set(lockHolders.map(\.value))
    if holders.count > 1 {
      return ObservedLeader(health: .missing("different sources call \(listText(holders.sorted())) the leader"))
    }
    guard let holder = lockHolders.first else { return leaderWithoutLock }
    let member = member(holder.value)
    let health = health(of: member, holder: holder)
    return ObservedLeader(name: holder.value, health: health, timeline: member.timeline?.value)
  }

  private func health(of member: ObservedMember, holder: Fact<String>) -> ObservedLeader.Health {
    let rivals = primaries.filter { $0.name != member.name && $0.possibleName == nil }
    if !rivals.isEmpty {
      return .missing("\(listText(rivals.map(\.name))) \(rivals.count == 1 ? "is a primary" : "are primaries"), too")
    }
    let isStandbyLeader = member.role?.value == "standby_leader"
    if let isInRecovery = member.isInRecovery {
      if !isInRecovery.value || isStandbyLeader { return healthOfAnswering(member) }
      let source = isInRecovery.source == .postgresql ? "PostgreSQL" : "Patroni"
      return .missing("\(member.name) holds the leader lock, but \(source) calls it a standby")
    }
    if let problem = member.serverProblem ?? member.agentProblem {
      let words = "\(member.name) holds the leader lock, but does not answer: \(problem.words)"
      return problem.failure == .unwilling ? .unknown(words) : .missing(words)
    }
    // A standby leader has the states of a standby.
    let states = isStandbyLeader ? ["running", "streaming", "in archive recovery"] : ["running"]
    guard states.contains(member.state?.value ?? "") else {
      return .missing("\(member.name) holds the leader lock, but its state is \(member.state?.value ?? "unknown")")
    }
    if holder.source == .file, (listAge ?? .infinity) > ObservedLeader.longestListAge {
      return .unknown(
        "the saved list that names \(member.name) as the leader is older than a minute, and no other source shows it"
      )
    }
    return .healthy
  }

  /// Patroni may answer although PostgreSQL no longer does.
  private func healthOfAnswering(_ member: ObservedMember) -> ObservedLeader.Health {
    guard member.server == nil, let problem = member.serverProblem, problem.failure != .unwilling else {
      return .healthy
    }
    return .missing("PostgreSQL on \(member.name) does not answer: \(problem.words)")
  }

  /// Without Patroni, the only primary is the leader.
  private var leaderWithoutLock: ObservedLeader {
    if listedBy == .dcs { return ObservedLeader(health: .missing("nobody holds the leader lock in \(store)")) }
    let primaries = primaries
    if primaries.count > 1 {
      return ObservedLeader(health: .missing("\(listText(primaries.map(\.name))) are all primaries"))
    }
    guard let primary = primaries.first else { return ObservedLeader(health: withoutPrimary) }
    return ObservedLeader(name: primary.name, health: .healthy, timeline: primary.timeline?.value)
  }

  private var withoutPrimary: ObservedLeader.Health {
    if listedBy == .file, (listAge ?? .infinity) <= ObservedLeader.longestListAge {
      return .missing("the saved list names no leader")
    }
    let asked = members.filter(\.wasQueried)
    guard !asked.isEmpty else {
      return .unknown(
        listedBy == .file ? "the saved list names none, but is older than a minute" : "no member was queried"
      )
    }
    guard asked.contains(where: \.hasAnswered) else { return .unknown("no member answers") }
    let silent = asked.filter { !$0.hasAnswered }.map(\.name)
    if !silent.isEmpty { return .unknown("\(listText(silent)) did not answer, and may be the leader") }
    return .unknown("no queried member is the leader, but there may be other members")
  }
}
