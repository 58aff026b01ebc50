@testable import Analyzer
import Diagnosis
import Model
import Reading
import TestSupport
import Testing

/// A period of a long log is reported as if the rest had been cut off.
struct ChosenPeriodTests {
  private static let start = Instant(milliseconds: 1_772_323_200_000)  // 2026-03-01 00:00 UTC

  private static func time(_ second: Int) -> Instant { start.advanced(bySeconds: Double(second)) }

  private static func beats(_ seconds: some Sequence<Int>, offset: Int = 0) -> String {
    seconds.map { second in
      let printed = time(second + offset).dateAndTime.prefix(19)
      return """
        pg1 | \(printed),100 INFO: no action. I am (pg1), the leader with the lock
        pg2 | \(printed),200 INFO: no action. I am (pg2), a secondary, and following a leader (pg1)

        """
    }.joined()
  }

  private static func period(_ seconds: ClosedRange<Int>) -> AnalysisOptions {
    var options = AnalysisOptions()
    (options.since, options.until) = (time(seconds.lowerBound), time(seconds.upperBound))
    return options
  }

  private static func batches(of logs: [String]) -> (batches: [LineBatch], sources: [Source]) {
    var table = SourceTable()
    let batches = logs.enumerated().flatMap { index, log in
      var scanner = InputScanner(input: InputIdentity(path: "\(index).log", index: index, name: "log\(index)"))
      return [scanner.feed(Array(log.utf8), into: &table), scanner.finish(into: &table)].compactMap(\.self)
    }
    return (batches, table.sources)
  }

  /// With room for 500 events.
  private static func analysis(of log: String, _ options: AnalysisOptions) -> AnalysisResult {
    let (batches, sources) = batches(of: [log])
    var analysis = Analysis(catalogue: .bundled, options: options, filter: EventFilter(options, fewest: 10, most: 500))
    for batch in batches { analysis.consume(batch, sources: sources) }
    analysis.finish()
    return analysis.result(sources: sources, bytes: 0, complaints: [])
  }

  @Test(.slow, arguments: [("UTC", 0), ("+05:30", 19_800), ("-08:00", -28_800)])
  func heartbeatsAtItsEndAreKept(zone: String, offset: Int) throws {
    let folder = try ScratchDirectory()
    let log = try folder.write(Self.beats(stride(from: 0, to: 3 * 86_400, by: 10), offset: offset), to: "compose.log")
    var options = Self.period(190_007...190_607)
    options.clocks.zones = ["*": zone]
    let report = BatchAnalysis(options: options).run(paths: [log]).report
    #expect(
      report.verdict.status == .healthy
        && report.verdict.headline.hasPrefix("No incident: pg1 was the leader throughout. Presumed")
    )
  }

  @Test func itsEventsAreListedHoweverManyCameBefore() {
    let log = Self.beats(stride(from: 0, to: 10 * 86_400, by: 600))
    let options = Self.period(9 * 86_400...9 * 86_400 + 1801)
    let result = Self.analysis(of: log, options)
    #expect(result.events.count == 8)
    #expect(!result.isPartlyUnread)
  }

  @Test func linesWithoutDateGoWithTheirNeighboursInTheSameFile() {
    func write(_ row: Int) -> String { "[00:00:0\(row % 10)] WRITE: ID=\(row), Data='x'\n" }
    let merged = (0..<10).map { Self.beats([$0 * 86_400]) + "monitor | " + write($0 + 1) }.joined()
    let options = Self.period(5 * 86_400...5 * 86_400 + 60)
    let (batches, sources) = Self.batches(of: [merged, write(21) + write(22)])
    var classifier = Classifier(catalogue: .bundled)
    var classified = Classified()
    for batch in batches { classifier.consume(batch, into: &classified) }
    var filter = EventFilter(options, fewest: 0)
    filter.apply(to: &classified.events, from: 0, sources: sources)
    #expect(classified.events.compactMap { $0[.rowID] } == ["6", "21", "22"])
  }

  @Test func selectedKindsAreListedHoweverManyOthersCameBefore() {
    var options = AnalysisOptions()
    options.isSelected = { $0.kind == .leaderAcquired }
    let promotion = "pg2 | 2026-03-01 03:00:00,000 INFO: promoted self to leader by acquiring session lock\n"
    let log = Self.beats(stride(from: 0, to: 10_000, by: 10)) + promotion
    let result = Self.analysis(of: log, options)
    #expect(result.events.last?.event.kind == .leaderAcquired)
    #expect(!result.isPartlyUnread)
  }

  @Test func eventsThatDoNotFitAreReported() {
    let options = AnalysisOptions()
    let log = Self.beats(stride(from: 0, to: 10_000, by: 10))
    let result = Self.analysis(of: log, options)
    #expect(result.events.count == 500)
    #expect(result.isPartlyUnread)
    #expect(result.complaints.contains { $0.contains("too many events") })
    #expect(result.report.verdict.status == .unknown)
  }
}
