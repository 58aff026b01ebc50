import Model

/// What trusted clocks show about the others.
struct TrustedObservations {
  private let evidence: OffsetEvidence
  private let trusted: Set<Int>
  /// For each clock, its possible offsets by order of arrival.
  private let arrivals: [[OffsetInterval]]

  /// `reference` is the trusted clock that is right by definition, so it needs no observations.
  init(evidence: OffsetEvidence, trusted: Set<Int>, reference: Int) {
    self.evidence = evidence
    self.trusted = trusted
    let marks = evidence.table.marks
    let isTrusted = (0..<evidence.table.clockCount).map(trusted.contains)
    let before = Self.nearest(marks, isTrusted, in: marks.indices)
    let after = Self.nearest(marks, isTrusted, in: marks.indices.reversed())
    var arrivals = [[OffsetInterval]](repeating: [], count: evidence.table.clockCount)
    for index in marks.indices where marks[index].source != reference && evidence.isOrdered[marks[index].input] {
      let (earlier, later) = (Int(before[index]), Int(after[index]))
      guard earlier >= 0, later >= 0,
        let interval = ArrivalEvidence.interval(of: index, between: earlier, and: later, in: marks)
      else { continue }
      arrivals[marks[index].source].append(interval)
    }
    self.arrivals = arrivals
  }

  /// For each mark, the nearest one of its input with the time of another, trusted source, or -1; `order` begins on that side.
  private static func nearest(_ marks: [Mark], _ isTrusted: [Bool], in order: some Sequence<Int>) -> [Int32] {
    var result = [Int32](repeating: -1, count: marks.count)
    var last = -1
    for index in order {
      if last >= 0, marks[last].input == marks[index].input {
        result[index] = marks[last].source == marks[index].source ? result[last] : Int32(last)
      }
      if marks[index].ownTime != nil, isTrusted[marks[index].source] { last = index }
    }
    return result
  }

  /// The possible offsets of a clock, by all kinds of evidence.
  func intervals(of clock: Int) -> [OffsetInterval] {
    let inputs = evidence.table.inputOfSource
    var result = arrivals[clock]
    for (other, _, _) in evidence.links[clock] where trusted.contains(other) {
      let found = evidence.intervals(of: clock, against: other)
      let areSources = max(clock, other) < inputs.count
      let areNeighbours = areSources && inputs[clock] == inputs[other] && evidence.isOrdered[inputs[clock]]
      // Order of arrival is included already, from nearer lines.
      result += areNeighbours ? found.filter { $0.weight != 1 || !$0.isTwoSided } : found
    }
    return result
  }
}
