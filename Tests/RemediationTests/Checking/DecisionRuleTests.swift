import Diagnosis
import Model
import TestSupport
import Testing

@testable import ClusterFacts
@testable import Remediation

/// Tests every remedy in every scenario.
@Suite("Rules for every answer")
struct DecisionRuleTests {
  private static let findings: [[Finding]] = [
    [], [Samples.finding(.timelineSplit, "pg1")], [Samples.finding(.memberStartFailed, "pg1")],
    [Samples.finding(.walRemoved, "pg1")], [Samples.finding(.systemIDMismatch, "pg1")],
    [Samples.finding(.writesLost, nil), Samples.finding(.timelineSplit, "pg1")],
    [Samples.finding(.dataDirectoryLost, "pg1")], [Samples.finding(.noPromotableMember, nil)],
  ]

  private static func everyQuestion(_ codes: [RemedyCode] = RemedyCode.allCases, _ body: (Question, Scenario) -> Void) {
    for scenario in Scenario.all {
      for findings in findings {
        for code in codes { body(scenario.question(Samples.remedy(code), findings: findings), scenario) }
      }
    }
  }

  @Test("every answer has reasons, and an undecided one says how to find out", .slow)
  func reasons() {
    Self.everyQuestion { question, scenario in
      let decision = question.decision
      let isWhole =
        !decision.reasons.isEmpty && decision.reasons.allSatisfy { $0.hasSuffix(".") }
        && (decision.wouldTell != nil) == (decision.answer == .cannotTell)
        && (decision.answer != .stillNeeded || decision.looks.isEmpty)
      // An `#expect` for each of the hundred thousand answers takes too long.
      if !isWhole { Issue.record("\(scenario) \(question.remedy.code) \(decision)") }
    }
  }

  @Test("data is only replaced below a healthy leader, on a member that neither leads nor writes nor streams")
  func destruction() {
    var needed = 0
    Self.everyQuestion([.reinitMember, .rewindMember, .rebuildDataDirectory]) { question, scenario in
      guard question.decision.answer == .stillNeeded else { return }
      needed += 1
      #expect(scenario.others == .leaderHeard || scenario.others == .leaderListed, "\(scenario)")
      #expect(question.leader.isHealthy, "\(scenario)")
      let safe: Set<Scenario.Target> = [
        .behind, .notStreaming, .diverged, .startFailed, .stopped, .refused, .absent,
      ]
      #expect(safe.contains(scenario.target), "\(scenario)")
    }
    #expect(needed > 50)
  }

  @Test("a destructive remedy is only needed if the repair plan has it")
  func agreement() {
    Self.everyQuestion([.reinitMember, .rewindMember, .rebuildDataDirectory]) { question, scenario in
      guard question.decision.answer == .stillNeeded, case .settled(let condition) = question.condition else { return }
      let plan = question.repairState(condition).plan
      #expect(!plan.isDisjoint(with: .destructive), "\(scenario)")
    }
  }

  @Test("no member is promoted and no data given up while a primary runs")
  func lastResorts() {
    Self.everyQuestion([.promoteManually, .removeDCSState, .restoreFromBackup]) { question, scenario in
      guard question.decision.answer == .stillNeeded else { return }
      #expect(question.cluster.primaries.isEmpty, "\(scenario)")
      #expect(!question.leader.isHealthy, "\(scenario)")
      if question.remedy.code != .promoteManually {
        #expect([.startFailed, .stopped, .refused].contains(scenario.target), "\(scenario)")
      }
    }
  }

  @Test("the leader is not stopped, copied, started or fenced")
  func leader() {
    let acting: [RemedyCode] = [.fenceOldPrimary, .salvageDivergedWrites, .restartMember, .reinitMember, .rewindMember]
    Self.everyQuestion(acting) { question, scenario in
      guard scenario.target == .leads else { return }
      #expect(question.decision.answer != .stillNeeded, "\(scenario) \(question.remedy.code)")
    }
  }

  @Test("another cluster is left alone")
  func otherCluster() {
    for scenario in Scenario.all {
      for code in RemedyCode.allCases {
        let decision = scenario.question(Samples.remedy(code), identity: .other).decision
        #expect(
          decision.answer == (code.definition.kind.effect == .changesCluster ? .nowDangerous : .cannotTell),
          "\(scenario) \(code)"
        )
      }
    }
  }

  @Test("a leader on an older timeline than the report's is left alone")
  func timelineWentBack() {
    for code in RemedyCode.allCases where code.definition.kind.effect == .changesCluster {
      let question = Scenario(target: .behind, others: .leaderHeard).question(Samples.remedy(code)) { cluster in
        cluster.update("pg2") { $0.timeline = Fact(3, .postgresql) }
      }
      #expect(question.decision.answer == .nowDangerous, "\(code)")
    }
  }
}
