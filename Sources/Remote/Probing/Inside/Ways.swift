import Configuration
import Model
import ClusterFacts
import State

/// Works out where proxies and poolers lead.
struct Ways {
  private let routes: RouteMap
  /// Those of one cluster.
  private let members: [Member]
  private var entrances: [Entrance] { routes.entrances }
  private var replies: [String: EntranceReply] { routes.replies }

  init(_ routes: RouteMap, to members: [Member]) { (self.routes, self.members) = (routes, members) }

  /// The routes for writes to the members, and for a program without such a route, what it has instead.
  private var relevant: [Entrance] {
    entrances.map(\.program).distinct.flatMap { program -> [Entrance] in
      let all = entrances.filter { $0.program == program }
      let toMembers = all.filter { !routes.members(behind: $0).isEmpty }
      let own = toMembers.filter { routes.members(behind: $0).contains(where: isOwn) }
      // A route whose servers are all unknown may be the one that clients take, unless there is a known one.
      let unknown = all.filter { routes.members(behind: $0).isEmpty }
      let candidates = own.contains { $0.route?.isForWrites == true } ? own : own + unknown
      let forWrites = candidates.filter(followsPrimary)
      return forWrites.isEmpty ? Array(candidates.prefix(1)) : forWrites
    }
  }

  var answers: [AskedEntrance] { relevant.map(answer).distinct }

  var unasked: [String] {
    guard members.contains(where: { $0.reply?.serverAnswer?.identity != nil }) else { return [] }
    return relevant.filter {
      $0.program.trouble == nil && ($0.program.isRunning || $0.site.survey != nil) && followsPrimary($0)
        && way(of: $0) == .unknown
    }.map {
      "\($0.title) could not be queried for its route: \(obstacle(of: $0))"
    }
  }

  private func answer(_ entrance: Entrance) -> AskedEntrance {
    var answer = AskedEntrance(entrance.program, way(of: entrance))
    answer.followsPrimary = followsPrimary(entrance)
    answer.isForWrites = entrance.route?.isForWrites ?? true
    let reply = replies[entrance.site.node]
    answer.adminSocket = entrance.isProxy ? reply?.adminSocket : nil
    answer.console = entrance.isProxy ? nil : entrance.route?.port.flatMap { reply?.consoles[$0] }
    answer.hasFixedMembers = routes.hasFixedMembers(entrance)
    answer.members = routes.members(behind: entrance).filter(isOwn).map(\.name)
    for target in entrance.route?.targets ?? [] {
      let (proxy, member) = (routes.proxy(at: target, from: entrance), member(at: target, from: entrance))
      if routes.isUnreached(target, from: entrance), let name = proxy?.site.node ?? member ?? target.host {
        answer.unreached[name] = target.address
      }
    }
    for (server, target) in routes.statistics(of: entrance) {
      guard let name = target.flatMap({ member(at: $0, from: entrance) }) else { continue }
      answer.checked.append(name)
      if server.isDisabled {
        answer.disabled.append(name)
        let serverName = "\(server.backend)/\(server.name)"
        if serverName.isHarmless { answer.serverNames[name] = serverName }
      } else if server.isLost, !server.isUp {
        answer.lost.append(name)
      }
    }
    for member in members where member.getsNoChecks {
      if routes.proxies(thatMayLack: member).contains(where: { $0.id == entrance.id }) {
        answer.lost.append(member.name)
      }
    }
    for other in entrances where other.program == entrance.program && other.route?.isForAnyStandby == true {
      guard let route = other.route, let port = route.port, [.nowhere, .closed].contains(way(of: other)) else {
        continue
      }
      let named = route.targets.compactMap { member(at: $0, from: other) }
      answer.deadReadPorts[port] = members.filter { $0.reply?.refusesReads == false }.map(\.name).filter(named.contains)
    }
    return answer
  }

  // MARK: - What the configuration names

  private func member(at target: Route.Target, from entrance: Entrance) -> String? {
    routes.member(at: target, from: entrance).flatMap { isOwn($0) ? $0.name : nil }
  }

  private func isOwn(_ member: Member) -> Bool { members.contains { $0.id == member.id } }

  private func followsPrimary(_ entrance: Entrance) -> Bool {
    guard let route = entrance.route else { return true }
    guard route.isForWrites, !entrance.isProxy, let target = route.targets.only else { return route.isForWrites }
    if let proxy = routes.proxy(at: target, from: entrance) { return followsPrimary(proxy) }
    return !target.isLocal && member(at: target, from: entrance) == nil
  }

  /// Whether a rule of the proxy may send clients to a backend without members, whatever this one's statistics show.
  private func mayDivert(_ entrance: Entrance) -> Bool {
    guard entrance.route?.isChosenByRule == true else { return false }
    guard let alternatives = routes.alternatives(to: entrance) else { return true }
    return !alternatives.allSatisfy { routes.members(behind: $0).contains(where: isOwn) }
  }

  // MARK: - What was answered

  private func sessions(through entrance: Entrance) -> [MemberReply.Answer] {
    members.compactMap { member in
      member.followUp?.way(entrance.id).flatMap {
        $0.connects || $0.isUnasked || member.reply?.mayBeCutOff == false ? $0 : nil
      }
    }
  }

  private func way(of entrance: Entrance) -> AskedEntrance.Way {
    switch entrance.program.process {
    case .absent: return .closed
    case .frozen where !sessions(through: entrance).contains { $0.identity != nil }: return .nowhere
    case .unknown: return .unknown
    // HAProxy's workers serve without their master.
    case .running, .frozen: break
    }
    let sessions = sessions(through: entrance)
    if let destination = destination(of: sessions) { return destination }
    if sessions.contains(where: { $0.connects && !$0.isUnasked }) {
      if refusal(by: entrance) != nil { return destination(of: pooledSessions(through: entrance)) ?? .unknown }
      // After a refused login, a pooler lets the next sessions of that user wait.
      return !entrance.isProxy && sessions.contains { $0.connects && $0.isUnasked } ? .unknown : .nowhere
    }
    if entrance.site.container?.lostNetworks?.isEmpty == false || isShutIn(entrance) { return .closed }
    if let port = entrance.route?.port, let open = entrance.site.survey?.ports, !open.isEmpty, !open.contains(port) {
      return .closed
    }
    guard sessions.isEmpty || sessions.contains(where: \.isUnasked) else {
      // Between hosts, a firewall may let in only clients.
      return entrance.site.container == nil ? presumedWay(of: entrance) : .closed
    }
    return presumedWay(of: entrance)
  }

  /// Nil if none of them has reached a server.
  private func destination(of sessions: [MemberReply.Answer]) -> AskedEntrance.Way? {
    let ended = sessions.filter { $0.identity != nil }
    // One session on a standby shows that writes may fail, wherever the others end.
    guard let session = ended.first(where: { $0.json["in_recovery"]?.boolean == true }) ?? ended.first else {
      return nil
    }
    guard let member = members.filter({ $0.reply?.serverAnswer?.identity == session.identity }).only else {
      return .unknown
    }
    // A failover may lie between the two rounds of questions.
    let hasKeptRole = member.reply?.serverFacts?.isInRecovery == session.json["in_recovery"]?.boolean
    return hasKeptRole ? .member(member.name) : .unknown
  }

  /// Why sessions fail although the way may work for the application; nil if nothing suggests that.
  private func refusal(by entrance: Entrance) -> String? {
    let sessions = sessions(through: entrance).filter(\.connects)
    guard !sessions.isEmpty else { return nil }
    if sessions.contains(where: { $0.failure == "full" }) { return "it has no connection left" }
    let presumed = presumedWay(of: entrance)
    guard presumed != .nowhere else { return nil }
    let following = (entrance.route?.targets ?? []).flatMap { routes.next(at: $0, from: entrance) }
    if sessions.contains(where: { $0.failure == "timeout" && $0.isAdmitted }),
      ([entrance] + following).contains(where: isPoolFull)
    {
      return "the pool is full, so a new session waits"
    }
    guard entrance.isProxy, !sessions.contains(where: \.isAdmitted) else { return nil }
    if case .member(let name) = presumed { return "it does not admit the members, but its statistics show \(name) UP" }
    return replies[entrance.site.node]?.isSelective == true ? "it does not admit the members" : nil
  }

  private func isPoolFull(_ pooler: Entrance) -> Bool {
    guard let limit = pooler.route?.poolLimit, let port = pooler.route?.targets.first?.port else { return false }
    return (replies[pooler.site.node]?.pooled[port] ?? 0) >= limit
  }

  /// The sessions of the poolers that go through this proxy.
  private func pooledSessions(through proxy: Entrance) -> [MemberReply.Answer] {
    entrances.filter { pooler in
      pooler.route?.targets.only.flatMap { routes.proxy(at: $0, from: pooler) }?.id == proxy.id
    }.flatMap(sessions)
  }

  /// Whether it listens only on its container's loopback, while a pooler looks for it from outside.
  private func isShutIn(_ entrance: Entrance) -> Bool {
    entrance.route?.host?.isLoopback == true
      && entrances.contains { pooler in
        (pooler.route?.targets ?? []).contains {
          routes.proxy(at: $0, from: pooler)?.id == entrance.id && routes.isUnreached($0, from: pooler)
        }
      }
  }

  /// Without a session: by a proxy's own statistics, and by the target that a pooler reaches.
  private func presumedWay(of entrance: Entrance) -> AskedEntrance.Way {
    guard replies[entrance.site.node] != nil else { return .unknown }
    let targets = entrance.route?.targets ?? []
    if !targets.isEmpty, targets.allSatisfy({ routes.isUnreached($0, from: entrance) }) { return .nowhere }
    let rows = routes.statistics(of: entrance)
    let open = rows.filter(\.server.isUp)
    if !rows.isEmpty, open.isEmpty { return .nowhere }
    let configured = entrance.isProxy ? open.only?.target : targets.only
    if let configured, routes.isUnreached(configured, from: entrance) { return .nowhere }
    let running = open.only.flatMap { routes.runningTarget(of: $0.server, configured: configured, in: entrance) }
    guard let target = running ?? configured, !mayDivert(entrance) else { return .unknown }
    if let next = routes.proxy(at: target, from: entrance).map(way) { return next == .closed ? .nowhere : next }
    return member(at: target, from: entrance).map { .member($0) } ?? .unknown
  }

  private func obstacle(of entrance: Entrance) -> String {
    if entrance.site.survey?.closed.contains(entrance.program.name) == true {
      return "its configuration may not be read" + (entrance.site.container == nil ? "; add --sudo" : "")
    }
    if entrance.program.process == .unknown {
      return entrance.site.survey?.unasked[entrance.program.name] ?? "its process was not found"
    }
    guard entrance.route?.port != nil else { return "its port for writes was not found" }
    let sessions = sessions(through: entrance)
    if sessions.contains(where: { $0.identity != nil }) {
      return "a session ends on a server that was not queried, or has changed its role"
    }
    if let refusal = refusal(by: entrance) { return refusal }
    if mayDivert(entrance) { return "a use_backend rule may choose a server outside the cluster" }
    if routes.isNearlyFull(members) { return "too few connections are free to try it" }
    if !members.contains(where: { routes.entrances(openTo: $0).contains { $0.id == entrance.id } }) {
      return "a login could end on a server outside the cluster"
    }
    return sessions.first(where: \.isUnasked)?.unanswered.words ?? "no member reaches it"
  }
}
