import Configuration
import Model
import Remediation
import State

/// One Patroni with its PostgreSQL; a host may have several.
struct Member {
  var site: Site
  let process: Survey.Process?
  private(set) var reply: MemberReply?
  var followUp: MemberReply?
  /// Why a reply is missing.
  var failure: String?

  static func all(at site: Site) -> [Member] {
    guard site.isMeant(toRun: "patroni") else { return [] }
    let running = (site.survey?.mains(of: "patroni") ?? []).map { Member(site: site, process: $0) }
    return running.isEmpty ? [Member(site: site, process: nil)] : running
  }

  var name: String { reply?["name"] ?? site.patroniFile?["name"] ?? site.container?.aliases.last ?? site.node }
  var scope: String? { reply?["scope"] ?? site.patroniFile?["scope"] }
  /// Of its PostgreSQL, as it tells the others.
  var address: String? { reply?["address"] ?? site.patroniFile?["postgresql.connect_address"] }
  /// That of its PostgreSQL; nil if it is not known.
  var port: Int? {
    reply?.serverAnswer?.place?.port ?? address?.split(separator: ":").dropFirst().last.flatMap { Int($0) }
  }
  var account: Survey.Account? { process?.account ?? site.survey?.owner ?? postmasters.first?.account }
  var patroni: AskedProgram { site.program("patroni", mains: process.map { [$0] } ?? []) }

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
    var member = InsideAnswers.Member(name, patroni: patroni, postgres: site.program("postgresql", mains: postmasters))
    member.cluster = reply?.cluster ?? scope.map { $0 + (site.patroniFile?["citus.group"].map { "/" + $0 } ?? "") }
    (member.agent, member.server) = (reply?.agent(named: name), reply?.server(named: name))
    member.freeBytes = reply?.freeBytes
    (member.reachesStore, member.unreached) = (reply?.reachesStore, reply?.unreached ?? [:])
    return member
  }

  var unasked: [String] {
    guard site.survey != nil, process != nil || !postmasters.isEmpty else { return [] }
    let lacksRights = site.container == nil && ![0, account?.user].contains(site.survey?.user)
    func clause(_ subject: String, _ reason: String) -> String {
      "\(subject) could not be asked: \(reason)\(lacksRights ? "; add --sudo" : "")"
    }
    guard let reply, failure == nil else { return [clause(name, failure ?? MemberReply.unreadable)] }
    if patroni.isRunning, reply.rest("patroni") == nil { return [clause(name, MemberReply.unconfigured)] }
    let member = answer
    var clauses: [String] = []
    if member.agent == nil, let problem = reply.rest("patroni")?.unanswered {
      clauses.append(clause("Patroni on \(name)", problem.words))
    }
    if let server = reply.serverAnswer, member.server?.facts == nil ? server.isUnasked : server.json["later"] == nil {
      clauses.append(clause("PostgreSQL on \(name)", server.unanswered.words))
    }
    return clauses
  }
}
