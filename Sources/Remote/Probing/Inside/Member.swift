import Configuration
import Model
import ClusterFacts
import State

/// One Patroni with its PostgreSQL; a host may have several.
struct Member {
  var site: Site
  let process: Survey.Process?
  private(set) var idleAccount: Survey.Account?
  private(set) var reply: MemberReply?
  var followUp: MemberReply?
  var wal: DivergedWAL?
  /// Whether its container accepted no connection in a time in which a health check was due.
  var getsNoChecks = false
  /// Why a reply is missing.
  var failure: String?

  static func all(at site: Site) -> [Member] {
    guard site.isMeant(toRun: "patroni") else { return [] }
    let running = (site.survey?.mains(of: "patroni") ?? []).map { Member(site: site, process: $0) }
    let idle = (site.survey?.idleMembers ?? []).prefix(Survey.mostInstances + 1).map { configured in
      var member = Member(site: site, process: nil, idleAccount: configured.account)
      member.site.learn(paths: ["PATRONI_YML": configured.file])
      if let unit = configured.unit { member.site.access.units["patroni"] = unit }
      return member
    }
    return running.isEmpty && idle.isEmpty ? [Member(site: site, process: nil)] : running + idle
  }

  /// Whether it is only a copy or an earlier version of the other's configuration, so that both could not run.
  func isSuperseded(by other: Member) -> Bool {
    guard process == nil, site.node == other.site.node, let reply, let theirs = other.reply else { return false }
    let (folder, port) = (reply.paths["DATA_DIRECTORY"], reply.rest("patroni")?.place)
    return folder != nil && folder == theirs.paths["DATA_DIRECTORY"]
      || port != nil && port == theirs.rest("patroni")?.place && other.process != nil
  }

  var name: String { reply?["name"] ?? site.patroniFile?["name"] ?? site.container?.aliases.last ?? site.node }
  /// Members of two clusters may have the same name and host.
  var id: String { "\(site.node) \(process?.id ?? 0) \(site.access.paths["PATRONI_YML"] ?? "")" }
  var scope: String? { reply?["scope"] ?? site.patroniFile?["scope"] }
  /// Of its PostgreSQL, as it tells the others.
  var address: String? { reply?["address"] ?? site.patroniFile?["postgresql.connect_address"] }
  /// That of its PostgreSQL; nil if it is not known.
  var port: Int? {
    reply?.serverAnswer?.place?.port ?? address?.split(separator: ":").dropFirst().last.flatMap { Int($0) }
  }
  var account: Survey.Account? { process?.account ?? idleAccount ?? site.survey?.owner ?? postmasters.first?.account }

  /// By the files alone, which may be templates.
  var configuredCluster: String? {
    site.patroniFile?["scope"].map { $0 + (site.patroniFile?["citus.group"].map { "/" + $0 } ?? "") }
  }

  var patroni: AskedProgram {
    var program = site.program("patroni", mains: process.map { [$0] } ?? [])
    if process == nil, reply?.rest("patroni")?.isUnasked == true { program.process = .unknown }
    return program
  }

  private var postgres: AskedProgram {
    var program = site.program("postgresql", mains: postmasters)
    guard program.process == .absent, let survey = site.survey else { return program }
    let mayRunUnseen = survey.unasked["postgresql"] != nil && port.map(survey.ports.contains) != false
    if mayRunUnseen || patroni.process == .unknown { program.process = .unknown }
    return program
  }

  /// Whether its server runs as a primary, or may do so as soon as it is thawed.
  var mayStillCommit: Bool {
    postgres.process != .absent && reply?.serverFacts?.isInRecovery != true && reply?.mayBusyServerCommit != false
  }

  /// The position that this standby must reach to show that it receives WAL; nil if its first answer has shown that.
  func awaitedPosition(among members: [Member]) -> LSN? {
    guard let facts = reply?.serverFacts, facts.isInRecovery == true, let own = facts.position else { return nil }
    let leaders = members.compactMap(\.reply).filter { $0.cluster == reply?.cluster && $0.isLeading }
    if let target = leaders.compactMap(\.serverFacts?.sendable).max(), target > own { return target }
    let lacksSource = reply?.isLeading == true && facts.isStreaming != true
    return lacksSource || reply?.reachesSender == false ? LSN(bytes: own.bytes &+ 1) : nil
  }

  /// Those that may be its own.
  var postmasters: [Survey.Process] {
    let all = site.survey?.mains(of: "postgresql") ?? []
    if let id = reply?.postmaster { return all.filter { $0.id == id } }
    return reply?.serverAnswer?.failure == "refused" ? [] : all
  }

  mutating func learn(_ reply: MemberReply) {
    self.reply = reply
    site.learn(paths: reply.paths)
    if let unit = process?.unit { site.access.units["patroni"] = unit }
    guard var container = site.container else { return }
    if let account { container.user = account.user == site.survey?.user ? nil : reply["user"] }
    if reply["scope"] != nil { container.superuser = reply["superuser"] }
    if !container.aliases.contains(name) { container.aliases.append(name) }
    site.container = container
  }

  var answer: InsideAnswers.Member {
    var member = InsideAnswers.Member(name, patroni: patroni, postgres: postgres)
    let agent = reply?.agent(named: name)
    member.agent = process != nil || agent?.facts != nil ? agent : nil
    member.server = postgres.process == .unknown ? nil : reply?.server(named: name)
    member.hasNoConnectionAtAll = reply?.serverAnswer?.failure == "full"
    member.isBusyPrimary = reply?.mayBusyServerCommit == true
    (member.isLoopRunning, member.reachesSender) = (reply?.isLoopRunning, reply?.reachesSender)
    member.laterPosition = followUp?.watchedPosition
    (member.freeBytes, member.data, member.wal) = (reply?.freeBytes, reply?.data, wal)
    (member.reachesStore, member.unreached) = (reply?.reachesStore, reply?.unreached ?? [:])
    return member
  }

  var unasked: [String] {
    guard let survey = site.survey else { return [] }
    if patroni.process == .unknown {
      let clause = "Patroni on \(site.node) could not be queried: its port answers, but its process was not found"
      return survey.unasked["patroni"] == nil ? [clause] : []
    }
    if postgres.process == .unknown, let reason = survey.unasked["postgresql"] {
      return ["PostgreSQL on \(name) could not be queried: \(reason)"]
    }
    guard process != nil || !postmasters.isEmpty else { return [] }
    let lacksRights = site.container == nil && ![0, account?.user].contains(site.survey?.user)
    func clause(_ subject: String, _ reason: String) -> String {
      "\(subject) could not be queried: \(reason)\(lacksRights ? "; add --sudo" : "")"
    }
    guard let reply, failure == nil else { return [clause(name, failure ?? MemberReply.unreadable)] }
    if patroni.isRunning, reply.rest("patroni") == nil { return [clause(name, MemberReply.unconfigured)] }
    let member = answer
    var clauses: [String] = []
    if process != nil, member.agent == nil, let problem = reply.rest("patroni")?.unanswered {
      clauses.append(clause("Patroni on \(name)", problem.words))
    }
    if member.agent?.listing != nil, member.agent?.configuration == nil, let problem = reply.rest("config")?.unanswered
    {
      clauses.append(clause("Patroni on \(name)", problem.words))
    }
    if let server = reply.serverAnswer, member.server?.facts == nil ? server.isUnasked : server.json["later"] == nil {
      clauses.append(clause("PostgreSQL on \(name)", server.unanswered.words))
    }
    return clauses
  }
}
