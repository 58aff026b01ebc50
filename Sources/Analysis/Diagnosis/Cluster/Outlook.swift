package import Model

/// What the live screen shows besides the report.
package struct Outlook: Sendable {
  package var chain: Chain
  package var lockWait: LockWait?
  /// By the incident's id, the phase that reports have only once it has ended.
  package var pendingPhases: [String: Phase] = [:]

  package init?(of log: CorrelatedLog, sources: [SourceSummary], after earlier: Chain?) {
    guard let end = log.grounds.end else { return nil }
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
    guard let index = log.incidents.lastIndex(where: { $0.status == .ongoing }) else { return }
    lockWait = log.lockWait
    pendingPhases[log.incidents[index].id] = lockWait?.phase ?? OpenWait(facts: log.facts[index]).clientRecovery
  }
}
