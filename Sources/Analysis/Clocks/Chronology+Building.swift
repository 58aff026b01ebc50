public import Model

/// Corrects all clocks and sorts the events by time.
///
/// `readings` are the times of lines without an event. Apart from the time zone database, the result depends only on
/// the arguments; the running time is O(n log n).
public func chronology(
  of events: [Event],
  readings: [ClockReading],
  sources: [Source],
  options: ClockOptions
) -> Chronology {
  guard !sources.isEmpty else {
    let nameless = Source(name: "-", path: "-", input: 0, framing: .plain, isNamedByPrefix: false)
    var result = chronology(of: events, readings: readings, sources: [nameless], options: options)
    (result.clocks, result.sightings, result.spoken) = ([], [], [])
    return result
  }
  var raw = ClockTable(events: events, readings: readings, sources: sources)
  let strays = StrayTimes(in: raw)
  raw.forgetTimes(of: strays.marks)
  let sameInstants = CausalPairs(events: events, table: raw).sameInstants()
  // Refused writes are paired by their number, which can show a zone or a date but measures no offset.
  func measures(_ pair: CausalPair, in table: ClockTable) -> Bool {
    let (earlier, later) = (table.marks[pair.earlier], table.marks[pair.later])
    if earlier.event.map({ events[$0].kind }) == .proxyConnected { return true }
    guard let first = earlier.time, let second = later.time else { return false }
    // Whole hours remain if an option has named the wrong zone.
    let (hour, tolerance): (Int64, Int64) = (3_600_000, 2000)
    let distance = abs(second - first) + tolerance
    return distance >= hour && distance % hour <= 2 * tolerance
  }

  var resolver = TimeResolver(table: consume raw, events: events, sameInstants: sameInstants, options: options)
  resolver.resolve()
  func look(at table: ClockTable) -> OffsetEvidence {
    let measured = sameInstants.filter { measures($0, in: table) }
    return OffsetEvidence(table: table, causes: measured + CausalPairs(events: events, table: table).orderings())
  }
  var evidence = look(at: resolver.table)
  var offsets = OffsetSolver(evidence: evidence).solve()
  if resolver.correctDates(by: offsets) {
    evidence = look(at: resolver.table)
    offsets = OffsetSolver(evidence: evidence).solve()
  }
  let corrected = CorrectedTimes(evidence: evidence, offsets: offsets)

  var placement = Placement(corrected, events: events, partners: resolver.partners)
  let sightings = placement.sightings()
  let spoken = placement.spoken()
  placement.placeUntimed()

  let summary = ClockSummary(table: resolver.table, groups: resolver.groups, offsets: offsets, options: options)
  return Chronology(
    events: placement.timedEvents(),
    clocks: summary.clocks(),
    sightings: sightings,
    spoken: spoken,
    clockWarnings: (strays.warnings + resolver.warnings).map { ClockWarning($0) }
      + summary.warnings
  )
}

extension Placement {
  /// For each source, the times of its lines, sorted and without duplicates.
  fileprivate func sightings() -> [[Instant]] {
    var sightings = [[Int64]](repeating: [], count: table.sources.count)
    for index in table.marks.indices {
      if let time = times[index] { sightings[table.marks[index].source].append(time.at) }
    }
    return sightings.map { times in
      var distinct: [Instant] = []
      distinct.reserveCapacity(times.count)
      for time in times.sorted() where distinct.last?.milliseconds != time {
        distinct.append(Instant(milliseconds: time))
      }
      return distinct
    }
  }

  /// For each source, the periods between two readings in which it wrote further lines.
  fileprivate func spoken() -> [[ClosedRange<Instant>]] {
    var stretches = [[ClosedRange<Instant>]](repeating: [], count: table.sources.count)
    var last = [Int64?](repeating: nil, count: table.sources.count)
    for index in table.marks.indices where table.marks[index].isReading {
      guard let time = times[index]?.at else { continue }
      let source = table.marks[index].source
      if table.marks[index].followsOthers, let before = last[source], before <= time {
        stretches[source].append(Instant(milliseconds: before)...Instant(milliseconds: time))
      }
      last[source] = time
    }
    // A client has no readings; its folded lines show when it wrote.
    for (mark, placed) in zip(table.marks, times) where last[mark.source] == nil {
      guard let folded = mark.event.flatMap({ events[$0].folded }), let time = placed?.at else { continue }
      let start: Int64 = max(time - folded.milliseconds, stretches[mark.source].last?.upperBound.milliseconds ?? .min)
      if start <= time { stretches[mark.source].append(Instant(milliseconds: start)...Instant(milliseconds: time)) }
    }
    return stretches
  }

  /// Sorted by time; simultaneous events keep their order of arrival.
  fileprivate func timedEvents() -> [TimedEvent] {
    let order = table.marks.indices.filter { table.marks[$0].event != nil }.sorted(by: isEarlier)
    return order.map { index in
      let time = times[index] ?? Time(at: 0, earliest: 0, latest: 0)
      return TimedEvent(
        event: events[table.marks[index].event ?? 0],
        at: Instant(milliseconds: time.at),
        earliest: Instant(milliseconds: time.earliest),
        latest: Instant(milliseconds: time.latest),
        isPlaced: !unplaced.contains(index)
      )
    }
  }

  private func isEarlier(_ left: Int, _ right: Int) -> Bool {
    let (first, second) = (times[left]?.at ?? 0, times[right]?.at ?? 0)
    if first != second { return first < second }
    let (earlier, later) = (table.marks[left].arrival, table.marks[right].arrival)
    return earlier != later ? earlier < later : left < right
  }
}
