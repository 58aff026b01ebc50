import Model

extension Observations {
  /// The lines in which an agent reports that its server does not answer, in time order, without those that a restart
  /// or recovery of the server explains.
  func stallSigns(of member: String? = nil, in window: Window = .always) -> [Occurrence] {
    occurrences.of([.agentServerUnresponsive], member: member, in: window).filter { sign in
      guard let member = sign.member else { return true }
      let isBusy = [.resetting, .starting, .stopping, .down].contains(serverState(of: member, at: sign.at))
      let loop = Window(from: sign.at.advanced(bySeconds: -timing.pace(of: member).round - 1), to: sign.at)
      return !isBusy && occurrences.of(Self.restarts, member: member, in: loop).isEmpty
    }
  }

  /// The last line in which the member's agent reports that its server does not answer, if it never answered after that.
  func unansweredSign(of member: String) -> Occurrence? {
    let answers: [EventKind] = [.agentHeartbeat, .leaderAcquired, .leaderRenewed, .serverReady, .serverReadyReadOnly]
    let last = occurrences.last(answers + [.agentServerUnresponsive], member: member)
    guard let last, last.kind == .agentServerUnresponsive else { return nil }
    return stallSigns(of: member, in: Window(from: last.at, to: last.at)).last
  }

  private static let restarts: [EventKind] = [
    .serverBackendCrashed, .serverResettingSessions, .serverReinitializing, .serverStarting, .serverReady,
  ]
}
