import Model

/// Finds the trouble of one member while it is not the leader.
struct ReplicaTrouble: ReadsConditions {
  let member: String
  let conditions: Conditions

  var occurrences: Occurrences { log.occurrences }

  /// All of the member's disturbances, with overlapping ones merged.
  var all: [Disturbance] {
    var merged: [Disturbance] = []
    let found = [downs, silences, longStarts, stuckRecoveries, failures, breaks, leftBehind, standstills].joined()
    for next in found.sorted(by: { $0.start < $1.start }) {
      if let last = merged.indices.last, merged[last].window.overlaps(next.window) {
        merged[last].evidence += next.evidence
        merged[last].window = merged[last].window.around([next.window])
      } else {
        merged.append(next)
      }
    }
    // Any other trouble has a line that dates it better than a silence.
    return merged + stalls.filter { stall in !merged.contains { $0.window.overlaps(stall.window) } } + lags
  }

  func trouble(from start: Instant, to end: Instant?, by evidence: Occurrence?...) -> Disturbance {
    Disturbance(.replicaTrouble, of: member, in: Window(from: start, to: end), by: evidence)
  }

  /// Whether the member held the lock, or was the last known primary if the log has no leader.
  func isLeader(at instant: Instant) -> Bool {
    guard tracks.leadership.terms.isEmpty else { return tracks.leadership.leader(at: instant) == member }
    let past = tracks.servers[member]?.changes.within(Window(from: Window.always.from, to: instant))
    return past?.last { [.primary, .recovery].contains($0.state) }?.state == .primary
  }

  /// Whether the cluster is only being initialised, so that failures are no replica trouble.
  var isInitialising: Bool {
    tracks.leadership.terms.isEmpty
      && (occurrences.contains(.bootstrapStarted, .bootstrapFailed, .bootstrapWaiting)
        || DisturbanceFinder(conditions: conditions).bootstrapFailure != nil)
  }

  /// When the member replicates again, or leads; nil if it never does.
  func recovery(after instant: Instant) -> Instant? {
    let stream = tracks.replication[member]?.lastingStream(after: instant)
    let leads = tracks.servers[member]?.openings.first(after: instant)?.from
    if let found = [stream, leads].compactMap({ $0 }).min() { return found }
    guard tracks.servers[member]?.hasServerLog == false, !conditions.showsReplication(of: member) else { return nil }
    return tracks.agents[member]?.heartbeats.first(after: instant)?.at
  }

  /// Whether the member is being built: its data was copied, and it never replicated before.
  func isBeingBuilt(at instant: Instant) -> Bool {
    let before = Window(from: instant - ServerTime.start, to: instant)
    return tracks.replication[member]?.streams.contains { $0.from < instant } != true
      && occurrences.contains(.cloneStarted, .cloneSucceeded, member: member, in: before)
  }

  /// Whether the leader kept working after a line, so that the trouble is the replica's.
  func isWorking(_ leader: String, after trouble: Occurrence) -> Bool {
    tracks.isLogging(leader) ? isSeenWorking(leader, after: trouble) : isNamedByOthers(leader, from: trouble.at)
  }

  private func isSeenWorking(_ leader: String, after trouble: Occurrence) -> Bool {
    guard let history = tracks.servers[leader] else { return false }
    let start = trouble.at
    let end = min(start + Self.patience, log.lastAt)
    let span = Window(from: start - Slack.step, to: end)
    let soon = Window(from: start, to: start + tracks.timing.ttl)
    let isStandby = tracks.leadership.terms.last(upTo: start)?.isStandbyLeader == true
    guard isLeaderUnchanged(in: span), history.state(at: start).isWritable || isStandby,
      history.changes.within(span).allSatisfy(\.state.isWritable), let agent = tracks.agents[leader]
    else { return false }
    return agent.heartbeats.within(soon).contains { beat in
      let age = beat.at.seconds(since: start)
      return age < tracks.timing.ttl && age > tracks.clockDoubt(between: beat, trouble)
    }
  }

  /// Whether other members still name a leader without a log after its lock would have expired.
  private func isNamedByOthers(_ leader: String, from start: Instant) -> Bool {
    let end = start + tracks.timing.ttl + tracks.timing.retryTimeout
    let next = occurrences.first(.agentHeartbeat, .agentLockOwner, in: Window(from: end, to: nil))
    return isLeaderUnchanged(in: Window(from: start - Slack.step, to: end))
      && next?[.leader].flatMap(log.directory.canonical) == leader
  }

  private func isLeaderUnchanged(in span: Window) -> Bool {
    !tracks.leadership.terms.within(span).contains { $0.from > span.from && $0.beginning != .found }
  }

  /// A shorter break of the stream is no trouble, in seconds.
  static let patience = 15.0
}
