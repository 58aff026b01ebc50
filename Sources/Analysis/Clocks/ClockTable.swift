import Algorithms
import Model

/// A line with a time.
///
/// There are many marks, and they are read dozens of times, so they are kept small.
struct Mark {
  private static let unknown = Int64.min

  var arrival: Int
  private let sourceNumber: Int32
  private let inputNumber: Int32
  private let eventNumber: Int32
  var isReading = false
  /// Whether the source wrote further lines since its previous reading.
  var followsOthers = false
  private var knownOwnTime = unknown
  fileprivate(set) var own: Stamp?
  let outer: Stamp?
  private var knownOuterTime = unknown

  /// `own` is the component's time stamp, `outer` the collector's.
  fileprivate init(arrival: Int, source: Int, input: Int, event: Int?, own: Stamp?, outer: Stamp?) {
    self.arrival = arrival
    sourceNumber = Int32(source)
    inputNumber = Int32(input)
    eventNumber = event.map(Int32.init) ?? -1
    self.own = Self.plausible(own)
    self.outer = Self.plausible(outer)
  }

  /// Nil for an impossible time; an impossible zone offset is removed.
  fileprivate static func plausible(_ stamp: Stamp?) -> Stamp? {
    guard var stamp, stamp.milliseconds.magnitude < 400_000_000_000_000 else { return nil }
    if let zone = stamp.zoneOffset, zone.magnitude > 64_800 { stamp.zoneOffset = nil }
    return stamp
  }

  var source: Int { Int(sourceNumber) }
  /// The position of the input in reading order.
  var input: Int { Int(inputNumber) }
  /// The index of the event; nil if the line has none.
  var event: Int? { eventNumber < 0 ? nil : Int(eventNumber) }

  /// The component's time in UTC, once date and zone are known; not corrected by the clock's offset.
  var ownTime: Int64? {
    get { knownOwnTime == Self.unknown ? nil : knownOwnTime }
    set { knownOwnTime = newValue ?? Self.unknown }
  }

  /// The collector's time, likewise.
  var outerTime: Int64? {
    get { knownOuterTime == Self.unknown ? nil : knownOuterTime }
    set { knownOuterTime = newValue ?? Self.unknown }
  }

  /// The component's time if it is known, else the collector's.
  var time: Int64? { ownTime ?? outerTime }

  /// How much later than `ownTime` the true time may be, because the printed time is rounded.
  var ownWidth: Int64 { Self.width(of: own) }

  /// The same for `outerTime`.
  var outerWidth: Int64 { Self.width(of: outer) }

  private static func width(of stamp: Stamp?) -> Int64 {
    Int64(max(1, min(stamp?.resolution ?? 1, 60_000))) - 1
  }
}

/// All marks, by input and order of arrival.
struct ClockTable {
  var marks: [Mark] = []
  private(set) var inputs: [Range<Int>] = []
  let sources: [Source]
  let inputOfSource: [Int]
  /// Whether a node has files from different times, so that far ones are of different incidents.
  let hasSeveralTimes: Bool

  init(events: [Event], readings: [ClockReading], sources: [Source]) {
    // The order in which shippers delivered lines proves nothing, so each of their sources is like a file of its own.
    let isShipped = sources.map { $0.origin?[.time] == "shipped" }
    let numbers = sources.indices.map { sources[$0].input << 20 + (isShipped[$0] ? $0 + 1 : 0) }
    let inputNumbers = Set(numbers).sorted()
    let inputOfSource = numbers.map { number in inputNumbers.partitioningIndex { $0 >= number } }
    self.sources = sources
    self.inputOfSource = inputOfSource
    hasSeveralTimes = inputNumbers.count > 1 && Self.hasSeveralTimes(events, inputOfSource)
    // Lines are numbered with the events first, so that an event comes before the reading of the same line.
    func source(_ line: Int) -> Int {
      let source = line < events.count ? events[line].source : readings[line - events.count].source
      return max(0, min(source.index, sources.count - 1))
    }
    let arrivals = events.indices.map { events[$0].arrival } + readings.map(\.arrival)
    var lines = arrivals.indices.sorted { arrivals[$0] < arrivals[$1] }
    if inputNumbers.count > 1 { lines.sort { inputOfSource[source($0)] < inputOfSource[source($1)] } }
    marks.reserveCapacity(lines.count)
    for line in lines {
      let (arrival, source, reading) = (
        arrivals[line], source(line), line < events.count ? nil : readings[line - events.count]
      )
      var (own, outer) = reading.map { ($0.stamp, $0.outer) } ?? (events[line].stamp, events[line].outer)
      if isShipped[source], own?.resolution == 1000, let time = outer {
        outer = Stamp(milliseconds: time.milliseconds / 1000 * 1000, zoneOffset: time.zoneOffset, resolution: 1000)
      }
      if reading == nil || marks.last?.arrival != arrival || marks.last?.source != source {
        let event = reading == nil ? line : nil
        marks.append(
          Mark(arrival: arrival, source: source, input: inputOfSource[source], event: event, own: own, outer: outer)
        )
      }
      guard let reading else { continue }
      marks[marks.count - 1].isReading = true
      marks[marks.count - 1].followsOthers = reading.followsOthers
    }
    for input in inputNumbers.indices {
      let start = inputs.last?.upperBound ?? 0
      let range = start..<marks.partitioningIndex { $0.input > input }
      inputs.append(range)
      guard let turned = NewestFirst(marks: marks[range], events: events).turned else { continue }
      let arrivals = marks[range].map(\.arrival)
      marks.replaceSubrange(range, with: turned)
      for (index, arrival) in zip(range, arrivals) { marks[index].arrival = arrival }
    }
  }

  /// Files of one node with a longer pause between them are of different times, in milliseconds.
  static let longestError: Int64 = 1_800_000

  private static func hasSeveralTimes(_ events: [Event], _ inputOfSource: [Int]) -> Bool {
    var spans: [String: [Int: ClosedRange<Int64>]] = [:]
    for event in events where event.role == .agent && inputOfSource.indices.contains(event.source.index) {
      guard let name = event[.name], let time = Mark.plausible(event.stamp)?.milliseconds else { continue }
      let input = inputOfSource[event.source.index]
      let span = spans[name]?[input] ?? time...time
      spans[name, default: [:]][input] = min(span.lowerBound, time)...max(span.upperBound, time)
    }
    return spans.values.contains { pieces in
      let sorted = pieces.values.sorted { $0.lowerBound < $1.lowerBound }
      return sorted.adjacentPairs().contains { $1.lowerBound - $0.upperBound > longestError }
    }
  }

  /// Clocks are numbered: first the sources, then the collector of each input, such as the Docker daemon.
  var clockCount: Int { sources.count + inputs.count }

  func collector(ofInput input: Int) -> Int { sources.count + input }

  /// Ignores the components' own times in some lines.
  mutating func forgetTimes(of lines: [Int]) {
    for line in lines { marks[line].own = nil }
  }
}
