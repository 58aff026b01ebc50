import Foundation
import Model
import TestSupport
import Testing

@Suite("Long logs, as production keeps them", .slow)
struct ProductionLogTests {
  private typealias Row = (time: String, host: String, line: String)

  /// Ten days of two hosts; each hundredth line is an event with its number.
  private static let rows: [Row] = (0..<86_400).map { number in
    let time = Instant(milliseconds: 1_777_593_600_000 + Int64(number) * 10_000).rfc3339
    let message =
      number % 100 < 2
      ? "selected new timeline ID: \(number + 2)"
      : "duration: 1.5 ms  statement: SELECT a[1], b FROM t WHERE c = {x} AND d = \(number)"
    return (
      time, "db\(number % 2 + 1)", "\(time.prefix(10)) \(time.dropFirst(11).dropLast()) UTC [77] LOG:  \(message)"
    )
  }

  private func events(_ arguments: [String]) throws -> [[Substring]] {
    let outcome = try failscope(["events"] + arguments)
    #expect(outcome.status == 0, "\(outcome.errors)")
    return outcome.output.split(separator: "\n").map { $0.split(separator: " ") }
  }

  @Test(arguments: ["csv", "newest first", "by host", "array", "streams"])
  func eachLineOfAnExportComesOnce(form: String) throws {
    let rows =
      form == "newest first"
      ? Self.rows.reversed() : form == "by host" ? Self.rows.sorted { $0.host < $1.host } : Self.rows
    func stream(_ host: String) -> String {
      #"{"stream":{"host":"\#(host)"},"values":[\#(rows.filter { $0.host == host }.map { #"["\#($0.time)","\#($0.line)"]"# }.joined(separator: ","))]}"#
    }
    let text =
      switch form {
      case "array":
        "[\(rows.map { #"{"line":"\#($0.line)","time":"\#($0.time)","fields":{"host":"\#($0.host)"}}"# }.joined(separator: ","))]"
      case "streams": #"{"status":"success","data":{"result":[\#(stream("db1")),\#(stream("db2"))]}}"#
      default: "time,host,message\n" + rows.map { "\($0.time),\($0.host),\"\($0.line)\"\n" }.joined()
      }
    let scratch = try ScratchDirectory()
    let found = try events([scratch.write(text, to: "export.txt")]).map { "\($0[1].prefix(3)) \($0.last ?? "")" }
    let isSame = found == Self.rows.indices.filter { $0 % 100 < 2 }.map { "\(Self.rows[$0].host) \($0 + 2)" }
    #expect(isSame, "\(found.count) events: \(found.prefix(4))")
  }

  @Test func theThreadsChangeNoByte() throws {
    let scratch = try ScratchDirectory()
    for host in ["db1", "db2"] {
      _ = try scratch.write(
        Self.rows.filter {
          $0.host == host && ($0.time < "2026-05-01T02" || $0.line.hasSuffix("7") || !$0.line.contains("timeline"))
        }.map { $0.line + "\n" }.joined(),
        to: "\(host).log"
      )
    }
    let reports = try [1, 2, 8].map {
      try failscope("\(scratch.url.path) \(failover) --format json --threads \($0)").output
    }
    let isSame = Set(reports).count == 1 && reports[0].contains("Failover pg1 → pg2")
    #expect(isSame)
  }

  @Test func skippedLinesLeaveTheNumbersOfTheOthers() throws {
    let scratch = try ScratchDirectory()
    var lines = Self.rows.map(\.line)
    // As after `cat` of several logs.
    lines = Array(lines[..<40_000] + lines[86_100...] + lines[40_000..<86_100])
    let log = try scratch.write(lines.joined(separator: "\n"), to: "db1.log")
    let found = try events([log, "--since", "2026-05-10 23:20"])
    #expect(found.map { $0[1] }.sorted() == ["db1:40101", "db1:40102", "db1:40201", "db1:40202"])
    #expect(
      try Report(json: failscope([log, "--since", "2026-05-10 23:20", "--format", "json"]).output.utf8).input.lines
        < 40_000
    )
  }

  @Test(arguments: [true, false])
  func aLargeFileIsEnteredByAJumpIfItIsInOrder(isInOrder: Bool) throws {
    let scratch = try ScratchDirectory()
    let last = try scratch.write(Self.rows.suffix(300).map { $0.line + "\n" }.joined(), to: "last")
    let old = ["02 10:00:00.000 CET", "\(isInOrder ? "03" : "01") 10:00:00.000 UTC"].map {
      "yes '2026-05-\($0) [7] LOG:  statement: SELECT 1' | head -n 4700000"
    }
    let log = scratch.path("db1.log")
    try runTool(["sh", "-c", "(\(old.joined(separator: "; ")); cat \(last)) > \(log)"])
    let outcome = try failscope(["events", log, "--since", "20m"])
    let start = outcome.errors.firstMatch(of: #/tail -c \+(\d+)/#)?.1
    let number = try #require(outcome.output.firstMatch(of: #/db1:(\d+)/#)).1
    #expect((start != nil) == isInOrder)
    #expect(
      try runTool(["sh", "-c", "tail -c +\(start ?? "1") \(log) | sed -n \(number)p"]).output.hasSuffix(
        "ID: 86302\n"
      )
    )
  }

  @Test func thePageHasLinesThatAreNoEvents() throws {
    let log =
      try Repository.text(failover)
      + "pg2        | 2025-08-10 21:58:00.900 UTC [77] LOG:  statement: SELECT 1 FROM unusual\npg2        | \tWHERE a = 'hunter2'\n"
    let page = try failscope("--format html", input: .text(log)).output
    let found = ["age=30s", "statement: SELECT [hidden] FROM", "class=\"state good\"", "hunter2"].map(page.contains)
    #expect(found == [true, true, true, false])
  }
}
