public import Model

/// A span of time; without an end it lasts until the end of the log.
public struct Window: Hashable, Sendable {
  public var from: Instant
  public var to: Instant?

  public init(from: Instant, to: Instant?) { (self.from, self.to) = (from, to) }

  public static let always = Window(from: Instant(milliseconds: .min / 2), to: nil)

  /// All time until an instant, including it.
  public static func upTo(_ end: Instant) -> Window { Window(from: always.from, to: end) }

  /// Whether the instant lies in the window, including its edges.
  public func contains(_ instant: Instant) -> Bool {
    instant >= from && (to.map { instant <= $0 } ?? true)
  }

  /// Whether the two windows share an instant.
  public func overlaps(_ other: Window) -> Bool {
    (to.map { other.from <= $0 } ?? true) && (other.to.map { from <= $0 } ?? true)
  }

  /// The window extended at both ends.
  public func widened(bySeconds seconds: Double) -> Window {
    Window(from: from - seconds, to: to?.advanced(bySeconds: seconds))
  }

  /// The shortest window that contains this one and all others.
  public func around(_ others: [Window]) -> Window {
    others.reduce(self) { whole, next in
      Window(from: min(whole.from, next.from), to: whole.to.flatMap { end in next.to.map { max(end, $0) } })
    }
  }

  /// The length in seconds; nil without an end.
  public var seconds: Double? { to.map { $0.seconds(since: from) } }
}

extension [Double] {
  /// The median, or the lower of the two middle values; nil if there is none.
  public var median: Double? {
    let values = sorted()
    return values.isEmpty ? nil : values[(values.count - 1) / 2]
  }
}

extension Double {
  /// Rounded to milliseconds, the precision of instants.
  public var roundedToMilliseconds: Double { (self * 1000).rounded() / 1000 }
}
