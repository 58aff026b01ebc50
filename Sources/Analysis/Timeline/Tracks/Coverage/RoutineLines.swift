import Algorithms
import Model

/// Whether the log has the lines that programs write in normal operation; without them, a pause proves nothing.
struct RoutineLines: Sendable {
  /// The members whose heartbeats a filter, `log.level` or `log.deduplicate_heartbeat_logs` has left out.
  let withoutRounds: Set<String>
  /// For each member, the times in which its heartbeats are missing although it ran.
  let holes: [String: [Window]]
  /// Whether the log is the output of a search for trouble, so that it shows no start and no recovery.
  let isSearchResult: Bool
  /// Whether a search or a person has selected the lines, so that a missing one proves nothing.
  let isSelection: Bool
  private let occurrences: Occurrences
  /// The members that log a heartbeat at a steady pace.
  private let steady: [Rounds]
  /// The long pauses of members that otherwise keep a pace; neither a log level nor deduplication causes those.
  private let breaksInPace: [[Window]]

  private static let kinds: [EventKind] = [
    .agentHeartbeat, .agentLockOwner, .clientWriteSucceeded, .clientReadSucceeded, .serverCheckpoint, .serverReady,
    .serverReadyReadOnly, .serverStarting, .clusterMemberListed,
  ]

  /// `isSearched` says that the input shows the command of a search.
  init(_ occurrences: Occurrences, whole: LogCoverage.Period, isSearched: Bool) {
    let all = occurrences.members.compactMap { Rounds(of: $0, in: occurrences) }
    let (kept, skipped) = (all.reduce(0) { $0 + $1.kept }, all.reduce(0) { $0 + $1.skipped.count })
    // If no member keeps a pace, heartbeats that end early were left out, and the members have not all stopped.
    let haveEnded = occurrences.last(.agentHeartbeat).map { beat in
      kept == 0 && whole.upperBound > beat.at + PatroniDefaults.loopWait + PatroniDefaults.lateRound
        && all.contains { $0.signs.last == beat }
    }
    let areAllThinned = (haveEnded ?? true) || (skipped > 0 && skipped >= kept)
    holes = Dictionary(uniqueKeysWithValues: all.map { ($0.member, $0.skipped) })
    let isLong = whole.seconds > Horizon.series
    // Lines picked by hand omit only what does not matter, whereas a filter or a cut may omit anything.
    let mayBePicked = Self.mayBePicked(occurrences)
    isSelection = isSearched || isLong && SearchSigns(occurrences: occurrences, end: whole.upperBound).arePresent
    let isFiltered = isSearched || isSelection && !mayBePicked
    isSearchResult = isFiltered || (isLong && !occurrences.contains(Self.kinds, member: nil, in: nil))
    let thinned = isFiltered || areAllThinned ? all : all.filter { !$0.isVerbose || $0.skipped.count > $0.kept + 1 }
    withoutRounds = Set(thinned.map(\.member))
    self.occurrences = occurrences
    let isExcerpt = mayBePicked && kept < Self.pickedRoundsLimit
    steady = areAllThinned || isFiltered || isExcerpt ? [] : all.filter { $0.kept > 0 }
    breaksInPace = isExcerpt ? [] : all.filter { $0.kept > 0 }.map(\.skipped)
  }

  /// Whether routine lines of some program were left out, so that a client's successes may be missing, too.
  var areThinned: Bool { isSearchResult || isSelection || !withoutRounds.isEmpty }

  /// Why all sources are silent in a time; nil if no Patroni would have logged in it.
  func interruption(during silence: LogCoverage.Period, hearings: [Hearing]) -> LogCoverage.Interruption? {
    if steady.isEmpty {
      // In a short log, cuts can leave fewer regular rounds than pauses, as a filter does.
      let middle = silence.lowerBound + silence.seconds / 2
      let isInBreak = breaksInPace.contains { pauses in
        pauses[..<pauses.partitioningIndex { $0.from > middle }].last?.contains(middle) == true
      }
      return isInBreak ? .possibleCut : nil
    }
    let isClientHeard = [Window.upTo(silence.lowerBound), Window(from: silence.upperBound, to: nil)].allSatisfy {
      occurrences.contains(.clientWriteSucceeded, .clientWriteFailed, in: $0)
    }
    let meanings = steady.compactMap { rounds -> LogCoverage.Interruption? in
      guard let next = rounds.signs.first(after: silence.upperBound - Slack.stamp) else { return nil }
      // After `--tail`, a busy log begins later than a quiet one, of which nothing is missing in between.
      if next == rounds.signs.first, !rounds.isStart(next) { return .possibleCut }
      if rounds.isStart(next) {
        // A start of Patroni does not explain a silence if the same source resumed long before that start.
        let firstRound = silence.upperBound...silence.upperBound + PatroniDefaults.loopWait
        let isHeardAtOnce = hearings[next.source]?.isBusy(in: firstRound) == true
        return isHeardAtOnce && next.at > firstRound.upperBound + PatroniDefaults.ttl ? .cut : nil
      }
      let resumption = Window(from: next.at, to: next.at + Slack.report)
      guard occurrences.contains(.agentSlow, member: rounds.member, in: resumption) else { return .cut }
      guard isClientHeard else { return nil }
      // A client is silenced only with the whole machine, after which everything wakes at once.
      return next.at <= silence.upperBound + Slack.step ? .possibleCut : .cut
    }
    return meanings.contains(.cut) ? .cut : meanings.first
  }

  private static let pickedRoundsLimit = 50

  /// Whether the log is short enough to have been picked by hand: at most 40 lines of members, and 80 of the cluster.
  private static func mayBePicked(_ occurrences: Occurrences) -> Bool {
    let lines = occurrences.all.lazy.filter { $0.role != .client && $0.kind != .agentHeartbeat }
    return lines.filter(\.isWrittenByMember).dropFirst(40).isEmpty && lines.dropFirst(80).isEmpty
  }
}

/// How regularly one Patroni logs its heartbeats.
private struct Rounds {
  let member: String
  /// Whether Patroni logs more than warnings.
  let isVerbose: Bool
  /// All lines of this Patroni.
  let signs: [Occurrence]
  /// How often a third heartbeat followed two at the same pace; a second one also follows any other message.
  private(set) var kept = 0
  /// The long pauses after which Patroni continued without a sign of a stall or a restart.
  private(set) var skipped: [Window] = []

  /// After this time without a round, Patroni has lost its keys in the DCS, in seconds.
  private static let longPause = PatroniDefaults.ttl + PatroniDefaults.loopWait
  /// What Patroni logs when it has stood still or starts again.
  private static let resumptionKinds: [EventKind] = [
    .agentSlow, .agentStarted, .agentServerDown, .serverStartRequested, .dcsReconnected, .dcsUnreachable, .dcsLeaseLost,
    .leaderRenewFailed, .leaderDemoting, .leaderDemoted, .leaderLost, .serverCrashRecovery, .rewindStarted,
  ]

  /// Nil if the member has no line of Patroni.
  init?(of member: String, in occurrences: Occurrences) {
    signs = occurrences.list(ofMember: member).filter { $0.role == .agent }
    guard signs.last?.isFromPatroni == true else { return nil }
    self.member = member
    isVerbose = signs.contains(where: \.isVerbose)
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
      } else {
        let resumption = Window(from: next.at, to: next.at + Slack.peer)
        if occurrences.contains(Self.resumptionKinds, member: member, in: resumption) { continue }
        skipped.append(Window(from: beat.at, to: next.at))
      }
    }
  }

  /// Whether a line after a pause is the first of a new process, which selects a server of the DCS without having lost one.
  func isStart(_ line: Occurrence) -> Bool {
    let first = signs.within(Window(from: line.at, to: line.at + Slack.report)).prefix(3)
    if first.contains(where: { $0.kind == .agentStarted || $0.kind == .agentServerDown }) { return true }
    return line.kind == .dcsReconnected && !first.contains { $0.kind == .dcsUnreachable }
  }
}
