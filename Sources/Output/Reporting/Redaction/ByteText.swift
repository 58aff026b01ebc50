/// Text as bytes, which are faster to search than characters.
struct ByteText {
  var bytes: [UInt8]

  init(_ text: String) { bytes = Array(text.utf8) }

  init(_ bytes: ArraySlice<UInt8>) { self.bytes = Array(bytes) }

  var text: String { String(decoding: bytes, as: UTF8.self) }

  var count: Int { bytes.count }

  subscript(index: Int) -> UInt8 { bytes[index] }

  /// The byte at `index`, or 0 outside the text.
  func at(_ index: Int) -> UInt8 { bytes.indices.contains(index) ? bytes[index] : 0 }

  /// Whether a word may begin or end at `index`.
  func isBoundary(_ index: Int) -> Bool {
    index <= 0 || index >= count || !Self.isWord(bytes[index]) || !followsWord(index)
  }

  /// Whether a word stands before `index`; the letters of a colour (`ESC[36m`) or an escape (`\n`) are none.
  func followsWord(_ index: Int) -> Bool {
    guard Self.isWord(at(index - 1)) else { return false }
    if at(index - 2) == .backslash, "nrt".utf8.contains(bytes[index - 1]) { return false }
    if at(index - 6) == .backslash, has("u00", at: index - 5) { return false }
    guard bytes[index - 1] == UInt8(ascii: "m"), Self.isDigit(at(index - 2)) else { return true }
    var start = index - 2
    while Self.isDigit(at(start)) || at(start) == UInt8(ascii: ";") { start -= 1 }
    return at(start) != UInt8(ascii: "[")
  }

  /// Whether the lower-case text `needle` is at `index`, ignoring case.
  func has(_ needle: StaticString, at index: Int) -> Bool {
    bytes.withUnsafeBufferPointer { Self.has(needle, $0, at: index) }
  }

  static func has(_ needle: StaticString, _ bytes: UnsafeBufferPointer<UInt8>, at index: Int) -> Bool {
    guard index >= 0, needle.utf8CodeUnitCount <= bytes.count - index else { return false }
    return needle.withUTF8Buffer { letters in
      for offset in letters.indices where lowercased(bytes[index + offset]) != letters[offset] { return false }
      return true
    }
  }

  func text(_ range: Range<Int>) -> String { String(decoding: bytes[range], as: UTF8.self) }

  /// The first index from `start` whose byte is not in `skipped`.
  func skipping(_ skipped: [UInt8], from start: Int) -> Int {
    var index = start
    while index < count, skipped.contains(bytes[index]) { index += 1 }
    return index
  }

  /// The first index from `start` whose byte is in `ends`, searching at most `reach` bytes.
  func upTo(_ ends: [UInt8], from start: Int, within reach: Int = .max) -> Int {
    let limit = reach < count - start ? start + reach : count
    var index = start
    while index < limit, !ends.contains(bytes[index]) { index += 1 }
    return index
  }

  /// The first index whose byte fits, or the end of the range.
  func first(in range: Range<Int>, where fits: (UInt8) -> Bool) -> Int {
    var index = range.lowerBound
    while index < range.upperBound, !fits(bytes[index]) { index += 1 }
    return index
  }

  func trimmed(_ range: Range<Int>) -> Range<Int> {
    var (start, end) = (first(in: range) { $0 > .blank }, range.upperBound)
    while end > start, bytes[end - 1] <= .blank { end -= 1 }
    return start..<end
  }

  func unquoted(_ range: Range<Int>) -> Range<Int> {
    let isQuoted = range.count > 1 && Self.isQuote(bytes[range.lowerBound])
    return isQuoted && bytes[range.lowerBound] == bytes[range.upperBound - 1] ? range.dropFirst().dropLast() : range
  }

  /// Whether a time such as `21:57:03` begins at `index`.
  func isTime(at index: Int) -> Bool {
    at(index + 2) == .colon && at(index + 5) == .colon && Self.isDigit(at(index + 1)) && Self.isDigit(at(index + 4))
  }

  /// The word at `start`, or the single byte there if it is not part of a word.
  func firstWord(from start: Int) -> ArraySlice<UInt8> {
    var end = start
    while end < count, Self.isWord(bytes[end]) { end += 1 }
    return bytes[start..<max(end, min(start + 1, count))]
  }

  /// Applies replacements, which must be sorted and must not overlap.
  mutating func replace(_ replacements: [Replacement]) {
    guard !replacements.isEmpty else { return }
    var result: [UInt8] = []
    result.reserveCapacity(count)
    var index = 0
    for edit in replacements where edit.range.lowerBound >= index {
      result += bytes[index..<edit.range.lowerBound]
      result += edit.replacement.utf8
      index = edit.range.upperBound
    }
    result += bytes[index...]
    bytes = result
  }

  /// Letters, digits, underscores, and everything outside ASCII.
  static func isWord(_ byte: UInt8) -> Bool {
    isLetter(byte) || isDigit(byte) || byte == UInt8(ascii: "_") || byte >= 0x80
  }

  static func isName(_ byte: UInt8) -> Bool { isWord(byte) || byte == .hyphen || byte == .dot }

  static func isQuote(_ byte: UInt8) -> Bool { byte == .quote || byte == .apostrophe }

  static func isLetter(_ byte: UInt8) -> Bool { (0x61...0x7A).contains(lowercased(byte)) }

  static func isHexadecimal(_ byte: UInt8) -> Bool { isDigit(byte) || (0x61...0x66).contains(lowercased(byte)) }

  static func isDigit(_ byte: UInt8) -> Bool { (0x30...0x39).contains(byte) }

  static func lowercased(_ byte: UInt8) -> UInt8 { (0x41...0x5A).contains(byte) ? byte + 0x20 : byte }
}

extension UInt8 {
  static let blank = UInt8(ascii: " ")
  static let tab = UInt8(ascii: "\t")
  static let lineFeed = UInt8(ascii: "\n")
  static let comma = UInt8(ascii: ",")
  static let hyphen = UInt8(ascii: "-")
  static let quote = UInt8(ascii: "\"")
  static let apostrophe = UInt8(ascii: "'")
  static let slash = UInt8(ascii: "/")
  static let backslash = UInt8(ascii: "\\")
  static let colon = UInt8(ascii: ":")
  static let dot = UInt8(ascii: ".")
  static let equals = UInt8(ascii: "=")
  static let dollar = UInt8(ascii: "$")
  static let at = UInt8(ascii: "@")
}

struct Replacement {
  var range: Range<Int>
  var replacement: String
}
