import Algorithms
import Model

/// A way to PostgreSQL through HAProxy or PgBouncer; what a placeholder hides is nil.
package struct Route: Hashable, Sendable {
  package struct Target: Hashable, Sendable {
    /// That of HAProxy's server.
    package let name: String?
    /// Nil for a Unix socket, too.
    package let host: String?
    package let port: Int?
    package let isLocal: Bool
  }

  /// That of the backend or the database.
  package let name: String
  /// Where it listens; nil for everywhere.
  package let host: String?
  package let port: Int?
  package let isForWrites: Bool
  package let targets: [Target]
  /// Whether any standby may serve it; one for synchronous standbys, say, may be empty in a whole cluster.
  package var isForAnyStandby = false
  /// False if DNS supplies further servers.
  package var hasAllTargets = true
  /// The other backends that HAProxy may choose for a connection to this port, on any address.
  package var otherBackends: Set<String> = []
  /// Whether the section that leads here also leads to one of those, as with `use_backend`.
  package var isChosenByRule = false
  /// The number of server connections from which a pooler lets new sessions wait.
  package var poolLimit: Int?
  /// The most seconds between two HTTP checks of a server; nil unless all keep the address that their name had at the start.
  package var fixedCheckInterval: Double?

  /// Those for writes come first.
  package static func all(in documents: [Document]) -> [Route] {
    let backends = Backend.withPurposes(Backend.all(in: documents.of(.haproxy)).filter(\.carriesSQL), isStandby: nil)
    let hasWrites = backends.contains { $0.purpose == .writes }
    let proxied = backends.map { Route($0, isForWrites: $0.purpose == (hasWrites ? .writes : .unclear)) }
    let (reads, writes) = (proxied + documents.of(.pgbouncer).flatMap(pooled)).partitioned(by: \.isForWrites)
    return writes + reads
  }

  /// One for each place that its databases lead to.
  private static func pooled(by pooler: Document) -> [Route] {
    let hosts = pooler.settings["listen_addr"]?.addresses ?? []
    let groups = pooler.settings.below("databases").all.grouped { String($0.key.prefix { $0 != "." }) }
    let routes = groups.sorted { $0.key < $1.key }.map { key, all in
      let database = Settings(all).below(key)
      let port = database["port"].map(\.number) ?? 5432
      let limits: [Int?] = [
        (database["pool_size"] ?? pooler.settings["default_pool_size"])?.number ?? 20,
        (database["max_db_connections"] ?? pooler.settings["max_db_connections"])?.number,
        pooler.settings["max_user_connections"]?.number,
      ]
      return Route(
        name: database["name"]?.text ?? key,
        host: hosts.contains { $0.boundHost == nil } ? nil : (hosts.first { !$0.isLocal } ?? hosts.first)?.host,
        port: pooler.settings["listen_port"].map(\.number) ?? 6432,
        isForWrites: ServiceName(key).use != .reads,
        targets: (database["host"]?.text ?? "/").split(separator: ",").map {
          Target(name: nil, host: Address($0).host, port: port, isLocal: $0.hasPrefix("/") || Address($0).isLocal)
        },
        poolLimit: limits.compacted().filter { $0 > 0 }.min()
      )
    }
    return (routes.filter(\.isForWrites) + routes).uniqued(on: \.targets)
  }
}

extension Route {
  private init(_ backend: Backend, isForWrites: Bool) {
    let bind = backend.entrances.firstNonNil { $0.directives["bind"]?.text.words.first?.split(separator: ",").first }
    let address = bind.map { Address($0) }
    let listeners = backend.listeners.filter { address?.port.map($0.mayListen) == true }
    self.init(
      name: backend.name,
      host: address?.boundHost,
      port: address?.port,
      isForWrites: isForWrites,
      targets: backend.servers.filter { !$0.isTemplate }.map {
        Target(name: $0.name, host: $0.address.host, port: $0.address.port, isLocal: $0.address.isLocal)
      },
      isForAnyStandby: backend.purpose == .reads
        && !["sync", "quorum", "leader"].contains { backend.checkPath?.text.contains($0) == true },
      hasAllTargets: !backend.servers.contains(where: \.isTemplate),
      otherBackends: Set(listeners.flatMap(\.backends)).subtracting([backend.name]),
      isChosenByRule: listeners.contains { $0.backends.contains(backend.name) && $0.backends.count > 1 },
      fixedCheckInterval: backend.fixedCheckInterval
    )
  }
}

extension Route.Target {
  /// From `host:port` in HAProxy's statistics, where port 0 stands for none; nil for any other text.
  package init?(shown text: String) {
    let address = Address(text)
    guard let host = address.host, let port = address.port else { return nil }
    self.init(name: nil, host: host, port: port == 0 ? nil : port, isLocal: address.isLocal)
  }
}

extension Address {
  fileprivate var boundHost: String? { ["*", "0.0.0.0", "::"].contains(host) ? nil : host }
}

extension Backend {
  fileprivate var fixedCheckInterval: Double? {
    let areFixed: Bool = servers.allSatisfy { $0.options.has("check") && !$0.options.has("resolvers", "addr", "track") }
    let intervals: [Double?] = servers.flatMap { ["inter", "fastinter", "downinter"].map($0.interval) }
    guard checkPath != nil, areFixed, !intervals.contains(nil) else { return nil }
    return intervals.compacted().max()
  }

  /// Patroni's REST API may stand behind the same checks, but is then checked on its own port.
  fileprivate var carriesSQL: Bool {
    guard let path = checkPath?.text, !servers.isEmpty else { return mayLeadToPostgreSQL }
    let patroniPaths = Self.leaderPaths.union(Self.replicaPaths).union(["/health", "/patroni"])
    let asksPatroni = patroniPaths.contains(path) && directives["mode"]?.text != "http"
    return servers.contains {
      $0.address.port == 5432 || (mayLeadToPostgreSQL || asksPatroni) && checkPort(of: $0) != $0.address.port
    }
  }
}
