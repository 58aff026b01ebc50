package import Model

/// The health, at the end of the log, of every program that a write depends on.
package struct Chain: Hashable, Sendable {
  package enum Health: Sendable {
    case broken, unknown, working
  }

  package struct ChainPart: Hashable, Sendable {
    package var name: String
    package var health: Health
    /// Its role or its trouble.
    package var note = ""
  }

  /// Client, pooler and proxy, as far as they have logs.
  package var way: [ChainPart] = []
  package var members: [ChainPart] = []
  /// The members of the DCS; a part without a name is the DCS as a whole.
  package var store: [ChainPart] = []
  /// The last state of each member of the DCS, which may then log nothing for days.
  package var storeStates: [String: Health] = [:]
}

/// Reads the chain off the tracks.
package struct ChainReader {
  private let observations: Observations
  private let writes: WritesTrack
  private let end: EndState
  private let cluster: Cluster
  private let programs: [(source: SourceID, component: Component)]
  private let storeStates: [String: Chain.Health]

  private var log: IdentifiedLog { observations.log }
  private var conditions: Conditions { observations.conditions }

  /// `programs` include those whose events are no longer held, and `earlier` is the chain before the held events.
  package init(
    _ observations: Observations,
    writes: WritesTrack,
    end: EndState,
    cluster: Cluster,
    programs: [(source: SourceID, component: Component)],
    earlier: Chain?
  ) {
    let states = observations.tracks.store.members.tracks.mapValues { spans -> Chain.Health in
      spans.last?.state == .down ? .broken : spans.last?.state == .running ? .working : .unknown
    }
    storeStates = states.merging(earlier?.storeStates ?? [:]) { own, _ in own }
    (self.observations, self.writes, self.end, self.cluster) = (observations, writes, end, cluster)
    self.programs = programs.filter { !observations.log.leftOutSources.contains($0.source) }
  }

  package var chain: Chain {
    let between = observations.tracks.poolers.members.isEmpty ? [pooler, proxy] : [proxy, pooler]
    return Chain(
      way: ([client] + between).compactMap(\.self),
      members: cluster.members.map(part).sorted { $0.name < $1.name },
      store: store,
      storeStates: storeStates
    )
  }

  // MARK: - The way to the primary

  private var client: Chain.ChainPart? {
    let clients = observations.tracks.clients
    let lines = [clients.writesSucceeded.last, clients.writesFailed.last].compactMap(\.self)
    let others = clients.outsiders.clients.filter { $0.value.use != .unrelated }.keys
    let names = Set((lines.map(\.source) + others).map(observations.log.name))
    guard !names.isEmpty else { return nil }
    let isWriting = clients.writesSucceeded.last.map { log.lastAt <= $0.at + clients.longestPause } ?? false
    return Chain.ChainPart(
      name: log.sources.count > 1 ? names.only ?? "clients" : "clients",
      health: writes.atEnd == .fail ? .broken : end.doWritesWork && isWriting ? .working : .unknown
    )
  }

  private var pooler: Chain.ChainPart? {
    let poolers = observations.tracks.poolers
    let isDown = observations.tracks.routes.stoppedPooler.map { poolers.members[$0.by.source] == nil } ?? false
    let refuses = conditions.poolerRefusal != nil || conditions.poolerWithoutServer != nil
    return part(.pooler, .pooler, isBroken: isDown || refuses || conditions.openPause != nil, isBack: false)
  }

  private var proxy: Chain.ChainPart? {
    let proxies = observations.tracks.proxies
    let isClosed =
      observations.tracks.routes.withoutServer.contains { $0.window.to == nil } || conditions.proxyRefusal != nil
    let outage = writes.outages.last.flatMap { $0.window.to == nil ? $0.window : nil }
    let leader = end.members.first { $0.part == .leader }?.name
    let last = outage.flatMap { proxies.transitions.within($0).last { proxies.isForWrites($0, to: leader ?? "") } }
    return part(.proxy, .route, isBroken: isClosed, isBack: last?.isUp == true)
  }

  /// A program that hangs logs nothing, so the lack of a break counts only while writes work.
  private func part(_ role: ComponentRole, _ link: Link, isBroken: Bool, isBack: Bool) -> Chain.ChainPart? {
    guard let name = programs.first(where: { $0.component.role == role })?.component.name else { return nil }
    let isBroken =
      isBroken || writes.breaks.contains { $0.link == link && $0.window.to == nil }
      || conditions.lostEntrance(role) != nil
    return Chain.ChainPart(name: name, health: isBroken ? .broken : end.doWritesWork || isBack ? .working : .unknown)
  }

  // MARK: - Members

  private func part(of member: Member) -> Chain.ChainPart {
    let tracks = end.members.first { $0.name == member.name }
    let (health, note): (Chain.Health, String) =
      switch member.stateAtEnd {
      case .stopped: (.broken, "stopped")
      case .unreachable: (.broken, "does not answer")
      case .startFailed: (.broken, "does not start")
      case .diverged: (.broken, "diverged")
      case .unknown: (.unknown, tracks.flatMap { agentNote(on: $0) ?? $0.server?.current?.rawValue } ?? "")
      case .running, .streaming: tracks.map(work) ?? (.unknown, "")
      }
    return Chain.ChainPart(name: member.name, health: health, note: note)
  }

  private func agentNote(on member: MemberEnd) -> String? {
    member.agent.map { "\(end.agentName) \($0.value == .detached ? "killed" : $0.value.rawValue)" }
  }

  private func work(of member: MemberEnd) -> (Chain.Health, String) {
    guard let server = member.server?.current, case let role = server.rawValue else { return (.unknown, "") }
    let open = Set(writes.breaks.filter { $0.window.to == nil }.map(\.link))
    // Clients are the first to notice a lost primary, so its work shows only in their writes, or in another break.
    let isServing = end.doWritesWork || (!open.isEmpty && open.isSubset(of: [.pooler, .route]))
    if member.dcs != nil { return (member.part == .leader && end.doWritesWork ? .working : .broken, "\(role), no DCS") }
    if let note = agentNote(on: member) {
      return (member.agent?.value == .silent ? .unknown : .broken, "\(role), \(note)")
    }
    return switch member.condition {
    case _ where cutOff.contains(member.name): (.unknown, "\(role), DCS errors")
    case .primary: (.broken, "primary, not the leader")
    case .leader where server == .standby:
      end.isAtWork && !end.doWritesWork ? (.working, "standby leader") : (.unknown, "leader, read-only")
    case .leader where open.contains(.synchrony): (.broken, "\(role), commits wait")
    case .leader: (isServing ? .working : .unknown, role)
    case _ where member.replication?.value == .broken: (.unknown, "\(role), not streaming")
    default: (server == .running ? .unknown : .working, role)
    }
  }

  // MARK: - The DCS

  private var cutOff: [String] { conditions.storeAtEnd.cutOff.filter { !conditions.end(of: $0).isAgentGone } }

  private var store: [Chain.ChainPart] {
    let history = observations.tracks.store
    let lacksQuorum = history.withoutQuorum.contains { $0.window.to == nil }
    let refuses = conditions.storeAtEnd.refusal != nil
    let names = programs.filter { $0.component.role == .dcs }.map { observations.log.name(of: $0.source) }
    // A member is only presumed to run, which failing requests put into doubt.
    let presumed: Chain.Health = cutOff.isEmpty && !lacksQuorum ? .working : .unknown
    let members = Set(names).union(history.members.tracks.keys).sorted().map { name in
      Chain.ChainPart(name: name, health: storeStates[name] == .working ? presumed : storeStates[name] ?? .unknown)
    }
    guard !lacksQuorum, !refuses else {
      let note = lacksQuorum ? "no quorum" : "refuses requests"
      return members + [Chain.ChainPart(name: "", health: .broken, note: note)]
    }
    return members.isEmpty && cluster.dcs != nil
      ? [Chain.ChainPart(name: "", health: .unknown, note: "no log")] : members
  }
}
