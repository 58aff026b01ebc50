import Model

/// What the clients' lines show, which holds only for those clients.
extension LostWritesReader {
  /// Nil if no client's lines show anything.
  func verdict(on timed: [ClientLoss], shortfall: RowCounts.Shortfall?) -> LostWrites? {
    let losses = Self.losses(timed, correctedBy: shortfall)
    guard !losses.isEmpty else { return nil }
    let counted = losses.filter { $0.basis != .uncountable }
    let total = LoggedLoss(counted.map(entry))
    var lost = verdict(on: losses, total: total, shortfall: shortfall)
    lost.ofLoggedClients = counted.isEmpty ? nil : total
    return lost
  }

  func verdict(onFall fall: RowCounts.Shortfall) -> LostWrites {
    let counts = fall.lines.compactMap { $0.integer(.total) }.map(groupedText)
    return found(.possible, from: fall.missing, by: fall.lines) {
      "A client's row count fell from \(counts.joined(separator: " to ")) across the failover."
    }
  }

  /// A monitor's row counts depend on no clock, so they replace the count by its times.
  private static func losses(_ timed: [ClientLoss], correctedBy shortfall: RowCounts.Shortfall?) -> [ClientLoss] {
    guard let (missing, reads) = shortfall, let source = reads.first?.source else { return timed }
    let agreeing = timed.first { $0.source == source && missing > 0 && missing <= $0.upper ?? .max }
    let exact = ClientLoss(source: source, basis: .proven, lower: missing, upper: missing, lines: agreeing?.lines ?? [])
    return [exact] + timed.filter { $0.source != source }
  }

  private func entry(_ loss: ClientLoss) -> LoggedLoss.Client {
    let (name, lines) = (facts.log.name(of: loss.source), loss.lines.map(facts.tracks.evidence))
    return LoggedLoss.Client(name: name, lower: loss.lower, upper: loss.upper, first: lines.first, last: lines.last)
  }

  private func verdict(on losses: [ClientLoss], total: LoggedLoss, shortfall: RowCounts.Shortfall?) -> LostWrites {
    let proven = losses.filter { $0.basis == .proven }.map(\.lower).max() ?? 0
    if let (missing, reads) = shortfall, missing > 0 {
      return found(.confirmed, from: proven, to: total.upper, by: reads) {
        "After the outage, a client counted \(countText(missing, "row")) too few."
      }
    }
    guard let change, let replayEnd, shortfall == nil || losses.count > 1 else {
      return noLoggedLoss(by: shortfall?.lines ?? []) {
        "A client's row count after the outage includes its confirmed writes."
      }
    }
    let lines = [replayEnd.line] + losses.flatMap(\.lines).prefix(6)
    let replayed = "\(change.newPrimary)'s last replayed commit is from \(replayEnd.printedText)"
    if total.lower > 0 {
      return found(
        proven > 0 ? .confirmed : .possible,
        from: proven > 0 ? proven : total.lower,
        to: total.upper,
        by: lines
      ) {
        replayed + "."
      }
    }
    if let success = losses.first(where: { $0.basis == .uncountable })?.lines.last {
      return found(.possible, by: lines) {
        "\(replayed), but a client reported successes until \(success.at.timeOfDay)."
      }
    }
    if losses.contains(where: { !$0.lines.isEmpty }) {
      return found(.possible, from: 0, to: total.upper, by: lines) {
        "\(replayed), and the times are too close to tell."
      }
    }
    if total.upper != 0 {
      return found(.unknown, by: lines) {
        facts.overlap == nil
          ? "\(replayed), but the clocks may differ." : "Later writes may have gone to \(change.oldPrimary)."
      }
    }
    return noLoggedLoss(by: lines) {
      "The last confirmed write is on \(change.newPrimary), which had replayed everything up to "
        + "\(replayEnd.printedText)."
    }
  }
}
