import Algorithms

/// What the name of a service, a host, a backend or a log file suggests.
///
/// All word lists about names are here. A name only tips a part that no line ties to anything.
package struct ServiceName: Sendable {
  private let name: String
  /// In lower case, without numbers.
  private let words: [Substring]

  package init(_ name: String) {
    self.name = name.lowercased()
    words = self.name.split { !$0.isLetter }
    lastRole = Self.lastRole(in: name)
  }

  // MARK: - Kinship

  /// What the members of one cluster have in common: the name without its numbers and single letters.
  package var stem: [Substring] { words.filter { $0.count > 1 } }

  /// The name with a mark for each number, single letter and role: `db1` and `db2` have one shape, but not `db`.
  private var shape: [Substring] {
    let runs: [Substring] = name.chunked { $0.isLetter == $1.isLetter && $0.isNumber == $1.isNumber }
    return runs.filter { $0.first?.isLetter == true || $0.first?.isNumber == true }.map { run in
      let varies: Bool = run.count == 1 || run.first?.isNumber == true || Self.roles[run] != nil
      return varies || Self.sides.contains(run) ? "#" : run
    }
  }

  /// Whether two names differ only as those of one cluster's members do.
  package func isSibling(of other: ServiceName) -> Bool { shape == other.shape }

  /// Whether it continues members that share only a numbered beginning, as `db3-oak` does `db1-ash` and `db2-elm`.
  package func continues(_ members: [ServiceName]) -> Bool {
    func head(_ name: ServiceName) -> [Substring] { name.shape.prefix { $0 != "#" } + ["#"] }
    let alike: [ServiceName] = members.filter { $0.shape.starts(with: head(self)) && $0.shape.count == shape.count }
    return shape.contains("#") && alike.contains { !$0.isSibling(of: alike[0]) }
  }

  /// Like `isSibling`, but the first of a series may lack its number, as `haproxy` does beside `haproxy2`.
  package func isInSeries(with other: ServiceName) -> Bool {
    shape.filter { $0 != "#" } == other.shape.filter { $0 != "#" }
  }

  /// The words that say whose it is, such as `wiki` in `wiki-bouncer`.
  package var ownerWords: Set<Substring> {
    Set(shape).subtracting(Self.databaseWords).subtracting(Self.plainWords).subtracting(["#"]).filter {
      !Self.stores.contains($0) && !Self.entranceWords.contains($0)
    }
  }

  // MARK: - Programs

  /// Whether a part of a cluster is usually named so.
  package var resemblesCluster: Bool {
    let isTool: Bool = ["admin", "exporter"].contains(where: name.includes)
    return !isTool && stem.contains { word in Self.clusterWords.contains(where: String(word).includes) }
  }

  /// Whether it is an auxiliary service that is named after another program, as `haproxy-exporter` is.
  package var isCompanion: Bool { words.contains(where: Self.companions.contains) }

  /// A proxy or a pooler, by its program's name.
  package var entrance: ComponentRole? {
    guard Self.entrances.contains(where: name.includes), !isCompanion else { return nil }
    return name.includes("haproxy") ? .proxy : .pooler
  }

  /// Whether a host may be a proxy or a pooler that has no log.
  package var mayBeEntrance: Bool { entrance != nil || words.contains(where: Self.entranceWords.contains) }

  /// Whether it is named after a DCS, as `etcd-2` is, but not `etcd-backup`.
  package var isStore: Bool { words.contains(where: Self.stores.contains) && !isCompanion }

  /// Whether the end of a unit may be that of a server or of its agent.
  package var mayRunServer: Bool {
    // What follows the at sign is the name of an instance.
    let unit = String(name.prefix { $0 != "@" })
    return Self.serverUnits.contains(where: unit.includes) && !["exporter", "backup"].contains(where: unit.includes)
  }

  /// Whether a unit may route clients.
  package var mayRoute: Bool {
    !name.includes("exporter") && (Self.entrances + Self.addressKeepers).contains(where: name.includes)
  }

  /// Whether it is no more than the name of one of the cluster's programs and a number.
  package var isClusterProgram: Bool { words.only.map(Self.programs.contains) == true }

  package var namesPostgres: Bool { ["pg", "postgres", "patroni"].contains(where: name.includes) }

  package var namesDatabase: Bool { namesPostgres || words.contains(where: Self.databaseWords.contains) }

  /// Whether it names a program that does not speak PostgreSQL's protocol.
  package var namesOtherProgram: Bool { !namesPostgres && words.contains(where: Self.otherPrograms.contains) }

  /// Whether it names a web server; a database may be named after its web application, too.
  package var namesWeb: Bool { Self.webWords.contains(where: name.includes) && !namesDatabase && use != .writes }

  /// Whether a server of a backend is named as an application's.
  package var namesApplication: Bool { words.contains { $0 == "app" || $0 == "api" } && !namesDatabase }

  /// Whether a file is named only after the kind of its lines, as `haproxy-traffic.log` is.
  package var namesOnlyContent: Bool {
    !name.contains(where: \.isNumber) && words.allSatisfy { Self.contents.contains($0) || Self.programs.contains($0) }
  }

  // MARK: - Reads and writes

  /// The last word for a role counts, as in `read_write`.
  package let lastRole: String?

  package var use: RouteUse? { lastRole.flatMap { Self.roles[$0[...]] } }

  private static func lastRole(in name: String) -> String? {
    let spaced: String = zip(" " + name, name).map { $0.isLowercase && $1.isUppercase ? " \($1)" : "\($1)" }.joined()
    return spaced.lowercased().split { !$0.isLetter }.last { roles[$0] != nil }.map(String.init)
  }
}

// MARK: - The words

extension ServiceName {
  private static func set(_ text: String) -> Set<Substring> { Set(text.split(whereSeparator: \.isWhitespace)) }

  private static let roles: [Substring: RouteUse] = {
    let reads = set(
      """
      replica replicas read reads reader readers ro readonly standby standbys slave slaves secondary secondaries offline
      report reports reporting
      """
    )
    let writes = set("primary master leader write writes writer rw readwrite")
    return Dictionary(uniqueKeysWithValues: reads.map { ($0, .reads) } + writes.map { ($0, .writes) })
  }()

  private static let sides = set("east west north south left right one two three old new backup spare active passive")
  private static let programs = set("patroni etcd haproxy pgbouncer")
  private static let stores = set("etcd consul zookeeper")
  private static let entrances: [String] = ["haproxy", "pgbouncer", "pgpool", "odyssey", "pgcat"]
  private static let addressKeepers: [String] = ["keepalived", "vip-manager", "confd"]
  private static let entranceWords = set("localhost lb proxy pooler pool bouncer vip haproxy pgbouncer balancer")
  private static let databaseWords = set("db database pg pgsql psql sql postgres postgresql patroni spilo")
  private static let plainWords = set(
    "cluster ha main host docker internal local node server servers dcs backend be bk back listen tcp prod production"
  )
  private static let contents = set(
    "log logs traffic admin notice error errors info access status events stdout stderr"
  )
  private static let companions = set("backup snapshot defrag exporter init cleanup template ui")
  private static let otherPrograms = set(
    "redis valkey memcached rabbitmq kafka mysql mariadb mongo mongodb elasticsearch minio smtp ldap etcd"
  )
  private static let webWords: [String] = ["web", "www", "http", "nginx", "grafana"]
  private static let serverUnits: [String] = [
    "patroni", "postgres", "pgsql", "pg-", "pg1", "-main", "edb-as", "spilo", "repmgr", "autofailover", "docker",
    "container",
  ]
  private static let clusterWords: [String] = [
    "pg", "postgres", "patroni", "spilo", "db", "node", "primary", "master", "replica", "standby", "etcd", "proxy",
    "bouncer", "pool", "lb", "keepalived", "vip", "syslog", "messages", "kern", "dmesg", "journal",
  ]
}

extension String {
  /// The service `db` for Compose's prefix `db-1`.
  package var withoutReplicaNumber: Substring { hasSuffix("-1") || hasSuffix("_1") ? dropLast(2) : self[...] }

  /// Compares bytes, which is many times faster than `contains`.
  package func includes(_ part: String) -> Bool {
    var (whole, part) = (self, part)
    return whole.withUTF8 { bytes in
      part.withUTF8 { part in bytes.indices.contains { bytes[$0...].starts(with: part) } }
    }
  }
}
