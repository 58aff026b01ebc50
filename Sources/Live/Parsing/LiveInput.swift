import Analyzer
import Model
import Reading

/// One input of a live run.
///
/// The scanner buffers the first lines, since it needs several of them to find out what precedes each message. A live
/// input may pause before that, and its lines should be reported at once. The first lines are therefore parsed twice: at
/// once by the early fold, and later by the lasting fold, in the same way as a file. Once the lasting fold has events, only
/// those count, so that the report does not depend on pauses.
final class LiveInput {
  let identity: InputIdentity
  /// The number of bytes so far.
  private(set) var bytes = 0
  /// For each event, the time that was reported.
  private(set) var reportedTimes: [ReportedTime] = []
  /// Changes whenever the indices of the events change.
  private(set) var generation = 0

  private var parser: InputParser
  /// Parses the first lines if the input pauses before the lasting fold has; otherwise nil.
  private var preview: InputParser?
  /// The bytes of the first lines, until the lasting fold has parsed them.
  private var firstBytes: [UInt8] = []
  private var isPreview = true
  private let catalogue: ParserCatalogue
  /// When the log was gone; nil while lines are expected.
  private var suspendedAt: Instant?

  /// The reported time of an event, and how often it was corrected.
  struct ReportedTime {
    var at: Instant
    var revision = 0
  }

  init(identity: InputIdentity, catalogue: ParserCatalogue) {
    self.identity = identity
    self.catalogue = catalogue
    parser = InputParser(identity: identity, catalogue: catalogue)
  }

  // MARK: Input

  func feed(_ new: [UInt8]) {
    bytes += new.count
    suspendedAt = nil
    parser.feed(new)
    guard isPreview else { return }
    if preview == nil { firstBytes += new } else { preview?.feed(new) }
    endPreview()
  }

  /// The input has nothing more at the moment.
  func pause() {
    guard isPreview else { return }
    if preview == nil {
      preview = InputParser(identity: identity, catalogue: catalogue)
      preview?.feed(firstBytes)
      firstBytes = []
    }
    preview?.flush()
  }

  /// A file has ended, and another one of the same log follows.
  func endFile() {
    parser.endFile()
    preview?.endFile()
    endPreview()
  }

  /// The log is gone, but may come back; `now` is the time by the clock of the logs.
  func suspend(at now: Instant?) {
    suspendedAt = now
    if !isPreview || lines == 0 {
      parser.suspend()
      preview = nil
    }
  }

  /// Lets go of the looks at the clocks of a log that was gone before an instant, and of which no event is left.
  func dropClockReadings(before instant: Instant) {
    guard let suspendedAt, suspendedAt < instant, !isPreview, parser.classified.events.isEmpty else { return }
    parser.dropClockReadings()
  }

  func finish() {
    parser.finish()
    endPreview(isLast: true)
  }

  private func endPreview(isLast: Bool = false) {
    guard isPreview, isLast || parser.lines > 0 else { return }
    previewTimes = Dictionary(zip(events.map(EventKey.init), reportedTimes), uniquingKeysWith: { $1 })
    isPreview = false
    generation += 1
    reportedTimes = []
    preview = nil
    firstBytes = []
  }

  /// Events of the early fold that were already reported.
  private var previewTimes: [EventKey: ReportedTime] = [:]

  // MARK: Results

  var lines: Int { isPreview ? preview?.lines ?? 0 : parser.lines }
  var classified: Classified { isPreview ? preview?.classified ?? Classified() : parser.classified }
  var events: [Event] { classified.events }
  var readings: [ClockReading] { classified.readings }
  var tallies: [SourceTally] { classified.tallies }
  var sources: [Source] { isPreview ? preview?.table.sources ?? [] : parser.table.sources }

  /// Calls `announce` with each new event; it returns the time of the event.
  func reportNewEvents(_ report: (Event) -> Instant) {
    let all = events
    while reportedTimes.count < all.count {
      let event = all[reportedTimes.count]
      reportedTimes.append(previewTimes.removeValue(forKey: EventKey(event)) ?? ReportedTime(at: report(event)))
    }
    if !isPreview, !previewTimes.isEmpty { previewTimes = [:] }
  }

  /// Corrects the reported time of an event; returns the number of the correction.
  func correct(_ index: Int, to instant: Instant) -> Int {
    reportedTimes[index].at = instant
    reportedTimes[index].revision += 1
    return reportedTimes[index].revision
  }

  /// Discards events; `range` are their positions in the search for the cut.
  func discard(by cut: EventCut, range: Range<Int>) {
    guard !isPreview else { return }
    generation += 1
    parser.discard(by: cut, range: range)
    cut.shorten(&reportedTimes, range: range)
  }
}

/// Identifies an event of an input in both folds.
private struct EventKey: Hashable {
  var line: Int
  var message: String
  var text: String

  init(_ event: Event) {
    line = event.line
    message = event.message
    text = event.text
  }
}
