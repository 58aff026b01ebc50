# What the free text of events says, whichever program wrote them; docs/reference/parsers.md explains the keys.
traits:
  # The agent
  - trait: renews_lock
    events: [leader.renewed, leader.demoting, server.crash_recovery]
    pattern: 'updated leader lock|the leader with the lock, in recovery'
    examples: ['INFO: updated leader lock during promote', 'INFO: no action. I am (a), the leader with the lock, in recovery (promotion has not completed)']
    near_misses: ['ERROR: failed to update leader lock']
  - trait: task_starts
    events: [leader.renewed, leader.demoting, server.crash_recovery]
    field: action
    pattern: '^starting'
    examples: ['starting as readonly because i had the session lock']
    near_misses: ['restarting after failure']
  - trait: task_restarts
    events: [leader.renewed, leader.demoting, server.crash_recovery]
    field: action
    pattern: 'restart'
    examples: ['restart']
    near_misses: ['promote']
  - trait: task_demotes
    events: [leader.renewed, leader.demoting, server.crash_recovery]
    field: action
    pattern: 'demot'
    examples: ['switchover: demote']
    near_misses: ['promote']
  - trait: task_hands_over
    events: [leader.renewed, leader.demoting, server.crash_recovery, agent.task_running]
    field: action
    pattern: ': demote$'
    examples: ['switchover: demote']
    near_misses: ['demoting self']
  - trait: standby_cluster
    events: [agent.heartbeat]
    pattern: 'standby leader'
    examples: ['no action. I am (a), a secondary, and following a standby leader (b)']
    near_misses: ['no action. I am (standby), the leader with the lock']
  - trait: standby_cluster
    events: [leader.renewed, leader.demoting, leader.demoted]
    field: action
    pattern: 'standby cluster'
    examples: ['demoting to a standby cluster']
    near_misses: ['promote']
  - trait: failsafe_request
    events: [candidate.peer_unreachable]
    pattern: ': POST '
    examples: ['Request failed to b: POST http://b:8008/patroni']
    near_misses: ['Request failed to b: GET http://b:8008/patroni']
  - trait: failsafe_request
    events: [fault.other]
    pattern: '/failsafe: '
    examples: ['Got response from b http://b:8008/failsafe: Access is denied']
    near_misses: ['Got response from b http://failsafe:8008/patroni: {}']
  - trait: host_answered
    events: [candidate.peer_unreachable]
    pattern: 'Read timed out'
    examples: ['Read timed out. (read timeout=2)']
    near_misses: ['Connection to b timed out. (connect timeout=2)']
  - trait: watchdog_required
    events: [fault.watchdog]
    pattern: 'Configuration requires'
    examples: ['Configuration requires watchdog, but watchdog could not be activated.']
    near_misses: ['Could not activate Linux watchdog device']
  - trait: stated_ttl
    events: [fault.configuration]
    pattern: 'Violated the rule .{0,60}where ttl=(?<value>\d+)'
    examples: ['Violated the rule "loop_wait + 2*retry_timeout <= ttl", where ttl=30.']
    near_misses: ['Removing unexpected parameter=ttl value=30']
  - trait: stated_loop_wait
    events: [fault.configuration]
    pattern: 'Adjusting loop_wait from \d+ to (?<value>\d+)'
    examples: ['Adjusting loop_wait from 15 to 10']
    near_misses: ['loop_wait=0']
  - trait: stated_retry_timeout
    events: [fault.configuration]
    pattern: ' and retry_timeout(?:=| from \d+ to )(?<value>\d+)'
    examples: ['where ttl=30 and retry_timeout=10.', 'from 10 to 1 and retry_timeout from 20 to 9']
    near_misses: ['loop_wait + 2*retry_timeout <= ttl']
  - trait: copy_target_not_empty
    events: [clone.failed]
    pattern: 'exists but is not empty'
    examples: ['directory "/data" exists but is not empty']
    near_misses: ['directory "/data" does not exist']

  # The configuration store
  - trait: store_full
    events: [dcs.unreachable]
    field: error
    pattern: '(?i)database space exceeded'
    examples: ['etcdserver: mvcc: database space exceeded']
    near_misses: ['context deadline exceeded']
  - trait: store_key_file
    events: [dcs.unreachable]
    field: error
    pattern: 'SSLError\((?:Permission|FileNotFound)Error'
    examples: ['SSLError(PermissionError(13, ''Permission denied''))']
    near_misses: ['SSLError(SSLError(1, ''[SSL: WRONG_VERSION_NUMBER]''))']
  - trait: store_api
    events: [dcs.unreachable]
    pattern: '/v[23]: .{0,200}404 page not found'
    examples: ['http://e:2379/v2: EtcdException(''Bad response : 404 page not found'')']
    near_misses: ['http://e:2379/v3alpha: <Unknown error: ''404 page not found'', code: 2>']
  - trait: store_encryption
    events: [dcs.unreachable]
    field: error
    pattern: '(?i)(?<![\w./-])(?<!host='')(?:certificate(?:error)?|unknown ca|tlsv1\d?|sslv3|wrong version number)(?![a-z0-9.-])'
    examples: ['[SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed', 'sslv3 alert bad certificate']
    near_misses: ['ReadTimeoutError(host=''certificates-etcd'')', 'ReadTimeoutError(host=''certificate'')']
  - trait: store_rights
    events: [dcs.unreachable]
    field: error
    pattern: '(?i)^(?!.*PermissionError).*?(?<![\w./-])(?<!host='')(?:permission denied|forbidden|unauthorized|acl not found|insufficient credentials|authentication failed|user name is empty)(?![\w-])'
    examples: ['etcdserver: permission denied', '(403) Reason: Forbidden']
    near_misses: ['PermissionError(13, ''Permission denied'')', 'ReadTimeoutError(host=''forbidden'')']
  - trait: store_answered
    events: [dcs.unreachable, dcs.space_exceeded, leader.renew_failed]
    pattern: 'etcdserver: |ApiException\('
    examples: ['etcdserver: request timed out']
    near_misses: ['http://etcdserver:2379 failed']
  - trait: store_disk_full
    events: [fault.other, fault.disk_full, dcs.stopping, dcs.corrupt]
    field: error
    pattern: 'no space left on device'
    examples: ['write wal: no space left on device']
    near_misses: ['database space exceeded']
  - trait: store_file_missing
    events: [fault.other]
    field: error
    pattern: 'file not found'
    examples: ['wal: file not found']
    near_misses: ['permission denied']
  - trait: mentions_etcd
    events: [dcs.unreachable, dcs.reconnected, dcs.lease_lost]
    pattern: '(?i)(?<!\S)(?!/api/)(?!\S{0,200}(?:://|host=))\S{0,80}etcd(?!server)|(?::|port=)2379| /v(?:2|3|3alpha|3beta)/|could not get the list of servers|failed to get list of machines'
    examples: ['Selected new etcd server', 'Request to server http://dcs:2379 failed']
    near_misses: ['Request to server https://etcd-test:6443 failed']
  - trait: mentions_consul
    events: [dcs.unreachable, dcs.reconnected, dcs.lease_lost]
    pattern: '(?i)(?<!\S)(?!/api/)(?!\S{0,200}(?:://|host=))\S{0,80}consul'
    examples: ['Consul is not responding properly']
    near_misses: ['Request to server http://dcs.service.consul:2379 failed']
  - trait: mentions_zookeeper
    events: [dcs.unreachable, dcs.reconnected, dcs.lease_lost]
    pattern: '(?i)(?<!\S)(?!/api/)(?!\S{0,200}(?:://|host=))\S{0,80}zookeeper'
    examples: ['ZooKeeper in not responding properly']
    near_misses: ['Pool(host=''zookeeper'')']
  - trait: mentions_kubernetes
    events: [dcs.unreachable, dcs.reconnected, dcs.lease_lost]
    pattern: '(?i)(?<!\S)(?!/api/)(?!\S{0,200}(?:://|host=))\S{0,80}kubernetes'
    examples: ['Kubernetes API is not responding properly']
    near_misses: ['Request to server http://kubernetes:2379 failed']
  - trait: dcs_own_id
    events: [dcs.peer_lost, dcs.peer_restored, dcs.ready, dcs.member_changed]
    pattern: '"local-member-id": ?"(?<value>[0-9a-f]{1,16})"'
    examples: ['{"local-member-id":"bd388e7810915853"}']
    near_misses: ['{"remote-member-id":"bd388e7810915853"}']
  - trait: dcs_silent_host
    events: [dcs.peer_lost]
    pattern: '(?:dial tcp |->)\[?(?<value>[0-9a-f.:]{2,45})\]?:\d{1,5}: (?:i/o timeout|\w{1,10}: no route to host)'
    examples:
      - 'dial tcp 192.0.2.1:2380: connect: no route to host'
      - 'read tcp 192.0.2.2:41414->192.0.2.1:2380: i/o timeout'
    near_misses: ['dial tcp 192.0.2.1:2380: connect: connection refused']
  - trait: dcs_unknown_host
    events: [dcs.peer_lost]
    pattern: 'lookup (?<value>[A-Za-z0-9][\w.-]{0,252})(?: on \S{1,60})?: no such host'
    examples: ['dial tcp: lookup etcd3 on 10.89.0.1:53: no such host']
    near_misses: ['dial tcp: lookup etcd3 on 10.89.0.1:53: i/o timeout']
  - trait: store_message
    events: [fault.other]
    pattern: ' [CEW] \| (?<value>.{1,200})'
    examples: ['2021-03-04 05:06:07.890123 C | etcdserver: open wal error']
    near_misses: ['open wal error']
  - trait: timed_out
    events: [dcs.unreachable]
    field: error
    pattern: 'timed out'
    examples: ['Read timed out.']
    near_misses: ['Connection refused']
  - trait: timed_out
    events: [proxy.server_down, proxy.check_failed, proxy.server_up]
    field: status
    pattern: 'timeout'
    examples: ['Layer7 timeout']
    near_misses: ['Layer7 wrong status']

  # The server
  - trait: port_in_use
    events: [server.start_failed]
    field: error
    pattern: '^Address already in use$'
    examples: ['Address already in use']
    near_misses: ['Cannot assign requested address']
  - trait: file_unusable
    events: [server.start_failed, fault.configuration, agent.start_failed]
    pattern: 'could not '
    examples: ['could not load server certificate file "s.crt"']
    near_misses: ['configuration file "p.conf" contains errors']
  - trait: control_file_unreadable
    events: [fault.data_lost]
    pattern: 'pg_control(?!\w)(?!.{0,20}No such file)'
    examples: ['could not open file "global/pg_control": Permission denied']
    near_misses: ['could not open file "global/pg_control": No such file or directory']
  - trait: own_limit
    events: [fault.connections_exhausted, pooler.login_failed, pooler.client_failed]
    pattern: 'too many connections for '
    examples: ['too many connections for role "shop"']
    near_misses: ['sorry, too many clients already']
  - trait: logical_slot
    events: [replication.slot_lost]
    pattern: 'get changes from'
    examples: ['can no longer get changes from replication slot "s"']
    near_misses: ['invalidating slot "s"']
  - trait: replication_login
    events: [fault.authentication]
    pattern: 'replication connection'
    examples: ['no pg_hba.conf entry for replication connection from host "10.0.0.2"']
    near_misses: ['no pg_hba.conf entry for host "10.0.0.2"']
  - trait: replication_login
    events: [fault.authentication]
    field: user
    pattern: '(?:^|[_-])(?:pg)?repl(?:ica(?:tor|tion)?|user)?(?![a-z])|^standby$'
    examples: ['replicator', 'repl_user', 'standby']
    near_misses: ['replenish']
  - trait: missing_role
    events: [replication.connect_failed, clone.failed, fault.authentication]
    pattern: 'role "(?<value>[^"]{1,63})" does not exist'
    examples: ['role "replicator" does not exist']
    near_misses: ['role "replicator" is not permitted to log in']
  - trait: locked_role
    events: [replication.connect_failed, clone.failed, fault.authentication]
    pattern: 'role "(?<value>[A-Za-z0-9_.-]{1,63})" is not permitted to log in'
    examples: ['role "replicator" is not permitted to log in']
    near_misses: ['role "a;b" is not permitted to log in']
  - trait: rewind_refused
    events: [rewind.failed, rewind.impossible]
    field: error
    pattern: 'pg_hba\.conf|authentication failed|no password supplied|[Pp]ermission denied|role "[^"]{1,63}" (?:does not exist|is not permitted)'
    examples: ['could not fetch file list: ERROR:  permission denied for function pg_ls_dir']
    near_misses: ['could not find previous WAL record at 0/3000060']
  - trait: data_directory_mode
    events: [server.start_failed]
    pattern: 'data directory "[^"]{1,1024}" has (?:invalid permissions|group or world access)'
    examples: ['data directory "/data" has invalid permissions']
    near_misses: ['data directory "/data" has wrong ownership']
  - trait: whole_connection_string
    events: [server.parameter_changed]
    field: value
    pattern: 'host='
    examples: ['user=r host=a port=5432']
    near_misses: ['on']
  - trait: connect_timeout
    events: [server.parameter_changed]
    field: value
    pattern: '(?<!\S)connect_timeout=''*(?<value>\d+)'
    examples: ['host=a connect_timeout=5']
    near_misses: ['host=a']

  # What a client was answered
  - trait: out_of_transaction_ids
    events: [client.write_failed, client.connect_failed]
    field: error
    pattern: '(?i)^(?:connection to server.{0,250}? failed: )?(?:fatal:|error:)? *database is not accepting commands'
    examples: ['database is not accepting commands to avoid wraparound data loss']
    near_misses: ['the database system is not yet accepting connections']
  - trait: out_of_memory
    events: [client.write_failed, client.connect_failed]
    field: error
    pattern: '(?i)^(?:connection to server.{0,250}? failed: )?(?:fatal:|error:)? *(?:out of memory|could not (?:open file|read |write |extend file|fsync |fork ).{0,250}: cannot allocate memory)'
    examples: ['ERROR:  out of memory', 'could not fork new process for connection: Cannot allocate memory']
    near_misses: ['invalid input syntax: "out of memory"']
  - trait: out_of_descriptors
    events: [client.write_failed, client.connect_failed]
    field: error
    pattern: '(?i)^(?:connection to server.{0,250}? failed: )?(?:fatal:|error:)? *could not (?:open file|read |write |extend file|fsync |fork ).{0,250}: too many open files'
    examples: ['could not open file "base/5/1": Too many open files']
    near_misses: ['could not create socket: Too many open files']
  - trait: out_of_connections
    events: [client.write_failed, client.connect_failed]
    field: error
    pattern: '(?i)^(?:connection to server.{0,250}? failed: )?(?:fatal:|error:)? *(?:sorry, too many clients|remaining connection slots)'
    examples: ['connection to server at "a", port 5432 failed: FATAL:  sorry, too many clients already']
    near_misses: ['no more connections allowed (max_client_conn)']
  - trait: out_of_space
    events: [client.write_failed, client.connect_failed]
    field: error
    pattern: '(?i)^(?:connection to server.{0,250}? failed: )?(?:fatal:|error:)? *could not (?:open file|read |write |extend file|fsync |fork ).{0,250}: no space left on device'
    examples: ['could not extend file "base/5/1": No space left on device']
    near_misses: ['[Errno 28] No space left on device']
  - trait: storage_failed
    events: [client.write_failed, client.connect_failed]
    field: error
    pattern: '(?i)^(?:connection to server.{0,250}? failed: )?(?:fatal:|error:)? *could not (?:open file|read |write |extend file|fsync |fork ).{0,250}: (?:read-only file system|input/output error)'
    examples: ['could not read block 3 in file "base/5/1": Input/output error']
    near_misses: ['cannot execute INSERT in a read-only transaction']
  - trait: data_damaged
    events: [client.write_failed, client.connect_failed]
    field: error
    pattern: '(?i)^(?:connection to server.{0,250}? failed: )?(?:fatal:|error:)? *(?:invalid page in block|missing chunk number|could not read block)'
    examples: ['invalid page in block 7 of relation base/5/1']
    near_misses: ['invalid input syntax for type integer']
  - trait: login_refused
    events: [pooler.login_failed]
    field: error
    pattern: '(?i)^(?:connection to server.{0,250}? failed: )?(?:fatal:|error:)? *(?:\w+ authentication failed|role "[^"]*" (?:does not exist|is not permitted)|no pg_hba\.conf entry)'
    examples: ['FATAL:  password authentication failed for user "shop"']
    near_misses: ['server login has been failing']
  - trait: statement_canceled
    events: [client.write_failed, client.connect_failed, client.failed]
    pattern: 'canceling statement(?! due to lock timeout)'
    contains: ['canceling statement']
    examples: ['canceling statement due to statement timeout']
    near_misses: ['query_wait_timeout']
  - trait: own_limit
    events: [client.write_failed, client.connect_failed]
    pattern: 'too many connections for (?:role|database) '
    examples: ['FATAL:  too many connections for role "shop"']
    near_misses: ['sorry, too many clients already']
  - trait: connection_error
    events: [client.write_failed, client.connect_failed]
    field: error
    pattern: '(?i)connect|closed|terminat|timeout|timed out|login|eof|reset|pipe|socket|ssl|host|route|conn crashed|server|database system|i/o'
    examples: ['SSL SYSCALL error: EOF detected']
    near_misses: ['division by zero']

  # Proxy and pooler
  - trait: check_unconnected
    events: [proxy.server_down, proxy.check_failed, proxy.server_up]
    field: status
    pattern: '^Layer4'
    examples: ['Layer4 timeout']
    near_misses: ['Layer7 timeout']
  - trait: check_refused
    events: [proxy.server_down, proxy.check_failed]
    field: error
    pattern: 'refused'
    examples: ['Connection refused']
    near_misses: ['No route to host']
  - trait: port_closed
    events: [client.connect_failed, client.write_failed]
    field: error
    pattern: '[Cc]onnection (?:to \S{1,300} )?refused|ECONNREFUSED'
    examples: ['connection to server at "pool", port 6432 failed: Connection refused', 'Connection to pool:6432 refused']
    near_misses: ['server closed the connection unexpectedly']
  - trait: check_forbidden
    events: [proxy.server_down, proxy.check_failed]
    field: error
    pattern: 'Permission denied'
    examples: ['General socket error (Permission denied)']
    near_misses: ['Connection refused']
  - trait: check_asked
    events: [proxy.server_down, proxy.check_failed, proxy.server_up]
    pattern: 'Layer7 '
    examples: ['is UP, reason: Layer7 check passed']
    near_misses: ['is UP, reason: Layer4 check passed']
  - trait: check_denied
    events: [proxy.server_down, proxy.check_failed]
    field: status
    pattern: 'wrong status|Layer7 invalid response'
    examples: ['Layer7 wrong status', 'Layer7 invalid response']
    near_misses: ['Layer7 timeout']
  - trait: worker_not_loaded
    events: [fault.configuration]
    pattern: 'Failed to load worker \((?<value>\d+)\)'
    examples: ['[ALERT]    (1) : Failed to load worker (8) exited with code 1 (Exit)']
    near_misses: ['[NOTICE]   (1) : Initializing new worker (8)']
  - trait: missing_database
    events: [pooler.client_failed, pooler.login_failed]
    field: error
    pattern: '^database ".*exist$'
    examples: ['database "shop" does not exist']
    near_misses: ['role "shop" does not exist']

  # Containers and hosts
  - trait: service_unit
    events: [runtime.exited, runtime.state_changed, fault.other]
    pattern: '\.service| with pid | \((?:exit status|terminated by) '
    examples: ['patroni.service: Main process exited']
    near_misses: ['pg1 exited with code 137']
  - trait: supervised
    events: [runtime.exited, runtime.state_changed]
    pattern: ' with pid | \((?:exit status|terminated by) | indicating exit request'
    examples: ['stopped: patroni (exit status 0)']
    near_misses: ['pg1 exited with code 137']
  - trait: removable_drive
    events: [fault.other]
    pattern: 'dev (?:fd|sr)'
    examples: ['I/O error, dev sr0, sector 0']
    near_misses: ['I/O error, dev sda, sector 8']
  - trait: spilo
    events: [runtime.exited, server.start_failed, agent.start_failed, agent.exception, clone.data_removed, rewind.failed, fault.disk_full, fault.data_lost, fault.configuration]
    pattern: '/home/postgres/pgdata/pgroot|/patroni: finished with code='
    examples: ['Removing data directory: /home/postgres/pgdata/pgroot/data']
    near_misses: ['Removing data directory: /home/postgres/pgdata']
  - trait: namespace
    events: [dcs.unreachable]
    pattern: '/api/v1/namespaces/(?<value>[^/]{1,63})'
    examples: ['with url: /api/v1/namespaces/shop/pods']
    near_misses: ['with url: /v3/kv/range']
