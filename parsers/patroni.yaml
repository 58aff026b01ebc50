# Patroni 1.6 to 5.0: the agent beside each server.
#
# Every loop_wait a member prints one result line (a heartbeat if there is nothing to do); the lines before it explain
# it. Wording changed in 2.1 (names in heartbeats), 3.0 (master became primary) and 3.2 (switchover is told from manual
# failover). In maintenance mode the result line begins with "PAUSE: ": the first head splits that off, elsewhere the
# messages allow for it. Whoever follows its own log.format or log.type: json finds the usual shapes below.
component: patroni
name: Patroni
role: agent
versions: "1.6 to 5.0"
programs: [patroni, python, python2, python3]
levels:
  {DEBUG: debug, INFO: info, WARNING: warning, ERROR: error, CRITICAL: fatal,
  # as libraries for JSON write them
  WARN: warning, debug: debug, info: info, warning: warning, error: error, critical: fatal}

heads:
  # log.format unset, Patroni's own form
  - id: paused
    layout: '{time YYYY-MM-DD hh:mm:ss,S} {level}: PAUSE: {message}'
    set: {paused: "true"}
    example: '2025-08-10 21:57:43,740 INFO: PAUSE: no action. I am (pg1), the leader with the lock'
  - id: plain
    layout: '{time YYYY-MM-DD hh:mm:ss,S} {level}: {message}'
    example: '2025-08-10 21:57:43,740 INFO: promoted self to leader by acquiring session lock'

  # Spilo's script for a new major version, which drives Patroni
  - id: upgrade
    layout: '{time YYYY-MM-DD hh:mm:ss,S} inplace_upgrade {level}: {message}'
    example: '2025-08-10 21:57:43,740 inplace_upgrade INFO: Maintenance mode enabled'

  # the tag of a container that prints the server's lines, too
  - id: tagged
    layout: '[patroni] {time YYYY-MM-DD hh:mm:ss,S} {level}: {message}'
    example: '[patroni] 2025-08-10 21:57:43,740 INFO: Leader key released'

  # log.format with logger, module or process
  - id: level_logger
    layout: '{time YYYY-MM-DD hh:mm:ss,S} {level} patroni.{skip}: {message}'
    example: '2025-08-10 21:57:43,740 INFO patroni.ha: Leader key released'
  - id: level_module
    layout: '{time YYYY-MM-DD hh:mm:ss,S} {level} [{skip}]: {message}'
    example: '2025-08-10 21:57:43,740 INFO [__main__]: promoted self to leader by acquiring session lock'
  - id: process_level
    layout: '{time YYYY-MM-DD hh:mm:ss,S} [{pid}] {level}: {message}'
    example: '2025-08-10 21:57:43,740 [812] INFO: Leader key released'
  - id: process_colon_level
    layout: '{time YYYY-MM-DD hh:mm:ss,S} [{pid}]: {level}: {message}'
    example: '2025-08-10 21:57:43,740 [812]: INFO: Leader key released'
  - id: process_name_level
    layout: '{time YYYY-MM-DD hh:mm:ss,S} MainProcess {level}: {message}'
    example: '2025-08-10 21:57:43,740 MainProcess INFO: Leader key released'
  - id: logger_level
    layout: '{time YYYY-MM-DD hh:mm:ss,S} patroni{skip} {level}: {message}'
    example: '2025-08-10 21:57:43,740 patroni.ha INFO: Leader key released'
  - id: logger_level_blank
    layout: '{time YYYY-MM-DD hh:mm:ss,S} patroni{skip} {level} {message}'
    example: '2025-08-10 21:57:43,740 patroni.ha[812] INFO Leader key released'
  - id: dashes
    layout: '{time YYYY-MM-DD hh:mm:ss,S} - patroni{skip} - {level} - {message}'
    example: '2025-08-10 21:57:43,740 - patroni.ha - INFO - Leader key released'
  - id: brackets
    layout: '[{time YYYY-MM-DD hh:mm:ss,S}][{level}] {message}'
    example: '[2025-08-10 21:57:43,740][INFO] Leader key released'
  # Shapes that other programs have too
  - id: any_level_module
    layout: '{time YYYY-MM-DD hh:mm:ss,S} {level} [{skip}] {message}'
    named_only: true
    example: '2025-08-10 21:57:43,740 INFO [ha] Leader key released'
  - id: any_level_colon
    layout: '{time YYYY-MM-DD hh:mm:ss,S} {skip}{level}: {message}'
    named_only: true
    example: '2025-08-10 21:57:43,740 MainThread INFO: Leader key released'
  - id: any_level_brackets
    layout: '{time YYYY-MM-DD hh:mm:ss,S} {skip}[{level}] {message}'
    named_only: true
    example: '2025-08-10 21:57:43,740 ha [INFO] Leader key released'
  - id: any_level_dash
    layout: '{time YYYY-MM-DD hh:mm:ss,S} {skip}{level} - {message}'
    named_only: true
    example: '2025-08-10 21:57:43,740 - INFO - Leader key released'
  - id: any_level_blank
    layout: '{time YYYY-MM-DD hh:mm:ss,S} {skip}{level} {message}'
    named_only: true
    example: '2025-08-10 21:57:43,740 INFO Leader key released'

  # log.dateformat with a dot, a T or a zone
  - id: dot
    layout: '{time YYYY-MM-DD hh:mm:ss.S} {level}: {message}'
    example: '2025-08-10 21:57:43.740 INFO: Leader key released'
  - id: seconds
    layout: '{time YYYY-MM-DD hh:mm:ss} {level}: {message}'
    example: '2025-08-10 21:57:43 INFO: Leader key released'
  - id: iso
    layout: '{time YYYY-MM-DDThh:mm:ss[.S]}{zone} {level}: {message}'
    example: '2025-08-10T21:57:43+0000 INFO: Leader key released'
  - id: iso_local
    layout: '{time YYYY-MM-DDThh:mm:ss[.S]} {level}: {message}'
    example: '2025-08-10T21:57:43 INFO: Leader key released'
  - id: iso_blank
    layout: '{time YYYY-MM-DDThh:mm:ss[.S]}{zone} {level} {message}'
    named_only: true
    example: '2025-08-10T21:57:43Z INFO Leader key released'
  - id: iso_logger
    layout: '{time YYYY-MM-DDThh:mm:ss[.S]}{zone} patroni{skip} {level}: {message}'
    example: '2025-08-10T21:57:43+0000 patroni.ha[12] INFO: Leader key released'
  - id: iso_logger_blank
    layout: '{time YYYY-MM-DDThh:mm:ss[.S]}{zone} patroni{skip} {level} {message}'
    example: '2025-08-10T21:57:43+0000 patroni.__main__[12] INFO promoted self to leader by acquiring session lock'
  # PostgreSQL's own lines have no INFO here either
  - id: zone_info
    layout: '{time YYYY-MM-DD hh:mm:ss[.S]} {zone} INFO: {message}'
    example: '2025-08-10 21:57:43 +0800 INFO: Leader key released'
  - id: zone
    layout: '{time YYYY-MM-DD hh:mm:ss[.S]} {zone} {level}: {message}'
    named_only: true
    example: '2025-08-10 21:57:43 UTC WARNING: Loop time exceeded, rescheduling immediately.'
  # A column of times and one of messages, as Kibana exports them
  - id: kibana_dash
    layout: '{time YYYY-MM-DD @ hh:mm:ss[.S]} - {message}'
    example: '2025-08-10 @ 21:57:43.740 - Leader key released'
  - id: kibana
    layout: '{time YYYY-MM-DD @ hh:mm:ss[.S]} {message}'
    example: '2025-08-10 @ 21:57:43.740 Leader key released'
  - id: kibana_month
    layout: '{time Mon D, YYYY @ hh:mm:ss[.S]} {message}'
    example: 'Aug 10, 2025 @ 21:57:43.740 Leader key released'
  # The form of Canonical's charm; PostgreSQL's own lines look alike, except that they have no INFO.
  - id: zone_process_info
    layout: '{time YYYY-MM-DD hh:mm:ss[.S]} {zone} [{pid}]: INFO: {message}'
    example: '2025-08-10 21:57:43 UTC [14]: INFO: Leader key released'
  - id: zone_process
    layout: '{time YYYY-MM-DD hh:mm:ss[.S]} {zone} [{pid}]: {level}: {message}'
    named_only: true
    example: '2025-08-10 21:57:43 UTC [14]: WARNING: Loop time exceeded, rescheduling immediately.'

  # Python's own form: a second handler that prints each record once more
  - id: root_handler
    layout: '{level}:patroni.{skip}:{message}'
    example: 'INFO:patroni.ha:Lock owner: pg1; I am pg1'
  # journald has the time already, and people leave it out when they paste a line
  - id: untimed
    layout: '{level}: {message}'
    named_only: true
    named_by: [leader, Leader, Lock owner, no action, self, DCS, etcd, Postgresql, postmaster, Loop time, system ID, pg_rewind, bootstrap]
    example: 'INFO: Leader key released'

  # log.type: json, with the keys that log.format names; first with asctime as Python writes it, then in RFC 3339
  - id: json
    json: {time: [asctime, '@timestamp', timestamp, time, ts], level: [levelname], message: [message, msg], pid: [process, pid]}
    time: '{time YYYY-MM-DD hh:mm:ss,S}'
    requires: [levelname]
    example: '{"asctime": "2025-08-10 21:57:43,740", "levelname": "INFO", "message": "Leader key released"}'
  - id: json_asctime
    json: {time: [asctime], level: [level, severity], message: [message, msg], pid: [process, pid]}
    time: '{time YYYY-MM-DD hh:mm:ss,S}'
    requires: [asctime]
    example: '{"asctime": "2025-08-10 21:57:43,740", "level": "INFO", "message": "Leader key released"}'
  - id: json_at_timestamp
    json: {time: ['@timestamp'], level: [level], message: [message], pid: [process, pid]}
    time: '{time YYYY-MM-DD hh:mm:ss,S}'
    requires: ['@timestamp', level, message]
    example: '{"@timestamp": "2025-08-10 21:57:43,740", "level": "INFO", "message": "Leader key released", "module": "ha"}'
  - id: json_time
    json: {time: [time], level: [level], message: [message], pid: [process, pid]}
    time: '{time YYYY-MM-DD hh:mm:ss,S}'
    requires: [time, level, message]
    example: '{"time": "2025-08-10 21:57:43,740", "level": "INFO", "message": "Leader key released"}'
  - id: json_ts
    json: {time: [ts], level: [level], message: [message], pid: [process, pid]}
    time: '{time YYYY-MM-DD hh:mm:ss,S}'
    requires: [ts, level, message]
    example: '{"ts": "2025-08-10 21:57:43,740", "level": "INFO", "message": "Leader key released"}'
  - id: json_module
    json: {time: [timestamp], level: [level, severity], message: [message], pid: [process, pid]}
    time: '{time YYYY-MM-DD hh:mm:ss,S}'
    requires: [message, module, timestamp]
    example: '{"timestamp": "2025-08-10 21:57:43,740", "level": "INFO", "message": "Leader key released", "module": "ha"}'
  - id: json_rfc3339
    json: {time: [asctime, '@timestamp', timestamp, time, ts], level: [levelname], message: [message, msg], pid: [process, pid]}
    requires: [levelname]
    example: '{"asctime": "2025-08-10T21:57:43.740Z", "levelname": "INFO", "message": "Leader key released"}'
  - id: json_asctime_rfc3339
    json: {time: [asctime], level: [level, severity], message: [message, msg], pid: [process, pid]}
    requires: [asctime]
    example: '{"asctime": "2025-08-10T21:57:43.740Z", "level": "INFO", "message": "Leader key released"}'
  - id: json_at_timestamp_rfc3339
    json: {time: ['@timestamp'], level: [level], message: [message], pid: [process, pid]}
    requires: ['@timestamp', level, message, '!thread_name']
    example: '{"@timestamp": "2025-08-10T21:57:43.740Z", "level": "INFO", "message": "Leader key released", "module": "ha"}'
  - id: json_time_rfc3339
    json: {time: [time], level: [level], message: [message], pid: [process, pid]}
    requires: [time, level, message]
    example: '{"time": "2025-08-10T21:57:43.740Z", "level": "INFO", "message": "Leader key released"}'
  - id: json_ts_rfc3339
    json: {time: [ts], level: [level], message: [message], pid: [process, pid]}
    requires: [ts, level, message]
    example: '{"ts": "2025-08-10T21:57:43.740Z", "level": "INFO", "message": "Leader key released"}'
  - id: json_module_rfc3339
    json: {time: [timestamp], level: [level, severity], message: [message], pid: [process, pid]}
    requires: [message, module, timestamp]
    example: '{"timestamp": "2025-08-10T21:57:43.740Z", "level": "INFO", "message": "Leader key released", "module": "ha"}'
  - id: json_logger
    json: {time: [timestamp, '@timestamp', time, asctime], level: [level, levelname, severity, log.level], message: [message, msg], pid: [process, pid]}
    requires: [logger]
    example: '{"level": "INFO", "msg": "Leader key released", "logger": "patroni.ha", "timestamp": "2025-08-10T21:57:43.740Z"}'
  - id: json_log_level
    json: {time: ['@timestamp', timestamp, time], level: [log.level], message: [message, msg], pid: [process.pid, process]}
    requires: [log.level]
    example: '{"@timestamp": "2025-08-10T21:57:43.740Z", "log.level": "info", "message": "Leader key released", "ecs.version": "1.6.0"}'
  - id: json_severity
    json: {time: [timestamp, '@timestamp', time, asctime, ts], level: [severity], message: [message, msg], pid: [process, pid]}
    requires: [severity]
    example: '{"severity": "INFO", "message": "Leader key released", "time": "2025-08-10T21:57:43.740Z"}'
  - id: json_untimed
    json: {level: [levelname], message: [message, msg], pid: [process, pid]}
    requires: [levelname]
    example: '{"message": "Leader key released", "levelname": "INFO"}'
messages:

  # One line per HA loop: nothing to do
  - id: no_action_leader
    meaning: 'Patroni''s routine check: this member holds the leader lock. Right after a promotion, PostgreSQL may still be in recovery.'
    versions: ">=2.1.0"
    origin: patroni/ha.py
    pattern: 'no action\. I am \((?<name>[^)]+)\),? the leader with the lock$'
    event: agent.heartbeat
    set: {role: leader}
    examples:
      - {line: '2026-11-23 01:47:13,583 INFO: PAUSE: no action. I am (pg1), the leader with the lock', fields: {name: "pg1", role: leader, paused: "true"}, real: true}
      - {line: '2026-11-23 01:31:24,038 INFO: no action. I am (pg1), the leader with the lock', fields: {name: "pg1", role: leader}, real: true}
      - {line: '2025-08-10 21:57:43,740 INFO: no action. I am (pg1) the leader with the lock', fields: {name: "pg1", role: leader}}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: no action. I am (pg1), the standby leader with the lock'
      - '2025-08-10 21:57:43,740 INFO: no action. I am (pg1)'
  - id: no_action_secondary
    meaning: 'Patroni''s routine check: this member is a replica. The leader it names holds the leader lock but is not necessarily alive.'
    versions: ">=2.1.2"
    origin: patroni/ha.py
    pattern: 'no action\. I am \((?<name>[^)]+)\), a secondary, and following a (?:standby )?leader \((?:None|(?<leader>[^)]+))\)$'
    event: agent.heartbeat
    set: {role: replica}
    examples:
      - {line: '2026-11-23 01:47:13,518 INFO: PAUSE: no action. I am (pg2), a secondary, and following a leader (pg1)', fields: {name: "pg2", leader: "pg1", role: replica, paused: "true"}, real: true}
      - {line: '2026-11-23 01:31:24,650 INFO: no action. I am (pg2), a secondary, and following a leader (pg1)', fields: {name: "pg2", leader: "pg1", role: replica}, real: true}
      - {line: '2025-08-10 21:57:43,740 INFO: no action. I am (pg1), a secondary, and following a standby leader (pg2)', fields: {name: "pg1", leader: "pg2", role: replica}}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: no action. I am (pg2)'
  - id: no_action_secondary_v21
    meaning: 'Patroni''s routine check: this member is a replica. The leader it names holds the leader lock but is not necessarily alive.'
    versions: "2.1.0-2.1.1"
    origin: patroni/ha.py
    pattern: 'no action\. I am a secondary \((?<name>[^)]+)\) and following a (?:standby )?leader \((?:None|(?<leader>[^)]+))\)$'
    event: agent.heartbeat
    set: {role: replica}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: no action. I am a secondary (pg1) and following a leader (pg2)', fields: {name: "pg1", leader: "pg2", role: replica}}
      - {line: '2025-08-10 21:57:43,740 INFO: no action. I am a secondary (pg1) and following a standby leader (pg2)', fields: {name: "pg1", leader: "pg2", role: replica}}
  - id: no_action_standby_leader
    meaning: 'Patroni''s routine check: this member leads a standby cluster.'
    versions: ">=2.1.0"
    origin: patroni/ha.py
    pattern: 'no action\. I am \((?<name>[^)]+)\),? the standby leader with the lock$'
    event: agent.heartbeat
    set: {role: standby_leader}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: no action. I am (pg1), the standby leader with the lock', fields: {name: "pg1", role: standby_leader}}
      - {line: '2025-08-10 21:57:43,740 INFO: no action. I am (pg1) the standby leader with the lock', fields: {name: "pg1", role: standby_leader}}
  - id: no_action_plain
    meaning: 'Patroni''s routine check in maintenance mode: this member follows no leader, and Patroni leaves it alone.'
    versions: ">=2.1.0"
    origin: patroni/ha.py
    pattern: 'no action\. I am \((?<name>[^)]+)\)$'
    event: agent.heartbeat
    set: {role: "none"}
    examples:
      - {line: '2026-11-23 01:47:42,561 INFO: PAUSE: no action. I am (pg2)', fields: {name: "pg2", role: "none", paused: "true"}, real: true}
  - id: no_action_leader_v20
    meaning: 'Patroni''s routine check: this member holds the leader lock.'
    versions: "<=2.0.2"
    origin: patroni/ha.py
    pattern: 'no action\. {1,2}i am the leader with the lock$'
    event: agent.heartbeat
    set: {role: leader}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: no action.  i am the leader with the lock', fields: {role: leader}}
      # as copied from a web page
      - {line: '2025-08-10 21:57:43,740 INFO: no action. i am the leader with the lock', fields: {role: leader}}
  - id: no_action_secondary_v20
    meaning: 'Patroni''s routine check: this member is a replica and follows a leader.'
    versions: "<=2.0.2"
    origin: patroni/ha.py
    pattern: 'no action\. {1,2}i am a secondary and i am following a (?:standby )?leader$'
    event: agent.heartbeat
    set: {role: replica}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: no action.  i am a secondary and i am following a leader', fields: {role: replica}}
      - {line: '2025-08-10 21:57:43,740 INFO: no action.  i am a secondary and i am following a standby leader', fields: {role: replica}}
  - id: no_action_standby_leader_v20
    meaning: 'Patroni''s routine check: this member leads a standby cluster.'
    versions: "<=2.0.2"
    origin: patroni/ha.py
    pattern: 'no action\. {1,2}i am the standby leader with the lock$'
    event: agent.heartbeat
    set: {role: standby_leader}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: no action.  i am the standby leader with the lock', fields: {role: standby_leader}}
  - id: no_action_plain_v20
    meaning: 'Patroni''s routine check in maintenance mode: this member follows no leader, and Patroni leaves it alone.'
    versions: "<=2.0.2"
    origin: patroni/ha.py
    pattern: 'no action$'
    event: agent.heartbeat
    set: {role: "none"}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: no action', fields: {role: "none"}}
  - id: paused_leader
    meaning: 'Patroni''s routine check in maintenance mode: this member holds the leader lock.'
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    # The paused_* messages are for heads that do not split off "PAUSE: " (JSON, custom formats).
    pattern: 'PAUSE: no action\. +(?:i am|I am \((?<name>[^)]+)\),?) the leader with the lock$'
    event: agent.heartbeat
    set: {role: leader, paused: "true"}
    examples:
      - {line: '{"asctime": "2025-08-10 21:57:43,740", "levelname": "INFO", "message": "PAUSE: no action. I am (pg1), the leader with the lock"}', fields: {name: "pg1", role: leader, paused: "true"}}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: PAUSE: no action. I am (pg1), the leader with the lock'
  - id: paused_secondary
    meaning: 'Patroni''s routine check in maintenance mode: this member is a replica and follows a leader.'
    versions: ">=2.1.2"
    origin: patroni/ha.py
    pattern: 'PAUSE: no action\. I am \((?<name>[^)]+)\), a secondary, and following a (?:standby )?leader \((?:None|(?<leader>[^)]+))\)$'
    event: agent.heartbeat
    set: {role: replica, paused: "true"}
    examples:
      - line: '{"asctime": "2025-08-10 21:57:43,740", "levelname": "INFO", "message": "PAUSE: no action. I am (pg2), a secondary, and following a leader (pg1)"}'
        fields: {name: "pg2", leader: "pg1", role: replica, paused: "true"}
  - id: paused_standby_leader
    meaning: 'Patroni''s routine check in maintenance mode: this member leads a standby cluster.'
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'PAUSE: no action\. +(?:i am|I am \((?<name>[^)]+)\),?) the standby leader with the lock$'
    event: agent.heartbeat
    set: {role: standby_leader, paused: "true"}
    examples:
      - line: '{"asctime": "2025-08-10 21:57:43,740", "levelname": "INFO", "message": "PAUSE: no action. I am (pg1), the standby leader with the lock"}'
        fields: {name: "pg1", role: standby_leader, paused: "true"}
  - id: paused_plain
    meaning: 'Patroni''s routine check in maintenance mode: this member follows no leader, and Patroni leaves it alone.'
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'PAUSE: no action(?:\. I am \((?<name>[^)]+)\))?$'
    event: agent.heartbeat
    set: {role: "none", paused: "true"}
    examples:
      - {line: '{"asctime": "2025-08-10 21:57:43,740", "levelname": "INFO", "message": "PAUSE: no action. I am (pg1)"}', fields: {name: "pg1", role: "none", paused: "true"}}
  - id: following_old_standby_leader
    meaning: 'Patroni''s routine check: this member of a standby cluster keeps following the last standby leader it knew.'
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?continue following the old known standby leader$'
    event: agent.heartbeat
    set: {role: replica}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: continue following the old known standby leader', fields: {role: replica}}
  - id: lock_free
    meaning: 'Nobody holds the leader lock: it expired, was released or has not been taken yet.'
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Lock owner: (?:None)?; I am (?<name>\S+)$'
    event: agent.lock_owner
    examples:
      - {line: '2026-11-23 01:42:58,116 INFO: Lock owner: None; I am pg1', fields: {name: "pg1"}, real: true}
      - {line: '2026-11-23 01:42:58,116 INFO: Lock owner: ; I am pg1', fields: {name: "pg1"}}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: Lock owner: pg2; I am pg2'
  - id: lock_owner
    meaning: Patroni logged which member holds the leader lock, as seen from this member.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    # Patroni holds this line back until a line other than a heartbeat follows.
    pattern: 'Lock owner: (?<leader>\S+); I am (?<name>\S+)$'
    event: agent.lock_owner
    examples:
      - {line: '2026-11-23 01:31:23,983 INFO: Lock owner: pg1; I am pg2', fields: {leader: "pg1", name: "pg2"}, real: true}
  - id: does_not_have_lock
    meaning: This member does not hold the leader lock.
    versions: "<=2.0.2"
    origin: patroni/ha.py
    pattern: 'does not have lock$'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: does not have lock'}
  - id: loop_time_exceeded
    meaning: 'Patroni''s last cycle took longer than loop_wait: the DCS or PostgreSQL is answering slowly, or the host is overloaded.'
    versions: "all (>=1.6)"
    origin: patroni/__main__.py
    pattern: 'Loop time exceeded, rescheduling immediately\.'
    event: agent.slow
    examples:
      - {line: '2026-11-23 01:49:43,140 WARNING: Loop time exceeded, rescheduling immediately.', real: true}
  - id: reaped_killed
    meaning: A child process of Patroni was killed with SIGKILL, often because memory ran out.
    versions: "all (>=1.6)"
    origin: patroni/__main__.py
    pattern: 'Reaped pid=(?<pid>\d+), exit status=(?:-?9|137)$'
    event: server.backend_crashed
    set: {signal: "9"}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Reaped pid=272, exit status=9', fields: {pid: "272", signal: "9"}}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: Reaped pid=272, exit status=0'
  - id: reaped_pid
    meaning: Patroni, running as PID 1, cleaned up a child process that had exited.
    versions: "all (>=1.6)"
    origin: patroni/__main__.py
    pattern: 'Reaped pid='
    examples:
      - {line: '2026-11-23 01:27:42,293 INFO: Reaped pid=105, exit status=0', real: true}

  # The leader lock: taken, kept, lost, given back
  - id: promoted_acquired_lock
    meaning: This replica acquired the leader lock, and Patroni is promoting it.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?promoted self to leader by acquiring session lock$'
    event: leader.acquired
    set: {role: leader, reason: lock}
    examples:
      - {line: '2026-11-23 01:43:21,182 INFO: promoted self to leader by acquiring session lock', fields: {role: leader, reason: lock}, real: true}
      - line: '{"message": "promoted self to leader by acquiring session lock", "@timestamp": "2026-11-23 01:54:01,476", "levelname": "INFO", "module": "__main__"}'
        fields: {role: leader, reason: lock}
        real: true
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: promoted self to a standby leader by acquiring session lock'
  - id: promoted_had_lock
    meaning: This member holds the leader lock but PostgreSQL was running as a replica, so Patroni is promoting it.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?promoted self to leader because [Ii] had the session lock$'
    event: leader.acquired
    set: {role: leader, reason: held}
    examples:
      - {line: '2026-11-23 01:21:49,753 INFO: promoted self to leader because I had the session lock', fields: {role: leader, reason: held}, real: true}
      - {line: '2025-08-10 21:57:43,740 INFO: promoted self to leader because i had the session lock', fields: {role: leader, reason: held}}
  - id: acquired_lock_already_primary
    meaning: This member was already running as primary and acquired the free leader lock.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?acquired session lock as a leader$'
    event: leader.acquired
    set: {role: leader, reason: already_primary}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: acquired session lock as a leader', fields: {role: leader, reason: already_primary}}
  - id: acquired_lock_in_recovery
    meaning: 'This member acquired the free leader lock while its earlier promotion has not ended: PostgreSQL still refuses writes.'
    versions: ">=5.0.0"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?acquired session lock as a leader, in recovery \(promotion has not completed\)$'
    event: leader.acquired
    set: {role: leader, reason: lock}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: acquired session lock as a leader, in recovery (promotion has not completed)', fields: {role: leader, reason: lock}}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: acquired session lock as a leader'
  - id: promoted_standby_leader_acquired
    meaning: This member acquired the leader lock and now leads the standby cluster.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?promoted self to a standby leader by acquiring session lock$'
    event: leader.acquired
    set: {role: standby_leader, reason: lock}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: promoted self to a standby leader by acquiring session lock', fields: {role: standby_leader, reason: lock}}
  - id: promoted_standby_leader_had_lock
    meaning: This member already held the leader lock of the standby cluster and is now its standby leader.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?promoted self to a standby leader because i had the session lock$'
    event: leader.acquired
    set: {role: standby_leader, reason: held}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: promoted self to a standby leader because i had the session lock', fields: {role: standby_leader, reason: held}}
  - id: leader_in_recovery
    meaning: 'This member holds the leader lock, but its promotion has not ended: PostgreSQL is still in recovery and refuses writes.'
    versions: ">=5.0.0"
    origin: patroni/ha.py
    # No heartbeat, which would vouch for writes; and not the task `promote`, whose end says nothing of the server.
    pattern: '(?:PAUSE: )?no action\. I am \((?<name>[^)]+)\), the leader with the lock, in recovery \((?<action>promotion) has not completed\)$'
    event: leader.renewed
    examples:
      - {line: '2027-01-09 13:48:58,375 INFO: no action. I am (pg2), the leader with the lock, in recovery (promotion has not completed)', fields: {name: 'pg2', action: promotion}}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: no action. I am (pg2), the leader with the lock'
  - id: updated_lock_during_demotion
    meaning: Patroni renewed the leader lock, but this primary is already stepping down because the DCS had been unreachable.
    versions: "2.1.6-3.3.6, 4.0.0-4.0.5"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?updated leader lock during (?<action>demoting self because DCS is not accessible and [Ii] was a leader)$'
    event: leader.demoting
    set: {reason: dcs}
    examples:
      - line: '2025-08-10 21:57:43,740 INFO: updated leader lock during demoting self because DCS is not accessible and I was a leader'
        fields: {action: 'demoting self because DCS is not accessible and I was a leader', reason: dcs}
  - id: updated_lock_during_recovery
    meaning: 'This member renewed the leader lock but cannot accept writes yet: PostgreSQL is recovering from a crash in single-user mode.'
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?updated leader lock during (?<action>doing crash recovery in a single user mode)$'
    event: server.crash_recovery
    set: {reason: single_user}
    examples:
      - line: '2025-08-10 21:57:43,740 INFO: updated leader lock during doing crash recovery in a single user mode'
        fields: {action: doing crash recovery in a single user mode, reason: single_user}
  - id: updated_lock_during
    meaning: Patroni renewed the leader lock while a long task was running.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?updated leader lock during (?<action>.+)$'
    event: leader.renewed
    examples:
      - {line: '2026-11-23 01:43:21,280 INFO: updated leader lock during promote', fields: {action: promote}, real: true}
      - {line: '2025-08-10 21:57:43,740 INFO: updated leader lock during restart', fields: {action: restart}}
  - id: lost_lock_during
    meaning: This primary lost the leader lock while it was busy with a long task, so Patroni stopped PostgreSQL.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'lost leader lock during (?<action>.+)$'
    event: leader.lost
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: lost leader lock during promote', fields: {action: promote}}
  - id: lost_leader_before_promote
    meaning: This member lost the leader lock before its promotion began.
    versions: ">=2.0.0"
    origin: patroni/ha.py
    pattern: 'lost leader before promote$'
    event: leader.lost
    set: {action: promote}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: lost leader before promote', fields: {action: promote}}
  - id: failed_update_lock
    meaning: 'Patroni could not renew the leader lock: the DCS is unreachable, or this member no longer holds the lock.'
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'failed to update leader lock$'
    event: leader.renew_failed
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: failed to update leader lock'}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: demoted self because failed to update leader lock in DCS'
  - id: continue_primary_update_failed
    meaning: Patroni could not renew the leader lock, but the primary keeps running because the cluster is in maintenance mode.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?continue to run as (?:primary|master) after failing to update leader lock in DCS$'
    event: leader.kept
    set: {reason: renew_failed}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: continue to run as primary after failing to update leader lock in DCS', fields: {reason: renew_failed}}
      - {line: '2025-08-10 21:57:43,740 INFO: continue to run as master after failing to update leader lock in DCS', fields: {reason: renew_failed}}
  - id: continue_primary_no_lock
    meaning: This member keeps running as primary without the leader lock because the cluster is in maintenance mode.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?continue to run as (?:primary|master) without lock$'
    event: leader.kept
    set: {reason: paused}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: continue to run as primary without lock', fields: {reason: paused}}
      - {line: '2025-08-10 21:57:43,740 INFO: continue to run as master without lock', fields: {reason: paused}}
  - id: failsafe_continue
    meaning: The DCS is unreachable, but the primary keeps running because failsafe mode is on and all other members answered.
    versions: ">=3.0.0"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?continue to run as a leader because failsafe mode is enabled and all members are accessible$'
    event: dcs.failsafe
    set: {role: leader}
    examples:
      - {line: '2026-11-23 01:28:12,330 INFO: continue to run as a leader because failsafe mode is enabled and all members are accessible', fields: {role: leader}, real: true}
  - id: leader_key_released
    meaning: Patroni released the leader lock on purpose, so another member can take over at once.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Leader key released$'
    event: leader.released
    examples:
      - {line: '2026-11-23 01:37:36,712 INFO: Leader key released', real: true}
  - id: released_key_no_datadir
    meaning: Patroni released the leader lock because the data directory is empty or cannot be read.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?released leader key voluntarily as data dir (?<state>empty|not accessible) and currently leader$'
    event: leader.released
    set: {reason: no_data}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: released leader key voluntarily as data dir empty and currently leader', fields: {state: empty, reason: no_data}}
  - id: released_key_sysid
    meaning: Patroni released the leader lock because this member's data belongs to another cluster (system ID mismatch).
    versions: ">=2.0.1"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?released leader key voluntarily due to the system ID mismatch$'
    event: leader.released
    set: {reason: system_id}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: released leader key voluntarily due to the system ID mismatch', fields: {reason: system_id}}
  - id: removed_key_start_failed
    meaning: Patroni could not start PostgreSQL and released the leader lock.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?removed leader key after trying and failing to start postgres$'
    event: leader.released
    set: {reason: start_failed}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: removed leader key after trying and failing to start postgres', fields: {reason: start_failed}}
  - id: removed_lock_not_running
    meaning: In maintenance mode, Patroni released the leader lock because PostgreSQL is down or is not running as primary.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?removed leader lock because postgres is not running(?: as (?:primary|master))?$'
    event: leader.released
    set: {reason: not_running}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: removed leader lock because postgres is not running', fields: {reason: not_running}}
      - {line: '2025-08-10 21:57:43,740 INFO: removed leader lock because postgres is not running as primary', fields: {reason: not_running}}
      - {line: '2025-08-10 21:57:43,740 INFO: removed leader lock because postgres is not running as master', fields: {reason: not_running}}
  - id: pre_promote_release
    meaning: Patroni is releasing the leader lock because the pre_promote script failed.
    versions: ">=2.0.0"
    origin: patroni/ha.py
    pattern: 'Releasing the leader key voluntarily because the pre-promote script failed$'
    event: leader.released
    set: {reason: pre_promote}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Releasing the leader key voluntarily because the pre-promote script failed', fields: {reason: pre_promote}}
  - id: could_not_take_lock
    meaning: 'This member could not take the leader lock: another one was faster, or the DCS refused the request.'
    versions: "all (>=1.6)"
    origin: patroni/dcs/etcd.py
    pattern: 'Could not take out TTL lock$'
    event: candidate.refused
    set: {reason: lost_race}
    examples:
      - {line: '2026-11-23 02:03:56,108 INFO: Could not take out TTL lock', fields: {reason: lost_race}, real: true}

  # Demotion
  - id: demoting_offline
    meaning: This primary is stepping down because the DCS is unreachable; Patroni stops PostgreSQL.
    versions: ">=2.1.2"
    origin: patroni/ha.py
    pattern: 'Demoting self \((?<mode>offline)\)$'
    event: leader.demoting
    set: {reason: dcs}
    examples:
      - {line: '2026-11-23 01:19:25,677 INFO: Demoting self (offline)', fields: {mode: offline, reason: dcs}, real: true}
  - id: demoting_graceful
    meaning: This primary is stepping down on request; Patroni shuts PostgreSQL down cleanly.
    versions: ">=2.1.2"
    origin: patroni/ha.py
    pattern: 'Demoting self \((?<mode>graceful)\)$'
    event: leader.demoting
    set: {reason: operator}
    examples:
      - {line: '2026-11-23 01:37:35,404 INFO: Demoting self (graceful)', fields: {mode: graceful, reason: operator}, real: true}
  - id: demoting_immediate_nolock
    meaning: This primary is stepping down because it lost the leader lock; Patroni stops PostgreSQL immediately.
    versions: ">=2.1.2"
    origin: patroni/ha.py
    pattern: 'Demoting self \((?<mode>immediate-nolock)\)$'
    event: leader.demoting
    set: {reason: lock_lost}
    examples:
      - {line: '2026-11-23 01:55:03,511 INFO: Demoting self (immediate-nolock)', fields: {mode: immediate-nolock, reason: lock_lost}, real: true}
  - id: demoting_cluster
    meaning: This primary is stepping down because the cluster is becoming a standby cluster.
    versions: ">=4.1.0"
    origin: patroni/ha.py
    pattern: 'Demoting self \((?<mode>demote-cluster)\)$'
    event: leader.demoting
    set: {reason: standby_cluster}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Demoting self (demote-cluster)', fields: {mode: demote-cluster, reason: standby_cluster}}
  - id: demoting_self_mode
    meaning: This primary is stepping down; the mode in parentheses says how Patroni stops PostgreSQL.
    versions: ">=2.1.2"
    origin: patroni/ha.py
    pattern: 'Demoting self \((?<mode>[a-z-]+)\)$'
    event: leader.demoting
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Demoting self (immediate)', fields: {mode: immediate, reason: other}}
  - id: demoting_dcs_primary
    meaning: This primary is stepping down because the DCS is unreachable.
    versions: ">=2.1.6"
    origin: patroni/ha.py
    pattern: 'demoting self because DCS is not accessible and [Ii] was a leader(?: in progress)?$'
    event: leader.demoting
    set: {reason: dcs}
    examples:
      - {line: '2026-11-23 01:19:25,677 INFO: demoting self because DCS is not accessible and I was a leader', fields: {reason: dcs}, real: true}
  - id: demoted_dcs_primary
    meaning: This primary stepped down because the DCS is unreachable. Writes fail until a member becomes primary again.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'demoted self because DCS is not accessible and [Ii] was a leader$'
    event: leader.demoted
    set: {reason: dcs}
    examples:
      - {line: '2026-11-23 01:19:26,451 INFO: demoted self because DCS is not accessible and I was a leader', fields: {reason: dcs}, real: true}
      - {line: '2025-08-10 21:57:43,740 INFO: demoted self because DCS is not accessible and i was a leader', fields: {reason: dcs}}
  - id: async_busy_demoting
    meaning: Patroni must demote this primary while a background task is still running, so it does so from its main thread.
    versions: "2.1.6-3.3.6, 4.0.0-4.0.5"
    origin: patroni/ha.py
    pattern: 'AsyncExecutor is busy, demoting from the main thread$'
    event: leader.demoting
    set: {reason: dcs}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: AsyncExecutor is busy, demoting from the main thread', fields: {reason: dcs}}
  - id: demoted_update_lock_failed
    meaning: Patroni stopped this primary immediately because it could not renew the leader lock.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'demoted self because failed to update leader lock in DCS$'
    event: leader.demoted
    set: {reason: renew_failed}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: demoted self because failed to update leader lock in DCS', fields: {reason: renew_failed}}
  - id: demoting_no_lock
    meaning: This primary saw that another member has the leader lock, and stepped down.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'demoting self because [Ii] do not have the lock and [Ii] was a leader$'
    event: leader.demoted
    set: {reason: no_lock}
    examples:
      - {line: '2026-11-23 01:55:04,643 INFO: demoting self because I do not have the lock and I was a leader', fields: {reason: no_lock}, real: true}
      - {line: '2025-08-10 21:57:43,740 INFO: demoting self because i do not have the lock and i was a leader', fields: {reason: no_lock}}
  - id: demoted_lost_race
    meaning: This primary no longer held the leader lock and failed to take it again, so Patroni demoted it.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'demoted self after trying and failing to obtain lock$'
    event: leader.demoted
    set: {reason: no_lock}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: demoted self after trying and failing to obtain lock', fields: {reason: no_lock}}
  - id: demoting_not_healthiest
    meaning: 'This primary stepped down: nobody held the leader lock, and Patroni did not consider it the healthiest member.'
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'demoting self because i am not the healthiest node$'
    event: leader.demoted
    set: {reason: not_healthiest}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: demoting self because i am not the healthiest node', fields: {reason: not_healthiest}}
  - id: demoting_not_allowed
    meaning: Patroni demoted this primary because it does not hold the leader lock and is tagged nofailover.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'demoting self because I am not allowed to become (?:primary|master)$'
    event: leader.demoted
    set: {reason: not_allowed}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: demoting self because I am not allowed to become primary', fields: {reason: not_allowed}}
      - {line: '2025-08-10 21:57:43,740 INFO: demoting self because I am not allowed to become master', fields: {reason: not_allowed}}
  - id: demoting_primary_during
    meaning: Patroni is demoting this primary because it lost the leader lock during a long task.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Demoting (?:primary|master) during (?<action>.+)$'
    event: leader.demoting
    set: {reason: lock_lost}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Demoting primary during promote', fields: {action: promote, reason: lock_lost}}
      - {line: '2025-08-10 21:57:43,740 INFO: Demoting master during promote', fields: {action: promote, reason: lock_lost}}
  - id: primary_crashed
    meaning: PostgreSQL crashed on the primary, and Patroni is failing over at once because primary_start_timeout is 0.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:Primary|Master) crashed\. Failing over\.'
    event: leader.demoting
    set: {reason: crash}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Primary crashed. Failing over.', fields: {reason: crash}}
      - {line: '2025-08-10 21:57:43,740 INFO: Master crashed. Failing over.', fields: {reason: crash}}
  - id: stopped_to_failover
    meaning: Patroni stopped PostgreSQL after a crash so that another member can take over.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?stopped PostgreSQL to fail over after a crash$'
    event: leader.demoted
    set: {reason: crash}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: stopped PostgreSQL to fail over after a crash', fields: {reason: crash}}
  - id: crash_recovery_too_long
    meaning: This primary is stepping down because crash recovery is taking longer than primary_start_timeout and another member can take over.
    versions: ">=2.0.1"
    origin: patroni/ha.py
    pattern: 'Demoting self because crash recovery is taking too long$'
    event: leader.demoting
    set: {reason: startup_timeout}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Demoting self because crash recovery is taking too long', fields: {reason: startup_timeout}}
  - id: crash_recovery_terminated
    meaning: Patroni aborted crash recovery after primary_start_timeout so that another member can take over.
    versions: ">=2.0.1"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?terminated crash recovery because of startup timeout$'
    event: leader.demoted
    set: {reason: startup_timeout}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: terminated crash recovery because of startup timeout', fields: {reason: startup_timeout}}
  - id: startup_timeout_demote
    meaning: This primary is stepping down because PostgreSQL did not start within primary_start_timeout.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Demoting self because (?:primary|master) startup is taking too long$'
    event: leader.demoting
    set: {reason: startup_timeout}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Demoting self because primary startup is taking too long', fields: {reason: startup_timeout}}
      - {line: '2025-08-10 21:57:43,740 INFO: Demoting self because master startup is taking too long', fields: {reason: startup_timeout}}
  - id: startup_timeout_stopped
    meaning: Patroni stopped PostgreSQL on the primary because it did not finish starting in time.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?stopped PostgreSQL because of startup timeout$'
    event: leader.demoted
    set: {reason: startup_timeout}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: stopped PostgreSQL because of startup timeout', fields: {reason: startup_timeout}}
  - id: lost_lock_starting
    meaning: This member lost the leader lock while PostgreSQL was starting, and is stepping down.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Lost lock while starting up\. Demoting self\.'
    event: leader.demoting
    set: {reason: lock_lost}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Lost lock while starting up. Demoting self.', fields: {reason: lock_lost}}
  - id: lost_lock_starting_result
    meaning: Patroni stopped PostgreSQL during its startup because this member lost the leader lock.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?stopped PostgreSQL while starting up because leader key was lost$'
    event: leader.demoted
    set: {reason: lock_lost}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: stopped PostgreSQL while starting up because leader key was lost', fields: {reason: lock_lost}}
  - id: watchdog_demoting
    meaning: The primary was stopped because its watchdog could not be activated.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Demoting self because watchdog could not be activated$'
    event: leader.demoted
    set: {reason: watchdog}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Demoting self because watchdog could not be activated', fields: {reason: watchdog}}
  - id: cannot_be_real_primary
    meaning: The primary was turned into a replica because the cluster is a standby cluster.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'cannot be a real (?:primary|master) in (?:a )?standby cluster$'
    event: leader.demoted
    set: {reason: standby_cluster}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: cannot be a real primary in a standby cluster', fields: {reason: standby_cluster}}
      - {line: '2025-08-10 21:57:43,740 INFO: cannot be a real master in standby cluster', fields: {reason: standby_cluster}}

  # The race for the lock: why this member does not take it
  - id: following_not_healthiest
    meaning: 'The cluster has no leader, but this replica does not take over: another member has newer data, or failover is not allowed here.'
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?following a different leader because i am not the healthiest node$'
    event: candidate.refused
    set: {reason: not_healthiest}
    examples:
      - {line: '2026-11-23 01:29:14,582 INFO: following a different leader because i am not the healthiest node', fields: {reason: not_healthiest}, real: true}
  - id: following_not_allowed
    meaning: The cluster has no leader, but this member does not take over because it is tagged nofailover.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?following a different leader because I am not allowed to promote$'
    event: candidate.refused
    set: {reason: tag}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: following a different leader because I am not allowed to promote', fields: {reason: tag}}
  - id: following_lost_race
    meaning: This member could not take the leader lock, so it follows the new leader.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?following new leader after trying and failing to obtain lock$'
    event: candidate.refused
    set: {reason: lost_race}
    examples:
      - {line: '2026-11-23 02:03:56,119 INFO: following new leader after trying and failing to obtain lock', fields: {reason: lost_race}, real: true}
  - id: not_healthy_enough
    meaning: The cluster has no leader, but this member does not take over because it is busy with a long task.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'not healthy enough for leader race$'
    event: candidate.refused
    set: {reason: waiting}
    examples:
      - {line: '2026-11-23 01:42:58,212 INFO: not healthy enough for leader race', fields: {reason: waiting}, real: true}
  - id: exceeds_max_lag_me
    meaning: This replica lags by more than maximum_lag_on_failover, so it does not take over.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'My wal position exceeds maximum replication lag$'
    event: candidate.refused
    set: {reason: lag}
    examples:
      - {line: '2026-11-23 01:29:14,522 INFO: My wal position exceeds maximum replication lag', fields: {reason: lag}, real: true}
  - id: timeline_behind_me
    meaning: This replica has not followed the last failover (its timeline is older), so it does not take over.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'My timeline (?<old_timeline>\d+) is behind last known cluster timeline (?<timeline>\d+)$'
    event: candidate.refused
    set: {reason: timeline}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: My timeline 2 is behind last known cluster timeline 3', fields: {old_timeline: "2", timeline: "3", reason: timeline}}
  - id: cannot_figure_timeline
    meaning: This replica cannot tell which timeline its data belongs to, so it does not take over.
    versions: ">=3.0.3"
    origin: patroni/ha.py
    pattern: 'Can not figure out my timeline$'
    event: candidate.refused
    set: {reason: timeline}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Can not figure out my timeline', fields: {reason: timeline}}
  - id: wal_ahead
    meaning: Another member has newer data, so this one does not take over.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Wal position of (?<member>\S+) is ahead of my wal position$'
    event: candidate.refused
    set: {reason: peer_ahead}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Wal position of pg2 is ahead of my wal position', fields: {member: "pg2", reason: peer_ahead}}
  - id: primary_still_alive
    meaning: Nobody has the leader lock, but another member still runs as primary, so this one does not take over.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:Primary|Master) \((?<member>[^)]+)\) is still alive$'
    event: candidate.refused
    set: {reason: primary_alive}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Primary (pg2) is still alive', fields: {member: "pg2", reason: primary_alive}}
      - {line: '2025-08-10 21:57:43,740 WARNING: Master (pg2) is still alive', fields: {member: "pg2", reason: primary_alive}}
  - id: quorum_unreachable
    meaning: Too few members answered for a safe failover in quorum mode, so this one does not take over.
    versions: ">=4.0.6"
    origin: patroni/ha.py
    pattern: 'Quorum requirement \d+ can not be reached$'
    event: candidate.refused
    set: {reason: quorum}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Quorum requirement 1 can not be reached', fields: {reason: quorum}}
  - id: watchdog_unusable
    meaning: The settings require a watchdog and it cannot be used, so this member does not take over.
    versions: ">=2.0.2"
    origin: patroni/ha.py
    pattern: 'Watchdog device is not usable$'
    event: candidate.refused
    set: {reason: watchdog}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Watchdog device is not usable', fields: {reason: watchdog}}
  - id: backoff_pre_promote
    meaning: This member does not take over for a while, because its pre_promote script failed.
    versions: ">=2.0.0"
    origin: patroni/ha.py
    pattern: 'backoff: skip leader race after pre_promote script failure and releasing the lock voluntarily$'
    event: candidate.refused
    set: {reason: pre_promote}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: backoff: skip leader race after pre_promote script failure and releasing the lock voluntarily', fields: {reason: pre_promote}}
  - id: wal_moved_wait
    meaning: 'Nobody has the leader lock, but primary_race_backoff makes this member wait before it takes over: for one cycle in any case, and then while WAL still arrives.'
    versions: ">=5.0.0"
    origin: patroni/ha.py
    # The time is negative if primary_race_backoff is less than loop_wait.
    pattern: 'My \((?<name>[^)]+)\) wal position moved since last heart beat loop, (?:-\d+|(?<duration_s>\d+)) seconds until leader race$'
    event: candidate.refused
    set: {reason: waiting, setting: primary_race_backoff}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: My (pg1) wal position moved since last heart beat loop, 7 seconds until leader race', fields: {name: 'pg1', duration_s: '7', reason: waiting, setting: primary_race_backoff}}
      - {line: '2025-08-10 21:57:43,740 INFO: My (pg1) wal position moved since last heart beat loop, -2 seconds until leader race', fields: {name: 'pg1', reason: waiting, setting: primary_race_backoff}}
  - id: site_preferred
    meaning: 'This member leaves the leader lock to one with as much WAL in a preferred site: the one requested, or else that of the last leader.'
    versions: ">=5.0.0"
    origin: patroni/ha.py
    pattern: '(?:Local [a-z ]{8,15} in the current|(?:Switchover|Manual failover|Failover) to the requested) site (?<value>.{1,200}?) is possible, while my site is '
    contains: ' is possible, while my site is '
    event: candidate.refused
    set: {reason: site, setting: site}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Local failover in the current site east is possible, while my site is west', fields: {value: east, reason: site, setting: site}}
      - {line: '2025-08-10 21:57:43,740 INFO: Switchover to the requested site west is possible, while my site is None', fields: {value: west, reason: site, setting: site}}
  - id: site_left_to_others
    meaning: No member of the requested site can take over. This member is in the site that is to be left, so it leaves the leader lock to one in a third site.
    versions: ">=5.0.0"
    origin: patroni/ha.py
    pattern: '(?:switchover|manual failover|failover) to the requested site (?<value>.{1,200}?) is not possible, I am in the last leader''s site '
    event: candidate.refused
    set: {reason: site, setting: site}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: switchover to the requested site west is not possible, I am in the last leader''s site east, prefer failover to a remote site', fields: {value: west, reason: site, setting: site}}
  - id: site_without_candidate
    meaning: No member in the last leader's site can take over, so this member in another site competes for the leader lock.
    versions: ">=5.0.0"
    origin: patroni/ha.py
    pattern: 'No members in the current site\. Performing cross-site '
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: No members in the current site. Performing cross-site failover'}
  - id: started_as_secondary
    meaning: PostgreSQL has just started as a replica, so this member skips this leader race (with Patroni's built-in Raft).
    versions: ">=2.1.0"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?started as a secondary$'
    event: candidate.refused
    set: {reason: waiting}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: started as a secondary', fields: {reason: waiting}}
  - id: sync_postpone_promotion
    meaning: This member has the leader lock, but Patroni postponed its promotion by one cycle because the list of synchronous standbys in the DCS changed.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?Postponing promotion because synchronous replication state was updated by somebody else$'
    event: leader.acquired
    set: {role: leader, reason: lock}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Postponing promotion because synchronous replication state was updated by somebody else', fields: {role: leader, reason: lock}}

  # The race for the lock: the other members
  - id: failsafe_accepted
    meaning: A member accepted the primary's failsafe check.
    versions: ">=3.0.0"
    origin: patroni/ha.py
    pattern: 'Got response from \S+ \S+/failsafe: Accepted$'
    examples:
      - {line: '2026-11-23 01:28:12,330 INFO: Got response from pg2 http://pg2:8008/failsafe: Accepted', real: true}
  - id: failsafe_rejected
    meaning: A member rejected the primary's failsafe check, so the primary must step down.
    versions: ">=3.0.0"
    origin: patroni/ha.py
    pattern: 'Got response from (?<member>\S+) \S+/failsafe: (?<error>.+)$'
    event: fault.other
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Got response from pg2 http://pg2:8008/failsafe: Running as a leader', fields: {member: "pg2", error: 'Running as a leader'}}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: Got response from pg2 http://pg2:8008/failsafe: Accepted'
  - id: failsafe_running_as_leader
    meaning: This member received a failsafe check while it is running as leader itself.
    versions: ">=3.0.0"
    origin: patroni/ha.py
    pattern: 'Running as a leader$'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Running as a leader'}
  # No member is its own standby.
  - id: got_response_misdirected
    meaning: Patroni queried a standby for its state, but that standby's address led to the primary.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Got response from (?<member>\S+) \S+: (?=.*?"application_name": "\k<member>")\{"state": "(?<state>[^"]*)"(?:.*?"role": "(?:primary|master)")(?:.*?"location": (?<lsn>\d+))?(?:.*?"timeline": (?<timeline>\d+))?(?:.*?"scope": "(?<scope>[^"]*)"(?:, "name": "(?<value>[^"]+)")?)?'
    event: candidate.peer_answered
    set: {role: leader}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Got response from pg2 http://127.0.0.1:8008/patroni: {"state": "running", "role": "primary", "replication": [{"application_name": "pg2"}]}', fields: {role: leader, member: pg2, state: running}}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: Got response from pg2 http://127.0.0.1:8008/patroni: {"state": "running", "role": "primary", "replication": [{"application_name": "pg3"}]}'
  - id: got_response_primary
    meaning: Patroni queried another member for its state, and that member answered that it is running as primary.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Got response from (?<member>\S+) \S+: \{"state": "(?<state>[^"]*)"(?:.*?"role": "(?:primary|master)")(?:.*?"location": (?<lsn>\d+))?(?:.*?"timeline": (?<timeline>\d+))?(?:.*?"scope": "(?<scope>[^"]*)"(?:, "name": "(?<value>[^"]+)")?)?'
    event: candidate.peer_answered
    set: {role: leader}
    examples:
      - line: '2025-08-10 21:57:43,740 INFO: Got response from pg1 http://pg1:8008/patroni: {"state": "running", "role": "primary", "server_version": 170005, "xlog": {"location": 67198648}, "timeline": 2}'
        fields: {member: "pg1", state: running, lsn: "67198648", timeline: "2", role: leader}
  - id: got_response
    meaning: Patroni queried another member for its state and got this answer; the WAL positions are in bytes.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Got response from (?<member>\S+) \S+: \{"state": "(?<state>[^"]*)"(?:.*?"role": "(?<role>[^"]*)")?(?:.*?"received_location": (?<lsn>\d+))?(?:.*?"timeline": (?<timeline>\d+))?(?:.*?"scope": "(?<scope>[^"]*)"(?:, "name": "(?<value>[^"]+)")?)?'
    event: candidate.peer_answered
    examples:
      - line: '2026-11-23 02:06:38,500 INFO: Got response from pg2 http://pg2:8008/patroni: {"state": "running", "postmaster_start_time": "2026-11-23 02:06:20.159243+00:00", "role": "replica", "server_version": 150020, "xlog": {"received_location": 50414528, "replayed_location": 50414528, "replayed_timestamp": "2026-11-23 02:06:38.405712+00:00", "paused": false}, "timeline": 1, "dcs_last_seen": 1795399593, "database_system_identifier": "7711182446534930462", "patroni": {"version": "2.1.7", "scope": "postgres-cluster"}}'
        fields: {member: "pg2", state: running, role: replica, lsn: "50414528", timeline: "1", scope: postgres-cluster}
        real: true
  - id: got_response_other
    meaning: Patroni queried another member for its state and got an answer in an unexpected format.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Got response from (?<member>\S+) '
    event: candidate.peer_answered
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Got response from pg2 http://pg2:8008/patroni: <html>502 Bad Gateway</html>', fields: {member: "pg2"}}
  - id: request_failed_dns
    meaning: Patroni could not reach another member because its host name does not resolve, as happens when a container is removed.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Request failed to (?<member>\S+): (?:GET|POST) https?://(?<host>\[[^\]]+\]|[^/:\s]++)(?::(?<port>\d++))?\S* \((?=.*?(?:Name or service not known|NameResolutionError|name resolution|getaddrinfo|No address associated))(?<error>.*?)\)?$'
    event: candidate.peer_unreachable
    set: {reason: dns}
    examples:
      - line: '2026-11-23 01:56:28,601 WARNING: Request failed to pg1: GET http://pg1:8008/patroni (HTTPConnectionPool(host=''pg1'', port=8008): Max retries exceeded with url: /patroni (Caused by NewConnectionError("HTTPConnection(host=''pg1'', port=8008): Failed to establish a new connection: getaddrinfo returns an empty list")))'
        fields: {member: "pg1", host: "pg1", port: "8008", error: 'HTTPConnectionPool(host=''pg1'', port=8008): Max retries exceeded with url: /patroni (Caused by NewConnectionError("HTTPConnection(host=''pg1'', port=8008): Failed to establish a new connection: getaddrinfo returns an empty list"))', reason: dns}
        real: true
  - id: request_failed_timeout
    meaning: 'Patroni on another member did not answer in time: its host is dead, cut off or frozen.'
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Request failed to (?<member>\S+): (?:GET|POST) https?://(?<host>\[[^\]]+\]|[^/:\s]++)(?::(?<port>\d++))?\S* \((?=.*?(?:timed out|TimeoutError))(?<error>.*?)\)?$'
    event: candidate.peer_unreachable
    set: {reason: timeout}
    examples:
      - line: '2026-11-23 01:54:47,347 WARNING: Request failed to pg1: GET http://pg1:8008/patroni (HTTPConnectionPool(host=''pg1'', port=8008): Max retries exceeded with url: /patroni (Caused by ReadTimeoutError("HTTPConnectionPool(host=''pg1'', port=8008): Read timed out. (read timeout=2)")))'
        fields: {member: "pg1", host: "pg1", port: "8008", error: 'HTTPConnectionPool(host=''pg1'', port=8008): Max retries exceeded with url: /patroni (Caused by ReadTimeoutError("HTTPConnectionPool(host=''pg1'', port=8008): Read timed out. (read timeout=2)"))', reason: timeout}
        real: true
  - id: request_failed_refused
    meaning: 'Another member''s host refused the connection: Patroni is not listening there.'
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Request failed to (?<member>\S+): (?:GET|POST) https?://(?<host>\[[^\]]+\]|[^/:\s]++)(?::(?<port>\d++))?\S* \((?=.*?(?:Connection refused|ConnectionRefusedError))(?<error>.*?)\)?$'
    event: candidate.peer_unreachable
    set: {reason: refused}
    examples:
      - line: '2025-08-10 21:57:43,597 WARNING: Request failed to pg1: GET http://pg1:8008/patroni (HTTPConnectionPool(host=''pg1'', port=8008): Max retries exceeded with url: /patroni (Caused by NewConnectionError(''<urllib3.connection.HTTPConnection object at 0x7fe6569076d0>: Failed to establish a new connection: [Errno 111] Connection refused'')))'
        fields: {member: "pg1", host: "pg1", port: "8008", error: 'HTTPConnectionPool(host=''pg1'', port=8008): Max retries exceeded with url: /patroni (Caused by NewConnectionError(''<urllib3.connection.HTTPConnection object at 0x7fe6569076d0>: Failed to establish a new connection: [Errno 111] Connection refused''))', reason: refused}
  - id: request_failed_no_route
    meaning: A member's host cannot be reached over the network.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Request failed to (?<member>\S+): (?:GET|POST) https?://(?<host>\[[^\]]+\]|[^/:\s]++)(?::(?<port>\d++))?\S* \((?=.*?(?:No route to host|unreachable))(?<error>.*?)\)?$'
    event: candidate.peer_unreachable
    set: {reason: no_route}
    examples:
      - line: '2025-08-10 21:57:43,597 WARNING: Request failed to pg1: GET http://pg1:8008/patroni (HTTPConnectionPool(host=''pg1'', port=8008): Max retries exceeded with url: /patroni (Caused by NewConnectionError(''<urllib3.connection.HTTPConnection object at 0x7fe6569076d0>: Failed to establish a new connection: [Errno 113] No route to host'')))'
        fields: {member: "pg1", host: "pg1", port: "8008", error: 'HTTPConnectionPool(host=''pg1'', port=8008): Max retries exceeded with url: /patroni (Caused by NewConnectionError(''<urllib3.connection.HTTPConnection object at 0x7fe6569076d0>: Failed to establish a new connection: [Errno 113] No route to host''))', reason: no_route}
  - id: request_failed
    meaning: A request to Patroni on another member failed.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Request failed to (?<member>\S+): (?:GET|POST) https?://(?<host>\[[^\]]+\]|[^/:\s]++)(?::(?<port>\d++))?\S* \((?<error>.*?)\)?$'
    event: candidate.peer_unreachable
    set: {reason: other}
    examples:
      - line: '2026-11-23 01:43:21,083 WARNING: Request failed to pg1: GET http://pg1:8008/patroni (HTTPConnectionPool(host=''pg1'', port=8008): Max retries exceeded with url: /patroni (Caused by ProtocolError(''Connection aborted.'', ConnectionResetError(104, ''Connection reset by peer''))))'
        fields: {member: "pg1", host: "pg1", port: "8008", error: 'HTTPConnectionPool(host=''pg1'', port=8008): Max retries exceeded with url: /patroni (Caused by ProtocolError(''Connection aborted.'', ConnectionResetError(104, ''Connection reset by peer'')))', reason: other}
        real: true
      # Cut off by a terminal.
      - line: '2026-11-23 01:43:21,083 WARNING: Request failed to pg1: GET http://pg1:8008/patroni (HTTPConnectionPool(host=''pg1'', port=8008): Max ret'
        fields: {member: "pg1", host: "pg1", port: "8008", error: 'HTTPConnectionPool(host=''pg1'', port=8008): Max ret', reason: other}
  - id: request_failed_no_url
    meaning: A request to Patroni on another member failed because its address is unknown.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Request failed to (?<member>\S+): (?:GET|POST) \S+ \((?<error>.*?)\)?$'
    event: candidate.peer_unreachable
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Request failed to pg2: GET None (must not be None)', fields: {member: "pg2", error: 'must not be None', reason: other}}
  - id: member_exceeds_lag
    meaning: A failover candidate lags by more than maximum_lag_on_failover.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Member (?<member>\S+) exceeds maximum replication lag$'
    event: candidate.peer_refused
    set: {reason: lag}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Member pg2 exceeds maximum replication lag', fields: {member: "pg2", reason: lag}}
  - id: member_timeline_behind
    meaning: A failover candidate is on an older timeline than the cluster.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Timeline (?<old_timeline>\d+) of member (?<member>\S+) is behind the cluster timeline (?<timeline>\d+)$'
    event: candidate.peer_refused
    set: {reason: timeline}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Timeline 2 of member pg2 is behind the cluster timeline 3', fields: {old_timeline: "2", member: "pg2", timeline: "3", reason: timeline}}
  - id: member_no_wal_position
    meaning: A failover candidate did not report its WAL position.
    versions: "2.1.2-3.0.2"
    origin: patroni/ha.py
    pattern: 'Member (?<member>\S+) does not report wal_position$'
    event: candidate.peer_refused
    set: {reason: no_position}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Member pg2 does not report wal_position', fields: {member: "pg2", reason: no_position}}
  - id: ignore_former_leader_ahead
    meaning: The former leader has more WAL than this member, but Patroni ignores it in the leader race.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Ignoring the former leader being ahead of us$'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Ignoring the former leader being ahead of us'}
  - id: ignore_old_timeline_ahead
    meaning: Another member has more WAL, but on an older timeline, so Patroni ignores it in the leader race.
    versions: ">=4.1.6"
    origin: patroni/ha.py
    pattern: 'Ignoring \S+ being ahead of us: its timeline '
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Ignoring pg3 being ahead of us: its timeline 2 is behind last known cluster timeline 3'}
  - id: ignore_former_leader_priority
    meaning: The former leader has a higher failover_priority, but Patroni ignores it in the leader race.
    versions: "3.3.7-3.3.11, >=4.0.6"
    origin: patroni/ha.py
    pattern: 'Ignoring former leader \S+ having priority '
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Ignoring former leader pg2 having priority 2 higher than this nodes 1 priority'}
  - id: quorum_vote
    meaning: Another member is not ahead of this one, which counts as a vote for this one in quorum mode.
    versions: ">=4.0.0"
    origin: patroni/ha.py
    pattern: 'Got quorum vote from '
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Got quorum vote from pg2'}

  # Promotion
  - id: waiting_become_primary
    meaning: Patroni is waiting for PostgreSQL to finish its promotion.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?waiting to become (?:primary|master) after promote\.\.\.'
    event: promotion.waiting
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: waiting to become primary after promote...'}
      - {line: '2025-08-10 21:57:43,740 INFO: waiting to become master after promote...'}
  - id: promote_cancelled_dcs
    meaning: Patroni cancelled the promotion because it cannot reach the DCS.
    versions: ">=4.1.6"
    origin: patroni/ha.py
    pattern: 'cancelled promotion because DCS is not accessible'
    event: promotion.failed
    set: {reason: dcs}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: cancelled promotion because DCS is not accessible', fields: {reason: dcs}}
  - id: promote_cancelled
    meaning: Patroni cancelled the promotion because this member lost the leader lock.
    versions: ">=2.0.0"
    origin: patroni/postgresql/__init__.py
    pattern: 'PostgreSQL promote cancelled\.'
    event: promotion.failed
    set: {reason: lock_lost}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: PostgreSQL promote cancelled.', fields: {reason: lock_lost}}
  - id: pre_promote_ok
    meaning: The pre_promote script succeeded.
    versions: ">=2.0.0"
    origin: patroni/postgresql/__init__.py
    pattern: 'pre_promote script `[^`]*` exited with 0$'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: pre_promote script `/etc/patroni/script.sh` exited with 0'}
  - id: pre_promote_exit
    meaning: The pre_promote script failed, so the promotion does not happen.
    versions: ">=2.0.0"
    origin: patroni/postgresql/__init__.py
    pattern: 'pre_promote script `[^`]*` exited with (?<code>-?\d+)$'
    event: promotion.failed
    set: {reason: pre_promote}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: pre_promote script `/etc/patroni/script.sh` exited with 1', fields: {code: "1", reason: pre_promote}}
  - id: pre_promote_cancel
    meaning: Patroni cancelled the promotion because the pre_promote script failed.
    versions: ">=2.0.0"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?Promotion cancelled because the pre-promote script failed$'
    event: promotion.failed
    set: {reason: pre_promote}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Promotion cancelled because the pre-promote script failed', fields: {reason: pre_promote}}
  - id: not_promoting_update_lock_failed
    meaning: Patroni is not promoting this replica because it could not renew the leader lock.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?not promoting because failed to update leader lock in DCS$'
    event: promotion.failed
    set: {reason: lock_lost}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: not promoting because failed to update leader lock in DCS', fields: {reason: lock_lost}}
  - id: watchdog_not_promoting
    meaning: Patroni released the leader lock instead of promoting this replica because the watchdog could not be activated.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?Not promoting self because watchdog could not be activated$'
    event: promotion.failed
    set: {reason: watchdog}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Not promoting self because watchdog could not be activated', fields: {reason: watchdog}}
  - id: cleared_rewind_state
    meaning: This member became the leader, so Patroni cleared its rewind state.
    versions: "<=3.0.4"
    origin: patroni/ha.py
    pattern: 'cleared rewind (?:state|flag) after becoming the leader$'
    examples:
      - {line: '2026-11-23 01:43:21,185 INFO: cleared rewind state after becoming the leader', real: true}

  # What people ask for
  - id: received_failover_request
    meaning: Patroni received a request for a switchover or manual failover.
    versions: "all (>=1.6)"
    origin: patroni/api.py
    pattern: 'received (?<action>switchover|failover) request with leader=(?:None(?= )|(?<leader>\S+)) candidate=(?:None(?= )|(?<candidate>\S+)) (?:site=(?:None|(?<value>.{1,200}?)) )?scheduled_at=(?:None$|(?<scheduled_at>.+)$)'
    event: operator.requested
    examples:
      - {line: '2026-11-23 01:37:35,195 INFO: received switchover request with leader=pg2 candidate=pg1 scheduled_at=None', fields: {action: switchover, leader: "pg2", candidate: "pg1"}, real: true}
      - line: '2025-08-10 21:57:43,740 INFO: received failover request with leader=None candidate=pg1 scheduled_at=2025-08-10T22:15:00+00:00'
        fields: {action: failover, candidate: "pg1", scheduled_at: "2025-08-10T22:15:00+00:00"}
      - {line: '2025-08-10 21:57:43,740 INFO: received switchover request with leader=pg1 candidate=pg2 site=None scheduled_at=None', fields: {action: switchover, leader: 'pg1', candidate: 'pg2'}}
      - {line: '2025-08-10 21:57:43,740 INFO: received switchover request with leader=pg1 candidate=None site=west scheduled_at=None', fields: {action: switchover, leader: 'pg1', value: west}}
  - id: failover_is_switchover
    meaning: A failover request that names the leader is carried out as a switchover.
    versions: ">=3.2.0"
    origin: patroni/api.py
    pattern: 'received failover request with leader specified - performing switchover instead$'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: received failover request with leader specified - performing switchover instead'}
  - id: cleaning_failover_key_after
    meaning: This member took the leader lock, and Patroni is removing the switchover or failover request from the DCS.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Cleaning up failover key after acquiring leader lock\.\.\.'
    event: operator.completed
    examples:
      - {line: '2026-11-23 01:37:36,777 INFO: Cleaning up failover key after acquiring leader lock...', real: true}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: Cleaning up failover key'
  - id: updating_failover_key
    meaning: In maintenance mode, this member took the leader lock and is updating the failover request so that the candidate can take over next.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Updating failover key after acquiring leader lock\.\.\.'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Updating failover key after acquiring leader lock...'}
  - id: cleaning_failover_key
    meaning: Patroni is removing a switchover or failover request from the DCS without carrying it out.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Cleaning up failover key$'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Cleaning up failover key'}
  - id: awaiting_scheduled
    meaning: Patroni is waiting for the time of a scheduled switchover, failover or restart.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Awaiting (?<action>[a-z ]+) at (?<scheduled_at>\S+) \(in -?\d+ seconds\)$'
    event: operator.requested
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Awaiting switchover at 2025-08-10T22:15:00+00:00 (in 17 seconds)', fields: {action: switchover, scheduled_at: "2025-08-10T22:15:00+00:00"}}
  - id: manual_scheduled
    meaning: A scheduled switchover, failover or restart is now due.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Manual scheduled (?<action>[a-z ]+) at (?<scheduled_at>\S+)$'
    event: operator.proceeding
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Manual scheduled failover at 2025-08-10T22:15:00+00:00', fields: {action: failover, scheduled_at: "2025-08-10T22:15:00+00:00"}}
  - id: stale_scheduled
    meaning: Patroni discarded a scheduled switchover, failover or restart because its time had already passed.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Found a stale (?<action>[a-z ]+) value, cleaning up: (?<scheduled_at>\S+)$'
    event: operator.refused
    set: {reason: stale}
    examples:
      - line: '2025-08-10 21:57:43,740 WARNING: Found a stale restart value, cleaning up: 2025-08-10T22:15:00+00:00'
        fields: {action: restart, scheduled_at: "2025-08-10T22:15:00+00:00", reason: stale}
  - id: bad_scheduled
    meaning: The time of a scheduled switchover, failover or restart is invalid.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:Incorrect value of scheduled_at: |Invalid scheduled \S+ time: )(?<error>.*)$'
    event: operator.refused
    set: {reason: time}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Incorrect value of scheduled_at: 2025-08-10 22:15:00', fields: {error: '2025-08-10 22:15:00', reason: time}}
  - id: restart_initiated
    meaning: Patroni is restarting PostgreSQL on request.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?restart initiated$'
    event: agent.restart
    set: {state: initiated}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: restart initiated', fields: {state: initiated}}
  - id: restarted_successfully
    meaning: Patroni restarted PostgreSQL.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?restarted successfully$'
    event: agent.restart
    set: {state: done}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: restarted successfully', fields: {state: done}}
  - id: restart_failed
    meaning: PostgreSQL did not come back after a restart.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?restart failed(?: \((?<error>.+)\))?$'
    event: agent.restart
    set: {state: failed}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: restart failed (<PostgresqlState.START_FAILED: ''start failed''>)', fields: {error: '<PostgresqlState.START_FAILED: ''start failed''>', state: failed}}
      - {line: '2025-08-10 21:57:43,740 INFO: restart failed', fields: {state: failed}}
  - id: not_proceeding_restart
    meaning: Patroni skipped a requested restart because its conditions are not met.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'not proceeding with the restart: (?<error>.+)$'
    event: operator.refused
    set: {action: restart, reason: conditions}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: not proceeding with the restart: not reachable', fields: {error: 'not reachable', action: restart, reason: conditions}}
  - id: scheduled_restart_result
    meaning: Patroni logged the result of a scheduled restart, or cancelled one.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:Scheduled restart: |Cancelling scheduled restart: )'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Scheduled restart: restarted successfully'}
  - id: reinit_no_leader
    meaning: Patroni refused to reinitialize this member because the cluster has no leader.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Cluster has no leader, can not reinitialize$'
    event: operator.refused
    set: {action: reinit, reason: no_leader}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Cluster has no leader, can not reinitialize', fields: {action: reinit, reason: no_leader}}
  - id: reinit_i_am_leader
    meaning: Patroni refused to reinitialize this member because it is the leader.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'I am the leader, can not reinitialize$'
    event: operator.refused
    set: {action: reinit, reason: leader}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: I am the leader, can not reinitialize', fields: {action: reinit, reason: leader}}
  - id: cancelling_task
    meaning: Patroni is cancelling a running task, for example for a forced reinit.
    versions: "all (>=1.6)"
    origin: patroni/async_executor.py
    pattern: 'Cancelling long running task '
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Cancelling long running task promote'}

  # Long tasks
  - id: task_reinit
    meaning: The member is still being rebuilt.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?reinitializ(?:e|ing due to diverged timelines) in progress$'
    event: agent.task_running
    set: {action: reinit}
    examples:
      - {line: '2026-11-23 02:06:15,284 INFO: reinitialize in progress', fields: {action: reinit}, real: true}
      - {line: '2025-08-10 21:57:43,740 INFO: reinitializing due to diverged timelines in progress', fields: {action: reinit}}
      - {line: '{"message": "reinitialize in progress", "@timestamp": "2026-11-23 01:54:59,894", "levelname": "INFO", "module": "__main__"}', fields: {action: reinit}, real: true}
  - id: task_clone
    meaning: This member is still copying another member's data.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?bootstrap from (?:leader|replica) ''(?<member>[^'']+)'' in progress$'
    event: agent.task_running
    set: {action: clone}
    examples:
      - {line: '2026-11-23 01:31:24,074 INFO: bootstrap from leader ''pg1'' in progress', fields: {member: "pg1", action: clone}, real: true}
  - id: task_clone_without_leader
    meaning: This member is still being restored from a backup, without a leader.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?bootstrap \(without leader\) in progress$'
    event: agent.task_running
    set: {action: clone}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: bootstrap (without leader) in progress', fields: {action: clone}}
  - id: task_bootstrap
    meaning: A new cluster is still being initialised.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?(?:bootstrap|bootstrap_standby_leader|post_bootstrap) in progress$'
    event: agent.task_running
    set: {action: bootstrap}
    examples:
      - {line: '2026-11-23 01:42:58,261 INFO: bootstrap in progress', fields: {action: bootstrap}, real: true}
  - id: task_rewind
    meaning: pg_rewind is still running.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?running pg_rewind from (?<leader>\S+) in progress$'
    event: agent.task_running
    set: {action: rewind}
    examples:
      - {line: '2026-11-23 01:27:31,938 INFO: running pg_rewind from pg1 in progress', fields: {leader: "pg1", action: rewind}, real: true}
  - id: task_crash_recovery
    meaning: Crash recovery in single-user mode is still running.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?doing crash recovery in a single user mode in progress$'
    event: agent.task_running
    set: {action: crash_recovery}
    examples:
      - {line: '2026-11-23 01:25:24,018 INFO: doing crash recovery in a single user mode in progress', fields: {action: crash_recovery}, real: true}
  - id: task_start
    meaning: Patroni is still starting PostgreSQL.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?(?:starting after demotion|starting primary after failure) in progress$'
    event: agent.task_running
    set: {action: start}
    examples:
      - {line: '2026-11-23 01:55:04,689 INFO: starting after demotion in progress', fields: {action: start}, real: true}
  - id: task_restart
    meaning: Patroni is still restarting PostgreSQL.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?(?:restart|restarting after failure) in progress$'
    event: agent.task_running
    set: {action: restart}
    examples:
      - {line: '2026-11-23 01:51:35,934 INFO: restarting after failure in progress', fields: {action: restart}, real: true}
  - id: task_restart_to_follow
    meaning: Patroni is restarting PostgreSQL so that it follows another leader; before PostgreSQL 13 this needs a restart.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?changing (?:primary_conninfo|replication-related parameters) and restarting in progress$'
    event: agent.task_running
    set: {action: restart, reason: follow}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: changing primary_conninfo and restarting in progress', fields: {action: restart, reason: follow}}
      - {line: '2025-08-10 21:57:43,740 INFO: changing replication-related parameters and restarting in progress', fields: {action: restart, reason: follow}}
  - id: exception_in_bootstrap
    meaning: Patroni could not initialise the new cluster because of an unhandled exception; a traceback follows.
    versions: "all (>=1.6)"
    origin: patroni/async_executor.py
    pattern: 'Exception during execution of long running task bootstrap$'
    event: bootstrap.failed
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Exception during execution of long running task bootstrap'}
    near_misses:
      - '2025-08-10 21:57:43,740 ERROR: Exception during execution of long running task bootstrap from leader ''pg1'''
  - id: exception_in_task
    meaning: One of Patroni's background tasks failed with an unhandled exception; a traceback follows.
    versions: "all (>=1.6)"
    origin: patroni/async_executor.py
    pattern: 'Exception during execution of long running task (?<action>.+)$'
    event: agent.exception
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Exception during execution of long running task promote', fields: {action: promote}}

  # The server as its agent sees it
  - id: postgresql_not_running
    meaning: Patroni found that PostgreSQL is not running on this node.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/__init__.py
    pattern: 'Postgresql is not running\.'
    event: agent.server_down
    examples:
      - {line: '2026-11-23 01:44:03,121 WARNING: Postgresql is not running.', real: true}
      - {line: '{"message": "Postgresql is not running.", "@timestamp": "2026-11-23 01:54:21,696", "levelname": "WARNING", "module": "__init__"}', real: true}
  - id: postgres_is_not_running
    meaning: PostgreSQL is not running, and Patroni does not start it because the cluster is in maintenance mode.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?postgres is not running$'
    event: agent.server_down
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: postgres is not running'}
  - id: postgres_comm_error
    meaning: 'PostgreSQL on this node does not answer Patroni: it may hang, be restarting, refuse the login or have no free connections.'
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?Error communicating with PostgreSQL\. Will try again later$'
    event: agent.server_unresponsive
    examples:
      - {line: '2026-11-23 01:31:16,936 INFO: Error communicating with PostgreSQL. Will try again later', real: true}
  - id: state_unknown_fallback
    meaning: PostgreSQL on this node does not answer, so Patroni assumes that its role has not changed.
    versions: ">=2.1.2"
    origin: patroni/postgresql/__init__.py
    pattern: 'Failed to determine PostgreSQL state from the connection, falling back to cached role$'
    event: agent.server_unresponsive
    set: {reason: cached_role}
    examples:
      - {line: '2026-11-23 01:31:16,820 WARNING: Failed to determine PostgreSQL state from the connection, falling back to cached role', fields: {reason: cached_role}, real: true}
  - id: get_postgresql_status
    meaning: Patroni's REST API could not get the state of PostgreSQL on this node; a traceback follows.
    versions: "all (>=1.6)"
    origin: patroni/api.py
    pattern: 'get_postgresql_status$'
    event: agent.server_unresponsive
    examples:
      - {line: '2026-11-23 01:31:39,092 ERROR: get_postgresql_status', real: true}
  - id: last_operation_failed
    meaning: Patroni could not get the WAL position from PostgreSQL on the leader.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Exception when called state_handler\.last_operation\(\)$'
    event: agent.server_unresponsive
    examples:
      - {line: '2026-11-23 01:31:16,822 ERROR: Exception when called state_handler.last_operation()', real: true}
  - id: failed_failsafe_slots
    meaning: Patroni could not get the replication slots from PostgreSQL on the leader.
    versions: ">=3.0.0"
    origin: patroni/ha.py
    pattern: 'Exception when called state_handler\.slots\(\)$'
    event: agent.server_unresponsive
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Exception when called state_handler.slots()'}
  - id: retry_connection_problems
    meaning: PostgreSQL on this node repeatedly refused or dropped Patroni's connection.
    versions: "all (>=1.6)"
    origin: patroni/utils.py
    pattern: 'Retry got exception: ''?(?<error>connection problems)''?$'
    event: agent.server_unresponsive
    examples:
      - {line: '2026-11-23 01:31:16,794 WARNING: Retry got exception: connection problems', fields: {error: 'connection problems'}, real: true}
      - {line: '2025-08-10 21:57:43,740 WARNING: Retry got exception: ''connection problems''', fields: {error: 'connection problems'}}
  - id: running_query_failed
    meaning: One of Patroni's queries to PostgreSQL on this node failed.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/config.py
    pattern: 'Exception (?<error>.+) when running query$'
    event: agent.server_unresponsive
    examples:
      - line: '2025-08-10 21:57:43,740 WARNING: Exception OperationalError(''server closed the connection unexpectedly'') when running query'
        fields: {error: 'OperationalError(''server closed the connection unexpectedly'')'}
  - id: starting_primary_after_failure
    meaning: PostgreSQL crashed on the leader, and Patroni is starting it again as primary.
    versions: ">=3.0.4"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?starting primary after failure$'
    event: server.start_requested
    set: {role: leader, reason: crash}
    examples:
      - {line: '2026-11-23 01:41:29,925 INFO: starting primary after failure', fields: {role: leader, reason: crash}, real: true}
  - id: starting_readonly_had_lock
    meaning: This member holds the leader lock; Patroni is starting PostgreSQL read-only and will then promote it.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?starting as readonly because i had the session lock$'
    event: server.start_requested
    set: {role: leader, reason: start}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: starting as readonly because i had the session lock', fields: {role: leader, reason: start}}
  - id: secondary_not_configured
    meaning: Patroni stepped down without the DCS, and cannot set up its stopped PostgreSQL as a replica.
    versions: ">=4.1.6"
    origin: patroni/ha.py
    pattern: 'failed to configure a secondary after offline demotion'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: failed to configure a secondary after offline demotion'}
  - id: starting_as_secondary
    meaning: Patroni is starting PostgreSQL as a replica.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?starting as a secondary(?: after offline demotion)?$'
    event: server.start_requested
    set: {role: replica, reason: start}
    examples:
      - {line: '2026-11-23 01:44:03,136 INFO: starting as a secondary', fields: {role: replica, reason: start}, real: true}
      - {line: '{"message": "starting as a secondary", "@timestamp": "2026-11-23 01:54:21,702", "levelname": "INFO", "module": "__main__"}', fields: {role: replica, reason: start}, real: true}
  - id: starting_standby_leader
    meaning: Patroni is starting PostgreSQL as the leader of a standby cluster.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?starting as a standby leader because i had the session lock$'
    event: server.start_requested
    set: {role: standby_leader, reason: start}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: starting as a standby leader because i had the session lock', fields: {role: standby_leader, reason: start}}
  - id: postmaster_pid
    meaning: Patroni launched PostgreSQL's main process (the postmaster).
    versions: "all (>=1.6)"
    origin: patroni/postgresql/postmaster.py
    pattern: 'postmaster pid=(?<pid>\d+)$'
    event: server.launched
    examples:
      - {line: '2026-11-23 01:55:09,769 INFO: postmaster pid=104', fields: {pid: "104"}, real: true}
  - id: still_starting_up
    meaning: PostgreSQL on the leader is still starting; another member may take over when the timeout runs out.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?PostgreSQL is still starting up, (?<duration_s>-?\d+(?:\.\d+)?) seconds until timeout$'
    event: agent.task_running
    set: {action: start}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: PostgreSQL is still starting up, 7 seconds until timeout', fields: {duration_s: "7", action: start}}
  - id: still_starting_standby
    meaning: PostgreSQL on this replica is still starting and does not accept connections yet.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Still starting up as a standby\.'
    event: agent.task_running
    set: {action: start}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Still starting up as a standby.', fields: {action: start}}
  - id: startup_timeout_no_failover
    meaning: The primary did not start in time, but Patroni keeps waiting because no other member can take over.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?(?:primary|master) start has timed out, but continuing to wait because failover is not possible$'
    event: server.start_failed
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: primary start has timed out, but continuing to wait because failover is not possible', fields: {reason: timeout}}
      - {line: '2025-08-10 21:57:43,740 INFO: master start has timed out, but continuing to wait because failover is not possible', fields: {reason: timeout}}
  - id: failed_to_start
    meaning: Patroni could not start PostgreSQL; the PostgreSQL log usually shows why.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?failed to start postgres$'
    event: server.start_failed
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: failed to start postgres', fields: {reason: other}}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: removed leader key after trying and failing to start postgres'
  - id: timed_out_start
    meaning: Patroni timed out waiting for PostgreSQL to start.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/__init__.py
    pattern: 'Timed out waiting for PostgreSQL to start$'
    event: server.start_failed
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Timed out waiting for PostgreSQL to start', fields: {reason: timeout}}
  - id: postmaster_not_running
    meaning: PostgreSQL exited while Patroni was waiting for it to start.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/__init__.py
    pattern: 'postmaster is not running$'
    event: server.start_failed
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: postmaster is not running', fields: {reason: other}}
  - id: already_running
    meaning: A start was asked for while a postmaster runs.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/__init__.py
    pattern: 'Cannot start PostgreSQL because one is already running\.'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Cannot start PostgreSQL because one is already running.'}
  - id: start_cancelled
    meaning: Patroni cancelled the start of PostgreSQL.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/__init__.py
    pattern: 'PostgreSQL start cancelled\.'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: PostgreSQL start cancelled.'}
  - id: crash_recovery_single_user
    meaning: PostgreSQL was not shut down cleanly, so Patroni first runs crash recovery in single-user mode.
    versions: ">=1.6.1"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?doing crash recovery in a single user mode$'
    event: server.crash_recovery
    set: {reason: single_user}
    examples:
      - {line: '2026-11-23 01:26:35,848 INFO: doing crash recovery in a single user mode', fields: {reason: single_user}, real: true}
  - id: crash_recovery_finished
    meaning: Crash recovery in single-user mode failed; its output follows.
    versions: ">=2.0.2"
    origin: patroni/postgresql/rewind.py
    pattern: 'Crash recovery finished with code=(?<code>-?\d+)$'
    event: server.start_failed
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Crash recovery finished with code=1', fields: {code: "1", reason: other}}
  - id: skip_single_user
    meaning: Patroni skipped crash recovery in single-user mode because a backup_label file exists; PostgreSQL recovers when it starts.
    versions: "3.3.10-3.3.11, 4.0.9-4.0.10, >=4.1.3"
    origin: patroni/ha.py
    pattern: 'Skipping single-user crash recovery because backup_label exists'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Skipping single-user crash recovery because backup_label exists; PostgreSQL will handle it during normal startup'}
  - id: stop_failed
    meaning: Patroni could not stop PostgreSQL.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/__init__.py
    pattern: 'pg_ctl stop failed$'
    event: server.stop_slow
    set: {reason: failed}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: pg_ctl stop failed', fields: {reason: failed}}
  - id: stop_timeout_abort
    meaning: PostgreSQL did not stop in time, so Patroni is aborting it.
    versions: ">=1.6.5"
    origin: patroni/postgresql/__init__.py
    pattern: 'Timeout during postmaster stop, aborting Postgres\.'
    event: server.stop_slow
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Timeout during postmaster stop, aborting Postgres.', fields: {reason: timeout}}
  - id: sigkill_postmaster
    meaning: Patroni is killing all PostgreSQL processes with SIGKILL.
    versions: ">=1.6.5"
    origin: patroni/postgresql/__init__.py
    pattern: 'Sending SIGKILL to Postmaster and its children$'
    event: server.stop_slow
    set: {reason: killed}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Sending SIGKILL to Postmaster and its children', fields: {reason: killed}}
  - id: wait_backends_alive
    meaning: Some PostgreSQL backends were still running after Patroni had told PostgreSQL to stop.
    versions: ">=2.1.5"
    origin: patroni/postgresql/postmaster.py
    pattern: 'Backends still alive after (?<mode>[^:]+): '
    event: server.stop_slow
    set: {reason: backends}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Backends still alive after immediate-nolock: [''pg2'']', fields: {mode: immediate-nolock, reason: backends}}
  - id: stop_signal_failed
    meaning: Patroni could not send PostgreSQL the signal to stop.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/postmaster.py
    pattern: '(?<error>(?:Could not send stop signal to PostgreSQL|Could not kill postmaster|Failed to suspend postmaster|Cannot stop server; single-user server is running).*)$'
    event: server.stop_slow
    set: {reason: signal}
    examples:
      - line: '2025-08-10 21:57:43,740 WARNING: Could not send stop signal to PostgreSQL (error: [Errno 1] Operation not permitted)'
        fields: {error: 'Could not send stop signal to PostgreSQL (error: [Errno 1] Operation not permitted)', reason: signal}
  - id: shutdown_failed
    meaning: Patroni is exiting but could not stop PostgreSQL, so it leaves the leader lock to expire.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'PostgreSQL shutdown failed, leader key not removed\.'
    event: server.stop_slow
    set: {reason: shutdown}
    examples:
      - {line: '2025-08-10 21:57:23,904 ERROR: PostgreSQL shutdown failed, leader key not removed. Leaving watchdog running.', fields: {reason: shutdown}}
  - id: shutdown_paused
    meaning: Patroni is exiting in maintenance mode; it leaves PostgreSQL running and does not release the leader lock.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Leader key is not deleted and Postgresql is not stopped due paused state$'
    event: agent.stopping
    set: {paused: "true"}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Leader key is not deleted and Postgresql is not stopped due paused state', fields: {paused: "true"}}
  - id: before_stop_exit
    meaning: The before_stop script exited with the code shown.
    versions: ">=3.0.3"
    origin: patroni/postgresql/__init__.py
    pattern: 'before_stop script `[^`]*` exited with '
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: before_stop script `/etc/patroni/script.sh` exited with 1'}
  - id: pg_controldata
    meaning: Patroni logged the output of pg_controldata before trying to start PostgreSQL.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'pg_controldata:'
    examples:
      - {line: '2026-11-23 01:44:03,131 INFO: pg_controldata:', real: true}
  - id: controldata_fallback
    meaning: PostgreSQL is still starting, so Patroni reads its WAL position from pg_controldata.
    versions: ">=4.1.4"
    origin: patroni/postgresql/__init__.py
    pattern: 'PostgreSQL is still starting, will use pg_controldata as a fallback'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: PostgreSQL is still starting, will use pg_controldata as a fallback'}
  - id: control_in_production
    meaning: pg_controldata shows that PostgreSQL last ran as a primary and was not shut down cleanly.
    versions: "all (>=1.6)"
    origin: pg_controldata, through patroni/ha.py
    headless: true
    pattern: '  Database cluster state: +in production\s*$'
    event: server.was_interrupted
    examples:
      - {line: '  Database cluster state: in production', real: true}
      - {line: '  Database cluster state: in production'}
  - id: control_in_recovery
    meaning: pg_controldata shows that PostgreSQL was last in recovery and was not shut down cleanly.
    versions: "all (>=1.6)"
    origin: pg_controldata, through patroni/ha.py
    headless: true
    pattern: '  Database cluster state: +in (?:archive|crash) recovery\s*$'
    event: server.was_interrupted
    set: {role: replica}
    examples:
      - {line: '  Database cluster state: in archive recovery', fields: {role: replica}, real: true}
      - {line: '  Database cluster state: in archive recovery', fields: {role: replica}}
  - id: control_shut_down
    meaning: pg_controldata shows that PostgreSQL was shut down cleanly.
    versions: "all (>=1.6)"
    origin: pg_controldata, through patroni/ha.py
    headless: true
    pattern: '  Database cluster state: +shut down\s*$'
    event: server.was_shut_down
    examples:
      - {line: '  Database cluster state: shut down', real: true}
      - {line: '  Database cluster state: shut down'}
    near_misses:
      - '  Database cluster state: shutting down'
  - id: control_shut_down_in_recovery
    meaning: pg_controldata shows that PostgreSQL was shut down cleanly as a replica.
    versions: "all (>=1.6)"
    origin: pg_controldata, through patroni/ha.py
    headless: true
    pattern: '  Database cluster state: +shut down in recovery\s*$'
    event: server.was_shut_down
    set: {role: replica}
    examples:
      - {line: '  Database cluster state: shut down in recovery', fields: {role: replica}, real: true}
      - {line: '  Database cluster state: shut down in recovery', fields: {role: replica}}
  - id: connections
    meaning: Patroni opened or closed one of its own connections to PostgreSQL.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/connection.py
    pattern: '(?:establishing a new|closed) patroni (?:\S+ )?connections? to '
    examples:
      - {line: '2026-11-23 01:43:00,958 INFO: establishing a new patroni connection to the postgres cluster', real: true}
      - {line: '2025-08-10 21:57:43,740 INFO: establishing a new patroni heartbeat connection to postgres'}
      - {line: '2025-08-10 21:57:43,740 INFO: closed patroni connections to postgres'}
      - {line: '2025-08-10 21:57:43,740 INFO: closed patroni connection to the postgresql cluster'}
  - id: callback_failed
    meaning: Patroni could not run a callback script; any virtual IP or DNS name that the script updates may be out of date.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/__init__.py
    pattern: '(?<error>callback .+ failed)$'
    event: fault.other
    examples:
      - line: '2025-08-10 21:57:43,740 ERROR: callback /etc/patroni/script.sh on_role_change primary postgres-cluster failed'
        fields: {error: 'callback /etc/patroni/script.sh on_role_change primary postgres-cluster failed'}
  - id: postmaster_checks
    meaning: Patroni logged a detail of how it finds or starts PostgreSQL's main process.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/postmaster.py
    pattern: '(?:Patroni \(pid=|Process \S+ is not postmaster, |Telling pg_ctl that it is safe to ignore postmaster\.pid|Garbage start time value in pid file|Failed to get a list of postmaster children)'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Telling pg_ctl that it is safe to ignore postmaster.pid for process 41'}
  - id: postmaster_other_process
    meaning: The process that postmaster.pid names is not this PostgreSQL, so Patroni takes the server for stopped.
    versions: ">=5.0.0"
    origin: patroni/postgresql/postmaster.py
    pattern: 'Process \d+ from postmaster\.pid with executable file '
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Process 41 from postmaster.pid with executable file "/usr/bin/sleep" does not look like postgres'}
  - id: postmaster_unverified
    meaning: The start time in postmaster.pid does not fit the process that it names, and Patroni could not check in another way whether that is this PostgreSQL.
    versions: ">=5.0.0"
    origin: patroni/postgresql/postmaster.py
    pattern: '(?:Could not determine if process \d+ from postmaster\.pid |Failed to get (?:executable file|CWD) for PID=|Failed to normalize ")'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Failed to get CWD for PID=41: AccessDenied(pid=41)'}
      - {line: '2025-08-10 21:57:43,740 WARNING: Could not determine if process 41 from postmaster.pid with executable file "/usr/bin/postgres" and CWD="None" is correct postgres instance. Assuming it is'}
  - id: child_processes
    meaning: Patroni is stopping, or waiting for, a script or process that it started.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/cancellable.py
    pattern: '(?:Terminating |Killed .* because it was still running|Failed to (?:kill|suspend) (?:the |child )?process|Failed to kill the old callback|Killed the old callback process|Wait until callback end)'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Killed /etc/patroni/script.sh because it was still running'}
  - id: resuming_replay
    meaning: Patroni is resuming WAL replay, which had paused after a settings change on the primary.
    versions: ">=2.1.0"
    origin: patroni/postgresql/__init__.py
    pattern: 'Resuming paused WAL replay for PostgreSQL 14\+'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Resuming paused WAL replay for PostgreSQL 14+'}

  # Data directory and cluster identity
  - id: datadir_not_accessible
    meaning: Patroni cannot access the data directory, for example because its volume is not mounted.
    versions: ">=2.1.5"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?data directory is not accessible: (?<error>.+)$'
    event: fault.data_lost
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: data directory is not accessible: connection refused', fields: {error: 'connection refused'}}
  - id: running_empty_datadir
    meaning: The data directory is empty, and Patroni does not rebuild it because the cluster is in maintenance mode.
    versions: ">=2.0.1"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?running with empty data directory$'
    event: fault.data_lost
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: running with empty data directory'}
  - id: datadir_invalid_sysid
    meaning: The data directory is not empty, but Patroni cannot read a valid system ID from it.
    versions: ">=1.6.5"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?data dir for the cluster is not empty, but system ID is invalid; consider doing reinitialize$'
    event: fault.data_corrupt
    set: {reason: control_file}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: data dir for the cluster is not empty, but system ID is invalid; consider doing reinitialize', fields: {reason: control_file}}
  - id: system_id_mismatch
    meaning: Patroni is exiting because this member's data belongs to a different cluster than the one recorded in the DCS.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'system ID mismatch, node (?<name>\S+) belongs to a different cluster:(?: (?<system_id>\d+)(?: !=(?: (?<other_system_id>\d+))?)?)?\s*$'
    event: fault.system_id_mismatch
    examples:
      - line: '2025-08-10 21:57:43,740 CRITICAL: system ID mismatch, node pg1 belongs to a different cluster: 7537073505429905430 != 7537073505429905999'
        fields: {name: "pg1", system_id: "7537073505429905430", other_system_id: "7537073505429905999"}
      - line: '2025-08-10 21:57:43,740 CRITICAL: system ID mismatch, node pg1 belongs to a different cluster: 7537073505429905430 != '
        fields: {name: "pg1", system_id: "7537073505429905430"}
  - id: system_id_mismatch_paused
    meaning: This member's data belongs to a different cluster; Patroni will exit when maintenance mode ends.
    versions: ">=2.0.1"
    origin: patroni/ha.py
    pattern: 'system ID has changed while in paused mode\. Patroni will exit when resuming unless system ID is reset: (?<system_id>\d+) != (?<other_system_id>\d+)$'
    event: fault.system_id_mismatch
    set: {reason: paused}
    examples:
      - line: '2025-08-10 21:57:43,740 WARNING: system ID has changed while in paused mode. Patroni will exit when resuming unless system ID is reset: 7537073505429905430 != 7537073505429905999'
        fields: {system_id: "7537073505429905430", other_system_id: "7537073505429905999", reason: paused}
  - id: no_initialize_key
    meaning: 'Patroni refuses to start: PostgreSQL is running as a replica, but the cluster is not yet recorded in the DCS.'
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?<error>No initialize key in DCS and PostgreSQL is running as replica, aborting start)$'
    event: agent.start_failed
    set: {reason: other}
    examples:
      - line: '2025-08-10 21:57:43,740 ERROR: No initialize key in DCS and PostgreSQL is running as replica, aborting start'
        fields: {error: 'No initialize key in DCS and PostgreSQL is running as replica, aborting start', reason: other}
  - id: start_on_primary_first
    meaning: Patroni refuses to start on this replica until it has been started on the primary.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Please first start Patroni on the node running as (?:primary|master)$'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Please first start Patroni on the node running as primary'}
  - id: name_conflict
    meaning: Patroni is exiting because another running member has the same name.
    versions: ">=3.0.4"
    origin: patroni/__main__.py
    pattern: 'Can''t start; there is already a node named ''(?<member>[^'']+)'' running$'
    event: agent.start_failed
    set: {reason: name_conflict}
    examples:
      - {line: '2025-08-10 21:57:43,740 CRITICAL: Can''t start; there is already a node named ''pg1'' running', fields: {member: "pg1", reason: name_conflict}}

  # Rewind
  - id: local_timeline_lsn
    meaning: Patroni logged this member's timeline and WAL position, which it checks before following a leader.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/rewind.py
    pattern: 'Local timeline=(?:(?<timeline>\d+)|None) lsn=(?:(?<lsn>[0-9A-F]+/[0-9A-F]+)|None)$'
    event: timeline.local
    examples:
      - {line: '2026-11-23 01:26:36,090 INFO: Local timeline=1 lsn=0/4000028', fields: {timeline: "1", lsn: "0/4000028"}, real: true}
  - id: primary_timeline
    meaning: Patroni logged the leader's timeline.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/rewind.py
    pattern: '(?:primary|master)_timeline=(?<timeline>\d+)$'
    event: timeline.of_leader
    examples:
      - {line: '2026-11-23 01:26:36,122 INFO: primary_timeline=2', fields: {timeline: "2"}, real: true}
      - {line: '2025-08-10 21:57:43,740 INFO: master_timeline=2', fields: {timeline: "2"}}
  - id: primary_history
    meaning: Patroni logged the leader's timeline history around this member's timeline.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/rewind.py
    pattern: '(?:primary|master): history=(?<text>.*)'
    event: timeline.history
    examples:
      - {line: "2026-11-23 01:26:36,123 INFO: primary: history=1\t0/30139D0\tno recovery target specified", fields: {text: "1\t0/30139D0\tno recovery target specified"}, real: true}
      - {line: "2025-08-10 21:59:03,133 INFO: primary: history=1\t0/3000060\tno recovery target specified", fields: {text: "1\t0/3000060\tno recovery target specified"}}
      - {line: "2020-10-12 09:51:11,418 INFO: master: history=1\t0/3000060\tno recovery target specified", fields: {text: "1\t0/3000060\tno recovery target specified"}}
  - id: history_line
    meaning: This entry of the leader's timeline history gives a timeline, the WAL position where it ended, and the reason.
    versions: "all (>=1.6)"
    origin: a timeline history, through patroni/postgresql/rewind.py
    headless: true
    pattern: '(?<text>\d+\s+[0-9A-F]+/[0-9A-F]+\s+no recovery target specified)\s*$'
    contains: 'no recovery target specified'
    event: timeline.history
    examples:
      - {line: "2\t0/302E520\tno recovery target specified", fields: {text: "2\t0/302E520\tno recovery target specified"}, real: true}
      - {line: "2\t0/5000060\tno recovery target specified", fields: {text: "2\t0/5000060\tno recovery target specified"}}
  - id: diverged_quoted
    meaning: This node's WAL has diverged from the leader's timeline, so the node cannot follow it.
    versions: '>=1.6.1'
    origin: PostgreSQL's messages, as people quote them behind Patroni's head
    pattern: '(?:requested timeline \d+ (?:is not a child of this server|does not contain minimum recovery point)|new timeline \d+ (?:forked off current|is not a child of) database system timeline|(?:according to history file, )?WAL location \S+ belongs to timeline \d+, but previous recovered WAL file|could not start WAL streaming: ERROR: +requested starting point \S+ on timeline \d+ is not in this server)'
    event: timeline.diverged
    set: {reason: not_child}
    examples:
      - {line: '2025-08-10 21:57:58,721 ERROR: requested timeline 3 is not a child of this server''s history', fields: {reason: not_child}}
  - id: wal_removed_quoted
    meaning: The upstream has already removed WAL that this server needs.
    versions: '>=1.6.1'
    origin: PostgreSQL's message, as people quote it behind Patroni's head
    pattern: 'could not receive data from WAL stream: ERROR: +requested WAL segment (?<segment>[0-9A-F]{24}) has already been removed'
    event: replication.wal_missing
    examples:
      - {line: '2025-08-10 21:57:58,721 ERROR: could not receive data from WAL stream: ERROR:  requested WAL segment 000000020000000000000005 has already been removed', fields: {segment: '000000020000000000000005'}}
  - id: reinit_diverged
    meaning: This member's timeline has diverged from the leader's, so Patroni is rebuilding it, as configured.
    versions: ">=1.6.1"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?reinitializing due to diverged timelines$'
    event: timeline.diverged
    set: {reason: agent}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: reinitializing due to diverged timelines', fields: {reason: agent}}
  - id: running_pg_rewind
    meaning: Patroni is running pg_rewind against the source server shown.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/rewind.py
    pattern: 'running pg_rewind from (?=\S+=)(?:.*?\bhost=(?<host>\S+))?(?:.*?\bport=(?<port>\d+))?'
    event: rewind.started
    examples:
      - {line: '2026-11-23 01:26:36,254 INFO: running pg_rewind from dbname=postgres user=postgres host=pg2 port=5432 target_session_attrs=read-write', fields: {host: "pg2", port: "5432"}, real: true}
  - id: running_pg_rewind_from
    meaning: Patroni is running pg_rewind with the named member as the source.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?running pg_rewind from (?<leader>\S+)$'
    event: rewind.started
    examples:
      - {line: '2026-11-23 01:26:36,194 INFO: running pg_rewind from pg2', fields: {leader: "pg2"}, real: true}
  - id: pg_rewind_ok
    meaning: pg_rewind succeeded.
    versions: ">=2.0.0"
    origin: patroni/postgresql/rewind.py
    pattern: 'pg_rewind exit code=0$'
    event: rewind.succeeded
    examples:
      - {line: '2026-11-23 01:26:36,975 INFO: pg_rewind exit code=0', real: true}
  - id: pg_rewind_exit
    meaning: pg_rewind failed; its output follows.
    versions: ">=2.0.0"
    origin: patroni/postgresql/rewind.py
    pattern: 'pg_rewind exit code=(?<code>-?\d+)$'
    event: rewind.failed
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: pg_rewind exit code=1', fields: {code: "1"}}
  - id: rewind_output_diverged
    meaning: pg_rewind found the WAL position where the two servers diverged.
    versions: ">=2.0.0"
    origin: patroni/postgresql/rewind.py
    pattern: '(?: ?std(?:out|err)=|pg_rewind: )pg_rewind: (?:The )?servers diverged at WAL (?:location|position) (?<lsn>[0-9A-F]+/[0-9A-F]+) on timeline (?<timeline>\d+)'
    event: rewind.diverged
    examples:
      - {line: '2026-11-23 01:26:36,976 INFO:  stderr=pg_rewind: servers diverged at WAL location 0/30139D0 on timeline 1', fields: {lsn: "0/30139D0", timeline: "1"}, real: true}
      - {line: '2025-08-10 21:57:43,740 INFO:  stdout=pg_rewind: servers diverged at WAL location 0/4015EB0 on timeline 2', fields: {lsn: "0/4015EB0", timeline: "2"}}
      - {line: '2025-08-10 21:57:43,740 INFO:  stderr=pg_rewind: servers diverged at WAL location 0/4015EB0 on timeline 2', fields: {lsn: "0/4015EB0", timeline: "2"}}
      - {line: '2025-08-10 21:57:43,740 INFO: pg_rewind: pg_rewind: servers diverged at WAL location 0/4015EB0 on timeline 2', fields: {lsn: '0/4015EB0', timeline: '2'}}
  - id: rewind_output_not_required
    meaning: pg_rewind found that no rewind is required.
    versions: ">=2.0.0"
    origin: patroni/postgresql/rewind.py
    pattern: '(?: ?std(?:out|err)=|pg_rewind: )pg_rewind: no rewind required'
    event: rewind.not_required
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO:  stdout=pg_rewind: no rewind required'}
      - {line: '2025-08-10 21:57:43,740 INFO: pg_rewind: pg_rewind: no rewind required'}
  - id: rewind_output_error
    meaning: pg_rewind failed with this error.
    versions: ">=2.0.0"
    origin: patroni/postgresql/rewind.py
    pattern: '(?: ?std(?:out|err)=|pg_rewind: )pg_rewind: (?:error|fatal): (?<error>.*)'
    event: rewind.failed
    examples:
      - line: '2025-08-10 21:57:43,740 INFO:  stderr=pg_rewind: error: could not open file "/var/lib/postgresql/data/pg_wal/000000010000000000000003": No such file or directory'
        fields: {error: 'could not open file "/var/lib/postgresql/data/pg_wal/000000010000000000000003": No such file or directory'}
      - {line: '2025-08-10 21:57:43,740 INFO: pg_rewind: pg_rewind: error: could not find previous WAL record at 0/3000060', fields: {error: 'could not find previous WAL record at 0/3000060'}}
  - id: tool_output
    meaning: Patroni logged the output of pg_rewind or of crash recovery.
    versions: ">=2.0.0"
    origin: patroni/postgresql/rewind.py
    pattern: ' ?std(?:out|err)='
    examples:
      - {line: '2026-11-23 01:26:36,976 INFO:  stdout=', real: true}
  - id: basebackup_output_error
    meaning: pg_basebackup failed with this error.
    versions: ">=5.0.0"
    origin: patroni/postgresql/bootstrap.py
    pattern: 'pg_basebackup: pg_basebackup: (?:error|fatal): (?<error>.+)'
    event: clone.failed
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: pg_basebackup: pg_basebackup: error: could not read COPY data: server closed the connection unexpectedly', fields: {error: 'could not read COPY data: server closed the connection unexpectedly'}}
  - id: tool_progress
    meaning: Patroni passed on a line of pg_rewind or pg_basebackup, which runs with the option progress.
    versions: ">=5.0.0"
    origin: patroni/postgresql/rewind.py, patroni/postgresql/bootstrap.py
    pattern: '(?:pg_rewind|pg_basebackup): '
    levels: [INFO]
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: pg_rewind: 20480/53912 kB (37%) copied'}
      - {line: '2025-08-10 21:57:43,740 INFO: pg_rewind: pg_rewind: Done!'}
      - {line: '2025-08-10 21:57:43,740 INFO: pg_basebackup: 23012/23012 kB (100%), 1/1 tablespace'}
  - id: rewind_fetch_missing
    meaning: pg_rewind needs a WAL file that is missing, so Patroni is fetching it from the archive.
    versions: ">=2.0.0"
    origin: patroni/postgresql/rewind.py
    pattern: 'Trying to fetch the missing wal: '
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Trying to fetch the missing wal: /etc/patroni/script.sh'}
  - id: rewind_fetch_failed
    meaning: Patroni could not fetch a WAL file that pg_rewind needs from the archive.
    versions: ">=2.0.0"
    origin: patroni/postgresql/rewind.py
    pattern: 'Failed to fetch WAL segment (?<segment>[0-9A-F]{24}) required for pg_rewind$'
    event: rewind.impossible
    set: {reason: archive}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Failed to fetch WAL segment 000000020000000000000004 required for pg_rewind', fields: {segment: "000000020000000000000004", reason: archive}}
  - id: rewind_failed_primary
    meaning: pg_rewind failed although the primary is healthy.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/rewind.py
    pattern: 'Failed to rewind from healt?h?y (?:primary|master): (?<leader>\S+)$'
    event: rewind.failed
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Failed to rewind from healthy primary: pg2', fields: {leader: "pg2"}}
      - {line: '2025-08-10 21:57:43,740 ERROR: Failed to rewind from healty primary: pg2', fields: {leader: "pg2"}}
      - {line: '2025-08-10 21:57:43,740 ERROR: Failed to rewind from healty master: pg2', fields: {leader: "pg2"}}
  - id: rewind_primary_unreachable
    meaning: pg_rewind failed because the primary became unreachable.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/rewind.py
    pattern: 'Failed to rewind because (?:primary|master) (?<leader>\S+) become unreachable$'
    event: rewind.failed
    set: {reason: unreachable}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Failed to rewind because primary pg2 become unreachable', fields: {leader: "pg2", reason: unreachable}}
      - {line: '2025-08-10 21:57:43,740 WARNING: Failed to rewind because master pg2 become unreachable', fields: {leader: "pg2", reason: unreachable}}
  - id: rewind_wait_checkpoint
    meaning: Patroni is waiting for a checkpoint on the new leader before it runs pg_rewind.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/rewind.py
    pattern: 'Waiting for checkpoint on (?<leader>\S+) before rewind$'
    event: agent.task_running
    set: {action: rewind}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Waiting for checkpoint on pg2 before rewind', fields: {leader: "pg2", action: rewind}}
  - id: rewind_leader_in_recovery
    meaning: Patroni cannot run pg_rewind yet because the leader is still in recovery.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/rewind.py
    pattern: 'Leader is still in_recovery and therefore can''t be used for rewind$'
    event: agent.task_running
    set: {action: rewind}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Leader is still in_recovery and therefore can''t be used for rewind', fields: {action: rewind}}
  - id: rewind_leader_unusable
    meaning: Patroni cannot use the leader as the source for pg_rewind; the line gives the reason.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/rewind.py
    pattern: 'Can not use (?<leader>\S+) for rewind: (?<error>.*)$'
    event: rewind.impossible
    set: {reason: unreachable}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Can not use pg2 for rewind: connection refused', fields: {leader: "pg2", error: 'connection refused', reason: unreachable}}
  - id: rewind_still_running
    meaning: Patroni cannot run pg_rewind because PostgreSQL is still running.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/rewind.py
    pattern: 'Can not run pg_rewind because postgres is still running$'
    event: rewind.impossible
    set: {reason: running}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Can not run pg_rewind because postgres is still running', fields: {reason: running}}
  - id: rewind_check_failed
    meaning: Patroni could not query the leader to decide whether a rewind is needed; a traceback follows.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/rewind.py
    pattern: 'Exception when working with (?:primary via replication connection|master via replication connection|leader)$'
    event: rewind.impossible
    set: {reason: unreachable}
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Exception when working with leader', fields: {reason: unreachable}}
      - {line: '2025-08-10 21:57:43,740 ERROR: Exception when working with primary via replication connection', fields: {reason: unreachable}}
      - {line: '2025-08-10 21:57:43,740 ERROR: Exception when working with master via replication connection', fields: {reason: unreachable}}
  - id: local_timeline_failed
    meaning: Patroni could not determine this member's timeline.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/rewind.py
    pattern: '(?:Can not fetch local timeline and lsn from replication connection|Failed to get local timeline and lsn from pg_controldata output|Failed to parse timeline from pg_controldata output)'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Can not fetch local timeline and lsn from replication connection'}
  - id: rewind_waldump
    meaning: Patroni could not read the last WAL records before a rewind.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/rewind.py
    pattern: '(?:Exception when parsing (?:lsn|WAL pg_)|Failed to parse (?:lsn |pg_\S+ output|`)|Failed to execute `)'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Exception when parsing lsn 0/4015EB0: ValueError()'}
  - id: archive_wal
    meaning: Patroni is archiving WAL that the former primary had not archived yet, or is skipping that step.
    versions: ">=2.1.5"
    origin: patroni/postgresql/rewind.py
    pattern: '(?:Trying to archive |Not archiving latest checkpoint WAL file)'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Trying to archive 000000020000000000000004: cp pg_wal/000000020000000000000004 /archive'}
  - id: barman_archiving_failed
    meaning: Barman cannot upload WAL to the object store, so pg_wal grows until the disk is full.
    versions: "Barman 2.11 to 3"
    origin: barman/clients/cloud_walarchive.py
    pattern: 'Barman cloud WAL archiver exception: (?<error>[^\n]{1,300})'
    event: fault.archiving
    examples:
      - {line: '2025-08-10 21:57:58,763 [4711] ERROR: Barman cloud WAL archiver exception: An error occurred (AccessDenied) when calling the PutObject operation', fields: {error: An error occurred (AccessDenied) when calling the PutObject operation}}
  - id: server_promoting
    meaning: pg_ctl told PostgreSQL to promote.
    versions: "all (>=1.6)"
    origin: pg_ctl.c
    heads: [kibana, kibana_dash, kibana_month]
    # A log viewer put a time before pg_ctl's line.
    pattern: 'server promoting\b'
    event: promotion.requested
    examples:
      - {line: '2025-08-10 @ 21:57:43.740 server promoting'}
  - id: server_signaled
    meaning: pg_ctl told PostgreSQL to reload its configuration.
    versions: "all (>=1.6)"
    origin: pg_ctl.c
    heads: [kibana, kibana_dash, kibana_month]
    pattern: 'server signaled\b'
    examples:
      - {line: '2025-08-10 @ 21:57:43.740 server signaled'}
  - id: cloning_from_archive
    meaning: A new cluster is being created from another cluster's backup.
    versions: "Spilo"
    origin: clone_with_wale.py
    pattern: 'cloning cluster (?<scope>[\w.-]+) using '
    event: clone.started
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: cloning cluster shop using wal-g backup-fetch /home/postgres/pgdata/pgroot/data base_000000010000000000000006', fields: {scope: shop}}
  - id: archive_failed
    meaning: A finished WAL file of the old primary could not be archived before the rewind.
    versions: ">=2.1.5"
    origin: patroni/postgresql/rewind.py
    pattern: 'Failed to archive WAL segment (?<segment>[0-9A-F]{24})$'
    event: fault.archiving
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Failed to archive WAL segment 000000020000000000000004', fields: {segment: "000000020000000000000004"}}
  - id: archive_checkpoint_failed
    meaning: The WAL file with the shutdown checkpoint could not be archived.
    versions: ">=4.1.0"
    origin: patroni/postgresql/rewind.py
    pattern: '(?<error>Failed to archive WAL file with the shutdown checkpoint|Cannot extract latest checkpoint''s WAL file name)$'
    event: fault.archiving
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Failed to archive WAL file with the shutdown checkpoint', fields: {error: 'Failed to archive WAL file with the shutdown checkpoint'}}
  - id: rewind_files
    meaning: Patroni could not read, remove or rename a file while preparing a rewind or crash recovery.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/rewind.py
    pattern: '(?:Unable to (?:clean|list|remove|rename) |Error when reading postmaster\.opts)'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Unable to list /var/lib/postgresql/data/pg_wal/archive_status: FileNotFoundError()'}
  - id: checkpoint_exception
    meaning: A CHECKPOINT that Patroni ran in PostgreSQL failed.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/__init__.py
    pattern: 'Exception during CHECKPOINT$'
    event: agent.server_unresponsive
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Exception during CHECKPOINT'}
  - id: controldata_failed
    meaning: pg_controldata could not be run, or it could not read the control file of the data directory.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/__init__.py
    pattern: '(?<error>Error when calling pg_controldata)'
    event: fault.other
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Error when calling pg_controldata: FileNotFoundError()', fields: {error: Error when calling pg_controldata}}

  # Rebuilding a member
  - id: remove_datadir_rewind_failure
    meaning: Patroni is removing the data directory because the rewind failed and remove_data_directory_on_rewind_failure is set.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/rewind.py
    pattern: '(?<setting>remove_data_directory_on_rewind_failure) is set\. removing\.\.\.'
    event: clone.data_removed
    set: {reason: rewind_failed}
    examples:
      - {line: '2025-08-10 21:59:09,004 WARNING: remove_data_directory_on_rewind_failure is set. removing...', fields: {setting: remove_data_directory_on_rewind_failure, reason: rewind_failed}}
  - id: remove_datadir_diverged
    meaning: Patroni is removing the data directory because the timelines diverged and remove_data_directory_on_diverged_timelines is set.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/rewind.py
    pattern: '(?<setting>remove_data_directory_on_diverged_timelines) is set\. removing\.\.\.'
    event: clone.data_removed
    set: {reason: diverged}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: remove_data_directory_on_diverged_timelines is set. removing...', fields: {setting: remove_data_directory_on_diverged_timelines, reason: diverged}}
  - id: removing_data_directory
    meaning: Patroni is deleting the data directory.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/__init__.py
    pattern: 'Removing data directory: (?<path>.+)$'
    event: clone.data_removed
    examples:
      - {line: '2026-11-23 02:06:14,578 INFO: Removing data directory: /var/lib/postgresql/data', fields: {path: "/var/lib/postgresql/data"}, real: true}
      - line: '{"message": "Removing data directory: /var/lib/postgresql/data", "@timestamp": "2026-11-23 01:54:58,574", "levelname": "INFO", "module": "__init__"}'
        fields: {path: "/var/lib/postgresql/data"}
        real: true
  - id: removing_other_directory
    meaning: Patroni is deleting a separate WAL or tablespace directory along with the data directory.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/__init__.py
    pattern: 'Removing (?:WAL|user defined tablespace) directory: '
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Removing WAL directory: /var/lib/postgresql/data'}
  - id: renaming_data_directory
    meaning: Patroni is renaming the data directory after a failed bootstrap.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/__init__.py
    pattern: 'renaming data directory to (?<path>.+)$'
    event: clone.data_removed
    set: {reason: renamed}
    examples:
      - {line: '2026-11-23 02:06:14,719 INFO: renaming data directory to /var/lib/postgresql/data.failed', fields: {path: "/var/lib/postgresql/data.failed", reason: renamed}, real: true}
      - line: '{"message": "renaming data directory to /var/lib/postgresql/data.failed", "@timestamp": "2026-11-23 01:54:59,192", "levelname": "INFO", "module": "__init__"}'
        fields: {path: "/var/lib/postgresql/data.failed", reason: renamed}
        real: true
  - id: renaming_other_directory
    meaning: Patroni is renaming a separate WAL or tablespace directory along with the data directory.
    versions: ">=2.0.0"
    origin: patroni/postgresql/__init__.py
    pattern: 'renaming (?:WAL|user defined tablespace) directory and updating symlink: '
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: renaming WAL directory and updating symlink: /wal'}
  - id: could_not_remove
    meaning: Patroni could not remove or rename the data directory, as happens with a mount point. Its contents may already be deleted.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/__init__.py
    pattern: 'Could not (?:remove|rename) data directory '
    examples:
      - {line: '2026-11-23 02:06:14,717 ERROR: Could not remove data directory /var/lib/postgresql/data', real: true}
  - id: trying_bootstrap_from_leader
    meaning: This member has no data and is starting to copy it from the leader.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?trying to bootstrap from leader ''(?<leader>[^'']+)''$'
    event: clone.started
    examples:
      - {line: '2026-11-23 01:43:01,185 INFO: trying to bootstrap from leader ''pg1''', fields: {leader: "pg1"}, real: true}
  - id: trying_bootstrap_from_replica
    meaning: This member has no data and is starting to copy it from a replica.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?trying to bootstrap from replica ''(?<member>[^'']+)''$'
    event: clone.started
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: trying to bootstrap from replica ''pg2''', fields: {member: "pg2"}}
  - id: trying_bootstrap_without_leader
    meaning: This member has no data and is being restored from a backup, without a leader.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?trying to bootstrap \(without leader\)$'
    event: clone.started
    set: {reason: without_leader}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: trying to bootstrap (without leader)', fields: {reason: without_leader}}
  - id: replica_created_basebackup
    meaning: pg_basebackup succeeded.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/bootstrap.py
    pattern: 'replica has been created using (?<reason>basebackup)$'
    event: clone.succeeded
    examples:
      - {line: '2026-11-23 01:43:07,790 INFO: replica has been created using basebackup', fields: {reason: basebackup}, real: true}
      - line: '{"message": "replica has been created using basebackup", "@timestamp": "2026-11-23 01:55:01,400", "levelname": "INFO", "module": "bootstrap"}'
        fields: {reason: basebackup}
        real: true
  - id: replica_created_method
    meaning: Patroni created this replica with a method other than pg_basebackup.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/bootstrap.py
    pattern: 'replica has been created using (?<reason>\S+)$'
    event: clone.succeeded
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: replica has been created using pgbackrest', fields: {reason: pgbackrest}}
  - id: bootstrapped_from
    meaning: Patroni finished copying the data to this member.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'bootstrapped (?:from (?:leader|replica) ''(?<member>[^'']+)''|\(without leader\)|clone from remote (?:member|master) \S+|from remote (?:member|master) \S+)$'
    event: clone.succeeded
    examples:
      - {line: '2026-11-23 01:43:07,791 INFO: bootstrapped from leader ''pg1''', fields: {member: "pg1"}, real: true}
      - {line: '{"message": "bootstrapped from leader ''pg2''", "@timestamp": "2026-11-23 01:55:01,401", "levelname": "INFO", "module": "ha"}', fields: {member: "pg2"}, real: true}
  - id: failed_bootstrap_from_leader
    meaning: Patroni could not copy the leader's data to this member and will try again.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'failed to bootstrap from leader ''(?<leader>[^'']+)''$'
    event: clone.failed
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: failed to bootstrap from leader ''pg2''', fields: {leader: "pg2"}}
  - id: failed_bootstrap_from
    meaning: Patroni could not copy the data to this member and will try again.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'failed to bootstrap (?:from replica ''(?<member>[^'']+)''|\(without leader\)|clone from remote (?:member|master) \S+|from remote (?:member|master) \S+)$'
    event: clone.failed
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: failed to bootstrap from replica ''pg2''', fields: {member: "pg2"}}
  - id: basebackup_error
    meaning: pg_basebackup failed.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/bootstrap.py
    pattern: 'Error when fetching backup: pg_basebackup exited with code=(?:(?<code>-?\d+)|None)$'
    event: clone.failed
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Error when fetching backup: pg_basebackup exited with code=1', fields: {code: "1"}}
      - {line: '2025-08-10 21:57:43,740 ERROR: Error when fetching backup: pg_basebackup exited with code=None'}
  - id: basebackup_exception
    meaning: Patroni could not run pg_basebackup or WAL-E to fetch a backup.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/bootstrap.py
    pattern: 'Error when fetching backup with (?:pg_basebackup|WAL-E): (?<error>.*)$'
    event: clone.failed
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Error when fetching backup with pg_basebackup: connection refused', fields: {error: 'connection refused'}}
  - id: basebackup_retry
    meaning: Patroni will retry the base backup in 5 seconds.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/bootstrap.py
    pattern: 'Trying again in 5 seconds$'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Trying again in 5 seconds'}
  - id: create_replica_method_error
    meaning: One method of creating the replica failed; Patroni tries the next one, if there is one.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/bootstrap.py
    # Not clone.failed: Patroni logs "failed to bootstrap" when no method is left.
    pattern: 'Error creating replica using (?<error>method [^\s:]+)(?:: .* exited with code=(?<code>-?\d+))?$'
    event: fault.other
    set: {reason: copy_method}
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Error creating replica using method pgbackrest: /etc/patroni/script.sh exited with code=1', fields: {reason: copy_method, error: method pgbackrest, code: "1"}}
  - id: leaving_uncleaned
    meaning: Patroni keeps the existing contents of the data directory while it creates the replica.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/bootstrap.py
    pattern: 'Leaving data directory uncleaned$'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Leaving data directory uncleaned'}
  - id: wal_e
    meaning: This is a message from Patroni's WAL-E restore script.
    versions: "all (>=1.6)"
    origin: patroni/scripts/wale_restore.py
    pattern: '(?:Thresholds are OK, using wal-e basebackup|continue with base backup from S3 since|wal-e (?:backup size diff|did not find|returned more than)|Unhandled exception when running WAL-E restore|could not query wal-e latest backup|unable to get some of WALE|could not determine difference with the|coul?d not create missing |could not remove broken |init error: )'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: wal-e did not find any backups'}
  - id: barman_script_failed
    meaning: patroni_barman, which restores a backup or switches Barman's configuration, has failed.
    versions: ">=3.3.0"
    origin: patroni/scripts/barman
    pattern: '(?:pg-backup-api is not working|An issue was faced while trying to create a |Attempt \d+ of \d+ on method |Maximum number of retries exceeded, exiting|(?:Recovery|Config switch) operation failed\.|One, and only one among ''barman_model'')'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Recovery operation failed.'}

  # Bootstrap of a cluster
  - id: trying_bootstrap_new
    meaning: Patroni is initialising a new cluster on this member.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?trying to bootstrap a new cluster$'
    event: bootstrap.started
    examples:
      - {line: '2026-11-23 01:42:58,211 INFO: trying to bootstrap a new cluster', real: true}
  - id: trying_bootstrap_new_standby
    meaning: Patroni is creating the first member of a standby cluster.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?trying to bootstrap a new standby leader$'
    event: bootstrap.started
    set: {role: standby_leader}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: trying to bootstrap a new standby leader', fields: {role: standby_leader}}
  - id: waiting_for_leader_bootstrap
    meaning: This member has no data and is waiting for a leader. If none appears, the DCS may still hold the state of an earlier cluster.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?waiting for (?:standby_)?leader to bootstrap$'
    event: bootstrap.waiting
    examples:
      - {line: '2026-11-23 01:43:00,806 INFO: waiting for leader to bootstrap', real: true}
  - id: failed_initialize_lock
    meaning: This member could not take the lock for initialising the cluster, usually because another member is already doing that.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?failed to acquire initialize lock$'
    event: bootstrap.waiting
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: failed to acquire initialize lock'}
  - id: initialized_new_cluster
    meaning: The new cluster is ready and this member leads it.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?initialized a new cluster$'
    event: bootstrap.succeeded
    examples:
      - {line: '2026-11-23 01:43:01,271 INFO: initialized a new cluster', real: true}
  - id: running_post_bootstrap
    meaning: Patroni is setting up the new cluster's users and running its post-bootstrap steps.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?running post_bootstrap$'
    event: agent.task_running
    set: {action: bootstrap}
    examples:
      - {line: '2026-11-23 01:43:01,007 INFO: running post_bootstrap', fields: {action: bootstrap}, real: true}
  - id: waiting_end_recovery
    meaning: The restored cluster is still recovering.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?waiting for end of recovery after bootstrap$'
    event: agent.task_running
    set: {action: recovery}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: waiting for end of recovery after bootstrap', fields: {action: recovery}}
  - id: failed_bootstrap_cluster
    meaning: Patroni could not initialise the new cluster and is exiting.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '''?Failed to bootstrap cluster''?$'
    event: bootstrap.failed
    examples:
      - {line: '2025-08-10 21:57:43,740 CRITICAL: Failed to bootstrap cluster'}
  - id: failed_bootstrap_cluster_raw
    meaning: Patroni could not initialise the new cluster and is exiting.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    headless: true
    # The last line of the traceback with which Patroni exits.
    pattern: 'patroni\.exceptions\.Patroni\w*Exception: ''?Failed to bootstrap cluster''?$'
    event: bootstrap.failed
    examples:
      - {line: 'patroni.exceptions.PatroniFatalException: Failed to bootstrap cluster'}
      - {line: 'patroni.exceptions.PatroniFatalException: ''Failed to bootstrap cluster'''}
  - id: removing_initialize_key
    meaning: The bootstrap failed, so Patroni is removing the initialize key from the DCS; another member may try.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'removing initialize key after failed attempt to bootstrap the cluster$'
    event: bootstrap.failed
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: removing initialize key after failed attempt to bootstrap the cluster'}
  - id: cancelling_bootstrap
    meaning: Patroni cancelled the bootstrap because the watchdog could not be activated.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Cancelling bootstrap because watchdog activation failed$'
    event: bootstrap.failed
    set: {reason: watchdog}
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Cancelling bootstrap because watchdog activation failed', fields: {reason: watchdog}}
  - id: custom_bootstrap
    meaning: Patroni is running a custom bootstrap script to initialise the cluster.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/bootstrap.py
    pattern: 'Running custom bootstrap script: '
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Running custom bootstrap script: /etc/patroni/restore.sh'}
  - id: custom_bootstrap_failed
    meaning: The script that initialises the cluster, or the one that runs after it, failed.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/bootstrap.py
    pattern: '(?<error>Exception during custom bootstrap|post_bootstrap|post_init script .{1,500} (?:failed|returned non-zero code -?\d+))$'
    event: bootstrap.failed
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: post_init script /etc/patroni/init.sh returned non-zero code 1', fields: {error: 'post_init script /etc/patroni/init.sh returned non-zero code 1'}}
  - id: trying_follow_remote
    meaning: The standby cluster has no leader, so this member is trying to follow the remote primary.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?trying to follow a remote (?:member|master) because standby cluster is unhealthy$'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: trying to follow a remote member because standby cluster is unhealthy'}
      - {line: '2025-08-10 21:57:43,740 INFO: trying to follow a remote master because standby cluster is unhealthy'}

  # Synchronous replication
  - id: sync_assigned
    meaning: The listed members are now synchronous standbys and can be promoted without data loss.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Synchronous standby status assigned to (?:\[\]|\[?''?(?<members>[^\]]+?)''?\]?)$'
    event: replication.sync_changed
    set: {reason: assigned}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Synchronous standby status assigned to [''pg2'']', fields: {members: "pg2", reason: assigned}}
      - {line: '2025-08-10 21:57:43,740 INFO: Synchronous standby status assigned to [''pg2'', ''pg3'']', fields: {members: 'pg2'', ''pg3', reason: assigned}}
  - id: sync_placeholder
    meaning: 'Strict synchronous mode is on and no standby qualifies, so Patroni names one that does not exist: every commit waits until a real one qualifies.'
    versions: ">=5.0.0"
    origin: patroni/postgresql/sync.py
    pattern: 'Assigning synchronous_standby_names to (?:ANY \d+ \()?__patroni_strict_sync_replica_placeholder__\)?$'
    event: replication.sync_missing
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Assigning synchronous_standby_names to __patroni_strict_sync_replica_placeholder__'}
      - {line: '2025-08-10 21:57:43,740 INFO: Assigning synchronous_standby_names to ANY 1 (__patroni_strict_sync_replica_placeholder__)'}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: Assigning synchronous_standby_names to pg2'
  - id: sync_quorum_assigning
    meaning: Patroni changed how many of which standbys must confirm a commit in quorum mode.
    versions: ">=5.0.0"
    origin: patroni/postgresql/sync.py
    pattern: 'Assigning synchronous_standby_names to ANY (?<count>\d+) \((?!__patroni_strict)'
    event: replication.sync_changed
    set: {reason: assigned}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Assigning synchronous_standby_names to ANY 1 (pg2,pg3)', fields: {count: '1', reason: assigned}}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: Assigning synchronous_standby_names to 2 (pg2,pg3)'
  - id: sync_assigning
    meaning: Patroni is changing synchronous_standby_names on the leader.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Assigning (?:synchronous standby status|synchronous_standby_names) to '
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Assigning synchronous standby status to [''pg2'']'}
      - {line: '2025-08-10 21:57:43,740 INFO: Assigning synchronous_standby_names to pg2'}
  - id: sync_updating_temporarily
    meaning: Patroni temporarily shortened the list of synchronous standbys in the DCS while it changes them.
    versions: ">=2.0.0"
    origin: patroni/ha.py
    pattern: 'Updating (?:synchronous privilege|/sync key) temporarily from .+ to (?:\[\]|\[?''?(?<members>[^\]]+?)''?\]?)$'
    event: replication.sync_changed
    set: {reason: narrowed}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Updating synchronous privilege temporarily from [''pg2'', ''pg3''] to [''pg3'']', fields: {members: "pg3", reason: narrowed}}
      - {line: '2025-08-10 21:57:43,740 INFO: Updating /sync key temporarily from [''pg2'', ''pg3''] to [''pg3'']', fields: {members: "pg3", reason: narrowed}}
  - id: sync_removing_v16
    meaning: A standby loses its synchronous status.
    versions: "<=1.6.5"
    origin: patroni/ha.py
    pattern: 'Removing synchronous privilege from (?:\[\]|\[?''?(?<members>[^\]]+?)''?\]?)$'
    event: replication.sync_changed
    set: {reason: removed}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Removing synchronous privilege from [''pg2'']', fields: {members: "pg2", reason: removed}}
  - id: sync_no_standbys
    meaning: 'Strict synchronous mode is on and no standby is available: every commit waits until one comes back.'
    versions: "<=4.1"
    origin: patroni/ha.py
    pattern: 'No standbys available!'
    event: replication.sync_missing
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: No standbys available!'}
  - id: sync_none_connected
    meaning: 'Strict synchronous mode is on and no standby is connected: every commit waits until one comes back.'
    versions: ">=5.0.0"
    origin: patroni/ha.py
    pattern: 'No active replication connections from Patroni members and synchronous_mode_strict is requested\.(?: Continue using old value of synchronous_standby_names="(?:[^("]*\()?(?<members>[^)]+?)\)?"\. )?'
    event: replication.sync_missing
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: No active replication connections from Patroni members and synchronous_mode_strict is requested. Continue using old value of synchronous_standby_names="pg2". Commits will be delayed.', fields: {members: pg2}}
      - {line: '2025-08-10 21:57:43,740 WARNING: No active replication connections from Patroni members and synchronous_mode_strict is requested. Continue using old value of synchronous_standby_names="ANY 1 (pg2,pg3)". Commits will be delayed.', fields: {members: 'pg2,pg3'}}
      - {line: '2025-08-10 21:57:43,740 WARNING: No active replication connections from Patroni members and synchronous_mode_strict is requested. Commits will be delayed.'}
  - id: sync_none_in_site
    meaning: 'Strict synchronous mode is on and no standby is connected from a site that synchronous_cross_site allows: every commit waits until one is.'
    versions: ">=5.0.0"
    origin: patroni/ha.py
    pattern: 'No active replication connections from Patroni members that satisfy current (?<setting>synchronous_cross_site) configuration and synchronous_mode_strict is requested\.'
    event: replication.sync_missing
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: No active replication connections from Patroni members that satisfy current synchronous_cross_site configuration and synchronous_mode_strict is requested. Commits will be delayed.', fields: {setting: synchronous_cross_site}}
  - id: sync_wrong_site
    meaning: The listed members are no longer synchronous standbys, because synchronous_cross_site does not allow their site.
    versions: ">=5.0.0"
    origin: patroni/ha.py
    pattern: 'Synchronous standbys \[''(?<members>[^\]]+)''\] don''t satisfy (?<setting>synchronous_cross_site)=(?<value>\w+), (?:removed|failed to remove) '
    event: replication.sync_changed
    set: {reason: removed}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Synchronous standbys [''pg2''] don''t satisfy synchronous_cross_site=remote_only, removed [''pg2''] from /sync', fields: {members: 'pg2', setting: synchronous_cross_site, value: remote_only, reason: removed}}
      - {line: '2025-08-10 21:57:43,740 WARNING: Synchronous standbys [''pg2''] don''t satisfy synchronous_cross_site=local_only, failed to remove [''pg2''] from /sync', fields: {members: 'pg2', setting: synchronous_cross_site, value: local_only, reason: removed}}
  - id: sync_site_mode_invalid
    meaning: synchronous_cross_site has an unknown value, so Patroni picks synchronous standbys in any site.
    versions: ">=5.0.0"
    origin: patroni/global_config.py
    pattern: 'Invalid value of (?<setting>synchronous_cross_site): ''?(?<value>[^'']{0,200})''?, defaulting to '
    event: fault.configuration
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Invalid value of synchronous_cross_site: ''remote'', defaulting to ''any''', fields: {setting: synchronous_cross_site, value: remote}}
  - id: sync_in_force
    meaning: Patroni has made sure that commits now wait for a synchronous standby.
    versions: ">=5.0.0"
    origin: patroni/postgresql/sync.py
    pattern: 'Checkpointer processed a non-empty synchronous_standby_names$'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Checkpointer processed a non-empty synchronous_standby_names'}
  - id: sync_not_verified
    meaning: Patroni could not make sure that commits wait for the new synchronous standby. Until it can, that standby is not recorded as one that may take over.
    versions: ">=5.0.0"
    origin: patroni/postgresql/sync.py
    pattern: 'Failed to verify that checkpointer processed synchronous_standby_names='
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Failed to verify that checkpointer processed synchronous_standby_names=pg2: the reload was not forwarded in time'}
  - id: sync_factor_low
    meaning: 'There are too few synchronous standbys: every commit waits until more come back.'
    versions: "4.0-4.1"
    origin: patroni/ha.py
    pattern: 'Replication factor (?<total>\d+) requested, but (?<count>\d+) synchronous standbys available\. Commits will be delayed\.'
    event: replication.sync_missing
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Replication factor 2 requested, but 1 synchronous standbys available. Commits will be delayed.', fields: {total: "2", count: "1"}}
  - id: sync_quorum_set
    meaning: Patroni changed the quorum or its voting members in quorum mode.
    versions: ">=4.0.0"
    origin: patroni/ha.py
    pattern: 'Setting leader to (?<leader>\S+), quorum to (?<count>\d+) of (?:(?<total>\d+) )?\('
    event: replication.sync_changed
    set: {reason: quorum}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Setting leader to pg2, quorum to 1 of 2 ([''pg2''])', fields: {leader: "pg2", count: "1", total: "2", reason: quorum}}
      - {line: '2025-08-10 21:57:43,740 INFO: Setting leader to pg1, quorum to 1 of (pg2, pg3)', fields: {leader: "pg1", count: "1", reason: quorum}}
  - id: sync_replication_set
    meaning: Patroni is changing synchronous_standby_names in quorum mode.
    versions: "4.0-4.1"
    origin: patroni/ha.py
    pattern: 'Setting synchronous replication to (?<count>\d+) of (?<total>\d+) \('
    event: replication.sync_changed
    set: {reason: assigned}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Setting synchronous replication to 1 of 2 ([''pg2''])', fields: {count: "1", total: "2", reason: assigned}}
  - id: sync_disabled
    meaning: Synchronous mode was turned off.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Disabled synchronous replication$'
    event: replication.sync_changed
    set: {reason: disabled}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Disabled synchronous replication', fields: {reason: disabled}}
  - id: sync_enabled
    meaning: Synchronous mode was turned on.
    versions: ">=3.1.1"
    origin: patroni/ha.py
    pattern: 'Enabled synchronous replication$'
    event: replication.sync_changed
    set: {reason: enabled}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Enabled synchronous replication', fields: {reason: enabled}}
  - id: sync_key_other
    meaning: Somebody else changed the list of synchronous standbys in the DCS while Patroni was updating it.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Synchronous replication key updated by someone else\.?$'
    event: replication.sync_changed
    set: {reason: conflict}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Synchronous replication key updated by someone else', fields: {reason: conflict}}
  - id: sync_inconsistent
    meaning: synchronous_standby_names does not match the list in the DCS, and Patroni is correcting that.
    versions: ">=3.1.2"
    origin: patroni/ha.py
    pattern: 'Inconsistent state (?:between synchronous_standby_names = |of /sync key detected)'
    event: replication.sync_changed
    set: {reason: inconsistent}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Inconsistent state of /sync key detected, leader = pg1 doesn''t match pg2, updating synchronous replication key', fields: {reason: inconsistent}}
      - line: '2025-08-10 21:57:43,740 WARNING: Inconsistent state between synchronous_standby_names = [''pg2''] and /sync = [''pg3''] key detected, updating synchronous replication key...'
        fields: {reason: inconsistent}
  - id: quorum_inconsistent
    meaning: The quorum in the DCS does not fit synchronous_standby_names, and Patroni is correcting that.
    versions: ">=4.0.0"
    origin: patroni/quorum.py
    pattern: '(?:Quorum and sync not guaranteed to overlap: |Mismatched sets: voter only=|Quorum -?\d+ (?:< 0|>= N) of \(|Sync -?\d+ (?:< 0|> N) of \()'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Mismatched sets: voter only={''pg2''} sync only={''pg3''}'}
      - {line: '2025-08-10 21:57:43,740 WARNING: Quorum 2 >= N of (pg2, pg3)'}
    near_misses:
      - '2025-08-10 21:57:43,740 INFO: Quorum requirement 1 can not be reached'
  - id: sync_names_unparsed
    meaning: Patroni cannot read the value of synchronous_standby_names, and takes it for empty.
    versions: ">=3.0.0"
    origin: patroni/postgresql/sync.py
    pattern: 'Unpars(?:able|eable) synchronous_standby_names value '
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Unparsable synchronous_standby_names value ''a b'': Got token ident ''b'' while expecting comma at 2'}
  - id: sync_update_failed
    meaning: Patroni could not update the state of synchronous replication in the DCS.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:Updating sync state failed|Could not get cluster state|Updating member state failed, skipping synchronous standby disable)'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Updating sync state failed'}
  - id: sync_wait_release
    meaning: Before it stops, this synchronous standby is waiting for the primary to remove it from synchronous replication.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Waiting for (?:primary|master) to release us from synchronous standby$'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Waiting for primary to release us from synchronous standby'}
      - {line: '2025-08-10 21:57:43,740 INFO: Waiting for master to release us from synchronous standby'}

  # Replication slots
  - id: slot_dropped
    meaning: Patroni dropped a replication slot.
    versions: ">=3.0.0"
    origin: patroni/postgresql/slots.py
    pattern: 'Dropped (?:unknown )?replication slot ''(?<slot>[^'']+)''$'
    event: replication.slot_changed
    set: {reason: dropped}
    examples:
      - {line: '2026-11-23 02:05:40,649 INFO: Dropped unknown replication slot ''pg2''', fields: {slot: "pg2", reason: dropped}, real: true}
      - {line: '2025-08-10 21:57:43,740 INFO: Dropped replication slot ''pg1''', fields: {slot: "pg1", reason: dropped}}
  - id: slot_lost_wal
    meaning: Patroni is dropping a replication slot that PostgreSQL invalidated; the WAL that its consumer needs is no longer kept.
    versions: "4.0.10, >=4.1.4"
    origin: patroni/postgresql/slots.py
    pattern: 'Trying to drop replication slot ''(?<slot>[^'']+)'' with wal_status=lost$'
    event: replication.slot_lost
    set: {role: upstream}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Trying to drop replication slot ''pg1'' with wal_status=lost', fields: {slot: "pg1", role: upstream}}
  - id: slot_try_drop
    meaning: Patroni is about to drop a replication slot.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/slots.py
    pattern: 'Trying to drop (?:unknown |logical )?replication slot ''[^'']+'''
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Trying to drop unknown replication slot ''pg1'''}
      - {line: '2025-08-10 21:57:43,740 INFO: Trying to drop logical replication slot ''app'' with failover=true and synced=false'}
  - id: slot_drop_active
    meaning: Patroni could not drop a replication slot because it is in use.
    versions: "3.3.3-3.3.11, >=4.0.2"
    origin: patroni/postgresql/slots.py
    pattern: 'Unable to drop replication slot ''(?<slot>[^'']+)'', slot is active$'
    event: replication.slot_changed
    set: {reason: active}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Unable to drop replication slot ''pg1'', slot is active', fields: {slot: "pg1", reason: active}}
  - id: slot_drop_failed
    meaning: Patroni could not drop a replication slot.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/slots.py
    pattern: 'Failed to drop replication slot ''(?<slot>[^'']+)''$'
    event: replication.slot_changed
    set: {reason: failed}
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Failed to drop replication slot ''pg1''', fields: {slot: "pg1", reason: failed}}
  - id: slot_create_failed
    meaning: Patroni could not create a replication slot.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/slots.py
    pattern: 'Failed to create (?:physical|logical) replication slot ''(?<slot>[^'']+)'''
    event: replication.slot_changed
    set: {reason: failed}
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Failed to create logical replication slot ''app'' plugin=''pgoutput'': UndefinedObject()', fields: {slot: app, reason: failed}}
      - {line: '2025-08-10 21:57:43,740 ERROR: Failed to create physical replication slot ''pg1''', fields: {slot: "pg1", reason: failed}}
  - id: slot_member_expired
    meaning: The replication slot of an absent member has expired, so WAL is no longer kept for that member.
    versions: ">=4.0.0"
    origin: patroni/dcs/__init__.py
    pattern: 'Replication slot ''(?<slot>[^'']+)'' for absent cluster member is expired after \d+ sec\.'
    event: replication.slot_changed
    set: {reason: expired}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Replication slot ''pg1'' for absent cluster member is expired after 7 sec.', fields: {slot: "pg1", reason: expired}}
  - id: slot_dropping_foreign
    meaning: Patroni is dropping a physical replication slot; the line gives the reason.
    versions: ">=3.3.0"
    origin: patroni/postgresql/slots.py
    pattern: 'Dropping physical replication slot (?<slot>\S+) because '
    event: replication.slot_changed
    set: {reason: dropped}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Dropping physical replication slot pg2 because of its xmin value 741', fields: {slot: "pg2", reason: dropped}}
  - id: slot_missing_on_primary
    meaning: A member's replication slot does not exist on the primary.
    versions: ">=2.1.0"
    origin: patroni/postgresql/slots.py
    pattern: 'Physical slot (?<slot>\S+) does not exist on the primary$'
    event: replication.slot_changed
    set: {reason: missing}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Physical slot pg2 does not exist on the primary', fields: {slot: "pg2", reason: missing}}
  - id: slot_name_shared
    meaning: Several member names map to the same replication slot name, so only one of these members can use the slot.
    versions: "all (>=1.6)"
    origin: patroni/dcs/__init__.py
    pattern: '(?<error>Following cluster members share a replication slot name: .+)$'
    event: fault.configuration
    examples:
      - line: '2025-08-10 21:57:43,740 ERROR: Following cluster members share a replication slot name: "pg-1" maps to "pg_1", "pg_1" maps to "pg_1"'
        fields: {error: 'Following cluster members share a replication slot name: "pg-1" maps to "pg_1", "pg_1" maps to "pg_1"'}
  - id: slot_config
    meaning: A permanent replication slot is misconfigured.
    versions: "all (>=1.6)"
    origin: patroni/dcs/__init__.py
    pattern: '(?:Invalid permanent replication slot name ''|Bad value for slot ''|Slot name may only contain|Permanent logical replication slot)(?<error>.*)$'
    event: fault.configuration
    set: {setting: slots}
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Invalid permanent replication slot name ''App-Slot''', fields: {error: 'App-Slot''', setting: slots}}
  - id: slots_copying
    meaning: The member restarts to copy logical slots from the primary.
    versions: ">=2.1.0"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?Copying logical slots .+ from the (?:primary|leader)$'
    event: agent.task_running
    set: {action: copy_slots}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Copying logical slots [''app_slot''] from the primary', fields: {action: copy_slots}}
  - id: slots_unsafe_after_promote
    meaning: Consumers of these logical slots may miss or repeat data after the promotion.
    versions: ">=2.1.0"
    origin: patroni/postgresql/slots.py
    pattern: 'Logical replication slots that might be unsafe to use after promote: (?<slot>.+)$'
    event: replication.slot_changed
    set: {reason: failed}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Logical replication slots that might be unsafe to use after promote: {''app_slot''}', fields: {slot: '{''app_slot''}', reason: failed}}
  - id: slot_safe
    meaning: A logical slot is ready for a failover.
    versions: ">=2.1.0"
    origin: patroni/postgresql/slots.py
    pattern: 'Logical slot \S+ is safe to be used after a failover$'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Logical slot pg1 is safe to be used after a failover'}
  - id: slot_feedback
    meaning: Logical slots need hot_standby_feedback, and it is off.
    versions: ">=2.1.2"
    origin: patroni/postgresql/slots.py
    pattern: '(?<error>Logical slot failover requires "hot_standby_feedback"\. Please check postgresql\.auto\.conf)'
    event: fault.configuration
    set: {setting: hot_standby_feedback}
    examples:
      - line: '2025-08-10 21:57:43,740 ERROR: Logical slot failover requires "hot_standby_feedback". Please check postgresql.auto.conf'
        fields: {error: 'Logical slot failover requires "hot_standby_feedback". Please check postgresql.auto.conf', setting: hot_standby_feedback}
  - id: slot_errors
    meaning: An operation on replication slots failed; Patroni retries it in its next cycle.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/slots.py
    pattern: '(?:Exception when changing replication slots|Failed to advance (?:logical )?replication slots?|Error while advancing replication slot|Failed to check (?:\S+ physical slot|the hot_standby_feedback)|Failed to copy logical slots|Will not copy the logical slot|Failed to read \S+pg_replslot)'
    event: replication.slot_changed
    set: {reason: failed}
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Exception when changing replication slots', fields: {reason: failed}}

  # Watchdog
  - id: watchdog_absent
    meaning: There is no watchdog device. This is harmless unless the watchdog mode is "required".
    versions: "all (>=1.6); WARNING up to 4.0.10"
    origin: patroni/watchdog/base.py
    pattern: 'Could not activate [^:]+: "?Can\''t open watchdog device: \[Errno 2\]'
    examples:
      - {line: '2026-11-23 02:05:19,837 WARNING: Could not activate Linux watchdog device: Can''t open watchdog device: [Errno 2] No such file or directory: ''/dev/watchdog''', real: true}
  - id: watchdog_could_not_activate
    meaning: The watchdog device cannot be used.
    versions: "all (>=1.6)"
    origin: patroni/watchdog/base.py
    pattern: 'Could not activate [^:]+: (?<error>.+)$'
    event: fault.watchdog
    set: {reason: activation}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Could not activate Linux watchdog device: connection refused', fields: {error: 'connection refused', reason: activation}}
  - id: watchdog_required_failed
    meaning: The watchdog is required and cannot be used, so this member cannot be promoted.
    versions: "all (>=1.6)"
    origin: patroni/watchdog/base.py
    pattern: '(?<error>Configuration requires (?:a )?watchdog, but .+)$'
    event: fault.watchdog
    set: {reason: required}
    examples:
      - line: '2025-08-10 21:57:43,740 ERROR: Configuration requires watchdog, but watchdog could not be activated'
        fields: {error: 'Configuration requires watchdog, but watchdog could not be activated', reason: required}
  - id: watchdog_keepalive_error
    meaning: Patroni could not send a keepalive to the watchdog, or could not disable it; the watchdog may reset the host.
    versions: "all (>=1.6)"
    origin: patroni/watchdog/base.py
    pattern: 'Error while (?:sending keepalive|disabling watchdog): (?<error>.*)$'
    event: fault.watchdog
    set: {reason: keepalive}
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Error while sending keepalive: connection refused', fields: {error: 'connection refused', reason: keepalive}}
  - id: watchdog_cannot_disable
    meaning: The watchdog cannot be stopped; the host is going to be reset.
    versions: "all (>=1.6)"
    origin: patroni/watchdog/base.py
    pattern: '(?<error>Watchdog implementation can''t be disabled\. (?:System will reboot after|Watchdog will trigger after).+)$'
    event: fault.watchdog
    set: {reason: reset}
    examples:
      - line: '2025-08-10 21:57:43,740 WARNING: Watchdog implementation can''t be disabled. System will reboot after 25 seconds when watchdog times out.'
        fields: {error: 'Watchdog implementation can''t be disabled. System will reboot after 25 seconds when watchdog times out.', reason: reset}
  - id: watchdog_unsafe_ttl
    meaning: 'The watchdog timeout is too long: it might fire only after the leader lock has expired.'
    versions: "all (>=1.6)"
    origin: patroni/watchdog/base.py
    pattern: '(?<error>Watchdog timeout \S+ seconds does not ensure safe termination within \S+ seconds)'
    event: fault.watchdog
    set: {reason: unsafe}
    examples:
      - line: '2025-08-10 21:57:43,740 WARNING: Watchdog timeout 25 seconds does not ensure safe termination within 30 seconds'
        fields: {error: 'Watchdog timeout 25 seconds does not ensure safe termination within 30 seconds', reason: unsafe}
  - id: watchdog_timing
    meaning: 'The watchdog cannot be used safely: its mode is invalid, or its timeout does not fit ttl and loop_wait.'
    versions: "all (>=1.6)"
    origin: patroni/watchdog/base.py
    pattern: '(?<error>Watchdog not supported because leader TTL .+|loop_wait of \S+ seconds is too long for watchdog .+|Watchdog mode \S+ not recognized, disabling watchdog|Disabling watchdog due to unsafe timeout\.)$'
    event: fault.watchdog
    set: {reason: unsafe}
    examples:
      - line: '2025-08-10 21:57:43,740 WARNING: Watchdog not supported because leader TTL 15 is less than 2x loop_wait 10'
        fields: {error: 'Watchdog not supported because leader TTL 15 is less than 2x loop_wait 10', reason: unsafe}

  # Settings
  - id: pending_restart
    meaning: A PostgreSQL setting changed; it may need a restart to take effect.
    versions: ">=3.3.0"
    origin: patroni/postgresql/config.py
    pattern: 'Changed (?<setting>\S+) from ''(?<old_value>[^'']*)'' to ''(?<value>[^'']*)''(?: \(restart might be required\))?$'
    event: server.parameter_changed
    examples:
      - line: '2026-11-23 01:21:48,380 INFO: Changed log_min_duration_statement from ''-1ms'' to ''1000'''
        fields: {setting: log_min_duration_statement, old_value: "-1ms", value: "1000"}
        real: true
  - id: pending_restart_v32
    meaning: A PostgreSQL setting changed; it may need a restart to take effect.
    versions: "<=3.2.2"
    origin: patroni/postgresql/config.py
    pattern: 'Changed (?<setting>\S+) from (?<old_value>\S+) to (?<value>\S+)(?: \(restart (?:might be )?required\))?$'
    event: server.parameter_changed
    examples:
      - {line: '2026-11-23 01:48:13,188 INFO: Changed log_min_duration_statement from -1 to 1000', fields: {setting: log_min_duration_statement, old_value: "-1", value: "1000"}, real: true}
  - id: reloading_config
    meaning: Patroni checked the configuration for changes; it reloads PostgreSQL if there are any.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/config.py
    pattern: '(?:Reloading PostgreSQL configuration\.|No local configuration items changed\.|No PostgreSQL configuration items changed, nothing to reload\.|PostgreSQL configuration items changed, reloading configuration\.|Skipping PostgreSQL configuration update while in custom bootstrap\.|PostgreSQL configuration parameters requiring restart \()'
    examples:
      - {line: '2026-11-23 01:42:58,018 INFO: No PostgreSQL configuration items changed, nothing to reload.', real: true}
      - {line: '2026-11-23 01:49:03,082 INFO: No local configuration items changed.', real: true}
      - {line: '2025-08-10 21:57:43,740 INFO: Reloading PostgreSQL configuration.'}
  - id: recovery_settings_changed
    meaning: Patroni is changing the named recovery settings of this replica, usually so that it follows another leader.
    versions: ">=5.0.0"
    origin: patroni/postgresql/config.py
    pattern: 'Recovery parameters changed, (?:restart|reload) required: '
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Recovery parameters changed, reload required: primary_conninfo, primary_slot_name'}
  - id: ttl_rule
    meaning: The settings break the rule loop_wait + 2 * retry_timeout <= ttl, so Patroni adjusted them.
    versions: ">=3.2.0"
    origin: patroni/config.py
    pattern: '(?<error>Violated the rule "loop_wait \+ 2\*retry_timeout <= ttl", where ttl=\d+)(?: and retry_timeout=\d+)?\. Adjusting loop_wait from (?<old_value>\d+) to (?<value>\d+)'
    event: fault.configuration
    set: {setting: loop_wait}
    examples:
      - line: '2025-08-10 21:57:43,740 WARNING: Violated the rule "loop_wait + 2*retry_timeout <= ttl", where ttl=30 and retry_timeout=10. Adjusting loop_wait from 15 to 10'
        fields: {error: 'Violated the rule "loop_wait + 2*retry_timeout <= ttl", where ttl=30', old_value: "15", value: "10", setting: loop_wait}
      - line: '2025-08-10 21:57:43,740 WARNING: Violated the rule "loop_wait + 2*retry_timeout <= ttl", where ttl=20. Adjusting loop_wait from 10 to 1 and retry_timeout from 20 to 9'
        fields: {error: 'Violated the rule "loop_wait + 2*retry_timeout <= ttl", where ttl=20', old_value: "10", value: "1", setting: loop_wait}
  - id: config_invalid_param
    meaning: Patroni dropped a setting that this PostgreSQL version does not know.
    versions: ">=2.0.0"
    origin: patroni/postgresql/validator.py
    pattern: 'Removing unexpected parameter=(?<setting>\S+) value=(?<value>.*) from the config$'
    event: fault.configuration
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Removing unexpected parameter=checkpoint_segments value=32 from the config', fields: {setting: checkpoint_segments, value: "32"}}
  - id: config_invalid_value
    meaning: Patroni dropped a PostgreSQL setting because its value is invalid.
    versions: ">=2.0.0"
    origin: patroni/postgresql/validator.py
    pattern: 'Removing \S+ parameter=(?<setting>\S+) from the config due to the invalid value=(?<value>.*)$'
    event: fault.configuration
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Removing integer parameter=max_wal_senders from the config due to the invalid value=many', fields: {setting: max_wal_senders, value: many}}
  - id: role_parameter_ignored
    meaning: Patroni ignores this parameter in the settings for one role, because it manages the parameter for all roles alike.
    versions: ">=5.0.0"
    origin: patroni/config.py
    pattern: 'Role-based config attempted to override protected parameter '''
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Role-based config attempted to override protected parameter ''max_connections'', ignoring'}
  - id: failed_reload_config
    meaning: Patroni could not reload its configuration file.
    versions: "all (>=1.6)"
    origin: patroni/__main__.py
    pattern: '(?<error>Failed to reload config_file)=(?<path>.+)$'
    event: fault.configuration
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Failed to reload config_file=/var/lib/postgresql/data', fields: {error: 'Failed to reload config_file', path: "/var/lib/postgresql/data"}}

  # The agent itself
  - id: agent_started
    meaning: Patroni has read its configuration and is starting.
    versions: ">=4.1.0"
    origin: patroni/__main__.py
    pattern: 'Patroni global thread_pool_size = '
    event: agent.started
    examples:
      - {line: '2026-11-23 01:15:55,553 INFO: Patroni global thread_pool_size = 5', real: true}
      - {line: '{"message": "Patroni global thread_pool_size = 5", "@timestamp": "2026-11-23 01:54:21,465", "levelname": "INFO", "module": "__main__"}', real: true}
  - id: agent_settings
    meaning: Patroni logged a detail of its settings or environment at startup.
    versions: "all (>=1.6)"
    origin: patroni/daemon.py
    pattern: '(?:REST API thread_pool_size = |Using default value thread_stack_size = |Failed to set threading\.stack_size|Running under systemd but python-systemd|Failed to import [a-z])'
    examples:
      - {line: '2026-11-23 01:15:55,541 INFO: Using default value thread_stack_size = 524288', real: true}
      - {line: '2026-11-23 01:15:55,640 INFO: REST API thread_pool_size = 5', real: true}
  - id: unexpected_exception
    meaning: Patroni hit an unexpected exception; a traceback follows.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?<error>Unexpected exception(?: raised(?: from \w+)?, please report it as a BUG)?)$'
    event: agent.exception
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Unexpected exception', fields: {error: 'Unexpected exception'}}
      - {line: '2025-08-10 21:57:43,740 INFO: Unexpected exception raised, please report it as a BUG', fields: {error: 'Unexpected exception raised, please report it as a BUG'}}
  - id: shutdown_exception
    meaning: Patroni hit an error while shutting down.
    versions: "all (>=1.6)"
    origin: patroni/__main__.py
    pattern: '(?<error>Exception during (?:Ha|RestApi)\.shutdown)$'
    event: agent.exception
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Exception during Ha.shutdown', fields: {error: 'Exception during Ha.shutdown'}}
  - id: api_bind_failed
    meaning: Patroni's REST API cannot listen on its configured address.
    versions: "all (>=1.6)"
    origin: patroni/api.py
    pattern: '(?<error>Couldn''t start a service on ''(?<address>[^'']+)'', please check your `restapi\.listen` configuration)$'
    event: fault.configuration
    set: {setting: "restapi.listen"}
    examples:
      - line: '2025-08-10 21:57:43,740 ERROR: Couldn''t start a service on ''0.0.0.0:8008'', please check your `restapi.listen` configuration'
        fields: {error: 'Couldn''t start a service on ''0.0.0.0:8008'', please check your `restapi.listen` configuration', address: "0.0.0.0:8008", setting: "restapi.listen"}
  - id: api_thread
    meaning: Patroni's REST API served a request, such as a health check.
    versions: ">=2.0.0"
    origin: patroni/api.py
    pattern: 'API thread: '
    examples:
      - {line: '2025-08-10 21:57:47,102 DEBUG: API thread: 192.168.100.7 - - "OPTIONS /primary HTTP/1.0" 200 - latency: 0.742 ms'}
  - id: api_exception
    meaning: A request to Patroni's REST API failed, usually because the client disconnected; a traceback follows.
    versions: "all (>=1.6)"
    origin: patroni/api.py
    pattern: 'Exception happened during processing of request from '
    examples:
      - {line: '2026-11-23 01:43:04,821 WARNING: Exception happened during processing of request from 192.168.100.7:34736', real: true}
  - id: shutdown_timeout
    meaning: Patroni was told to stop, but its main loop hung. It now stops PostgreSQL by force, unless the cluster is paused, and does not release the leader lock.
    versions: ">=4.1.6"
    origin: patroni/log.py
    pattern: 'Main loop did not exit within the shutdown timeout'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Main loop did not exit within the shutdown timeout'}
  - id: api_reload_failed
    meaning: Patroni could not apply the new settings of its REST API.
    versions: ">=4.1.6"
    origin: patroni/__main__.py
    pattern: 'Failed to reload REST API configuration'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Failed to reload REST API configuration'}
  - id: api_certificate_undecoded
    meaning: Patroni cannot read the REST API's certificate or its expiry date.
    versions: ">=4.1.6"
    origin: patroni/api.py
    pattern: '(?:Failed to decode certificate |Failed to get expiry from certificate |Certificate \S+ does not have the "notAfter" field)'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Failed to decode certificate /etc/api.pem: SSLError()'}
  - id: api_value_unparsed
    meaning: A setting of the REST API is no valid number, so Patroni uses its default.
    versions: ">=4.1.6"
    origin: patroni/api.py
    pattern: 'Failed to parse restapi\.\w+ value "'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Failed to parse restapi.request_timeout value "long": ValueError()'}
  - id: request_interrupted
    meaning: Patroni interrupted a request on purpose.
    versions: ">=4.1.6"
    origin: patroni/api.py, patroni/dcs
    pattern: '(?:Watch request interrupted|Request from \S+ was interrupted)'
    examples:
      - {line: '2025-08-10 21:57:43,740 DEBUG: Watch request interrupted'}
  - id: directory_not_synced
    meaning: Patroni wrote a configuration file, but could not flush its directory to disk.
    versions: ">=4.1.6"
    origin: patroni/postgresql/config.py
    pattern: 'Failed to fsync directory of '
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Failed to fsync directory of /data/postgresql.conf: OSError(22)'}
  - id: recovery_timeline_failed
    meaning: Patroni could not query PostgreSQL for this member's timeline.
    versions: ">=4.1.6"
    origin: patroni/postgresql/__init__.py
    pattern: 'Can not fetch local timeline from pg_stat_recovery'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Can not fetch local timeline from pg_stat_recovery'}
  - id: zookeeper_session_late
    meaning: Patroni has no new ZooKeeper session yet, and keeps trying.
    versions: ">=4.1.6"
    origin: patroni/dcs/zookeeper.py
    pattern: 'Failed to establish a new ZooKeeper session within '
    event: dcs.unreachable
    set: {store: zookeeper}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Failed to establish a new ZooKeeper session within 10 seconds, will keep trying in background', fields: {store: zookeeper}}
  - id: api_errors
    meaning: Patroni's REST API could not serve a request, or found a problem in its settings.
    versions: "all (>=1.6)"
    origin: patroni/api.py
    pattern: '(?:Bad request$|Exception during restart$|Bad value in the "restapi\.|Invalid value "[^"]*" in the allowlist|Failed to resolve |Failed to get serial number from certificate )'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Bad request'}
  - id: traceback_record
    meaning: Patroni logged a traceback, usually for a failed REST API request.
    versions: "all (>=1.6)"
    origin: Python, through patroni/api.py
    pattern: 'Traceback \(most recent call last\):'
    examples:
      - {line: '2026-11-23 01:43:04,824 WARNING: Traceback (most recent call last):', real: true}
  - id: log_settings
    meaning: Patroni found a problem with its log settings, such as a missing library for JSON logs.
    versions: ">=3.3.0"
    origin: patroni/log.py
    pattern: '(?:Failed to import "python-json-logger" library|Failed to initialize JsonFormatter|Expected (?:each item of |renamed )?log |Failed to close the old log handler )'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Failed to import "python-json-logger" library: ModuleNotFoundError("No module named ''pythonjsonlogger''"). Falling back to the plain logger'}
  - id: log_records_lost
    meaning: Patroni dropped log lines because it could not write them fast enough.
    versions: "all (>=1.6)"
    origin: patroni/log.py
    pattern: 'QueueHandler has lost \d+ log records$'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: QueueHandler has lost 120 log records'}
  - id: agent_files
    meaning: Patroni could not read or handle a file, or could not run a command.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/misc.py
    pattern: '(?:Failed to read |Failed to execute |Exception when calling `|Can not (?:close|remove) temporary file |Can not (?:check permissions|set umask)|Exception when parsing timeline history line|Failed to parse cluster history)'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Failed to read PG_VERSION from /var/lib/postgresql/data'}
  - id: no_space
    meaning: Patroni could not write a file because the disk is full.
    versions: "all (>=1.6)"
    origin: Python
    headless: true
    pattern: '(?:OSError|IOError): \[Errno 28\] (?<error>No space left on device)(?:: ''(?<path>[^''\n]+)'')?'
    event: fault.disk_full
    examples:
      - {line: 'OSError: [Errno 28] No space left on device', fields: {error: No space left on device}}
      - {line: 'OSError: [Errno 28] No space left on device: ''/data/pg/recovery.conf''', fields: {error: No space left on device, path: /data/pg/recovery.conf}}
    near_misses:
      - 'OSError: [Errno 13] Permission denied'
  - id: io_error
    meaning: Patroni could not read or write a file because the disk or its file system failed.
    versions: "all (>=1.6)"
    origin: Python
    headless: true
    # Without a path or with a device's, it may be a closed terminal; other files may be read-only on purpose.
    pattern: 'OSError: \[Errno \d+\] (?<error>Input/output error|Stale file handle|Structure needs cleaning|Read-only file system(?=.*/patroni\.dynamic\.json)): ''(?!/dev/)(?<path>[^''\n]+)'''
    event: fault.other
    set: {reason: storage}
    examples:
      - {line: 'OSError: [Errno 5] Input/output error: ''/data/pg''', fields: {error: Input/output error, path: /data/pg, reason: storage}}
      - {line: 'OSError: [Errno 30] Read-only file system: ''/data/pg/patroni.dynamic.jsonab12''', fields: {error: Read-only file system, path: /data/pg/patroni.dynamic.jsonab12, reason: storage}}
    near_misses:
      - 'OSError: [Errno 30] Read-only file system: ''/etc/patroni/pgpass'''
      - 'OSError: [Errno 5] Input/output error'
      - 'OSError: [Errno 5] Input/output error: ''/dev/tty'''
  - id: starved
    meaning: A Python program such as Patroni could not get memory, a thread or another open file.
    versions: "all (>=1.6)"
    origin: Python
    headless: true
    pattern: '(?:MemoryError:? ?$|OSError: \[Errno (?:12|23|24)\] |RuntimeError: can''t start new thread)'
    event: fault.other
    set: {reason: agent_limit}
    examples:
      - {line: 'MemoryError', fields: {reason: agent_limit}}
      - {line: 'OSError: [Errno 24] Too many open files', fields: {reason: agent_limit}}
      - {line: 'RuntimeError: can''t start new thread', fields: {reason: agent_limit}}
    near_misses:
      - 'OSError: [Errno 113] No route to host'
  - id: upgrade_paused
    meaning: A major version upgrade turned automatic failover off; it turns it on again when it is done.
    versions: "Spilo"
    origin: inplace_upgrade.py
    pattern: 'Maintenance mode enabled$'
    event: agent.pause_changed
    set: {state: paused}
    examples:
      - {line: '2025-08-10 21:57:43,740 inplace_upgrade INFO: Maintenance mode enabled', fields: {state: paused}}
  - id: upgrade_step
    meaning: A major version upgrade logged one of its steps.
    versions: "Spilo"
    heads: [upgrade]
    levels: [DEBUG, INFO]
    examples:
      - {line: '2025-08-10 21:57:43,740 inplace_upgrade INFO: Executing pg_upgrade'}
  - id: tool_without_space
    meaning: A command-line tool could not write a file because the disk is full.
    versions: "all"
    origin: shell commands, pg_basebackup, pg_rewind, initdb
    headless: true
    pattern: '(?:bash|cat|cp|dd|gzip|initdb|ln|mkdir|mv|pg_basebackup|pg_rewind|rsync|sed|sh|tar|tee|touch): [^\n]{0,300}?(?<error>No space left on device|Disk quota exceeded)'
    event: fault.disk_full
    examples:
      - {line: 'mkdir: cannot create directory ''/data/pg/tmp'': No space left on device', fields: {error: No space left on device}}
    near_misses:
      - 'mkdir: cannot create directory ''/data/pg/tmp'': File exists'
  - id: etcd_space_exceeded
    meaning: etcd's database is full, so it accepts no writes.
    versions: "all"
    origin: patroni/dcs/etcd3.py, etcdctl
    headless: true
    # The last line of a traceback, or etcdctl's answer.
    pattern: '(?:Error: |patroni\.dcs\.etcd3\.\w{1,40}: [^\n]{1,100})etcdserver: mvcc: database space exceeded'
    event: dcs.space_exceeded
    examples:
      - {line: 'patroni.dcs.etcd3.Unknown: <Unknown error: ''etcdserver: mvcc: database space exceeded'', code: 8>', fields: {}}
      - {line: 'Error: etcdserver: mvcc: database space exceeded', fields: {}}
    near_misses:
      - 'Error: etcdserver: request timed out'
  - id: etcd_error_raised
    meaning: etcd answered a request from Patroni with this error.
    versions: ">=2.0.0"
    origin: patroni/dcs/etcd3.py
    headless: true
    # Patroni answers the errors about tokens and leases by asking for new ones.
    pattern: 'patroni\.dcs\.etcd3\.(?:AuthFailed|PermissionDenied|Unavailable): <\w+ error: ''(?<error>[^'']{1,200})'', code: \d+>$'
    event: dcs.unreachable
    set: {store: etcd}
    examples:
      - {line: 'patroni.dcs.etcd3.Unavailable: <Unavailable error: ''etcdserver: leader changed'', code: 14>', fields: {store: etcd, error: 'etcdserver: leader changed'}}
    near_misses:
      - 'patroni.dcs.etcd3.InvalidAuthToken: <Unauthenticated error: ''etcdserver: invalid auth token'', code: 16>'
  - id: etcd_alarm_listed
    meaning: etcd has a NOSPACE alarm, which blocks writes until somebody disarms it.
    versions: "all"
    origin: etcdctl
    headless: true
    pattern: '(?:memberID:\d{1,20} |[| \w.:/-]{1,300}[| ])alarm: ?(?<value>NOSPACE)\b'
    contains: 'NOSPACE'
    event: dcs.space_exceeded
    examples:
      - {line: 'memberID:9833455345347654321 alarm:NOSPACE', fields: {value: NOSPACE}}
      - {line: '|                |                  |         |         |           |     alarm:NOSPACE  |', fields: {value: NOSPACE}}
  - id: etcd_not_reached
    meaning: A request to etcd got no answer.
    versions: "all"
    origin: urllib3/exceptions.py
    headless: true
    pattern: 'urllib3\.exceptions\.MaxRetryError: HTTPS?ConnectionPool\(host=''(?<host>[^'']{1,253})'', port=2379\): (?<error>.{1,400})'
    event: dcs.unreachable
    set: {store: etcd}
    examples:
      - {line: 'urllib3.exceptions.MaxRetryError: HTTPConnectionPool(host=''etcd1'', port=2379): Max retries exceeded with url: /version', fields: {store: etcd, host: etcd1, error: 'Max retries exceeded with url: /version'}}
    near_misses:
      - 'urllib3.exceptions.MaxRetryError: HTTPConnectionPool(host=''pg2'', port=8008): Max retries exceeded with url: /patroni'
  - id: program_missing
    meaning: 'Patroni cannot find a program of PostgreSQL: postgresql.bin_dir is wrong or not set.'
    versions: "all"
    origin: Python
    headless: true
    pattern: 'FileNotFoundError: \[Errno 2\] (?<error>No such file or directory: ''(?:/[^''\n]{1,200}/)?(?:pg_ctl|pg_controldata|pg_isready|initdb)'')'
    event: fault.configuration
    set: {setting: bin_dir}
    examples:
      - {line: 'FileNotFoundError: [Errno 2] No such file or directory: ''pg_ctl''', fields: {setting: bin_dir, error: 'No such file or directory: ''pg_ctl'''}}
    near_misses:
      - 'FileNotFoundError: [Errno 2] No such file or directory: ''/etc/patroni/pgpass'''
  - id: etcd_leader_key_gone
    meaning: 'The leader lock is no longer in etcd: it expired or was deleted.'
    versions: "etcd 2"
    origin: etcd/client.py
    headless: true
    pattern: '(?:etcd\.)?EtcdKeyNotFound: Key not found : (?<path>\S{1,200}/leader)$'
    event: dcs.lease_lost
    set: {reason: key}
    examples:
      - {line: 'etcd.EtcdKeyNotFound: Key not found : /service/batman/leader', fields: {path: /service/batman/leader, reason: key}}
      - {line: 'EtcdKeyNotFound: Key not found : /service/batman/leader', fields: {path: /service/batman/leader, reason: key}}
    near_misses:
      - 'etcd.EtcdKeyNotFound: Key not found : /service/batman'
  - id: no_store_configured
    meaning: Patroni is exiting because its configuration names no usable DCS.
    versions: "all (>=1.6)"
    origin: patroni/dcs/__init__.py
    headless: true
    pattern: '(?:patroni\.exceptions\.)?(?:PatroniFatalException: )?[''\"]?(?<error>Can not find suitable configuration of distributed configuration store)'
    event: agent.start_failed
    set: {reason: dcs_section}
    examples:
      - line: 'patroni.exceptions.PatroniFatalException: Can not find suitable configuration of distributed configuration store'
        fields: {error: 'Can not find suitable configuration of distributed configuration store', reason: dcs_section}
  - id: config_syntax
    meaning: Patroni is exiting because its configuration file is not valid YAML.
    versions: "all (>=1.6)"
    origin: PyYAML, through patroni/config.py
    pattern: 'yaml\.(?:parser|scanner|reader|composer|constructor)\.\w+Error: (?<error>.+)'
    event: agent.start_failed
    set: {reason: configuration}
    headless: true
    block: true
    examples:
      - {line: 'yaml.parser.ParserError: while parsing a flow sequence', fields: {error: 'while parsing a flow sequence', reason: configuration}, real: true}
  - id: config_unreadable
    meaning: Patroni is exiting because it cannot use its configuration.
    versions: ">=2.0.0"
    origin: patroni/config.py
    headless: true
    pattern: '(?<error>Config is empty\.|invalid config path|invalid config file \S+|postgresql\.parameters is not a dictionary|FATAL: Patroni requires psycopg.+)$'
    event: agent.start_failed
    set: {reason: configuration}
    examples:
      - {line: 'Config is empty.', fields: {error: 'Config is empty.', reason: configuration}}

  # The configuration store, as the agent sees it
  - id: error_communicating_dcs
    meaning: Patroni could not communicate with the DCS, even after retrying.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: 'Error communicating with DCS$'
    event: dcs.unreachable
    examples:
      - {line: '2026-11-23 01:19:25,676 ERROR: Error communicating with DCS', real: true}
  - id: dcs_not_accessible
    meaning: Patroni cannot reach the DCS and will try again in its next cycle.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?DCS is not accessible$'
    event: dcs.unreachable
    examples:
      - {line: '2026-11-23 01:19:32,461 INFO: DCS is not accessible', real: true}
  - id: can_not_get_cluster
    meaning: Patroni is starting but cannot reach the DCS yet; it retries every 5 seconds.
    versions: "all (>=1.6)"
    origin: patroni/__main__.py
    pattern: 'Can not get cluster from dcs$'
    event: dcs.unreachable
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Can not get cluster from dcs'}
  - id: waiting_on_store
    meaning: Patroni is starting but cannot reach etcd yet; it retries every 5 seconds.
    versions: "all (>=1.6)"
    origin: patroni/dcs/etcd.py
    pattern: 'waiting on etcd$'
    event: dcs.unreachable
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: waiting on etcd'}
  - id: etcd_no_server_list
    meaning: No etcd server answered, so Patroni cannot read or write the cluster state.
    versions: "all (>=1.6)"
    origin: patroni/dcs/etcd.py
    pattern: '(?<error>Could not get the list of servers), maybe you provided the wrong host\(s\) to connect to\?'
    event: dcs.unreachable
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Could not get the list of servers, maybe you provided the wrong host(s) to connect to?', fields: {error: Could not get the list of servers}}
  - id: etcd_machines_failed
    meaning: Patroni could not get the list of etcd members from one etcd server.
    versions: "all (>=1.6)"
    origin: patroni/dcs/etcd.py
    pattern: 'Failed to get list of machines from (?<address>https?://(?<host>\[[^\]]+\]|[^/:\s]++)(?::(?<port>\d++))?\S*): (?<error>.+)$'
    event: dcs.unreachable
    examples:
      - line: '2026-11-23 01:20:52,210 ERROR: Failed to get list of machines from http://etcd3:2379/v3: ProtocolError(''Connection aborted.'', RemoteDisconnected(''Remote end closed connection without response''))'
        fields: {address: "http://etcd3:2379/v3", host: "etcd3", port: "2379", error: 'ProtocolError(''Connection aborted.'', RemoteDisconnected(''Remote end closed connection without response''))'}
        real: true
  - id: kubernetes_request_failed
    meaning: A request from Patroni to the DCS failed, on a port that is usual for the Kubernetes API.
    versions: ">=2.0.0"
    origin: patroni/dcs/kubernetes.py
    # Only the port distinguishes this from etcd_request_failed.
    pattern: 'Request to server (?<address>https://(?<host>\[[^\]]+\]|[^/:\s]++):(?<port>6?443)) failed: (?<error>.+)$'
    event: dcs.unreachable
    set: {store: kubernetes}
    examples:
      - line: '2025-08-10 21:57:43,740 ERROR: Request to server https://10.96.0.1:443 failed: ReadTimeoutError("HTTPSConnectionPool(host=''10.96.0.1'', port=443): Read timed out. (read timeout=2.5)")'
        fields: {store: kubernetes, address: "https://10.96.0.1:443", host: "10.96.0.1", port: "443", error: 'ReadTimeoutError("HTTPSConnectionPool(host=''10.96.0.1'', port=443): Read timed out. (read timeout=2.5)")'}
    near_misses:
      - '2025-08-10 21:57:43,740 ERROR: Request to server https://etcd1:2379 failed: ReadTimeoutError()'
  - id: etcd_request_failed
    meaning: A request from Patroni to one of the endpoints of the DCS failed.
    versions: "all (>=1.6)"
    origin: patroni/dcs/etcd.py
    pattern: 'Request to server (?<address>https?://(?<host>\[[^\]]+\]|[^/:\s]++)(?::(?<port>\d++))?\S*) failed: (?<error>.+)$'
    event: dcs.unreachable
    examples:
      - line: '2026-11-23 01:21:14,306 ERROR: Request to server http://etcd1:2379 failed: ReadTimeoutError("HTTPConnectionPool(host=''etcd1'', port=2379): Read timed out. (read timeout=1.78250085870377)")'
        fields: {address: "http://etcd1:2379", host: "etcd1", port: "2379", error: 'ReadTimeoutError("HTTPConnectionPool(host=''etcd1'', port=2379): Read timed out. (read timeout=1.78250085870377)")'}
        real: true
  - id: resolve_failed
    meaning: Patroni cannot resolve a host name of the DCS.
    versions: ">=1.6.4"
    origin: patroni/dcs/etcd.py
    pattern: 'failed to resolve host (?<host>[^\s:]+)(?:: (?<error>.+))?$'
    event: fault.name_unresolved
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: failed to resolve host pg3', fields: {host: "pg3"}}
      - line: '2026-11-23 01:20:52,241 WARNING: failed to resolve host etcd2: [Errno -2] Name or service not known'
        fields: {host: "etcd2", error: '[Errno -2] Name or service not known'}
        real: true
  - id: etcd_srv_failed
    meaning: Patroni cannot resolve the DNS SRV record that lists the etcd servers.
    versions: "all (>=1.6)"
    origin: patroni/dcs/etcd.py
    pattern: '(?<error>Can not resolve SRV for (?<host>\S+))$'
    event: fault.name_unresolved
    examples:
      - line: '2025-08-10 21:57:43,740 WARNING: Can not resolve SRV for _etcd-server._tcp.example.org'
        fields: {error: 'Can not resolve SRV for _etcd-server._tcp.example.org', host: "_etcd-server._tcp.example.org"}
  - id: store_selected
    meaning: Patroni selected this etcd server for its requests.
    versions: ">=1.6.5"
    origin: patroni/dcs/etcd.py
    pattern: 'Selected new etcd server (?<address>\S+)$'
    event: dcs.reconnected
    examples:
      - {line: '2026-11-23 01:42:58,002 INFO: Selected new etcd server http://etcd3:2379', fields: {address: "http://etcd3:2379"}, real: true}
      - line: '{"message": "Selected new etcd server http://etcd3:2379", "@timestamp": "2026-11-23 01:54:21,601", "levelname": "INFO", "module": "etcd"}'
        fields: {address: "http://etcd3:2379"}
        real: true
  - id: store_retrying
    meaning: Patroni is looking for another etcd server to retry a request.
    versions: "all (>=1.6)"
    origin: patroni/dcs/etcd.py
    pattern: 'Reconnection allowed, looking for another server\.'
    examples:
      - {line: '2026-11-23 01:49:41,705 INFO: Reconnection allowed, looking for another server.', real: true}
  - id: consul_ttl_refused
    meaning: Consul rejects Patroni's session TTL (half of ttl) as too short, so no member can become leader.
    versions: "all (>=1.6)"
    origin: patroni/dcs/consul.py
    pattern: 'Retry got exception: (?<error>[^\n]{0,100}Invalid Session TTL [^\n]{1,100})'
    event: fault.configuration
    set: {setting: ttl}
    examples:
      - line: '2025-08-10 21:57:31,402 WARNING: Retry got exception: 500 rpc error making call: Invalid Session TTL ''5000000000'', must be between [10s=24h0m0s]'
        fields: {setting: ttl, error: '500 rpc error making call: Invalid Session TTL ''5000000000'', must be between [10s=24h0m0s]'}
  - id: retry_exception
    meaning: A request from Patroni to the DCS failed after all retries.
    versions: "all (>=1.6)"
    origin: patroni/utils.py
    pattern: 'Retry got exception: (?<error>.+)$'
    event: dcs.unreachable
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Retry got exception: connection refused', fields: {error: 'connection refused'}}
  - id: retry_deadline
    meaning: A request from Patroni to the DCS failed after running out of time, retries or servers to try.
    versions: "all (>=1.6)"
    origin: patroni/utils.py
    pattern: '''?(?<error>Exceeded retry deadline|Too many retry attempts|No more machines in the cluster|Etcd is not responding properly|Kubernetes API is not responding properly|Consul is not responding properly|ZooKeeper in not responding properly)''?$'
    event: dcs.unreachable
    examples:
      - {line: '2026-11-23 01:19:38,463 ERROR: Exceeded retry deadline', fields: {error: 'Exceeded retry deadline'}, real: true}
      - {line: '2025-08-10 21:57:43,740 ERROR: No more machines in the cluster', fields: {error: 'No more machines in the cluster'}}
  - id: etcd_request_unanswered
    meaning: No etcd server answered a request from Patroni.
    versions: "all (>=1.6)"
    origin: patroni/dcs/etcd.py
    pattern: '(?<error>(?:GET|POST|PUT|DELETE) /\S+ request failed)$'
    event: dcs.unreachable
    examples:
      - {line: '2026-12-21 12:53:06,503 ERROR: POST /v3/kv/put request failed', fields: {error: 'POST /v3/kv/put request failed'}, real: true}
  - id: store_exception
    meaning: A request from Patroni to the DCS failed; a traceback follows.
    versions: "all (>=1.6)"
    origin: patroni/dcs/etcd.py
    pattern: '(?<error>touch_member|refresh_lease|session\.create|adjust_ttl)$'
    event: dcs.unreachable
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: refresh_lease', fields: {error: refresh_lease}}
  - id: etcd_lease_gone
    meaning: This member's lease in etcd is gone. If it held the leader lock, it has lost that too.
    versions: ">=2.0.0"
    origin: patroni/dcs/etcd3.py
    pattern: 'Our lease disappeared from Etcd[.,] '
    event: dcs.lease_lost
    set: {reason: disappeared}
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Our lease disappeared from Etcd. Will try to get a new one and retry attempt', fields: {reason: disappeared}}
      - {line: '2025-08-10 21:57:43,740 ERROR: Our lease disappeared from Etcd. Deadline exceeded, giving up', fields: {reason: disappeared}}
      - {line: '2025-08-10 21:57:43,740 ERROR: Our lease disappeared from Etcd, can not "touch_member"', fields: {reason: disappeared}}
  - id: etcd_leader_not_lease_owner
    meaning: The leader lock in etcd names this member but is attached to a different lease, so Patroni recreates it.
    versions: "all (>=1.6)"
    origin: patroni/dcs/etcd3.py
    pattern: 'I am the leader but not owner of the lease'
    event: dcs.lease_lost
    set: {reason: foreign}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: I am the leader but not owner of the lease', fields: {reason: foreign}}
  - id: etcd_cluster_id_changed
    meaning: 'etcd''s cluster ID changed: the etcd cluster was rebuilt, or Patroni is talking to a different one.'
    versions: "3.3.7-3.3.11, >=4.0.6"
    origin: patroni/dcs/etcd.py
    pattern: 'Etcd Cluster ID changed from (?<old_value>\S+) to (?<value>\S+)$'
    event: fault.other
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Etcd Cluster ID changed from 14841639068965178418 to 7895810959607866176', fields: {old_value: "14841639068965178418", value: "7895810959607866176"}}
  - id: etcd_v2_cluster_id_changed
    meaning: 'etcd''s cluster ID changed: the etcd cluster was rebuilt, or Patroni is talking to a different one.'
    versions: "python-etcd"
    origin: etcd/client.py
    pattern: 'The UUID of the cluster changed from '
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: The UUID of the cluster changed from cdf818194e3a8c32 to 6d93c1f0a25b7e41.'}
  - id: etcd_without_cluster_id
    meaning: An answer lacked etcd's cluster ID, as when it comes from a proxy.
    versions: "python-etcd"
    origin: etcd/client.py
    pattern: 'etcd response did not contain a cluster ID$'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: etcd response did not contain a cluster ID'}
  - id: etcd_settings_incomplete
    meaning: Patroni's library for etcd cannot use the login or the hosts that it was given.
    versions: "python-etcd"
    origin: etcd/client.py
    pattern: '(?:Username provided without password|Password provided without username|List of hosts incompatible with allow_reconnect|Could not discover the etcd hosts from )'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Username provided without password, both are required for authentication'}
  - id: etcd_library_failed
    meaning: A request from Patroni's library to etcd failed, or no server is left to try.
    versions: "python-etcd"
    origin: etcd/client.py
    pattern: '(?:Machines cache is empty, no machines to try|Unexpected request failure, re-raising|Raft Internal Error : |Connection to etcd failed due to )'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Machines cache is empty, no machines to try.'}
      - {line: '2025-08-10 21:57:43,740 ERROR: Raft Internal Error : etcdserver: request timed out'}
  - id: etcd_key_changed
    meaning: A key in etcd, usually the leader lock, had expired or changed when Patroni went to write it.
    versions: "etcd 2"
    origin: etcd/client.py
    pattern: '(?:Compare failed|Key not found|Key already exists) : '
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Compare failed : [pg1 != pg2]'}
      - {line: '2025-08-10 21:57:43,740 ERROR: Key not found : /service/shop/leader'}
  - id: etcd_lower_term
    meaning: Patroni connected to an etcd member that is stale or cut off, and is switching to another one.
    versions: "3.3.7-3.3.11, >=4.0.6"
    origin: patroni/dcs/etcd.py
    pattern: 'Connected to Etcd node with term \d+\. Old known term \d+\. Switching to another node\.'
    examples:
      - {line: '2026-11-23 01:29:18,922 WARNING: Connected to Etcd node with term 2. Old known term 50. Switching to another node.', real: true}
  - id: etcd_tls_relaxed
    meaning: As its settings ask, Patroni checks etcd's certificate less strictly than by default, or not at all.
    versions: ">=5.0.0"
    origin: patroni/dcs/etcd.py
    pattern: 'Etcd TLS (?:(?:certificate|hostname) verification is disabled|Common Name fallback is enabled)$'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Etcd TLS certificate verification is disabled'}
      - {line: '2025-08-10 21:57:43,740 WARNING: Etcd TLS Common Name fallback is enabled'}
  - id: etcd_tls_strict
    meaning: Patroni cannot follow hostname_checks_common_name, so etcd's certificate must have the host in subjectAltName.
    versions: ">=5.0.0"
    origin: patroni/dcs/etcd.py
    pattern: 'This TLS backend (?:cannot enable|requires an explicit cacert when enabling) Common Name fallback'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: This TLS backend cannot enable Common Name fallback; retaining SAN-only verification'}
  - id: etcd_kvcache_dead
    meaning: Patroni's watch on etcd could not connect to any etcd server.
    versions: ">=2.0.0"
    origin: patroni/dcs/etcd3.py
    pattern: 'KVCache\.run (?<error>EtcdConnectionFailed\(.*)$'
    event: dcs.unreachable
    examples:
      - line: '2026-11-23 01:19:28,684 ERROR: KVCache.run EtcdConnectionFailed(''No more machines in the cluster'')'
        fields: {error: 'EtcdConnectionFailed(''No more machines in the cluster'')'}
        real: true
    near_misses:
      - '2025-08-10 21:57:43,740 ERROR: KVCache.run ProtocolError(''Response ended prematurely'')'
  - id: etcd_watch
    meaning: Patroni's watch on etcd was interrupted and is being restarted.
    versions: "all (>=1.6)"
    origin: patroni/dcs/etcd3.py
    pattern: '(?:watchprefix failed: |KVCache\.run |Watch request canceled|watch$)'
    examples:
      - {line: '2026-11-23 01:19:25,677 ERROR: watchprefix failed: ProtocolError(''Response ended prematurely'')', real: true}
      - {line: '2025-08-10 21:57:43,740 ERROR: watchprefix failed: connection refused'}
      - {line: '2025-08-10 21:57:43,740 ERROR: KVCache.run connection refused'}
  - id: etcd_auth_failed
    meaning: Patroni is exiting because it could not authenticate to etcd.
    versions: ">=2.0.0"
    origin: patroni/dcs/etcd3.py
    pattern: '(?<error>Etcd3 authentication failed: .+|Username or password not set, authentication is not possible)$'
    event: agent.start_failed
    set: {reason: configuration}
    examples:
      - {line: '2025-08-10 21:57:43,740 CRITICAL: Etcd3 authentication failed: connection refused', fields: {error: 'Etcd3 authentication failed: connection refused', reason: configuration}}
  - id: etcd_auth
    meaning: Patroni logged a detail of how it connects or authenticates to etcd.
    versions: ">=2.0.0"
    origin: patroni/dcs/etcd3.py
    pattern: '(?:Trying to authenticate on Etcd\.\.\.|Etcd authentication is not enabled|Invalid auth token: |Auth token is for old revision|Detected Etcd version |retry = )'
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Trying to authenticate on Etcd...'}
  - id: etcd_get_failed
    meaning: A request from Patroni to the DCS failed.
    versions: "all (>=1.6)"
    origin: patroni/dcs/etcd.py
    pattern: '(?<error>GET \S+)$'
    event: dcs.unreachable
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: GET http://etcd1:2379/v2/machines', fields: {error: 'GET http://etcd1:2379/v2/machines'}}

  # Consul, ZooKeeper and Kubernetes: what patroni-stores.yaml leaves
  - id: store_keys
    meaning: A request from Patroni to create, read or delete an entry in the DCS failed.
    versions: "all (>=1.6)"
    origin: patroni/dcs/zookeeper.py
    pattern: '(?<error>Failed to remove \S+: .+|Unable to delete initialize key|Failed to get "kubernetes" endpoint from \S+: .+)$'
    event: dcs.unreachable
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Unable to delete initialize key', fields: {error: 'Unable to delete initialize key'}}
  - id: config_service_failed
    meaning: Patroni could not create the Service that keeps Kubernetes from deleting its config endpoint, and goes on without it. Create that Service, or let Patroni create services.
    versions: "all (>=1.6)"
    origin: patroni/dcs/kubernetes.py
    pattern: '(?<error>create_config_service failed)$'
    event: fault.other
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: create_config_service failed', fields: {error: create_config_service failed}}
  - id: consul_service
    meaning: Patroni logged a detail or an error about this member's entry in Consul's service catalogue.
    versions: "all (>=1.6)"
    origin: patroni/dcs/consul.py
    pattern: '(?:Could not register service: |Using \S+ as consul service name |update_service$)'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Could not register service: unknown role type demoted'}
  - id: kubernetes_settings
    meaning: Patroni found an invalid Kubernetes setting or got an unexpected event from the Kubernetes API.
    versions: ">=3.0.0"
    origin: patroni/dcs/kubernetes.py
    pattern: '(?:Invalid value of retriable_http_codes|Unexpected event type: )'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Invalid value of retriable_http_codes = x: ValueError()'}

  # Citus, cloud, libraries
  - id: coordinator_failed
    meaning: Patroni could not query or update the Citus coordinator.
    versions: ">=3.0.0"
    origin: patroni/postgresql/mpp/citus.py
    pattern: '(?:Request to \S+ coordinator leader |Failed to load \S+ coordinator cluster from |Exception when working with pg_dist_node|Exception when executing query "|Failed to parse connection url |Rolling back transaction\. |Discarding event )'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Request to Citus coordinator leader pg1 http://pg1:8008/citus failed: MaxRetryError()'}
  - id: citus_thread_failed
    meaning: Patroni's thread that keeps pg_dist_node up to date met an error and goes on; a traceback follows.
    versions: ">=3.0.0"
    origin: patroni/postgresql/mpp/citus.py
    pattern: 'run$'
    levels: [ERROR]
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: run'}
    near_misses:
      - '2025-08-10 21:57:43,740 ERROR: run failed'
  - id: citus_database_failed
    meaning: Patroni could not create a Citus database or its extension, and tries again in its next cycle.
    versions: ">=5.0.0"
    origin: patroni/postgresql/mpp/citus.py
    pattern: 'Error while bootstrapping Citus database '
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Error while bootstrapping Citus database shop: UndefinedFile()'}
  - id: aws
    meaning: Patroni's AWS script could not read instance metadata or set tags.
    versions: "all (>=1.6)"
    origin: patroni/scripts/aws.py
    pattern: '(?:Unable to communicate to AWS|cannot query AWS meta-data|unable to fetch instance id and region from AWS)'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: cannot query AWS meta-data'}
  - id: consul_request_repeated
    meaning: A request to Consul got no answer and is being retried.
    versions: "all"
    origin: urllib3/connectionpool.py
    pattern: 'Retrying \(Retry\(total=[^\n]{1,100}after connection broken by (?<error>[^\n]{1,400}): /v1/(?:kv|session)/'
    event: dcs.unreachable
    set: {store: consul}
    examples:
      - line: '2025-08-10 21:57:43,740 WARNING: Retrying (Retry(total=0, connect=None, read=None, redirect=0, status=None)) after connection broken by ''ReadTimeoutError("HTTPConnectionPool(host=''127.0.0.1'', port=8500): Read timed out. (read timeout=3.3)")'': /v1/kv/service/pg/?recurse=1'
        fields: {store: consul, error: '''ReadTimeoutError("HTTPConnectionPool(host=''127.0.0.1'', port=8500): Read timed out. (read timeout=3.3)")'''}
  - id: kubernetes_request_repeated
    meaning: A request to the Kubernetes API got no answer and is being retried.
    versions: "all"
    origin: urllib3/connectionpool.py
    pattern: 'Retrying \(Retry\(total=[^\n]{1,100}after connection broken by (?<error>[^\n]{1,400}): /api/v1/'
    event: dcs.unreachable
    set: {store: kubernetes}
    examples:
      - line: '2025-08-10 21:57:43,740 WARNING: Retrying (Retry(total=2, connect=None, read=None, redirect=None, status=None)) after connection broken by ''NewConnectionError(''Connection refused'')'': /api/v1/namespaces/db/endpoints/batman'
        fields: {store: kubernetes, error: '''NewConnectionError(''Connection refused'')'''}
  - id: etcd_request_repeated
    meaning: A request to etcd got no answer and is being retried.
    versions: "all"
    origin: urllib3/connectionpool.py
    pattern: 'Retrying \(Retry\(total=[^\n]{1,100}after connection broken by (?<error>[^\n]{1,400}): /(?:v2/(?:keys|machines)|v3(?:alpha|beta)?/)'
    event: dcs.unreachable
    examples:
      - line: '2025-08-10 21:57:43,740 WARNING: Retrying (Retry(total=0, connect=None, read=None, redirect=0, status=None)) after connection broken by ''ReadTimeoutError("HTTPConnectionPool(host=''etcd1'', port=2379): Read timed out. (read timeout=3.3)")'': /v2/keys/service/pg/?recursive=true'
        fields: {error: '''ReadTimeoutError("HTTPConnectionPool(host=''etcd1'', port=2379): Read timed out. (read timeout=3.3)")'''}
    near_misses:
      - '2025-08-10 21:57:43,740 WARNING: Retrying (Retry(total=0, connect=None, read=None, redirect=0, status=None)) after connection broken by ''ReadTimeoutError("HTTPConnectionPool(host=''pg2'', port=8008): Read timed out. (read timeout=2)")'': /patroni'
  - id: urllib3
    meaning: Patroni's HTTP library is retrying a request, or warns about its connection pool or a certificate.
    versions: "all"
    origin: urllib3/connectionpool.py
    pattern: '(?:Retrying \(Retry\(total=|Connection pool is full, discarding connection|Connection pool size: |Certificate did not match expected hostname)'
    examples:
      - line: '2025-08-10 21:57:43,740 WARNING: Retrying (Retry(total=0, connect=None, read=None, redirect=0, status=None)) after connection broken by ''ReadTimeoutError("HTTPConnectionPool(host=''pg2'', port=8008): Read timed out. (read timeout=2)")'': /patroni'
  - id: http_headers_odd
    meaning: An answer to Patroni had malformed or contradictory HTTP headers; its HTTP library reads it all the same.
    versions: "all"
    origin: urllib3/connection.py, urllib3/response.py
    pattern: '(?:Failed to parse headers \(url=|Received response with both Content-Length and Transfer-Encoding set)'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Failed to parse headers (url=http://pg2:8008/patroni): [MissingHeaderBodySeparatorDefect()], unparsed data: '''''}

  # Messages whose beginning varies: tried last
  - id: priority_lower
    meaning: Another member has a higher failover_priority, so this one does not take over.
    versions: ">=3.2.0"
    origin: patroni/ha.py
    pattern: '(?<member>\S+) has equally tolerable WAL position and priority \d+, while this node has priority \d+$'
    contains: ' has equally tolerable WAL position and '
    event: candidate.refused
    set: {reason: priority}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: pg2 has equally tolerable WAL position and priority 2, while this node has priority 1', fields: {member: "pg2", reason: priority}}
  - id: member_not_reachable
    meaning: A failover candidate is ruled out because Patroni on it does not answer.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:[a-z][a-z ]*: m|M)ember (?<member>\S+) is not reachable$'
    contains: ' is not reachable'
    event: candidate.peer_unreachable
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Member pg2 is not reachable', fields: {member: "pg2", reason: other}}
  - id: member_tagged
    meaning: A failover candidate is ruled out because it is tagged nofailover.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:[a-z][a-z ]*: m|M)ember (?<member>\S+) is not allowed to promote$'
    contains: ' is not allowed to promote'
    event: candidate.peer_refused
    set: {reason: tag}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Member pg2 is not allowed to promote', fields: {member: "pg2", reason: tag}}
      - {line: '2025-08-10 21:57:43,740 WARNING: switchover: member pg2 is not allowed to promote', fields: {member: "pg2", reason: tag}}
  - id: member_no_watchdog
    meaning: A failover candidate is ruled out because it has no usable watchdog.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:[a-z][a-z ]*: m|M)ember (?<member>\S+) is not watchdog capable$'
    contains: ' is not watchdog capable'
    event: candidate.peer_refused
    set: {reason: watchdog}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Member pg2 is not watchdog capable', fields: {member: "pg2", reason: watchdog}}
  - id: manual_demoting
    meaning: The leader is stepping down for a switchover or manual failover. Up to version 3.1, Patroni logs both as "manual failover".
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?(?:(?<action>switchover)|[a-z]+(?: [a-z]+)?): demoting myself$'
    contains: ': demoting myself'
    event: operator.proceeding
    examples:
      - {line: '2026-11-23 02:06:38,702 INFO: manual failover: demoting myself', real: true}
      - {line: '2026-11-23 01:37:35,403 INFO: switchover: demoting myself', fields: {action: switchover}, real: true}
  - id: manual_to
    meaning: This replica does not take over because the switchover or failover request names another candidate.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '[a-z]+(?: [a-z]+)?: to (?<member>\S+), i am (?<name>\S+)$'
    contains: ', i am '
    event: candidate.refused
    set: {reason: waiting}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: switchover: to pg1, i am pg3', fields: {member: "pg1", name: "pg3", reason: waiting}}
      - {line: '2025-08-10 21:57:43,740 INFO: manual failover: to pg1, i am pg3', fields: {member: "pg1", name: "pg3", reason: waiting}}
  - id: manual_already_leader
    meaning: Patroni dropped a switchover or failover request because the candidate is already the leader.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:(?<action>switchover)|[a-z]+(?: [a-z]+)?): I am already the leader, no need to '
    contains: ': I am already the leader, no need to '
    event: operator.refused
    set: {reason: already_leader}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: switchover: I am already the leader, no need to switchover', fields: {action: switchover, reason: already_leader}}
      - {line: '2025-08-10 21:57:43,740 WARNING: manual failover: I am already the leader, no need to failover', fields: {reason: already_leader}}
  - id: manual_leader_mismatch
    meaning: Patroni dropped a switchover or failover request because the leader it names is not the current leader.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:(?<action>switchover)|[a-z]+(?: [a-z]+)?): leader name does not match: (?<leader>\S+) != (?<name>\S+)$'
    contains: ': leader name does not match: '
    event: operator.refused
    set: {reason: leader_mismatch}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: switchover: leader name does not match: pg2 != pg1', fields: {action: switchover, leader: "pg2", name: "pg1", reason: leader_mismatch}}
  - id: manual_no_healthy
    meaning: Patroni dropped a switchover or failover request because no member is healthy enough to take over.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:(?<action>switchover)|[a-z]+(?: [a-z]+)?): no healthy members found, '
    contains: ': no healthy members found, '
    event: operator.refused
    set: {reason: no_candidate}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: switchover: no healthy members found, switchover is not possible', fields: {action: switchover, reason: no_candidate}}
      - {line: '2025-08-10 21:57:43,740 WARNING: manual failover: no healthy members found, failover is not possible', fields: {reason: no_candidate}}
  - id: manual_candidates_empty
    meaning: The requested switchover or failover has no candidate that could take over.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:(?<action>switchover)|[a-z]+(?: [a-z]+)?): (?:candidates|members) list is empty$'
    contains: ' list is empty'
    event: operator.refused
    set: {reason: no_candidate}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: switchover: candidates list is empty', fields: {action: switchover, reason: no_candidate}}
      - {line: '2025-08-10 21:57:43,740 WARNING: manual failover: members list is empty', fields: {reason: no_candidate}}
  - id: manual_candidate_not_running
    meaning: Patroni dropped a switchover or failover request because the candidate is not running.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:(?<action>switchover)|[a-z]+(?: [a-z]+)?): removing failover key because failover candidate is not running$'
    contains: ': removing failover key because failover '
    event: operator.refused
    set: {reason: candidate_down}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: manual failover: removing failover key because failover candidate is not running', fields: {reason: candidate_down}}
  # In synchronous mode, Patroni logs this whatever has ruled the candidate out.
  - id: candidate_left_out
    meaning: The candidate is a synchronous standby, but is tagged nofailover or is not registered in the DCS.
    versions: "all"
    origin: patroni/ha.py
    pattern: '[A-Za-z]+(?: [A-Za-z]+)? candidate=(?<member>\S+) does not match with sync_standbys?=(?:\S*,)?\k<member>(?:,|$)'
    contains: ' does not match with sync_standby'
    event: operator.refused
    set: {reason: not_allowed}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Switchover candidate=pg2 does not match with sync_standbys=pg2', fields: {reason: not_allowed, member: pg2}}
    near_misses:
      - '2025-08-10 21:57:43,740 WARNING: Switchover candidate=pg2 does not match with sync_standbys=pg22'
  - id: candidate_not_sync
    meaning: The candidate of the requested switchover or failover is not a synchronous standby.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '[A-Za-z]+(?: [A-Za-z]+)? candidate=(?<member>\S+) does not match with sync_standbys?='
    contains: ' does not match with sync_'
    event: operator.refused
    set: {reason: sync}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Switchover candidate=pg1 does not match with sync_standbys=[''pg3'']', fields: {member: "pg1", reason: sync}}
      - {line: '2025-08-10 21:57:43,740 WARNING: Failover candidate=pg1 does not match with sync_standbys=[''pg3'']', fields: {member: "pg1", reason: sync}}
      - {line: '2025-08-10 21:57:43,740 WARNING: Failover candidate=pg1 does not match with sync_standby=[''pg3'']', fields: {member: "pg1", reason: sync}}
  - id: paused_needs_candidate
    meaning: In maintenance mode, a switchover or failover request must name a candidate.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '[A-Z][a-z]+(?: [A-Z][a-z]+)? is possible only to a specific candidate in a paused state$'
    contains: ' is possible only to a specific candidate in a '
    event: operator.refused
    set: {reason: paused}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Manual Failover is possible only to a specific candidate in a paused state', fields: {reason: paused}}
  - id: already_in_progress
    meaning: Patroni refused a request because another task is still running.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?<action>.+) already in progress$'
    contains: ' already in progress'
    event: operator.refused
    set: {reason: busy}
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: reinitialize already in progress', fields: {action: reinitialize, reason: busy}}
      - {line: '2025-08-10 21:57:43,740 INFO: promote already in progress', fields: {action: promote, reason: busy}}
  - id: task_demote
    meaning: The leader is still stepping down because it was asked to.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?(?:[a-z]+(?: [a-z]+)?: demote|demoting to a standby cluster) in progress$'
    contains: ' in progress'
    event: agent.task_running
    set: {action: demote}
    examples:
      - {line: '2026-11-23 02:06:39,879 INFO: manual failover: demote in progress', fields: {action: demote}, real: true}
      - {line: '2026-11-23 01:37:36,713 INFO: switchover: demote in progress', fields: {action: demote}, real: true}
      - {line: '2025-08-10 21:57:43,740 INFO: demoting to a standby cluster in progress', fields: {action: demote}}
  - id: action_in_progress
    meaning: Patroni is still busy with a long task.
    versions: "all (>=1.6)"
    origin: patroni/ha.py
    pattern: '(?:PAUSE: )?(?<action>.+) in progress$'
    contains: ' in progress'
    event: agent.task_running
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: promote in progress', fields: {action: promote}}
  - id: isready_status
    meaning: Patroni could not determine whether PostgreSQL has finished starting.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/__init__.py
    pattern: '(?:\S+ status returned from pg_isready|Can''t determine PostgreSQL startup status, assuming running|wait_for_startup\(\) called when not in starting state)'
    contains:
      - ' status returned from pg_isready'
      - 'Can''t determine PostgreSQL startup status, '
      - 'wait_for_startup() called when not in starting '
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Can''t determine PostgreSQL startup status, assuming running'}
  - id: watchdog_activated
    meaning: Patroni activated the watchdog on this node, or updated its timeout.
    versions: "all (>=1.6)"
    origin: patroni/watchdog/base.py
    pattern: '[A-Za-z ]+ (?:activated|updated) with \S+ second timeout, timing slack '
    contains: ' second timeout, timing slack '
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Linux watchdog device activated with 25 second timeout, timing slack 15 seconds'}
  - id: controldata_value_used
    meaning: A setting is lower in the configuration than in pg_controldata, so this replica keeps the higher value and is marked "Pending restart".
    versions: ">=3.3.0"
    origin: patroni/postgresql/config.py
    pattern: '(?<setting>\S+) value in pg_controldata: (?<value>\d+), in the global configuration: (?<old_value>\d+)\.'
    contains: ' value in pg_controldata: '
    event: server.parameter_changed
    examples:
      - line: '2025-08-10 21:57:43,740 INFO: max_connections value in pg_controldata: 200, in the global configuration: 100. pg_controldata value will be used. Setting ''Pending restart'' flag'
        fields: {setting: max_connections, value: "200", old_value: "100"}
  - id: config_adjusted
    meaning: Patroni adjusted a setting that is invalid or out of range.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/validator.py
    pattern: '(?:Value=\S+ of parameter=\S+ is too (?:big|low), |postgresql parameter \S+=\S* failed validation, defaulting to |\S+=\d+ can\''t be smaller than \d+, adjusting)'
    contains: [' of parameter=', ' failed validation, defaulting to ', ' can''t be smaller than ']
    examples:
      - {line: '2026-11-23 01:37:24,291 WARNING: postgresql parameter wal_keep_size=0 failed validation, defaulting to 128MB', real: true}
      - {line: '2025-08-10 21:57:43,740 WARNING: Value=900000 of parameter=max_connections is too big, decreasing to 262143'}
  - id: tool_option_ignored
    meaning: Patroni ignores an option for initdb, pg_basebackup or pg_rewind that is malformed, or that it must set itself.
    versions: "all (>=1.6)"
    origin: patroni/utils.py
    pattern: '(?:\S+ option for \S+ is not allowed$|\S+ options must be list or dict$|Error when parsing \S+ (?:key-value )?option )'
    contains: [' option for ', ' options must be list or dict', 'Error when parsing ']
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: pgdata option for basebackup is not allowed'}
      - {line: '2025-08-10 21:57:43,740 ERROR: rewind options must be list or dict'}
      - {line: '2025-08-10 21:57:43,740 ERROR: Error when parsing basebackup option 5: value should be string value or a single key-value pair'}
  - id: config_other
    meaning: Patroni logged a warning about its settings.
    versions: "all (>=1.6)"
    origin: patroni/postgresql/config.py
    pattern: '(?:Removing invalid parameter `|Conflicting configuration between |\S+ (?:setting )?is missing from pg_controldata output|User creation (?:is not|via)|compress option for basebackup|Failed to remove some unwanted parameters|Faced an issue while parsing a validator|Unexpected issue while reading parameters file|Ignored a non-YAML file|restapi\.server_tokens is set|Failed to parse (?:restapi\.)?thread_)'
    contains:
      - 'Removing invalid parameter `'
      - 'Conflicting configuration between '
      - ' is missing from pg_controldata output'
      - 'User creation is not'
      - 'User creation via'
      - 'compress option for basebackup'
      - 'Failed to remove some unwanted parameters'
      - 'Faced an issue while parsing a validator'
      - 'Unexpected issue while reading parameters file'
      - 'Ignored a non-YAML file'
      - 'restapi.server_tokens is set'
      - 'Failed to parse thread_'
      - 'Failed to parse restapi.thread_'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Removing invalid parameter `foo` from postgresql.parameters'}
      - {line: '2025-08-10 21:57:43,740 WARNING: max_connections setting is missing from pg_controldata output'}
  - id: cache_not_saved
    meaning: Patroni could not write its copy of the cluster's configuration into the data directory; the last line of the traceback says why.
    versions: "all (>=1.6)"
    origin: patroni/config.py
    pattern: '(?<error>Exception when saving file: .*)$'
    event: fault.other
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Exception when saving file: /data/pg/patroni.dynamic.json', fields: {error: 'Exception when saving file: /data/pg/patroni.dynamic.json'}}
  - id: config_exceptions
    meaning: Patroni could not read or write a configuration file or setting.
    versions: "all (>=1.6)"
    origin: patroni/config.py
    pattern: '(?<error>Exception when (?:loading file: |parsing (?:dict|list) |reloading local configuration from |setting dynamic_configuration).*|config path .+ is neither directory nor file|.+ does not contain a dict|unable to (?:create backup copies of|restore) configuration files(?: from backup)?)$'
    contains:
      - 'Exception when '
      - ' is neither directory nor file'
      - ' does not contain a dict'
      - 'unable to create backup copies of configuration '
      - 'unable to restore configuration '
    event: fault.configuration
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Exception when setting dynamic_configuration', fields: {error: 'Exception when setting dynamic_configuration'}}
  - id: etcd_error
    meaning: etcd answered a request from Patroni with this error.
    versions: ">=2.0.0"
    origin: patroni/dcs/etcd3.py
    pattern: '<\w+ error: ''(?<error>[^'']*)'', code: (?<code>\d+)>$'
    contains: ' error: '''
    event: dcs.unreachable
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: <Unavailable error: ''etcdserver: request timed out'', code: 14>', fields: {error: 'etcdserver: request timed out', code: "14"}}

  # What is left
  - id: etcd_traceback
    meaning: A request from Patroni to etcd failed; a traceback follows.
    versions: "all (>=1.6)"
    origin: patroni/dcs/etcd.py
    # The message is empty.
    pattern: '$'
    levels: [ERROR]
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: '}
    near_misses:
      - '2025-08-10 21:57:43,740 ERROR: something new'
  - id: raft_diverged
    meaning: Patroni's built-in Raft dropped entries that it had already applied, so this member's view of the cluster may differ from the others'.
    versions: "pysyncobj"
    origin: pysyncobj/syncobj.py
    pattern: '(?<error>truncating already-applied log entries) from index '
    event: fault.other
    set: {store: raft}
    examples:
      - {line: '2025-08-10 21:57:43,740 CRITICAL: truncating already-applied log entries from index 810 (last applied: 812) - state machine may have diverged from other cluster members', fields: {error: 'truncating already-applied log entries', store: raft}}
  - id: debug
    meaning: This is a debug message from Patroni.
    versions: "all"
    origin: patroni/log.py
    levels: [DEBUG]
    examples:
      - {line: '2025-08-10 21:57:43,740 DEBUG: Sending SIGTERM to process 41'}
  - id: unknown_critical
    meaning: Patroni logged a critical error that failscope does not recognise.
    versions: "all"
    origin: patroni/log.py
    levels: [CRITICAL]
    event: fault.other
    examples:
      - {line: '2025-08-10 21:57:43,740 CRITICAL: something new'}

troubles:
  - id: promote_cancelled_dcs
    messages: [promote_cancelled_dcs]
    rank: symptom
    remedies: [restore_dcs, fix_network]
    advice: Check the DCS and the network from {member} to it; the members elect a leader once they reach it.
  - id: secondary_not_configured
    messages: [secondary_not_configured]
    breaks: server
    advice: 'Check that the data directory on {member} is mounted and has its PG_VERSION, and that Patroni''s user can create standby.signal there. Do not start PostgreSQL by hand: it would run as a primary.'
  - id: shutdown_timeout
    messages: [shutdown_timeout]
    rank: symptom
    breaks: agent
    advice: Read in Patroni's lines before it what the loop was waiting for, such as the DCS or a long task, and see with `patronictl list` who leads now.
  - id: api_reload_failed
    messages: [api_reload_failed]
    advice: Correct what the error names in the section restapi, often a certfile and keyfile that are unreadable or do not match, and reload Patroni.
  - id: api_certificate_undecoded
    messages: [api_certificate_undecoded]
    rank: symptom
    advice: Run `openssl x509 -noout -enddate -in FILE` on restapi.certfile as Patroni's user, mend the path, permissions or PEM format, and reload Patroni.
  - id: api_value_unparsed
    messages: [api_value_unparsed]
    advice: Set the named value in patroni.yml to a whole number, and reload Patroni.
  - id: directory_not_synced
    messages: [directory_not_synced]
    rank: symptom
    advice: Look for disk errors with `dmesg`, and check that the file system supports fsync on directories.
  - id: recovery_timeline_failed
    messages: [recovery_timeline_failed]
    rank: symptom
    advice: Check with `pg_isready` that PostgreSQL on {member} accepts connections; the traceback's last line has its error.
  - id: zookeeper_session_late
    messages: [zookeeper_session_late]
    rank: symptom
    breaks: dcs
    remedies: [restore_dcs, fix_network]
    advice: Check that a majority of the ZooKeeper servers runs, and that {member} reaches them.
  - id: got_response_misdirected
    messages: [got_response_misdirected]
    severity: warning
    advice: Set restapi.connect_address on each member to its own address as the others reach it (not 0.0.0.0, localhost or a shared address), and reload Patroni.
  - id: candidate_left_out
    messages: [candidate_left_out]
    rank: symptom
    advice: Check that `patronictl list` shows the candidate, without the tag nofailover (or failover_priority 0).
  - id: request_not_sync
    program: patronictl
    messages: [switchover_failed, failover_failed]
    signs: ['does not match with sync_standby | can not find sync_standby']
    says: 'The request was refused: in synchronous mode, the candidate must be a synchronous standby.'
    advice: Choose the member that `patronictl list` shows as Sync Standby, or wait until there is one.
    example: 'Switchover failed, details: 412, candidate name does not match with sync_standby'
  - id: request_outcome_unknown
    program: patronictl
    messages: [switchover_failed, failover_failed]
    signs: ['status unknown']
    rank: symptom
    says: Patroni stopped waiting for the change of the leader, which may still have happened.
    advice: See with `patronictl list` who leads now, before you repeat the request. The logs of the old leader and of the candidate show what took so long.
    example: 'Switchover failed, details: 503, Switchover status unknown'
  - id: request_no_good_candidate
    program: patronictl
    messages: [switchover_failed, failover_failed]
    signs: ['no good candidates have been found']
    rank: symptom
    says: 'The request was refused: each candidate is unreachable, is tagged nofailover, or lacks a required watchdog.'
    advice: Run `curl http://HOST:8008/patroni` from the leader against the candidate's restapi.connect_address. It must answer with a WAL position, and without nofailover or watchdog_failed.
    example: 'Switchover failed, details: 412, switchover is not possible: no good candidates have been found'
  - id: rewind_signalled
    messages: [pg_rewind_exit]
    signs: ['pg_rewind exit code=-']
    breaks: replication
    says: pg_rewind was ended by a signal before it had finished.
    advice: 'Find the sender of the signal, whose number is the exit code: Patroni when it stops or cancels the task, systemd, or the OOM killer (`journalctl`). If pg_rewind had begun copying, save what only {member} has; it needs {new_data}.'
    example: '2025-08-10 21:57:43,740 INFO: pg_rewind exit code=-9'
