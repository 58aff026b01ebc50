import Model

// What made an incident worse than its cause alone would have.

extension RootCauseReader {
  /// Findings that describe something that lengthened the incident, and other trouble during the same outage.
  func contributing(to rootCause: RootCauseCode, _ further: [Hypothesis]) -> [ContributingCause] {
    let ofOthers = findings.filter {
      [.diskFull, .connectionsExhausted].contains($0.code) && ![nil, facts.subject].contains($0.member)
    }
    let found = findings.filter { !ofOthers.contains($0) }.compactMap { finding in
      code(for: finding.code).map { ContributingCause(code: $0, explanation: finding.summary) }
    }
    var known: Set<ContributingCode> = [.cause(rootCause)]
    let later = further.map { ContributingCause(code: .cause($0.code), explanation: $0.explanation) }
    return (later + found).filter { known.insert($0.code).inserted }
  }

  /// The cause of each fault that came after the onset, read by itself.
  func causes(ofLater faults: [Disturbance]) -> [Hypothesis] {
    func place(_ fault: Disturbance) -> AnyHashable { fault.member.map(AnyHashable.init) ?? AnyHashable(fault.kind) }
    return faults.map(place).distinct.prefix(4).compactMap { own in
      let numbers = Set(faults.filter { place($0) == own }.map(\.number))
      guard var part = facts.draft.keeping({ numbers.contains($0.number) }) else { return nil }
      part.outages = []
      return RootCauseReader(facts: facts.reading(part), findings: []).hypotheses.max { $0.confidence < $1.confidence }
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
}
