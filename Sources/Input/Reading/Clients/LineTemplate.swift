import Model

/// A line without its time and its numbers, as a hash.
struct LineTemplate {
  private(set) var words: UInt64 = 1
  private(set) var wordCount = 0
  /// Whether there is nothing but a time.
  private(set) var isEmpty = true

  /// The first number, with which a client may count its attempts; it is no part of the template.
  private(set) var counter: Int?

  private static let reach = 1024
  private static let longestCounter = 12

  init(_ line: Span<UInt8>, without time: Range<Int>?) {
    let end: Int = min(line.count, Self.reach)
    add(line.extracting(first: min(end, time?.lowerBound ?? end)))
    if let time, time.upperBound < end { add(line.extracting(time.upperBound..<end)) }
  }

  private mutating func add(_ text: Span<UInt8>) {
    var position = 0
    while position < text.count {
      let start: Int = position
      var (hash, kinds): (UInt64, UInt8) = (words &* 31, 0)
      while case let byte = text[orZero: position], case let kind = Self.kind(of: byte), kind != 0 {
        (hash, kinds) = (hash &* 131 &+ UInt64(byte), kinds | kind)
        position &+= 1
      }
      defer { position &+= 1 }
      guard kinds != 0 else { continue }
      isEmpty = false
      if kinds == Self.letter {
        (words, wordCount) = ((hash ^ hash >> 29) &* 0x9E37_79B9_7F4A_7C15, wordCount &+ 1)
      } else if kinds == Self.digit, counter == nil, position - start <= Self.longestCounter {
        counter = text.number(digits: position - start, at: start)
      }
    }
  }

  private static var letter: UInt8 { 1 }
  private static var digit: UInt8 { 2 }

  /// 0 for a byte between words; computed without a branch, as random words make branches unpredictable.
  @inline(__always)
  private static func kind(of byte: UInt8) -> UInt8 {
    (byte.isLetter ? letter : 0) | (byte.isDigit ? digit : 0) | byte >> 7
  }

  init(of event: Event) {
    var stamps = StampReader()
    let bytes = Array(event.text.utf8)
    self.init(bytes.span, without: LooseTime(in: bytes.span, &stamps)?.range)
  }

  /// Whether this line has the number of the attempt that follows another line's.
  func countsOn(from earlier: LineTemplate) -> Bool {
    guard let counter, let before = earlier.counter else { return false }
    return before > 2 && (1...3).contains(counter - before)
  }

  /// Equal for the lines that tell of one kind of success; those that say so may name any user or product.
  static func series(saysWrite: Bool, saysRead: Bool, isTotal: Bool) -> UInt64 {
    [saysWrite, saysRead, isTotal].reduce(1) { $0 * 2 + ($1 ? 1 : 0) }
  }

  static func series(of success: Event) -> UInt64 {
    guard success.shows(.saysSuccess) || success.shows(.goodTotal) else { return LineTemplate(of: success).words }
    return series(
      saysWrite: success.shows(.saysWrite),
      saysRead: success.shows(.saysRead),
      isTotal: success.shows(.goodTotal)
    )
  }
}
