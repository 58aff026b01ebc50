/// Reads the time of a line whose shape is known: the date and the zone are pinned, and the time of day is at one offset.
public struct PlacedTime: Sendable {
  /// Its kind is `none` if the lines have no time.
  private var midnight = LineTime()
  private var clock: Int16 = 0
  private var fractionDigits: Int16 = 0

  private static var day: Int64 { 86_400_000 }

  /// For lines without a time.
  public init() {}

  /// Pins the other digits of a time that the shape's line has at `range`; nil unless it is a day and `hh:mm:ss`.
  public init?(_ time: LineTime, at range: Range<Int>, pinning shape: inout Shape) {
    guard time.kind != .none else { return }
    let line: [UInt8] = shape.line
    // In `2025:21:57:43`, the digits of the year look like an hour.
    let clocks: [Int] = range.filter {
      $0 + 8 <= range.upperBound && !line.span[orZero: $0 - 1].isDigit && line.span.clock(at: $0) != nil
    }
    guard clocks.count == 1, !shape.hasIdentifier(in: range), time.resolution <= 1000 else { return nil }
    let start: Int = clocks[0]
    let hasHalfDays: Bool = (start..<range.upperBound).contains {
      line.span.has("AM", at: $0) || line.span.has("PM", at: $0)
    }
    clock = Int16(start)
    fractionDigits = time.resolution == 1000 ? 0 : time.resolution == 100 ? 1 : time.resolution == 10 ? 2 : 3
    guard !hasHalfDays, let timeOfDay = timeOfDay(in: line.span) else { return nil }
    midnight = time
    midnight.milliseconds -= timeOfDay
    guard midnight.milliseconds.isMultiple(of: Self.day) else { return nil }
    let end: Int = fractionDigits == 0 ? start + 8 : line[(start + 9)...].firstIndex { !$0.isDigit } ?? line.count
    shape.pin(range.filter { line[$0].isDigit && !(start..<end).contains($0) })
  }

  public var isMissing: Bool { midnight.kind == .none }

  /// Nil if the digits are no ordinary time of day.
  @inline(__always)
  public func time(in line: Span<UInt8>) -> LineTime? {
    var time: LineTime = midnight
    guard time.kind != .none else { return time }
    guard let timeOfDay = timeOfDay(in: line) else { return nil }
    time.milliseconds &+= timeOfDay
    return time
  }

  @inline(__always)
  private func timeOfDay(in line: Span<UInt8>) -> Int64? {
    guard let (milliseconds, second) = line.clock(at: Int(clock)), second < 60 else { return nil }
    let unused = UInt64(truncatingIfNeeded: 8 &* Int(fractionDigits))
    let digits = Int(truncatingIfNeeded: line.word(at: Int(clock) &+ 9) & 0x0F_0F0F & ~(UInt64.max &<< unused))
    return Int64(milliseconds &+ (digits & 0xFF) &* 100 &+ (digits &>> 8 & 0xFF) &* 10 &+ digits &>> 16)
  }
}
