import Foundation
import Model
import TestSupport
import Testing

/// The sample `ordinary-stack`, whose client's attempts can be printed in other words.
enum OrdinaryStack {
  struct Attempt {
    /// As `2026-12-30 02:10:56.731`.
    let time: String
    let number: Int
    let isGood: Bool

    var clock: Substring { time.dropFirst(11).prefix(8) }
    var iso: String { time.replacing(" ", with: "T") + "Z" }
    var epoch: Int { 1_798_588_800 + clock.split(separator: ":").compactMap { Int($0) }.reduce(0) { $0 * 60 + $1 } }
  }

  static let lines = ((try? Repository.text("samples/ordinary-stack/compose.log")) ?? "").split(separator: "\n").map(
    String.init
  )
  static let cluster = lines.filter { !$0.hasPrefix("tester") }
  /// Between two rows of the client, as the database has them.
  static let seconds = 38.0
  static let error =
    #"connection to server at "lb" (192.168.90.14), port 5000 failed: server closed the connection unexpectedly"#

  static let attempts = lines.compactMap { $0.firstMatch(of: /^tester +\| (.{23}) \[(ERROR|INFO\] Inserted)/) }
    .enumerated().map { Attempt(time: String($1.1).replacing(",", with: "."), number: $0 + 1, isGood: $1.2 != "ERROR") }

  static func report(_ stream: [String] = cluster, file: [String] = [], _ options: String...) throws -> Report {
    let scratch = try ScratchDirectory()
    _ = try scratch.write(stream.joined(separator: "\n") + "\n", to: "compose.log")
    if !file.isEmpty { _ = try scratch.write(file.joined(separator: "\n") + "\n", to: "app.log") }
    return try Report(json: failscope(["analyze", scratch.url.path, "--format", "json"] + options).output.utf8)
  }

  static func prefixed(_ records: [String]) -> [String] {
    records.flatMap { $0.split(separator: "\n") }.map { "app         | \($0)" }
  }

  /// The outage of the only incident, which must be the recorded failover.
  static func outage(in report: Report) throws -> ImpactWindow {
    #expect(report.cluster.members.map(\.name).sorted() == ["postgres-1", "postgres-2"])
    #expect(report.incidents.map(\.newPrimary) == ["postgres-2"])
    #expect(report.verdict.status == .recovered)
    #expect(report.input.sources.allSatisfy { $0.clock.offset ?? 0 == 0 })
    #expect(report.incidents.first?.impact.lostWrites.verdict != .confirmed)
    return try #require(report.incidents.first?.impact.writeOutage)
  }
}
