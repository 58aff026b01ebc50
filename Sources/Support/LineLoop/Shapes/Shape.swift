/// All lines that differ from one line only in its holes: its digits, and its hexadecimal identifiers.
///
/// A hole keeps its length, so every part of these lines is at the same offset.
public struct Shape: Sendable {
  /// The line from which the shape was made.
  public let line: [UInt8]
  /// The line with a mark in each byte of a hole.
  public private(set) var symbols: [UInt8]
  /// Each stands for any run of `0` to `9` and `a` to `f` with a digit among its first sixteen bytes.
  public private(set) var identifiers: [Range<Int>] = []
  /// The digits that are no holes after all, as an answer depends on them.
  private(set) var pinned: [Int] = []

  /// The marks are digits, since no digit of the line is left, and so that patterns see the same words.
  public static var digitMark: UInt8 { UInt8(ascii: "1") }
  public static var identifierMark: UInt8 { UInt8(ascii: "2") }

  /// A shorter run is more likely a part of a word, or the name of a month.
  static var shortestIdentifier: Int { 4 }

  public init(_ text: Span<UInt8>) {
    var line: [UInt8] = []
    text.append(0..<text.count, to: &line)
    (self.line, symbols) = (line, line.map { $0.isDigit ? Self.digitMark : $0 })
  }

  /// The lines at the extremes of the shape, for code that only asks whether a byte is a digit or a letter.
  ///
  /// The first has `1` in each hole. That is valid in every part of a time, so it fits any layout that some line fits.
  public var specimens: [[UInt8]] {
    let digits: [UInt8] = symbols.map { $0.isDigit ? Self.digitMark : $0 }
    guard !identifiers.isEmpty else { return [digits] }
    var letters: [UInt8] = digits
    for range in identifiers {
      let digit: Int = min(range.upperBound, range.lowerBound + 16) - 1
      for position in range where position != digit { letters[position] = UInt8(ascii: "a") }
    }
    return [digits, letters]
  }

  /// Those, and the line that fits the fewest layouts: it has no valid time but the one at `range`.
  public func specimens(keepingTimeAt range: Range<Int>) -> [[UInt8]] {
    specimens + [line.indices.map { symbols[$0].isDigit && !range.contains($0) ? UInt8(ascii: "9") : line[$0] }]
  }

  /// Makes an identifier of the run of hexadecimal digits around a position, if it can be one.
  public mutating func widen(at position: Int) {
    guard line[position].isHexDigit, symbols[position] != Self.identifierMark else { return }
    let start: Int = line[..<position].lastIndex { !$0.isHexDigit }.map { $0 + 1 } ?? 0
    let end: Int = line[position...].firstIndex { !$0.isHexDigit } ?? line.count
    guard end - start >= Self.shortestIdentifier, line[start..<end].prefix(16).contains(where: \.isDigit) else {
      return
    }
    identifiers.append(start..<end)
    for place in start..<end { symbols[place] = Self.identifierMark }
  }

  mutating func pin(_ positions: some Sequence<Int>) { pinned += positions }

  public func hasIdentifier(in range: Range<Int>) -> Bool { identifiers.contains { $0.overlaps(range) } }

  /// The length of the longest run of bytes that may all be digits.
  public var longestNumber: Int { symbols.split { !$0.isDigit }.map(\.count).max() ?? 0 }

  /// Visits each position at which some line of the shape has a literal, and says whether a hole is a part of it.
  func forEachPlace(
    of literal: Span<UInt8>,
    _ comparison: LiteralSearch.Comparison,
    _ visit: (_ start: Int, _ isInHole: Bool) -> Void
  ) {
    let text: Span<UInt8> = symbols.span
    // A blank in a literal may stand for any mark, or for an end of the line.
    guard let anchor = literal.indices.first(where: { comparison == .exact || literal[$0] != .blank }) else { return }
    let (byte, other) = (literal[anchor], literal[anchor].isLetter ? literal[anchor] ^ 0x20 : literal[anchor])
    let marks = (
      digit: byte.isDigit ? Self.digitMark : byte, identifier: (byte | 0x20).isHexDigit ? Self.identifierMark : byte
    )
    var position: Int = -1
    while true {
      position = text.firstIndex(from: position + 1, to: text.count) {
        $0.bits(equalTo: byte) | $0.bits(equalTo: other) | $0.bits(equalTo: marks.digit)
          | $0.bits(equalTo: marks.identifier)
      }
      guard position < text.count, case let start = position - anchor else { return }
      var (offset, isInHole) = (0, false)
      while offset < literal.count, Self.mayBe(text[orZero: start &+ offset], literal[offset], comparison) {
        isInHole = isInHole || text[orZero: start &+ offset].isDigit
        offset &+= 1
      }
      if offset == literal.count { visit(start, isInHole) }
    }
  }

  @inline(__always)
  private static func mayBe(_ symbol: UInt8, _ wanted: UInt8, _ comparison: LiteralSearch.Comparison) -> Bool {
    guard symbol.isDigit else { return comparison.accepts(symbol, for: wanted) }
    guard symbol == identifierMark else { return wanted.isDigit }
    return wanted.isHexDigit || comparison == .wordsInAnyCase && wanted.isCapital && (wanted | 0x20).isHexDigit
  }
}
