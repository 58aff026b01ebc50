import Algorithms
public import Model

/// The timelines before and after a failover, from the new primary's lines or those of its standbys.
public struct TimelineIDs {
  public let from: Int?
  public let to: Int?
  /// The line that shows the new timeline.
  public let by: Occurrence?

  /// Lines in which standbys name the primary's timeline.
  private static let standbyReports: [EventKind] = [.timelineOfLeader, .replicationStreaming, .timelineFetching]

  public init(of change: LeadershipChange, in whole: Window, _ tracks: ClusterTracks) {
    // An open incident reaches beyond the next takeover, whose timeline belongs to another change.
    let next = tracks.leadership.terms.first { $0.from > change.acquiredAt && $0.member != change.newPrimary }
    let incident = Window(from: whole.from, to: [whole.to, next.map { $0.from - Slack.tick }].compacted().min())
    let (window, occurrences) = (Window(from: change.faultAt, to: incident.to), tracks.log.occurrences)
    let reported = occurrences.of(Self.standbyReports, in: window)
      .filter { !$0.isSaidByUpstream && $0.member != change.newPrimary }
    let newest = reported.compactMap { $0.integer(.timeline) }.max()
    let selected =
      occurrences.last(.timelineSelected, in: incident) ?? reported.first { $0.integer(.timeline) == newest }
    let new = selected?.integer(.timeline)
    (to, by) = (new, selected)
    let start = selected.map { $0.kind == .timelineSelected ? $0.at : change.acquiredAt } ?? change.acquiredAt
    let naming: [EventKind] = [
      .timelineSelected, .replicationStreaming, .clusterMemberListed, .timelineOfLeader, .timelineEnded,
    ]
    let known = occurrences.last(naming, upTo: start) { line in
      // If clocks differ, another member's first line about the new timeline may seem to come before its choice.
      line.at < start && line.integer(.timeline).map { $0 < new ?? .max } == true
    }
    // The old primary comes back with the timeline that it had before.
    let left = occurrences.first(.timelineLocal, .timelineEnded, in: window)
    from = (known ?? left).flatMap { $0.integer(.timeline) }.flatMap { $0 < new ?? .max ? $0 : nil }
  }
}

extension Changes {
  /// The last line up to an instant that shows which timeline the cluster was on.
  public func knownTimeline(upTo instant: Instant) -> Occurrence? {
    let kinds: [EventKind] = [.clusterMemberListed, .replicationStreaming, .timelineOfLeader, .timelineSelected]
    return log.occurrences.last(kinds, upTo: instant) {
      $0.integer(.timeline) != nil && ($0.kind != .timelineSelected || $0.at < instant - Slack.step)
    }
  }

  /// The leader's timeline, by lines that were written since it took over.
  public func timelineID(of leader: String) -> Int? {
    let terms = tracks.leadership.terms
    let before = terms.lastIndex { $0.member != leader }
    let term = before.map { Window(from: terms[$0 + 1].from, to: nil) }
    // The server may be promoted before a line shows that the member leads.
    let promotion = before.map { Window(from: terms[$0].from, to: nil) }
    let own =
      log.occurrences.of(.timelineSelected, member: leader, in: promotion)
      + log.occurrences.of(.clusterMemberListed, member: leader, in: term)
    let reported = own.filter { $0.fields.integer(.timeline) != nil }.max { $0.index < $1.index }
    // The highest timeline is the leader's, as a diverged member streams on its old one for a moment.
    let seen =
      log.occurrences.of(.replicationStreaming, .timelineOfLeader, in: term)
      + log.occurrences.of(.timelineDiverged, in: term).filter { $0.reason == .forkedBefore }
    return reported?.fields.integer(.timeline) ?? seen.compactMap { $0.fields.integer(.timeline) }.max()
  }

  /// The position in a member's last `redo done at 0/3014450` within a window.
  package func endOfReplay(on member: String, in window: Window) -> String? {
    log.occurrences.last(.recoveryRedoDone, member: member, in: window)?[.lsn]
  }
}
