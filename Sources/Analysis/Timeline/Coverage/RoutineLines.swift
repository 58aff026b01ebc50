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
  private let occurrences: Occurrences
  /// The members that log a heartbeat at a steady pace.
  private let steady: [String]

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
    holes = Dictionary(uniqueKeysWithValues: all.map { ($0.member, $0.skipped) })
    let isLong = whole.seconds > Horizon.series
    // Whoever picks lines by hand leaves out what does not matter, while a filter or a cut takes no such care.
    let ofMembers = occurrences.all.lazy.filter { $0.isWrittenByMember && $0.kind != .agentHeartbeat }
    let mayBePicked = ofMembers.dropFirst(Self.mostPicked).isEmpty
    let isFiltered = isLong && !mayBePicked && Self.lacksCompanions(occurrences)
    isSearchResult = isFiltered || isLong && !occurrences.contains(Self.kinds, member: nil, in: nil)
    withoutRounds = Set(
      all.filter { isFiltered || areAllThinned || !$0.isVerbose || $0.skipped.count > $0.kept + 1 }.map(\.member)
    )
    self.occurrences = occurrences
    steady = areAllThinned || isFiltered || mayBePicked ? [] : all.filter { $0.kept > 0 }.map(\.member)
  }

  /// Whether a silence of all sources was cut out: a Patroni logs on both sides, and has neither hung nor started.
  func isCut(_ silence: LogCoverage.Period) -> Bool {
    let before = Window(from: silence.lowerBound - PatroniDefaults.lateRound, to: silence.lowerBound + Slack.stamp)
    let after = Window(from: silence.upperBound - Slack.stamp, to: silence.upperBound + PatroniDefaults.lateRound)
    let edges = Window(from: silence.lowerBound, to: silence.upperBound).widened(bySeconds: Slack.report)
    return steady.contains { member in
      let lines = occurrences.list(ofMember: member)
      return [before, after].allSatisfy { side in lines.within(side).contains { $0.role == .agent } }
        && !occurrences.contains(.agentSlow, .agentStarted, .runtimeExited, member: member, in: edges)
    }
  }

  /// Nobody picks so many lines of members by hand.
  private static let mostPicked = 40

  /// Whether a long log lacks, throughout, a message that PostgreSQL always writes beside one that is there.
  private static func lacksCompanions(_ occurrences: Occurrences) -> Bool {
    // Nobody searches for the postmaster's id, so here the server's other lines went to a file.
    guard !occurrences.contains(.serverLaunched) else { return false }
    let startOfStandby: [EventKind] = [.recoveryStandbyEntered, .serverStartFailed]
    let companions: [(kind: EventKind, needs: [EventKind])] = [
      (.serverReadyReadOnly, startOfStandby),
      (.serverStarting, [.serverWasShutDown, .serverWasInterrupted, .serverStartFailed]),
      (.serverWasShutDown, startOfStandby + [.serverReady]), (.serverWasInterrupted, startOfStandby + [.serverReady]),
      (.recoveryCompleted, [.timelineSelected]), (.timelineSelected, [.serverReady, .serverStartFailed]),
    ]
    // The log may begin or end between the two.
    let isMissing = companions.contains {
      occurrences.of($0.kind).count > 1 && !occurrences.contains($0.needs, member: nil, in: nil)
    }
    // Patroni logs a standby that runs in every round, as it does the leader.
    let roles = occurrences.of(.agentHeartbeat).lazy.map(\.statedRole)
    let lacksStandbys =
      !roles.isEmpty && roles.allSatisfy { $0 == .leader }
      && occurrences.of(.replicationStreaming, .serverReadyReadOnly).contains { start in
        let later = Window(from: start.at + Horizon.series, to: nil)
        return start.member != nil && occurrences.contains(.agentLockOwner, member: start.member, in: later)
      }
    return isMissing || lacksStandbys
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
