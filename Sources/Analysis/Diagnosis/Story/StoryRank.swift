package import Model
@_spi(Story) import Timeline

/// How much an event matters to the timeline.
enum StoryRank: Comparable {
  /// Routine, never shown.
  case omitted
  /// Shown if there is room.
  case detail
  case step
  /// Without it the timeline cannot be understood.
  case keyEvent
  /// No limit leaves it out before all others.
  case deciding

  init(of occurrence: Occurrence) {
    // An etcd member that starts prints its list of members once for each entry that it replays.
    let isList = occurrence.kind == .dcsMemberChanged && occurrence.action == .voters
    // Patroni dumps pg_controldata before and after each step of a repair, which tells of no further shutdown.
    let isDump = occurrence.role == .agent && [.serverWasInterrupted, .serverWasShutDown].contains(occurrence.kind)
    let isRoutineEnd = occurrence.kind == .poolerServerClosed && Self.routineEnds.contains(occurrence.reason ?? .other)
    // `Exception when working with leader` only says that the leader did not answer yet.
    let isRetry = occurrence.kind == .rewindImpossible && occurrence.reason == .unreachable
    // vip-manager repeats its state in every round.
    let isReport = occurrence.kind == .runtimeAddress && occurrence[.value] == nil
    self = isList || isDump || isRoutineEnd || isRetry || isReport ? .omitted : Self.ranks[occurrence.kind.number]
  }

  init(of row: TimelineEntry) {
    let usual = EventKind(rawValue: row.kind).map { Self.ranks[$0.number] } ?? .step
    self = row.deciding == true ? .deciding : usual == .omitted ? .step : usual
  }

  /// Ranks by `EventKind.number`.
  private static let ranks = EventKind.allCases.map { kind -> StoryRank in
    if StoryWords.sentences[kind] == nil { return .omitted }
    if keyEvents.contains(kind) { return .keyEvent }
    return details.contains(kind) ? .detail : .step
  }

  private static let routineEnds: [Reason] = [.lifetime, .idle, .other, .obsolete]

  private static let keyEvents: Set<EventKind> = [
    .leaderAcquired, .leaderReleased, .leaderDemoted, .promotionFailed, .timelineSelected, .timelineDiverged,
    .operatorRequested, .operatorProceeding, .operatorCommand, .dcsQuorumLost, .dcsFailsafe, .serverReady,
    .serverBackendCrashed, .serverStartFailed, .runtimeExited, .rewindFailed,
    .rewindSucceeded, .cloneSucceeded, .cloneFailed, .replicationWALMissing, .faultDiskFull, .faultDataLost,
    .faultDataCorrupt, .faultSystemIDMismatch, .faultOutOfMemory, .faultConnectionsExhausted, .proxyNoServer,
    .clientRestored, .replicationStreaming, .bootstrapFailed, .agentStartFailed,
  ]

  fileprivate static let details: Set<EventKind> = [
    .agentSlow, .dcsSlow, .dcsPeerLost, .dcsTimedOut, .dcsElectionStarted, .dcsStarting, .dcsReady, .dcsMemberChanged,
    .serverEndedSession, .serverRefusedSession, .proxyCheckFailed, .proxyAddressChanged, .poolerServerConnected,
    .poolerLoginFailed, .candidatePeerAnswered, .timelineLocal, .timelineOfLeader, .recoveryStarted,
    .recoveryConsistent, .recoveryWaitingForWAL, .faultNameUnresolved, .faultAuthentication, .promotionWaiting,
  ]
}

extension TimelineEntry {
  /// False for a detail, and for the row of a table, which a short list of rows can do without.
  package var tellsOfChange: Bool {
    guard let kind = EventKind(rawValue: kind) else { return true }
    return kind != .clusterMemberListed && !StoryRank.details.contains(kind)
  }
}
