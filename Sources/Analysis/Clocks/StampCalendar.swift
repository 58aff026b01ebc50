public import Model

/// Completes times without a date or year. All values are milliseconds of local time.
extension Stamp {
  /// The time with these digits that is nearest to `target`.
  public func wallTime(near target: Int64) -> Int64 {
    switch missing {
    case .nothing:
      return milliseconds
    case .date:
      let day = CivilTime.millisecondsPerDay
      return milliseconds + day * (target - milliseconds + day / 2).floorDivided(by: day)
    case .year:
      let year = CivilTime.year(at: target)
      let same = wallTime(inYear: year)
      if abs(same - target) < 182 * CivilTime.millisecondsPerDay { return same }
      let candidates = [year - 1, year, year + 1].map { wallTime(inYear: $0) }
      return candidates.min { abs($0 - target) < abs($1 - target) } ?? milliseconds
    }
  }

  /// The time with these digits that follows `previous`.
  ///
  /// A line from just before midnight may arrive just after it. If the log `skipsDays`, any step back that is neither
  /// a late line nor the end of summer time leads to the next day.
  func wallTime(following previous: Int64, skipsDays: Bool = false) -> Int64 {
    switch missing {
    case .nothing:
      return milliseconds
    case .date:
      let day = CivilTime.millisecondsPerDay
      let midnight = previous.floorDivided(by: day) * day
      let same = midnight + milliseconds
      if same < previous - day / 2 { return same + day }
      if skipsDays, !isStraggler(same, after: previous), !StampReading.repeatedHour.contains(previous - same) {
        return same + day
      }
      return same > previous + day / 2 && isStraggler(same - day, after: previous) ? same - day : same
    case .year:
      let halfYear = 182 * CivilTime.millisecondsPerDay
      let year = CivilTime.year(at: previous)
      let same = wallTime(inYear: year)
      if same < previous - halfYear { return wallTime(inYear: year + 1) }
      let before = wallTime(inYear: year - 1)
      return same > previous + halfYear && isStraggler(before, after: previous) ? before : same
    }
  }

  /// The time in the given year, for a time stamp without one.
  func wallTime(inYear year: Int) -> Int64 {
    let year = max(1, min(year, 9999))
    let sinceNewYear = milliseconds - Self.newYear1972
    // Times without a year are counted in a leap year, so later days must be moved in other years.
    let isBehindLeapDay = sinceNewYear >= 60 * CivilTime.millisecondsPerDay
    let missing = isBehindLeapDay && !CivilTime.isLeap(year: year) ? CivilTime.millisecondsPerDay : 0
    return CivilTime.newYear(year) + sinceNewYear - missing
  }

  /// Times without a year are stored as times in 1972.
  private static let newYear1972 = 730 * CivilTime.millisecondsPerDay

  private func isStraggler(_ time: Int64, after previous: Int64) -> Bool {
    previous - time < 600_000
  }
}
