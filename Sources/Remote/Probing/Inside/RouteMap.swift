import Configuration
import Model
import ClusterFacts
import State

/// Tells which members the routes of proxies and poolers name, and through which routes a member may log in.
struct RouteMap {
  let members: [Member]
  let entrances: [Entrance]
  /// By node.
  let replies: [String: EntranceReply]

  /// A pooler, a proxy and a member's own pooler; the limit also ends a loop.
  private static let longestChain = 3
  /// Nobody wants to wait longer for a health check, in seconds.
  private static let longestCheckInterval: Double = 10

  func isUnreached(_ target: Route.Target, from entrance: Entrance) -> Bool {
    target.address.flatMap { replies[entrance.site.node]?.unreached.contains($0) } == true
  }

  /// A proxy's statistics on the route's servers, each with its line in the configuration.
  func statistics(of entrance: Entrance) -> [(server: EntranceReply.Server, target: Route.Target?)] {
    guard entrance.isProxy, let route = entrance.route else { return [] }
    return (replies[entrance.site.node]?.servers ?? []).filter { $0.backend == route.name }.map { server in
      (server, route.targets.first { $0.name == server.name })
    }
  }

  /// Where the running proxy connects, which `set server` or an old DNS answer makes differ from the configuration.
  func runningTarget(of server: EntranceReply.Server, configured: Route.Target?, in proxy: Entrance) -> Route.Target? {
    guard let running = server.address else { return configured }
    guard let configured, let host = configured.host, running.port == configured.port else { return running }
    let reply = replies[proxy.site.node]
    return [host, reply?.resolved[host], reply?.resolvedIPv6[host]].contains(running.host) ? configured : running
  }

  /// The routes that a connection to this route's port may take, including itself; nil if one of them is not known.
  func alternatives(to entrance: Entrance) -> [Entrance]? {
    guard let route = entrance.route else { return nil }
    let siblings = entrances.filter { $0.program == entrance.program }
    guard entrance.isProxy else {
      // A pooler prefers a named database to `*`.
      guard route.name == "*" else { return [entrance] }
      return siblings.filter { $0.route?.port == route.port && $0.route?.host == route.host }
    }
    let names = route.otherBackends.union([route.name])
    guard names.isSubset(of: siblings.compactMap(\.route?.name)) else { return nil }
    return siblings.filter { $0.route.map { names.contains($0.name) } == true }
  }

  /// The routes without statistics that resolved this standby's name before its container last started.
  ///
  /// Docker may have given it another address then. HAProxy logs nothing about that, as the server was DOWN before.
  func proxies(thatMayLack member: Member) -> [Entrance] {
    guard member.site.container != nil, member.reply?.serverFacts?.isInRecovery == true, let age = member.patroni.age
    else { return [] }
    return entrances.filter { proxy in
      guard let interval = proxy.route?.fixedCheckInterval, interval <= Self.longestCheckInterval,
        proxy.program.isRunning, proxy.program.age ?? 0 > age, statistics(of: proxy).isEmpty
      else { return false }
      return members(behind: proxy).contains { $0.id == member.id }
    }
  }

  // MARK: - What a route is meant to lead to

  /// The routes of the proxy or pooler that listens at a target.
  func next(at target: Route.Target, from entrance: Entrance) -> [Entrance] {
    entrances.filter {
      $0.isProxy != entrance.isProxy && $0.route?.port == target.port && isAt($0.site, target, from: entrance)
    }
  }

  func proxy(at target: Route.Target, from pooler: Entrance) -> Entrance? {
    next(at: target, from: pooler).first(where: \.isProxy)
  }

  func member(at target: Route.Target, from entrance: Entrance) -> Member? {
    if let exact = members.filter({ $0.address != nil && $0.address == target.address }).only { return exact }
    let near = members.filter { isAt($0.site, target, from: entrance) }
    if let listening = near.filter({ $0.port == target.port }).only { return listening }
    for pooler in next(at: target, from: entrance) where !pooler.isProxy {
      if let pooled = pooler.route?.targets.only.flatMap({ member(at: $0, from: pooler) }) { return pooled }
    }
    guard !near.isEmpty else { return members.filter { $0.name == target.name }.only }
    // Another port of a member's host belongs to another server, unless the route names the member.
    return near.filter { $0.port == nil || target.port == nil || $0.name == target.name || $0.site.container != nil }
      .only
  }

  func members(behind entrance: Entrance) -> [Member] {
    (entrance.route?.targets ?? []).flatMap { target -> [Member] in
      if let proxy = proxy(at: target, from: entrance) { return members(behind: proxy) }
      return member(at: target, from: entrance).map { [$0] } ?? []
    }
  }

  /// A route's only target may be a floating address, unless it is one that the member has for its own.
  func hasFixedMembers(_ entrance: Entrance) -> Bool {
    guard let route = entrance.route, route.hasAllTargets else { return false }
    return route.targets.allSatisfy { target in
      if let proxy = proxy(at: target, from: entrance) { return hasFixedMembers(proxy) }
      guard let member = member(at: target, from: entrance) else { return false }
      let isOwnAddress =
        target.isLocal || target.address == member.address || member.site.names.contains { $0 == target.host }
      return route.targets.count > 1 || isOwnAddress
    }
  }

  private func isAt(_ site: Site, _ target: Route.Target, from entrance: Entrance) -> Bool {
    isSurelyAt(site, target, from: entrance) || !target.isLocal && target.host.map(site.isCalled) == true
  }

  // MARK: - Where a password may go

  /// The routes on which a session can end nowhere but in this member's cluster.
  func entrances(openTo member: Member) -> [Entrance] {
    guard let cluster = member.reply?.cluster, member.reply?.serverAnswer?.failure != "login" else { return [] }
    let own = members.filter { $0.reply?.cluster == cluster }
    guard !isNearlyFull(own) else { return [] }
    return entrances.filter { leadsOnly(to: own, $0, hops: Self.longestChain) }
  }

  /// Only if the superuser has an MD5 secret on all servers that told, since a standby that lags may have an old one.
  func allowsMD5(for member: Member) -> Bool {
    guard let reply = member.reply, reply.hasMD5Secret == true else { return false }
    return !members.contains { $0.reply?.cluster == reply.cluster && $0.reply?.hasMD5Secret == false }
  }

  /// A pooler would keep the superuser's sessions, which take the last free connections and then the reserved ones.
  func isNearlyFull(_ cluster: [Member]) -> Bool {
    cluster.compactMap(\.reply).contains {
      $0.serverAnswer?.failure == "full" || $0.serverFacts?.freeConnections.map { $0 <= cluster.count } == true
    }
  }

  private func leadsOnly(to own: [Member], _ entrance: Entrance, hops: Int) -> Bool {
    guard hops > 0, let port = entrance.route?.port, let alternatives = alternatives(to: entrance),
      entrance.program.isRunning || entrance.program.isFrozen,
      entrance.site.survey?.foreignPorts.contains(port) != true
    else { return false }
    var open: [Route.Target] = []
    for alternative in alternatives {
      guard let targets = reachableTargets(of: alternative) else { return false }
      open += targets
    }
    return !open.isEmpty
      && open.allSatisfy { target in
        let following = next(at: target, from: entrance).filter { isSurelyAt($0.site, target, from: entrance) }
        return own.contains { isServer(of: $0, at: target, from: entrance) }
          || !following.isEmpty && following.allSatisfy { leadsOnly(to: own, $0, hops: hops - 1) }
      }
  }

  /// Those of the configuration and those of the running proxy; nil if one of them is not known.
  private func reachableTargets(of entrance: Entrance) -> [Route.Target]? {
    guard let route = entrance.route, route.hasAllTargets else { return nil }
    var targets = route.targets
    for (server, configured) in statistics(of: entrance) where server.isUp || !server.isLost {
      guard let running = runningTarget(of: server, configured: configured, in: entrance) else { return nil }
      targets.append(running)
    }
    return targets.distinct.filter { !isUnreached($0, from: entrance) }
  }

  private func isServer(of member: Member, at target: Route.Target, from entrance: Entrance) -> Bool {
    guard !member.postmasters.isEmpty, target.port != nil else { return false }
    let isAdvertised = !target.isLocal && target.address != nil && target.address == member.address
    return isAdvertised || target.port == member.port && isSurelyAt(member.site, target, from: entrance)
  }

  /// A similar name is not enough, since `db1` may be another host in another domain.
  private func isSurelyAt(_ site: Site, _ target: Route.Target, from entrance: Entrance) -> Bool {
    let address = target.host.map { replies[entrance.site.node]?.resolved[$0] ?? $0 }
    if target.isLocal || address?.isLoopback == true { return site.loopback == entrance.site.loopback }
    guard let address else { return false }
    return site.names.contains(address) || site.survey?.addresses.contains(address) == true
  }
}
