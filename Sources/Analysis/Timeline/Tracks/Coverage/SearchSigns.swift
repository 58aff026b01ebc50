import Algorithms
import Model

/// Recognizes the output of a search such as `grep`, which separates messages that are always written together.
struct SearchSigns {
  /// A kind of message, and the kinds of which at least one always accompanies it.
  private typealias Companions = (kind: EventKind, needs: [EventKind])

  let occurrences: Occurrences
  let end: Instant

  private static let standbyStart: [EventKind] = [.recoveryStandbyEntered, .serverStartFailed]
  private static let lastStop: [EventKind] = [.serverWasShutDown, .serverWasInterrupted]

  private static let ofServer: [Companions] = [
    (.serverStarting, lastStop + [.serverStartFailed]),
    (.serverWasShutDown, standbyStart + [.serverReady]),
    (.serverWasInterrupted, standbyStart + [.serverReady]),
    (.recoveryStandbyEntered, lastStop),
    (.serverReadyReadOnly, standbyStart),
    (.serverReadyReadOnly, [.recoveryConsistent]),
    (.recoveryLastTransaction, [.recoveryRedoDone]),
    (.timelineSelected, [.recoveryCompleted, .serverStartFailed]),
    (.timelineSelected, [.serverReady, .serverStartFailed]),
    (.recoveryCompleted, [.timelineSelected]),
  ]

  /// Patroni names the lock's owner before each result other than "no action", and its timeline before a rewind.
  private static let ofPatroni: [Companions] = [
    (.leaderRenewed, [.agentLockOwner]),
    (.timelineLocal, [.agentLockOwner]),
    (.rewindSucceeded, [.timelineLocal]),
  ]

  var arePresent: Bool { lacksCompanions || lacksStandbyRounds }

  /// Whether messages lack their companions throughout the log; at its edges, a single one may.
  private var lacksCompanions: Bool {
    // Nobody searches for Patroni's `postmaster pid=104`, so with that line the server's other lines went to a file.
    let server = occurrences.contains(.serverLaunched) ? [] : Self.ofServer.map(orphans)
    let patroni = Self.ofPatroni.map { orphans(of: $0).filter(\.isFromPatroni) }
    if server.contains(where: { $0.count > 1 }) { return true }
    let times = (server + patroni).joined().map(\.at).filter { $0 + Slack.report < end }
    guard let (first, last) = times.minAndMax() else { return false }
    return last > first + PatroniDefaults.lateRound
  }

  private func orphans(of message: Companions) -> [Occurrence] {
    occurrences.contains(message.needs, member: nil, in: nil) ? [] : occurrences.of(message.kind)
  }

  /// Whether only leaders have heartbeats, although a standby ran; a search for "lock" has this result.
  private var lacksStandbyRounds: Bool {
    let roles = occurrences.of(.agentHeartbeat).lazy.map(\.statedRole)
    guard !roles.isEmpty, roles.allSatisfy({ $0 == .leader }) else { return false }
    return occurrences.members.contains { hasRunAsStandby($0) || hasRoundWithoutResult($0) }
  }

  private func hasRunAsStandby(_ member: String) -> Bool {
    let start = occurrences.first(.replicationStreaming, .serverReadyReadOnly, member: member)
    guard let start else { return false }
    return occurrences.contains(.agentLockOwner, member: member, in: Window(from: start.at + Horizon.series, to: nil))
  }

  /// Whether Patroni logs another member as the lock owner twice in a row, without a round's result in between.
  private func hasRoundWithoutResult(_ member: String) -> Bool {
    // A warning ends no round.
    let lines = occurrences.list(ofMember: member).lazy.filter { $0.isFromPatroni && $0.event.level != .warning }
    return lines.adjacentPairs().contains { read, next in
      guard read.kind == .agentLockOwner, next.kind == .agentLockOwner, next.folded == nil else { return false }
      return read[.leader] != nil && read[.leader] != read[.name]
    }
  }
}

extension Occurrence {
  var isFromPatroni: Bool { role == .agent && component.name == ClusterManager.patroni.component }
}
