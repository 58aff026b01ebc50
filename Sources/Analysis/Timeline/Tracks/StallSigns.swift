import Model

extension ClusterTracks {
  /// Whether a restart or a recovery explains why a server did not answer its agent.
  func isExplained(stall sign: Occurrence) -> Bool {
    guard let member = sign.member else { return false }
    let round = Window(from: sign.at - timing.pace(of: member).round - Slack.stamp, to: sign.at)
    return [.resetting, .starting, .stopping, .down].contains(serverState(of: member, at: sign.at))
      || log.occurrences.contains(Self.restarts, member: member, in: round)
  }

  /// The last line in which the member's agent reports that its server does not answer, if it never answered after that.
  public func unansweredSign(of member: String) -> Occurrence? {
    let answers: [EventKind] = [.agentHeartbeat, .leaderAcquired, .leaderRenewed, .serverReady, .serverReadyReadOnly]
    let last = log.occurrences.last(answers + [.agentServerUnresponsive], member: member)
    return shows(.stall, last) ? last : nil
  }

  private static let restarts: [EventKind] = [
    .serverBackendCrashed, .serverResettingSessions, .serverReinitializing, .serverStarting, .serverReady,
  ]
}
