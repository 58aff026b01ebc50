import Model

/// HAProxy's health checks with other settings (HAProxy, `src/check.c`).
///
/// A server is UP after `rise` successful checks: the first within `downinter`, the others `fastinter` apart. It is
/// DOWN after `fall` failed ones: the first within `inter`, the others `fastinter` apart, and each lasts until it
/// fails. `fastinter` and `downinter` are `inter` unless they are set.
struct HealthCheckOutcome: Sendable {
  let values: SettingValues

  /// The old and the new `fastinter`: it follows `inter` unless it was set to something else.
  private func fast(beside inter: Double, now newInter: Double) -> (was: Double, now: Double) {
    let was = values.was(.fastinter)?.likely ?? inter
    return (was, values.asked(.fastinter) ?? (was < 0.9 * inter ? was : newInter))
  }

  /// The time until a server is UP, from the moment at which checks could succeed.
  func up(recorded: Double, isShifted: Bool) -> WaitOutcome {
    let rise = values.was(.rise)?.likely.rounded() ?? 2
    let inter = values.was(.inter)?.likely ?? recorded / max(0.5, rise - 0.5)
    let newInter = values.asked(.inter) ?? inter
    let fast = fast(beside: inter, now: newInter)
    let fixed = (rise - 1) * fast.was
    guard values.isAsked(.inter, .fastinter, .downinter, .rise) else {
      let shifted = Estimate(lower: fixed, likely: recorded, upper: fixed + inter + 0.1 * rise)
      return WaitOutcome(length: isShifted ? shifted : Estimate(recorded))
    }
    let newRise = values.asked(.rise) ?? rise
    let first = values.asked(.downinter) ?? newInter
    let others = (newRise - 1) * fast.now
    // The server is assumed to become available at the same point between two checks as it did.
    let share = inter > 0 ? min(1, max(0, (recorded - fixed) / inter)) : 0.5
    let when = newRise < 2 ? "at once" : "\(secondsText(others)) later, after \(Int(newRise)) successful checks"
    return WaitOutcome(
      length: Estimate(lower: others, likely: others + share * first, upper: others + first + 0.1 * newRise),
      reason: "The proxy would have noticed the new primary within \(secondsText(first)) and marked it UP \(when).",
      doubts: [
        values.was(.rise) == nil ? "The log does not show rise; HAProxy's default of 2 is assumed." : nil,
        values.now(.inter) == nil ? "The log does not show inter; \(tenthsText(inter)) is assumed." : nil,
      ].compactMap(\.self)
    )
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
    if line.shows(.timedOut) {
      // `timeout check` applies once the connection is open; before that (`Layer4 timeout`), the lower of
      // `timeout connect` and inter does.
      let answering = values.asked(.timeoutCheck) ?? (values.was(.timeoutCheck) == nil ? newInter : check)
      newCheck = line.shows(.checkUnconnected) ? min(check, newInter) : answering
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
