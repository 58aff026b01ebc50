import Model

extension IncidentClassifier {
  static let meanings: Glossary = """
    failover: Another member took over after the primary failed
      The primary failed, and Patroni promoted a replica. Writes failed in between.
      Why it happens: A container, a host or PostgreSQL stopped, or Patroni hung or lost its connection to the DCS. The
      leader lock then expired or was released, and the replicas competed for it.
      In the logs: A member logs `promoted self to leader by acquiring session lock`, and nobody had requested a
      switchover or failover.
      What to do next: Read "Where the time went": it shows what each part of the outage was spent on. Then bring the
      old primary back. It may need pg_rewind or a new copy before the cluster has a standby again.
      See detection, promotion, leader_lost, timeline_split
    switchover: Somebody requested a new leader
      A person or a schedule asked for another leader. The old leader shut down cleanly and the new one was promoted, so
      no confirmed write is lost.
      Why it happens: Maintenance, an upgrade or a test: `patronictl switchover`, `patronictl failover` or Patroni's
      REST API.
      In the logs: The old leader logs `switchover: demoting myself` (up to Patroni 3.1 `manual failover: demoting
      myself`) and PostgreSQL a fast shutdown. The new leader takes the lock within a second or two.
      What to do next: Compare how long clients could not write with how long the promotion took. The difference comes
      from the proxy and the pooler, and their settings can shorten it.
      See operator_switchover, demotion, pool_reconnect
    primary_outage: The primary failed and no member took over
      Writes failed because the primary was down or read-only, and no other member was promoted.
      Why it happens: PostgreSQL crashed and restarted in place, the cluster was paused, no replica was allowed to take
      over, or the outage ended before the leader lock expired.
      In the logs: The same member leads before and after, often with `starting primary after failure` or `doing crash
      recovery`, or the replicas log why they do not take over.
      What to do next: First find out why no member took over, then why the primary failed: a cluster that cannot fail
      over is not highly available.
      See no_promotable_member, cluster_paused, crash_restart
    dcs_outage: A member could not use the DCS
      The DCS (etcd, Consul, ZooKeeper or Kubernetes) could not be reached or had no quorum. Patroni tolerates that for
      retry_timeout. Then the primary demotes itself or continues in failsafe mode.
      Why it happens: A leader that cannot renew its lock must assume that another member will be elected, so it stops
      accepting writes. PostgreSQL itself may be healthy.
      In the logs: `demoting self because DCS is not accessible and I was a leader`, or `continue to run as a leader
      because failsafe mode is enabled`, after timeouts of the DCS. It lasts until a loop of Patroni works again.
      What to do next: Repair the DCS first; Patroni then recovers by itself. Consider failsafe_mode, which keeps the
      primary running as long as all members confirm it.
      See dcs_quorum_lost, dcs_unreachable, dcs_slow, enable_failsafe
    split_brain: Two members accepted writes at the same time
      Two servers were primary at once. Rows that clients wrote to the old one exist only there.
      Why it happens: The old primary ran on without a working Patroni, for example because Patroni was killed or hung
      and no watchdog reset the machine. Meanwhile the leader lock expired and another member was promoted.
      In the logs: The old primary logs writes, checkpoints or heartbeats after the new one accepts connections, or both
      have rows with the same id and different contents.
      What to do next: Stop the old primary before anything else. Keep its data directory until its additional writes
      are compared and saved. Do not reinitialise it before.
      See dual_primary, fence_old_primary, salvage_diverged_writes
    replica_outage: A replica failed, lags or cannot follow the primary
      A replica stopped, does not start, has diverged, lags, or needs WAL that is gone. Clients that write notice
      nothing, but the next failover has one candidate less.
      Why it happens: A crash or a full disk, WAL that was removed while the replica was down, or an earlier failover
      after which its data no longer matches the primary's.
      In the logs: `start failed`, `requested WAL segment ... has already been removed`, `is not a child of this
      server's history`, or a member whose state is running where it should be streaming.
      What to do next: Check how many replicas are left. Then repair this one: restart it if it only stopped; rewind or
      reinitialise it if its data no longer matches.
      See member_start_failed, wal_removed, reinit_member
    bootstrap_failure: A new cluster could not get its first primary
      A new cluster could not be initialised, cloned or restored, so it never had a leader.
      Why it happens: initdb or the restore failed, permissions or libraries are missing, or the DCS still holds the
      initialize key of an earlier cluster.
      In the logs: `waiting for leader to bootstrap` in a loop, `failed to bootstrap`, or a system ID mismatch at the
      first start.
      What to do next: Find out which is wrong: an old record in the DCS beside empty data directories, or a wrong
      record beside good data. Delete nothing before you know.
      See waiting_for_leader, bootstrap_failed, system_id_mismatch
    routing_outage: The proxy had no working server for writes
      New connections for writes failed at once, or reached the wrong server. It is an incident of its own if PostgreSQL
      could accept writes at that time.
      Why it happens: Every failover has such a gap between the old primary's DOWN and the new one's UP. Otherwise
      health checks failed or were slow, the proxy restarted, or its check does not ask for the role.
      In the logs: `backend ... has no server available!` until the next `is UP` of that backend, or read-only errors
      while another member leads.
      What to do next: If it continues after the primary is ready, tune inter, rise and fastinter. From the proxy's
      host, request /primary on the port of the member's REST API with curl, as the health check does.
      See no_server_available, proxy_misrouting, tune_health_check
    pooler_outage: The pooler was down or gave clients no connection
      Primary and proxy worked, but PgBouncer was stopped, waited for dead connections, or had no free one.
      Why it happens: A restart of PgBouncer disconnects its clients. It gives up a dead server connection only after
      server_connect_timeout, and waits server_login_retry after a failed login.
      In the logs: PgBouncer logs `process up`, `server conn crashed?`, `server login has been failing` or
      `query_wait_timeout` while the leader is healthy.
      What to do next: Run SHOW POOLS and SHOW SERVERS on PgBouncer's console. RECONNECT makes it replace old server
      connections at once.
      See pooler_stuck, tune_pooler, pooler_restart
    saturation: A resource ran out while the primary was running
      Connection slots, disk space, memory, transaction IDs or file descriptors ran out, so clients failed although the
      primary was running.
      Why it happens: A burst of connections or a connection leak, WAL kept for an unused replication slot, failing
      archiving, or growing data.
      In the logs: `sorry, too many clients already`, `remaining connection slots are reserved`, or `No space left on
      device`.
      What to do next: Free the resource first, then find out what used it up. Patroni does not fail over in this case:
      it keeps the lock as long as it reaches PostgreSQL.
      See connections_exhausted, disk_full, transaction_wraparound, free_disk_space
    resolved: Writes work and all members are back
      Writes work again, and every member that had failed follows the primary.
      Why it happens: Patroni or a person finished the repair before the log ended.
      In the logs: A write succeeds after the last failed one, and the member that had failed logs `started streaming
      WAL`.
      What to do next: Nothing is urgent. The findings and "Where the time went" show what would make the next outage
      shorter.
      See redundancy_lost, rejoin
    degraded: Writes work, but a member is not back, or a problem persists
      Clients can write, but the cluster has fewer working members than before. After the next failure there may be no
      member to take over.
      Why it happens: The old primary was not started again, cannot start, or does not stream because its data has
      diverged.
      In the logs: Writes succeed at the end of the log, but one member does not report that it streams.
      What to do next: Carry out the first step of the report. Plan no maintenance on the primary until a replica
      streams.
      See restart_member, reinit_member, rejoin
    ongoing: The incident is not over at the end of the log
      The last lines of the log show no writable primary, or clients that still fail.
      Why it happens: The outage continues, or the log was fetched while it lasted. The log alone cannot show which.
      In the logs: Failed writes, a missing leader or a proxy without a server, and no later line that shows the
      opposite.
      What to do next: Run patronictl list now. If the cluster works, fetch the log again up to this minute, so that the
      report shows how the incident ended.
      See truncated_log, collect_more_logs, no_promotable_member
    """
}
