import Model
import State
import Testing

@testable import ClusterFacts

@Suite("No step gives the same data a second primary in another scope")
struct RivalClusterTests {
  private static func stack(_ scope: String, system: String, timeline: Int, isStopped: Bool = false) -> AnsweringStack {
    var stack = AnsweringStack()
    stack.answers.cluster = scope
    if isStopped { stack.halt("pg1", "pg2") }
    for index in stack.answers.members.indices {
      stack.answers.members[index].data = InsideAnswers.Lineage(systemIdentifier: system, timeline: timeline)
    }
    return stack
  }

  @Test(arguments: [("7", VerdictStatus.unknown), ("8", .healthy)])
  func twoPrimaries(system: String, status: VerdictStatus) throws {
    let other = Self.stack("dr", system: system, timeline: 2)
    let report = try Self.stack("shop", system: "7", timeline: 1).report(beside: other.answers)
    #expect(report.verdict.clusters?.map(\.status) == [status, status])
  }

  @Test(arguments: ["7", "8"])
  func stoppedSource(system: String) throws {
    let other = Self.stack("dr", system: system, timeline: 2)
    let report = try Self.stack("shop", system: "7", timeline: 1, isStopped: true).report(beside: other.answers)
    let start = try #require(report.plan?.first { $0.code == .restartMember })
    let needsDecision = start.commands.first?.contains("if both clusters are meant to take writes") == true
    #expect(needsDecision == (system == "7"))
  }

  @Test("Whatever the numbers of their timelines, two stopped copies are not both started", arguments: [1, 2, 3])
  func bothStopped(timeline: Int) throws {
    let other = Self.stack("dr", system: "7", timeline: timeline, isStopped: true)
    let report = try Self.stack("shop", system: "7", timeline: 2, isStopped: true).report(beside: other.answers)
    #expect(report.plan?.contains { $0.code == .restartMember } == false)
    #expect(report.plan?.first?.summary.hasPrefix("Start only one of the two clusters") == true)
  }

  @Test func sourceOfStandbyClusterIsStarted() throws {
    var other = Self.stack("dr", system: "7", timeline: 1)
    other.answers.members[0].agent?.facts?.role = "standby_leader"
    other.answers.members[0].server?.facts?.isInRecovery = true
    let report = try Self.stack("shop", system: "7", timeline: 1, isStopped: true).report(beside: other.answers)
    #expect(report.plan?.first { $0.code == .restartMember }?.commands.first?.hasPrefix("docker start") == true)
  }
}
