import Model

/// Terms in reports, the live screen and the documentation that are not codes.
let terms: Glossary = """
  incident: A chain of cause and effect that disturbed the cluster
    One failure with everything that followed from it is one incident, from the first sign until all members are back.
    See ongoing, degraded, resolved
  finding: Something noteworthy that log lines prove
    Each finding has a name, such as leader lost, and the lines that show it. `failscope explain leader_lost` says what
    it means and what to do.
  evidence: The log lines that prove a statement
    pg2:57 is line 57 of the log pg2. With --format json, the report has all lines.
  confidence: How sure failscope is, in percent
    92 % sure means that the log supports this explanation well and others badly. It is an estimate from the evidence,
    not a measured frequency.
    See unknown
  write_outage: The time during which clients could not write
    failscope measures it from the log of a client if there is one, otherwise from the proxy, PostgreSQL or Patroni.
    The report says which of them saw it.
  critical_path: The waits that add up to the write outage
    Each of them began when the one before it ended. Only a shorter wait on this path makes the outage shorter. "Where
    the time went" lists them.
    See time_to_spare
  time_to_spare: How much longer a phase could have taken without prolonging the outage
    A phase with none is on the critical path: had it been shorter, clients could have written earlier. To shorten a
    phase with time to spare changes nothing.
    See critical_path
  slack: The time to spare of a phase
    The JSON report has it as slack_s, in seconds.
    See time_to_spare
  what_if: How long an outage would have been with other settings
    `failscope analyze --what-if patroni.ttl=20` calculates it from the waits of the outage.
    See critical_path
  uncertainty: How far a printed time may be wrong
    21:57:41±2.2 means that it happened within 2.2 seconds of 21:57:41. Logs that print whole seconds, or clocks that
    differ, do not allow a more precise time.
    See clock_skew
  timeline: PostgreSQL's number for a line of WAL history, or the report's list of events
    Every promotion begins a new timeline: 3 follows 2. Members of a healthy cluster are all on the same one, which
    patronictl list shows as TL. The section Timeline of a report lists the events in order of time.
    See timeline_switch, timeline_split
  fork: The WAL position at which a new timeline branches off the old one
    WAL that the old primary wrote after this position is missing on the new primary.
    See timeline_split
  redundancy: Another member that can take over
    The cluster has redundancy while at least one replica streams from the primary.
    See redundancy_lost
  confirmed_write: A write for which PostgreSQL reported success to the client
    If it is missing after a failover, data is lost. A write without an answer may or may not have been saved.
    See writes_lost, writes_at_risk
  recognised: Lines whose meaning failscope knows
    Other lines are read but not used. Files with more parsers can be added with --parsers.
  inferred: A value that no line prints and that failscope calculated from others
    For example, the distance between heartbeats shows Patroni's loop_wait. Such a value is often a range.
  source: A log with a clock of its own
    A source is the output of one container, pod, unit or file. If its clock is wrong, failscope corrects its times.
    See missing_source, clock_skew
  component: A program whose log failscope reads
    PostgreSQL, Patroni, etcd, HAProxy, PgBouncer, the container runtime, or a client.
  quiet_period: How long it must be quiet before a new problem is a new incident
    It is 30 seconds by default; --quiet-period changes it.
  bundle: A file with the log lines around the incidents and their report
    `failscope bundle` writes it, so that others can analyze the same incident.
  withdrawn: An incident that failscope tail reported too early
    Later lines showed that it is not an incident, or that it is part of another one.
  healthy: The log shows a working primary and no incident
    A line near the end of the log proves it, such as a successful write or the leader's own heartbeat.
  recovered: There was an incident, and the cluster works again
    Writes work at the end of the log, and all members are back.
    See resolved
  outage: Writes fail at the end of the log
    Follow the first step of the report.
    See ongoing
  critical: Writes failed, or data is in danger
    The highest severity of incidents and findings.
    See warning, info
  warning: Redundancy or the way to the primary was affected
    The middle severity of incidents and findings: clients may notice nothing, but somebody should look at it soon.
    See critical, info
  info: Planned, or only good to know
    The lowest severity of incidents and findings: nothing has to be done.
    See critical, warning
  now: Do this step at once
    It ends an outage, protects data, or brings back a member that could take over.
  soon: Do this step today
    Nothing is broken at the moment, but the next failure would be worse without it.
  later: Do this step when there is time
    It makes the next incident shorter or less likely.
  still_needed: failscope check: this step has not been done yet
    The cluster is still in the state for which the report advised the step.
    See already_done, now_dangerous
  already_done: failscope check: nothing is left to do
    The cluster is already in the state that the step would bring about.
    See still_needed
  now_dangerous: failscope check: do not do this now
    The cluster has changed since the report, or two members are primary. The step could lose data or cause an outage.
    See still_needed
  cannot_tell: failscope check: nothing that was asked shows whether the step is needed
    The report of the check says what would show it.
    See still_needed
  all_done: failscope check: every step of the report is done
    There is nothing left to do.
    See already_done
  no_answer: failscope check: no server answered
    The state of the cluster is not known. Check the addresses and the network.
    See cannot_tell
  dcs: The store in which Patroni keeps the leader lock: etcd, Consul, ZooKeeper or Kubernetes
    DCS stands for distributed configuration store. Without it, no member may lead, unless failsafe mode is on.
    See leader_lock, quorum, failsafe
  leader_lock: The entry in the DCS that says which member is the leader
    The leader renews it in every loop of Patroni. If it does not, the lock expires after ttl, and another member may
    take it.
    See ttl, detection
  ttl: Patroni's setting for the life of the leader lock, 30 s by default
    After a crash of the primary, the other members wait up to ttl seconds before one takes over. The minimum is 20 s,
    and loop_wait + 2 × retry_timeout must not exceed ttl.
    See loop_wait, retry_timeout, detection
  loop_wait: Patroni's setting for the pause between its loops, 10 s by default
    In each loop, the leader renews its lock and the other members check it.
    See ttl
  retry_timeout: Patroni's setting for how long it retries the DCS and PostgreSQL, 10 s by default
    A leader that cannot reach the DCS for this long demotes itself.
    See ttl, demoted_without_dcs
  heartbeat: The line that Patroni logs in each loop
    `no action. I am (pg1), the leader with the lock` is one. If heartbeats stop, Patroni hangs or is dead.
    See stall
  quorum: The majority of DCS members that must agree on every change
    Two of three or three of five. Without it, the DCS accepts no writes, and no leader lock can be renewed.
    See dcs_quorum_lost
  watchdog: A device that resets the machine if Patroni stops responding
    It keeps an old primary from accepting writes after another member took over.
    See enable_watchdog
  maintenance_mode: Patroni observes the cluster but does not act
    patronictl pause switches it on, patronictl resume off. While it is on, there is no automatic failover.
    See cluster_paused
  member: A PostgreSQL server with its Patroni
    Members are the leader and its replicas. patronictl list shows them.
  proxy: The program that sends clients to the primary, such as HAProxy
    It finds the primary with health checks of Patroni's REST API.
    See routing_switch
  pooler: The program that shares server connections among clients, such as PgBouncer
    After a failover it has to connect to the new primary.
    See pool_reconnect
  leader: The member that holds the leader lock
    Its PostgreSQL is the primary. Right after a failover it may still be starting to accept writes.
    See leader_lock, promotion
  replica: A member that copies the primary's data
    Also called standby. It answers read queries and can take over.
    See streaming
  sync_standby: A replica that has every confirmed write
    With synchronous_mode, the primary confirms a write only after this replica has it.
    See enable_synchronous_mode
  running: PostgreSQL runs on this member
    For a replica it means that it does not stream at the moment.
    See streaming, replication_broken
  streaming: A replica receives WAL from the primary
    This is the normal state of a replica.
    See running
  stopped: PostgreSQL or its container does not run on this member
    Start it again, after you have read the conditions that the report names.
    See restart_member
  start_failed: PostgreSQL does not start on this member
    The FATAL or PANIC line in its log says why.
    See member_start_failed
  diverged: The member's data does not match the primary's history
    It cannot follow the primary until it is rewound or copied anew.
    See timeline_split, rewind_member
  unreachable: Other members or the proxy could not reach this member
    Its host or the network may be down. Its PostgreSQL may still run.
    See host_lost, network_partition
  wal: PostgreSQL's write-ahead log, in which every change is written first
    Replicas receive it and repeat the changes. After a crash, PostgreSQL reads it to restore what it had confirmed.
    See streaming, lsn
  lsn: A position in the WAL, such as 0/305FC08
    The member with the highest position has the most data. LSN stands for log sequence number.
    See wal
  primary: The PostgreSQL server that accepts writes
    With Patroni, it is the leader's. All others copy its data.
    See leader, replica
  upstream: The server from which a replica receives WAL
    It is usually the primary, but a replica can also follow another replica.
    See streaming
  wal_receiver: The process of a replica that receives WAL
    If it loses its connection, the replica falls behind until it can connect again.
    See streaming, replication_broken
  postmaster: PostgreSQL's main process, which starts all others
    If it ends, the whole server is down. If another process crashes, it restarts the server.
    See postmaster_crash, crash_recovery
  crash_recovery: What PostgreSQL does when it starts after a crash
    It repeats the changes since the last checkpoint. Until it is done, it accepts no connections.
    See wal
  reinit: To build a member anew from a copy of the leader
    patronictl reinit deletes the member's data directory first.
    See reinit_member
  scope: The name of a cluster in Patroni's configuration
    Members with the same scope belong to one cluster.
  inter: HAProxy's setting for the time between two health checks, 2 s by default
    A longer time makes HAProxy notice a new primary later.
    See rise, fall
  rise: HAProxy's setting for how many checks must succeed before a server is UP, 2 by default
    Until then, HAProxy sends no clients to a new primary.
    See inter, fall
  fall: HAProxy's setting for how many checks must fail before a server is DOWN, 3 by default
    Until then, HAProxy still sends clients to a dead server.
    See inter, rise
  """

/// Synonyms that reports and manuals use.
let synonyms = [
  "acknowledged_write": "confirmed_write", "no_writes": "write_outage", "paused": "maintenance_mode",
  "standby": "replica", "to_spare": "time_to_spare", "two_primaries": "dual_primary",
]
