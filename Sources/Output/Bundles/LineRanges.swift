/// Line numbers, in the order of their ranges' beginnings.
extension [ClosedRange<Int>] {
  /// The lines that are in none of `others`, which must not overlap.
  ///
  /// It takes one pass over both, as a busy neighbour gives a range for every few lines.
  func subtracting(_ others: [ClosedRange<Int>]) -> [ClosedRange<Int>] {
    var (rest, ahead): ([ClosedRange<Int>], ArraySlice<ClosedRange<Int>>) = ([], others[...])
    var next: Int = .min
    for range in self {
      next = Swift.max(next, range.lowerBound)
      while next <= range.upperBound {
        ahead = ahead.drop { $0.upperBound < next }
        guard let hole = ahead.first, hole.lowerBound <= range.upperBound else {
          rest.append(next...range.upperBound)
          next = range.upperBound + 1
          break
        }
        if next < hole.lowerBound { rest.append(next...hole.lowerBound - 1) }
        next = hole.upperBound + 1
      }
    }
    return rest
  }
}
