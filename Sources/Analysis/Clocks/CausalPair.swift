import Model

/// Two lines of different sources, where one caused the other or both report the same event.
struct CausalPair: Hashable {
  /// The index of the line that was written first.
  var earlier: Int
  var later: Int
  /// The shortest true time between them, in milliseconds; slightly negative to allow for jitter.
  var minimumDelay: Int64
  /// The longest; nil if there is no limit.
  var maximumDelay: Int64?
  var weight = 1

  /// Two lines of which the first must come before the second.
  ///
  /// They have more weight than the order of arrival, since a line may have been queued.
  static func order(_ earlier: Int, _ later: Int, minimumDelay: Int64) -> CausalPair {
    CausalPair(earlier: earlier, later: later, minimumDelay: minimumDelay, weight: 3)
  }

  /// The possible difference between the two clocks.
  func offsetInterval(in table: ClockTable) -> OffsetInterval? {
    let first = table.marks[earlier]
    let second = table.marks[later]
    guard let firstTime = first.ownTime, let secondTime = second.ownTime else { return nil }
    let difference = secondTime - firstTime
    return OffsetInterval(
      lower: maximumDelay.map { difference - first.ownWidth - $0 } ?? -OffsetInterval.unbounded,
      upper: difference + second.ownWidth - minimumDelay,
      weight: weight,
      mark: later
    )
  }
}

/// Finds lines of different sources that belong together, by the fields of their events.
struct CausalPairs {
  private let events: [Event]
  let table: ClockTable
  /// The marks with a time of their own, by the kind of their events.
  private var marksOfKind = [[Int]](repeating: [], count: EventKind.count)

  init(events: [Event], table: ClockTable) {
    self.events = events
    self.table = table
    for (index, mark) in table.marks.enumerated() where mark.own != nil {
      if let event = mark.event { marksOfKind[events[event].kind.number].append(index) }
    }
  }

  /// In order of arrival.
  func marks(of kinds: EventKind...) -> [Int] { marks(of: kinds) }

  func marks(of kinds: [EventKind]) -> [Int] {
    kinds.count == 1 ? marksOfKind[kinds[0].number] : kinds.flatMap { marksOfKind[$0.number] }.sorted()
  }

  /// The event of a mark that has one.
  func event(_ mark: Int) -> Event { events[table.marks[mark].event ?? 0] }

  func source(_ mark: Int) -> Int { table.marks[mark].source }

  /// The printed time in UTC, once it is known.
  func time(_ mark: Int) -> Int64? { table.marks[mark].ownTime }
}
