import Model

/// Terms in reports, the live screen and the documentation that are not codes.
let terms: Glossary = """
  incident: A chain of cause and effect that disturbed the cluster
    One failure with everything that followed from it is one incident, from the first symptom until all members are
    back.
    See ongoing, degraded, resolved
  finding: Something noteworthy that log lines prove
    Each finding has a name, such as leader lost, and the lines that show it. `failscope explain leader_lost` says what
    it means and what to do.
  evidence: The log lines that prove a statement
    pg2:57 is line 57 of the log pg2. With --format json, the report has all lines.
  confidence: How well the log supports a cause or a finding
    "Very likely" is a score of at least 0.9 in the JSON report, "likely" one of at least 0.7, and "uncertain" a lower
    one. The score is an estimate from the evidence, not a measured frequency.
    See unknown
  root_cause: The event with which an incident began
    failscope names the one that the log supports best, and says how sure it is.
    See confidence, made_worse_by, less_likely
  made_worse_by: Something that did not start the incident but made it longer or more harmful
    The section Root cause lists these below the cause.
    See root_cause
  less_likely: Another possible root cause, which the log supports less
    The report says what speaks against it.
    See root_cause, confidence
  incident_kind: What sort of incident it was, such as failover or replica outage
    `failscope explain` lists all kinds.
    See incident
  incident_status: Whether an incident is over at the end of the log
    It is resolved, degraded or ongoing.
    See resolved, degraded, ongoing
  severity: How serious an incident or a finding is
    It is critical, warning or info.
    See critical, warning, info
  verdict: The state of the cluster at the end of the log
    It is healthy, recovered, degraded, outage, or unknown if no line near the end shows whether writes work.
    See healthy, recovered, degraded, outage
  phase: A part of an incident with a beginning and an end, such as detection or promotion
    Phases can overlap. Only those on the critical path make the write outage longer.
    See critical_path, time_to_spare
  impact: What clients saw of an incident
    The section lists when writes and reads failed, and with which errors.
    See write_outage, data_loss
  data_loss: Whether confirmed writes are missing after an incident
    "The log shows no loss" is weaker than "No": clients that are not in the log may have lost writes. "Not so far"
    means that writes can still be lost.
    See confirmed_write, writes_lost, writes_at_risk
  remedy: A step that failscope advises, with its conditions, commands, risk and checks
    failscope never runs the commands. Read the lines that begin with First and Risk before you do.
    See now, soon, later, placeholder
  placeholder: A word in capitals in a command, for a value that the log does not show
    Replace it before you run the command. The step says where to find the value.
    See remedy
  notable: A log line that reports a problem outside the incidents
    Reports list these as "Other lines worth checking".
  coverage: Which logs were read, and which are missing or incomplete
    The section "What the log does not show" says what each of them could change.
    See has_gaps, missing_source
  has_gaps: A log has no lines for a time in which it should have some
    The program may have hung or been stopped, or its lines were lost. The log does not show what it did in that time.
    See coverage, stall
  event: A log line whose meaning failscope knows, with its time and member
    `failscope events` lists them. Routine events, such as heartbeats, say that nothing has changed.
    See heartbeat, recognised
  parser: A YAML file that says what the lines of one program mean
    `failscope parsers` lists them, and --parsers adds your own.
    See recognised
  redaction: Hiding names, addresses, users or SQL in a report or bundle
    --redact replaces names by pseudonyms such as node-2. Read a report before you publish it: a name in the text of a
    message can remain.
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
    WAL that the old primary wrote after this position is missing on the new primary. patronictl history lists the
    position, for which commands have FORK_LSN if the log does not show it.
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
  wait: A part of a write outage in which clients waited for one thing
    "Why so long" names the long waits, and "Where the time went" all of them.
    See critical_path, phase
  known: A cause or a message that a rule for a known problem explains
    The rules are in the parser files, with the versions to which they apply.
    See parser
  also: A further fact beside the incident that is explained
    The full report has its lines.
    See finding, notable
  missing: Lines that would change the answer, but are not in the input
    The command below that row fetches them, if failscope can tell how.
    See coverage
  note: A warning about the input, such as a gap or a wrong clock
    The full report lists all such warnings.
    See coverage
  problem: A log line that reports an error, with its meaning
    The row Problem explains it where it adds something to the title and the cause. As the first word of a report,
    PROBLEM means that the log does not show whether writes work; the status for scripts is then unknown.
    See verdict, harmless, notable
  harmless: The lines look alarming, but need no action
    The log does not show the state of the cluster, so the status for scripts is unknown.
    See verdict, problem
  no_time: A line that has a place in its log, but no time stamp
    HAProxy prints such lines on its console. docker compose logs --timestamps adds the times.
    See uncertainty
  client: A program that uses the database and logs whether that works
    Its lines measure an outage best. --place corrects what a log is taken for.
    See write_outage
  runtime: What starts and stops a member: Docker, Kubernetes, systemd or the kernel
    Its lines tell of exits, kills and reboots.
    See component
  agent: The program that manages a member's PostgreSQL, usually Patroni
    Its track is running, stopped, detached (PostgreSQL runs on without it), silent (it logs no rounds) or
    failing.
    See patroni, lane
  lane: A track in the JSON of the timeline, with the states of one subject over time
    The subjects are writes, pooler, route, lock, server, agent, start, replication, synchrony, dcs and dcs_member.
    The chart joins the tracks of one component into a band.
    See presumed
  presumed: A state that no line shows, but that follows from other lines
    The chart marks it with a question mark, and the JSON names the inference.
    See lane
  writes: The track that shows whether clients could write
    Its values are work and fail.
    See lane, write_outage
  route: The track of the way through the proxy to the primary
    Its value no_server says that the backend for writes had no server that was UP.
    See lane, proxy
  server: The track of a member's PostgreSQL
    Its values are primary, standby, starting, stopping, down, unresponsive, and running if the role is not known.
    See lane
  start: The track that shows a member whose PostgreSQL cannot start
    Its only value is failing. A pooler is failing while it turns clients away.
    See lane, start_failed
  synchrony: The track of a primary's synchronous standbys
    Its values are served, waiting (commits hang), joined (a standby is back) and dropped (commits need no
    standby).
    See lane, sync_standby
  dcs_member: One server of the DCS, such as one of three etcd servers
    Its track is running, starting or down.
    See dcs, quorum
  restoring: A replica fetches WAL from the archive, and not from the primary
    The other values of its track are streaming, waiting, broken and diverged.
    See lane, archiving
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
    The highest severity of incidents and findings. A planned switchover or restart is critical only if it endangers
    data, if writes fail for more than 5 s, or if clients wait for more than 60 s.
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
  cannot_tell: failscope check: nothing that was queried shows whether the step is needed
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
  fastinter: HAProxy's setting for the time between health checks while a server goes UP or DOWN
    Without it, HAProxy uses inter.
    See inter, downinter
  downinter: HAProxy's setting for the time between health checks of a server that is DOWN
    Without it, HAProxy uses inter.
    See inter, fastinter
  health_check: A request with which the proxy finds out whether a server should get clients
    HAProxy usually queries Patroni's REST API for /primary, and marks the server UP or DOWN.
    See inter, rise, fall
  cluster: A primary and its replicas
    With Patroni, its name is the scope in the configuration.
    See scope, member
  patroni: The program that runs beside each PostgreSQL server and manages failovers
    It starts and stops PostgreSQL, and promotes it once it holds the leader lock.
    See leader_lock, patronictl
  patronictl: Patroni's command line
    patronictl list shows all members with their roles, states, timelines and lag.
    See patroni_yml
  patroni_yml: The configuration file that Patroni was started with
    On Debian it is /etc/patroni/config.yml; elsewhere, ps -ef shows it. If the log does not show it, patronictl is
    printed without -c, and other commands have PATRONI_YML in its place.
    See placeholder
  stepped_down: The leader stopped being the primary
    Patroni demotes its PostgreSQL when it cannot renew the leader lock, or for a switchover.
    See demotion, demoted_without_dcs
  fencing: Making sure that an old primary accepts no more writes
    Stop it or cut it off from its clients before another member is promoted.
    See fence_old_primary, split_brain
  data_directory: The folder in which a PostgreSQL server keeps its data, also called PGDATA
    It is postgresql.data_dir in Patroni's configuration, and SHOW data_directory prints it.
    See data_directory_lost, pg_wal
  rewind: To undo a member's changes after the fork with pg_rewind, so that it can follow the new primary
    Writes that exist only on this member are lost. pg_rewind needs wal_log_hints or data checksums. Patroni runs it by
    itself if use_pg_rewind is on.
    See fork, rewind_member, enable_rewind
  base_backup: A copy of a whole data directory, as pg_basebackup makes it
    New and rebuilt replicas usually begin with one.
    See reinit, replica_creation_failed
  replication: How replicas get the primary's changes
    It is asynchronous by default: the primary confirms a write before a replica has it, so a failover can lose the
    newest writes.
    See streaming, sync_standby
  replication_slot: The primary's record of how much WAL a replica has received
    The primary keeps the WAL that the replica still needs, up to max_slot_wal_keep_size. The slot of a replica that
    stays away can fill the disk.
    See use_replication_slots, wal_removed
  lag: How far a replica is behind the primary
    It is counted in bytes of WAL or in seconds. A failover loses the WAL that the new primary had not received.
    See replica_lagging, maximum_lag_on_failover
  replay: To repeat the changes in the WAL, also called redo or recovery
    A replica does so all the time, and is read-only meanwhile. A promotion waits until it has replayed all that it has.
    See wal, crash_recovery
  checkpoint: A point at which PostgreSQL has written all earlier changes to its data files
    Crash recovery begins at the last one. checkpoint_timeout and max_wal_size decide how often there is one.
    See crash_recovery
  archiving: Copying each finished WAL file to a safe place
    archive_command copies the files, and restore_command fetches them. While archiving fails, they stay in pg_wal.
    See fix_archiving, pg_wal
  pg_wal: The folder with the WAL, in the data directory
    Never delete files in it by hand: the server may not start again.
    See wal, free_disk_space
  pg_waldump: PostgreSQL's program that prints WAL as text
    It shows which transactions an old primary committed after the fork.
    See fork, salvage_diverged_writes
  system_identifier: The number that all data directories of one cluster share
    initdb chooses it, and pg_controldata prints it. Servers with different numbers cannot replicate from each other.
    See system_id_mismatch
  maximum_lag_on_failover: Patroni's setting for how far behind a replica may be and still take over, 1 MB by default
    If all replicas are further behind, there is no automatic failover.
    See lag, no_promotable_member
  primary_start_timeout: Patroni's setting for how long a crashed primary may recover before a failover, 300 s by default
    With 0, another member takes over at once, which can lose writes. Its former name is master_start_timeout.
    See crash_recovery
  synchronous_mode: Patroni's setting that lets only a synchronous standby take over automatically
    If no standby is left, the primary confirms writes alone; with synchronous_mode_strict, they wait instead. Patroni
    sets synchronous_standby_names itself.
    See sync_standby, commits_waiting
  connect_address: Patroni's setting for the address at which others reach a member
    Replicas get the leader's in their primary_conninfo.
    See primary_conninfo
  primary_conninfo: PostgreSQL's setting for how a replica connects to its upstream
    Patroni writes it itself whenever the leader changes.
    See upstream, wal_receiver
  connect_timeout: How long a client of PostgreSQL waits for a connection
    It is part of the connection string, and does not limit the lookup of a host name.
    See set_connect_timeout
  target_session_attrs: The part of a connection string that says which kind of server the client wants
    With read-write, the client tries the hosts in turn until one accepts writes.
    See check_writable_before_routing
  wal_sender_timeout: PostgreSQL's setting for how long a primary waits for a silent replica, 60 s by default
    After that, it closes the replication connection.
    See wal_receiver_timeout
  wal_receiver_timeout: PostgreSQL's setting for how long a replica waits for a silent upstream, 60 s by default
    After that, it closes the connection and tries again.
    See wal_receiver
  max_connections: PostgreSQL's setting for how many connections it accepts, 100 by default
    Some are kept for superusers (superuser_reserved_connections). A change needs a restart.
    See connections_exhausted
  server_connect_timeout: PgBouncer's setting for how long it tries to connect to a server, 15 s by default
    An attempt to reach a lost primary can hang this long.
    See server_login_retry, tune_pooler
  server_login_retry: PgBouncer's setting for the pause after a failed connection to a server, 15 s by default
    Meanwhile it opens no connection for that pool, even if the new primary is ready.
    See server_connect_timeout, tune_pooler
  query_wait_timeout: PgBouncer's setting for how long a client may wait for a server connection, 120 s by default
    After that, PgBouncer disconnects the client.
    See pool_exhausted
  default_pool_size: PgBouncer's setting for the server connections per user and database, 20 by default
    If all are in use, further clients wait.
    See pool_exhausted, enlarge_pool
  """

/// The other words that reports and manuals use for a code or term.
let synonyms: [String: [String]] = [
  "agent": ["detached", "silent"],
  "archiving": ["archive_command", "restore_command"],
  "base_backup": ["pg_basebackup"],
  "checkpoint": ["checkpoint_timeout", "max_wal_size"],
  "client": ["clients"],
  "confidence": ["sure", "likely", "very_likely", "uncertain"],
  "confirmed_write": ["acknowledged_write"],
  "data_directory": ["data_dir", "pgdata"],
  "data_loss": ["data_lost"],
  "dual_primary": ["two_primaries"],
  "event": ["routine", "routine_lines"],
  "evidence": ["line", "detail"],
  "failsafe": ["failsafe_mode"],
  "fencing": ["fence"],
  "finding": ["findings"],
  "fork": ["fork_lsn"],
  "has_gaps": ["gap", "gaps"],
  "leader_lock": ["lock", "leader_key", "free"],
  "loop_wait": ["ha_loop", "loop"],
  "maintenance_mode": ["paused", "pause"],
  "max_connections": ["superuser_reserved_connections"],
  "phase": ["phases"],
  "pooler": ["pgbouncer"],
  "primary_start_timeout": ["master_start_timeout"],
  "problem": ["trouble"],
  "promotion": ["promote", "promoted"],
  "proxy": ["haproxy"],
  "quorum": ["no_quorum"],
  "read_only_writes": ["read_only"],
  "recognised": ["partly_recognised"],
  "redaction": ["redact", "pseudonym"],
  "reinit": ["rebuild", "rebuilt"],
  "remedy": ["advice", "remediation", "remedies", "step", "next", "follow_up"],
  "replay": ["replayed", "recovery", "redo"],
  "replica": ["standby", "secondary"],
  "replication": ["asynchronous"],
  "replication_broken": ["broken"],
  "replication_slot": ["slot", "use_slots", "max_slot_wal_keep_size"],
  "rewind": ["pg_rewind", "use_pg_rewind", "wal_log_hints"],
  "root_cause": ["cause"],
  "route": ["no_server"],
  "row_count_changed": ["row_count", "row_counts"],
  "server": ["down", "starting", "stopping", "unresponsive"],
  "start": ["failing"],
  "stepped_down": ["step_down", "demote", "demoted"],
  "streaming": ["streams"],
  "sync_standby": ["synchronous_standby"],
  "synchronous_mode": ["synchronous_mode_strict", "synchronous_standby_names"],
  "synchrony": ["served", "waiting", "joined", "dropped"],
  "system_identifier": ["pg_controldata"],
  "time_to_spare": ["to_spare"],
  "transaction_wraparound": ["wraparound"],
  "uncertainty": ["±"],
  "wait": ["waits", "why_so_long"],
  "write_outage": ["no_writes"],
  "writes": ["work", "fail"],
]
