import Foundation
import Model
import TestSupport
import Testing

@Suite("failscope timeline")
struct TimelineTests {
  private func values(_ subject: String, in output: String) throws -> [String?] {
    let tracks = try #require(JSONValue(parsing: output.utf8)?["clusters"]?[0]?["tracks"]?.elements)
    return try #require(tracks.first { $0["subject"]?.string == subject }?["spans"]?.elements).map {
      $0["value"]?.string
    }
  }

  @Test func tellsTheFailover() throws {
    let output = try failscope("timeline samples/seed-failover --format json").output
    #expect(try values("writes", in: output) == ["work", "fail", "work"])
    #expect(try values("lock", in: output) == ["pg1", "pg2"])
  }

  private func rows(_ arguments: String, input: String? = nil) throws -> [String] {
    let command = "timeline --format json \(arguments)"
    let output = try (input.map { try failscope(command, input: .text($0)) } ?? failscope(command)).output
    let rows = try #require(JSONValue(parsing: output.utf8)?["clusters"]?[0]?["rows"]?.elements)
    return rows.compactMap { $0["summary"]?.string }
  }

  @Test func anIncidentIsARangeOfTheRows() throws {
    let (all, own) = (try rows("samples/ordinary-stack"), try rows("samples/ordinary-stack --incident 1"))
    #expect(own.contains { $0.hasSuffix("takes the leader lock") })
    #expect(all.count > own.count && all.firstRange(of: own) != nil)
    #expect(try failscope("timeline samples/ordinary-stack --incident 9").status == 64)
  }

  @Test func anOpenIncidentKeepsItsOwnTimelineIDs() throws {
    let turns = [("ash", "elm", 2), ("elm", "ash", 3)].flatMap { old, new, timeline in
      [
        "FATAL:  could not connect to the primary server: connection to server at \"\(old)\" (10.0.0.\(timeline)), "
          + "port 5432 failed: Connection refused",
        "LOG:  parameter \"primary_conninfo\" changed to \"host=\(new)\"", "LOG:  new target timeline is \(timeline)",
        "LOG:  restarted WAL streaming at 0/3000000 on timeline \(timeline)",
      ].enumerated().map { "oak | 2026-05-12 1\(timeline):00:0\($0).000 UTC [7] \($1)\n" }
    }
    let start =
      "oak | 2026-05-12 10:00:00.000 UTC [7] LOG:  started streaming WAL from primary at 0/3000000 on timeline 1\n"
    let output = try failscope("timeline --full --width 200", input: .text(start + turns.joined())).output
    #expect(output.contains("timeline 1 → 2") && output.contains("timeline 2 → 3"))
  }

  @Test func noFoldReachesAcrossALandmark() throws {
    let refusal = "FATAL:  could not connect to the primary server: Connection refused"
    let messages = [refusal, refusal, "LOG:  new target timeline is 5", refusal, refusal, refusal]
    let log = messages.enumerated().map { "pg2 | 2026-05-12 10:00:0\($0).000 UTC [7] \($1)\n" }.joined()
    let counts = try rows("", input: log).map { $0.firstMatch(of: /×(\d+)/).flatMap { Int($0.1) } ?? 1 }
    #expect(counts == [2, 1, 3])
  }

  @Test(arguments: ["terminal", "json"]) func redactsRowsAndChart(format: String) throws {
    let output = try failscope("timeline samples/seed-failover --redact all --format \(format)").output
    #expect(output.contains("accepts writes"))
    #expect(!output.contains("pg2") && !output.contains("192.168.100."))
  }

  @Test(arguments: [40, 80, 200], ["", "--full"])
  func fitsTheWidth(width: Int, form: String) throws {
    let lines = try failscope("timeline samples/seed-rejoin-failed --ascii --width \(width) \(form)").output.split(
      separator: "\n"
    )
    #expect(lines.count > 10 && lines.allSatisfy { $0.count <= width && $0.allSatisfy(\.isASCII) })
  }

  @Test func aNameCannotActInTheTerminal() throws {
    let log = try Repository.text(failover).replacing("pg2", with: "p\u{7}\u{202e}2")
    let output = try failscope("timeline", input: .text(log)).output
    #expect(output.contains("lock") && !output.unicodeScalars.contains { $0 == "\u{7}" || $0 == "\u{202e}" })
  }

  @Test func aFileOfThatNameDoesNotReplaceTheCommand() throws {
    let scratch = try ScratchDirectory()
    _ = try scratch.write(Repository.text(failover), to: "timeline")
    var program = BuiltProgram(["timeline", "timeline"])
    program.directory = scratch.url
    #expect(try program.run().output.contains("pg2 Patroni     takes over"))
  }

  @Test(.slow) func aLongLogKeepsTheSpansOfDiscardedLines() throws {
    let start = try #require(Instant(rfc3339: "2026-05-12T10:00:00Z"))
    let log = (0..<15_000).map { round in
      let time = start.advanced(bySeconds: Double(round * 10)).rfc3339.prefix(19).replacing("T", with: " ")
      return """
        a | \(time),000 INFO: no action. I am (a), the leader with the lock
        b | \(time),100 INFO: no action. I am (b), a secondary, and following a leader (a)
        a | \(time).200 UTC [7] LOG:  parameter "work_mem" changed to "\(round)kB"

        """
    }.joined()
    #expect(try failscope("--format json", input: .text(log)).output.contains("most repeated lines are only counted"))
    let output = try failscope("timeline --format json", input: .text(log)).output
    #expect(try values("lock", in: output) == ["a"] && output.contains(start.rfc3339))
  }

  @Test func copiesOfVarLogAreNamedAfterTheirHosts() throws {
    let scratch = try ScratchDirectory()
    for host in ["db1", "db2"] {
      let line = "2026-05-12 10:00:00.000 UTC [\(host.suffix(1))] LOG:  database system is shut down\n"
      _ = try scratch.write(line, to: "\(host)/var/log/postgresql/postgresql-Mon.log")
    }
    let output = try failscope(["timeline", "--full", scratch.url.path]).output
    #expect(output.contains("db1 PostgreSQL") && output.contains("db2 PostgreSQL"))
  }
}
