import Model

/// A run of one client's confirmed writes, including those whose lines were dropped while reading.
struct WriteSeries {
  /// Writes whose lines have times in a span.
  private struct Batch {
    let from: Instant
    let to: Instant
    let count: ClosedRange<Int>
    /// Whether the writes are spread over the span at the client's pace.
    var isSpread = false

    /// The share that is later than an instant; `margin` allows for an uneven pace.
    func share(after instant: Instant, margin: Double) -> Double {
      if from > instant { return 1 }
      if to <= instant { return 0 }
      guard isSpread else { return margin > 0 ? 1 : 0 }
      return min(1, max(0, to.seconds(since: instant) / to.seconds(since: from) * (1 + margin)))
    }
  }

  private var batches: [Batch] = []

  /// A skipped line follows the previous kept one within so many seconds.
  private static let skippedWithin = 0.09
  private static let unevenPace = 0.05

  /// `next` is the client's first write after `lines`, which tells how many were skipped at their end.
  init(_ lines: ArraySlice<Occurrence>, next: Occurrence?) {
    let skips = lines.map(\.event.skipped)
    let usualSkips = (skips.min() ?? 0)...(skips.max() ?? 0)
    for (line, following) in zip(lines, lines.dropFirst().map(Optional.some) + [next]) {
      batches.append(Batch(from: line.earliest, to: line.latest, count: 1...1))
      let skipped = following.map { $0.event.skipped...$0.event.skipped } ?? 0...usualSkips.upperBound
      batches.append(Batch(from: line.earliest, to: line.latest + Self.skippedWithin, count: skipped))
      guard let folded = line.folded?.count, let span = line.foldedTime else { continue }
      let count = folded * (1 + usualSkips.lowerBound)...folded * (1 + usualSkips.upperBound)
      batches.append(Batch(from: span.lowerBound, to: span.upperBound, count: count, isSpread: true))
    }
  }

  func fewest(after instant: Instant) -> Int {
    batches.reduce(0) { $0 + Int(Double($1.count.lowerBound) * $1.share(after: instant, margin: -Self.unevenPace)) }
  }

  func most(after instant: Instant) -> Int {
    batches.reduce(0) {
      $0 + Int((Double($1.count.upperBound) * $1.share(after: instant, margin: Self.unevenPace)).rounded(.up))
    }
  }
}
