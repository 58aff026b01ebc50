import Algorithms
public import Model

/// When the agent of one member logged, and how often it usually does.
public struct AgentHistory: Sendable {
  let heartbeats: [Occurrence]
  /// All lines of the agent itself, in time order.
  let signs: [Occurrence]
  /// The agent's first line after each of its starts.
  public let starts: [Occurrence]
  /// Whether the log has a line for each round, so that a silence is evidence; true only of Patroni.
  let logsRounds: Bool
  public let pace: Timing.Pace
  public let track: Track<AgentState>
  let lastChange: StateChange<AgentState>?

  init(of member: String, in occurrences: Occurrences, timing: Timing, coverage: LogCoverage) {
    pace = timing.pace(of: member)
    signs = occurrences.list(ofMember: member).filter { $0.role == .agent }
    let (logEnd, silence) = (coverage.end(of: signs.last), pace.silence)
    let lines = occurrences.list(ofMember: member)
    let reach = coverage.reach(of: signs.last?.source)
    track = Track(
      lines,
      in: reach,
      lifetime: { $0 == .running ? .bridges(silence) : .lasts(until: logEnd) },
      claim: Claim.of
    )
    lastChange = track.changes.last
    heartbeats = signs.filter { $0.kind == .agentHeartbeat }
    starts = zip(signs, signs.dropFirst() + signs.suffix(1)).filter(Self.isStart).map(\.0)
    let isPatroni = signs.last?.component.name == ClusterManager.patroni.component
    logsRounds = isPatroni && !coverage.routine.withoutRounds.contains(member)
  }

  /// The last heartbeats, if two agents with this member's name log them in turn, each as the leader.
  ///
  /// Identical lines do not count, because they come from two copies of one log.
  package var namesakes: [Occurrence]? {
    let last = heartbeats.suffix(6).filter { $0.statedRole == .leader && $0.hasOwnTime }
    let turns = last.adjacentPairs().count { $0.source != $1.source }
    return turns >= 3 && Set(last.map(\.text)).count == last.count ? last : nil
  }

  /// Patroni does not log its start, but `Selected new etcd server http://etcd3:2379` and right after it
  /// `Postgresql is not running.` or `I am the leader but not owner of the lease`.
  private static func isStart(_ sign: Occurrence, before next: Occurrence) -> Bool {
    if sign.kind == .agentStarted { return true }
    let showsNewProcess = next.kind == .agentServerDown || next.kind == .dcsLeaseLost && next.reason == .foreign
    return sign.kind == .dcsReconnected && showsNewProcess && next.at.seconds(since: sign.at) < Slack.step
  }

  /// Whether the log has the agent's routine heartbeats, and not only its lines about trouble.
  var isRegular: Bool { logsRounds && !heartbeats.isEmpty }

  public var isHeard: Bool { !signs.isEmpty }

  /// The agent's last line up to an instant.
  public func lastSign(upTo instant: Instant) -> Occurrence? { signs.last(upTo: instant) }

  /// The last heartbeat in a window; it states the member's role.
  public func lastRound(in window: Window = .always) -> Occurrence? { heartbeats.within(window).last }

  public func firstRound(after instant: Instant) -> Occurrence? { heartbeats.first(after: instant) }

  /// The last heartbeat in which the agent holds the lock as a primary.
  public func lastLead(in window: Window) -> Occurrence? { heartbeats.within(window).last { $0.statedRole == .leader } }

  public func role(before line: Occurrence) -> StatedRole? { heartbeats.before(index: line.index).last?.statedRole }

  /// The silence around an instant; nil if the pause was not much longer than usual.
  public func silence(reaching instant: Instant) -> Window? {
    guard pace.isObserved, let last = signs.last(upTo: instant) else { return nil }
    let next = signs.first(after: instant)
    // Heartbeats may have been folded into the next line.
    if next?.folded != nil { return nil }
    let end = next?.at ?? instant
    guard end.seconds(since: last.at) > pace.silence else { return nil }
    return Window(from: last.at, to: next?.at)
  }
}

extension ClusterTracks {
  /// The last round in which another member read the leader's name in the lock.
  public func lastFollowing(of leader: String, in window: Window) -> Occurrence? {
    let follows = Sign(.agentHeartbeat) {
      $0.member ?? leader != leader && $0[.leader].flatMap(self.log.directory.canonical) == leader
    }
    return log.occurrences.last(follows, member: nil, in: window)
  }

  /// The most frequent time between two heartbeats, to the second: the DCS may trigger an earlier loop at any time.
  public var usualBeats: (seconds: Double, lines: [Occurrence])? {
    var gaps: [Int: [(seconds: Double, from: Occurrence, to: Occurrence)]] = [:]
    for member in log.directory.members {
      guard let beats = agents[member]?.heartbeats, beats.count >= 4 else { continue }
      // Heartbeats that were folded into this one are missing before it.
      for (before, beat) in beats.adjacentPairs() where beat.folded == nil {
        let seconds = beat.at.seconds(since: before.at)
        guard (Slack.burst...Horizon.memory).contains(seconds) else { continue }
        gaps[Int(seconds.rounded()), default: []].append((seconds, before, beat))
      }
    }
    let usual = gaps.max { ($0.value.count, $0.key) < ($1.value.count, $1.key) }?.value
    guard let usual, usual.count >= 3, let middle = usual.map(\.seconds).median else { return nil }
    return usual.first { $0.seconds == middle }.map { ($0.seconds, [$0.from, $0.to]) }
  }

  /// Whether the service manager has started a killed agent again within a round.
  func isRestarted(after kill: Occurrence) -> Bool {
    let soon = Window(from: kill.at, to: kill.at + timing.round)
    return log.occurrences.of(.runtimeStateChanged, member: kill.member, in: soon).contains { line in
      line.isOfAgentUnit && [.starting, .started].contains(line.state)
    }
  }
}
