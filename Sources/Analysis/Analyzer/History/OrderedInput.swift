import Model
import Reading

/// One input of `SideBySide`, whose lines wait until the other inputs have been read up to the same time.
final class OrderedInput {
  /// The time up to which it has been read.
  private(set) var front: Instant
  /// What has been released and not discarded.
  private(set) var events: [Event] = []
  private(set) var readings: [ClockReading] = []
  private(set) var bytes = 0
  private(set) var lines = 0

  private let input: InputPlan.Input
  private let clocks: SourceTimes
  /// Nil before the first line and after the last.
  private var open: OpenInput?
  private var isRead = false
  private var eventsAhead: ArraySlice<(at: Instant, event: Event)> = []
  private var readingsAhead: ArraySlice<(at: Instant, reading: ClockReading)> = []
  /// The expected times of `events` and `readings`.
  private var times: [Instant] = []
  private var readingTimes: [(arrival: Int, at: Instant)] = []
  /// The number of events that an earlier analysis had.
  private var analysed = 0

  /// In seconds; time zones are further apart.
  private static let tolerance = 600.0

  private final class OpenInput {
    var reader: LineReader
    var classifier: Classifier

    init(_ paths: [String], _ catalogue: ParserCatalogue) {
      reader = LineReader(plan: InputPlan(paths: paths))
      classifier = Classifier(catalogue: catalogue)
    }
  }

  /// Nil if no input has a time.
  init?(_ input: InputPlan.Input, _ clocks: SourceTimes) {
    guard let beginning = clocks.beginning(of: input.identity) else { return nil }
    (self.input, self.clocks, front) = (input, clocks, beginning)
  }

  var isDone: Bool { isRead && eventsAhead.isEmpty && readingsAhead.isEmpty }

  /// Reads one more batch; false if it has a source that the first reading did not have.
  func read(_ catalogue: ParserCatalogue) -> Bool {
    var new = Classified()
    if !isRead, case let open = open ?? OpenInput(input.files, catalogue) {
      if let batch = open.reader.next() { open.classifier.consume(batch, into: &new) } else { isRead = true }
      if isRead { open.classifier.finish(into: &new) }
      (self.open, bytes, lines) = (isRead ? nil : open, open.reader.bytesRead, open.reader.linesRead)
      let ids = open.reader.sources.compactMap { clocks.id(of: $0, in: input.identity) }
      guard ids.count == open.reader.sources.count else { return false }
      append(new, ids)
    }
    // After its last line, it only waits for the others.
    if isRead { front = [eventsAhead.first?.at, readingsAhead.first?.at].compactMap(\.self).min() ?? front }
    return true
  }

  /// The arrivals of different inputs must differ.
  private static func firstArrival(ofInput index: Int) -> Int { index << 40 }

  /// The beginnings of files with the arrivals that their lines get here.
  static func renumbered(_ files: [FileStart]) -> [FileStart] {
    let firsts = Dictionary(files.map { ($0.input, $0.arrival) }, uniquingKeysWith: min)
    return files.map { file in
      let arrival = firstArrival(ofInput: file.input) + file.arrival - firsts[file.input, default: 0]
      return FileStart(arrival: arrival, input: file.input, path: file.path)
    }
  }

  private func append(_ new: Classified, _ ids: [SourceID]) {
    let first = Self.firstArrival(ofInput: input.identity.index)
    var time = front
    for event in new.events {
      let source = ids[event.source.index]
      time = clocks.time(of: event.outer ?? event.stamp, in: source, near: time)
      eventsAhead.append((time, event.placed(in: source, arrival: first + event.arrival)))
    }
    let latest = time
    time = front
    for var reading in new.readings {
      (reading.source, reading.arrival) = (ids[reading.source.index], first + reading.arrival)
      time = clocks.time(of: reading.outer ?? reading.stamp, in: reading.source, near: time)
      readingsAhead.append((time, reading))
    }
    front = max(front, latest, time)
  }

  /// Returns the number of further events.
  func release(upTo instant: Instant) -> Int {
    let count = times.count
    while let next = eventsAhead.first, next.at <= instant {
      events.append(eventsAhead.removeFirst().event)
      times.append(next.at)
    }
    while let next = readingsAhead.first, next.at <= instant {
      readings.append(readingsAhead.removeFirst().reading)
      readingTimes.append((next.reading.arrival, next.at))
    }
    return times.count - count
  }

  /// Whether the analysis gave the events the expected times, and none came too late for an earlier part.
  func agrees(with found: ArraySlice<Instant?>, boundary: Instant) -> Bool {
    zip(found, times).allSatisfy { abs($0?.seconds(since: $1) ?? 0) <= Self.tolerance }
      && found.dropFirst(analysed).allSatisfy { $0 ?? boundary >= boundary }
  }

  /// `range` is the position of the events among those of all inputs.
  func discard(by cut: EventCut?, range: Range<Int>) {
    defer { analysed = times.count }
    guard let cut else { return }
    cut.shorten(events: &events, range: range)
    cut.shorten(&times, range: range)
    if cut.isFold { readings.thin(beside: events) }
    // A source may go on without events, so its readings are discarded by their times.
    let kept = Set(readingTimes.drop { $0.at < cut.beginning }.map(\.arrival)).intersection(readings.map(\.arrival))
    readingTimes.removeAll { !kept.contains($0.arrival) }
    readings.removeAll { !kept.contains($0.arrival) }
    open?.classifier.restart()
  }
}
