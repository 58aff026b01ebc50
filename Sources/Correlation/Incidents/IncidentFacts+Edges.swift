import Model

extension IncidentFacts {
  var period: Window { Window(from: start, to: end) }

  /// Whether it had already begun when the log did, as no line before it shows a working cluster.
  var beginsUnseen: Bool {
    guard start.seconds(since: observations.firstAt) < 5, kind != .bootstrapFailure else { return false }
    let signs: [EventKind] = [
      .agentHeartbeat, .agentLockOwner, .clientWriteSucceeded, .clusterMemberListed, .operatorRequested,
      .operatorCommand,
    ]
    return !observations.occurrences.contains(signs, member: nil, in: .upTo(start - 0.001))
  }

  /// Whether it was not over when the log ended.
  var endsUnseen: Bool {
    status == .ongoing || status == .degraded && draft.lostMembers.contains(where: isUnderRepair)
  }

  /// Whether only text without a time, such as a pasted table, shows that the last member is back.
  var isRestoredWithoutTime: Bool {
    guard let back = milestones.redundancyRestoredAt else { return false }
    let signs: [EventKind] = [.replicationStreaming, .agentHeartbeat, .clusterMemberListed]
    let lines = observations.occurrences.of(signs, in: Window(from: back, to: back)).filter { line in
      line.member.map(draft.lostMembers.contains) ?? true
    }
    return !lines.isEmpty && !lines.contains(where: observations.coverage.hasTime)
  }

  /// Whether the log ends while the member is being rewound, copied or started; one that stays down is not cut off.
  private func isUnderRepair(_ member: String) -> Bool {
    let recent = Window(from: observations.lastAt - 30, to: nil)
    let beginnings: [EventKind] = [.rewindStarted, .cloneStarted, .serverStartRequested]
    let ends: [EventKind] = [
      .rewindSucceeded, .rewindFailed, .rewindImpossible, .cloneSucceeded, .cloneFailed, .serverReadyReadOnly,
      .serverStartFailed,
    ]
    let last = observations.occurrences.last(beginnings + ends, member: member, in: recent)
    return last.map { beginnings.contains($0.kind) } ?? false
  }
}
