import Algorithms
import Model

/// Decides whether a trouble lasts when the log ends.
struct TroubleEnds: ReadsSilences {
  let silences: Silences
  /// The last line with a rule's `until`, by the rule and the name of the source.
  private var stated: [[String]: Occurrence] = [:]

  init(_ silences: Silences, among lines: [Occurrence]) {
    self.silences = silences
    for line in lines {
      for match in line.event.matches where match.part == .end {
        stated[[match.rule.id, silences.log.name(of: line.source)]] = line
      }
    }
  }

  /// `lines` is empty if they have been discarded; `isSettled` says that the last one lies in an incident that is over.
  func judge(_ episode: inout RuleEpisode, lines: [Occurrence], isSettled: Bool = false) {
    let (answer, latest) = (episode.answer, episode.latest)
    func follows(_ line: Occurrence?) -> Bool {
      guard let line else { return false }
      return line.at == latest ? line.arrival > lines.last?.arrival ?? -1 : line.at > latest
    }
    let part: TroubleRule.Part = answer.breaks ?? episode.component.role.part
    // The DCS works without one of its members, so a table ends only the trouble on the listed nodes.
    let row: Occurrence? =
      episode.component.role.isOnNode ? tracks.implications.row(showing: part, of: episode.key.member) : nil
    let work: Occurrence? = row ?? lastWork(of: part, in: episode)
    let isWorking = follows(work) || (answer.breaks == .route && lines.last.map(hasProxyRun(after:)) == true)
    (episode.hasNoWorkSince, episode.pace) = (work == nil, pace(of: lines))
    // Each round of a loop shows some work before it fails; an unknown traceback beside such work comes from a script.
    let isLoop = tracks.goesOn(lines) && (answer.isKnown || lines[0].event.isRecord)
    if answer.rank == .harmless || follows(stated[[answer.rule?.id ?? "", episode.last.source]]) {
      episode.isOpen = false
    } else if answer.breaks != nil, answer.breaks != .server, follows(row) {
      // A server that turns some clients away is listed as running, too.
      episode.isOpen = false
    } else if lines.last?.kind == .replicationConnectFailed, !tracks.coverage.isComplete(since: latest) {
      // A standby that still failed to connect would have logged it again.
      episode.isOpen = false
    } else if answer.isLasting, answer.breaks == nil {
      episode.isOpen = true
    } else if answer.isLasting, !episode.isOfUpstream {
      episode.isOpen =
        (!isWorking || isLoop && answer.breaks == .replication) && !isRefutedByTracks(episode, isSettled: isSettled)
    } else if silences.isExcerpt, lines.last != nil {
      episode.isOpen = !isSettled && (isLoop || !isWorking || answer.rank == .cause)
    } else {
      episode.isOpen = !isSettled && (isLoop || !isWorking && log.lastAt <= latest + Horizon.lately)
    }
    episode.isLastWord = episode.isOpen && !isWorking
    // A cause that breaks nothing may be logged only once, and stay. So may a wait, beside the leader's heartbeats.
    let isOfSynchrony: Bool = [.replicationSyncMissing, .replicationSyncChanged].contains(lines.last?.kind)
    let isWaiting: Bool = isOfSynchrony && episode.key.member.map(tracks.commitsWait) == true
    if isWorking, !episode.isOpen, !isWaiting, answer.rank == .symptom { episode.isMended = true }
  }

  /// Whether a proxy has started after a line, or has checked a server after an alert with which it gave up its start.
  private func hasProxyRun(after line: Occurrence) -> Bool {
    if let start = log.undated.lastStart(of: line.source), start.arrival > line.arrival { return true }
    let isAlert = line.event.level.map { $0 > .warning } ?? false
    guard line.role == .proxy, isAlert, [.remark, .faultOther, .faultNameUnresolved].contains(line.kind) else {
      return false
    }
    let checks = log.undated.lines + log.occurrences.of(.proxyServerUp, .proxyServerDown)
    return checks.contains {
      $0.source == line.source && $0.arrival > line.arrival && [.proxyServerUp, .proxyServerDown].contains($0.kind)
    }
  }

  private func pace(of lines: [Occurrence]) -> Double? {
    guard let last = lines.last else { return nil }
    let seconds = lines.within(Window(from: last.at - Horizon.lately, to: nil)).map { $0.at.milliseconds / 1000 }
    let pauses = seconds.adjacentPairs().map { Double($1 - $0) }.filter { $0 > 0 }.suffix(8)
    guard pauses.count > 1, pauses.reduce(0, +) >= Horizon.delay, let usual = Array(pauses).median,
      log.lastAt <= last.at + 2 * usual + Slack.report
    else { return nil }
    return usual / Double(1 + (last.folded?.count ?? 0))
  }

  /// Whether the tracks have weighed its lines, and found the part working.
  private func isRefutedByTracks(_ episode: RuleEpisode, isSettled: Bool) -> Bool {
    guard episode.hasEvent, episode.answer.rule?.isUsers != true else { return false }
    guard !isSettled, let member = episode.key.member, episode.answer.general?.events == [.serverStartFailed] else {
      return isSettled
    }
    // A second start fails beside a server that runs.
    return [.primary, .recovery].contains(tracks.servers[member]?.finalState)
      && log.occurrences.list(ofMember: member).after(episode.began).contains {
        $0.role == .server && $0.hasOwnTime && $0.kind != .serverStartFailed
      }
  }

  /// The last line that shows a part working, on the episode's node.
  private func lastWork(of part: TroubleRule.Part, in episode: RuleEpisode) -> Occurrence? {
    let (occurrences, member) = (log.occurrences, episode.key.member)
    let role = episode.component.role
    let isOwnLog = member == nil && !role.isOnNode && role != .client
    func lastOwn(_ kinds: [EventKind], if condition: @escaping (Occurrence) -> Bool = { _ in true }) -> Occurrence? {
      let lasts = kinds.compactMap { kind in
        let sign = Sign(kind) {
          (!isOwnLog || $0.role == .client || log.name(of: $0.source) == episode.last.source) && condition($0)
        }
        return occurrences.last(sign, member: member, in: Window(from: episode.began, to: nil))
      }
      return lasts.max { $0.index < $1.index }
    }
    switch part {
    case .agent: return lastOwn([.agentHeartbeat, .leaderAcquired])
    case .server:
      let kinds: [EventKind] = [
        .serverReady, .serverReadyReadOnly, .agentHeartbeat, .replicationStreaming, .clientWriteSucceeded,
        .serverProbed,
      ]
      return lastOwn(kinds) {
        // A server that answers pg_isready has ceased to turn clients away, but may have any other trouble.
        $0.kind != .serverProbed || ($0.state == .accepting && role == .server && episode.answer.rank == .symptom)
      }
    case .replication:
      // A standby's heartbeat says nothing about its stream, but without the server's log nothing else would end it.
      let isServerHeard = member.flatMap { tracks.servers[$0]?.hasServerLog } ?? false
      let kinds: [EventKind] = [
        .replicationStreaming, .serverReady, .leaderAcquired, .cloneSucceeded, .rewindSucceeded, .agentHeartbeat,
      ]
      return lastOwn(kinds) {
        $0.kind != .agentHeartbeat || $0.statedRole == .leader || (!isServerHeard && role == .agent)
      }
    case .lock:
      let sign = Sign(.leaderAcquired, .agentHeartbeat, .timelineSelected) { $0[.role] != "none" }
      return occurrences.last(sign, member: nil, in: nil)
    case .dcs where episode.component.role == .dcs: return lastOwn([.dcsReady, .dcsLeaderElected])
    case .dcs: return lastOwn([.agentHeartbeat, .leaderAcquired, .leaderRenewed])
    case .route:
      let kinds: [EventKind] = [
        .proxyServerUp, .proxyAddressChanged, .proxyConnected, .proxySessionEnded, .proxyStarting,
        .clientWriteSucceeded,
      ]
      return lastOwn(kinds) { line in
        switch line.kind {
        case .proxyAddressChanged: line.bringsServerBack
        case .proxySessionEnded: line.reason == nil
        default: true
        }
      }
    case .pooler: return lastOwn([.poolerStarting, .poolerServerConnected, .poolerResumed, .clientWriteSucceeded])
    case .data: return lastOwn([.cloneSucceeded, .cloneDataRemoved, .bootstrapSucceeded, .dcsReady])
    }
  }
}

extension ComponentRole {
  /// The part whose work ends a symptom that names none.
  fileprivate var part: TroubleRule.Part {
    switch self {
    case .agent, .operation: .agent
    case .server, .runtime, .client: .server
    case .proxy: .route
    case .pooler: .pooler
    case .dcs: .dcs
    }
  }
}
