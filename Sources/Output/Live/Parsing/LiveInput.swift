import Analyzer
import Model
import Reading

/// One input of a live run.
///
/// The scanner buffers the first lines to detect their prefix, but they must be reported even if the input pauses
/// there. So a preview parser reads them at once, and the main parser reads them as it would a file. Its events replace
/// the preview's, so that the report does not depend on pauses.
final class LiveInput {
  private(set) var bytes = 0
  /// Parallel to `events`.
  private(set) var reportedTimes: [ReportedTime] = []
  /// Changes whenever the indices of the events change.
  private(set) var generation = 0

  private var parser: InputParser
  /// Nil unless the input has paused before the main parser produced a line.
  private var preview: InputParser?
  /// Buffered in case a preview is needed.
  private var firstBytes: [UInt8] = []
  private var isPreview = true
  /// Nil unless the log was deleted.
  private var suspendedAt: Instant?

  /// So many bytes at once are old lines, whose routine is folded; a pipe holds twice as many.
  private static let leastBacklog: Int = 32 * 1024

  struct ReportedTime {
    var at: Instant
    var revision = 0
  }

  init(identity: InputIdentity, catalogue: ParserCatalogue, folding: RoutineFolding) {
    parser = InputParser(identity: identity, catalogue: catalogue, folding: folding)
  }

  // MARK: Input

  func feed(_ new: [UInt8]) {
    bytes += new.count
    suspendedAt = nil
    parser.feed(new)
    if new.count < Self.leastBacklog { parser.catchUp() }
    guard isPreview else { return }
    if preview == nil { firstBytes += new } else { preview?.feed(new) }
    endPreview()
  }

  func pause() {
    parser.catchUp()
    guard isPreview else { return }
    if preview == nil {
      preview = InputParser(identity: parser.identity, catalogue: parser.catalogue, folding: .none)
      preview?.feed(firstBytes)
      firstBytes = []
    }
    preview?.flush()
  }

  func endFile() {
    parser.endFile()
    preview?.endFile()
    endPreview()
  }

  /// Call when the log was deleted; `now` is in log time.
  func suspend(at now: Instant?) {
    suspendedAt = now
    if !isPreview || lines == 0 {
      parser.suspend()
      preview = nil
    }
  }

  /// Frees the clock readings of a log that was deleted before `instant` and has no events left.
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

  /// Events that the preview has reported, so that they are not reported twice.
  private var previewTimes: [EventKey: ReportedTime] = [:]

  // MARK: Results

  var lines: Int { isPreview ? preview?.lines ?? 0 : parser.lines }
  var classified: Classified { isPreview ? preview?.classified ?? Classified() : parser.classified }
  var events: [Event] { classified.events }
  var readings: [ClockReading] { classified.readings }
  var tallies: [SourceTally] { classified.tallies }
  var sources: [Source] { isPreview ? preview?.table.sources ?? [] : parser.table.sources }

  /// Calls `report` with each new event; it returns the time of the event.
  func reportNewEvents(_ report: (Event) -> Instant) {
    let all = events
    while reportedTimes.count < all.count {
      let event = all[reportedTimes.count]
      reportedTimes.append(previewTimes.removeValue(forKey: EventKey(event)) ?? ReportedTime(at: report(event)))
    }
    if !isPreview, !previewTimes.isEmpty { previewTimes = [:] }
  }

  /// Returns the new revision.
  func correct(_ index: Int, to instant: Instant) -> Int {
    reportedTimes[index].at = instant
    reportedTimes[index].revision += 1
    return reportedTimes[index].revision
  }

  /// Evicts events; `range` is their position among the events of all inputs.
  func discard(by cut: EventCut, range: Range<Int>) {
    guard !isPreview else { return }
    generation += 1
    parser.discard(by: cut, range: range)
    cut.shorten(&reportedTimes, range: range)
  }
}

/// Identifies the same event in the preview and the main parser.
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
