import Algorithms
import Model

/// Patroni's warnings that no parser knows, such as those of a newer version.
extension ClusterTracks {
  private struct Wording: Hashable {
    let source: SourceID
    let words: UInt64
  }

  /// So many lines of one wording are no single event.
  private static let fewestReturns: Int = 3

  /// The newest one that is the leader's last word, or that keeps returning.
  package var openUnknownWarning: Occurrence? {
    let series: [Wording: [Occurrence]] = Dictionary(grouping: log.remarks.filter(\.isUnknownWarningOfAgent)) {
      Wording(source: $0.source, words: ($0[.error] ?? "").wording)
    }
    let open: [Occurrence] = series.values.compactMap { lines in
      lines.last.flatMap { isLastWordOfLeader($0) || keepsReturning(lines) ? $0 : nil }
    }
    return open.max { $0.arrival < $1.arrival }
  }

  /// The heartbeat that ends the same round does not take a warning back.
  private func isLastWordOfLeader(_ line: Occurrence) -> Bool {
    guard let leader = leadership.terms.last?.member, line.member == leader else { return false }
    return agents[leader]?.firstRound(after: line.at + Slack.stamp) == nil
  }

  private func keepsReturning(_ lines: [Occurrence]) -> Bool {
    let pause: Double = lines.adjacentPairs().map { $1.at.seconds(since: $0.at) }.max() ?? 0
    guard lines.lineCount >= Self.fewestReturns, let last = lines.last, last.at >= lines[0].at + Horizon.delay else {
      return false
    }
    return log.lastAt <= last.at + min(2 * pause, Horizon.recurrence) + Slack.report
  }
}

extension Occurrence {
  fileprivate var isUnknownWarningOfAgent: Bool {
    event.component.name == "patroni" && event.level == .warning && event.message.isEmpty && event.record == nil
      && event.matches.allSatisfy(\.rule.isReason) && self[.error] != ""
  }
}
