/// A text that can be stored, as a span cannot; it is valid only while its buffer does not move.
struct LineText {
  let bytes: UnsafeBufferPointer<UInt8>

  @inline(__always) var count: Int { bytes.count }
  var isEmpty: Bool { bytes.isEmpty }

  @inline(__always)
  func part(_ range: Range<Int>) -> LineText {
    precondition(range.lowerBound >= 0 && range.upperBound <= count)
    return LineText(bytes: UnsafeBufferPointer(rebasing: bytes[range]))
  }

  /// Where a part of it begins; any other text lies outside its bounds.
  func offset(of part: LineText) -> Int {
    Int(bitPattern: part.bytes.baseAddress) &- Int(bitPattern: bytes.baseAddress)
  }

  /// Whether it is a line of PostgreSQL that Patroni passes on.
  func isRelayed(message: LineText) -> Bool { bytes.span.isRelayed(message: offset(of: message)) }

  /// Ends in an ellipsis if it was cut.
  func string(limit: Int = .max) -> String {
    guard count > limit else { return String(decoding: bytes, as: UTF8.self) }
    var cut = limit
    while cut > 0, bytes[cut] & 0xC0 == 0x80 { cut -= 1 }
    return String(decoding: bytes[..<cut], as: UTF8.self) + "…"
  }
}

extension Span<UInt8> {
  @inline(__always)
  func withLine<Result>(_ start: Int, _ end: Int, _ body: (LineText) -> Result) -> Result {
    extracting(start..<max(start, end)).withUnsafeBufferPointer { body(LineText(bytes: $0)) }
  }
}

/// A copy that keeps its text valid.
final class OwnedText {
  let text: LineText

  init(_ bytes: some Collection<UInt8>) {
    let room = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: bytes.count)
    _ = room.initialize(from: bytes)
    text = LineText(bytes: UnsafeBufferPointer(room))
  }

  deinit { text.bytes.deallocate() }
}

extension [UInt8] {
  func withLine<Result>(_ body: (LineText) -> Result) -> Result {
    withUnsafeBufferPointer { body(LineText(bytes: $0)) }
  }
}
