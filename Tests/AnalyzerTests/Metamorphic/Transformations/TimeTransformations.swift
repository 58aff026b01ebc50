import TestSupport

/// One line with a date that is wrong by whole days.
struct RedatedLine: Transformation {
  /// Which of the lines, from 0 to 1.
  var place: Double
  var days: Int64

  var description: String { "the line at \(place) redated by \(days) days" }

  func applied(to log: LogSet) -> LogSet? {
    let move = StampRewriter(shift: days * 86_400_000)
    var count = Int(place * Double(log.lineCount))
    return log.mapLines { line in
      count -= 1
      return count == -1 ? move(line) : line
    }
  }
}

/// Lines that come a little out of order, as a collector with several workers writes them.
struct ShuffledNeighbours: Transformation {
  var seed: UInt64
  /// How many lines may change places with each other.
  var reach = 8

  var description: String { "neighbours shuffled with seed \(seed)" }

  func applied(to log: LogSet) -> LogSet? {
    var generator = SeededGenerator(seed: seed)
    return LogSet(
      files: log.files.map { file in
        let groups = stride(from: 0, to: file.lines.count, by: reach).flatMap { start in
          file.lines[start..<min(start + reach, file.lines.count)].shuffled(using: &generator)
        }
        return LogFile(name: file.name, lines: groups)
      }
    )
  }
}
