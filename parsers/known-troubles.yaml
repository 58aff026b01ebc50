# Troubles of several lines, and those that stand in a traceback; docs/reference/parsers.md has the keys.
program: patroni
troubles:
  # --- Bugs of Patroni, from its release notes; none was reproduced ---------------------------------------------------
  - id: patroni_3595
    signs: ['not a primary lessor', 'failed to update leader lock']
    fixed_in: [3.3.10, 4.0.9, 4.1.3]
    says: 'The log shows a known bug of Patroni (github.com/patroni/patroni/issues/3595): an election within etcd demotes the primary.'
    advice: 'Upgrade Patroni.'
    example: |
      2025-08-10 21:57:43,740 ERROR: Request to server failed: not a primary lessor
      2025-08-10 21:57:43,740 ERROR: failed to update leader lock
  - id: patroni_3526
    signs: ['Exception ignored in thread started by', 'MemoryError']
    fixed_in: [3.3.9, 4.0.8, 4.1.1]
    says: 'The log shows a known bug of Patroni (github.com/patroni/patroni/issues/3526): with vm.overcommit_memory=2 a thread fails to start, and the REST API hangs.'
    advice: 'Upgrade Patroni.'
    example: |
      Exception ignored in thread started by: <object repr() failed>
      MemoryError:
  - id: patroni_3580
    signs: ['Failed to get list of machines … user name is empty | Failed to get list of machines … UserEmpty']
    fixed_in: [3.3.9, 4.0.8, 4.1.1]
    says: 'The log shows a known bug of Patroni (github.com/patroni/patroni/issues/3580): it asks for the members of etcd without logging in, which etcd refuses since 3.4.42, 3.5.28 and 3.6.9.'
    advice: 'Upgrade Patroni.'
    example: '2025-08-10 21:57:43,740 ERROR: Failed to get list of machines from http://etcd1:2379/v3: <UserEmpty error: ''etcdserver: user name is empty'', code: 3>'
  - id: patroni_3559
    signs: ['^Permission denied', 'failed to update leader lock']
    fixed_in: [3.3.9, 4.0.8, 4.1.1]
    says: 'The log shows a known bug of Patroni (github.com/patroni/patroni/issues/3559): one refusal by Kubernetes demotes the primary without a retry.'
    advice: 'Upgrade Patroni.'
    example: |
      2025-08-10 21:57:43,740 ERROR: Permission denied
      2025-08-10 21:57:43,740 ERROR: failed to update leader lock
  - id: patroni_3482
    program: [patroni, runtime]
    signs: ['Systemd integration is not supported | python-systemd package is not installed', 'patroni … start operation timed out | patroni … Failed with result … timeout']
    severity: critical
    says: 'The unit waits for a notice that Patroni cannot send, so systemd restarts it again and again.'
    advice: 'Install Python''s systemd module (python3-systemd), or set Type=simple in the unit.'
    example: |
      2025-08-10 21:57:43,740 INFO: Systemd integration is not supported
      patroni.service: start operation timed out. Terminating.
    near_misses: ["2025-08-10 21:57:43,740 INFO: Systemd integration is not supported\ngetty@tty1.service: Scheduled restart job"]
  - id: patroni_3562
    signs: ['etcd3.Unavailable | <Unavailable error', 'failed to update leader lock | demoting self because DCS']
    fixed_in: [3.3.9, 4.0.8, 4.1.1]
    weak: true
    says: 'This may be a bug of Patroni (github.com/patroni/patroni/issues/3562): retries stay with the etcd member that is unavailable.'
    advice: 'Upgrade Patroni.'
    example: |
      patroni.dcs.etcd3.Unavailable: <Unavailable error: 'etcdserver: no leader', code: 14>
      2025-08-10 21:57:43,740 ERROR: failed to update leader lock
  - id: patroni_3297
    signs: ['has equally tolerable WAL position and priority', 'i am not the healthiest node']
    fixed_in: [3.3.7, 4.0.6]
    weak: true
    says: 'This may be a bug of Patroni (github.com/patroni/patroni/issues/3297): replicas give way to the former leader for its priority, and nobody takes over.'
    advice: 'Upgrade Patroni.'
    example: |
      2025-08-10 21:57:43,740 INFO: pg1 has equally tolerable WAL position and priority 2, while this node has priority 1
      2025-08-10 21:57:43,740 INFO: following a different leader because i am not the healthiest node
  - id: patroni_3372
    signs: ['demoting self because DCS is not accessible', 'AsyncExecutor is busy, demoting from the main thread']
    quote: 2
    fixed_in: [3.3.7, 4.0.6]
    says: 'The log shows a known bug of Patroni (github.com/patroni/patroni/issues/3372): two demotions run at once.'
    advice: 'Upgrade Patroni.'
    example: |
      2025-08-10 21:57:43,740 INFO: demoting self because DCS is not accessible and I was a leader
      2025-08-10 21:57:43,740 WARNING: AsyncExecutor is busy, demoting from the main thread
  - id: etcd_watch_not_closed
    signs: ['^Connected to Etcd node with term', '^get_cluster']
    quote: 2
    breaks: dcs
    fixed_in: [3.3.8, 4.0.7]
    weak: true
    says: 'Patroni could not read the cluster after leaving a stale etcd member. This may be a bug: with pyOpenSSL it cannot close its old watch.'
    advice: 'If etcd is healthy and reachable, but the errors go on, upgrade and restart Patroni on {member}, which restarts its PostgreSQL too.'
    example: |
      2025-08-10 21:57:43,740 WARNING: Connected to Etcd node with term 3. Old known term 4. Switching to another node.
      2025-08-10 21:57:43,740 ERROR: get_cluster
  - id: patroni_3278
    signs: ['QuorumError', 'please report it as a BUG']
    fixed_in: [4.0.5]
    says: 'The log shows a known bug of Patroni (github.com/patroni/patroni/issues/3278): its loop fails in quorum mode.'
    advice: 'Upgrade Patroni.'
    example: |
      patroni.quorum.QuorumError: Mismatched sets
      2025-08-10 21:57:43,740 INFO: Unexpected exception raised, please report it as a BUG
  - id: patroni_2913
    signs: ['revision of auth store is old']
    fixed_in: [3.2.0]
    says: 'The log shows a known bug of Patroni (github.com/patroni/patroni/issues/2913): requests fail after a change of etcd''s users.'
    advice: 'Upgrade Patroni.'
    example: '2025-08-10 21:57:43,740 ERROR: etcdserver: revision of auth store is old'
    near_misses: ['{"level":"warn","ts":"2025-08-10T21:57:31.402Z","caller":"v3rpc/a.go:1","msg":"failed","error":"etcdserver: revision of auth store is old"}']
  - id: patroni_3663
    signs: ['canceling statement due to statement timeout', 'failed to update leader lock | do not have the lock and']
    fixed_in: [3.3.11, 4.0.10, 4.1.4]
    weak: true
    says: 'This may be a bug of Patroni (github.com/patroni/patroni/issues/3663): a primary that answers slowly loses its lock.'
    advice: 'Upgrade Patroni.'
    example: |
      psycopg2.errors.QueryCanceled: canceling statement due to statement timeout
      2025-08-10 21:57:43,740 ERROR: failed to update leader lock
  - id: patroni_3590
    program: [patroni, runtime]
    signs: ['Demoting self (graceful) | reinitialize in progress', 'patroni.service: Deactivated successfully | patroni.service: Succeeded']
    fixed_in: [4.1.2]
    since: 4.1.0
    weak: true
    says: 'This may be a bug of Patroni (github.com/patroni/patroni/issues/3590): in 4.1 with Type=notify the unit ends when PostgreSQL stops.'
    advice: 'Upgrade Patroni.'
    example: |
      2025-08-10 21:57:43,740 INFO: Demoting self (graceful)
      patroni.service: Deactivated successfully.
  - id: patroni_3404
    signs: ['failsafe mode is enabled', 'EtcdException', 'demoted self because failed to update leader lock']
    quote: 2
    fixed_in: [3.3.8, 4.0.7]
    weak: true
    says: 'This may be a bug of Patroni (github.com/patroni/patroni/issues/3404): an unexpected exception bypasses failsafe mode.'
    advice: 'Upgrade Patroni.'
    example: |
      2025-08-10 21:57:43,740 INFO: continue to run as a leader because failsafe mode is enabled and all members are accessible
      etcd.EtcdException: Could not get the list of servers
      2025-08-10 21:57:43,740 INFO: demoted self because failed to update leader lock in DCS
  - id: patroni_3348
    signs: ['failsafe mode is enabled', 'Could not take out TTL lock', 'demoted self after trying and failing to obtain lock']
    quote: 2
    fixed_in: [3.3.7, 4.0.6]
    weak: true
    says: 'This may be a bug of Patroni (github.com/patroni/patroni/issues/3348): the primary is demoted in spite of failsafe mode when Kubernetes answers again.'
    advice: 'Upgrade Patroni.'
    example: |
      2025-08-10 21:57:43,740 INFO: continue to run as a leader because failsafe mode is enabled and all members are accessible
      2025-08-10 21:57:43,740 INFO: Could not take out TTL lock
      2025-08-10 21:57:43,740 INFO: demoted self after trying and failing to obtain lock
  - id: patroni_3318
    signs: ['Selected new etcd server', 'promoted self to leader by acquiring session lock', 'do not have the lock and']
    fixed_in: [3.3.7, 4.0.6]
    weak: true
    says: 'This may be a bug of Patroni (github.com/patroni/patroni/issues/3318): a new leader reads the old lock from a stale etcd member and steps down.'
    advice: 'Upgrade Patroni.'
    example: |
      2025-08-10 21:57:43,740 INFO: Selected new etcd server http://etcd2:2379
      2025-08-10 21:57:43,740 INFO: promoted self to leader by acquiring session lock
      2025-08-10 21:57:43,740 INFO: demoting self because I do not have the lock and I was a leader
  - id: patroni_2283
    signs: ['Could not take out TTL lock']
    times: 3
    breaks: lock
    fixed_in: [2.1.4]
    weak: true
    says: 'This may be a bug of Patroni (github.com/patroni/patroni/issues/2283): on Kubernetes a stale cache keeps the cluster without a leader.'
    advice: 'Restart Patroni, then upgrade it.'
    example: |
      2025-08-10 21:57:43,740 INFO: Could not take out TTL lock
      2025-08-10 21:57:43,740 INFO: Could not take out TTL lock
      2025-08-10 21:57:43,740 INFO: Could not take out TTL lock

  # --- Patroni and its PostgreSQL -------------------------------------------------------------------------------------
  - id: own_login_not_allowed
    signs: ['establishing a new patroni', 'OperationalError … no pg_hba.conf entry for host']
    quote: 2
    breaks: agent
    says: 'PostgreSQL refuses Patroni''s own login: pg_hba.conf has no rule for it.'
    advice: 'Add a rule for the superuser from the address that the error names to {pg_hba} and reload.'
    example: |
      2025-08-10 21:57:43,740 INFO: establishing a new patroni heartbeat connection to postgres
      psycopg2.OperationalError: FATAL:  no pg_hba.conf entry for host "::1", user "admin"
  - id: own_login_wrong
    signs: ['establishing a new patroni', 'OperationalError … authentication failed for user | OperationalError … no password supplied | OperationalError … role … does not exist']
    quote: 2
    breaks: agent
    says: 'PostgreSQL refuses Patroni''s own login.'
    advice: 'Make postgresql.authentication in patroni.yml agree with the roles, passwords and pg_hba.conf of the database; Patroni creates roles only at bootstrap.'
    example: |
      2025-08-10 21:57:43,740 INFO: establishing a new patroni heartbeat connection to postgres
      psycopg2.OperationalError: FATAL:  password authentication failed for user "admin"
  - id: restart_loop
    signs: ['changing primary_conninfo and restarting in progress | changing replication-related parameters and restarting in progress', 'postmaster pid=']
    quote: 2
    times: 3
    says: 'Patroni itself restarts {member} again and again to change primary_conninfo; PostgreSQL does not crash.'
    advice: 'Find what makes the recovery settings differ from those that Patroni writes: a pgpass file that something else rewrites, postgresql.auto.conf, an included file, or recovery_conf.'
    example: |
      2025-08-10 21:57:43,740 INFO: changing primary_conninfo and restarting in progress
      2025-08-10 21:57:44,740 INFO: postmaster pid=41
  - id: storage_blocks_failover
    # The signs are in the logs of two members.
    program: []
    signs: ['OSError: [Errno 5] Input/output error | OSError: [Errno 30] Read-only file system', '^Primary ( … ) is still alive | ^Master ( … ) is still alive']
    breaks: lock
    says: 'The primary''s storage fails, and the replica does not take over because the primary still answers.'
    advice: 'Repair the volume of {member}. No replica is promoted as long as PostgreSQL answers there.'
    example: |
      OSError: [Errno 5] Input/output error: '/data'
      2025-08-10 21:57:43,740 WARNING: Primary (pg1) is still alive
  - id: lost_data_blocks_failover
    program: []
    signs: ['released leader key voluntarily as data dir', '^Primary ( … ) is still alive | ^Master ( … ) is still alive']
    breaks: server
    says: '{member} released the leader lock because its data directory is empty or unreadable. A replica held back because the old leader still answered as primary.'
    advice: 'Check the mount and permissions of postgresql.data_dir on {member} (`findmnt -T DATA_DIR`, `dmesg -T`) soon: Patroni fills an empty directory with a new copy. No replica takes over while its REST API answers as primary.'
    example: |
      2025-08-10 21:57:43,740 INFO: released leader key voluntarily as data dir not accessible and currently leader
      2025-08-10 21:57:43,740 WARNING: Primary (pg1) is still alive
  - id: candidate_address_is_local
    # A primary's answer has no replay position, which Patroni takes for lag.
    signs:
      - '^received failover request | ^received switchover request'
      - '^Got response from … //127.0.0.1: … "role": "primary" | ^Got response from … //127.0.0.1: … "role": "master" | ^Got response from … //localhost: … "role": "primary" | ^Got response from … //localhost: … "role": "master" | ^Got response from … //0.0.0.0: … "role": "primary" | ^Got response from … //0.0.0.0: … "role": "master"'
      - '^Member … exceeds maximum replication lag'
    quote: 2
    says: 'The lag may not be real: a primary answered at the candidate''s address, which is a local one, so the leader probably reached itself.'
    advice: 'Set restapi.connect_address on each member to its own address as the others reach it, and reload Patroni.'
    example: |
      2025-08-10 21:57:43,740 INFO: received switchover request with leader=pg1 candidate=pg2 scheduled_at=None
      2025-08-10 21:57:43,740 INFO: Got response from pg2 http://localhost:8008/patroni: {"state": "running", "role": "primary"}
      2025-08-10 21:57:43,740 INFO: Member pg2 exceeds maximum replication lag
    near_misses:
      - |
        2025-08-10 21:57:43,740 INFO: received switchover request with leader=pg1 candidate=pg2 scheduled_at=None
        2025-08-10 21:57:43,740 INFO: Got response from pg2 http://localhost:8009/patroni: {"state": "running", "role": "replica"}
        2025-08-10 21:57:43,740 INFO: Member pg2 exceeds maximum replication lag
  - id: storage_fails
    signs: ['[Errno 5] Input/output error | [Errno 30] Read-only file system']
    breaks: agent
    says: 'Patroni cannot use a file of {member}: its storage fails or is read-only.'
    advice: 'Check the mount and `dmesg`. No replica takes over from a primary that still answers.'
    example: 'OSError: [Errno 30] Read-only file system: ''/data'''
  - id: notice_of_child_ignored
    program: runtime
    rank: symptom
    severity: info
    signs: ['patroni … Got notification message from PID … reception only permitted for main PID']
    says: 'systemd ignored a notice from a child of Patroni, usually PostgreSQL.'
    advice: 'This matters only if the unit stays "activating": then set Type=simple, or use Patroni 4.1 or later with python3-systemd.'
    example: 'patroni.service: Got notification message from PID 77, but reception only permitted for main PID 41'
  - id: promotion_postponed
    signs: ['Postponing promotion because synchronous replication state was updated']
    says: '{member} had the lock but postponed its promotion for a round, because its update of the synchronous state seemed to fail.'
    advice: 'Upgrade Patroni if this happens at each switchover. Clients must retry writes that reach the new leader before its promotion.'
    example: '2025-08-10 21:57:43,740 INFO: Postponing promotion because synchronous replication state was updated by somebody else'
  - id: binaries_not_found
    signs: ['No such file or directory: … pg_ctl'' | No such file or directory: … /postgres'' | No such file or directory: ''postgres'' | No such file or directory: … pg_controldata'' | No such file or directory: … initdb'' | No such file or directory: … pg_isready'' | No such file or directory: … pg_basebackup''']
    breaks: agent
    says: 'Patroni does not find PostgreSQL''s programs.'
    advice: 'Set postgresql.bin_dir in patroni.yml to the folder that has pg_ctl.'
    example: 'FileNotFoundError: [Errno 2] No such file or directory: ''pg_ctl'''
  - id: run_as_root
    program: postgresql
    signs: ['cannot be run as root | execution of the PostgreSQL server is not permitted']
    breaks: server
    says: 'PostgreSQL does not run as root.'
    advice: 'Run Patroni as the user that owns the data directory (User=postgres in the unit).'
    example: 'initdb: error: cannot be run as root'
  - id: locale_missing
    program: postgresql
    signs: ['invalid locale name | invalid locale settings | database locale is incompatible with operating system']
    breaks: server
    says: 'A locale that PostgreSQL needs is not installed.'
    advice: 'Generate the locale on this host (locale-gen, or the glibc-langpack package), or set LANG to one that `locale -a` lists.'
    example: 'initdb: error: invalid locale name "de_DE.UTF-8"'
  - id: conf_outside_data_dir
    signs: ['No such file or directory: … postgresql.conf'' ->']
    breaks: agent
    says: 'Patroni looks for postgresql.conf where there is none; Debian keeps it outside the data directory.'
    advice: 'Set postgresql.config_dir, or put a postgresql.conf into the data directory.'
    example: 'FileNotFoundError: [Errno 2] No such file or directory: ''/data/postgresql.conf'' -> ''/data/postgresql.base.conf'''
  - id: data_dir_is_mount_point
    signs: ['OSError: [Errno 16] Device or resource busy: ''/ … data | OSError: [Errno 16] Device or resource busy: … -> | It contains a lost+found directory']
    breaks: agent
    says: 'The data directory is a mount point, which can be neither renamed nor removed.'
    advice: 'Set postgresql.data_dir to a folder inside the volume.'
    example: 'OSError: [Errno 16] Device or resource busy: ''/data'''
    near_misses: ["OSError: [Errno 16] Device or resource busy: '/dev/watchdog'"]
  - id: api_port_taken
    signs: ['[Errno 98] Address already in use']
    breaks: agent
    says: 'Another process, often a second Patroni, listens on the port of Patroni''s REST API.'
    advice: 'Find it with `ss -ltnp`. Unless it is this member''s own Patroni, free the port or change restapi.listen.'
    example: 'OSError: [Errno 98] Address already in use'
  - id: api_address_foreign
    signs: ['OSError: [Errno 99] Cannot assign requested address']
    breaks: agent
    says: 'restapi.listen names an address that this host does not have.'
    advice: 'Set it to the host''s own address or to 0.0.0.0.'
    example: 'OSError: [Errno 99] Cannot assign requested address'
  - id: python_driver_missing
    signs: ['Patroni requires psycopg | No module named ''psycopg']
    breaks: agent
    says: 'Patroni has no driver for PostgreSQL.'
    advice: 'Install psycopg2 or psycopg for the Python that runs Patroni.'
    example: 'FATAL: Patroni requires psycopg2>=2.5.4, psycopg2-binary, or psycopg>=3.0.0'
  - id: yaml_broken
    signs: ['yaml.scanner.ScannerError | yaml.parser.ParserError']
    breaks: agent
    says: 'The configuration file is no valid YAML.'
    advice: 'Correct the indentation or quoting at the line that the error names; `patroni --validate-config FILE` checks it.'
    example: 'yaml.scanner.ScannerError: mapping values are not allowed here'

  # --- Patroni and its DCS --------------------------------------------------------------------------------------------
  - id: dcs_client_missing
    signs: ['Can not find suitable configuration of distributed configuration store']
    breaks: agent
    says: 'Patroni has no DCS: the file has no section for one, or its Python module is missing.'
    advice: 'Give the right file (`patronictl -c FILE`), and install the module, such as patroni[etcd3] or the package patroni-etcd.'
    example: 'patroni.exceptions.PatroniFatalException: Can not find suitable configuration of distributed configuration store'
  - id: etcd_v2_off
    signs: ['/v2 … 404 page not found']
    breaks: dcs
    says: 'Patroni asks for version 2 of the API, which etcd has switched off since 3.4.'
    advice: 'Rename the section etcd in patroni.yml to etcd3.'
    example: '2025-08-10 21:57:43,740 ERROR: Failed to get list of machines from http://etcd1:2379/v2: EtcdException(''Bad response : 404 page not found'')'
  - id: etcd_gateway_off
    signs: ['/v3 … 404 page not found | ''int'' object has no attribute ''get''']
    breaks: dcs
    says: 'etcd does not serve its gRPC gateway, through which Patroni talks to it.'
    advice: 'Add enable-grpc-gateway: true to etcd''s configuration file; with etcd 3.6, upgrade Patroni.'
    example: '2025-08-10 21:57:43,740 ERROR: Failed to get list of machines from http://etcd1:2379/v3: <Unknown error: ''404 page not found'', code: 2>'
  - id: etcd_common_name
    signs: ['CommonName of client sending a request against gateway will be ignored']
    breaks: dcs
    says: 'With authentication on, etcd''s gateway refuses a client certificate that has a common name.'
    advice: 'Issue the certificate without a common name, and log in with username and password.'
    example: '2025-08-10 21:57:43,740 ERROR: CommonName of client sending a request against gateway will be ignored and not used as expected'
  - id: kubernetes_role
    signs: ['is forbidden: User … system:serviceaccount … cannot']
    breaks: dcs
    says: 'The service account lacks a right in Kubernetes.'
    advice: 'Add the verb and the resource that the line names to its Role.'
    example: 'endpoints is forbidden: User "system:serviceaccount:db:patroni" cannot list resource "endpoints"'

  # --- Members that do not start or follow ----------------------------------------------------------------------------
  - id: lower_setting
    program: postgresql
    signs: ['is a lower setting than on the']
    breaks: replication
    says: 'A standby needs at least the value that the primary had when it wrote this WAL.'
    advice: 'Raise the setting to the value that the line names; under Patroni in the dynamic configuration (`patronictl edit-config`, or bootstrap.dcs for a new cluster).'
    example: 'DETAIL:  max_connections = 100 is a lower setting than on the primary server, where its value was 200.'
  - id: server_port_taken
    program: postgresql
    signs: ['could not bind IPv … Address already in use', 'could not create any TCP/IP sockets']
    breaks: server
    says: 'Another process holds PostgreSQL''s port, often the server that the distribution''s package has started.'
    advice: 'Find it with `ss -ltnp`. If it is no member, free the port or choose another one.'
    example: |
      LOG:  could not bind IPv4 address "0.0.0.0": Address already in use
      FATAL:  could not create any TCP/IP sockets
  - id: data_dir_mode
    program: postgresql
    signs: ['data directory … has invalid permissions | data directory … has group or world access']
    breaks: server
    says: 'PostgreSQL does not start because others may use its data directory.'
    advice: 'Run `chmod 0700` on that directory; in Kubernetes, fsGroup may have changed its mode.'
    example: 'FATAL:  data directory "/data" has invalid permissions'
  - id: rewind_rights
    program: postgresql
    signs: ['permission denied for function pg_ls_dir | permission denied for function pg_read_binary_file | permission denied for function pg_stat_file']
    breaks: replication
    says: 'pg_rewind''s user lacks rights; Patroni grants them only at bootstrap.'
    advice: 'On the leader, grant that user EXECUTE on pg_ls_dir, pg_stat_file and pg_read_binary_file.'
    example: 'pg_rewind: error: could not fetch file list: ERROR:  permission denied for function pg_ls_dir'
  - id: failsafe_needs_all
    signs: ['Request failed to … /failsafe']
    breaks: lock
    says: 'Failsafe mode keeps the primary only while all members answer, and one did not.'
    advice: 'Restore the DCS, and the way to the REST API of the member that the line names.'
    remedies: [restore_dcs, fix_network]
    example: '2025-08-10 21:57:43,740 WARNING: Request failed to pg3: POST http://pg3:8008/patroni (Max retries exceeded with url: /failsafe)'
  - id: lag_blocks_failover
    signs: ['My wal position exceeds maximum replication lag']
    breaks: lock
    says: '{member} is further behind than maximum_lag_on_failover allows; promoting it by hand loses the writes that it lacks.'
    advice: 'Start the old leader if you can: it has those writes. Else see `failscope explain promote_manually`.'
    remedies: [promote_manually, restart_member]
    example: '2025-08-10 21:57:43,740 INFO: My wal position exceeds maximum replication lag'

  # --- Operators ------------------------------------------------------------------------------------------------------
  - id: rewind_without_archive
    program: [postgresql, cloudnativepg]
    signs: ['restore_command … is not set in the target cluster']
    breaks: replication
    says: 'pg_rewind cannot bring {member} back: it is to fetch WAL from the archive, but restore_command is not set.'
    advice: 'Set restore_command; with CloudNativePG, upgrade the operator. Without that, the instance needs {new_data}; save the writes that only it has.'
    example: 'pg_rewind: error: "restore_command" is not set in the target cluster'
  - id: rolling_update
    program: runtime
    signs: ['reason: new statefulset', 'performing rolling update', 'switching over from']
    says: 'The operator itself switches over, for a rolling update: it finds that the StatefulSet differs from the manifest.'
    advice: 'If this comes back at each sync, something resets the field that the line names (a webhook, or a default that this operator does not expect): set it in the manifest, or change the operator''s version.'
    example: |
      msg="reason: new statefulset's annotations do not match"
      msg="performing rolling update"
      msg="switching over from \"db-0\" to \"db-1\""

  # --- repmgr ---------------------------------------------------------------------------------------------------------
  - id: repmgrd_paused
    program: repmgrd
    signs: ['repmgrd on this node is paused']
    breaks: lock
    says: 'Nobody is promoted because repmgrd is paused.'
    advice: 'Run `repmgr service unpause` (before repmgr 5: `repmgr daemon unpause`).'
    example: '[2025-08-10 21:57:43] [NOTICE] repmgrd on this node is paused'
  - id: repmgrd_manual
    program: repmgrd
    signs: ['is not configured for automatic failover']
    breaks: lock
    says: '{member} does not take over, because its failover is set to manual.'
    advice: 'Set failover=''automatic'', promote_command and follow_command in repmgr.conf. See with `repmgr cluster show` whether there is a primary.'
    example: '[2025-08-10 21:57:43] [NOTICE] this node is not configured for automatic failover so will not be considered as promotion candidate'
  - id: repmgr_not_preloaded
    program: repmgrd
    signs: ['unable to write to shared memory']
    breaks: agent
    says: 'repmgrd needs its library in the server.'
    advice: 'Add repmgr to the present entries of shared_preload_libraries and restart PostgreSQL.'
    example: '[2025-08-10 21:57:43] [ERROR] unable to write to shared memory'

  # --- Harmless -------------------------------------------------------------------------------------------------------
  - id: api_client_left
    rank: harmless
    signs: ['Exception happened during processing of request from | Exception occurred during processing of request from', 'Broken pipe | Connection reset by peer']
    says: 'A client of the REST API, usually a health check, hung up before the answer was sent. It does no harm.'
    example: |
      2025-08-10 21:57:43,740 WARNING: Exception happened during processing of request from 10.0.0.9:41000
      ConnectionResetError: [Errno 104] Connection reset by peer
  - id: port_probe
    program: postgresql
    rank: harmless
    messages: [startup_packet]
    signs: ['incomplete startup packet']
    says: 'Something opens the port and closes it again, usually a health check. It does no harm.'
    example: 'LOG:  incomplete startup packet'
  - id: client_reset
    program: postgresql
    rank: harmless
    messages: [client_io]
    signs: ['could not receive data from client: Connection reset by peer']
    says: A client hung up without saying so. At a steady pace it is a TCP health check, which does no harm; one that queries Patroni's REST API leaves no such lines.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  could not receive data from client: Connection reset by peer'
  - id: end_of_wal
    program: postgresql
    rank: harmless
    signs: ['invalid record length at … got 0', 'started streaming WAL | ready to accept connections']
    says: '"invalid record length" is how PostgreSQL finds the end of its own WAL. It does no harm.'
    example: |
      LOG:  invalid record length at 0/3000148: wanted 24, got 0
      LOG:  started streaming WAL from primary at 0/3000000 on timeline 1
  - id: unused_dcs_module
    rank: harmless
    signs: ['^Failed to import patroni.dcs.']
    says: 'Patroni cannot load the module of a DCS; that matters only for the DCS that it is to use.'
    example: |
      2025-08-10 21:57:43,740 INFO: Failed to import patroni.dcs.consul
      2025-08-10 21:57:43,740 INFO: Lock owner: pg1; I am pg2
  - id: archive_lacks_next_file
    rank: harmless
    signs: ['FileNotFoundError: [Errno 2] … /000000']
    says: 'restore_command does not find a file of WAL or history, which is how recovery learns that the archive ends. It does no harm.'
    example: 'FileNotFoundError: [Errno 2] No such file or directory: ''/archive/00000002.history'''
