import Model

extension Impact {
  var countsText: String {
    let writes = failedWrites.map(groupedText) ?? "not known"
    let reads = failedReads.map(groupedText) ?? "not known"
    let isInTable = failedReads == 0 && errors.count == 1 && errors[0].count == failedWrites
    return (isInTable ? "Only writes got errors." : "Failed writes: \(writes). Failed reads: \(reads).")
      + " Two members writable at once: \(dualPrimary.label)."
  }

  /// The window that is the same time as a phase.
  func window(of phase: Phase) -> ImpactWindow? {
    let window = phase.name == .routingOutage ? routingOutage : phase.name == .readOnlyWindow ? readOnlyWindow : nil
    return window?.from == phase.from && window?.to == phase.to ? window : nil
  }

  /// Every window with its name, length and span, as table rows; one that is also a phase is told there.
  func windowRows(besides phases: [Phase]) -> [[String]] {
    let told = phases.compactMap(window)
    func untold(_ window: ImpactWindow?) -> [ImpactWindow?] { told.contains { $0 == window } ? [] : [window] }
    func cells(_ windows: [ImpactWindow?]) -> [[String]] {
      windows.compactMap(\.self).map { [$0.lengthText, $0.spanCell] }
    }
    let writes = cells([writeOutage] + otherWriteOutages)
    let reads = cells([readOutage] + otherReadOutages)
    var rows = writes.map { [reads.contains($0) ? "no writes or reads" : "no writes"] + $0 }
    rows += reads.filter { !writes.contains($0) }.map { ["no reads"] + $0 }
    rows += cells(untold(readOnlyWindow)).map { ["writes refused as read-only"] + $0 }
    return rows + cells(untold(routingOutage)).map { ["proxy without a server"] + $0 }
  }
}

extension ImpactWindow {
  /// Whether beginning and end are known only to the second.
  var isCoarse: Bool {
    guard let minimum, let maximum else { return false }
    return maximum - minimum >= 2 * coarseUncertainty
  }

  /// The length, or how long it lasted at least.
  var lengthText: String {
    if let statedMaximum, let bounds = Model.boundsText(countedSeconds, statedMaximum) { return bounds }
    return durationText(isLowerBound ? nil : duration, atLeast: statedDuration ?? minimum)
  }

  /// Beginning and end, who saw it, and the bounds of its length.
  var spanCell: String {
    let clock = { (instant: Instant) in isCoarse ? coarseClockText(instant) : instant.timeOfDay }
    let end = to.map { dateText($0) == dateText(from) ? clock($0) : "\(dateText($0)) \(clock($0))" }
    let span =
      end.map { isOpenAtStart ? "before \(clock(from)) to \($0)" : "\(clock(from)) to \($0)" }
      ?? "since \(clock(from)), no end in the log"
    return "\(span), \(observedBy.label)\(boundsText)"
  }

  /// The bounds of its length, as the end of a sentence.
  var boundsText: String {
    guard statedMaximum == nil, let minimum, let maximum, maximum - minimum >= 0.1 else { return "" }
    return "; between \(durationText(minimum)) and \(durationText(maximum))"
  }
}
