public import Model

/// A server that a proxy marked UP or DOWN.
public struct ProxyTransition: Hashable, Sendable {
  public var backend: String
  public var server: String
  public var member: String?
  public var isUp: Bool
  /// False in a backend that serves only reads.
  public var isForWrites: Bool
  public var by: Occurrence
  public var at: Instant { by.at }
}

extension ProxyTransition: Timed {}

/// The events of all proxies.
public struct ProxyHistory: Sendable {
  /// Each change once, although HAProxy may print it to standard error and to syslog.
  public let transitions: [ProxyTransition]
  /// The times in which one backend of one proxy had no server, in time order.
  package let vacancies: [RouteClosure]
  let undated: UndatedRoutes
  /// A change of the primary that only a proxy without times shows.
  let undatedChange: (down: Event, up: Event)?
  /// Whether the log has lines of a proxy.
  public let isHeard: Bool
  /// The single health checks, which HAProxy prints with `option log-health-checks`.
  public let checks: [(hasPassed: Bool, by: Occurrence)]
  /// Starts of a proxy process.
  public let starts: [Occurrence]
  /// The last line in which each backend marks a server UP.
  private let lastUps: [String: Occurrence]
  let topology: Topology

  init(_ log: IdentifiedLog) {
    let occurrences: Occurrences = log.occurrences
    (undated, undatedChange, topology) = (log.undatedRoutes, log.routeChanges.last, log.topology)
    transitions = Self.transitions(log)
    lastUps = Dictionary(transitions.filter(\.isUp).map { ($0.backend, $0.by) }) { _, later in later }
    isHeard = occurrences.contains(.proxyStarting, .proxyServerUp, .proxyServerDown, .proxyConnected)
    checks = occurrences.of(.proxyCheckFailed, .proxyCheckSucceeded).map { ($0.kind == .proxyCheckSucceeded, $0) }
    starts = occurrences.of(.proxyStarting)
    let losses: [Occurrence] = occurrences.of(.proxyNoServer, .proxyServerDown).filter(\.emptiesBackend)
    vacancies = Self.vacancies(
      losses,
      transitions,
      starts: starts,
      sessions: occurrences.of(.proxySessionEnded),
      takeovers: occurrences.of(.leaderAcquired),
      topology
    )
  }

  /// Merges a change that is printed twice within two seconds, and keeps the line with a time of its own.
  ///
  /// An UP without a check is dropped if the first check marks the server DOWN again.
  private static func transitions(_ log: IdentifiedLog) -> [ProxyTransition] {
    let occurrences: Occurrences = log.occurrences
    var transitions: [ProxyTransition] = []
    var latest: [[String]: Int] = [:]
    var refuted: Set<Int> = []
    for line in occurrences.of(.proxyServerUp, .proxyServerDown, .proxyAddressChanged) {
      if line.kind == .proxyAddressChanged, line.reason != .dns { continue }
      guard let backend = line[.backend], let server = line[.server] else { continue }
      let transition = ProxyTransition(
        backend: backend,
        server: server,
        member: log.directory.member(checkedIn: line.event),
        isUp: line.kind != .proxyServerDown,
        isForWrites: !log.topology.servesReads(backend),
        by: line
      )
      let key: [String] = [log.topology.entrance(of: line)?.name ?? "", backend, server]
      if let previous = latest[key], transitions[previous].isUp == transition.isUp,
        line.at.seconds(since: transitions[previous].at) <= Slack.step
      {
        if !transitions[previous].by.hasOwnTime, line.hasOwnTime { transitions[previous] = transition }
      } else {
        if let up = latest[key], transitions[up].by.isUpWithoutCheck, !transition.isUp,
          line.reason == .check, line.at < transitions[up].at + ProxyTime.checks
        {
          refuted.insert(transitions[up].by.index)
        }
        latest[key] = transitions.count
        transitions.append(transition)
      }
    }
    return transitions.filter { !refuted.contains($0.by.index) }.sorted { $0.by.index < $1.by.index }
  }

  /// Whether a server of a session's backend was marked UP, or a start of the proxy has filled it, after the session began.
  public func isReopened(after session: Occurrence) -> Bool {
    // Times in whole seconds do not show which came first, but a line that follows does.
    func isLater(_ line: Occurrence) -> Bool { line.index > session.index || line.at > session.sessionStart }
    let start: Occurrence? = starts.last.flatMap { start in
      let isStillEmpty: Bool = vacancies.contains { $0.backend == session[.backend] && $0.window.to == nil }
      return isStillEmpty ? nil : start
    }
    return [session[.backend].flatMap { lastUps[$0] }, start].contains { $0.map(isLater) ?? false }
  }

  /// The first time in the window that a write backend marks a member UP.
  public func firstUp(of member: String, in window: Window) -> ProxyTransition? {
    transitions.within(window).first { $0.isUp && isForWrites($0, to: member) }
  }

  /// When clients began to reach a server that was marked UP.
  ///
  /// A `backup` server gets no sessions until the last active one is DOWN: "1 active and 1 backup servers online".
  package func opening(by up: ProxyTransition) -> Occurrence {
    guard up.by.integer(.active) ?? 0 > 0, up.by.integer(.backup) ?? 0 > 0 else { return up.by }
    let next = transitions.within(Window(from: up.at, to: up.at + ProxyTime.checks)).first {
      $0.by.index > up.by.index && $0.backend == up.backend
    }
    guard let next, !next.isUp, next.server != up.server, next.by.integer(.active) == 0 else { return up.by }
    return next.by
  }

  /// The first time in the window that a backend for reads marks a member UP because its agent answered.
  public func firstUp(asReplica member: String, in window: Window) -> ProxyTransition? {
    transitions.within(window).first {
      $0.isUp && $0.member == member && !$0.isForWrites && $0.by.shows(.checkAsked)
    }
  }

  /// The first time in the window that a write backend marks a member DOWN.
  public func firstDown(of member: String, in window: Window) -> ProxyTransition? {
    transitions.within(window).first { !$0.isUp && isForWrites($0, to: member) }
  }

  /// Whether another member passed the check of a backend for writes in a time, so that it was a primary.
  package func hasRouted(besides leader: String, in window: Window) -> Bool {
    let writers = transitions.within(window).filter { $0.by.event.confirmsRole && $0.isForWrites }
    return writers.contains { check in
      guard let member = check.member, member != leader else { return false }
      return topology.uses[check.backend] == .writes || check.by.integer(.active) == 1
    }
  }

  func isForWrites(_ transition: ProxyTransition, to member: String) -> Bool {
    transition.member == member && transition.isForWrites
  }

  /// The member's last UP or DOWN in a backend for writes.
  package func lastChange(forWritesTo member: String) -> ProxyTransition? {
    transitions.last { isForWrites($0, to: member) }
  }

  /// Each ends when a server is UP or has served a session, or with a start that is shown to have left it a server.
  private static func vacancies(
    _ losses: [Occurrence],
    _ transitions: [ProxyTransition],
    starts: [Occurrence],
    sessions: [Occurrence],
    takeovers: [Occurrence],
    _ topology: Topology
  )
    -> [RouteClosure]
  {
    guard !losses.isEmpty else { return [] }
    var found: [RouteClosure] = []
    var latest: [[String?]: Int] = [:]
    let changes = Dictionary(grouping: transitions) { [topology.entrance(of: $0.by)?.name, $0.backend] }
    let ups: [[String?]: [ProxyTransition]] = changes.mapValues { $0.filter(\.isUp) }
    let served = Dictionary(grouping: starts.isEmpty ? [] : sessions.filter(\.isServed)) {
      [topology.entrance(of: $0)?.name, $0[.backend]]
    }
    let startsByProxy: [Entrance.ID?: [Occurrence]] = Dictionary(grouping: starts, by: topology.entrance)
    for line in losses {
      guard let backend = line[.backend], let proxy = topology.entrance(of: line) else { continue }
      let (key, starts): ([String?], [Occurrence]) = ([proxy.name, backend], startsByProxy[proxy] ?? [])
      func closure(in window: Window) -> RouteClosure {
        RouteClosure(entrance: proxy, kind: .emptyBackend(backend), window: window, evidence: [line])
      }
      if let last = latest[key], found[last].window.widened(bySeconds: Slack.step).contains(line.at),
        found[last].window.to ?? line.at >= line.at
          || starts.after(index: found[last].by.index).before(index: line.index).isEmpty
      {
        if !found[last].by.hasOwnTime, line.hasOwnTime {
          found[last] = closure(in: Window(from: line.at, to: found[last].window.to))
        }
        continue
      }
      let up: ProxyTransition? = ups[key]?.within(Window(from: line.at, to: nil)).first
      let restarts: [Occurrence] = starts.after(index: line.index).prefix(mostStarts).filter {
        $0.source == line.source
      }
      let start: Occurrence? = restarts.first { leavesServer($0, by: changes[key] ?? []) }
      let session: Occurrence? = restarts.first.flatMap { first in
        served[key]?.after(index: first.index).first { $0.sessionStart >= first.at }
      }
      let proof: Instant? = [up?.at, start?.at, session?.sessionStart].compactMap(\.self).min()
      let unchecked: Occurrence? = restarts.first { precedesCheck($0, of: takeovers, lost: losses, like: line) }
      var vacancy: RouteClosure = closure(in: Window(from: line.at, to: proof ?? unchecked?.at))
      vacancy.uncheckedStart = proof == nil ? unchecked : nil
      latest[key] = found.count
      found.append(vacancy)
    }
    return found
  }

  /// Whether a proxy started before it could check a new leader, and has not lost the backend since.
  ///
  /// It may then have taken that leader for UP without a line, as after a tool has rewritten its list of servers.
  private static func precedesCheck(
    _ start: Occurrence,
    of takeovers: [Occurrence],
    lost losses: [Occurrence],
    like loss: Occurrence
  ) -> Bool {
    guard let takeover = takeovers.last(upTo: start.at), takeover.at > loss.at,
      start.at < takeover.at + ProxyTime.checks
    else { return false }
    return !losses.after(index: takeover.index).contains { $0.source == loss.source && $0[.backend] == loss[.backend] }
  }

  /// Limits the work for each loss.
  private static let mostStarts: Int = 16

  /// Whether the first checks after a start have marked the other servers DOWN, and one remains.
  ///
  /// A new worker takes all servers for UP, unless a state file or `init-state` says otherwise. Then it logs no check.
  private static func leavesServer(_ start: Occurrence, by changes: [ProxyTransition]) -> Bool {
    let firstRound = changes.within(Window(from: start.at, to: start.at + Horizon.series)).filter {
      $0.by.index > start.index
    }
    guard let first = firstRound.first, !first.isUp else { return false }
    return !firstRound.prefix { !$0.isUp && $0.at < start.at + ProxyTime.checks }.contains(where: \.by.emptiesBackend)
      && !first.by.emptiesBackend
  }
}

extension Occurrence {
  var emptiesBackend: Bool { event.emptiesBackend }

  /// Whether data had begun to flow in a session, as the second letter of its termination state shows.
  var isServed: Bool { ["-", "D", "L"].contains(self[.termination]?.last) }

  /// `Server pg/pg1 is UP`, or `Server pg/pg1 ('pg1') is UP/READY (resolves again)`.
  var bringsServerBack: Bool { kind == .proxyServerUp || kind == .proxyAddressChanged && reason == .dns }

  /// Whether a proxy takes a server back before it has checked it, as after maintenance or when its name resolves again.
  var isUpWithoutCheck: Bool { kind != .proxyServerDown && (reason == .maintenance || reason == .dns) }
}
