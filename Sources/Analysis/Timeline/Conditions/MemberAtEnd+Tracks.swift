import Algorithms
import Model

/// The last span of each of a member's tracks, from which both the timeline's lanes and the end state are built.
extension MemberAtEnd {
  var history: ServerHistory? { tracks.servers[member] }
  var term: LeaderTerm? { tracks.leadership.terms.last }
  var isLeader: Bool { term?.member == member }
  var lastLine: Occurrence? { occurrences.last(of: member, where: \.isWrittenByMember) }

  /// The member's row in `patronictl list`, unless its server has changed state or exited since.
  var row: Occurrence? {
    let later = [history?.changes.last?.began, occurrences.last(.runtimeExited, member: member)]
    return occurrences.last(.clusterMemberListed, member: member).flatMap { row in
      later.allSatisfy { row.index > $0?.index ?? -1 } ? row : nil
    }
  }

  /// The server's state by its row; a replica's `running` decides nothing, because a diverged one is listed so, too.
  var listed: StateSpan<MemberEnd.Server>? {
    guard let row else { return nil }
    // patronictl lists the members right after a switchover, while Patroni restarts the old leader.
    let answer = occurrences.last(.operatorAnswered).flatMap {
      $0.announcesLeader && $0.action == .switchover ? $0 : nil
    }
    if row.state == .stopped, let answer, occurrences.of(.clusterListed).after(index: answer.index).count == 1,
      tracks.leadership.terms.dropLast().last?.member == member
    {
      return StateSpan(.starting, .presumed(.lastLine), since: row)
    }
    return switch row.state {
    case .streaming: StateSpan(.standby, .shown, since: row)
    case .running where row == tracks.implications.leadersRow: StateSpan(.primary, .shown, since: row)
    case .startFailed, .restartFailed, .stopped, .crashed, .stopFailed: StateSpan(.down, .shown, since: row)
    default: nil
    }
  }

  // MARK: - Start

  var start: StateSpan<MemberEnd.Start>? {
    if let listed {
      return [.startFailed, .restartFailed].contains(row?.state) ? listed.meaning(.failing, .shown) : nil
    }
    guard let span = history?.changes.last, ![.primary, .running, .unresponsive, nil].contains(lastServer?.state) else {
      return nil
    }
    if lastServer?.state == .standby {
      return !isLeader && divergence == nil && conditions.keepsFailingInRedo(member)
        ? span.meaning(.failing, .presumed(.lastLine)) : nil
    }
    let lately = Window(from: span.from - tracks.timing.lateRound, to: nil)
    let failure =
      occurrences.first(.serverStartFailed, member: member, in: lately)
      ?? (lastServer?.state == .starting && divergence == nil ? lackOfWAL(in: span) : nil)
    return failure.map { StateSpan(.failing, .shown, since: $0) }
  }

  /// A server cannot become consistent if neither its upstream nor an archive has the WAL for that.
  private func lackOfWAL(in start: ServerChange) -> Occurrence? {
    guard let last = occurrences.last(.replicationWALMissing, .recoveryRestored, member: member, in: start.untilNext),
      last.kind == .replicationWALMissing, tracks.replication[member]?.lastingStream(after: last.at) == nil
    else { return nil }
    return last
  }

  // MARK: - Replication

  var replication: StateSpan<MemberEnd.Replication>? {
    if let listed { return listed.state == .standby ? listed.meaning(.streaming, .shown) : nil }
    let server = lastServer?.state
    guard history?.finalState != .primary, server != .primary, let own = tracks.replication[member] else { return nil }
    if let divergence { return StateSpan(.diverged, .presumed(.lastLine), since: divergence) }
    guard [.standby, .running, nil].contains(server) else { return nil }
    guard !own.changes.isEmpty else { return streamFromBeforeLog }
    guard let last = own.currentChange else { return nil }
    if own.isStreamingAtEnd { return last.meaning(.streaming, .presumed(.lastLine)) }
    // Without a stream, a standby may still restore WAL from the archive.
    if let file = occurrences.last(.recoveryRestored, member: member), file.index >= last.latest?.index ?? 0 {
      return StateSpan(.restoring, .presumed(.lastLine), since: file)
    }
    return last.state == .broken ? last.meaning(.broken, .presumed(.lastLine)) : nil
  }

  /// A stream that began before the log, presumed from heartbeats if the leader has not changed.
  ///
  /// After a change, Patroni logs `following a leader` whether or not PostgreSQL can follow.
  private var streamFromBeforeLog: StateSpan<MemberEnd.Replication>? {
    guard let beats = tracks.agents[member]?.heartbeats, let first = beats.first, let last = beats.last,
      last.index > occurrences.last(.candidateRefused, member: member)?.index ?? -1,
      term.map({ $0.ended == nil && $0.from <= first.at }) ?? true, history?.changes.map(\.state) == [.recovery],
      !conditions.followsWithoutProof(member), row?.state != .running
    else { return nil }
    return StateSpan(.streaming, .presumed(.heartbeats), since: first)
  }

  /// The line in which the server reports that it cannot follow, if no rewind, copy or lasting stream came after that.
  var divergence: Occurrence? {
    let reported = occurrences.of(.timelineDiverged, .rewindFailed, .rewindImpossible, member: member).last { line in
      switch line.kind {
      case .timelineDiverged: line.reason != .agent && !tracks.isOvercome(line)
      case .rewindImpossible: line.isRewindRuledOut
      default: true
      }
    }
    guard let reported = reported ?? rivalPromotion, tracks.coverage.isComplete(since: reported.at),
      !conditions.isListedAsHealthy(member, after: reported)
    else { return nil }
    let healed = occurrences.last(.rewindSucceeded, .cloneSucceeded, member: member)
    let stream = tracks.replication[member]?.lastingStream(after: reported.at)
    return (healed?.index ?? -1) < reported.index && stream == nil ? reported : nil
  }

  /// Its promotion to a timeline whose number the leader chose again later, if it has tried to stream since.
  ///
  /// Neither PostgreSQL nor Patroni reports this divergence, because both compare only the numbers.
  private var rivalPromotion: Occurrence? {
    guard let leader = term?.member, leader != member,
      let own = occurrences.last(.timelineSelected, member: member),
      let leaders = occurrences.last(.timelineSelected, member: leader),
      own[.timeline] == leaders[.timeline], own.at + Slack.step < leaders.at,
      tracks.hasStartedStream(on: member, in: Window(from: leaders.at, to: nil))
    else { return nil }
    return own
  }

  // MARK: - Agent

  var agent: StateSpan<MemberEnd.Agent>? {
    guard listed == nil, let own = tracks.agents[member] else { return nil }
    if case .gap(let gap) = own.track.end, gap.before != nil, !gap.isCovered { return silentAgent }
    let exit = occurrences.of(.runtimeExited, .agentStopping, member: member).last { !$0.isAgentKilled }
    if let exit, own.signs.last(where: { $0.kind != .agentStopping })?.index ?? -1 < exit.index,
      exit.kind == .agentStopping || exit.isOfAgentUnit || !isHeard(after: exit), !isStartedUnheard(after: exit)
    {
      return StateSpan(.stopped, .presumed(.lastLine), since: exit)
    }
    // Patroni does not log its own end, and after that of the whole stack no later line shows its silence.
    if let stop = tracks.lastingStackStop(of: member), let line = stop.evidence.last {
      let down = history?.changes.last.flatMap {
        $0.state == .down ? $0.meaning(MemberEnd.Agent.stopped, .presumed(.others)) : nil
      }
      return down ?? StateSpan(.stopped, .presumed(.others), since: line)
    }
    if let kill = conditions.lastingKill(of: member) { return StateSpan(.detached, .presumed(.lastLine), since: kill) }
    guard let last = own.signs.last else { return nil }
    if hasGivenUp, history?.finalState == .unknown { return StateSpan(.stopped, .presumed(.lastLine), since: last) }
    if let round = conditions.failingRounds(of: member) { return StateSpan(.failing, .shown, since: round) }
    return silentAgent
  }

  private var silentAgent: StateSpan<MemberEnd.Agent>? {
    guard let silence = silences.silence(of: member), silence.meaning != .cut else { return nil }
    return StateSpan(.silent, .presumed(.silence), since: silence.last)
  }

  /// Whether it has logged since its container ended, and so runs again although the lines of its start are missing.
  func isHeard(after exit: Occurrence) -> Bool {
    if let lastLine, lastLine.hasTime, lastLine.event.cannotFollow, lastLine.at > exit.at + RuntimeTime.stopGrace {
      return true
    }
    // An agent that logs every round reports the state of its server itself.
    if let agent = tracks.agents[member], agent.logsRounds, agent.signs.last?.index ?? -1 > exit.index { return false }
    if exit.kind == .runtimeExited, tracks.agents[member]?.isHeard != true,
      let start = occurrences.last(.serverStarting, member: member),
      start.hasOwnTime, start.at > exit.latest
    {
      return true
    }
    // A host goes on logging after the end of one unit, but a stopped container logs nothing.
    guard exit.kind == .runtimeExited, exit.event.unit == nil, exit.reason != .unit,
      let source = log.directory.source(of: member),
      exit[.name]?.isContainer(ofSource: log.name(of: source)) == true,
      let last = tracks.coverage.times(of: source).last
    else { return false }
    return last > exit.latest + tracks.timing.ttl
  }

  /// Whether the service manager has started an agent again whose own lines go to another log.
  func isStartedUnheard(after exit: Occurrence) -> Bool {
    guard tracks.agents[member]?.isHeard != true else { return false }
    let last = occurrences.of(.runtimeStateChanged, .runtimeExited, member: member).last(where: \.isOfAgentUnit)
    guard let last else { return false }
    return last.state == .started && last.index > exit.index
  }

  /// Whether the agent's last line is the reason for its exit.
  private var hasGivenUp: Bool {
    let last = tracks.agents[member]?.signs.last
    return last?.kind == .faultSystemIDMismatch || last?.kind == .agentStartFailed
  }

  /// The agent's loss of the DCS, if it has outlasted `retry_timeout`; a single failed request proves nothing.
  var contact: StateSpan<MemberEnd.Contact>? {
    guard let cut = tracks.store.unreachable.last(where: { $0.member == member }), cut.window.to == nil,
      log.lastAt.seconds(since: cut.window.from) > tracks.timing.retryTimeout,
      conditions.isAgentAlive(member), conditions.storeAtEnd.cutOff.contains(member)
    else { return nil }
    return StateSpan(.unreachable, .shown, since: cut.by)
  }
}

extension Conditions {
  /// Whether a standby's last two runs ended in a failure of replay, and the present one has not outlasted them yet.
  public func keepsFailingInRedo(_ name: String) -> Bool {
    guard let spans = tracks.servers[name]?.changes, let run = spans.last, run.state == .recovery else { return false }
    let recent = spans.within(Window(from: run.from - Horizon.recent, to: nil))
    let failed = recent.adjacentPairs().filter { $0.0.state == .recovery }.suffix(2)
    guard failed.count == 2, failed.allSatisfy({ $0.1.began?.kind == .serverStartFailed }) else { return false }
    return log.lastAt.seconds(since: run.from) < (failed.last?.0.untilNext.seconds ?? 0) + Slack.report
  }
}
