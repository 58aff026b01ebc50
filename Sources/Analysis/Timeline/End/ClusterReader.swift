import Algorithms
public import Model

/// Describes the cluster at the beginning and at the end of the log.
struct ClusterReader {
  let observations: Observations

  /// The name of the DCS whose log is there.
  let store: String?

  func cluster() -> Cluster {
    let identity = observations.occurrences.last(.clusterListed)
    let scope = observations.occurrences.of(.operatorCommand, .clusterListed).compactMap { $0[.scope] }.first
    return Cluster(
      name: scope ?? observations.configuration.scope,
      systemIdentifier: identity?[.systemID],
      dcs: store ?? observations.store.nameByAgents ?? observations.store.nameByLosses,
      members: observations.directory.members.filter { Unnamed.name($0) != nil }.map(member),
      primaryAtStart: Unnamed.name(observations.leadership.terms.first?.member),
      primaryAtEnd: primaryAtEnd,
      timelineAtStart: timelineAtStart,
      timelineAtEnd: timelineAtEnd
    )
  }

  private var primaryAtEnd: String? {
    guard let term = observations.leadership.terms.last, let member = Unnamed.name(term.member),
      !observations.isLongUnseen(member)
    else { return nil }
    guard let history = observations.servers[member], history.hasServerLog else {
      guard term.ended == nil, observations.end(of: member).state != .stopped else { return nil }
      // What others last read in the lock expires with it.
      let age = observations.lock.shown.last?.to.map { observations.lastAt.seconds(since: $0) } ?? 0
      let isCurrent = age <= observations.timing.failover || observations.listing?.leader == member
      return observations.isHeard(member) || !observations.isLockFree && isCurrent ? member : nil
    }
    return history.finalState.isWritable ? member : nil
  }

  private var timelineAtStart: Int? {
    timelines(of: nil).first.flatMap { $0.kind == .timelineSelected ? nil : $0.integer(.timeline) }
  }

  private var timelineAtEnd: Int? {
    let selected = primaryAtEnd.flatMap { observations.occurrences.last(.timelineSelected, member: $0) }
    let reported = observations.occurrences.last(.timelineOfLeader)?.integer(.timeline)
    let known = (timelines(of: nil).map { $0.integer(.timeline) } + [reported]).compactMap { $0 }
    return selected?.integer(.timeline) ?? known.max()
  }

  private func timelines(of member: String?) -> [Occurrence] {
    observations.occurrences.of(.timelineSelected, .replicationStreaming, .clusterMemberListed, member: member)
      .filter { line in
        guard line.integer(.timeline) != nil else { return false }
        guard line.kind == .replicationStreaming, let member = line.member else { return true }
        // A stream that failed at once shows the timeline that the member wanted, not the one that it is on.
        return observations.replication[member]?.lastingStream(after: line.at) == line.at
      }
  }

  // MARK: - Members

  private func member(_ name: String) -> Member {
    Member(
      name: name,
      aliases: observations.directory.aliases(of: name),
      roleAtStart: roleAtStart(of: name),
      roleAtEnd: roleAtEnd(of: name),
      stateAtEnd: observations.end(of: name).state,
      timelineAtEnd: timelineAtEnd(of: name)
    )
  }

  private func roleAtStart(of name: String) -> MemberRole {
    guard let term = observations.leadership.terms.first else { return .unknown }
    if term.member == name, term.beginning == .found { return term.isStandbyLeader ? .standbyLeader : .leader }
    if let beat = observations.agents[name]?.heartbeats.first, let role = MemberRole(rawValue: beat[.role] ?? "") {
      return role
    }
    return term.member == name ? .leader : .replica
  }

  private func roleAtEnd(of name: String) -> MemberRole {
    let listed = observations.occurrences.last(.clusterMemberListed, member: name)
    let changed = observations.servers[name]?.spans.last?.from ?? observations.firstAt
    if let listed, listed.at >= changed, let role = MemberRole(rawValue: listed[.role] ?? "") { return role }
    guard let term = observations.leadership.terms.last else { return .unknown }
    if term.member == name {
      return primaryAtEnd == name || term.ended == nil ? (term.isStandbyLeader ? .standbyLeader : .leader) : .unknown
    }
    if [.down, .primary].contains(observations.servers[name]?.finalState) { return .unknown }
    return .replica
  }

  private func timelineAtEnd(of name: String) -> Int? {
    timelines(of: name).last?.integer(.timeline) ?? (primaryAtEnd == name ? timelineAtEnd : nil)
  }
}

extension Observations {
  public func cluster(store: String?) -> Cluster { ClusterReader(observations: self, store: store).cluster() }
}
