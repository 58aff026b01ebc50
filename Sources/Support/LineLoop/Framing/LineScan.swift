/// A line without its line feed.
public struct LineRange: Sendable {
  public var start: UInt32
  public var end: UInt32

  @inlinable public init(start: UInt32, end: UInt32) { (self.start, self.end) = (start, end) }

  @inlinable public var range: Range<Int> { Int(start)..<Int(end) }
}

/// Finds the lines of a buffer that is being filled.
public struct LineScan: Sendable {
  /// Where the search for line feeds continues.
  public var scanned: Int = 0
  /// Where the unfinished line begins.
  public var lineStart: Int = 0
  /// Whether there was a NUL, an escape or a carriage return, which have to be removed.
  public private(set) var hasControls: Bool = false

  public init() {}

  /// Appends the lines that end before `end`, which must be below 2^32.
  public mutating func findLines(in bytes: Span<UInt8>, upTo end: Int, appendingTo lines: inout [LineRange]) {
    guard scanned < end else { return }
    func has(_ byte: UInt8) -> Bool { bytes.firstIndex(of: byte, from: scanned, to: end) < end }
    hasControls = hasControls || has(.carriageReturn) || has(0x1B) || has(0)
    var (position, start) = (scanned, lineStart)
    while position < end {
      lines.append(addingCapacity: (end - position) / 64 + 128) { room in
        while !room.isFull {
          let feed: Int = bytes.firstIndex(of: .lineFeed, from: position, to: end)
          position = feed &+ 1
          guard feed < end else { return }
          room.append(LineRange(start: UInt32(truncatingIfNeeded: start), end: UInt32(truncatingIfNeeded: feed)))
          start = position
        }
      }
    }
    (scanned, lineStart) = (end, start)
  }
}
