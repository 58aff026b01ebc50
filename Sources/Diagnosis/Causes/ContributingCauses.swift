import Model

// What made an incident worse than its cause alone would have.

extension RootCauseReader {
  /// Findings that describe something that lengthened the incident, and other trouble during the same outage.
  func contributing(to rootCause: RootCauseCode, _ further: [Hypothesis]) -> [ContributingCause] {
    let found = findings.compactMap { finding in
      code(for: finding.code).map { ContributingCause(code: $0, explanation: finding.summary) }
    }
    var known: Set<ContributingCode> = [.cause(rootCause)]
    let later = further.map { ContributingCause(code: .cause($0.code), explanation: $0.explanation) }
    return (later + laterLosses + found + restarts).filter { known.insert($0.code).inserted }
  }

  /// The causes of the changes of the leader that the first fault does not explain.
  private var laterLosses: [ContributingCause] {
    facts.draft.changes.dropFirst().filter { !$0.isPlanned }.prefix(4).compactMap {
      change in
      let causes = LossSigns(of: change.oldPrimary, facts: facts, in: change).causes
      guard let best = causes.max(by: { $0.confidence < $1.confidence }), best.confidence >= 0.5 else { return nil }
      return ContributingCause(code: .cause(best.code), explanation: best.explanation)
    }
  }

  private func code(for finding: FindingCode) -> ContributingCode? {
    let moved = facts.change.map { !$0.isPlanned } ?? false
    switch finding {
    case .clusterPaused: return facts.change == nil ? .condition(.clusterPaused) : nil
    case .replicaLagging: return facts.kind == .primaryOutage ? .cause(.replicaLag) : nil
    case .watchdogUnavailable:
      return facts.kind == .splitBrain || facts.kind == .primaryOutage ? .condition(.watchdogUnavailable) : nil
    case .promotionStalled: return .condition(.promotionStalled)
    case .slowProxyDetection: return isRoutingLast ? .condition(.slowProxyDetection) : nil
    case .poolerStuck: return facts.kind == .poolerOutage ? nil : .condition(.poolerStuck)
    case .dcsSlow: return moved ? .cause(.dcsSlow) : nil
    case .dcsQuorumLost: return facts.kind == .primaryOutage ? .cause(.dcsQuorumLost) : nil
    case .diskFull: return facts.kind == .saturation ? nil : .cause(.diskFull)
    case .connectionsExhausted: return facts.kind == .saturation ? nil : .cause(.connectionsExhausted)
    case .dnsFailure: return facts.promotionStall != nil ? .condition(.dnsFailure) : nil
    default: return nil
    }
  }

  /// Whether clients waited for the proxy after the promotion was done.
  private var isRoutingLast: Bool {
    guard let writable = facts.milestones.writableAt, let routed = facts.milestones.routedAt else { return false }
    return routed.seconds(since: writable) > Slack.step
  }

  /// Restarts of the pooler or the proxy that did not cause the outage.
  private var restarts: [ContributingCause] {
    guard ![.poolerOutage, .routingOutage, .replicaOutage, .bootstrapFailure].contains(facts.kind) else { return [] }
    let programs: [(Disturbance.Kind, RootCauseCode, String)] = [
      (.poolerDown, .poolerRestart, "pooler"), (.proxyRestart, .proxyRestart, "proxy"),
    ]
    return programs.filter { facts.draft.has($0.0) }.map { _, code, name in
      ContributingCause(code: .cause(code), explanation: "The \(name) was restarted while clients waited.")
    }
  }
}
