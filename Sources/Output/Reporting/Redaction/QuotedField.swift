/// A value in quotes in a line of JSON, CSV or logfmt.
///
/// Masks read its decoded text and stay inside it, so that escapes hide nothing from them and the line stays valid.
struct QuotedField {
  /// Without the quotes; it reaches the end of the text if the closing one is missing.
  let range: Range<Int>
  /// A backslash, or the quotation mark where it is doubled.
  private let escape: UInt8
  private var key = 0..<0
  /// The column, if the line is one of csvlog.
  private(set) var column: Int?

  /// The fields of a line, which begins within `openColumn` of csvlog if the line before ended there.
  static func all(in text: ByteText, openColumn: Int? = nil) -> [QuotedField] {
    var fields: [QuotedField] = []
    var column = isCSVLog(text) ? 0 : nil
    var index = 0
    if column == nil, let openColumn {
      fields.append(QuotedField(range: 0..<end(in: text, from: 0, escape: .quote), escape: .quote, column: openColumn))
      (column, index) = (openColumn, fields[0].range.upperBound + 1)
    }
    var isJSON = false
    var key = 0..<0
    while index < text.count {
      defer { index += 1 }
      if text[index] == .comma { column? += 1 }
      guard text[index] == .quote else { continue }
      let before = text.at(index - 1)
      isJSON = isJSON || before == UInt8(ascii: "{")
      guard isJSON || before == .equals || before == .comma || index == 0 else { continue }
      let escape: UInt8 = isJSON || before == .equals ? .backslash : .quote
      let range = index + 1..<end(in: text, from: index + 1, escape: escape)
      let after = text.at(range.upperBound + 1)
      index = range.upperBound
      if text.at(text.skipping([.blank], from: index + 1)) == .colon {
        key = range
      } else if isJSON || after <= .blank || after == .comma {
        fields.append(QuotedField(range: range, escape: escape, key: key, column: column))
      }
    }
    return fields
  }

  /// Whether the first comma follows a time with milliseconds and its zone, and the third a process id.
  static func isCSVLog(_ text: ByteText) -> Bool {
    let comma = text.upTo([.comma], from: 0, within: 128)
    guard text.at(comma) == .comma, text.at(comma + 1) == .comma || text.at(comma + 1) == .quote,
      let blank = text.bytes[..<comma].lastIndex(of: .blank), text.at(blank - 4) == .dot, text.at(blank - 7) == .colon
    else { return false }
    return ByteText.isDigit(text.at(text.upTo([.comma], from: text.upTo([.comma], from: comma + 1) + 1) + 1))
  }

  private static func end(in text: ByteText, from start: Int, escape: UInt8) -> Int {
    var index = start
    while index < text.count {
      let isEscape = text[index] == escape && (escape == .backslash || text.at(index + 1) == .quote)
      if !isEscape, text[index] == .quote { return index }
      index += isEscape ? 2 : 1
    }
    return text.count
  }

  /// The key in JSON, or the name of the column in csvlog.
  func name(in text: ByteText) -> String {
    // All values of a list ask for its key, so a long one would take quadratic time.
    column.flatMap { Self.columns[$0] } ?? (key.count <= 32 ? text.text(key) : "")
  }

  private static let columns = [
    1: "user_name", 2: "database_name", 4: "connection_from", 16: "internal_query", 19: "query",
  ]

  func hasEscapes(in text: ByteText) -> Bool { text.bytes[range].contains(escape) }

  /// The text without escapes, and for each of its bytes and its end the index in `text`.
  func decoded(in text: ByteText) -> (text: ByteText, indices: [Int]) {
    var decoded = ByteText("")
    var indices: [Int] = []
    var index = range.lowerBound
    while index < range.upperBound {
      let isEscape = text[index] == escape && index + 1 < range.upperBound
      let (byte, length) = isEscape ? unescaped(in: text, at: index) : (text[index], 1)
      decoded.bytes.append(byte)
      indices.append(index)
      index += length
    }
    return (decoded, indices + [range.upperBound])
  }

  /// Escapes of characters outside ASCII stay, since no mask looks for these.
  private func unescaped(in text: ByteText, at index: Int) -> (byte: UInt8, length: Int) {
    switch text[index + 1] {
    case UInt8(ascii: "n"): return (.lineFeed, 2)
    case UInt8(ascii: "r"): return (UInt8(ascii: "\r"), 2)
    case UInt8(ascii: "t"): return (.tab, 2)
    case UInt8(ascii: "u"):
      let code = index + 6 <= range.upperBound ? UInt8(text.text(index + 2..<index + 6), radix: 16) : nil
      return code.flatMap { $0 < 0x80 ? ($0, 6) : nil } ?? (escape, 1)
    default: return (text[index + 1], 2)
    }
  }

  /// Moves the replacements that `find` gives for the decoded text to their places in `text`.
  func replacements(in text: ByteText, _ find: (ByteText) -> [Replacement]) -> [Replacement] {
    let (decoded, indices) = decoded(in: text)
    return find(decoded).map {
      Replacement(range: indices[$0.range.lowerBound]..<indices[$0.range.upperBound], replacement: $0.replacement)
    }
  }
}
