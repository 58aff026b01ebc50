package import Model

/// What a live run needs besides the report.
package struct Outlook: Sendable {
  package var chain: Chain
  package var lockWait: LockWait?
  /// By the incident's id, the phase that reports have only once it has ended.
  package var pendingPhases: [String: Phase] = [:]
  package var openTrouble: OpenTrouble?
  /// By the incident's id, until when its trouble may still pass as everyday noise or maintenance.
  package var suspicions: [String: Instant] = [:]

  /// Whether a member logs every few seconds, so that a silence of all logs means trouble.
  package let hasHeartbeats: Bool

  package init?(of log: CorrelatedLog, _ report: Report, sources: [SourceSummary], after earlier: Chain?) {
    guard let end = log.grounds.end else { return nil }
    openTrouble = log.openTrouble(in: report)
    hasHeartbeats = log.tracks.agents.values.contains(where: \.pace.isObserved)
    let programs = sources.flatMap { source in source.components.map { (source.source, $0) } }
    chain =
      ChainReader(
        log.observations,
        writes: log.writes,
        end: end,
        cluster: log.cluster,
        programs: programs,
        earlier: earlier
      ).chain
    for (incident, facts) in zip(log.incidents, log.facts) where incident.status != .resolved {
      suspicions[incident.id] = facts.suspectedUntil
    }
    guard let index = log.incidents.lastIndex(where: { $0.status == .ongoing }) else { return }
    lockWait = log.lockWait
    pendingPhases[log.incidents[index].id] = lockWait?.phase ?? OpenWait(facts: log.facts[index]).clientRecovery
  }
}
