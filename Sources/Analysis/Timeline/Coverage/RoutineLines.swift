import Algorithms
import Model

/// Whether the lines are there that programs write while all is well; without them a pause tells nothing.
struct RoutineLines: Sendable {
  /// The members whose heartbeats a filter, `log.level` or `log.deduplicate_heartbeat_logs` has left out.
  let withoutRounds: Set<String>
  /// For each member, the times in which its heartbeats are missing although it ran.
  let holes: [String: [Window]]
  /// Whether somebody has searched the log for trouble, so that it shows no start and no recovery.
  let isSearchResult: Bool

  private static let kinds: [EventKind] = [
    .agentHeartbeat, .agentLockOwner, .clientWriteSucceeded, .clientReadSucceeded, .serverCheckpoint, .serverReady,
    .serverReadyReadOnly, .serverStarting, .clusterMemberListed,
  ]

  init(_ occurrences: Occurrences, whole: LogCoverage.Period) {
    let all = occurrences.members.compactMap { Rounds(of: $0, in: occurrences) }
    let (kept, skipped) = (all.reduce(0) { $0 + $1.kept }, all.reduce(0) { $0 + $1.skipped.count })
    // If nobody keeps a pace, it is not the members that have all stopped, but their heartbeats.
    let haveEnded = occurrences.last(.agentHeartbeat).map { beat in
      kept == 0 && whole.upperBound > beat.at + PatroniDefaults.loopWait + PatroniDefaults.lateRound
        && all.contains { $0.last == beat }
    }
    let areAllThinned = haveEnded ?? true || skipped > 0 && skipped >= kept
    withoutRounds = Set(all.filter { areAllThinned || !$0.isVerbose || $0.skipped.count > $0.kept + 1 }.map(\.member))
    holes = Dictionary(uniqueKeysWithValues: all.map { ($0.member, $0.skipped) })
    isSearchResult = whole.seconds > Horizon.series && !occurrences.contains(Self.kinds, member: nil, in: nil)
  }
}

/// What follows the heartbeats of one Patroni.
private struct Rounds {
  let member: String
  /// Whether it logs more than warnings.
  let isVerbose: Bool
  let last: Occurrence
  /// How often a third heartbeat followed two at the same pace; a second one also follows any other message.
  private(set) var kept = 0
  /// The long pauses after which it went on as if there had been none.
  private(set) var skipped: [Window] = []

  /// After this time without a round, Patroni has lost its keys in the DCS, in seconds.
  private static let longPause = PatroniDefaults.ttl + PatroniDefaults.loopWait
  /// What Patroni logs when it has stood still or starts again.
  private static let returns: [EventKind] = [
    .agentSlow, .agentStarted, .agentServerDown, .serverStartRequested, .dcsReconnected, .dcsUnreachable, .dcsLeaseLost,
    .leaderRenewFailed, .leaderDemoting, .leaderDemoted, .leaderLost, .serverCrashRecovery, .rewindStarted,
  ]

  /// Nil if the member has no line of Patroni.
  init?(of member: String, in occurrences: Occurrences) {
    let signs = occurrences.list(ofMember: member).filter { $0.role == .agent }
    guard let last = signs.last, last.component.name == ClusterManager.patroni.component else { return nil }
    self.member = member
    isVerbose = signs.contains(where: \.isVerbose)
    self.last = last
    var pace: Double?
    // Before version 2.1, Patroni names the lock's owner in every round.
    for (beat, next) in signs.lazy.filter({ $0.kind != .agentLockOwner }).adjacentPairs()
    where beat.kind == .agentHeartbeat {
      let pause = next.at.seconds(since: beat.at)
      guard pause > Slack.burst else { continue }
      let before = exchange(&pace, with: next.kind == .agentHeartbeat ? pause : nil)
      if let run = next.folded {
        kept += min(run.count, .init(Int32.max))
      } else if pause <= Self.longPause {
        if let before, let pace, abs(pace - before) < Slack.stamp { kept += 1 }
      } else if !occurrences.contains(Self.returns, member: member, in: Window(from: next.at, to: next.at + Slack.peer))
      {
        skipped.append(Window(from: beat.at, to: next.at))
      }
    }
  }
}
