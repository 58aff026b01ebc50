import Algorithms
public import Model

/// The repetitions of one message that no rule has cited, whichever parser knows it.
public struct Remark: Sendable {
  public let first: Occurrence
  public private(set) var last: Occurrence
  public private(set) var count = 0
  /// Whether no later line shows that it is over.
  public fileprivate(set) var isOpen = false
  /// Whether that is so for a repetition outside all incidents.
  public fileprivate(set) var isOpenAside = false
  /// Whether the proxy or pooler that it stopped is still stopped.
  public let isLasting: Bool
  /// When the backend that it left without a server had one again.
  public fileprivate(set) var refilledAt: Instant?
  fileprivate var isCited = false
  private var lastPeer: String?

  /// The message, by which its meaning and advice are looked up.
  public var message: Event { first.event }
  public var emptiedBackend: String? { first.emptiedBackend }

  fileprivate init(_ line: Occurrence, isLasting: Bool) { (first, last, self.isLasting) = (line, line, isLasting) }

  fileprivate mutating func add(_ line: Occurrence) {
    // PgBouncer logs that it closes a client's connection, and then the error that it sent.
    let isEcho = line.kind == .poolerClientFailed && line[.peer] != nil && line[.peer] == lastPeer
    (last, lastPeer) = (line, isEcho ? nil : line[.peer])
    count += (isEcho ? 0 : 1) + (line.folded?.count ?? 0)
  }

  fileprivate struct Key: Hashable {
    var message: String
    var member: String?
    var details: [String?]
    var isPanic: Bool
    var isLasting: Bool
  }
}

extension Observations {

  /// Whether there are so few events that the reader may be asking about any of them.
  public var isExcerpt: Bool { occurrences.all.count <= 20 }

  /// In the order of their first lines.
  public func remarks(besides evidence: [Evidence], incidents: [Window]) -> [Remark] {
    let cited = Dictionary(grouping: evidence, by: \.source).mapValues { Set($0.map(\.line)) }
    let lasting = [lostEntrance, openPause]
    var windows = incidents.sorted { $0.from < $1.from }[...]
    var remarks: [Remark.Key: Remark] = [:]
    let kinds = EventKind.allCases.filter { $0.routine.isRelevant || $0.routine(reason: "").isRelevant }
    for line in occurrences.of(kinds) where line.kind.routine(reason: line[.reason]).isRelevant {
      guard !isOfNewData(line), !isOvercome(line), !proxies.isForeign(line), !line.isForeignKill, !isOfStartup(line),
        !isEndOfJob(line)
      else { continue }
      let details = [line.emptiedBackend ?? line[.reason], line[.state], line.value(of: .storeDiskFull)]
      let key = Remark.Key(
        message: line.event.message,
        member: line.member,
        details: details,
        isPanic: line.kind == .faultOther && line.event.level == .panic,
        isLasting: lasting.contains(line)
      )
      var remark = remarks[key] ?? Remark(line, isLasting: key.isLasting)
      remark.add(line)
      windows = windows.drop { $0.to.map { $0 < line.at } ?? false }
      if !remark.isOpenAside, !isOver(line) {
        remark.isOpen = true
        remark.isOpenAside = !windows.prefix { $0.from <= line.at }.contains { $0.contains(line.at) }
      }
      if cited[name(of: line.source)]?.contains(line.lineNumber) == true { remark.isCited = true }
      remarks[key] = remark
    }
    return remarks.values.filter { !$0.isCited && !isOutdated($0.first) && !isRefuted($0.last) }.sorted {
      $0.first.index < $1.first.index
    }
    .map(dated)
  }

  private func dated(_ remark: Remark) -> Remark {
    guard let backend = remark.emptiedBackend, remark.first.at.isDated else { return remark }
    let up = occurrences.of(.proxyServerUp).after(index: remark.first.index).first {
      $0[.backend] == backend && $0.source == remark.first.source
    }
    var remark = remark
    if let up, up.index > remark.last.index { remark.refilledAt = up.at }
    return remark
  }

  /// Whether the line tells of a recovery that the server has left for good.
  private func isOutdated(_ line: Occurrence) -> Bool {
    [.recoveryStarted, .recoveryProgress, .serverReadyReadOnly].contains(line.kind)
      && line.member.flatMap { servers[$0]?.finalState } == .primary
  }

  /// Whether the server or the stream that a line misses has worked since, and still does.
  private func isRefuted(_ line: Occurrence) -> Bool {
    switch line.kind {
    case .bootstrapFailed, .bootstrapWaiting, .cloneFailed, .serverStartFailed:
      guard let run = line.member.flatMap({ servers[$0]?.spans.last }) else { return false }
      return [.primary, .recovery].contains(run.state) && run.began?.index ?? -1 > line.index
    case .replicationSlotChanged where line.reason == .missing:
      let standby = line.isStreamRefused ? line.member : line[.slot].flatMap(directory.canonical)
      return standby.flatMap { replication[$0] }.map { $0.isStreamingAtEnd && $0.lastingStream(after: line.at) != nil }
        ?? false
    case .dcsPeerLost:
      return line[.peer] != nil
        && occurrences.of(.dcsPeerRestored).after(index: line.index).contains {
          $0[.peer] == line[.peer] && $0.source == line.source
        }
    default: return false
    }
  }

  /// Whether a proxy leaves out a member that answered its check, and has had the other backend's role all along.
  private func isOfOtherRole(_ line: Occurrence) -> Bool {
    guard line.kind == .proxyServerDown, line[.code] == "503", !line.emptiesBackend, let backend = line[.backend],
      let span = line[.server].flatMap(directory.canonical).flatMap({ servers[$0]?.spans.last }), span.from <= line.at
    else { return false }
    return span.state
      == (proxies.readBackends.contains(backend) || ProxyHistory.isForReads(backend) ? .primary : .recovery)
  }

  /// Whether a program missed another one that had not started yet.
  private func isOfStartup(_ line: Occurrence) -> Bool {
    guard let startup, startup.contains(line.at) else { return false }
    let waits: [EventKind] = [
      .dcsUnreachable, .cloneFailed, .cloneDataRemoved, .serverRefusedSession, .agentServerDown, .agentException,
      .candidateRefused,
    ]
    if waits.contains(line.kind), let first = line.member.flatMap({ agents[$0]?.heartbeats.first }) {
      return first.index > line.index && (line.kind != .cloneDataRemoved || occurrences.contains(.bootstrapSucceeded))
    }
    return [.proxy, .pooler, .client].contains(line.role) && !line.kind.rawValue.hasPrefix("fault.")
      && ![lostEntrance, openPause, proxies.stranded].contains(line)
      && !(line.emptiesBackend && proxies.withoutServer.contains { $0.window.to == nil && $0.window.from <= line.at })
  }

  /// Whether a client ended, or a container without lines of the cluster ended well, as a migration does.
  private func isEndOfJob(_ line: Occurrence) -> Bool {
    guard line.kind == .runtimeExited, line.member == nil,
      let source = sources.firstIndex(where: { $0.name == line[.name] }), entrance(endedBy: line) == nil
    else { return false }
    return sources[source].outsider != nil
      || line[.code] == "0" && firstRoles[source] != .dcs
  }

  /// Whether a backend for reads only waited for the first standby.
  private func awaitedStandby(_ line: Occurrence) -> Bool {
    guard line.kind == .proxyNoServer || line.kind == .proxyServerDown, let backend = line[.backend],
      proxies.readBackends.contains(backend), !showsStandby(before: line.at)
    else { return false }
    return proxies.transitions.first { $0.backend == backend && $0.isUp }?.by.index ?? -1 > line.index
  }

  private func showsStandby(before instant: Instant) -> Bool {
    occurrences.last([.agentHeartbeat], upTo: instant - Slack.stamp) { $0.statedRole == .replica } != nil
  }

  /// Whether the trouble is over: a start succeeded, a standby streams, a pause ended or a server is UP.
  private func isOver(_ line: Occurrence) -> Bool {
    if isOfOtherRole(line) || awaitedStandby(line) { return true }
    if line.kind == .proxySessionEnded { return proxies.isReopened(after: line) }
    if line.kind == .poolerPaused { return openPause == nil }
    if line.kind == .replicationAhead || line.kind == .replicationWALMissing {
      // The upstream does not name the standby.
      return replication.contains { member, history in
        (line.isSaidByUpstream || member == line.member) && history.lastingStream(after: line.at) != nil
      }
    }
    guard line.kind == .serverWasInterrupted || line.kind == .serverRefusedSession && line.reason == .startingUp
    else { return false }
    let soon = Window(from: line.at, to: line.at.advanced(bySeconds: ServerTime.start))
    return occurrences.first(.serverReady, .serverReadyReadOnly, member: line.member, in: soon) != nil
  }
}

extension Occurrence {
  fileprivate var emptiedBackend: String? { kind == .proxyNoServer ? self[.backend] : nil }
}

extension Routine {
  /// Whether a single event of this kind is worth a report.
  public var isRelevant: Bool { self == .never || self == .sporadic }
}
