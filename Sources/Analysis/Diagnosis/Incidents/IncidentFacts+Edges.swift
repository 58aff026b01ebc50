import Model

extension IncidentFacts {
  var period: Window { Window(from: start, to: end) }

  /// Whether it had already begun when the log did, as no line before it shows a working cluster.
  var beginsUnseen: Bool {
    guard start.seconds(since: log.firstAt) < Slack.report, kind != .bootstrapFailure else { return false }
    return !log.showsCluster(before: start)
  }

  /// Whether writes, or else a replica, had been failing for some time by then: a cause precedes its effect.
  func isAfterOnset(_ instant: Instant) -> Bool {
    guard let onset = draft.isReplicaOnly ? start : draft.outages.first?.onset else { return false }
    return instant > onset + Slack.report
  }

  /// Whether a line shows a member at work again after this incident hit it.
  package func isBack(_ member: String) -> Bool {
    conditions.restoration(of: member, after: draft.lossOf(member)) != nil
  }

  /// Whether it was not over when the log ended.
  var endsUnseen: Bool {
    guard status == .degraded else { return status == .ongoing }
    return draft.lostMembers.map(conditions.end(of:)).contains {
      $0.isInRepair || $0.state == .unknown && $0.server?.current == .starting
    }
  }

  /// Whether only text without a time, such as a pasted table, shows that the last member is back.
  var isRestoredWithoutTime: Bool {
    if draft.disturbances.contains(where: { $0.hasImpliedEnd && $0.window.to == end }) { return true }
    guard let back = milestones.redundancyRestoredAt else { return false }
    let lines = draft.lostMembers.compactMap { first(.following, of: $0, in: Window(from: back, to: back)) }
    return !lines.isEmpty && !lines.contains(where: tracks.coverage.hasTime)
  }

  /// Whether only a free lock shows the loss of the primary.
  var isLeaderless: Bool {
    draft.all(.primaryInterruption).contains { disturbance in
      disturbance.evidence.first.map { Sign.lockRead.fits($0) || $0.reason == .lostRace } ?? false
    }
  }

  /// How often the primary crashed, if that was a loop.
  var crashLoop: Int? {
    let count = draft.crashes
    return kind == .primaryOutage && count >= 3 ? count : nil
  }
}
