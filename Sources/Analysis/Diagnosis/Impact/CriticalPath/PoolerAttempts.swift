import Model

/// The pooler's failed connection attempts before the one that reached the primary.
///
/// After a failed attempt, PgBouncer waits `server_login_retry`, counted from the beginning of that attempt; an attempt
/// without an answer hangs for `server_connect_timeout` (`src/objects.c`, `launch_new_connection`).
struct PoolerAttempts: Hashable, Sendable {

  /// In time order.
  let failed: [FailedAttempt]
  /// When the attempt that succeeded did.
  let succeeded: Instant

  init(facts: IncidentFacts, until instant: Instant) {
    succeeded = instant
    let span = Window(from: facts.start - Slack.step, to: instant)
    failed = facts.tracks.poolers.failedAttempts.within(span).filter { $0.began >= span.from }
  }

  /// Whether the log shows a failed attempt.
  var isShown: Bool { !failed.isEmpty }

  /// Whether the connection was opened as soon as a hanging attempt had ended, not after a pause.
  var isHanging: Bool {
    guard let last = failed.last else { return false }
    return last.seconds > Slack.stamp && succeeded.seconds(since: last.at) < Slack.stamp
  }

  /// The longest time for which an attempt hung, in seconds; 0 if all failed at once.
  var longestHang: Double { failed.map(\.seconds).max() ?? 0 }

  /// The time from the beginning of the last failed attempt to the successful one, in seconds.
  var pause: Double? { failed.last.map { succeeded.seconds(since: $0.began) } }

  var explanation: String {
    guard let last = failed.last else { return "The pooler opened its next connection when it needed one." }
    if isHanging { return "The pooler's connection attempt hung until it timed out; the next one reached the primary." }
    return last.seconds > Slack.stamp
      ? "The pooler waited for a hanging connection attempt and then for its pause after a failed login."
      : "The pooler's last connection attempt had failed at once, and it paused before the next one."
  }
}
