import CByteScan

/// Nested lists of texts in one string: a separator of ASCII ends each text, list and row.
enum Separator: UInt8 {
  case text = 0x1F, list = 0x1E, row = 0x1D

  func joining(_ parts: [String]) -> String { parts.map { $0 + String(Unicode.Scalar(rawValue)) }.joined() }

  /// The parts of a range of `text`'s bytes.
  func splitting(_ whole: Range<Int>, of text: String) -> [Range<Int>] {
    text.utf8.span.withUnsafeBufferPointer { bytes in
      var (start, parts) = (whole.lowerBound, [Range<Int>]())
      while start < whole.upperBound, let base = bytes.baseAddress {
        let end = start + byte_find(base + start, whole.upperBound - start, rawValue, rawValue)
        parts.append(start..<end)
        start = end + 1
      }
      return parts
    }
  }
}
