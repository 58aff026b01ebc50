import Algorithms
public import Model

/// When one standby replicated.
public struct ReplicationHistory: Sendable {
  /// Spans of streaming, without those that ended within ten seconds.
  public let streams: [Window]
  let track: Track<ReplicationState>
  /// The lines that show replication broken, in time order.
  let breaks: [Occurrence]

  init(of member: String, in occurrences: Occurrences, coverage: LogCoverage) {
    let lines = occurrences.list(ofMember: member)
    let heardUntil = coverage.end(of: lines.last { $0.role == .server })
    track = Track(lines, lifetime: { _ in .lasts(until: heardUntil) }, claim: Claim.of)
    breaks = lines.filter { line in
      let state = Claim<ReplicationState>.of(line)?.state
      return state == .broken || state == .diverged || state == .idle && line.kind == .runtimeExited
    }
    streams = Self.lasting(track.spans, logEnd: occurrences.all.last?.at)
  }

  /// Omits streams that ended at once, and a recent last stream that retries a failed one on the same timeline.
  private static func lasting(_ spans: [StateSpan<ReplicationState>], logEnd: Instant?) -> [Window] {
    var lastFailed = false
    var lastTimeline: String?
    return spans.indices.filter { spans[$0].state == .streaming }.compactMap { index in
      let (stream, pause) = (spans[index].window, spans[(index + 1)...].prefix { $0.state != .streaming })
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
      ?? track.spans.last.flatMap { $0.state == .restoring && $0.from >= instant ? $0.from : nil }
  }

  /// Whether the member streams at the end of the log.
  public var isStreamingAtEnd: Bool { streams.last.map { $0.to == nil } ?? false }

  /// The last line in which the standby's server reports a replication failure.
  public var lastBreak: Occurrence? { breaks.last { $0.kind != .runtimeExited } }
}

extension ClusterTracks {
  /// The line in which the later primary stopped replicating, and a line that shows the old primary working after it.
  package func unreplicatedLead(before change: LeadershipChange) -> (broken: Occurrence, work: Occurrence)? {
    let (old, new) = (change.oldPrimary, change.newPrimary)
    let stream = replication[new]?.track.spans.last(upTo: change.faultAt).flatMap {
      $0.state == .broken ? $0.began : nil
    }
    let stop = servers[new]?.spans.last(upTo: change.faultAt).flatMap { $0.state == .down ? $0.began : nil }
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

  /// The time before each stream in which a standby may be refused, as the leader makes its slot only in the next round.
  package func waitsForSlots(in window: Window) -> [Window] {
    replication.values.flatMap(\.streams).filter { window.contains($0.from) }.map {
      Window(from: $0.from - timing.round - Slack.report, to: $0.from)
    }
  }

  package func hasStartedStream(on member: String, in window: Window) -> Bool {
    log.occurrences.contains(.replicationStreaming, member: member, in: window)
  }

  /// The last synchronous standbys that the leader named before it was lost.
  public func synchronousStandbys(upTo loss: Instant) -> [String]? {
    let last = log.occurrences.last(.replicationSyncChanged, in: .upTo(loss))
    guard let last, last.reason != .disabled else { return nil }
    if last.reason == .removed { return [] }
    guard let members = last[.members] else { return last.reason == .narrowed ? [] : nil }
    let names = members.split { ", '\"[]".contains($0) }.map(String.init)
    return names.isEmpty || names == ["*"] ? nil : names
  }
}
