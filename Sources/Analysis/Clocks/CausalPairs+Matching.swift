import Model

extension CausalPairs {
  /// Pairs marks whose events have the same key, in order, if both sides have the same number of them.
  func matched(_ left: [Int], _ right: [Int], key: (Event) -> String?) -> [(left: Int, right: Int)] {
    guard !left.isEmpty, !right.isEmpty, let (left, right) = inOrder(left, right) else { return [] }
    let lefts = Dictionary(grouping: left) { key(event($0)) }
    let rights = Dictionary(grouping: right) { key(event($0)) }
    let pairs = lefts.flatMap { key, lefts -> [(left: Int, right: Int)] in
      guard key != nil, let rights = rights[key], rights.count == lefts.count else { return [] }
      return zip(lefts, rights).filter { source($0) != source($1) }.map { (left: $0, right: $1) }
    }
    return pairs.sorted { $0.left < $1.left }
  }

  /// Sorts the marks of both sides by time; nil if their order is unknown.
  ///
  /// A common log has them in order. Separate files or blocks of lines only do so within each, and are sorted by time
  /// if they print dates.
  private func inOrder(_ left: [Int], _ right: [Int]) -> (left: [Int], right: [Int])? {
    guard areOfSeveralSources(left) || areOfSeveralSources(right) else { return (left, right) }
    let all = left + right
    let isOneLog = !all.contains { table.marks[$0].input != table.marks[all[0]].input }
    if isOneLog, turns(of: left, right) >= Set(all.map(source)).count { return (left, right) }
    guard let left = sorted(left), let right = sorted(right) else { return isOneLog ? (left, right) : nil }
    return (left, right)
  }

  private func areOfSeveralSources(_ marks: [Int]) -> Bool {
    marks.contains { source($0) != source(marks[0]) }
  }

  /// How often the two sides alternate.
  private func turns(of left: [Int], _ right: [Int]) -> Int {
    var turns = 0
    var (next, other) = (left[...], right[...])
    while let mark = next.first, let opposite = other.first {
      if opposite < mark {
        swap(&next, &other)
        turns += 1
      } else {
        next.removeFirst()
      }
    }
    return turns
  }

  /// Sorts marks by time; nil if several sources wrote them and some print no date.
  private func sorted(_ marks: [Int]) -> [Int]? {
    guard areOfSeveralSources(marks) else { return marks }
    let times = marks.compactMap { event($0).stamp.flatMap { $0.missing == .nothing ? $0.time : nil } }
    return times.count == marks.count ? zip(times, marks).sorted { $0 < $1 }.map(\.1) : nil
  }
}
