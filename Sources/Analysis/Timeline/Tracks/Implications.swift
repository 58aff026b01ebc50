import Algorithms
import Model

/// What later lines presuppose, so that a trouble ends although its own closing line is missing.
///
/// | a later fact | presupposes |
/// | --- | --- |
/// | a table of a working cluster | each member runs, reaches the DCS and has its role; the leader holds the lock |
/// | a standby follows a newer timeline, or was rewound | the leader's promotion has ended |
/// | a Patroni has read the leader's timeline | the leader's server ran at that moment |
///
/// Such a fact shows that the trouble was over, and not when it ended.
struct Implications: Sendable {
  /// The rows of the last table, by member; empty unless it shows a working cluster and agrees with the lines before it.
  let rows: [String: Occurrence]
  let leadersRow: Occurrence?
  private let occurrences: Occurrences

  private static let namingTimelines: [EventKind] = [
    .timelineSelected, .timelineOfLeader, .timelineLocal, .replicationStreaming,
  ]

  init(_ occurrences: Occurrences, leadership: Leadership) {
    self.occurrences = occurrences
    let table: [Occurrence] = ClusterListing(occurrences)?.rowsOfWorkingCluster ?? []
    leadersRow = table.first.flatMap { Self.agrees($0, with: leadership, in: occurrences) ? $0 : nil }
    let agreeing: [Occurrence] = leadersRow == nil ? [] : table
    rows = Dictionary(agreeing.compactMap { row in row.member.map { ($0, row) } }) { $1 }
  }

  /// A table has no time, so only its leader and its timeline ID show that it is not older than the lines above it.
  private static func agrees(_ leadersRow: Occurrence, with leadership: Leadership, in occurrences: Occurrences) -> Bool
  {
    guard let term = leadership.terms.last, term.member == leadersRow.member,
      let listed = leadersRow.integer(.timeline),
      let lastLine = occurrences.all.last(where: { $0.member != nil && $0.role != .operation }),
      lastLine.index < leadersRow.index
    else { return false }
    // The DCS lists a dead leader as running until its key expires, so a line must show it alive after its loss.
    let stops: [EventKind] = [.runtimeExited, .agentStopping, .serverShutdownRequested, .serverShutDown]
    let since = Window(from: term.from, to: nil)
    let losses: [Occurrence] =
      occurrences.of(stops, member: term.member, in: since)
      + occurrences.of(.replicationBroken, .replicationConnectFailed, in: since).filter { $0.member != term.member }
    let own: Occurrence? = occurrences.last(of: term.member) { $0.isWrittenByMember && !stops.contains($0.kind) }
    let followed: Occurrence? = occurrences.last(.replicationStreaming, .timelineOfLeader)
    let lastAlive: Int = max(own?.index ?? -1, followed?.index ?? -1)
    guard losses.allSatisfy({ $0.index < lastAlive }) else { return false }
    // A leader that has stepped down begins another timeline when it leads again.
    let demotion: Occurrence? = term.ended.flatMap { $0.role == .agent ? $0 : nil }
    return occurrences.of(namingTimelines).allSatisfy { line in
      guard let timeline = line.integer(.timeline) else { return true }
      return line.index < demotion?.index ?? -1 ? timeline < listed : timeline <= listed
    }
  }

  /// The first line that presupposes the end of a promotion, before the next change of the leader.
  func proofOfPromotion(in term: LeaderTerm, until next: Instant?) -> Occurrence? {
    let during = Window(from: term.from, to: next)
    let selected: Int? = occurrences.first(.timelineSelected, member: term.member, in: during)?.integer(.timeline)
    // A standby can stream from a server that is still in recovery, but only on the old timeline.
    let old: Int? = occurrences.last(Self.namingTimelines, upTo: term.from - Slack.tick) {
      $0.integer(.timeline) != nil
    }?
    .integer(.timeline)
    let lowest: Int = selected ?? old.map { $0 + 1 } ?? .max
    let waiting: Occurrence? = occurrences.of(.serverRefusedWrite, .leaderRenewed, member: term.member, in: during).last
    {
      $0.kind == .serverRefusedWrite || $0.action == .promote || $0.action == .promotion
    }
    let followers: [Occurrence] = occurrences.of(.replicationStreaming, .timelineOfLeader, .rewindSucceeded, in: during)
    let follower: Occurrence? = followers.first { line in
      guard line.member != term.member, !line.isSaidByUpstream, line.index > waiting?.index ?? -1 else { return false }
      return line.kind == .rewindSucceeded || line.integer(.timeline) ?? 0 >= lowest
    }
    return follower ?? (next == nil ? leadersRow : nil)
  }

  /// When a standby's Patroni last asked the leader's server for its timeline.
  func lastAnswer(ofLeaderIn term: LeaderTerm) -> Instant? {
    guard term.ended == nil else { return nil }
    return occurrences.of(.timelineOfLeader, in: Window(from: term.from, to: nil)).last {
      $0.role == .agent && $0.member != term.member
    }?.at
  }

  /// The row that shows a part of a member's node at work; the leader's stands for the whole cluster.
  func row(showing part: TroubleRule.Part, of member: String?) -> Occurrence? {
    switch part {
    case .agent, .server, .replication, .dcs: member.map { rows[$0] } ?? leadersRow
    case .lock: leadersRow
    case .route, .pooler, .data: nil
    }
  }
}
