import Algorithms
import Model

/// Compares the numbers of rows that a monitor reads before and after the outages of an incident.
struct RowCounts {
  typealias Shortfall = (missing: Int, lines: [Occurrence])

  let facts: IncidentFacts

  /// How many of the monitor's confirmed writes are missing; nil if one outage proves nothing and none a loss.
  var shortfall: Shortfall? {
    let reads = facts.tracks.clients.readsSucceeded
    let outages = facts.writeOutages.reduce(into: [ClientOutage]()) { outages, next in
      // Too few reads in between prove nothing about either outage, so both count as one.
      if let end = outages.last?.firstGood, let start = next.lastGood,
        reads.after(index: end.index).before(index: start.index).count < 2
      {
        outages[outages.count - 1].firstGood = next.firstGood
      } else {
        outages.append(next)
      }
    }
    let counts = outages.indices.compactMap { index in
      let earlier = index > 0 ? outages[index - 1].firstGood : nil
      let later = index + 1 < outages.count ? outages[index + 1].lastGood : nil
      return rows(
        around: outages[index],
        in: reads.after(index: earlier?.index ?? -1).before(index: later?.index ?? .max)
      )
    }
    // A log may state counts whose sum is too large for an integer.
    let missing = counts.reduce(0) { $0 + min($1.missing, .max - $0) }
    if missing > 0 { return (missing, counts.filter { $0.missing > 0 }.flatMap(\.lines)) }
    guard counts.count == outages.count, let last = counts.last, !isUncounted(after: last.lines[1].at) else {
      return nil
    }
    return last
  }

  /// By how much the number falls across a failover, whoever wrote those rows; nil if it does not.
  var fall: Shortfall? {
    guard let end = facts.change?.acquiredAt ?? facts.writeOutages.last?.failures.last?.at else { return nil }
    let reads = facts.tracks.clients.readsSucceeded
    // The reads may stay on the old primary until the outage ends.
    let last = max(end + Slack.stamp, facts.draft.serviceEnd ?? end)
    let across = reads.upTo(facts.start).suffix(1) + reads.after(facts.start).upTo(last) + reads.after(last).prefix(1)
    for (_, own) in Dictionary(grouping: across, by: \.source).sorted(by: { $0.key < $1.key }) {
      let counts = own.compactMap { line in line.integer(.total).map { (rows: $0, line: line) } }
      // A standby that lags may have answered before the promotion, and catches up with it.
      guard let peak = counts.filter({ $0.line.at < end }).max(by: { $0.rows < $1.rows }),
        let low = counts.first(where: { $0.line.at >= end && $0.rows < peak.rows })
      else { continue }
      return (peak.rows - low.rows, [peak.line, low.line])
    }
    return nil
  }

  /// Whether the client wrote on after a proof while it could reach two primaries, and its later counts do not add up.
  private func isUncounted(after proof: Instant) -> Bool {
    guard let overlap = facts.overlap, overlap.isProven,
      let write = facts.tracks.clients.writesSucceeded.within(overlap.window).last, write.at > proof
    else { return false }
    return !areOwn(facts.tracks.clients.readsSucceeded.within(Window(from: proof, to: facts.window.to)))
  }

  /// How many confirmed writes the row counts after an outage lack, if only this client's writes change them.
  private func rows(around outage: ClientOutage, in reads: ArraySlice<Occurrence>) -> Shortfall? {
    guard let lastGood = outage.lastGood, let firstGood = outage.firstGood else { return nil }
    let (earlier, later) = (reads.before(index: lastGood.index), reads.after(index: firstGood.index))
    guard let before = earlier.last, let rowsBefore = before.integer(.total), areOwn(earlier.suffix(6)),
      let after = later.first, let rowsAfter = after.integer(.total), areOwn(later.prefix(6)),
      let confirmed = writes(between: before, and: after)
    else { return nil }
    let missing = rowsBefore + confirmed - rowsAfter
    // More rows than this client wrote: others write too, and the counts prove nothing.
    return missing >= 0 ? (missing, [before, after]) : nil
  }

  /// Whether the counts in a client's reads grow by its own writes only, so that they can be compared.
  private func areOwn(_ reads: some BidirectionalCollection<Occurrence>) -> Bool {
    reads.count >= 2
      && reads.adjacentPairs().allSatisfy { earlier, later in
        guard let before = earlier.integer(.total), let after = later.integer(.total) else { return false }
        return after - before == writes(between: earlier, and: later)
      }
  }

  /// The number of confirmed writes, with those that were folded; nil if a folded run reaches across either read.
  private func writes(between earlier: Occurrence, and later: Occurrence) -> Int? {
    let clients: ClientHistory = facts.tracks.clients
    let following: ArraySlice<Occurrence> = clients.writesSucceeded.after(index: earlier.index)
    let written: [Occurrence] = following.before(index: later.index).filter { !clients.isWithoutParser($0) }
    let next: Occurrence? = following.after(index: later.index).prefix(Self.mostWriters).first {
      !clients.isWithoutParser($0)
    }
    func reaches(_ write: Occurrence?, before read: Occurrence) -> Bool {
      write?.foldedTime.map { $0.lowerBound <= read.latest } ?? false
    }
    return reaches(written.first, before: earlier) || reaches(next, before: later) ? nil : written.lineCount
  }

  /// Limits the search for the monitor's next write among those of other clients.
  private static let mostWriters: Int = 64
}
