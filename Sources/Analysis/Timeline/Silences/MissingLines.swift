package import Model

/// Whether the logs cover the time in which an event would have been logged.
extension Silences {
  /// Whether the member's own log would show a start, a promotion or a stop of its server in a time.
  package func covers(_ member: String, during window: Window) -> Bool {
    guard log.isHeard(member), !tracks.coverage.routine.isSearchResult else { return false }
    if let start = lateStart(of: member), start > window.from + tracks.timing.round { return false }
    if tracks.coverage.hasCut(in: window) { return false }
    guard let agent = tracks.agents[member], agent.logsRounds else { return wouldShowPromotions }
    // A standby that follows the same leader before and after a hole has not led in it.
    let hidesChange = tracks.coverage.routine.holes[member]?.filter(window.overlaps).contains { hole in
      let before = agent.lastRound(in: .upTo(hole.from))?[.leader]
      return before == nil || agent.firstRound(after: hole.from).map { $0[.leader] != before } ?? true
    }
    if hidesChange == true { return false }
    guard let silence = silence(of: member), agent.lastChange?.state == .running else { return true }
    // A standby whose loss is confirmed has nothing more to log, but a primary may keep running after its log ends.
    let isLostStandby = silence.meaning == .witnessed && tracks.leadership.leader(at: silence.last.at) != member
    return isLostStandby || silence.last.at + agent.pace.overdue >= (window.to ?? log.lastAt)
  }

  /// Where Patroni's heartbeats were filtered out, only another line about a role shows that those lines were kept.
  private var wouldShowPromotions: Bool {
    let roles: [EventKind] = [.agentHeartbeat, .leaderAcquired, .serverReady, .serverReadyReadOnly]
    return !tracks.agents.values.contains(where: \.isHeard) || isExcerpt
      || log.occurrences.contains(roles, member: nil, in: nil)
  }

  /// Whether the lines were selected, and not even the heartbeats show throughout which member led.
  package var mayLackAnyLine: Bool {
    let hasAllRounds =
      tracks.coverage.routine.withoutRounds.isEmpty && tracks.agents.values.contains(where: \.logsRounds)
    return tracks.coverage.routine.isSelection && !isExcerpt && !hasAllRounds
  }

  /// Whether `covers` holds for every member that has a log.
  package func coversAllHeard(during window: Window) -> Bool {
    log.directory.members.allSatisfy { !log.isHeard($0) || covers($0, during: window) }
  }

  /// Where the log of a member begins, long after the others; nil if it does not, or if the member may have been idle.
  package func lateStart(of member: String) -> Instant? {
    guard let source = tracks.agents[member]?.signs.first?.source ?? log.directory.source(of: member),
      tracks.agents[member]?.logsRounds == true || tracks.coverage.isApart(source)
    else { return nil }
    let margin = max(tracks.timing.pace(of: member).overdue, PatroniDefaults.lateRound)
    return tracks.coverage.lateStart(of: source, by: margin)
  }

  /// What the log of a member or a client lacks; a late beginning matters only after one of the `incidents`, or a proxy's change.
  package func missingPart(of source: SourceID, incidents: [Window]) -> MissingPart? {
    func hidesIncident(_ start: Instant?) -> Bool {
      start.map { start in incidents.contains { $0.from + Slack.stamp < start } } ?? false
    }
    guard let member = log.directory.member(ofSource: source) else {
      let firstWrite = tracks.clients.writesSucceeded.first ?? tracks.clients.writesFailed.first
      guard source == firstWrite?.source else { return nil }
      if tracks.clients.isThinned || tracks.coverage.routine.isSearchResult { return .routine }
      return hidesIncident(tracks.coverage.lateStart(of: source)) ? .beginning : nil
    }
    guard source == tracks.agents[member]?.signs.last?.source ?? log.directory.source(of: member) else { return nil }
    // No filter has removed the heartbeats of a Patroni that logs into a file.
    let filtered: MissingPart? = tracks.coverage.inFiles.agents.contains(member) ? nil : .routine
    if tracks.coverage.routine.isSearchResult { return filtered }
    let start = lateStart(of: member)
    let check = start.flatMap { tracks.proxies.transitions.last(upTo: $0 - tracks.timing.lateRound) }
    let hidesProxyChange = check.map { tracks.startup?.contains($0.at) != true } == true
    if hidesIncident(start) || hidesProxyChange { return .beginning }
    let endsInIncident =
      tracks.coverage.isApart(source)
      && tracks.coverage.earlyEnd(of: source).map { end in incidents.contains { $0.contains(end) } } == true
    if endsInIncident || earlyEnd(of: member) != nil { return .end }
    // A Patroni that is in trouble from the first line to the last has had no heartbeat to log.
    let hasPause =
      !tracks.coverage.silences(of: source).isEmpty || silence(of: member) != nil
      || tracks.agents[member]?.heartbeats.isEmpty == false
    return tracks.coverage.routine.withoutRounds.contains(member) && hasPause ? filtered : nil
  }

  /// Whether there are so few events that the reader may be asking about any of them.
  public var isExcerpt: Bool { log.occurrences.all.count <= 20 }
}
