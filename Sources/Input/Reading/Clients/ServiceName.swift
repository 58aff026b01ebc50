/// What the name of a container or a log file suggests about its writer.
struct ServiceName {
  /// What the members of one cluster have in common: the name without its numbers and single letters.
  let stem: [Substring]
  private let name: String

  private static let clusterWords = [
    "pg", "postgres", "patroni", "spilo", "db", "node", "primary", "master", "replica", "standby", "etcd",
    "proxy", "bouncer", "pool", "lb", "keepalived", "vip", "syslog", "messages", "kern", "dmesg", "journal",
  ]

  init(_ name: String) {
    self.name = name
    stem = name.lowercased().split { !$0.isLetter }.filter { $0.count > 1 }
  }

  /// Whether a part of a cluster is usually named so.
  var resemblesCluster: Bool {
    let isTool = ["admin", "exporter"].contains(where: name.contains)
    return !isTool && stem.contains { Self.clusterWords.contains(where: $0.contains) }
  }
}
