import Algorithms
package import Diagnosis
import Model

extension Present {
  /// The answers of the cluster that a log is about, under the log's names; nil if no member has been found.
  package init?(_ answers: InsideAnswers, about observations: Observations) {
    let directory = observations.log.directory
    func canonical(_ name: String) -> String {
      let node = answers.members.first { $0.name == name }?.patroni.node
      return directory.canonical(name) ?? node.flatMap { directory.canonical($0) } ?? name
    }
    func renamed(_ places: [String: String]) -> [String: String] {
      Dictionary(places.map { (canonical($0), $1) }, uniquingKeysWith: min)
    }
    let own = answers.members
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
    siteLimit = cluster.configuration?["synchronous_cross_site"].flatMap {
      ["local_only", "remote_only"].contains($0.lowercased()) ? $0 : nil
    }
    (stores, unasked, arguments) = (answers.stores, answers.unasked, answers.arguments)
    members = own.map { answer in
      var member = AskedMember(canonical(answer.name), answer, in: cluster)
      member.unreached = renamed(answer.unreached)
      return member
    }
    entrances = answers.entrances.map { answer in
      var entrance = answer
      if case .member(let name) = answer.way { entrance.way = .member(canonical(name)) }
      if answer.way == .nowhere, !answer.program.isProxy,
        observations.conditions.isJustResumed(pooler: answer.program.node, at: answers.at)
      {
        entrance.way = .unknown
      }
      // A way may be inferred, or lead to another database than the paused one.
      if let pause = observations.conditions.openPause, !answer.program.isProxy,
        observations.log.name(of: pause.source) == answer.program.node
      {
        entrance.way = .nowhere
      }
      (entrance.lost, entrance.disabled) = (answer.lost.map(canonical), answer.disabled.map(canonical))
      (entrance.members, entrance.unreached) = (answer.members.map(canonical), renamed(answer.unreached))
      let checked = answer.checked.map(canonical)
      // Without its statistics, only its log tells this.
      entrance.lost += observations.conditions.membersLost(byProxy: answer.program.node).filter {
        entrance.way != .member($0) && answer.program.isProxy && !checked.contains($0)
      }
      entrance.deadReadPorts = answer.deadReadPorts.mapValues { $0.map(canonical) }
      return entrance
    }
    values["CITUS_GROUP"] = answers.cluster?.split(separator: "/").dropFirst().last.flatMap { Int($0) }.map { "\($0)" }
    let limit = own.firstNonNil { $0.server?.facts?.settings["max_connections"] }.flatMap { Int32($0) }
    values["MAX_CONNECTIONS"] = limit.map { "\(Int($0) * 3 / 2)" }
    // Compose knows all of its containers, while a host may have been left out.
    let isOnHosts = own.contains { $0.patroni.container == nil }
    let asked = answers.members.map { canonical($0.name) }
    // A proxy may have servers that are no members.
    let logged = known.members.map(\.name).filter(observations.log.isNamedBesideProxy)
    for name in (cluster.members.map(\.name) + (isOnHosts ? logged : [])).distinct
    where !asked.contains(name) {
      add(unasked: name, in: cluster, isOnHost: isOnHosts)
    }
    if faults.isEmpty, unasked.isEmpty { unasked = unproven }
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
    unasked.append("\(name) was not queried")
    if isOnHost { arguments.append("ssh://\(cluster.member(name).place?.host ?? name)") }
  }
}
