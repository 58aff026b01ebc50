import Model
import Diagnosis

/// The same step with the tools of each manager.
extension CommandWriter {
  /// The command that lists the members and shows whether a repair worked.
  var list: String {
    switch context.manager {
    case .patroni: patronictl("list\(knownScope)")
    case .repmgr: repmgr("cluster show")
    case .autoFailover: autoctl("show state")
    case .cloudNativePG: "kubectl cnpg status \(resourceName)\(context.origin.kubectlOptions)"
    }
  }

  var showConfiguration: String { patronictl("show-config\(knownScope)") }

  /// What `list` says of a standby that works.
  var streaming: String { context.manager == .patroni ? "streaming" : "as a running standby" }

  /// The command that lists earlier changes of the primary; nil if the manager keeps none.
  var history: String? {
    switch context.manager {
    case .patroni: patronictl("history\(knownScope)")
    case .repmgr: repmgr("cluster event")
    case .autoFailover: autoctl("show events")
    case .cloudNativePG: nil
    }
  }

  /// Turns automatic failover on again; nil if the manager cannot be paused.
  var resume: String? {
    switch context.manager {
    case .patroni: patronictl("resume\(knownScope) --wait")
    case .repmgr: repmgr("service unpause")
    case .autoFailover: autoctl("disable maintenance")
    case .cloudNativePG: nil
    }
  }

  func promote(_ candidate: String) -> String {
    switch context.manager {
    case .patroni: patronictl("failover\(knownScope)\(groupOption) --candidate \(candidate) --force")
    case .repmgr:
      "\(repmgrProgram) -f REPMGR_CONF standby promote --siblings-follow  # on \(candidate), after `repmgr service pause`"
    case .autoFailover: autoctl("perform promotion --name \(candidate)")
    case .cloudNativePG: "kubectl cnpg promote \(resourceName) \(candidate)\(context.origin.kubectlOptions)"
    }
  }

  /// Starts a stopped member, so that it becomes a standby if another member is the primary.
  func start(_ member: MemberOutlook) -> String {
    if !context.isManagerShown, member.runtime.kind == .host { return member.runtime.starting("UNIT") }
    guard context.manager == .repmgr, member.runtime.kind == .host, let leader = context.leader, leader != member.name
    else { return member.runtime.starting(unit) }
    // A former primary that is simply started would be a second primary, as repmgrd does not demote it.
    let isPlain = ShellWord.word(leader, or: "") == leader
    let source = "host=\(isPlain ? leader : "PRIMARY_HOST") user=repmgr dbname=repmgr"
    return member.runtime.runningHere(
      "\(repmgrProgram) -f REPMGR_CONF node rejoin --dbname \(ShellWord.quoted(source)) --force-rewind"
    ) + (member.runtime.isRemote ? "  # " : "; ")
      + "needs wal_log_hints or checksums, and overwrites settings in the data directory"
  }

  /// Copies the primary's data to a member in place of its own; nil if the manager has no single step for it.
  func copyAnew(_ member: MemberOutlook) -> [String]? {
    switch context.manager {
    case .patroni:
      let reinit = patronictl("reinit \(scope) \(name(member.isNameGuessed ? nil : member.name)) --force")
      return context.isManagerShown ? [reinit] : [reinit] + baseBackup(for: member)
    case .repmgr:
      let source = "--host \(name(context.leader, or: "PRIMARY_HOST")) --username repmgr --dbname repmgr"
      return [
        stop(member), member.runtime.runningHere("\(repmgrProgram) -f REPMGR_CONF \(source) standby clone --force"),
        member.runtime.starting(unit),
        member.runtime.runningHere("\(repmgrProgram) -f REPMGR_CONF standby register --force"),
      ]
    case .autoFailover: return nil
    case .cloudNativePG:
      return ["kubectl cnpg destroy \(resourceName) \(name(member.name)) --keep-pvc\(context.origin.kubectlOptions)"]
    }
  }

  /// Copies the primary's data to a standby that no program manages.
  private func baseBackup(for member: MemberOutlook) -> [String] {
    let options = "--write-recovery-conf --wal-method stream --checkpoint fast"
    return [
      "# or, without Patroni: stop the standby, move its old data aside, copy the primary's data, and start it",
      member.runtime.runningHere(
        "pg_basebackup --host PRIMARY_HOST --username REPLICATION_USER --pgdata \(member.dataDirectoryWord) \(options)"
      ),
    ]
  }

  func stop(_ member: MemberOutlook) -> String {
    context.manager == .cloudNativePG
      ? "kubectl cnpg fencing on \(resourceName) \(name(member.name))\(context.origin.kubectlOptions)"
      : member.runtime.stopping(unit)
  }

  /// Its controller starts a pod again; only CloudNativePG can keep the server in it stopped.
  func canStop(_ member: MemberOutlook) -> Bool { member.runtime.kind != .pod || context.manager == .cloudNativePG }

  func log(of member: MemberOutlook) -> String { member.runtime.log(of: unit) }

  /// The systemd unit that runs a member's server.
  private var unit: String {
    switch context.manager {
    case .patroni, .cloudNativePG: "patroni"
    case .repmgr: "postgresql"
    case .autoFailover: "pgautofailover"
    }
  }

  /// repmgr refuses to run as root.
  private var repmgrProgram: String {
    context.members.allSatisfy { $0.runtime.kind == .host } ? "sudo -iu postgres repmgr" : "repmgr"
  }

  private func repmgr(_ arguments: String) -> String { anywhere("\(repmgrProgram) -f REPMGR_CONF \(arguments)") }

  private func autoctl(_ arguments: String) -> String { anywhere("pg_autoctl \(arguments) --pgdata DATA_DIRECTORY") }
}
