/// Runs a message's pattern where its literal alone does not decide.
public protocol MessagePatterns: AnyObject {
  func matches(_ slot: Int32, _ text: Span<UInt8>) -> Bool

  /// Whether the pattern matches all lines of a shape, or none; `symbols` are a part of `Shape.symbols`.
  func isFixed(_ slot: Int32, on symbols: Span<UInt8>, hasIdentifiers: Bool) -> Bool
}

/// Finds a text's message by its literals, with the same result as trying every pattern in turn.
extension ParserTables {
  /// A bit for each of so many slots in a row.
  private typealias Marks = InlineArray<16, UInt64>
  private static var markedSlots: Int32 { 1024 }

  /// The slot of the group's first matching message, or `TableMessage.noSlot`; `level` and `head` are bits.
  @inline(__always)
  public func firstMessage(
    of number: Int,
    in text: Span<UInt8>,
    level: UInt64,
    head: UInt64,
    _ patterns: any MessagePatterns
  ) -> Int32 {
    let first: TableLiteral? = firstPrefix(in: group(number).beginnings, of: text, level: level, head: head, patterns)
    if let first, first.isFinal { return first.owner }
    return firstWithoutPrefix(of: number, before: first, in: text, level: level, head: head, patterns)
  }

  /// Whether a message with a prefix matches, for a text that is known to have no inner literal.
  public func hasMessageWithPrefix(
    of number: Int,
    in text: Span<UInt8>,
    level: UInt64,
    head: UInt64,
    _ patterns: any MessagePatterns
  ) -> Bool {
    firstPrefix(in: group(number).beginnings, of: text, level: level, head: head, patterns) != nil
  }

  @inline(__always)
  private func firstPrefix(
    in index: LiteralIndex,
    of text: Span<UInt8>,
    level: UInt64,
    head: UInt64,
    _ patterns: any MessagePatterns
  ) -> TableLiteral? {
    withItems(index.literals) { literals in
      for position in bucket(of: text.word(at: 0), in: index.starts) where ends(literals[position], in: text, at: 0) {
        let literal: TableLiteral = literals[position]
        guard has(literal, in: text, at: 0), message(literal.owner).accepts(level: level, head: head) else { continue }
        if literal.suffices || patterns.matches(literal.owner, text) { return literal }
      }
      return nil
    }
  }

  /// A message without a prefix may come before the one whose prefix has matched.
  @inline(never)
  private func firstWithoutPrefix(
    of number: Int,
    before prefix: TableLiteral?,
    in text: Span<UInt8>,
    level: UInt64,
    head: UInt64,
    _ patterns: any MessagePatterns
  ) -> Int32 {
    let (group, winner) = (group(number), prefix?.owner ?? TableMessage.noSlot)
    let end: Int32 = min(winner, group.slots.upperBound)
    for base in stride(from: group.firstSlot, to: end, by: Int(Self.markedSlots)) {
      // Marking avoids trying a pattern twice.
      var marks = Marks(repeating: 0)
      for index in 0..<group.unconditional.count { Self.mark(self[group.unconditional, index] - base, in: &marks) }
      if prefix?.yields != false { markLiterals(of: group.inner, in: text, from: base, in: &marks) }
      for word in 0..<Int(min(end - base, Self.markedSlots) + 63) / 64 {
        while marks[word] != 0 {
          let slot: Int32 = base + Int32(word * 64 + marks[word].trailingZeroBitCount)
          guard slot < winner else { return winner }
          if message(slot).accepts(level: level, head: head), patterns.matches(slot, text) { return slot }
          marks[word] &= marks[word] - 1
        }
      }
    }
    return winner
  }

  private func markLiterals(of index: LiteralIndex, in text: Span<UInt8>, from base: Int32, in marks: inout Marks) {
    guard !index.literals.isEmpty else { return }
    forEachCandidate(in: text, from: index.step - 1, step: index.step, starts: index.starts) { position, place in
      let literal: TableLiteral = self[index.literals, place]
      if has(literal, in: text, at: position &- Int(literal.shift)) { Self.mark(literal.owner - base, in: &marks) }
      return true
    }
  }

  /// Visits the items whose keys may be the four bytes at every `step` positions, until `visit` returns false.
  @inline(__always)
  func forEachCandidate(
    in text: Span<UInt8>,
    from first: Int,
    step: Int,
    starts: TableList<Int32>,
    _ visit: (_ position: Int, _ item: Int) -> Bool
  ) {
    withItems(starts) { starts in
      var position: Int = first
      while let (place, items) = Self.nextBucket(in: text, from: position, step: step, starts: starts) {
        for item in items { guard visit(place, Int(item)) else { return } }
        position = place &+ step
      }
    }
  }

  /// The next position whose bucket is not empty; a function of its own, so that its loop stays in registers.
  @inline(never)
  private static func nextBucket(in text: Span<UInt8>, from first: Int, step: Int, starts: Span<Int32>) -> (
    position: Int, items: Range<Int32>
  )? {
    var position: Int = first
    while position >= 0, position <= text.count &- 4 {
      let bucket: Int = LiteralIndex.bucket(of: UInt64(text.halfWord(at: position)), among: starts.count &- 1)
      if starts[bucket] < starts[bucket &+ 1] { return (position, starts[bucket]..<starts[bucket &+ 1]) }
      position &+= step
    }
    return nil
  }

  @inline(__always)
  private static func mark(_ place: Int32, in marks: inout Marks) {
    if place >= 0, place < markedSlots { marks[Int(place) / 64] |= 1 &<< UInt64(place) }
  }

  /// The positions of the items whose keys may be the first four bytes of a word.
  @inline(__always)
  private func bucket(of word: UInt64, in starts: TableList<Int32>) -> Range<Int> {
    let bucket: Int = LiteralIndex.bucket(of: word, among: starts.count &- 1)
    return Int(self[starts, bucket])..<Int(self[starts, bucket &+ 1])
  }
}
