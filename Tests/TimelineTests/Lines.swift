import Analyzer
import Clocks
import Foundation
import Model
import Reading
import TestSupport

@testable import Timeline

/// Log lines as `docker compose logs` prints them, at a number of seconds after ten o'clock.
enum Lines {
  static let start = Instant(rfc3339: "2026-05-12T10:00:00Z") ?? .undated

  static func patroni(_ member: String, _ second: Int, _ message: String) -> String {
    "\(member) | \(time(second)),000 INFO: \(message)"
  }

  static func postgres(_ member: String, _ second: Int, _ message: String) -> String {
    "\(member) | \(time(second)).000 UTC [50] \(message)"
  }

  static func haproxy(_ second: Int, _ message: String) -> String {
    "haproxy | \(time(second).replacing(" ", with: "T")).000000000Z \(message)"
  }

  /// A heartbeat of each member every ten seconds.
  static func rounds(_ seconds: ClosedRange<Int>, leader: String, standbys: [String] = []) -> [String] {
    stride(from: seconds.lowerBound, through: seconds.upperBound, by: 10).flatMap { second in
      [patroni(leader, second, "no action. I am (\(leader)), the leader with the lock")]
        + standbys.map {
          patroni($0, second, "no action. I am (\($0)), a secondary, and following a leader (\(leader))")
        }
    }
  }

  /// pg1 dies at 35 s; pg2 takes the lock at 60 s, and accepts writes at 62 s.
  static let failover =
    rounds(0...30, leader: "pg1", standbys: ["pg2"]) + [
      postgres("pg2", 35, "FATAL:  could not receive data from WAL stream: server closed the connection unexpectedly"),
      patroni("pg2", 40, "no action. I am (pg2), a secondary, and following a leader (pg1)"),
      patroni("pg2", 50, "no action. I am (pg2), a secondary, and following a leader (pg1)"),
      patroni("pg2", 60, "promoted self to leader by acquiring session lock"),
      postgres("pg2", 60, "LOG:  received promote request"),
      postgres("pg2", 61, "LOG:  selected new timeline ID: 2"),
      postgres("pg2", 62, "LOG:  database system is ready to accept connections"),
    ] + rounds(70...120, leader: "pg2")

  private static func time(_ second: Int) -> String {
    String(format: "2026-05-12 10:%02d:%02d", second / 60, second % 60)
  }
}

extension Observations {
  convenience init(_ lines: [String]) throws {
    let scratch = try ScratchDirectory()
    var reader = LineReader(
      plan: InputPlan(paths: [try scratch.write(lines.joined(separator: "\n") + "\n", to: "all.log")])
    )
    var classifier = Classifier(catalogue: .bundled, folding: .inOrder)
    var classified = Classified()
    while let batch = reader.next() { classifier.consume(batch, into: &classified) }
    classifier.finish(into: &classified)
    let (events, sources) = (classified.events, reader.sources)
    let chronology = Clocks.chronology(
      of: events,
      readings: classified.readings,
      sources: sources,
      options: ClockOptions()
    )
    self.init(chronology: chronology, sources: sources)
  }

  var writes: WritesTrack { WritesTrack(openOutages, disturbances: disturbances) }
}

extension Instant {
  var second: Int { Int(seconds(since: Lines.start).rounded()) }
}
