import Platform
import Reading

/// Keeps selected lines of a log and empties the others, so that line numbers stay the same.
public struct LineFilter: Sendable {
  private var bytes: [UInt8] = []
  public private(set) var lines = 0

  private var ranges: ArraySlice<ClosedRange<Int>>
  private let first: Int
  /// Whether a block ended within a line, and whether that line is kept.
  private var isInside = false
  private var isKept = false
  /// Where the unfinished line begins.
  private var lineStart = 0
  private let longestLine: Int
  /// What stands in the place of an emptied line, and what is hidden in a kept one.
  var withheld: UsedLines.Withheld?
  private var restOfCutLine: Range<Int> = 0..<0

  /// `ranges` are sorted line numbers; the first line of the log has the number `first`.
  public init(keeping ranges: [ClosedRange<Int>], first: Int = 1, longestLine: Int = .max) {
    self.longestLine = longestLine
    self.ranges = ranges[...]
    self.first = first
  }

  /// Removes and returns the complete lines; with `isLast`, also an unterminated one.
  public mutating func release(isLast: Bool) -> [UInt8] {
    if isLast, isInside { hideUnknownText() }
    let end = isLast ? bytes.endIndex : lineStart
    lineStart = 0
    let released = Array(bytes[..<end])
    bytes.removeFirst(end)
    return released
  }

  public mutating func take(_ block: ArraySlice<UInt8>) {
    var start = block.startIndex
    while start < block.endIndex {
      if !isInside {
        start = emptyLines(of: block, from: start)
        guard start < block.endIndex else { return }
        beginLine()
      }
      let feed = block[start...].firstLineFeed
      let end = feed.map { $0 + 1 } ?? block.endIndex
      if isKept { bytes += block[start..<(feed ?? end)].prefix(longestLine - (bytes.count - lineStart)) }
      if feed != nil {
        hideUnknownText()
        bytes.append(0x0A)
        lineStart = bytes.count
      }
      isInside = feed == nil
      start = end
    }
  }

  /// Passes the whole lines up to the next kept one, which is most of a long log; returns where they end.
  private mutating func emptyLines(of block: ArraySlice<UInt8>, from first: Int) -> Int {
    let number: Int = self.first + lines
    while let range = ranges.first, range.upperBound < number { ranges.removeFirst() }
    let most: Int = ranges.first.map { $0.lowerBound - number } ?? .max
    var (start, count) = (first, 0)
    let times: [Int: String] = withheld?.times ?? [:]
    while count < most, times.isEmpty || times[number + count] == nil, let feed = block[start...].firstLineFeed {
      (start, count) = (feed + 1, count + 1)
    }
    bytes += repeatElement(0x0A, count: count)
    (lines, lineStart) = (lines + count, bytes.count)
    return start
  }

  /// In the line that has just been completed.
  private mutating func hideUnknownText() {
    guard isKept, let edits = withheld?.edits[first + lines - 1] else { return }
    let (line, isWhole): ([UInt8], Bool) = edits.applied(to: bytes[lineStart...])
    bytes.replaceSubrange(lineStart..., with: line)
    if !isWhole { restOfCutLine = edits[0].continuation }
  }

  private mutating func beginLine() {
    let number = first + lines
    lines += 1
    while let range = ranges.first, range.upperBound < number { ranges.removeFirst() }
    isKept = ranges.first?.contains(number) == true && !restOfCutLine.contains(number)
    if !isKept, let substitute = withheld?.times[number] { bytes += substitute.utf8 }
  }
}
