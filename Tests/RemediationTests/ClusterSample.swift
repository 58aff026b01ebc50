import Diagnosis
import Model

@testable import Remediation

/// A cluster of two as tests need it: pg2 leads, pg1 is what the test says.
struct ClusterSample {
  var condition = MemberCondition.diverged
  var runtime: @Sendable (String) -> Runtime = { Runtime(kind: .container, name: $0) }
  var scope: String? = "postgres-cluster"
  var leader: String? = "pg2"
  var isLeaderHealthy = true
  var isPaused = false
  var isAgentAlive = true
  var startFailure = StartFailure.none
  var isRepairOrdered = false
  var exitCode: Int?
  var usesSlots = false
  var store = StoreOutlook()
  var proxiedMembers: Set<String> = []
  var isRouteLost = false
  var name = "pg1"
  var dataDirectory: String? = "/data"
  /// How pg2 fares where it does not lead.
  var otherCondition = MemberCondition.running

  var context: AdviceContext {
    let lost = MemberOutlook(
      name: name,
      condition: condition,
      runtime: runtime(name),
      startFailure: startFailure,
      isAgentAlive: isAgentAlive,
      isRepairOrdered: isRepairOrdered,
      dataDirectory: dataDirectory
    )
    let other = MemberOutlook(
      name: "pg2",
      condition: leader == "pg2" ? .leader : otherCondition,
      runtime: runtime("pg2")
    )
    return AdviceContext(
      scope: scope,
      configurationFile: "/etc/patroni.yml",
      members: [lost, other],
      leader: leader,
      isLeaderHealthy: isLeaderHealthy,
      leaderTimeline: 2,
      isPaused: isPaused,
      usesSlots: usesSlots,
      store: store,
      proxy: runtime("lb"),
      proxiedMembers: proxiedMembers,
      isRouteLost: isRouteLost
    )
  }

  /// A failover from pg1 to pg2 with these findings, all of them about pg1 unless they name another member.
  func failover(
    _ codes: FindingCode...,
    status: IncidentStatus = .degraded,
    lostWrites: LostWritesVerdict = .unknown
  ) -> [Remedy] {
    remedies(.failover, codes, status: status, lostWrites: lostWrites)
  }

  func remedies(
    _ kind: IncidentKind,
    _ codes: [FindingCode],
    status: IncidentStatus = .degraded,
    lostWrites: LostWritesVerdict = .unknown,
    healed: Set<String> = []
  ) -> [Remedy] {
    let isChange = [.failover, .splitBrain, .switchover].contains(kind)
    return RemediationTests.remedies(
      in: IncidentOutlook(
        kind: kind,
        status: status,
        findings: codes.map { finding($0) },
        lostWrites: lostWrites,
        oldPrimary: isChange || leader == name ? name : leader,
        newPrimary: isChange ? "pg2" : leader,
        lostMembers: [name],
        healedMembers: healed,
        exitCodes: exitCode.map { [name: $0] } ?? [:]
      ),
      context: context
    )
  }

  func finding(_ code: FindingCode) -> Finding {
    Finding(code: code, severity: .critical, member: name, summary: "", confidence: 1)
  }
}

extension [Remedy] {
  var codes: [RemedyCode] { map(\.code) }

  func first(_ code: RemedyCode) -> Remedy? { first { $0.code == code } }

  func has(_ code: RemedyCode) -> Bool { first(code) != nil }
}

/// All advice for a log with this one incident: the urgent steps in the plan's order, then the others.
func remedies(in incident: IncidentOutlook, context: AdviceContext) -> [Remedy] {
  let advice = Advice(incident: incident, context: context)
  let all = advice.remedies(of: remedyDefinitions)
  return advice.inOrder(all.filter { $0.urgency == .now }).map(advice.written).followed(by: all.map(advice.written))
}
