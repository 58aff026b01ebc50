import Diagnosis
import Model

/// A member that `check` has found stopped, frozen or off its network, and the kind of cure that it needs.
final class HaltedMember {
  enum Need {
    case start
    /// Woken up, it would be a second primary.
    case kill
    case network
    /// The whole member, or its PostgreSQL, is frozen or keeps exiting.
    case wake
    /// Only Patroni is stopped or frozen.
    case agent
  }

  let asked: AskedMember
  let need: Need
  private let isWhole: Bool

  fileprivate init(_ asked: AskedMember, among present: Present, _ context: AdviceContext) {
    let (agent, member) = (asked.patroni, context.member(asked.name))
    // Another member may take over before the step is run, unless this one's Patroni keeps the lock.
    let keepsLock = asked.name == present.leader && agent.isRunning && !asked.isAgentSilent
    let isFrozenPrimary = asked.postgres.isFrozen && !asked.condition.isAlive && !member.wasStandby
    let hasSuccessor = present.members.contains {
      $0.name != asked.name && ($0.condition != .down || asked.name != context.leader)
    }
    self.asked = asked
    isWhole = member.runtime.isHalted || !agent.lostNetworks.isEmpty || asked.postgres.isFrozen && agent.isFrozen
    if agent.process == .absent, asked.condition == .down, agent.container?.state != "restarting" {
      need = .start
    } else if isFrozenPrimary, !keepsLock, hasSuccessor {
      need = .kill
    } else if !agent.lostNetworks.isEmpty {
      need = .network
    } else {
      need = isWhole || agent.trouble == nil ? .wake : .agent
    }
  }

  var summary: String {
    if need == .kill {
      return "Kill \(asked.name) and start it again. If you only unfreeze it, it may run as a second primary."
    }
    let subject = asked.patroni.trouble == nil ? asked.postgres : asked.patroni
    let part = isWhole ? "" : need == .agent ? "Patroni on " : "PostgreSQL on "
    return subject.revivalWords(for: part + asked.name)
  }

  var commands: [Command] {
    let (agent, server) = (asked.patroni, asked.postgres)
    if need == .kill { return agent.connecting + agent.killing(with: server) }
    return (agent.connecting + (server.isFrozen ? server.waking : []) + agent.waking).distinct
  }
}

extension Advice {
  /// Empty unless the cluster was asked.
  var haltedMembers: [HaltedMember] {
    faults.compactMap { fault in
      guard case .haltedMember(let asked) = fault.kind, let present = context.present else { return nil }
      return HaltedMember(asked, among: present, context)
    }
  }

  func halted(_ name: String?) -> HaltedMember? { haltedMembers.first { $0.asked.name == name } }
}
