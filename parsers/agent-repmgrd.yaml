# repmgrd, which promotes a standby by itself if the primary does not answer. It has no store: the standbys ask each other.
component: repmgrd
name: repmgrd
role: agent
versions: "4.0 to 5.5"
programs: [repmgrd]
levels: {DEBUG: debug, INFO: info, NOTICE: notice, WARNING: warning, ERROR: error, ALERT: fatal, CRITICAL: fatal, EMERG: fatal, DETAIL: info, HINT: info}

heads:
  - id: plain
    layout: '[{time YYYY-MM-DD hh:mm:ss}] [{level}] {message}'
    example: '[2025-08-10 21:57:43] [NOTICE] this node is the only available candidate and will now promote itself'

messages:
  - id: children_missing
    meaning: The primary has fewer standbys attached than child_nodes_connected_min_count asks for.
    versions: "5.0-5.5"
    origin: repmgrd-physical.c
    pattern: '(?<error>\d+ \(of \d+\) child nodes are connected, but at least \d+ child nodes required)'
    contains: ' child nodes are connected'
    event: fault.other
    examples:
      - {line: '[2025-08-10 21:57:43] [NOTICE] 0 (of 1) child nodes are connected, but at least 1 child nodes required', fields: {error: '0 (of 1) child nodes are connected, but at least 1 child nodes required'}}
  - id: started
    meaning: repmgrd started on this node.
    versions: "4.0-5.5"
    origin: repmgrd.c
    pattern: 'repmgrd \([^)\n]{0,30}?(?<version>\d[\d.]*)\) starting up'
    event: agent.started
    examples:
      - {line: '[2025-08-10 21:50:02] [NOTICE] repmgrd (repmgrd 5.4.1) starting up', fields: {version: 5.4.1}}
  - id: upstream_lost
    meaning: repmgrd cannot connect to the node that this standby follows; it retries before it acts.
    versions: "4.0-5.5"
    origin: repmgrd-physical.c
    pattern: 'unable to connect to upstream node "(?<host>[^"\n]+)"'
    event: replication.connect_failed
    set: {reason: other}
    examples:
      - {line: '[2026-12-22 08:09:14] [WARNING] unable to connect to upstream node "db1" (ID: 1)', fields: {host: db1, reason: other}, real: true}
    near_misses:
      - '[2026-12-22 08:09:14] [INFO] monitoring connection to upstream node "db1" (ID: 1)'
  - id: given_up
    meaning: The primary did not answer in reconnect_attempts attempts, so repmgrd takes it for lost.
    versions: "4.0-5.5"
    origin: repmgrd-physical.c
    pattern: 'unable to reconnect to node (?:"(?<member>[^"\n]+)" \(ID: \d+\)|\d+) after \d+ attempts'
    event: candidate.peer_unreachable
    set: {reason: timeout}
    examples:
      - {line: '[2026-12-22 08:09:39] [WARNING] unable to reconnect to node "db1" (ID: 1) after 6 attempts', fields: {member: db1, reason: timeout}, real: true}
      - {line: '[2019-07-14 08:09:39] [WARNING] unable to reconnect to node 3 after 4 attempts', fields: {reason: timeout}}
    near_misses:
      - '[2026-12-22 08:10:50] [WARNING] reconnection to node "db1" (ID: 1) failed'
  - id: server_lost
    meaning: repmgrd cannot connect to PostgreSQL on this node. repmgrd never starts PostgreSQL itself.
    versions: "4.0-5.5"
    origin: repmgrd-physical.c
    pattern: '(?<error>unable to (?:re)?connect to local node)'
    event: agent.server_unresponsive
    examples:
      - {line: '[2026-12-22 08:10:50] [WARNING] unable to connect to local node', fields: {error: unable to connect to local node}, real: true}
    near_misses:
      - '[2026-12-22 08:10:55] [NOTICE] reconnected to local node after 5 seconds'
  - id: switchover
    meaning: Somebody ran `repmgr standby switchover` on the standby that will become the new primary.
    versions: "4.0-5.5"
    origin: repmgr-action-standby.c
    pattern: 'local node "(?<candidate>[^"\n]+)" \(ID: \d+\) will be promoted to primary; current primary "(?<leader>[^"\n]+)" \(ID: \d+\) will be demoted'
    event: operator.requested
    set: {action: switchover}
    examples:
      - line: '[2026-12-22 08:20:54] [NOTICE] local node "db2" (ID: 2) will be promoted to primary; current primary "db1" (ID: 1) will be demoted to standby'
        fields: {action: switchover, candidate: db2, leader: db1}
        real: true
  - id: switchover_begins
    meaning: repmgr is stopping the old primary for the switchover.
    versions: "4.0-5.5"
    origin: repmgr-action-standby.c
    pattern: 'stopping current primary node "[^"\n]+"'
    event: operator.proceeding
    set: {action: switchover}
    examples:
      - {line: '[2026-12-22 08:20:54] [NOTICE] stopping current primary node "db1" (ID: 1)', fields: {action: switchover}, real: true}
  - id: switchover_done
    meaning: The switchover is complete.
    versions: "4.0-5.5"
    origin: repmgr-action-standby.c
    pattern: 'STANDBY SWITCHOVER has completed'
    event: operator.completed
    examples:
      - {line: '[2026-12-22 08:20:59] [NOTICE] STANDBY SWITCHOVER has completed successfully', real: true}
  - id: promoted
    meaning: This standby is being promoted, by repmgrd or by somebody running `repmgr standby promote`.
    versions: "4.0-5.5"
    origin: repmgr-action-standby.c
    pattern: 'promoting standby to primary'
    event: leader.acquired
    set: {reason: lock}
    examples:
      - {line: '[2026-12-22 08:09:39] [NOTICE] promoting standby to primary', fields: {reason: lock}, real: true}
    near_misses:
      - '[2026-12-22 08:09:39] [DETAIL] promoting server "db2" (ID: 2) using pg_promote()'
  - id: promoting
    meaning: This standby was chosen as the new primary, and repmgrd is promoting it.
    versions: "4.0-5.5"
    origin: repmgrd-physical.c
    pattern: 'this node is (?:the only available candidate and will now promote itself|the winner, will now promote itself|promotion candidate, promoting)'
    event: leader.acquired
    set: {reason: lock}
    examples:
      - {line: '[2025-08-10 21:57:43] [NOTICE] this node is the only available candidate and will now promote itself', fields: {reason: lock}}
      - {line: '[2025-08-10 21:57:43] [NOTICE] this node is the winner, will now promote itself and inform other nodes', fields: {reason: lock}}
    near_misses:
      - '[2025-08-10 21:57:43] [NOTICE] this node is not configured for automatic failover'
  - id: promotion_failed
    meaning: The standby could not be promoted; the PostgreSQL log may show why.
    versions: "4.0-5.5"
    origin: repmgrd-physical.c
    pattern: '(?<error>promote command failed|STANDBY PROMOTE failed|unable to promote server from standby to primary)'
    event: promotion.failed
    examples:
      - {line: '[2025-08-10 21:57:55] [ERROR] promote command failed', fields: {error: promote command failed}}
      - {line: '[2025-08-10 21:57:55] [ERROR] unable to promote server from standby to primary', fields: {error: unable to promote server from standby to primary}}
  - id: follows
    meaning: This standby is trying to follow the new primary.
    versions: "4.0-5.5"
    origin: repmgrd-physical.c
    pattern: 'attempting to follow new primary "(?<leader>[^"\n]+)"'
    event: agent.lock_owner
    examples:
      - {line: '[2025-08-10 21:57:50] [NOTICE] attempting to follow new primary "pg2" (node ID: 2)', fields: {leader: pg2}}
  - id: no_majority
    meaning: This standby sees too few other nodes to be sure that the primary is gone, and is not promoted.
    versions: "4.0-5.5"
    origin: repmgrd-physical.c
    pattern: '(?:unable to reach a qualified majority of nodes|no nodes from the primary location)'
    event: candidate.refused
    set: {reason: quorum}
    examples:
      - {line: '[2025-08-10 21:57:43] [NOTICE] unable to reach a qualified majority of nodes', fields: {reason: quorum}}
  - id: primary_visible
    meaning: repmgrd cancelled the failover because other nodes can still see the primary.
    versions: "5.0-5.5"
    origin: repmgrd-physical.c
    pattern: 'cancelling failover as some nodes can still see the primary'
    event: candidate.refused
    set: {reason: primary_alive}
    examples:
      - {line: '[2025-08-10 21:57:43] [NOTICE] cancelling failover as some nodes can still see the primary', fields: {reason: primary_alive}}
  - id: not_automatic
    meaning: Automatic failover is off for this node, so repmgrd will not promote it.
    versions: "4.0-5.5"
    origin: repmgrd-physical.c
    pattern: '(?:this node is not configured for automatic failover|automatic failover disabled for this node)'
    event: candidate.refused
    set: {reason: not_allowed}
    examples:
      - {line: '[2025-08-10 21:57:43] [NOTICE] this node is not configured for automatic failover', fields: {reason: not_allowed}}
  - id: upstream_record_missing
    meaning: The promotion failed because repmgr could not read its metadata record for the failed primary.
    versions: "4.0-5.5"
    origin: repmgrd-physical.c
    pattern: '(?<error>unable to retrieve metadata record for failed upstream)'
    event: promotion.failed
    examples:
      - {line: '[2025-08-10 21:57:43] [ERROR] unable to retrieve metadata record for failed upstream (ID: -1)', fields: {error: unable to retrieve metadata record for failed upstream}}
  - id: superuser_missing
    meaning: repmgrd needs a superuser connection for this action, but its database user is not a superuser.
    versions: "4.4-5.5"
    origin: dbutils.c
    pattern: '(?<error>superuser connection required)'
    event: fault.configuration
    examples:
      - {line: '[2025-08-10 21:57:43] [ERROR] superuser connection required', fields: {error: superuser connection required}}
  - id: paused
    meaning: repmgrd is paused on this node, so it will not carry out a failover.
    versions: "4.2-5.5"
    origin: repmgrd-physical.c
    pattern: 'repmgrd on this node is paused'
    event: agent.pause_changed
    set: {state: paused}
    examples:
      - {line: '[2025-08-10 21:57:43] [NOTICE] repmgrd on this node is paused', fields: {state: paused}}
  - id: watches_primary
    meaning: repmgrd reports that this node is the primary and in its normal state.
    versions: "4.0-5.5"
    origin: repmgrd-physical.c
    pattern: 'monitoring primary node "(?<name>[^"\n]+)" \(ID: \d+\) in normal state'
    event: agent.heartbeat
    set: {role: leader}
    examples:
      - {line: '[2025-08-10 21:55:02] [INFO] monitoring primary node "pg1" (ID: 1) in normal state', fields: {name: pg1, role: leader}}
  - id: watches_upstream
    meaning: repmgrd reports that this node is a standby and in its normal state.
    versions: "4.0-5.5"
    origin: repmgrd-physical.c
    pattern: 'node "(?<name>[^"\n]+)" \(ID: \d+\) monitoring upstream node "(?<leader>[^"\n]+)" \(ID: \d+\) in normal state'
    event: agent.heartbeat
    set: {role: replica}
    examples:
      - {line: '[2025-08-10 21:55:02] [INFO] node "pg2" (ID: 2) monitoring upstream node "pg1" (ID: 1) in normal state', fields: {name: pg2, leader: pg1, role: replica}}
  - id: primary_known
    meaning: repmgrd says which node it considers to be the primary.
    versions: "4.0-5.5"
    origin: repmgrd-physical.c
    pattern: '(?:monitoring cluster primary|following new primary) "(?<leader>[^"\n]+)" \(ID: \d+\)'
    event: agent.lock_owner
    examples:
      - {line: '[2026-12-22 08:10:54] [NOTICE] monitoring cluster primary "db2" (ID: 2)', fields: {leader: db2}, real: true}
      - {line: '[2026-12-22 08:09:42] [DETAIL] following new primary "db2" (ID: 2)', fields: {leader: db2}, real: true}
  - id: stopped
    meaning: repmgrd is exiting and no longer monitors this node.
    versions: "4.0-5.5"
    origin: repmgrd.c
    pattern: 'repmgrd terminating'
    event: agent.stopping
    examples:
      - {line: '[2025-08-10 22:10:43] [INFO] repmgrd terminating...'}
  - id: connection_note
    meaning: repmgrd logged the result of a single connection attempt or node check.
    versions: "4.0-5.5"
    origin: dbutils.c
    pattern: '(?:unable to ping |connection to (?:database failed|node )|reconnection to node |unable to determine if server is in recovery|node "[^"\n]+" (?:not found in|attached in state))'
    examples:
      - {line: '[2026-12-22 08:09:14] [WARNING] unable to ping "host=db1 user=postgres dbname=postgres connect_timeout=2"', real: true}
      - {line: '[2026-12-22 08:10:50] [ERROR] connection to database failed', real: true}
      - {line: '[2026-12-22 08:10:50] [WARNING] connection to node "db1" (ID: 1) lost', real: true}
      - {line: '[2026-12-22 08:10:50] [WARNING] reconnection to node "db1" (ID: 1) failed', real: true}
      - {line: '[2026-12-22 08:09:12] [ERROR] unable to determine if server is in recovery', real: true}
      - {line: '[2026-12-22 08:09:41] [WARNING] node "db3" not found in "pg_stat_replication"', real: true}
  - id: note
    meaning: This is a general message from repmgrd.
    versions: "4.0-5.5"
    levels: [DEBUG, INFO, NOTICE, DETAIL, HINT]
    examples:
      - {line: '[2025-08-10 21:57:26] [INFO] checking state of node "pg1" (ID: 1), 1 of 6 attempts'}

troubles:
  - id: single_attempt
    messages: [connection_note]
    rank: harmless
