import Model

/// Estimates the time of a line as soon as it arrives.
///
/// Aligning all clocks is too slow for every line, so it uses each source's offset from the last analysis pass.
struct LineClock {
  private static let day: Int64 = 86_400_000

  /// Time stamps with and without a zone have different offsets, even in one source.
  private struct SourceKey: Hashable {
    var input: Int
    var source: SourceID
    var isZoned: Bool
  }

  /// In milliseconds.
  private var shifts: [SourceKey: Int64] = [:]
  private var present = LogTime()
  /// The latest time of a line, ignoring a single line far ahead of the others.
  var latest: Instant? { present.instant }

  mutating func instant(of event: Event, input: Int) -> Instant {
    let instant = estimate(event, input: input)
    present.note(instant)
    return instant
  }

  /// Stores the offset of a source, from an event whose exact time is now known.
  mutating func learn(_ at: Instant, of event: Event, input: Int) {
    guard let stamp = event.stamp else { return }
    let shift = at.milliseconds - stamp.time
    // A difference below a second comes from time stamps in whole seconds, not from the clock.
    let rounded = abs(shift) < 1000 && stamp.resolution >= 1000 ? 0 : shift
    shifts[SourceKey(input: input, source: event.source, isZoned: stamp.zoneOffset != nil)] = rounded
  }

  private func estimate(_ event: Event, input: Int) -> Instant {
    guard let stamp = event.stamp else {
      return event.outer?.instant ?? latest ?? Instant(milliseconds: event.outer?.milliseconds ?? 0)
    }
    let shift = shifts[SourceKey(input: input, source: event.source, isZoned: stamp.zoneOffset != nil)]
    let time = stamp.time + (shift ?? 0)
    switch stamp.missing {
    case .nothing: return Instant(milliseconds: time)
    case .year: return shift == nil ? latest ?? Instant(milliseconds: time) : Instant(milliseconds: time)
    case .date: return latest.map { Self.onTheDay(of: $0, time) } ?? Instant(milliseconds: time)
    }
  }

  /// A time of day on the day on which it is closest to another instant.
  private static func onTheDay(of instant: Instant, _ time: Int64) -> Instant {
    let distance = instant.milliseconds - time
    let days = (Double(distance) / Double(day)).rounded()
    return Instant(milliseconds: time + Int64(days) * day)
  }
}
