import Algorithms
public import Model

/// When one standby replicated.
public struct ReplicationHistory: Sendable {
  /// Spans of streaming, without those that ended within ten seconds.
  public let streams: [Window]
  let track: Track<ReplicationState>
  /// In time order.
  let changes: [StateChange<ReplicationState>]
  /// The last change, if its state holds at the end of the log.
  let currentChange: StateChange<ReplicationState>?
  /// The lines that show replication broken, in time order.
  let breaks: [Occurrence]

  init(of member: String, in occurrences: Occurrences, coverage: LogCoverage) {
    let lines = occurrences.list(ofMember: member)
    let lastLine = lines.last { $0.role == .server }
    let heardUntil = coverage.end(of: lastLine)
    // A standby logs each attempt that fails, so in a filtered log its trouble holds only as long as these go on.
    let expiring: [ReplicationState] =
      coverage.routine.withoutRounds.contains(member) ? [.broken, .diverged, .waiting] : []
    track = Track(
      lines,
      in: coverage.reach(of: lastLine?.source),
      lifetime: { expiring.contains($0) ? .bridges(coverage.timing.ttl) : .lasts(until: heardUntil) },
      claim: Claim.of
    )
    changes = track.changes
    let hasExpired = track.end.provenState == nil && changes.last.map { expiring.contains($0.state) } == true
    currentChange = hasExpired || track.end.loggedState == nil ? nil : changes.last
    breaks = lines.filter { line in
      let state = Claim<ReplicationState>.of(line)?.state
      return state == .broken || state == .diverged || state == .idle && line.kind == .runtimeExited
    }
    streams = Self.lasting(changes, logEnd: occurrences.all.last?.at)
  }

  /// Omits streams that ended at once, and a recent last stream that retries a failed one on the same timeline.
  private static func lasting(_ spans: [StateChange<ReplicationState>], logEnd: Instant?) -> [Window] {
    var lastFailed = false
    var lastTimeline: String?
    return spans.indices.filter { spans[$0].state == .streaming }.compactMap { index in
      let (stream, pause) = (spans[index].untilNext, spans[(index + 1)...].prefix { $0.state != .streaming })
      let isShort = stream.seconds.map { $0 < ServerTime.streamTrial } ?? false
      let timeline = spans[index].began?[.timeline]
      let isSameAttempt = exchange(&lastTimeline, with: timeline) == timeline
      let isRecent = (logEnd ?? stream.from).seconds(since: stream.from) < ServerTime.streamTrial
      let isUnproven = lastFailed && isSameAttempt && stream.to == nil && isRecent
      // A stream that the upstream ends regularly, as at the end of a timeline, or an operator, has not failed.
      let isRegular = [.replicationTerminated, .serverShutdownRequested].contains(pause.first?.began?.kind)
      lastFailed = isShort && (!isRegular || pause.last?.state == .diverged)
      return isShort || isUnproven ? nil : stream
    }
  }

  /// When the standby first received WAL after an instant: from a stream that lasted, or from the archive.
  public func lastingStream(after instant: Instant) -> Instant? {
    streams[streams.partitioningIndex { $0.from >= instant }...].first?.from
      ?? changes.last.flatMap { $0.state == .restoring && $0.from >= instant ? $0.from : nil }
  }

  /// Whether the member streams at the end of the log.
  public var isStreamingAtEnd: Bool { currentChange != nil && streams.last.map { $0.to == nil } == true }

  /// Whether the log shows how the standby gets its WAL at the end.
  package var isKnownAtEnd: Bool { currentChange != nil }

  /// The last line in which the standby's server reports a replication failure.
  public var lastBreak: Occurrence? { breaks.last { $0.kind != .runtimeExited } }
}

extension ClusterTracks {
  /// The line in which the later primary stopped replicating, and a line that shows the old primary working after it.
  package func unreplicatedLead(before change: LeadershipChange) -> (broken: Occurrence, work: Occurrence)? {
    let (old, new) = (change.oldPrimary, change.newPrimary)
    let stream = replication[new]?.changes.last(upTo: change.faultAt).flatMap {
      $0.state == .broken ? $0.began : nil
    }
    let stop = servers[new]?.changes.last(upTo: change.faultAt).flatMap { $0.state == .down ? $0.began : nil }
    let end = change.faultEvidence.first.flatMap { $0.member == old && $0.showsWorkUntilLoss ? $0 : nil }
    guard let work = end ?? agents[old]?.lastLead(in: .upTo(change.faultAt)) else { return nil }
    // A standby that is killed logs nothing but its next start.
    let isKilled =
      agents[new]?.silence(reaching: work.at) != nil
      && agents[new]?.starts.after(work.at).upTo(change.acquiredAt).isEmpty == false
    guard let broken = stream ?? stop ?? (isKilled ? log.lastSign(of: new, upTo: work.at) : nil),
      work.earliest > broken.latest + Slack.report
    else { return nil }
    // A later stream may have come from another standby, which had no more.
    let hasNoNewCommit = lastCommit(of: old, replacedAt: change.acquiredAt).map { $0.at <= broken.latest } == true
    let hasStreamed = hasStartedStream(on: new, in: Window(from: change.faultAt, to: change.acquiredAt))
    return hasStreamed && !hasNoNewCommit ? nil : (broken, work)
  }

  package func hasStartedStream(on member: String, in window: Window) -> Bool {
    log.occurrences.contains(.replicationStreaming, member: member, in: window)
  }

  /// The last synchronous standbys that the leader named before it was lost.
  public func synchronousStandbys(upTo loss: Instant) -> [String]? {
    let last = log.occurrences.last(.replicationSyncChanged, in: .upTo(loss))
    guard let last, last.reason != .disabled else { return nil }
    if last.reason == .removed { return [] }
    guard let names = last.listedMembers else { return last.reason == .narrowed ? [] : nil }
    return names.isEmpty || names == ["*"] ? nil : names
  }
}

extension Occurrence {
  /// The names in its field `members`, which Python or PostgreSQL has quoted.
  var listedMembers: [String]? { self[.members]?.split { ", '\"[]".contains($0) }.map(String.init) }
}
