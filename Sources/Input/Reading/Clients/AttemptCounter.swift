/// Tells the first line of a failed attempt from its further ones: a pool, a framework and the application each log it.
///
/// Within one moment there were as many attempts as the most frequent template has lines.
struct AttemptCounter {
  private var counts: [(template: UInt64, lines: Int)] = []
  private var attempts = 0
  private var last: (time: Int64?, isRefusal: Bool) = (nil, false)

  /// In milliseconds.
  static let moment: Int64 = 250
  private static let mostTemplates = 64

  mutating func reset() {
    if !counts.isEmpty { counts = [] }
    (attempts, last) = (0, (nil, false))
  }

  /// A read-only server's refusal is never the same attempt as a lost connection.
  mutating func begins(_ words: UInt64, at time: Int64?, isRefusal: Bool = false) -> Bool {
    let isLater = time.flatMap { time in last.time.map { abs(time - $0) > Self.moment } } ?? false
    if isLater || isRefusal != last.isRefusal || counts.count >= Self.mostTemplates {
      counts.removeAll(keepingCapacity: true)
      attempts = 0
    }
    last = (time, isRefusal)
    let place: Int = counts.firstIndex { $0.template == words } ?? counts.count
    if place == counts.count { counts.append((words, 0)) }
    counts[place].lines += 1
    guard counts[place].lines > attempts else { return false }
    attempts += 1
    return true
  }
}
