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

  /// Removes byte order marks, escape sequences, carriage returns and whatever exceeds the longest line.
  mutating func clean() {
    dropDamagedBeginnings()
    guard hasControls || filled > LineBuffer.longestLine else { return }
    shortenLines { bytes, line in
      var end = min(line.upperBound, line.lowerBound + LineBuffer.longestLine)
      end = EscapeSequences.strip(&bytes, line.lowerBound, end)
      while end > line.lowerBound, bytes[end - 1] == 0x0D { end -= 1 }
      return end
    }
  }

  /// `cat` puts the mark of each file into the stream, and a power failure leaves half a line before a hole.
  private mutating func dropDamagedBeginnings() {
    let (text, mayHaveHoles): ([UInt8], Bool) = (bytes, hasControls)
    let all: Span<UInt8> = text.span
    var ranges: MutableSpan<LineRange> = lines.mutableSpan
    for position in ranges.indices {
      var line: Range<Int> = ranges[position].range
      if mayHaveHoles, let hole = all.lastHole(in: line), hole.upperBound + 1 < line.upperBound {
        line = hole.upperBound..<line.upperBound
      }
      let hasMark: Bool = all[orZero: line.lowerBound] == 0xEF && all.range(line, beginsWith: "\u{FEFF}")
      ranges[position].start = UInt32(line.lowerBound + (hasMark ? 3 : 0))
    }
  }

  mutating func join(_ rows: SheetRows) {
    shortenLines { bytes, line in rows.apply(to: &bytes, line.lowerBound, line.upperBound) }
  }

  mutating func repair(with repair: TextRepair) {
    if !repair.isEmpty { shortenLines { bytes, line in repair.apply(to: &bytes, line.lowerBound, line.upperBound) } }
  }

  /// `edit` compacts a line in place and returns its new end.
  @inline(__always) private mutating func shortenLines(_ edit: (inout [UInt8], Range<Int>) -> Int) {
    for position in lines.indices {
      let end = edit(&bytes, lines[position].range)
      // A row of a table is read in place only if a line feed follows each of its lines.
      if end < lines[position].end { bytes[end] = 0x0A }
      lines[position].end = UInt32(end)
      // `less` returns the cursor before it prints the first line.
      while lines[position].start < end, bytes[Int(lines[position].start)] == 0x0D { lines[position].start += 1 }
    }
  }
}

extension Span<UInt8> {
  /// The last NULs of the last run that a file system has left; a program prints fewer in a row.
  func lastHole(in line: Range<Int>) -> Range<Int>? {
    let shortest: Int = 16
    guard firstIndex(of: 0, from: line.lowerBound, to: line.upperBound) < line.upperBound else { return nil }
    var end: Int = line.upperBound
    for position in line.reversed() {
      if self[position] != 0 { end = position }
      if end - position == shortest { return position..<end }
    }
    return nil
  }
}
