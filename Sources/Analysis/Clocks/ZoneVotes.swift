import Model

/// The range in which the true time of a line must be, in milliseconds.
struct TimeBracket: Hashable {
  var lower: Int64
  var upper: Int64

  init(_ one: Int64, _ other: Int64) {
    lower = min(one, other)
    upper = max(one, other)
  }

  var middle: Int64 { lower + (upper - lower) / 2 }
  /// Whether it allows so few zone offsets that it is useful.
  var isSharp: Bool { upper - lower < 1_800_000 }
}

/// Finds the zone offset that fits most lines.
///
/// Only real zone offsets are considered, so that a clock that is ten minutes off is not mistaken for a zone.
struct ZoneVotes {
  /// Milliseconds that a clock may be off without matching the next zone.
  static let slack: Int64 = 440_000
  /// The same if no zone fits otherwise.
  private static let widestSlack: Int64 = 1_800_000
  private static let hour: Int64 = 3_600_000

  /// For each line, the zone offsets that fit it, in milliseconds.
  let allowed: [TimeBracket]

  /// The offsets that fit, best first.
  ///
  /// There are several if summer time ends within the log, or if programs in different zones print the same format. Of
  /// equally good ones, those in `preferred` come first, then whole hours, then those near UTC. `mayBeOff` allows for a
  /// clock that is wrong by up to half an hour, if no zone fits otherwise.
  func winners(preferred: [Int64], mayBeOff: Bool = true) -> [Int64] {
    var rest = allowed
    var winners: [Int64] = []
    while winners.count < 4, let (offset, votes) = Self.strongest(rest, slack: Self.slack, preferred: preferred) {
      if !winners.isEmpty, votes < max(3, allowed.count / 100) { break }
      winners.append(offset)
      rest.removeAll { $0.lower - Self.slack <= offset && offset <= $0.upper + Self.slack }
    }
    guard winners.isEmpty, mayBeOff else { return winners }
    return Self.strongest(allowed, slack: Self.widestSlack, preferred: preferred).map { [$0.0] } ?? []
  }

  private static func strongest(_ allowed: [TimeBracket], slack: Int64, preferred: [Int64]) -> (Int64, Int)? {
    var changes = [Int](repeating: 0, count: zones.count + 1)
    for range in allowed {
      let first = countOfZones(below: range.lower - slack)
      let end = countOfZones(below: range.upper + slack + 1)
      guard first < end else { continue }
      changes[first] += 1
      changes[end] -= 1
    }
    var best: (offset: Int64, votes: Int, rank: Int)?
    var votes = 0
    for (index, offset) in zones.enumerated() {
      votes += changes[index]
      let rank = preferred.firstIndex(of: offset) ?? preferred.count + oddity(of: offset)
      if votes > 0, best.map({ (votes, -rank) > ($0.votes, -$0.rank) }) ?? true { best = (offset, votes, rank) }
    }
    return best.map { ($0.offset, $0.votes) }
  }

  /// Prefers whole hours, then half hours, and small offsets.
  private static func oddity(of offset: Int64) -> Int {
    let hours = Int(offset.magnitude / UInt64(hour))
    return hours + (offset % hour == 0 ? 0 : offset % (hour / 2) == 0 ? 100 : 200)
  }
}

// MARK: - The zones there are

extension ZoneVotes {
  /// All zone offsets since 1970, with summer time (IANA time zone database), sorted.
  static let zones: [Int64] = {
    let wholeHours = (-14...14).map { $0 * 4 }
    let quarters = [-38, -18, -14, -10, 14, 18, 22, 23, 26, 34, 35, 38, 42, 46, 51, 55]
    return (wholeHours + quarters).sorted().map { Int64($0) * quarter }
  }()

  /// All offsets are multiples of 15 minutes.
  private static let quarter: Int64 = 900_000
  /// The largest offset, in quarters of an hour.
  private static let reach: Int64 = 56

  /// For each quarter of an hour, how many zones have a lower offset.
  private static let counts = (-reach...reach + 1).map { place in zones.count { $0 < place * quarter } }

  private static func countOfZones(below offset: Int64) -> Int {
    counts[Int(min(max((offset + quarter - 1).floorDivided(by: quarter), -reach), reach + 1) + reach)]
  }
}
