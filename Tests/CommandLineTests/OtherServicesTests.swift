import JSON
@testable import Reading
import TestSupport
import Testing

@Suite("Only what the report uses leaves the machine")
struct OtherServicesTests {
  private static let failure = "psycopg2.OperationalError: server closed the connection unexpectedly"

  /// A failover, and lines whose personal data has the word PRIVATE.
  private static func log() throws -> String {
    let seconds = (25..<55).map { "2025-08-10 21:57:\($0),100" }
    let lines = seconds.flatMap { time in
      [
        "mailer | \(time) INFO sent login code to PRIVATE@example.com",
        "indexer | \(time) INFO saved the profile of PRIVATE",
        "db-admin | \(time) INFO PRIVATE has signed in",
        "app | \(time) INFO GET /reset?code=PRIVATE 200",
        "app | \(time) ERROR could not save the order of PRIVATE",
        "app | Traceback (most recent call last):",
        "app | \(failure) (SQL: insert into users (name) values (PRIVATE))",
        "app | [parameters: ('PRIVATE',)]",
        #"api | {"time":"\#(time)","user":{"name":"Ann PRIVATE"},"card":1234PRIVATE,"err":"\#(failure)"}"#,
        "job | \(time) ERROR signup of PRIVATE@example.com failed: \(failure) token_owner=PRIVATE1",
      ]
    }
    let audit =
      "pg2 | 2025-08-10 21:58:00.000 UTC [90] LOG:  AUDIT: SESSION,1,1,WRITE,INSERT,,,INSERT INTO t VALUES ($1),PRIVATE\n"
      + "pg2 | \tPRIVATE\npg2 | 2025-08-10 21:58:00.100 UTC [90] ERROR:  value \"PRIVATE\" is out of range for type integer"
    return try Repository.text("samples/seed-failover/compose.log") + (lines + [audit]).joined(separator: "\n") + "\n"
  }

  @Test("No format has it", arguments: ["html", "markdown", "json"])
  func report(format: String) throws {
    let scratch = try ScratchDirectory()
    let output = try failscope([scratch.write(Self.log(), to: "compose.log"), "--format", format]).output
    #expect(output.contains("Failover") && !output.contains("PRIVATE"))
  }

  @Test("A host's journal shares only the programs of the cluster", arguments: [["bundle", "-o"], ["-o"]])
  func journal(command: [String]) throws {
    let lines = (10..<50).flatMap { second in
      [
        "python3[7]: 2025-08-10 21:57:\(second),000 INFO: no action. I am (pg2), the leader with the lock",
        "python3[7]: an unknown line of Patroni",
        "mailer[8]: sent the code PRIVATE\n" + String(repeating: " ", count: 40) + "to PRIVATE",
        "worker[10]: [2025-08-10 21:57:\(second)] worker.INFO: sent the order of PRIVATE",
        "postgres-backup[9]: 2025-08-10 21:57:\(second),000 INFO: copied the file of PRIVATE",
      ].map { "2025-08-10T21:57:\(second)+0000 pg2 \($0)\n" }
    }
    let scratch = try ScratchDirectory()
    let target = scratch.path(command.count == 2 ? "case.tar.zst" : "page.html")
    _ = try failscope(command + [target, scratch.write(lines.joined(), to: "journal.log")])
    let shared = String(decoding: try FileContents.decompressed(target), as: UTF8.self)
    #expect(shared.contains("an unknown line of Patroni") && !shared.contains("PRIVATE"))
  }

  @Test("A bundle has only the time of the record above an error, and gives the same incident")
  func bundle() throws {
    let scratch = try ScratchDirectory()
    let (log, bundle) = (try scratch.write(Self.log(), to: "compose.log"), scratch.path("case.tar.zst"))
    #expect(try failscope(["bundle", log, "-o", bundle]).errors.isEmpty)
    let unpacked = String(decoding: try FileContents.decompressed(bundle), as: UTF8.self)
    #expect(unpacked.contains("app | 2025-08-10 21:57:40,100\n") && unpacked.contains("promoted self"))
    #expect(!unpacked.contains("PRIVATE"))
    let summaries = try [log, bundle].map {
      JSONValue(parsing: try failscope([$0, "--format", "summary"]).output.utf8)
    }
    #expect(summaries[0]?["incidents"] == summaries[1]?["incidents"])
  }
}
