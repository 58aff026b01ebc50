import Model
import Foundation
import TestSupport
import Testing

@Suite("diff and stats on the command line")
struct ComparisonTests {
  private static func reports(in scratch: borrowing ScratchDirectory) throws -> (failover: String, switchover: String) {
    let failover = try failscope("analyze samples/seed-failover --format json").output
    let switchover = try failscope("analyze samples/switchover --format json").output
    return (try scratch.write(failover, to: "failover.json"), try scratch.write(switchover, to: "switchover.json"))
  }

  @Test("Two equal reports have no differences")
  func same() throws {
    let scratch = try ScratchDirectory()
    let reports = try Self.reports(in: scratch)
    let outcome = try failscope(["diff", reports.failover, reports.failover, "--fail-on-worse"])
    #expect(outcome.status == 0)
    #expect(!outcome.output.contains("new"))
  }

  @Test("A new incident is worse, and --fail-on-worse gives status 2")
  func worse() throws {
    let scratch = try ScratchDirectory()
    let reports = try Self.reports(in: scratch)
    let outcome = try failscope(["diff", reports.switchover, reports.failover])
    #expect(outcome.status == 0)
    #expect(outcome.output.contains("Failover pg1 → pg2"))
    #expect(try failscope(["diff", reports.switchover, reports.failover, "--fail-on-worse"]).status == 2)
  }

  @Test("The texts name the store, and JSON keeps its codes")
  func storeName() throws {
    let scratch = try ScratchDirectory()
    let json = try failscope("analyze samples/etcd-quorum-loss --format json").output
    let report = try scratch.write(json, to: "report.json")
    for arguments in [["stats", report], ["diff", report, report]] {
      #expect(try !failscope(arguments).output.contains("DCS"))
    }
    #expect(try failscope(["stats", report]).output.contains("etcd quorum lost"))
    #expect(try failscope(["stats", report, "--format", "json"]).output.contains("dcs_quorum_lost"))
  }

  @Test("A file that is not a report gives a single error")
  func noReport() throws {
    let scratch = try ScratchDirectory()
    let other = try scratch.write("{\"schema\": \"else/1\"}", to: "other.json")
    for arguments in [["diff", other, other], ["stats", other], ["diff", "no-such-file", other]] {
      let outcome = try failscope(arguments)
      #expect(outcome.status == 1)
      #expect(outcome.hasOneComplaint)
    }
  }

  @Test("A log is refused by its first lines", arguments: ["pg1 | LOG:  started", #"{"log": "started"}"#])
  func log(line: String) throws {
    let log = String(repeating: line + "\n", count: 50)
    #expect(try failscope(["diff", "-", failover], input: .text(log)).errors.contains("is not a report"))
  }

  @Test("JSON that is a list is no report, but it is JSON")
  func list() throws {
    let scratch = try ScratchDirectory()
    let list = try scratch.write("[{\"Member\": \"pg1\"}]", to: "list.json")
    #expect(try failscope(["diff", list, list]).errors.contains("is not a report"))
  }

  @Test("Statistics count each incident once")
  func statistics() throws {
    let scratch = try ScratchDirectory()
    let files = try Self.reports(in: scratch)
    let outcome = try failscope(["stats", files.failover, files.failover, files.switchover, "--format", "json"])
    #expect(outcome.status == 0)
    let value = try #require(try JSONSerialization.jsonObject(with: Data(outcome.output.utf8)) as? [String: Any])
    let (reports, incidents) = (value["reports"] as? Int, value["incidents"] as? Int)
    #expect(reports == 3)
    #expect(incidents == 2)
  }

  @Test("One failover in a log and in reports with other sources counts once")
  func oneFailover() throws {
    let scratch = try ScratchDirectory()
    let without = try Repository.text(failover).split(separator: "\n").filter { !$0.hasPrefix("monitor") }.joined(
      separator: "\n"
    )
    _ = try scratch.write(failscope("--format json", input: .text(without)).output, to: "a.json")
    _ = try scratch.write(failscope("samples/seed-rejoin-failed --format json").output, to: "b.json")
    let value = JSONValue(
      parsing: try failscope(["stats", scratch.url.path, failover, "--format", "json"]).output.utf8
    )
    #expect(value?["reports"]?.integer == 3 && value?["incidents"]?.integer == 1)
  }

  @Test("Availability is of the covered time of each month, without planned changes")
  func availability() throws {
    let scratch = try ScratchDirectory()
    let later = try scratch.write(
      Repository.text(failover).replacing("2025-08-10", with: "2025-10-10").replacing("Aug 10", with: "Oct 10"),
      to: "later.log"
    )
    let output = try failscope(["stats", failover, later, "samples/switchover", "--format", "json"]).output
    let months = try #require(JSONValue(parsing: output.utf8)?["months"]?.elements).map(\.fields)
    #expect(months.filter { $0["incidents"] == "1" }.map { $0["month"] } == ["2025-08", "2025-10"])
    for month in months {
      let (down, covered) = (
        try #require(month["downtime_s"].flatMap(Double.init)), try #require(month["covered_s"].flatMap(Double.init))
      )
      #expect(down.rounded() == (month["planned"] == "1" ? 0 : 36) && covered < 600)
      #expect(abs((month["availability"].flatMap(Double.init) ?? 9) - (1 - down / covered)) < 0.001)
    }
  }

  @Test("A replica's log alone gives no availability")
  func replicaAlone() throws {
    let log = ["00", "10"].map {
      "2026-05-12 10:00:\($0),000 INFO: no action. I am (pg2), a secondary, and following a leader (pg1)\n"
    }
    let outcome = try failscope("stats -", input: .text(log.joined()))
    #expect(outcome.status == 0 && !outcome.output.contains("%"))
  }

  @Test("the time after the primary's log has ended is not covered")
  func replicaGoesOn() throws {
    let log = (0..<360).map { round in
      let time = String(format: "2026-05-12 10:%02d:%d0,000", round / 6, round % 6)
      return (round <= 60 ? "pg1  | \(time) INFO: no action. I am (pg1), the leader with the lock\n" : "")
        + "pg2  | \(time) INFO: no action. I am (pg2), a secondary, and following a leader (pg1)\n"
    }
    let crash =
      "pg2  | 2026-05-12 10:59:55.000 UTC [1] LOG:  server process (PID 9) was terminated by signal 11: Segmentation fault\n"
    #expect(try failscope("stats -", input: .text(log.joined() + crash)).output.contains("in 10 min 00 s of logs"))
  }
}
