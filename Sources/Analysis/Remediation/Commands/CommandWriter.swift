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
  var check: Command? { checkArguments.map { Command(CommandBlock.checking($0), .reads) } }

  /// One that also reads the WAL in stopped containers.
  var countingCheck: Command? {
    checkArguments.map { arguments in
      let needsOption: Bool = arguments.contains("--compose") && !arguments.contains("--read-stopped")
      return Command(CommandBlock.checking(arguments + (needsOption ? ["--read-stopped"] : [])), .reads)
    }
  }

  private var checkArguments: [String]? {
    let given = context.origin.access.check
    let arguments = given.isEmpty ? context.checkArguments : given
    return context.manager == .patroni && !arguments.isEmpty ? arguments : nil
  }

  /// The same, unless it has just been run.
  var dueCheck: Command? { context.isAsked ? nil : check }

  /// What best shows the present state.
  var look: Command { dueCheck ?? list }

  /// Whether `list` works before any step of the plan.
  var canList: Bool { host?.isHalted != true && !context.store.needsRestoring }

  /// A `patronictl` command, run on a working member, preferably the leader.
  func patronictl(_ arguments: String, asks: Bool = false) -> Command {
    let arguments = "-c \(configurationFile) \(arguments)"
    if let place = host?.runtime, place.isHalted {
      return place.runningBeside("patronictl", arguments)
    }
    return anywhere("patronictl \(arguments)", isInteractive: asks)
  }

  /// A command that any working member can run, preferably the leader.
  func anywhere(_ command: String, isInteractive: Bool = false) -> Command {
    guard let place = host?.runtime else { return Command(command) }
    // A user who has read the hosts from elsewhere has to be told where to go.
    let host = place.origin.isOfHost ? place.localHost : nil
    return place.running(command, isInteractive: isInteractive).changed { $0.host = host }
  }

  var configurationFile: String { ShellWord.word(context.configurationFile, or: "PATRONI_YML") }

  /// A change of the whole cluster's configuration; without --quiet, the command would wait in a pager.
  func editConfig(_ options: String) -> Command {
    guard let resource = context.origin[.resource] else {
      // patronictl would store a placeholder as the value, so it has to show the change and ask.
      let asks = !Command(options).unknownValues.isEmpty
      return patronictl("edit-config\(knownScope) \(options)\(asks ? "" : " --force --quiet")", asks: asks)
    }
    return Command(
      "kubectl edit \(resource) \(resourceName)\(context.origin.kubectlOptions)  # set \(options.dropFirst(3)) in the manifest: the operator undoes patronictl's changes"
    )
  }

  /// The present value may be higher than any that is advised, so a script must not change it.
  func raising(_ option: String, _ setting: String, to value: String, hint: String = "") -> Step.Sequel {
    Step.Sequel("only if \(setting) is below \(value) now\(hint)", [editConfig("\(option) \(setting)=\(value)")])
  }

  /// A statement on one member, run as the superuser.
  func execute(_ statement: String, on member: MemberOutlook) -> Command {
    member.runtime.runningAsSuperuser("psql", "-c \(ShellWord.quoted(statement))")
  }

  /// The same for a statement that changes nothing.
  func query(_ query: String, on member: MemberOutlook) -> Command { execute(query, on: member).reading }

  /// Commands that validate HAProxy's changed configuration and load it.
  var reloadProxy: Step.Sequel {
    let proxy = context.proxy
    // On Debian, the program is only in root's PATH.
    let check = (proxy.kind == .host ? "sudo " : "") + "haproxy -c -f HAPROXY_CFG"
    return Step.Sequel("then", [proxy.runningHere(check), proxy.reloading("haproxy")])
  }

  /// A command for PgBouncer's console, by the way that `check` has found, or else by the usual one.
  func console(_ order: String, of entrance: AskedEntrance? = nil) -> Command {
    let known = entrance ?? context.present?.entrances.first { $0.console != nil }
    let login = "-U pgbouncer pgbouncer -c \(ShellWord.argument(order))"
    guard let known, let console = known.console else { return context.pooler.runningHere("psql -p 6432 \(login)") }
    // PgBouncer's own account needs no password on the Unix socket.
    var place = Runtime(known.program)
    place.container?.user = console.account
    let rights = place.kind == .host ? "sudo -u \(console.account) " : ""
    return place.runningHere("\(rights)psql -h \(console.folder) -p \(console.port) \(login)")
  }

  /// The name of the cluster for its operator.
  var resourceName: String { context.origin[.cluster] ?? "CLUSTER" }

  var isRemote: Bool { !context.origin.access.ssh.isEmpty }

  /// Whether a command needs a value that neither lines nor files give; patronictl often finds its file itself.
  func isIncomplete(_ command: Command) -> Bool {
    command.unknownValues.contains { context.placeholders[$0] == nil && $0 != "PATRONI_YML" }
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
