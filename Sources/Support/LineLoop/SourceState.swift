/// What reading knows of one source.
public struct SourceState: Sendable {
  public var heads = HeadMemory()
  public var times = TimeCache()
  public var clock = ClockSampler()
  public var lines: Int = 0
  public var events: Int = 0
  public var recognizedLines: Int = 0
  /// A bit for each component that had lines.
  public var components: UInt64 = 0
  /// Continuation lines count as recognised if their record was.
  public var isRecordRecognized: Bool = false
  public var hasOpenRecord: Bool = false
  /// Whether it may be a client without a parser, none of whose lines is noise.
  public var isWatched: Bool = false
  /// Whether its last record tells of trouble, so that the next lines may give the reason.
  public var awaitsReason: Bool = false

  public init() {}
}
