package import Model

extension Source {
  /// The name of the node in the source's name, for when no agent gives it; nil if that only describes the content.
  ///
  /// `postgresql-16-main.log` is PostgreSQL's own name on every node, but `pg2-postgresql.log` names one. A single file
  /// may have any name (`line.txt`), so it names a node only if there is a number in it. `known` are the names that
  /// lines use for nodes: one that stands in the source's name is the node's.
  package func nodeName(isAlone: Bool, known: Set<String> = []) -> String? {
    guard !isNamedByPrefix else { return name }
    // The source of `patroni-node2.log` is named node2, but the member may have the longer name.
    let file: String = String(path.split(separator: "/").last ?? "")
    let pieces: [String] =
      known.isEmpty ? [] : Self.pieces(of: name) + Self.pieces(of: file).filter { $0.contains(name) }
    if let own = pieces.filter(known.contains).max(by: { $0.count < $1.count }) { return own }
    let parts: [Substring] = Self.parts(of: name)
    let isRelevant = parts.map { !$0.isEmpty && !$0.allSatisfy(\.isNumber) && !Self.generic.contains($0.lowercased()) }
    guard let first = isRelevant.firstIndex(of: true), let last = isRelevant.lastIndex(of: true) else { return nil }
    // A single letter only tells hosts of one kind apart, as in `db-a`.
    let isSuffix =
      first == last && parts[first].count == 1 && first > 0 && Self.hosts.contains(parts[first - 1].lowercased())
    let found = name[parts[isSuffix ? first - 1 : first].startIndex..<parts[last].endIndex]
    return isAlone && !found.contains(where: \.isNumber) ? nil : String(found)
  }

  private static func parts(of name: String) -> [Substring] {
    name.split(omittingEmptySubsequences: false) { $0 == "-" || $0 == "_" || $0 == "." }
  }

  /// Each run of a name's parts.
  private static func pieces(of name: String) -> [String] {
    let parts: [Substring] = parts(of: name)
    guard parts.count <= 12 else { return [] }
    return parts.indices.flatMap { first in
      parts[first...].map { String(name[parts[first].startIndex..<$0.endIndex]) }
    }
  }

  private static let hosts: Set<String> = ["db", "database", "pg", "node", "server"]

  /// Words for programs, logs and roles, which do not name a node.
  private static let generic: Set<String> = [
    "postgresql", "postgres", "pg", "psql", "patroni", "patronictl", "pgbouncer", "haproxy", "etcd", "consul", "log",
    "logs", "csv", "json", "txt", "server", "servers", "service", "db", "database", "cluster", "main", "data", "input",
    "output", "stdin", "stdout", "stderr", "console", "messages", "syslog", "journal", "journalctl", "daemon", "kernel",
    "container", "docker", "compose", "pod", "current", "all", "full", "old", "new", "before", "after", "incident",
    "outage", "failover", "crash", "paste", "excerpt", "part", "file", "leader", "primary", "master", "replica",
    "standby", "slave", "secondary", "node", "mon", "tue", "wed", "thu", "fri", "sat", "sun",
  ]
}
