import Model

/// Collects what lines show about the difference between two clocks.
struct OffsetEvidence {
  /// The clock with the lower number comes first.
  struct Pair: Hashable, Comparable {
    var first: Int
    var second: Int

    static func < (left: Pair, right: Pair) -> Bool {
      (left.first, left.second) < (right.first, right.second)
    }
  }

  /// How far another clock is ahead of one, and the share of the observations that agree.
  typealias Link = (other: Int, mode: OffsetMode, share: Double)

  let table: ClockTable
  /// For each input, whether its collector has a single clock.
  let hasCollector: [Bool]
  /// For each input, whether its lines are in order of arrival.
  let isOrdered: [Bool]
  /// For each clock, those that it can be compared with.
  private(set) var links: [[Link]]
  /// The possible differences: the second clock's offset minus the first one's.
  private var intervals: [Pair: [OffsetInterval]] = [:]
  /// The modes that were found with the order of arrival, as long as nothing is added to their pairs.
  private var modes: [Pair: OffsetMode]

  init(table: ClockTable, causes: [CausalPair]) {
    self.table = table
    hasCollector = table.inputs.indices.map { Self.isOneClock(input: $0, table: table) }
    let arrivals = ArrivalEvidence(table: table, hasCollector: hasCollector)
    isOrdered = arrivals.isOrdered
    links = Array(repeating: [], count: table.clockCount)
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
      for (source, own) in found { add(own, of: source, lessThatOf: table.collector(ofInput: input)) }
    }
    for (pair, found) in intervals.sorted(by: { $0.key < $1.key }) {
      guard let mode = modes[pair] ?? OffsetMode(found) else { continue }
      let share = Double(mode.depth) / Double(found.reduce(0) { $0 + $1.weight })
      links[pair.first].append((pair.second, mode, share))
      links[pair.second].append((pair.first, mode.reversed, share))
    }
  }

  /// The observations of how far a clock is ahead of another.
  func intervals(of clock: Int, against other: Int) -> [OffsetInterval] {
    let found = intervals[Pair(first: min(clock, other), second: max(clock, other))] ?? []
    return other < clock ? found : found.map(\.reversed)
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
  private static func collected(_ mark: Mark, _ index: Int) -> OffsetInterval? {
    guard let own = mark.ownTime, let outer = mark.outerTime else { return nil }
    let ahead = own - outer
    return OffsetInterval(lower: ahead - mark.outerWidth - 5, upper: ahead + mark.ownWidth + 150, mark: index)
  }

  /// Docker's collector has a single clock; others do if it never runs backwards.
  private static func isOneClock(input: Int, table: ClockTable) -> Bool {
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
