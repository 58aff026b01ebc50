extension VisibleText {
  /// The text in lines of at most `width` columns; after `most` lines, `ellipsis` replaces the rest.
  func wrapped(to width: Int, most: Int = .max, ellipsis: String = "…") -> [String] {
    var text = text
    let lines = text.withUTF8 { bytes in
      var wrapper = Wrapper(bytes: bytes, width: max(1, width), isPlain: DisplayWidth.isPrintableASCII(bytes))
      wrapper.wrap(most: most)
      return wrapper.lines
    }
    guard lines.count > most else { return lines }
    return lines.prefix(most - 1) + [(lines[most - 1] + " " + ellipsis).cut(to: width, ellipsis: ellipsis)]
  }
}

/// Wraps text at spaces and splits words that are wider than a line.
///
/// Working on bytes is much faster than on characters: only whole lines are copied.
private struct Wrapper {
  /// Shorter numbers stay on one line with their unit.
  private static let maxNumberWidth = 12
  private static let units: Set<String> = ["s", "ms", "min", "h", "d", "%", "kB", "MB", "GB"]

  let bytes: UnsafeBufferPointer<UInt8>
  let width: Int
  /// Whether every byte takes one column, as in nearly all texts.
  let isPlain: Bool
  var lines: [String] = []
  /// The current line is `line` followed by the bytes of `piece`.
  ///
  /// `line` is empty unless several spaces separated words.
  var line = ""
  var piece = 0..<0
  var columns = 0

  /// Fills `lines`; may stop early after `most` of them.
  mutating func wrap(most: Int) {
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
    } else if wordColumns <= width {
      breakLine()
      piece = word
      columns = wordColumns
    } else {
      breakLine()
      split(word)
    }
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
