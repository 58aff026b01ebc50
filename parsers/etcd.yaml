component: etcd
name: etcd
role: dcs
versions: "3.3 to 3.7"
programs: [etcd]
levels: {
  debug: debug, info: info, warn: warning, error: error, dpanic: panic, panic: panic, fatal: fatal,
  D: debug, I: info, N: notice, W: warning, E: error, C: fatal,
  DEBUG: debug, INFO: info, WARN: warning, WARNING: warning, ERROR: error, FATAL: fatal, PANIC: panic}

heads:
  # What is wrong with a connection that etcd turns away stands in a key of its own.
  - id: rejected_json
    json: {time: [ts], level: [level], message: [error]}
    time: '{time YYYY-MM-DDThh:mm:ss[.S]}{zone}'
    requires: [level, msg, caller, error, remote-addr, server-name, '!logging_pod']
    example: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/config_logging.go:170","msg":"rejected connection on client endpoint","remote-addr":"10.0.0.7:41280","server-name":"","error":"remote error: tls: bad certificate"}'
  # zap, the default since 3.5. `caller` tells it from other programs' JSON.
  - id: zap_json
    json: {time: [ts], level: [level], message: [msg]}
    time: '{time YYYY-MM-DDThh:mm:ss[.S]}{zone}'
    requires: [level, msg, caller, '!logging_pod']
    example: '{"level":"info","ts":"2021-09-16T05:38:00.587Z","caller":"raft/node.go:336","msg":"raft.node: 2c93ddd62e188857 lost leader 27ecc6d4a68d02f at term 899"}'
  # zap with --log-format=console: columns separated by tabs, a logger name may stand before the caller.
  - id: zap_console
    layout: '{time YYYY-MM-DDThh:mm:ss.S}{zone} {level} {skip}.go:{skip} {message}'
    example: "2025-08-10T21:57:31.402117Z\tinfo\traft/node.go:336\traft.node: 91d25258d70ad868 lost leader 8664cabc218a3ab3 at term 7"
  # capnslog, the default up to 3.4: level letter, package, text.
  - id: capnslog
    layout: '{time YYYY-MM-DD hh:mm:ss.S} {level} | {skip}: {message}'
    example: '2026-11-23 01:42:55.785426 I | etcdmain: etcd Version: 3.4.23'
  - id: capnslog_bare
    layout: '{time YYYY-MM-DD hh:mm:ss.S} {level} | {message}'
    example: '2021-03-04 05:06:07.890123 W | server is likely overloaded'
  # The raft library of 3.4 has its own logger beside capnslog.
  - id: raft
    layout: 'raft{time YYYY/MM/DD hh:mm:ss} {level}: {message}'
    example: 'raft2026/11/23 01:28:06 WARN: ade526d28b1f92f7 stepped down to follower since quorum is not active'
  - id: grpc
    layout: '{level}: {time YYYY/MM/DD hh:mm:ss} grpc: {message}'
    example: 'WARNING: 2020/03/04 05:06:07 grpc: addrConn.createTransport failed to connect to {127.0.0.1:2379  <nil> 0 <nil>}. Err: connection refused. Reconnecting...'
  # Under systemd capnslog prints neither level nor package.
  - id: journal
    layout: '{message}'
    named_only: true
    example: 'raft.node: 91d25258d70ad868 lost leader 2a0965170762fd09 at term 12269'

messages:
  # --- raft: who leads ------------------------------------------------------------------------------------------
  - id: node_elected
    meaning: This etcd member has a leader, so it can serve requests.
    versions: "3.3-3.7"
    origin: raft/node.go
    pattern: 'raft\.node: (?<id>[0-9a-f]{1,16}) elected leader (?<leader>[0-9a-f]{1,16}) at term (?<term>\d+)'
    event: dcs.leader_elected
    examples:
      - {line: 'raft2026/11/23 01:42:56 INFO: raft.node: ade526d28b1f92f7 elected leader ade526d28b1f92f7 at term 2', fields: {id: ade526d28b1f92f7, leader: ade526d28b1f92f7, term: '2'}, real: true}
      - {line: '{"level":"info","ts":"2026-11-23T01:49:43.104Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"raft.node: bd388e7810915853 elected leader ade526d28b1f92f7 at term 2"}', fields: {id: bd388e7810915853, leader: ade526d28b1f92f7, term: '2'}, real: true}
      - {line: '2021-03-04 05:06:07.890123 I | raft: raft.node: 91d25258d70ad868 elected leader 91d25258d70ad868 at term 12269', fields: {id: 91d25258d70ad868, leader: 91d25258d70ad868, term: '12269'}}
  - id: node_lost
    meaning: This etcd member lost its leader. Until it has one again, it accepts no writes, so no leader lock can be renewed through it.
    versions: "3.3-3.7"
    origin: raft/node.go
    pattern: 'raft\.node: (?<id>[0-9a-f]{1,16}) lost leader (?<leader>[0-9a-f]{1,16}) at term (?<term>\d+)'
    event: dcs.leader_lost
    examples:
      - {line: 'raft2026/11/23 01:28:06 INFO: raft.node: ade526d28b1f92f7 lost leader ade526d28b1f92f7 at term 2', fields: {id: ade526d28b1f92f7, leader: ade526d28b1f92f7, term: '2'}, real: true}
      - {line: '{"level":"info","ts":"2021-09-16T05:38:00.587Z","caller":"raft/node.go:336","msg":"raft.node: 2c93ddd62e188857 lost leader 27ecc6d4a68d02f at term 899"}', fields: {id: 2c93ddd62e188857, leader: 27ecc6d4a68d02f, term: '899'}, real: true}
      - {line: 'raft.node: 91d25258d70ad868 lost leader 2a0965170762fd09 at term 12269', fields: {id: 91d25258d70ad868, leader: 2a0965170762fd09, term: '12269'}, real: true}
      - {line: "2025-08-10T21:57:31.402117Z\tinfo\traft/node.go:336\traft.node: 91d25258d70ad868 lost leader 8664cabc218a3ab3 at term 7", fields: {id: 91d25258d70ad868, leader: 8664cabc218a3ab3, term: '7'}}
  - id: node_changed
    meaning: Another etcd member became etcd's leader.
    versions: "3.3-3.7"
    origin: raft/node.go
    pattern: 'raft\.node: (?<id>[0-9a-f]{1,16}) changed leader from [0-9a-f]{1,16} to (?<leader>[0-9a-f]{1,16}) at term (?<term>\d+)'
    event: dcs.leader_elected
    examples:
      - {line: '{"level":"info","ts":"2025-08-10T21:57:31.402117Z","caller":"raft/node.go:1","msg":"raft.node: 91d25258d70ad868 changed leader from 8664cabc218a3ab3 to 91d25258d70ad868 at term 7"}', fields: {id: 91d25258d70ad868, leader: 91d25258d70ad868, term: '7'}}
      - {line: '2021-03-04 05:06:07.890123 I | raft: raft.node: 91d25258d70ad868 changed leader from 8664cabc218a3ab3 to 91d25258d70ad868 at term 7', fields: {id: 91d25258d70ad868, leader: 91d25258d70ad868, term: '7'}}
  - id: became_leader
    meaning: This etcd member won the election and is now etcd's leader.
    versions: "3.3-3.7"
    origin: raft/raft.go
    pattern: '(?<leader>[0-9a-f]{1,16}) became leader at term (?<term>\d+)'
    contains: ' became leader at term '
    event: dcs.leader_elected
    examples:
      - {line: 'raft2026/11/23 01:42:56 INFO: ade526d28b1f92f7 became leader at term 2', fields: {leader: ade526d28b1f92f7, term: '2'}, real: true}
      - {line: '{"level":"info","ts":"2026-11-23T01:21:48.909Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"bd388e7810915853 became leader at term 3"}', fields: {leader: bd388e7810915853, term: '3'}, real: true}
      - {line: '2021-03-04 05:06:07.890123 I | raft: 91d25258d70ad868 became leader at term 12269', fields: {leader: 91d25258d70ad868, term: '12269'}}
    near_misses:
      - 'raft2026/11/23 01:42:56 INFO: ade526d28b1f92f7 became candidate at term 2'
  - id: new_election
    meaning: This etcd member is starting an election, usually because it has not heard from etcd's leader in time.
    versions: "3.3-3.7"
    origin: raft/raft.go
    pattern: '(?<id>[0-9a-f]{1,16}) is starting a new election at term (?<term>\d+)'
    contains: ' is starting a new election at term '
    event: dcs.election_started
    examples:
      - {line: 'raft2026/11/23 01:42:56 INFO: ade526d28b1f92f7 is starting a new election at term 1', fields: {id: ade526d28b1f92f7, term: '1'}, real: true}
      - {line: '{"level":"info","ts":"2021-09-16T05:38:00.587Z","caller":"raft/raft.go:870","msg":"2c93ddd62e188857 is starting a new election at term 898"}', fields: {id: 2c93ddd62e188857, term: '898'}, real: true}
      - {line: '2021-03-04 05:06:07.890123 I | raft: 2c93ddd62e188857 is starting a new election at term 898', fields: {id: 2c93ddd62e188857, term: '898'}}
  - id: stepped_down
    meaning: etcd's leader stepped down because it cannot reach a majority of the members. Without a leader, etcd accepts no writes.
    versions: "3.3-3.7"
    origin: raft/raft.go
    pattern: '(?<id>[0-9a-f]{1,16}) stepped down to follower since quorum is not active'
    contains: ' stepped down to follower since quorum is not '
    event: dcs.quorum_lost
    examples:
      - {line: 'raft2026/11/23 01:28:06 WARN: ade526d28b1f92f7 stepped down to follower since quorum is not active', fields: {id: ade526d28b1f92f7}, real: true}
      - {line: '{"level":"warn","ts":"2026-11-23T01:20:53.437Z","logger":"raft","caller":"etcdserver/zap_raft.go:85","msg":"ade526d28b1f92f7 stepped down to follower since quorum is not active"}', fields: {id: ade526d28b1f92f7}, real: true}
  - id: no_leader_dropping
    meaning: etcd dropped a request because it has no leader.
    versions: "3.3-3.7"
    origin: raft/raft.go
    pattern: '(?<id>[0-9a-f]{1,16}) no leader at term (?<term>\d+); dropping'
    contains: ' no leader at term '
    event: dcs.leader_lost
    examples:
      - {line: 'raft2026/11/23 01:28:06 INFO: ade526d28b1f92f7 no leader at term 2; dropping index reading msg', fields: {id: ade526d28b1f92f7, term: '2'}, real: true}
      - {line: '{"level":"info","ts":"2026-11-23T01:20:53.864Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"ade526d28b1f92f7 no leader at term 2; dropping index reading msg"}', fields: {id: ade526d28b1f92f7, term: '2'}, real: true}
  - id: higher_term_vote
    meaning: Another etcd member started an election with a higher term.
    versions: "3.3-3.7"
    origin: raft/raft.go
    pattern: '[0-9a-f]{1,16} \[term: \d+\] received a Msg(?:Pre)?Vote message with higher term from (?<id>[0-9a-f]{1,16}) \[term: (?<term>\d+)\]'
    contains: ' message with higher term'
    event: dcs.election_started
    examples:
      - {line: 'raft2026/11/23 01:42:56 INFO: bd388e7810915853 [term: 1] received a MsgVote message with higher term from ade526d28b1f92f7 [term: 2]', fields: {id: ade526d28b1f92f7, term: '2'}, real: true}
      - {line: '{"level":"info","ts":"2026-11-23T01:21:48.908Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"ade526d28b1f92f7 [term: 2] received a MsgVote message with higher term from bd388e7810915853 [term: 3]"}', fields: {id: bd388e7810915853, term: '3'}, real: true}
    near_misses:
      - 'raft2026/11/23 01:29:16 INFO: d282ac2ce600c1ce [term: 3] received a MsgAppResp message with higher term from ade526d28b1f92f7 [term: 48]'
  - id: ignored_vote
    meaning: Another etcd member asked for an election; this one ignored it because it still hears from etcd's leader.
    versions: "3.3-3.7"
    origin: raft/raft.go
    pattern: '[0-9a-f]{1,16} \[logterm: \d+, index: \d+, vote: [0-9a-f]{1,16}\] ignored Msg(?:Pre)?Vote from (?<id>[0-9a-f]{1,16}) \[logterm: \d+, index: \d+\] at term (?<term>\d+): lease is not expired'
    contains: '] ignored '
    event: dcs.election_started
    examples:
      - {line: 'raft2026/11/23 01:29:17 INFO: bd388e7810915853 [logterm: 3, index: 45, vote: d282ac2ce600c1ce] ignored MsgVote from ade526d28b1f92f7 [logterm: 2, index: 44] at term 3: lease is not expired (remaining ticks: 2)', fields: {id: ade526d28b1f92f7, term: '3'}, real: true}
      - {line: '{"level":"info","ts":"2026-11-23T01:49:43.109Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"ade526d28b1f92f7 [logterm: 2, index: 69, vote: ade526d28b1f92f7] ignored MsgPreVote from bd388e7810915853 [logterm: 2, index: 69] at term 2: lease is not expired (remaining ticks: 8)"}', fields: {id: bd388e7810915853, term: '2'}, real: true}

  # --- raft: chatter of an election -----------------------------------------------------------------------------
  - id: became
    meaning: This etcd member became a candidate, pre-candidate or follower.
    versions: "3.3-3.7"
    origin: raft/raft.go
    pattern: '[0-9a-f]{1,16} became (?:pre-candidate|candidate|follower) at term \d+'
    contains: ' at term '
    examples:
      - {line: 'raft2026/11/23 01:42:56 INFO: ade526d28b1f92f7 became candidate at term 2', real: true}
      - {line: '{"level":"info","ts":"2026-11-23T01:49:40.287Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"bd388e7810915853 became pre-candidate at term 2"}', real: true}
      - {line: '2021-03-04 05:06:07.890123 I | raft: 91d25258d70ad868 became follower at term 7'}
  - id: sent_vote
    meaning: This etcd member asked another one for its vote.
    versions: "3.3-3.7"
    origin: raft/raft.go
    pattern: '[0-9a-f]{1,16} \[logterm: \d+, index: \d+\] sent Msg(?:Pre)?Vote request to '
    contains: ' request to '
    examples:
      - {line: 'raft2026/11/23 01:42:56 INFO: ade526d28b1f92f7 [logterm: 1, index: 3] sent MsgVote request to bd388e7810915853 at term 2', real: true}
      - {line: '{"level":"info","ts":"2026-11-23T01:49:40.287Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"bd388e7810915853 [logterm: 2, index: 69] sent MsgPreVote request to ade526d28b1f92f7 at term 2"}', real: true}
  - id: received_vote
    meaning: This etcd member received a vote or a rejection in an election.
    versions: "3.3-3.7"
    origin: raft/raft.go
    pattern: '[0-9a-f]{1,16} received Msg(?:Pre)?VoteResp (?:rejection )?from '
    contains: ' received '
    examples:
      - {line: 'raft2026/11/23 01:29:17 INFO: ade526d28b1f92f7 received MsgVoteResp rejection from d282ac2ce600c1ce at term 49', real: true}
      - {line: '{"level":"info","ts":"2026-11-23T01:49:40.287Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"bd388e7810915853 received MsgPreVoteResp from bd388e7810915853 at term 2"}', real: true}
  - id: vote_count
    meaning: This etcd member counted the votes it has received in an election.
    versions: "3.3-3.7"
    origin: raft/raft.go
    pattern: '[0-9a-f]{1,16} (?:has received \d+ Msg(?:Pre)?VoteResp|\[quorum: ?\d+\] has received \d+ Msg(?:Pre)?VoteResp) votes and \d+ vote rejections'
    contains: ' vote rejections'
    examples:
      - {line: '{"level":"info","ts":"2026-11-23T01:21:48.907Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"bd388e7810915853 has received 2 MsgPreVoteResp votes and 0 vote rejections"}', real: true}
      - {line: '2021-03-04 05:06:07.890123 I | raft: 91d25258d70ad868 [quorum:2] has received 2 MsgVoteResp votes and 0 vote rejections'}
  - id: cast_vote
    meaning: This etcd member voted in an election.
    versions: "3.3-3.7"
    origin: raft/raft.go
    pattern: '[0-9a-f]{1,16} \[logterm: \d+, index: \d+, vote: [0-9a-f]{1,16}\] cast Msg(?:Pre)?Vote for '
    contains: '] cast '
    examples:
      - {line: 'raft2026/11/23 01:42:56 INFO: bd388e7810915853 [logterm: 1, index: 3, vote: 0] cast MsgVote for ade526d28b1f92f7 [logterm: 1, index: 3] at term 2', real: true}
  - id: rejected_vote
    meaning: This etcd member refused to vote for a candidate.
    versions: "3.3-3.7"
    origin: raft/raft.go
    pattern: '[0-9a-f]{1,16} \[logterm: \d+, index: \d+, vote: [0-9a-f]{1,16}\] rejected Msg(?:Pre)?Vote from '
    contains: '] rejected '
    examples:
      - {line: 'raft2026/11/23 01:29:17 INFO: d282ac2ce600c1ce [logterm: 3, index: 46, vote: 0] rejected MsgVote from ade526d28b1f92f7 [logterm: 2, index: 44] at term 49', real: true}
  - id: other_term
    meaning: This etcd member received a Raft message from an older or newer election term.
    versions: "3.3-3.7"
    origin: raft/raft.go
    pattern: '[0-9a-f]{1,16} \[term: \d+\] (?:received|ignored) a Msg\w+ message with (?:higher|lower) term from '
    contains: ' message with '
    examples:
      - {line: 'raft2026/11/23 01:29:16 INFO: d282ac2ce600c1ce [term: 3] received a MsgAppResp message with higher term from ade526d28b1f92f7 [term: 48]', real: true}
      - {line: 'raft2026/11/23 01:29:16 INFO: ade526d28b1f92f7 [term: 48] ignored a MsgVote message with lower term from d282ac2ce600c1ce [term: 3]', real: true}
  - id: configuration_switched
    meaning: etcd logged its voting members, at startup or after a membership change.
    versions: "3.4-3.7"
    origin: raft/raft.go
    pattern: '[0-9a-f]{1,16} switched to configuration voters=\((?<members>\d[\d ]*)\)'
    contains: ' switched to configuration voters=('
    event: dcs.member_changed
    set: {action: voters}
    examples:
      - {line: 'raft2026/11/23 01:42:55 INFO: ade526d28b1f92f7 switched to configuration voters=(12530464223947363063 13634804518189357139)', fields: {action: voters, members: '12530464223947363063 13634804518189357139'}, real: true}
  - id: configuration_empty
    meaning: etcd's list of voting members is empty, which is normal at startup before it replays its log.
    versions: "3.4-3.7"
    origin: raft/raft.go
    pattern: '[0-9a-f]{1,16} switched to configuration voters=\(\)'
    contains: ' switched to configuration voters=()'
    examples:
      - {line: 'raft2026/11/23 01:42:55 INFO: ade526d28b1f92f7 switched to configuration voters=()'}
  - id: raft_started_with_peers
    meaning: This etcd member is starting Raft with the listed members.
    versions: "3.3-3.7"
    origin: raft/raft.go
    pattern: 'newRaft [0-9a-f]{1,16} \[peers: \[(?<members>[0-9a-f][0-9a-f,]*)\]'
    event: dcs.member_changed
    set: {action: voters}
    examples:
      - {line: '2026-11-23 01:42:55.000000 I | raft: newRaft 8e9e05c52164694d [peers: [8e9e05c52164694d], term: 2, commit: 7, applied: 0, lastindex: 7, lastterm: 2]', fields: {action: voters, members: 8e9e05c52164694d}}
  - id: raft_started
    meaning: This etcd member is starting Raft and logged its term and log position.
    versions: "3.3-3.7"
    origin: raft/raft.go
    pattern: 'newRaft [0-9a-f]{1,16} \[peers: '
    examples:
      - {line: 'raft2026/11/23 01:42:55 INFO: newRaft ade526d28b1f92f7 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]', real: true}
  - id: leadership_transfer
    meaning: This etcd member is handing over etcd's leadership before it stops, or skipped that step.
    versions: "3.4-3.7"
    origin: server/etcdserver/server.go
    pattern: '(?:skipped )?leadership transfer(?: starting| finished|;| for stopping)'
    examples:
      - {line: '{"level":"info","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/server.go:1","msg":"leadership transfer starting","local-member-id":"91d25258d70ad868"}'}
      - {line: '{"level":"info","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/server.go:1","msg":"leadership transfer finished","local-member-id":"91d25258d70ad868","took":"1.483s"}'}
      - {line: '{"level":"info","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/server.go:1","msg":"skipped leadership transfer; local server is not leader","local-member-id":"91d25258d70ad868"}'}
      - {line: '2021-03-04 05:06:07.890123 I | etcdserver: skipped leadership transfer for stopping non-leader member'}
  - id: leadership_transfer_text
    meaning: etcd's leader is handing over its leadership before it stops.
    versions: "3.3-3.4"
    origin: etcdserver/server.go
    pattern: '[0-9a-f]{1,16} (?:starts|finished) leadership transfer from '
    contains: ' leadership transfer from '
    examples:
      - {line: '2021-03-04 05:06:07.890123 I | etcdserver: 91d25258d70ad868 starts leadership transfer from 91d25258d70ad868 to 8664cabc218a3ab3'}
  - id: leadership_transfer_failed
    meaning: etcd's leader could not hand over its leadership before stopping, so an election follows.
    versions: "3.4-3.7"
    origin: server/etcdserver/server.go
    pattern: 'leadership transfer failed'
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/server.go:1","msg":"leadership transfer failed","local-member-id":"91d25258d70ad868","error":"context deadline exceeded"}'}

  # --- slowness -------------------------------------------------------------------------------------------------
  - id: heartbeat_late
    meaning: etcd's leader sent a heartbeat late, usually because of a slow disk or a busy CPU. This can trigger an etcd election.
    versions: "3.4-3.7"
    origin: server/etcdserver/raft.go
    pattern: 'leader failed to send out heartbeat on time'
    event: dcs.slow
    set: {reason: heartbeat}
    keys: {duration_ms: exceeded-duration, peer: to}
    examples:
      - {line: '{"level":"warn","ts":"2026-11-23T01:49:43.104Z","caller":"etcdserver/raft.go:369","msg":"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","to":"d282ac2ce600c1ce","heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"3.883339319s"}', fields: {reason: heartbeat, duration_ms: 3.883339319s, peer: d282ac2ce600c1ce}, real: true}
  - id: heartbeat_late_text
    meaning: etcd's leader sent a heartbeat late, usually because of a slow disk or a busy CPU. This can trigger an etcd election.
    versions: "3.3-3.4"
    origin: etcdserver/raft.go
    pattern: 'failed to send out heartbeat on time \(exceeded the [^) ]+ timeout for (?:(?<duration_ms>\d+(?:\.\d+)?)ms|(?<duration_s>\d+(?:\.\d+)?)s|[^ ,)]+)(?:, to (?<peer>[0-9a-f]{1,16}))?\)'
    event: dcs.slow
    set: {reason: heartbeat}
    examples:
      - {line: '2021-03-04 05:06:07.890123 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 245.6ms, to 91d25258d70ad868)', fields: {reason: heartbeat, duration_ms: '245.6', peer: 91d25258d70ad868}}
      - {line: '2021-03-04 05:06:07.890123 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 1.2s)', fields: {reason: heartbeat, duration_s: '1.2'}}
  - id: overloaded
    meaning: etcd's leader sent a heartbeat late and is probably overloaded.
    versions: "3.3-3.4"
    origin: etcdserver/raft.go
    pattern: 'server is likely overloaded'
    event: dcs.slow
    set: {reason: heartbeat}
    examples:
      - {line: '2021-03-04 05:06:07.890123 W | etcdserver: server is likely overloaded', fields: {reason: heartbeat}}
  - id: apply_entries_slow
    meaning: etcd took longer than 100 ms to apply changes; its disk or host is slow.
    versions: "3.2-3.3"
    origin: etcdserver/util.go
    pattern: 'apply entries took too long \[(?:(?<duration_ms>\d+(?:\.\d+)?)ms|(?<duration_s>\d+(?:\.\d+)?)s) for \d+ entries\]'
    event: dcs.slow
    set: {reason: apply}
    examples:
      - {line: '2019-03-04 05:06:07.890123 W | etcdserver: apply entries took too long [2.25s for 1 entries]', fields: {reason: apply, duration_s: '2.25'}}
  - id: apply_slow
    meaning: 'etcd took more than 100 ms for a request: its disk or host is slow, or the request failed if the line shows an error.'
    versions: "3.4-3.7"
    origin: server/etcdserver/util.go
    pattern: 'apply request took too long'
    event: dcs.slow
    set: {reason: apply}
    keys: {duration_ms: took, error: error}
    examples:
      - {line: '{"level":"warn","ts":"2026-11-23T01:49:39.849Z","caller":"etcdserver/util.go:166","msg":"apply request took too long","took":"602.397473ms","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"/service/postgres-cluster/leader\" ","response":"","error":"context canceled"}', fields: {reason: apply, duration_ms: 602.397473ms, error: context canceled}, real: true}
      - {line: '{"level":"warn","ts":"2021-09-16T05:38:01.650Z","caller":"etcdserver/util.go:144","msg":"apply request took too long","took":"2.000055631s","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"/c2462dd3282f842d5952fc998f2c5ff63/health\" ","response":"","error":"context deadline exceeded"}', fields: {reason: apply, duration_ms: 2.000055631s, error: context deadline exceeded}, real: true}
  - id: apply_slow_failed_text
    meaning: A request to etcd took too long and failed.
    versions: "3.3-3.4"
    origin: etcdserver/util.go
    pattern: '(?:read-only range )?request ".{0,2000}?" with result "error:(?<error>[^"]+)" took too long \((?:(?<duration_ms>\d+(?:\.\d+)?)ms|(?<duration_s>\d+(?:\.\d+)?)s|[^)]{1,20})\) to execute$'
    event: dcs.slow
    set: {reason: apply}
    examples:
      - {line: '2026-11-23 01:28:05.400686 W | etcdserver: read-only range request "key:\"/service/postgres-cluster/leader\" " with result "error:context canceled" took too long (599.898883ms) to execute', fields: {reason: apply, error: context canceled, duration_ms: '599.898883'}, real: true}
      - {line: '2026-11-23 01:29:08.539448 W | etcdserver: read-only range request "key:\"/service/postgres-cluster/\" range_end:\"/service/postgres-cluster0\" " with result "error:context canceled" took too long (3.290988563s) to execute', fields: {reason: apply, error: context canceled, duration_s: '3.290988563'}, real: true}
  - id: apply_slow_text
    meaning: etcd took more than 100 ms for a request.
    versions: "3.3-3.4"
    origin: etcdserver/util.go
    pattern: '(?:read-only range )?request ".{0,2000}?" with result "[^"]{0,400}" took too long \((?:(?<duration_ms>\d+(?:\.\d+)?)ms|(?<duration_s>\d+(?:\.\d+)?)s|[^)]{1,20})\) to execute$'
    event: dcs.slow
    set: {reason: apply}
    examples:
      - {line: '2026-11-23 01:29:18.880938 W | etcdserver: read-only range request "key:\"/service/postgres-cluster/leader\" " with result "range_response_count:1 size:63" took too long (444.535025ms) to execute', fields: {reason: apply, duration_ms: '444.535025'}, real: true}
  - id: fdatasync_slow
    meaning: 'etcd''s disk took more than a second to store a change: too slow for etcd.'
    versions: "3.4-3.7"
    origin: server/storage/wal/wal.go
    pattern: 'slow fdatasync'
    event: dcs.slow
    set: {reason: fdatasync}
    keys: {duration_ms: took}
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"wal/wal.go:1","msg":"slow fdatasync","took":"1.483s","expected-duration":"1s"}', fields: {reason: fdatasync, duration_ms: 1.483s}}
      - {line: "2025-08-10T21:57:31.402117Z\twarn\twal/wal.go:805\tslow fdatasync\t{\"took\": \"1.483s\", \"expected-duration\": \"1s\"}", fields: {reason: fdatasync}}
  - id: fdatasync_slow_text
    meaning: etcd took too long to sync its write-ahead log to disk.
    versions: "3.3-3.4"
    origin: wal/wal.go
    pattern: 'sync duration of (?:(?<duration_ms>\d+(?:\.\d+)?)ms|(?<duration_s>\d+(?:\.\d+)?)s|[^ ,]+), expected less than '
    event: dcs.slow
    set: {reason: fdatasync}
    examples:
      - {line: '2021-03-04 05:06:07.890123 W | wal: sync duration of 1.483s, expected less than 1s', fields: {reason: fdatasync, duration_s: '1.483'}}
  - id: readindex_slow
    meaning: A read is waiting too long for an answer from etcd's leader; etcd is retrying.
    versions: "3.4-3.7"
    origin: server/etcdserver/v3_server.go
    pattern: 'waiting for ReadIndex response took too long, retrying'
    event: dcs.slow
    set: {reason: read_index}
    examples:
      - {line: '{"level":"warn","ts":"2026-11-23T01:49:39.747Z","caller":"etcdserver/v3_server.go:815","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":6364608845450687125,"retry-timeout":"500ms"}', fields: {reason: read_index}, real: true}
      - {line: '2026-11-23 01:28:05.302097 W | etcdserver: waiting for ReadIndex response took too long, retrying (sent-request-id: 10590111195506859573, retry-timeout: 500ms)', fields: {reason: read_index}, real: true}
  - id: readindex_timeout
    meaning: A read from etcd timed out while waiting for etcd's leader.
    versions: "3.3-3.7"
    origin: server/etcdserver/v3_server.go
    pattern: 'timed out waiting for read index response'
    event: dcs.timed_out
    set: {reason: timeout}
    examples:
      - {line: '{"level":"warn","ts":"2026-11-23T01:20:59.362Z","caller":"etcdserver/v3_server.go:827","msg":"timed out waiting for read index response (local node might have slow network)","timeout":"7s"}', fields: {reason: timeout}, real: true}
      - {line: '2026-11-23 01:28:11.801557 W | etcdserver: timed out waiting for read index response (local node might have slow network) timeout: 7s', fields: {reason: timeout}, real: true}
  - id: readindex_outdated
    meaning: Reads are queueing up while this etcd member catches up with etcd's leader.
    versions: "3.3-3.7"
    origin: server/etcdserver/v3_server.go
    pattern: 'ignored out-of-date read index response'
    event: dcs.slow
    set: {reason: read_index}
    examples:
      - {line: '2026-11-23 01:29:19.289024 W | etcdserver: ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader (request ID want 10590111195506859585, got 10590111195506859584)', fields: {reason: read_index}, real: true}
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/v3_server.go:1","msg":"ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader","sent-request-id":7,"received-request-id":6}', fields: {reason: read_index}}

  # --- peers ----------------------------------------------------------------------------------------------------
  - id: peer_inactive
    meaning: Another etcd member cannot be reached.
    versions: "3.3-3.7"
    origin: server/etcdserver/api/rafthttp/peer_status.go
    pattern: 'peer (?:(?<peer>[0-9a-f]{1,16}) )?became inactive \(message send to peer failed\)'
    event: dcs.peer_lost
    keys: {peer: peer-id, error: error}
    examples:
      - {line: '2026-11-23 01:28:04.748655 I | rafthttp: peer d282ac2ce600c1ce became inactive (message send to peer failed)', fields: {peer: d282ac2ce600c1ce}, real: true}
      - {line: '{"level":"warn","ts":"2026-11-23T01:20:52.188Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"d282ac2ce600c1ce","error":"failed to read d282ac2ce600c1ce on stream MsgApp v2 (unexpected EOF)"}', fields: {peer: d282ac2ce600c1ce, error: failed to read d282ac2ce600c1ce on stream MsgApp v2 (unexpected EOF)}, real: true}
  - id: peer_active
    meaning: This etcd member can now reach another one.
    versions: "3.3-3.7"
    origin: server/etcdserver/api/rafthttp/peer_status.go
    pattern: 'peer (?:(?<peer>[0-9a-f]{1,16}) )?became active'
    event: dcs.peer_restored
    keys: {peer: peer-id}
    examples:
      - {line: '2026-11-23 01:42:55.962944 I | rafthttp: peer ade526d28b1f92f7 became active', fields: {peer: ade526d28b1f92f7}, real: true}
      - {line: '{"level":"info","ts":"2026-11-23T01:21:48.509Z","caller":"rafthttp/peer_status.go:53","msg":"peer became active","peer-id":"d282ac2ce600c1ce"}', fields: {peer: d282ac2ce600c1ce}, real: true}
  - id: stream_lost
    meaning: The connection to another etcd member broke.
    versions: "3.3-3.7"
    origin: server/etcdserver/api/rafthttp/stream.go
    pattern: 'lost (?:the )?TCP streaming connection with (?:remote peer|peer (?<peer>[0-9a-f]{1,16}))'
    event: dcs.peer_lost
    keys: {peer: remote-peer-id, error: error}
    examples:
      - {line: '2026-11-23 01:28:04.748631 W | rafthttp: lost the TCP streaming connection with peer d282ac2ce600c1ce (stream MsgApp v2 reader)', fields: {peer: d282ac2ce600c1ce}, real: true}
      - {line: '{"level":"warn","ts":"2026-11-23T01:20:52.188Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"bd388e7810915853","remote-peer-id":"d282ac2ce600c1ce","error":"unexpected EOF"}', fields: {peer: d282ac2ce600c1ce, error: unexpected EOF}, real: true}
  - id: stream_established
    meaning: This etcd member established a connection to another one.
    versions: "3.3-3.7"
    origin: server/etcdserver/api/rafthttp/stream.go
    pattern: 'established (?:a )?TCP streaming connection with (?:remote peer|peer (?<peer>[0-9a-f]{1,16}))'
    event: dcs.peer_restored
    keys: {peer: remote-peer-id}
    examples:
      - {line: '2026-11-23 01:42:55.962954 I | rafthttp: established a TCP streaming connection with peer ade526d28b1f92f7 (stream MsgApp v2 reader)', fields: {peer: ade526d28b1f92f7}, real: true}
      - {line: '{"level":"info","ts":"2026-11-23T01:21:48.510Z","caller":"rafthttp/stream.go:412","msg":"established TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"d282ac2ce600c1ce","remote-peer-id":"ade526d28b1f92f7"}', fields: {peer: ade526d28b1f92f7}, real: true}
  - id: stream_closed
    meaning: This etcd member closed a connection to another one, usually to replace it with a new one.
    versions: "3.3-3.7"
    origin: server/etcdserver/api/rafthttp/stream.go
    pattern: 'closed (?:an existing )?TCP streaming connection with (?:remote )?peer'
    examples:
      - {line: '2026-11-23 01:29:15.740363 W | rafthttp: closed an existing TCP streaming connection with peer d282ac2ce600c1ce (stream MsgApp v2 writer)', real: true}
      - {line: '{"level":"warn","ts":"2026-11-23T01:21:48.509Z","caller":"rafthttp/stream.go:265","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"ade526d28b1f92f7","remote-peer-id":"d282ac2ce600c1ce"}', real: true}
  - id: failed_on_stream
    meaning: This etcd member could not talk to another one.
    versions: "3.3-3.7"
    origin: rafthttp/peer_status.go
    pattern: 'failed to (?:dial|read|write|heartbeat|process \S+ of) (?:to )?(?<peer>[0-9a-f]{1,16}) on (?:stream|pipeline|snapshot)[^(]{0,40}\((?<error>.{1,500})\)$'
    event: dcs.peer_lost
    examples:
      - {line: '2026-11-23 01:28:04.748652 E | rafthttp: failed to read d282ac2ce600c1ce on stream MsgApp v2 (unexpected EOF)', fields: {peer: d282ac2ce600c1ce, error: unexpected EOF}, real: true}
      - {line: '2021-03-04 05:06:07.890123 E | rafthttp: failed to dial 8664cabc218a3ab3 on stream MsgApp v2 (dial tcp 10.0.0.3:2380: connect: connection refused)', fields: {peer: 8664cabc218a3ab3, error: 'dial tcp 10.0.0.3:2380: connect: connection refused'}}
  - id: failed_reach_url
    meaning: This etcd member cannot reach another one.
    versions: "3.4-3.7"
    origin: server/etcdserver/cluster_util.go
    pattern: 'failed to reach the peer URL'
    event: dcs.peer_lost
    keys: {peer: remote-member-id, address: address, error: error}
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/cluster_util.go:1","msg":"failed to reach the peer URL","address":"http://etcd3:2380/version","remote-member-id":"8664cabc218a3ab3","error":"dial tcp 10.0.0.3:2380: connect: connection refused"}', fields: {peer: 8664cabc218a3ab3, address: 'http://etcd3:2380/version', error: 'dial tcp 10.0.0.3:2380: connect: connection refused'}}
  - id: failed_reach_url_text
    meaning: This etcd member cannot reach another one.
    versions: "3.3-3.4"
    origin: etcdserver/cluster_util.go
    pattern: 'failed to reach the peerURL\((?<address>[^)\s]+)\) of member (?<peer>[0-9a-f]{1,16}) \((?<error>.{1,500}?)\)?$'
    event: dcs.peer_lost
    examples:
      - {line: '2021-03-04 05:06:07.890123 W | etcdserver: failed to reach the peerURL(http://etcd3:2380) of member 8664cabc218a3ab3 (Get http://etcd3:2380/version: dial tcp: connection refused)', fields: {address: 'http://etcd3:2380', peer: 8664cabc218a3ab3, error: 'Get http://etcd3:2380/version: dial tcp: connection refused'}}
  - id: failed_get_version
    meaning: This etcd member cannot reach another one at any of its addresses.
    versions: "3.4-3.7"
    origin: server/etcdserver/cluster_util.go
    pattern: 'failed to get version'
    event: dcs.peer_lost
    keys: {peer: remote-member-id, error: error}
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/cluster_util.go:1","msg":"failed to get version","remote-member-id":"8664cabc218a3ab3","error":"dial tcp 10.0.0.3:2380: connect: connection refused"}', fields: {peer: 8664cabc218a3ab3, error: 'dial tcp 10.0.0.3:2380: connect: connection refused'}}
  - id: failed_get_version_text
    meaning: This etcd member cannot reach another one at any of its addresses.
    versions: "3.3-3.4"
    origin: etcdserver/cluster_util.go
    pattern: 'cannot get the version of member (?<peer>[0-9a-f]{1,16}) \((?<error>.{1,500})\)$'
    event: dcs.peer_lost
    examples:
      - {line: '2021-03-04 05:06:07.890123 W | etcdserver: cannot get the version of member 8664cabc218a3ab3 (Get http://etcd3:2380/version: dial tcp: i/o timeout)', fields: {peer: 8664cabc218a3ab3, error: 'Get http://etcd3:2380/version: dial tcp: i/o timeout'}}
  - id: prober_unhealthy
    meaning: Another etcd member does not answer.
    versions: "3.4-3.7"
    origin: server/etcdserver/api/rafthttp/probing_status.go
    pattern: 'prober detected unhealthy status'
    event: dcs.peer_lost
    keys: {peer: remote-peer-id, error: error}
    examples:
      - {line: '{"level":"warn","ts":"2026-11-23T01:21:05.247Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"bd388e7810915853","rtt":"779.68µs","error":"dial tcp: lookup etcd3 on 127.0.0.11:53: no such host"}', fields: {peer: bd388e7810915853, error: 'dial tcp: lookup etcd3 on 127.0.0.11:53: no such host'}, real: true}
  - id: prober_unhealthy_text
    meaning: Another etcd member does not answer the health check.
    versions: "3.3-3.4"
    origin: rafthttp/probing_status.go
    pattern: 'health check for peer (?<peer>[0-9a-f]{1,16}) could not connect: (?<error>.{1,500})$'
    event: dcs.peer_lost
    examples:
      - {line: '2026-11-23 01:28:15.048475 W | rafthttp: health check for peer d282ac2ce600c1ce could not connect: dial tcp: lookup etcd2 on 127.0.0.11:53: no such host', fields: {peer: d282ac2ce600c1ce, error: 'dial tcp: lookup etcd2 on 127.0.0.11:53: no such host'}, real: true}
  - id: dropped_message
    meaning: etcd dropped messages to another member because the connection is overloaded or dead.
    versions: "3.4-3.7"
    origin: server/etcdserver/api/rafthttp/peer.go
    pattern: 'dropped internal Raft message since sending buffer is full'
    event: dcs.peer_lost
    keys: {peer: remote-peer-id}
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"rafthttp/peer.go:1","msg":"dropped internal Raft message since sending buffer is full (overloaded network)","message-type":"MsgHeartbeat","local-member-id":"91d25258d70ad868","from":"91d25258d70ad868","remote-peer-id":"8664cabc218a3ab3","remote-peer-active":false}', fields: {peer: 8664cabc218a3ab3}}
  - id: dropped_message_text
    meaning: etcd dropped messages to another member because the connection is overloaded or dead.
    versions: "3.3-3.4"
    origin: rafthttp/peer.go
    pattern: 'dropped (?:internal raft message|\w+) to (?<peer>[0-9a-f]{1,16}) since \S+ sending buffer is full'
    event: dcs.peer_lost
    examples:
      - {line: '2021-03-04 05:06:07.890123 W | rafthttp: dropped MsgHeartbeat to 8664cabc218a3ab3 since streamMsg''s sending buffer is full', fields: {peer: 8664cabc218a3ab3}}
      - {line: '2021-03-04 05:06:07.890123 W | rafthttp: dropped internal raft message to 8664cabc218a3ab3 since streamMsg''s sending buffer is full (bad/overloaded network)', fields: {peer: 8664cabc218a3ab3}}
  - id: clock_drift
    meaning: The clocks of two etcd members differ by more than a second, so log lines from different hosts may appear out of order.
    versions: "3.4-3.7"
    origin: server/etcdserver/api/rafthttp/probing_status.go
    pattern: 'prober found high clock drift'
    event: dcs.clock_drift
    keys: {peer: remote-peer-id, duration_ms: clock-drift}
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"rafthttp/probing_status.go:1","msg":"prober found high clock drift","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"8664cabc218a3ab3","clock-drift":"2.1s","rtt":"1ms"}', fields: {peer: 8664cabc218a3ab3, duration_ms: 2.1s}}
  - id: clock_drift_text
    meaning: The clocks of two etcd members differ by more than a second, so log lines from different hosts may appear out of order.
    versions: "3.3-3.4"
    origin: rafthttp/probing_status.go
    pattern: 'the clock difference against peer (?<peer>[0-9a-f]{1,16}) is too high \[(?:(?<duration_ms>\d+(?:\.\d+)?)ms|(?<duration_s>\d+(?:\.\d+)?)s|[^ \]]+) > '
    event: dcs.clock_drift
    examples:
      - {line: '2021-03-04 05:06:07.890123 W | rafthttp: the clock difference against peer 8664cabc218a3ab3 is too high [2.1s > 1s]', fields: {peer: 8664cabc218a3ab3, duration_s: '2.1'}}
  - id: cluster_id_mismatch
    meaning: Two etcd members have different cluster IDs; one of them is misconfigured or was rebuilt.
    versions: "3.3-3.7"
    origin: server/etcdserver/api/rafthttp/http.go
    pattern: 'request (?:sent was ignored \()?cluster ID mismatch'
    event: fault.configuration
    set: {setting: initial-cluster}
    keys: {error: error}
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"rafthttp/http.go:1","msg":"request cluster ID mismatch","local-member-id":"91d25258d70ad868","local-member-cluster-id":"8f2a2ec5c0087dcb","remote-peer-cluster-id":"cdf818194e3a8c32","error":"cluster ID mismatch"}', fields: {setting: initial-cluster, error: cluster ID mismatch}}
      - {line: '2021-03-04 05:06:07.890123 E | rafthttp: request sent was ignored (cluster ID mismatch: peer[8664cabc218a3ab3]=cdf818194e3a8c32, local=8f2a2ec5c0087dcb)', fields: {setting: initial-cluster}}

  # --- errors that clients get ----------------------------------------------------------------------------------
  - id: error_no_leader
    meaning: A request failed because etcd has no leader.
    versions: "3.3-3.7"
    origin: api/v3rpc/rpctypes/error.go
    pattern: '(?:etcdserver: )?no leader$'
    event: dcs.timed_out
    set: {reason: no_leader}
    examples:
      - {line: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/v3_server.go:1","msg":"etcdserver: no leader"}', fields: {reason: no_leader}}
      - {line: '2021-03-04 05:06:07.890123 E | etcdserver: no leader', fields: {reason: no_leader}}
  - id: error_leader_changed
    meaning: A request failed because etcd's leader changed while it was running.
    versions: "3.3-3.7"
    origin: api/v3rpc/rpctypes/error.go
    pattern: '(?:etcdserver: )?leader changed$'
    event: dcs.timed_out
    set: {reason: leader_changed}
    examples:
      - {line: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/v3_server.go:1","msg":"etcdserver: leader changed"}', fields: {reason: leader_changed}}
  - id: error_timeout
    meaning: A request to etcd timed out.
    versions: "3.3-3.7"
    origin: api/v3rpc/rpctypes/error.go
    pattern: '(?:etcdserver: )?(?<error>request timed out(?:, (?:possibly due to (?:previous leader failure|connection lost)|waiting for the applied index took too long))?)$'
    event: dcs.timed_out
    set: {reason: timeout}
    examples:
      - {line: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/v3_server.go:1","msg":"etcdserver: request timed out"}', fields: {reason: timeout, error: request timed out}}
      - {line: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/v3_server.go:1","msg":"etcdserver: request timed out, possibly due to previous leader failure"}', fields: {reason: timeout, error: 'request timed out, possibly due to previous leader failure'}}
      - {line: '2021-03-04 05:06:07.890123 E | etcdserver: request timed out, possibly due to connection lost', fields: {reason: timeout, error: 'request timed out, possibly due to connection lost'}}
  - id: error_lease_not_found
    meaning: A client's lease in etcd has expired or was revoked, so the keys attached to it are gone.
    versions: "3.3-3.7"
    origin: api/v3rpc/rpctypes/error.go
    pattern: '(?:etcdserver: )?requested lease not found'
    event: dcs.timed_out
    set: {reason: lease_not_found}
    examples:
      - {line: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/v3_server.go:1","msg":"etcdserver: requested lease not found"}', fields: {reason: lease_not_found}}
  - id: error_too_many
    meaning: etcd rejected a request because too many are waiting to be applied.
    versions: "3.3-3.7"
    origin: api/v3rpc/rpctypes/error.go
    pattern: '(?:etcdserver: )?too many requests'
    event: dcs.timed_out
    set: {reason: too_many}
    examples:
      - {line: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/v3_server.go:1","msg":"etcdserver: too many requests"}', fields: {reason: too_many}}
  - id: failed_revoke_lease
    meaning: etcd could not revoke an expired lease, for example because it has no leader.
    versions: "3.3-3.7"
    origin: server/etcdserver/server.go
    pattern: 'failed to revoke (?:lease|[0-9a-f]{16} \("(?<error>[^"]+)"\))'
    event: dcs.timed_out
    set: {reason: other}
    keys: {error: error}
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/server.go:1","msg":"failed to revoke lease","lease-id":"694d71ddacfda227","error":"etcdserver: request timed out"}', fields: {reason: other, error: 'etcdserver: request timed out'}}
      - {line: '2021-03-04 05:06:07.890123 W | etcdserver: failed to revoke 694d71ddacfda227 ("etcdserver: request timed out")', fields: {reason: other, error: 'etcdserver: request timed out'}}
  - id: client_retry
    meaning: A request from an etcd client such as etcdctl failed; the client may retry it.
    versions: "3.4-3.7"
    origin: client/v3/retry_interceptor.go
    pattern: 'retrying of unary invoker failed'
    event: dcs.timed_out
    set: {reason: other}
    keys: {error: error}
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402+0300","logger":"etcd-client","caller":"v3/retry_interceptor.go:62","msg":"retrying of unary invoker failed","target":"etcd-endpoints://0xc0002b8000/127.0.0.1:2379","attempt":0,"error":"rpc error: code = DeadlineExceeded desc = context deadline exceeded"}', fields: {reason: other, error: 'rpc error: code = DeadlineExceeded desc = context deadline exceeded'}}
  - id: endpoint_unhealthy
    meaning: 'etcdctl found an unhealthy etcd member: it is unreachable or cannot commit.'
    versions: "3.3-3.7"
    origin: etcdctl/ctlv3/command/ep_command.go
    headless: true
    pattern: '(?<address>[\w.:/\[\]-]{1,120}) is unhealthy: failed to (?:commit proposal|connect): (?<error>.{1,500})$'
    contains: ' is unhealthy: failed to '
    event: dcs.timed_out
    set: {reason: other}
    examples:
      - {line: 'http://etcd2:2379 is unhealthy: failed to commit proposal: context deadline exceeded', fields: {address: 'http://etcd2:2379', error: context deadline exceeded, reason: other}}
  - id: endpoint_healthy
    meaning: etcdctl found this etcd member healthy.
    versions: "3.3-3.7"
    origin: etcdctl/ctlv3/command/ep_command.go
    headless: true
    pattern: '[\w.:/\[\]-]{1,120} is healthy: successfully committed proposal: took = '
    contains: ' is healthy: successfully committed proposal: '
    examples:
      - {line: 'http://etcd1:2379 is healthy: successfully committed proposal: took = 2.1ms'}

  # --- health end point, alarms, damage -------------------------------------------------------------------------
  - id: apply_no_space
    meaning: etcd's database is full, so it accepts no writes.
    versions: "3.3-3.7"
    origin: etcdserver/apply.go
    pattern: 'failed to apply request ".{0,2000}err is etcdserver: no space'
    event: dcs.space_exceeded
    examples:
      - {line: '2021-03-04 05:06:07.890123 W | etcdserver: failed to apply request "header:<ID:7587> put:<key:\"/service/main/leader\" value_size:3 >" with response "" took (5.1µs) to execute, err is etcdserver: no space', fields: {}}
  - id: space_exceeded
    meaning: etcd's database has reached its quota and accepts no writes; leader locks cannot be renewed.
    versions: "3.3-3.7"
    origin: api/v3rpc/rpctypes/error.go
    pattern: '(?:etcdserver: )?mvcc: database space exceeded'
    event: dcs.space_exceeded
    examples:
      - {line: '{"level":"error","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/v3_server.go:1","msg":"etcdserver: mvcc: database space exceeded"}', fields: {}}
      - {line: '2021-03-04 05:06:07.890123 E | etcdserver: mvcc: database space exceeded', fields: {}}
  - id: alarm_corrupt_text
    meaning: An etcd member raised the alarm for corrupt data.
    versions: "3.3-3.4"
    origin: etcdserver/apply.go
    pattern: 'alarm (?<value>CORRUPT) raised by peer (?<peer>[0-9a-f]{1,16})'
    event: dcs.corrupt
    examples:
      - {line: '2021-03-04 05:06:07.890123 W | etcdserver: alarm CORRUPT raised by peer 8664cabc218a3ab3', fields: {value: CORRUPT, peer: 8664cabc218a3ab3}}
  - id: alarm_raised
    meaning: etcd raised an alarm (NOSPACE, rarely CORRUPT), which blocks writes until somebody disarms it.
    versions: "3.3-3.5"
    origin: server/etcdserver/apply.go
    pattern: 'alarm (?:(?<value>[A-Z]+) )?raised(?: by peer (?<peer>[0-9a-f]{1,16}))?'
    event: dcs.space_exceeded
    event_by_value: {CORRUPT: dcs.corrupt}
    keys: {value: alarm, peer: from}
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/apply.go:1","msg":"alarm raised","alarm":"NOSPACE","from":"8664cabc218a3ab3"}', fields: {value: NOSPACE, peer: 8664cabc218a3ab3}}
      - {line: '2021-03-04 05:06:07.890123 W | etcdserver: alarm NOSPACE raised by peer 8664cabc218a3ab3', fields: {value: NOSPACE, peer: 8664cabc218a3ab3}}
  - id: alarm_disarmed
    meaning: An etcd alarm was disarmed and no longer blocks writes.
    versions: "3.3-3.5"
    origin: server/etcdserver/apply.go
    pattern: 'alarm disarmed'
    event: dcs.ready
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/apply.go:1","msg":"alarm disarmed","alarm":"NOSPACE","from":"8664cabc218a3ab3"}', fields: {}}
      - {line: '2021-03-04 05:06:07.890123 W | etcdserver: alarm disarmed NOSPACE', fields: {}}
  - id: health_alarm
    meaning: etcd's health check failed because an alarm is active.
    versions: "3.4-3.7"
    origin: server/etcdserver/api/etcdhttp/health.go
    pattern: '(?:serving )?/health (?:false|error) due to (?:an alarm|(?<value>[A-Z]+))'
    event: dcs.space_exceeded
    event_by_value: {CORRUPT: dcs.corrupt}
    keys: {value: alarm}
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdhttp/metrics.go:1","msg":"serving /health false due to an alarm","alarm":"NOSPACE"}', fields: {value: NOSPACE}}
  - id: health_no_leader
    meaning: etcd's health check failed because this member has no leader.
    versions: "3.4-3.7"
    origin: server/etcdserver/api/etcdhttp/health.go
    pattern: '(?:serving )?/health (?:false|error); (?:local member has )?no leader'
    event: dcs.leader_lost
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdhttp/metrics.go:1","msg":"serving /health false; no leader"}', fields: {}}
      - {line: '2021-03-04 05:06:07.890123 W | etcdserver/api/etcdhttp: /health error; no leader (status code 503)', fields: {}}
  - id: health_read_failed
    meaning: etcd's health check failed because its test read did not succeed.
    versions: "3.4-3.7"
    origin: server/etcdserver/api/etcdhttp/health.go
    pattern: '(?:serving )?/health (?:false|error)'
    event: dcs.timed_out
    set: {reason: other}
    keys: {error: error}
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdhttp/metrics.go:1","msg":"serving /health false; QGET fails","error":"etcdserver: request timed out"}', fields: {reason: other, error: 'etcdserver: request timed out'}}
      - {line: '2021-03-04 05:06:07.890123 W | etcdserver/api/etcdhttp: /health error; QGET failed etcdserver: request timed out (status code 503)', fields: {reason: other}}
  - id: health_ok
    meaning: etcd's health check passed.
    versions: "3.3-3.7"
    origin: server/etcdserver/api/etcdhttp/health.go
    pattern: '(?:serving )?/health (?:OK|true)'
    examples:
      - {line: '2021-03-04 05:06:07.890123 I | etcdserver/api/etcdhttp: /health OK (status code 200)'}
  - id: data_inconsistent
    meaning: etcd members hold different data at the same revision.
    versions: "3.3-3.7"
    origin: server/etcdserver/corrupt.go
    pattern: 'found (?:data inconsistency with peers|different (?:compact )?hash|(?:compact )?hash mismatch|hash difference)'
    event: dcs.corrupt
    keys: {error: error}
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/corrupt.go:1","msg":"found different hash values from remote peer","local-member-id":"91d25258d70ad868","remote-peer-id":"8664cabc218a3ab3"}', fields: {}}
      - {line: '2021-03-04 05:06:07.890123 C | etcdmain: found data inconsistency with peers', fields: {}}
  - id: log_lost
    meaning: This etcd member's Raft log is shorter than etcd's leader expects; it was corrupted, truncated or lost.
    versions: "3.3-3.7"
    origin: raft/log.go
    pattern: '(?<error>tocommit\(\d+\) is out of range \[lastIndex\(\d+\)\])'
    event: dcs.corrupt
    examples:
      - {line: '{"level":"panic","ts":"2025-08-10T21:57:31.402117Z","logger":"raft","caller":"etcdserver/zap_raft.go:101","msg":"tocommit(1052) is out of range [lastIndex(1040)]. Was the raft log corrupted, truncated, or lost?"}', fields: {error: 'tocommit(1052) is out of range [lastIndex(1040)]'}}
  - id: wal_not_opened
    meaning: etcd cannot open its write-ahead log and is exiting.
    versions: "3.4-3.7"
    origin: server/etcdserver/storage.go
    pattern: 'failed to open WAL'
    levels: [fatal, panic]
    event: fault.other
    set: {reason: store_files}
    keys: {error: error, text: msg}
    examples:
      - {line: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/storage.go:1","msg":"failed to open WAL","error":"fileutil: file already locked"}', fields: {reason: store_files, text: failed to open WAL, error: 'fileutil: file already locked'}}
  - id: wal_not_opened_text
    meaning: etcd cannot open its write-ahead log and is exiting.
    versions: "3.3-3.4"
    origin: etcdserver/storage.go
    pattern: '(?<error>open wal error: .{0,300}(?:permission denied|file already locked|read-only file system|too many open files))'
    event: fault.other
    set: {reason: store_files}
    examples:
      - {line: '2021-03-04 05:06:07.890123 C | etcdserver: open wal error: fileutil: file already locked', fields: {reason: store_files, error: 'open wal error: fileutil: file already locked'}}
    near_misses:
      - '2021-03-04 05:06:07.890123 C | etcdserver: open wal error: wal: file not found'
  - id: wal_damaged
    meaning: etcd cannot read its write-ahead log or snapshot.
    versions: "3.3-3.7"
    origin: server/etcdserver/storage.go
    pattern: 'failed to (?:(?:read|open) WAL|recover (?:v\d )?(?:backend|store) from snapshot)'
    levels: [error, fatal, panic, E, C]
    event: dcs.corrupt
    keys: {error: error}
    examples:
      - {line: '2021-03-04 05:06:07.890123 C | etcdserver: failed to recover v3 backend from snapshot', fields: {}}
      - {line: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/storage.go:1","msg":"failed to read WAL, cannot be repaired","error":"wal: crc mismatch"}', fields: {error: 'wal: crc mismatch'}}
  - id: wal_damaged_text
    meaning: etcd cannot read its write-ahead log.
    versions: "3.3-3.4"
    origin: etcdserver/storage.go
    pattern: '(?:read|open) wal error(?: \((?<error>[^)]{1,300})\))?'
    event: dcs.corrupt
    examples:
      - {line: '2021-03-04 05:06:07.890123 C | etcdserver: read wal error (walpb: crc mismatch) and cannot be repaired', fields: {error: 'walpb: crc mismatch'}}
  - id: disk_full
    meaning: etcd's disk is full.
    versions: "3.3-3.7"
    origin: server/etcdserver
    pattern: '(?<error>[^"]{0,400}no space left on device)'
    contains: 'no space left on device'
    event: fault.other
    set: {reason: store_disk}
    examples:
      - {line: '2021-03-04 05:06:07.890123 C | etcdserver: raft save state and entries error: write /var/lib/etcd/member/wal/0.tmp: no space left on device', fields: {reason: store_disk, error: 'raft save state and entries error: write /var/lib/etcd/member/wal/0.tmp: no space left on device'}}

  # --- life of a member -----------------------------------------------------------------------------------------
  - id: starting
    meaning: This etcd member is starting.
    versions: "3.4-3.7"
    origin: server/embed/etcd.go
    pattern: 'starting an etcd server'
    event: dcs.starting
    keys: {version: etcd-version, name: name}
    examples:
      - {line: '{"level":"info","ts":"2026-11-23T01:21:48.413Z","caller":"embed/etcd.go:307","msg":"starting an etcd server","etcd-version":"3.5.1","git-sha":"e8732fb5f","go-version":"go1.16.3","go-os":"linux","go-arch":"amd64","max-cpu-set":2,"max-cpu-available":2,"member-initialized":true,"name":"etcd2","data-dir":"/etcd-data","heartbeat-interval":"100ms","election-timeout":"1s"}', fields: {version: 3.5.1, name: etcd2}}
  - id: starting_text
    meaning: This etcd member is starting.
    versions: "3.3-3.4"
    origin: etcdmain/etcd.go
    pattern: 'etcd Version: (?<version>\S+)'
    event: dcs.starting
    examples:
      - {line: '2026-11-23 01:42:55.785426 I | etcdmain: etcd Version: 3.4.23', fields: {version: 3.4.23}, real: true}
  - id: ready
    meaning: This etcd member has joined its cluster and is ready to serve clients.
    versions: "3.3-3.7"
    origin: server/embed/serve.go
    pattern: 'ready to serve client requests'
    event: dcs.ready
    examples:
      - {line: '2026-11-23 01:42:56.135585 I | embed: ready to serve client requests', fields: {}, real: true}
      - {line: '{"level":"info","ts":"2026-11-23T01:21:48.911Z","caller":"embed/serve.go:98","msg":"ready to serve client requests"}', fields: {}, real: true}
  - id: signal
    meaning: etcd received a signal to stop and is shutting down cleanly.
    versions: "3.3-3.7"
    origin: pkg/osutil/interrupt_unix.go
    pattern: 'received (?:(?<signal>\w+) )?signal[;,] shutting down'
    event: dcs.stopping
    set: {reason: signal}
    keys: {signal: signal}
    examples:
      - {line: '{"level":"info","ts":"2025-08-10T21:57:31.402117Z","caller":"osutil/interrupt_unix.go:64","msg":"received signal; shutting down","signal":"terminated"}', fields: {reason: signal, signal: terminated}}
      - {line: '2021-03-04 05:06:07.890123 N | pkg/osutil: received terminated signal, shutting down...', fields: {reason: signal, signal: terminated}}
  - id: removed_itself
    meaning: This etcd member was removed from the etcd cluster and is exiting.
    versions: "3.3-3.7"
    origin: server/etcdserver/server.go
    pattern: 'the member has been permanently removed from the cluster'
    event: dcs.stopping
    set: {reason: removed}
    examples:
      - {line: '2021-03-04 05:06:07.890123 E | etcdserver: the member has been permanently removed from the cluster', fields: {reason: removed}}
  - id: removed_data
    meaning: This etcd member was removed from the etcd cluster; it can rejoin only with an empty data directory.
    versions: "3.4-3.7"
    origin: server/etcdserver/server.go
    pattern: 'data-dir used by this member must be removed'
    event: dcs.stopping
    set: {reason: removed}
    examples:
      - {line: '{"level":"warn","ts":"2020-11-21T22:28:51.439-0700","caller":"etcdserver/server.go:1096","msg":"data-dir used by this member must be removed"}', fields: {reason: removed}}
  - id: peer_unresolved
    meaning: The host name of an etcd member does not resolve; etcd is retrying.
    versions: "3.3-3.7"
    origin: pkg/netutil/netutil.go
    pattern: 'failed resolving host (?<host>\S{1,253}):\d+ \((?<error>.{1,300})\); retrying'
    event: fault.name_unresolved
    examples:
      - {line: '2018-05-24 04:26:25.520160 W | pkg/netutil: failed resolving host etcd2:2380 (lookup etcd2 on 127.0.0.11:53: no such host); retrying in 1s', fields: {host: etcd2, error: 'lookup etcd2 on 127.0.0.11:53: no such host'}}
  - id: member_removed
    meaning: A member was removed from the etcd cluster.
    versions: "3.3-3.7"
    origin: server/etcdserver/api/membership/cluster.go
    pattern: 'removed member(?: (?<id>[0-9a-f]{1,16}) from cluster)?'
    event: dcs.member_changed
    set: {action: removed}
    keys: {id: removed-remote-peer-id}
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"membership/cluster.go:1","msg":"removed member","cluster-id":"8f2a2ec5c0087dcb","local-member-id":"91d25258d70ad868","removed-remote-peer-id":"8664cabc218a3ab3"}', fields: {action: removed, id: 8664cabc218a3ab3}}
      - {line: '2021-03-04 05:06:07.890123 N | etcdserver/membership: removed member 8664cabc218a3ab3 from cluster 8f2a2ec5c0087dcb', fields: {action: removed, id: 8664cabc218a3ab3}}
  - id: member_added
    meaning: A member was added to the etcd cluster. etcd also logs this for existing members at startup.
    versions: "3.3-3.7"
    origin: server/etcdserver/api/membership/cluster.go
    pattern: 'added (?:learner )?member(?: (?<id>[0-9a-f]{1,16}) \[(?<address>[^\]\s]*)\] to cluster)?'
    event: dcs.member_changed
    set: {action: added}
    keys: {id: added-peer-id}
    examples:
      - {line: '2026-11-23 01:42:55.867238 I | etcdserver/membership: added member ade526d28b1f92f7 [http://etcd1:2380] to cluster 8f2a2ec5c0087dcb', fields: {action: added, id: ade526d28b1f92f7, address: 'http://etcd1:2380'}, real: true}
      - {line: '{"level":"info","ts":"2026-11-23T01:21:48.438Z","caller":"membership/cluster.go:421","msg":"added member","cluster-id":"8f2a2ec5c0087dcb","local-member-id":"d282ac2ce600c1ce","added-peer-id":"ade526d28b1f92f7","added-peer-peer-urls":["http://etcd1:2380"]}', fields: {action: added, id: ade526d28b1f92f7}, real: true}
  - id: publish_failed
    meaning: This etcd member is starting but could not join its cluster, usually because it cannot reach a majority of the members.
    versions: "3.4-3.7"
    origin: server/etcdserver/server.go
    pattern: 'failed to publish local member to cluster through raft'
    event: dcs.timed_out
    set: {reason: timeout}
    keys: {error: error}
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdserver/server.go:1","msg":"failed to publish local member to cluster through raft","local-member-id":"91d25258d70ad868","publish-timeout":"7s","error":"etcdserver: request timed out"}', fields: {reason: timeout, error: 'etcdserver: request timed out'}}
  - id: publish_failed_text
    meaning: This etcd member is starting but could not join its cluster, usually because it cannot reach a majority of the members.
    versions: "3.3-3.4"
    origin: etcdserver/server.go
    pattern: 'publish error: (?<error>.{1,500})$'
    event: dcs.timed_out
    set: {reason: timeout}
    examples:
      - {line: '2021-03-04 05:06:07.890123 E | etcdserver: publish error: etcdserver: request timed out', fields: {reason: timeout, error: 'etcdserver: request timed out'}}

  # --- chatter --------------------------------------------------------------------------------------------------
  - id: published
    meaning: This etcd member announced its name and addresses to its cluster.
    versions: "3.3-3.7"
    origin: server/etcdserver/server.go
    pattern: 'published (?:local member to cluster through raft|\{Name:)'
    examples:
      - {line: '2026-11-23 01:42:56.135279 I | etcdserver: published {Name:etcd1 ClientURLs:[http://etcd1:2379]} to cluster 8f2a2ec5c0087dcb', real: true}
  - id: serving
    meaning: etcd is listening for connections.
    versions: "3.3-3.7"
    origin: server/embed/serve.go
    pattern: '(?:now )?serving (?:client traffic|insecure client requests|peer traffic|peer/client/metrics|client requests|metrics)'
    examples:
      - {line: '2026-11-23 01:42:56.136797 N | embed: serving insecure client requests on [::]:2379, this is strongly discouraged!', real: true}
      - {line: '{"level":"info","ts":"2026-11-23T01:21:48.912Z","caller":"embed/serve.go:140","msg":"serving client traffic insecurely; this is strongly discouraged!","address":"[::]:2379"}', real: true}
  - id: member_unknown_yet
    meaning: etcd does not know a member that contacted it, which is normal at startup before it has read the member list.
    versions: "3.3-3.4"
    origin: rafthttp/http.go
    pattern: 'failed to find (?:remote )?(?:member|peer)'
    examples:
      - {line: '2026-11-23 01:29:15.880623 E | rafthttp: failed to find member d282ac2ce600c1ce in cluster 8f2a2ec5c0087dcb', real: true}
  - id: request_stats
    meaning: etcd logged statistics for a slow request.
    versions: "3.4-3.7"
    origin: server/etcdserver/api/v3rpc/interceptor.go
    pattern: 'request stats'
    examples:
      - {line: '{"level":"warn","ts":"2026-11-23T01:49:39.849Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2026-11-23T01:49:39.246Z","time spent":"602.550702ms","remote":"127.0.0.1:50506","response type":"/etcdserverpb.KV/Range","request count":0,"request size":34,"response count":0,"response size":0,"request content":"key:\"/service/postgres-cluster/leader\" "}', real: true}
  - id: trace
    meaning: etcd logged the steps of a slow request.
    versions: "3.4-3.7"
    origin: pkg/traceutil/trace.go
    pattern: 'trace(?:\[\d+\] |$)'
    examples:
      - {line: '{"level":"info","ts":"2026-11-23T01:49:39.849Z","caller":"traceutil/trace.go:171","msg":"trace[1646252489] range","detail":"{range_begin:/service/postgres-cluster/leader; range_end:; }","duration":"602.498054ms","start":"2026-11-23T01:49:39.246Z","end":"2026-11-23T01:49:39.849Z","steps":["trace[1646252489] ''agreement among raft nodes before linearized reading''  (duration: 602.39454ms)"],"step_count":1}', real: true}
      - {line: '{"level":"info","ts":"2025-08-10T21:57:31.402117Z","caller":"traceutil/trace.go:194","msg":"trace","trace_id":1646252489,"operation":"range","duration":"602.498054ms","step_count":1}'}
  - id: simple_token
    meaning: etcd warns that its simple authentication tokens are not signed; it does so at every start.
    versions: "3.3-3.7"
    origin: server/auth/store.go
    pattern: 'simple token is not cryptographically signed'
    examples:
      - {line: '2026-11-23 01:42:55.800990 W | auth: simple token is not cryptographically signed', real: true}
  - id: refused_certificate
    meaning: A TLS connection with etcd failed because one side did not accept the other's certificate.
    versions: "3.3-3.7"
    origin: server/embed/config_logging.go
    pattern: '(?:rejected connection from "[^"]+" \(error ")?(?<error>(?:remote error: )?tls: [^"]{0,200}(?:certificate|unknown (?:certificate )?authority)[^"]{0,200}|(?:keys: )?[^"]{0,60}x509: [^"]{1,200})'
    contains: ['tls: ', 'x509: ']
    event: fault.other
    set: {reason: certificate}
    examples:
      - line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/config_logging.go:170","msg":"rejected connection on client endpoint","remote-addr":"10.0.0.7:41280","server-name":"","error":"remote error: tls: bad certificate"}'
        fields: {error: 'remote error: tls: bad certificate', reason: certificate}
      - line: '2021-03-04 05:06:07.890123 I | embed: rejected connection from "10.0.0.7:41280" (error "tls: failed to verify client''s certificate: x509: certificate signed by unknown authority", ServerName "")'
        fields: {error: 'tls: failed to verify client''s certificate: x509: certificate signed by unknown authority', reason: certificate}
    near_misses:
      - '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/config_logging.go:169","msg":"rejected connection","remote-addr":"10.0.0.7:41280","server-name":"","error":"tls: first record does not look like a TLS handshake"}'
  - id: rejected_connection
    meaning: A connection to etcd ended before any request was sent, as happens with port scans and health checks.
    versions: "3.3-3.7"
    origin: server/embed/config_logging.go
    pattern: '(?:rejected connection|EOF$|tls: |read tcp )'
    examples:
      - {line: '{"level":"warn","ts":"2025-08-10T21:57:31.402117Z","caller":"embed/config_logging.go:169","msg":"rejected connection","remote-addr":"10.0.0.7:41280","server-name":"","error":"EOF"}'}
  - id: compaction
    meaning: etcd finished a scheduled compaction.
    versions: "3.3-3.7"
    origin: server/storage/mvcc/kvstore_compaction.go
    pattern: 'finished scheduled compaction'
    examples:
      - {line: '{"level":"info","ts":"2025-08-10T21:57:31.402117Z","caller":"mvcc/kvstore_compaction.go:1","msg":"finished scheduled compaction","compact-revision":1234,"took":"1.483s"}'}
      - {line: '2021-03-04 05:06:07.890123 I | mvcc: finished scheduled compaction at 1234 (took 1.2ms)'}
  - id: grpc_reconnecting
    meaning: etcd's internal gRPC client could not connect and is retrying.
    versions: "3.3-3.4"
    origin: vendor/google.golang.org/grpc
    pattern: 'addrConn\.createTransport failed to connect'
    examples:
      - {line: 'WARNING: 2020/03/04 05:06:07 grpc: addrConn.createTransport failed to connect to {127.0.0.1:2379  <nil> 0 <nil>}. Err: connection refused. Reconnecting...'}
  - id: logger_deprecated
    meaning: etcd was started with a deprecated flag.
    versions: "3.4"
    origin: embed/config_logging.go
    headless: true
    pattern: '\[WARNING\] Deprecated ''--\S+ flag is set'
    examples:
      - {line: '[WARNING] Deprecated ''--logger=capnslog'' flag is set; use ''--logger=zap'' flag instead', real: true}
  - id: chatter
    meaning: This is an informational or debug message from etcd.
    versions: "3.3-3.7"
    origin: server
    levels: [debug, info, DEBUG, INFO, D, I, N]
    examples:
      - {line: '2026-11-23 01:42:55.785502 I | etcdmain: Go OS/Arch: linux/amd64', real: true}
      - {line: '{"level":"info","ts":"2026-11-23T01:21:48.508Z","caller":"api/capability.go:75","msg":"enabled capabilities for version","cluster-version":"3.5"}', real: true}
      - {line: 'raft2026/11/23 01:42:55 INFO: some remark of the raft library'}
  - id: fatal
    meaning: etcd hit a fatal error and is exiting.
    versions: "3.3-3.7"
    origin: server
    levels: [dpanic, panic, fatal, C, PANIC, FATAL]
    event: fault.other
    keys: {error: error, text: msg}
    examples:
      - {line: '{"level":"fatal","ts":"2025-08-10T21:57:31.402117Z","caller":"etcdmain/etcd.go:204","msg":"discovery failed","error":"listen tcp 0.0.0.0:2380: bind: address already in use"}', fields: {text: discovery failed, error: 'listen tcp 0.0.0.0:2380: bind: address already in use'}}
      - {line: '2021-03-04 05:06:07.890123 C | etcdmain: listen tcp 0.0.0.0:2380: bind: address already in use', fields: {}}
