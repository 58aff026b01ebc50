import Algorithms
package import Model

/// Joins the rounds of each lasting trouble by the rule of `TroubleRounds`, and keeps it open between them.
package struct RiskSeries {
  /// The end of the log.
  let now: Instant
  /// Whether an incident of another kind already reports a round.
  let isPartOfIncident: (RiskSpan) -> Bool

  package init(until now: Instant, isPartOfIncident: @escaping (RiskSpan) -> Bool) {
    (self.now, self.isPartOfIncident) = (now, isPartOfIncident)
  }

  /// `rounds` and the result are in time order.
  package func joined(_ rounds: [RiskSpan]) -> [RiskSpan] {
    var spans: [RiskSpan] = []
    var running: [Risk: Int] = [:]
    for var round in rounds {
      let index = running[round.risk].flatMap { admits(round, to: spans[$0]) ? $0 : nil }
      // An expected trouble has returned with its first line, however brief the round is.
      if let index, spans[index].isExpected(at: round.began) {
        spans[index].append(round)
        continue
      }
      guard round.hasLasted(until: now) || round.risk.code.briefRoundsNeeded != nil else { continue }
      round.isIncident = round.earlier != nil || !isPartOfIncident(round)
      if let index, round.isIncident {
        spans[index].append(round)
        continue
      }
      if round.isIncident { running[round.risk] = spans.count }
      spans.append(round)
    }
    return spans.filter { $0.counts(at: now) && !$0.isPast }.map { $0.awaitingReturn(at: now) }
  }

  private func admits(_ round: RiskSpan, to span: RiskSpan) -> Bool {
    let wasMendedInTime = span.mending != nil && !span.counts(at: now)
    return !wasMendedInTime && TroubleRounds.isReturn(at: round.began, after: span.rounds.last.to)
  }
}

extension RiskCode {
  /// How many rounds make a trouble although none of them lasts; nil if such rounds are noise.
  ///
  /// No line shows that these have passed, and a subscription's next attempt may take minutes to fail.
  var briefRoundsNeeded: Int? {
    switch self {
    case .repeatedError: 2
    case .subscription: 3
    default: nil
    }
  }

  /// Whether its rounds can end without anybody's doing, so that an end does not show that the cause is gone.
  var mayPause: Bool {
    switch self {
    case .archiving, .subscription, .wraparound, .storage, .dcsMember, .dcsContact, .entrance, .repeatedError: true
    case .damage, .slot, .replay, .configuration, .route, .noAllClear: false
    }
  }
}
