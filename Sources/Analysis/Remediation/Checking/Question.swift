import Diagnosis
import Model

/// A remedy of the report, and the live cluster to compare it with.
struct Question: Sendable {
  let remedy: Remedy
  let incident: Incident
  /// The member to change; nil if the remedy is for the whole cluster.
  let target: String?
  let report: Report
  let cluster: ObservedCluster
  let leader: ObservedLeader
  let identity: ClusterIdentity

  /// The member's current state; empty if no source mentions it.
  var member: ObservedMember { cluster.member(target ?? "") }

  var condition: LiveCondition { cluster.condition(of: member, leader: leader) }

  var name: String { target ?? "the member" }

  var leaderName: String { leader.name ?? "the leader" }

  var codes: Set<FindingCode> {
    guard let target else { return [] }
    return incident.findings.codes(about: target, oldPrimary: incident.oldPrimary, unnamed: incident.oldPrimary)
  }

  /// The input of the advice: the report's findings and the member's current condition.
  func repairState(_ condition: MemberCondition) -> RepairState {
    let isLoser =
      (incident.oldPrimary == target || incident.interimNames.contains { $0 == target }) && incident.newPrimary != nil
      && incident.newPrimary != target
    return RepairState(
      codes: codes,
      condition: condition,
      isLeader: leader.name == target,
      isLeaderHealthy: leader.isHealthy,
      lostWrites: incident.impact.lostWrites.verdict,
      isPaused: cluster.isPaused ?? false,
      isHealed: condition == .streaming,
      isOldPrimary: isLoser && leader.name != target,
      isSplitHarmless: incident.findings.contains { $0.code == .timelineSplit && $0.severity == .info },
      isAgentAlive: member.agent != nil || member.role?.source == .dcs
    )
  }

  func conditionOf(_ name: String) -> LiveCondition {
    cluster.condition(of: cluster.member(name), leader: leader)
  }

  var aliveMembers: [String] {
    cluster.members.filter { member in
      guard case .settled(let condition) = cluster.condition(of: member, leader: leader) else { return true }
      return condition.isAlive || condition == .unknown && member.hasAnswered
    }.map(\.name)
  }

  private var scope: String { ShellWord.word(cluster.scope ?? report.cluster.name, or: "CLUSTER") }

  var list: String { "\(report.patronictl) list \(scope)" }
  var history: String { "\(report.patronictl) history \(scope)" }
  var showConfiguration: String { "\(report.patronictl) show-config \(scope)" }
}
