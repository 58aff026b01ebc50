import Algorithms
import Model

/// The rules for PgBouncer.
extension ClusterConfiguration {
  private typealias Finding = Audit.Finding

  func poolFindings(_ pooler: Document) -> [Audit.Finding?] {
    pooler.databases.map { pinning(of: $0, in: pooler) } + [excess(in: pooler)]
  }

  /// How long a pooler in front of the proxy waits after a failed login, in seconds; nil if there is none.
  var poolerPause: Double? {
    poolers.filter { !isBehindProxy($0) && !$0.databases.isEmpty }.compactMap {
      $0.settings["server_login_retry"].map { $0.seconds() } ?? 15
    }.filter { $0 >= 0 }.max()
  }

  private func isBehindProxy(_ pooler: Document) -> Bool {
    let port = pooler.settings["listen_port"].map(\.number) ?? 6432
    return !members.contains { $0.port ?? 5432 == port }
      && backends.flatMap(\.servers).contains { $0.address.port == port }
  }

  /// The member on whose host it runs, as its address or its folder shows.
  private func home(of pooler: Document) -> ConfiguredMember? {
    let addresses = pooler.settings["listen_addr"]?.addresses.filter { !$0.isLocal } ?? []
    return members.first { addresses.contains(where: $0.isAt) }
      ?? (members.count > 1 ? members.filter { $0.source.location.host == pooler.location.host }.only : nil)
  }

  /// The `host` of a database, if that is one member's server.
  private func pinnedHost(of database: Settings) -> Setting? {
    guard let host = database["host"], !host.address.isLocal, !host.text.contains(","),
      let port = database["port"].map(\.number) ?? 5432
    else { return nil }
    let isMember =
      members.contains { $0.isAt(host.address) && $0.port ?? 5432 == port }
      || writeBackends.flatMap(\.servers).contains { $0.address.hasHost(of: host.address) && $0.address.port == port }
    return isMember ? host : nil
  }

  private func pinning(of database: Settings, in pooler: Document) -> Finding? {
    guard let host = pinnedHost(of: database) else { return nil }
    let (name, home) = (database["name"]?.text ?? "", home(of: pooler))
    func finding(isClear: Bool, or question: String, instead: String) -> Finding? {
      Finding(
        .poolerPinned,
        at: host,
        "PgBouncer's database \(name) leads to the one member \(host.text).",
        kind: isClear ? .mistake : .unclear,
        question: isClear ? nil : question,
        instead: instead + "  # in the line of \(name)"
      )
    }
    let isAtHome = home?.isAt(host.address) == true
    // Pointing such a pooler at the proxy would make a loop.
    if isBehindProxy(pooler) {
      let own = "host=\(home?.address?.host ?? "ADDRESS_OF_THIS_HOST")"
      return isAtHome
        ? nil : finding(isClear: home != nil, or: "Does this PgBouncer run on another member?", instead: own)
    }
    // Beside databases that lead elsewhere, it may be a way to that very member.
    let isOnlyWay = Set(pooler.databases.map { $0["host"]?.text }).count == 1
    return finding(
      isClear: isOnlyWay && !isAtHome && !writeBackends.isEmpty,
      or: "Do clients write through it, with nothing in front that chooses the primary?",
      instead: "host=PROXY_HOST port=PROXY_PORT"
    )
  }

  private func excess(in pooler: Document) -> Finding? {
    let (settings, databases) = (pooler.settings, pooler.databases)
    let sizes = databases.compactMap { database -> Int? in
      let spare = database["reserve_pool"] ?? database["reserve_pool_size"] ?? settings["reserve_pool_size"]
      guard let size = (database["pool_size"] ?? settings["default_pool_size"]).map(\.number) ?? 20,
        let reserve = spare.map(\.number) ?? 0,
        let cap = (database["max_db_connections"] ?? settings["max_db_connections"]).map(\.number) ?? 0
      else { return nil }
      return cap > 0 ? min(cap, size + reserve) : size + reserve
    }
    let total = min(sizes.reduce(0, +), settings["max_user_connections"]?.number.flatMap { $0 > 0 ? $0 : nil } ?? .max)
    // PostgreSQL keeps three connections for superusers.
    guard let member = members.first, let limit = member.inForce("postgresql.parameters.max_connections")?.number,
      total > limit - 3, !databases.isEmpty
    else { return nil }
    return Finding(
      .poolExceedsConnections,
      at: settings["default_pool_size"] ?? databases[0]["name"],
      "PgBouncer may open \(total) connections for one user, but max_connections is \(limit).",
      question: member.stored == nil ? "Is it still \(limit) in the running cluster?" : nil,
      instead: "max_user_connections = \(max(1, limit - 10))  # at the end of [pgbouncer]"
    )
  }
}

extension Document {
  /// Those of a pooler that are not named as ones for reads.
  fileprivate var databases: [Settings] {
    let groups = Dictionary(grouping: settings.below("databases").all) { String($0.key.prefix { $0 != "." }) }
    return groups.sorted { $0.key < $1.key }.filter { ServiceName($0.key).use != .reads }.map {
      Settings($0.value).below($0.key)
    }
  }
}
