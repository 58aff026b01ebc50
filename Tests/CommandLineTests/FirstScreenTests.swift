import Foundation
import TestSupport
import Testing

@Suite("What the person on call reads first")
struct FirstScreenTests {
  /// Runs a command in which `f` is the program, and takes the wrapping out of its output.
  private static func screen(_ command: String) throws -> String {
    let script = #"cd "$1"; f() { "$0" "$@"; }; "# + command
    let output = try runTool(["bash", "-c", script, BuiltProgram.executable.path, Repository.root.path]).output
    return output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  @Test(
    "The decisive fact stands in place of a stock sentence",
    arguments: [
      ("switchover-refused", "A switchover was refused at 09:13:03: quay-2 lagged"),
      ("crash-loop", "Next 1. It is likely to crash again. Find the statement"),
      ("long-recovery", "to replay its WAL, while Patroni kept the leader lock"),
      ("etcd-quorum-loss", "Find out why etcd failed. Enable failsafe mode"),
      ("repmgr-failover", "28 s without writes; db1 is not back"),
      ("ordinary-stack", "Cause Probably postgres-1 was killed"),
    ]
  )
  func decisiveFact(sample: String, fact: String) throws {
    #expect(try Self.screen("f samples/\(sample)").contains(fact))
  }

  @Test("Pasted lines get their meaning, their line and a step, and no word on writes")
  func paste() throws {
    let line = "2026-03-04 09:14:0$n,100 WARNING: Master (db1) is still alive"
    let screen = try Self.screen("for n in 2 4 6; do echo \"\(line)\"; done | f")
    #expect(screen.hasPrefix("PROBLEM Nobody has the leader lock"))
    #expect(screen.contains("3 times since 2026-03-04 09:14:02 UTC Line ") && screen.contains("Next 1. "))
    #expect(!screen.contains("whether writes work") && !screen.contains("lines read"))
  }

  @Test("What is missing stands once at the end, with the command that fetches it")
  func missing() throws {
    let screen = try Self.screen("grep ^pg2 samples/seed-failover/compose.log | f")
    let parts = screen.components(separatedBy: "Missing ")
    try #require(parts.count == 2, "\(screen)")
    #expect(!parts[0].contains("does not show") && !parts[0].contains("Clients "))
    #expect(parts[1].contains("Add the log of pg1") && parts[1].contains("logs --timestamps"))
  }

  @Test("A file that cannot be read does not turn a passing error into a problem")
  func unreadFile() throws {
    #expect(try Self.screen("f samples/healthy no-such-file 2> /dev/null; true").hasPrefix("UNKNOWN"))
  }
}
