import Algorithms
import Model

/// Finds out who wrote the lines of a stream in which several members log without their names.
///
/// Only some lines of an agent name their member. They show who leads, and most other lines fit only the leader, only a
/// standby, or only a server that had stopped. A line that fits several members gets no writer.
struct LineWriters {
  /// In time order.
  private let lines: [TimedEvent]
  private let members: [String]
  /// By position in `lines`.
  private var writers: [String?]
  /// Who held the lock at each line.
  private var leaders: [String?] = []

  /// The writers by the arrival numbers of their lines.
  static func of(_ lines: [TimedEvent], among members: [String]) -> [Int: String] {
    // Exports often have the newest line first.
    let own = lines.filter { $0.event.role == .agent || $0.event.role == .server }
      .sorted { ($0.at, $0.event.arrival) < ($1.at, $1.event.arrival) }
    var found = LineWriters(lines: own, members: members, writers: own.map(\.agentName))
    found.followRounds()
    found.followLeaders()
    found.followStoreFailures()
    found.followServers()
    let named = zip(own, found.writers).compactMap { line, writer in writer.map { (line.event.arrival, $0) } }
    return Dictionary(named) { first, _ in first }
  }

  // MARK: - Agents

  /// What Patroni prints after `Lock owner: …; I am …` in the same round.
  private static let kindsOfRound: Set<EventKind> = [
    .serverStartRequested, .agentTaskRunning, .agentServerUnresponsive, .timelineLocal, .timelineOfLeader,
    .rewindStarted, .cloneStarted,
  ]

  private mutating func followRounds() {
    var rounds: [(member: String, at: Instant)] = []
    for (index, line) in lines.enumerated() where line.event.role == .agent {
      rounds.removeAll { line.at.seconds(since: $0.at) > Slack.stamp || $0.member == line.agentName }
      if let name = line.agentName, line.event.kind == .agentLockOwner { rounds.append((name, line.at)) }
      if rounds.count == 1, Self.kindsOfRound.contains(line.event.kind) {
        writers[index] = line.agentName ?? rounds[0].member
      }
    }
  }

  /// Finds out who wrote the lines about the leader lock.
  ///
  /// Patroni's `promoted self to leader by acquiring session lock` names no member; its writer is the next new member
  /// to call itself the leader. If the leader's heartbeats go on after a demotion, the former leader was demoted.
  private mutating func followLeaders() {
    let claims = lines.indices.filter { lines[$0].isLeaderClaim }
    let beats = claims.filter { lines[$0].event.kind == .agentHeartbeat }
    let locks = lines.indices.filter { lines[$0].event.kind == .leaderAcquired }
    var (leader, former): (String?, String?)
    if let first = claims.first, locks.first.map({ first < $0 }) ?? true { leader = writers[first] }
    var hasSteppedDown = false
    for (index, line) in lines.enumerated() {
      var claimant = line.isLeaderClaim ? writers[index] : nil
      switch line.event.kind {
      case .leaderAcquired:
        let next = claims[claims.partitioningIndex { $0 > index }...]
        let soon = next.prefix(8).filter { lines[$0].at.seconds(since: line.at) < PatroniDefaults.ttl }
        let mayBeSameLeader = hasSteppedDown || line.event.reason == .held
        let beat = beats[..<beats.partitioningIndex { $0 > index }].last
        let isBeatLate = beat.map { line.at.seconds(since: lines[$0].at) > PatroniDefaults.lateRound }
        let names = soon.compactMap { writers[$0] }
        claimant = writers[index] ?? names.first { $0 != leader || mayBeSameLeader }
        if claimant == nil, isBeatLate != false { claimant = names.first }
        // A leader that takes its own lock again has logged something since its last heartbeat.
        let isLeaderGone = !mayBeSameLeader && isBeatLate == true && lines[max(0, index - 1)].agentName != nil
        if claimant == nil, isLeaderGone { claimant = members.filter { $0 != leader }.only }
        writers[index] = claimant
        if claimant == nil { (leader, former) = (nil, leader ?? former) }
      case .leaderLost, .leaderReleased, .leaderDemoting, .leaderDemoted:
        let lock = locks[locks.partitioningIndex { $0 > index }...].first ?? .max
        let beat = beats[beats.partitioningIndex { $0 > index }...].first
        let goesOn = beat.map { $0 < lock && writers[$0] == leader } ?? false
        writers[index] = writers[index] ?? (goesOn ? former : leader)
        hasSteppedDown = hasSteppedDown || !goesOn
      case .leaderRenewed, .leaderRenewFailed, .leaderKept: writers[index] = writers[index] ?? leader
      case .agentHeartbeat where claimant == nil && writers[index] == leader: (leader, former) = (nil, leader ?? former)
      default:
        if [.upstream, .leader].contains(line.event.statedRole) { writers[index] = writers[index] ?? leader }
      }
      // "Lock owner: pg2; I am pg1" after pg1 has given up the lock shows its successor.
      if line.event.kind == .agentLockOwner, line.agentName == leader, let owner = line.event[.leader], hasSteppedDown {
        claimant = claimant ?? (members.contains(owner) ? owner : nil)
      }
      if let claimant, claimant != leader { (leader, former, hasSteppedDown) = (claimant, leader ?? former, false) }
      leaders.append(leader)
    }
  }

  /// Attributes DCS errors to a leader that then demotes itself or enters failsafe mode, back to its last good round.
  private mutating func followStoreFailures() {
    var failing: String?
    for (index, line) in lines.enumerated().reversed() {
      let event = line.event
      let entersFailsafe = event.kind == .dcsFailsafe && event.statedRole == .leader
      let demotesForDCS = event.kind == .leaderDemoting && event.reason == .dcs
      if entersFailsafe || demotesForDCS { failing = writers[index] }
      if writers[index] == failing, event.kind == .agentHeartbeat || event.kind == .leaderRenewed { failing = nil }
      if event.kind == .dcsUnreachable { writers[index] = writers[index] ?? failing }
    }
  }

  // MARK: - Servers

  private static let stopping: Set<EventKind> = [
    .serverShutdownRequested, .serverShuttingDown, .serverShutDown, .serverBackendCrashed, .serverResettingSessions,
  ]
  private static let starting: Set<EventKind> = [
    .agentStarted, .agentServerDown, .serverStartRequested, .serverStarting, .serverStartFailed, .serverReinitializing,
    .serverWasShutDown, .serverWasInterrupted, .serverCrashRecovery, .recoveryStandbyEntered, .serverReady,
    .serverReadyReadOnly,
  ]
  private static let promoting: Set<EventKind> = [
    .promotionRequested, .promotionWaiting, .timelineSelected, .recoveryCompleted, .serverReady,
  ]
  private static let replicating: Set<EventKind> = [
    .replicationStreaming, .replicationBroken, .replicationConnectFailed, .replicationTerminated,
    .replicationWALMissing, .replicationAhead, .timelineFetching, .timelineEnded, .timelineOfLeader, .timelineDiverged,
  ]
  private static let repairing: Set<EventKind> = [
    .rewindStarted, .rewindDiverged, .rewindSucceeded, .rewindFailed, .rewindImpossible, .cloneDataRemoved,
    .cloneStarted, .cloneSucceeded, .cloneFailed,
  ]

  /// The lines of one stop or one start.
  private struct StopOrStart {
    let isStart: Bool
    var places: [Int]
  }

  /// The stops and starts by the position of their first line; the `serverReady` of a promotion begins none.
  private var episodes: [Int: StopOrStart] {
    var all: [StopOrStart] = []
    for (index, line) in lines.enumerated() {
      let isStart = Self.starting.contains(line.event.kind)
      guard isStart || Self.stopping.contains(line.event.kind) else { continue }
      let last = all.last.flatMap { $0.isStart == isStart ? $0.places.last : nil }.map { lines[$0] }
      // Recovery may take any time.
      let pause = isStart && last?.event.role == .server ? .infinity : PatroniDefaults.ttl
      if let last, !last.isReady, line.at.seconds(since: last.at) < pause {
        all[all.count - 1].places.append(index)
      } else if !line.isReady {
        all.append(StopOrStart(isStart: isStart, places: [index]))
      }
    }
    return Dictionary(uniqueKeysWithValues: all.map { ($0.places[0], $0) })
  }

  /// Attributes the servers' lines, by tracking which members are standbys, stopped, promoted or being repaired.
  private mutating func followServers() {
    let episodes = episodes
    var standbys = Set(members.filter { $0 != leaders.first })
    var stopped: Set<String> = []
    var (promoted, repaired): (String?, String?)
    var started: (member: String, at: Instant)?
    var lastTrouble: (member: String?, at: Instant)?
    for (index, line) in lines.enumerated() {
      let kind = line.event.kind
      if let episode = episodes[index] {
        let owner = owner(of: episode, standbys: standbys, stopped: stopped)
        for place in episode.places { writers[place] = writers[place] ?? owner }
        if let owner, episode.isStart { stopped.remove(owner) }
        if let owner, !episode.isStart { stopped.insert(owner) }
      }
      if kind == .leaderAcquired {
        promoted = writers[index]
        // The next streams are those of its standbys.
        if let promoted, standbys.count > 1 { standbys.remove(promoted) }
      }
      if writers[index] == nil, Self.promoting.contains(kind) { writers[index] = promoted }
      if writers[index] == nil, Self.repairing.contains(kind) {
        writers[index] = repaired ?? members.filter { $0 != leaders[index] }.only
      }
      if writers[index] == nil, Self.replicating.contains(kind), line.event.role == .server {
        writers[index] =
          (standbys.isEmpty ? members.filter { $0 != leaders[index] }.only : standbys.only)
          ?? started.flatMap { line.at.seconds(since: $0.at) < ServerTime.streamTrial ? $0.member : nil }
        lastTrouble = kind == .replicationStreaming ? lastTrouble : (writers[index], line.at)
      }
      let writer = writers[index]
      switch (kind, writer) {
      case (.rewindStarted, _), (.cloneStarted, _): repaired = writer
      case (.recoveryStandbyEntered, nil):
        (standbys, started) = (standbys.union(members.filter { $0 != leaders[index] }), nil)
      case (.recoveryStandbyEntered, let writer?):
        standbys.insert(writer)
        // While the other standbys are quiet, what is said about replication comes from the one that has just started.
        let isQuiet =
          lastTrouble.map { $0.member == writer || line.at.seconds(since: $0.at) > ServerTime.streamTrial } ?? true
        started = isQuiet ? (writer, line.at) : nil
      case (.serverShutDown, let writer?), (.serverReady, let writer?):
        standbys.remove(writer)
        if writer == promoted { promoted = nil }
      case (.agentHeartbeat, let writer?):
        stopped.remove(writer)
        if !line.isLeaderClaim { standbys.insert(writer) } else if writer != promoted { standbys.remove(writer) }
      default: break
      }
    }
  }

  /// The member whose server stopped or started; nil if the lines are of several servers, or nothing shows whose.
  private func owner(of episode: StopOrStart, standbys: Set<String>, stopped: Set<String>) -> String? {
    let kinds = episode.places.map { lines[$0].event.kind }
    guard kinds.count(where: { $0 == .serverStarting || $0 == .serverShutDown }) <= 1 else { return nil }
    let (first, last) = (episode.places[0], episode.places[episode.places.count - 1])
    if episode.isStart {
      let named = Set(episode.places.compactMap { writers[$0] })
      guard named.isEmpty else { return named.only }
      if kinds.last == .serverReady { return leaders[last] }
      return stopped.only ?? (kinds.contains(.recoveryStandbyEntered) ? standbys.only : nil)
    }
    func near(_ kinds: EventKind..., since lead: Double = Slack.step) -> Int? {
      let start = lines.partitioningIndex { $0.at >= lines[first].at - lead }
      let end = lines.partitioningIndex { $0.at > lines[last].at + Slack.stamp }
      return (start..<end).prefix(1000).first { kinds.contains(lines[$0].event.kind) }
    }
    if let order = near(.leaderDemoting, .rewindStarted), order < first { return writers[order] }
    let ending = near(.replicationBroken, .replicationTerminated)
    // A stream that ends again and again shows nothing.
    guard ending == near(.replicationBroken, .replicationTerminated, since: ServerTime.streamTrial + Slack.step) else {
      return nil
    }
    // A standby that stops ends its own stream, a primary those of the others.
    switch (near(.replicationReceiverStopped), ending) {
    case (_?, nil): return standbys.only
    case (nil, _?): return leaders[first].flatMap { standbys.contains($0) || stopped.contains($0) ? nil : $0 }
    default: return nil
    }
  }
}

extension TimedEvent {
  /// The name by which an agent calls itself in this line.
  public var agentName: String? { event.role == .agent ? event[.name] : nil }

  fileprivate var isLeaderClaim: Bool {
    guard let agentName else { return false }
    return event.kind == .agentHeartbeat ? event.statedRole == .leader : event[.leader] == agentName
  }

  fileprivate var isReady: Bool { event.kind == .serverReady || event.kind == .serverReadyReadOnly }
}
