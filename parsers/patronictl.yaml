# What people typed while the cluster was in trouble, and what patronictl answered. No line of it has a head.
component: patronictl
name: patronictl and commands
role: operation
versions: "1.6 to 5.0"
programs: [patronictl]

messages:
  # --- patronictl list and topology, as a table ---------------------------------------------------------------------
  - id: list_title
    meaning: This is the title of patronictl's member list; the number is the cluster's system identifier.
    versions: ">=2.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '\+ (?:Site: [^,]{1,64}, )?(?:Citus c|C)luster: (?<scope>[^\s()]+)(?: \((?:group: \d+, )?(?:(?<system_id>\d{5,20})|[a-z ]+)\))?(?:[ +-]|$)'
    event: cluster.listed
    examples:
      - {line: '+ Cluster: postgres-cluster (7537073505429905430) -----+', fields: {scope: postgres-cluster, system_id: '7537073505429905430'}, real: true}
      - {line: '+ Cluster: batman (6888600000123456789) ------+----+-----------+', fields: {scope: batman, system_id: '6888600000123456789'}}
      - {line: '+ Site: north, Cluster: batman (6888600000123456789) ---+', fields: {scope: batman, system_id: '6888600000123456789'}}
      - {line: '+ Cluster: batman (uninitialized) -----+', fields: {scope: batman}}
      - {line: '+ Citus cluster: demo (group: 0, 7179854923829112860) ------+', fields: {scope: demo, system_id: '7179854923829112860'}}
      - {line: '+ Citus cluster: demo ----------+--------------+', fields: {scope: demo}}
  - id: list_title_row
    meaning: This is the title of patronictl's member list.
    versions: "1.6-2.0"
    origin: patroni/ctl.py
    headless: true
    # The title is inside the table's frame.
    pattern: '\| +Cluster: (?<scope>[^\s()|]+)(?: \((?:(?<system_id>\d{5,20})|[a-z ]+)\))? *\|'
    event: cluster.listed
    examples:
      - {line: '| Cluster: batman (6888600000123456789) |', fields: {scope: batman, system_id: '6888600000123456789'}}
  - id: list_header
    meaning: This is the header of patronictl's member list.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '\|(?: +[A-Z][\w ]{1,30}\|){0,6}? +Member +\| +'
    contains: ' Member '
    event: cluster.listed
    examples:
      - {line: '| Member | Host | Role    | State     | TL | Lag in MB |', fields: {}, real: true}
      - {line: '| Member      | Host           | Role    | State     | TL | Receive LSN | Lag | Replay LSN | Lag |', fields: {}, real: true}
      - {line: '| Group | Member | Host | Role | State | TL | Lag in MB |', fields: {}}
      - {line: '| Site  | Member | Host | Role | State | TL | Receive LSN | Lag | Replay LSN | Lag |', fields: {}}
      - {line: '|      Cluster     | Member | Host |  Role  |  State  | TL | Lag in MB |', fields: {}}
  # These patterns read the usual order of the columns. Below a header, a row is brought into that order first.
  - id: member_promoted
    meaning: 'patronictl lists this member as promoted: it holds the leader lock, and its server is still leaving recovery.'
    versions: ">=5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '\| +(?:[^|\s]+ +\| +){0,3}?(?<member>[^|\s]+) +\| +(?:(?<host>\[[0-9A-Fa-f:]+\]|[^|\s:]+)?(?::(?<port>\d+))? *\| +)?Promoted +\| +(?<state>[a-z][a-z ]*[a-z])? *\|'
    contains: 'Promoted '
    event: cluster.member_listed
    set: {role: leader, action: promote}
    examples:
      - {line: '| pg2 | pg2 | Promoted | running |  1 |   |   |   |   |', fields: {role: leader, action: promote, member: pg2, host: pg2, state: running}}
  - id: member_leader
    meaning: 'patronictl lists this member as the leader: it holds the leader lock.'
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '\| +(?:[^|\s]+ +\| +){0,3}?(?:\+ )?(?<member>[^|\s]+) +\| +(?:(?<host>\[[0-9A-Fa-f:]+\]|[^|\s:]+)?(?::(?<port>\d+))? *\| +)?Leader +\| +(?<state>[a-z][a-z ]*[a-z])? *\|(?: *(?<timeline>\d+)? *\|(?: *(?<lsn>[0-9A-F]+/[0-9A-F]+) *\|)? *(?<lag>\d+|unknown)?(?:\.\d+)? *\|)?'
    contains: 'Leader '
    event: cluster.member_listed
    set: {role: leader}
    examples:
      - {line: '| pg1    | pg1  | Leader  | running   |  1 |           |', fields: {role: leader, member: pg1, host: pg1, state: running, timeline: '1'}, real: true}
      - {line: '| pg1 | pg1 | Leader | running | 1 | |', fields: {role: leader, member: pg1, host: pg1, state: running, timeline: '1'}}
      - {line: '| batman | pg1 | 10.0.0.11:5433 | Leader | running | 4 | 0 |', fields: {role: leader, member: pg1, host: '10.0.0.11', port: '5433', state: running, timeline: '4', lag: '0'}}
      - {line: '| 0 | coord1 | 172.27.0.10 | Leader | running | 1 | |', fields: {role: leader, member: coord1, host: '172.27.0.10', state: running, timeline: '1'}}
      - {line: '| pg1 | Leader | running |', fields: {role: leader, member: pg1, state: running}}
      - {line: '| patroni-1 | 172.18.0.4 | Leader | running | 2 |  |  |  |  |', fields: {role: leader, member: patroni-1, host: '172.18.0.4', state: running, timeline: '2'}}
  - id: member_starred
    meaning: 'patronictl lists this member as the leader (marked with a star): it holds the leader lock.'
    versions: "<=1.2"
    origin: patroni/ctl.py
    headless: true
    pattern: '\| +(?:(?<scope>[^|\s]+) +\| +)?(?<member>[^|\s]+) +\| +(?<host>[^|\s:]+)(?::(?<port>\d+))? +\|   \*    \| +(?<state>[a-z][a-z ]*[a-z]) +\| *(?<lag>\d+)? *\|$'
    contains: '|   *    | '
    event: cluster.member_listed
    set: {role: leader}
    examples:
      - {line: '| batman | pg1 | 10.0.0.11 |   *    | running |         0 |', fields: {role: leader, scope: batman, member: pg1, host: '10.0.0.11', state: running, lag: '0'}}
  - id: member_standby_leader
    meaning: patronictl lists this member as the leader of a standby cluster.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '\| +(?:[^|\s]+ +\| +){0,3}?(?:\+ )?(?<member>[^|\s]+) +\| +(?:(?<host>\[[0-9A-Fa-f:]+\]|[^|\s:]+)?(?::(?<port>\d+))? *\| +)?Standby [Ll]eader +\| +(?<state>[a-z][a-z ]*[a-z])? *\|(?: *(?<timeline>\d+)? *\|(?: *(?<lsn>[0-9A-F]+/[0-9A-F]+) *\|)? *(?<lag>\d+|unknown)?(?:\.\d+)? *\|)?'
    contains: ['Standby Leader ', 'Standby leader ']
    event: cluster.member_listed
    set: {role: standby_leader}
    examples:
      - {line: '| sb1 | 10.0.1.11 | Standby Leader | streaming | 3 | |', fields: {role: standby_leader, member: sb1, host: '10.0.1.11', state: streaming, timeline: '3'}}
  - id: member_sync_standby
    meaning: patronictl lists this member as a synchronous standby.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '\| +(?:[^|\s]+ +\| +){0,3}?(?:\+ )?(?<member>[^|\s]+) +\| +(?:(?<host>\[[0-9A-Fa-f:]+\]|[^|\s:]+)?(?::(?<port>\d+))? *\| +)?Sync [Ss]tandby +\| +(?<state>[a-z][a-z ]*[a-z])? *\|(?: *(?<timeline>\d+)? *\|(?: *(?:[0-9A-F]+/[0-9A-F]+|unknown) *\| *(?:\d+|unknown) *\|(?= *[0-9A-F]+/))?(?: *(?<lsn>[0-9A-F]+/[0-9A-F]+) *\|)? *(?<lag>\d+|unknown)?(?:\.\d+)? *\|)?'
    contains: ['Sync Standby ', 'Sync standby ']
    event: cluster.member_listed
    set: {role: sync_standby}
    examples:
      - {line: '| pg2 | pg2 | Sync Standby | streaming | 1 | 0 |', fields: {role: sync_standby, member: pg2, host: pg2, state: streaming, timeline: '1', lag: '0'}}
      - {line: '| batman | pg2 | 10.0.0.12 | Sync standby | running | 4 | 0.0 |', fields: {role: sync_standby, member: pg2, host: '10.0.0.12', state: running, timeline: '4', lag: '0'}}
  - id: member_quorum_standby
    meaning: patronictl lists this member as a standby that counts towards the quorum for synchronous commits.
    versions: ">=4.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '\| +(?:[^|\s]+ +\| +){0,3}?(?:\+ )?(?<member>[^|\s]+) +\| +(?:(?<host>\[[0-9A-Fa-f:]+\]|[^|\s:]+)?(?::(?<port>\d+))? *\| +)?Quorum Standby +\| +(?<state>[a-z][a-z ]*[a-z])? *\|(?: *(?<timeline>\d+)? *\|(?: *(?:[0-9A-F]+/[0-9A-F]+|unknown) *\| *(?:\d+|unknown) *\|(?= *[0-9A-F]+/))?(?: *(?<lsn>[0-9A-F]+/[0-9A-F]+) *\|)? *(?<lag>\d+|unknown)?(?:\.\d+)? *\|)?'
    contains: 'Quorum Standby '
    event: cluster.member_listed
    set: {role: sync_standby}
    examples:
      - {line: '| pg2 | pg2 | Quorum Standby | streaming | 1 | 0 |', fields: {role: sync_standby, member: pg2, host: pg2, state: streaming, timeline: '1', lag: '0'}}
  - id: member_replica
    meaning: patronictl lists this member as a replica.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '\| +(?:[^|\s]+ +\| +){0,3}?(?:\+ )?(?<member>[^|\s]+) +\| +(?:(?<host>\[[0-9A-Fa-f:]+\]|[^|\s:]+)?(?::(?<port>\d+))? *\| +)?Replica +\| +(?<state>[a-z][a-z ]*[a-z])? *\|(?: *(?<timeline>\d+)? *\|(?: *(?:[0-9A-F]+/[0-9A-F]+|unknown) *\| *(?:\d+|unknown) *\|(?= *[0-9A-F]+/))?(?: *(?<lsn>[0-9A-F]+/[0-9A-F]+) *\|)? *(?<lag>\d+|unknown)?(?:\.\d+)? *\|)?'
    contains: 'Replica '
    event: cluster.member_listed
    set: {role: replica}
    examples:
      - {line: '| pg1    | pg1  | Replica | start failed |    |   unknown |', fields: {role: replica, member: pg1, host: pg1, state: 'start failed', lag: unknown}, real: true}
      - {line: '| pg2    | pg2  | Replica | streaming |  1 |         0 |', fields: {role: replica, member: pg2, host: pg2, state: streaming, timeline: '1', lag: '0'}, real: true}
      - {line: '| + pg2  | pg2  | Replica | in archive recovery |  1 |        16 |', fields: {role: replica, member: pg2, host: pg2, state: 'in archive recovery', timeline: '1', lag: '16'}}
      - {line: '|   + pg3 | pg3:5434 | Replica | creating replica |  | unknown | nofailover: true |', fields: {role: replica, member: pg3, host: pg3, port: '5434', state: 'creating replica', lag: unknown}}
      - {line: '| pg3 |  | Replica | stopped |  | unknown | * |', fields: {role: replica, member: pg3, state: stopped, lag: unknown}}
      - {line: '| pg2 | pg2 | Replica | streaming | 1 | 0/4000060 | 0 | 0/4000060 | 0 |', fields: {role: replica, member: pg2, host: pg2, state: streaming, timeline: '1', lsn: '0/4000060', lag: '0'}}
      - {line: '| pg2 | pg2 | Replica | streaming | 4 | 1/5000060 | 0 | 0/3000060 | 4128 |', fields: {role: replica, member: pg2, host: pg2, state: streaming, timeline: '4', lsn: '0/3000060', lag: '4128'}}
  - id: member_unnamed_running
    meaning: patronictl lists this member as a running replica.
    versions: "1.6"
    origin: patroni/ctl.py
    headless: true
    # 1.6 leaves the role of a replica empty.
    pattern: '\| +(?:[^|\s]+ +\| +){0,3}?(?:\+ )?(?<member>[^|\s]+) +\| +(?:(?<host>\[[0-9A-Fa-f:]+\]|[^|\s:]+)?(?::(?<port>\d+))? *\| +)?\| +(?<state>running) +\|(?: *(?<timeline>\d+)? *\|(?: *(?<lsn>[0-9A-F]+/[0-9A-F]+) *\|)? *(?<lag>\d+|unknown)?(?:\.\d+)? *\|)?'
    contains: 'running '
    event: cluster.member_listed
    set: {role: replica}
    examples:
      - {line: '| batman | pg2 | 10.0.0.12 |        | running |  4 |         0 |', fields: {role: replica, member: pg2, host: '10.0.0.12', state: running, timeline: '4', lag: '0'}}
  - id: member_unnamed_starting
    meaning: patronictl lists this member as a replica that is starting or failed to start.
    versions: "1.6"
    origin: patroni/ctl.py
    headless: true
    pattern: '\| +(?:[^|\s]+ +\| +){0,3}?(?:\+ )?(?<member>[^|\s]+) +\| +(?:(?<host>\[[0-9A-Fa-f:]+\]|[^|\s:]+)?(?::(?<port>\d+))? *\| +)?\| +(?<state>start(?:ing| failed)) +\|(?: *(?<timeline>\d+)? *\|(?: *(?<lsn>[0-9A-F]+/[0-9A-F]+) *\|)? *(?<lag>\d+|unknown)?(?:\.\d+)? *\|)?'
    contains: ['starting ', 'start failed ']
    event: cluster.member_listed
    set: {role: replica}
    examples:
      - {line: '| batman | pg2 | 10.0.0.12 |        | start failed |    |   unknown |', fields: {role: replica, member: pg2, host: '10.0.0.12', state: 'start failed', lag: unknown}}
  - id: member_unnamed_stopped
    meaning: patronictl lists this member as a replica that is stopped, is stopping or failed to stop.
    versions: "1.6"
    origin: patroni/ctl.py
    headless: true
    pattern: '\| +(?:[^|\s]+ +\| +){0,3}?(?:\+ )?(?<member>[^|\s]+) +\| +(?:(?<host>\[[0-9A-Fa-f:]+\]|[^|\s:]+)?(?::(?<port>\d+))? *\| +)?\| +(?<state>stop(?:ped|ping| failed)) +\|(?: *(?<timeline>\d+)? *\|(?: *(?<lsn>[0-9A-F]+/[0-9A-F]+) *\|)? *(?<lag>\d+|unknown)?(?:\.\d+)? *\|)?'
    contains: ['stopped ', 'stopping ', 'stop failed ']
    event: cluster.member_listed
    set: {role: replica}
    examples:
      - {line: '| batman | pg2 | 10.0.0.12 |        | stopped |    |   unknown |', fields: {role: replica, member: pg2, host: '10.0.0.12', state: stopped, lag: unknown}}
  - id: member_unnamed_creating
    meaning: patronictl lists this member as a replica that is still being created.
    versions: "1.6"
    origin: patroni/ctl.py
    headless: true
    pattern: '\| +(?:[^|\s]+ +\| +){0,3}?(?:\+ )?(?<member>[^|\s]+) +\| +(?:(?<host>\[[0-9A-Fa-f:]+\]|[^|\s:]+)?(?::(?<port>\d+))? *\| +)?\| +(?<state>creating replica) +\|(?: *(?<timeline>\d+)? *\|(?: *(?<lsn>[0-9A-F]+/[0-9A-F]+) *\|)? *(?<lag>\d+|unknown)?(?:\.\d+)? *\|)?'
    contains: 'creating replica '
    event: cluster.member_listed
    set: {role: replica}
    examples:
      - {line: '| batman | pg2 | 10.0.0.12 |        | creating replica |    |   unknown |', fields: {role: replica, member: pg2, host: '10.0.0.12', state: 'creating replica', lag: unknown}}
  - id: border
    meaning: This line is the border of a table.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '\+---[-+]*$'
    examples:
      - {line: '+--------+------+---------+-----------+----+-----------+', real: true}
    near_misses:
      - '+ Cluster: postgres-cluster (7537073505429905430) -----+'
  - id: maintenance
    meaning: 'The cluster is in maintenance mode: automatic failover is off.'
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: ' *Maintenance mode: on'
    event: cluster.maintenance_listed
    examples:
      - {line: ' Maintenance mode: on', fields: {}}
  - id: switchover_scheduled
    meaning: A switchover is scheduled for the time shown.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: ' *Switchover scheduled at: (?<time>\S+)'
    event: cluster.change_scheduled
    set: {action: switchover}
    examples:
      - {line: ' Switchover scheduled at: 2025-08-11T02:00:00+00:00', fields: {action: switchover, time: '2025-08-11T02:00:00+00:00'}}
  - id: failover_scheduled
    meaning: A failover is scheduled for the time shown.
    versions: "1.6-2.0"
    origin: patroni/ctl.py
    headless: true
    pattern: ' *Failover scheduled at: (?<time>\S+)'
    event: cluster.change_scheduled
    set: {action: failover}
    examples:
      - {line: ' Failover scheduled at: 2025-08-11T02:00:00+00:00', fields: {action: failover, time: '2025-08-11T02:00:00+00:00'}}
  # --- the same in machine formats ----------------------------------------------------------------------------------
  - id: tsv_header
    meaning: This is the header of patronictl's member list in tab-separated format.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Cluster\t(?:[A-Z][\w ]{1,30}\t){0,5}?Member\t'
    event: cluster.listed
    examples:
      - {line: "Cluster\tMember\tHost\tRole\tState\tTL\tLag in MB", fields: {}}
  - id: tsv_leader
    meaning: 'patronictl lists this member as the leader: it holds the leader lock.'
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?<scope>[^\t]+)\t(?:\d+\t)?(?<member>[^\t]+)\t(?<host>\[[0-9A-Fa-f:]+\]|[^\t:]+)?(?::(?<port>\d+))?\tLeader\t(?<state>[a-z][a-z ]*)?(?:\t(?<timeline>\d+)?(?:\t(?<lsn>[0-9A-F]+/[0-9A-F]+))?(?:\t(?<lag>\d+|unknown))?)?'
    contains: "\tLeader\t"
    event: cluster.member_listed
    set: {role: leader}
    examples:
      - {line: "postgres-cluster\tpg1\tpg1\tLeader\trunning\t1\t0", fields: {role: leader, scope: postgres-cluster, member: pg1, host: pg1, state: running, timeline: '1', lag: '0'}}
      - {line: "postgres-cluster\tpg1\tpg1\tLeader\trunning\t1\t", fields: {role: leader, scope: postgres-cluster, member: pg1, host: pg1, state: running, timeline: '1'}}
  - id: tsv_standby_leader
    meaning: patronictl lists this member as the leader of a standby cluster.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?<scope>[^\t]+)\t(?:\d+\t)?(?<member>[^\t]+)\t(?<host>\[[0-9A-Fa-f:]+\]|[^\t:]+)?(?::(?<port>\d+))?\tStandby Leader\t(?<state>[a-z][a-z ]*)?(?:\t(?<timeline>\d+)?(?:\t(?<lsn>[0-9A-F]+/[0-9A-F]+))?(?:\t(?<lag>\d+|unknown))?)?'
    contains: "\tStandby Leader\t"
    event: cluster.member_listed
    set: {role: standby_leader}
    examples:
      - {line: "postgres-cluster\tpg1\tpg1\tStandby Leader\trunning\t1\t0", fields: {role: standby_leader, scope: postgres-cluster, member: pg1, host: pg1, state: running, timeline: '1', lag: '0'}}
  - id: tsv_sync_standby
    meaning: patronictl lists this member as a synchronous standby.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?<scope>[^\t]+)\t(?:\d+\t)?(?<member>[^\t]+)\t(?<host>\[[0-9A-Fa-f:]+\]|[^\t:]+)?(?::(?<port>\d+))?\tSync Standby\t(?<state>[a-z][a-z ]*)?(?:\t(?<timeline>\d+)?(?:\t(?<lsn>[0-9A-F]+/[0-9A-F]+))?(?:\t(?<lag>\d+|unknown))?)?'
    contains: "\tSync Standby\t"
    event: cluster.member_listed
    set: {role: sync_standby}
    examples:
      - {line: "postgres-cluster\tpg1\tpg1\tSync Standby\trunning\t1\t0", fields: {role: sync_standby, scope: postgres-cluster, member: pg1, host: pg1, state: running, timeline: '1', lag: '0'}}
  - id: tsv_quorum_standby
    meaning: patronictl lists this member as a standby that counts towards the quorum for synchronous commits.
    versions: ">=4.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?<scope>[^\t]+)\t(?:\d+\t)?(?<member>[^\t]+)\t(?<host>\[[0-9A-Fa-f:]+\]|[^\t:]+)?(?::(?<port>\d+))?\tQuorum Standby\t(?<state>[a-z][a-z ]*)?(?:\t(?<timeline>\d+)?(?:\t(?<lsn>[0-9A-F]+/[0-9A-F]+))?(?:\t(?<lag>\d+|unknown))?)?'
    contains: "\tQuorum Standby\t"
    event: cluster.member_listed
    set: {role: sync_standby}
    examples:
      - {line: "postgres-cluster\tpg1\tpg1\tQuorum Standby\trunning\t1\t0", fields: {role: sync_standby, scope: postgres-cluster, member: pg1, host: pg1, state: running, timeline: '1', lag: '0'}}
  - id: tsv_replica
    meaning: patronictl lists this member as a replica.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?<scope>[^\t]+)\t(?:\d+\t)?(?<member>[^\t]+)\t(?<host>\[[0-9A-Fa-f:]+\]|[^\t:]+)?(?::(?<port>\d+))?\tReplica\t(?<state>[a-z][a-z ]*)?(?:\t(?<timeline>\d+)?(?:\t(?<lsn>[0-9A-F]+/[0-9A-F]+))?(?:\t(?<lag>\d+|unknown))?)?'
    contains: "\tReplica\t"
    event: cluster.member_listed
    set: {role: replica}
    examples:
      - {line: "postgres-cluster\tpg1\tpg1\tReplica\trunning\t1\t0", fields: {role: replica, scope: postgres-cluster, member: pg1, host: pg1, state: running, timeline: '1', lag: '0'}}
      - {line: "batman\tpg2\tpg2:5433\tReplica\tstreaming\t1\t0/4000060\t0\t0/4000060\t0", fields: {role: replica, scope: batman, member: pg2, host: pg2, port: '5433', state: streaming, timeline: '1', lsn: '0/4000060', lag: '0'}}
  - id: member_by_header
    meaning: patronictl lists a member, in columns that only the table's header explains.
    versions: ">=5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\|(?:[^|]*+\|){1,12}? ++|(?:[^\t|]*+\t){2,12}?)(?:(?:Standby )?Leader|Promoted|Replica|(?:Sync|Quorum) Standby)(?: ++\||\t)'
    contains: ['Leader', 'Promoted', 'Replica', 'Standby']
    event: cluster.member_listed
    examples:
      - {line: "batman\tnorth\tpg1\tpg1\tLeader\trunning\t1\t", fields: {}}
      - {line: '| pg2 | pg2 | Replica | Rack 4 | streaming | 1 | 0 |', fields: {}}
  - id: json_list
    meaning: This is patronictl's member list in JSON; failscope does not read the members from it.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '\[\{"Cluster": "(?<scope>[^"]+)"'
    event: cluster.listed
    examples:
      - {line: '[{"Cluster": "postgres-cluster", "Member": "pg1", "Host": "pg1", "Role": "Leader", "State": "running", "TL": 1}]', fields: {scope: postgres-cluster}}
  - id: yaml_list
    meaning: This starts an entry of patronictl's member list in YAML; failscope does not read its details.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    block: true
    pattern: '- Cluster: (?<scope>\S+)$'
    event: cluster.listed
    examples:
      - {line: '- Cluster: postgres-cluster', fields: {scope: postgres-cluster}}
  # --- patronictl history -------------------------------------------------------------------------------------------
  - id: history_header
    meaning: This is the header of patronictl's timeline history.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '\| +TL +\| +LSN \| Reason '
    examples:
      - {line: '| TL |      LSN | Reason                       | Timestamp                        | New Leader |'}
      - {line: '| TL |      LSN | Reason                       |'}
  - id: history_row
    meaning: A timeline ended at this position (a decimal number of bytes) when the new leader was promoted.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '\| +(?<timeline>\d+) +\| +(?<lsn>\d+) +\| +(?<reason>no recovery target specified) *\|(?: +(?<time>\d\S+)? *\|)?(?: +(?<leader>[^|\s]+)? *\|)?'
    contains: 'no recovery target specified'
    event: cluster.history_listed
    examples:
      - {line: '|  2 | 67198640 | no recovery target specified | 2025-08-10T21:57:59.104212+00:00 | pg2        |', fields: {timeline: '2', lsn: '67198640', reason: 'no recovery target specified', time: '2025-08-10T21:57:59.104212+00:00', leader: pg2}}
      - {line: '|  1 | 25623960 | no recovery target specified |                                  |            |', fields: {timeline: '1', lsn: '25623960', reason: 'no recovery target specified'}}
      - {line: '|  1 | 25623960 | no recovery target specified |', fields: {timeline: '1', lsn: '25623960', reason: 'no recovery target specified'}}
  - id: history_row_transaction
    meaning: A timeline ended at a recovery target.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '\| +(?<timeline>\d+) +\| +(?<lsn>\d+) +\| +(?<reason>(?:before|after) transaction [^|]*[^| ]) *\|(?: +(?<time>\d\S+)? *\|)?(?: +(?<leader>[^|\s]+)? *\|)?'
    contains: ' transaction '
    event: cluster.history_listed
    examples:
      - {line: '|  1 | 25623960 | before transaction 1234 | 2025-08-10T21:57:59+00:00 | pg2 |', fields: {timeline: '1', lsn: '25623960', reason: 'before transaction 1234', time: '2025-08-10T21:57:59+00:00', leader: pg2}}
  - id: history_row_restore_point
    meaning: A timeline ended at a restore point.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '\| +(?<timeline>\d+) +\| +(?<lsn>\d+) +\| +(?<reason>at restore point [^|]*[^| ]) *\|(?: +(?<time>\d\S+)? *\|)?(?: +(?<leader>[^|\s]+)? *\|)?'
    contains: 'at restore point '
    event: cluster.history_listed
    examples:
      - {line: '|  1 | 25623960 | at restore point "before_upgrade" | 2025-08-10T21:57:59+00:00 | pg2 |', fields: {timeline: '1', lsn: '25623960', reason: 'at restore point "before_upgrade"', time: '2025-08-10T21:57:59+00:00', leader: pg2}}
  - id: history_row_consistency
    meaning: A timeline ended as soon as the data was consistent.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '\| +(?<timeline>\d+) +\| +(?<lsn>\d+) +\| +(?<reason>reached consistency) *\|(?: +(?<time>\d\S+)? *\|)?(?: +(?<leader>[^|\s]+)? *\|)?'
    contains: 'reached consistency'
    event: cluster.history_listed
    examples:
      - {line: '|  1 | 25623960 | reached consistency | 2025-08-10T21:57:59+00:00 | pg2 |', fields: {timeline: '1', lsn: '25623960', reason: 'reached consistency', time: '2025-08-10T21:57:59+00:00', leader: pg2}}
  - id: history_tsv
    meaning: A timeline ended at this position (a decimal number of bytes).
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?<timeline>\d+)\t(?<lsn>\d+)\t(?<reason>no recovery target specified)(?:\t(?<time>\d\S+)?)?(?:\t(?<leader>\S+))?'
    contains: "\tno recovery target specified"
    event: cluster.history_listed
    examples:
      - {line: "2\t67198640\tno recovery target specified\t2025-08-10T21:57:59.104212+00:00\tpg2", fields: {timeline: '2', lsn: '67198640', reason: 'no recovery target specified', time: '2025-08-10T21:57:59.104212+00:00', leader: pg2}}
  # --- answers ------------------------------------------------------------------------------------------------------
  - id: upgrade_failed
    meaning: pg_upgrade failed, so the cluster is still down; the log file named in its output says why.
    versions: "all"
    origin: src/bin/pg_upgrade
    headless: true
    pattern: ' {0,8}\*failure\* *$'
    event: operator.answered
    set: {action: upgrade, state: failed}
    examples:
      - {line: '*failure*', fields: {action: upgrade, state: failed}}
  - id: switchover_done
    meaning: The switchover is done.
    versions: "1.6-5.0"
    origin: patroni/api.py
    headless: true
    pattern: '(?:(?<time>\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d\S*) )?Successfully switched over to "(?<member>[^"]+)"'
    contains: 'Successfully switched over to "'
    event: operator.answered
    set: {action: switchover, state: done}
    examples:
      - {line: '2025-08-10 22:10:09.11870 Successfully switched over to "pg1"', fields: {action: switchover, state: done, time: '2025-08-10 22:10:09.11870', member: pg1}}
  - id: failover_done
    meaning: The manual failover is done.
    versions: "1.6-5.0"
    origin: patroni/api.py
    headless: true
    pattern: '(?:(?<time>\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d\S*) )?Successfully failed over to "(?<member>[^"]+)"'
    contains: 'Successfully failed over to "'
    event: operator.answered
    set: {action: failover, state: done}
    examples:
      - {line: '2025-08-10 22:10:09.11870 Successfully failed over to "pg1"', fields: {action: failover, state: done, time: '2025-08-10 22:10:09.11870', member: pg1}}
  - id: switched_elsewhere
    meaning: The switchover promoted a different member than the one requested.
    versions: "1.6-5.0"
    origin: patroni/api.py
    headless: true
    pattern: '(?:(?<time>\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d\S*) )?Switched over to "(?<member>[^"]+)" instead of '
    contains: 'Switched over to "'
    event: operator.answered
    set: {action: switchover, state: done}
    examples:
      - {line: '2025-08-10 22:10:09.11870 Switched over to "pg3" instead of "pg2"', fields: {action: switchover, state: done, time: '2025-08-10 22:10:09.11870', member: pg3}}
  - id: failed_over_elsewhere
    meaning: The failover promoted a different member than the one requested.
    versions: "1.6-5.0"
    origin: patroni/api.py
    headless: true
    pattern: '(?:(?<time>\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d\S*) )?Failed over to "(?<member>[^"]+)" instead of '
    contains: 'Failed over to "'
    event: operator.answered
    set: {action: failover, state: done}
    examples:
      - {line: '2025-08-10 22:10:09.11870 Failed over to "pg3" instead of "pg2"', fields: {action: failover, state: done, time: '2025-08-10 22:10:09.11870', member: pg3}}
  - id: switchover_failed
    meaning: The switchover was refused or went wrong.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Switchover (?:failed|result unknown), details: (?<code>\d+), (?<error>.{1,400})$'
    event: operator.answered
    set: {action: switchover, state: failed}
    examples:
      - {line: 'Switchover failed, details: 412, leader name does not match', fields: {action: switchover, state: failed, code: '412', error: 'leader name does not match'}}
  - id: switchover_scheduled_ok
    meaning: The switchover was scheduled for later.
    versions: "1.6-5.0"
    origin: patroni/api.py
    headless: true
    pattern: '(?:(?<time>\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d\S*) )?Switchover scheduled$'
    contains: 'Switchover scheduled'
    event: operator.answered
    set: {action: switchover, state: done}
    examples:
      - {line: '2025-08-10 22:10:09.11870 Switchover scheduled', fields: {action: switchover, state: done, time: '2025-08-10 22:10:09.11870'}}
  - id: failover_failed
    meaning: The failover was refused or went wrong.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Failover (?:failed|result unknown), details: (?<code>\d+), (?<error>.{1,400})$'
    event: operator.answered
    set: {action: failover, state: failed}
    examples:
      - {line: 'Failover failed, details: 412, leader name does not match', fields: {action: failover, state: failed, code: '412', error: 'leader name does not match'}}
  - id: failover_scheduled_ok
    meaning: The failover was scheduled for later.
    versions: "1.6-5.0"
    origin: patroni/api.py
    headless: true
    pattern: '(?:(?<time>\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d\S*) )?Failover scheduled$'
    contains: 'Failover scheduled'
    event: operator.answered
    set: {action: failover, state: done}
    examples:
      - {line: '2025-08-10 22:10:09.11870 Failover scheduled', fields: {action: failover, state: done, time: '2025-08-10 22:10:09.11870'}}
  - id: reinit_accepted
    meaning: Patroni accepted the reinit; the member is being rebuilt in the background.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Success: reinitialize (?:for|on) member (?<member>\S+)'
    event: operator.answered
    set: {action: reinit, state: done}
    examples:
      - {line: 'Success: reinitialize for member pg1', fields: {action: reinit, state: done, member: pg1}}
  - id: reinit_refused
    meaning: The request to reinitialize the member failed.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Failed: reinitialize (?:for|on) member (?<member>[^\s,]+), status code=(?<code>\d+), \((?<error>.{1,400})\)$'
    event: operator.answered
    set: {action: reinit, state: failed}
    examples:
      - {line: 'Failed: reinitialize for member pg1, status code=503, (restart already in progress)', fields: {action: reinit, state: failed, member: pg1, code: '503', error: 'restart already in progress'}}
  - id: restart_accepted
    meaning: The member was restarted.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Success: restart (?:for|on) member (?<member>\S+)'
    event: operator.answered
    set: {action: restart, state: done}
    examples:
      - {line: 'Success: restart on member pg1', fields: {action: restart, state: done, member: pg1}}
  - id: restart_refused
    meaning: The request to restart the member failed.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Failed: restart (?:for|on) member (?<member>[^\s,]+), status code=(?<code>\d+), \((?<error>.{1,400})\)$'
    event: operator.answered
    set: {action: restart, state: failed}
    examples:
      - {line: 'Failed: restart on member pg1, status code=503, (restart already in progress)', fields: {action: restart, state: failed, member: pg1, code: '503', error: 'restart already in progress'}}
  - id: reload_accepted
    meaning: The member will reload its configuration.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Success: reload (?:for|on) member (?<member>\S+)'
    event: operator.answered
    set: {action: reload, state: done}
    examples:
      - {line: 'Success: reload on member pg1', fields: {action: reload, state: done, member: pg1}}
  - id: reload_refused
    meaning: The request to reload the member's configuration failed.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Failed: reload (?:for|on) member (?<member>[^\s,]+), status code=(?<code>\d+), \((?<error>.{1,400})\)$'
    event: operator.answered
    set: {action: reload, state: failed}
    examples:
      - {line: 'Failed: reload on member pg1, status code=503, (restart already in progress)', fields: {action: reload, state: failed, member: pg1, code: '503', error: 'restart already in progress'}}
  - id: reinit_completed
    meaning: 'The reinit is complete: the member has been rebuilt.'
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Reinitialize is completed on: (?<member>\S+)'
    event: operator.answered
    set: {action: reinit, state: done}
    examples:
      - {line: 'Reinitialize is completed on: pg1', fields: {action: reinit, state: done, member: pg1}}
  - id: reinit_waiting
    meaning: patronictl is waiting for the reinit to finish.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Waiting for reinitialize to complete on: '
    examples:
      - {line: 'Waiting for reinitialize to complete on: pg1'}
  - id: restart_scheduled
    meaning: The restart was scheduled for later.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Success: restart scheduled on member (?<member>\S+)'
    event: operator.answered
    set: {action: restart, state: done}
    examples:
      - {line: 'Success: restart scheduled on member pg1', fields: {action: restart, state: done, member: pg1}}
  - id: restart_already_scheduled
    meaning: The restart was not scheduled because the member already has a scheduled restart.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Failed: another restart is already scheduled on member (?<member>[^\s,]+)'
    event: operator.answered
    set: {action: restart, state: failed}
    examples:
      - {line: 'Failed: another restart is already scheduled on member pg1, status code=409, (Another restart is already scheduled)', fields: {action: restart, state: failed, member: pg1}}
  - id: paused
    meaning: 'The cluster is in maintenance mode: automatic failover is off.'
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Success: cluster management is paused'
    event: operator.answered
    set: {action: pause, state: done}
    examples:
      - {line: 'Success: cluster management is paused', fields: {action: pause, state: done}}
  - id: resumed
    meaning: Automatic failover is switched on again.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Success: cluster management is resumed'
    event: operator.answered
    set: {action: resume, state: done}
    examples:
      - {line: 'Success: cluster management is resumed', fields: {action: resume, state: done}}
  - id: pause_waiting
    meaning: patronictl is waiting until all members have seen the pause or resume request.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '''(?:pause|resume)'' request sent, waiting until it is recognized'
    examples:
      - {line: '''pause'' request sent, waiting until it is recognized by all nodes'}
  - id: reload_received
    meaning: The member will reload its configuration.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Reload request received for member (?<member>\S+) and will be processed'
    event: operator.answered
    set: {action: reload, state: done}
    examples:
      - {line: 'Reload request received for member pg1 and will be processed within 10 seconds', fields: {action: reload, state: done, member: pg1}}
  - id: configuration_changed
    meaning: The configuration of the whole cluster was changed.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Configuration changed$'
    event: operator.answered
    set: {action: edit-config, state: done}
    examples:
      - {line: 'Configuration changed', fields: {action: edit-config, state: done}}
  - id: flushed_switchover
    meaning: A scheduled switchover was cancelled.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Success: scheduled switchover deleted'
    event: operator.answered
    set: {action: flush, state: done}
    examples:
      - {line: 'Success: scheduled switchover deleted', fields: {action: flush, state: done}}
  - id: flushed_restart
    meaning: A scheduled restart was cancelled.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Success: flush scheduled restart for member (?<member>\S+)'
    event: operator.answered
    set: {action: flush, state: done}
    examples:
      - {line: 'Success: flush scheduled restart for member pg1', fields: {action: flush, state: done, member: pg1}}
  - id: error_no_leader
    meaning: The cluster has no leader, so nothing can be switched over.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Error: (?<error>This cluster has no (?:leader|master))'
    event: operator.answered
    set: {state: failed}
    examples:
      - {line: 'Error: This cluster has no leader', fields: {state: failed, error: 'This cluster has no leader'}}
      - {line: 'Error: This cluster has no master', fields: {state: failed, error: 'This cluster has no master'}}
  - id: error_no_candidates
    meaning: No other member can take over.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Error: (?<error>No candidates found to (?<action>\w+) to)'
    event: operator.answered
    set: {state: failed}
    examples:
      - {line: 'Error: No candidates found to switchover to', fields: {state: failed, error: 'No candidates found to switchover to', action: switchover}}
  - id: error_configuration
    meaning: patronictl found no DCS settings in its configuration.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Error: (?<error>Can not find suitable configuration of distributed configuration store)'
    event: operator.answered
    set: {state: failed}
    examples:
      - {line: 'Error: Can not find suitable configuration of distributed configuration store', fields: {state: failed, error: 'Can not find suitable configuration of distributed configuration store'}}
  - id: error_not_leader
    meaning: The member named as leader in the command is not the leader.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Error: (?<error>Member (?<member>\S+) is not the leader of cluster \S+)'
    event: operator.answered
    set: {state: failed}
    examples:
      - {line: 'Error: Member pg2 is not the leader of cluster postgres-cluster', fields: {state: failed, member: pg2, error: 'Member pg2 is not the leader of cluster postgres-cluster'}}
  - id: error_candidate
    meaning: The candidate named in the command does not exist or cannot take over.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Error: (?<error>Candidate (?<member>\S+) (?:does not exist|is not|is already|has )[^\n]{0,120})'
    event: operator.answered
    set: {state: failed}
    examples:
      - {line: 'Error: Candidate pg9 does not exist!', fields: {state: failed, member: pg9, error: 'Candidate pg9 does not exist!'}}
  - id: error_same
    meaning: patronictl refused the switchover because the candidate is already the leader.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Error: (?<error>Switchover target and source are the same)'
    event: operator.answered
    set: {action: switchover, state: failed}
    examples:
      - {line: 'Error: Switchover target and source are the same.', fields: {action: switchover, state: failed, error: 'Switchover target and source are the same'}}
  - id: error_needs_candidate
    meaning: patronictl refused the failover because no candidate was named.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Error: (?<error>Failover could be performed only to a specific candidate)'
    event: operator.answered
    set: {action: failover, state: failed}
    examples:
      - {line: 'Error: Failover could be performed only to a specific candidate', fields: {action: failover, state: failed, error: 'Failover could be performed only to a specific candidate'}}
  - id: error_already_paused
    meaning: The cluster is already paused.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Error: (?<error>Cluster is already paused)'
    event: operator.answered
    set: {action: pause, state: failed}
    examples:
      - {line: 'Error: Cluster is already paused', fields: {action: pause, state: failed, error: 'Cluster is already paused'}}
  - id: error_not_paused
    meaning: The cluster is not paused, so there is nothing to resume.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Error: (?<error>Cluster is not paused)'
    event: operator.answered
    set: {action: resume, state: failed}
    examples:
      - {line: 'Error: Cluster is not paused', fields: {action: resume, state: failed, error: 'Cluster is not paused'}}
  - id: error_aborted
    meaning: The patronictl command was aborted, by the user or by a failed check.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Error: (?<error>Abort(?:ed|ing)(?: (?<action>\w+))?)'
    event: operator.answered
    set: {state: failed}
    examples:
      - {line: 'Error: Aborting switchover', fields: {state: failed, error: 'Aborting switchover', action: switchover}}
      - {line: 'Error: Aborted', fields: {state: failed, error: Aborted}}
  - id: error_store
    meaning: patronictl cannot reach etcd.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?<time>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}) - (?:ERROR|WARNING) - Failed to get list of machines from (?<address>\S+): (?<error>.{1,400})$'
    contains: ' - Failed to get list of machines from'
    event: dcs.unreachable
    examples:
      - {line: '2025-08-10 21:57:50,110 - ERROR - Failed to get list of machines from http://etcd1:2379/v3: MaxRetryError(''Connection refused'')', fields: {time: '2025-08-10 21:57:50,110', address: 'http://etcd1:2379/v3', error: 'MaxRetryError(''Connection refused'')'}}
  - id: error_store_request
    meaning: A request from patronictl to one of the endpoints of the DCS failed.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?<time>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}) - (?:ERROR|WARNING) - Request to server (?<address>\S+) failed: (?<error>.{1,400})$'
    contains: ' - Request to server '
    event: dcs.unreachable
    examples:
      - {line: '2025-08-10 21:57:50,110 - ERROR - Request to server http://etcd1:2379 failed: MaxRetryError(''Connection refused'')', fields: {time: '2025-08-10 21:57:50,110', address: 'http://etcd1:2379', error: 'MaxRetryError(''Connection refused'')'}}
  # --- questions that patronictl asks -------------------------------------------------------------------------------
  - id: prompt_leader
    meaning: patronictl asked for the name of the current primary.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:Primary|Current primary) \[[^\]]*\]: ?'
    examples:
      - {line: 'Primary [pg1]: pg1'}
  - id: prompt_candidate
    meaning: patronictl asked which member should take over.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Candidate \[[^\]]*\] \[\]:'
    examples:
      - {line: 'Candidate [''pg2''] []: pg2'}
  - id: prompt_when
    meaning: patronictl asked when the switchover, failover or restart should take place.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'When should the (?:switchover|failover|restart) take place'
    examples:
      - {line: 'When should the switchover take place (e.g. 2025-08-10T22:57 )  [now]:'}
  - id: prompt_sure
    meaning: patronictl asked for confirmation.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Are you sure you want to '
    examples:
      - {line: 'Are you sure you want to switchover cluster postgres-cluster, demoting current leader pg1? [y/N]: y'}
  - id: prompt_reinit
    meaning: patronictl asked which member the command should apply to.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Which member do you want to '
    examples:
      - {line: 'Which member do you want to reinitialize [pg1, pg2]? []: pg1'}
  - id: prompt_version
    meaning: patronictl asked whether to restart only members below a given PostgreSQL version.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Restart if the PostgreSQL version is less than provided'
    examples:
      - {line: 'Restart if the PostgreSQL version is less than provided (e.g. 9.5.2)  []:'}
  - id: prompt_apply
    meaning: patronictl asked whether to apply the configuration changes.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Apply these changes\? \[y/N\]:'
    examples:
      - {line: 'Apply these changes? [y/N]: y'}
  - id: prompt_remove
    meaning: patronictl warned that it is about to remove the cluster's state from the DCS.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'You are about to remove all information in DCS for '
    examples:
      - {line: 'You are about to remove all information in DCS for postgres-cluster, please type: "Yes I am aware": Yes I am aware'}
  - id: prompt_remove_name
    meaning: patronictl asked for the name of the cluster to confirm its removal.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Please confirm the cluster name to remove'
    examples:
      - {line: 'Please confirm the cluster name to remove: postgres-cluster'}
  - id: prompt_remove_leader
    meaning: patronictl asked for the leader's name to confirm the removal of a healthy cluster.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'This cluster currently is healthy\. Please specify the '
    examples:
      - {line: 'This cluster currently is healthy. Please specify the leader name to continue: pg1'}
  - id: topology_title
    meaning: patronictl is about to print the current members of the cluster.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Current cluster topology'
    examples:
      - {line: 'Current cluster topology'}
  - id: version
    meaning: patronictl printed its version.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'patronictl version \d'
    examples:
      - {line: 'patronictl version 3.3.2'}
  - id: prompt_leader_v2
    meaning: patronictl asked for the name of the current primary.
    versions: "<4.0"
    origin: patroni/ctl.py
    headless: true
    pattern: 'Master \[[^\]]*\]: ?'
    examples:
      - {line: 'Master [pg1]: pg1'}
  # --- what surrounds a pasted transcript ---------------------------------------------------------------------------
  - id: markdown_fence
    meaning: This line opens a Markdown code block; it is not a log message.
    versions: "all"
    origin: Markdown
    headless: true
    pattern: '```(?:bash|console|text|plaintext|txt|log|logs|shell|sh|yaml|json|sql)\s*$'
    examples:
      - {line: '```bash'}
      - {line: '```text'}
  - id: configuration_line
    meaning: This is a cluster setting, as printed by patronictl show-config or edit-config.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: ' {0,4}(?:loop_wait|ttl|retry_timeout|maximum_lag_on_failover|maximum_lag_on_syncnode|failsafe_mode|synchronous_mode|synchronous_mode_strict|synchronous_node_count|primary_start_timeout|master_start_timeout|primary_stop_timeout|master_stop_timeout|use_pg_rewind|use_slots|check_timeline): ?\S+$'
    contains:
      - 'loop_wait:'
      - 'ttl:'
      - 'retry_timeout:'
      - 'maximum_lag_on_failover:'
      - 'maximum_lag_on_syncnode:'
      - 'failsafe_mode:'
      - 'synchronous_mode:'
      - 'synchronous_mode_strict:'
      - 'synchronous_node_count:'
      - 'primary_start_timeout:'
      - 'master_start_timeout:'
      - 'primary_stop_timeout:'
      - 'master_stop_timeout:'
      - 'use_pg_rewind:'
      - 'use_slots:'
      - 'check_timeline:'
    examples:
      - {line: 'loop_wait: 10'}
      - {line: '  use_pg_rewind: true'}
      - {line: 'ttl: 30'}
  # --- patronictl commands as typed ---------------------------------------------------------------------------------
  - id: command_list
    meaning: Somebody listed the cluster's members.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +list(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<scope>[^\s;|&"''#-][^\s;|&"'']*))?'
    contains: 'patronictl'
    event: operator.command
    set: {action: list}
    examples:
      - {line: '$ docker exec pg2 patronictl -c /etc/patroni.yml list', fields: {action: list}, real: true}
      - {line: '# patronictl list batman', fields: {action: list, scope: batman}}
      - {line: 'postgres@pg1:~$ patronictl -c /etc/patroni/patroni.yml list -e', fields: {action: list}}
      - {line: 'kubectl exec -it pg-0 -- patronictl list', fields: {action: list}}
      - {line: 'sudo -u postgres /opt/patroni/bin/patronictl -c /etc/patroni.yml list', fields: {action: list}}
  - id: command_topology
    meaning: Somebody listed the cluster's replication topology.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +topology(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<scope>[^\s;|&"''#-][^\s;|&"'']*))?'
    contains: 'patronictl'
    event: operator.command
    set: {action: topology}
    examples:
      - {line: '$ patronictl -c /etc/patroni.yml topology', fields: {action: topology}}
  - id: command_history
    meaning: Somebody listed the cluster's failover history.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +history(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<scope>[^\s;|&"''#-][^\s;|&"'']*))?'
    contains: 'patronictl'
    event: operator.command
    set: {action: history}
    examples:
      - {line: '$ patronictl -c /etc/patroni.yml history batman', fields: {action: history, scope: batman}}
  - id: command_show_config
    meaning: Somebody looked at the configuration.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +show-config(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<scope>[^\s;|&"''#-][^\s;|&"'']*))?'
    contains: 'show-config'
    event: operator.command
    set: {action: show-config}
    examples:
      - {line: '$ patronictl -c /etc/patroni.yml show-config', fields: {action: show-config}}
  - id: command_pause
    meaning: Somebody switched automatic failover off.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +pause(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<scope>[^\s;|&"''#-][^\s;|&"'']*))?'
    contains: 'patronictl'
    event: operator.command
    set: {action: pause}
    examples:
      - {line: '$ patronictl -c /etc/patroni.yml pause --wait', fields: {action: pause}}
      - {line: '$ patronictl pause batman', fields: {action: pause, scope: batman}}
  - id: command_resume
    meaning: Somebody switched automatic failover on again.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +resume(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<scope>[^\s;|&"''#-][^\s;|&"'']*))?'
    contains: 'patronictl'
    event: operator.command
    set: {action: resume}
    examples:
      - {line: '$ docker exec pg1 patronictl -c /etc/patroni.yml resume', fields: {action: resume}}
  - id: command_edit_config
    meaning: Somebody changed the configuration of the whole cluster.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +edit-config(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<scope>[^\s;|&"''#-][^\s;|&"'']*))?'
    contains: 'edit-config'
    event: operator.command
    set: {action: edit-config}
    examples:
      - {line: '$ patronictl -c /etc/patroni.yml edit-config -s failsafe_mode=true --force', fields: {action: edit-config}}
  - id: command_remove
    meaning: Somebody ran patronictl remove, which deletes the cluster's state from the DCS.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +remove(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<scope>[^\s;|&"''#-][^\s;|&"'']*))?'
    contains: 'patronictl'
    event: operator.command
    set: {action: remove}
    examples:
      - {line: '$ patronictl -c /etc/patroni.yml remove batman', fields: {action: remove, scope: batman}}
  - id: command_flush
    meaning: Somebody cancelled a scheduled switchover or restart.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +flush(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<scope>[^\s;|&"''#-][^\s;|&"'']*))?'
    contains: 'patronictl'
    event: operator.command
    set: {action: flush}
    examples:
      - {line: '$ patronictl flush batman switchover', fields: {action: flush, scope: batman}}
  - id: command_demote_cluster
    meaning: Somebody turned the cluster into a standby cluster.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +demote-cluster(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<scope>[^\s;|&"''#-][^\s;|&"'']*))?'
    contains: 'demote-cluster'
    event: operator.command
    set: {action: demote-cluster}
    examples:
      - {line: '$ patronictl demote-cluster batman', fields: {action: demote-cluster, scope: batman}}
  - id: command_promote_cluster
    meaning: Somebody promoted a standby cluster to a primary cluster.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +promote-cluster(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<scope>[^\s;|&"''#-][^\s;|&"'']*))?'
    contains: 'promote-cluster'
    event: operator.command
    set: {action: promote-cluster}
    examples:
      - {line: '$ patronictl promote-cluster batman', fields: {action: promote-cluster, scope: batman}}
  - id: command_reinit
    meaning: Somebody ran patronictl reinit, which deletes a member's data and rebuilds it.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +reinit(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<scope>[^\s;|&"''#-][^\s;|&"'']*))?(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<member>[^\s;|&"''#-][^\s;|&"'']*))?'
    contains: 'patronictl'
    event: operator.command
    set: {action: reinit}
    examples:
      - {line: '$ docker exec pg2 patronictl -c /etc/patroni.yml reinit postgres-cluster pg1 --force', fields: {action: reinit, scope: postgres-cluster, member: pg1}, real: true}
      - {line: 'patronictl -c /etc/patroni.yml reinit postgres-cluster pg1 --force', fields: {action: reinit, scope: postgres-cluster, member: pg1}}
      - {line: '[root@pg1 ~]# patronictl reinit --force batman pg2 --wait', fields: {action: reinit, scope: batman, member: pg2}}
  - id: command_restart
    meaning: Somebody restarted PostgreSQL with patronictl.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +restart(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<scope>[^\s;|&"''#-][^\s;|&"'']*))?(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<member>[^\s;|&"''#-][^\s;|&"'']*))?'
    contains: 'patronictl'
    event: operator.command
    set: {action: restart}
    examples:
      - {line: '$ patronictl -c /etc/patroni.yml restart batman pg2 --force', fields: {action: restart, scope: batman, member: pg2}}
      - {line: '$ patronictl restart batman -r replica --pending', fields: {action: restart, scope: batman}}
  - id: command_reload
    meaning: Somebody reloaded the configuration with patronictl.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +reload(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<scope>[^\s;|&"''#-][^\s;|&"'']*))?(?: +(?:--?(?:role|r|scheduled|timeout|pg-version|group|format|f|w|apply|replace|s|set|p|pg)[= ]+[^\s;|&"''#-][^\s;|&"'']*|--?[\w-]+)){0,8}(?: +(?<member>[^\s;|&"''#-][^\s;|&"'']*))?'
    contains: 'patronictl'
    event: operator.command
    set: {action: reload}
    examples:
      - {line: '$ patronictl -c /etc/patroni.yml reload batman pg2', fields: {action: reload, scope: batman, member: pg2}}
  - id: command_switchover
    meaning: Somebody requested a switchover.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +switchover(?: +(?:--?(?:leader|master|primary)[= ]+(?<leader>[^\s;|&"''#-][^\s;|&"'']*)|--candidate[= ]+(?<candidate>[^\s;|&"''#-][^\s;|&"'']*)|--scheduled[= ]+(?<scheduled_at>[^\s;|&"''#-][^\s;|&"'']*)|--group[= ]+\d+|--?[\w-]+|(?<scope>[^\s;|&"''#-][^\s;|&"'']*))){0,12}'
    contains: 'patronictl'
    event: operator.command
    set: {action: switchover}
    examples:
      - {line: '$ patronictl -c /etc/patroni.yml switchover postgres-cluster --leader pg1 --candidate pg2 --force', fields: {action: switchover, scope: postgres-cluster, leader: pg1, candidate: pg2}}
      - {line: 'patronictl -c /etc/patroni.yml switchover --master pg1 --candidate=pg2 --scheduled now --force', fields: {action: switchover, leader: pg1, candidate: pg2, scheduled_at: now}}
      - {line: '$ patronictl switchover', fields: {action: switchover}}
  - id: command_failover
    meaning: Somebody asked for a manual failover.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +failover(?: +(?:--?(?:leader|master|primary)[= ]+(?<leader>[^\s;|&"''#-][^\s;|&"'']*)|--candidate[= ]+(?<candidate>[^\s;|&"''#-][^\s;|&"'']*)|--scheduled[= ]+(?<scheduled_at>[^\s;|&"''#-][^\s;|&"'']*)|--group[= ]+\d+|--?[\w-]+|(?<scope>[^\s;|&"''#-][^\s;|&"'']*))){0,12}'
    contains: 'patronictl'
    event: operator.command
    set: {action: failover}
    examples:
      - {line: '$ patronictl -c /etc/patroni.yml failover --candidate pg2 --force # no leader left', fields: {action: failover, candidate: pg2}}
  - id: command_other
    meaning: Somebody ran a patronictl command.
    versions: "1.6-5.0"
    origin: patroni/ctl.py
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?patronictl(?: +-{1,2}[\w-]+(?:[= ]+[^\s-]\S*)?){0,4}? +[\w-]+'
    contains: 'patronictl'
    examples:
      - {line: '$ patronictl -c /etc/patroni.yml dsn batman'}
  # --- other commands as typed --------------------------------------------------------------------------------------
  - id: etcdctl
    meaning: Somebody ran an etcdctl command.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:[A-Z_]+=\S+ +){0,3}(?:(?:sudo|docker|docker-compose|podman|kubectl|oc|ssh|su|runuser|crictl|nerdctl|time|env)(?: +[^\s|;&]+){0,14}? +["'']?)?(?:[\w./~-]*/)?etcdctl +[\w-]'
    contains: 'etcdctl '
    examples:
      - {line: '$ docker exec etcd1 etcdctl endpoint health'}
      - {line: '# etcdctl member list'}
  - id: docker_stop
    meaning: Somebody stopped a container.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker(?: container)? stop(?: +--?(?:t|time|timeout|s|signal)[= ]+\w+| +-{1,2}[\w-]+(?:=\S+)?){0,4} +(?<member>[A-Za-z0-9][\w.-]*)(?: +[A-Za-z0-9][\w.-]*){0,9} *(?:[;&|#].*)?$'
    contains: 'docker '
    event: operator.command
    set: {action: stop}
    examples:
      - {line: '$ docker stop pg1', fields: {action: stop, member: pg1}}
      - {line: 'docker stop -t 5 pg1 pg2', fields: {action: stop, member: pg1}}
  - id: docker_kill
    meaning: Somebody killed a container.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker(?: container)? kill(?: +--?(?:t|time|timeout|s|signal)[= ]+\w+| +-{1,2}[\w-]+(?:=\S+)?){0,4} +(?<member>[A-Za-z0-9][\w.-]*)(?: +[A-Za-z0-9][\w.-]*){0,9} *(?:[;&|#].*)?$'
    contains: 'docker '
    event: operator.command
    set: {action: kill}
    examples:
      - {line: 'docker kill pg1', fields: {action: kill, member: pg1}}
      - {line: '$ sudo docker kill --signal=KILL pg1  # the primary', fields: {action: kill, member: pg1}}
      - {line: '$ docker kill -s 9 pg1', fields: {action: kill, member: pg1}}
  - id: docker_start
    meaning: Somebody started a container.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker(?: container)? start(?: +--?(?:t|time|timeout|s|signal)[= ]+\w+| +-{1,2}[\w-]+(?:=\S+)?){0,4} +(?<member>[A-Za-z0-9][\w.-]*)(?: +[A-Za-z0-9][\w.-]*){0,9} *(?:[;&|#].*)?$'
    contains: 'docker '
    event: operator.command
    set: {action: start}
    examples:
      - {line: '$ docker start pg1', fields: {action: start, member: pg1}}
  - id: docker_restart
    meaning: Somebody restarted a container.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker(?: container)? restart(?: +--?(?:t|time|timeout|s|signal)[= ]+\w+| +-{1,2}[\w-]+(?:=\S+)?){0,4} +(?<member>[A-Za-z0-9][\w.-]*)(?: +[A-Za-z0-9][\w.-]*){0,9} *(?:[;&|#].*)?$'
    contains: ' restart'
    event: operator.command
    set: {action: restart}
    examples:
      - {line: '$ docker restart pg1', fields: {action: restart, member: pg1}}
  - id: docker_pause
    meaning: Somebody paused a container, which freezes its processes.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker(?: container)? pause(?: +--?(?:t|time|timeout|s|signal)[= ]+\w+| +-{1,2}[\w-]+(?:=\S+)?){0,4} +(?<member>[A-Za-z0-9][\w.-]*)(?: +[A-Za-z0-9][\w.-]*){0,9} *(?:[;&|#].*)?$'
    contains: 'docker '
    event: operator.command
    set: {action: pause}
    examples:
      - {line: '$ docker pause pg1', fields: {action: pause, member: pg1}}
  - id: docker_unpause
    meaning: Somebody unpaused a container.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker(?: container)? unpause(?: +--?(?:t|time|timeout|s|signal)[= ]+\w+| +-{1,2}[\w-]+(?:=\S+)?){0,4} +(?<member>[A-Za-z0-9][\w.-]*)(?: +[A-Za-z0-9][\w.-]*){0,9} *(?:[;&|#].*)?$'
    contains: ' unpause'
    event: operator.command
    set: {action: unpause}
    examples:
      - {line: '$ docker unpause pg1', fields: {action: unpause, member: pg1}}
  - id: docker_rm
    meaning: Somebody removed a container.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker(?: container)? rm(?: +--?(?:t|time|timeout|s|signal)[= ]+\w+| +-{1,2}[\w-]+(?:=\S+)?){0,4} +(?<member>[A-Za-z0-9][\w.-]*)(?: +[A-Za-z0-9][\w.-]*){0,9} *(?:[;&|#].*)?$'
    contains: 'docker '
    event: operator.command
    set: {action: remove}
    examples:
      - {line: '$ docker rm -f pg1', fields: {action: remove, member: pg1}}
  - id: docker_network_disconnect
    meaning: Somebody disconnected a container from a network.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker network disconnect(?: +-{1,2}[\w-]+(?:[= ]\d[\d.]*)?){0,3} +[A-Za-z0-9][\w.-]* +(?<member>[A-Za-z0-9][\w.-]*) *(?:[;&|#].*)?$'
    contains: 'docker network disconnect'
    event: operator.command
    set: {action: disconnect}
    examples:
      - {line: '$ docker network disconnect -f app_default pg1', fields: {action: disconnect, member: pg1}}
  - id: docker_network_connect
    meaning: Somebody connected a container to a network.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker network connect(?: +-{1,2}[\w-]+(?:[= ]\d[\d.]*)?){0,3} +[A-Za-z0-9][\w.-]* +(?<member>[A-Za-z0-9][\w.-]*) *(?:[;&|#].*)?$'
    contains: 'docker network connect'
    event: operator.command
    set: {action: connect}
    examples:
      - {line: '$ docker network connect app_default pg1', fields: {action: connect, member: pg1}}
  - id: compose_stop
    meaning: Somebody stopped Docker Compose services.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker[ -]compose(?: +(?:-f|-p|--file|--project-name|--profile|--env-file|--project-directory)[= ]+\S+| +-{1,2}[\w-]+){0,6} +stop(?: +--?(?:t|time|timeout|s|signal)[= ]+\w+| +-{1,2}[\w-]+(?:=\S+)?){0,4}(?: +(?<member>[A-Za-z0-9][\w.-]*))?(?: +(?:[A-Za-z0-9][\w.-]*|-{1,2}[\w-]+)){0,9} *(?:[;&|#].*)?$'
    contains: 'compose'
    event: operator.command
    set: {action: stop}
    examples:
      - {line: '$ docker compose stop pg1', fields: {action: stop, member: pg1}}
      - {line: '$ docker-compose -f app.yml stop', fields: {action: stop}}
  - id: compose_kill
    meaning: Somebody killed Docker Compose services.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker[ -]compose(?: +(?:-f|-p|--file|--project-name|--profile|--env-file|--project-directory)[= ]+\S+| +-{1,2}[\w-]+){0,6} +kill(?: +--?(?:t|time|timeout|s|signal)[= ]+\w+| +-{1,2}[\w-]+(?:=\S+)?){0,4}(?: +(?<member>[A-Za-z0-9][\w.-]*))?(?: +(?:[A-Za-z0-9][\w.-]*|-{1,2}[\w-]+)){0,9} *(?:[;&|#].*)?$'
    contains: 'compose'
    event: operator.command
    set: {action: kill}
    examples:
      - {line: '$ docker compose kill -s SIGKILL pg1', fields: {action: kill, member: pg1}}
  - id: compose_up
    meaning: Somebody started Docker Compose services.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker[ -]compose(?: +(?:-f|-p|--file|--project-name|--profile|--env-file|--project-directory)[= ]+\S+| +-{1,2}[\w-]+){0,6} +up(?: +--?(?:t|time|timeout|s|signal)[= ]+\w+| +-{1,2}[\w-]+(?:=\S+)?){0,4}(?: +(?<member>[A-Za-z0-9][\w.-]*))?(?: +(?:[A-Za-z0-9][\w.-]*|-{1,2}[\w-]+)){0,9} *(?:[;&|#].*)?$'
    contains: 'compose'
    event: operator.command
    set: {action: start}
    examples:
      - {line: '$ docker-compose up pg1 -d', fields: {action: start, member: pg1}, real: true}
      - {line: '$ docker compose up -d --force-recreate pg1', fields: {action: start, member: pg1}}
      - {line: '$ docker compose up', fields: {action: start}}
  - id: compose_start
    meaning: Somebody started Docker Compose services.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker[ -]compose(?: +(?:-f|-p|--file|--project-name|--profile|--env-file|--project-directory)[= ]+\S+| +-{1,2}[\w-]+){0,6} +start(?: +--?(?:t|time|timeout|s|signal)[= ]+\w+| +-{1,2}[\w-]+(?:=\S+)?){0,4}(?: +(?<member>[A-Za-z0-9][\w.-]*))?(?: +(?:[A-Za-z0-9][\w.-]*|-{1,2}[\w-]+)){0,9} *(?:[;&|#].*)?$'
    contains: 'compose'
    event: operator.command
    set: {action: start}
    examples:
      - {line: '$ docker compose start pg1', fields: {action: start, member: pg1}}
  - id: compose_restart
    meaning: Somebody restarted Docker Compose services.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker[ -]compose(?: +(?:-f|-p|--file|--project-name|--profile|--env-file|--project-directory)[= ]+\S+| +-{1,2}[\w-]+){0,6} +restart(?: +--?(?:t|time|timeout|s|signal)[= ]+\w+| +-{1,2}[\w-]+(?:=\S+)?){0,4}(?: +(?<member>[A-Za-z0-9][\w.-]*))?(?: +(?:[A-Za-z0-9][\w.-]*|-{1,2}[\w-]+)){0,9} *(?:[;&|#].*)?$'
    contains: 'compose'
    event: operator.command
    set: {action: restart}
    examples:
      - {line: '$ docker compose restart pgbouncer', fields: {action: restart, member: pgbouncer}}
  - id: compose_down
    meaning: Somebody ran docker compose down, which stops and removes containers.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker[ -]compose(?: +(?:-f|-p|--file|--project-name|--profile|--env-file|--project-directory)[= ]+\S+| +-{1,2}[\w-]+){0,6} +down(?: +--?(?:t|time|timeout|s|signal)[= ]+\w+| +-{1,2}[\w-]+(?:=\S+)?){0,4}(?: +(?<member>[A-Za-z0-9][\w.-]*))?(?: +(?:[A-Za-z0-9][\w.-]*|-{1,2}[\w-]+)){0,9} *(?:[;&|#].*)?$'
    contains: 'compose'
    event: operator.command
    set: {action: down}
    examples:
      - {line: '$ docker compose down -v', fields: {action: down}}
  - id: compose_pause
    meaning: Somebody paused Docker Compose services, which freezes their processes.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker[ -]compose(?: +(?:-f|-p|--file|--project-name|--profile|--env-file|--project-directory)[= ]+\S+| +-{1,2}[\w-]+){0,6} +pause(?: +--?(?:t|time|timeout|s|signal)[= ]+\w+| +-{1,2}[\w-]+(?:=\S+)?){0,4}(?: +(?<member>[A-Za-z0-9][\w.-]*))?(?: +(?:[A-Za-z0-9][\w.-]*|-{1,2}[\w-]+)){0,9} *(?:[;&|#].*)?$'
    contains: 'compose'
    event: operator.command
    set: {action: pause}
    examples:
      - {line: '$ docker compose pause pg1', fields: {action: pause, member: pg1}}
  - id: compose_unpause
    meaning: Somebody unpaused Docker Compose services.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker[ -]compose(?: +(?:-f|-p|--file|--project-name|--profile|--env-file|--project-directory)[= ]+\S+| +-{1,2}[\w-]+){0,6} +unpause(?: +--?(?:t|time|timeout|s|signal)[= ]+\w+| +-{1,2}[\w-]+(?:=\S+)?){0,4}(?: +(?<member>[A-Za-z0-9][\w.-]*))?(?: +(?:[A-Za-z0-9][\w.-]*|-{1,2}[\w-]+)){0,9} *(?:[;&|#].*)?$'
    contains: 'compose'
    event: operator.command
    set: {action: unpause}
    examples:
      - {line: '$ docker compose unpause pg1', fields: {action: unpause, member: pg1}}
  - id: compose_rm
    meaning: Somebody removed the containers of Docker Compose services.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker[ -]compose(?: +(?:-f|-p|--file|--project-name|--profile|--env-file|--project-directory)[= ]+\S+| +-{1,2}[\w-]+){0,6} +rm(?: +--?(?:t|time|timeout|s|signal)[= ]+\w+| +-{1,2}[\w-]+(?:=\S+)?){0,4}(?: +(?<member>[A-Za-z0-9][\w.-]*))?(?: +(?:[A-Za-z0-9][\w.-]*|-{1,2}[\w-]+)){0,9} *(?:[;&|#].*)?$'
    contains: 'compose'
    event: operator.command
    set: {action: remove}
    examples:
      - {line: '$ docker compose rm -sf pg1', fields: {action: remove, member: pg1}}
  - id: docker_other
    meaning: Somebody ran a docker command that failscope does not count as a change to the cluster.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?docker(?:-compose)? +(?:compose |exec|logs|ps|inspect|cp|images|events|stats|top|info|version|run|build|pull)'
    contains: ['docker ', 'docker-compose ']
    examples:
      - {line: '$ docker compose logs -f'}
      - {line: '$ docker exec -it pg1 psql -U postgres'}
  - id: kubectl_delete_pod
    meaning: Somebody deleted a pod.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?kubectl(?: +(?:-n|--namespace|--context|--kubeconfig)[= ]+\S+| +-{1,2}[\w-]+(?:=\S+)?){0,5} +delete +(?:pods?|po)[ /](?: *-{1,2}[\w-]+(?:=\S+)?){0,4} *(?<member>[A-Za-z0-9][\w.-]*)'
    contains: 'kubectl'
    event: operator.command
    set: {action: delete}
    examples:
      - {line: '$ kubectl delete pod pg-cluster-0', fields: {action: delete, member: pg-cluster-0}}
      - {line: 'kubectl -n db delete pod/pg-cluster-0 --grace-period=0 --force', fields: {action: delete, member: pg-cluster-0}}
  - id: kubectl_rollout_restart
    meaning: Somebody restarted a set of pods.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?kubectl(?: +(?:-n|--namespace|--context|--kubeconfig)[= ]+\S+| +-{1,2}[\w-]+(?:=\S+)?){0,5} +rollout restart +(?:[a-z]+[ /])?(?<member>[A-Za-z0-9][\w.-]*)'
    contains: 'rollout restart '
    event: operator.command
    set: {action: restart}
    examples:
      - {line: '$ kubectl rollout restart statefulset/pg-cluster', fields: {action: restart, member: pg-cluster}}
  - id: kubectl_scale
    meaning: Somebody changed the number of pods.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?kubectl(?: +(?:-n|--namespace|--context|--kubeconfig)[= ]+\S+| +-{1,2}[\w-]+(?:=\S+)?){0,5} +scale +'
    contains: 'kubectl'
    event: operator.command
    set: {action: scale}
    examples:
      - {line: '$ kubectl scale statefulset pg-cluster --replicas=0', fields: {action: scale}}
  - id: kubectl_drain
    meaning: Somebody drained a Kubernetes node.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?kubectl(?: +(?:-n|--namespace|--context|--kubeconfig)[= ]+\S+| +-{1,2}[\w-]+(?:=\S+)?){0,5} +drain +(?<host>[A-Za-z0-9][\w.-]*)'
    contains: 'kubectl'
    event: operator.command
    set: {action: drain}
    examples:
      - {line: '$ kubectl drain node-3 --ignore-daemonsets', fields: {action: drain, host: node-3}}
  - id: kubectl_other
    meaning: Somebody ran a kubectl command that failscope does not count as a change to the cluster.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?kubectl(?: +(?:-n|--namespace|--context|--kubeconfig)[= ]+\S+| +-{1,2}[\w-]+(?:=\S+)?){0,5} +(?:get|describe|logs|exec|top|cp|port-forward)'
    contains: 'kubectl'
    examples:
      - {line: '$ kubectl get pods'}
  - id: systemctl_stop
    meaning: Somebody used systemctl to stop a unit.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@(?<host>[\w.-]+)[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?systemctl(?: +-{1,2}[\w-]+(?:=\S+)?){0,4} +stop(?: +-{1,2}[\w-]+(?:[= ]\w+)?){0,4} +(?<process>[\w@.\\:-]+?)(?:\.service)? *(?:[;&|#].*)?$'
    contains: 'systemctl'
    event: operator.command
    set: {action: stop}
    examples:
      - {line: '# systemctl stop patroni', fields: {action: stop, process: patroni}}
      - {line: '[root@pg1 ~]# systemctl stop patroni.service', fields: {action: stop, host: pg1, process: patroni}}
  - id: systemctl_start
    meaning: Somebody used systemctl to start a unit.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@(?<host>[\w.-]+)[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?systemctl(?: +-{1,2}[\w-]+(?:=\S+)?){0,4} +start(?: +-{1,2}[\w-]+(?:[= ]\w+)?){0,4} +(?<process>[\w@.\\:-]+?)(?:\.service)? *(?:[;&|#].*)?$'
    contains: 'systemctl'
    event: operator.command
    set: {action: start}
    examples:
      - {line: '# systemctl start patroni', fields: {action: start, process: patroni}}
      - {line: '[root@pg1 ~]# systemctl start patroni.service', fields: {action: start, host: pg1, process: patroni}}
  - id: systemctl_restart
    meaning: Somebody used systemctl to restart a unit.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@(?<host>[\w.-]+)[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?systemctl(?: +-{1,2}[\w-]+(?:=\S+)?){0,4} +restart(?: +-{1,2}[\w-]+(?:[= ]\w+)?){0,4} +(?<process>[\w@.\\:-]+?)(?:\.service)? *(?:[;&|#].*)?$'
    contains: 'systemctl'
    event: operator.command
    set: {action: restart}
    examples:
      - {line: '# systemctl restart patroni', fields: {action: restart, process: patroni}}
      - {line: '[root@pg1 ~]# systemctl restart patroni.service', fields: {action: restart, host: pg1, process: patroni}}
  - id: systemctl_kill
    meaning: Somebody used systemctl to kill a unit.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@(?<host>[\w.-]+)[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?systemctl(?: +-{1,2}[\w-]+(?:=\S+)?){0,4} +kill(?: +-{1,2}[\w-]+(?:[= ]\w+)?){0,4} +(?<process>[\w@.\\:-]+?)(?:\.service)? *(?:[;&|#].*)?$'
    contains: 'systemctl'
    event: operator.command
    set: {action: kill}
    examples:
      - {line: '# systemctl kill patroni', fields: {action: kill, process: patroni}}
      - {line: '[root@pg1 ~]# systemctl kill patroni.service', fields: {action: kill, host: pg1, process: patroni}}
  - id: systemctl_reload
    meaning: Somebody used systemctl to reload a unit.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@(?<host>[\w.-]+)[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?systemctl(?: +-{1,2}[\w-]+(?:=\S+)?){0,4} +reload(?: +-{1,2}[\w-]+(?:[= ]\w+)?){0,4} +(?<process>[\w@.\\:-]+?)(?:\.service)? *(?:[;&|#].*)?$'
    contains: 'systemctl'
    event: operator.command
    set: {action: reload}
    examples:
      - {line: '# systemctl reload patroni', fields: {action: reload, process: patroni}}
      - {line: '[root@pg1 ~]# systemctl reload patroni.service', fields: {action: reload, host: pg1, process: patroni}}
  - id: systemctl_other
    meaning: Somebody ran a systemctl command that does not start or stop anything by default.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?systemctl(?: +-{1,2}[\w-]+(?:=\S+)?){0,4} +(?:status|is-active|show|cat|list-units|daemon-reload|enable|disable)'
    contains: 'systemctl'
    examples:
      - {line: '# systemctl status patroni'}
  - id: service
    meaning: Somebody used an init script.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@(?<host>[\w.-]+)[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?service +(?<process>patroni|postgresql|etcd|haproxy|pgbouncer) +(?<action>stop|start|restart|reload) *(?:[;&|#].*)?$'
    contains: 'service '
    event: operator.command
    examples:
      - {line: '# service patroni stop', fields: {process: patroni, action: stop}}
  - id: kill
    meaning: Somebody sent a signal to a process.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@(?<host>[\w.-]+)[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?kill +-(?:s +)?(?:SIG)?(?<signal>\w+) +(?:(?<pid>\d+)\b|\$\()'
    contains: 'kill '
    event: operator.command
    set: {action: kill}
    examples:
      - {line: '# kill -9 4711', fields: {action: kill, signal: '9', pid: '4711'}}
      - {line: 'postgres@pg1:~$ kill -STOP $(head -1 postmaster.pid)', fields: {action: kill, host: pg1, signal: STOP}}
  - id: pkill
    meaning: Somebody sent a signal to processes by name.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@(?<host>[\w.-]+)[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?p?kill(?:all)? +(?:-(?:SIG)?(?<signal>\w+) +)?(?:-[fxu] +){0,3}(?<process>patroni|postgres|postmaster|etcd|haproxy|pgbouncer)\b'
    contains: ['kill ', 'killall ']
    event: operator.command
    set: {action: kill}
    examples:
      - {line: '# pkill -9 postgres', fields: {action: kill, signal: '9', process: postgres}}
      - {line: '# killall -KILL patroni', fields: {action: kill, signal: KILL, process: patroni}}
  - id: pg_ctl
    meaning: Somebody controlled PostgreSQL directly with pg_ctl, bypassing any cluster manager such as Patroni.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@(?<host>[\w.-]+)[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?(?:[\w./-]*/)?pg_ctl(?: +-\w+(?: +[^\s-]\S*)?){0,4} +(?<action>stop|start|restart|promote|reload)\b(?:[^\n]*-m *(?<mode>smart|fast|immediate)\b)?'
    contains: 'pg_ctl'
    event: operator.command
    examples:
      - {line: '$ pg_ctl -D /var/lib/postgresql/data stop -m immediate', fields: {action: stop, mode: immediate}}
      - {line: '$ pg_ctl promote -D /var/lib/postgresql/data', fields: {action: promote}}
  - id: reboot
    meaning: Somebody rebooted a host.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@(?<host>[\w.-]+)[^$#%>]{0,80}[$#%>] +|[$#%>] +)(?:sudo +(?:-\S+ +){0,3})?(?:systemctl +)?reboot *(?:[;&|#].*)?$'
    contains: 'reboot'
    event: operator.command
    set: {action: reboot}
    examples:
      - {line: '[root@pg1 ~]# reboot', fields: {action: reboot, host: pg1}}
  - id: iptables
    meaning: Somebody changed firewall rules with iptables.
    versions: "all"
    origin: shell
    headless: true
    pattern: '(?:\[?[\w.-]+@(?<host>[\w.-]+)[^$#%>]{0,80}[$#%>] +|[$#%>] +)?(?:sudo +(?:-\S+ +){0,3})?ip6?tables +-[ADIFR]\b'
    contains: ['iptables ', 'ip6tables ']
    event: operator.command
    set: {action: firewall}
    examples:
      - {line: '# iptables -A INPUT -s 192.168.100.6 -j DROP', fields: {action: firewall}}
