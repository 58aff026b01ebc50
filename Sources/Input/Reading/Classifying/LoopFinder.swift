import Model

/// Finds the messages of a loop that gets nowhere, such as a server that fails at each start.
///
/// Its rounds differ only in their number. A loop in which the source works in between is not one: each of its rounds
/// is an outage with a length of its own.
struct LoopFinder {
  /// By source, how often it has shown that it works.
  private var recoveries: [Int] = []
  /// By source, message and subject: the lines since the source last worked.
  private var streaks = HashedValues<(recoveries: Int, lines: Int)>()

  private static let mostStreaks: Int = 4096

  mutating func note(_ kind: EventKind, of source: Int) {
    if source >= recoveries.count { recoveries += repeatElement(0, count: source + 1 - recoveries.count) }
    if kind.showsWork { recoveries[source] += 1 }
  }

  /// What the lines of the loop have in common; nil until the source has repeated the line `rounds` times.
  mutating func loop(of found: Recognition, in source: Int, after rounds: Int) -> UInt64? {
    if streaks.count > Self.mostStreaks { streaks = HashedValues() }
    let key: UInt64 = Self.subject(of: found.text.bytes.span, seed: UInt64(source) << 32 | UInt64(found.slot))
    let index: Int = streaks.index(of: key) ?? streaks.add((0, 0), for: key)
    let lines: Int = streaks[index].recoveries == recoveries[source] ? streaks[index].lines + 1 : 1
    streaks[index] = (recoveries[source], lines)
    return lines > rounds ? key : nil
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
