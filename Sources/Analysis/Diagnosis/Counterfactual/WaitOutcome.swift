import Model

/// The recalculated length of one wait.
struct WaitOutcome: Sendable {
  /// In seconds, without the waits that it depends on.
  var length: Estimate
  /// The explanation; nil if nothing changes.
  var reason: String?
  /// What is assumed or not known.
  var doubts: [String] = []
}

/// Recalculates one wait with other settings, from its formula and the times in the log.
struct WaitOutcomeReader: Sendable {
  let graph: WaitGraph
  let values: SettingValues

  /// Recalculates one wait.
  ///
  /// `start` is when the waits that it depends on would have ended, in seconds since the outage began; `isShifted` says
  /// whether that differs from the actual time.
  func outcome(of wait: Wait, from start: Estimate, isShifted: Bool) -> WaitOutcome {
    let recorded = graph.seconds(of: wait)
    switch wait.bound {
    case .unsettable, .storeOutage: return WaitOutcome(length: Estimate(recorded))
    case .lockExpiry(let expiry): return lockExpiry(expiry, recorded, from: start)
    case .haLoop: return haLoop(recorded, isShifted)
    case .crashRecovery: return crashRecovery(wait, recorded)
    case .receiver(let inNameLookup): return receiver(recorded, inNameLookup)
    case .checksUp: return HealthCheckOutcome(values: values).up(recorded: recorded, isShifted: isShifted)
    case .poolRetry(let attempts):
      return PoolOutcome(values: values, attempts: attempts, zero: graph.from)
        .outcome(recorded: recorded, from: start, isShifted: isShifted)
    case .clientRetry(let rhythm): return clientRetry(recorded, rhythm, isShifted)
    }
  }

  // MARK: - Patroni

  private func lockExpiry(_ expiry: LockExpiry, _ recorded: Double, from start: Estimate) -> WaitOutcome {
    guard values.isAsked(.ttl, .loopWait) else { return WaitOutcome(length: Estimate(recorded)) }
    let age = expiry.freeAt.seconds(since: expiry.renewedAt)
    // A lock that has outlived the usual limit shows that the limit was raised.
    let limit = values.longestTTL.flatMap { age <= $0 + expiry.noticing.upper + Slack.report ? $0 : nil } ?? .infinity
    let was = min(likelyTTL(expiry), limit)
    let ttl = min(values.asked(.ttl) ?? was, limit)

    let noticing = max(0, age - was)
    let renewed = renewal(of: expiry)
    let end = Estimate(
      lower: renewed.lower + ttl - 0.5,
      likely: renewed.likely + ttl + noticing,
      upper: renewed.upper + ttl + max(noticing, expiry.noticing.upper)
    )
    var reasons: [String] = []
    if values.isAsked(.ttl) {
      reasons.append(
        "The lock was last renewed at \(expiry.renewedAt.timeOfDay) and would have expired \(secondsText(ttl)) later "
          + "instead of about \(secondsText(was)); candidates noticed \(tenthsText(noticing)) after that."
      )
    }
    if let loop = values.asked(.loopWait) {
      reasons.append(
        "With a renewal every \(secondsText(loop)), it could have been up to \(secondsText(loop)) old at the fault."
      )
    }
    return WaitOutcome(length: (end - Estimate(start.likely)).notNegative, reason: reasons.joined(separator: " "))
  }

  /// The most likely `ttl` of the lock: users choose round numbers, and Patroni's minimum is 20.
  private func likelyTTL(_ expiry: LockExpiry) -> Double {
    let guess = max(1, (expiry.freeAt.seconds(since: expiry.renewedAt) - expiry.noticing.likely).rounded())
    guard let known = values.was(.ttl) else { return guess }
    guard known.upper > known.lower else { return known.likely }
    let round = stride(from: 20.0, through: 600, by: 5).filter { $0 >= known.lower && $0 <= known.upper }
    return round.min { abs($0 - guess) < abs($1 - guess) } ?? min(max(guess, known.lower), known.upper)
  }

  /// The recalculated last renewal of the lock, in seconds since the outage began.
  private func renewal(of expiry: LockExpiry) -> Estimate {
    let renewed = expiry.renewedAt.seconds(since: graph.from)
    guard let loop = values.asked(.loopWait) else { return Estimate(renewed) }
    let fault = expiry.faultAt.seconds(since: graph.from)
    let share = values.was(.loopWait).map { min(1, max(0, fault - renewed) / max($0.likely, 0.001)) } ?? 0.5
    return Estimate(lower: fault - loop, likely: fault - share * loop, upper: fault)
  }

  private func haLoop(_ recorded: Double, _ isShifted: Bool) -> WaitOutcome {
    let was = values.was(.loopWait)?.likely
    guard let loop = values.asked(.loopWait) else {
      let longest = max(recorded, was ?? recorded)
      return WaitOutcome(length: isShifted ? Estimate(lower: 0, likely: recorded, upper: longest) : Estimate(recorded))
    }
    let likely = was.map { recorded * loop / max($0, 0.001) } ?? min(recorded, loop / 2)
    return WaitOutcome(
      length: Estimate(lower: 0, likely: likely, upper: max(loop, likely)),
      reason: "Patroni would have checked every \(secondsText(loop)).",
      doubts: was == nil ? ["The log does not show loop_wait; half a loop is assumed."] : []
    )
  }

  private func crashRecovery(_ wait: Wait, _ recorded: Double) -> WaitOutcome {
    guard let limit = values.asked(.primaryStartTimeout) else { return WaitOutcome(length: Estimate(recorded)) }
    let loop = values.now(.loopWait)?.likely ?? 10
    if wait.name == .lockFree {
      let length = Estimate(lower: min(limit, recorded), likely: min(recorded, limit + loop), upper: limit + 2 * loop)
      return WaitOutcome(
        length: length,
        reason: "Patroni would have released the lock after \(secondsText(limit)) and up to two loops.",
        doubts: limit > recorded
          ? ["With primary_start_timeout \(secondsText(limit)) the crashed primary might have recovered instead."] : []
      )
    }
    guard limit < recorded else {
      return WaitOutcome(
        length: Estimate(recorded),
        reason: "PostgreSQL recovered within \(secondsText(limit)), so Patroni would not have given up on it."
      )
    }
    return WaitOutcome(
      length: Estimate(lower: 0, likely: recorded, upper: recorded),
      reason: "Patroni would have given up on the server after \(secondsText(limit)), and another member would have "
        + "taken over.",
      doubts: ["The log does not show how long a failover to another member would have taken instead of the restart."]
    )
  }

  // MARK: - PostgreSQL and clients

  private func receiver(_ recorded: Double, _ inNameLookup: Bool) -> WaitOutcome {
    guard let limit = values.asked(.connectTimeout) else { return WaitOutcome(length: Estimate(recorded)) }
    if inNameLookup {
      return WaitOutcome(
        length: Estimate(recorded),
        reason: "The WAL receiver was waiting for a host name to resolve, which connect_timeout does not limit: only "
          + "the resolver's timeouts do, or an address instead of the name."
      )
    }
    return WaitOutcome(
      length: Estimate(lower: min(recorded, limit), likely: recorded, upper: recorded),
      reason: "At best the WAL receiver would have given up after \(secondsText(limit)).",
      doubts: [
        "libpq applies connect_timeout only to blocking connection attempts, which the WAL receiver does not use."
      ]
    )
  }

  private func clientRetry(_ recorded: Double, _ rhythm: Double, _ isShifted: Bool) -> WaitOutcome {
    guard let interval = values.asked(.retryInterval) else {
      let longest = max(recorded, rhythm)
      return WaitOutcome(length: isShifted ? Estimate(lower: 0, likely: recorded, upper: longest) : Estimate(recorded))
    }
    // Time beyond the usual interval is an attempt that hung.
    let hang = max(0, recorded - rhythm)
    let likely = min(recorded, rhythm) * interval / max(rhythm, Slack.tick) + hang
    return WaitOutcome(
      length: Estimate(lower: 0, likely: likely, upper: interval + hang),
      reason:
        "The client would have retried every \(secondsText(interval)) instead of every \(tenthsText(rhythm))."
    )
  }
}
