import Model

/// Finds the messages of a loop, such as a server that fails at each start or a health check that flaps.
struct LoopFinder {
  enum Role {
    /// The source has not worked in between, so only the number of rounds matters; the key says what they have in common.
    case failure(key: UInt64)
    /// The line begins or ends the downtime of one round, so it is kept; the routine lines around it are not.
    case bound
    /// The line lies between two bounds, and is only counted.
    case step
  }

  /// How often a source has shown that it works, and how often its server has been started.
  private struct Progress {
    var recoveries: Int = 0
    var starts: Int = 0
  }

  private struct Streak {
    var atLastLine = Progress()
    /// The rounds since the source last worked.
    var failures: Int = 0
    /// The rounds between which it worked.
    var relapses: Int = 0
  }

  private var sources: [Progress] = []
  /// By source, message and subject.
  private var streaks = HashedValues<Streak>()

  private static let mostStreaks: Int = 4096
  private static let spread: UInt64 = 0x9E37_79B9_7F4A_7C15

  mutating func note(_ kind: EventKind, of source: Int) {
    if source >= sources.count { sources += repeatElement(Progress(), count: source + 1 - sources.count) }
    if kind.showsWork { sources[source].recoveries += 1 }
    if kind == .serverStarting || kind == .serverStartRequested { sources[source].starts += 1 }
  }

  /// Nil until the source has repeated the line in `limit` rounds.
  mutating func role(
    of found: Recognition,
    _ kind: EventKind,
    by program: ComponentRole,
    in source: Int,
    after limit: Int
  )
    -> Role?
  {
    let message: UInt64 = UInt64(source) << 32 | UInt64(found.slot)
    let key: UInt64 = Self.subject(of: found.text.bytes.span, seed: message)
    // A running server, proxy or pooler repeats a message for different clients or files, which the analysis tells apart.
    let own: Streak = count(key, of: source, isRound: program == .agent || program == .dcs)
    if own.failures > limit { return .failure(key: key) }
    guard let role = kind.roleInLoop else { return nil }
    // A proxy's lines are about one of several servers. A server's are about itself, at another LSN in each round.
    let streak: Streak = program == .proxy ? own : count(message &* Self.spread, of: source, isRound: false)
    return streak.relapses > limit ? role : nil
  }

  /// Without `isRound`, a line begins a new round only after a start of the server.
  private mutating func count(_ key: UInt64, of source: Int, isRound: Bool) -> Streak {
    if streaks.count > Self.mostStreaks { streaks = HashedValues() }
    let index: Int = streaks.index(of: key) ?? streaks.add(Streak(), for: key)
    var streak: Streak = streaks[index]
    let now: Progress = sources[source]
    if now.recoveries > streak.atLastLine.recoveries { (streak.failures, streak.relapses) = (0, streak.relapses + 1) }
    if isRound || now.starts > streak.atLastLine.starts { streak.failures += 1 }
    streak.atLastLine = now
    streaks[index] = streak
    return streak
  }

  /// A hash without the numbers that stand alone, such as process IDs; those in names and addresses count.
  private static func subject(of text: Span<UInt8>, seed: UInt64) -> UInt64 {
    var (hash, cursor) = (seed &* spread, LineCursor(0..<min(text.count, TableSign.reach)))
    while !cursor.isAtEnd {
      let name: Range<Int> = cursor.name(text)
      if name.contains(where: { !text[$0].isDigit }) { hash = text.hash(name, from: hash) }
      cursor.at += 1
    }
    return hash
  }
}

extension EventKind {
  /// For the loops in which the source works again each time: crash recoveries and flapping checks.
  fileprivate var roleInLoop: LoopFinder.Role? {
    switch self {
    case .serverBackendCrashed, .serverReady, .replicationBroken, .replicationStreaming: .bound
    case .proxyServerDown, .proxyNoServer, .proxyServerUp: .bound
    case .serverResettingSessions, .serverReinitializing, .serverWasInterrupted, .serverCrashRecovery: .step
    case .recoveryStarted, .recoveryEndOfWAL, .recoveryRedoDone, .serverRefusedSession, .proxyCheckFailed: .step
    default: nil
    }
  }

  fileprivate var showsWork: Bool {
    switch self {
    case .agentHeartbeat, .leaderAcquired, .leaderRenewed, .dcsReconnected: true
    case .dcsReady, .dcsLeaderElected, .dcsPeerRestored: true
    case .serverReady, .serverReadyReadOnly, .replicationStreaming: true
    case .proxyStarting, .proxyServerUp, .poolerStarting, .poolerServerConnected, .poolerResumed: true
    default: false
    }
  }
}
