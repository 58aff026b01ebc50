import Algorithms
import Model

/// Says why the new primary lacks confirmed writes, and which setting prevents that.
struct LossReason {
  private typealias Statement = (sentence: String, lines: [Occurrence])

  let facts: IncidentFacts
  let lost: LostWrites

  /// Nil unless a line or the WAL points to a loss, and shows its reason.
  var why: LostWrites.Why? {
    guard let change = facts.change, lost.verdict == .confirmed || lost.verdict == .possible else { return nil }
    let isSuspected: Bool = lost.verdict == .confirmed || lost.lower != 0 || lost.wal?.hasCommits == true
    guard isSuspected, let (sentence, lines) = secondPrimary(change) ?? replication(change) else { return nil }
    return LostWrites.Why(text: Unnamed.capitalised(sentence), evidence: lines.map(facts.tracks.evidence))
  }

  /// When the old primary confirmed the last write that is known to be lost.
  private var lastLostWrite: Instant? {
    lost.wal?.to ?? lost.ofLoggedClients?.clients.compactMap(\.last?.at).max()
  }

  private func secondPrimary(_ change: LeadershipChange) -> Statement? {
    // The WAL's times are those of the old primary's own commits, while a client may have reached either member.
    let isOwnCommit: Bool = lost.wal?.to.map { $0 > change.acquiredAt + Slack.stamp } ?? false
    let isInOverlap: Bool = facts.overlap?.isProven == true && lastLostWrite.map { $0 > change.acquiredAt } == true
    guard isOwnCommit || isInOverlap else { return nil }
    let sentence: String = "\(change.oldPrimary) went on committing after \(change.newPrimary) had taken over."
    let setting: String = facts.tracks.manager == .patroni ? " Patroni's watchdog (mode: required) prevents this." : ""
    return (sentence + setting, [change.acquired].compactMap(\.self))
  }

  private func replication(_ change: LeadershipChange) -> Statement? {
    let lag: Occurrence? = facts.episode(.declinedElection, of: change.newPrimary)?.because(.lag)?.last
    let broken: Occurrence? = facts.tracks.unreplicatedLead(before: change)?.broken
    let clauses: [String?] = [
      broken.map { "\(change.newPrimary) had not replicated since \($0.at.timeOfDay.prefix(8))" },
      lag.map { _ in "\(change.newPrimary) lagged by more than maximum_lag_on_failover" },
    ]
    let gap: Statement? = missedTime(change)
    guard let reason = gap?.sentence ?? clauses.compacted().first else { return nil }
    let lines: [Occurrence] = (gap?.lines ?? []) + [broken, lag].compactMap(\.self)
    return ("\(reason). \(setting(against: change))", lines)
  }

  /// PostgreSQL replays all WAL that it has before a promotion, so later commits had not arrived.
  private func missedTime(_ change: LeadershipChange) -> Statement? {
    let replay = ReplayEnd(at: change, until: facts.window.to, in: facts.changes)
    guard let last = lastLostWrite else { return nil }
    guard let replay else {
      guard let first = lost.wal?.from else { return nil }
      return (missed(from: first, to: last, change), [])
    }
    return replay.printed <= last ? (missed(from: replay.printed, to: last, change), [replay.line]) : nil
  }

  private func missed(from start: Instant, to end: Instant, _ change: LeadershipChange) -> String {
    "\(change.newPrimary) had received no commit of \(change.oldPrimary)'s last "
      + "\(durationText(max(0.001, end.seconds(since: start)))), from \(start.timeOfDay.prefix(8)) on"
  }

  private func setting(against change: LeadershipChange) -> String {
    if lost.wal?.wasSynchronous == true || facts.wereCommitsSynchronous(before: change) {
      return "With synchronous_commit = on in every session, none of them would have been confirmed."
    }
    guard facts.tracks.manager == .patroni else { return "Synchronous replication prevents this." }
    let commit = facts.changes.lastChange(of: "synchronous_commit", on: change.oldPrimary, upTo: change.acquiredAt)
    if facts.changes.synchronousProof(of: change) != nil, commit != nil {
      return "synchronous_commit = on prevents this."
    }
    let isModeOn: Bool = facts.tracks.synchronousStandbys(upTo: change.faultAt) != nil
    // A log without a line about synchronous mode does not show that it was off.
    let mode: String = isModeOn ? "synchronous_mode_strict" : "synchronous_mode"
    return "Patroni's \(mode) prevents this, if synchronous_commit is on."
  }
}
