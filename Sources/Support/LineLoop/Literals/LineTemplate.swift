/// A line without its time and its numbers, as a hash.
public struct LineTemplate: Sendable {
  public private(set) var words: UInt64 = 1
  public private(set) var wordCount: Int = 0
  /// Whether there is nothing but a time.
  public private(set) var isEmpty: Bool = true
  /// The first number, with which a client may count its attempts, or -1; it is no part of the template.
  public private(set) var counter: Int = -1
  private var counterStart: Int16 = -1
  private var counterLength: Int16 = 0

  private static var reach: Int { 1024 }
  private static var longestCounter: Int { 12 }

  /// That of an empty line.
  public init() {}

  public init(_ line: Span<UInt8>, without time: Range<Int>?) {
    let text: Span<UInt8> = line.extracting(first: Self.reach)
    add(0..<min(text.count, time?.lowerBound ?? text.count), of: text)
    if let time, time.upperBound < text.count { add(time.upperBound..<text.count, of: text) }
  }

  /// Whether two lines of one shape have the same words, and their counters at the same place.
  public func isAlike(_ other: LineTemplate) -> Bool {
    (words, wordCount, isEmpty, counterStart) == (other.words, other.wordCount, other.isEmpty, other.counterStart)
  }

  /// Makes it that of another line that is alike.
  public mutating func takeCounter(of line: Span<UInt8>) {
    if counter >= 0 { counter = line.number(upTo: Int(counterLength), at: Int(counterStart)).value }
  }

  /// Whether this line has the number of the attempt that follows another line's.
  public func countsOn(from earlier: LineTemplate) -> Bool {
    earlier.counter > 2 && (1...3).contains(counter - earlier.counter)
  }

  /// A run of letters and digits is a word if it has only letters, and a number if it has only digits.
  private mutating func add(_ range: Range<Int>, of text: Span<UInt8>) {
    var (position, isInRun): (Int, UInt32) = (range.lowerBound, 0)
    while position < range.upperBound {
      let (bytes, inside) = (text.vector(at: position), Self.bits(from: position, before: range.upperBound))
      let (letters, digits) = (bytes.letterBits & inside, bytes.digitBits & inside)
      let beginnings: UInt32 = (letters | digits) & ~((letters | digits) &<< 1 | isInRun)
      if beginnings != 0 { isEmpty = false }
      var starts: UInt32 = beginnings & letters
      while starts != 0 {
        // Adding its first bit to a run of letters carries to the bit behind it.
        let behind: Int = (((letters &+ (starts & (0 &- starts))) & ~letters) | 1 << 16).trailingZeroBitCount
        let end: Int =
          behind < 16
          ? position &+ behind : text.firstIndex(from: position &+ 16, to: range.upperBound) { $0.letterBits ^ 0xFFFF }
        let isWord: Bool = end == range.upperBound || !text[orZero: end].isDigit
        if isWord { addWord(from: position &+ starts.trailingZeroBitCount, to: end, of: text) }
        starts &= starts &- 1
      }
      starts = beginnings & digits
      while starts != 0, counter < 0 {
        takeCounter(at: position &+ starts.trailingZeroBitCount, of: text, before: range.upperBound)
        starts &= starts &- 1
      }
      (position, isInRun) = (position &+ 16, (letters | digits) &>> 15)
    }
  }

  /// A bit for each of the next sixteen bytes that lies before an end.
  @inline(__always)
  private static func bits(from start: Int, before end: Int) -> UInt32 {
    ~(UInt32.max &<< UInt32(truncatingIfNeeded: min(16, end &- start)))
  }

  @inline(__always)
  private mutating func addWord(from start: Int, to end: Int, of text: Span<UInt8>) {
    var (hash, position) = (words, start)
    while position < end {
      let unused: Int = max(0, position &+ 8 &- end)
      hash = (hash ^ text.word(at: position) &<< UInt64(truncatingIfNeeded: 8 &* unused)) &* 0x9E37_79B9_7F4A_7C15
      hash ^= hash &>> 32
      position &+= 8
    }
    (words, wordCount) = (hash, wordCount &+ 1)
  }

  private mutating func takeCounter(at start: Int, of text: Span<UInt8>, before limit: Int) {
    let (value, end) = text.number(upTo: min(Self.longestCounter, limit &- start), at: start)
    let next: UInt8 = end < limit ? text[orZero: end] : 0
    guard !next.isDigit, !next.isLetter, next < 0x80 else { return }
    (counter, counterStart, counterLength) = (
      value, Int16(truncatingIfNeeded: start), Int16(truncatingIfNeeded: end &- start)
    )
  }
}
