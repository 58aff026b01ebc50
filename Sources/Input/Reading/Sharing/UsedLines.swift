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
    /// By the number of a used line, what is shown in its place.
    package var edits: [Int: [LineEdit]] = [:]

    package init() {}
  }

  private let sources: [Source]
  private let clusterLines: ClusterLines
  private let arrivals: Set<Int>
  /// Nil if secrets are shown.
  private var disclosure: Disclosure?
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
    maskedBy catalogue: ParserCatalogue?
  ) {
    self.arrivals = arrivals
    self.clusterLines = clusterLines
    self.sources = sources
    if let catalogue { disclosure = Disclosure(catalogue) }
    for event in attempts { templates[event.source, default: []].insert(LineTemplate(of: event).words) }
  }

  /// Lines that are not wanted may or may not be among the withheld ones.
  package mutating func take(_ batch: borrowing LineBatch, where isWanted: (_ input: Int, _ number: Int) -> Bool) {
    for (arrival, record) in zip(batch.firstArrival..., batch.lines) {
      let (index, number) = (Int(record.source), Int(record.number))
      guard sources.indices.contains(index), isWanted(sources[index].input, number) else { continue }
      let source: Source = sources[index]
      // The prose and the settings of a help request are empty records.
      let mayBePrivate: Bool =
        record.length > 0 && !clusterLines.contains(source: record.source, program: record.program)
      if mayBePrivate, !isUsed(record, at: arrival, in: batch) {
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

  private mutating func isUsed(_ record: LineRecord, at arrival: Int, in batch: borrowing LineBatch) -> Bool {
    let id = SourceID(Int(record.source))
    guard let known = templates[id] else { return arrivals.contains(arrival) }
    let line = [UInt8](batch.bytes[record.range])
    let time: LooseTime? = LooseTime(in: line.span, &stamps)
    let source: Source = sources[id.index]
    guard arrivals.contains(arrival) || known.contains(template(of: record, in: batch)) else {
      if let time, Stamp(record.outer) == nil {
        lastTimes[id] = (
          Int(record.number), (source.isNamedByPrefix ? "\(source.name) | " : "") + line.span.text(time.range)
        )
      }
      return false
    }
    if let earlier = lastTimes.removeValue(forKey: id), time == nil {
      withheld[source.input, default: Withheld()].times[earlier.line] = earlier.text
    }
    return true
  }

  /// That of the line's event, which has only the words that are shown.
  private mutating func template(of record: LineRecord, in batch: borrowing LineBatch) -> UInt64 {
    let edit: LineEdit? = disclosure?.shown(record, in: batch, isOfCluster: false)
    let shown: [UInt8] = edit?.shown ?? [UInt8](batch.bytes[record.range])
    return LineTemplate(shown.span, without: LooseTime(in: shown.span, &stamps)?.range).words
  }
}
