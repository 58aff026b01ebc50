import Model

/// Finds lost members of the DCS that only other members report.
struct StoreWitnesses {
  /// Two members must report the loss within this time, in seconds.
  private static let agreement = 10.0

  let occurrences: Occurrences

  /// The first line about each loss, in no order.
  ///
  /// A single member that loses another one may be cut off itself, so two have to report it.
  var losses: [Occurrence] {
    let lines = occurrences.of(.dcsPeerLost, .dcsPeerRestored).filter { $0[.peer] != nil }
    return Dictionary(grouping: lines) { $0[.peer] ?? "" }.values.flatMap(losses(in:))
  }

  /// The losses of one member, from all lines about it in time order.
  private func losses(in lines: [Occurrence]) -> [Occurrence] {
    var losses: [Occurrence] = []
    var isGone = false
    for (position, line) in lines.enumerated() {
      if line.kind == .dcsPeerRestored {
        isGone = false
      } else if !isGone, isLoss(line, followedBy: lines[(position + 1)...]) {
        losses.append(line)
        isGone = true
      }
    }
    return losses
  }

  private func isLoss(_ line: Occurrence, followedBy later: ArraySlice<Occurrence>) -> Bool {
    guard let end = occurrences.all.last?.at, end.seconds(since: line.at) >= StoreTime.lossNoticed else { return false }
    let soon = later.prefix { $0.at.seconds(since: line.at) <= StoreTime.lossNoticed }
    let isWitnessed = soon.contains {
      $0.kind == .dcsPeerLost && $0.source != line.source && $0.at.seconds(since: line.at) <= Self.agreement
    }
    return isWitnessed && !soon.contains { $0.kind == .dcsPeerRestored }
  }
}
