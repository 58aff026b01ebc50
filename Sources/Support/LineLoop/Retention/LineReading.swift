/// The clocks of one line, and its place in the input.
public struct LineReading: Sendable {
  /// The time in its head.
  public var own = LineTime()
  /// The collector's time.
  public var outer = LineTime()
  public var number: Int64 = 0
  public var arrival: Int64 = 0
  public var source: Int32 = 0
  /// A fast client's successes that were dropped since its previous one.
  public var skipped: UInt16 = 0
  /// Whether lines of the source were skipped since its previous reading.
  public var followsOthers: Bool = false
  /// Whether it borders on a silence, which only the readings show.
  var isEdge: Bool = false

  public init() {}

  @inline(__always)
  public init(_ record: LineRecord, arrival: Int, own: LineTime = LineTime()) {
    (self.own, outer, number, self.arrival, source) = (own, record.outer, record.number, Int64(arrival), record.source)
  }

  @inline(__always) var stamp: LineTime { own.kind != .none ? own : outer }
  /// 0 if there is none.
  @inline(__always) var milliseconds: Int64 { stamp.milliseconds }
  @inline(__always) var hasTime: Bool { own.kind != .none || outer.kind != .none }
}

extension Int64 {
  /// No time: far from every real one, but distances to it do not overflow.
  static var never: Int64 { .min / 2 }

  @inline(__always)
  func isWithin(_ length: Int64, before now: Int64) -> Bool {
    UInt64(bitPattern: now &- self) <= UInt64(bitPattern: length)
  }

  /// By how much a running estimate of a median moves towards each value.
  @inline(__always) var nudge: Int64 { self >= 16 ? self / 8 : 1 }
}
