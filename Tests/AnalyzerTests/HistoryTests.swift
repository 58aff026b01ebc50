@testable import Analyzer
import Diagnosis
import Model
import Foundation
@testable import Reading
import TestSupport
import Testing

/// A long log gives the same report although not all of its events stay in memory.
struct HistoryTests {
  private static let root = Repository.root
  private static let catalogue = ParserCatalogue.bundled

  private static func clock(_ second: Int) -> String {
    [second / 3600, second / 60 % 60, second % 60].map { String(format: "%02d", $0) }.joined(separator: ":")
  }

  /// Three days on which all members say every ten seconds that they are well, and a client rests now and then.
  private static let idle = (0..<3 * 86_400).map { second in
    let time = "2025-08-1\(second / 86_400) \(clock(second % 86_400))"
    let write = second % 1500 < 5 ? "" : "monitor    | [\(time)] WRITE: ID=\(second + 1), Data='x'\n"
    guard second.isMultiple(of: 10) else { return write }
    let beats = [("pg1", "the leader with the lock"), ("pg2", "a secondary, and following a leader (pg1)")]
    let lines = beats.map { "\($0)        | \(time),000 INFO: no action. I am (\($0)), \($1)\n" }
    return write + lines.joined()
  }.joined()

  /// The recorded failover every four minutes, to its end, in turns from pg1 to pg2 and back, with a client that writes
  /// all the time.
  static func failover(_ number: Int) throws -> String {
    let start = 3600 + number * 240
    func writes(_ seconds: Range<Int>) -> String {
      seconds.map { "monitor    | [2025-08-10 \(clock(start + $0))] WRITE: ID=\(start + $0), Data='x'\n" }.joined()
    }
    let file = root.appending(path: "samples/seed-failover/compose.log")
    let recorded = try String(contentsOf: file, encoding: .utf8)
      .replacing("| [21:", with: "| [2025-08-10 21:")
      .replacing("21:57:", with: clock(start).prefix(6)).replacing("21:58:", with: clock(start + 60).prefix(6))
    let agent = "INFO: no action. I am (pg1), a secondary, and following a leader (pg2)"
    let text =
      recorded.trimmingCharacters(in: .newlines) + "\n" + writes(62..<80)
      + "pg1        | 2025-08-10 \(clock(start + 80)).000 UTC [50] LOG:  started streaming WAL from primary at 0/4000000 on timeline 3\n"
      + writes(80..<85) + "pg1        | 2025-08-10 \(clock(start + 85)),000 \(agent)\n" + writes(85..<105)
      + "pg1        | 2025-08-10 \(clock(start + 105)),000 \(agent)\n" + writes(105..<260)
    guard !number.isMultiple(of: 2) else { return text }
    return text.replacing("pg1", with: "pg#").replacing("pg2", with: "pg1").replacing("pg#", with: "pg2")
  }

  /// The analysis of texts that come in portions, and the most events that were held on the way.
  private static func analysis(
    _ texts: [String],
    window: Int?,
    folding: RoutineFolding = .none,
    wholeIncidents: Int = 100,
    compactsInBackground: Bool = false,
    portion: Int = .max
  ) throws -> (result: AnalysisResult, held: Int) {
    var scanner = InputScanner(input: .standardInput)
    var table = SourceTable()
    var options = AnalysisOptions()
    options.keepsTimelines = true
    var analysis = Analysis(
      catalogue: catalogue,
      options: options,
      folding: folding,
      window: window,
      wholeIncidents: wholeIncidents,
      compactsInBackground: compactsInBackground
    )
    var held = 0
    for text in texts.flatMap({ portions(of: Array($0.utf8), portion) }) {
      if let batch = scanner.feed(text, into: &table) {
        analysis.consume(batch, sources: table.sources)
        held = max(held, analysis.heldEvents)
      }
    }
    if let batch = scanner.finish(into: &table) { analysis.consume(batch, sources: table.sources) }
    analysis.finish()
    return (analysis.result(sources: table.sources, bytes: 0, complaints: []), held)
  }

  @Test("An open trouble outlives its line, until a later one ends it", .slow, arguments: [false, true])
  func openTrouble(isMended: Bool) throws {
    let damage =
      "pg2        | 2025-08-10 00:00:00.000 UTC [7] ERROR:  pg_attribute catalog is missing 2 attribute(s) for relation OID 7\n"
    let lines = Self.idle.prefix(200_000).split(separator: "\n").dropLast().map { $0 + "\n" }
    let copy = "pg2        | 2025-08-10 00:30:00,500 INFO: replica has been created using basebackup\n"
    let place = try #require(lines.firstIndex { $0.contains("00:30:01") })
    let text = damage + lines[..<place].joined() + (isMended ? copy : "") + lines[place...].joined()
    let (result, held) = try Self.analysis([text], window: 600, portion: 4000)
    #expect(held < 1500)
    #expect(
      result.report.incidents.filter { $0.risk?.code == .damage }.map(\.status) == [isMended ? .resolved : .degraded]
    )
    #expect((result.report.plan ?? []).contains { $0.summary.contains("pg_amcheck") } == !isMended)
  }

  private static func portions(of text: [UInt8], _ size: Int) -> [[UInt8]] {
    guard text.count > size else { return [text] }
    return stride(from: 0, to: text.count, by: size).map { Array(text[$0..<min($0 + size, text.count)]) }
  }

  @Test("events of finished incidents are discarded, and the report stays the same")
  func longLog() throws {
    let texts = try (0..<16).map(Self.failover)
    let (whole, all) = try Self.analysis(texts, window: nil)
    let (bounded, held) = try Self.analysis(texts, window: 1500)
    #expect(held < 3000)
    #expect(held * 2 < all)
    #expect(bounded.report.incidents.map(\.id) == whole.report.incidents.map(\.id))
    #expect(bounded.report.incidents.map(\.rootCause.code) == whole.report.incidents.map(\.rootCause.code))
    #expect(bounded.report.incidents.map(\.impact.writeOutage) == whole.report.incidents.map(\.impact.writeOutage))
    #expect(bounded.report.incidents.map(\.timelineFrom) == whole.report.incidents.map(\.timelineFrom))
    #expect(bounded.report.incidents.map(\.summary) == whole.report.incidents.map(\.summary))
    #expect(bounded.report.verdict == whole.report.verdict)
    let failures = [bounded, whole].map {
      $0.timelines.flatMap(\.lanes).flatMap(\.spans).filter { $0.value == "fail" }.map(\.from)
    }
    #expect(failures[0] == failures[1] && failures[0].count >= 16)
    #expect(bounded.report.cluster == whole.report.cluster)
    #expect(bounded.report.input.eventCount == whole.report.input.eventCount)
    #expect(bounded.report.input.firstAt == whole.report.input.firstAt)
    #expect(bounded.report.input.warnings.contains { $0.contains("held at once") })
  }

  @Test("a part that ends inside an incident is not taken for a log that ends there", .slow)
  func partsOfALog() throws {
    let texts = try (0..<16).map(Self.failover)
    let whole = try Self.analysis(texts, window: nil).0.report.incidents.map(\.remediationCodes)
    for window in stride(from: 1200, through: 1800, by: 50) {
      let bounded = try Self.analysis(texts, window: window, portion: 2000).0.report.incidents.map(\.remediationCodes)
      #expect(bounded == whole, "window \(window)")
    }
  }

  /// The report on a log that is so long that events are let go of.
  private static func report(on text: String) throws -> Report {
    let file = FileManager.default.temporaryDirectory.appending(path: "long-\(UUID().uuidString).log")
    try Data(text.utf8).write(to: file)
    defer { try? FileManager.default.removeItem(at: file) }
    let result = BatchAnalysis(options: AnalysisOptions(window: 20_000)).run(paths: [file.path])
    #expect(result.events.count < BatchAnalysis(options: AnalysisOptions()).run(paths: [file.path]).events.count)
    return result.report
  }

  @Test("where a log was cut, no false silence is reported", .slow)
  func silences() throws {
    #expect(try Self.report(on: Self.idle).coverage.flatMap(\.gaps) == [])
  }

  @Test("of a member that falls silent for good, no time is made up", .slow)
  func silentMember() throws {
    let lines = Self.idle.split(separator: "\n")
    let left = lines.filter { !$0.hasPrefix("pg2 ") || $0.contains(" 2025-08-10 ") }
    let report = try Self.report(on: left.joined(separator: "\n") + "\n")
    for source in report.coverage {
      if let first = source.firstAt, let last = source.lastAt { #expect(first <= last, "\(source.source ?? "")") }
    }
    #expect(!report.input.warnings.contains { $0.contains("pg2") && !$0.hasPrefix("UTC is assumed") })
  }

  @Test("it makes no difference whether another thread finds out what is over")
  func compactsInBackground() throws {
    let texts = try (0..<16).map(Self.failover)
    let (alone, heldAlone) = try Self.analysis(texts, window: 1500)
    let (aside, heldAside) = try Self.analysis(texts, window: 1500, compactsInBackground: true)
    #expect(aside.report == alone.report)
    #expect(aside.events == alone.events)
    #expect(heldAside == heldAlone)
  }

  @Test("of very many incidents the first are only summarised, and the report says so")
  func manyIncidents() throws {
    let count = 16
    let (bounded, _) = try Self.analysis(try (0..<count).map(Self.failover), window: 1500, wholeIncidents: 3)
    let incidents = bounded.report.incidents
    #expect(incidents.count == count)
    #expect(incidents.first?.findings.allSatisfy { $0.evidence.count <= 1 } == true)
    #expect(incidents.last?.findings.contains { $0.evidence.count > 1 } == true)
    #expect(bounded.report.input.warnings.contains { $0.contains("shortened") })
  }

  /// A third member that runs, is killed before the first failover, and comes back after the last if `returns`.
  private static func thirdMember(among failovers: [String], returns: Bool) -> [String] {
    func line(_ second: Int, _ text: String) -> String {
      "pg3        | 2025-08-10 \(clock(second)).000 UTC [50] LOG:  \(text)\n"
    }
    let streaming = "started streaming WAL from primary at 0/4000000 on timeline 3"
    let end = 3600 + failovers.count * 240 + 60
    let beats = (1..<9).map { beat in
      "pg3        | 2025-08-10 \(clock(end + beat * 10)),000 INFO: no action. I am (pg3), a secondary, and following a leader (pg1)\n"
    }
    return [line(3000, streaming), "pg3 exited with code 137\n"] + failovers
      + (returns ? [line(end, streaming)] + beats : [])
  }

  @Test("events are discarded although a member stays away, and its return is noted", .slow, arguments: [false, true])
  func lastingLoss(returns: Bool) throws {
    let texts = Self.thirdMember(among: try (0..<16).map(Self.failover), returns: returns)
    let (whole, all) = try Self.analysis(texts, window: nil)
    let (bounded, held) = try Self.analysis(texts, window: 1500)
    #expect(held * 2 < all)
    #expect(bounded.report.incidents.map(\.id) == whole.report.incidents.map(\.id))
    #expect(bounded.report.incidents.map(\.status) == whole.report.incidents.map(\.status))
    #expect(bounded.report.verdict.status == whole.report.verdict.status)
    #expect(bounded.report.input.warnings.contains { $0.contains("held at once") })
    #expect(bounded.report.plan == whole.report.plan)
    #expect(bounded.report.incidents.first?.milestones == whole.report.incidents.first?.milestones)
    let loss = try #require(bounded.report.incidents.first)
    #expect(loss.kind == .replicaOutage)
    #expect(loss.status == (returns ? .resolved : .degraded))
  }

  @Test(
    "a standby that cannot replicate is not taken to be back once its errors are discarded",
    .slow,
    arguments: [false, true]
  )
  func brokenStandby(streamsAgain: Bool) throws {
    func beats(_ seconds: Range<Int>) -> String {
      stride(from: seconds.lowerBound, to: seconds.upperBound, by: 10).map { second in
        """
        pg1 | 2025-08-10 \(Self.clock(second)),000 INFO: no action. I am (pg1), the leader with the lock
        pg2 | 2025-08-10 \(Self.clock(second)),100 INFO: no action. I am (pg2), a secondary, and following a leader (pg1)

        """
      }.joined()
    }
    func line(_ second: Int, _ text: String) -> String {
      "pg2 | 2025-08-10 \(Self.clock(second)).000 UTC [50] \(text)\n"
    }
    let removed =
      "FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment 000000010000000000000004 has already been removed"
    let trouble = (60..<66).map { beats($0 * 10..<$0 * 10 + 10) + line($0 * 10 + 5, removed) }.joined()
    let repair = streamsAgain ? line(19_995, "LOG:  started streaming WAL from primary at 0/9000000 on timeline 1") : ""
    let texts = [beats(0..<600) + trouble + beats(660..<20_000) + repair + beats(20_000..<30_000)]
    let (whole, all) = try Self.analysis(texts, window: nil)
    let (bounded, held) = try Self.analysis(texts, window: 1500, portion: 2000)
    #expect(held * 2 < all)
    #expect(bounded.report.verdict.status == (streamsAgain ? .recovered : .degraded))
    #expect(bounded.report.incidents.map(\.status) == whole.report.incidents.map(\.status))
    #expect(bounded.report.cluster.members.map(\.stateAtEnd) == whole.report.cluster.members.map(\.stateAtEnd))
  }

  /// Ten seconds each; the primary crashes at the start of those that `crashes` names, and is ready in those of `starts`.
  private static func crashLoop(crashes: (Int) -> Bool, starts: (Int) -> Bool) -> String {
    (0..<1500).map { round in
      func at(_ second: Int) -> String { "2025-08-10 \(clock(round * 10 + second))" }
      let lines = [
        crashes(round) ? "pg1 | \(at(0)),000 INFO: no action. I am (pg1), the leader with the lock\n" : "",
        "pg2 | \(at(0)),100 INFO: no action. I am (pg2), a secondary, and following a leader (pg1)\n",
        crashes(round)
          ? "pg1 | \(at(2)).000 UTC [33] LOG:  server process (PID 77) was terminated by signal 9: Killed\n" : "",
        crashes(round) ? "pg1 | \(at(2)).100 UTC [33] LOG:  all server processes terminated; reinitializing\n" : "",
        starts(round) ? "pg1 | \(at(4)).000 UTC [33] LOG:  database system is ready to accept connections\n" : "",
      ]
      return lines.joined()
    }.joined()
  }

  @Test("a crash loop loses none of its outages", .slow)
  func crashLoop() throws {
    let text = Self.crashLoop(crashes: { !(151...160).contains($0) }, starts: { !(150..<160).contains($0) })
    func ends(_ report: Report) -> [Instant] {
      report.incidents.flatMap { [$0.impact.writeOutage].compactMap(\.self) + $0.impact.otherWriteOutages }
        .compactMap(\.to).sorted()
    }
    let (whole, all) = try Self.analysis([text], window: nil)
    let (bounded, held) = try Self.analysis([text], window: 1500, portion: 2000)
    #expect(held * 2 < all)
    #expect(ends(bounded.report) == ends(whole.report))
    #expect(bounded.report.incidents.first?.impact.writeOutage == whole.report.incidents.first?.impact.writeOutage)
    #expect(bounded.report.incidents.map(\.id) == whole.report.incidents.map(\.id))
    #expect(bounded.report.input.warnings.contains { $0.contains("analysed in parts") })
  }

  @Test("a proxy that loses its server again and again is reported to the end", .slow)
  func flappingProxy() throws {
    let text = (0..<1500).map { round in
      func at(_ second: Int) -> String { Self.clock(round * 20 + second) }
      let server = "+00:00 lb haproxy[8]: Server postgres_primary/pg1 is"
      return """
        pg1 | 2025-08-10 \(at(0)),000 INFO: no action. I am (pg1), the leader with the lock
        pg2 | 2025-08-10 \(at(0)),100 INFO: no action. I am (pg2), a secondary, and following a leader (pg1)
        haproxy | 2025-08-10T\(at(2)).000\(server) DOWN, reason: Layer7 timeout, check duration: 3003ms. 0 active and 0 backup servers left. 1 sessions active, 0 requeued, 0 remaining in queue.
        haproxy | 2025-08-10T\(at(8)).000\(server) UP, reason: Layer7 check passed, code: 200, check duration: 1ms. 1 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.

        """
    }.joined()
    let whole = try Self.analysis([text], window: nil).0.report.incidents
    let bounded = try Self.analysis([text], window: 1500, portion: 2000).0.report.incidents
    #expect(bounded.last?.endedAt == whole.last?.endedAt)
  }

  @Test("refused connections that are only counted are no healthy time")
  func countedRefusals() throws {
    let text = (0..<16_000).map { second in
      let time = "pg1 | 2025-08-10 \(Self.clock(second))"
      let beat = second % 10 == 0 ? "\(time),000 INFO: no action. I am (pg1), the leader with the lock\n" : ""
      return beat + "\(time).500 UTC [33] FATAL:  sorry, too many clients already\n"
    }.joined()
    let report = try Self.analysis([text], window: nil, folding: .inOrder).0.report
    #expect(report.input.warnings.contains { $0.contains("only counted") })
    #expect(report.incidents.count == 1)
  }

  @Test("an outage that lasts stays one incident, and the report names the period that was thinned", .slow)
  func lastingOutage() throws {
    let text = Self.crashLoop(crashes: { _ in true }, starts: { _ in false })
    let (whole, all) = try Self.analysis([text], window: nil)
    let (bounded, held) = try Self.analysis([text], window: 1500, portion: 2000)
    #expect(held * 2 < all)
    #expect(bounded.report.incidents.map(\.id) == whole.report.incidents.map(\.id))
    #expect(bounded.report.input.warnings.count { $0.hasPrefix("from 2025-08-10T00:") } == 1)
    let counted = bounded.events.reduce(0) { $0 + 1 + ($1.event.folded?.count ?? 0) }
    #expect(counted == whole.events.count)
  }

  @Test("a log whose parts were joined one after another is analysed as a whole")
  func joinedLogs() throws {
    let lines = try (0..<8).map(Self.failover).joined().split(separator: "\n", omittingEmptySubsequences: false)
    let names = ["pg1 ", "pg2 ", "monitor ", "haproxy ", "etcd"]
    let parts = names.map { name in lines.filter { $0.hasPrefix(name) }.joined(separator: "\n") + "\n" }
    let (whole, all) = try Self.analysis(parts, window: nil)
    let (bounded, held) = try Self.analysis(parts, window: 500)
    #expect(held == all)
    #expect(bounded.report == whole.report)
  }
}

extension Incident {
  fileprivate var remediationCodes: [RemedyCode] { remediation.map(\.code) }
}
