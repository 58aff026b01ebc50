/// Wraps text at spaces and splits words that are wider than a line.
///
/// Working on bytes is much faster than on characters: only whole lines are copied.
struct Wrapper {
  /// Shorter numbers stay on one line with their unit.
  private static let maxNumberWidth = 12
  private static let units: Set<String> = ["s", "ms", "min", "h", "d", "%", "kB", "MB", "GB"]

  private let bytes: UnsafeBufferPointer<UInt8>
  private let width: Int
  /// Whether every byte takes one column, as in nearly all texts.
  private let isPlain: Bool
  private var lines: [String] = []
  /// The current line is `line` followed by the bytes of `piece`.
  ///
  /// `line` is empty unless several spaces separated words.
  private var line = ""
  private var piece = 0..<0
  private var columns = 0

  /// Wraps `text`; may stop early after `most` lines.
  static func wrap(_ text: String, to width: Int, most: Int) -> [String] {
    var text = text
    return text.withUTF8 { bytes in
      var wrapper = Wrapper(bytes: bytes, width: width, isPlain: DisplayWidth.isPrintableASCII(bytes))
      wrapper.wrap(most: most)
      return wrapper.lines
    }
  }

  private mutating func wrap(most: Int) {
    var word = 0..<0
    while lines.count <= most, let next = part(from: word.upperBound) {
      if endsWithShortNumber(word), isUnit(next) {
        word = word.lowerBound..<next.upperBound
      } else {
        append(word)
        word = next
      }
    }
    append(word)
    breakLine()
  }

  // MARK: - Words

  /// The next word from `start` on.
  private func part(from start: Int) -> Range<Int>? {
    var first = start
    while first < bytes.count, bytes[first] == .blank { first += 1 }
    var end = first
    while end < bytes.count, bytes[end] != .blank { end += 1 }
    return first < end ? first..<end : nil
  }

  /// Whether a word ends with a number that must stay on one line with its unit.
  private func endsWithShortNumber(_ word: Range<Int>) -> Bool {
    guard let last = word.last, (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(bytes[last]) else { return false }
    return columns(of: word) < Self.maxNumberWidth
  }

  /// Whether a word is a unit, perhaps with punctuation after it.
  private func isUnit(_ word: Range<Int>) -> Bool {
    Self.units.contains(String(text(word).prefix { $0.isLetter || $0 == "%" }))
  }

  private func columns(of range: Range<Int>) -> Int { isPlain ? range.count : DisplayWidth.of(text(range)) }

  private func text(_ range: Range<Int>) -> String {
    String(decoding: UnsafeBufferPointer(rebasing: bytes[range]), as: UTF8.self)
  }

  // MARK: - Lines

  private mutating func append(_ word: Range<Int>) {
    let wordColumns = columns(of: word)
    if columns > 0, columns + 1 + wordColumns <= width {
      join(word)
      columns += 1 + wordColumns
      return
    }
    breakLine()
    guard wordColumns > width else {
      piece = word
      columns = wordColumns
      return
    }
    split(word)
  }

  /// Adds a space and a word to the current line.
  private mutating func join(_ word: Range<Int>) {
    if word.lowerBound == piece.upperBound + 1 {
      piece = piece.lowerBound..<word.upperBound
    } else {
      line += text(piece) + " "
      piece = word
    }
  }

  private mutating func split(_ word: Range<Int>) {
    piece = word.lowerBound..<word.lowerBound
    for character in text(word) {
      let characterColumns = DisplayWidth.of(character)
      if columns + characterColumns > width { breakLine() }
      piece = piece.lowerBound..<piece.upperBound + character.utf8.count
      columns += characterColumns
    }
  }

  private mutating func breakLine() {
    guard !piece.isEmpty else { return }
    lines.append(line.isEmpty ? text(piece) : line + text(piece))
    line = ""
    piece = piece.upperBound..<piece.upperBound
    columns = 0
  }
}
