import Model

/// Collects what lines show about the difference between two clocks.
///
/// Clocks are numbered: first the sources, then one collector for each input, whose clock all its lines share (such as
/// that of the Docker daemon).
struct OffsetEvidence {
  /// The clock with the lower number comes first.
  struct Pair: Hashable, Comparable {
    var first: Int
    var second: Int

    static func < (left: Pair, right: Pair) -> Bool {
      (left.first, left.second) < (right.first, right.second)
    }
  }

  let table: ClockTable
  /// For each input, whether its collector has a single clock.
  let hasCollector: [Bool]
  /// For each input, whether its lines are in order of arrival.
  let isOrdered: [Bool]
  /// The possible differences: the second clock's offset minus the first one's.
  private(set) var intervals: [Pair: [OffsetInterval]] = [:]
  /// Cached results of `mode(of:)`.
  private var modes: [Pair: OffsetMode]
  private var pairsOfClock: [Int: [Pair]] = [:]

  func pairs(of clock: Int) -> [Pair] { pairsOfClock[clock] ?? [] }

  /// The difference on which most observations agree.
  func mode(of pair: Pair) -> OffsetMode? { modes[pair] ?? intervals[pair].flatMap { OffsetMode($0) } }

  var clockCount: Int { table.sources.count + table.inputs.count }

  func collector(ofInput input: Int) -> Int { table.sources.count + input }

  init(table: ClockTable, causes: [CausalPair]) {
    self.table = table
    let arrivals = ArrivalEvidence(table: table)
    isOrdered = arrivals.isOrdered
    hasCollector = table.inputs.indices.map { Self.isOneClock(input: $0, table: table) }
    modes = arrivals.modes
    intervals = arrivals.intervals.filter { [isOrdered] in isOrdered[table.inputOfSource[$0.key.first]] }
    for cause in causes where mayBeTogether(cause) {
      guard let interval = cause.offsetInterval(in: table) else { continue }
      add([interval], of: table.marks[cause.later].source, lessThatOf: table.marks[cause.earlier].source)
    }
    for (input, range) in table.inputs.enumerated() where hasCollector[input] {
      var found: [Int: [OffsetInterval]] = [:]
      for index in range {
        guard let interval = Self.collected(table.marks[index], index) else { continue }
        found[table.marks[index].source, default: []].append(interval)
      }
      for (source, own) in found { add(own, of: source, lessThatOf: collector(ofInput: input)) }
    }
    for pair in intervals.keys.sorted() {
      pairsOfClock[pair.first, default: []].append(pair)
      pairsOfClock[pair.second, default: []].append(pair)
    }
  }

  /// Whether two lines can be of one incident, if the log has several.
  private func mayBeTogether(_ pair: CausalPair) -> Bool {
    let (first, second) = (table.marks[pair.earlier], table.marks[pair.later])
    guard table.hasSeveralTimes, first.input != second.input, let one = first.ownTime, let other = second.ownTime else {
      return true
    }
    return abs(one - other) < ClockTable.longestError
  }

  private mutating func add(_ found: [OffsetInterval], of clock: Int, lessThatOf other: Int) {
    guard clock != other, !found.isEmpty else { return }
    let pair = Pair(first: min(clock, other), second: max(clock, other))
    intervals[pair, default: []] += other < clock ? found : found.map(\.reversed)
    modes[pair] = nil
  }

  /// Collectors add their time stamp right after the line was written, and hardly ever two seconds later.
  static func collected(_ mark: Mark, _ index: Int) -> OffsetInterval? {
    guard let own = mark.ownTime, let outer = mark.outerTime else { return nil }
    return OffsetInterval(
      lower: own - outer - mark.outerWidth - 5,
      upper: own + mark.ownWidth - outer + 150,
      mark: index
    )
  }

  /// Docker's collector has a single clock; others do if it never runs backwards.
  static func isOneClock(input: Int, table: ClockTable) -> Bool {
    var last: Int64?
    var count = 0
    var backwards = 0
    var docker = false
    for index in table.inputs[input] {
      guard let outer = table.marks[index].outerTime else { continue }
      if let last, outer < last - 50 { backwards += 1 }
      last = max(last ?? outer, outer)
      count += 1
      switch table.sources[table.marks[index].source].framing {
      case .composeTimestamps, .dockerTimestamps, .dockerJSON: docker = true
      default: break
      }
    }
    return count > 0 && (docker || backwards * 20 <= count)
  }
}
