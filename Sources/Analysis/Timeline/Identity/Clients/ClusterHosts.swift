import Algorithms
import Model

/// Tells by the address in a client's failures whether it connects to the cluster.
struct ClusterHosts {
  enum Destination {
    case cluster, other, unknown
  }

  private let cluster: ClusterTracks
  /// The services of proxies and poolers.
  private let entrances: [String]

  /// A host whose name has one of these words may be an entrance without a log.
  private static let entranceWords: Set<Substring> = ["localhost", "lb", "proxy", "pooler", "vip"]
  /// A host whose name has no other words may be an alias of any database.
  private static let plainWords: Set<Substring> = [
    "db", "database", "pg", "postgres", "postgresql", "patroni", "cluster", "primary", "master", "leader", "rw", "ha",
    "write", "writer", "main", "host", "docker", "internal", "local",
  ]

  init(_ cluster: ClusterTracks) {
    self.cluster = cluster
    let lines = cluster.log.chronology.events.lazy.map(\.event)
    let logs = Set(lines.filter { [.proxy, .pooler].contains($0.role) }.map(\.source))
    let named = cluster.log.sources.filter { ComponentRole(entranceNamed: $0.name) != nil }
    entrances = (logs.compactMap { cluster.log.sources[$0] } + named).filter(\.isOfCompose).map {
      String($0.name.withoutReplicaNumber)
    }
  }

  /// Where one client's failures lead, and the hosts among them that are not the cluster's.
  func destination(of lines: [TimedEvent]) -> (whole: Destination, otherHosts: Set<String>) {
    let failures: [Event] = lines.map(\.event).filter(\.kind.isClientFailure)
    let hosts = Set(failures.compactMap { $0.traits[.namesHost] })
    // Only in a Compose project are hosts named like their logs.
    let isOfCompose: Bool = failures.first.flatMap { cluster.log.sources[$0.source] }?.isOfCompose == true
    let others: Set<String> = isOfCompose ? hosts.filter { !mayBelongToCluster($0) } : []
    if hosts.contains(where: isEntrance) || failures.suffix(1).contains(where: mentionsEntrance) {
      return (.cluster, others)
    }
    return (hosts.isEmpty || others != hosts ? .unknown : .other, others)
  }

  /// Whether a failure in a client's own words names an address that is not the cluster's: "cannot reach storage:9000".
  func isAboutOtherService(_ line: Event) -> Bool {
    guard line.kind == .clientFailed, !line.shows(.namesPostgres), !line.shows(.namesDriver),
      let host = line.traits[.namesHost], let port = line.namedPort
    else { return false }
    return !DatabasePort.isUsual(port) && !mayBelongToCluster(host)
  }

  /// Whether a name says no more than "the database".
  static func mayBeAlias(_ host: String) -> Bool { words(of: host).allSatisfy(plainWords.contains) }

  private func mentionsEntrance(_ failure: Event) -> Bool {
    let words = failure.text.split { !$0.isLetter && !$0.isNumber && $0 != "-" && $0 != "_" }
    return words.contains { $0.first?.isLetter == true && isEntrance(String($0)) }
  }

  private func isEntrance(_ host: String) -> Bool {
    entrances.contains { $0 == host || $0.isContainer(ofSource: host) && resemblesCluster(host) }
  }

  private func mayBelongToCluster(_ host: String) -> Bool {
    resemblesCluster(host) || entrances.contains { $0 == host || $0.isContainer(ofSource: host) }
  }

  /// A proxy may have no log, and an IP address may be any host's.
  private func resemblesCluster(_ host: String) -> Bool {
    let words: [Substring] = Self.words(of: host)
    return words.isEmpty || host.contains(":") || words.contains(where: Self.entranceWords.contains)
      || ComponentRole(entranceNamed: host) != nil || cluster.log.directory.canonical(host) != nil
  }

  private static func words(of host: String) -> [Substring] { host.lowercased().split { !$0.isLetter } }
}

extension Source {
  package var isOfCompose: Bool { [.compose, .composeTimestamps].contains(framing) }
}
