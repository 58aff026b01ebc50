import Model

/// Finds the messages of a loop that gets nowhere, such as a server that fails at each start.
///
/// Its rounds differ only in their number. A loop in which the source works in between is not one: each of its rounds
/// is an outage with a length of its own.
struct LoopFinder {
  /// How often a source has shown that it works, and how often its server has been started.
  private struct Progress {
    var recoveries: Int = 0
    var starts: Int = 0
  }

  private var sources: [Progress] = []
  /// By source, message and subject: the rounds since the source last worked.
  private var streaks = HashedValues<(atLastLine: Progress, rounds: Int)>()

  private static let mostStreaks: Int = 4096

  mutating func note(_ kind: EventKind, of source: Int) {
    if source >= sources.count { sources += repeatElement(Progress(), count: source + 1 - sources.count) }
    if kind.showsWork { sources[source].recoveries += 1 }
    if kind == .serverStarting || kind == .serverStartRequested { sources[source].starts += 1 }
  }

  /// What the lines of the loop have in common; nil until the source has repeated the line in `limit` rounds.
  mutating func loop(of found: Recognition, by role: ComponentRole, in source: Int, after limit: Int) -> UInt64? {
    if streaks.count > Self.mostStreaks { streaks = HashedValues() }
    let key: UInt64 = Self.subject(of: found.text.bytes.span, seed: UInt64(source) << 32 | UInt64(found.slot))
    let index: Int = streaks.index(of: key) ?? streaks.add((Progress(), 0), for: key)
    let (before, now): (Progress, Progress) = (streaks[index].atLastLine, sources[source])
    let earlier: Int = before.recoveries == now.recoveries ? streaks[index].rounds : 0
    // A running server, proxy or pooler repeats a message for different clients or files, which the analysis tells apart.
    let isNewRound: Bool = role == .agent || role == .dcs || now.starts > before.starts
    streaks[index] = (now, earlier + (isNewRound ? 1 : 0))
    return streaks[index].rounds > limit ? key : nil
  }

  /// A hash without the numbers that stand alone, such as process IDs; those in names and addresses count.
  private static func subject(of text: Span<UInt8>, seed: UInt64) -> UInt64 {
    var (hash, cursor) = (seed &* 0x9E37_79B9_7F4A_7C15, LineCursor(0..<min(text.count, TableSign.reach)))
    while !cursor.isAtEnd {
      let name: Range<Int> = cursor.name(text)
      if name.contains(where: { !text[$0].isDigit }) { hash = text.hash(name, from: hash) }
      cursor.at += 1
    }
    return hash
  }
}

extension EventKind {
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
