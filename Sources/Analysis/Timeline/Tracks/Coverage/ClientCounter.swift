import Algorithms
import Model

/// Detects omitted client lines from row numbers, which keep growing over omitted lines but not while a client hangs.
struct ClientCounter {
  /// By how much the number grows from one line to the next, as others may write to the same table.
  private var step = 1.0
  /// Whether the number grew during a pause without failures, so that lines are known to be missing.
  private var isThinned = false

  /// After a crash or a promotion, a sequence skips up to so many values that PostgreSQL had logged ahead.
  private static let skippedAtStart = 33.0

  init(of successes: [Occurrence], in occurrences: Occurrences) {
    let pauses = successes.adjacentPairs().filter { $1.at > $0.at + Slack.step && $1.folded == nil }
    step = (successes.prefix(100).adjacentPairs() + pauses).compactMap(Self.growth).min() ?? step
    // Without a steady pace there may be no two lines in a row, and the least growth is that of missing lines.
    let lengths = pauses.map { $1.at.seconds(since: $0.at) }
    let usual = lengths.median ?? 0
    let isSteady = lengths.count { abs($0 - usual) <= Slack.stamp } > max(2, lengths.count / 2)
    if pauses.count * 2 >= successes.count, !isSteady { step = 1 }
    let hasMembers = occurrences.all.contains(where: \.isWrittenByMember)
    isThinned = pauses.contains { earlier, later in
      let pause = Window(from: earlier.at, to: later.at)
      guard let growth = Self.growth(earlier, later),
        !occurrences.contains(.clientWriteFailed, .clientConnectFailed, in: pause)
      else { return false }
      let mayHaveStarted = !hasMembers || occurrences.contains(.serverReady, .leaderAcquired, .proxyServerUp, in: pause)
      return growth > step * 2 + (mayHaveStarted ? Self.skippedAtStart + later.at.seconds(since: earlier.at) / 2 : 0)
    }
  }

  /// How many attempts lie between two successes without a line; zero if nothing shows any.
  func unseen(between earlier: Occurrence, and later: Occurrence, failures: Int = 0) -> Double {
    guard isThinned, later.folded == nil, let growth = Self.growth(earlier, later) else { return 0 }
    return max(0, (growth - (failures > 0 ? Self.skippedAtStart : 0)) / step - Double(failures + 1))
  }

  private static func growth(_ earlier: Occurrence, _ later: Occurrence) -> Double? {
    guard earlier.source == later.source, let from = earlier.integer(.rowID), let to = later.integer(.rowID), to > from
    else { return nil }
    return Double(to) - Double(from)
  }
}
