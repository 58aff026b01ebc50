/// What a source's earlier lines have shown of its heads; with the line's text, it decides which head a line gets.
///
/// Each value has sixteen bits and is counted from 1, so that the whole is compared in two words.
public struct HeadMemory: Equatable, Sendable {
  /// The heads that matched last, the latest in the lowest bits.
  private(set) var recent: UInt64 = 0
  private(set) var others: UInt64 = 0

  @inlinable public static var turns: Range<Int> { 0..<4 }

  public init() {}

  /// A recent head, the latest first; -1 for an empty place.
  public subscript(turn: Int) -> Int32 { Self.value(turn, of: recent) }

  /// The head whose program a message has identified, or -1.
  public var namedHead: Int32 {
    get { Self.value(2, of: others) }
    set { others = others & 0xFFFF_FFFF | Self.bits(of: newValue) << 32 }
  }

  public func isRecent(_ head: Int32) -> Bool { Self.turns.contains { self[$0] == head } }

  public mutating func remember(head: Int32) {
    let turn: Int = Self.turns.first { self[$0] == head } ?? Self.turns.count - 1
    let moved: UInt64 = ~(UInt64.max << (16 * turn + 16))
    recent = recent & ~moved | recent << 16 & moved | Self.bits(of: head)
  }

  /// Notes that a server's lines have the name of another component, as when Patroni passes them on.
  public mutating func noteRelay(of server: Int32, by named: Int32) {
    others = others & ~0xFFFF_FFFF | Self.bits(of: server) << 16 | Self.bits(of: named)
  }

  /// Whether a recent head of another component is tried with those of the named one.
  public func relays(_ component: Int32, named: Int32) -> Bool {
    component == Self.value(1, of: others) && named == Self.value(0, of: others)
  }

  private static func bits(of value: Int32) -> UInt64 { UInt64(UInt16(truncatingIfNeeded: value &+ 1)) }

  private static func value(_ place: Int, of word: UInt64) -> Int32 {
    Int32(UInt16(truncatingIfNeeded: word &>> UInt64(truncatingIfNeeded: 16 &* place))) &- 1
  }
}
