import Algorithms
public import Model

/// Describes the cluster at the beginning and at the end of the log.
struct ClusterReader: ReadsConditions {
  let conditions: Conditions

  /// The name of the DCS whose log is there.
  let store: String?

  func cluster() -> Cluster {
    let identity = log.occurrences.last(.clusterListed)
    var cluster = Cluster(
      name: tracks.scope ?? log.configuration.scope,
      systemIdentifier: identity?[.systemID],
      dcs: store ?? tracks.store.nameByAgents ?? tracks.store.nameByLosses,
      members: log.directory.members.filter { Unnamed.name($0) != nil }.map(member),
      primaryAtStart: Unnamed.name(tracks.leadership.terms.first?.member),
      primaryAtEnd: primaryAtEnd,
      timelineAtStart: timelineAtStart,
      timelineAtEnd: timelineAtEnd
    )
    cluster.parts = tracks.clients.outsiders.parts + log.topology.parts.map(withState)
    return cluster
  }

  private func withState(_ part: SitePart) -> SitePart {
    guard part.placement == .own, part.kind == .proxy || part.kind == .pooler else { return part }
    var known: SitePart = part
    known.lost = tracks.routes.closures.contains { closure in
      closure.window.to == nil && !closure.isIdle && closure.entrance.name == part.name
        && (closure.entrance.role == .proxy) == (part.kind == .proxy)
    }
    return known
  }

  private var primaryAtEnd: String? {
    guard let term = tracks.leadership.terms.last, let member = Unnamed.name(term.member) else { return nil }
    let end = conditions.end(of: member)
    guard end.state != .unreachable, end.server?.basis != .presumed(.outdated) || end.lock == .renewed else {
      return nil
    }
    guard let history = tracks.servers[member], history.hasServerLog else {
      guard term.ended == nil, end.state != .stopped else { return nil }
      // The holder that other members last read is valid only until the lock expires.
      let age = tracks.lock.provenSpans.last?.to.map { log.lastAt.seconds(since: $0) } ?? 0
      let isCurrent = age <= tracks.timing.failover || conditions.listing?.leader == member
      return log.isHeard(member) || (!tracks.isLockFree && isCurrent) ? member : nil
    }
    return history.finalState.isWritable || end.server?.value == .primary ? member : nil
  }

  private var timelineAtStart: Int? {
    timelines(of: nil).first.flatMap { $0.kind == .timelineSelected ? nil : $0.integer(.timeline) }
  }

  private var timelineAtEnd: Int? {
    let selected = primaryAtEnd.flatMap { log.occurrences.last(.timelineSelected, member: $0) }
    let reported = log.occurrences.last(.timelineOfLeader)?.integer(.timeline)
    let known = (timelines(of: nil).map { $0.integer(.timeline) } + [reported]).compactMap { $0 }
    return selected?.integer(.timeline) ?? known.max()
  }

  private func timelines(of member: String?) -> [Occurrence] {
    log.occurrences.of(.timelineSelected, .replicationStreaming, .clusterMemberListed, member: member)
      .filter { line in
        guard line.integer(.timeline) != nil else { return false }
        guard line.kind == .replicationStreaming, let member = line.member else { return true }
        // A stream that failed at once shows the timeline that the member wanted, not the one that it is on.
        return tracks.replication[member]?.lastingStream(after: line.at) == line.at
      }
  }

  // MARK: - Members

  private func member(_ name: String) -> Member {
    Member(
      name: name,
      aliases: log.directory.aliases(of: name),
      roleAtStart: roleAtStart(of: name),
      roleAtEnd: roleAtEnd(of: name),
      stateAtEnd: conditions.end(of: name).state,
      timelineAtEnd: timelineAtEnd(of: name)
    )
  }

  private func roleAtStart(of name: String) -> MemberRole {
    guard let term = tracks.leadership.terms.first else { return .unknown }
    if term.member == name, term.beginning == .found { return term.isStandbyLeader ? .standbyLeader : .leader }
    if let beat = tracks.agents[name]?.heartbeats.first, let role = MemberRole(rawValue: beat[.role] ?? "") {
      return role
    }
    return term.member == name ? .leader : .replica
  }

  private func roleAtEnd(of name: String) -> MemberRole {
    let listed = log.occurrences.last(.clusterMemberListed, member: name)
    let changed = tracks.servers[name]?.changes.last?.from ?? log.firstAt
    if let listed, listed.at >= changed, let role = MemberRole(rawValue: listed[.role] ?? "") { return role }
    guard let term = tracks.leadership.terms.last else { return .unknown }
    if term.member == name {
      return primaryAtEnd == name || term.ended == nil ? (term.isStandbyLeader ? .standbyLeader : .leader) : .unknown
    }
    return [.down, .primary].contains(tracks.servers[name]?.finalState) ? .unknown : .replica
  }

  private func timelineAtEnd(of name: String) -> Int? {
    timelines(of: name).last?.integer(.timeline) ?? (primaryAtEnd == name ? timelineAtEnd : nil)
  }
}

extension Observations {
  public func cluster(store: String?) -> Cluster { ClusterReader(conditions: conditions, store: store).cluster() }
}
