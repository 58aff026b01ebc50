import Model

// Why clients could not reach a primary that was working.

extension RootCauseReader {
  static let routingMeanings: Glossary = """
    proxy_restart: The proxy stopped or restarted
      HAProxy stopped, which closed all connections through it. Until it is started again, clients reach no server.
      Why it happens: A deployment or a crash. A reload keeps old connections in the old process, a restart does not.
      In the logs: `Exiting Master process`, `New worker forked`, `Loading success`, or the container's exit line.
      What to do next: Reload instead of restarting, and run two proxies behind a floating address.
      See routing_outage, restart_on_failure
    pooler_restart: The pooler stopped, restarted or was paused
      PgBouncer stopped, which closed every client connection through it, or somebody paused it, so that clients waited.
      Why it happens: A deployment, a crash, maintenance, or a configuration change that somebody applied with a
      restart.
      In the logs: `got SIGTERM` or `got SIGINT, shutting down`, and `process up: PgBouncer` afterwards; or `PAUSE
      command issued` until `RESUME command issued`.
      What to do next: Use RELOAD for settings. For restarts without interruption, run two processes with so_reuseport.
      See pooler_outage, restart_on_failure
    health_check_failure: Health checks failed although the server was healthy
      The proxy stopped using a working primary because its health check got no answer.
      Why it happens: Port 8008 was blocked, Patroni's REST API was slow, or the check's timeout is too short for a busy
      host.
      In the logs: `Server ... is DOWN` with a Layer4 or Layer7 timeout while that member logs that it leads.
      What to do next: Run the check by hand from the proxy's host, and set `timeout check` for it.
      See routing_outage, tune_health_check
    proxy_misrouting: The proxy sent writes to the wrong server
      Clients reached a server that is not the primary, although there was a primary.
      Why it happens: The health check does not ask for the role (plain TCP, or /health instead of /primary), or a
      server line has the wrong address.
      In the logs: Read-only errors while another member leads, or both servers UP in the write backend for a long time.
      What to do next: Check with `option httpchk` and GET /primary on port 8008, and compare each server line with the
      member's address.
      See read_only_writes, check_writable_before_routing
    """

  var routingCauses: [Hypothesis] {
    programCauses + [healthCheck, storeGone, misrouting, agentGone, partition, exhausted, refusedLogin, maintenance]
  }

  /// The proxy or the pooler itself served nobody.
  var programCauses: [Hypothesis] { [proxyRestart, poolerRestart] }

  /// Why a leader that never stepped down failed its health checks.
  var silentLeaderCauses: [Hypothesis] { [agentGone, storeGone] }

  private var leader: String? { facts.tracks.leadership.leader(at: facts.start) }
  private var firstError: Instant { facts.milestones.firstErrorAt ?? facts.start + Slack.report }

  private var proxyRestart: Hypothesis {
    var cause = Hypothesis(.proxyRestart, component: "haproxy")
    let restarts = facts.draft.all(.proxyRestart)
    let exit = exit(of: .proxy)
    cause.earliest = restarts.first?.start
    let isBack =
      restarts.contains { $0.evidence.last?.isStart == true }
      || facts.tracks.proxies.starts.last?.index ?? -1 > exit?.index ?? .max
    let proxy: String = facts.log.name(ofEntrance: .proxy, in: restarts.first?.evidence.first ?? exit)
    cause.support(0.85, by: (restarts.first?.evidence ?? []).filter { $0 != exit } + [exit]) {
      if restarts.first?.evidence.first?.reason == .noListener {
        return "\(proxy) could not start a listener, and exited."
      }
      if isBack, exit?[.code] != "137" { return "\(proxy) was restarted." }
      return "\(proxy) \(exit?.ending ?? "stopped")\(isBack ? " and was started again" : "")."
    }
    if cause.support.isEmpty, let end = facts.conditions.lostEntrance(.proxy), end.earliest <= firstError,
      facts.tracks.clients.writesSucceeded.after(firstError + Slack.stamp).isEmpty, facts.status != .resolved
    {
      cause.guess = "the proxy stopped"
      cause.earliest = end.earliest
      cause.support(0.5, by: [end]) { "Its log ends with its exit\(end.hasTime ? "" : ", and does not say when")." }
    }
    let outages = facts.draft.outages
    let failures = outages.first.map { $0.client?.failures ?? $0.errors } ?? []
    let isOver = outages.first?.window.to != nil
    if cause.support.isEmpty, facts.conditions.hasUndatedProxyRestart, outages.allSatisfy(\.breaks.isEmpty), isOver {
      cause.guess = "the proxy was down"
      cause.support(0.4, by: [failures.first]) { "Its log shows a restart, and does not say when." }
    }
    return cause
  }

  /// The end of a program's container or service that came before the clients' first error.
  private func exit(of program: ComponentRole) -> Occurrence? {
    facts.conditions.exit(of: program, in: Window(from: facts.window.from, to: firstError + Slack.stamp))
  }

  private var poolerRestart: Hypothesis {
    var cause = Hypothesis(.poolerRestart, component: "pgbouncer")
    let downs = facts.draft.all(.poolerDown)
    cause.earliest = downs.first?.start
    let pooler: String = facts.log.name(ofEntrance: .pooler, in: downs.first?.evidence.first)
    let isBack: Bool = !facts.tracks.routes.stops(of: .pooler).contains {
      $0.window.to == nil && downs.first?.evidence == $0.evidence
    }
    cause.support(0.85, by: downs.first?.evidence ?? []) {
      isBack && downs.allSatisfy { $0.window.to != nil }
        ? "\(pooler) stopped and was started again." : "\(pooler) stopped."
    }
    let exit = downs.isEmpty ? exit(of: .pooler) : nil
    cause.support(0.85, by: [exit]) { "The pooler \(exit?.ending ?? "stopped")." }
    let paused = facts.episode(.poolerPause, in: Window(from: facts.start - ClientTime.timeout, to: firstError))?.last
    let end = paused.flatMap { facts.conditions.end(ofPause: $0) }
    cause.support(0.85, if: paused != nil && end.map { $0.at > facts.start } ?? true, by: [paused, end]) {
      "Somebody paused the pooler, so clients had to wait"
        + (end.map { " until \($0.at.timeOfDay)." } ?? "; no line shows that it went on.")
    }
    return cause
  }

  private var downs: [Occurrence] {
    facts.tracks.proxies.transitions.within(facts.window).filter {
      !$0.isUp && $0.isForWrites
    }.map(\.by)
  }

  /// Servers that failed their checks, not those taken out manually or without an address, if none was left.
  private var failedChecks: [Occurrence] {
    facts.draft.has(.routing) ? downs.filter { [.check, .tracked].contains($0.reason ?? .check) } : []
  }

  private var healthCheck: Hypothesis {
    var cause = Hypothesis(.healthCheckFailure, component: "haproxy")
    // Replicas fail the check for the primary all the time, so the leader's failure may not be the last or the first.
    let own = leader.flatMap {
      facts.tracks.proxies.firstDown(of: $0, in: Window(from: facts.start - ProxyTime.checks, to: facts.start))
    }?
    .by
    let last = failedChecks.first { $0.integer(.active) == 0 } ?? failedChecks.first
    if let last {
      let down = own.flatMap { $0.reason == .check ? $0 : nil } ?? last
      cause.earliest = down.earliest - ProxyTime.checks
      let server = down[.server] ?? "the server"
      let member = facts.log.directory.canonical(server)
      let isKnownGood = member.map { facts.tracks.serverState(of: $0, at: down.at).isWritable } ?? false
      cause.support(isKnownGood ? 0.6 : 0.4, by: [down]) {
        if let error = down[.error], down.shows(.checkForbidden) {
          return "The proxy's health check of \(server) failed: \(error.prefix(200)). The proxy's own host forbids the "
            + "connection, as SELinux does without haproxy_connect_any."
        }
        let parts = [down[.status], down[.code], down[.error]].compactMap(\.self)
        let answer = parts.isEmpty ? "" : " (\(parts.joined(separator: ", ").prefix(200)))"
        let isHeardSince: Bool = member.flatMap(facts.tracks.lastSeen).map { $0 >= down.at } ?? false
        return isKnownGood && isHeardSince
          ? "The proxy's health check of \(server) failed\(answer) while the server was still running as primary."
          : "The proxy's health check of \(server) failed\(answer); the log does not show why."
      }
    }
    refuteChecks(&cause)
    return cause
  }

  /// Known reasons for failed health checks.
  private func refuteChecks(_ cause: inout Hypothesis) {
    cause.refute(0.5, if: facts.draft.has(.proxyRestart)) { "The proxy itself was restarted." }
    cause.refute(0.5, if: agentGone.confidence > 0) { "\(facts.tracks.agentName) could not answer the check." }
    cause.refute(0.7, if: storeGone.confidence > 0) { "Without the DCS, no member was the leader." }
  }

  /// No member may lead without the DCS, so none passes the proxy's health check.
  private var storeGone: Hypothesis {
    let losses = facts.storeLossesOfAll
    let hasNoQuorum = facts.tracks.store.withoutQuorum.contains { $0.window.overlaps(facts.window) }
    if losses.count == 1, let member = losses[0].member, !hasNoQuorum {
      // One member's log does not show whether the others had lost the DCS, too.
      var cause = Hypothesis(.dcsUnreachable, member: member, component: facts.storeComponent)
      cause.support(0.5, by: losses) { "\(member) could not use the DCS, so it could not be the leader." }
      return cause
    }
    var cause = Hypothesis(.dcsQuorumLost, component: facts.storeComponent)
    cause.support(0.75, by: losses) { "No member could use the DCS, so none could be the leader." }
    return cause
  }

  /// Writes reached a server in recovery although the leader accepted writes.
  private var misrouting: Hypothesis {
    var cause = Hypothesis(.proxyMisrouting, member: leader, component: "haproxy")
    guard let refusals = facts.refusedWrites?.atLeast(2), case let first = refusals.first, let leader,
      facts.tracks.serverState(of: leader, at: first.at).isWritable
    else { return cause }
    cause.support(0.65, by: [first, refusals.last]) {
      "\(refusals.count) writes were refused as read-only while \(leader) accepted writes."
    }
    let before = Window(from: first.at - facts.tracks.timing.ttl, to: first.at + Slack.stamp)
    let wrong = facts.tracks.proxies.transitions.last {
      $0.isUp && $0.member != leader && $0.member != nil && before.contains($0.at)
        && $0.isForWrites
    }
    cause.support(0.4, by: [wrong?.by]) { "The proxy had just marked \(wrong?.server ?? "") UP." }
    let isOwn = facts.conditions.isAloneInRefusingWrites(leader, in: facts.window)
    // A standby also refuses the writes of clients that were meant to read there.
    let failures = facts.episode(.failedWrite)
    let isOtherError = failures.map { ($0.because(.readOnly)?.count ?? 0) * 2 < $0.count } ?? facts.draft.isShownByProxy
    cause.refute(0.9, if: isOtherError) { "Clients failed for another reason." }
    cause.refute(0.9, if: isOwn) { "\(leader) itself refused the writes." }
    return cause
  }

  /// The proxy's health check asks Patroni, which cannot answer while it is dead or frozen, whatever PostgreSQL does.
  private var agentGone: Hypothesis {
    var stopped = Hypothesis(.patroniStopped, member: leader, component: facts.tracks.manager.component)
    guard let leader, let down = failedChecks.first else { return stopped }
    let around = Window(from: down.at - facts.tracks.timing.ttl, to: down.at + Slack.report)
    if let killed = facts.episode(.killedAgent, of: leader, in: around)?.first {
      stopped.support(0.85, by: [killed, down]) {
        "\(facts.tracks.agentName) on \(leader) was killed, so the proxy's health check failed."
      }
      return stopped
    }
    if let absence = facts.agentAbsences.first(where: { $0.member == leader }) {
      stopped.support(0.75, by: absence.evidence) {
        "\(facts.tracks.agentName) on \(leader) did not listen on its port for a while, but PostgreSQL kept running."
      }
      return stopped
    }
    var stalled = Hypothesis(.patroniStalled, member: leader, component: facts.tracks.manager.component)
    let stall = facts.silences.silence(ofPrimary: leader, around: down.at).flatMap {
      $0.extent == .wholeMember ? nil : $0
    }
    stalled.earliest = stall?.window.from
    stalled.support(0.75, if: stall.map { $0.window.from < down.at } ?? false, by: [down, stall?.lifeSign]) {
      "\(facts.tracks.agentName) on \(leader) hung, so the proxy's health check failed. "
        + "It logged nothing while PostgreSQL kept running."
    }
    let pause = facts.tracks.standstills(of: leader).first { $0.silence.contains(down.at) }
    stalled.support(0.6, if: stall == nil && pause != nil, by: [pause?.last, down]) {
      "\(facts.tracks.agentName) on \(leader) or its whole host hung, so the proxy's health check failed. "
        + "It logged nothing\(pause?.silence.lengthText ?? "")."
    }
    // A thread of ZooKeeper's client keeps the session, so the lock does not show that Patroni's loop runs.
    let isLockNoProof: Bool = facts.storeName == "zookeeper" && stall == nil && pause == nil
    let agent: AgentHistory? = facts.tracks.agents[leader]
    let last: Occurrence? = agent?.silence(reaching: down.at) == nil ? nil : agent?.lastSign(upTo: down.at)
    stalled.support(0.7, if: isLockNoProof && last != nil, by: [last, down]) {
      "\(facts.tracks.agentName) on \(leader) has fallen silent, and the proxy's health check fails. "
        + "Its ZooKeeper session keeps the leader lock, so no standby takes over."
    }
    return stalled
  }

  private var partition: Hypothesis {
    var cause = Hypothesis(.networkPartition, component: "network")
    cause.guess = "the network between the proxy and the primary failed"
    cause.support(0.4, by: [failedChecks.first { $0.shows(.timedOut) }]) {
      "The health check timed out, as it does when packets are lost."
    }
    refuteChecks(&cause)
    return cause
  }

  /// The pooler or the proxy had no free connection.
  private var exhausted: Hypothesis {
    var cause = Hypothesis(.connectionsExhausted, component: "pgbouncer")
    let full = facts.episode(.poolerRefusal)?.because(.tooMany)
    let waits = facts.episode(.poolerRefusal)?.because(.waitTimeout)
    let queued = facts.draft.all(.poolExhausted).flatMap(\.evidence)
    let files = facts.episodeOnPath(.noDescriptors)
    cause.support(0.85, from: full?.atLeast(2)) {
      "The pooler reached its own connection limit and rejected \($0.clients) clients."
    }
    let refused = facts.episode(.failedPoolerLogin)?.because(.tooMany)
    cause.support(0.8, from: refused?.atLeast(2)) { _ in
      "PostgreSQL had no connection left for the pooler."
    }
    cause.support(0.7, from: files) {
      "\($0.first.reason == .processes ? "Processes" : "File descriptors") ran out, so no connection could be accepted."
    }
    cause.support(0.8, by: [queued.first, queued.last]) {
      "Other clients held all connections of the pooler: \(queued.clients) clients waited for one and got none."
    }
    let isUnclear = queued.isEmpty && !facts.draft.has(.poolerDown)
    cause.support(0.4, from: isUnclear ? waits?.atLeast(3) : nil) {
      "\($0.clients) clients waited for a server connection but got none."
    }
    return cause
  }

  private var refusedLogin: Hypothesis {
    var cause = Hypothesis(.authenticationFailure, member: leader, component: "postgresql")
    guard let own = facts.episode(.refusedPoolerLogin)?.atLeast(2) else { return cause }
    cause.support(0.8, by: [own.first, facts.episode(.refusedLogin)?.first]) {
      "The server refused the pooler's login \(own.count) times."
    }
    return cause
  }

  /// Somebody took the server out manually.
  private var maintenance: Hypothesis {
    var cause = Hypothesis(.configurationError, component: "haproxy")
    let byHand = downs.first { [.maintenance, .drain].contains($0.reason) }
    cause.support(0.6, by: facts.draft.has(.routing) ? [byHand] : []) {
      "Someone took \(byHand?[.server] ?? "the server") out of the proxy manually, and no other server was left."
    }
    return cause
  }
}
