import Algorithms
import Model

/// The pace of a cluster, in seconds: as Patroni states it, as its heartbeats show it, or by its defaults.
public struct Timing: Sendable {
  /// A leader lock that is not renewed expires after this time.
  public let ttl: Double
  public let retryTimeout: Double
  /// `loop_wait`.
  public let round: Double
  /// False if the heartbeats contradict the `loop_wait` of the configuration files.
  public let isAsConfigured: Bool
  private let statedLoopWait: Double?
  /// The usual time between the heartbeats of each Patroni that has logged three or more.
  private let rhythms: [String: Double]

  /// A round that has waited for a slow DCS.
  public var lateRound: Double { round + retryTimeout / 2 }
  /// A round that has used all of `retry_timeout`.
  public var slowRound: Double { round + retryTimeout }
  /// The time for the lock to expire and a successor to be promoted.
  public var failover: Double { 2 * ttl }
  /// A failover that follows the old primary's shutdown.
  public var handover: Double { 3 * ttl }
  /// A handover whose first attempt fails.
  public var longestFailover: Double { 2 * handover }

  /// Recovery counts as stuck after this time without progress, in seconds.
  public static let longestRecovery = 300.0

  init(_ occurrences: Occurrences, routine: RoutineLines, configured: ConfiguredCluster) {
    func stated(_ trait: Trait) -> Double? { occurrences.stated(trait).map { Double($0.value) } }
    rhythms = occurrences.members.filter { !routine.withoutRounds.contains($0) }.reduce(into: [:]) {
      $0[$1] = Self.rhythm(of: occurrences.of(.agentHeartbeat, member: $1))
    }
    let (rhythm, written) = (rhythms.values.min(), configured.seconds(of: "loop_wait") ?? PatroniDefaults.loopWait)
    let matchesFiles = rhythm.map { abs($0 - written) <= Slack.stamp } ?? true
    let files = matchesFiles ? configured : nil
    isAsConfigured = files != nil
    statedLoopWait = stated(.statedLoopWait) ?? files?.seconds(of: "loop_wait")
    retryTimeout = stated(.statedRetryTimeout) ?? files?.seconds(of: "retry_timeout") ?? PatroniDefaults.retryTimeout
    // Patroni demands loop_wait + 2 × retry_timeout ≤ ttl; rarer heartbeats are those of a log that leaves some out.
    let loopWait = rhythms.values.min().flatMap { $0 <= PatroniDefaults.ttl ? $0.rounded() : nil } ?? 0
    round = loopWait > 0 ? loopWait : statedLoopWait ?? PatroniDefaults.loopWait
    ttl = stated(.statedTTL) ?? files?.seconds(of: "ttl") ?? max(PatroniDefaults.ttl, loopWait + 2 * retryTimeout)
  }

  private static func rhythm(of heartbeats: [Occurrence]) -> Double? {
    guard heartbeats.first?.component.name == ClusterManager.patroni.component else { return nil }
    // Lines may have been folded away between two heartbeats.
    let pauses = heartbeats.adjacentPairs().filter { $1.folded == nil }.map { $1.at.seconds(since: $0.at) }.filter {
      $0 > Slack.burst
    }
    guard pauses.count >= 2 else { return nil }
    // A change in the DCS wakes Patroni early, and a stall late, so the default decides between two middle values.
    let middle = pauses.sorted()[(pauses.count - 1) / 2...pauses.count / 2]
    return middle.first { abs($0 - PatroniDefaults.loopWait) < Slack.stamp } ?? middle.first
  }

  public func pace(of member: String) -> Pace {
    let observed = rhythms[member]
    return Pace(round: observed ?? statedLoopWait ?? PatroniDefaults.loopWait, isObserved: observed != nil, ttl: ttl)
  }

  /// What the pauses of one member's agent mean.
  public struct Pace: Sendable {
    /// `loop_wait`.
    public let round: Double
    public let isObserved: Bool
    fileprivate let ttl: Double

    /// After this pause, the agent has missed a round.
    var overdue: Double { round * 1.5 + 1 }
    /// The agent has missed two rounds, and its last line no longer shows its state.
    public var silence: Double { round * 2 + 2 }
    /// The agent has missed three rounds, and has had time for both attempts at a DCS that does not answer.
    public var absence: Double { max(round * 3, ttl * 2 / 3) }
    /// The agent's keys in the DCS have expired.
    public var expiry: Double { max(round * 3, ttl) }
  }
}
