@testable import Analyzer
import Model
import Foundation
@testable import Live
@testable import Reading
import TestSupport
import Testing

/// A live run that is ended and started again, with what the program keeps: lines, and incidents as they were reported.
private struct RestartedRun: ~Copyable {
  private let eventLimit: Int
  private var run: LiveRun
  private var taken = 0
  private var lines: [[UInt8]] = []
  private var incidents: [String: TrackedIncident] = [:]
  /// What was reported: the incidents' ids, and whether they were over.
  private(set) var reported: [(id: String, isOver: Bool)] = []

  init(eventLimit: Int) {
    self.eventLimit = eventLimit
    run = Self.begun(eventLimit)
  }

  private static func begun(_ limit: Int) -> LiveRun {
    LiveRun {
      $0.eventLimit = limit
      $0.pause = 0
    }
  }

  mutating func feed(_ text: String) {
    lines.append(Array(text.utf8))
    run.feed(Array(text.utf8), thenWait: 0.5)
    takeNotices()
  }

  /// Ends the run and begins another one, for which only the latest pieces are left.
  mutating func restart(piecesLeft: Int) {
    lines = lines.suffix(piecesLeft)
    run = Self.begun(eventLimit)
    taken = 0
    run.analysis.beginReplay(incidents.values.sorted { $0.incident.startedAt < $1.incident.startedAt })
    for piece in lines {
      _ = run.analysis.feed(piece, to: 0, uptime: 0)
      if run.analysis.isFull { _ = run.analysis.endPass(run.analysis.beginPass(uptime: 0).run(), uptime: 0) }
    }
    _ = run.analysis.pause(0, uptime: 0)
    run.analysis.endReplay(uptime: 0)
    run.wait(3)
    takeNotices()
  }

  mutating func finish() {
    run.wait(10)
    takeNotices()
  }

  private mutating func takeNotices() {
    for notice in run.notices[taken...] {
      incidents[notice.incident.id] = notice.incident
      if reported.last(where: { $0.id == notice.incident.id })?.isOver != notice.incident.isClosed {
        reported.append((notice.incident.id, notice.incident.isClosed))
      }
    }
    taken = run.notices.count
  }
}

@Suite("Runs that are continued")
struct RestartedRunTests {
  @Test("A lasting trouble has one alert and one end, although its line is discarded", arguments: [nil, 0, 3])
  func lastingTrouble(piecesLeft: Int?) {
    var run = RestartedRun(eventLimit: 60)
    for minute in 10..<40 {
      let beats = (0..<6).map {
        "db1 | 2026-05-12 10:\(minute):\($0)0,000 INFO: no action. I am (db1), the leader with the lock\n"
      }
      let line = [11: "pg_hba.conf was not reloaded", 30: "received SIGHUP, reloading configuration files"][minute]
      run.feed(beats.joined() + (line.map { "db1 | 2026-05-12 10:\(minute):55.000 UTC [7] LOG:  \($0)\n" } ?? ""))
      if minute == 25, let piecesLeft { run.restart(piecesLeft: piecesLeft) }
      if minute == 29 { #expect(run.reported.map(\.isOver) == [false]) }
    }
    run.finish()
    #expect(run.reported.map(\.isOver) == [false, true])
    #expect(Set(run.reported.map(\.id)).count == 1)
  }

  @Test("each incident is reported once and ends once, although its events were discarded", .slow, arguments: 0..<2)
  func longLog(seed: Int) throws {
    var chance = Chance(seed: seed)
    let failovers = 10
    var run = RestartedRun(eventLimit: 750)
    for number in 0..<failovers {
      let lines = try LongLog.failover(number: number).split(separator: "\n").map { $0 + "\n" }
      for first in stride(from: 0, to: lines.count, by: 30) {
        run.feed(lines[first..<min(first + 30, lines.count)].joined())
        if Int.random(in: 0..<20, using: &chance) == 0 { run.restart(piecesLeft: seed.isMultiple(of: 2) ? .max : 50) }
      }
    }
    run.finish()
    let reported = run.reported
    #expect(Set(reported.map(\.id)).count == failovers)
    #expect(reported.count == failovers * 2)
    #expect(reported.indices.allSatisfy { reported[$0].isOver == !$0.isMultiple(of: 2) })
  }
}
