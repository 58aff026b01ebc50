import Model
import TestSupport
import Testing

@Suite("Saved logs of an ordinary stack")
struct OrdinaryStackTests {
  private typealias Stack = OrdinaryStack

  @Test(arguments: [1, 4, 40, 100_000])
  func theOrderOfServicesSaysNothing(longestRun: Int) throws {
    var random = SeededGenerator(seed: UInt64(longestRun))
    var services = Dictionary(grouping: Stack.lines) { $0.prefix(12) }.sorted { $0.key < $1.key }.map { $0.value[...] }
    var mixed: [String] = []
    while let next = services.indices.filter({ !services[$0].isEmpty }).randomElement(using: &random) {
      let run = services[next].prefix(.random(in: 1...longestRun, using: &random))
      mixed += run
      services[next].removeFirst(run.count)
    }
    let report = try Stack.report(mixed)
    let outage = try Stack.outage(in: report)
    #expect(abs((outage.duration ?? 0) - Stack.seconds) < 0.2)
    #expect(report.input.warnings.isEmpty)
  }

  @Test func timesAreAskedForWhereTheyWouldHelp() throws {
    let report = try Stack.report()
    #expect(report.input.warnings.count { $0.contains("--timestamps") } == 1)
    let undated = (report.timelineOutsideIncidents ?? []).filter { $0.evidence.at == nil }
    #expect(undated.contains { $0.summary.contains("DOWN") })
  }

  @Test func theLastLineWithoutATimeIsTheStateAtTheEnd() throws {
    let report = try Stack.report(
      Stack.cluster + ["lb          | [ALERT]    (8) : proxy 'postgres' has no server available!"]
    )
    #expect(report.verdict.status == .outage)
  }

  @Test func aProxyIsKnownByItsLinesWhenItsContainerEnds() throws {
    let own = Stack.attempts.suffix(5).map { "\($0.time.replacing(":12:2", with: ":12:3")) [ERROR] \(Stack.error)" }
    let report = try Stack.report(Stack.lines + own.map { "tester      | " + $0 } + ["lb exited with code 137"])
    #expect(report.incidents.last?.remediation.flatMap(\.commands).contains("docker start lb") == true)
  }

  @Test func aMembersOwnPoolerDoesNotMoveTheFault() throws {
    #expect(try Stack.report(Stack.lines).incidents.first?.milestones.faultAt?.rfc3339 == "2026-12-30T02:10:57.173Z")
  }
}
