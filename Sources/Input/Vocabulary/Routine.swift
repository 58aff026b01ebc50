/// How an event behaves in normal operation; frequent events matter only near an incident.
public enum Routine: UInt8, Hashable, Sendable {
  /// Every event counts.
  case never
  /// The events are interchangeable; only the gaps between them matter.
  case rhythmic
  /// Like `rhythmic`, as long as the message stays the same.
  case repeating
  /// Neither the event nor its absence matters by itself.
  case passing
  /// A single event means nothing, but several within seconds do.
  case sporadic
}

extension EventKind {
  /// Kinds default to `never`, so that a new kind is not dropped by accident.
  public var routine: Routine {
    switch self {
    case .clientWriteSucceeded, .clientReadSucceeded, .clientSucceeded: .rhythmic
    case .agentHeartbeat, .agentLockOwner: .repeating
    case .proxyConnected, .proxySessionEnded, .proxyCheckSucceeded, .poolerServerConnected, .serverCheckpoint,
      .serverWrote, .recoveryRestored, .replicationDecoding, .runtimeAddress, .remark:
      .passing
    case .dcsSlow: .sporadic
    default: .never
    }
  }

  /// For some kinds, the reason tells the usual course from a failure.
  public func routine(reason: String?) -> Routine {
    switch (self, reason) {
    case (.poolerServerClosed, "lifetime"), (.poolerServerClosed, "idle"): .passing
    case (.proxySessionEnded, .some): .sporadic
    case (.runtimeAddress, "changed"): .never
    default: routine
    }
  }
}

extension EventKind {
  public var isOfClient: Bool { EventKind.clientWriteSucceeded.number...EventKind.clientFailed.number ~= number }

  public var isClientFailure: Bool {
    self == .clientWriteFailed || self == .clientReadFailed || self == .clientConnectFailed || self == .clientFailed
  }
}
