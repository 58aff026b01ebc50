import Foundation
import TestSupport
import Testing

@Suite("Folders")
struct FolderTests {
  @Test("Saved reports beside a log are named and not read", arguments: ["html", "markdown", "json"])
  func savedReports(format: String) throws {
    let scratch = try ScratchDirectory()
    _ = try scratch.write(
      "2025-08-10 21:57:21,333 INFO: no action. I am (pg1), the leader with the lock\n",
      to: "a.log"
    )
    let name = "report.\(format == "markdown" ? "md" : format)"
    _ = try scratch.write(try failscope("analyze \(failover) --format \(format)").output, to: name)
    let outcome = try failscope(["analyze", scratch.url.path])
    #expect(outcome.status == 0)
    #expect(outcome.errors.contains("1 other file was not read: \(name)"))
  }

  @Test("A server's log deep in a tree belongs to the node of its folder")
  func tree() throws {
    let scratch = try ScratchDirectory()
    let logs = [
      "pg1/var/log/patroni/patroni.log": [
        "2025-08-10 21:57:21,333 INFO: no action. I am (pg1), the leader with the lock"
      ],
      "pg2/var/log/patroni/patroni.log": [
        "2025-08-10 21:57:21,376 INFO: no action. I am (pg2), a secondary, and following a leader (pg1)",
        "2025-08-10 21:57:51,700 INFO: promoted self to leader by acquiring session lock",
        "2025-08-10 21:57:52,788 INFO: no action. I am (pg2), the leader with the lock",
      ],
      "pg2/var/log/postgresql/postgresql-16-main.log": [
        "2025-08-10 21:57:51.710 UTC [30] LOG:  received promote request",
        "2025-08-10 21:57:51.720 UTC [30] LOG:  selected new timeline ID: 2",
        "2025-08-10 21:57:51.833 UTC [26] LOG:  database system is ready to accept connections",
      ],
    ]
    for (name, lines) in logs { _ = try scratch.write(lines.map { $0 + "\n" }.joined(), to: name) }
    let output = try failscope(["analyze", scratch.url.path]).output
    #expect(output.contains("Failover pg1 → pg2"))
    #expect(!output.contains("→ postgresql-16-main"))
  }
}
