import Analyzer
import Model
import TestSupport
import Testing

@Suite("A service that never uses the database changes no story")
struct NeighbourTests {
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
}

extension Report {
  fileprivate var story: [String] {
    [verdict.headline] + (plan ?? []).map(\.summary)
      + incidents.map { "\($0.title): \($0.impact.writeOutages.map(\.duration)), \($0.impact.lostWrites.explanation)" }
  }
}
