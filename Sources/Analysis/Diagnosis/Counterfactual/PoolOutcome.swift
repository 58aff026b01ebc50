import Model

/// PgBouncer's connection attempts with other settings.
///
/// The next attempt follows `server_login_retry` after the beginning of a failed one, but not before that has failed,
/// which takes `server_connect_timeout` if nobody answers.
struct PoolOutcome: Sendable {
  let values: SettingValues
  let attempts: PoolerAttempts
  /// The moment from which seconds are counted.
  let zero: Instant

  /// PgBouncer maintains its pools three times a second.
  private static let tick = 0.34
  /// The limit of calculated attempts.
  private static let mostAttempts = 100_000

  func outcome(recorded: Double, from start: Estimate, isShifted: Bool) -> WaitOutcome {
    let isAsked = values.isAsked(.serverLoginRetry, .serverConnectTimeout)
    guard isAsked || isShifted, let first = attempts.failed.first else {
      return WaitOutcome(length: Estimate(recorded))
    }
    let retry = values.asked(.serverLoginRetry) ?? retryWas
    let hang = min(attempts.longestHang, values.asked(.serverConnectTimeout) ?? .infinity)
    let likely = success(from: first.began.seconds(since: zero), retry: retry, hang: hang, ready: start.likely)
    let longest = max(retry, hang) + Self.tick
    return WaitOutcome(
      length: Estimate(lower: 0, likely: max(0, likely - start.likely), upper: longest + 1),
      reason: isAsked ? reason(retry: retry, hang: hang) : nil,
      doubts: !values.isAsked(.serverConnectTimeout) || attempts.longestHang > 1
        ? [] : ["No connection attempt of the pooler hung, so server_connect_timeout had no effect."]
    )
  }

  /// The actual pause: from the log's setting, else from the last attempt.
  private var retryWas: Double {
    if let known = values.was(.serverLoginRetry), known.upper - known.lower < 2 { return known.likely }
    guard let pause = attempts.pause, !attempts.isHanging else { return values.was(.serverLoginRetry)?.likely ?? 1 }
    return pause
  }

  /// The beginning of the first attempt that can succeed, in seconds since `zero`.
  private func success(from first: Double, retry: Double, hang: Double, ready: Double) -> Double {
    let pause = max(retry, hang, Slack.echo)
    guard first < ready else { return ready }
    let missed = min(((ready - first) / pause).rounded(.up), Double(Self.mostAttempts))
    return max(ready, first + missed * pause)
  }

  private func reason(retry: Double, hang: Double) -> String {
    let pause = tenthsText(retry)
    return hang > 1
      ? "The pooler would have retried every \(pause); a hanging attempt would have timed out after "
        + "\(tenthsText(hang))."
      : "The pooler would have retried \(pause) after each failed attempt."
  }
}
