import Model

/// How far apart the lines about one moment may be, in seconds; no setting changes these.
public enum Slack {
  /// The precision of an instant, which makes an edge of a window exclusive.
  public static let tick = 0.001
  /// One process logs the same thing twice.
  public static let echo = 0.05
  /// A process logs a signal before its sender has.
  public static let signal = 0.2
  /// An answer reaches a client, which logs it.
  public static let answer = 0.3
  /// The lines of one start, or of one round.
  public static let burst = 0.5
  /// Syslog, HAProxy and many clients print whole seconds.
  public static let stamp = 1.0
  /// The error of an age that is printed in whole seconds, relative to its line's time.
  public static let printedAge = stamp + burst
  /// Two programs log the same step, each in whole seconds.
  public static let step = 2 * stamp
  /// Like `step`, if one program is a client, whose last success comes one attempt before the fault.
  public static let client = step + stamp
  /// Patroni reports after it has asked the other members.
  public static let peer = PatroniDefaults.peerTimeout + stamp
  /// A runtime reports an exit, or a dying process writes its last lines.
  public static let report = 5.0
}
