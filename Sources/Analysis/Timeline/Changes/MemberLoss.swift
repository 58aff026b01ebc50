public import Model

/// What happened on a member's node when it was lost.
public struct MemberLoss: ReadsChanges {
  public let member: String
  let changes: Changes
  /// The change in which another member replaced it.
  public let change: LeadershipChange?
  /// The end of the member's container, or of a systemd unit that runs its server.
  public let exit: Occurrence?
  /// Why Kubernetes deleted the member's pod.
  public let removal: Occurrence?
  /// The end of the agent's own systemd unit by a signal or with an error.
  public let agentExit: Occurrence?
  /// A shutdown of the server that its agent had not ordered.
  public let unorderedShutdown: Occurrence?
  public let anyShutdown: Occurrence?
  public let unreachable: Occurrence?
  public let serverFoundDown: Occurrence?
  /// Whether the server that the agent found stopped had been shut down cleanly.
  public let wasShutDown: Bool
  public let uncleanStart: Occurrence?
  public let killedBackend: Occurrence?
  public let reset: Occurrence?
  public let agentStopping: Occurrence?
  public let released: Occurrence?
  /// Why the agent released the lock, if a line says so.
  public let releaseReason: Reason?
  /// Whether the agent kept logging during the loss.
  public let isAlive: Bool
  /// The last line before all logs of the member's node stopped; nil if they did not, or only after its trouble began.
  public let lastLine: Occurrence?
  /// Whether the agent looked after its server before the loss, and did not start in between.
  public let wasAgentAtWork: Bool
  /// Whether the agent found its server stopped and had been running all the time.
  public let agentOutlivedServer: Bool
  /// Whether the agent kept logging, without a restart, after another member had taken over.
  public let outlivedChange: Bool
  /// How the member's log was collected, which tells whether it runs in a container.
  public let framing: Framing?
  /// A line that shows the kernel's OOM killer on this node.
  public let memoryKiller: Occurrence?
  /// A line that shows a reboot of the node.
  public let boot: Occurrence?
  public let restartLines: [Occurrence]

  /// Lines after which an agent stops its server itself.
  private static let orders: [EventKind] = [
    .leaderDemoting, .leaderDemoted, .operatorProceeding, .leaderLost, .agentRestart, .rewindStarted, .dcsUnreachable,
    .leaderRenewFailed, .cloneDataRemoved,
  ]

  public let silence: MemberSilence?
  public var wentSilent: Bool { lastLine != nil }
  public var cameBackUnclean: Bool { uncleanStart != nil }
  public var isPod: Bool { [.kubectl, .stern, .cri].contains(framing) }

  /// Whether the log comes from a host's journal or was fetched from a host, and so not from a container.
  public var isHost: Bool {
    let origin = log.directory.source(of: member).flatMap { log.sources[$0]?.origin }
    return framing?.isOfHost == true || framing == .plain && origin?.isOfHost == true
  }

  /// `outage` lasts from the fault until there was a primary again; lines after `end` are about other trouble.
  public init(
    of member: String,
    in outage: Window,
    until end: Instant?,
    change: LeadershipChange?,
    among disturbances: [Disturbance],
    _ changes: Changes
  ) {
    (self.member, self.change, self.changes) = (member, change, changes)
    let (fault, loss) = (outage.from, outage.to ?? outage.from + changes.tracks.timing.ttl)
    // A fault that hits the server after its return as a standby has not caused the outage.
    let demoted = changes.tracks.servers[member]?.changes.within(Window(from: fault, to: loss)).first {
      $0.state == .recovery
    }
    var around = Window(from: fault - Slack.report, to: max(demoted?.from ?? loss, fault + RuntimeTime.stopGrace))
    var wider = around.widened(bySeconds: Slack.report)
    // Neither has a fault that hits the primary after it has worked again.
    if change == nil, let back = outage.to, let round = changes.tracks.agents[member]?.firstRound(after: back) {
      around.to = around.to.map { min($0, round.at) }
      wider.to = wider.to.map { min($0, round.at) }
    }
    let occurrences = changes.log.occurrences
    func states(in window: Window) -> [Occurrence] { occurrences.of(.runtimeStateChanged, member: member, in: window) }
    removal = states(in: Window(from: fault - ServerTime.shutdown, to: around.to)).last { $0.reason != nil }
    let exits = occurrences.of(.runtimeExited, member: member, in: wider)
    exit = exits.first { !$0.isOfAgentUnit }
    agentExit = exits.first { $0.isOfAgentUnit && $0[.code] != "0" && $0[.code] != "143" }
    anyShutdown = occurrences.first(.serverShutdownRequested, member: member, in: around)
    let order = occurrences.of(Self.orders, member: member, in: around).first
    // For a rebuild, Patroni stops the server first, and then logs `Removing data directory`.
    let isOrdered =
      anyShutdown.flatMap { stop in
        order.map { $0.at <= stop.at + ($0.kind == .cloneDataRemoved ? Slack.report : Slack.signal) }
      } == true
    unorderedShutdown = isOrdered ? nil : anyShutdown
    let failedContacts = occurrences.of(.candidatePeerUnreachable, .replicationConnectFailed, in: around).filter {
      let isAboutMember = $0.member != member && ($0[.member] ?? member) == member
      return isAboutMember && [.timeout, .noRoute, .dns].contains($0.reason) && !$0.shows(.hostAnswered)
    }
    unreachable = failedContacts.first { !changes.tracks.shows(.peerTimeout, $0) } ?? failedContacts.first
    silence = changes.silences.silence(ofPrimary: member, around: change?.acquiredAt ?? outage.to ?? changes.log.lastAt)
    let foundDown = occurrences.first(.agentServerDown, member: member, in: around)
    serverFoundDown = foundDown
    let record = foundDown.flatMap { found in
      occurrences.of(.serverWasShutDown, .serverWasInterrupted, member: member).after(index: found.index).first
    }
    wasShutDown = record?.kind == .serverWasShutDown
    let activity = changes.tracks.agents[member].map {
      LogActivity(agent: $0, fault: fault, loss: loss, logEnd: changes.log.lastAt)
    }
    wasAgentAtWork = activity?.isUnbroken(upTo: fault) == true
    // An agent that its unit restarts within seconds seems never to have stopped.
    let isRestarted = states(in: around).contains { line in
      line.isOfAgentUnit && line.state == .stopped && line.index < foundDown?.index ?? .max
    }
    agentOutlivedServer = !isRestarted && foundDown.flatMap { activity?.isUnbroken(upTo: $0.at) } == true
    let next = change.flatMap { changes.tracks.agents[member]?.signs.after($0.acquiredAt).prefix(6).map(\.kind) } ?? []
    outlivedChange = !next.contains(.agentStarted) && next.contains { [.leaderDemoting, .leaderDemoted].contains($0) }
    let later = Window(from: fault, to: end)
    uncleanStart = occurrences.of(.serverWasInterrupted, .serverCrashRecovery, member: member, in: later).first
    // PostgreSQL logs `all server processes terminated; reinitializing` only if the postmaster has survived a crash.
    killedBackend = occurrences.first(.serverBackendCrashed, .serverReinitializing, member: member, in: around)
    reset = occurrences.first(.serverResettingSessions, .serverReinitializing, member: member, in: around)
    agentStopping =
      occurrences.first(.agentStopping, member: member, in: around)
      ?? states(in: around).first { line in
        [.stopping, .stopped].contains(line.state) && line[.name]?.contains("patroni") == true
      }
    let releases = occurrences.of(.leaderReleased, member: member, in: around)
    released = releases.first
    releaseReason = releases.lazy.compactMap(\.reason).first
    let killers = occurrences.of(.faultOutOfMemory, in: wider).filter {
      guard [.host, .cgroup].contains($0.reason), $0.member == member || $0.member == nil else { return false }
      guard let process = $0[.process] else { return true }
      return ["post", "patroni", "python", "pg", "repmgr"].contains(where: process.contains)
    }
    let reported = states(in: wider).filter { $0.state == .oom }
    memoryKiller = (killers + reported).min { $0.index < $1.index }
    // A boot does not explain a fault that the agent has outlived.
    boot = states(in: later).first { line in
      guard line.isBoot else { return false }
      let lastSign = changes.tracks.agents[member]?.signs.upTo(line.at).last { $0.index < line.index }
      return (lastSign?.at ?? fault) <= fault + Slack.report
    }
    framing = changes.log.directory.source(of: member).flatMap { changes.log.sources[$0]?.framing }
    restartLines = occurrences.of(.agentStarted, .serverStarting, .serverWasInterrupted, member: member, in: later)
    // A member that is back within a few heartbeats seems never to have stopped, unless its container has exited.
    isAlive = activity?.goesOn == true && !isRestarted && (exit == nil || exit?.reason == .unit)
    let last = (activity?.endsAt ?? (outage.to == nil ? changes.lastBeatOfUnreachableLeader(member) : nil)).flatMap {
      occurrences.list(ofMember: member).last(upTo: $0)
    }
    // A silence that follows the member's own report of its trouble is not the cause of that trouble.
    let onset = disturbances.first?.evidence.first
    let reports: [EventKind] = [.cloneFailed, .agentServerDown, .agentServerUnresponsive]
    let isReported = onset.map { $0.member == member && reports.contains($0.kind) } ?? false
    lastLine = last.flatMap { !isReported && changes.isEnd(of: member, after: $0, disturbances) ? $0 : nil }
  }
}

extension Origin {
  /// Whether a fetcher has named a host, and no container on it.
  package var isOfHost: Bool { self[.host] != nil && self[.pod] ?? self[.service] ?? self[.container] == nil }
}

extension Changes {
  /// The agent's last heartbeat if others cannot reach this leader; one missed round then counts as a silence.
  fileprivate func lastBeatOfUnreachableLeader(_ member: String) -> Instant? {
    guard unreachableLeader == member, let agent = tracks.agents[member], agent.isRegular, let last = agent.signs.last
    else {
      return nil
    }
    return log.lastAt.seconds(since: last.at) > agent.pace.round + Slack.step && last.kind == .agentHeartbeat
      ? last.at : nil
  }

  /// Whether a member's last line before a silence shows its end.
  ///
  /// The end of a file does not, as the next file may be missing, unless other logs report trouble soon after.
  fileprivate func isEnd(of member: String, after line: Occurrence, _ disturbances: [Disturbance]) -> Bool {
    let isLast = tracks.agents[member]?.signs.first(after: line.at + Slack.stamp) == nil
    if isLast, tracks.coverage.isBlock(line.source) { return false }
    guard isLast, tracks.coverage.silence(after: line) < Slack.stamp else { return true }
    let soon = Window(from: line.at - Slack.report, to: line.at + ServerTime.lossNoticed)
    return disturbances.flatMap(\.evidence).contains { $0.source != line.source && soon.contains($0.at) }
  }
}

/// Whether a node keeps logging during a loss, judged by how often its agent usually logs.
private struct LogActivity {
  let agent: AgentHistory
  let fault: Instant
  let loss: Instant
  let logEnd: Instant

  private var longestPause: Double { agent.pace.overdue }
  private var span: Window { Window(from: fault - Slack.stamp, to: max(loss, fault + longestPause)) }

  private var isLogging: Bool {
    guard let last = agent.signs.within(span).last else { return false }
    return last.at.seconds(since: fault) > min(longestPause, max(Slack.stamp, loss.seconds(since: fault) / 2))
  }

  var goesOn: Bool {
    let signs = agent.signs.within(Window(from: span.from, to: loss))
    guard isLogging, isSteady(signs, since: fault), agent.starts.within(span).isEmpty else { return false }
    // A member that keeps logging also does so after the loss; one that is being stopped does not.
    return (agent.signs.first(after: loss)?.at ?? logEnd).seconds(since: loss) <= longestPause * 2
      || logEnd.seconds(since: loss) <= longestPause * 2
  }

  /// The time of the node's last line before a silence; nil if there is no silence.
  var endsAt: Instant? {
    let later = agent.signs.after(fault + Slack.stamp)
    // An agent that logs again without a start, or is still at a task, was running all the time.
    let signsOfRunning: Set<EventKind> = [
      .agentSlow, .agentHeartbeat, .agentTaskRunning, .leaderRenewFailed, .leaderDemoting, .leaderDemoted, .leaderLost,
    ]
    // Patroni logs `Lock owner: pg1; I am pg2` after a new start, too, so that line proves nothing.
    let next = later.first { $0.kind != .agentLockOwner }
    let isStalled = next.map { signsOfRunning.contains($0.kind) || $0.shows(.renewsLock) } ?? false
    let isLong = (later.first?.at ?? logEnd).seconds(since: fault) > longestPause && !isStalled
    return !isLogging && isLong ? agent.signs.last(upTo: fault + Slack.stamp)?.at : nil
  }

  /// Whether the agent was at work before the fault, and logged up to an instant without a long pause or a restart.
  func isUnbroken(upTo end: Instant) -> Bool {
    guard let start = agent.signs.last(upTo: fault - Slack.step)?.at else { return false }
    return agent.starts.after(start).upTo(end).isEmpty && isSteady(agent.signs.after(start).upTo(end), since: start)
  }

  private func isSteady(_ signs: ArraySlice<Occurrence>, since start: Instant) -> Bool {
    zip([start] + signs.map(\.at), signs).allSatisfy {
      $1.folded != nil || $1.at.seconds(since: $0) <= longestPause * 2
    }
  }
}
