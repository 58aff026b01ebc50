import Model

/// Completes the date and time zone of every line.
///
/// They are inferred from the collector's time stamp, other lines of the same source, neighbouring lines, events that
/// another log reports, too, or the period that the other logs cover. Completed lines help to infer others.
struct TimeResolver {
  var table: ClockTable
  var groups: [StampGroup]
  var warnings: [String] = []
  /// For each mark, the one of another source that reports the same event.
  let partners: [Int?]
  let sameInstants: [CausalPair]
  let options: ClockOptions
  /// For each group, the member whose agent printed its times.
  let writers: [String?]
  /// Of each event.
  let kinds: [EventKind]
  /// Known clock offsets, numbered as in `ClockTable`.
  var corrections: [Int64]
  /// Whether everything so far rests on an assumed time zone.
  var isAnchorAssumed = false

  init(table: ClockTable, events: [Event], sameInstants: [CausalPair], options: ClockOptions) {
    self.table = table
    partners = table.partners(by: sameInstants)
    self.sameInstants = sameInstants
    kinds = events.map(\.kind)
    corrections = Array(repeating: 0, count: table.clockCount)
    self.options = options
    groups = table.groups()
    writers = groups.map { group in
      group.marks.lazy.compactMap { mark in
        table.marks[mark].event.flatMap { events[$0].role == .agent ? events[$0][.name] : nil }
      }.first
    }
  }

  mutating func resolve() {
    readOptions()
    let dated = groups.indices.filter { groups[$0].missing == .nothing }
    for group in dated where groups[group].printsZone { settle(group, origin: .explicit) }
    followPrintedChange()
    for group in dated where groups[group].option != nil { settle(group, origin: .option) }
    if groups.contains(where: { $0.origin == nil }), groups.contains(where: { $0.origin != nil }) {
      compareFullTimes()
    }
    while groups.contains(where: { $0.origin == nil }) {
      if resolveByNeighbours(.line) || resolveByNeighbours(.source) || resolveByNeighbours(.input)
        || resolveByNeighbours(.partner) || resolveBySpan()
      {
        continue
      }
      assumeOne()
    }
  }

  /// The known times that a group is compared with.
  enum Witness {
    case line
    case source
    case input
    case partner
  }

  /// Finds clocks that are far off, so that their offset is not mistaken for a time zone.
  private mutating func compareFullTimes() {
    let evidence = OffsetEvidence(table: table, causes: sameInstants)
    let offsets = OffsetSolver(evidence: evidence).solve()
    corrections = (offsetsByAllWitnesses(insteadOf: offsets) ?? offsets).map { $0.main?.correction ?? 0 }
  }

  /// Milliseconds by which clocks may differ without any effect on zones and dates.
  private static let harmless: Int64 = 10_000

  /// If two clocks that print a zone contradict each other, lets the clocks without a zone decide.
  ///
  /// Returns nil if they do not.
  private func offsetsByAllWitnesses(insteadOf offsets: [ClockOffset]) -> [ClockOffset]? {
    let printed = groups.filter { $0.origin != nil }
    let main = printed.max { $0.marks.count < $1.marks.count }?.mainOffset
    guard let main, offsets.contains(where: { abs($0.main?.correction ?? 0) > Self.harmless }) else { return nil }
    var trial = self
    for group in groups.indices where groups[group].origin == nil && groups[group].missing == .nothing {
      trial.settle(group, offsets: [main], origin: .assumed)
    }
    let speaking = Set(trial.groups.filter { $0.origin != nil }.map(\.source))
    let found = OffsetSolver(evidence: OffsetEvidence(table: trial.table, causes: sameInstants)).solve()
    let wrong = speaking.filter { (found[$0].main?.correction ?? 0) != 0 }
    let isOther = offsets.indices.contains { offsets[$0].isReference && wrong.contains($0) }
    return isOther && wrong.count * 2 < speaking.count ? found : nil
  }

  private mutating func readOptions() {
    var zones: [String: ZoneRules] = [:]
    for (source, name) in options.zones.sorted(by: { $0.key < $1.key }) {
      if let zone = ZoneRules(named: name) {
        zones[source] = zone
      } else {
        warnings.append("The time zone '\(name)' for \(source) is unknown and ignored.")
      }
    }
    for group in groups.indices where !groups[group].printsZone {
      groups[group].option = zones[table.sources[groups[group].source].name] ?? zones["*"]
    }
  }

  // MARK: Settling a group

  /// Sets the times of a group.
  ///
  /// `offsets` are possible zone offsets, `brackets` the range for each mark if it is known, and `startingPoint` is a
  /// time near the first mark.
  mutating func settle(
    _ index: Int,
    offsets: [Int64] = [],
    origin: ZoneOrigin,
    brackets: [TimeBracket?] = [],
    startingPoint: Int64? = nil
  ) {
    var group = groups[index]
    // The first line whose time is known may come days after the first line.
    let known = brackets.firstIndex { $0 != nil }
    let start =
      known.flatMap { at in brackets[at].map { $0.middle - duration(of: group, upTo: at) } } ?? startingPoint ?? 0
    var readings = readings(of: group, offsets: offsets, brackets: brackets, startingPoint: start)
    readings.bringBeforeTheRepeatedHour()
    chooseRepeatedHour(for: &readings, of: group)
    for reading in readings {
      if group.isOuter {
        table.marks[reading.mark].outerTime = reading.time
      } else {
        table.marks[reading.mark].ownTime = reading.time
      }
    }
    for run in readings.runs(where: { $0.offset == $1.offset }) {
      group.offsets[readings[run.lowerBound].offset, default: 0] += run.count
    }
    group.origin = group.printsZone ? .explicit : group.option != nil ? .option : origin
    if group.isOptionInferred { group.origin = .inferred }
    groups[index] = group
  }

  private func readings(
    of group: StampGroup,
    offsets: [Int64],
    brackets: [TimeBracket?],
    startingPoint: Int64
  ) -> [StampReading] {
    let isOpen = group.isOpen
    let isFree = isOpen && group.missing == .nothing
    var current = offsets.first ?? 0
    var readings: [StampReading] = []
    readings.reserveCapacity(group.marks.count)
    for position in group.marks.indices {
      let mark = group.marks[position]
      guard let stamp = stamp(mark, group) else { continue }
      let bracket = position < brackets.count ? brackets[position] : nil
      if isOpen, let bracket {
        let time = Self.time(of: stamp, &current, offsets, within: bracket)
        readings.append(StampReading(mark: mark, time: time, offset: current, isFree: false))
        continue
      }
      let previous = readings.last?.time
      if isFree, let previous, StampReading.repeatedHour.contains(previous - (stamp.milliseconds - current)) {
        // The clock was set from summer to winter time before this line.
        current -= 3_600_000
      }
      let fixed = stamp.zoneOffset.map { Int64($0) * 1000 } ?? current
      let near = bracket?.middle ?? previous ?? startingPoint
      let local = near + (group.option?.offset(at: near) ?? fixed)
      let follows = bracket == nil && previous != nil
      let wall = follows ? stamp.wallTime(following: local, skipsDays: group.skipsDays) : stamp.wallTime(near: local)
      let offset = group.option?.offset(atWall: wall, previous: previous) ?? fixed
      readings.append(StampReading(mark: mark, time: wall - offset, offset: offset, isFree: isFree))
    }
    return readings
  }

  /// The time of a line whose zone is inferred; `current` is the zone offset of the previous line.
  private static func time(
    of stamp: Stamp,
    _ current: inout Int64,
    _ offsets: [Int64],
    within bracket: TimeBracket
  ) -> Int64 {
    func time(_ offset: Int64) -> Int64 { stamp.wallTime(near: bracket.middle + offset) - offset }
    func fits(_ time: Int64) -> Bool {
      time >= bracket.lower - ZoneVotes.slack && time <= bracket.upper + ZoneVotes.slack
    }
    let expected = time(current)
    if fits(expected) { return expected }
    // There may be too few lines to detect the change between summer and winter time.
    let summerAndWinter = [current - 3_600_000, current + 3_600_000]
    current = (offsets + summerAndWinter).first { fits(time($0)) } ?? current
    return time(current)
  }
}
