import Algorithms
import Model

extension TimeResolver {
  /// A possible position of a group of times.
  private struct Placing {
    var offset: Int64
    /// A time near the first line.
    var start: Int64
    /// How well it covers the other logs, from 0 to 1.5.
    var fit: Double
    /// How many lines the other logs have at that time.
    var company = 0
    /// The difference between the ends.
    var endDistance: Int64
    var beginsWithOthers = false
  }

  /// Places the remaining groups so that they cover the same time as the other logs.
  mutating func resolveBySpan() -> Bool {
    var marks = [[Int]](repeating: [], count: table.sources.count)
    for mark in table.marks.indices { marks[table.marks[mark].source].append(mark) }
    // Kept up to date, as there may be thousands of sources.
    var spans = SourceSpans(marks.map { span(of: $0) })
    var zones = KnownZones()
    for group in groups.indices { zones.add(groups[group], at: group, writer: writers[group]) }
    var times: [Int64] = []
    var settled = false
    for group in groups.indices where groups[group].origin == nil {
      let source = groups[group].source
      guard let span = spans.all(besides: source) ?? spans[source] else { continue }
      // Sorted anew only after a log with dates, as there may be thousands without.
      if groups[group].missing != .date {
        times = []
      } else if times.isEmpty, span.upper - span.lower > CivilTime.millisecondsPerDay {
        times = table.marks.compactMap(\.time).sorted()
      }
      groups[group].skipsDays = skipsDays(groups[group], within: span)
      place(group, over: span, zones, beside: times)
      spans[source] = self.span(of: marks[source])
      zones.add(groups[group], at: group, writer: writers[group])
      settled = true
    }
    return settled
  }

  /// Moves lines without a date by the days by which their clock seems to be wrong; false if there are none.
  ///
  /// Only the date that was chosen for them can be wrong by that much.
  mutating func correctDates(by offsets: [ClockOffset]) -> Bool {
    let day = CivilTime.millisecondsPerDay
    var hasMoved = false
    for group in groups where group.missing == .date && !group.isOuter {
      let ahead = offsets[group.source].main?.correction ?? 0
      let days = (ahead + ahead.signum() * day / 2) / day
      guard days != 0 else { continue }
      for mark in group.marks { table.marks[mark].ownTime? -= days * day }
      hasMoved = true
    }
    return hasMoved
  }

  /// Whether the times of day step back, and the other logs pause long enough for that to be the next day.
  private func skipsDays(_ group: StampGroup, within span: TimeBracket) -> Bool {
    let room = span.upper - span.lower + 3_600_000
    guard group.missing == .date, room > CivilTime.millisecondsPerDay / 2 else { return false }
    var skipping = group
    skipping.skipsDays = true
    let longer = duration(of: skipping)
    guard longer <= room, longer > duration(of: group) else { return false }
    // Beside logs that go on, the pieces more likely overlap.
    let times = table.marks.compactMap(\.time).sorted()
    return times.adjacentPairs().contains { $1 - $0 > CivilTime.millisecondsPerDay / 2 }
  }

  /// The time from the first to the last known line among some marks.
  private func span(of marks: [Int]) -> TimeBracket? {
    let times = marks.compactMap { table.marks[$0].time }
    guard let first = times.min(), let last = times.max() else { return nil }
    return TimeBracket(first, last)
  }

  /// Finds the date and the zone of a group; `others` are all known times.
  private mutating func place(_ index: Int, over span: TimeBracket, _ zones: KnownZones, beside others: [Int64]) {
    let group = groups[index]
    let preferred = [0] + zones.offsets(besides: group.source).filter { $0 != 0 }
    // A node does not change its zone between two files.
    let piece = group.isOpen ? writers[index].flatMap { zones.firstGroupOfWriter[$0] } : nil
    let usual = piece.flatMap { groups[$0].mainOffset }
    let duration = duration(of: group)
    let printed = extent(of: group, offset: usual ?? 0, from: span.lower, lasting: duration)
    let gap = max(span.lower - printed.upper, printed.lower - span.upper)
    // A log that goes on where others end is a further piece, as of logs that are rotated every hour.
    let isNext = group.missing == .nothing && (0..<900_000).contains(gap)
    // That a pasted block would lie within the others' times in some zone shows nothing: it may be of any hour.
    let offsets =
      group.isOpen && !isNext && usual == nil ? (isBlock(group) ? preferred : ZoneVotes.zones) : [usual ?? 0]
    let placings = offsets.map { bestPlacing(of: group, offset: $0, over: span, lasting: duration, beside: others) }
    guard var best = placings.first(where: { $0.offset == usual ?? 0 }) else { return }
    for offset in preferred {
      guard let other = placings.first(where: { $0.offset == offset }) else { continue }
      // Logs that do not overlap may still belong to one incident: prefer the zone that brings them together.
      let isNearer = best.fit == 0 && other.fit == 0 && other.endDistance * 4 < best.endDistance
      if other.fit > best.fit + 0.1 || isNearer { best = other }
    }
    func isTold(_ placing: Placing) -> Bool {
      let rival = placings.filter { abs($0.offset - placing.offset) >= 3_600_000 }.map(\.fit).max() ?? 0
      return placing.fit > 0.3 && rival < placing.fit * 0.6
    }
    // Logs from different hours lie within each other in many zones, which shows none of them.
    let other = placings.max { $0.fit < $1.fit } ?? best
    if other.fit > best.fit + 0.3, isTold(other) { best = other }
    // A client that was started with the cluster may go on for long after the last line of quiet members.
    let isClient = table.sources[group.source].outsider != nil
    if isClient, best.fit == 0, let together = placings.first(where: \.beginsWithOthers) { best = together }
    let meeting = placings.filter(meetsPromotion(group))
    let met = meeting.first { $0.offset == best.offset } ?? meeting.min { abs($0.offset) < abs($1.offset) }
    let isMet =
      Set(meeting.map { ($0.offset + CivilTime.millisecondsPerDay) % CivilTime.millisecondsPerDay }).count == 1
    if let met, isMet, best.fit < 1 { best = met }
    let isShown = isTold(best) || isMet && met?.offset == best.offset
    let found: ZoneOrigin = isShown && !(isAnchorAssumed && best.offset == 0) ? .inferred : .assumed
    let origin = piece.flatMap { groups[$0].origin } ?? found
    if group.missing == .date, group.skipsDays || best.fit == 0 || span.upper - span.lower > 36 * 3_600_000 {
      groups[index].isDateGuessed = true
    }
    settle(index, offsets: [best.offset], origin: origin, startingPoint: best.start)
  }

  /// Whether its lines share a file with others, and no prefix tells that a collector put them there.
  ///
  /// Pasted blocks with the same kind of prefix are from one site's syslog, and so of one zone.
  private func isBlock(_ group: StampGroup) -> Bool {
    let source = table.sources[group.source]
    guard source.framing == .plain || source.framing.isOfHost else { return false }
    return groups.contains { other in
      let beside = table.sources[other.source]
      return other.source != group.source && beside.input == source.input
        && (source.framing == .plain || beside.framing == source.framing)
    }
  }

  /// Whether a client's longest interruption holds a promotion; its short log lies within a long one in many zones.
  private func meetsPromotion(_ group: StampGroup) -> (Placing) -> Bool {
    guard table.sources[group.source].outsider != nil, let wait = longestInterruption(of: group) else {
      return { _ in false }
    }
    let promotions = table.marks.compactMap { $0.event.map { kinds[$0] } == .leaderAcquired ? $0.time : nil }
    return { placing in
      let start = extent(of: group, offset: placing.offset, from: placing.start, lasting: 0).lower
      return promotions.contains { (wait.lower - 5000...wait.upper + 5000).contains($0 - start) }
    }
  }

  /// In milliseconds from the group's first line; one of many minutes would hold a promotion by chance.
  private func longestInterruption(of group: StampGroup) -> TimeBracket? {
    var wall = group.first.milliseconds
    let lines = group.marks.compactMap { mark -> (time: Int64, isFailure: Bool)? in
      guard let stamp = stamp(mark, group), let event = table.marks[mark].event else { return nil }
      wall = stamp.wallTime(following: wall, skipsDays: group.skipsDays)
      return (wall - group.first.milliseconds, kinds[event].isClientFailure)
    }
    let good = lines.filter { !$0.isFailure }.map(\.time)
    let waits =
      good.isEmpty
      ? lines.map(\.time).chunked { $1 - $0 <= 30_000 }.map { TimeBracket($0.first ?? 0, $0.last ?? 0) }
      : good.adjacentPairs().map { TimeBracket($0, $1) }
    return waits.filter { 2500...300_000 ~= $0.upper - $0.lower }.max { $0.upper - $0.lower < $1.upper - $1.lower }
  }

  /// The date at which the group covers the span best; of several, the last or that on which the others say most.
  private func bestPlacing(
    of group: StampGroup,
    offset: Int64,
    over span: TimeBracket,
    lasting duration: Int64,
    beside others: [Int64]
  ) -> Placing {
    let placings = starts(of: group, offset: offset, over: span).map { start in
      let covered = extent(of: group, offset: offset, from: start, lasting: duration)
      return Placing(
        offset: offset,
        start: start,
        fit: Self.fit(of: covered, over: span),
        company: others.partitioningIndex { $0 > covered.upper } - others.partitioningIndex { $0 >= covered.lower },
        endDistance: abs(covered.upper - span.upper),
        beginsWithOthers: abs(covered.lower - span.lower) <= 60_000
      )
    }
    let best = placings.max { ($0.fit, $0.company, -$0.endDistance) < ($1.fit, $1.company, -$1.endDistance) }
    guard let best else { return Placing(offset: offset, start: span.lower, fit: 0, endDistance: 0) }
    // Logs are saved together, so ending with the others says more than a slightly better fit or a busier day.
    let last = placings.first { $0.endDistance <= min(duration / 10, 3_600_000) }
    guard let last, last.fit >= best.fit * 0.9, last.company * 2 >= best.company else { return best }
    return last
  }

  /// Rates a position: 0.5 for lying within the span, 0.5 for covering it, 0.5 for the same start and end.
  private static func fit(of covered: TimeBracket, over span: TimeBracket) -> Double {
    let leeway: Int64 = 60_000
    let common = max(0, min(covered.upper, span.upper) - max(covered.lower, span.lower))
    let all = max(covered.upper, span.upper) - min(covered.lower, span.lower)
    let inside = min(covered.upper, span.upper + leeway) - max(covered.lower, span.lower - leeway)
    guard inside >= 0 else { return 0 }
    let shortest = min(covered.upper - covered.lower, span.upper - span.lower + 2 * leeway)
    let contained = min(1, Double(inside + 1) / Double(shortest + 1))
    let distance = abs(covered.lower - span.lower) + abs(covered.upper - span.upper)
    let meets = distance < 600_000 && distance * 20 < all
    return contained / 2 + Double(common) / Double(max(1, all)) / 2 + (meets ? 0.5 : 0)
  }

  private func starts(of group: StampGroup, offset: Int64, over span: TimeBracket) -> [Int64] {
    let day = CivilTime.millisecondsPerDay
    switch group.missing {
    case .nothing:
      return [span.lower]
    case .date:
      let days = min(400, (span.upper - span.lower) / day + 3)
      return (0..<days).map { span.upper + day - $0 * day }
    case .year:
      let first = CivilTime(milliseconds: span.lower).year
      let last = CivilTime(milliseconds: span.upper).year
      return (first - 1...max(first, min(last, first + 100)) + 1).map {
        group.first.wallTime(inYear: $0) - group.firstOffset(or: offset)
      }
    }
  }

  /// From the first to the last mark, if the first one is near `start`.
  private func extent(of group: StampGroup, offset: Int64, from start: Int64, lasting duration: Int64)
    -> TimeBracket
  {
    let printed = group.firstOffset(or: offset)
    let time = group.first.wallTime(near: start + printed) - printed
    return TimeBracket(time, time + duration)
  }

  /// Milliseconds from the first mark to the last one or that at `position`, also over midnight and New Year.
  func duration(of group: StampGroup, upTo position: Int = .max) -> Int64 {
    var wall = group.first.milliseconds
    for mark in group.marks.dropFirst().prefix(position) {
      if let stamp = stamp(mark, group) { wall = stamp.wallTime(following: wall, skipsDays: group.skipsDays) }
    }
    return max(0, wall - group.first.milliseconds)
  }

  func stamp(_ mark: Int, _ group: StampGroup) -> Stamp? {
    group.isOuter ? table.marks[mark].outer : table.marks[mark].own
  }
}
