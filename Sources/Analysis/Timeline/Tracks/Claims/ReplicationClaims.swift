import Model

/// How a member gets its WAL.
enum ReplicationState: String, Sendable {
  case streaming
  /// It has replayed all that it has, and has not tried to stream.
  case waiting
  /// It has fetched new WAL from the archive since.
  case restoring
  case broken
  /// It has WAL that its upstream lacks.
  case diverged
  /// Its server has stopped or starts.
  case idle
}

extension Claim<ReplicationState> {
  static func of(_ line: Occurrence) -> Self? {
    switch line.kind {
    case _ where line.isSaidByUpstream: nil
    case .replicationStreaming: becomes(.streaming)
    case .recoveryWaitingForWAL: found(.waiting, over: [.idle, nil])
    case .recoveryRestored: becomes(.restoring, from: [.waiting])
    case .timelineDiverged: found(.diverged)
    case .replicationBroken, .replicationTerminated, .replicationReceiverStopped, .replicationConnectFailed,
      .replicationWALMissing, .replicationSlotLost, .replicationAhead, .faultSystemIDMismatch:
      found(.broken, or: [.diverged])
    case .replicationSlotChanged where line.isStreamRefused: found(.broken, or: [.diverged])
    case .serverShutdownRequested, .serverShutDown, .serverStarting, .serverWasInterrupted, .serverReady: found(.idle)
    case .runtimeExited where !line.isAgentKilled: found(.idle)
    default: nil
    }
  }
}
