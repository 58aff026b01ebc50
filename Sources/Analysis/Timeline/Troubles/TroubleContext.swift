import Algorithms
public import Model

/// What the other lines say about a line that looks like trouble.
package struct TroubleContext: Sendable, ReadsConditions {
  let conditions: Conditions

  /// Whether a line is no trouble of this cluster, given its context.
  func isExpected(_ line: Occurrence, isEntranceClosed: Bool) -> Bool {
    tracks.isOfNewData(line) || tracks.isOvercome(line) || tracks.routes.isIdle(line)
      || isOfStartup(line) && !(isEntranceClosed && line.role == .pooler)
      || isEndOfJob(line) || isOfEndedRecovery(line) || isPartOfProcedure(line)
  }

  /// Whether a shutdown or a rejoin accounts for a line that would tell of a crash by itself.
  private func isPartOfProcedure(_ line: Occurrence) -> Bool {
    switch line.kind {
    case .serverEndedSession where line.reason == .crash:
      // Before version 14, an immediate shutdown ends sessions "because of crash of another server process".
      let before = Window(from: line.at - Slack.report, to: line.at)
      return log.occurrences.last(.serverShutdownRequested, member: line.member, in: before)?.mode == .immediate
    case .agentServerDown:
      // Patroni logs `Postgresql is not running.` in every round of a rewind, a copy or a crash recovery.
      let round = Window(from: line.at, to: line.at + Slack.step)
      let recovery = log.occurrences.first(.serverCrashRecovery, member: line.member, in: round)
      return log.occurrences.contains(.rewindStarted, .cloneStarted, member: line.member, in: round)
        || recovery?.reason == .singleUser
    default:
      return false
    }
  }

  /// Which backend some lines left without a server, and until when, as further sentences.
  func vacancy(from first: Occurrence, to last: Occurrence) -> String {
    guard let backend = first.emptiedBackend else { return "" }
    let name = " The backend is \(backend.prefix(100))."
    guard let up = firstServerUp(after: first), up.index > last.index, first.at.isDated else { return name }
    return name + " It had no server from \(first.at.timeOfDay) to \(up.at.timeOfDay)."
  }

  /// Whether the backend for reads that a line left without a server has one again.
  func areReadsBack(after line: Occurrence) -> Bool {
    guard let backend = line.emptiedBackend, log.topology.servesReads(backend) else { return false }
    return firstServerUp(after: line) != nil
  }

  private func firstServerUp(after line: Occurrence) -> Occurrence? {
    // Each kind is searched by itself, as merging them for every line would slow a flapping proxy's log.
    let firsts: [Occurrence] = [EventKind.proxyServerUp, .proxyAddressChanged].compactMap { kind in
      log.occurrences.of(kind).after(index: line.index).first {
        $0.bringsServerBack && $0[.backend] == line.emptiedBackend && $0.source == line.source
      }
    }
    return firsts.min { $0.index < $1.index }
  }

  /// Whether the line tells of a recovery that the server has left for good.
  private func isOfEndedRecovery(_ line: Occurrence) -> Bool {
    [.recoveryStarted, .recoveryProgress, .serverReadyReadOnly].contains(line.kind)
      && line.member.flatMap { tracks.servers[$0]?.finalState } == .primary
  }

  /// Whether the server or the stream whose failure a line reports has worked since, or the line's task has ended.
  func isRefuted(_ line: Occurrence) -> Bool {
    switch line.kind {
    case .bootstrapFailed, .bootstrapWaiting, .cloneFailed, .serverStartFailed:
      guard let run = line.member.flatMap({ tracks.servers[$0]?.changes.last }) else { return false }
      return [.primary, .recovery].contains(run.state) && run.began?.index ?? -1 > line.index
    case .replicationSlotChanged where line.reason == .missing:
      let standby = line.isStreamRefused ? line.member : line[.slot].flatMap(log.directory.canonical)
      guard let replication = standby.flatMap({ tracks.replication[$0] }) else { return false }
      return replication.isStreamingAtEnd && replication.lastingStream(after: line.at) != nil
    case .agentTaskRunning:
      let ends: [EventKind] = [.rewindSucceeded, .rewindFailed, .cloneSucceeded, .agentHeartbeat]
      return log.occurrences.last(ends, member: line.member)?.index ?? -1 > line.index
    case .dcsPeerLost:
      return line[.peer] != nil
        && log.occurrences.of(.dcsPeerRestored).after(index: line.index).contains {
          $0[.peer] == line[.peer] && $0.source == line.source
        }
    default: return false
    }
  }

  /// Whether a proxy leaves out a member that answered its check, and has had the other backend's role all along.
  private func isOfOtherRole(_ line: Occurrence) -> Bool {
    guard line.kind == .proxyServerDown, line.event.deniesRole, !line.emptiesBackend, let backend = line[.backend],
      let span = line[.server].flatMap(log.directory.canonical).flatMap({ tracks.servers[$0]?.changes.last }),
      span.from <= line.at
    else { return false }
    return span.state == (log.topology.servesReads(backend) ? .primary : .recovery)
  }

  /// Whether a program only failed to reach another one that had not started yet.
  package func isOfStartup(_ line: Occurrence) -> Bool {
    guard let startup = tracks.startup, startup.contains(line.at) else { return false }
    let waits: [EventKind] = [
      .dcsUnreachable, .cloneFailed, .cloneDataRemoved, .serverRefusedSession, .agentServerDown, .agentException,
      .candidateRefused,
    ]
    if line.kind == .dcsUnreachable, let member = line.member, tracks.agents[member]?.heartbeats.isEmpty != false {
      return tracks.store.unreachable.allSatisfy { $0.member != member || $0.window.to != nil }
    }
    if line.kind == .bootstrapWaiting, log.occurrences.contains(.bootstrapStarted), startup.contains(log.lastAt) {
      return true
    }
    if waits.contains(line.kind), let first = line.member.flatMap({ tracks.agents[$0]?.heartbeats.first }) {
      return first.index > line.index
        && (line.kind != .cloneDataRemoved || log.occurrences.contains(.bootstrapSucceeded))
    }
    guard [.proxy, .pooler, .client].contains(line.role), !line.kind.rawValue.hasPrefix("fault."),
      ![conditions.lostEntrance, conditions.openPause].contains(line)
    else { return false }
    guard line.emptiesBackend else { return true }
    return !tracks.routes.withoutServer.contains { $0.window.to == nil && $0.window.from <= line.at }
  }

  /// Whether a client ended, or a container without lines of the cluster ended well, as a migration does.
  private func isEndOfJob(_ line: Occurrence) -> Bool {
    guard line.kind == .runtimeExited, line.member == nil,
      let source = log.sourcesByName[line[.name]]?.first, conditions.entrance(endedBy: line) == nil
    else { return false }
    return log.sources[source].outsider != nil || (line[.code] == "0" && log.firstRoles[source] != .dcs)
  }

  /// Whether a backend for reads only waited for the first standby.
  private func awaitedStandby(_ line: Occurrence) -> Bool {
    guard line.kind == .proxyNoServer || line.kind == .proxyServerDown, let backend = line[.backend],
      log.topology.servesReads(backend), !showsStandby(before: line.at)
    else { return false }
    return tracks.proxies.transitions.first { $0.backend == backend && $0.isUp }?.by.index ?? -1 > line.index
  }

  private func showsStandby(before instant: Instant) -> Bool {
    log.occurrences.last([.agentHeartbeat], upTo: instant - Slack.stamp) { $0.statedRole == .replica } != nil
  }

  /// Whether the trouble is over: a start succeeded, a standby streams, a pause ended or a server is UP.
  func isOver(_ line: Occurrence) -> Bool {
    if isOfOtherRole(line) || awaitedStandby(line) { return true }
    if line.kind == .proxySessionEnded { return tracks.proxies.isReopened(after: line) }
    if line.kind == .poolerPaused { return conditions.pause(begunBy: line).map(conditions.isOpen) != true }
    if line.kind == .recoveryPaused {
      return log.occurrences.contains(.serverReady, member: line.member, in: Window(from: line.at, to: nil))
    }
    let needsRepair = line.kind == .timelineDiverged || line.kind == .replicationWALMissing
    if needsRepair, !line.isSaidByUpstream, let member = line.member, conditions.isListedAsHealthy(member, after: line)
    {
      return true
    }
    if line.kind == .replicationAhead || line.kind == .replicationWALMissing {
      // The upstream does not name the standby.
      return tracks.replication.contains { member, history in
        (line.isSaidByUpstream || member == line.member) && history.lastingStream(after: line.at) != nil
      }
    }
    guard line.kind == .serverWasInterrupted || line.kind == .serverRefusedSession && line.reason == .startingUp
    else { return false }
    let soon = Window(from: line.at, to: line.at.advanced(bySeconds: ServerTime.start))
    return log.occurrences.first(.serverReady, .serverReadyReadOnly, member: line.member, in: soon) != nil
  }
}

extension Occurrence {
  var emptiedBackend: String? { kind == .proxyNoServer ? self[.backend] : nil }
}

extension Routine {
  /// Whether a single event of this kind is worth a report.
  public var isRelevant: Bool { self == .never || self == .sporadic }
}
