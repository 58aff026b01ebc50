/// What is assumed of a cluster before its log is in order, in seconds.
public enum PatroniDefaults {
  public static let ttl = 30.0
  public static let loopWait = 10.0
  public static let retryTimeout = 10.0
  /// A round that has waited for a slow DCS.
  public static let lateRound = loopWait + retryTimeout / 2
  /// For a request to another member; no setting changes it.
  public static let peerTimeout = 2.0
  /// No lock expires sooner after its holder's heartbeat, as `ttl` is at least 20.
  public static let shortestLock = 12.0
  /// Two leaders at once are put down to their clocks for no longer than this.
  public static let longestSkew = 300.0
}
