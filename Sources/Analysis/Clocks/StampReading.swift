/// The interpretation of a time stamp.
struct StampReading {
  /// Milliseconds by which times step back when summer time ends.
  static let repeatedHour: ClosedRange<Int64> = 3_000_000...4_200_000

  var mark: Int
  /// Milliseconds since 1970 in UTC, not corrected by the clock's offset.
  var time: Int64
  /// In milliseconds east of Greenwich.
  var offset: Int64
  /// Whether the zone is only inferred from other lines.
  var isFree: Bool
}

extension [StampReading] {
  /// In the hour that repeats when summer time ends, a line that seems an hour later than the next one was written in
  /// summer time.
  mutating func bringBeforeTheRepeatedHour() {
    for index in indices.dropLast().reversed() where self[index].isFree {
      guard StampReading.repeatedHour.contains(self[index].time - self[index + 1].time) else { continue }
      self[index].time -= 3_600_000
      self[index].offset += 3_600_000
    }
  }
}
