import Algorithms
import Model

// Patroni's settings, inferred from the times and the contents of its lines.

extension SettingsReader {
  var patroniSettings: [ObservedSetting] { [loopWait, ttl, retryTimeout].compactMap { $0 } + tracks.switches }

  /// `loop_wait`: from a line about its adjustment, else the time between two heartbeats of an idle agent.
  private var loopWait: ObservedSetting? {
    if let stated = stated(.loopWait, .statedLoopWait) { return stated }
    guard let beats = tracks.usualBeats else { return nil }
    let (lower, upper) = (max(1, beats.seconds - Slack.burst), beats.seconds + Slack.burst)
    return observations.inferred(.loopWait, "\(Int(beats.seconds.rounded()))", from: lower, to: upper, by: beats.lines)
  }

  /// `ttl`: from a line about its adjustment, else the values that fit all expired locks.
  private var ttl: ObservedSetting? {
    if let stated = stated(.ttl, .statedTTL) { return stated }
    let expiries = incidents.compactMap(ttlBounds)
    guard var found = expiries.first else { return nil }
    for next in expiries.dropFirst() where max(found.lower, next.lower) <= min(found.upper, next.upper) {
      found.lower = max(found.lower, next.lower)
      found.upper = min(found.upper, next.upper)
    }
    return observations.inferred(.ttl, from: found.lower, to: found.upper, by: found.lines)
  }

  /// The bounds of `ttl` that follow from one expired lock.
  ///
  /// An unreleased lock is free `ttl` after its last renewal, other members notice that within a loop, and it was held as
  /// long as they still named its holder.
  private func ttlBounds(in facts: IncidentFacts) -> (lower: Double, upper: Double, lines: [Occurrence])? {
    guard let change = facts.change, case .expired(let expiry) = facts.lockRelease,
      let renewed = facts.tracks.agents[change.oldPrimary]?.lastRound(in: .upTo(expiry.renewedAt)),
      renewed.at == expiry.renewedAt
    else { return nil }
    // Consul's and ZooKeeper's sessions have limits of their own, and a new leader of etcd renews every lease.
    let waiting = Window(from: expiry.renewedAt, to: expiry.freeAt)
    guard !["consul", "zookeeper"].contains(facts.storeName), !tracks.hasStoreElection(in: waiting)
    else { return nil }
    let seconds = expiry.freeAt.seconds(since: expiry.renewedAt)
    let doubt = renewed.uncertainty + (change.acquired?.uncertainty ?? 0)
    // A standby that still names the old leader had read the lock shortly before.
    let held = waiting.widened(bySeconds: -Slack.tick)
    let seen = tracks.lastFollowing(of: change.oldPrimary, in: held)
    // A candidate may notice the free lock late, so only what it read counts; without such a line it checks once per
    // loop.
    let least =
      seen.map { $0.at.seconds(since: expiry.renewedAt) - Slack.printedAge } ?? seconds - expiry.noticing.upper
    let lower = max(1, (least - doubt).rounded(.down))
    let upper = (seconds + Slack.stamp + doubt).rounded(.up)
    return (lower, upper, [renewed, change.acquired].compactMap { $0 })
  }

  /// `retry_timeout`: a leader steps down when it could not reach the DCS for that long.
  ///
  /// The failed loop began at most `loop_wait` after the last successful one, and tried the DCS once or twice
  /// (`patroni/ha.py`, `patroni/dcs/__init__.py`).
  private var retryTimeout: ObservedSetting? {
    if let stated = stated(.retryTimeout, .statedRetryTimeout) { return stated }
    for line in incidents.compactMap({ $0.first(.demotion) }) where line.reason == .dcs {
      guard let member = line.member, let agent = tracks.agents[member], agent.pace.isObserved,
        let beat = agent.lastLead(in: .upTo(line.at))
      else { continue }
      let seconds = line.at.seconds(since: beat.at)
      guard seconds < ClientTime.longestWait else { continue }
      let lower = max(1, ((seconds - agent.pace.round) / 2).rounded(.down))
      return observations.inferred(
        .retryTimeout,
        from: lower,
        to: (seconds + Slack.burst).rounded(.up),
        by: [beat, line]
      )
    }
    return nil
  }

  /// Patroni 3.2 and later state these settings when they adjust them.
  private func stated(_ name: SettingName, _ trait: Trait) -> ObservedSetting? {
    tracks.stated(trait).map { observations.logged(name, exactly: $0.value, by: $0.by) }
  }

}
