import Algorithms
public import Model

extension Conditions {
  /// Whether a member has read the leader lock after an instant; a member that is cut off does not know who leads.
  public func isLeaderRead(after instant: Instant) -> Bool {
    let signs: [EventKind] = [.agentLockOwner, .agentHeartbeat, .leaderAcquired, .leaderRenewed, .candidateRefused]
    return log.occurrences.contains(signs, member: nil, in: Window(from: instant + Slack.stamp, to: nil))
  }

  /// A contradiction between the members' last lines: two members lead, or one follows another leader.
  public var disagreement: String? {
    guard let leader = Unnamed.name(tracks.leadership.terms.last?.member) else { return nil }
    func lastBeat(of member: String) -> Occurrence? {
      tracks.agents[member]?.heartbeats.last.flatMap {
        log.lastAt.seconds(since: $0.at) <= tracks.timing.failover ? $0 : nil
      }
    }
    let standbyLeaders = log.directory.members.compactMap(lastBeat).filter { $0.statedRole == .standbyLeader }
    // After a change of the leader, the last heartbeat of the old one comes before the first of the new one.
    if let first = standbyLeaders.min(by: { $0.index < $1.index }), let one = first.member,
      let other = standbyLeaders.compactMap(\.member).first(where: {
        $0 != one && tracks.agents[$0]?.heartbeats.last(upTo: first.at)?.statedRole == .standbyLeader
      })
    {
      return "\(one) and \(other) both say that they lead: there are two standby leaders, or two clusters in this log"
    }
    guard lastBeat(of: leader)?.statedRole == .leader else { return restoredPrimary }
    let others = log.directory.members.filter { $0 != leader && !tracks.leadership.outsiders.contains($0) }
    return others.lazy.compactMap { member -> String? in
      let role = self.log.occurrences.last(.timelineSelected, .replicationStreaming, .serverStarting, member: member)
      let span = self.tracks.servers[member]?.changes.last
      let startedAsPrimary = span?.state == .primary && span?.began?.kind == .serverReady
      if startedAsPrimary || role?.kind == .timelineSelected {
        return "\(member) was promoted, too, while \(leader) is the leader"
      }
      guard let beat = lastBeat(of: member), beat.at >= self.tracks.leadership.terms.last?.from ?? beat.at else {
        return nil
      }
      if beat.statedRole == .leader {
        return "\(leader) and \(member) both say that they lead: there are two primaries, or two clusters in this log"
      }
      guard let named = beat[.leader].flatMap({ self.log.directory.canonical($0) }), named != leader,
        lastBeat(of: named)?.statedRole != .standbyLeader
      else { return nil }
      return "\(member) follows \(named), although \(leader) is the leader"
    }.first ?? restoredPrimary
  }

  /// The members whose last heartbeats as leader alternate, so that they claim the lead at the same time.
  package var rivalLeaders: [String] {
    let lately = Window(from: log.lastAt - tracks.timing.ttl, to: nil)
    let turns = log.occurrences.of(.agentHeartbeat, in: lately).filter { $0.statedRole == .leader }.compactMap(\.member)
    return zip(turns, turns.dropFirst()).count { $0 != $1 } >= 3 ? turns.distinct : []
  }

  /// A server outside the cluster that accepts writes at the end of the log, as a clause.
  var restoredPrimary: String? {
    guard let leader = Unnamed.name(tracks.leadership.terms.last?.member) else { return nil }
    return tracks.leadership.outsiders.filter { tracks.servers[$0]?.finalState == .primary }.min()
      .map { "the server \($0) was restored from a backup and accepts writes beside the leader \(leader)" }
  }

  /// Whether the member's server was a standby when a line last showed its role.
  public func isStandby(_ member: String) -> Bool {
    let primary = log.occurrences.last(.serverReady, .promotionRequested, member: member)
    let standby = log.occurrences.last(.serverReadyReadOnly, .recoveryStandbyEntered, member: member)
    let standbySign = log.occurrences.of(
      [.replicationStreaming, .replicationWALMissing, .timelineDiverged, .serverWasShutDown, .serverWasInterrupted],
      member: member
    ).last { line in
      let isStart = line.kind == .serverWasShutDown || line.kind == .serverWasInterrupted
      return isStart ? line.statedRole == .replica : !line.isSaidByUpstream
    }
    return max(standby?.index ?? -1, standbySign?.index ?? -1) > primary?.index ?? -1
  }

  /// Whether the members' heartbeats show a standby cluster at an instant, and no primary beside it.
  public func isStandbyCluster(at instant: Instant) -> Bool {
    let signs = log.directory.members.compactMap { member -> Bool? in
      if tracks.serverState(of: member, at: instant).isWritable { return false }
      let beats = tracks.agents[member]?.heartbeats ?? []
      let beat =
        beats.upTo(instant).last { $0.statedRole != .leaderless } ?? beats.first { $0.statedRole != .leaderless }
      return beat?.shows(.standbyCluster) ?? (tracks.servers[member]?.openings.isEmpty == false ? false : nil)
    }
    return Set(signs) == [true]
  }

  /// Whether the leader of a standby cluster, which accepts no writes by design, replicates at the end of the log.
  public var isStandbyClusterAtWork: Bool {
    guard let term = tracks.leadership.terms.last, term.isStandbyLeader, term.ended == nil,
      tracks.agents[term.member]?.heartbeats.last?.statedRole == .standbyLeader
    else { return false }
    let kinds: [EventKind] = [
      .replicationStreaming, .replicationConnectFailed, .replicationWALMissing, .replicationSlotChanged,
    ]
    let upstream = log.occurrences.of(kinds, member: term.member).last { line in
      line.kind == .replicationSlotChanged ? line.isStreamRefused : !line.isSaidByUpstream
    }
    return isAtWork(term.member, as: .recovery) && upstream.map { $0.kind == .replicationStreaming } ?? true
  }

  /// The leader at an instant, if its server accepted writes then.
  public func writableLeader(at instant: Instant) -> String? {
    tracks.leadership.leader(at: instant).flatMap { tracks.serverState(of: $0, at: instant).isWritable ? $0 : nil }
  }

  /// Whether this member, and no other one, refused writes as read-only.
  public func isAloneInRefusingWrites(_ member: String, in window: Window) -> Bool {
    Set(log.occurrences.of(.serverRefusedWrite, in: window).compactMap(\.member)) == [member]
  }

  /// The line in which the last leader promotes its server although it had the lock already, in the given role.
  package func promotion(after role: StatedRole) -> Occurrence? {
    guard let term = tracks.leadership.terms.last, !term.isStandbyLeader else { return nil }
    guard let lock = term.began, lock.reason == .held else { return nil }
    return tracks.agents[term.member]?.role(before: lock) == role ? lock : nil
  }
}
