public import Model

/// A time in which an agent was frozen or dead while its server kept running.
public struct AgentStall {
  /// The agent's silence; without an end if it never logged again.
  public let silence: Window
  /// The service manager's line about the killed agent.
  public let killed: Occurrence?
  /// A line that the server printed during the silence.
  public let lifeSign: Occurrence?
  /// Whether the agent was dead, not frozen; nil if no line shows it.
  public let isDead: Bool?

  /// The agent's end if the log shows it, else its last line.
  public var start: Instant { killed?.at ?? silence.from }
}

extension Observations {
  /// Nil if there was no silence around the instant, or if the server stopped as well.
  public func agentStall(of member: String, around instant: Instant) -> AgentStall? {
    guard let agent = agents[member],
      let silence = agent.silence(reaching: instant) ?? silence(afterKillOf: member, before: instant, agent),
      serverState(of: member, at: instant).isWritable
    else { return nil }
    // In a stream without names, an agent that cannot reach the DCS logs no line that is known to be its own.
    if directory.isMixed(member), occurrences.contains(.dcsUnreachable, in: silence) { return nil }
    let ends = occurrences.of(.runtimeExited, member: member, in: silence)
    guard ends.allSatisfy(\.isAgentKilled), hostFreeze(of: member, around: instant) == nil else { return nil }
    let lifeSign = lifeSign(of: member, through: silence, since: ends.first, agent)
    guard
      lifeSign != nil || wokeBesideServer(member, after: silence) || isServerHeard(member, in: silence, agent)
        || isServerUsed(member, in: silence, until: instant, agent)
    else { return nil }
    let isDead = ends.isEmpty ? isAgentDead(member, in: silence, agent) : true
    return AgentStall(silence: silence, killed: ends.first, lifeSign: lifeSign, isDead: isDead)
  }

  /// Whether a member's agent is gone or frozen from an instant on, and has not taken its server with it.
  public func isLeftRunning(_ member: String, at instant: Instant) -> Bool {
    if let span = agents[member]?.track.spans.last, span.state == .detached, span.began?.kind == .agentStopping {
      return span.from <= instant
    }
    return agentStall(of: member, around: instant).map { $0.silence.to == nil } ?? false
  }

  /// Whether clients wrote up to a takeover although the agent was overdue, and its host still accepted connections.
  private func isServerUsed(_ member: String, in silence: Window, until end: Instant, _ agent: AgentHistory) -> Bool {
    let from = max(silence.from + agent.pace.overdue, end - Slack.report)
    return from < end && clients.writesSucceeded.within(Window(from: from, to: end)).count > 1
      && unansweredRequest(to: member, in: Window(from: silence.from, to: end)) != nil
  }

  /// Whether the server's own file went on while its agent was overdue; any line there shows that it lives.
  private func isServerHeard(_ member: String, in silence: Window, _ agent: AgentHistory) -> Bool {
    let own = occurrences.list(ofMember: member).upTo(silence.from).last { $0.role == .server && $0.hasOwnTime }
    guard let source = own?.source, source != agent.signs.last?.source, sources[source]?.framing == .plain,
      servers[member]?.spans.after(silence.from).isEmpty == true
    else { return false }
    return !coverage.times(of: source).within(Window(from: silence.from + agent.pace.overdue, to: silence.to)).isEmpty
  }

  /// A request of another member that the host accepted, and that its agent did not answer.
  public func unansweredRequest(to member: String, in window: Window) -> Occurrence? {
    occurrences.of(.candidatePeerUnreachable, in: window).first {
      $0.shows(.hostAnswered) && $0[.member].flatMap(directory.canonical) == member
    }
  }

  /// From the kill of an agent to its next line, if it has had no heartbeat since; its usual rhythm need not be known.
  private func silence(afterKillOf member: String, before instant: Instant, _ agent: AgentHistory) -> Window? {
    guard let killed = occurrences.of(.runtimeExited, member: member).last(upTo: instant), killed.isAgentKilled,
      agent.heartbeats.within(Window(from: killed.at, to: instant)).isEmpty
    else { return nil }
    return Window(from: killed.at, to: agent.signs.after(index: killed.index).first?.at)
  }

  /// The time in which a member's whole host stood still: its server was as silent as its agent, and woke up with it.
  public func hostFreeze(of member: String, around instant: Instant) -> Window? {
    guard let agent = agents[member], let silence = agent.silence(reaching: instant), let end = silence.to,
      let source = directory.source(of: member), servers[member]?.hasServerLog == true,
      wokeBesideServer(member, after: silence),
      !occurrences.contains(.runtimeExited, member: member, in: silence)
    else { return nil }
    // An agent that was started connects to the DCS first.
    let next = agent.signs.first(after: instant)?.kind
    guard next != .dcsReconnected, next != .agentStarted else { return nil }
    // Until its next round was due, the agent may have been well.
    let due = silence.from + agent.pace.round
    guard clients.writesSucceeded.within(Window(from: due, to: max(due, instant))).isEmpty else { return nil }
    return coverage.times(of: source).first(after: due).map { $0 < end && end.seconds(since: $0) < Slack.step } == true
      ? silence : nil
  }

  /// A line that the server printed when the agent should have logged something, or was dead.
  private func lifeSign(
    of member: String,
    through silence: Window,
    since killed: Occurrence?,
    _ agent: AgentHistory
  ) -> Occurrence? {
    let start =
      killed.map { $0.at + Slack.stamp } ?? silence.from + (silence.to == nil ? agent.pace.overdue : Slack.step)
    let end = silence.to ?? lastAt + Slack.stamp
    return occurrences.list(ofMember: member).within(Window(from: start, to: end)).last {
      $0.role == .server && $0.hasOwnTime && $0.at > start && $0.at < end
    }
  }

  /// Whether the server was still running after the silence: then the agent first demotes or stops it.
  private func wokeBesideServer(_ member: String, after silence: Window) -> Bool {
    guard let end = silence.to else { return false }
    let living: [EventKind] = [.leaderDemoting, .leaderDemoted, .serverShutdownRequested, .agentSlow]
    let anew: [EventKind] = [
      .agentStarted, .serverStarting, .serverWasInterrupted, .serverCrashRecovery, .serverStartRequested,
      .rewindStarted, .timelineLocal, .agentServerDown,
    ]
    let first = occurrences.of(living + anew, member: member, in: Window(from: end, to: end + timing.ttl)).first
    return first.map { living.contains($0.kind) } ?? false
  }

  /// A refused connection or a new start shows a dead agent, a timeout a frozen one.
  private func isAgentDead(_ member: String, in silence: Window, _ agent: AgentHistory) -> Bool? {
    let answer = occurrences.of(.candidatePeerUnreachable, in: silence).first {
      $0.member != member && $0[.member].flatMap { directory.canonical($0) } == member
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

/// An agent that was down while its server kept running: its port refused the proxy's health check.
public struct AgentAbsence {
  public let member: String
  /// The refused check, and the agent's first line after it.
  public let evidence: [Occurrence]

  /// Nil if the agent logged as usual, or if its server stopped as well.
  public init?(at down: Occurrence, observations: Observations) {
    guard down.kind == .proxyServerDown, down.shows(.checkUnconnected),
      down.shows(.checkRefused), let backend = down[.backend], let server = down[.server],
      let member = observations.directory.canonical("\(backend)/\(server)") ?? observations.directory.canonical(server),
      observations.serverState(of: member, at: down.at).isWritable, let agent = observations.agents[member],
      let last = agent.signs.last(upTo: down.at)
    else { return nil }
    // It may be back before the last of the checks that mark it DOWN.
    let start = agent.starts.within(Window(from: down.at - ProxyTime.checks, to: down.at + ProxyTime.checks)).first
    let next = start ?? agent.signs.first(after: down.at)
    let end = next?.at ?? observations.lastAt
    guard start != nil || end.seconds(since: last.at) > agent.pace.round + Slack.step,
      observations.serverState(of: member, at: end).isWritable
    else { return nil }
    self.member = member
    evidence = [down, next].compactMap { $0 }
  }
}
