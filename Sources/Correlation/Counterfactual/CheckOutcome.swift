import Model

/// HAProxy's health checks with other settings (HAProxy, `src/check.c`).
///
/// A server is UP after `rise` successful checks: the first within `downinter`, the others `fastinter` apart. It is
/// DOWN after `fall` failed ones: the first within `inter`, the others `fastinter` apart, and each lasts until it
/// fails. `fastinter` and `downinter` are `inter` unless they are set.
struct CheckOutcome: Sendable {
  let values: SettingValues

  private struct Checks {
    var fast: Double
    var down: Double
    var rise: Double
  }

  /// The old and the new `fastinter`: it follows `inter` unless it was set to something else.
  private func fast(beside inter: Double, now newInter: Double) -> (was: Double, now: Double) {
    let was = values.was(.fastinter)?.likely ?? inter
    return (was, values.asked(.fastinter) ?? (was < 0.9 * inter ? was : newInter))
  }

  /// The time until a server is UP, from the moment at which checks could succeed.
  func up(recorded: Double, isShifted: Bool) -> WaitOutcome {
    let rise = values.was(.rise)?.likely.rounded() ?? 2
    let inter = values.was(.inter)?.likely ?? recorded / max(0.5, rise - 0.5)
    let doubts = values.was(.rise) == nil ? ["The log does not show rise; HAProxy's default of 2 is assumed."] : []
    let fast = fast(beside: inter, now: values.asked(.inter) ?? inter)
    let was = Checks(fast: fast.was, down: inter, rise: rise)
    let now = Checks(
      fast: fast.now,
      down: values.asked(.downinter) ?? values.asked(.inter) ?? inter,
      rise: values.asked(.rise) ?? rise
    )
    guard values.isAsked(.inter, .fastinter, .downinter, .rise) else {
      guard isShifted else { return WaitOutcome(length: Estimate(recorded)) }
      let bounds = span(of: was)
      return WaitOutcome(length: Estimate(lower: bounds.lower, likely: recorded, upper: bounds.upper))
    }
    // The server is assumed to become available at the same point between two checks as it did.
    let share = was.down > 0 ? min(1, max(0, (recorded - (was.rise - 1) * was.fast) / was.down)) : 0.5
    let bounds = span(of: now)
    return WaitOutcome(
      length: Estimate(lower: bounds.lower, likely: (now.rise - 1) * now.fast + share * now.down, upper: bounds.upper),
      reason: reason(now),
      doubts: doubts
        + (values.was(.inter) == nil && values.asked(.inter) == nil
          ? ["The log does not show inter; \(tenthsText(inter)) is assumed."] : [])
    )
  }

  private func span(of checks: Checks) -> Estimate {
    let others = (checks.rise - 1) * checks.fast
    return Estimate(between: others, and: others + checks.down + 0.1 * checks.rise)
  }

  private func reason(_ checks: Checks) -> String {
    let first = "The proxy would have noticed the new primary within \(secondsText(checks.down))"
    return checks.rise < 2
      ? "\(first) and marked it UP at once."
      : "\(first) and marked it UP \(secondsText((checks.rise - 1) * checks.fast)) later, after \(Int(checks.rise)) "
        + "successful checks."
  }

  /// The time until a server is DOWN, from the moment at which checks fail; `line` tells of the last failing check.
  func down(recorded: Double, by line: Occurrence) -> WaitOutcome? {
    guard values.isAsked(.inter, .fastinter, .fall, .timeoutCheck), let inter = values.was(.inter)?.likely,
      let fall = values.was(.fall)?.likely.rounded()
    else { return nil }
    let newInter = values.asked(.inter) ?? inter
    let fast = fast(beside: inter, now: newInter)
    let newFall = values.asked(.fall) ?? fall
    let check = line.checkSeconds
    var newCheck = check
    if let status = line[.status], status.holds("timeout") {
      // `timeout check` applies once the connection is open; before that (`Layer4 timeout`), the lower of
      // `timeout connect` and inter does.
      let answering = values.asked(.timeoutCheck) ?? (values.was(.timeoutCheck) == nil ? newInter : check)
      newCheck = status.holds("Layer4") ? min(check, newInter) : answering
    }
    let share = min(1, max(0, (recorded - fall * check - (fall - 1) * fast.was) / max(inter, 0.001)))
    let fixed = newFall * newCheck + (newFall - 1) * fast.now
    return WaitOutcome(
      length: Estimate(lower: fixed, likely: fixed + share * newInter, upper: fixed + newInter),
      reason: "The proxy would have marked the old primary DOWN after \(Int(newFall)) failed checks of "
        + "\(secondsText(newCheck)) each, \(secondsText(fast.now)) apart."
    )
  }
}

extension Occurrence {
  /// How long the proxy's health check in this line took, in seconds.
  var checkSeconds: Double { (seconds(.durationMilliseconds) ?? 0) / 1000 }
}
