import Algorithms

/// The rules for the way of writes through HAProxy.
extension ClusterConfiguration {
  private typealias Finding = Audit.Finding

  /// A slower check doubles a usual failover, and a shorter timeout ends ordinary reports, in seconds.
  private static let (slowestRise, shortestTimeout) = (15.0, 300.0)

  func findings(in backend: Backend) -> [Audit.Finding?] {
    let blind = blindCheck(in: backend)
    guard backend.purpose == .writes || blind == nil else {
      return [httpMode(in: backend), blind, shortTimeout(in: backend)]
    }
    let ofServers = backend.servers.flatMap { server -> [Finding?] in
      let service = services.first { $0.hosts.contains(server.address.host ?? "") }
      let rise = server.isChecked ? server.riseTime ?? 0 : 0
      return [
        unreachableAPI(of: server, in: backend),
        Finding(
          .sessionsNotClosed,
          at: blind != nil || server.options.has("on-marked-down") ? nil : server.line,
          "\(backend.name) leaves sessions open when their server goes DOWN.",
          instead: backend.forEachServer("on-marked-down shutdown-sessions")
        ),
        Finding(
          .proxySlowCheck,
          at: rise > Self.slowestRise ? server.options["downinter"] ?? server.options["inter"] ?? server.line : nil,
          "\(backend.name) needs up to \(Int(rise.rounded(.up))) s to mark a new primary UP.",
          instead: backend.forEachServer("downinter 3s fastinter 1s rise 2")
        ),
        Finding(
          .proxyResolvesOnce,
          at: service?.hasFixedAddress == false && !server.options.has("resolvers") ? server.line : nil,
          "\(backend.name) looks up the names of its containers only when HAProxy starts.",
          instead: backend.resolving
        ),
      ]
    }
    // A new server comes first, so that it gets the corrections for each server, too.
    return missingMembers(in: backend) + [
      httpMode(in: backend), blind, wrongAnswer(in: backend), shortTimeout(in: backend),
    ] + ofServers
  }

  /// The line may be in `defaults`, on which the backends of other programs rely.
  private func httpMode(in backend: Backend) -> Finding? {
    let sections = ([(title: backend.title, directives: backend.directives)] + backend.entrances).uniqued(on: \.title)
      .filter { $0.directives["mode"]?.text == "http" }
    return Finding(
      .proxyModeHTTP,
      at: sections.first?.directives["mode"],
      "\(backend.name) is in mode http.",
      instead: sections.map { "mode tcp  # at the end of \($0.title)" }.joined(separator: "\n")
    )
  }

  /// The options with which a check reaches the members' REST API.
  private var checkOptions: String {
    let ports = Set(members.compactMap { $0.own["restapi.listen"]?.address.port })
    let tls = members.contains { $0.own.has("restapi.certfile") } ? " check-ssl ca-file CA_FILE" : ""
    return "check port \(ports.count > 1 ? "PORT_OF_ITS_API" : String(ports.first ?? 8008))\(tls)"
  }

  /// A finding that holds only if the backend is for writes.
  private func ofWrites(_ rule: AuditRule, in backend: Backend, at place: Setting?, _ problem: String, instead: String)
    -> Finding?
  {
    let question = backend.purpose == .writes ? nil : "Do clients write through \(backend.name)?"
    return Finding(
      rule,
      at: place,
      problem,
      kind: question == nil ? .mistake : .unclear,
      question: question,
      instead: instead
    )
  }

  private func blindCheck(in backend: Backend) -> Finding? {
    func finding(_ place: Setting?, _ what: String) -> Finding? {
      let options = backend.forEachServer(checkOptions + " on-marked-down shutdown-sessions")
      return ofWrites(
        .checkIgnoresRole,
        in: backend,
        at: place,
        "\(backend.name) \(what).",
        instead: backend.checkOfRole + "\n" + options
      )
    }
    if let path = backend.checkPath, Backend.replicaPaths.contains(path.text) {
      return finding(path, "checks \(path.text), which only replicas pass")
    }
    // One server may be an address that moves, and other programs may know the role.
    guard backend.servers.count > 1 || backend.servers.contains(where: \.isTemplate),
      !backend.directives.has("option external-check", "tcp-check send-binary"),
      !backend.servers.contains(where: { $0.options.has("agent-check", "track") })
    else { return nil }
    if let server = backend.servers.first(where: { !$0.isChecked && $0.line.value != nil }) {
      return finding(server.line, "does not check its servers")
    }
    guard let path = backend.checkPath else {
      return finding(
        backend.directives["option pgsql-check"] ?? backend.header,
        "checks only whether a server is there"
      )
    }
    return Backend.anyRolePaths.contains(path.text) && !backend.expectsRole
      ? finding(path, "checks \(path.text), which replicas pass, too") : nil
  }

  private func wrongAnswer(in backend: Backend) -> Finding? {
    guard let path = backend.checkPath, path.value != nil else { return nil }
    // The lines that go may have said how to connect.
    let connects = backend.directives.has("http-check connect", "tcp-check connect")
    let instead = backend.checkOfRole + (connects ? "\n" + backend.forEachServer(checkOptions) : "")
    if Backend.standbyLeaderPaths.contains(path.text) {
      let isClear = backend.purpose == .writes
      return Finding(
        .checkCannotPass,
        at: members.first?.cluster?.has("standby_cluster") == true ? nil : path,
        "\(backend.name) checks \(path.text), which only the leader of a standby cluster passes.",
        kind: isClear ? .mistake : .unclear,
        question: isClear && members.first?.stored != nil
          ? nil : "Does this cluster take writes through \(backend.name)?",
        instead: instead
      )
    }
    guard !members.isEmpty else { return nil }
    let known = Backend.leaderPaths.union(Backend.anyRolePaths).union(Backend.replicaPaths)
    if !known.contains(where: {
      path.text == $0 || $0 != "/" && path.text.contains($0.dropFirst()) && !Backend.replicaPaths.contains($0)
    }) {
      let problem = "Patroni does not know the path \(path.text), which \(backend.name) checks."
      return ofWrites(.checkCannotPass, in: backend, at: path, problem, instead: instead)
    }
    let expectation = backend.directives["http-check expect"].flatMap {
      $0.text.contains("master") && !$0.text.contains("primary") ? $0 : nil
    }
    return Finding(
      .checkCannotPass,
      at: expectation,
      "\(backend.name) expects the role master, which Patroni 4 calls primary.",
      instead: instead
    )
  }

  private func unreachableAPI(of server: Backend.Server, in backend: Backend) -> Finding? {
    guard backend.checkPath != nil, server.options.has("check"), let port = backend.checkPort(of: server),
      // Members on one host must differ in their ports.
      let member = members.first(where: { $0.isAt(server.address) && $0.port == server.address.port })
        ?? (Set(backend.servers.map(backend.checkPort)).count == 1 ? members.first : nil),
      let listening = member.own["restapi.listen"]?.address.port
    else { return nil }
    let hasTLS = member.own.has("restapi.certfile")
    let connection = (backend.directives["http-check connect"] ?? backend.directives["tcp-check connect"]).flatMap {
      $0.text.isEmpty ? nil : $0
    }
    func instead(_ options: String) -> String {
      let removal = connection.map { "\n\($0.key) default  # in place of \($0.key) \($0.text)" } ?? ""
      return "\(options)  # at the end of this line" + removal
    }
    if port != listening, port != member.own["restapi.connect_address"]?.address.port {
      return Finding(
        .checkCannotPass,
        at: server.line,
        "\(backend.name) checks port \(port), but Patroni listens on \(listening).",
        instead: instead("port \(listening)" + (hasTLS && backend.checksWithTLS(server) ? " check-ssl" : ""))
      )
    }
    guard hasTLS != backend.checksWithTLS(server), !hasTLS || member.own["restapi.certfile"]?.value != nil else {
      return nil
    }
    return Finding(
      .checkCannotPass,
      at: server.line,
      "\(backend.name) checks \(hasTLS ? "without" : "with") TLS, but Patroni's REST API \(hasTLS ? "uses" : "does not use") it.",
      instead: instead("port \(port) " + (hasTLS ? "check-ssl ca-file CA_FILE" : "no-check-ssl"))
    )
  }

  private func shortTimeout(in backend: Backend) -> Finding? {
    let limits =
      backend.directives["timeout tunnel"].map { [$0] }
      ?? (backend.entrances.map { $0.directives["timeout client"] } + [backend.directives["timeout server"]])
      .compactMap(\.self)
    let short = limits.compactMap { limit in limit.seconds(unit: 0.001).map { (limit, $0) } }.filter { $0.1 > 0 }.min {
      $0.1 < $1.1
    }
    guard let (limit, seconds) = short, seconds < Self.shortestTimeout else { return nil }
    return Finding(
      .proxyCutsSessions,
      at: limit,
      "\(backend.name) ends a session after \(Int(seconds)) s without traffic.",
      instead: "timeout tunnel 12h  # at the end of \(backend.title)"
    )
  }

  private func missingMembers(in backend: Backend) -> [Finding?] {
    guard backend.servers.allSatisfy({ !$0.isTemplate && $0.address.host != nil }) else { return [] }
    // The groups of Citus share a scope, and each has a leader of its own.
    let served = members.filter { member in backend.servers.contains { member.isAt($0.address) } }
    let groups = Set(served.compactMap { $0.own["citus.group"]?.value })
    return members.filter { $0.own["citus.group"].map { groups.contains($0.text) } ?? true }.map { member in
      // A name cannot be compared with a number.
      guard member.mayLead == true, let address = member.address, let host = address.host, !address.isLocal,
        backend.servers.allSatisfy({
          ($0.address.ipv4 == nil) == (address.ipv4 == nil) && !$0.address.isLocal && !member.isAt($0.address)
        })
      else { return nil }
      let (name, model) = (member.name ?? host, backend.servers[0])
      let label = backend.servers.contains { $0.name == name } ? host : name
      let line = (["server", label, "\(host):\(model.address.port ?? 5432)"] + model.sharedOptions).joined(
        separator: " "
      )
      let problem = "\(backend.name) has no server at \(host), where \(name) is."
      return ofWrites(
        .proxyMissesMember,
        in: backend,
        at: backend.header,
        problem,
        instead: "\(line)  # at the end of \(backend.title)"
      )
    }
  }
}

extension Backend {
  /// The last word counts, so this wins over all defaults.
  fileprivate func forEachServer(_ options: String) -> String {
    "\(options)  # at the end of each server line of \(title)"
  }

  fileprivate var checkOfRole: String { "option httpchk GET /primary  # in \(title), in place of its lines for checks" }

  fileprivate var resolving: String {
    let section = ["resolvers docker", "  parse-resolv-conf"].map { "\n\($0)  # at the end of the file" }.joined()
    return forEachServer("resolvers \(resolvers ?? "docker") init-addr last,libc,none")
      + (resolvers == nil ? section + ", once" : "")
  }
}

extension Backend.Server {
  /// The options in its own line that another server needs, too.
  fileprivate var sharedOptions: [String] {
    (Self.switches + Self.valued).compactMap { options[$0] }.filter { $0.line == line.line }.map {
      Self.switches.contains($0.key) ? $0.key : "\($0.key) \($0.value ?? "VALUE")"
    }
  }
}
