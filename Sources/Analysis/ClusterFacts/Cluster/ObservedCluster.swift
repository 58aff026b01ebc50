package import Model

/// The live cluster, combined from all answers.
package struct ObservedCluster: Hashable, Sendable {
  package var scope: String?
  /// The DCS in a sentence: `etcd` if the report knows it.
  package var store = "the DCS"
  package var members: [ObservedMember] = []
  /// The addresses that stand for members whose names are not known.
  package var unnamed: [String] = []
  /// The holders of the leader lock; more than one if sources disagree.
  package var lockHolders: [Fact<String>] = []
  /// Where the member list comes from; nil without one, so that there may be further members.
  package var listedBy: FactSource?
  /// The age of a saved list, in seconds.
  var listAge: Double?
  package var isPaused: Bool?
  package var history: [HistoryEntry] = []
  package var configuration: DynamicConfiguration?
  /// When the cluster was queried, by this machine's clock.
  package var askedAt: Instant?

  /// What is known of a member; empty for an unknown one.
  package func member(_ name: String) -> ObservedMember {
    members.first { $0.name == name } ?? ObservedMember(name: name)
  }

  /// Members of the report that no source mentions.
  package func unmentioned(of reported: Cluster) -> [String] {
    let seen = Set(members.map(\.name))
    return reported.members.map(\.name).filter { !seen.contains($0) }
  }

  /// Changes a member, or adds it.
  package mutating func update(_ name: String, _ change: (inout ObservedMember) -> Void) {
    let index = members.firstIndex { $0.name == name } ?? members.endIndex
    if index == members.endIndex { members.append(ObservedMember(name: name)) }
    change(&members[index])
  }
}

// MARK: - From answers to members

extension ObservedCluster {
  /// Combines all answers; the report helps to match addresses with members.
  package init(_ answers: ClusterAnswers, reported: Cluster, askedAt: Instant? = nil) {
    let live = answers.agents.compactMap(\.listing)
    let saved = answers.files.compactMap(\.listing)
    let naming = MemberNaming(reported: reported, answers: answers)
    self.init(askedAt: askedAt)
    store = reported.dcs ?? store
    addLists(live, from: .dcs, naming: naming)
    addLists(saved, from: .file, naming: naming)
    if live.isEmpty { listAge = answers.files.filter { $0.listing != nil }.compactMap(\.age).max() }
    for agent in answers.agents { add(agent, name: naming.name(of: agent)) }
    for server in answers.servers { add(server, name: naming.name(of: server)) }
    let histories = answers.agents.compactMap(\.history) + answers.files.compactMap(\.history)
    history = histories.max { $0.count < $1.count } ?? []
    // Without a list, the primary's standbys are the only sign of members that were not queried.
    addStreams(of: members.map(\.name) + (listedBy == nil ? unmentioned(of: reported) : []))
    for index in members.indices { members[index].addUnreplayedToLag() }
    let places =
      answers.servers.filter { naming.knownName(of: $0) == nil }.map(\.place)
      + answers.agents.filter { naming.knownName(of: $0) == nil }.map(\.place)
    unnamed = places.map(\.description)
    markPossibleLeaders()
  }

  /// One server may have been reached in two ways, as through its Patroni and under an address that no list has.
  private mutating func markPossibleLeaders() {
    guard let name = lockHolders.first?.value ?? primaries.first?.name else { return }
    var known = member(name)
    for other in primaries where other.name != name && unnamed.contains(other.name) && other.mayBe(known) {
      update(other.name) { $0.possibleName = name }
      known.server = known.server ?? other.server
      known.agent = known.agent ?? other.agent
    }
  }

  private mutating func addLists(_ lists: [Listing], from source: FactSource, naming: MemberNaming) {
    for list in lists {
      listedBy = listedBy ?? source
      scope = scope ?? list.scope
      isPaused = isPaused ?? list.isPaused
      for listed in list.members {
        let name = naming.canonical(listed.name)
        update(name) { $0.learn(listed, from: source) }
        if ["leader", "standby_leader", "promoted"].contains(listed.role) { addLockHolder(name, from: source) }
      }
    }
  }

  /// If a saved list names another leader, it is only outdated.
  private mutating func addLockHolder(_ name: String, from source: FactSource) {
    guard !lockHolders.contains(where: { $0.value == name || $0.source < source }) else { return }
    lockHolders.append(Fact(name, source))
  }

  private mutating func add(_ agent: PatroniAnswers, name: String) {
    update(name) { member in
      if let facts = agent.facts { member.learn(facts) } else { member.agentProblem = agent.unanswered }
      member.isReadingStore = agent.listing != nil
    }
    scope = scope ?? agent.facts?.scope
    if let facts = agent.facts, isPaused == nil || facts.isPaused { isPaused = facts.isPaused }
    configuration = configuration ?? agent.configuration
  }

  private mutating func add(_ server: ServerAnswers, name: String) {
    update(name) { member in
      member.place = member.place ?? server.place
      if let facts = server.facts { member.learn(facts) } else { member.serverProblem = server.unanswered }
    }
  }

  /// A primary lists its standbys under the names that Patroni gives their connections.
  private mutating func addStreams(of names: [String]) {
    for member in primaries {
      for (standbys, source) in [
        (member.server?.standbys ?? [], FactSource.postgresql), (member.agent?.standbys ?? [], .patroni),
      ] {
        for standby in standbys where names.contains(standby.name) {
          update(standby.name) { other in
            if standby.state == "streaming" { other.isStreaming.improve(true, from: source) }
            other.lag.improve(standby.lag, from: source)
          }
        }
      }
    }
  }
}
