import CByteScan

/// Nested lists of texts in one string: a separator of ASCII ends each text, list and row.
enum Separator: UInt8 {
  case text = 0x1F, list = 0x1E, row = 0x1D

  func joining(_ parts: [String]) -> String { parts.map { $0 + String(Unicode.Scalar(rawValue)) }.joined() }

  func splitting(_ whole: Substring) -> [Substring] {
    var (rest, parts) = (whole.utf8, [Substring]())
    let offset: (UnsafeBufferPointer<UInt8>) -> Int = { byte_find($0.baseAddress, $0.count, rawValue, rawValue) }
    while let length = rest.withContiguousStorageIfAvailable(offset), length < rest.count {
      parts.append(Substring(rest.prefix(length)))
      rest = rest.dropFirst(length + 1)
    }
    return parts
  }
}
