# What Patroni 0.1 to 1.5 logged in words that later releases have dropped or changed. Its heads are in patroni.yaml.
component: patroni
name: Patroni
role: agent
versions: "0.1 to 1.5"

messages:
  - id: early_postgres_comm_error
    meaning: Patroni gets no answer from PostgreSQL on this node.
    versions: "<=0.80"
    origin: ha.py
    pattern: 'Error communicating with Postgresql\. +Will try again'
    event: agent.server_unresponsive
    examples:
      - {line: '2015-10-21 22:06:40,110 ERROR: Error communicating with Postgresql.  Will try again'}
    near_misses:
      - '2015-10-21 22:06:40,110 ERROR: Error communicating with PostgreSQL. Will try again later'
  - id: early_demoted_no_lock
    meaning: This primary stepped down because it could not get the leader lock.
    versions: "<=0.3"
    origin: ha.py
    pattern: 'demoted self due after trying and failing to obtain lock'
    event: leader.demoted
    set: {reason: no_lock}
    examples:
      - {line: '2015-10-21 22:06:40,110 INFO: demoted self due after trying and failing to obtain lock', fields: {reason: no_lock}}
  - id: early_started_readonly
    meaning: This member holds the leader lock and started PostgreSQL read-only; it accepts no writes until it is promoted.
    versions: "<=0.75"
    origin: ha.py
    pattern: 'started as readonly because i had the session lock'
    event: server.start_requested
    set: {role: leader, reason: start}
    examples:
      - {line: '2015-10-21 22:06:40,110 INFO: started as readonly because i had the session lock', fields: {role: leader, reason: start}}
  - id: early_waiting_dcs
    meaning: Patroni is waiting for the DCS to become reachable.
    versions: "<=0.3"
    origin: patroni.py
    pattern: 'waiting on DCS'
    event: dcs.unreachable
    examples:
      - {line: '2015-10-21 22:06:40,110 INFO: waiting on DCS'}
  - id: early_cannot_resolve
    meaning: Patroni cannot resolve a host name of the DCS.
    versions: "<=1.1"
    origin: etcd.py
    pattern: 'Can not resolve (?<host>[^\s:]+)'
    event: fault.name_unresolved
    examples:
      - {line: '2015-10-21 22:06:40,110 ERROR: Can not resolve etcd1', fields: {host: etcd1}}
  - id: early_initialize_failed
    meaning: A new cluster could not be initialised; another member may try.
    versions: "<=1.2"
    origin: __init__.py
    pattern: 'removing initialize key after failed attempt to initialize the cluster'
    event: bootstrap.failed
    examples:
      - {line: '2015-10-21 22:06:40,110 INFO: removing initialize key after failed attempt to initialize the cluster'}
  - id: early_bootstrap_from_leader
    meaning: This member is starting to copy its data from another member or a backup.
    versions: "<=0.80"
    origin: ha.py
    pattern: 'trying to bootstrap (?:from (?:leader|(?<member>[\w.-]+))$|without leader)'
    event: clone.started
    examples:
      - {line: '2015-10-21 22:06:40,110 INFO: trying to bootstrap from leader'}
      - {line: '2015-10-21 22:06:40,110 INFO: trying to bootstrap from pg2', fields: {member: pg2}}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: trying to bootstrap from leader ''pg1'''
  - id: early_bootstrapped_from_leader
    meaning: This member finished copying another member's data.
    versions: "<=0.80"
    origin: ha.py
    pattern: 'bootstrapped from (?:leader|(?<member>[\w.-]+))$'
    event: clone.succeeded
    examples:
      - {line: '2015-10-21 22:06:40,110 INFO: bootstrapped from leader'}
      - {line: '2015-10-21 22:06:40,110 INFO: bootstrapped from pg2', fields: {member: pg2}}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: bootstrapped from leader ''pg1'''
  - id: early_bootstrap_from_leader_failed
    meaning: This member could not copy another member's data.
    versions: "<=0.80"
    origin: ha.py, postgresql.py
    pattern: '(?<error>failed to bootstrap from (?:leader|(?<member>[\w.-]+))|Error when creating replica)$'
    event: clone.failed
    examples:
      - {line: '2015-10-21 22:06:40,110 ERROR: failed to bootstrap from pg2', fields: {member: pg2, error: failed to bootstrap from pg2}}
      - {line: '2015-10-21 22:06:40,110 ERROR: Error when creating replica', fields: {error: Error when creating replica}}
    near_misses:
      - '2025-08-10 21:57:43,740 ERROR: failed to bootstrap from leader ''pg1'''
  - id: early_failover_unhealthy
    meaning: The candidate of a manual failover is unhealthy and cannot take over.
    versions: "<=1.1"
    origin: ha.py
    pattern: 'manual failover: member (?<member>\S+) is unhealthy'
    event: candidate.peer_refused
    set: {reason: not_healthiest}
    examples:
      - {line: '2016-04-02 22:06:40,110 WARNING: manual failover: member pg2 is unhealthy', fields: {member: pg2, reason: not_healthiest}}
  - id: early_failover_cleaned
    meaning: The new leader took the leader lock and is removing the completed failover request.
    versions: "0.4"
    origin: ha.py
    pattern: 'Cleanning up failover key after acquiring leader lock'
    event: operator.completed
    examples:
      - {line: '2015-10-21 22:06:40,110 INFO: Cleanning up failover key after acquiring leader lock...'}
  - id: early_peer_request_failed
    meaning: Patroni on another member did not answer a status request.
    versions: "1.1-1.4"
    origin: ha.py
    pattern: 'request failed: GET https?://(?<host>[^:/\s]+):(?<port>\d+)/\S* \((?<error>[^\n]{1,300})\)$'
    event: candidate.peer_unreachable
    set: {reason: other}
    examples:
      - {line: '2018-04-02 22:06:40,110 WARNING: request failed: GET http://192.168.100.11:8008/patroni (Read timed out.)', fields: {host: 192.168.100.11, port: '8008', error: Read timed out., reason: other}}
    near_misses:
      - '2025-08-10 21:57:43,740 WARNING: Request failed to pg2: GET http://192.168.100.11:8008/patroni (Read timed out.)'
  - id: early_lock_not_renewed
    meaning: The leader could not renew the leader lock while it was busy with a long task.
    versions: "<=1.2"
    origin: ha.py
    pattern: 'failed to update leader lock during '
    event: leader.renew_failed
    examples:
      - {line: '2017-04-02 22:06:40,110 INFO: failed to update leader lock during promote'}
  - id: early_rewind_failed
    meaning: Patroni could not rewind the former primary, so it cannot follow the new one yet.
    versions: "<=1.2"
    origin: postgresql.py
    pattern: '(?<error>unable to rewind the former master)'
    event: rewind.failed
    examples:
      - {line: '2015-10-21 22:06:40,110 ERROR: unable to rewind the former master', fields: {error: unable to rewind the former master}}
  - id: early_rewind_impossible
    meaning: Patroni cannot rewind this member while the cluster has no leader.
    versions: "1.0"
    origin: postgresql.py
    pattern: '(?<error>Leader unknown, can not rewind)'
    event: rewind.impossible
    set: {reason: other}
    examples:
      - {line: '2016-04-02 22:06:40,110 INFO: Leader unknown, can not rewind', fields: {error: 'Leader unknown, can not rewind', reason: other}}
  - id: early_note
    meaning: Patroni logged a routine step.
    versions: "<=1.6"
    origin: various
    pattern: '(?:Removed /\S|Starting new HTTPS? connection \(\d|Resetting dropped connection: |Trying to clean up failover key|set the rewind flag after demote|rewind flag is set|Data directory may be out of sync master|reinitialize started|established a new patroni connection|No configuration items changed|Updated postmaster info: |postmaster info was cleaned|clone from remote master )'
    examples:
      - {line: '2015-10-21 22:07:37,425 INFO: Removed /data/postgres0/postmaster.pid'}
      - {line: '2015-10-21 22:07:37,425 INFO: Starting new HTTP connection (1): 192.168.100.9'}
