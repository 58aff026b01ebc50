/// The compiled parsers, bundled or a user's: one block of memory without pointers, which `TableWriter` writes.
///
/// The build embeds the block for the bundled parsers, so the start has nothing to prepare. The items' fields are in the
/// order of their sizes, so that the block has no padding of undefined value.
public struct ParserTables: Sendable {
  public let words: [UInt64]
  /// In bytes.
  @usableFromInline let size: Int

  public init(words: [UInt64]) {
    self.words = words.isEmpty ? Array(repeating: 0, count: MemoryLayout<TableDirectory>.size / 8 + 1) : words
    size = self.words.count * 8
  }

  /// It is read where it lies, so that the tables are passed in two registers.
  @inlinable @inline(__always)
  public var lists: TableDirectory { self[TableList(offset: 0, count: 1), 0] }

  @inlinable @inline(__always)
  public func head(_ number: Int) -> TableHead { self[lists.heads, number] }

  @inlinable @inline(__always)
  public func group(_ number: Int) -> TableGroup { self[lists.groups, number] }

  @inlinable @inline(__always)
  public func message(_ slot: Int32) -> TableMessage { self[lists.messages, Int(slot)] }

  @inline(__always)
  func has(_ literal: TableLiteral, in text: Span<UInt8>, at start: Int) -> Bool {
    ends(literal, in: text, at: start)
      && (literal.text.count <= 8 || withItems(literal.text) { text.has($0, at: start) })
  }

  /// Compares only the last eight bytes.
  @inline(__always)
  func ends(_ literal: TableLiteral, in text: Span<UInt8>, at start: Int) -> Bool {
    guard literal.text.count > 8 else { return text.has(word: literal.end, length: literal.text.count, at: start) }
    return text.word(at: start &+ literal.text.count &- 8) == literal.end
  }

  /// The longest level word at a position that no letter follows.
  @inline(__always)
  func level(of component: Int, in text: Span<UInt8>, at start: Int) -> TableLiteral? {
    let group: TableGroup = group(component)
    let first = Int(text[orZero: start])
    for index in Int(self[group.levelStarts, first])..<Int(self[group.levelStarts, first &+ 1]) {
      let word: TableLiteral = self[group.levels, index]
      if has(word, in: text, at: start), !text[orZero: start &+ word.text.count].isLetterByte { return word }
    }
    return nil
  }
}

/// Items that lie side by side in the block.
public struct TableList<Item>: BitwiseCopyable, Sendable {
  /// In bytes from the start of the block.
  @usableFromInline let offset: UInt32
  @usableFromInline let length: UInt32

  @inlinable public init(offset: Int = 0, count: Int = 0) { (self.offset, length) = (UInt32(offset), UInt32(count)) }

  @inlinable public var count: Int { Int(length) }
  @inlinable public var isEmpty: Bool { length == 0 }
}

extension TableList<UInt8> {
  func part(_ range: Range<Int>) -> Self { Self(offset: Int(offset) + range.lowerBound, count: range.count) }
}

/// The beginning of the block.
public struct TableDirectory: BitwiseCopyable, Sendable {
  /// In the order in which they are tried.
  public var heads = TableList<TableHead>()
  /// For each first byte of a line, the possible heads.
  public var candidates = TableList<TableList<Int32>>()
  /// One for each component, and the last one for lines without a head.
  public var groups = TableList<TableGroup>()
  /// A message's position is called its slot; within a group, the lowest matching slot wins.
  public var messages = TableList<TableMessage>()
  public var signs = TableList<TableSign>()
  /// Bucket by bucket, and where each bucket begins.
  public var signKeys = TableList<SignKey>()
  public var signStarts = TableList<Int32>()
  /// The signs that are too short for keys.
  public var unindexedSigns = TableList<Int32>()
  /// For each kind of event, the numbers of its rules.
  public var eventRules = TableList<TableList<Int32>>()
  /// The texts that heads look for: the literals of layouts, level words, and the keys of records.
  public var layoutWords = TableList<TableList<UInt8>>()
  /// The literals of the traits, and those without which no message has an event and no rule fits.
  public var shortLiterals = StoredKeys()
  public var longLiterals = StoredKeys()
  /// The numbers of the groups that every line is taken to have, as one of their messages needs no literal.
  public var unconditionalGroups = TableList<UInt8>()
  public var hasUsersSigns: Bool = false

  public init() {}
}
