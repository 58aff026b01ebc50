import Configuration
import HostAccess
import Model
import ClusterFacts
import State

/// Writes the scripts that run in containers and on hosts.
struct Questions {
  /// Seconds that each answer may take.
  let patience: Int

  /// Those of the cluster's settings that are no switches, and may leave a member.
  private static let settings =
    ServerQuestions.settingNames + [
      "ttl", "loop_wait", "retry_timeout", "maximum_lag_on_failover", "synchronous_mode", "synchronous_mode_strict",
      "synchronous_node_count", "failsafe_mode", "pause", "use_pg_rewind", "use_slots", "primary_start_timeout",
      "master_start_timeout", "synchronous_cross_site", "host", "port",
    ]

  static let functions: String = EmbeddedFiles.survey_sh + EmbeddedFiles.ask_sh + EmbeddedFiles.run_probe_sh

  func survey(of site: Site) -> ScriptRun? { site.address.map { run("survey", at: $0, of: site, [:]) } }

  func questions(for member: Member, among members: [Member], sites: [Site]) -> ScriptRun? {
    let site = member.site
    let request: KeyValuePairs<String, JSONValue> = [
      "asks_patroni": .boolean(!member.patroni.isFrozen), "settings": .texts(Self.settings),
      "facts": .string(ServerQuestions.facts), "control": .string(ServerQuestions.controlData),
      "peers": .array(members.filter { $0.site.node != site.node }.compactMap(Self.peer)),
      "stores": .array(sites.compactMap { Self.store($0, from: site) }),
    ]
    return probe(member, with: .member, request)
  }

  /// Nil if the first answers leave nothing to ask of this member.
  func followUp(for member: Member, along routes: RouteMap, awaiting position: LSN?) -> ScriptRun? {
    let sessions = routes.entrances(openTo: member).compactMap { Self.session(through: $0, from: member.site) }
    guard !sessions.isEmpty || position != nil else { return nil }
    let awaited = JSONValue.integer(Int(clamping: position?.bytes ?? 0))
    let allowsMD5 = JSONValue.boolean(routes.allowsMD5(for: member))
    return probe(member, with: .followUp, ["entrances": .array(sessions), "allows_md5": allowsMD5, "awaited": awaited])
  }

  /// Nil unless a proxy may be checking an old address of this member.
  func arrival(at member: Member, along routes: RouteMap) -> ScriptRun? {
    let intervals: [Double] = routes.proxies(thatMayLack: member).compactMap(\.route?.fixedCheckInterval)
    guard let longest = intervals.max(), let address = member.site.address else { return nil }
    return run("arrival", at: address, of: member.site, ["seconds": "\(Int(longest) + 2)"])
  }

  func lineage(of leader: Member) -> ScriptRun? { probe(leader, with: .lineage, [:]) }

  func wal(of member: Member, after lineage: JSONValue) -> ScriptRun? {
    let paths = member.site.container?.paths ?? member.site.access.paths
    return probe(
      member,
      with: .wal,
      ["lineage": lineage, "data": .text(paths["DATA_DIRECTORY"]), "bin": .text(paths["PG_BIN"])]
    )
  }

  func tables(_ changes: JSONValue, on leader: Member) -> ScriptRun? {
    probe(leader, with: .tables, ["changes": changes])
  }

  private func probe(_ member: Member, with program: ProbeProgram, _ more: KeyValuePairs<String, JSONValue>)
    -> ScriptRun?
  {
    let site = member.site
    guard let survey = site.survey, var address = site.address else { return nil }
    if let container = site.container {
      address = HostAddress(container, as: member.account.map { "\($0.user):\($0.group)" } ?? container.user)
    }
    // The probe makes each transaction read-only, since this setting would hide the server's own.
    let options = ServerQuestions.session(milliseconds: patience * 1000).filter { !$0.name.hasSuffix("read_only") }
    let common: KeyValuePairs<String, JSONValue> = [
      "patience": .integer(patience), "patroni": .integer(member.process?.id ?? 0),
      "file": .text((site.container?.paths ?? site.access.paths)["PATRONI_YML"]),
      "servers": .array(member.postmasters.map { .integer($0.id) }),
      "options": .string(options.map { "-c \($0)=\($1)" }.joined(separator: " ")),
    ]
    let request = JSONValue.object([common, more].joined().map { JSONMember($0.key, $0.value) })
    let variables = [
      "probe": program.text(asking: request), "launcher": survey.paths["PATRONI"],
      "pid": member.process.map { "\($0.id)" }, "uid": member.account.map { "\($0.user)" },
      "gid": member.account.map { "\($0.group)" },
    ]
    return run("member", at: address, of: site, variables.mapValues { $0 ?? "" })
  }

  func questions(for entrances: [Entrance], at site: Site) -> ScriptRun? {
    let own = entrances.filter { $0.site.node == site.node && $0.program.isRunning }
    guard !own.isEmpty, site.survey != nil, let address = site.address else { return nil }
    let targets = own.flatMap { $0.route?.targets ?? [] }.compactMap(\.address).distinct.prefix(64)
    let variables = [
      "targets": targets.joined(separator: "\n"), "has_proxy": own.contains(where: \.isProxy) ? "1" : "",
    ]
    return run("entrance", at: address, of: site, variables)
  }

  private static func peer(_ member: Member) -> JSONValue? {
    member.address.map { ["name": .string(member.name), "scope": .text(member.scope), "address": .string($0)] }
  }

  private static func store(_ store: Site, from site: Site) -> JSONValue? {
    guard store.isMeant(toRun: "etcd"), let host = store.host(from: site) else { return nil }
    return ["host": .string(host), "names": .texts([host] + store.names + (store.survey?.addresses ?? []))]
  }

  private static func session(through entrance: Entrance, from site: Site) -> JSONValue? {
    guard let host = entrance.host(from: site), let route = entrance.route, let port = route.port else { return nil }
    return [
      "id": .string(entrance.id), "host": .string(host), "port": .integer(port),
      "database": .text(entrance.isProxy || route.name == "*" ? nil : route.name),
      "logins": .texts(entrance.isProxy ? nil : entrance.site.survey?.logins),
    ]
  }

  private func run(_ task: String, at address: HostAddress, of site: Site, _ variables: [String: String]) -> ScriptRun {
    let common = ["patience": "\(patience)", "in_container": site.container == nil ? "" : "1"]
    return ScriptRun(task, of: Self.functions, variables: variables.merging(common) { $1 }, at: address)
  }
}

extension JSONValue {
  fileprivate static func text(_ text: String?) -> Self { text.map(Self.string) ?? .null }
  fileprivate static func texts(_ texts: [String]?) -> Self { texts.map { .array($0.map(Self.string)) } ?? .null }
}
