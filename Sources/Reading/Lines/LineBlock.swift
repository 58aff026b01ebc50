import CByteScan

struct LineBlock: Sendable {
  var bytes: [UInt8] = []
  var filled = 0
  var lines: [LineRange] = []
  var hasControls = false

  /// The lines from which the format is detected.
  var head: [Range<Int>] {
    let first = lines.prefix(LineBuffer.sampleLines).map(\.range)
    return Array(first.prefix { $0.upperBound - first[0].lowerBound < LineBuffer.sampleBytes })
  }

  var beginning: [UInt8] { Array(bytes[(head.first?.lowerBound ?? 0)..<(head.last?.upperBound ?? 0)]) }

  /// Removes escape sequences, carriage returns and whatever exceeds the longest line.
  mutating func clean() {
    guard hasControls || filled > LineBuffer.longestLine else { return }
    for position in lines.indices {
      let line = lines[position].range
      var end = min(line.upperBound, line.lowerBound + LineBuffer.longestLine)
      end = EscapeSequences.strip(&bytes, line.lowerBound, end)
      while end > line.lowerBound, bytes[end - 1] == 0x0D { end -= 1 }
      shorten(position, to: end)
    }
  }

  /// C code reads a line in place only if a line feed follows it.
  private mutating func shorten(_ position: Int, to end: Int) {
    if end < lines[position].end { bytes[end] = 0x0A }
    lines[position].end = UInt32(end)
  }

  mutating func append(_ more: [UInt8]) {
    guard !more.isEmpty else { return }
    bytes.removeLast(bytes.count - filled)
    bytes += more
  }

  mutating func repair(with repair: TextRepair) {
    guard !repair.isEmpty else { return }
    for position in lines.indices {
      let line = lines[position].range
      shorten(position, to: repair.apply(to: &bytes, line.lowerBound, line.upperBound))
    }
  }
}
