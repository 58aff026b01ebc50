/// What reading knows of one source.
public struct SourceState: Sendable {
  /// The heads that matched last, the latest first; -1 for an empty place.
  public private(set) var heads = SIMD4<Int32>(repeating: -1)
  /// The component whose name the server's lines had, as Patroni passes them on, and the server's component; or -1.
  public var relay: Int32 = -1
  public var relayed: Int32 = -1
  /// The head whose program a message has identified, or -1.
  public var namedHead: Int32 = -1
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
  var lastMessage = LastMessage()

  public init() {}

  public mutating func remember(head: Int32) {
    var next: Int32 = head
    for place in 0..<heads.scalarCount {
      swap(&heads[place], &next)
      if next == head { return }
    }
  }

  /// Whether a recent head of another component is tried with those of the named one.
  @inlinable
  public func relays(_ component: Int32, named: Int32) -> Bool { component == relayed && named == relay }
}

/// A source's last message that may have needed a pattern, as heartbeats repeat it word for word.
struct LastMessage: Sendable {
  var head: Int32 = -1
  var level: Int32 = 0
  var slot: Int32 = 0
  var routine: LineRoutine = .noise
  var text = ShortText<128>()

  static var longest: Int { 128 }
}
