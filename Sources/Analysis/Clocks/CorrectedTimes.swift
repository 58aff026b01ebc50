import Model

/// The corrected times of all marks, in milliseconds.
struct CorrectedTimes {
  /// A time and its uncertainty.
  struct Time: Hashable {
    var at: Int64
    var earliest: Int64
    var latest: Int64

    /// Whether the time has milliseconds.
    var isFine: Bool { latest - earliest < 900 }
  }

  /// By the component's own time stamp.
  private(set) var own: [Time?] = []
  private let table: ClockTable
  let evidence: OffsetEvidence
  private let offsets: [ClockOffset]
  /// For each clock, whether it needs a correction.
  private let isCorrected: [Bool]

  init(evidence: OffsetEvidence, offsets: [ClockOffset]) {
    table = evidence.table
    self.evidence = evidence
    self.offsets = offsets
    isCorrected = offsets.map { $0.segments.contains(where: \.isSignificant) }
    own = table.marks.indices.map { index in
      guard let time = table.marks[index].ownTime else { return nil }
      return self.time(time, width: table.marks[index].ownWidth, by: table.marks[index].source, at: index)
    }
    if isCorrected.contains(true) { leaveRightLines() }
    for (input, range) in table.inputs.enumerated() where evidence.isOrdered[input] {
      let future = FutureLines(table: table, range: range, times: own)
      for (index, time) in future.corrections { own[index] = time }
    }
  }

  /// The time by the collector's time stamp.
  ///
  /// It is calculated on demand, since most inputs have none.
  func outer(at index: Int) -> Time? {
    guard let time = table.marks[index].outerTime else { return nil }
    let input = table.marks[index].input
    let clock = evidence.hasCollector[input] ? table.collector(ofInput: input) : table.marks[index].source
    return self.time(time, width: table.marks[index].outerWidth, by: clock, at: index)
  }

  /// Corrects a time that a clock printed.
  private func time(_ time: Int64, width: Int64, by clock: Int, at mark: Int) -> Time {
    guard isCorrected[clock], let segment = offsets[clock].segment(at: mark), segment.isSignificant else {
      return Time(at: time, earliest: time, latest: time + width)
    }
    let at = time - segment.estimate
    // If one bound is unknown, it adds no uncertainty.
    let before = segment.upper < OffsetInterval.unbounded / 2 ? segment.upper - segment.estimate : 0
    let after = segment.lower > -OffsetInterval.unbounded / 2 ? segment.estimate - segment.lower : 0
    return Time(at: at, earliest: at - before, latest: at + after + width)
  }

  /// Undoes the correction of lines that only fit without it.
  ///
  /// Two clocks may write to one source: in a container, for example, a shifted time may apply to some processes only.
  private mutating func leaveRightLines() {
    let marks = table.marks
    let right = Neighbours(
      of: table,
      bySource: { _ in false },
      isKnown: { own[$0] != nil && !isCorrected[marks[$0].source] }
    )
    var latestOfSource = [Int64?](repeating: nil, count: table.sources.count)
    for (index, mark) in marks.enumerated() where evidence.isOrdered[mark.input] && isCorrected[mark.source] {
      guard let time = own[index], let printed = mark.ownTime else { continue }
      let before = right.before(index).flatMap { own[$0]?.at }
      let from = (before ?? latestOfSource[mark.source]).map { max($0, latestOfSource[mark.source] ?? $0) - 2200 }
      let to = right.after(index).flatMap { own[$0]?.latest }.map { $0 + 500 }
      func fits(_ time: Int64) -> Bool { time + mark.ownWidth >= from ?? time && time <= to ?? time }
      if !fits(time.at), fits(printed) {
        own[index] = Time(at: printed, earliest: printed, latest: printed + mark.ownWidth)
      }
      latestOfSource[mark.source] = own[index]?.at
    }
  }
}
