# What to do about etcd's troubles; docs/reference/parsers.md has the keys.
program: etcd
troubles:
  # Routine
  - id: routine
    messages: [stream_closed, member_unknown_yet, request_stats, simple_token, rejected_connection, alarm_disarmed, member_removed, grpc_reconnecting, logger_deprecated]
    rank: harmless
  - id: own_streams_ended
    messages: [stream_lost, peer_inactive, failed_on_stream]
    signs: ['context canceled | read on closed response body | stream reader is stopped']
    rank: harmless
    says: This etcd member closed its own connection to another one, as it does when it stops.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","error":"context canceled"}'
  - id: stream_routine
    signs: ['^established TCP streaming connection | ^stopped TCP streaming connection | ^closed the TCP streaming connection | ^failed to close connection with remote peer | ^failed to close remote peer connection | ^peer … connection close error | ^rate limit on stream reader | ^streaming with peer … rate limiter error | ^failed to add peer … into prober']
    rank: harmless
    says: This etcd member opened or closed a connection to another one.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"rafthttp/stream.go:302","msg":"stopped TCP streaming connection with remote peer"}'
  - id: listeners_closed
    signs: ['^setting up serving from embedded etcd failed … use of closed network connection | ^setting up serving from embedded etcd failed … Server closed | ^setting up serving from embedded etcd failed … mux: server closed | ^setting up serving from embedded etcd failed … mux: listener closed | ^setting up serving from embedded etcd failed … server is stopping | ^setting up serving from embedded etcd failed … the server has been stopped | secure grpc server due to error … use of closed network connection | secure grpc server due to error … Server closed | secure grpc server due to error … mux: server closed | secure grpc server due to error … mux: listener closed | ^failed to close conn to | "msg":"failed to close connection"']
    rank: harmless
    says: etcd closed its ports, which it logs as an error at every clean stop.
    example: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed"}'
  - id: work_ended_by_stop
    signs: ['^server has stopped; skipping | ^server has stopped (skipping | ^stopped publish because server is | ^aborting cluster version update | ^canceled sending merged snapshot | ^failed to process … raft: stopped | ^failed to get read index … raft: stopped | ^Failed compaction … interrupted due to stop signal | ^failed to revoke … etcdserver: server stopped | ^failed to revoke … etcdserver: request cancelled | ^failed to publish local member … etcdserver: request cancelled | ^failed to publish local member … etcdserver: server stopped | ^publish error: etcdserver: request cancelled']
    rank: symptom
    says: etcd dropped unfinished work because it is stopping.
    advice: Start this member of etcd again, unless it was stopped on purpose; the signal or the fatal line before this one says why it ended.
    remedies: [restore_dcs, restore_dcs_member]
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"rafthttp/http.go:154","msg":"failed to process Raft message","error":"raft: stopped"}'
  - id: handover_skipped
    messages: [leadership_transfer_failed]
    rank: harmless
    says: etcd's leader could not hand over its leadership before stopping, as when all members stop together; the others hold an election.
  - id: handover_skipped_text
    signs: ['failed to transfer leadership (']
    rank: harmless
    says: etcd's leader could not hand over its leadership before stopping, as when all members stop together; the others hold an election.
    example: '2021-03-04 05:06:07.890123 W | etcdserver: 91d25258d70ad868 failed to transfer leadership (etcdserver: unhealthy cluster)'
  - id: default_settings
    signs: ['^Running http and grpc server on single port | ^it isn''t recommended to use default name | ^''data-dir'' was empty; using default | ^no data-dir provided, using default | ^check file permission | ^automatically generate certificates | ^Detected that checkpointing is enabled without persistence | ^exceeded recommended request limit | ^MaxRequestBytes … exceeds maximum recommended size | ^quota exceeds the maximum value | ^backend quota … exceeds maximum recommended quota | ^disabling backend quota | running etcd on unsupported architecture | --v2-deprecation=write-only-skip-check is enabled | ^forgot to set Type=notify']
    rank: harmless
    says: etcd remarks on a setting at its start and runs with it.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
  - id: deprecated_settings
    signs: ['is deprecated … will be decommissioned in | is deprecated and scheduled for removal in v3 | is deprecated and will get removed in etcd | ^AllowedCN is deprecated | ^AllowedHostname is deprecated | ^V2 discovery is deprecated | feature gate … It will be removed in a future release | is no longer supported - ignoring | ^advertise- … is deprecated ( | ''--log-output'' flag has been deprecated | ^Please use ''--log-outputs'' flag']
    rank: harmless
    says: etcd was started with a deprecated setting.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/etcd.go:775","msg":"Flag `enable-v2` is deprecated and will get removed in etcd 3.6."}'
  - id: ignored_settings
    signs: ['^unrecognized environment variable | ^found invalid env | ^cannot set special environment variable | but unused: shadowed by corresponding flag | auto TLS since certs given | ^scheme is … ignoring key and cert files | ^scheme is … ignoring client cert auth | ^The scheme of … is HTTP while | ^discovery token is ignored since | ^discovery token ignored since | ^DNS SRV discovery ignored since | ^use default bcrypt cost | ^Use default bcrypt-cost | ^unknown JWT options | ^adjusting watch progress notify interval | ^unable to set a member local address | ^couldn''t parse log level string | already registered by user handler']
    rank: harmless
    says: etcd ignores a setting that it does not know or that does not apply, and carries on.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"flags/flag.go:94","msg":"unrecognized environment variable","environment-variable":"ETCD_VERSION=3.5.21"}'
  - id: stray_files
    signs: ['^found invalid file under data directory | ^found invalid file/dir | ^ignored file in WAL directory | ^ignored file … in wal | ^found unexpected non-snap file | ^skipped unexpected non snapshot file | ^found orphaned .snap.db file | ^failed to parse index from filename | ^failed to lock file … file already locked']
    rank: harmless
    says: etcd skipped a file in its data directory that is foreign, left over or still in use.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:239","msg":"found invalid file under data directory","filename":"lost+found"}'
  - id: storage_version_not_set
    signs: ['^Failed to detect storage schema version | ^Failed to detect schema version | ^failed to update storage version … cannot detect storage schema version | ^consistent index was never saved | ^consistent index never saved']
    rank: harmless
    says: etcd's database has no version mark yet, which is normal after a first start, a restore or an upgrade.
    example: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"version/monitor.go:120","msg":"failed to update storage version","error":"cannot detect storage schema version: missing term information"}'
  - id: membership_tidied
    signs: ['^skipped removing already removed | ^skipped attributes update of removed member | ^skipped updating attributes of removed member | ^Syncing member in v3store | ^Removing zombie member from v3store | ^Validation on configuration change failed | cannot campaign at term … pending configuration changes | is unpromotable and can not campaign | is unpromotable; campaign() | in findConflictByTerm']
    rank: harmless
    says: etcd skipped or tidied a step that does not fit its present member list or log, as when it replays old changes at a start.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"membership/cluster.go:470","msg":"skipped removing already removed member"}'
  - id: former_leader_skips
    signs: ['^Ignore the lease revoking request because | ^Ignore the checkpoint request because | ^Current member … isn''t a leader']
    rank: harmless
    says: This etcd member is not the leader any more and leaves the leases to the new one.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/server.go:879","msg":"Ignore the lease revoking request because current member isn''t a leader"}'
  - id: lease_gone_already
    signs: ['^failed to apply request … lease_revoke: … lease not found | ^failed to revoke … lease not found']
    rank: harmless
    says: etcd was to revoke a lease that was already gone.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"txn/util.go:47","msg":"failed to apply request","request":"header:<ID:2186958043810185543 > lease_revoke:<id:610ea2c0fc00ee06>","error":"lease not found"}'
  - id: client_left
    signs: ['^failed to receive watch request from gRPC stream | ^failed to send … watch … response to gRPC stream | ^failed to receive lease keepalive request | ^failed to send lease keepalive response | Server.processUnaryRPC failed to write status | http2Server.HandleStreams failed to | grpc: Server.Serve failed to create ServerTransport | transport: loopyWriter | superfluous response.WriteHeader call | ^error reading websocket message | ^failed to write key event | ^error writing event ( | ^failed to encode event | ^failed to encode members | ^failed to encode base roles | ^failed to encode a role | ^failed to encode roles | ^failed to encode a user | ^failed to encode users | ^failed to encode a auth state | ^baseRoles error encoding on | ^forRole error encoding on | ^baseUsers error encoding on | ^forUser error encoding on | ^error encoding auth state on | ^unexpected error during readonly txn … context canceled']
    rank: harmless
    says: A client's connection or watch ended before etcd had answered.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"v3rpc/watch.go:195","msg":"failed to receive watch request from gRPC stream","error":"rpc error: code = Unavailable desc = transport is closing"}'
  - id: token_expired
    signs: ['^invalid auth token | ^failed to parse a JWT token … expired | ^failed to parse jwt token … expired | ^request auth revision is less than current node auth revision']
    rank: harmless
    says: A client's token has expired or predates a restart or a change of users; the client logs in again.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"auth/store.go:1079","msg":"invalid auth token"}'
  - id: client_mistake
    signs: ['^cannot delete ''root'' | ^''root'' user cannot revoke | ^the user root must not be deleted | ^the role root must not be | ^ignored grant role request to a user | is already granted role | ^failed to apply request … auth: user already exists | ^failed to apply request … auth: role already exists | ^failed to apply request … lease already exists | ^failed to apply request … authentication is not enabled | ^failed to apply request … required revision has been compacted | ^failed to apply request … required revision is a future revision | ^some health checks cannot be excluded | ^fail exclude alarms from health check | ^Health request error | ^/health error … "status-code":405 | ^/health error (status code 405) | ^malformed basic auth encoding | ^Unexpected negative revision range start | ^failed to parse path into ID | ^failed to parse from … into ID (']
    rank: harmless
    says: etcd turned down one needless or invalid request of a client.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"auth/store.go:559","msg":"ignored grant role request to a user"}'
  - id: hash_check_skipped
    signs: ['^found different compact revision values from remote peer | ^cannot fetch hash from | ^Skipped peer''s hash | ^skipped revision in compaction hash check | cannot check hash of peer( | cannot check the hash of peer( | ^failed to get hashKV … required revision | ^failed hash kv request | hash-kv error … on peer | failed to create client to peer … for hash checking']
    rank: harmless
    says: etcd skipped comparing its data with a member that is away or at another revision; this says nothing about damage.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/corrupt.go:134","msg":"cannot fetch hash from slow remote peer","error":"etcdserver: mvcc: required revision is a future revision"}'
  - id: srv_lookup_partial
    signs: ['^failed to resolve during SRV discovery']
    rank: harmless
    says: One of etcd's two SRV lookups, with and without TLS, failed. One is enough; if both fail, a fatal line follows.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/config.go:1368","msg":"failed to resolve during SRV discovery","error":"error querying DNS SRV records for _etcd-server-ssl lookup _etcd-server-ssl._tcp.example.com: no such host"}'
  - id: metrics_missing
    signs: ['failed to register grpc metrics | ^failed to get file descriptor | ^cannot monitor file descriptor usage | ^failed to marshal leader stats | ^error marshalling leader stats']
    rank: harmless
    says: etcd could not collect one of its metrics.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/metrics.go:205","msg":"failed to get file descriptor usage","error":"cannot get FDUsage on darwin"}'
  - id: defragmenting
    signs: ['^grpc service status changed … defrag is active']
    rank: harmless
    says: This etcd member reports itself as not serving while it is defragmented.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"v3rpc/health.go:64","msg":"grpc service status changed","status":"NOT_SERVING","reason":"defrag is active"}'

  # Leader and quorum
  - id: no_leader
    messages: [node_lost, no_leader_dropping, error_no_leader, health_no_leader]
    rank: symptom
    breaks: dcs
    advice: See with `etcdctl --endpoints=ALL_MEMBERS endpoint status -w table` which members answer. If none leads, start the missing ones or mend the network on port 2380 until a majority is connected.
  - id: quorum_lost
    messages: [stepped_down]
    rank: symptom
    breaks: dcs
    advice: Start the etcd members that are down, or mend the network to them on port 2380; the `peer became inactive` lines before this one name them. A leader is elected as soon as a majority is connected.
  - id: cannot_join
    messages: [publish_failed, publish_failed_text]
    rank: symptom
    breaks: dcs
    advice: 'Start the other etcd members too and open port 2380 between them: none serves until a majority is connected. If they run, compare `initial-cluster` and the peer certificates on all of them.'
  - id: leader_changed
    messages: [error_leader_changed]
    rank: symptom
    advice: Look in the former etcd leader's log for a restart, `slow fdatasync` or late heartbeats. If elections recur, give etcd a faster disk or raise `heartbeat-interval` and `election-timeout` alike on all members.
  - id: request_timed_out
    messages: [error_timeout, readindex_timeout, failed_revoke_lease]
    rank: symptom
    advice: See with `etcdctl --endpoints=ALL_MEMBERS endpoint status -w table` whether a majority answers and has a leader, and bring back missing members. If all are there, look for `slow fdatasync` in their logs and for packet loss on port 2380.
  - id: health_alarm_active
    messages: [health_read_failed]
    signs: ['ALARM NOSPACE | ALARM CORRUPT']
    rank: symptom
    breaks: dcs
    says: etcd's health check failed because an alarm is active, which blocks writes.
    advice: Run `etcdctl alarm list`. NOSPACE needs `etcdctl compact REVISION` and `etcdctl defrag` on each member before `etcdctl alarm disarm`; for CORRUPT, first find the odd member with `etcdctl endpoint hashkv --cluster`.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdhttp/health.go:81","msg":"/health error","output":"{\"health\":\"false\",\"reason\":\"ALARM NOSPACE\"}"}'
  - id: health_failed
    messages: [health_read_failed]
    rank: symptom
    advice: Run `etcdctl endpoint status -w table` and `etcdctl alarm list` against this member. Without a leader, bring back a majority of the members; with one and no alarm, look in its log for `slow fdatasync`.
  - id: client_failed
    session: true
    messages: [client_retry, endpoint_unhealthy]
    rank: symptom
    advice: Check that etcd runs at that address and that the client has the right scheme, `--cacert`, `--cert` and `--key`. If so, `etcdctl endpoint status -w table` shows whether the member has a leader or an alarm.
  - id: lease_expired
    messages: [error_lease_not_found]
    rank: symptom
    advice: Look in Patroni's log just before this time for a gap or for failed requests to etcd that lasted about `ttl` seconds, and mend that stall or network fault. Patroni takes a new lease by itself.

  # Slowness
  - id: disk_slow
    messages: [fdatasync_slow, fdatasync_slow_text]
    advice: Put etcd's `data-dir` (or `wal-dir`) on an SSD that it does not share with PostgreSQL or backups; `iostat -x 1` shows the load. The 99th percentile of `etcd_disk_wal_fsync_duration_seconds` should stay under 10 ms.
  - id: heartbeat_late
    messages: [heartbeat_late, heartbeat_late_text, overloaded]
    rank: symptom
    advice: Check this host's disk with `iostat -x 1`, and CPU steal and swapping with `vmstat 1`; give etcd a fast disk of its own. If the host cannot be faster, raise `heartbeat-interval` and `election-timeout` alike on all members.
  - id: request_given_up
    messages: [apply_slow, apply_slow_failed_text]
    signs: ['context canceled | context deadline exceeded | request timed out | etcdserver: leader changed | etcdserver: no leader']
    rank: symptom
    says: A request waited in etcd until it was given up, usually because etcd's leader or a majority did not answer.
    advice: See with `etcdctl --endpoints=ALL_MEMBERS endpoint status -w table` whether a majority answers and has a leader, and bring back missing members. If all are there, look for `slow fdatasync` in their logs and for packet loss on port 2380.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"txn/util.go:94","msg":"apply request took too long","took":"2.000055631s","error":"context deadline exceeded"}'
  - id: request_slow
    messages: [apply_slow, apply_slow_text, apply_slow_failed_text, apply_entries_slow]
    rank: symptom
    advice: Check the etcd hosts with `iostat -x 1` and `vmstat 1` if this recurs or takes seconds. The usual fix is a fast disk that etcd does not share with PostgreSQL; also rule out CPU limits and a slow network between members.
  - id: read_waits
    messages: [readindex_slow, readindex_outdated]
    rank: symptom
    advice: Find etcd's leader with `etcdctl --endpoints=ALL_MEMBERS endpoint status -w table`, then check the network to it on port 2380 and its log for `slow fdatasync`. If there is none, bring back a majority of the members.
  - id: too_many_requests
    messages: [error_too_many]
    rank: symptom
    advice: Find the client that floods etcd with writes (`request stats` lines give its address) and slow it down. If the load is normal, check this member's disk with `iostat -x 1`.
  - id: clocks_differ
    messages: [clock_drift, clock_drift_text]
    advice: Synchronize the clocks of all etcd hosts with chrony or NTP, and verify with `chronyc tracking`. If they agree already, one member or the network stalled for that long.
  - id: descriptors_low
    signs: ['80% of file descriptors are used | 80% of the file descriptor limit is used']
    says: etcd has used 80% of its file descriptors; at the limit it accepts no more connections.
    advice: Raise `LimitNOFILE` in etcd's unit, and see with `ss -tn sport = :2379` whether one client piles up connections.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/metrics.go:216","msg":"80% of file descriptors are used"}'

  # Other members
  - id: peer_does_not_know_us
    messages: [peer_inactive, failed_on_stream]
    signs: ['failed to find local node']
    rank: symptom
    says: Another etcd member does not know this one, which is normal for a moment while that one starts or stops.
    advice: 'Check that the other member comes up again. If it runs and this lasts, compare `etcdctl member list` on both: a new member needs `etcdctl member add` and `initial-cluster-state: existing`.'
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","error":"failed to dial 8664cabc218a3ab3 on stream Message (peer 8664cabc218a3ab3 failed to find local node 91d25258d70ad868)"}'
  - id: peer_lost
    messages: [peer_inactive, stream_lost, failed_on_stream, failed_reach_url, failed_reach_url_text, failed_get_version, failed_get_version_text, prober_unhealthy, prober_unhealthy_text]
    rank: symptom
    advice: Find the member that fails `etcdctl endpoint status --endpoints=ALL_URLS`, and start etcd there if it is down; `journalctl -u etcd` there shows why it ended. If it runs, check name resolution and the firewall for its peer URL (port 2380).
  - id: peer_backlog
    messages: [dropped_message, dropped_message_text]
    rank: symptom
    advice: Look for the receiver's ID in `etcdctl endpoint status --endpoints=ALL_URLS`, and start a member that is down. If it runs, check its disk and the network to its port 2380 for packet loss or saturation.
  - id: foreign_cluster
    messages: [cluster_id_mismatch]
    advice: 'Find the odd member by `cluster_id` in `etcdctl endpoint status -w json` on each. If the others are healthy, a majority and hold Patroni''s keys, move its data directory aside, remove and add it, and start it with `initial-cluster-state: existing`.'
  - id: foreign_cluster_answer
    signs: ['due to cluster ID mismatch | "msg":"cluster ID mismatch" | on stream … (cluster ID mismatch) | on pipeline (cluster ID mismatch)']
    says: Two etcd members have different cluster IDs and ignore each other; one was bootstrapped on its own or kept old data.
    advice: 'Find the odd member by `cluster_id` in `etcdctl endpoint status -w json` on each. If the others are healthy, a majority and hold Patroni''s keys, move its data directory aside, remove and add it, and start it with `initial-cluster-state: existing`.'
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"rafthttp/stream.go:653","msg":"request sent was ignored by remote peer due to cluster ID mismatch","error":"cluster ID mismatch"}'
  - id: wrong_member_at_address
    signs: ['^ignored streaming request; ID mismatch | ^streaming request ignored (ID mismatch | ^rejected Raft message to mismatch member | ^rejected message to mismatch member']
    says: 'This etcd member receives traffic meant for another member ID: a peer URL leads to the wrong member.'
    advice: Compare the peer URLs in `etcdctl member list` with DNS and the hosts' addresses, and correct a wrong one with `etcdctl member update ID --peer-urls=URL`.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"rafthttp/http.go:438","msg":"ignored streaming request; ID mismatch"}'
  - id: removed
    messages: [removed_itself, removed_data]
    breaks: dcs
    advice: 'Confirm with `etcdctl member list` on another member that it is gone. If it is to return and the others are healthy and a majority, move its data directory aside, run `etcdctl member add` and start it with `initial-cluster-state: existing`.'
  - id: removed_error
    signs: ['^server error … permanently removed from the cluster | ^discovery failed … permanently removed from the cluster | ^failed to start etcd … permanently removed from the cluster | ^the data-dir used by this member must be removed']
    breaks: dcs
    says: This etcd member was removed from the etcd cluster and is exiting.
    advice: 'Confirm with `etcdctl member list` on another member that it is gone. If it is to return and the others are healthy and a majority, move its data directory aside, run `etcdctl member add` and start it with `initial-cluster-state: existing`.'
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/server.go:860","msg":"server error","error":"the member has been permanently removed from the cluster"}'
  - id: removed_peer_calls
    signs: ['^rejected Raft message from removed member | ^reject message from removed member | ^rejected stream from remote peer because it was removed | ^rejected the stream from peer … since it was removed']
    rank: symptom
    says: A removed etcd member still calls this one, which is normal only right after its removal.
    advice: 'Disable the etcd service on the removed member''s host if this goes on. To come back, it needs `etcdctl member add`, its old data directory moved aside and `initial-cluster-state: existing`.'
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"rafthttp/http.go:406","msg":"rejected stream from remote peer because it was removed"}'
  - id: name_unresolved
    messages: [peer_unresolved]
    rank: symptom
    advice: Test the name with `getent hosts NAME` on this host, and correct DNS, /etc/hosts or `initial-cluster`. A container's name resolves only while it runs.
  - id: member_change_refused
    signs: ['^rejecting member add | ^rejecting member remove | ^rejecting member promote | ^not enough started members, rejecting | ^not healthy for reconfigure | ^reconfigure breaks active quorum | ^Reject … member request: the number of started member | re-configuration failed due to not enough started members | Error: etcdserver: unhealthy cluster']
    rank: symptom
    says: etcd refused a change of its members because too few of them are running and connected.
    advice: Start the members that `etcdctl endpoint status --endpoints=ALL_URLS` shows as down, wait a few seconds and retry. When replacing a dead member, remove it before adding the new one.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/server.go:1423","msg":"rejecting member add request; not enough healthy members","error":"etcdserver: re-configuration failed due to not enough started members"}'
  - id: learner_behind
    signs: ['^rejecting promote learner: learner is not ready | can only promote a learner member which is in sync with leader']
    says: An etcd learner cannot become a voter before it has caught up with the leader.
    advice: Check that the learner runs, wait until its raft index in `etcdctl endpoint status --endpoints=ALL_URLS -w table` is close to the leader's, and repeat the request.
    example: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/server.go:1603","msg":"rejecting promote learner: learner is not ready"}'
  - id: learner_asked
    signs: ['rpc not supported for learner']
    says: A client queried an etcd learner, which serves no writes and no consistent reads.
    advice: Give clients only voting members as endpoints, or make the learner a voter with `etcdctl member promote ID` once it has caught up.
    example: 'Error: etcdserver: rpc not supported for learner'
  - id: learners_prevent_start
    signs: ['^discovery failed … too many learner members | ^bootstrap failed … too many learner members']
    breaks: dcs
    says: 'etcd does not start: its member list has more learners than it allows.'
    advice: Compare `max-learners` with the learners in `etcdctl member list`. If there are none and this is an upgrade to 3.6, go back to the latest 3.5 release on all members first; it mends stale learner marks.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"membership: too many learner members in cluster"}'

  # Quota and alarms
  - id: alarm_corrupt
    messages: [alarm_raised, health_alarm]
    signs: ['CORRUPT']
    breaks: dcs
    says: etcd found that its members hold different data and refuses requests until the alarm is disarmed.
    advice: Find the odd member with `etcdctl endpoint hashkv --cluster` and save a snapshot of another. If the others agree, are healthy and a majority, remove it, move its data directory aside and add it anew; only then run `etcdctl alarm disarm`.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/apply.go:753","msg":"alarm raised","alarm":"CORRUPT"}'
  - id: alarm_no_space
    messages: [alarm_raised, health_alarm]
    signs: ['NOSPACE']
    breaks: dcs
    says: etcd's database has reached its quota and accepts no writes, so Patroni cannot update its keys.
    remedies: [restore_dcs]
    advice: Run `etcdctl compact REVISION` (from `etcdctl endpoint status -w json`), `etcdctl defrag` on one member at a time, then `etcdctl alarm disarm`. Set `auto-compaction-retention` if it is off, and raise `quota-backend-bytes` if it is still tight.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/apply.go:753","msg":"alarm raised","alarm":"NOSPACE"}'
  - id: alarm
    messages: [alarm_raised, health_alarm]
    rank: symptom
    breaks: dcs
    advice: Run `etcdctl alarm list`. NOSPACE needs `etcdctl compact REVISION` and `etcdctl defrag` on each member before `etcdctl alarm disarm`; for CORRUPT, first find the odd member with `etcdctl endpoint hashkv --cluster`.
  - id: quota_reached
    messages: [apply_no_space, space_exceeded]
    breaks: dcs
    remedies: [restore_dcs]
    advice: Run `etcdctl compact REVISION` (from `etcdctl endpoint status -w json`), `etcdctl defrag` on one member at a time, then `etcdctl alarm disarm`. Set `auto-compaction-retention` if it is off, and raise `quota-backend-bytes` if it is still tight.
  - id: quota_reached_error
    signs: ['message exceeded backend quota | ^failed to apply request … etcdserver: no space | Error: etcdserver: mvcc: database space exceeded | ^retrying of unary invoker failed … database space exceeded']
    breaks: dcs
    says: etcd's database has reached its quota and accepts no writes, so Patroni cannot update its keys.
    remedies: [restore_dcs]
    advice: Run `etcdctl compact REVISION` (from `etcdctl endpoint status -w json`), `etcdctl defrag` on one member at a time, then `etcdctl alarm disarm`. Set `auto-compaction-retention` if it is off, and raise `quota-backend-bytes` if it is still tight.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/server.go:2024","msg":"message exceeded backend quota; raising alarm","error":"etcdserver: no space"}'
  - id: data_differs
    messages: [alarm_corrupt_text, data_inconsistent]
    breaks: dcs
    advice: Find the odd member with `etcdctl endpoint hashkv --cluster` and save a snapshot of another. If the others agree, are healthy and a majority, remove it, move its data directory aside and add it anew; only then run `etcdctl alarm disarm`.
  - id: data_differs_check
    signs: ['found data inconsistency with peers | ^Detected compaction hash mismatch | ^failed compaction hash check | ^same compact revision then hashes must match | revision from follower must be less than or equal to leader''s | ^mismatched hashes … for revision | ''s hash … != … peer revision | revision … from member … expected at most | at revision … from member … expected hash | etcdserver: corrupt cluster']
    breaks: dcs
    says: etcd's members hold different data; etcd refuses requests, or this member does not start.
    advice: Find the odd member with `etcdctl endpoint hashkv --cluster` and save a snapshot of another. If the others agree, are healthy and a majority, remove it, move its data directory aside and add it anew; only then run `etcdctl alarm disarm`.
    example: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/corrupt.go:378","msg":"Detected compaction hash mismatch"}'

  # Disk and files
  - id: disk_full
    messages: [disk_full]
    breaks: dcs
    advice: Free space on the volume of etcd's `data-dir` or enlarge it, but delete nothing in that directory; then start etcd if it has exited. A volume of its own keeps PostgreSQL and logs from filling it.
  - id: disk_full_exit
    messages: [fatal]
    signs: ['no space left on device']
    breaks: dcs
    says: etcd is exiting because its disk is full.
    advice: Free space on the volume of etcd's `data-dir` or enlarge it, but delete nothing in that directory; then start etcd if it has exited. A volume of its own keeps PostgreSQL and logs from filling it.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/raft.go:255","msg":"failed to save Raft hard state and entries","error":"write /var/lib/etcd/member/wal/0.tmp: no space left on device"}'
  - id: wal_locked
    signs: ['fileutil: file already locked']
    breaks: dcs
    says: Another process holds etcd's write-ahead log, so this etcd does not start.
    advice: Find the holder with `fuser -v DATA_DIR/member/snap/db DATA_DIR/member/wal/*`, usually a second etcd started by hand or by another unit. Run only one etcd per data directory, and leave its files in place.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/bootstrap.go:621","msg":"failed to open WAL","error":"fileutil: file already locked"}'
  - id: database_locked
    messages: [chatter]
    signs: ['db file is flocked by another process']
    rank: symptom
    breaks: dcs
    says: 'etcd has waited 10 seconds to open its database: another process holds it, or it is large and the disk slow.'
    advice: Find the holder with `fuser -v DATA_DIR/member/snap/db DATA_DIR/member/wal/*`, usually a second etcd started by hand or by another unit. Run only one etcd per data directory, and leave its files in place.
    example: '{"level":"info","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/backend.go:90","msg":"db file is flocked by another process, or taking too long","path":"/var/lib/etcd/member/snap/db"}'
  - id: database_locked_text
    signs: ['^another etcd process is using | ^waiting for it to exit before starting']
    rank: symptom
    breaks: dcs
    says: 'etcd has waited 10 seconds to open its database: another process holds it, or it is large and the disk slow.'
    advice: Find the holder with `fuser -v DATA_DIR/member/snap/db DATA_DIR/member/wal/*`, usually a second etcd started by hand or by another unit. Run only one etcd per data directory, and leave its files in place.
    example: '2021-03-04 05:06:07.890123 W | etcdserver: another etcd process is using "/var/lib/etcd/member/snap/db" and holds the file lock, or loading backend file is taking >10 seconds'
  - id: wal_not_opened
    messages: [wal_not_opened, wal_not_opened_text]
    rank: symptom
    breaks: dcs
    advice: 'Check that etcd''s `data-dir` is mounted, writable and not full, and that etcd''s user owns all of it; after a run or restore as root, use `chown -R etcd: DATA_DIR`. Leave its files in place.'
  - id: wal_missing
    signs: ['wal: file not found | wal: file sequence numbers | wal: snapshot not found']
    breaks: dcs
    says: Part of this etcd member's write-ahead log is missing, so it does not start.
    advice: 'Check that `data-dir` and `wal-dir` are right and mounted. If the other members are healthy and a majority, replace this one: `etcdctl member remove`, move its data directory aside, `etcdctl member add`, start it with `initial-cluster-state: existing`.'
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/bootstrap.go:621","msg":"failed to open WAL","error":"wal: file not found"}'
  - id: wal_corrupt
    signs: ['wal: crc mismatch | walpb: crc mismatch | wal: max entry size limit exceeded | wal: conflicting metadata found | wal: snapshot mismatch | wal: slice bounds out of range | proto: Record: illegal tag | ^failed to parse WAL | ^bad wal name']
    breaks: dcs
    says: This etcd member's write-ahead log is damaged, so it does not start.
    advice: 'Keep its files and look for disk errors with `dmesg`. If the other members are healthy and a majority, replace this one: `etcdctl member remove`, move its data directory aside, `etcdctl member add`, start it with `initial-cluster-state: existing`.'
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/bootstrap.go:631","msg":"failed to read WAL, cannot be repaired","error":"walpb: crc mismatch"}'
  - id: database_behind_snapshot
    signs: ['failed to find database snapshot file | ^failed to find [SNAPSHOT-INDEX].snap.db | snap: snapshot file doesn''t exist | database file ( … does not match with snapshot | database file ( … of the backend is missing | consistent_index( … is older than snapshot index']
    breaks: dcs
    says: This etcd member's database file is missing or older than its last snapshot, as after a power loss or an incomplete copy; it cannot run.
    advice: 'Keep its files and look for disk errors with `dmesg`. If the other members are healthy and a majority, replace this one: `etcdctl member remove`, move its data directory aside, `etcdctl member add`, start it with `initial-cluster-state: existing`.'
    example: '{"level":"panic","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/bootstrap.go:420","msg":"failed to recover v3 backend from snapshot","error":"failed to find database snapshot file (snap: snapshot file doesn''t exist)"}'
  - id: files_unreadable
    messages: [wal_damaged, wal_damaged_text]
    rank: symptom
    breaks: dcs
    advice: 'Keep its files and look for disk errors with `dmesg`. If the other members are healthy and a majority, replace this one: `etcdctl member remove`, move its data directory aside, `etcdctl member add`, start it with `initial-cluster-state: existing`.'
  - id: raft_log_lost
    messages: [log_lost]
    breaks: dcs
    advice: 'Check that the right data volume is mounted. If the other members are healthy and a majority, replace this one: `etcdctl member remove`, move its data directory aside, `etcdctl member add`, start it with `initial-cluster-state: existing`.'
  - id: raft_log_inconsistent
    signs: ['panic: tocommit( | state.commit … is out of range [ | conflict with committed entry [committed( | is out of range [committed( | is out of range [prevApplied( | is out of bound lastindex( | ^missing log entry [last: | is unavailable from storage | slice[ … ) out of bound [ | ^unexpected committed entry index | ^first index of committed entry[ | ^unexpected leader snapshot from outdated index | should > appliedi[']
    breaks: dcs
    says: This etcd member's Raft log has gaps or contradicts what it acknowledged before, and it is exiting.
    advice: 'Check that the right data volume is mounted. If the other members are healthy and a majority, replace this one: `etcdctl member remove`, move its data directory aside, `etcdctl member add`, start it with `initial-cluster-state: existing`.'
    example: '{"level":"panic","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/zap_raft.go:101","msg":"91d25258d70ad868 state.commit 1052 is out of range [1001, 1040]"}'
  - id: database_corrupt
    signs: ['to open database … invalid database | to open database … checksum error | to open database … file size too small | ^cannot open database at … invalid database | ^cannot open database at … checksum error | ^cannot open database at … file size too small | freepages: failed to get all reachable pages | invalid freelist page | panic: page … already freed | panic: invalid page type | Page expected to be: | ^range failed to find revision pair | ^range cannot find rev | ^failed to unmarshal mvccpb.KeyValue | ^cannot unmarshal event | ^failed to find a bucket | backend: bucket … does not exist | ''put'' with an unexpected smaller revision | got an unexpected empty keyIndex | got an unexpected non-empty generations | store.keyindex: | ^failed to tombstone an existing key | ^cannot tombstone an existing key | ^failed to unmarshal ''authpb. | ^failed to unmarshal user struct | ^failed to unmarshal role struct | unmarshal confState json retrieved from the backend | couldn''t read members from backend | failed to Unmarshal lease proto item | ^verification of persisted state failed']
    breaks: dcs
    says: This etcd member's database (member/snap/db) is damaged, and it is exiting.
    advice: 'Keep its files and look for disk errors with `dmesg`. If the other members are healthy and a majority, replace this one: `etcdctl member remove`, move its data directory aside, `etcdctl member add`, start it with `initial-cluster-state: existing`.'
    example: '{"level":"panic","ts":"2025-08-10T21:57:31.402117Z","caller":"backend/backend.go:205","msg":"failed to open database","path":"/var/lib/etcd/member/snap/db","error":"invalid database"}'
  - id: member_list_damaged
    signs: ['^failed to update; member unknown | ^error updating attributes of unknown member | ^failed to find local ID | ^unexpected removal of unknown | ^failed to nodeToMember | ^failed to parse member id from key | panic: removed all voters']
    breaks: dcs
    says: The member list in this etcd member's data contradicts its Raft log, and it is exiting.
    advice: 'Check that the data directory is this member''s own. If the other members are healthy and a majority, replace this one: `etcdctl member remove`, move its data directory aside, `etcdctl member add`, start it with `initial-cluster-state: existing`.'
    example: '{"level":"panic","ts":"2025-08-10T21:57:31.402117Z","caller":"membership/cluster.go:504","msg":"failed to update; member unknown"}'
  - id: snapshot_file_broken
    signs: ['^snap file is corrupt | ^corrupted snapshot file | ^failed to read empty snapshot | ^unexpected empty snapshot | ^failed to unmarshal snappb.Snapshot | ^failed to unmarshal raftpb.Snapshot | ^renamed to a broken snap file']
    says: One of this etcd member's snapshot files is damaged; etcd tries an older one.
    advice: Check the disk with `dmesg` and the member with `etcdctl endpoint health`. Only if it does not start and the others are healthy and a majority, move its data directory aside and add it anew.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"snap/snapshotter.go:182","msg":"snap file is corrupt"}'
  - id: proxy_directory
    signs: ['^invalid datadir … member and proxy directories exist | ^v2 http proxy has already been deprecated']
    breaks: dcs
    says: 'etcd does not start: its data directory has a `proxy` folder from a run as a v2 proxy.'
    advice: Move the `proxy` folder out of `data-dir` and drop the `proxy` setting if this node is to be a member; leave the `member` folder as it is.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:247","msg":"invalid datadir; both member and proxy directories exist"}'

  # Bootstrap and joining
  - id: already_bootstrapped
    signs: ['has already been bootstrapped']
    breaks: dcs
    says: This etcd member started without data, but the cluster knows it as a member that has run before.
    advice: 'Check that `data-dir` is the old one and mounted. If the data is lost and the other members are healthy and a majority, run `etcdctl member remove` and `member add`, then start it with `initial-cluster-state: existing` and any remains moved aside.'
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"member 91d25258d70ad868 has already been bootstrapped"}'
  - id: member_count_differs
    signs: ['member count is unequal']
    breaks: dcs
    says: 'This etcd member cannot join: its `initial-cluster` lists more or fewer members than the cluster has.'
    advice: Announce the member with `etcdctl member add NAME --peer-urls=URL` if that is still to do, and set `initial-cluster` to exactly the members of `etcdctl member list`, this one included.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"error validating peerURLs {ClusterID:8f2a2ec5c0087dcb Members:[&{ID:8664cabc218a3ab3 RaftAttributes:{PeerURLs:[http://etcd1:2380] IsLearner:false}}] RemovedMemberIDs:[]}: member count is unequal"}'
  - id: peer_urls_differ
    signs: ['error validating peerURLs']
    breaks: dcs
    says: 'This etcd member cannot join: a peer URL in its `initial-cluster` differs from the cluster''s or does not resolve.'
    advice: Copy the peer URLs from `etcdctl member list` into `initial-cluster`, with the same scheme and port, and make sure each name resolves on this host.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"error validating peerURLs {ClusterID:8f2a2ec5c0087dcb}: PeerURLs: no match found for existing member (8664cabc218a3ab3, [https://etcd1:2380]), last resolver error (<nil>)"}'
  - id: no_cluster_to_join
    signs: ['cannot fetch cluster info from peer urls']
    rank: symptom
    breaks: dcs
    says: This etcd member is to join an existing cluster, but no other member in `initial-cluster` answered; it is exiting.
    advice: 'Check from this host that the other members answer, with `curl PEER_URL/members`. Only for the very first start of a whole cluster, set `initial-cluster-state: new`.'
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs"}'
  - id: name_not_listed
    signs: ['couldn''t find local name']
    breaks: dcs
    says: 'etcd does not start: its `name` is not among the members in `initial-cluster`.'
    advice: Set `name` (ETCD_NAME) to exactly the name that stands before this member's URL in `initial-cluster`.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"couldn''t find local name \"etcd4\" in the initial cluster configuration"}'
  - id: own_url_differs
    signs: ['but missing from --initial-advertise-peer-urls | but missing from --initial-cluster | --initial-cluster must include | ^forgot to set --initial- | ^--discovery flag is not set | ^V2 discovery settings (i.e. | ^V3 discovery settings (i.e.']
    breaks: dcs
    says: 'etcd does not start: its entry in `initial-cluster` differs from `initial-advertise-peer-urls`.'
    advice: Give this member the same URL, with scheme and port, in `initial-advertise-peer-urls` and in its entry of `initial-cluster`.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"--initial-cluster has etcd1=http://10.0.0.1:2380 but missing from --initial-advertise-peer-urls=http://localhost:2380 (resolved urls: \"http://127.0.0.1:2380\" != \"http://10.0.0.1:2380\")"}'
  - id: own_url_unresolved
    signs: ['failed to resolve … to match --initial-cluster']
    breaks: dcs
    says: 'etcd does not start: its own peer URL does not resolve, or not to the address in `initial-cluster`.'
    advice: Use the same URL in `initial-advertise-peer-urls` and in this member's entry of `initial-cluster`, and check with `getent hosts NAME` that it resolves on this host.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"failed to resolve http://etcd1:2380 to match --initial-cluster=etcd1=http://etcd1:2380 (failed to resolve \"http://etcd1:2380\" (lookup etcd1: no such host))"}'
  - id: duplicate_member
    signs: ['cluster … has duplicate url | member exists with identical ID | ^two member with same name found | ^two members with the given name']
    breaks: dcs
    says: 'etcd does not start: two members have the same peer URL or name.'
    advice: Give each member a name and a peer URL of its own in `initial-cluster`, and use the same list on all of them.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"initial cluster etcd1=http://10.0.0.1:2380,etcd2=http://10.0.0.1:2380 has duplicate url"}'
  - id: bootstrap_method
    signs: ['multiple discovery or bootstrap flags are set | initial cluster unset and no discovery URL found | discovery URL should not be set when joining | both v2 discovery settings | both --discovery-token and --discovery-endpoints must be set | --discovery-endpoints must not contain empty']
    breaks: dcs
    says: 'etcd does not start: it needs exactly one complete way to find its members.'
    advice: Set only one of `initial-cluster`, `discovery-srv`, `discovery`, or `discovery-token` with `discovery-endpoints`. To join a running cluster, use `initial-cluster`.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:66","msg":"failed to verify flags","error":"multiple discovery or bootstrap flags are set. Choose one of \"initial-cluster\", \"discovery\" or \"discovery-srv\""}'
  - id: srv_records
    signs: ['cannot find local etcd member … in SRV records | error querying DNS SRV records | ^couldn''t resolve during SRV discovery']
    breaks: dcs
    says: etcd cannot find its members, or itself, in the DNS SRV records of `discovery-srv`.
    advice: 'Check `dig SRV _etcd-server._tcp.DOMAIN` (`_etcd-server-ssl` with TLS): one record must lead to this member''s `initial-advertise-peer-urls`.'
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"error setting up initial cluster: cannot find local etcd member \"etcd1\" in SRV records"}'
  - id: discovery_token
    signs: ['registered with discovery service | could not find valid cluster configuration | ^check data dir if previous bootstrap succeeded | ^or use a new discovery token | ^member with duplicated name has | ^cURL the discovery token URL | ^please check (cURL) the discovery token | do not reuse … discovery token | ^failed to bootstrap; discovery token was already used | ^discovery cluster is full | ^discovery failed to | discovery: cluster is full | discovery: found duplicate | discovery: size key | discovery: token not found | discovery: too many retries | discovery: bad discovery endpoint']
    rank: symptom
    breaks: dcs
    says: 'This etcd member could not bootstrap through the discovery service: the token is used up or wrong, or the service does not answer.'
    advice: Check `data-dir` if this member has run before. For a new cluster use a fresh token and a distinct `name` per member, or list them in `initial-cluster`; a running cluster takes members through `etcdctl member add`.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:152","msg":"member with duplicated name has already been registered","error":"discovery: found duplicate name"}'

  # Settings
  - id: set_twice
    signs: ['^conflicting environment variable']
    breaks: dcs
    says: 'etcd does not start: one setting is given both as a flag and as an ETCD_ variable.'
    advice: 'Keep the setting in one place only: the command line or the environment file. `systemctl cat etcd` shows both.'
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"flags/flag.go:87","msg":"conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag))","environment-variable":"ETCD_NAME"}'
  - id: v2_flag_gone
    signs: ['flag provided but not defined: -enable-v2 | flag provided but not defined: -experimental-enable-v2v3 | --enable-v2 and --v2-deprecation']
    breaks: dcs
    says: 'etcd does not start with the v2 API switched on: 3.6 no longer has it, and `v2-deprecation` can forbid it in 3.5.'
    advice: Move Patroni from its `etcd` section to `etcd3` while the cluster is paused, since the two APIs share no keys, and drop `enable-v2`. Until then, stay on etcd 3.5 without `v2-deprecation`.
    example: 'flag provided but not defined: -enable-v2'
  - id: unknown_flag
    signs: ['^flag provided but not defined: | is not a valid flag']
    breaks: dcs
    says: 'etcd does not start: its command line has a flag or a stray word that this version does not know.'
    advice: Compare the word in the line with `etcd --help` and correct or drop it. Write booleans as `--flag=true` and lists without spaces.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:66","msg":"failed to verify flags","error":"''true'' is not a valid flag"}'
  - id: advertise_missing
    signs: ['--advertise-client-urls is required when | ^advertise client URLs are not set | this etcd process must advertise accessible url']
    breaks: dcs
    says: 'etcd does not start: `listen-client-urls` is set without `advertise-client-urls`.'
    advice: Set `advertise-client-urls` to the URL at which the Patroni hosts reach this member, such as `http://HOST:2379`.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:66","msg":"failed to verify flags","error":"--advertise-client-urls is required when --listen-client-urls is set explicitly"}'
  - id: listen_needs_ip
    signs: ['expected IP in URL for binding']
    breaks: dcs
    says: 'etcd does not start: a listen URL has a host name.'
    advice: Use an IP address of this host, or 0.0.0.0, in `listen-client-urls`, `listen-peer-urls` and `listen-metrics-urls`; names belong in the advertise settings.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:66","msg":"failed to verify flags","error":"expected IP in URL for binding (http://etcd1:2380)"}'
  - id: bad_url
    signs: ['URL scheme must be http, https, unix | URL address does not have the form | URL must not contain a path | no valid URLs given | first path segment in URL cannot contain colon | -advertise- … must be … host:port | ^unexpected error setting up … -urls: | ^failed NewURLs']
    breaks: dcs
    says: 'etcd does not start: a URL in its settings is malformed.'
    advice: Write each URL as `http://HOST:PORT` or `https://HOST:PORT`, without a trailing slash, separated by commas without spaces; entries of `initial-cluster` are `NAME=URL`.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"error setting up initial cluster: URL must not contain a path: http://etcd1:2380/"}'
  - id: same_url_twice
    signs: ['cannot bind both --']
    breaks: dcs
    says: 'etcd does not start: its gRPC and HTTP client listeners have the same URL.'
    advice: Give `listen-client-http-urls` a port of its own, or drop it so that `listen-client-urls` serves both.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"cannot bind both --listen-client-urls and --listen-client-http-urls on the same url http://10.0.0.1:2379"}'
  - id: bad_timeouts
    signs: ['--heartbeat-interval must be | --election-timeout must be | --election-timeout[']
    breaks: dcs
    says: 'etcd does not start: its heartbeat interval and election timeout are out of range.'
    advice: Set `election-timeout` to at least five times `heartbeat-interval` and at most 50000, alike on all members. Both are milliseconds; the defaults are 1000 and 100.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:66","msg":"failed to verify flags","error":"--election-timeout[1000ms] should be at least as 5 times as --heartbeat-interval[500ms]"}'
  - id: bad_cluster_state
    signs: ['unexpected clusterState | invalid value … ETCD_INITIAL_CLUSTER_STATE | invalid value … for flag -initial-cluster-state']
    breaks: dcs
    says: 'etcd does not start: `initial-cluster-state` has an unknown value.'
    advice: Set `initial-cluster-state` to `existing` to join a running cluster, or to `new` for the first start of a whole cluster.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:66","msg":"failed to verify flags","error":"unexpected clusterState \"exists\""}'
  - id: bad_compaction
    signs: ['unknown auto-compaction-mode | undefined auto-compaction-mode | --auto-compaction-mode is undefined | error parsing CompactionRetention']
    breaks: dcs
    says: 'etcd does not start: its automatic compaction is set wrongly.'
    advice: Set `auto-compaction-mode` to `periodic` with an `auto-compaction-retention` such as `1h` (there is no unit for days), or to `revision` with a number.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"error parsing CompactionRetention: time: unknown unit \"d\" in duration \"1d\""}'
  - id: bad_logging
    signs: ['--logger=capnslog is removed | --logger=capnslog supports only | unknown logger option | --log-outputs requires a single file path | multi logoutput for | running with systemd/journal but other | log rotation config: | can''t find journal ( | unknown log format: | unknown log level: | unknown log-output | both ''--log-output'' and | either ''--log-output'' or | only set --log-outputs']
    breaks: dcs
    says: 'etcd does not start: its logging is set wrongly.'
    advice: 'Correct the log setting that the line names; `logger: zap`, `log-level: info` and `log-outputs: [stderr]` without log rotation work from 3.4 on.'
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:66","msg":"failed to verify flags","error":"--logger=capnslog is removed in v3.5"}'
  - id: old_and_new_flag
    signs: ['cannot specify both flags: -- | cannot set -- … at the same time, please use -- | both --experimental- … flags are set']
    breaks: dcs
    says: 'etcd does not start: an experimental setting and its successor are both given.'
    advice: Drop the `experimental-` setting that the line names and keep its successor.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:66","msg":"failed to verify flags","error":"cannot set --experimental-corrupt-check-time and --corrupt-check-time at the same time, please use --corrupt-check-time only"}'
  - id: bad_feature_gate
    signs: ['unrecognized feature gate: | cannot set feature gate | requires enabling feature gate | requires experimental-enable-lease-checkpoint']
    breaks: dcs
    says: 'etcd does not start: a feature is unknown to this version, cannot be changed, or needs another one.'
    advice: Drop the feature that the line names from `feature-gates` or the flags, or switch on the one it needs; `etcd --help` lists them.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:66","msg":"failed to verify flags","error":"enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint"}'
  - id: bad_config_file
    signs: ['error converting YAML to JSON | error unmarshaling JSON']
    breaks: dcs
    says: 'etcd does not start: its configuration file is not valid YAML, or a value has the wrong type.'
    advice: 'Correct the named line or key in the file of `--config-file`. It takes `key: value`, not ETCD_ variables; URL lists are one comma-separated string, and `auto-compaction-retention` needs quotes.'
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:66","msg":"failed to verify flags","error":"error converting YAML to JSON: yaml: line 7: did not find expected key"}'
  - id: unsupported_architecture
    signs: ['^Refusing to run etcd on unsupported architecture | etcd on unsupported platform without ETCD_UNSUPPORTED_ARCH']
    breaks: dcs
    says: This etcd build does not start on this processor architecture.
    advice: Set `ETCD_UNSUPPORTED_ARCH` to the architecture in the line, or use a release that supports it (arm64 from 3.5 on).
    example: 'etcd on unsupported platform without ETCD_UNSUPPORTED_ARCH=arm64 set'
  - id: descriptor_limit
    signs: ['^file descriptor limit … of etcd process is too low']
    breaks: dcs
    says: 'etcd does not start: it may open too few files.'
    advice: Raise `LimitNOFILE` in etcd's unit, or the container's `nofile` limit.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/etcd.go:720","msg":"file descriptor limit of etcd process is too low; please set higher"}'
  - id: bad_auth_token
    signs: ['^problem loading JWT options | ^invalid token option | ^invalid token specific option | ^unknown token specific option | ^unknown token type | ^failed to create token provider | auth: invalid auth options | auth: invalid auth signature method | auth: missing key data | ^failed to read … key ( … for jwt | ^failed to parse public key ( | ^failed to parse private key (']
    breaks: dcs
    says: 'etcd does not start: `auth-token` is invalid or its keys cannot be read.'
    advice: Set `auth-token` to `simple` or to `jwt,pub-key=FILE,priv-key=FILE,sign-method=RS256`, with key files that etcd's user can read.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/server.go:371","msg":"failed to create token provider","error":"auth: invalid auth options"}'

  # Versions
  - id: binary_too_old
    signs: ['invalid downgrade; | cluster cannot be downgraded (current version | unsupported storage version | ^Failed to validate schema | hanging major storage version is not supported | ^discovery failed … version … is not supported | ^bootstrap failed … version … is not supported']
    breaks: dcs
    says: 'etcd does not start: its version does not fit that of its data or cluster, usually because it is older.'
    advice: Install the etcd minor version that this member last ran. Going back takes `etcdctl downgrade enable` beforehand, and then exactly the target version.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"membership/downgrade.go:70","msg":"invalid downgrade; server version is lower than determined cluster version"}'
  - id: version_cannot_join
    signs: ['incompatible with current running cluster | ^cluster version of remote member is not compatible | ^the running cluster version(']
    breaks: dcs
    says: 'This etcd member cannot join: its version does not fit the cluster''s, or no member told it that version.'
    advice: Query a running member from this host with `curl PEER_URL/version`, and install the minor version shown as `etcdcluster`.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"incompatible with current running cluster"}'
  - id: versions_incompatible
    signs: ['^failed version compatibility check | ^failed to check version compatibility | ^request version incompatibility | due to server version incompatibility | ^request sent was ignored by peer']
    says: Two etcd members ignore each other because their versions are too far apart.
    advice: Compare `etcd --version` on all members and give the odd one the others' minor version; upgrade by one minor version at a time.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"rafthttp/stream.go:642","msg":"request sent was ignored by remote peer due to server version incompatibility","error":"incompatible version"}'
  - id: versions_mixed
    signs: ['^leader found higher-versioned member | ^the local etcd version … is not up-to-date | ^member … has a higher version | ^remotes server has mismatching etcd version | ^failed to get downgrade enabled status | ^failed to convert response']
    rank: harmless
    says: etcd's members run different versions or could not compare them, as during a rolling upgrade.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"version/monitor.go:176","msg":"leader found higher-versioned member"}'
  - id: v2_content
    signs: ['^illegal v2store content | detected disallowed custom content in v2store | ^detected disallowed v2 WAL']
    breaks: dcs
    says: 'etcd does not start: its data holds keys of the v2 API, which 3.6 and `v2-deprecation: write-only` refuse.'
    advice: Run this member on 3.5 again, without `v2-deprecation`, and move Patroni from `etcd` to `etcd3` while the cluster is paused. The upgrade works only once `etcdutl check v2store` finds no v2 content.
    example: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/bootstrap.go:409","msg":"illegal v2store content","error":"detected disallowed custom content in v2store for stage --v2-deprecation=write-only"}'
  - id: v2_content_noted
    signs: ['^detected custom v2store content']
    rank: harmless
    says: etcd holds keys of the v2 API, which works up to 3.5 but not in 3.6.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"storage/util.go:49","msg":"detected custom v2store content. Etcd v3.5 is the last version allowing to access it using API v2. Please remove the content."}'

  # TLS
  - id: certificate_usage
    messages: [refused_certificate]
    signs: ['incompatible key usage']
    says: etcd refused a certificate that is not issued for clients. Its own also serves as one, towards other members and for the gateway that Patroni uses.
    advice: Issue etcd's server and peer certificates with both `serverAuth` and `clientAuth`, and Patroni's with `clientAuth`. `openssl x509 -noout -ext extendedKeyUsage -in FILE` shows what one has.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/config_logging.go:161","msg":"rejected connection","remote-addr":"10.0.0.7:41280","server-name":"","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}'
  - id: certificate_not_sent
    session: true
    messages: [refused_certificate]
    signs: ['client didn''t provide a certificate']
    says: etcd requires a client certificate, and the caller sent none.
    advice: 'Give the client at the address in the line a certificate from etcd''s CA: `cert` and `key` in Patroni''s `etcd3` section, or `--cert` and `--key` for etcdctl. Setting `trusted-ca-file` alone makes etcd require one.'
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/config_logging.go:161","msg":"rejected connection","remote-addr":"10.0.0.7:41280","server-name":"","error":"tls: client didn''t provide a certificate"}'
  - id: certificate_expired
    messages: [refused_certificate]
    signs: ['certificate has expired or is not yet valid']
    says: etcd refused a certificate that has expired or is not valid yet.
    advice: Check the clock, and the caller's certificate and its CA with `openssl x509 -noout -dates -in FILE`; renew what has expired. etcd picks up its own renewed certificate by itself, but a new CA file only at a restart.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/config_logging.go:161","msg":"rejected connection","remote-addr":"10.0.0.7:41280","server-name":"","error":"tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2025-08-10T21:57:31Z is after 2025-08-09T10:00:00Z"}'
  - id: certificate_refused_by_caller
    messages: [refused_certificate]
    signs: ['remote error: tls:']
    rank: symptom
    says: The caller did not accept etcd's certificate.
    advice: Check with `openssl x509 -noout -text -in FILE` that etcd's certificate is in date and names the address that the caller uses, and give the caller its CA (`cacert` in Patroni, `peer-trusted-ca-file` in etcd).
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/config_logging.go:161","msg":"rejected connection","remote-addr":"10.0.0.7:41280","server-name":"","error":"remote error: tls: bad certificate"}'
  - id: certificate_refused
    messages: [refused_certificate]
    rank: symptom
    advice: Verify the caller's certificate against etcd's `trusted-ca-file` (`peer-trusted-ca-file` for members) with `openssl verify -CAfile CA CERT`, and reissue it or correct the CA file.
  - id: peer_certificate_address
    messages: [rejected_connection]
    signs: ['does not match any of DNSNames']
    says: etcd refused another member because its certificate does not cover the address it connects from.
    advice: Add that source IP address to the subject alternative names of the caller's peer certificate, or make one of its DNS names resolve to it; NAT or a second interface changes the address.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/config_logging.go:161","msg":"rejected connection","remote-addr":"10.0.0.7:41280","server-name":"","error":"tls: \"10.0.0.7\" does not match any of DNSNames [\"etcd2\"]"}'
  - id: plain_caller
    session: true
    messages: [rejected_connection]
    signs: ['first record does not look like a TLS handshake | oversized record received']
    says: Something speaks plain HTTP to a TLS port of etcd.
    advice: 'Switch the caller at the address in the line to HTTPS: `protocol: https` in Patroni''s `etcd3` section, or `https://` in etcdctl''s endpoints and in probes. Members use the URLs of `etcdctl member list`; `member update` changes them.'
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/config_logging.go:161","msg":"rejected connection","remote-addr":"10.0.0.7:41280","server-name":"","error":"tls: first record does not look like a TLS handshake"}'
  - id: tls_nothing_in_common
    session: true
    messages: [rejected_connection]
    signs: ['no cipher suite supported by both | client offered only unsupported versions']
    says: etcd and a caller have no TLS version or cipher in common.
    advice: Update the TLS library of the client at the address in the line, or widen etcd's `cipher-suites` and `tls-min-version`. A security scanner needs no action.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/config_logging.go:161","msg":"rejected connection","remote-addr":"10.0.0.7:41280","server-name":"","error":"tls: no cipher suite supported by both client and server"}'
  - id: certificate_not_allowed
    signs: ['client certificate authentication failed | CommonName authentication failed | transport: certificate serial … revoked']
    says: etcd refused a certificate whose name is not allowed or that is revoked.
    advice: Give the caller a certificate that fits etcd's `peer-cert-allowed-cn`, `peer-cert-allowed-hostname` or `client-cert-allowed-hostname` and is not in its `client-crl-file` or `peer-crl-file`.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/config_logging.go:161","msg":"rejected connection","remote-addr":"10.0.0.7:41280","server-name":"","error":"client certificate authentication failed"}'
  - id: certificate_not_allowed_text
    messages: [rejected_connection]
    signs: ['client certificate authentication failed | CommonName authentication failed | transport: certificate serial … revoked']
    says: etcd refused a certificate whose name is not allowed or that is revoked.
    advice: Give the caller a certificate that fits etcd's `peer-cert-allowed-cn`, `peer-cert-allowed-hostname` or `client-cert-allowed-hostname` and is not in its `client-crl-file` or `peer-crl-file`.
    example: '2021-03-04 05:06:07.890123 I | embed: rejected connection from "10.0.0.7:41280" (error "client certificate authentication failed", ServerName "")'
  - id: plain_peer
    messages: [peer_inactive, failed_on_stream, failed_reach_url, failed_reach_url_text, failed_get_version, failed_get_version_text, prober_unhealthy, prober_unhealthy_text]
    signs: ['server gave HTTP response to HTTPS client | first record does not look like a TLS handshake | malformed HTTP response']
    says: One etcd member uses TLS on the peer port and the other does not.
    advice: Make the scheme in that member's `listen-peer-urls` agree with its peer URL in `etcdctl member list`. After the first start, only `etcdctl member update ID --peer-urls=URL` changes the listed one.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"rafthttp/probing_status.go:69","msg":"prober detected unhealthy status","error":"http: server gave HTTP response to HTTPS client"}'
  - id: gateway_handshake
    signs: ['addrConn.createTransport failed to connect … authentication handshake failed | addrConn.createTransport failed to connect … remote error: tls: | Failed to dial … authentication handshake failed']
    says: A gRPC client failed the TLS handshake with etcd. In etcd's own log, that is the gateway which serves Patroni.
    advice: 'Check that etcd''s `cert-file` is in date, is signed by a CA in `trusted-ca-file` and allows `clientAuth` besides `serverAuth`: the gateway presents it to etcd itself.'
    example: 'WARNING: 2020/03/04 05:06:07 grpc: addrConn.createTransport failed to connect to {127.0.0.1:2379  <nil> 0 <nil>}. Err :connection error: desc = "transport: authentication handshake failed: remote error: tls: bad certificate". Reconnecting...'
  - id: gateway_reconnecting
    signs: ['addrConn.createTransport failed to connect | addrConn.resetTransport failed to create client transport | Failed to dial … grpc: the connection is closing']
    rank: harmless
    says: etcd's internal gRPC client lost its connection, as it does when etcd stops.
    example: 'WARNING: 2025/08/10 21:57:31 [core] grpc: addrConn.createTransport failed to connect to {0.0.0.0:2379 0.0.0.0:2379 <nil> 0 <nil>}. Err: connection error: desc = "transport: Error while dialing dial tcp 0.0.0.0:2379: operation was canceled". Reconnecting...'
  - id: tls_files_unset
    signs: ['KeyFile and CertFile are not presented | CertFile must both be present | TLS key/cert (--cert-file, --key-file) must be provided']
    breaks: dcs
    says: 'etcd does not start: it has an https URL or half a key pair, but not both a certificate and a key.'
    advice: Set `cert-file` and `key-file` for client URLs, `peer-cert-file` and `peer-key-file` for peer URLs. In a YAML file both pairs are `cert-file` and `key-file`, under `client-transport-security` and `peer-transport-security`.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"cannot listen on TLS for 10.0.0.1:2380: KeyFile and CertFile are not presented"}'
  - id: key_pair_unusable
    signs: ['tls: private key does not match public key | tls: private key type does not match | tls: failed to find … PEM | tls: failed to parse private key | tls: found a certificate rather than a key']
    breaks: dcs
    says: 'etcd cannot use its certificate and key: they are no pair, are swapped, or are not plain PEM.'
    advice: Point `cert-file` and `key-file` (and the `peer-` ones) at a PEM certificate and its unencrypted key. `openssl x509 -noout -pubkey -in CERT` and `openssl pkey -pubout -in KEY` must print the same.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"tls: private key does not match public key"}'
  - id: key_pair_unusable_text
    messages: [refused_certificate, rejected_connection]
    signs: ['tls: private key does not match public key | tls: private key type does not match | tls: failed to find … PEM | tls: failed to parse private key | tls: found a certificate rather than a key']
    breaks: dcs
    says: 'etcd cannot use its certificate and key: they are no pair, are swapped, or are not plain PEM.'
    advice: Point `cert-file` and `key-file` (and the `peer-` ones) at a PEM certificate and its unencrypted key. `openssl x509 -noout -pubkey -in CERT` and `openssl pkey -pubout -in KEY` must print the same.
    example: '2021-03-04 05:06:07.890123 C | etcdmain: tls: private key does not match public key'
  - id: bad_tls_settings
    signs: ['unexpected TLS cipher suite | unexpected TLS version | min version ( … is greater than max version | cipher suites cannot be configured when only TLS1.3 | TLSInfo.CipherSuites is already specified']
    breaks: dcs
    says: 'etcd does not start: its TLS versions or ciphers are invalid.'
    advice: Use `TLS1.2` or `TLS1.3` for `tls-min-version` and `tls-max-version`, in that order, and Go's names in `cipher-suites`; with TLS 1.3 alone, leave `cipher-suites` unset.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:66","msg":"failed to verify flags","error":"cipher suites cannot be configured when only TLS1.3 is enabled"}'
  - id: allowed_names_conflict
    signs: ['AllowedCN … are mutually exclusive | AllowedHostname … are mutually exclusive']
    breaks: dcs
    says: 'etcd does not start: certificates are restricted by name in two ways at once.'
    advice: Keep only one of `peer-cert-allowed-cn` and `peer-cert-allowed-hostname`.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"AllowedCNs and AllowedHostnames are mutually exclusive (cns=[\"etcd\"], hostnames=[\"etcd1\"])"}'

  # Logins and clients
  - id: login_failed
    session: true
    signs: ['^invalid authentication was requested | ^invalid authentication request to user | auth: incorrect password for user | "msg":"incorrect password" | authentication failed, invalid user ID or password']
    says: 'etcd refused a login: the user or the password is wrong.'
    advice: Correct `username` and `password` in the client (Patroni's `etcd3` or `etcd` section), or set the password anew with `etcdctl user passwd USER`.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/v3_server.go:631","msg":"invalid authentication was requested","user":"patroni","error":"auth: authentication failed, invalid user ID or password"}'
  - id: user_unknown
    signs: ['^cannot find a user for permission check | ^invalid user name … for permission checking | auth: invalid user name | ^''has-role'' requested for non-existing user | ^tried to check user … has role | ^user doesn''t exist | ^failed to create a merged permission | ^failed to create a unified permission']
    says: A client acts as an etcd user that does not exist; with client certificates, the common name is the user.
    advice: Compare the name with `etcdctl user list`, and create it with `etcdctl user add` and `user grant-role`, or give the client other credentials.
    example: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"auth/store.go:885","msg":"cannot find a user for permission check","user-name":"patroni"}'
  - id: access_denied
    session: true
    signs: ['auth: permission denied | etcdserver: permission denied | ^invalid access for | ^a user does not have root role | does not have the … role for resource']
    says: etcd refused a request because the client's user lacks the right.
    advice: See the user's roles with `etcdctl user get USER`. Patroni's needs `etcdctl role grant-permission ROLE --prefix=true readwrite /NAMESPACE/SCOPE/`; administration needs the root role.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"txn/util.go:47","msg":"failed to apply request","error":"auth: permission denied"}'
  - id: login_missing
    session: true
    signs: ['auth: user name is empty | ^retrying of unary invoker failed … user name is empty | Error: etcdserver: user name is empty']
    says: etcd has authentication on, and a client sent a request without logging in.
    advice: Set `username` and `password` in Patroni's `etcd3` section, or give etcdctl `--user`.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"txn/util.go:47","msg":"failed to apply request","error":"auth: user name is empty"}'
  - id: gateway_common_name
    signs: ['^ignoring common name in gRPC-gateway proxy request']
    says: A request through etcd's gateway came without a login; a certificate's common name does not count as one there.
    advice: Set `username` and `password` in Patroni's `etcd3` section, and use a client certificate without a common name.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"auth/store.go:1038","msg":"ignoring common name in gRPC-gateway proxy request"}'
  - id: host_not_listed
    signs: ['to prevent DNS rebinding attacks']
    says: etcd refused a request that was addressed to a host name outside its `host-whitelist`.
    advice: Add the name to `host-whitelist` if your clients use it, or let them connect over TLS.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/serve.go:460","msg":"rejecting HTTP request to prevent DNS rebinding attacks","host":"etcd1"}'
  - id: request_too_large
    session: true
    signs: ['etcdserver: request is too large']
    says: etcd refused a request above its size limit, 1.5 MiB by default.
    advice: Make the value smaller (for Patroni's history, set `max_timelines_history`), or raise `max-request-bytes` on all members.
    example: 'Error: etcdserver: request is too large'

  # Fallbacks: starting
  - id: cannot_listen
    signs: ['listen tcp … bind: | ^creating peer listener failed | ^closing peer listener | ^closing client listener']
    rank: symptom
    breaks: dcs
    says: 'etcd does not start: it cannot open its client or peer port.'
    advice: Check that `listen-client-urls` and `listen-peer-urls` have only addresses of this host and do not overlap, that their TLS files are readable, and with `ss -ltnp` that no other etcd holds the ports.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"listen tcp 0.0.0.0:2380: bind: address already in use"}'
  - id: directory_unusable
    signs: ['cannot access data directory: | cannot access member directory: | cannot write to WAL directory: | cannot write to member directory: | ^failed to list data directory | ^error listing data dir | ^failed to create snapshot directory | ^create snapshot directory error | ^failed to create WAL | ^create wal error | ^failed to create a temporary WAL directory | an initial WAL file | ^failed to rename the temporary WAL directory | ^failed to … the parent data directory | ^failed to open database | ^cannot open database at']
    rank: symptom
    breaks: dcs
    says: 'etcd cannot run: it cannot open or create the files in its data directory.'
    advice: 'Check that etcd''s `data-dir` is mounted, writable and not full, and that etcd''s user owns all of it; after a run or restore as root, use `chown -R etcd: DATA_DIR`. Leave its files in place.'
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"cannot access data directory: open /var/lib/etcd/.touch: permission denied"}'
  - id: auto_tls_failed
    signs: ['^failed to get … self-signed certs | ^could not get certs ( | initialize self-signed client cert | ^cannot generate cert | ^cannot create cert directory | ^cannot generate random number | ^cannot generate ECDSA key | ^cannot generate x509 certificate | ^cannot cert file | ^cannot key file']
    rank: symptom
    breaks: dcs
    says: 'etcd does not start: it cannot create the certificates for `auto-tls` or `peer-auto-tls`.'
    advice: Let etcd's user write to `fixtures` in its data directory, and keep `self-signed-cert-validity` above 0.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/etcd.go:540","msg":"failed to get peer self-signed certs","error":"mkdir /var/lib/etcd/fixtures: permission denied"}'
  - id: tls_files_unreadable
    signs: ['^failed to find peer cert files | ^failed to find client cert files | ^failed to create peer certificate | ^failed to create client certificate']
    says: etcd cannot load its certificate or key, which it does for every new TLS connection.
    advice: Put a matching certificate and key back at the paths in the line, readable by etcd's user; no restart is needed.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"transport/listener.go:478","msg":"failed to find peer cert files","error":"open /etc/etcd/peer.crt: no such file or directory"}'
  - id: serving_failed
    signs: ['^listener failed | ^setting up serving from embedded etcd failed | secure grpc server due to error | ^grpc gateway failed to dial | ^registerGateway failed | ^Configure http … server failed | ^failed to setup grpc-gateway client']
    rank: symptom
    breaks: dcs
    says: etcd cannot serve one of its ports and is exiting.
    advice: Check the listen URLs and TLS files against the line's error, then start etcd again. If `cipher-suites` is set, HTTP/2 needs an ECDHE cipher with AES_128_GCM_SHA256 in it.
    example: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/serve.go:274","msg":"Configure https server failed","error":"http2: TLSConfig.CipherSuites is missing an HTTP/2-required AES_128_GCM_SHA256 cipher"}'
  - id: systemd_not_told
    signs: ['^failed to notify systemd for readiness']
    rank: symptom
    says: etcd could not tell systemd that it is ready, so systemd may end it when the start times out.
    advice: Let the unit run etcd directly with `Type=notify`, or use `Type=simple` if etcd runs in a container that cannot reach `NOTIFY_SOCKET`.
    example: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/main.go:47","msg":"failed to notify systemd for readiness","error":"dial unixgram /run/systemd/notify: connect: no such file or directory"}'
  - id: host_unresolved
    signs: ['^failed to resolve URL Host | ^failed to parse URL Host | netutil: could not resolve host | during tcp resolving']
    rank: symptom
    says: The host name of an etcd member does not resolve, which holds up this member's start.
    advice: Test the name with `getent hosts NAME` on this host, and correct DNS, /etc/hosts or `initial-cluster`. A container's name resolves only while it runs.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"netutil/netutil.go:123","msg":"failed to resolve URL Host","error":"lookup etcd2 on 127.0.0.11:53: no such host"}'
  - id: discovery_unreachable
    signs: ['^failed to get from discovery server | ^error while waiting for peers | ^failed to get cluster … from discovery service | ^failed to register members itself | ^retry connecting to discovery service | ^failed to validate discovered endpoints']
    rank: symptom
    says: etcd gets no answer from its discovery service, or from the members it found.
    advice: Check that this host reaches the address in `discovery`, `discovery-endpoints` or `discovery-srv`, or list the members in `initial-cluster` instead.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"v3discovery/discovery.go:238","msg":"failed to get cluster size from discovery service","error":"context deadline exceeded"}'

  # Fallbacks: storage
  - id: write_failed
    signs: ['^failed to save Raft | ^failed to save hard state | ^failed to save state and entries | raft save state and entries | ^failed to sync Raft snapshot | ^failed to release Raft wal | ^failed to release wal | ^failed to save snapshot | ^save snapshot error | ^failed to write a snap file | ^failed to commit tx | ^cannot commit tx | ^failed to begin tx | ^cannot begin tx | ^failed to rollback tx | ^cannot rollback tx | ^failed to write to a bucket | ^cannot put key into bucket | ^failed to create a bucket | ^cannot create bucket | ^failed to purge snap | ^failed to purge wal file | allocate space when creating | ^failed to rename tmp database | ^cannot rename database ( | ^failed to close tmp database | ^failed to close database | ^cannot close database ( | ^failed to close Raft storage | ^raft close storage error | ^failed to … WAL during | ^failed to fsync database directory']
    rank: symptom
    breaks: dcs
    says: etcd cannot write to its data directory, which makes it exit.
    advice: Check the volume of etcd's `data-dir` with `df -h`, `df -i` and `dmesg`, and that etcd's user owns it, then start etcd again. Leave the files in it as they are.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"backend/batch_tx.go:282","msg":"failed to commit tx","error":"input/output error"}'
  - id: wal_repair_failed
    signs: ['^failed to repair | ^WAL error ( … cannot be repaired | ^could not repair | wal/repair.go … failed to']
    rank: symptom
    breaks: dcs
    says: etcd could not cut off the torn end of its write-ahead log and does not start.
    advice: Make room for a copy of the last WAL file, let etcd's user write to `member/wal`, and start etcd again. If it still fails and the other members are healthy and a majority, move its data directory aside and add it anew.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/bootstrap.go:634","msg":"failed to repair WAL","error":"unexpected EOF"}'
  - id: snapshot_not_loaded
    signs: ['^failed to recover from snapshot | ^recovered store from snapshot error | ^recovering backend from snapshot error | panic: failed to recover v3 backend | ^failed to open snapshot backend | ^failed to restore mvcc store | ^failed to restore alarm store | ^failed to restore v2 store | ^restore KV error | ^restore alarms error | ^recovery store error | ^checkInitialHashKV failed']
    rank: symptom
    breaks: dcs
    says: This etcd member cannot load or verify its data and is exiting.
    advice: 'Keep its files and look for disk errors with `dmesg`. If the other members are healthy and a majority, replace this one: `etcdctl member remove`, move its data directory aside, `etcdctl member add`, start it with `initial-cluster-state: existing`.'
    example: '{"level":"panic","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/bootstrap.go:405","msg":"failed to recover from snapshot","error":"unexpected end of JSON input"}'
  - id: defragmentation_failed
    signs: ['^failed to defragment | ^failed to remove db.tmp after defragmentation']
    rank: symptom
    says: etcd could not defragment its database, so the file keeps its size.
    advice: Make room for a second copy of `member/snap/db` on its volume, then repeat `etcdctl defrag --command-timeout=60s`, one member at a time.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"v3rpc/maintenance.go:122","msg":"failed to defragment","error":"write /var/lib/etcd/member/snap/db.tmp.52: no space left on device"}'
  - id: compaction_failed
    signs: ['^failed auto periodic compaction | ^failed auto revision compaction | ^Failed compaction | ^compaction encountered error']
    rank: symptom
    says: etcd could not compact its history; if that goes on, its database grows towards the quota.
    advice: Check with `etcdctl endpoint status --endpoints=ALL_URLS -w table` that etcd has a leader and how large its database is. Automatic compaction is tried again by itself.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"v3compactor/periodic.go:154","msg":"failed auto periodic compaction","error":"etcdserver: request timed out"}'
  - id: housekeeping_failed
    signs: ['^failed to remove file | ^remove file failed | ^failed to lock file | ^failed to unlock/close | when purging file ( | ^failed to read files | ^failed to remove temp | ^failed to remove orphaned .snap.db | ^failed to … broken snap | ^cannot rename broken snapshot file | ^failed to read a snap file | snap: cannot read file | ^failed to close WAL | ^failed to unlock during closing wal | ^failed to close: | ^failed to close snapshot | ^error closing snapshot']
    rank: symptom
    says: etcd could not read, close or clear away one of its files.
    advice: Check that etcd's user owns everything under `data-dir`, that no cleanup job touches it, and that `dmesg` shows no disk errors.
    example: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"fileutil/purge.go:77","msg":"failed to remove file","error":"remove /var/lib/etcd/member/snap/0000000000000002-00000000000186a1.snap: permission denied"}'
  - id: proxy_list_not_saved
    signs: ['^proxy failed to marshal peer URLs | ^proxy failed to … cluster file | ^proxy: error on']
    rank: symptom
    says: etcd runs as a v2 proxy and could not save its list of members.
    advice: Let etcd's user write to the `proxy` folder in `data-dir`, and check its volume with `df -h`.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:360","msg":"proxy failed to write cluster file","error":"open /var/lib/etcd/proxy/cluster.bak: permission denied"}'
  - id: storage_exit
    messages: [fatal]
    signs: ['failed to detach old lease from a key | failed to remove db.tmp | failed to hash kv store | unexpected panic during defrag']
    rank: symptom
    breaks: dcs
    says: etcd is exiting because an operation on its database failed.
    advice: Check the volume of `data-dir` with `df -h` and `dmesg`, start etcd again, and compare the members with `etcdctl endpoint hashkv --cluster`.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"mvcc/kvstore_txn.go:235","msg":"failed to detach old lease from a key","error":"lease not found"}'
  - id: data_doubtful
    signs: ['^failed to attach a lease | ^unexpected Attach error | ^failed to detach old lease from a key | ^unexpected error from lease detach | mvcc: cannot detach | ^tombstone encountered error | ^failed to check hash KV | ^failed to get hashKV | ^failed to marshal hashKV | ^failed to hash kv store']
    rank: symptom
    says: This etcd member found a key that does not fit its lease or index, or could not verify its data.
    advice: Compare the members with `etcdctl endpoint hashkv --cluster --rev=REVISION`. If the hashes agree, the keys are intact; if not, save a snapshot of a member of the majority before anything else.
    example: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"mvcc/kvstore.go:400","msg":"failed to attach a lease","error":"lease not found"}'

  # Fallbacks: members and requests
  - id: snapshot_transfer
    signs: ['^failed to send database snapshot | ^database snapshot [index: … failed to be sent out | ^failed to write database snapshot out | ^failed to save incoming database snapshot | ^failed to save KV snapshot | ^snapshotting taking too long to transfer | ^snapshotting is taking more than | ^failed to fsync snap directory']
    rank: symptom
    says: A copy of etcd's database, for a lagging member or a backup, failed or is slow.
    advice: Check that the receiver runs and has room for the whole database, and that the network between the two is steady. etcd's leader tries again for a member by itself.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"rafthttp/snapshot_sender.go:101","msg":"failed to send database snapshot","error":"ioutil: short read"}'
  - id: member_stalls
    signs: ['since receiving buffer is full | A tick missed to fire | ^timed out sending read state']
    rank: symptom
    says: This etcd member does not keep up with its Raft messages.
    advice: Check this host's disk with `iostat -x 1` and its CPU and swapping with `vmstat 1`; give etcd a fast disk of its own and lift any CPU limit.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"rafthttp/stream.go:530","msg":"dropped internal Raft message since receiving buffer is full (overloaded network)"}'
  - id: peer_traffic_broken
    signs: ['^dropped … since sending buffer is full | ^failed to read Raft message | ^failed to read raft message | ^failed to decode Raft message | ^failed to decode raft message | ^failed to get cluster response | ^could not get cluster response from | ^failed to read body of | ^could not read the body of cluster response | ^failed to read out the response body | ^failed to get cluster from remote peers | ^peer … became inactive']
    rank: symptom
    says: An exchange with another etcd member failed or broke off.
    advice: See with `etcdctl endpoint status --endpoints=ALL_URLS` which member is away, and start it. If all run, check the firewall and packet loss between them on port 2380.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/cluster_util.go:86","msg":"failed to get cluster response","error":"Get \"http://etcd2:2380/members\": dial tcp 10.0.0.2:2380: connect: connection refused"}'
  - id: peer_traffic_garbled
    signs: ['unmarshal cluster response | ^failed to parse cluster ID | ^could not parse the cluster ID | ^failed to unmarshal response | ^failed to unmarshal the response body | ^failed to unmarshal request | ^failed to unmarshal Raft message | ^failed to unmarshal raft message | ^unexpected Raft message type | ^unexpected raft message type | ^failed to parse … version of remote member | ^cannot understand the … version of member']
    rank: symptom
    says: etcd cannot make sense of what it got from a peer address.
    advice: Check with `curl PEER_URL/members` that each peer URL leads straight to an etcd peer port (2380), not to the client port or a proxy; list the members in `NO_PROXY` if etcd has `HTTP_PROXY` set.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/cluster_util.go:101","msg":"failed to unmarshal cluster response","error":"invalid character ''p'' after top-level value"}'
  - id: member_change_failed
    signs: ['^failed to add a member | ^failed to remove a member | ^failed to update a member | ^failed to promote a member | ^error adding member | ^error removing member | ^error updating member | ^error promoting member | etcdserver: Peer URLs already exists | etcdserver: member not found | etcdserver: too many learner members']
    rank: symptom
    says: A change of etcd's members failed.
    advice: 'Compare the request with `etcdctl member list -w table`: the ID must exist, a new peer URL must be unused, and by default there is only one learner at a time.'
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdhttp/peer.go:162","msg":"failed to promote a member","error":"membership: ID not found"}'
  - id: member_lists_differ
    signs: ['^Failed to sync learner promotion for v3store | ^failed to delete zombie member from backend']
    rank: symptom
    says: etcd could not align its two internal member lists, which matters for an upgrade to 3.6.
    advice: Run the latest 3.5 release on all members and compare `etcdctl member list` on each before upgrading to 3.6.
    example: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/server.go:1371","msg":"Failed to sync learner promotion for v3store","error":"detected member only in v3store but missing in v2store"}'
  - id: downgrade_failed
    signs: ['^reject downgrade request | ^failed to cancel downgrade | ^Cannot downgrade from | ^failed to update storage version']
    rank: symptom
    says: etcd could not take a step of a version change.
    advice: Leave the binaries as they are until `etcdctl endpoint status --endpoints=ALL_URLS -w table` shows the target storage version on every member. `etcdctl downgrade validate VERSION` accepts only the next lower minor version.
    example: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"version/monitor.go:120","msg":"failed to update storage version","error":"cannot downgrade storage, WAL contains newer entries"}'
  - id: token_invalid
    session: true
    signs: ['^failed to parse a JWT token | ^failed to parse jwt token | ^invalid JWT token | ^invalid jwt token | ^failed to obtain … claims from | ^failed to assign token for lease revoking | ^failed to generate prefix of internally used token']
    rank: symptom
    says: etcd could not verify or issue a login token.
    advice: Give all members the same `auth-token` setting and key pair, and let the client log in again.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"auth/jwt.go:66","msg":"failed to parse a JWT token","error":"crypto/rsa: verification error"}'
  - id: write_without_lease
    signs: ['^failed to apply request … lease not found']
    rank: symptom
    says: A client wrote with a lease that had expired; the keys attached to it are gone.
    advice: Look in Patroni's log just before this time for a gap or for failed requests to etcd that lasted about `ttl` seconds, and mend that stall or network fault. Patroni takes a new lease by itself.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"txn/util.go:47","msg":"failed to apply request","request":"header:<ID:7587 > put:<key:\"/service/main/members/pg1\" value_size:210 lease:7587869165839045159 >","error":"lease not found"}'
  - id: request_refused
    signs: ['^failed to apply request | ^unexpected error during readonly txn | ^unexpected error code | ^failed to bcrypt hash password | ^failed to hash password']
    rank: symptom
    says: etcd could not carry out one request and gave its client the error.
    advice: Identify the client by the key or user in the line; if it is Patroni, its log at the same time shows the effect. If all writes fail, run `etcdctl alarm list`.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"txn/util.go:47","msg":"failed to apply request","error":"auth: role not found"}'
  - id: no_agreement
    signs: ['^failed to process Raft message | ^failed to process raft message | ^failed to get read index from | ^Failed to check current member''s leadership | ^failed to update cluster version | ^error updating cluster version | ^Failed to monitor cluster version | ^v2 response error | ^unexpected v2 response error | ^got unexpected response error | ^Health check error | v2http: etcdserver: | etcdhttp: etcdserver: | ^error enabling auth | ^error disabling auth | ^error creating guest role | ^failed to create auth directories | ^failed to detect auth settings']
    rank: symptom
    says: A request or check failed in etcd, usually because it had no leader or no majority answered in time.
    advice: See with `etcdctl --endpoints=ALL_MEMBERS endpoint status -w table` whether a majority answers and has a leader, and bring back missing members. If all are there, look for `slow fdatasync` in their logs and for packet loss on port 2380.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdhttp/utils.go:71","msg":"v2 response error","internal-server-error":"etcdserver: request timed out"}'
  - id: connection_rejected
    session: true
    signs: ['^rejected connection']
    rank: symptom
    says: etcd could not set up a TLS connection with a caller.
    advice: Try the handshake from the host in the line with `openssl s_client -connect HOST:PORT -CAfile CA -cert CERT -key KEY`, and check that etcd's user can read its certificate, key and CRL files.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/config_logging.go:161","msg":"rejected connection","remote-addr":"10.0.0.7:41280","server-name":"","error":"open /etc/etcd/server.key: permission denied"}'
  - id: raft_anomaly
    signs: ['attempted to restore snapshot … should never happen | invalid format of MsgReadIndexResp | ^pending MsgReadIndex should be released only | ^unimplemented alarm deactivation | ^unimplemented alarm activation (']
    rank: symptom
    says: This etcd member skipped a Raft message that does not fit its state.
    advice: Check with `etcdctl endpoint status --endpoints=ALL_URLS -w table` that its raft index keeps up, and bring all members to the latest patch release of one minor version.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/zap_raft.go:85","msg":"91d25258d70ad868 attempted to restore snapshot as leader; should never happen"}'

  # Fallbacks: exits
  - id: bad_settings
    signs: ['^failed to verify flags | ^error verifying flags | ^invalid value … for flag - | ^invalid boolean value … for - | ^flag needs an argument: - | error setting up initial cluster']
    rank: symptom
    breaks: dcs
    says: 'etcd does not start: it cannot read its settings or rejects one of them.'
    advice: Correct the setting or file that the line names; `systemctl cat etcd` shows where they come from. With `--config-file`, etcd ignores other flags and ETCD_ variables.
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:66","msg":"failed to verify flags","error":"open /etc/etcd/etcd.yml: no such file or directory"}'
  - id: start_failed
    signs: ['^discovery failed | ^failed to start etcd | "msg":"failed to start" | "msg":"bootstrap failed"']
    rank: symptom
    breaks: dcs
    says: etcd does not start. The line's error is the reason; etcd says "discovery failed" even where no discovery is used.
    advice: Mend the file, address or setting in the line's `error`, most often a certificate or directory that etcd's user cannot read, then start etcd again; `systemctl cat etcd` shows its user and settings.
    example: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"open /etc/etcd/server.key: permission denied"}'
  - id: exited
    messages: [fatal]
    rank: symptom
    breaks: dcs
    advice: Mend the file or setting if the line names one, check `df -h` and `dmesg` on this host, and start etcd again. If it ends at the same place, keep a copy of its data directory and install the latest patch release of its minor version.
