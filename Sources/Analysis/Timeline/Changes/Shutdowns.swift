public import Model

extension Changes {
  private static let signsOfCrash: [EventKind] = [
    .serverBackendCrashed, .serverResettingSessions, .serverWasInterrupted, .serverCrashRecovery,
  ]

  /// The request for a smart shutdown that had not ended at an instant; sessions from before it can still commit.
  public func smartShutdown(of member: String, lastingPast instant: Instant) -> Occurrence? {
    let stages: [EventKind] = [
      .serverShutdownRequested, .serverShuttingDown, .serverShutDown, .serverStarting, .runtimeExited, .agentServerDown,
    ]
    let last = log.occurrences.last(stages + Self.signsOfCrash, member: member, in: .upTo(instant))
    return last?.kind == .serverShutdownRequested && last?[.mode] == "smart" ? last : nil
  }

  /// Whether the server's next stop wrote a shutdown checkpoint, which flushes all commits.
  ///
  /// "database system is shut down" alone does not show that: it also follows an immediate shutdown or a crash.
  public func isShutDownCleanly(_ member: String, after instant: Instant) -> Bool {
    let stages: [EventKind] = [.serverShutdownRequested, .serverShuttingDown, .serverShutDown, .serverStarting]
    let window = Window(from: instant - Slack.stamp, to: nil)
    let lines = log.occurrences.of(stages + Self.signsOfCrash, member: member, in: window).drop {
      $0.kind == .serverShutdownRequested && $0.mode != .immediate
    }
    return lines.prefix(2).map(\.kind) == [.serverShuttingDown, .serverShutDown] && lines.first?.reason != .crash
  }

  /// The first line which shows that the server stopped without a shutdown checkpoint.
  public func uncleanStop(of member: String, in window: Window) -> Occurrence? {
    log.occurrences.of(Self.signsOfCrash, member: member, in: window).first { !tracks.isOfNewData($0) }
  }

  /// The warning that a WAL sender gave up during the old primary's shutdown, so that WAL may have stayed unsent.
  public func abandonedStream(in change: LeadershipChange) -> Occurrence? {
    let window = Window(from: change.faultAt - Slack.stamp, to: change.acquiredAt + Slack.stamp)
    return log.occurrences.of(.replicationSenderStopped, member: change.oldPrimary, in: window).first {
      $0.reason == .shutdown
    }
  }
}
