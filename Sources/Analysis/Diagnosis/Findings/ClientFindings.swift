import Algorithms
import Model

extension FindingDetectors {
  static let clientMeanings: Glossary = """
    read_only_writes: Writes went to a read-only server
      Clients were connected to a server in recovery, which refused their writes.
      Why it happens: The proxy follows the leader lock, which a member takes before its PostgreSQL accepts writes. Or
      sessions stayed on a demoted server.
      In the logs: The server or a client logs `cannot execute INSERT in a read-only transaction` (SQLSTATE 25006).
      What to do next: Let clients handle 25006 like a lost connection: close it, wait, retry. Shorten the promotion.
      See check_writable_before_routing, retry_in_application, read_only_window
    slow_proxy_detection: The proxy was slow to notice a dead server
      The proxy still sent clients to the server seconds after other components had lost their connections to it.
      Why it happens: The health checks are too rare or too tolerant. A host that does not answer is DOWN after up to
      inter + fall × timeout + (fall − 1) × fastinter. With inter 3s fall 3 that is 15 to 18 s.
      In the logs: A long time between the first broken connection and `Server ... is DOWN`.
      What to do next: Set fastinter 1s, fall 2, timeout check, and on-marked-down shutdown-sessions.
      See tune_health_check
    no_server_available: The proxy had no server for writes
      For some time, every new connection to the write backend failed.
      Why it happens: The old primary was DOWN and the new one not yet UP. Every failover and switchover has a short gap
      of this kind.
      In the logs: `backend ... has no server available!`, sessions with <NOSRV> and SC.
      What to do next: Compare it with the promotion. What is longer comes from the interval of the health checks.
      See tune_health_check, routing_switch
    proxy_missed_primary: The proxy does not find the new primary
      A member leads and accepts writes, but the proxy sends it none. Clients fail although the cluster works.
      Why it happens: HAProxy looks up a host name once, when it starts. A container or virtual machine that was
      replaced has a new address, and the health checks still query the old one. A firewall between the proxy and the
      member has the same effect, and so has a configuration without a server line for the member.
      In the logs: `backend ... has no server available!` and no `Server ... is UP` after the new leader's `ready to
      accept connections`.
      What to do next: Restart the proxy. Then configure `resolvers`, so that it follows changed addresses.
      See restart_proxy, resolve_at_runtime
    proxy_flapping: The proxy kept marking a server UP and DOWN
      The proxy marked the server UP and DOWN several times within a short time, and closed or moved sessions each time.
      Why it happens: Health checks that take almost as long as their timeout, a busy host, packet loss, or two members
      that alternate as leader.
      In the logs: Alternating `is DOWN` and `is UP` of the same server.
      What to do next: Raise fall or the check's timeout a little, and look for the load that causes it.
      See tune_health_check, network_degraded
    pooler_stuck: The pooler was slow to reconnect
      PgBouncer waited for a dead connection or for its login retry although the proxy had a working server.
      Why it happens: server_connect_timeout and server_login_retry are 15 s each by default, and a connection through a
      proxy without a server may hang that long.
      In the logs: `server conn crashed? (age=15s)` or `connect timeout` after the proxy's UP.
      What to do next: Lower both settings. Set tcp_keepalive or tcp_user_timeout for hosts that disappear. RECONNECT
      helps at once.
      See tune_pooler, pool_reconnect
    writes_lost: Confirmed writes are missing
      PostgreSQL confirmed commits to clients, and the new primary does not have them.
      Why it happens: Replication is asynchronous: WAL that the old primary had not sent when it failed is not on the
      promoted member.
      In the logs: A confirmed write later than `last completed transaction was at log time`, or fewer rows afterwards
      than clients had written.
      What to do next: Do not delete the old primary's data directory: it holds the lost writes. Extract them, then
      rebuild the member.
      See salvage_diverged_writes, enable_synchronous_mode
    writes_at_risk: Confirmed writes may be missing
      The log does not show whether the last commits before the failure reached the new primary.
      Why it happens: Replication is asynchronous, and the log does not show the last WAL position of both members.
      In the logs: Writes were confirmed shortly before the failure, and no replayed transaction, equal end of WAL or
      clean shutdown proves that the new primary has them.
      What to do next: Compare the last ids in the application with the table. Keep the old primary's data until that is
      done.
      See salvage_diverged_writes, enable_synchronous_mode
    sequence_gap: Ids have a gap, but no rows are missing
      After a promotion a sequence continues up to 32 values later than it stopped.
      Why it happens: PostgreSQL writes sequences to WAL 32 values ahead. A promoted server continues after the value in
      WAL.
      In the logs: Ids such as 201 and 232 directly before and after the failover.
      What to do next: Nothing. If the gap is larger than 32 per session cache, look for lost or rolled-back writes.
      See writes_lost, row_count_changed
    row_count_changed: Row counts before and after do not match
      The number of rows or the latest row differs by more than the writes in between explain.
      Why it happens: Writes were lost, another client wrote, or the lines come from different runs.
      In the logs: Row counts in the client's log jump across the failover. Replication cannot add rows by itself.
      What to do next: Check that all lines are from the same run, then compare the table with the old primary's copy.
      See salvage_diverged_writes, writes_lost
    """

  var readOnlyWrites: Finding? {
    guard let refusals = facts.refusedWrites else { return nil }
    let member = refusals.member ?? "the server"
    return facts.finding(.readOnlyWrites, .warning, member: refusals.member, by: refusals.evidence) {
      "\(refusals.count) \(refusals.count == 1 ? "write was" : "writes were") refused because \(member) was "
        + "read-only (in recovery)."
    }
  }

  var slowProxyDetection: Finding? {
    guard let old = facts.oldPrimary, let fault = facts.milestones.faultAt,
      let down = facts.tracks.proxies.firstDown(of: old, in: Window(from: fault, to: facts.window.to)),
      down.at.seconds(since: fault) >= Horizon.delay,
      [.failover, .splitBrain, .switchover, .primaryOutage].contains(facts.kind)
    else { return nil }
    let wait = Window(from: fault, to: down.at)
    // A proxy that was started meanwhile had to begin its checks again.
    guard facts.tracks.proxies.starts.within(wait).isEmpty else { return nil }
    let sent = facts.last(.forwarded, in: wait)
    return facts.finding(.slowProxyDetection, .warning, member: old, confidence: 0.9, by: [sent, down.by]) {
      "The proxy needed \(Int(down.at.seconds(since: fault).rounded())) s to mark \(old) DOWN."
    }
  }

  var noServerAvailable: Finding? {
    guard let first = facts.draft.all(.routing).first else { return nil }
    let severity: Severity = facts.kind == .switchover ? .warning : .critical
    return facts.finding(.noServerAvailable, severity, by: first.evidence) {
      "The proxy had no server for writes\(first.window.lengthText)."
    }
  }

  /// A primary that accepts writes but that the proxy does not mark UP.
  ///
  /// A check takes a few seconds. If this lasts longer although Patroni is running, the proxy uses an old
  /// address or cannot reach the new one.
  var proxyMissedPrimary: Finding? {
    guard let member = facts.newPrimary ?? facts.change?.newPrimary, let since = facts.milestones.writableAt,
      let span = facts.tracks.routes.withoutServer.last(where: { $0.window.to.map { $0 > since } ?? true })
    else { return nil }
    let from = max(since, span.window.from)
    let to = span.window.to ?? facts.log.lastAt
    let meanwhile = Window(from: from, to: to)
    // A proxy that is restarted takes all servers for UP.
    let isRestarted = !facts.tracks.proxies.starts.within(meanwhile).isEmpty
    let beat = facts.tracks.agents[member]?.lastLead(in: Window(from: from + Slack.tick, to: to))
    // A client that can write has found the primary.
    let isFound = !facts.tracks.clients.writesSucceeded.within(Window(from: from + Slack.stamp, to: to)).isEmpty
    guard to.seconds(since: from) >= ProxyTime.checks, span.window.to == nil || isRestarted, !isFound, let beat
    else { return nil }
    let outcome = span.window.to.map { "marked it UP only at \($0.timeOfDay), after a restart" }
    return facts.finding(.proxyMissedPrimary, .critical, member: member, confidence: 0.9, by: [span.by, beat]) {
      "\(member) has accepted writes since \(since.timeOfDay), but the proxy \(outcome ?? "has not marked it UP")."
    }
  }

  var flappingServers: [Finding] {
    let inside = facts.tracks.proxies.transitions.within(facts.window)
    let byServer = Dictionary(grouping: inside) { "\($0.backend)/\($0.server)" }
    return byServer.sorted { $0.key < $1.key }.compactMap { name, transitions in
      // HAProxy may report a server again that is already down, in maintenance or without an address.
      let pairs = transitions.adjacentPairs()
      let downs = transitions.prefix(1).filter { !$0.isUp } + pairs.filter { $0.isUp && !$1.isUp }.map(\.1)
      guard downs.count >= 3, let first = downs.first, let last = downs.last,
        last.at.seconds(since: first.at) < Horizon.lately
      else { return nil }
      return facts.finding(.proxyFlapping, .warning, member: first.member, by: [first.by, last.by]) {
        "The proxy marked \(name) DOWN \(downs.count) times."
      }
    }
  }

  var poolerStuck: Finding? {
    guard let routed = facts.lastRoutedAt, let connection = facts.poolReconnection,
      connection.at.seconds(since: routed) > Slack.client, facts.kind != .replicaOutage
    else { return nil }
    let before = Window(from: routed - ProxyTime.poolerAttempt, to: connection.at + Slack.burst)
    let dead = facts.tracks.poolers.serverClosed.within(before).last {
      [.crashed, .connectFailed, .connectTimeout, .loginFailed].contains($0.reason)
    }
    let refused = facts.tracks.poolers.clientsFailed.within(before).last { $0.reason == .serverLogin }
    guard dead != nil || refused != nil else { return nil }
    return facts.finding(.poolerStuck, .warning, by: [dead, refused, connection]) {
      "The pooler reconnected \(Int(connection.at.seconds(since: routed).rounded())) s after the proxy had a working "
        + "server."
    }
  }

  var writesLost: Finding? {
    let isSure = lostWrites.verdict == .confirmed
    guard isSure || lostWrites.verdict == .possible else { return nil }
    return Finding(
      code: isSure ? .writesLost : .writesAtRisk,
      severity: isSure ? .critical : .warning,
      member: facts.newPrimary,
      summary: lostWrites.account,
      confidence: isSure ? 0.9 : 0.6,
      evidence: lostWrites.evidence
    )
  }

  var sequenceGap: Finding? {
    guard facts.change != nil, let outage = facts.writeOutages.first, let before = outage.lastGood,
      let after = outage.firstGood,
      let old = before.integer(.rowID), let new = after.integer(.rowID), new > old + 1, new - old <= 33
    else { return nil }
    return facts.finding(.sequenceGap, .info, by: [before, after]) {
      "IDs jump from \(old) to \(new). That alone is no data loss: PostgreSQL logs sequence values 32 ahead, and a "
        + "failover skips them."
    }
  }

  var rowCountChanged: Finding? {
    let clients = facts.tracks.clients
    guard facts.change != nil, let outage = facts.writeOutages.first, let lastGood = outage.lastGood,
      let before = clients.readsSucceeded.before(index: outage.failures.first?.index ?? Int.max)
        .last(upTo: outage.window.from + Slack.printedAge),
      let after = clients.readsSucceeded.after(index: max(before.index, lastGood.index)).first,
      let old = before.integer(.total), let new = after.integer(.total)
    else { return nil }
    let written = clients.writesSucceeded.after(index: before.index).before(index: after.index).count
    guard abs(new - old - written) > outage.failures.count + 1 else { return nil }
    return facts.finding(.rowCountChanged, .warning, confidence: 0.8, by: [before, after]) {
      "Clients read \(old) rows before the outage and \(new) after it. \(written) confirmed and "
        + "\(outage.failures.count) failed writes do not explain that: there may be other writers or another "
        + "database, or the log is put together from parts."
    }
  }
}
