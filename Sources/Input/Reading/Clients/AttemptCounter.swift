/// Tells the first line of a failed attempt from its further ones: a pool, a framework and the application each log it.
///
/// Within one moment there were as many attempts as the most frequent template has lines.
struct AttemptCounter {
  private var counts: [UInt64: Int] = [:]
  private var attempts = 0
  private var last: (time: Int64?, isRefusal: Bool) = (nil, false)

  /// In milliseconds.
  static let moment: Int64 = 250
  private static let mostTemplates = 64

  /// A read-only server's refusal is never the same attempt as a lost connection.
  mutating func begins(_ template: LineTemplate, at time: Int64?, isRefusal: Bool = false) -> Bool {
    let isLater = time.flatMap { time in last.time.map { abs(time - $0) > Self.moment } } ?? false
    if isLater || isRefusal != last.isRefusal || counts.count >= Self.mostTemplates { self = Self() }
    last = (time, isRefusal)
    counts[template.words, default: 0] += 1
    guard counts[template.words, default: 0] > attempts else { return false }
    attempts += 1
    return true
  }
}
