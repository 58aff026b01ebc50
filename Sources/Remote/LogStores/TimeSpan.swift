import Model

/// Nanoseconds since 1970.
typealias TimeSpan = Range<Int64>

extension Int64 {
  static let nanosecondsPerMinute: Int64 = 60_000_000_000

  /// Such as `2025-08-10 21:57`.
  var minute: String {
    String(Instant(milliseconds: self / 1_000_000).rfc3339.prefix(16)).replacing("T", with: " ")
  }
}
