import Model
import Diagnosis
/// Writes commands with the names from the log, ready to paste.
struct CommandWriter {
  let context: AdviceContext

  /// The cluster's name for commands that need it, or `CLUSTER` if the log does not show it.
  var scope: String { ShellWord.word(context.scope, or: "CLUSTER") }

  /// The cluster's name with a leading blank; empty if the log does not show it, as `patronictl` then uses its own
  /// configuration.
  var knownScope: String { context.scope.map { " " + ShellWord.word($0, or: "CLUSTER") } ?? "" }

  /// With a leading blank; under Citus, `failover` and `remove` do not take the group from Patroni's file.
  var groupOption: String { context.isCitus ? " --group CITUS_GROUP" : "" }

  func name(_ member: String?, or placeholder: String = "MEMBER") -> String {
    ShellWord.word(member, or: placeholder)
  }

  /// The command that asks the running cluster; nil if it cannot be asked.
  var check: String? {
    let given = context.origin.access.check
    let arguments = given.isEmpty ? context.checkArguments : given
    guard context.manager == .patroni, !arguments.isEmpty else { return nil }
    return CommandBlock.checking(arguments)
  }

  /// The same, unless it has just been run.
  var dueCheck: String? { context.isAsked ? nil : check }

  /// What best shows the present state.
  var look: String { dueCheck ?? list }

  /// A `patronictl` command, run on a working member, preferably the leader.
  func patronictl(_ arguments: String) -> String {
    let arguments = "-c \(configurationFile) \(arguments)"
    if let place = host?.runtime, place.isHalted {
      return place.runningBeside("patronictl", arguments)
    }
    return anywhere("patronictl \(arguments)")
  }

  /// A command that any working member can run, preferably the leader.
  func anywhere(_ command: String) -> String { host.map { $0.runtime.running(command) } ?? command }

  /// Says where the manager's tool is to be run, to a user who has read the hosts from elsewhere.
  func placed(_ commands: [String]) -> [String] {
    guard let place = host?.runtime, place.kind == .host, place.origin.isOfHost,
      // Beside a command for another host, the block runs there as a whole.
      !commands.contains(where: { $0.contains("  # ") })
    else { return commands }
    let tools = ["patronictl ", "pg_autoctl ", "sudo -iu postgres repmgr "]
    return commands.map { tools.contains(where: $0.hasPrefix) ? place.runningHere($0) : $0 }
  }

  var configurationFile: String { ShellWord.word(context.configurationFile, or: "PATRONI_YML") }

  /// A change of the whole cluster's configuration; without --quiet, the command would wait in a pager.
  func editConfig(_ options: String) -> String {
    guard let resource = context.origin[.resource] else {
      return patronictl("edit-config\(knownScope) \(options) --force --quiet")
    }
    return
      "kubectl edit \(resource) \(resourceName)\(context.origin.kubectlOptions)  # set \(options.dropFirst(3)) in the manifest: the operator undoes patronictl's changes"
  }

  /// The present value may be higher than any that is advised, so a paste must not change it.
  func raising(_ option: String, _ setting: String, to value: String, hint: String = "") -> [String] {
    ["# only if \(setting) is below \(value) now\(hint):", editConfig("\(option) \(setting)=\(value)")]
  }

  /// A query on one member, run as the superuser.
  func psql(_ query: String, on member: MemberOutlook) -> String {
    member.runtime.runningAsSuperuser("psql", "-c \(ShellWord.quoted(query))")
  }

  /// Commands that validate HAProxy's changed configuration and load it.
  var reloadProxy: [String] {
    let proxy = context.proxy
    let check = "haproxy -c -f HAPROXY_CFG"
    // On Debian, the program is only in root's PATH.
    return [proxy.runningHere(proxy.kind == .host ? "sudo \(check)" : check), proxy.reloading("haproxy")]
  }

  /// The name of the cluster for its operator.
  var resourceName: String { context.origin[.cluster] ?? "CLUSTER" }

  var isRemote: Bool { !context.origin.access.ssh.isEmpty }

  /// Whether a command needs a value that neither lines nor files give.
  func isIncomplete(_ command: String) -> Bool {
    !CommandBlock.placeholders(in: Placeholder.filled(command, with: context.placeholders)).isEmpty
  }

  var leader: MemberOutlook? { context.leader.map { context.member($0) } }

  private var host: MemberOutlook? {
    if context.isLeaderHealthy, let leader, !leader.isHalted { return leader }
    let reachable = context.members.filter { !$0.isHalted }
    // A second primary is fenced by the first step.
    let running = reachable.filter { !$0.condition.isStopped }
    let staying = running.filter { $0.condition != .primary }
    let connected = (staying + reachable).filter { $0.isAgentAlive && !$0.isCutOff && $0.condition != .primary }
    return connected.first ?? staying.first(where: \.isAgentAlive) ?? staying.first ?? running.first ?? reachable.first
      ?? leader ?? context.members.first
  }
}
