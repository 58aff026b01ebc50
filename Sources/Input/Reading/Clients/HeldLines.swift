/// The latest lines of a source that is not known to be a client yet; their room is used again, as most never count.
struct HeldLines {
  private struct Held {
    var slot: Int32
    var reading: LineReading
    var series: UInt64?
    var text: [UInt8] = []
  }

  private var lines: [Held] = []
  /// Where the next line goes, once all room is taken.
  private var oldest: Int = 0

  var isEmpty: Bool { lines.isEmpty }

  mutating func append(_ line: OutsideLog.Attempt, _ text: LineText) {
    if lines.count < OutsideLog.mostHeld {
      return lines.append(Held(slot: line.slot, reading: line.reading, series: line.series, text: Array(text.bytes)))
    }
    Self.overwrite(&lines[oldest], with: line, text)
    oldest = oldest + 1 == lines.count ? 0 : oldest + 1
  }

  private static func overwrite(_ held: inout Held, with line: OutsideLog.Attempt, _ text: LineText) {
    (held.slot, held.reading, held.series) = (line.slot, line.reading, line.series)
    held.text.removeAll(keepingCapacity: held.text.capacity < LineRecord.longestRow)
    held.text.append(contentsOf: text.bytes)
  }

  /// In any order.
  mutating func release() -> [OutsideLog.Line] {
    defer { (lines, oldest) = ([], 0) }
    return lines.map { held in
      OutsideLog.Line(
        OutsideLog.Attempt(slot: held.slot, reading: held.reading, series: held.series),
        OwnedText(held.text)
      )
    }
  }
}
