import Model

/// The state of clients, proxy and pooler, updated with every event so that the screen need not wait for a pass.
struct ClusterActivity: Sendable, Hashable {
  /// The operations of clients in one second.
  struct Second: Sendable, Hashable {
    var succeeded = 0
    var failed = 0
  }

  /// A server behind a proxy.
  struct ProxyServer: Sendable, Hashable {
    var backend: String
    var server: String
    var isUp: Bool
  }

  /// A pooler's connection to the server.
  struct Pool: Sendable, Hashable {
    var isConnected: Bool
    var since: Instant
  }

  /// Seconds for which client results are kept.
  static let stripLength: Int64 = 600
  /// Results more than this many seconds ahead of the other lines are ignored.
  private static let longestLead: Int64 = 60
  /// Bounds memory, since a log may contain any number of names.
  private static let nameLimit = 256

  /// Results of writes by second since the Unix epoch.
  private(set) var seconds: [Int64: Second] = [:]
  private(set) var proxyServers: [ProxyServer] = []
  /// The last reported replication lag of each member.
  private(set) var lags: [String: String] = [:]
  /// Whether the pooler is connected to a server, and since when.
  private(set) var pool: Pool?
  /// The pooler's open connections to servers.
  private var poolConnections: Set<String> = []

  /// `now` is in log time.
  mutating func note(_ event: Event, at instant: Instant, now: Instant) {
    switch event.kind {
    case .clientSucceeded where event.shows(.saysWrite) && event.shows(.saysSuccess), .clientWriteSucceeded:
      count(instant, now, isGood: true)
    case .clientWriteFailed, .clientConnectFailed: count(instant, now, isGood: false)
    case .proxyServerUp, .proxyServerDown: noteServer(event)
    case .poolerServerConnected:
      if poolConnections.count < Self.nameLimit { poolConnections.insert(event[.pointer] ?? "") }
      pool = Pool(isConnected: true, since: instant)
    case .poolerServerClosed:
      poolConnections.remove(event[.pointer] ?? "")
      // PgBouncer closes old and idle connections itself.
      if poolConnections.isEmpty, ![.lifetime, .idle, .obsolete].contains(event.reason) {
        pool = Pool(isConnected: false, since: instant)
      }
    case .replicationLagging, .clusterMemberListed: noteLag(event)
    default: return
    }
  }

  /// Counts a result, unless its time is far from the present one and therefore wrong.
  private mutating func count(_ instant: Instant, _ now: Instant, isGood: Bool) {
    let (second, present) = (instant.milliseconds / 1000, now.milliseconds / 1000)
    let shown = present - Self.stripLength...present + Self.longestLead
    guard shown.contains(second) else { return }
    seconds[second, default: Second()].succeeded += isGood ? 1 : 0
    seconds[second, default: Second()].failed += isGood ? 0 : 1
    if seconds.count > Self.stripLength * 2 { seconds = seconds.filter { shown.contains($0.key) } }
  }

  private mutating func noteServer(_ event: Event) {
    guard let backend = event.fields[.backend], let server = event.fields[.server] else { return }
    let current = ProxyServer(backend: backend, server: server, isUp: event.kind == .proxyServerUp)
    if let known = proxyServers.firstIndex(where: { $0.backend == backend && $0.server == server }) {
      proxyServers[known] = current
    } else if proxyServers.count < Self.nameLimit {
      proxyServers.append(current)
    }
  }

  private mutating func noteLag(_ event: Event) {
    guard let member = event.fields[.member] ?? event.fields[.name], let lag = event.fields[.lag] else { return }
    guard lags[member] != nil || lags.count < Self.nameLimit else { return }
    lags[member] = lag
  }
}
