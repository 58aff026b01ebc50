import Algorithms
import Model

/// Describes the clocks for the report.
struct ClockSummary {
  let table: ClockTable
  let groups: [StampGroup]
  let offsets: [ClockOffset]
  let options: ClockOptions

  func clocks() -> [SourceClock] {
    let groupsOfSource = Dictionary(grouping: groups, by: \.source)
    return table.sources.indices.map { source in
      let (zone, origin) = zone(of: groupsOfSource[source] ?? [], source: table.sources[source])
      var clock = SourceClock(zone: zone, zoneFrom: origin, offsetFrom: .assumed)
      guard groupsOfSource[source] != nil else { return clock }
      if offsets[source].isReference {
        (clock.offset, clock.lower, clock.upper, clock.offsetFrom) = (0, 0, 0, .reference)
      } else if let main = offsets[source].main {
        clock.offset = Double(main.correction) / 1000
        clock.lower = Self.seconds(main.lower)
        clock.upper = Self.seconds(main.upper)
        clock.offsetFrom = .inferred
      }
      return clock
    }
  }

  /// The zone of most lines; the component's own times come before the collector's.
  private func zone(of groups: [StampGroup], source: Source) -> (String, ZoneOrigin) {
    let own = groups.filter { !$0.isOuter }
    let relevant = own.isEmpty ? groups : own
    let counted = relevant.filter { $0.origin != nil && $0.mainOffset != nil }
    guard let main = counted.max(by: { $0.marks.count < $1.marks.count }), let offset = main.mainOffset,
      let origin = main.origin
    else { return ("UTC", .assumed) }
    if origin == .option, let name = options.zones[source.name] ?? options.zones["*"] { return (name, origin) }
    return (ZoneRules.text(offset: offset), origin)
  }

  private static func seconds(_ bound: Int64) -> Double? {
    bound.magnitude < UInt64(OffsetInterval.unbounded / 2) ? Double(bound) / 1000 : nil
  }

  // MARK: Warnings

  var warnings: [ClockWarning] {
    [contradictedZones(), assumedZones(), skippedHours(), guessedDates()].compactMap(\.self) + skews()
  }

  /// The given zone stays in force, as the other logs that it applies to may really be in it.
  private func contradictedZones() -> ClockWarning? {
    let zoned = Dictionary(grouping: groups.filter(\.printsZone), by: \.source)
    let wrong = groups.filter { given in
      given.origin == .option && !given.isOuter
        && zoned[given.source, default: []].contains { isApart($0, from: given) }
    }
    let doubt =
      " do not fit the lines there that print a zone, so durations may be off by hours; try without --timezone."
    return ClockWarning("The times in ", names(of: wrong), doubt)
  }

  /// Whether the lines of two formats take turns in a log, but their times are never near each other.
  private func isApart(_ zoned: StampGroup, from given: StampGroup) -> Bool {
    var places: Set<Int> = []
    for mark in zoned.marks {
      let next = given.marks.partitioningIndex { $0 > mark }
      guard next > 0, next < given.marks.count,
        let time = zoned.isOuter ? table.marks[mark].outerTime : table.marks[mark].ownTime,
        let before = table.marks[given.marks[next - 1]].ownTime, let after = table.marks[given.marks[next]].ownTime
      else { continue }
      if time > min(before, after) - ZoneVotes.slack, time < max(before, after) + ZoneVotes.slack { return false }
      places.insert(next)
    }
    return places.count >= 2
  }

  private func assumedZones() -> ClockWarning? {
    let names = names(of: groups.filter { $0.origin == .assumed && !$0.printsZone && $0.option == nil })
    return ClockWarning(Input.assumedZone, names, "; --timezone sets another zone.")
  }

  /// Summer time begins on a Sunday by skipping a full hour of the night, which cannot be told from a silence.
  private func skippedHours() -> ClockWarning? {
    let hour: Int64 = 3_600_000
    let unsure = groups.filter { group in
      guard group.isOpen, group.origin == .inferred, group.offsets.count == 1, let offset = group.mainOffset else {
        return false
      }
      let times = group.marks.lazy.map { group.isOuter ? table.marks[$0].outerTime : table.marks[$0].ownTime }
      return times.adjacentPairs().contains { before, after in
        guard let before, let after, (hour..<hour + 300_000).contains(after - before) else { return false }
        let (from, to) = ((before + offset) / hour, (after + offset) / hour)
        // Day 3 after 1970-01-01 was a Sunday.
        return to - from == 2 && to / 24 % 7 == 3 && to % 24 <= 4
      }
    }
    let advice = "if summer time began then, name the zone with --timezone."
    return ClockWarning("The times in ", names(of: unsure), " skip an hour; " + advice)
  }

  private func guessedDates() -> ClockWarning? {
    let names = names(of: groups.filter(\.isDateGuessed))
    return ClockWarning("The times in ", names, ClockWarning.guessedDate)
  }

  private func names(of groups: [StampGroup]) -> [String] {
    Set(groups.map(\.source)).sorted().map { table.sources[$0].name }
  }

  private func skews() -> [ClockWarning] {
    table.sources.indices.flatMap { source -> [ClockWarning] in
      let segments = offsets[source].segments
      let name = table.sources[source].name
      var warnings: [ClockWarning] = []
      if let only = segments.only, only.isSignificant {
        let text = "The clock of \(name) \(Self.fault(of: only)); its times are corrected."
        warnings.append(ClockWarning(text, topic: "clock of " + name))
      }
      for index in segments.indices.dropFirst() {
        let (before, after) = (segments[index - 1], segments[index])
        let change = after.estimate - before.estimate
        let mark = table.marks[after.firstMark]
        let at = mark.ownTime.map { " at " + Instant(milliseconds: $0 - after.correction).rfc3339 } ?? ""
        let direction = change > 0 ? "forward" : "back"
        // Of two clocks, either may have been set; a collector's is a third.
        let others = groups.contains(where: \.isOuter) ? [] : Set(groups.map(\.source)).subtracting([source])
        let other = others.only.map { table.sources[$0].name }
        let doubt = other.map { ", or that of \($0) the other way; the log does not show which" } ?? ""
        let text = "The clock of \(name) was set \(direction) by \(Self.text(change)) s\(at)\(doubt)."
        warnings.append(ClockWarning(text))
      }
      return warnings
    }
  }

  private static func fault(of clock: ClockOffset.Segment) -> String {
    "is \(text(clock.estimate)) s \(clock.estimate > 0 ? "ahead of" : "behind") the others"
  }

  /// The absolute value in seconds, with one decimal.
  private static func text(_ milliseconds: Int64) -> String {
    let tenths = (milliseconds.magnitude + 50) / 100
    return "\(tenths / 10).\(tenths % 10)"
  }
}
