public import Model

/// One problem, before related problems are grouped into an incident.
public struct Disturbance: Hashable, Sendable {
  public enum Kind: Hashable, Sendable {
    case leadershipChange(LeadershipChange)
    /// The leader's server was not writable for a while, and no other member took over.
    case primaryInterruption
    /// The leader stepped down, or stayed primary in failsafe mode, because it could not reach the DCS.
    case leaderWithoutStore
    /// A member that is not the leader stopped or no longer replicates.
    case replicaTrouble
    /// A member that is not the leader replicates but is far behind.
    case replicaLag
    /// A member accepted writes without the leader lock while another one was the leader.
    case strayPrimary
    /// All members were stopped or killed together; the last evidence is of the DCS if that ended, too.
    case stackStop
    /// A promotion that nothing else accounts for; nil if only patronictl reports it.
    case promotion(Promotion?)
    /// A timeline split that nothing else accounts for.
    case split
    /// Commits waited for a synchronous standby, although no member is known to be lost.
    case waitingCommits
    /// A write backend had no server.
    case routing
    case proxyRestart
    case poolerDown
    /// Clients got no connection from a pooler that could reach the server.
    case poolExhausted
    case connectionsExhausted
    case diskFull
    case transactionIDsExhausted
    /// File descriptors ran out, so no file can be opened and no connection accepted.
    case descriptorsExhausted
    case bootstrapFailure
    /// The pooler rejects clients.
    case poolerFailing
    /// Clients failed for any reason.
    case client
  }

  public var kind: Kind
  public var member: String?
  /// From the first sign until it works again; without an end if the log does not show that.
  public var window: Window
  public var evidence: [Occurrence]
  /// The index among all disturbances of the log.
  package internal(set) var number = 0
  /// Whether a shortage is on a member that was known not to lead.
  var isOnStandby = false
  /// Whether only a later table shows that it was over, so that it may have ended long before its window does.
  package internal(set) var hasImpliedEnd: Bool = false

  init(_ kind: Kind, of member: String? = nil, in window: Window, by evidence: [Occurrence?]) {
    self.kind = kind
    self.member = member
    self.window = window
    self.evidence = evidence.compactMap { $0 }
  }

  public var start: Instant { window.from }

  public var change: LeadershipChange? { if case .leadershipChange(let change) = kind { change } else { nil } }

  package var isPromotion: Bool { if case .promotion = kind { true } else { false } }

  /// Whether no server accepts writes while it lasts.
  public var stopsWrites: Bool { kind == .primaryInterruption || change != nil }

  /// Whether it affects only a replica.
  public var affectsOnlyReplica: Bool {
    kind == .replicaTrouble || kind == .replicaLag || kind == .split || isOnStandby
  }

  /// Whether something ran out, which need not stop any write.
  package var isShortage: Bool {
    [.connectionsExhausted, .diskFull, .descriptorsExhausted, .poolExhausted].contains(kind)
  }

  /// Whether the pooler or the proxy ended, which no other fault brings about.
  package var stopsEntrance: Bool { kind == .poolerDown || kind == .proxyRestart }

  /// Whether it can start a new incident right after another one; symptoms cannot.
  public var isTrigger: Bool { kind != .routing && kind != .client && kind != .poolerFailing }

  /// Whether a primary ended all sessions because one of its processes crashed.
  public var isCrash: Bool {
    kind == .primaryInterruption
      && [.serverBackendCrashed, .serverResettingSessions, .serverReinitializing].contains(evidence.first?.kind)
  }

  /// Whether no member has logged a stop of the whole stack.
  package var isPresumedStop: Bool { kind == .stackStop && evidence.allSatisfy { $0.member == nil } }

  /// Whether the only evidence is that members found the lock free, as in Patroni's `Lock owner: None; I am pg1`.
  public var isShownOnlyByFreeLock: Bool { [.agentLockOwner, .candidateRefused].contains(evidence.first?.kind) }
}
