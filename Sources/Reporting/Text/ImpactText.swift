import Model

extension Impact {
  var countsText: String {
    let writes = failedWrites.map(groupedText) ?? "not known"
    let reads = failedReads.map(groupedText) ?? "not known"
    return "Failed writes: \(writes). Failed reads: \(reads). Two members writable at once: \(dualPrimary.label)."
  }

  /// Every window with its name, length and span, as table rows.
  var windowRows: [[String]] {
    let windows = [
      ("no writes", [writeOutage] + otherWriteOutages), ("no reads", [readOutage] + otherReadOutages),
      ("writes refused as read-only", [readOnlyWindow]), ("proxy without a server", [routingOutage]),
    ]
    return windows.flatMap { name, all in all.compactMap(\.self).map { [name, $0.lengthText, $0.spanCell] } }
  }
}

extension ImpactWindow {
  /// Whether beginning and end are known only to the second.
  var isCoarse: Bool {
    guard let minimum, let maximum else { return false }
    return maximum - minimum >= 2 * coarseUncertainty
  }

  /// The length, or how long it lasted at least.
  var lengthText: String { durationText(isLowerBound ? nil : duration, atLeast: statedDuration ?? minimum) }

  /// Beginning and end, who saw it, and the bounds of its length.
  var spanCell: String {
    let clock = { (instant: Instant) in isCoarse ? coarseClockText(instant) : instant.timeOfDay }
    let end = to.map { dateText($0) == dateText(from) ? clock($0) : "\(dateText($0)) \(clock($0))" }
    let span =
      end.map { isOpenAtStart ? "before \(clock(from)) to \($0)" : "\(clock(from)) to \($0)" }
      ?? "since \(clock(from)), no end in the log"
    var text = "\(span), \(observedBy.label)"
    if let minimum, let maximum, maximum - minimum >= 0.1 {
      text += "; between \(durationText(minimum)) and \(durationText(maximum))"
    }
    return text
  }
}
