import Algorithms
import Model

/// Gives every mark a time: its own, or one between its neighbours.
struct Placement {
  typealias Time = CorrectedTimes.Time

  /// Milliseconds that a line may arrive after it was written.
  private static let slack: Int64 = 300

  let table: ClockTable
  let events: [Event]
  let isOrdered: [Bool]
  /// For each mark, the number of the cluster's and its clients' marks before it.
  ///
  /// Line numbers are no measure of nearness, because an application may write any number of lines in between.
  let ranks: [Int]
  var times: [Time?]
  /// The marks that have an order within their source, and no time.
  var unplaced: Set<Int> = []

  init(_ corrected: CorrectedTimes, events: [Event], partners: [Int?]) {
    table = corrected.evidence.table
    self.events = events
    isOrdered = corrected.evidence.isOrdered
    ranks = table.marks.reductions(0) { [table] count, mark in
      let isOfApplication = table.sources[mark.source].outsider != nil && mark.event == nil
      return isOfApplication ? count : count + 1
    }
    times = corrected.own.indices.map { index in
      corrected.own[index]
        ?? corrected.outer(at: index).map { Time(at: $0.at, earliest: $0.earliest - Self.slack, latest: $0.latest) }
    }
    refineCoarseTimes(corrected, partners: partners)
  }

  // MARK: Whole seconds

  /// Improves times without milliseconds by those of their neighbours.
  private mutating func refineCoarseTimes(_ corrected: CorrectedTimes, partners: [Int?]) {
    let marks = table.marks
    let fine = marks.indices.map { index -> Int64? in
      if let own = corrected.own[index], own.isFine { return own.at }
      return corrected.outer(at: index).flatMap { $0.isFine ? $0.at : nil }
    }
    func width(_ mark: Int) -> Int64 { corrected.own[mark] != nil ? marks[mark].ownWidth : marks[mark].outerWidth }
    let coarse = marks.indices.filter { index in
      // The collector's time may lack milliseconds, too.
      guard let time = corrected.own[index] ?? corrected.outer(at: index), !time.isFine else { return false }
      return width(index) >= 900
    }
    guard !coarse.isEmpty else { return }
    // Their neighbours are from the same input if its lines are in order, else from the same source.
    let neighbours = Neighbours(of: table, bySource: { !isOrdered[$0] }, isKnown: { fine[$0] != nil })
    for index in coarse {
      guard let time = corrected.own[index] ?? corrected.outer(at: index) else { continue }
      if let outer = corrected.outer(at: index), outer.isFine {
        times[index] = Self.narrowed(time, from: outer.at - Self.slack, to: outer.at + 5, best: outer.at)
      } else if !isOrdered[marks[index].input] || table.inputs.count > 1,
        let partner = partners[index], let other = fine[partner]
      {
        times[index] = Self.narrowed(time, from: other - Self.slack, to: other + Self.slack, best: other)
      } else {
        let before = Self.nearest(to: index, neighbours.before, fine)
        let after = Self.nearest(to: index, neighbours.after, fine)
        times[index] = Self.narrowed(time, width: width(index), before: before, after: after)
      }
    }
  }

  /// The nearest time with milliseconds on one side of a mark, and the later one of the nearest two.
  private static func nearest(
    to mark: Int,
    _ neighbour: (Int) -> Int?,
    _ fine: [Int64?]
  ) -> (time: Int64, later: Int64)? {
    guard let nearest = neighbour(mark), let time = fine[nearest] else { return nil }
    let second = neighbour(nearest).flatMap { fine[$0] }
    return (time, max(time, second ?? time))
  }

  private static func narrowed(
    _ coarse: Time,
    width: Int64,
    before: (time: Int64, later: Int64)?,
    after: (time: Int64, later: Int64)?
  ) -> Time {
    let range = coarse.at...(coarse.at + width)
    func inRange(_ time: Int64?) -> Int64? { time.flatMap { range.contains($0) ? $0 : nil } }
    let best = inRange(before?.time) ?? inRange(after?.time) ?? coarse.at
    // The mark is not later than the next time, or the one after that if the next line is late.
    let latest = after.map { $0.time < before?.later ?? $0.time ? $0.later : $0.time }
    return narrowed(coarse, from: before.map { $0.later - slack }, to: latest.map { $0 + slack }, best: best)
  }

  /// Narrows an interval to the given bounds, unless they contradict it.
  private static func narrowed(_ time: Time, from: Int64?, to: Int64?, best: Int64) -> Time {
    let earliest = max(time.earliest, from ?? time.earliest)
    let latest = min(time.latest, to ?? time.latest)
    guard earliest <= latest else { return time }
    return Time(at: min(max(best, earliest), latest), earliest: earliest, latest: latest)
  }
}
