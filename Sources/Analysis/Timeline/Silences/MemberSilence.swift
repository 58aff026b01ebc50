import Algorithms
public import Model

/// A time in which a primary's agent logged nothing although its container or host had not ended.
public struct MemberSilence {
  /// What stood still.
  public enum Extent: Sendable {
    /// The server showed a sign of life.
    case agentOnly
    /// Clients hung or failed from its beginning, or the host reports that it was paused.
    case wholeMember
    /// A frozen Patroni and a frozen host leave the same lines.
    case unknown
  }

  /// Without an end if the agent never logged again.
  public let window: Window
  public let extent: Extent
  /// The service manager's line about the killed agent.
  public let killed: Occurrence?
  /// The line that shows the server at work in the silence; a line of its own file need not be an event.
  public let lifeSign: Occurrence?
  /// A request that the host accepted and the agent did not answer; the kernel accepts it for a frozen container, too.
  public let unanswered: Occurrence?
  /// Whether the agent was dead, not frozen; nil if no line shows it.
  public let isDead: Bool?

  /// Whether the same server ran on afterwards; a member that was killed in its silence starts anew.
  public var hasResumed = false

  /// The agent's end if the log shows it, else its last line.
  public var start: Instant { killed?.at ?? window.from }

  /// Whether the server still runs without its agent when the log ends.
  var leavesServerRunning: Bool { extent == .agentOnly && window.to == nil }
}

extension Silences {
  /// The one place that says what a primary did while its agent was silent; nil if there was no such silence.
  public func silence(ofPrimary member: String, around instant: Instant) -> MemberSilence? {
    tracks.agents[member].flatMap { SilenceReader(member: member, agent: $0, tracks: tracks).silence(around: instant) }
  }
}

/// Finds the silence of one primary's agent, and the evidence on whether the server went on.
private struct SilenceReader: ReadsTracks {
  let member: String
  let agent: AgentHistory
  let tracks: ClusterTracks
  private var occurrences: Occurrences { log.occurrences }

  func silence(around instant: Instant) -> MemberSilence? {
    guard tracks.servers[member]?.changes.last(upTo: instant)?.state == .primary else { return nil }
    if let span = agent.lastChange, span.state == .detached, span.began?.kind == .agentStopping {
      guard span.from <= instant else { return nil }
      return MemberSilence(
        window: span.untilNext,
        extent: .agentOnly,
        killed: nil,
        lifeSign: nil,
        unanswered: nil,
        isDead: true
      )
    }
    guard let window = agent.silence(reaching: instant) ?? afterKill(before: instant) ?? unansweredEnd(before: instant)
    else { return nil }
    // In a stream without names, an agent that cannot reach the DCS logs no line that is known to be its own.
    if log.directory.isMixed(member), occurrences.contains(.dcsUnreachable, in: window) { return nil }
    let ends = occurrences.of(.runtimeExited, member: member, in: window)
    guard ends.allSatisfy(\.isAgentKilled) else { return nil }

    // After a takeover, a client's write or a replayed commit may be the new leader's.
    let takeover = tracks.leadership.terms.after(window.from).first { $0.member != member }?.from
    let beforeTakeover = Window(from: window.from, to: [takeover, window.to].compacted().min())
    let unanswered = unansweredRequest(in: Window(from: window.from, to: takeover ?? window.to))
    let lifeSign =
      ownLine(in: window, since: ends.first) ?? commit(in: beforeTakeover, before: takeover)
      ?? arrivingWAL(in: beforeTakeover)
    let hasOutlived = hasServerOutlived(window)
    let extent: MemberSilence.Extent
    let isServerHeard = lifeSign != nil || isOwnFileHeard(in: window) || isContainerHeard(in: window)
    if isServerHeard || hasOutlived && !ends.isEmpty {
      extent = .agentOnly
    } else if hasOutlived || unanswered != nil {
      extent = areClientsServed(in: beforeTakeover) ? .agentOnly : showsFreeze(in: window) ? .wholeMember : .unknown
    } else {
      return nil
    }
    let isDead = ends.isEmpty ? isAgentDead(in: window) : true
    return MemberSilence(
      window: window,
      extent: extent,
      killed: ends.first,
      lifeSign: lifeSign,
      unanswered: unanswered,
      isDead: isDead,
      hasResumed: hasOutlived
    )
  }

  // MARK: - The silence

  /// From the kill of an agent to its next line, if it has had no heartbeat since; its usual rhythm need not be known.
  private func afterKill(before instant: Instant) -> Window? {
    guard let killed = occurrences.of(.runtimeExited, member: member).last(upTo: instant), killed.isAgentKilled,
      agent.heartbeats.within(Window(from: killed.at, to: instant)).isEmpty
    else { return nil }
    return Window(from: killed.at, to: agent.signs.after(index: killed.index).first?.at)
  }

  /// In a short log, another member's unanswered request shows the silence that the agent's rhythm would show.
  private func unansweredEnd(before instant: Instant) -> Window? {
    let last = agent.signs.last(upTo: instant)?.at ?? instant - tracks.timing.ttl
    guard unansweredRequest(in: Window(from: last, to: instant)) != nil else { return nil }
    return Window(from: last, to: agent.signs.first(after: instant)?.at)
  }

  private func unansweredRequest(in window: Window) -> Occurrence? {
    occurrences.of(.candidatePeerUnreachable, in: window).first {
      $0.shows(.hostAnswered) && $0[.member].flatMap(log.directory.canonical) == member
    }
  }

  /// Whether the server was still running after the silence: then the agent first demotes or stops it.
  private func hasServerOutlived(_ silence: Window) -> Bool {
    guard let end = silence.to else { return false }
    let ofRunningServer: [EventKind] = [.leaderDemoting, .leaderDemoted, .serverShutdownRequested, .agentSlow]
    let ofNewStart: [EventKind] = [
      .agentStarted, .serverStarting, .serverWasInterrupted, .serverCrashRecovery, .serverStartRequested,
      .rewindStarted, .timelineLocal, .agentServerDown,
    ]
    let after = Window(from: end, to: end + tracks.timing.ttl)
    let next = occurrences.of(ofRunningServer + ofNewStart, member: member, in: after).first
    return next.map { ofRunningServer.contains($0.kind) } ?? false
  }

  // MARK: - Signs of life

  /// When the agent's next round was due; until then, the whole member may have been healthy.
  private func due(in silence: Window) -> Instant { silence.from + agent.pace.round + Slack.step }

  /// A line that the server printed when the agent should have logged something, or was dead.
  private func ownLine(in silence: Window, since killed: Occurrence?) -> Occurrence? {
    let overdue = silence.to == nil ? silence.from + agent.pace.overdue : due(in: silence)
    let start = killed.map { $0.at + Slack.stamp } ?? overdue
    // All programs of a frozen member wake up within moments of each other.
    let end = silence.to.map { $0 - Slack.step } ?? log.lastAt + Slack.stamp
    return occurrences.list(ofMember: member).within(Window(from: start, to: max(start, end))).last {
      $0.role == .server && $0.hasOwnTime && $0.at > start && $0.at < end
    }
  }

  /// The successor's "last completed transaction was at log time …", if that time lies in the silence.
  private func commit(in silence: Window, before takeover: Instant?) -> Occurrence? {
    guard let takeover, let commit = tracks.lastCommit(of: member, replacedAt: takeover) else { return nil }
    return commit.at > due(in: silence) + Slack.step && silence.contains(commit.at) ? commit.by : nil
  }

  /// A standby's line that puts off the election because WAL still arrives; in its first round it does so in any case.
  private func arrivingWAL(in silence: Window) -> Occurrence? {
    let waits: [Occurrence] = occurrences.of(.candidateRefused, in: silence).filter(\.isOfRaceBackoff)
    guard let last = waits.last, let first = waits.first(where: { $0.member == last.member }) else { return nil }
    return last.at > first.at + tracks.timing.round + Slack.step ? last : nil
  }

  /// Whether the server's own file went on while its agent was overdue; any line there shows that it lives.
  private func isOwnFileHeard(in silence: Window) -> Bool {
    let own = occurrences.list(ofMember: member).upTo(silence.from).last { $0.role == .server && $0.hasOwnTime }
    guard let source = own?.source, source != agent.signs.last?.source, log.sources[source]?.framing == .plain,
      tracks.servers[member]?.changes.after(silence.from).isEmpty == true
    else { return false }
    let overdue = Window(from: silence.from + agent.pace.overdue, to: silence.to)
    return !tracks.coverage.times(of: source).within(overdue).isEmpty
  }

  /// Whether the member's container printed any line, even one without an event, between the ends of the silence.
  private func isContainerHeard(in silence: Window) -> Bool {
    guard let end = silence.to, let source = agent.signs.last?.source,
      log.sources[source]?.framing == .compose,
      !log.directory.isMixed(member), case let start = silence.from + agent.pace.overdue,
      start < end - Slack.step
    else { return false }
    return !tracks.coverage.times(of: source).within(Window(from: start, to: end - Slack.step)).isEmpty
  }

  private func areClientsServed(in silence: Window) -> Bool {
    let start = due(in: silence)
    let end = silence.to.map { $0 - Slack.step } ?? log.lastAt
    return start < end && tracks.clients.writesSucceeded.within(Window(from: start, to: end)).count > 1
  }

  // MARK: - Signs of a freeze

  /// Whether the host was paused or clients stopped within one round; with only Patroni frozen, they write for longer.
  private func showsFreeze(in silence: Window) -> Bool {
    let faults = occurrences.of(.faultOther, member: member, in: silence.widened(bySeconds: Slack.report))
    if faults.contains(where: { $0.reason == .machinePaused }) { return true }
    let round = Window(from: silence.from - Slack.client, to: silence.from + agent.pace.round)
    let clients = tracks.clients
    let stops = clients.outages.of(.write, overlapping: round) + clients.unprovenPauses.of(.write, overlapping: round)
    guard let stop = stops.first(where: { round.contains($0.window.from) && $0.window.contains(due(in: silence)) })
    else { return false }
    let drop = tracks.proxies.firstDown(of: member, in: silence)
    return drop.map { stop.window.from < $0.at - Slack.step } ?? true
  }

  /// A refused connection or a new start shows a dead agent, a timeout a frozen one.
  private func isAgentDead(in silence: Window) -> Bool? {
    let answer = occurrences.of(.candidatePeerUnreachable, in: silence).first {
      $0.member != member && $0[.member].flatMap(log.directory.canonical) == member
        && [.refused, .timeout].contains($0.reason)
    }
    if let answer { return answer.reason == .refused }
    switch silence.to.flatMap({ agent.signs.within(Window(from: $0, to: nil)).first })?.kind {
    case .agentStarted: return true
    case .agentSlow, .leaderDemoting, .leaderDemoted, .agentHeartbeat, .agentLockOwner: return false
    default: return nil
    }
  }
}

extension Occurrence {
  fileprivate var isOfRaceBackoff: Bool { self[.setting] == "primary_race_backoff" }
}
