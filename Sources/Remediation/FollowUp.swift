package import Model

extension Incident {
  /// What to do about writes that are or may be lost, which no command repairs.
  package var stepAfterLoss: String? {
    if impact.lostWrites.verdict == .confirmed { return "Tell the application's owners." }
    let isPossible = impact.lostWrites.verdict == .possible || impact.dualPrimary == .proven
    return isPossible ? "Check whether the application is missing writes from that time." : nil
  }

  /// What keeps it from happening again, for a reader who has nothing left to repair.
  package var followUps: [String] {
    let isOfDCS = [.dcsQuorumLost, .dcsUnreachable, .dcsSlow].contains(rootCause.code)
    let isOfNetwork = isOfDCS || [.networkPartition, .networkDegraded, .unknown].contains(rootCause.code)
    let due = remediation.first {
      $0.urgency == .soon && $0.code != .collectMoreLogs && ($0.code != .fixNetwork || isOfNetwork)
    }?.summary
    let failsafe = remediation.first { isOfDCS && $0.code == .enableFailsafe }?.summary
    return [
      due
        ?? (isOfDCS
          ? "Find out why the DCS \(rootCause.code == .dcsUnreachable ? "could not be reached" : "failed")." : nil),
      failsafe,
    ].compactMap(\.self)
  }
}
