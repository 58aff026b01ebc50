import Algorithms
import Model

/// The way of one client, as the hosts and ports in its failures show it.
struct ClientRoute: Sendable {
  enum Destination {
    /// An own proxy or pooler.
    case cluster
    /// Only foreign parts.
    case foreign
    /// Only hosts that no log shows as a part of the cluster.
    case other
    case unknown
  }

  var destination: Destination = .unknown
  /// The own parts that it names.
  var parts: [SitePart] = []
  /// The hosts that are not known to be the cluster's.
  var otherHosts: Set<String> = []
  /// Nil unless all ports that it names have one use.
  var use: RouteUse?

  var leadsElsewhere: Bool { destination == .other || destination == .foreign }
}

extension Topology {
  /// Patroni's examples, and most configurations that follow them, serve reads on this port.
  private static let usualReadPort: Int = 5001

  /// Only in a Compose project are all hosts named like their logs.
  func route(of failures: [Event], isOfCompose: Bool) -> ClientRoute {
    let hosts: [String] = failures.compactMap { $0.traits[.namesHost] }.distinct
    // libpq tries several hosts in turn, and only the first has a trait.
    let lastWords: [String] = failures.last?.words ?? []
    let entrances: [SitePart] = lastWords.compactMap { partsByHost[$0] }.filter { $0.kind != .server }
    var route = ClientRoute()
    route.parts = (hosts.compactMap { partsByHost[$0] } + entrances).filter { $0.placement == .own }.distinct
    route.otherHosts = Set(
      hosts.filter { partsByHost[$0].map { $0.placement != .own } ?? (isOfCompose && !mayBeOwn($0)) }
    )
    route.use = Set(failures.compactMap(\.namedPort).map(use(ofPort:))).only ?? nil
    if route.parts.contains(where: { $0.kind != .server }) {
      route.destination = .cluster
      route.use = route.use ?? Set(route.parts.map(\.use)).only ?? nil
    } else if route.parts.isEmpty, hosts.contains(where: { partsByHost[$0]?.placement == .foreign }) {
      route.destination = .foreign
    } else if !hosts.isEmpty, route.otherHosts.count == hosts.count {
      route.destination = .other
    }
    return route
  }

  /// Whether a failure in a client's own words names an address that is not the cluster's: "cannot reach storage:9000".
  func isAboutOtherService(_ line: Event) -> Bool {
    guard line.kind == .clientFailed, !line.shows(.namesPostgres), !line.shows(.namesDriver),
      let host = line.traits[.namesHost], let port = line.namedPort
    else { return false }
    return !DatabasePort.isUsual(port) && !(partsByHost[host].map { $0.placement == .own } ?? mayBeOwn(host))
  }

  /// Whether a host may be the cluster's under another name: it is unplaced, or its name says only "the database".
  func mayBeAlias(_ host: String) -> Bool {
    if let part = partsByHost[host] { return part.placement != .foreign }
    let name = ServiceName(host)
    return name.ownerWords.isEmpty && name.use != .reads
  }

  private func use(ofPort port: Int) -> RouteUse? { usesOfPorts[port] ?? (port == Self.usualReadPort ? .reads : nil) }

  /// A proxy may have no log, and an IP address may be any host's.
  private func mayBeOwn(_ host: String) -> Bool {
    !host.contains(where: \.isLetter) || host.contains(":") || ServiceName(host).mayBeEntrance
  }
}

extension Event {
  fileprivate var words: [String] {
    text.split { !$0.isLetter && !$0.isNumber && $0 != "-" && $0 != "_" }.filter { $0.first?.isLetter == true }
      .map(String.init)
  }
}
