/// Removes what a terminal would swallow: colours and other escape sequences, and NULs.
///
/// Sequences as in ECMA-48: `ESC [ … final`, `ESC ] … BEL` or `ESC ] … ESC \`, `ESC ( B`, and `ESC` with one byte.
enum EscapeSequences {
  private static let escape: UInt8 = 0x1B

  /// Compacts `bytes[start..<end]` in place and returns the new end.
  static func strip(_ bytes: inout [UInt8], _ start: Int, _ end: Int) -> Int {
    var source = bytes.span.firstIndex(of: escape, or: 0, from: start, to: end)
    var target = source
    while source < end {
      if target > start, bytes[target - 1] == 0x0D, bytes.span.has("\u{1B}[K", at: source, end: end) {
        // A pager clears its prompt this way before it writes the next line.
        while target > start, bytes[target - 1] != 0x0A { target -= 1 }
      }
      let first = bytes[source] == escape ? endOfSequence(bytes.span, source, end) : source + 1
      source = bytes.span.firstIndex(of: escape, or: 0, from: first, to: end)
      bytes.withUnsafeMutableBytes { all in
        let text = UnsafeRawBufferPointer(rebasing: all[first..<source])
        UnsafeMutableRawBufferPointer(rebasing: all[target...]).copyMemory(from: text)
      }
      target += source - first
    }
    return target
  }

  private static func endOfSequence(_ bytes: Span<UInt8>, _ start: Int, _ end: Int) -> Int {
    guard start + 1 < end else { return end }
    switch bytes[start + 1] {
    case UInt8(ascii: "["):
      // Parameters and intermediates up to a final byte; anything else ends a broken sequence.
      var position = start + 2
      while position < end, 0x20...0x3F ~= bytes[position] { position += 1 }
      return position < end && 0x40...0x7E ~= bytes[position] ? position + 1 : position
    case UInt8(ascii: "]"), UInt8(ascii: "P"), UInt8(ascii: "_"), UInt8(ascii: "^"):
      // Without a terminator only the introducer is removed, so that no line is lost.
      let stop = bytes.firstIndex(of: 0x07, or: escape, from: start + 2, to: end)
      guard stop < end else { return start + 2 }
      if bytes[stop] == 0x07 { return stop + 1 }
      return stop + 1 < end && bytes[stop + 1] == .backslash ? stop + 2 : start + 2
    case 0x20...0x2F: return min(start + 3, end)
    case escape: return start + 1
    default: return start + 2
    }
  }
}
