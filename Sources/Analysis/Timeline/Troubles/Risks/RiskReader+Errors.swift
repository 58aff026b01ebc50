import Algorithms
import Model

/// The errors that rule out an all-clear whenever they come, and that no track follows.
extension RiskReader {
  /// These become disturbances, which `Recurrence` joins.
  private static let tracked: [EventKind] = [
    .replicationWALMissing, .faultDiskFull, .faultFileDescriptors, .faultConnectionsExhausted,
  ]

  var repeatedErrors: [RiskSign] {
    // A few pasted lines get the answer of their rule.
    guard !silences.isExcerpt else { return [] }
    return troubles.groups.flatMap { trouble, lines -> [RiskSign] in
      guard trouble.answer.risk == nil, !trouble.answer.isLasting, let first = lines.first,
        !trouble.isOfUpstream, first.role.isOfCluster, !Self.tracked.contains(first.kind)
      else { return [] }
      return serious(among: lines, of: trouble).filter(isOutsideIncidents).map {
        RiskSign(risk: Risk(.repeatedError, of: subject(of: $0, .repeatedError)), line: $0, trouble: trouble)
      }
    }
  }

  private func serious(among lines: [Occurrence], of trouble: RuleEpisode) -> [Occurrence] {
    if lines[0].kind == .serverRefusedWrite {
      // While other clients write, a session has only asked for a read-only transaction or for a standby.
      return steadyRuns(in: lines, atMost: Horizon.trouble).filter { run in
        tracks.clients.writesSucceeded.within(Window(from: run[0].at, to: run.last?.at)).isEmpty
          && run[0].member == tracks.leadership.leader(at: run[0].at)
      }.flatMap(\.self)
    }
    guard trouble.answer.isGrave, trouble.answer.rank != .harmless else { return [] }
    return trouble.answer.isOfSession ? steadyRuns(in: lines, atMost: Horizon.delay).flatMap(\.self) : lines
  }

  /// The runs in which sessions fail too often for each to have its own reason.
  private func steadyRuns(in lines: [Occurrence], atMost pause: Double) -> [[Occurrence]] {
    lines.chunked { $1.at <= $0.at + pause * Double(1 + ($1.folded?.count ?? 0)) }.map(Array.init).filter { run in
      run.lineCount > 2 && run[run.count - 1].at >= run[0].at + Horizon.delay
    }
  }

  private func isOutsideIncidents(_ line: Occurrence) -> Bool {
    let begun = incidents[..<incidents.partitioningIndex { $0.from > line.at }]
    return line.hasTime && !begun.suffix(4).contains { $0.contains(line.at) }
  }
}
