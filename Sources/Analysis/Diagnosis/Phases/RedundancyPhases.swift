import Model

// How the cluster got its redundancy back: lost members, diverged timelines and rejoins.

extension PhaseReader {
  static let redundancyMeanings: Glossary = """
    redundancy_lost: From the first failed member until all members stream again
      The cluster ran with fewer members than it should have. This often lasts much longer than the write outage.
      Why it happens: The old primary has to come back as a replica, which may need a person.
      In the logs: It begins when the member fails and ends when it streams for good. A stream that breaks off again
      does not count.
      What to do next: Monitor this time as well as the outage: a second failure during it may leave no member to take
      over.
      See rejoin, degraded
    rejoin: From the start of a failed member until it streams again
      The member runs again and catches up: crash recovery, pg_rewind or a new copy, then streaming.
      Why it happens: The time depends on the WAL to replay, on how much of the data differs, or on the size of the
      database.
      In the logs: From its first line after the outage to `started streaming WAL from primary`.
      What to do next: If it does not end, read the member's own PostgreSQL log: Patroni may report a diverged member as
      running.
      See member_start_failed, rewind_failed
    """

  var redundancyLost: Phase? {
    let lost = facts.draft.lostMembers
    guard !lost.isEmpty || facts.draft.has(.replicaTrouble) else { return nil }
    let from = facts.change?.faultAt ?? facts.draft.disturbances.first { $0.member == lost.first }?.start ?? facts.start
    let restored = facts.milestones.redundancyRestoredAt
    let to = edge(at: restored, .following)
    // After a takeover in return, the member that was lost first is the leader.
    let member: String? = lost.first { $0 != facts.newPrimary } ?? lost.first
    return phase(.redundancyLost, member: member, from: .init(from), to: to) {
      "\(lost.isEmpty ? "The standby" : lost.joined(separator: ", ")) did not replicate."
    }
  }

  var rejoins: [Phase] {
    facts.draft.lostMembers.compactMap { member in
      let after = Window(from: facts.draft.lossOf(member), to: facts.window.to)
      guard let start = facts.first(.launch, of: member, in: after) ?? facts.first(.lastStop, of: member, in: after)
      else { return nil }
      let back = facts.conditions.restoration(of: member, after: after.from)
      let to = edge(at: back, .following)
      return phase(.rejoin, member: member, from: Edge(start), to: to) {
        "\(member) was starting and did not replicate from the new primary yet."
      }
    }
  }

  /// From the fork, or the first line that shows it, until the member has the primary's history.
  func timelineSplit(_ split: TimelineFork) -> Phase {
    let change = facts.change
    let begun = change.flatMap { facts.first(.newTimeline, of: $0.newPrimary) }
    let reported = split.evidence.first
    let since = change?.acquiredAt ?? reported?.at ?? facts.start
    let later = Window(from: since, to: facts.window.to)
    let healed = facts.first(.newData, of: split.member, in: later)
    let back = healed == nil ? facts.conditions.restoration(of: split.member, after: since) : nil
    let from = begun.map { Edge($0) } ?? Edge(since, by: change?.acquired ?? reported)
    let to = healed.map { Edge($0) } ?? edge(at: back, .following)
    return phase(.timelineSplit, member: split.member, from: from, to: to) {
      "\(split.member) had WAL that is not part of the primary's history."
    }
  }
}
