import Model

extension FindingDetectors {
  static let resourceMeanings: Glossary = """
    disk_full: A disk is full
      PostgreSQL could not write a file. If the WAL disk is full, the server stops with a PANIC.
      Why it happens: WAL kept by an unused replication slot or by failing archiving, logs, temporary files, or growing
      tables.
      In the logs: `No space left on device`, as ERROR for tables and as PANIC for pg_wal.
      What to do next: Never delete files in pg_wal by hand. Enlarge the disk or free other files, then remove the
      cause: pg_replication_slots and pg_stat_archiver show what keeps WAL.
      See free_disk_space, fix_archiving
    connections_exhausted: No connection slots were left
      PostgreSQL or the pooler refused new clients although it was healthy. Patroni itself may not get a connection
      either.
      Why it happens: Idle sessions that are never closed, many clients that reconnect at once after an outage, or pools
      that are larger than max_connections.
      In the logs: `sorry, too many clients already`, `remaining connection slots are reserved`, `no more connections
      allowed`.
      What to do next: End idle sessions and use a pooler. Add up the pool sizes of all poolers and applications, and
      keep the sum below max_connections.
      See saturation, add_connection_headroom
    transaction_wraparound: Transaction IDs ran out, or soon will
      PostgreSQL refuses every write when a table has not been vacuumed for two billion transactions. It warns some
      millions of transactions before. Reading still works, so Patroni does not notice.
      Why it happens: Autovacuum is off or too slow, or a long transaction, a prepared one or a replication slot keeps
      it from freeing old transaction IDs.
      In the logs: `database is not accepting commands`, and before that `must be vacuumed within`.
      What to do next: End what keeps old transactions alive, then run VACUUM. A failover does not help.
      See vacuum_databases, saturation
    pool_exhausted: All connections of the pooler were in use
      Clients reached the pooler and waited for one of its connections to the server, until the pooler sent them away.
      Why it happens: Long or idle transactions hold the connections, sessions are pooled instead of transactions, or
      the pool is too small for the load.
      In the logs: `query_wait_timeout` for several clients, while the pooler has no problem with its server.
      What to do next: Look at SHOW POOLS on the pooler's console, and at the oldest transactions on the server.
      See enlarge_pool, connections_exhausted
    dns_failure: Host names did not resolve
      A component could not look up the address of a host name, or waited long for the answer.
      Why it happens: Container runtimes remove the name of a stopped container. Or a DNS server was slow or down.
      In the logs: `could not translate host name "pg1" to address`, `DNS lookup failed`.
      What to do next: If it is the name of the failed node, this is only a consequence. If other names fail too, repair
      DNS or use addresses.
      See fix_dns, promotion_stalled
    """

  var diskFull: Finding? {
    guard let full = facts.episode(.fullDisk) else { return nil }
    return facts.finding(.diskFull, .critical, member: full.member, by: full.evidence) {
      "\(full.member ?? "A server") has no disk space left."
    }
  }

  var connectionsExhausted: Finding? {
    guard let refusals = facts.lackOfConnections?.atLeast(facts.kind == .saturation ? 1 : 3) else { return nil }
    let place = Sign.poolerRefusal.fits(refusals.first) ? "the pooler" : refusals.member ?? "the server"
    return facts.finding(.connectionsExhausted, .critical, member: refusals.member, by: refusals.evidence) {
      "Connection slots ran out on \(place): \(refusals.refusedConnections)."
    }
  }

  var transactionWraparound: Finding? {
    let refusals = facts.refusal?.reason == .transactionIDs ? facts.refusal?.lines : nil
    let lines = refusals ?? facts.draft.all(.transactionIDsExhausted).flatMap(\.evidence)
    guard let first = lines.first else { return nil }
    return facts.finding(.transactionWraparound, .critical, member: first.member, by: lines.ends) {
      "\(Unnamed.name(first.member) ?? "the primary") refused writes, as its transaction IDs were used up."
    }
  }

  var poolExhausted: Finding? {
    let waits = facts.draft.all(.poolExhausted).flatMap(\.evidence)
    guard !waits.isEmpty else { return nil }
    return facts.finding(.poolExhausted, .critical, by: [waits.first, waits.last]) {
      "\(waits.clients) clients waited for a free connection of the pooler until it sent them away."
    }
  }

  var nameResolutionFailed: Finding? {
    guard let failures = facts.episode(.unresolvedName) else { return nil }
    let first = failures.first
    let host = (first[.host] ?? first[.member]).map { "The host name \($0)" } ?? "A host name"
    let isOneMember = failures.members.count == 1
    return facts.finding(.dnsFailure, .warning, member: isOneMember ? first.member : nil, by: [first]) {
      "\(host) could not be resolved."
    }
  }
}

extension IncidentFacts {
  /// As the server tells it, else as a pooler does of the server, else the pooler's own limit.
  public var lackOfConnections: Episode? {
    episode(.noConnections) ?? episode(.failedPoolerLogin)?.because(.tooMany)?.atLeast(3)
      ?? episode(.poolerRefusal)?.because(.tooMany)
  }
}
