import Diagnosis
public import Model

public enum LiveMessage: Sendable {
  case event(LiveEvent)
  case phase(PhaseNotice)
  case incident(IncidentNotice)
}

/// An event, reported as soon as its line arrives.
public struct LiveEvent: Hashable, Sendable {
  public var event: Event
  /// When it happened, as far as is known.
  public var at: Instant
  /// Counts corrections of `at`.
  public var revision: Int = 0
  public var source: String
  /// The member whose log has the line, if it is known.
  public var member: String?

  /// Whether the event is routine, such as a heartbeat, and no reason to analyze the incidents again.
  public var isRoutine: Bool {
    switch event.kind {
    case .agentHeartbeat, .agentLockOwner, .leaderRenewed, .serverCheckpoint, .clientWriteSucceeded,
      .clientReadSucceeded, .clientSucceeded, .clientConnected, .proxyConnected, .proxyCheckSucceeded,
      .poolerServerConnected,
      .recoveryProgress, .recoveryRestored:
      true
    case .proxySessionEnded: event[.reason] == nil
    default: false
    }
  }
}

/// A phase that began or ended, or whose times were corrected.
public struct PhaseNotice: Hashable, Sendable {
  public var incidentID: String
  public var phase: Phase
  /// Counts corrections.
  public var revision: Int
}

/// An incident that was opened, revised or closed.
public struct IncidentNotice: Hashable, Sendable, Codable {
  public enum Action: String, CaseIterable, Sendable, Codable {
    case opened
    case revised
    case closed
  }

  public var action: Action
  public var incident: TrackedIncident
}

extension Event {
  /// Most remarks matter only to the analysis.
  var isTold: Bool {
    guard kind == .remark else { return true }
    let answer = LineAnswer(self)
    return record == nil && answer.rank != .harmless && (answer.rank == .cause || level ?? .info >= .error)
  }
}
