package import Model

extension CorrelatedLog {
  /// What a proxy without times proves and no dated incident accounts for, as an incident without a time or a length.
  ///
  /// `dated` has the incidents of the whole log.
  package func undatedIncident(besides dated: [Incident]) -> Incident? {
    let landmarks = conditions.undatedLandmarks
    // Any trouble of the primary may have cost the proxy its server, and more than once.
    let outages = dated.filter { $0.kind != .replicaOutage && $0.kind != .lastingTrouble }
    let losses = outages.isEmpty && conditions.undatedFailover == nil ? landmarks.losses : []
    let ofProxy = outages.filter { incident in
      let causes = [incident.rootCause] + (incident.otherOutages ?? []).map(\.cause)
      return incident.kind == .routingOutage || causes.contains { [.unknown, .proxyRestart].contains($0.code) }
    }
    let possibleRestarts = ofProxy.reduce(tracks.stackStops.count) { $0 + max(1, $1.impact.writeOutages.count) }
    let restarts = landmarks.restarts.count > possibleRestarts ? landmarks.restarts : []
    guard !losses.isEmpty || !restarts.isEmpty else { return nil }

    let clauses = [
      losses.isEmpty ? nil : "lost its last server for writes \(Self.times(losses.count))",
      restarts.isEmpty ? nil : "was restarted \(Self.times(restarts.count))",
    ]
    let title = "The proxy " + clauses.compactMap(\.self).joined(separator: " and ")
    let lines = Array(losses.suffix(2) + restarts.suffix(2)).sorted { $0.line < $1.line }
    let unknown = "Its lines have no times, so the log does not show when, or for how long."
    var cause = RootCause(code: .unknown, confidence: 0, explanation: "No other line shows why.", evidence: lines)
    if losses.isEmpty {
      cause = RootCause(code: .proxyRestart, confidence: 0.85, explanation: "The proxy was restarted.", evidence: lines)
      cause.conclusion = cause.explanation
    }
    return Incident(
      // The log's beginning tells clusters apart, and stays the same while the log grows.
      id: Incident.identifier(cluster: nil, kind: .routingOutage, startedAt: log.firstAt - Slack.tick),
      kind: .routingOutage,
      status: .resolved,
      severity: .warning,
      title: title + ", at an unknown time",
      shortTitle: title,
      summary: "\(title). \(unknown)",
      startedAt: .undated,
      endedAt: nil,
      duration: nil,
      rootCause: cause,
      milestones: Milestones(),
      impact: .unknown,
      timeline: undatedRows.filter { row in lines.contains { $0.source == row.evidence.source } }
    )
  }

  private static func times(_ count: Int) -> String { count == 1 ? "once" : count == 2 ? "twice" : "\(count) times" }
}
