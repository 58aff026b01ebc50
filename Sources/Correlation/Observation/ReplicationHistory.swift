import Algorithms
public import Model

/// When one standby replicated.
public struct ReplicationHistory: Sendable {
  /// Spans of streaming, without those that ended within ten seconds.
  public let streams: [Window]
  /// Whether the log shows the beginning of a stream, however short.
  let hasStreamed: Bool
  /// Breaks of the stream, in time order.
  public let breaks: [Occurrence]

  /// `isDiverged` says that the server found its timeline forked afterwards, and was not restarted since.
  private typealias Stream = (start: Occurrence, end: Occurrence?, isDiverged: Bool)

  public init(of member: String, in occurrences: Occurrences) {
    var streams: [Stream] = []
    var breaks: [Occurrence] = []
    let kinds: [EventKind] = [
      .replicationStreaming, .replicationBroken, .replicationTerminated, .replicationReceiverStopped,
      .replicationConnectFailed, .replicationWALMissing, .replicationSlotLost, .replicationAhead,
      .faultSystemIDMismatch, .timelineDiverged, .serverShutdownRequested, .serverShutDown, .runtimeExited,
      .serverStarting,
      .serverWasInterrupted, .replicationSlotChanged,
    ]
    // A stream that ends because the server stops or starts did not break.
    let ends: Set<EventKind> = [.serverShutdownRequested, .serverShutDown, .serverStarting, .serverWasInterrupted]
    for occurrence in occurrences.of(kinds, member: member)
    where !occurrence.isAgentKilled && !occurrence.isSaidByUpstream {
      if occurrence.kind == .replicationSlotChanged, !occurrence.isStreamRefused { continue }
      if occurrence.kind == .replicationStreaming {
        if let last = streams.last, last.end == nil { continue }
        streams.append((occurrence, nil, false))
      } else {
        if !ends.contains(occurrence.kind) { breaks.append(occurrence) }
        if let last = streams.last, last.end == nil { streams[streams.count - 1].end = occurrence }
        if !streams.isEmpty, occurrence.kind == .timelineDiverged || ends.contains(occurrence.kind) {
          streams[streams.count - 1].isDiverged = occurrence.kind == .timelineDiverged
        }
      }
    }
    self.streams = Self.lasting(streams, logEnd: occurrences.all.last?.at)
    self.hasStreamed = !streams.isEmpty
    self.breaks = breaks
  }

  /// Leaves out streams that ended at once, and one at the end of the log that only follows such streams.
  private static func lasting(_ streams: [Stream], logEnd: Instant?) -> [Window] {
    let patience = 10.0
    var lastFailed = false
    return streams.compactMap { stream in
      let from = stream.start.at
      let isShort = stream.end.map { $0.at.seconds(since: from) < patience } ?? false
      let isUnproven = lastFailed && stream.end == nil && (logEnd ?? from).seconds(since: from) < patience
      // A stream that the upstream ends regularly, as at the end of a timeline, or an operator, has not failed.
      let isRegular = stream.end?.kind == .replicationTerminated || stream.end?.kind == .serverShutdownRequested
      lastFailed = isShort && (!isRegular || stream.isDiverged)
      return isShort || isUnproven ? nil : Window(from: from, to: stream.end?.at)
    }
  }

  /// The beginning of the first stream after an instant that did not end at once.
  public func lastingStream(after instant: Instant) -> Instant? {
    streams[streams.partitioningIndex { $0.from >= instant }...].first?.from
  }

  /// Whether the member streams at the end of the log.
  public var isStreamingAtEnd: Bool {
    streams.last.map { $0.to == nil } ?? false
  }
}
