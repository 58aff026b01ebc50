import Configuration
import Foundation
import TestSupport
import Testing

@Suite struct CorrectionTests {
  @Test(.slow) func eachCorrectionPassesItsProgramAndASecondAudit() throws {
    let sets = ["new", "tuned", "containers", "zookeeper"].map { "Tests/Mistakes/" + $0 }
    let run = try runTool(["scripts/check-corrections", BuiltProgram.executable.path] + sets)
    #expect(run.status == 0, "\(run.output)")
    #expect(AuditRule.allCases.filter { !run.output.contains($0.rawValue) } == [.syncWithoutSpare, .dcsTooFewMembers])
  }
}
