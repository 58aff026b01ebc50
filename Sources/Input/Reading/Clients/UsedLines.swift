package import Model
package import Parsers

/// Sorts the lines of sources that may hold anybody's data into those that an analysis has used, and the others.
package struct UsedLines: ~Copyable {
  /// The lines of one input that must not leave the machine.
  package struct Withheld: Sendable {
    /// Line numbers, in order.
    package var ranges: [ClosedRange<Int>] = []
    /// For a withheld line that dates a used one below it: its time, behind the prefix of Compose.
    package var times: [Int: String] = [:]
    /// By the number of a used line, the application's data in it.
    package var values: [Int: [ClientValues.Value]] = [:]
  }

  private let sources: [Source]
  private let clusterLines: ClusterLines
  private let arrivals: Set<Int>
  private var recognizer: Recognizer
  /// By source, the templates of the used attempts; their repetitions were counted.
  private var templates: [SourceID: Set<UInt64>] = [:]
  private var stamps = StampReader()
  private var lastTimes: [SourceID: (line: Int, text: String)] = [:]
  /// By input, the first line of a range that the next kept line ends.
  private var openRanges: [Int: Int] = [:]
  private var lastKept: [Int: Int] = [:]
  private var withheld: [Int: Withheld] = [:]

  /// `arrivals` are those of all events that may be shared, and `attempts` those of them that clients have logged.
  package init(
    _ arrivals: Set<Int>,
    attempts: [Event],
    besides clusterLines: ClusterLines,
    _ sources: [Source],
    _ catalogue: ParserCatalogue
  ) {
    self.arrivals = arrivals
    self.clusterLines = clusterLines
    self.sources = sources
    recognizer = Recognizer(catalogue)
    for event in attempts { templates[event.source, default: []].insert(LineTemplate(of: event).words) }
  }

  package mutating func take(_ batch: borrowing LineBatch) {
    for (arrival, record) in zip(batch.firstArrival..., batch.lines) {
      guard sources.indices.contains(Int(record.source)), case let source = sources[Int(record.source)] else {
        continue
      }
      let number = Int(record.number)
      // The prose and the settings of a help request are empty records.
      let mayBePrivate: Bool =
        record.length > 0 && !clusterLines.contains(source: record.source, program: record.program)
      if mayBePrivate, !isUsed(record, at: arrival, in: batch.bytes.span.extracting(record.range)) {
        // An export may have several records in one line.
        if openRanges[source.input] == nil, lastKept[source.input] != number { openRanges[source.input] = number }
        continue
      }
      lastKept[source.input] = number
      guard let first = openRanges.removeValue(forKey: source.input), first < number else { continue }
      withheld[source.input, default: Withheld()].ranges.append(first...number - 1)
    }
  }

  /// By input, after the last batch.
  package var result: [Int: Withheld] {
    var all: [Int: Withheld] = withheld
    for (input, first) in openRanges { all[input, default: Withheld()].ranges.append(first...Int.max - 1) }
    return all
  }

  private mutating func isUsed(_ record: LineRecord, at arrival: Int, in line: Span<UInt8>) -> Bool {
    let id = SourceID(Int(record.source))
    guard let known = templates[id] else { return arrivals.contains(arrival) }
    let time: LooseTime? = LooseTime(in: line, &stamps)
    let source: Source = sources[id.index]
    let values: [ClientValues.Value] = ClientValues(in: line, &recognizer).all
    guard arrivals.contains(arrival) || known.contains(template(of: line, without: values)) else {
      if let time, Stamp(record.outer) == nil {
        lastTimes[id] = (
          Int(record.number), (source.isNamedByPrefix ? "\(source.name) | " : "") + line.text(time.range)
        )
      }
      return false
    }
    if let earlier = lastTimes.removeValue(forKey: id), time == nil {
      withheld[source.input, default: Withheld()].times[earlier.line] = earlier.text
    }
    if !values.isEmpty { withheld[source.input, default: Withheld()].values[Int(record.number), default: []] += values }
    return true
  }

  /// That of the line's event, whose values are hidden.
  private mutating func template(of line: Span<UInt8>, without values: [ClientValues.Value]) -> UInt64 {
    let hidden: [UInt8] = ClientValues.hiding(values, in: line.indices.map { line[$0] })
    return LineTemplate(hidden.span, without: LooseTime(in: hidden.span, &stamps)?.range).words
  }
}
