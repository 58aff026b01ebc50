import Model

/// When writes would have stopped, if a setting affects that.
struct WritesStop: Sendable {
  /// How much later writes would have stopped, in seconds.
  private(set) var shift = Estimate(0)
  private(set) var reason: String?
  /// Whether writes would not have stopped at all.
  private(set) var isAvoided = false
  /// Whether that is certain.
  private(set) var isSure = false
  /// The settings that affect it.
  private(set) var settings: [SettingName] = []

  init(facts: IncidentFacts, graph: WaitGraph, values: SettingValues) {
    guard let old = facts.oldPrimary else { return }
    let demoting = facts.episode(.stepDown, of: old)?.because(.dcs)?.first
    if let demoting, abs(demoting.at.seconds(since: graph.from)) < Slack.client + Slack.stamp,
      let loss = facts.tracks.store.unreachable(for: old, in: facts.window).first
    {
      let outage = Window(from: loss.window.from, to: graph.wait(.store)?.end)
      judgeDemotion(at: demoting.at, in: outage, hadFailsafe: facts.failedFailsafe(before: demoting) != nil, values)
    } else if let fault = facts.milestones.faultAt,
      let down = facts.tracks.proxies.firstDown(of: old, in: Window(from: fault, to: graph.to)),
      abs(down.at.seconds(since: graph.from)) < Slack.client, down.at.seconds(since: fault) > Slack.stamp,
      facts.tracks.serverState(of: old, at: down.at).isWritable
    {
      judgeExclusion(after: down.at.seconds(since: fault), by: down.by, values: values)
    }
  }

  /// Judges a primary that kept running for some seconds after the fault, until the proxy marked it DOWN.
  private mutating func judgeExclusion(after seconds: Double, by down: Occurrence, values: SettingValues) {
    settings = [.inter, .fastinter, .fall, .timeoutCheck]
    guard let outcome = HealthCheckOutcome(values: values).down(recorded: seconds, by: down) else { return }
    shift = outcome.length - Estimate(seconds)
    reason = outcome.reason
  }

  /// Judges a leader that stepped down because it could not reach the DCS.
  private mutating func judgeDemotion(
    at demotion: Instant,
    in outage: Window,
    hadFailsafe: Bool,
    _ values: SettingValues
  ) {
    settings = [.retryTimeout, .failsafeMode]
    if values.asked(.failsafeMode) == 1, !hadFailsafe {
      isAvoided = true
      reason =
        "In failsafe mode (Patroni 3.0 and later) the leader stays primary without the DCS as long as all members "
        + "answer it; the log does not show whether they would have."
      return
    }
    guard let limit = values.asked(.retryTimeout) else { return }
    let elapsed = demotion.seconds(since: outage.from)
    let was = values.was(.retryTimeout) ?? Estimate(lower: elapsed / 2, likely: elapsed, upper: elapsed + 3)
    shift = Estimate(limit) - was
    guard let back = outage.to, outage.from + limit > back else {
      reason = "The leader would have stepped down after \(secondsText(limit)) without the DCS."
      return
    }
    (isAvoided, isSure) = (true, true)
    let length = tenthsText(back.seconds(since: outage.from))
    reason =
      "The DCS was back after \(length), before the \(secondsText(limit)) had passed, so the leader would not have "
      + "stepped down."
  }
}
