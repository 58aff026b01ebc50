public struct TableHead: BitwiseCopyable, Sendable {
  /// When a head is tried: always, only if the framing names its component, or only then and after everything else.
  public enum Use: UInt8, BitwiseCopyable, Sendable { case always, ifNamed, lastResort }

  /// None for records in JSON or columns.
  public var steps = TableList<LayoutStep>()
  /// The layouts that the time of such a record may have.
  public var times = TableList<TableList<LayoutStep>>()
  /// In the order of the columns.
  public var places = TableList<TablePlace>()
  /// The keys that lead to a nested record.
  public var inside = TableList<TableList<UInt8>>()
  public var moreSpecific = TableList<SpecificHead>()
  public var component: Int32 = 0
  /// Its position in its component.
  public var index: Int32 = 0
  public var use: Use = .always
  public var isTable: Bool = false
  public var needsTime: Bool = false
  /// Whether more specific heads would find the same message, so that noise need not be tried with them.
  public var decidesMessage: Bool = false

  public init() {}

  @inlinable public var isRecord: Bool { steps.isEmpty }
}

/// An earlier head with the same beginning and more parts, whose lines the less specific head would match, too.
public struct SpecificHead: BitwiseCopyable, Sendable {
  /// Up to eight bytes that it has where the other head's message begins; `length` is 0 if it has no literal there.
  let text: UInt64
  let length: Int32
  public let head: Int32

  public init(head: Int, length: Int32, text: UInt64) {
    (self.head, self.length, self.text) = (Int32(head), length, text)
  }
}

/// A key or a column of a record.
public struct TablePlace: BitwiseCopyable, Sendable {
  /// What it holds; a forbidden key marks another head's objects.
  public enum Part: UInt8, BitwiseCopyable, Sendable {
    case time, level, message, pid, also, field, required, forbidden
  }

  let key: TableList<UInt8>
  let column: Int32
  /// The number of a field, or for a further message the level word that is its name in capitals; else -1.
  public let number: Int32
  public let part: Part

  public init(key: TableList<UInt8>, column: Int, part: Part, number: Int) {
    (self.key, self.column, self.part, self.number) = (key, Int32(column), part, Int32(number))
  }
}
