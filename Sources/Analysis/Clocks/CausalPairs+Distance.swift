import Algorithms
import Model

extension CausalPairs {
  /// Milliseconds by which a clock may be wrong without any other sign of it.
  private static let usualError: Int64 = 600_000
  /// Not even a wrong time zone puts a clock further off, in milliseconds.
  private static let largestError: Int64 = 14 * 3_600_000 + usualError
  /// Milliseconds by which logs that were saved together may differ at their ends.
  private static let leeway: Int64 = 60_000

  /// Leaves out pairs from separate files that are more likely of two incidents than of one and a wrong clock.
  ///
  /// Any two logs with one event each would give a pair. `areSeenByAll` says that every log shows events of this kind.
  func withoutUnrelated(_ pairs: [CausalPair], areSeenByAll: Bool) -> [CausalPair] {
    var spans: [Int: TimeBracket] = [:]
    func span(of source: Int) -> TimeBracket {
      if let known = spans[source] { return known }
      let times = table.inputs[table.inputOfSource[source]].compactMap { self.source($0) == source ? time($0) : nil }
      let span = TimeBracket(times.min() ?? 0, times.max() ?? 0)
      spans[source] = span
      return span
    }
    var gaps: [Int: [Range<Int64>]] = [:]
    func shows(_ source: Int, _ time: Int64) -> Bool {
      // Only a log that shows every event of this kind is never silent for long.
      let silent = gaps[source] ?? (areSeenByAll ? silences(of: source) : [])
      gaps[source] = silent
      let whole = span(of: source)
      return (whole.lower...whole.upper).contains(time) && !silent.contains { $0.contains(time) }
    }
    return pairs.filter { pair in
      let (first, second) = (table.marks[pair.earlier], table.marks[pair.later])
      guard let one = first.ownTime, let other = second.ownTime else { return true }
      let distance = abs(other - one)
      let isOfZones = (distance + Self.leeway) % 1_800_000 < 2 * Self.leeway
      guard first.input != second.input else {
        // Containers have the clock of their host, so only a time zone can set them far apart.
        let isNear = distance <= Int64(PatroniDefaults.lateRound * 1000)
        return areSeenByAll || table.sources[first.source].framing != .compose || isNear
          || isOfZones && distance > Self.usualError
      }
      if distance < Self.usualError { return true }
      let (own, others) = (span(of: first.source), span(of: second.source))
      let covers = [shows(first.source, other), shows(second.source, one)]
      // A log that covers the other event's time would show that one as well.
      if areSeenByAll, covers.contains(true) { return true }
      // A date that was only chosen may be wrong by days.
      if distance > Self.largestError { return first.own?.missing == .date || second.own?.missing == .date }
      func overlap(shift: Int64) -> Int64 {
        min(own.upper + shift, others.upper) - max(own.lower + shift, others.lower)
      }
      return isOfZones || !covers.contains(false) || overlap(shift: other - one) > overlap(shift: 0) + Self.leeway
    }
  }

  /// The long times in which a source wrote nothing.
  private func silences(of source: Int) -> [Range<Int64>] {
    let readings = table.marks[table.inputs[table.inputOfSource[source]]].filter { $0.source == source && $0.isReading }
    return readings.adjacentPairs().compactMap { before, after -> Range<Int64>? in
      guard !after.followsOthers, let from = before.ownTime, let to = after.ownTime else { return nil }
      return to - from > Self.usualError ? (from + 1)..<to : nil
    }
  }
}
