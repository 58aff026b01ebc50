import Algorithms
import Model

/// Tells by the host in a client's errors whether it connects to the cluster.
struct ClusterHosts {
  enum Destination {
    case cluster, other, unknown
  }

  private let cluster: ClusterTracks
  /// The services of proxies and poolers.
  private let entrances: [String]

  /// A client's errors repeat, so a few of them name all of its hosts.
  private static let mostErrors = 20

  init(_ cluster: ClusterTracks) {
    self.cluster = cluster
    let lines = cluster.log.chronology.events.lazy.map(\.event)
    let logs = Set(lines.filter { [.proxy, .pooler].contains($0.role) }.map(\.source))
    let named = cluster.log.sources.filter { ComponentRole(entranceNamed: $0.name) != nil }
    entrances = (logs.compactMap { cluster.log.sources[$0] } + named).filter(\.isOfCompose).map {
      String($0.name.withoutReplicaNumber)
    }
  }

  func destination(of lines: [TimedEvent]) -> Destination {
    let errors = lines.map(\.event).filter(\.kind.isClientFailure).suffix(Self.mostErrors)
    let words = Set(errors.flatMap { $0.text.split { !$0.isLetter && !$0.isNumber && $0 != "-" && $0 != "_" } })
    if words.contains(where: { $0.first?.isLetter == true && isEntrance(String($0)) }) { return .cluster }
    // Only in a Compose project are hosts named like their logs.
    guard errors.first.flatMap({ cluster.log.sources[$0.source] })?.isOfCompose == true else { return .unknown }
    let hosts = errors.compactMap { $0[.error].flatMap(Self.host) }
    let mayBeCluster = hosts.contains { host in
      mayBelongToCluster(host) || entrances.contains { $0.isContainer(ofSource: host) }
    }
    return hosts.isEmpty || mayBeCluster ? .unknown : .other
  }

  /// Whether a failure in a client's own words names a host that is not the cluster's: "cannot reach storage:9000".
  func isAboutOtherService(_ line: Event) -> Bool {
    guard line.kind == .clientFailed, !line.shows(.namesPostgres), !line.shows(.namesDriver) else { return false }
    let words = line.text.prefix(400).split { $0.isWhitespace || "\"'=(),/".contains($0) }
    let hosts = words.adjacentPairs().compactMap { lead, word -> String? in
      let parts = word.split(separator: ":")
      guard Self.wordsBeforeAddress.contains(lead.lowercased()), parts.count == 2, word.first?.isLetter == true,
        let port = Int(parts[1].prefix(while: \.isNumber)), !Self.usualPorts.contains(port)
      else { return nil }
      return String(parts[0])
    }
    return !hosts.isEmpty && !hosts.contains { mayBelongToCluster($0) || isEntrance($0) }
  }

  private static let wordsBeforeAddress: Set = ["tcp", "to", "reach", "host", "addr", "address", "endpoint", "connect"]
  /// Of PostgreSQL, PgBouncer, and HAProxy in Patroni's examples.
  private static let usualPorts: Set = [5432, 5433, 6432, 5000, 5001]

  private func isEntrance(_ host: String) -> Bool {
    entrances.contains { $0 == host || $0.isContainer(ofSource: host) && mayBelongToCluster(host) }
  }

  /// Whether a host may be the cluster's; a proxy may have no log, and an IP address may be any host's.
  private func mayBelongToCluster(_ host: String) -> Bool {
    let words: [Substring] = host.lowercased().split { !$0.isLetter }
    return words.isEmpty || !Set(words).isDisjoint(with: ["localhost", "lb", "proxy", "pooler"])
      || ComponentRole(entranceNamed: host) != nil || cluster.log.directory.canonical(host) != nil
  }

  /// The host in an error of libpq, psycopg or the JDBC driver.
  private static func host(in error: String) -> String? {
    if let lead = error.firstRange(of: "Connection to "), error.contains(" refused") {
      return String(error[lead.upperBound...].prefix { $0 != ":" && $0 != " " })
    }
    let parts = error.split { $0 == "\"" || $0 == "'" || $0 == "\\" }
    guard parts.count > 1, ["server at ", "host name ", "resolve host "].contains(where: parts[0].hasSuffix) else {
      return nil
    }
    return String(parts[1])
  }
}

extension Source {
  package var isOfCompose: Bool { [.compose, .composeTimestamps].contains(framing) }
}
