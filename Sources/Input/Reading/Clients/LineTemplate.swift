import Model

/// A line without its time and its numbers, as a hash.
struct LineTemplate: Hashable {
  private(set) var words: UInt64 = 1
  /// Which of the numbers are zero or may be an HTTP server error, since `0 failed` says the opposite of `3 failed`.
  private var zeros: UInt64 = 0
  private(set) var wordCount = 0
  /// Whether there is nothing but a time.
  private(set) var isEmpty = true

  /// The first number, with which a client may count its attempts; it is no part of the template.
  private(set) var counter: Int?

  private static let reach = 1024
  private static let longestCounter = 12

  init(_ line: Span<UInt8>, without time: Range<Int>?) {
    var cursor = LineCursor(0..<min(line.count, Self.reach))
    while !cursor.isAtEnd {
      if let time, time.contains(cursor.at) { cursor.at = time.upperBound }
      let word = cursor.take(line) { $0.isLetter || $0.isDigit || $0 >= 0x80 }
      if word.isEmpty {
        cursor.at += 1
      } else if word.contains(where: { line[$0].isDigit }) {
        let mayBeServerError = word.count == 3 && line[word.lowerBound] == UInt8(ascii: "5")
        zeros = zeros &* 5 &+ (word.allSatisfy { line[$0] == 0x30 } ? 1 : mayBeServerError ? 3 : 2)
        if counter == nil, word.count <= Self.longestCounter, word.allSatisfy({ line[$0].isDigit }) {
          counter = word.reduce(0) { $0 * 10 + Int(line[$1] - 0x30) }
        }
      } else {
        (words, wordCount) = (line.hash(word, from: words &* 31), wordCount + 1)
      }
      isEmpty = isEmpty && word.isEmpty
    }
  }

  init(of event: Event) {
    var stamps = StampReader()
    let bytes = Array(event.text.utf8)
    self.init(bytes.span, without: LooseTime(in: bytes.span, &stamps)?.range)
  }

  static func == (left: Self, right: Self) -> Bool { left.words == right.words && left.zeros == right.zeros }

  func hash(into hasher: inout Hasher) {
    hasher.combine(words)
    hasher.combine(zeros)
  }

  /// Whether this line has the number of the attempt that follows another line's.
  func countsOn(from earlier: LineTemplate) -> Bool {
    guard let counter, let before = earlier.counter else { return false }
    return before > 2 && (1...3).contains(counter - before)
  }

  /// Equal for the lines that tell of one kind of success; those that say so may name any user or product.
  static func series(saying traits: [Trait: String], or template: @autoclosure () -> LineTemplate) -> UInt64 {
    guard traits[.saysSuccess] != nil || traits[.goodTotal] != nil else { return template().words }
    return [Trait.saysWrite, .saysRead, .goodTotal].reduce(1) { $0 * 2 + (traits[$1] == nil ? 0 : 1) }
  }
}
