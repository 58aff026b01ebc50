public import Model

/// Whether the primary worked while clients could not write, as far as the log shows it.
public struct PrimaryAttestation {
  /// The holder of the lock when the trouble began.
  let leader: String
  /// The time of the trouble.
  let window: Window
  let observations: Observations

  public init(leader: String, window: Window, observations: Observations) {
    (self.leader, self.window, self.observations) = (leader, window, observations)
  }

  /// Whether the primary kept working, by its own lines or by a standby that followed it without a break.
  public var isWell: Bool { !isMissed && (isWellItself ?? hasSteadyStandby) }

  /// Whether the primary's own log is missing, and a standby lost its stream from it at the same time as the clients
  /// failed.
  public var isMissed: Bool {
    guard !observations.isLogging(leader) else { return false }
    let around = window.widened(bySeconds: Slack.client)
    return observations.occurrences.of(.replicationBroken, .replicationConnectFailed, in: around).contains { loss in
      guard let standby = loss.member, standby != leader else { return false }
      return loss[.host].map { observations.directory.canonical($0) == leader } ?? true
    }
  }

  /// Nil if the primary's own lines do not show it.
  private var isWellItself: Bool? {
    guard observations.isLogging(leader), let history = observations.servers[leader] else { return nil }
    let isAlwaysWritable =
      observations.serverState(of: leader, at: window.from).isWritable
      && history.spans.within(window).allSatisfy(\.state.isWritable)
    guard isAlwaysWritable else { return false }
    guard let beats = observations.agents[leader]?.heartbeats else { return nil }
    let before = beats.upTo(window.from).reversed().contains { $0.at < window.from && $0.statedRole == .leader }
    return before && beats.after(window.from).contains { $0.statedRole == .leader } ? true : nil
  }

  /// Whether a standby whose PostgreSQL log is present never lost its stream and still named the leader.
  private var hasSteadyStandby: Bool {
    observations.directory.members.contains { standby in
      guard standby != leader, observations.servers[standby]?.hasServerLog == true else { return false }
      let around = window.widened(bySeconds: Slack.client)
      guard !observations.occurrences.contains(Self.streamEnds, member: standby, in: around) else { return false }
      let beats = observations.agents[standby]?.heartbeats.after(window.from) ?? []
      return beats.contains { $0[.leader].flatMap(observations.directory.canonical) == leader }
    }
  }

  private static let streamEnds: [EventKind] = [
    .replicationBroken, .replicationConnectFailed, .replicationTerminated, .replicationReceiverStopped,
  ]
}

extension Observations {
  /// The leader at an instant, if its server accepted writes then.
  public func writableLeader(at instant: Instant) -> String? {
    leadership.leader(at: instant).flatMap { serverState(of: $0, at: instant).isWritable ? $0 : nil }
  }

  /// Whether this member, and no other one, refused writes as read-only.
  public func isAloneInRefusingWrites(_ member: String, in window: Window) -> Bool {
    Set(occurrences.of(.serverRefusedWrite, in: window).compactMap(\.member)) == [member]
  }
}
