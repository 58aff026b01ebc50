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
      ]
    }
    let audit =
      "pg2 | 2025-08-10 21:58:00.000 UTC [90] LOG:  AUDIT: SESSION,1,1,WRITE,INSERT,,,INSERT INTO t VALUES ($1),PRIVATE"
    return try Repository.text("samples/seed-failover/compose.log") + (lines + [audit]).joined(separator: "\n") + "\n"
  }

  @Test("No format has it", arguments: ["html", "markdown", "json"])
  func report(format: String) throws {
    let scratch = try ScratchDirectory()
    let output = try failscope([scratch.write(Self.log(), to: "compose.log"), "--format", format]).output
    #expect(output.contains("Failover") && !output.contains("PRIVATE"))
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
