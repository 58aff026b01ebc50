import Model

/// The waits of each kind of incident.
struct WaitList {
  let facts: IncidentFacts
  let outage: ImpactWindow
  let advice: BoundingSettings
  var milestones: Milestones { facts.milestones }

  /// Each wait comes after those that it depends on.
  var all: [Wait] {
    let fault = Wait(.fault, after: [], until: milestones.faultAt, "the fault") { "" }
    if let refusal = facts.refusal {
      return [fault, Wait(.recovery, after: [.fault], until: outage.to, refusal.waitingFor) { refusal.explanation }]
    }
    let specific: [Wait?] =
      switch facts.kind {
      case .failover, .switchover, .splitBrain:
        failover + traffic(after: facts.secondFault == nil ? .election : .recovery)
      case .dcsOutage: storeOutage + traffic(after: .election)
      case .primaryOutage, .saturation: restart + traffic(after: .recovery)
      case .routingOutage: [proxyStart, proxyWithoutServer, pooling]
      case .poolerOutage: facts.draft.has(.poolExhausted) ? [freeConnection] : [poolerStart, poolingAfterStart]
      case .replicaOutage: [standby]
      case .bootstrapFailure, .lastingTrouble: []
      }
    let waits = (specific.isEmpty ? [] : [fault]) + specific.compactMap { $0 }
    return waits + clients(after: waits)
  }
}

// MARK: - Between a working primary and a successful write of a client

extension WaitList {
  /// The waits for proxy and pooler; HAProxy asks Patroni, which answers well as soon as it holds the leader lock.
  private func traffic(after: Wait.Name) -> [Wait?] {
    let routing = Wait(.routing, after: [after], until: facts.lastRoutedAt, "the proxy's health checks") {
      "The proxy marks a server UP after `rise` successful checks, one every `inter`."
    }
    return [routing.bounded(.checksUp, by: [advice.inter, advice(.rise)]), pooling]
  }

  /// The pooler's first connection that reached the primary.
  private var pooling: Wait? { facts.poolReconnection.map { pooling(until: $0.at, after: [.routing]) } }

  private func pooling(until instant: Instant, after: [Wait.Name]) -> Wait {
    let attempts = PoolerAttempts(facts: facts, until: instant)
    return Wait(.pooling, after: after, until: instant, "the pooler to connect to the primary") {
      attempts.explanation
    }.bounded(attempts.isShown ? .poolRetry(attempts) : .unsettable, by: advice.pool(attempts))
  }

  /// The client's next attempt, which ends an outage that a client saw, and before it the time in which its attempts
  /// still failed.
  private func clients(after waits: [Wait]) -> [Wait] {
    guard outage.observedBy == .client, let end = outage.to else { return [] }
    let seen = facts.writeOutages.first { $0.window.from == outage.from }
    let last = waits.map(\.name).filter { [.promotion, .recovery, .routing, .pooling, .poolerStart].contains($0) }
    let ready = waits.compactMap(\.end).filter { $0 <= end }.max() ?? outage.from
    let errors = facts.draft.outages.first { $0.at == outage.from }?.errors
    let access = access(for: seen?.failures ?? errors ?? [], since: ready, after: last)
    return [access, client(after: access.map { [$0.name] } ?? last, rhythm: seen?.rhythm ?? 1)].compactMap { $0 }
  }

  /// Nil if no attempt that began after all other waits failed; the first failure may be of an earlier one.
  private func access(for failures: [Occurrence], since ready: Instant, after waits: [Wait.Name]) -> Wait? {
    let later = failures.filter { $0.at > ready }
    guard let first = later.first, let last = later.last, last.at.seconds(since: first.at) >= Slack.stamp else {
      return nil
    }
    let isReadOnly = later.count { $0.reason == .readOnly } * 2 > later.count
    let primary = milestones.writableAt.flatMap { $0 <= first.at ? facts.newPrimary : nil }
    let goal =
      primary.map { "clients' writes to reach \($0)" }
      ?? (isReadOnly ? "a server that accepts writes" : DowntimeSegment.anyConnection)
    return Wait(.access, after: waits, until: last.at, goal) {
      isReadOnly
        ? "Clients kept trying, but reached only a read-only server."
        : "Clients kept trying, and every attempt failed."
    }
  }

  private func client(after waits: [Wait.Name], rhythm: Double) -> Wait {
    Wait(.client, after: waits, until: outage.to, "the clients' next attempt") {
      switch facts.kind {
      case .failover, .switchover, .splitBrain, .primaryOutage, .dcsOutage:
        "The primary was available again, and the client's next attempt succeeded."
      case .poolerOutage: "The pooler was available again, and the client's next attempt succeeded."
      case .routingOutage:
        (facts.draft.isShownByProxy ? "The proxy had a working server again" : "Clients could reach the primary again")
          + ", and the next attempt succeeded."
      case .replicaOutage, .bootstrapFailure, .saturation, .lastingTrouble:
        "The resource was available again, and the client's next attempt succeeded."
      }
    }.bounded(.clientRetry(rhythm: rhythm), by: [advice.clientRetry(rhythm)])
  }
}

// MARK: - Trouble while the primary was working

extension WaitList {
  private var standby: Wait {
    Wait(.recovery, after: [.fault], until: outage.to, "a synchronous standby") {
      "The primary confirms no commit until one answers, or is no longer required."
    }
  }

  private var proxyStart: Wait? {
    lastEnd(of: .proxyRestart).map { back in
      Wait(.proxyStart, after: [.fault], until: back, "the proxy to start") {
        "The primary was working, but the proxy was not running."
      }
    }
  }

  private var proxyWithoutServer: Wait {
    let end = lastEnd(of: .routing) ?? milestones.routedAt
    return Wait(.routing, after: [.fault, .proxyStart], until: end, "the proxy to find a working server") {
      "The primary accepted writes, but the proxy sent it none until `rise` health checks in a row had succeeded."
    }.bounded(by: [advice(.fall, suggested: "a higher value, if the checks failed only briefly"), advice(.rise)])
  }

  private var poolerStart: Wait {
    Wait(.poolerStart, after: [.fault], until: lastEnd(of: .poolerDown), "the pooler to start") {
      "The primary and the proxy were working, but the pooler was not running."
    }
  }

  private var freeConnection: Wait {
    Wait(.pooling, after: [.fault], until: outage.to, "a free connection of the pooler") {
      "The pooler could reach the server, but other clients held all its connections."
    }.bounded(by: [advice("pgbouncer", "default_pool_size", suggested: "a higher value, if no lock holds them")])
  }

  /// The pooler's first connection after its start, or after it had rejected clients.
  private var poolingAfterStart: Wait? {
    let span = Window(from: lastEnd(of: .poolerDown) ?? facts.start, to: outage.to.map { $0 + Slack.stamp })
    let first = facts.tracks.poolers.serverConnected.within(span).first
    return first.map { pooling(until: $0.at, after: [.fault, .poolerStart]) }
  }

  /// When the last disturbance of a kind ended; later ones cannot have prolonged the outage.
  func lastEnd(of kind: Disturbance.Kind) -> Instant? {
    facts.draft.all(kind).compactMap(\.window.to).filter { end in
      outage.to.map { end <= $0 + Slack.stamp } ?? true
    }.max()
  }
}
