import Algorithms
package import Model

/// A synchronous standby that fell silent with its stream open, until its key expired and the leader replaced it.
///
/// Commits wait all that time if its whole host stood still. If only Patroni did, the lines are the same.
package struct SynchronousStall {
  /// The last line of the standby's agent.
  package let last: Occurrence
  /// The leader's `Updating synchronous privilege temporarily from ['pg2'] to []`.
  package let replacement: Occurrence
  /// Nil if the standby never logs again.
  let wokeAt: Instant?

  package var window: Window { Window(from: last.at, to: replacement.at) }
}

extension ClusterTracks {
  package func synchronousStalls(of member: String) -> [SynchronousStall] {
    guard let agent = agents[member], agent.isRegular else { return [] }
    return log.occurrences.of(.replicationSyncChanged).adjacentPairs().compactMap { naming, replacement in
      guard [.narrowed, .removed].contains(replacement.reason), naming.member == replacement.member,
        isSynchronous(member, at: naming.at), !isSynchronous(member, at: replacement.at),
        let silence = agent.silence(reaching: replacement.at), let last = agent.lastSign(upTo: replacement.at)
      else { return nil }
      // The end of a stream is noticed within a round, and after a longer silence lines are missing.
      let seconds: Double = replacement.at.seconds(since: last.at)
      guard seconds > agent.pace.overdue, seconds <= agent.pace.expiry + 2 * timing.round else { return nil }
      return SynchronousStall(last: last, replacement: replacement, wokeAt: silence.to)
    }
  }

  package func isSynchronous(_ member: String, at instant: Instant) -> Bool {
    let names: [String] = synchronousStandbys(upTo: instant) ?? []
    return names.contains { log.directory.canonical($0) == member }
  }
}
