import Model

// How traffic reached the new primary: through proxy and pooler to the clients.

extension PhaseReader {
  static let routingMeanings: Glossary = """
    routing_switch: From the leader lock until the proxy marks the new primary UP
      The cluster has a new leader, and the proxy's health checks have not confirmed it yet.
      Why it happens: The proxy checks every inter (or downinter) and needs rise good answers in a row, so it takes up
      to downinter + (rise − 1) × fastinter.
      In the logs: From `promoted self to leader` to `Server .../pg2 is UP`.
      What to do next: Lower downinter and fastinter for the write backend. Checks of Patroni's REST API cost little.
      See tune_health_check, slow_proxy_detection
    pool_reconnect: From the proxy's UP until the pooler reaches the new primary
      The proxy has a server again, but PgBouncer has not connected to it yet, so clients wait in its queue.
      Why it happens: PgBouncer waits up to server_connect_timeout for a connection attempt, and server_login_retry
      after a failed login. Both are 15 s by default.
      In the logs: `closing because: server conn crashed?`, `connect timeout` or `connect failed`, then `new connection
      to server`.
      What to do next: Lower both settings to 2 to 5 s. That costs nothing in normal operation.
      See pooler_stuck, tune_pooler
    client_recovery: From a reachable, writable primary until the first successful write
      The cluster is ready, but the client has not written successfully yet.
      Why it happens: Clients retry at their own interval, keep broken connections until a timeout, or wait in the
      pooler.
      In the logs: It begins with `ready to accept connections` or the proxy's UP, whichever is later, and ends with the
      client's first successful write.
      What to do next: If it is long, check the application's retry interval, the validation of its connection pool, and
      TCP keepalives.
      See retry_in_application, pool_reconnect
    read_only_window: Writes went to a server that was read-only
      The proxy sent clients to a server that was not writable yet, or no longer. It refused their writes or would have.
      Why it happens: Patroni answers 200 on /primary as soon as a member holds the lock, while PostgreSQL may still be
      in recovery. After a demotion, sessions stay on the old server until the proxy closes them.
      In the logs: The server or a client logs `cannot execute INSERT in a read-only transaction`. The phase lasts from
      the proxy's UP to `ready to accept connections`.
      What to do next: Shorten the promotion, let applications retry on SQLSTATE 25006, and let the proxy close sessions
      when a server goes DOWN.
      See read_only_writes, promotion_stalled, check_writable_before_routing
    """

  var routingOutages: [Phase] {
    facts.draft.all(.routing).map { disturbance in
      let from = Edge(disturbance.start, by: disturbance.evidence.first)
      let to = edge(at: disturbance.window.to, .routed)
      let wait: Wait.Name? = path.graph?.wait(.routing)?.end == disturbance.window.to ? .routing : nil
      return phase(.routingOutage, from: from, to: to, wait: wait) { "The proxy had no server for writes." }
    }
  }

  private var routed: Edge? { edge(at: milestones.routedAt, .routed) }

  var routingSwitch: Phase? {
    guard let change = facts.change, let routed else { return nil }
    let from = Edge(change.acquiredAt, by: change.acquired)
    return phase(.routingSwitch, member: change.newPrimary, from: from, to: routed, wait: .routing) {
      "\(change.newPrimary) \(facts.tracks.manager.hasChosen), but the proxy had not marked it UP yet."
    }
  }

  var poolReconnect: Phase? {
    guard let routed = edge(at: facts.lastRoutedAt, .routed), let connection = facts.poolReconnection,
      facts.change != nil || facts.draft.has(.routing)
    else { return nil }
    return phase(.poolReconnect, member: facts.newPrimary, from: routed, to: Edge(connection), wait: .pooling) {
      "The proxy had marked the new primary UP, but the pooler had not connected to it yet."
    }
  }

  var clientRecovery: Phase? {
    let ready = [facts.secondFault?.writableAt ?? milestones.writableAt, facts.lastRoutedAt].compactMap { $0 }.max()
    guard let from = edge(at: ready, .writable, .routed), facts.kind != .replicaOutage,
      let to = edge(at: milestones.clientRecoveredAt, .writable)
    else { return nil }
    return phase(.clientRecovery, member: facts.newPrimary, from: from, to: to, wait: .client) {
      "The primary was available again, but no client's write had succeeded yet."
    }
  }

  // MARK: - Read-only window

  /// When writes could reach a server in recovery: a new primary that the proxy used too early, or a demoted one that
  /// it still used.
  var readOnlyWindow: Phase? {
    if let early = earlyRouting { return early }
    guard let refused = longestRefusal, !isStray(refused) else { return nil }
    let first = refused.first
    let suspect = first.member ?? facts.oldPrimary
    let history = suspect.flatMap { facts.tracks.servers[$0] }
    let demoted = history?.changes.last { $0.state == .recovery && $0.from <= first.at }
    // A client that searches several servers for the primary meets standbys, too.
    let isElsewhere = first.member == nil && history?.hasServerLog == true && demoted == nil
    let member = isElsewhere ? nil : suspect
    let start = demoted.flatMap { span in span.from > facts.start ? span : nil }
    let end = readOnlyEnd(of: member, from: start?.from ?? first.at, after: refused.last.at)
    let from = start.map { Edge($0.from, by: $0.began) } ?? Edge(first)
    return phase(.readOnlyWindow, member: member, from: from, to: end) {
      "Writes reached \(member ?? "a server") while it was in recovery."
    }
  }

  /// Whether most attempts between the first and the last refusal failed for another reason.
  private func isStray(_ refused: Episode) -> Bool {
    let failures = facts.tracks.clients.writesFailed.within(Window(from: refused.first.at, to: refused.last.at))
    return refused.seconds > Horizon.trouble && failures.count > refused.count * 4
  }

  /// Writes worked between two outages, so refusals in both are not one window.
  private var longestRefusal: Episode? {
    let all = facts.refusedWrites
    let parts = facts.draft.outages.compactMap { all?.within($0.window) }
    return parts.count > 1 ? parts.max { $0.seconds < $1.seconds } : all
  }

  private var earlyRouting: Phase? {
    guard let change = facts.change, let routed, let writable = edge(at: milestones.writableAt, .writable),
      // Lines printed in the same second do not show which came first.
      routed.by?.latest ?? routed.at < writable.by?.earliest ?? writable.at
    else { return nil }
    return phase(.readOnlyWindow, member: change.newPrimary, from: routed, to: writable) {
      "The proxy sent writes to \(change.newPrimary) while it was still in recovery."
    }
  }

  private func readOnlyEnd(of member: String?, from: Instant, after last: Instant) -> Edge? {
    let recovery = (facts.draft.outages.first { $0.window.contains(last) }?.window.to ?? facts.draft.serviceEnd).map {
      Edge($0)
    }
    // A proxy prints whole seconds, so its DOWN can seem to come before the last write that it let through.
    let later = Window(from: max(from, last - Slack.stamp), to: nil)
    // The standby may be reached under another member's name, as when it has taken over that member's address.
    let emptied = facts.draft.all(.routing).first {
      later.contains($0.start) && $0.start < recovery?.at ?? facts.log.lastAt
    }
    .map { Edge($0.start, by: $0.evidence.first) }
    // A write that fails for another reason has reached no server.
    let next = facts.tracks.clients.writesFailed.first(after: last + Slack.stamp).flatMap { failure in
      failure.reason != .readOnly && failure.at < recovery?.at ?? failure.at ? Edge(failure) : nil
    }
    guard let member else { return [emptied, next].compactMap { $0 }.min { $0.at < $1.at } ?? recovery }
    let writable = facts.tracks.servers[member]?.openings.within(Window(from: last, to: nil)).first
    let down = facts.tracks.proxies.firstDown(of: member, in: later)
    let edges = [writable.map { Edge($0.from, by: $0.began) }, down.map { Edge($0.by) }, emptied, next].compactMap {
      $0
    }
    return edges.min { $0.at < $1.at } ?? recovery
  }
}

extension IncidentFacts {
  /// The first connection of the pooler that reaches the new primary.
  var poolReconnection: Occurrence? {
    let isStopped = draft.disturbances.contains(where: \.stopsWrites)
    let ready = lastRoutedAt ?? milestones.writableAt
    guard let start = ready ?? (isStopped ? nil : milestones.faultAt ?? start) else { return nil }
    let limit = milestones.clientRecoveredAt ?? draft.serviceEnd ?? log.lastAt
    let window = Window(from: start, to: limit).widened(bySeconds: Slack.stamp)
    let closed = tracks.poolers.serverClosed.within(window)
    let ends = Dictionary(grouping: closed) { $0[.pointer] }
    // A connection that breaks before clients work again did not reach the primary.
    let reached = tracks.poolers.serverConnected.within(window).filter { connection in
      let end = ends[connection[.pointer]]?.after(index: connection.index).first
      return ![.crashed, .connectFailed, .connectTimeout, .loginFailed].contains(end?.reason)
    }
    // Each user of each database has a pool of its own, and the last one to connect ended the outage.
    var pools: Set<[String?]> = []
    let first = reached.filter { pools.insert([$0[.database], $0[.user]]).inserted }
    return first.last { $0.at <= limit } ?? first.first
  }
}
