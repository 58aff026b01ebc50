import Algorithms
public import Model

extension Changes {
  /// The line that made the promoted member a synchronous standby; nil if it was none at the old primary's loss.
  ///
  /// Such a standby has received every commit that waited; in synchronous mode, Patroni promotes no other member.
  public func synchronousProof(of change: LeadershipChange) -> Occurrence? {
    guard !logEndsBeforeLoss(change) else { return nil }
    let before = Window.upTo(change.acquiredAt)
    let meanwhile = Window(from: change.faultAt, to: change.acquiredAt)
    // An agent that declines the election does not see its member as synchronous, whatever older lines say.
    let refusals = log.occurrences.of(.candidateRefused, member: change.newPrimary, in: meanwhile)
    guard refusals.allSatisfy({ [.waiting, .lostRace].contains($0.reason) }) else { return nil }
    let kinds: [EventKind] = [.replicationSyncChanged, .replicationSyncMissing, .serverParameterChanged]
    // Each term has its own synchronous standbys.
    let earlier = tracks.leadership.terms.last { $0.member != change.oldPrimary && $0.from < change.faultAt }
    let term = Window(from: earlier?.from ?? before.from, to: before.to)
    let reported = log.occurrences.of(kinds, member: change.oldPrimary, in: term)
    // Where Patroni logs the whole list of synchronous standbys, a standby that joins displaces no other.
    let isListed = reported.contains { $0.reason == .assigned && $0[.members] != nil }
    let ended = reported.last { !(isListed && $0.reason == .joined) && Self.ends($0, for: change.newPrimary) }
    // Of a quorum, any other standby may have confirmed a commit; only Patroni's own election makes up for that.
    let isElected =
      change.acquired?.kind == .leaderAcquired && !log.occurrences.contains(.operatorRequested, in: meanwhile)
    return reported.last { line in
      line.index > ended?.index ?? -1 && Self.names(change.newPrimary, in: line)
        && (isElected || line.mode != .quorum)
    }
  }

  /// The last line that changed a setting of a member's server, with its value; nil if that is the default again.
  public func lastChange(of setting: String, on member: String, upTo end: Instant) -> (value: String, by: Occurrence)? {
    let line = log.occurrences.of(.serverParameterChanged, member: member, in: .upTo(end)).last {
      $0[.setting] == setting
    }
    guard let line, let value = line[.value] else { return nil }
    return (value, line)
  }

  /// Whether the old primary's log ends minutes before its loss, so that a change of the standbys may be missing.
  private func logEndsBeforeLoss(_ change: LeadershipChange) -> Bool {
    guard let agent = tracks.agents[change.oldPrimary], agent.isRegular,
      let last = agent.signs.last(upTo: change.acquiredAt)
    else { return false }
    let times = tracks.coverage.times(of: last.source)
    let end = max(last.at, times[..<times.partitioningIndex { $0 > change.acquiredAt }].last ?? last.at)
    let loss = change.faultEvidence.first?.at ?? change.acquiredAt
    let renewed = tracks.lastRenewal(by: change.oldPrimary, upTo: change.acquiredAt) ?? loss
    return max(loss, renewed).seconds(since: end) > 4 * tracks.timing.ttl
  }

  private static func names(_ member: String, in occurrence: Occurrence) -> Bool {
    let names = occurrence[.members]?.split { ", []'\"".contains($0) }.map(String.init) ?? []
    return names.contains(member) && occurrence.kind == .replicationSyncChanged
  }

  /// Whether commits no longer wait for the member after this line.
  private static func ends(_ occurrence: Occurrence, for member: String) -> Bool {
    if occurrence.kind == .serverParameterChanged {
      let names = occurrence[.value]?.split { ", ()\"".contains($0) } ?? []
      return occurrence[.setting] == "synchronous_standby_names" && !names.contains { $0 == member || $0 == "*" }
    }
    guard occurrence.kind == .replicationSyncChanged else { return true }
    switch occurrence.reason {
    case .disabled, .inconsistent, .conflict, .removed: return true
    case .narrowed: return !names(member, in: occurrence)
    // A standby of a higher priority takes the place.
    case .joined: return occurrence.mode != .quorum && !names(member, in: occurrence)
    // PostgreSQL names one standby a line, Patroni all of them.
    case .assigned: return occurrence[.members] != nil && !names(member, in: occurrence)
    default: return false
    }
  }
}
