import CByteScan

/// Padded text for C code; it is valid only while its buffer does not move.
typealias LineText = line_text

extension LineText {
  @inline(__always) var count: Int { end - start }
  var isEmpty: Bool { end == start }
  var bytes: UnsafeBufferPointer<UInt8> { UnsafeBufferPointer(start: start, count: count) }

  func part(_ range: Range<Int>) -> LineText {
    precondition(range.lowerBound >= 0 && range.upperBound <= count)
    return LineText(start: start + range.lowerBound, end: start + range.upperBound)
  }

  /// Ends in an ellipsis if it was cut.
  func string(limit: Int = .max) -> String {
    guard count > limit else { return String(decoding: bytes, as: UTF8.self) }
    var cut = limit
    while cut > 0, start[cut] & 0xC0 == 0x80 { cut -= 1 }
    return String(decoding: bytes[..<cut], as: UTF8.self) + "…"
  }

}

extension Span<UInt8> {
  /// Passes a range to C code, as a copy if it lacks the line feed or the padding.
  @inline(__always)
  func withLine<Result>(_ start: Int, _ end: Int, _ body: (LineText) -> Result) -> Result {
    withUnsafeBufferPointer { bytes in
      if let base = bytes.baseAddress, start <= end, end + Int(TEXT_PADDING) <= count, base[end] == 0x0A {
        return body(LineText(start: base + start, end: base + end))
      }
      return withExtendedLifetime(PaddedText(bytes[start..<max(start, end)])) { body($0.text) }
    }
  }
}

final class PaddedText {
  let text: LineText

  init(_ bytes: some Collection<UInt8>) {
    let room = UnsafeMutablePointer<UInt8>.allocate(capacity: bytes.count + Int(TEXT_PADDING))
    _ = UnsafeMutableBufferPointer(start: room, count: bytes.count).initialize(from: bytes)
    (room + bytes.count).initialize(repeating: 0, count: Int(TEXT_PADDING))
    text = LineText(start: room, end: room + bytes.count)
  }

  deinit { text.start.deallocate() }
}
