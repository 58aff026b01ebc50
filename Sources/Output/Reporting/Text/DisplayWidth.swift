/// How many columns of a terminal a character takes: 0, 1 or 2.
///
/// East Asian wide characters and emoji take two, combining marks none. Terminals disagree about rare emoji: the larger
/// width is used, since a line that is too short does less harm than one that is too long.
public enum DisplayWidth {
  /// The width of a character, which may consist of several scalars.
  public static func of(_ character: Character) -> Int {
    var width = 0
    for scalar in character.unicodeScalars {
      if scalar.value == 0xFE0F { return 2 }
      width = max(width, of(scalar))
    }
    return width
  }

  public static func of(_ text: some StringProtocol) -> Int {
    ofPlain(text) ?? text.reduce(0) { $0 + of($1) }
  }

  /// The width of a text in which every scalar takes one column; nil for any other text.
  static func ofPlain(_ text: some StringProtocol) -> Int? {
    // Counting bytes takes a tenth of the time of counting scalars, and a report has ten thousand words.
    if let columns = ofASCII(text) { return columns }
    var columns = 0
    for scalar in text.unicodeScalars {
      guard isPlain(scalar) else { return nil }
      columns += 1
    }
    return columns
  }

  /// The width of a text of printable ASCII; nil for any other text.
  static func ofASCII(_ text: some StringProtocol) -> Int? {
    text.utf8.withContiguousStorageIfAvailable { bytes -> Int? in
      isPrintableASCII(bytes) ? bytes.count : nil
    } ?? nil
  }

  /// Whether all bytes are printable ASCII.
  ///
  /// The loop has no early exit, so that the compiler can check sixteen bytes at a time.
  static func isPrintableASCII(_ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
    var others: UInt8 = 0
    for byte in bytes { others |= byte &- 0x20 < 0x5F ? 0 : 1 }
    return others == 0
  }

  /// Whether a scalar always takes one column: Latin letters, punctuation, arrows, and the characters that draw tables.
  static func isPlain(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.value {
    case 0x20..<0x7F, 0xA0..<0xAD, 0xAE...0xFF, 0x2010...0x2027, 0x2190...0x21FF, 0x2500...0x259F: true
    default: false
    }
  }

  private static func of(_ scalar: Unicode.Scalar) -> Int {
    if scalar.value < 0x300 { return 1 }
    if isMark(scalar) { return 0 }
    return scalar.properties.isEmojiPresentation || wideRanges.contains { $0.contains(scalar.value) } ? 2 : 1
  }

  /// Whether the scalar is a combining mark, which takes no column of its own.
  static func isMark(_ scalar: Unicode.Scalar) -> Bool {
    let category = scalar.properties.generalCategory
    return category == .nonspacingMark || category == .enclosingMark
  }

  /// Unicode's East Asian Width W and F in few ranges, which include unassigned code points between them.
  private static let wideRanges: [ClosedRange<UInt32>] = [
    0x1100...0x115F, 0x2329...0x232A, 0x2E80...0x303E, 0x3041...0x33FF, 0x3400...0x4DBF, 0x4E00...0x9FFF,
    0xA000...0xA4CF, 0xA960...0xA97F, 0xAC00...0xD7A3, 0xF900...0xFAFF, 0xFE10...0xFE19, 0xFE30...0xFE6F,
    0xFF00...0xFF60, 0xFFE0...0xFFE6, 0x16FE0...0x18DFF, 0x1AFF0...0x1B2FF, 0x1F200...0x1F2FF, 0x20000...0x3FFFD,
  ]
}
