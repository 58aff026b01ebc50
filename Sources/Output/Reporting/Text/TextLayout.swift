// Cutting and padding by columns. The functions take text that is already escaped.

extension String {
  /// The string cut to `width` columns; `ellipsis` replaces what was cut.
  public func cut(to width: Int, ellipsis: String = "…") -> String {
    let room = width - DisplayWidth.of(ellipsis)
    guard room >= 0 else { return String(prefix(max(0, width))) }
    if let columns = DisplayWidth.ofPlain(self) {
      return columns <= width ? self : String(unicodeScalars.prefix(room)) + ellipsis
    }
    var columns = 0
    var end = startIndex
    for index in indices {
      columns += DisplayWidth.of(self[index])
      if columns > width { return self[..<end] + ellipsis }
      if columns <= room { end = self.index(after: index) }
    }
    return self
  }

  /// Pads with trailing spaces to `width` columns.
  public func padded(to width: Int) -> String { self + blanks(width - DisplayWidth.of(self)) }

  /// Pads with leading spaces to `width` columns.
  func leftPadded(to width: Int) -> String { blanks(width - DisplayWidth.of(self)) + self }
}

// `String(repeating:count:)` appends one by one, which took most of the time for a report.

/// A string of spaces; empty for a negative count.
func blanks(_ count: Int) -> String {
  String(unsafeUninitializedCapacity: max(0, count)) { buffer in
    buffer.baseAddress?.initialize(repeating: UInt8(ascii: " "), count: max(0, count))
    return max(0, count)
  }
}

/// `sign` repeated; empty for a negative count.
func repeated(_ sign: String, _ count: Int) -> String {
  let sign = Array(sign.utf8)
  let length = sign.count * max(0, count)
  return String(unsafeUninitializedCapacity: length) { buffer in
    for index in 0..<length { buffer.initializeElement(at: index, to: sign[index % sign.count]) }
    return length
  }
}
