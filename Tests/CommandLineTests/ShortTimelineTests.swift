import Foundation
import JSON
import TestSupport
import Testing

@Suite("The short timeline")
struct ShortTimelineTests {
  private func rows(in output: String) throws -> [JSONValue] {
    try #require(JSONValue(parsing: output.utf8)?["clusters"]?[0]?["rows"]?.elements)
  }

  private func beats(_ seconds: some Sequence<Int>, prefix: String = "pg1 | ") -> String {
    seconds.map { "\(prefix)\(time($0)),000 INFO: no action. I am (pg1), the leader with the lock\n" }.joined()
  }

  private func time(_ seconds: Int) -> String {
    "2026-05-12 "
      + [10 + seconds / 3600, seconds / 60 % 60, seconds % 60].map { $0 < 10 ? "0\($0)" : "\($0)" }.joined(
        separator: ":"
      )
  }

  @Test func aFailoverHasItsEdgesAndTheEndOfEachLongWait() throws {
    let lines = try failscope("timeline samples/seed-failover --width 80").output.split(separator: "\n")
    let wanted = [
      "last write before", "exit code 137", "promotion 15.1 s", "read-only window 11.1 s", "does not resolve",
      "timeline 3", "writes work again; 5 had failed", "Why so long",
    ]
    let places = wanted.compactMap { words in lines.firstIndex { $0.contains(words) } }
    #expect(places.count == wanted.count && places == places.sorted())
    #expect(lines.count <= 18 && lines[0].hasPrefix("Failover pg1 → pg2"))
    #expect(lines.contains { $0.hasPrefix("21:57:58") && $0.contains("does not resolve") })
  }

  @Test(arguments: ["seed-rejoin-failed", "switchover", "etcd-quorum-loss", "ordinary-stack", "stalled-leader"])
  func theJSONMarksItsRowsAndNoLandmarkIsMissing(sample: String) throws {
    let rows = try rows(in: failscope("timeline samples/\(sample) --json").output)
    let short = rows.filter { $0["short"]?.boolean == true }
    #expect((5...24).contains(short.count))
    let landmarks = rows.filter { ["leader.acquired", "timeline.selected"].contains($0["kind"]?.string) }
    #expect(landmarks.last.map { $0["short"]?.boolean == true } ?? true)
    #expect(!rows.contains { $0["kind"]?.string == "promotion.requested" && $0["count"]?.integer != 1 })
  }

  @Test func aRowOfRepetitionsQuotesOnlyWhatAllOfThemSay() throws {
    let summaries = try rows(in: failscope("timeline samples/seed-failover --json").output).compactMap {
      $0["summary"]?.string
    }
    #expect(!summaries.contains { $0.contains("after 106 s") && $0.contains("×") })
    #expect(summaries.count { $0.contains("again") } == 1)
  }

  @Test func aCommandKeepsItsProgram() throws {
    let log = beats([0, 10]) + "$ docker stop pg1\n$ docker exec pg2 patronictl -c /etc/p.yml reinit shop pg1\n"
    let commands = try rows(in: failscope("timeline --json", input: .text(log)).output)
      .filter { $0["kind"]?.string == "operator.command" }
    #expect(commands.map { $0["component"]?.string } == ["docker", "patronictl"])
    #expect(
      commands.map { $0["summary"]?.string } == ["command: docker stop pg1", "command: patronictl reinit shop pg1"]
    )
  }

  @Test func aFloodGivesWayToARareRowAndIsCounted() throws {
    let log = (0..<400).map { round in
      let rare = round == 200 ? "pg1 | \(time(round * 40)).500 UTC [7] LOG:  received smart shutdown request\n" : ""
      return beats([round * 40]) + rare
        + "pg1 | \(time(round * 40 + 1)).000 UTC [9] FATAL:  sorry, too many clients already\n"
    }
    let rows = try rows(in: failscope("timeline --json", input: .text(log.joined())).output)
    let omitted = rows.filter { $0["kind"]?.string == "rows.omitted" }.compactMap { $0["count"]?.integer }
    #expect(rows.contains { $0["kind"]?.string == "server.shutdown_requested" })
    #expect(rows.count - omitted.count + omitted.reduce(0, +) == 401 && !omitted.isEmpty)
  }

  @Test func aCitationNamesItsPieceOfARotatedLog() throws {
    let scratch = try ScratchDirectory()
    let release = "\(time(45)),000 INFO: Leader key released\n"
    _ = try scratch.write(beats([0, 10, 20], prefix: ""), to: "pg1/patroni.log.1")
    let path = try scratch.write(beats([30, 40], prefix: "") + release, to: "pg1/patroni.log")
    let row = try rows(in: failscope(["timeline", "--json", scratch.url.path]).output).last
    #expect(row?["path"]?.string == path && row?["line"]?.integer == 3)
    #expect(
      try failscope(["timeline", "--full", "--width", "120", scratch.url.path]).output.contains("pg1/patroni.log:3")
    )
  }

  @Test func redactionCoversNamesThatOnlyARowHas() throws {
    let others = [
      "pg1 | \(time(11)).000 UTC [9] FATAL:  Passwort-Authentifizierung für Benutzer »acme-anna« fehlgeschlagen",
      "pool | \(time(12)).000 UTC [1] LOG PAUSE 'acmedb' command issued", "acme-billing exited with code 1\n",
    ]
    let log = beats([0, 10]) + others.joined(separator: "\n")
    #expect(try failscope("timeline --json", input: .text(log)).output.ranges(of: "acme").count >= 3)
    #expect(try !failscope("timeline --json --redact names,users", input: .text(log)).output.contains("acme"))
  }

  @Test func theNameOfTheOutputFileChoosesMarkdown() throws {
    let path = try ScratchDirectory().path("timeline.html")
    #expect(try failscope("timeline samples/seed-failover -o \(path)").status == 64)
    let scratch = try ScratchDirectory()
    #expect(try failscope("timeline samples/seed-failover -o \(scratch.path("t.md"))").output.isEmpty)
    #expect(
      try String(contentsOfFile: scratch.path("t.md"), encoding: .utf8).contains("| 21:57:43 | 21 s | pg2 Patroni |")
    )
  }

  @Test func aGivenNameReachesTheTicketButNoKnownScopeOrID() throws {
    let ticket = try failscope("samples/seed-rejoin-failed --cluster shop --format markdown --short").output
    #expect(
      ticket.hasPrefix("# shop: Failover") && ticket.contains("reinit postgres-cluster pg1")
        && ticket.contains("0/4015E88")
    )
    let ids = try ["", "--cluster shop"].map {
      JSONValue(parsing: try failscope("samples/seed-failover --json \($0)").output.utf8)?["incidents"]?[0]?["id"]?
        .string
    }
    #expect(ids[0] != nil && ids[0] == ids[1])
  }

  @Test func eachRowOfThePageLinksToItsLine() throws {
    let page = try failscope("samples/seed-failover --format html").output
    #expect(page.contains(/loses its replication stream <a class="cite" href="#line=pg2:15@/))
  }

  @Test(arguments: ["timeline --full --width 100", "--format html"])
  func theChartShowsBothPrimariesOfASplitBrain(form: String) throws {
    let text = try failscope("\(form) samples/stalled-leader").output
    let labels = ["writes work", "no server", "primary, Patroni hangs", "second primary", "lock: till-2"]
    #expect(labels.filter { !text.contains($0) } == [])
  }

  @Test func theChartHasOneBandForEachComponent() throws {
    let lines = try failscope("timeline --full samples/etcd-quorum-loss").output.split(separator: "\n")
    #expect(lines[3..<8].map { $0.prefix { $0 != " " } } == ["clients", "HAProxy", "pg1", "pg2", "etcd"])
  }

  @Test func aPausedClusterIsARowBeforeTheFault() throws {
    let lines = try failscope("timeline samples/paused-cluster").output.split(separator: "\n")
    #expect(lines[1].contains(/−9 s +the cluster is paused/))
  }

  @Test func everyStateOfTheTracksIsExplained() throws {
    let output = try failscope("timeline samples/etcd-quorum-loss samples/ordinary-stack --json").output
    let tracks = try #require(JSONValue(parsing: output.utf8)?["clusters"]?.elements).flatMap {
      $0["tracks"]?.elements ?? []
    }
    let values = tracks.filter { $0["subject"]?.string != "lock" }.flatMap { $0["spans"]?.elements ?? [] }.map {
      $0["value"]
    }
    for word in Set((tracks.map { $0["subject"] } + values).compactMap { $0?.string }) {
      #expect(try failscope(["explain", word]).status == 0, "\(word)")
    }
  }
}
