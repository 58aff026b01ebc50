import Model

/// The kinds of names; a pseudonym begins with its kind.
enum NameKind: String, CaseIterable, Hashable, Sendable {
  case cluster, node, database, user, address, number

  /// The first word of a pseudonym.
  ///
  /// It keeps the name of a program, such as `haproxy`, and a word such as `replicas` or `rw`, since the analysis uses them.
  func lead(for name: String) -> String {
    guard self == .node else { return rawValue }
    let words = [Self.programs.first { name.lowercased().contains($0) }, ServiceName(name).lastRole]
    let lead = words.compactMap(\.self).joined(separator: "-")
    return lead.isEmpty ? rawValue : lead
  }

  private static let programs = [
    "etcd", "haproxy", "pgbouncer", "patroni", "consul", "zookeeper", "postgresql", "postgres", "monitor",
  ]
}

/// Words that occur in every installation and identify nobody.
enum GenericWords {
  static func contains(_ word: String) -> Bool {
    word.utf8.count < 2 || word.utf8.allSatisfy(ByteText.isDigit) || words.contains(word.lowercased())
      // A placeholder in an advised command.
      || word.hasSuffix("_HOST")
  }

  private static let words: Set<String> = [
    "postgres", "postgresql", "pg", "patroni", "etcd", "haproxy", "pgbouncer", "consul", "zookeeper", "kubernetes",
    "raft", "monitor", "client", "clients", "primary", "replica", "standby", "leader", "master", "slave", "node",
    "nodes", "db", "database", "server", "servers", "localhost", "cluster", "main", "default", "service", "app",
    "application", "proxy", "pooler", "kernel", "systemd", "docker", "compose", "log", "logs", "stdin", "replication",
    "repmgr", "repmgrd", "pg_autoctl", "autoctl", "cloudnativepg", "replicator", "rewind", "rewind_user", "template0",
    "template1", "root", "admin", "public", "all", "local", "host",
    "unknown", "standard input", "batman", "walreceiver", "read", "write", "writes", "stats", "frontend", "backend",
    "backends", "dcs", "none", "null", "true", "false", "in", "on", "at", "to", "of", "for", "from", "with", "and",
    "the", "was", "is", "not", "no", "as", "by", "it", "its", "after", "before", "failscope", "timeline", "lock",
    "member", "members", "journal", "syslog", "messages", "pgdata", "data", "wal", "sql", "events",
  ]
}
