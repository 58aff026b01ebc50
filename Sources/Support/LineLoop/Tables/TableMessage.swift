/// The messages of one component, or those without a head.
public struct TableGroup: BitwiseCopyable, Sendable {
  /// The prefixes of messages, and the inner literals of messages without a prefix.
  public var beginnings = LiteralIndex()
  public var inner = LiteralIndex()
  /// A bit for each level word at which an unknown message may tell of trouble.
  public var noticedLevels: UInt64 = 0
  /// The slots of messages without literals.
  public var unconditional = TableList<Int32>()
  /// In the order of their first bytes, each before its own prefixes; and where those of each first byte begin.
  public var levels = TableList<TableLiteral>()
  public var levelStarts = TableList<UInt8>()
  public var firstSlot: Int32 = 0
  public var slotCount: Int32 = 0

  public init() {}

  @inlinable public var slots: Range<Int32> { firstSlot..<firstSlot + slotCount }
}

/// `Vocabulary.Routine`, and noise for a message without an event.
public enum LineRoutine: UInt8, BitwiseCopyable, Sendable { case never, rhythmic, repeating, passing, sporadic, noise }

public struct TableMessage: BitwiseCopyable, Sendable {
  /// A bit for each level word, and for each head, that it accepts.
  public var levels: UInt64 = 0
  public var heads: UInt64 = 0
  /// The levels at which noise may tell of trouble: in any case, or if it has a sign.
  public var noticedLevels: UInt64 = 0
  public var searchedLevels: UInt64 = 0
  /// The numbers of the rules that name it.
  public var rules = TableList<Int32>()
  public var component: Int32 = 0
  /// Its position in its component.
  public var index: Int32 = 0
  public var routine: LineRoutine = .noise
  /// Whether the following lines without a head belong to it.
  public var isBlock: Bool = false

  /// The slot of no message, which is above all others.
  @inlinable public static var noSlot: Int32 { .max }

  public init() {}

  /// `level` and `head` are one bit each, or all of them for a line without a head.
  @inlinable
  public func accepts(level: UInt64, head: UInt64) -> Bool { levels & level != 0 && heads & head != 0 }
}

public struct TableLiteral: BitwiseCopyable, Sendable {
  /// The last eight bytes of `text`, little-endian; the literals of a bucket begin alike.
  public var end: UInt64 = 0
  public var text = TableList<UInt8>()
  /// The slot of the message, or the position of the level word in its component.
  public var owner: Int32 = 0
  /// Whether the literal proves a match without the pattern.
  public var suffices: Bool = false
  /// Whether an earlier message with an inner literal may match first.
  public var yields: Bool = false
  /// Whether no earlier message may match first, with an inner literal or without any.
  public var isFinal: Bool = false
  /// Where the four bytes begin by which it is in its bucket.
  public var shift: UInt8 = 0

  public init() {}
}

/// Literals in buckets, by a hash of four of their bytes.
public struct LiteralIndex: BitwiseCopyable, Sendable {
  /// Each literal is in it with every shift below this, so that a search can advance by so many bytes.
  public var step: Int = 1
  public var literals = TableList<TableLiteral>()
  /// For each bucket the position of its first literal, then the total.
  public var starts = TableList<Int32>()

  public init() {}

  /// By the first four bytes of a word.
  @inline(__always)
  public static func bucket(of word: UInt64, among count: Int) -> Int {
    (Int(UInt32(truncatingIfNeeded: word) &* 0x9E37_79B1) &* count) &>> 32
  }
}
