extension Span<UInt8> {
  /// Decodes what follows a backslash in a JSON string, and returns its length; nil if it is no valid escape.
  public func unescape(into text: inout [UInt8]) -> Int? {
    guard !isEmpty else { return nil }
    switch Unicode.Scalar(self[0]) {
    case "\"", "\\", "/": text.append(self[0])
    case "b": text.append(0x08)
    case "f": text.append(0x0C)
    case "n": text.append(0x0A)
    case "r": text.append(0x0D)
    case "t": text.append(0x09)
    default:
      guard var units = codeUnit(at: 0).map({ [$0] }) else { return nil }
      // Characters beyond 16 bits are written as surrogate pairs.
      if count > 5, self[5] == UInt8(ascii: "\\"), let next = codeUnit(at: 6), UTF16.isTrailSurrogate(next) {
        units.append(next)
      }
      text += String(decoding: units, as: UTF16.self).utf8
      return units.count * 6 - 1
    }
    return 1
  }

  /// Reads `u` and four hexadecimal digits.
  private func codeUnit(at start: Int) -> UInt16? {
    guard start + 5 <= count, self[start] == UInt8(ascii: "u") else { return nil }
    let digits = (start + 1..<start + 5).compactMap { Character(Unicode.Scalar(self[$0])).hexDigitValue }
    return digits.count == 4 ? UInt16(digits.reduce(0) { $0 << 4 | $1 }) : nil
  }
}
