package import DockerAccess
package import HostAccess
package import Model
package import ClusterFacts

/// Asks a running cluster from inside: first all places what runs there, and then all those programs.
///
/// A last round follows when the clusters and their leaders are known: sessions through proxies and poolers, and a watch
/// on the standbys that are behind.
package struct Inquiry {
  var sites: [Site]
  var members: [Member] = []
  var entrances: [Entrance] = []
  /// By node.
  var replies: [String: EntranceReply] = [:]
  /// Why a node has no such reply.
  private var failures: [String: String] = [:]

  /// Seconds for a login.
  package static let allowance = 3
  /// The scripts end by themselves when a program hangs, so only a machine that is overloaded needs so many seconds more.
  static let slack = 15

  init(sites: [Site]) { self.sites = sites }

  package init(project: ComposeProject?, hosts: [HostCopy]) {
    sites =
      (project?.parts ?? []).map(Site.init)
      + hosts.compactMap { copy in HostAddress(copy.title).map { Site(copy, at: $0) } }
  }

  /// `patience` is the seconds that each answer may take.
  package mutating func ask(patience: Int, usesSudo: Bool) {
    let questions = Questions(patience: patience)
    learn(surveys: ScriptRun.all(sites.map(questions.survey), usesSudo: usesSudo, seconds: patience + Self.slack))
    let runs =
      members.map { questions.questions(for: $0, among: members, sites: sites) }
      + sites.map { questions.questions(for: entrances, at: $0) }
    learn(answers: ScriptRun.all(runs, usesSudo: usesSudo, seconds: patience + Self.slack))
    let routes = routes
    let followUps = members.map {
      questions.followUp(for: $0, along: routes, awaiting: $0.awaitedPosition(among: members))
    }
    learn(followUps: ScriptRun.all(followUps, usesSudo: usesSudo, seconds: patience + Self.slack))
    // Only now, since the other questions make connections, too.
    let waits = members.map { questions.arrival(at: $0, along: routes) }
    learn(arrivals: ScriptRun.all(waits, usesSudo: usesSudo, seconds: patience + Self.slack))
  }

  /// Counts the commits of each member that does not follow its leader.
  ///
  /// With `project`, the WAL of a container that does not run is read in a throwaway container.
  package mutating func readWAL(patience: Int, usesSudo: Bool, ofStoppedIn project: ComposeProject?) {
    let inquiry = WALInquiry(patience: patience, usesSudo: usesSudo, project: project)
    for indices in Dictionary(grouping: members.indices, by: { cluster(of: members[$0]) }).values {
      for (index, wal) in zip(indices, inquiry.readings(of: indices.map { members[$0] })) { members[index].wal = wal }
    }
  }

  var routes: RouteMap { RouteMap(members: members, entrances: entrances, replies: replies) }

  /// One for each site.
  mutating func learn(surveys: [ScriptRun.Reply?]) {
    for case (let index, let reply?) in surveys.enumerated() { sites[index].learn(reply) }
    (members, entrances) = (sites.flatMap(Member.all), sites.flatMap(Entrance.all))
  }

  /// One for each member, and then one for each site.
  mutating func learn(answers: [ScriptRun.Reply?]) {
    for case (let index, let reply?) in zip(members.indices, answers) {
      members[index].failure = reply.failure
      if let read = reply["answers"].flatMap({ MemberReply($0, having: "rest") }) { members[index].learn(read) }
    }
    for case (let site, let reply?) in zip(sites, answers.dropFirst(members.count)) {
      if let failure = reply.failure {
        failures[site.node] = failure
      } else {
        replies[site.node] = EntranceReply(reply)
      }
    }
    members = members.reduce(into: []) { kept, member in
      if !kept.contains(where: member.isSuperseded) { kept.append(member) }
    }
    sites = sites.map { site in members.filter { $0.site.node == site.node }.only?.site ?? site }
  }

  /// One for each member.
  mutating func learn(followUps: [ScriptRun.Reply?]) {
    for case (let index, let reply?) in zip(members.indices, followUps) {
      members[index].followUp = reply["answers"].flatMap { MemberReply($0, having: "ways") }
      if members[index].followUp == nil { members[index].failure = reply.failure ?? MemberReply.unreadable }
    }
  }

  /// One for each member.
  mutating func learn(arrivals: [ScriptRun.Reply?]) {
    for (index, reply) in zip(members.indices, arrivals) { members[index].getsNoChecks = reply?["nothing"] != nil }
  }

  /// False if nothing at all is known of the present.
  package var hasAnswers: Bool { sites.contains { $0.failure == nil } }

  /// One for each cluster, and at least one.
  package func answers(at instant: Instant) -> [InsideAnswers] {
    let names = members.map(cluster).distinct
    return (names.isEmpty ? [nil] : names).map { name in
      let own = members.filter { cluster(of: $0) == name }
      let (ways, stores) = (Ways(routes, to: own), StoreHealth(sites: sites, members: own))
      var answers = InsideAnswers(at: instant)
      answers.cluster = name
      (answers.members, answers.stores, answers.entrances) = (own.map(\.answer), stores.answers, ways.answers)
      let clauses = [
        sites.flatMap(unasked), own.flatMap(\.unasked), strangers(to: answers), stores.unasked, ways.unasked,
      ]
      answers.unasked = clauses.joined().distinct
      return answers
    }
  }

  /// A member that could not tell its cluster belongs to that of the members which are configured like it.
  private func cluster(of member: Member) -> String? {
    if let told = member.reply?.cluster { return told }
    let alike = members.filter { $0.configuredCluster == member.configuredCluster }.compactMap(\.reply?.cluster)
    return alike.distinct.only ?? member.configuredCluster
      ?? members.compactMap { $0.reply?.cluster ?? $0.configuredCluster }.distinct.only
  }

  private func unasked(at site: Site) -> [String] {
    var clauses: [String] = []
    if needsScript(site), let failure = site.failure ?? failures[site.node] {
      clauses.append("\(site.node) could not be queried: \(failure.prefix { $0 != ";" })")
    }
    if let reason = site.survey?.unasked["patroni"] {
      clauses.append("Patroni on \(site.node) could not be queried: \(reason)")
    }
    if members.count(where: { $0.site.node == site.node }) > Survey.mostInstances {
      clauses.append("\(site.node) could not be queried: it has more than \(Survey.mostInstances) members")
    }
    return clauses
  }

  /// etcd is asked through the network, and so is a proxy or pooler without a shell.
  private func needsScript(_ site: Site) -> Bool {
    site.container == nil || site.isMeant(toRun: "patroni")
      || !site.lacksShell && entrances.contains { $0.site.node == site.node }
  }

  /// Clauses on the members that run somewhere else.
  private func strangers(to answers: InsideAnswers) -> [String] {
    if members.isEmpty, sites.allSatisfy({ $0.failure == nil || $0.container != nil }) {
      return ["no member could be queried: Patroni was found nowhere"]
    }
    let known = Set(answers.members.map(\.name))
    let listed = answers.members.flatMap { $0.agent?.listing?.members ?? [] }.filter { member in
      let hosts = [member.name, member.place?.host].compactMap(\.self)
      return !known.contains(member.name) && !sites.contains { $0.failure != nil && hosts.contains(where: $0.isCalled) }
    }
    let reason =
      sites.contains { $0.container == nil } ? "it is on none of the hosts that answered" : "it is not in this project"
    return listed.map { "\($0.name.isHarmless ? $0.name : "a member") could not be queried: \(reason)" }
  }

  /// Adds the real paths, users and units.
  package func complete(_ host: HostFacts) -> HostFacts {
    var host = host
    if let containers = host.containers {
      host.containers = containers.map { old in sites.compactMap(\.container).first { $0.name == old.name } ?? old }
    } else if let site = sites.first(where: { $0.container == nil && $0.node == host.name }) {
      host.access = site.access
    }
    return host
  }
}
