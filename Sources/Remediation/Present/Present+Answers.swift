import Algorithms
package import Diagnosis
import Model

extension Present {
  /// The answers of the cluster that a log is about, under the log's names; nil if no member has been found.
  package init?(_ answers: InsideAnswers, about observations: Observations) {
    let directory = observations.directory
    func logged(_ name: String) -> String? {
      directory.canonical(name)
        ?? answers.members.first { $0.name == name }.flatMap { directory.canonical($0.patroni.node) }
    }
    func canonical(_ name: String) -> String { logged(name) ?? name }
    func renamed(_ places: [String: String]) -> [String: String] {
      Dictionary(places.map { (canonical($0), $1) }, uniquingKeysWith: min)
    }
    let scopes = answers.members.filter { logged($0.name) != nil }.compactMap(\.cluster).distinct
    let scope = scopes.first ?? answers.members.firstNonNil(\.cluster)
    let own = answers.members.filter { $0.cluster ?? scope == scope }
    guard !own.isEmpty else { return nil }

    var raw = ClusterAnswers()
    for var member in own {
      member.agent?.givenName = canonical(member.name)
      member.server?.givenName = canonical(member.name)
      raw.agents += [member.agent].compacted()
      raw.servers += [member.server].compacted()
    }
    let known = observations.cluster(store: nil)
    let cluster = ObservedCluster(raw, reported: known, askedAt: answers.at)
    self.init(at: answers.at)
    (self.scope, leader, isPaused) = (cluster.scope, cluster.leader.name, cluster.isPaused)
    isLockRead = cluster.listedBy == .dcs && Set(cluster.lockHolders).count < 2
    isStandbyCluster = cluster.members.contains { [$0.role?.value, $0.agent?.role].contains("standby_leader") }
    (stores, unasked, arguments) = (answers.stores, answers.unasked, answers.arguments)
    members = own.map { answer in
      var member = AskedMember(canonical(answer.name), answer, in: cluster)
      member.unreached = renamed(answer.unreached)
      return member
    }
    entrances = answers.entrances.filter { entrance in
      entrance.members.isEmpty || entrance.members.contains(where: own.map(\.name).contains)
    }.map { answer in
      var entrance = answer
      if case .member(let name) = answer.way { entrance.way = .member(canonical(name)) }
      // A way may be inferred, or lead to another database than the paused one.
      if let pause = observations.openPause, !answer.program.isProxy,
        observations.name(of: pause.source) == answer.program.node
      {
        entrance.way = .nowhere
      }
      (entrance.lost, entrance.disabled) = (answer.lost.map(canonical), answer.disabled.map(canonical))
      (entrance.members, entrance.unreached) = (answer.members.map(canonical), renamed(answer.unreached))
      // Without its statistics, only its log tells this.
      entrance.lost += observations.unresolvedMembers(ofProxy: answer.program.node).filter {
        entrance.way != .member($0) && answer.program.isProxy
      }
      entrance.deadReadPorts = answer.deadReadPorts.mapValues { $0.map(canonical) }
      return entrance
    }
    values["CITUS_GROUP"] = scope?.split(separator: "/").dropFirst().last.flatMap { Int($0) }.map { "\($0)" }
    let limit = own.firstNonNil { $0.server?.facts?.settings["max_connections"] }.flatMap { Int32($0) }
    values["MAX_CONNECTIONS"] = limit.map { "\(Int($0) * 3 / 2)" }
    // Compose knows all of its containers, while a host may have been left out.
    let isOnHosts = own.contains { $0.patroni.container == nil }
    let asked = answers.members.map { canonical($0.name) }
    for name in (cluster.members.map(\.name) + (isOnHosts ? known.members.map(\.name) : [])).distinct
    where !asked.contains(name) {
      add(unasked: name, in: cluster, isOnHost: isOnHosts)
    }
    unasked += scopes.dropFirst().map { "the answers of the cluster \($0) were not judged" }
    if faults.isEmpty, unasked.isEmpty { unasked = gaps }
  }

  /// Such a member is what Patroni's list says of it.
  private mutating func add(unasked name: String, in cluster: ObservedCluster, isOnHost: Bool) {
    let unknown = InsideAnswers.Member(
      name,
      patroni: AskedProgram("patroni", on: name, .unknown),
      postgres: AskedProgram("postgresql", on: name, .unknown)
    )
    members.append(AskedMember(name, unknown, in: cluster))
    guard !unasked.contains(where: { $0.contains(name) }) else { return }
    unasked.append("\(name) was not asked")
    if isOnHost { arguments.append("ssh://\(cluster.member(name).place?.host ?? name)") }
  }

  /// All that an all-clear needs has to be shown.
  private var gaps: [String] {
    members.filter { !$0.condition.isGood }.map { "no answer shows the state of \($0.name)" }
      + members.filter { $0.usesStore == nil }.map { "no answer shows that \($0.name) reads the DCS" }
      + entrances.filter { $0.followsPrimary && $0.way == .unknown }.map {
        "no answer shows where \($0.program.title) leads"
      }
      + (primary == nil ? ["no answer shows a leader"] : [])
  }
}

extension AskedMember {
  /// A lag that no standby makes up for within seconds.
  private static let farBehind = 1 << 30
  private static let walFile = 16 << 20

  fileprivate init(_ name: String, _ answer: InsideAnswers.Member, in cluster: ObservedCluster) {
    self.init(name, patroni: answer.patroni, postgres: answer.postgres)
    let observed = cluster.member(name)
    switch cluster.condition(of: observed, leader: cluster.leader) {
    case .settled(let settled): condition = settled
    case .busy(let state): task = patroni.trouble == nil ? String(state.prefix { $0 != "," }) : nil
    }
    // Patroni and its list go on telling of a server that has just stopped or hangs.
    if observed.server == nil,
      postgres.isFrozen || postgres.isRunning && task == nil && observed.serverProblem?.failure == .silent
    {
      (condition, task) = (.unreachable, nil)
    } else if postgres.process == .absent, task == nil, condition != .startFailed || !patroni.isRunning {
      condition = .down
    }
    isPrimary = condition == .primary || condition == .leader && observed.isInRecovery?.value != true
    (timeline, isServerAsked) = (observed.timeline?.value, answer.server != nil)
    position = observed.position?.value
    isAgentSilent = observed.agentProblem.map { $0.failure != .unwilling } ?? false
    let isCutOff = answer.reachesStore == false || observed.agent?.isFailsafeActive == true && isPrimary
    usesStore = isCutOff ? false : cluster.isStoreSeen(by: observed)
    isDiskFull = answer.freeBytes.map { $0 < Self.walFile }
    let lag = observed.lag?.value ?? 0
    replay =
      observed.isReplayPaused?.value == true
      ? .paused : observed.server?.isReplayStuck == true ? .stuck : lag >= Self.farBehind ? .behind(bytes: lag) : nil
    refusal = observed.server.flatMap { $0.doCommitsWait ? .commitsWait : $0.isReadOnly ? .readOnly : nil }
  }
}
