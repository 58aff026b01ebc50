/// Nested lists of texts in one string: a separator of ASCII ends each text, list and row.
enum Separator: UInt8 {
  case text = 0x1F, list = 0x1E, row = 0x1D

  func joining(_ parts: [String]) -> String { parts.map { $0 + String(Unicode.Scalar(rawValue)) }.joined() }

  /// The parts of a range of `text`'s bytes.
  func splitting(_ whole: Range<Int>, of text: String) -> [Range<Int>] {
    let bytes = text.utf8.span
    var (start, parts) = (whole.lowerBound, [Range<Int>]())
    while start < whole.upperBound {
      let end = bytes.firstIndex(of: rawValue, from: start, to: whole.upperBound)
      parts.append(start..<end)
      start = end + 1
    }
    return parts
  }
}
