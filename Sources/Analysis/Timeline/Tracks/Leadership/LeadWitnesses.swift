import Algorithms
import Clocks
import Model

/// Answers which programs would have logged a change of the leader at a time, and what a member did before a line.
struct LeadWitnesses {
  let occurrences: Occurrences
  let directory: MemberDirectory
  let proxies: ProxyHistory
  let timing: Timing
  let routine: RoutineLines
  /// From the first to the last line of each agent, unless it logs only warnings, which do not show who leads.
  let logged: [String: ClosedRange<Instant>]
  /// The time in which there are only lines of a proxy, whose health checks show the roles; nil if there is none.
  let proxyAlone: Window?
  /// False for listings of several clusters, and for those of Citus, which have a leader for each group.
  let listsOneGroup: Bool

  /// Lines of two members within this time are about the same election, in seconds.
  static let race = 15.0
  /// A member that has logged nothing for longer is dead, or its file is missing.
  static let absence = 300.0

  init(
    _ occurrences: Occurrences,
    _ directory: MemberDirectory,
    _ proxies: ProxyHistory,
    _ timing: Timing,
    _ routine: RoutineLines
  ) {
    (self.occurrences, self.directory, self.proxies) = (occurrences, directory, proxies)
    (self.timing, self.routine) = (timing, routine)
    logged = occurrences.members.reduce(into: [:]) { logged, member in
      let signs = occurrences.list(ofMember: member).lazy.filter { $0.role == .agent }
      guard signs.contains(where: \.isVerbose), let first = signs.first, let last = signs.last else { return }
      logged[member] = first.at...max(first.at, last.at)
    }
    let checksRoles =
      occurrences.of(.proxyServerDown).contains { $0[.code] == "503" || $0.shows(.checkDenied) }
      || proxies.transitions.contains { $0.by.event.confirmsRole && proxies.topology.uses[$0.backend] == .writes }
    // A second postmaster fails with `lock file "postmaster.pid" already exists` outside the running server's log.
    let heard = occurrences.all.first {
      $0.isWrittenByMember && $0.member != nil && $0.event.isRecord && $0.reason != .lockFile
    }?.at
    let isLate = heard.map { $0 > (proxies.transitions.first?.at ?? $0) + timing.slowRound } ?? true
    proxyAlone = checksRoles && isLate ? Window(from: Window.always.from, to: heard) : nil
    let leaders = occurrences.of(.clusterMemberListed).count { $0.statedRole == .leader }
    listsOneGroup = leaders <= max(1, occurrences.of(.clusterListed).count) && occurrences.listsOneCluster
  }

  // MARK: - Agents

  /// Whether the member's own agent would tell at that time that it leads; its later file may be missing.
  func isLogging(_ member: String, at instant: Instant) -> Bool {
    logged[member].map { instant >= $0.lowerBound - Self.race && instant <= $0.upperBound + Self.absence } ?? false
  }

  /// Whether the member's own agent logs a moment after a line that it has taken the lock.
  func logsTakeoverSoon(_ line: Occurrence, about member: String) -> Bool {
    let next = occurrences.first(.leaderAcquired, member: member, in: Window(from: line.at, to: line.at + Slack.step))
    guard let next, next.index > line.index else { return false }
    // If the member found the lock free in between, the line is about its term before.
    let reads = occurrences.of(.agentLockOwner, member: member, in: Window(from: line.at + Slack.stamp, to: next.at))
    return !reads.contains { $0[.leader] == nil }
  }

  /// Whether the member's own agent follows a leader in its next round after a line, and did not lead before it.
  ///
  /// A DCS that replays its log may show a neighbour an earlier holder of the lock.
  func follows(_ member: String, _ leader: String, around line: Occurrence) -> Bool {
    let role = Sign(.agentHeartbeat, .leaderAcquired, .leaderRenewed, .leaderDemoted)
    guard let next = occurrences.first(role, member: member, in: Window(from: line.at, to: line.at + timing.lateRound))
    else { return false }
    return [occurrences.last(role, member: member, in: .upTo(line.at)) ?? next, next].allSatisfy {
      $0.kind == .agentHeartbeat && $0[.leader] == leader
    }
  }

  /// Whether the member's own agent tells of its takeover in a later line.
  func logsTakeoverLater(_ member: String, after line: Occurrence) -> Bool {
    occurrences.last(.leaderAcquired, member: member).map { $0.index > line.index && $0.reason == .lock } ?? false
  }

  /// A leader's last heartbeat before a line, unless it has missed a round since.
  func recentBeat(of member: String, before line: Occurrence) -> Occurrence? {
    let recent = Window(from: line.at - timing.ttl * 2 / 3, to: line.at)
    return occurrences.of(.agentHeartbeat, member: member, in: recent).last {
      $0.index < line.index && $0.isLeaderHeartbeat
    }
  }

  /// Whether a leader still has a heartbeat in the round after another member's claim, and so has kept the lock.
  func goesOnLeading(_ member: String, after line: Occurrence) -> Bool {
    let next = Window(from: line.at + Slack.burst, to: line.at + timing.slowRound)
    let kinds: [EventKind] = [.agentHeartbeat, .leaderDemoting, .leaderDemoted, .leaderAcquired]
    let last = occurrences.last(kinds, member: member, in: next)
    return last?.isLeaderHeartbeat == true && !occurrences.contains(.leaderAcquired, member: member, in: next)
  }

  /// Whether a leader's heartbeat only ends a round from before a freeze, as its next reading of the lock shows at once.
  func isStaleHeartbeat(_ beat: Occurrence) -> Bool {
    let soon = Window(from: beat.at, to: beat.at + Slack.step)
    let next = occurrences.of(.agentLockOwner, member: beat.member, in: soon).after(index: beat.index).first
    guard let next else { return false }
    return next[.leader] != next[.name]
  }

  /// Whether standbys go on naming a leader without a log, beside another one that has never followed it.
  func isStillFollowed(_ leader: String, beside other: String, after line: Occurrence) -> Bool {
    guard logged[leader] == nil, let start = logged[other]?.lowerBound else { return false }
    let follows = Sign(.agentHeartbeat) { $0[.leader] == leader }
    let later = Window(from: max(start + timing.failover, line.at - timing.ttl), to: nil)
    return !has(follows, other, before: nil) && occurrences.first(follows, member: nil, in: later) != nil
  }

  /// The last attempt at the lock in a time, if it failed only because another member was faster.
  func lostRace(after start: Occurrence?, upTo end: Instant?, against leader: String?) -> Occurrence? {
    let lines = occurrences.of(.candidateRefused, in: Window(from: start?.at ?? Window.always.from, to: end))
      .filter { $0.reason == .lostRace && $0.member != leader && $0.index > start?.index ?? -1 }
    guard let last = lines.last, let member = last.member,
      let first = lines.first(where: { $0.member == member && $0.at > last.at - timing.failover }),
      // Patroni logs each attempt twice; another attempt in the next round shows that no member had won.
      first.at > last.at - Slack.step,
      !occurrences.contains(.dcsUnreachable, member: member, in: Window(from: first.at - Slack.step, to: first.at))
    else { return nil }
    return lines.first { $0.at > first.at - Slack.step }
  }

  // MARK: - Servers

  private func has(_ sign: Sign, _ member: String, before line: Occurrence?) -> Bool {
    occurrences.first(sign, member: member, in: nil).map { $0.index < line?.index ?? .max } ?? false
  }

  /// Whether the member's start is logged before a line, so that the cluster may not have had a leader yet.
  func hasStarted(_ member: String, before line: Occurrence) -> Bool {
    let start = Sign(.agentStarted, .serverLaunched, .serverStarting, .bootstrapStarted, .agentTaskRunning) {
      $0.kind != .agentTaskRunning || $0.action == .bootstrap
    }
    return has(start, member, before: line)
  }

  func hasReplicated(_ member: String, before line: Occurrence?) -> Bool { has(Self.stream, member, before: line) }

  func isRestored(_ member: String, before line: Occurrence) -> Bool {
    has(Sign(.recoveryStarted) { $0.reason == .backup }, member, before: line)
  }

  /// Whether a line shows that the member had led; a fresh copy looks like a crashed primary, too.
  func hadLed(_ member: String, by line: Occurrence, _ claim: LeadClaim) -> Bool {
    guard claim == .held || (claim == .leaves && line.factsBefore?.leads == true) else { return false }
    let follows = Sign(.agentHeartbeat) { !$0.isLeaderHeartbeat && $0[.leader] != nil }
    return !has(follows, member, before: line)
      && !(line.kind == .serverCrashRecovery && has(Sign(.cloneSucceeded), member, before: line))
  }

  /// Whether the member has stopped in a time, and has had no heartbeat since.
  func hasStopped(_ member: String, in window: Window) -> Bool {
    let sign = Sign(.runtimeExited, .runtimeStateChanged, .agentStopping, .serverShutDown, .agentHeartbeat) {
      $0.state == nil || $0.state == .stopped
    }
    return occurrences.last(sign, member: member, in: window).map { !$0.isLeaderHeartbeat } ?? false
  }

  /// The first line of the promotion that a line belongs to; nil for a plain start, or if the server died in it.
  func promotion(with line: Occurrence) -> Occurrence? {
    guard let member = line.member else { return nil }
    let own = occurrences.list(ofMember: member)
    let bounds: Set<EventKind> = [
      .serverReady, .serverStarting, .serverStartFailed, .promotionRequested, .timelineSelected,
    ]
    let before = own.before(index: line.index + 1).reversed().lazy.filter { bounds.contains($0.kind) }.drop {
      $0 == line && $0.kind == .serverReady
    }
    let steps = Array(before.prefix { $0.kind == .promotionRequested || $0.kind == .timelineSelected }.prefix(2))
    let hasDied =
      line.kind == .timelineSelected
      && own.after(index: line.index).first { bounds.contains($0.kind) }?.kind == .serverStartFailed
    return hasDied ? nil : steps.last
  }

  /// The last member that a standby had failed to reach.
  func upstream(before line: Occurrence) -> String? {
    occurrences.of(.replicationConnectFailed).before(index: line.index).reversed().firstNonNil {
      $0[.host].flatMap(directory.canonical)
    }
  }

  private static var stream: Sign {
    Sign(.replicationConnectFailed, .replicationBroken, .replicationStreaming) { !$0.isSaidByUpstream }
  }

  /// Whether a server without an agent ends a restore, and nothing ties it to the cluster that goes on beside it.
  func isSeparateRestore(_ member: String, at line: Occurrence, in window: Window) -> Bool {
    isRestored(member, before: line) && !hasReplicated(member, before: nil) && logged[member] == nil
      && !occurrences.contains(.clusterMemberListed, member: member)
      && !proxies.transitions.contains { proxies.isForWrites($0, to: member) } && hasLeader(in: window)
  }

  /// Whether a heartbeat shows a leader in that time, or the log ends before the leader's next one is due.
  private func hasLeader(in window: Window) -> Bool {
    let namesLeader = Sign(.agentHeartbeat) { $0[.leader] != nil || $0.statedRole == .leader }
    if occurrences.first(namesLeader, member: nil, in: window) != nil { return true }
    guard let end = occurrences.all.last?.at else { return false }
    let lastRound = Window(from: end - timing.slowRound, to: end)
    return occurrences.first(Sign(.agentHeartbeat) { $0.isLeaderHeartbeat }, member: nil, in: lastRound) != nil
  }

  /// The last heartbeat with which a leader keeps its lock without a pause in the minutes after a line.
  func lastUnbrokenBeat(of leader: String, after line: Occurrence) -> Occurrence? {
    let window = Window(from: line.at, to: line.at + Self.absence + timing.ttl)
    let later = occurrences.of(.agentHeartbeat, member: leader, in: window)
    return later.filter { $0.statedRole == .leader }.prefix { recentBeat(of: leader, before: $0) != nil }.last
  }

  // MARK: - Proxies

  /// Whether a passed health check is the best evidence of a takeover: no agent logs the change or contradicts it.
  func isProxyBestWitness(of member: String, replacing old: String, at check: Occurrence) -> Bool {
    var soon = Window(from: check.at + Slack.step, to: check.at + timing.failover)
    // Once the member fails its check again, the old leader may be back.
    if let down = proxies.firstDown(of: member, in: Window(from: check.at + timing.round, to: soon.to)) {
      soon.to = max(soon.from, down.at)
    }
    let contradicts = Sign(.agentHeartbeat) { beat in
      let showsOldLeader = (beat.member == old && beat.isLeaderHeartbeat) || beat[.leader] == old
      return showsOldLeader || (beat.member == member && !beat.isLeaderHeartbeat)
    }
    let around = Window(from: check.at, to: check.at).widened(bySeconds: Self.race)
    return logged[member]?.contains(check.at) != true && occurrences.first(contradicts, member: nil, in: soon) == nil
      && !occurrences.contains(.leaderAcquired, .timelineSelected, member: member, in: around)
  }

  /// Whether a promotion has no time of its own, and a proxy shows the change of the primary.
  func isBetterDatedByProxy(_ promotion: Occurrence, of member: String) -> Bool {
    guard !promotion.hasTime else { return false }
    if promotion.uncertainty > Slack.report, proxies.undatedChange != nil { return true }
    return proxyAlone != nil
      && proxies.transitions.within(Window(from: promotion.earliest, to: nil)).contains {
        $0.by.event.confirmsRole && proxies.isForWrites($0, to: member)
      }
  }

  /// After a start, a proxy marks all standbys DOWN, which shows no lost leader.
  func followsProxyStart(_ line: Occurrence) -> Bool {
    proxies.starts.before(index: line.index).last.map { line.at < $0.at + Self.race } ?? false
  }
}
