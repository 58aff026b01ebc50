import Model

/// Finds a new cluster that cannot be initialised, cloned or restored.
extension DisturbanceFinder {
  /// Nil if there already was a leader when the log began, or if nothing failed before the first one.
  var bootstrapFailure: Disturbance? {
    let terms = leadership.terms
    let firstLeader = terms.first { !isWithoutData($0) }
    guard firstLeader == nil || firstLeader?.beginning == .bootstrap else { return nil }
    let span = Window(from: Window.always.from, to: firstLeader?.from)
    let found = failedAttempts(in: span) + systemIDMismatches(in: span) + waits(in: span)
    guard !found.isEmpty else { return nil }
    let shown = (found + terms.prefix(while: isWithoutData).compactMap(release)).sorted { $0.index < $1.index }
    return Disturbance(.bootstrapFailure, of: shown[0].member, in: Window(from: shown[0].at, to: span.to), by: shown)
  }

  /// A term of a member that still holds an old lock and releases it because it has no data.
  private func isWithoutData(_ term: LeaderTerm) -> Bool {
    release(term) != nil && !tracks.servers.values.contains { !$0.openings.isEmpty }
  }

  private func release(_ term: LeaderTerm) -> Occurrence? {
    occurrences.of(.leaderReleased, member: term.member).first { $0.reason == .noData && $0.at >= term.from }
  }

  /// Failed bootstraps and copies, but only if a line shows a bootstrap: a copy also fails in an existing cluster.
  private func failedAttempts(in span: Window) -> [Occurrence] {
    let isNew = occurrences.contains(.bootstrapStarted, .bootstrapFailed, .bootstrapWaiting, in: span)
    return isNew ? occurrences.of(.bootstrapFailed, .cloneFailed, in: span) : []
  }

  /// If several members report foreign data, the record in the DCS is wrong; a single one has its own problem.
  private func systemIDMismatches(in span: Window) -> [Occurrence] {
    let lines = occurrences.of(.faultSystemIDMismatch, in: span).filter { $0.role == .agent }
    return Set(lines.compactMap(\.member)).count > 1 ? lines : []
  }

  /// Members that wait for a leader or for recovery far longer than a first start takes.
  private func waits(in span: Window) -> [Occurrence] {
    guard span.to == nil else { return [] }
    let leaders = occurrences.of(.bootstrapWaiting, in: span)
    let recoveries = occurrences.of(.agentTaskRunning, in: span).filter { $0.action == .recovery }
    return (isLong(leaders, seconds: tracks.timing.ttl) && !isBootstrapRunning ? leaders : [])
      + (isLong(recoveries, seconds: Timing.longestRecovery) ? recoveries : [])
  }

  private func isLong(_ lines: [Occurrence], seconds: Double) -> Bool {
    lines.count >= 3 && lines[lines.count - 1].at.seconds(since: lines[0].at) >= seconds
  }

  /// Whether a member is still bootstrapping when the log ends, so that the others have to wait.
  private var isBootstrapRunning: Bool {
    let recent = Window(from: log.lastAt - tracks.timing.ttl, to: nil)
    return occurrences.of(.bootstrapStarted, .agentTaskRunning, in: recent).contains {
      $0.kind == .bootstrapStarted || [.bootstrap, .recovery].contains($0.action)
    }
  }
}
