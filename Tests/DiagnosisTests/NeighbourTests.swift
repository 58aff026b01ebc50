import Analyzer
import Model
import TestSupport
import Testing

@Suite("A service that is no part of the cluster changes no story")
struct NeighbourTests {
  private static let datedByNeighbours = ["seed-3", "seed-12", "seed-22", "seed-24"].map { "Tests/Chaos/" + $0 }

  /// The service pauses from the middle of the first outage until its end, as a client that waits would.
  @Test(.sweep, arguments: SavedLog.recordings.sample(2))
  func aWriterOfSomethingElse(_ folder: String) throws {
    var log = try SavedLog(folder: folder)
    let alone = try log.result().report
    let (first, last) = (try #require(alone.input.firstAt), try #require(alone.input.lastAt))
    let outage = alone.incidents.flatMap(\.impact.writeOutages).first { $0.duration ?? 0 > 15 }
    let pause = outage.map { $0.from + ($0.duration ?? 0) / 2...($0.to ?? last) }
    let times = stride(from: 1, to: last.seconds(since: first), by: 0.5).map { first + $0 }
    log.files["indexer.log"] = times.filter { pause?.contains($0) != true }.enumerated().map { number, time in
      "\(time.rfc3339) INFO block \(number) updated in the database of blocks"
    }
    #expect(try log.result().report.story == alone.story)
  }

  @Test(.sweep, arguments: SavedLog.recordings.sample(3))
  func programsThatResembleTheClusters(_ folder: String) throws {
    let whole = try SavedLog(folder: folder)
    var dice = SeededGenerator(seed: UInt64(folder.utf8.reduce(0) { $0 + Int($1) }))
    for var log in [whole, whole.cut(to: .random(in: 0...0.3, using: &dice)...(.random(in: 0.4...1, using: &dice)))] {
      let alone = try log.result().report
      let period = try #require(alone.input.firstAt)...(#require(alone.input.lastAt))
      let neighbours = Neighbour.allCases.shuffled(using: &dice).prefix(4)
      for neighbour in neighbours {
        neighbour.add(to: &log.files["compose.log", default: []], within: period, using: &dice)
      }
      let report = try log.result().report
      let isQuestion =
        report.verdict.status == .unknown && report.cluster.parts?.contains { $0.placement == .unplaced } == true
      let view: Comment = "\(log.testDescription) with \(neighbours)"
      #expect(report.turns == alone.turns, view)
      #expect(isQuestion || report.verdict.status == alone.verdict.status, view)
      withKnownIssue("Any service's times help to date the lines that have none", isIntermittent: true) {
        #expect(isQuestion ? report.incidentStory == alone.incidentStory : report.story == alone.story, view)
      } when: {
        Self.datedByNeighbours.contains(folder)
      }
    }
  }
}

extension Report {
  fileprivate var story: [String] { [verdict.headline] + (plan ?? []).map(\.summary) + incidentStory }

  fileprivate var turns: [[String?]] {
    incidents.map { [$0.kind.rawValue, $0.oldPrimary, $0.newPrimary, $0.rootCause.code.rawValue, $0.status.rawValue] }
  }

  fileprivate var incidentStory: [String] {
    incidents.map { "\($0.title): \($0.impact.writeOutages.map(\.duration)), \($0.impact.lostWrites.explanation)" }
  }
}
