extension Span<UInt8> {
  /// Decodes what follows a backslash in a JSON string, and returns its length; nil if it is no valid escape.
  func unescape(into text: inout [UInt8]) -> Int? {
    guard !isEmpty else { return nil }
    switch Unicode.Scalar(self[0]) {
    case "\"", "\\", "/": text.append(self[0])
    case "b": text.append(0x08)
    case "f": text.append(0x0C)
    case "n": text.append(0x0A)
    case "r": text.append(0x0D)
    case "t": text.append(0x09)
    default:
      guard let unit = codeUnit(at: 0) else { return nil }
      // Characters beyond 16 bits are written as surrogate pairs.
      let next = count > 5 && self[5] == UInt8(ascii: "\\") ? codeUnit(at: 6) : nil
      if let next, UTF16.isTrailSurrogate(next) {
        text += String(decoding: [unit, next], as: UTF16.self).utf8
        return 11
      }
      UTF8.encode(Unicode.Scalar(unit) ?? "\u{FFFD}") { text.append($0) }
      return 5
    }
    return 1
  }

  /// Reads `u` and four hexadecimal digits.
  private func codeUnit(at start: Int) -> UInt16? {
    guard start + 5 <= count, self[start] == UInt8(ascii: "u") else { return nil }
    var unit: UInt16 = 0
    for position in start + 1..<start + 5 {
      let (digit, letter) = (self[position] &- UInt8(ascii: "0"), (self[position] | 0x20) &- UInt8(ascii: "a"))
      guard digit < 10 || letter < 6 else { return nil }
      unit = unit << 4 | UInt16(digit < 10 ? digit : letter + 10)
    }
    return unit
  }
}
