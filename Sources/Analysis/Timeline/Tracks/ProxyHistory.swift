public import Model

/// A server that a proxy marked UP or DOWN.
public struct ProxyTransition: Hashable, Sendable {
  public var backend: String
  public var server: String
  public var member: String?
  public var isUp: Bool
  public var by: Occurrence
  public var at: Instant { by.at }
}

extension ProxyTransition: Timed {}

/// The events of all proxies.
public struct ProxyHistory: Sendable {
  /// Each change once, although HAProxy may print it to standard error and to syslog.
  public let transitions: [ProxyTransition]
  /// Spans in which a write backend had no server, with the first line that shows it.
  public let withoutServer: [(window: Window, backend: String, by: Occurrence)]
  /// The line in which one proxy lost its last server for good, although another proxy has one.
  package let stranded: Occurrence?
  let undated: UndatedRoutes
  /// A change of the primary that only a proxy without times shows.
  let undatedChange: (down: Event, up: Event)?
  /// Whether the log has lines of a proxy.
  public let isHeard: Bool
  /// The single health checks, which HAProxy prints with `option log-health-checks`.
  public let checks: [(hasPassed: Bool, by: Occurrence)]
  /// Starts of a proxy process.
  public let starts: [Occurrence]
  public let stops: [Occurrence]
  /// Backends that serve only reads.
  public let readBackends: Set<String>
  /// Backends whose servers are no members, although those of other backends are: the proxy serves other programs, too.
  private let foreignBackends: Set<String>
  /// `foreignBackends`, and backends whose names say that they lead to another program.
  private let otherBackends: Set<String>
  /// The last line in which each backend marks a server UP.
  private let lastUps: [String: Occurrence]

  init(
    _ occurrences: Occurrences,
    directory: MemberDirectory,
    timing: Timing,
    undated: UndatedRoutes,
    undatedChange: (down: Event, up: Event)?
  ) {
    (self.undated, self.undatedChange) = (undated, undatedChange)
    let all = Self.transitions(occurrences, directory)
    let own = Set(all.filter { $0.member != nil }.map(\.backend))
    foreignBackends = own.isEmpty ? [] : Set(all.map(\.backend)).subtracting(own)
    let losses = occurrences.of(.proxyNoServer, .proxyServerDown)
    // A healthy cluster's own backend may be in no line, so other programs' backends are also recognized by name.
    var servers = Dictionary(grouping: all, by: \.backend).mapValues { Set($0.map(\.server)) }
    for backend in losses.compactMap({ $0[.backend] }) where servers[backend] == nil { servers[backend] = [""] }
    let named = servers.filter { backend, names in names.contains { Self.isOfOtherProgram(backend, server: $0) } }
    let others = foreignBackends.union(named.keys).subtracting(own)
    otherBackends = others
    transitions = all.filter { !others.contains($0.backend) }
    lastUps = Dictionary(transitions.filter(\.isUp).map { ($0.backend, $0.by) }) { _, later in later }
    let configured = directory.configuration.backends
    let observed = BackendRoles(occurrences: occurrences, transitions: transitions, timing: timing).forReads
    let configuredForReads = configured.filter { !$0.value }.keys
    readBackends = observed.union(undated.readBackends).subtracting(configured.keys).union(configuredForReads)
    let candidates = Set(losses.compactMap { $0[.backend] }).subtracting(others.union(readBackends))
    let writeBackends = candidates.filter { !Self.isForReads($0) }
    isHeard = occurrences.contains(.proxyStarting, .proxyServerUp, .proxyServerDown, .proxyConnected)
    checks = occurrences.of(.proxyCheckFailed, .proxyCheckSucceeded).map { ($0.kind == .proxyCheckSucceeded, $0) }
    starts = occurrences.of(.proxyStarting)
    let emptied = losses.filter { $0.emptiesBackend && $0[.backend].map(writeBackends.contains) == true }
    let traffic = emptied.isEmpty ? [] : occurrences.of(.proxySessionEnded, .proxyNoServer)
    let ofBackend = Dictionary(grouping: traffic) { $0[.backend] }
    withoutServer = Self.spansWithoutServer(emptied, transitions, starts: starts).filter {
      !Self.isBypassed($0.window, by: $0.by, among: ofBackend[$0.backend] ?? [], occurrences)
    }
    stranded = withoutServer.contains { $0.window.to == nil } ? nil : Self.stranded(emptied, occurrences)
    stops = occurrences.of(.proxyStopping, .proxyWorkerDied)
  }

  /// Merges a change that is printed twice within two seconds, and keeps the line with a time of its own.
  ///
  /// An UP without a check is dropped if the first check marks the server DOWN again.
  private static func transitions(_ occurrences: Occurrences, _ directory: MemberDirectory) -> [ProxyTransition] {
    var transitions: [ProxyTransition] = []
    var latest: [[String]: Int] = [:]
    var refuted: Set<Int> = []
    for line in occurrences.of(.proxyServerUp, .proxyServerDown, .proxyAddressChanged) {
      if line.kind == .proxyAddressChanged, line.reason != .dns { continue }
      guard let backend = line[.backend], let server = line[.server] else { continue }
      let transition = ProxyTransition(
        backend: backend,
        server: server,
        member: directory.canonical("\(backend)/\(server)") ?? directory.canonical(server),
        isUp: line.kind != .proxyServerDown,
        by: line
      )
      if let previous = latest[[backend, server]], transitions[previous].isUp == transition.isUp,
        line.at.seconds(since: transitions[previous].at) <= Slack.step
      {
        if !transitions[previous].by.hasOwnTime, line.hasOwnTime { transitions[previous] = transition }
      } else {
        if let up = latest[[backend, server]], transitions[up].by.isUpWithoutCheck, !transition.isUp,
          line.reason == .check, line.at < transitions[up].at + ProxyTime.checks
        {
          refuted.insert(transitions[up].by.index)
        }
        latest[[backend, server]] = transitions.count
        transitions.append(transition)
      }
    }
    return transitions.filter { !refuted.contains($0.by.index) }.sorted { $0.by.index < $1.by.index }
  }

  private static let otherPrograms: Set<Substring> = [
    "redis", "valkey", "memcached", "rabbitmq", "kafka", "mysql", "mariadb", "mongo", "mongodb", "elasticsearch",
    "minio", "smtp", "ldap", "etcd",
  ]

  /// Whether the names of a backend and of one of its servers say that it does not lead to PostgreSQL.
  static func isOfOtherProgram(_ backend: String, server: String) -> Bool {
    let names = "\(backend) \(server)".lowercased()
    func words(_ name: String) -> [Substring] { name.lowercased().split { !$0.isLetter } }
    if ["pg", "postgres", "patroni"].contains(where: names.contains) { return false }
    if !otherPrograms.isDisjoint(with: words(backend)) { return true }
    // A backend may be named after the application whose database it leads to, but its servers are not.
    let isWeb =
      ["web", "www", "http", "nginx", "grafana"].contains(where: names.contains)
      || words(server).contains { $0 == "app" || $0 == "api" }
    return isWeb && !["sql", "db", "primary", "master", "write"].contains(where: names.contains)
  }

  /// Whether a line is about a backend that does not lead to the cluster.
  public func isForeign(_ line: Occurrence) -> Bool { line[.backend].map(foreignBackends.contains) ?? false }

  /// Whether `isForeign` holds, or the backend's names suggest another program.
  public func seemsForeign(_ line: Occurrence) -> Bool { line[.backend].map(otherBackends.contains) ?? false }

  /// Whether a server of a session's backend was marked UP, or the proxy started, after the session began.
  public func isReopened(after session: Occurrence) -> Bool {
    // Times in whole seconds do not show which came first, but a line that follows does.
    func isLater(_ line: Occurrence) -> Bool { line.index > session.index || line.at > session.sessionStart }
    return [session[.backend].flatMap { lastUps[$0] }, starts.last].contains { $0.map(isLater) ?? false }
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
      $0.isUp && $0.member == member && readBackends.contains($0.backend) && $0.by.shows(.checkAsked)
    }
  }

  /// The first time in the window that a write backend marks a member DOWN.
  public func firstDown(of member: String, in window: Window) -> ProxyTransition? {
    transitions.within(window).first { !$0.isUp && isForWrites($0, to: member) }
  }

  /// Whether another member passed the check of a backend for writes in a time, so that it was a primary.
  package func hasRouted(besides leader: String, in window: Window) -> Bool {
    let writers = transitions.within(window).filter { $0.by.event.confirmsRole && !readBackends.contains($0.backend) }
    return writers.contains { check in
      guard let member = check.member, member != leader else { return false }
      return Self.isForWrites(check.backend) || check.by.integer(.active) == 1
    }
  }

  func isForWrites(_ transition: ProxyTransition, to member: String) -> Bool {
    transition.member == member && !readBackends.contains(transition.backend)
  }

  /// The member's last UP or DOWN in a backend for writes.
  package func lastChange(forWritesTo member: String) -> ProxyTransition? {
    transitions.last { isForWrites($0, to: member) }
  }

  /// Whether the name of a backend says that it is for replicas.
  public static func isForReads(_ backend: String) -> Bool { wordForReads(in: backend) != nil }

  /// Whether the name of a backend says that it is for the primary.
  static func isForWrites(_ backend: String) -> Bool { lastRole(in: backend).map(wordsForWrites.contains) ?? false }

  /// The word that marks a backend as one for replicas; the last role in a name counts, as in `read_write`.
  public static func wordForReads(in backend: String) -> String? {
    lastRole(in: backend).flatMap { wordsForReads.contains($0) ? $0 : nil }
  }

  private static let wordsForReads: Set<String> = [
    "replica", "replicas", "read", "reads", "ro", "standby", "standbys", "readonly", "slave", "slaves", "secondary",
    "secondaries", "offline",
  ]
  private static let wordsForWrites: Set<String> = ["primary", "master", "write", "writes", "rw"]

  static func lastRole(in backend: String) -> String? {
    let spaced = zip(" " + backend, backend).map { $0.isLowercase && $1.isUppercase ? " \($1)" : "\($1)" }.joined()
    let words = spaced.lowercased().split { !$0.isLetter }.map(String.init)
    return words.last { wordsForReads.contains($0) || wordsForWrites.contains($0) }
  }

  /// Each span ends when a server is UP or the proxy starts: HAProxy treats servers as UP until their first check.
  private static func spansWithoutServer(
    _ losses: [Occurrence],
    _ transitions: [ProxyTransition],
    starts: [Occurrence]
  ) -> [(window: Window, backend: String, by: Occurrence)] {
    var spans: [(window: Window, backend: String, by: Occurrence)] = []
    var latest: [String: Int] = [:]
    let ups = Dictionary(grouping: transitions.filter(\.isUp), by: \.backend)
    for occurrence in losses {
      guard let backend = occurrence[.backend] else { continue }
      if let last = latest[backend],
        spans[last].window.widened(bySeconds: Slack.step).contains(occurrence.at),
        starts.after(index: spans[last].by.index).before(index: occurrence.index).isEmpty
      {
        if !spans[last].by.hasOwnTime, occurrence.hasOwnTime {
          spans[last].window.from = occurrence.at
          spans[last].by = occurrence
        }
        continue
      }
      let up = ups[backend]?.within(Window(from: occurrence.at, to: nil)).first
      let start = starts.after(index: occurrence.index).first { $0.source == occurrence.source }
      latest[backend] = spans.count
      spans.append((Window(from: occurrence.at, to: [up?.at, start?.at].compactMap { $0 }.min()), backend, occurrence))
    }
    return spans
  }

  /// Whether another proxy kept its server and served clients while one had none, and no client is seen to fail.
  private static func isBypassed(
    _ span: Window,
    by loss: Occurrence,
    among lines: [Occurrence],
    _ occurrences: Occurrences
  ) -> Bool {
    let others = lines.within(span).filter { $0.source != loss.source }
    // Sessions at the edges may have met a server that this proxy had, too.
    let inside = span.widened(bySeconds: -Slack.step)
    return others.contains { $0.isServed && inside.contains($0.sessionStart) }
      && !others.contains { $0.emptiesBackend || $0.reason != nil }
      && !occurrences.contains(.clientWriteFailed, .clientConnectFailed, .clientFailed, in: span)
  }

  /// The last loss of a proxy after which it neither started nor marked a server UP.
  private static func stranded(_ losses: [Occurrence], _ occurrences: Occurrences) -> Occurrence? {
    guard !losses.isEmpty else { return nil }
    var firstLines: [SourceID: Instant] = [:]
    for kind in [EventKind.proxyServerUp, .proxyServerDown, .proxySessionEnded] {
      for line in occurrences.of(kind) { firstLines[line.source] = min(firstLines[line.source] ?? line.at, line.at) }
    }
    let returns = occurrences.of(.proxyServerUp, .proxyAddressChanged)
    let ups = Dictionary(grouping: returns.filter(\.bringsServerBack)) { $0[.backend] }
    var seen: Set<[String?]> = []
    return losses.reversed().first { loss in
      guard seen.insert(["\(loss.source.index)", loss[.backend]]).inserted else { return false }
      let later = ups[loss[.backend], default: []].within(Window(from: loss.at, to: nil))
      // A log that begins later may be the same proxy's next file, or that of the pod that replaced it.
      let areUpsOfOtherProxies = later.allSatisfy {
        $0.source != loss.source && firstLines[$0.source].map { $0 <= loss.at + ProxyTime.checks } == true
      }
      guard areUpsOfOtherProxies else { return false }
      return !occurrences.of(.proxyStarting).after(index: loss.index).contains { $0.source == loss.source }
    }
  }
}

extension Event {
  /// Whether the member's agent has answered a check with another role than the backend wants.
  ///
  /// `tcp-check expect` logs no status code.
  var deniesRole: Bool { self[.code].map { $0 == "503" } ?? shows(.checkDenied) }

  /// Whether the member's agent has answered a check with the role that the backend wants.
  var confirmsRole: Bool { kind == .proxyServerUp && (self[.code] == "200" || shows(.checkAsked)) }

  var isAnsweredCheck: Bool { self[.code] != nil || deniesRole }

  /// Whether a proxy has no server left in the line's backend.
  var emptiesBackend: Bool {
    guard kind == .proxyServerDown else { return kind == .proxyNoServer }
    return fields.integer(.active) == 0 && (fields.integer(.backup) ?? 0) == 0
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
