import FailscopeKit
import Foundation
import TestSupport
import Testing

@Suite struct LogAnalyzerTests {
  private let sample = "samples/seed-failover/compose.log"

  @Test func pathsGiveTheReportOfTheCommandLine() throws {
    let path = Repository.root.appending(path: sample).path
    #expect(
      try LogAnalyzer().report(onPaths: [path]).text(in: .json)
        == BuiltProgram(["--format", "json", path]).run().output
    )
  }

  @Test func bytesGiveTheReportOfAPipe() throws {
    let log = try Repository.text(sample)
    let piped = try BuiltProgram(["--format", "json"], input: .text(log)).run().output
    #expect(try LogAnalyzer().report(onBytes: Array(log.utf8)).text(in: .json) == piped)
  }

  @Test func whatCannotBeReadIsAnError() {
    let path = Repository.root.appending(path: sample).path
    #expect(throws: LogAnalyzer.Failure.self) { try LogAnalyzer().report(onPaths: [path, path + ".missing"]) }
    #expect(throws: LogAnalyzer.Failure.self) { try LogAnalyzer().report(onBytes: Array("no log\n".utf8)) }
  }

  @Test func theExampleTellsTheFailover() throws {
    let output = try runTool([BuiltProgram.products.appending(path: "Headlines").path, sample]).output
    #expect(output.hasPrefix("The cluster is degraded.\nFailover pg1 → pg2, 36.3 s without writes\nNext: Count the"))
  }
}
