# PostgreSQL: what the server writes to its log, and what its tools leave bare in a container's stream.
#
# DETAIL, HINT, STATEMENT and their like are records of their own that follow the record they belong to. Lines that begin
# with a tab go on with the record before, as do a library's "Is the server running on that host …".
component: postgresql
name: PostgreSQL
role: server
versions: "13 to 19"
programs: [postgres, postgresql, postmaster]
levels:
  {DEBUG5: debug, DEBUG4: debug, DEBUG3: debug, DEBUG2: debug, DEBUG1: debug, NOTICE: notice, LOG: info,
  WARNING: warning, ERROR: error, FATAL: fatal, PANIC: panic, DETAIL: info, HINT: info, QUERY: info, CONTEXT: info,
  STATEMENT: info, LOCATION: info, BACKTRACE: info,
  # lc_messages in German, Russian, French, Spanish, Italian, Japanese and Chinese; see postgresql-translations.yaml
  DEBUG: debug, HINWEIS: notice, WARNUNG: warning, FEHLER: error, PANIK: panic, TIPP: info, ANFRAGE: info,
  ZUSAMMENHANG: info, ANWEISUNG: info, ОТЛАДКА: debug, ЗАМЕЧАНИЕ: notice, СООБЩЕНИЕ: info,
  ПРЕДУПРЕЖДЕНИЕ: warning, ОШИБКА: error, ВАЖНО: fatal, ПАНИКА: panic, ПОДРОБНОСТИ: info, ПОДСКАЗКА: info, ЗАПРОС: info,
  КОНТЕКСТ: info, ОПЕРАТОР: info, ATTENTION: warning, ERREUR: error, DÉTAIL: info, ASTUCE: info, REQUÊTE: info,
  CONTEXTE: info, INSTRUCTION: info, DETALLE: info, SENTENCIA: info, ERRORE: error, FATALE: fatal, PANICO: panic,
  ATTENZIONE: warning, DETTAGLI: info, 詳細: info, 日志: info, 错误: error, 致命错误: fatal, 警告: warning, 详情: info,
  语句: info, 比致命错误还过分的错误: panic, 灾难性错误: panic}

heads:
  # log_line_prefix '%m [%p] ', the default
  - id: default
    layout: '{time YYYY-MM-DD hh:mm:ss[.S]} {zone} [{pid}] {level}:  {message}'
    example: '2025-08-10 21:57:58.763 UTC [33] LOG:  selected new timeline ID: 3'
  # '%t [%l-1] %r %u@%a ' and the like name the client, which may be a standby
  - id: remote
    layout: '{time YYYY-MM-DD hh:mm:ss[.S]} {zone} [{skip}] {peer}({skip}) {skip}{level}:  {message}'
    example: '2020-12-28 11:01:35 CET [1077-1] 10.10.11.5(29310) replicator@[unknown] LOG:  selected new timeline ID: 3'
  # any prefix that begins with %m or %t: '%t [%p]: [%l-1] user=%u,db=%d ', '%m [%p] %q%u@%d/%a ', '%t:%r:%u@%d:[%p]:',
  # '%t-%c-', '%t [%p]: [%l-%x] %c %e %u %d '
  - id: prefix
    layout: '{time YYYY-MM-DD hh:mm:ss[.S]} {zone}{skip}{level}:  {message}'
    example: '2026-11-23 02:38:08 CET [35]: [1-1] user=,db=,app=,client= LOG:  entering standby mode'
  # '[%m] ', '[%t] [%p] '
  - id: square_brackets
    layout: '[{time YYYY-MM-DD hh:mm:ss[.S]} {zone}] {level}:  {message}'
    example: '[2025-08-10 21:57:58.763 UTC] LOG:  selected new timeline ID: 3'
  - id: square_brackets_each
    layout: '[{time YYYY-MM-DD hh:mm:ss[.S]} {zone}] [{skip}{level}:  {message}'
    example: '[2025-08-10 21:57:58.763 UTC] [33] app@shop LOG:  selected new timeline ID: 3'
  # '[%m] p=%p:%l@%v c=%u@%h/%d:%a '
  - id: square_brackets_process
    layout: '[{time YYYY-MM-DD hh:mm:ss[.S]} {zone}] p={pid}:{skip}{level}:  {message}'
    example: '[2025-08-10 21:57:58.763 UTC] p=33:1@ c=@/: LOG:  selected new timeline ID: 3'
  # '%p %m ', '[%p] %t '
  - id: pid_first
    layout: '[{pid}] {time YYYY-MM-DD hh:mm:ss[.S]} {zone}{skip}{level}:  {message}'
    example: '[33] 2025-08-10 21:57:58.763 UTC LOG:  selected new timeline ID: 3'
  - id: bare_pid_first
    layout: '{pid} {time YYYY-MM-DD hh:mm:ss[.S]} {zone}{skip}{level}:  {message}'
    example: '33 2025-08-10 21:57:58.763 UTC LOG:  selected new timeline ID: 3'
  # 'user=%u,db=%d,... %m '
  - id: user_first
    layout: 'user={skip} {time YYYY-MM-DD hh:mm:ss[.S]} {zone}{skip}{level}:  {message}'
    example: 'user=app,db=shop 2025-08-10 21:57:58.763 UTC [33] LOG:  selected new timeline ID: 3'
  - id: user_first_comma
    layout: 'user={skip},{time YYYY-MM-DD hh:mm:ss[.S]} {zone}{skip}{level}:  {message}'
    example: 'user=app,db=shop,2025-08-10 21:57:58.763 UTC LOG:  selected new timeline ID: 3'
  # 'user=%u,db=%d,app=%a,client=%h ', where journald or a collector keeps the time
  - id: user_only
    layout: 'user={skip},db={skip}{level}:  {message}'
    example: 'user=app,db=shop,app=psql,client=10.0.0.7 LOG:  selected new timeline ID: 3'
  # 'time=%t, pid=%p '
  - id: time_named
    layout: 'time={time YYYY-MM-DD hh:mm:ss[.S]} {zone}{skip}{level}:  {message}'
    example: 'time=2025-08-10 21:57:58 UTC, pid=33 LOG:  selected new timeline ID: 3'
  # '< %m > ', '< %m >', '<%t %u@%d> '
  - id: angle_brackets
    layout: '< {time YYYY-MM-DD hh:mm:ss[.S]} {zone}{skip}>{skip}{level}:  {message}'
    example: '< 2025-08-10 21:57:58.763 UTC > LOG:  selected new timeline ID: 3'
  # the tag that some agents put before their server's lines
  - id: tagged
    layout: '[postgres] {time YYYY-MM-DD hh:mm:ss[.S]} {zone}{skip}{level}:  {message}'
    example: '[postgres] 2020-04-01 20:29:57.905 UTC  2020-04-01 20:29:57 UTC   0 00000: LOG:  entering standby mode'
  # svlogd of runit, as in GitLab's package
  - id: svlogd
    layout: '{time YYYY-MM-DD_hh:mm:ss[.S]} {skip}{level}:  {message}'
    example: '2018-01-29_10:13:01.21047 postgres02 postgresql: 2018-01-29 10:13:01 GMT [91066]: [2-1] LOG:  entering standby mode'
  # '%n [%p] '
  - id: epoch
    layout: '{epoch} [{pid}]{skip}{level}:  {message}'
    example: '1754863078.763 [33] LOG:  selected new timeline ID: 3'
  # pg_ctl leaves its line unfinished before the server's first
  - id: after_pg_ctl_start
    layout: 'waiting for server to start....{time YYYY-MM-DD hh:mm:ss[.S]} {zone}{skip}{level}:  {message}'
    example: 'waiting for server to start....2024-10-19 07:51:17.742 UTC [48] LOG:  entering standby mode'
  - id: bare_after_pg_ctl_start
    layout: 'waiting for server to start....{level}:  {message}'
    example: 'waiting for server to start....LOG:  entering standby mode'
  - id: after_pg_ctl_stop
    layout: 'waiting for server to shut down....{time YYYY-MM-DD hh:mm:ss[.S]} {zone}{skip}{level}:  {message}'
    example: 'waiting for server to shut down....2024-10-19 07:51:18.203 UTC [48] LOG:  received fast shutdown request'
  # '[%p] '
  - id: pid
    layout: '[{pid}] {level}:  {message}'
    example: '[33] LOG:  selected new timeline ID: 3'
  # log_line_prefix '' and what reaches a client
  - id: bare
    layout: '{level}:  {message}'
    example: 'LOG:  selected new timeline ID: 3'
  # syslog_sequence_numbers
  - id: syslog
    layout: '[{skip}] {time YYYY-MM-DD hh:mm:ss[.S]} {zone}{skip}{level}:  {message}'
    named_only: true
    example: '[11-1] 2025-08-10 21:57:58.763 UTC [33] LOG:  selected new timeline ID: 3'
  - id: syslog_bare
    layout: '[{skip}] {level}:  {message}'
    named_only: true
    example: '[11-1] LOG:  selected new timeline ID: 3'
  - id: jsonlog
    json: {time: [timestamp], level: [error_severity], message: [message], pid: [pid]}
    time: '{time YYYY-MM-DD hh:mm:ss[.S]} {zone}'
    requires: [error_severity]
    also: [detail]
    example: '{"timestamp":"2025-08-10 21:57:58.763 UTC","pid":33,"session_id":"689914c7.21","line_num":11,"session_start":"2025-08-10 21:53:43 UTC","vxid":"1/0","txid":0,"error_severity":"LOG","message":"selected new timeline ID: 3","backend_type":"startup","query_id":0}'
  # CloudNativePG's instance manager reads the server's csvlog and prints each record inside an object of its own
  - id: cloudnativepg
    json: {time: [log_time, timestamp], level: [error_severity], message: [message], pid: [process_id, pid]}
    inside: [record]
    time: '{time YYYY-MM-DD hh:mm:ss[.S]} {zone}'
    requires: [error_severity]
    also: [detail]
    set: {store: kubernetes}
    example: '{"level":"info","ts":"2025-08-10T21:57:58.764Z","logger":"postgres","msg":"record","logging_pod":"db-2","record":{"log_time":"2025-08-10 21:57:58.763 UTC","process_id":"33","error_severity":"LOG","message":"selected new timeline ID: 3","backend_type":"startup"}}'
  # 12 and 13 have fewer columns, at the end
  - id: csvlog
    csv: [time, -, -, pid, -, -, -, -, -, -, -, level, -, message, detail, -, -, -, -, -, -, -, -, -, -, -]
    time: '{time YYYY-MM-DD hh:mm:ss[.S]} {zone}'
    also: [detail]
    example: '2025-08-10 21:57:58.763 UTC,,,33,,689914c7.21,11,,2025-08-10 21:53:43 UTC,1/0,0,LOG,00000,"selected new timeline ID: 3",,,,,,,,,"","startup",,0'

messages:
  # Records that carry other people's words: an SQL statement must not pass for a message of the server
  - id: statement_logical
    meaning: The process that logged an error or another message serves a consumer of logical replication.
    versions: '13-19'
    origin: elog.c
    levels: [STATEMENT, ANWEISUNG, ОПЕРАТОР, INSTRUCTION, SENTENCIA, 语句]
    pattern: 'START_REPLICATION SLOT \S+ LOGICAL '
    event: replication.decoding
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] STATEMENT:  START_REPLICATION SLOT "cdc" LOGICAL 0/5000028'}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] STATEMENT:  START_REPLICATION SLOT "pg1" 0/3000000 TIMELINE 1'
  - id: statement_physical
    meaning: The process that logged an error or another message serves a standby.
    versions: '13-19'
    origin: elog.c
    levels: [STATEMENT, ANWEISUNG, ОПЕРАТОР, INSTRUCTION, SENTENCIA, 语句]
    pattern: '(?:START_REPLICATION|TIMELINE_HISTORY|BASE_BACKUP) '
    examples:
      - {line: '2026-11-23 01:44:04.024 UTC [80] STATEMENT:  START_REPLICATION SLOT "pg1" 0/3000000 TIMELINE 1', real: true}
  - id: statement
    meaning: PostgreSQL logged the SQL statement that caused an error or another message.
    versions: '13-19'
    origin: elog.c
    levels: [STATEMENT, ANWEISUNG, ОПЕРАТОР, INSTRUCTION, SENTENCIA, 语句]
    private: true
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ANWEISUNG:  SELECT 1'}
  - id: context
    meaning: PostgreSQL logged what it was doing when an error or another message occurred.
    versions: '13-19'
    origin: elog.c
    levels: [CONTEXT, QUERY, LOCATION, BACKTRACE, ZUSAMMENHANG, ANFRAGE, КОНТЕКСТ, ЗАПРОС, CONTEXTE, REQUÊTE]
    private: true
    examples:
      - {line: '2026-11-23 01:48:50.797 UTC [158] CONTEXT:  while updating tuple (0,2) in relation "test_data"', real: true}
  - id: hint
    meaning: PostgreSQL added a hint to an error or another message.
    versions: '13-19'
    origin: elog.c
    levels: [HINT, TIPP, ПОДСКАЗКА, ASTUCE]
    examples:
      - {line: '2026-11-23 01:30:19.185 UTC [69] HINT:  Check free disk space.', real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] ПОДСКАЗКА:  Выполните pg_wal_replay_resume() для продолжения.'}
  - id: notice
    meaning: PostgreSQL sent a notice to the client that ran a statement.
    versions: '13-19'
    origin: elog.c
    levels: [NOTICE]
    private: true
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] NOTICE:  table "orders" does not exist, skipping'}
  - id: connection_received
    meaning: A client is connecting (logged because of log_connections).
    versions: '13-19'
    origin: various
    pattern: 'connection (?:received: |authorized: |authenticated: |ready: )'
    levels: [LOG]
    examples:
      - {line: '2026-11-23 01:24:02.556 UTC [13417] LOG:  connection received: host=127.0.0.1 port=38790', real: true}
  - id: replication_authorized
    meaning: A standby or a backup tool connected.
    versions: '13-19'
    origin: various
    pattern: 'replication connection authorized: '
    levels: [LOG]
    examples:
      - {line: '2026-11-23 01:24:01.131 UTC [13397] LOG:  replication connection authorized: user=postgres application_name=walreceiver', real: true}
  - id: disconnection
    meaning: A session ended (log_disconnections).
    versions: '13-19'
    origin: postgres.c
    pattern: 'disconnection: session time: '
    levels: [LOG]
    examples:
      - {line: '2026-11-23 01:24:02.572 UTC [13417] LOG:  disconnection: session time: 0:00:00.017 user=postgres database=postgres host=127.0.0.1 port=38790', real: true}
  - id: duration_of_write
    meaning: PostgreSQL finished a statement that writes, and logged how long it took.
    versions: '13-19'
    origin: postgres.c
    pattern: 'duration: \d+\.\d+ ms  (?:statement|execute [^:]{1,200}): (?i:INSERT INTO|UPDATE|DELETE FROM) '
    levels: [LOG]
    event: server.wrote
    private: true
    examples:
      - {line: '2026-11-23 01:48:26.300 UTC [84] LOG:  duration: 1.204 ms  statement: INSERT INTO orders VALUES (7)'}
    near_misses:
      - '2026-11-23 01:48:26.300 UTC [84] LOG:  duration: 0.051 ms  parse <unnamed>: INSERT INTO orders VALUES ($1)'
  - id: duration
    meaning: PostgreSQL logged how long a statement took.
    versions: '13-19'
    origin: postgres.c
    pattern: 'duration: \d+\.\d+ ms'
    levels: [LOG]
    private: true
    examples:
      - {line: '2026-11-23 01:48:26.300 UTC [84] LOG:  duration: 1501.892 ms  statement: SELECT pg_sleep(1.5)', real: true}
  - id: statement_logged
    meaning: PostgreSQL logged a statement because of log_statement.
    versions: '13-19'
    origin: postgres.c
    pattern: '(?:statement|execute [^:]{1,200}|fastpath function call): '
    levels: [LOG]
    private: true
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  statement: SELECT 1'}
  - id: extension
    meaning: This is a message from a PostgreSQL extension.
    versions: '13-19'
    origin: various
    pattern: '(?:AUDIT: (?:SESSION|OBJECT),|TimescaleDB |pg_stat_kcache\.|pg_cron |bgworker |pg_partman)'
    levels: [LOG]
    private: true
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  AUDIT: SESSION,1,1,READ,SELECT,,,SELECT 1,<not logged>'}

  # Details that say more than their record
  - id: end_of_wal_detail
    meaning: 'The standby reached the end of its upstream''s WAL on this timeline: the timeline ended, or the upstream shut down cleanly.'
    versions: '13-19'
    origin: walreceiver.c
    pattern: 'End of WAL reached on timeline (?<timeline>\d+) at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: timeline.ended
    levels: [DETAIL]
    examples:
      - {line: '2026-11-23 01:43:20.011 UTC [34] DETAIL:  End of WAL reached on timeline 1 at 0/3013740.', fields: {timeline: '1', lsn: '0/3013740'}, real: true}
  - id: end_of_wal_de
    meaning: 'The standby reached the end of its upstream''s WAL on this timeline: the timeline ended, or the upstream shut down cleanly.'
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'WAL-Ende erreicht auf Zeitleiste (?<timeline>\d+) bei (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})\.$'
    event: timeline.ended
    levels: [DETAIL]
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] DETAIL:  WAL-Ende erreicht auf Zeitleiste 1 bei 0/4015EB0.', fields: {timeline: '1', lsn: '0/4015EB0'}}
  - id: end_of_wal_ru
    meaning: 'The standby reached the end of its upstream''s WAL on this timeline: the timeline ended, or the upstream shut down cleanly.'
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'На линии времени (?<timeline>\d+) в (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) достигнут конец WAL\.$'
    event: timeline.ended
    levels: [ПОДРОБНОСТИ]
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ПОДРОБНОСТИ:  На линии времени 1 в 0/4015EB0 достигнут конец WAL.', fields: {timeline: '1', lsn: '0/4015EB0'}}
  - id: end_of_wal_fr
    meaning: 'The standby reached the end of its upstream''s WAL on this timeline: the timeline ended, or the upstream shut down cleanly.'
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'Fin du WAL atteint sur la timeline (?<timeline>\d+) à (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})\.$'
    event: timeline.ended
    levels: [DÉTAIL]
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] DÉTAIL:  Fin du WAL atteint sur la timeline 1 à 0/4015EB0.', fields: {timeline: '1', lsn: '0/4015EB0'}}
  - id: end_of_wal_es
    meaning: 'The standby reached the end of its upstream''s WAL on this timeline: the timeline ended, or the upstream shut down cleanly.'
    versions: '13-18'
    origin: src/backend/po/es.po
    pattern: 'Se alcanzó el fin de WAL en el timeline (?<timeline>\d+) en la posición (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})\.$'
    event: timeline.ended
    levels: [DETALLE]
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] DETALLE:  Se alcanzó el fin de WAL en el timeline 1 en la posición 0/4015EB0.', fields: {timeline: '1', lsn: '0/4015EB0'}}
  - id: end_of_wal_it
    meaning: 'The standby reached the end of its upstream''s WAL on this timeline: the timeline ended, or the upstream shut down cleanly.'
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'Fine del WAL raggiunta sulla timeline (?<timeline>\d+) a (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})\.$'
    event: timeline.ended
    levels: [DETTAGLI]
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] DETTAGLI:  Fine del WAL raggiunta sulla timeline 1 a 0/4015EB0.', fields: {timeline: '1', lsn: '0/4015EB0'}}
  - id: end_of_wal_ja
    meaning: 'The standby reached the end of its upstream''s WAL on this timeline: the timeline ended, or the upstream shut down cleanly.'
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'タイムライン(?<timeline>\d+)の(?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})でWALの(?:最後に達しました|終点に到達しました)$'
    event: timeline.ended
    levels: [詳細]
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 詳細:  タイムライン1の0/4015EB0でWALの最後に達しました', fields: {timeline: '1', lsn: '0/4015EB0'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 詳細:  タイムライン1の0/04015EB0でWALの終点に到達しました', fields: {timeline: '1', lsn: '0/04015EB0'}}
  - id: end_of_wal_zh_cn
    meaning: 'The standby reached the end of its upstream''s WAL on this timeline: the timeline ended, or the upstream shut down cleanly.'
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '在时间线 (?<timeline>\d+) 的 (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) 处到达 WAL 末尾。$'
    event: timeline.ended
    levels: [详情]
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 详情:  在时间线 1 的 0/4015EB0 处到达 WAL 末尾。', fields: {timeline: '1', lsn: '0/4015EB0'}}
  - id: timeline_not_child_detail
    meaning: This node's latest checkpoint is past the point where the requested timeline forked off, so the node has diverged.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'Latest checkpoint (?:in file "[^"]+" )?is at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) on timeline (?<old_timeline>\d+), but in the history of the requested timeline, the server forked off from that timeline at (?<end_lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: timeline.diverged
    set: {reason: not_child}
    levels: [DETAIL]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] DETAIL:  Latest checkpoint is at 0/5000028 on timeline 1, but in the history of the requested timeline, the server forked off from that timeline at 0/4015EB0.', fields: {lsn: '0/5000028', old_timeline: '1', end_lsn: '0/4015EB0', reason: not_child}}
  - id: sysid_differs_detail
    meaning: 'The primary and the standby have different system identifiers: they belong to different clusters.'
    versions: '13-19'
    origin: walreceiver.c
    pattern: 'The primary\''s identifier is (?<other_system_id>\d+), the standby\''s identifier is (?<system_id>\d+)'
    event: fault.system_id_mismatch
    levels: [DETAIL]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] DETAIL:  The primary''s identifier is 7537073505429905430, the standby''s identifier is 7537073505429905999.', fields: {other_system_id: '7537073505429905430', system_id: '7537073505429905999'}}
  - id: history_forked_detail
    meaning: This server left the old timeline at the WAL position shown.
    versions: '13-19'
    origin: walsender.c
    pattern: 'This server\''s history forked from timeline (?<timeline>\d+) at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: timeline.ended
    levels: [DETAIL]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] DETAIL:  This server''s history forked from timeline 1 at 0/4015E88.', fields: {timeline: '1', lsn: '0/4015E88'}}
  - id: lower_setting_detail
    meaning: This setting is lower on the standby than on the primary.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '(?<setting>\w+) = (?<value>\S+) is a lower setting than on the (?:primary|master) server'
    contains: ' is a lower setting than on the '
    event: fault.configuration
    levels: [DETAIL]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] DETAIL:  max_connections = 50 is a lower setting than on the primary server, where its value was 100.', fields: {setting: max_connections, value: '50'}}
  - id: io_error_detail
    meaning: The disk could not be read or written.
    versions: '13-18'
    origin: slru.c
    pattern: '(?<error>Could not (?:open|read from|write to|fsync) file "[^"]+"(?: at offset \d+)?: Input/output error)'
    levels: [DETAIL]
    event: fault.other
    set: {reason: storage}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] DETAIL:  Could not read from file "pg_xact/0000" at offset 8192: Input/output error.', fields: {error: 'Could not read from file "pg_xact/0000" at offset 8192: Input/output error', reason: storage}}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] DETAIL:  Could not open file "pg_xact/0000": No such file or directory.'
  - id: last_commit_detail
    meaning: A standby has replayed the commits up to this time.
    versions: '13-19'
    origin: xlog.c
    pattern: 'Last completed transaction was at log time [0-9A-Za-z:.+/ -]{8,64}\.$'
    levels: [DETAIL]
    examples:
      - {line: '2026-11-23 01:31:55.454 UTC [36] DETAIL:  Last completed transaction was at log time 2026-11-23 01:31:55.448744+00.', real: true}
  - id: detail
    meaning: PostgreSQL added details to an error or another message.
    versions: '13-19'
    origin: elog.c
    levels: [DETAIL, ПОДРОБНОСТИ, DÉTAIL, DETALLE, DETTAGLI, 詳細, 详情]
    examples:
      - {line: '2026-11-23 01:31:55.454 UTC [36] DETAIL:  The postmaster has commanded this server process to roll back the current transaction and exit.'}

  # Words for developers
  - id: standby_caught_up
    meaning: A standby has caught up.
    versions: '13-19'
    origin: walsender.c
    pattern: '"(?<member>[^"]+)" has now caught up with upstream server'
    contains: '" has now caught up with upstream server'
    event: replication.streaming
    set: {role: upstream}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] DEBUG1:  "pg2" has now caught up with upstream server', fields: {member: 'pg2', role: upstream}}
  - id: could_not_restore
    meaning: PostgreSQL could not restore a file from the archive, usually because it is not there.
    versions: '13-19'
    origin: xlogarchive.c
    pattern: 'could not restore file "[^"]+" from archive'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] DEBUG2:  could not restore file "00000003.history" from archive: child process exited with exit code 1'}
  - id: switched_source
    meaning: The standby switched its WAL source, for example from streaming to the archive.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'switched WAL source from '
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] DEBUG2:  switched WAL source from stream to archive after failure'}
  - id: debug
    meaning: This is a debug message from PostgreSQL.
    versions: '13-19'
    origin: elog.c
    levels: [DEBUG1, DEBUG2, DEBUG3, DEBUG4, DEBUG5]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] DEBUG1:  attempting to remove WAL segments older than log file 000000000000000000000003'}

  # Timelines that do not fit
  - id: new_target_timeline
    meaning: The standby now follows a newer timeline.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'new target timeline is (?<timeline>\d+)'
    event: timeline.of_leader
    examples:
      - {line: '2026-11-23 01:44:04.026 UTC [27] LOG:  new target timeline is 2', fields: {timeline: '2'}, real: true}
  - id: fetching_history
    meaning: The standby fetches the history of a new timeline.
    versions: '13-19'
    origin: walreceiver.c
    pattern: 'fetching timeline history file for timeline (?<timeline>\d+) from primary server'
    event: timeline.fetching
    examples:
      - {line: '2026-11-23 01:44:04.021 UTC [28] LOG:  fetching timeline history file for timeline 2 from primary server', fields: {timeline: '2'}, real: true}
  - id: timeline_not_child
    meaning: This node's WAL has diverged from the requested timeline, so the node cannot follow it.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'requested timeline (?<timeline>\d+) is not a child of this server\''s history'
    event: timeline.diverged
    set: {reason: not_child}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  requested timeline 2 is not a child of this server''s history', fields: {timeline: '2', reason: not_child}}
  - id: timeline_min_recovery
    meaning: The node replayed past the point where the requested timeline forked off.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'requested timeline (?<timeline>\d+) does not contain minimum recovery point (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) on timeline (?<old_timeline>\d+)'
    event: timeline.diverged
    set: {reason: min_recovery}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  requested timeline 2 does not contain minimum recovery point 0/4015EB0 on timeline 1', fields: {timeline: '2', lsn: '0/4015EB0', old_timeline: '1', reason: min_recovery}}
  - id: forked_before_recovery_point
    meaning: This node has WAL that the new primary lacks, so it has diverged and cannot follow the new timeline.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'new timeline (?<timeline>\d+) forked off current database system timeline (?<old_timeline>\d+) before current recovery point (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: timeline.diverged
    set: {reason: forked_before}
    examples:
      - {line: '2026-11-23 01:56:43.886 UTC [26] LOG:  new timeline 2 forked off current database system timeline 1 before current recovery point 0/30AD538', fields: {timeline: '2', old_timeline: '1', lsn: '0/30AD538', reason: forked_before}, real: true}
  - id: not_child_of_db_timeline
    meaning: The new timeline does not descend from this node's timeline, so the node cannot follow it.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'new timeline (?<timeline>\d+) is not a child of database system timeline (?<old_timeline>\d+)'
    event: timeline.diverged
    set: {reason: not_child}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  new timeline 2 is not a child of database system timeline 1', fields: {timeline: '2', old_timeline: '1', reason: not_child}}
  - id: highest_timeline_behind
    meaning: The standby is on a newer timeline than its upstream.
    versions: '13-19'
    origin: walreceiver.c
    pattern: 'highest timeline (?<timeline>\d+) of the primary is behind recovery timeline (?<old_timeline>\d+)'
    event: timeline.diverged
    set: {reason: behind}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  highest timeline 2 of the primary is behind recovery timeline 3', fields: {timeline: '2', old_timeline: '3', reason: behind}}
  - id: out_of_sequence_timeline
    meaning: PostgreSQL found WAL of an older timeline after WAL of a newer one.
    versions: 'LSN since 16'
    origin: xlogreader.c
    pattern: 'out-of-sequence timeline ID (?<old_timeline>\d+) \(after (?<timeline>\d+)\) in (?:WAL|log) segment (?<segment>[0-9A-F]{24})(?:, LSN (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}))?'
    event: timeline.diverged
    set: {reason: sequence}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  out-of-sequence timeline ID 1 (after 2) in WAL segment 000000010000000000000004, LSN 0/4015EB0, offset 90112', fields: {old_timeline: '1', timeline: '2', segment: '000000010000000000000004', lsn: '0/4015EB0', reason: sequence}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  out-of-sequence timeline ID 1 (after 2) in log segment 000000010000000000000004, offset 0', fields: {old_timeline: '1', timeline: '2', segment: '000000010000000000000004', reason: sequence}}
  - id: wal_belongs_timeline
    meaning: "Timeline split: this member's WAL does not match the history file, so it cannot follow."
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '(?:according to history file, )?WAL location (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) belongs to timeline (?<timeline>\d+), but previous recovered WAL file came from timeline (?<old_timeline>\d+)'
    event: timeline.diverged
    set: {reason: sequence}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  according to history file, WAL location 0/4015EB0 belongs to timeline 2, but previous recovered WAL file came from timeline 3', fields: {lsn: '0/4015EB0', timeline: '2', old_timeline: '3', reason: sequence}}
  - id: wal_belongs_timeline_quoted
    meaning: "Timeline split: this member's WAL does not match the history file, so it cannot follow."
    versions: '13-19'
    origin: xlogrecovery.c
    # wal_belongs_timeline as people quote it.
    pattern: '(?:[Ee]rror: +|ERROR: +|FATAL: +)?(?:according to history file, )?WAL location (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) belongs to timeline (?<timeline>\d+), but previous recovered WAL file came from timeline (?<old_timeline>\d+)'
    event: timeline.diverged
    set: {reason: sequence}
    headless: true
    examples:
      - {line: 'Error: WAL location 0/4000000 belongs to timeline 2, but previous recovered WAL file came from timeline 3', fields: {lsn: '0/4000000', timeline: '2', old_timeline: '3', reason: sequence}, real: true}
  # The other messages of a standby that cannot follow, as people quote them.
  - id: timeline_not_child_quoted
    meaning: This node's WAL has diverged from the requested timeline, so the node cannot follow it.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '(?:[Ee]rror: +|ERROR: |FATAL: |LOG: )?(?:requested|new) timeline (?<timeline>\d+) is not a child of (?:this server|database system)'
    event: timeline.diverged
    set: {reason: not_child}
    headless: true
    examples:
      - {line: 'Error: requested timeline 3 is not a child of this server''s history', fields: {timeline: '3', reason: not_child}}
  - id: timeline_min_recovery_quoted
    meaning: The node replayed past the point where the requested timeline forked off.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '(?:[Ee]rror: +|ERROR: |FATAL: |LOG: )?requested timeline (?<timeline>\d+) does not contain minimum recovery point (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: timeline.diverged
    set: {reason: min_recovery}
    headless: true
    examples:
      - {line: 'Error: requested timeline 3 does not contain minimum recovery point 0/4015EB0 on timeline 2', fields: {timeline: '3', lsn: '0/4015EB0', reason: min_recovery}}
  - id: forked_before_recovery_point_quoted
    meaning: This node has WAL that the new primary lacks, so it has diverged and cannot follow the new timeline.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '(?:[Ee]rror: +|ERROR: |FATAL: |LOG: )?new timeline (?<timeline>\d+) forked off current database system timeline (?<old_timeline>\d+) before current recovery point (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: timeline.diverged
    set: {reason: forked_before}
    headless: true
    examples:
      - {line: 'Error: new timeline 3 forked off current database system timeline 2 before current recovery point 0/4015EB0', fields: {timeline: '3', old_timeline: '2', lsn: '0/4015EB0', reason: forked_before}}
  - id: start_not_in_history_quoted
    meaning: The standby has WAL past the point where its upstream left that timeline, so it has diverged.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: '(?:[Ee]rror: +|ERROR: |FATAL: |LOG: )?could not start WAL streaming: ERROR: +requested starting point (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) on timeline (?<old_timeline>\d+) is not in this server'
    event: timeline.diverged
    set: {reason: not_in_history}
    headless: true
    examples:
      - {line: 'Error: could not start WAL streaming: ERROR: requested starting point 0/5000000 on timeline 2 is not in this server''s history', fields: {lsn: '0/5000000', old_timeline: '2', reason: not_in_history}}
  - id: stream_wal_removed_quoted
    meaning: The upstream has already removed WAL that this server needs.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: '(?:[Ee]rror: +|ERROR: |FATAL: |LOG: )?could not receive data from WAL stream: ERROR: +requested WAL segment (?<segment>[0-9A-F]{24}) has already been removed'
    event: replication.wal_missing
    headless: true
    examples:
      - {line: 'Error: could not receive data from WAL stream: ERROR: requested WAL segment 000000020000000000000005 has already been removed', fields: {segment: '000000020000000000000005'}}
  - id: unexpected_timeline
    meaning: A WAL record has a different timeline ID than recovery expected.
    versions: '13-19'
    origin: xlog.c, xlogrecovery.c
    pattern: 'unexpected (?:previous )?timeline ID (?<timeline>\d+) \((?:should be|current timeline ID|after) (?<old_timeline>\d+)\) in (?:shutdown |online |end-of-recovery )?(?:checkpoint )?record'
    event: timeline.diverged
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] PANIC:  unexpected timeline ID 2 (should be 1) in end-of-recovery record', fields: {timeline: '2', old_timeline: '1', reason: other}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] PANIC:  unexpected previous timeline ID 1 (current timeline ID 2) in checkpoint record', fields: {timeline: '1', old_timeline: '2', reason: other}}
  - id: recovery_target_timeline_missing
    meaning: 'The recovery target timeline does not exist: PostgreSQL found no history file for it.'
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'recovery target timeline (?<timeline>\d+) does not exist'
    event: server.start_failed
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  recovery target timeline 4 does not exist', fields: {timeline: '4', reason: other}}
  - id: history_file_damaged
    meaning: A timeline history file is damaged.
    versions: '13-19'
    origin: timeline.c
    pattern: '(?<error>(?:invalid data|syntax error) in history file)(?:: | ")?'
    event: fault.data_corrupt
    set: {reason: history}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  syntax error in history file: x', fields: {error: 'syntax error in history file', reason: history}}
  - id: no_valid_checkpoint
    meaning: PostgreSQL cannot start because the WAL with its last checkpoint is missing or damaged.
    versions: 'LSN since 17'
    origin: xlogrecovery.c
    pattern: '(?<error>could not locate a valid checkpoint record)(?: at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}))?'
    event: server.start_failed
    set: {reason: checkpoint}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] PANIC:  could not locate a valid checkpoint record', fields: {error: 'could not locate a valid checkpoint record', reason: checkpoint}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] PANIC:  could not locate a valid checkpoint record at 0/4015EB0', fields: {error: 'could not locate a valid checkpoint record', lsn: '0/4015EB0', reason: checkpoint}}
  - id: no_required_checkpoint
    meaning: A backup or a rewound node lacks the WAL that it needs to start.
    versions: 'LSN since 17'
    origin: xlogrecovery.c
    pattern: '(?<error>could not (?:locate required checkpoint record|find redo location(?: [0-9A-F]{1,8}/[0-9A-F]{1,8})? referenced by checkpoint record))(?: at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}))?'
    event: server.start_failed
    set: {reason: backup}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not locate required checkpoint record', fields: {error: 'could not locate required checkpoint record', reason: backup}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not locate required checkpoint record at 0/4015EB0', fields: {error: 'could not locate required checkpoint record', lsn: '0/4015EB0', reason: backup}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not find redo location 0/4000028 referenced by checkpoint record at 0/4000060', fields: {error: 'could not find redo location 0/4000028 referenced by checkpoint record', lsn: '0/4000060', reason: backup}}
  - id: invalid_checkpoint
    meaning: The checkpoint record is damaged.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '(?<error>invalid (?:primary )?(?:checkpoint (?:record|link)|(?:xl_info|resource manager ID|length) (?:in|of) (?:primary )?checkpoint (?:record|link))\b.*)'
    event: fault.data_corrupt
    set: {reason: wal}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  invalid primary checkpoint record', fields: {error: 'invalid primary checkpoint record', reason: wal}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  invalid resource manager ID in checkpoint record', fields: {error: 'invalid resource manager ID in checkpoint record', reason: wal}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  invalid length of checkpoint record', fields: {error: 'invalid length of checkpoint record', reason: wal}}
  - id: sysid_differs
    meaning: The node belongs to another cluster than its upstream.
    versions: '13-19'
    origin: walreceiver.c
    pattern: 'database system identifier differs between the primary and standby'
    event: fault.system_id_mismatch
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  database system identifier differs between the primary and standby'}
  - id: wal_file_other_system
    meaning: A WAL file in pg_wal or the archive belongs to a different cluster.
    versions: '13-19'
    origin: xlogreader.c
    pattern: 'WAL file is from different database system: WAL file database system identifier is (?<other_system_id>\d+), pg_control database system identifier is (?<system_id>\d+)'
    event: fault.system_id_mismatch
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  WAL file is from different database system: WAL file database system identifier is 7537073505429905999, pg_control database system identifier is 7537073505429905430', fields: {other_system_id: '7537073505429905999', system_id: '7537073505429905430'}}

  # Replication, seen by the standby
  - id: started_streaming
    meaning: The standby started streaming WAL from its upstream.
    versions: '13-19'
    origin: walreceiver.c
    pattern: 'started streaming WAL from primary at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) on timeline (?<timeline>\d+)'
    event: replication.streaming
    examples:
      - {line: '2026-11-23 01:31:23.554 UTC [43] LOG:  started streaming WAL from primary at 0/3000000 on timeline 1', fields: {lsn: '0/3000000', timeline: '1'}, real: true}
  - id: restarted_streaming
    meaning: The standby resumed streaming WAL, usually on the next timeline.
    versions: '13-19'
    origin: walreceiver.c
    pattern: 'restarted WAL streaming at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) on timeline (?<timeline>\d+)'
    event: replication.streaming
    examples:
      - {line: '2026-11-23 01:16:49.566 UTC [40] LOG:  restarted WAL streaming at 0/3000000 on timeline 2', fields: {lsn: '0/3000000', timeline: '2'}, real: true}
  - id: replication_terminated
    meaning: 'The upstream ended replication cleanly: it is shutting down, or its timeline ended.'
    versions: '13-19'
    origin: walreceiver.c
    pattern: 'replication terminated by primary server'
    event: replication.terminated
    examples:
      - {line: '2026-11-23 01:43:20.011 UTC [34] LOG:  replication terminated by primary server', real: true}
  - id: end_of_streaming_lost
    meaning: The upstream had already closed the connection when the standby tried to confirm the end of streaming.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: 'could not send end-of-streaming message to primary: '
    examples:
      - {line: '2026-11-23 01:43:20.011 UTC [34] FATAL:  could not send end-of-streaming message to primary: server closed the connection unexpectedly', real: true}
  - id: stream_wal_removed
    meaning: The upstream has already removed WAL that this server needs.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: 'could not receive data from WAL stream: ERROR: +requested WAL segment (?<segment>[0-9A-F]{24}) has already been removed'
    event: replication.wal_missing
    examples:
      - {line: '2026-11-23 01:37:30.404 UTC [49] FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment 000000010000000000000003 has already been removed', fields: {segment: '000000010000000000000003'}, real: true}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] ERROR:  requested WAL segment 000000010000000000000003 has already been removed'
  - id: stream_closed
    meaning: 'The upstream died or closed the connection: often the first symptom of the primary''s loss.'
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: 'could not receive data from WAL stream: (?<error>server closed the connection unexpectedly|SSL (?:connection has been closed unexpectedly|SYSCALL error: (?:EOF detected|Connection reset by peer))|could not receive data from server: Connection reset by peer|FATAL: +terminating connection due to .+)'
    event: replication.broken
    set: {reason: closed}
    examples:
      - {line: '2026-11-23 01:31:36.900 UTC [43] FATAL:  could not receive data from WAL stream: server closed the connection unexpectedly', fields: {error: 'server closed the connection unexpectedly', reason: closed}, real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not receive data from WAL stream: SSL connection has been closed unexpectedly', fields: {error: 'SSL connection has been closed unexpectedly', reason: closed}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not receive data from WAL stream: FATAL:  terminating connection due to administrator command', fields: {error: 'FATAL:  terminating connection due to administrator command', reason: closed}}
  - id: stream_timed_out
    meaning: 'The standby''s replication connection timed out: the network or the upstream is not responding.'
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: 'could not receive data from WAL stream: (?<error>.*(?:timed out|timeout expired).*)'
    event: replication.broken
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not receive data from WAL stream: could not receive data from server: Connection timed out', fields: {error: 'could not receive data from server: Connection timed out', reason: timeout}}
  - id: stream_ahead
    meaning: The standby has more WAL than the server that it follows.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: 'could not receive data from WAL stream: ERROR: +requested starting point (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) is ahead of the WAL flush position of this server (?<end_lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: replication.ahead
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not receive data from WAL stream: ERROR:  requested starting point 0/5000000 is ahead of the WAL flush position of this server 0/4015E88', fields: {lsn: '0/5000000', end_lsn: '0/4015E88'}}
  - id: stream_broken
    meaning: The standby's connection to the primary broke.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: 'could not receive data from WAL stream: (?<error>.+)'
    event: replication.broken
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not receive data from WAL stream: SSL error: unexpected eof while reading', fields: {error: 'SSL error: unexpected eof while reading', reason: other}}
  - id: could_not_send_wal_stream
    meaning: The standby could not send its status to the upstream.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: 'could not send data to WAL stream: (?<error>.+)'
    event: replication.broken
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not send data to WAL stream: server closed the connection unexpectedly', fields: {error: 'server closed the connection unexpectedly', reason: other}}
  - id: connect_unknown_host
    meaning: The standby cannot resolve its upstream's host name, as happens when a container is gone.
    versions: 'receiver name since 18'
    origin: libpqwalreceiver.c
    pattern: '(?:streaming replication receiver "[^"]+" )?could not connect to the primary server: (?<error>could not translate host name "(?<host>[^"]+)" to address: .+)'
    event: replication.connect_failed
    set: {reason: dns}
    examples:
      - {line: '2026-11-23 01:26:03.958 UTC [54] FATAL:  could not connect to the primary server: could not translate host name "pg1" to address: Name or service not known', fields: {error: 'could not translate host name "pg1" to address: Name or service not known', host: 'pg1', reason: dns}, real: true}
      - {line: '2026-11-23 02:03:40.965 UTC [57] FATAL:  streaming replication receiver "postgres-cluster" could not connect to the primary server: could not translate host name "pg1" to address: Name or service not known', fields: {error: 'could not translate host name "pg1" to address: Name or service not known', host: 'pg1', reason: dns}, real: true}
  - id: connect_refused
    meaning: 'The standby''s connection was refused: the upstream''s host is up, but nothing is listening on the port.'
    versions: 'receiver name since 18'
    origin: libpqwalreceiver.c
    pattern: '(?:streaming replication receiver "[^"]+" )?could not connect to the primary server: (?:connection to server (?:at "(?<host>[^"]+)"(?: \((?<address>[^)]+)\))?, port (?<port>\d+)|on socket "[^"]+") failed: |could not connect to server: )?(?<error>Connection refused)'
    event: replication.connect_failed
    set: {reason: refused}
    examples:
      - {line: '2026-11-23 01:43:20.027 UTC [46] FATAL:  could not connect to the primary server: connection to server at "pg1" (192.168.100.6), port 5432 failed: Connection refused', fields: {host: 'pg1', address: '192.168.100.6', port: '5432', error: 'Connection refused', reason: refused}, real: true}
      - {line: '2026-11-23 02:03:35.965 UTC [56] FATAL:  streaming replication receiver "postgres-cluster" could not connect to the primary server: connection to server at "pg1" (192.168.100.6), port 5432 failed: Connection refused', fields: {host: 'pg1', address: '192.168.100.6', port: '5432', error: 'Connection refused', reason: refused}, real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: could not connect to server: Connection refused', fields: {error: 'Connection refused', reason: refused}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  streaming replication receiver "walreceiver" could not connect to the primary server: connection to server at "127.0.0.1", port 55510 failed: Connection refused', fields: {host: '127.0.0.1', port: '55510', error: 'Connection refused', reason: refused}}
  - id: connect_timed_out
    meaning: 'The standby timed out connecting to its upstream: the host or the network is not responding.'
    versions: 'receiver name since 18'
    origin: libpqwalreceiver.c
    pattern: '(?:streaming replication receiver "[^"]+" )?could not connect to the primary server: (?:connection to server (?:at "(?<host>[^"]+)"(?: \((?<address>[^)]+)\))?, port (?<port>\d+)|on socket "[^"]+") failed: |could not connect to server: )?(?<error>Connection timed out|timeout expired)'
    event: replication.connect_failed
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: connection to server at "db-2" (10.20.0.12), port 5432 failed: Connection timed out', fields: {host: 'db-2', address: '10.20.0.12', port: '5432', error: 'Connection timed out', reason: timeout}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: timeout expired', fields: {error: 'timeout expired', reason: timeout}}
  - id: connect_no_route
    meaning: The standby has no network route to its upstream's host.
    versions: 'receiver name since 18'
    origin: libpqwalreceiver.c
    pattern: '(?:streaming replication receiver "[^"]+" )?could not connect to the primary server: (?:connection to server (?:at "(?<host>[^"]+)"(?: \((?<address>[^)]+)\))?, port (?<port>\d+)|on socket "[^"]+") failed: |could not connect to server: )?(?<error>No route to host|Network is unreachable|Host is (?:unreachable|down))'
    event: replication.connect_failed
    set: {reason: no_route}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: connection to server at "db-2" (10.20.0.12), port 5432 failed: No route to host', fields: {host: 'db-2', address: '10.20.0.12', port: '5432', error: 'No route to host', reason: no_route}}
  - id: connect_starting_up
    meaning: The standby cannot connect because its upstream is still starting or recovering.
    versions: 'receiver name since 18'
    origin: libpqwalreceiver.c
    pattern: '(?:streaming replication receiver "[^"]+" )?could not connect to the primary server: (?:connection to server (?:at "(?<host>[^"]+)"(?: \((?<address>[^)]+)\))?, port (?<port>\d+)|on socket "[^"]+") failed: |could not connect to server: )?FATAL: +(?<error>the database system is (?:starting up|in recovery mode|not yet accepting connections|not accepting connections))'
    event: replication.connect_failed
    set: {reason: starting_up}
    examples:
      - {line: '2026-11-23 01:31:36.940 UTC [53] FATAL:  could not connect to the primary server: connection to server at "pg1" (192.168.100.6), port 5432 failed: FATAL:  the database system is in recovery mode', fields: {host: 'pg1', address: '192.168.100.6', port: '5432', error: 'the database system is in recovery mode', reason: starting_up}, real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: FATAL:  the database system is starting up', fields: {error: 'the database system is starting up', reason: starting_up}}
  - id: connect_shutting_down
    meaning: The standby cannot connect because its upstream is shutting down.
    versions: 'receiver name since 18'
    origin: libpqwalreceiver.c
    pattern: '(?:streaming replication receiver "[^"]+" )?could not connect to the primary server: (?:connection to server (?:at "(?<host>[^"]+)"(?: \((?<address>[^)]+)\))?, port (?<port>\d+)|on socket "[^"]+") failed: |could not connect to server: )?FATAL: +(?<error>the database system is shutting down)'
    event: replication.connect_failed
    set: {reason: shutting_down}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: connection to server at "db-2" (10.20.0.12), port 5432 failed: FATAL:  the database system is shutting down', fields: {host: 'db-2', address: '10.20.0.12', port: '5432', error: 'the database system is shutting down', reason: shutting_down}}
  - id: connect_read_only
    meaning: The standby's upstream is read-only, but target_session_attrs asks for a primary.
    versions: 'receiver name since 18'
    origin: libpqwalreceiver.c
    pattern: '(?:streaming replication receiver "[^"]+" )?could not connect to the primary server: (?:connection to server at "(?<host>[^"]+)"(?: \((?<address>[^)]+)\))?, port (?<port>\d+) failed: )?(?<error>session is read-only|server is in hot standby mode)'
    event: replication.connect_failed
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: connection to server at "10.20.0.12", port 5432 failed: session is read-only', fields: {host: '10.20.0.12', port: '5432', error: 'session is read-only', reason: other}}
  - id: connect_not_allowed
    meaning: The upstream rejected this standby's login.
    versions: 'receiver name since 18'
    origin: libpqwalreceiver.c
    pattern: '(?:streaming replication receiver "[^"]+" )?could not connect to the primary server: (?:connection to server (?:at "(?<host>[^"]+)"(?: \((?<address>[^)]+)\))?, port (?<port>\d+)|on socket "[^"]+") failed: |could not connect to server: )?(?<error>fe_sendauth: no password supplied|FATAL: +(?:password authentication failed|no pg_hba\.conf entry|pg_hba\.conf rejects|role "[^"]+" (?:does not exist|is not permitted)|must be superuser or replication role|permission denied to start WAL sender).*)'
    event: replication.connect_failed
    set: {reason: authentication}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: connection to server at "db-2" (10.20.0.12), port 5432 failed: FATAL:  password authentication failed for user "replicator"', fields: {host: 'db-2', address: '10.20.0.12', port: '5432', error: 'FATAL:  password authentication failed for user "replicator"', reason: authentication}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: fe_sendauth: no password supplied', fields: {error: 'fe_sendauth: no password supplied', reason: authentication}}
  - id: connect_failed
    meaning: The standby cannot connect to its upstream.
    versions: 'receiver name since 18'
    origin: libpqwalreceiver.c
    pattern: '(?:streaming replication receiver "[^"]+" )?could not connect to the primary server: (?:connection to server (?:at "(?<host>[^"]+)"(?: \((?<address>[^)]+)\))?, port (?<port>\d+)|on socket "[^"]+") failed: |could not connect to server: )?(?<error>.+)'
    event: replication.connect_failed
    set: {reason: other}
    examples:
      - {line: '2026-11-23 01:37:35.550 UTC [71] FATAL:  could not connect to the primary server: connection to server at "pg2" (192.168.100.5), port 5432 failed: server closed the connection unexpectedly', fields: {host: 'pg2', address: '192.168.100.5', port: '5432', error: 'server closed the connection unexpectedly', reason: other}, real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: FATAL:  sorry, too many clients already', fields: {error: 'FATAL:  sorry, too many clients already', reason: other}}
  - id: start_slot_missing
    meaning: The standby's replication slot does not exist on the upstream. This is normal for a few seconds after a failover.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: 'could not start WAL streaming: ERROR: +replication slot "(?<slot>[^"]+)" does not exist'
    event: replication.slot_changed
    set: {reason: missing}
    examples:
      - {line: '2026-11-23 01:44:04.025 UTC [28] FATAL:  could not start WAL streaming: ERROR:  replication slot "pg1" does not exist', fields: {slot: 'pg1', reason: missing}, real: true}
  - id: start_slot_active
    meaning: The standby's replication slot is in use by another connection, usually an older one.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: 'could not start WAL streaming: ERROR: +replication slot "(?<slot>[^"]+)" is (?:already )?active for PID (?<pid>\d+)'
    event: replication.slot_changed
    set: {reason: active}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not start WAL streaming: ERROR:  replication slot "pg1" is active for PID 4711', fields: {slot: 'pg1', pid: '4711', reason: active}}
  - id: start_slot_lost
    meaning: This standby or subscriber cannot replicate because its replication slot was invalidated.
    versions: '>=17'
    origin: libpqwalreceiver.c
    pattern: 'could not start WAL streaming: ERROR: +(?<error>can no longer (?:access|get changes from) replication slot "(?<slot>[^"]+)")'
    event: replication.slot_lost
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not start WAL streaming: ERROR:  can no longer access replication slot "pg1"', fields: {error: 'can no longer access replication slot "pg1"', slot: 'pg1'}}
  - id: start_ahead
    meaning: The standby has more WAL than the server that it is trying to follow.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: 'could not start WAL streaming: ERROR: +requested starting point (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) is ahead of the WAL flush position of this server (?<end_lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: replication.ahead
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not start WAL streaming: ERROR:  requested starting point 0/5000000 is ahead of the WAL flush position of this server 0/4015E88', fields: {lsn: '0/5000000', end_lsn: '0/4015E88'}}
  - id: start_not_in_history
    meaning: The standby has WAL past the point where its upstream left that timeline, so it has diverged.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: 'could not start WAL streaming: ERROR: +requested starting point (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) on timeline (?<old_timeline>\d+) is not in this server\''s history'
    event: timeline.diverged
    set: {reason: not_in_history}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not start WAL streaming: ERROR:  requested starting point 0/5000000 on timeline 1 is not in this server''s history', fields: {lsn: '0/5000000', old_timeline: '1', reason: not_in_history}}
  - id: start_wal_removed
    meaning: The upstream has already removed WAL that this server needs.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: 'could not start WAL streaming: ERROR: +requested WAL segment (?<segment>[0-9A-F]{24}) has already been removed'
    event: replication.wal_missing
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not start WAL streaming: ERROR:  requested WAL segment 000000010000000000000003 has already been removed', fields: {segment: '000000010000000000000003'}}
  - id: upstream_lacks_history
    meaning: The upstream lacks a timeline history file, so no standby that needs it can stream.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: 'could not receive timeline history file from the primary server: (?<error>ERROR: +could not open file "(?<path>[^"]+)": No such file or directory)'
    event: replication.broken
    set: {reason: no_history}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not receive timeline history file from the primary server: ERROR:  could not open file "pg_wal/00000003.history": No such file or directory', fields: {error: 'ERROR:  could not open file "pg_wal/00000003.history": No such file or directory', path: 'pg_wal/00000003.history', reason: no_history}}
  - id: could_not_start_streaming
    meaning: A replication command that the standby sent to its upstream failed, so it is not streaming.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: 'could not (?:start WAL streaming|receive (?:database system identifier and timeline ID from|timeline history file from) the primary server|end WAL streaming|send end-of-streaming): ?(?<error>.+)'
    event: replication.broken
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not start WAL streaming: ERROR:  unrecognized timeline', fields: {error: 'ERROR:  unrecognized timeline', reason: other}}
  - id: terminating_walreceiver_admin
    meaning: The standby stopped its WAL receiver because of a promotion, a shutdown or a change of upstream.
    versions: '13-19'
    origin: walreceiver.c
    pattern: 'terminating walreceiver process due to administrator command'
    event: replication.receiver_stopped
    set: {reason: admin}
    examples:
      - {line: '2026-11-23 01:56:28.789 UTC [42] FATAL:  terminating walreceiver process due to administrator command', fields: {reason: admin}, real: true}
  - id: terminating_walreceiver_timeout
    meaning: 'The standby heard nothing from its upstream for wal_receiver_timeout: the network or the upstream is not responding.'
    versions: '13-19'
    origin: walreceiver.c
    pattern: 'terminating walreceiver due to timeout'
    event: replication.receiver_stopped
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  terminating walreceiver due to timeout', fields: {reason: timeout}}
  - id: walreceiver_shutdown
    meaning: The upstream or slot was changed, so the WAL receiver starts over.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '(?<error>WAL receiver process shutdown requested)'
    event: replication.receiver_stopped
    set: {reason: other}
    examples:
      - {line: '2026-11-23 01:29:14.527 UTC [38] LOG:  WAL receiver process shutdown requested', fields: {error: 'WAL receiver process shutdown requested', reason: other}, real: true}

  # Replication, seen by the upstream
  - id: terminating_walsender_timeout
    meaning: A standby did not answer for wal_sender_timeout.
    versions: '13-19'
    origin: walsender.c
    pattern: 'terminating walsender process due to replication timeout'
    event: replication.sender_stopped
    set: {reason: timeout}
    examples:
      - {line: '2026-11-23 01:43:33.980 UTC [151] LOG:  terminating walsender process due to replication timeout', fields: {reason: timeout}, real: true}
  - id: terminating_walsender_shutdown
    meaning: The server shut down without waiting any longer for a standby or subscriber to receive its WAL.
    versions: '>=19'
    origin: walsender.c
    pattern: 'terminating walsender process due to replication shutdown timeout'
    event: replication.sender_stopped
    set: {reason: shutdown}
    examples:
      - {line: '2026-11-23 01:18:14.626 UTC [60] WARNING:  terminating walsender process due to replication shutdown timeout', fields: {reason: shutdown}}
  - id: terminating_walsender_promotion
    meaning: A cascading standby is cut off because its upstream was promoted.
    versions: '13-19'
    origin: walsender.c
    pattern: 'terminating walsender process after promotion'
    event: replication.sender_stopped
    set: {reason: promotion}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  terminating walsender process after promotion', fields: {reason: promotion}}
  - id: eof_standby
    meaning: A standby dropped its connection.
    versions: '13-19'
    origin: walsender.c
    pattern: '(?<error>unexpected EOF on standby connection)'
    event: replication.sender_stopped
    set: {reason: other}
    examples:
      - {line: '2026-11-23 01:53:38.213 UTC [67] LOG:  unexpected EOF on standby connection', fields: {error: 'unexpected EOF on standby connection', reason: other}, real: true}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] LOG:  unexpected EOF on client connection with an open transaction'
  - id: standby_is_sync
    meaning: The named standby is now a synchronous standby.
    versions: '13-19'
    origin: syncrep.c
    pattern: 'standby "(?<members>[^"]+)" is now (?:a|the) synchronous standby with priority \d+'
    event: replication.sync_changed
    set: {reason: joined}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  standby "pg2" is now a synchronous standby with priority 1', fields: {members: 'pg2', reason: joined}}
  - id: standby_is_quorum
    meaning: A standby counts for the quorum of synchronous commits.
    versions: '13-19'
    origin: syncrep.c
    pattern: 'standby "(?<members>[^"]+)" is now a candidate for quorum synchronous standby'
    event: replication.sync_changed
    set: {reason: joined, mode: quorum}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  standby "pg2" is now a candidate for quorum synchronous standby', fields: {members: 'pg2', reason: joined, mode: quorum}}
  - id: sync_wait_cancelled
    meaning: A commit's wait for a synchronous standby was cancelled; the transaction is committed here but may not be on any standby.
    versions: '13-19'
    origin: syncrep.c
    pattern: 'canceling wait for synchronous replication due to user request'
    event: replication.sync_missing
    set: {reason: cancelled}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] WARNING:  canceling wait for synchronous replication due to user request', fields: {reason: cancelled}}
  - id: sync_wait_terminated
    meaning: The session was ended while its commit waited for a standby; the commit may be on this server only.
    versions: '13-19'
    origin: syncrep.c
    pattern: 'canceling the wait for synchronous replication and terminating connection due to administrator command'
    event: replication.sync_missing
    set: {reason: terminated}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] WARNING:  canceling the wait for synchronous replication and terminating connection due to administrator command', fields: {reason: terminated}}
  - id: wal_segment_removed
    meaning: A standby or another consumer asked for WAL that this server has already removed.
    versions: '13-19'
    origin: xlogreader.c, walsender.c
    pattern: 'requested WAL segment (?<segment>[0-9A-F]{24}) has already been removed'
    event: replication.wal_missing
    set: {role: upstream}
    examples:
      - {line: '2026-11-23 01:37:30.404 UTC [82] ERROR:  requested WAL segment 000000010000000000000003 has already been removed', fields: {segment: '000000010000000000000003', role: upstream}, real: true}
      - {line: '2020-12-28 11:01:35 CET [1077-1] 10.10.11.5(29310) replicator@[unknown] ERROR:  requested WAL segment 00000004000000000000000B has already been removed', fields: {segment: 00000004000000000000000B, role: upstream, peer: 10.10.11.5}, real: true}
  - id: wal_segment_removed_de
    meaning: A standby or another consumer asked for WAL that this server has already removed.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'das angeforderte WAL-Segment (?<segment>[0-9A-F]{24}) wurde schon entfernt$'
    event: replication.wal_missing
    set: {role: upstream}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FEHLER:  das angeforderte WAL-Segment 000000010000000000000003 wurde schon entfernt', fields: {segment: '000000010000000000000003', role: upstream}}
  - id: wal_segment_removed_ru
    meaning: A standby or another consumer asked for WAL that this server has already removed.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'запрошенный сегмент WAL (?<segment>[0-9A-F]{24}) уже удалён$'
    event: replication.wal_missing
    set: {role: upstream}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ОШИБКА:  запрошенный сегмент WAL 000000010000000000000003 уже удалён', fields: {segment: '000000010000000000000003', role: upstream}}
  - id: wal_segment_removed_fr
    meaning: A standby or another consumer asked for WAL that this server has already removed.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'le segment demandé du journal de transaction, (?<segment>[0-9A-F]{24}), a déjà été supprimé$'
    event: replication.wal_missing
    set: {role: upstream}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ERREUR:  le segment demandé du journal de transaction, 000000010000000000000003, a déjà été supprimé', fields: {segment: '000000010000000000000003', role: upstream}}
  - id: wal_segment_removed_es
    meaning: A standby or another consumer asked for WAL that this server has already removed.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'el segmento de WAL solicitado (?<segment>[0-9A-F]{24}) ya ha sido eliminado$'
    event: replication.wal_missing
    set: {role: upstream}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ERROR:  el segmento de WAL solicitado 000000010000000000000003 ya ha sido eliminado', fields: {segment: '000000010000000000000003', role: upstream}}
  - id: wal_segment_removed_it
    meaning: A standby or another consumer asked for WAL that this server has already removed.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'il segmento WAL richiesto (?<segment>[0-9A-F]{24}) è (?:stato già|già stato) rimosso$'
    event: replication.wal_missing
    set: {role: upstream}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ERRORE:  il segmento WAL richiesto 000000010000000000000003 è stato già rimosso', fields: {segment: '000000010000000000000003', role: upstream}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] ERRORE:  il segmento WAL richiesto 000000010000000000000003 è già stato rimosso', fields: {segment: '000000010000000000000003', role: upstream}}
  - id: wal_segment_removed_ja
    meaning: A standby or another consumer asked for WAL that this server has already removed.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '要求された WAL セグメント (?<segment>[0-9A-F]{24}) はすでに削除されています$'
    event: replication.wal_missing
    set: {role: upstream}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ERROR:  要求された WAL セグメント 000000010000000000000003 はすでに削除されています', fields: {segment: '000000010000000000000003', role: upstream}}
  - id: wal_segment_removed_zh_cn
    meaning: A standby or another consumer asked for WAL that this server has already removed.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '请求的 WAL 段 (?<segment>[0-9A-F]{24}) 已删除$'
    event: replication.wal_missing
    set: {role: upstream}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 错误:  请求的 WAL 段 000000010000000000000003 已删除', fields: {segment: '000000010000000000000003', role: upstream}}
  - id: start_ahead_of_flush
    meaning: A standby has more WAL than this server.
    versions: '13-19'
    origin: walsender.c
    pattern: 'requested starting point (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) is ahead of the WAL flush position of this server (?<end_lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: replication.ahead
    set: {role: upstream}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  requested starting point 0/4015EB0 is ahead of the WAL flush position of this server 0/4015E88', fields: {lsn: '0/4015EB0', end_lsn: '0/4015E88', role: upstream}}
  - id: start_not_in_this_history
    meaning: A standby asks for WAL of an old timeline from beyond the point where this server left it; the standby diverged, not this server.
    versions: '13-19'
    origin: walsender.c
    pattern: 'requested starting point (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) on timeline (?<timeline>\d+) is not in this server\''s history'
    event: replication.ahead
    set: {role: upstream}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  requested starting point 0/4015EB0 on timeline 2 is not in this server''s history', fields: {lsn: '0/4015EB0', timeline: '2', role: upstream}}
  - id: slot_not_exist
    meaning: A replication slot that was asked for does not exist on this server. This is normal for a few seconds after a failover.
    versions: '13-19'
    origin: slot.c
    pattern: 'replication slot "(?<slot>[^"]+)" does not exist'
    event: replication.slot_changed
    set: {reason: missing}
    examples:
      - {line: '2026-11-23 01:44:04.024 UTC [80] ERROR:  replication slot "pg1" does not exist', fields: {slot: 'pg1', reason: missing}, real: true}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] ERROR:  relation "replication slot" does not exist'
  - id: slot_active
    meaning: The replication slot is in use by another connection, usually an older one.
    versions: '13-19'
    origin: slot.c
    pattern: 'replication slot "(?<slot>[^"]+)" is (?:already )?active for PID (?<pid>\d+)'
    event: replication.slot_changed
    set: {reason: active}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  replication slot "pg1" is active for PID 4711', fields: {slot: 'pg1', pid: '4711', reason: active}}
  - id: slot_exists
    meaning: The replication slot already exists.
    versions: '13-19'
    origin: slot.c
    pattern: 'replication slot "[^"]+" already exists'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  replication slot "pg1" already exists'}
  - id: slots_all_used
    meaning: All replication slots are in use (max_replication_slots).
    versions: '13-19'
    origin: slot.c
    pattern: '(?<error>all replication slots are in use)'
    event: replication.slot_changed
    set: {reason: failed}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  all replication slots are in use', fields: {error: 'all replication slots are in use', reason: failed}}
  - id: slot_invalidated
    meaning: PostgreSQL invalidated a replication slot, so its standby or consumer can no longer use it; the DETAIL line says why.
    versions: '>=16'
    origin: slot.c
    pattern: 'invalidating obsolete replication slot "(?<slot>[^"]+)"'
    event: replication.slot_lost
    set: {role: upstream}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  invalidating obsolete replication slot "pg1"', fields: {slot: 'pg1', role: upstream}}
  - id: slot_invalidated_15
    meaning: PostgreSQL invalidated a replication slot that exceeded max_slot_wal_keep_size; its standby can catch up only from a WAL archive.
    versions: '13-15'
    origin: slot.c
    pattern: 'invalidating slot "(?<slot>[^"]+)" because its restart_lsn (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) exceeds max_slot_wal_keep_size'
    event: replication.slot_lost
    set: {role: upstream}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  invalidating slot "pg1" because its restart_lsn 0/4015EB0 exceeds max_slot_wal_keep_size', fields: {slot: 'pg1', lsn: '0/4015EB0', role: upstream}}
  - id: slot_unusable
    meaning: A standby or another consumer tried to use a replication slot that was invalidated.
    versions: '13-19'
    origin: slot.c, logical.c
    pattern: 'can no longer (?:access|get changes from) replication slot "(?<slot>[^"]+)"'
    event: replication.slot_lost
    set: {role: upstream}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  can no longer access replication slot "pg1"', fields: {slot: 'pg1', role: upstream}}
  - id: slot_terminating_process
    meaning: PostgreSQL is terminating the process that uses a replication slot so that it can invalidate the slot.
    versions: '13-19'
    origin: slot.c
    pattern: 'terminating process \d+ to release replication slot "[^"]+"'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  terminating process 4711 to release replication slot "pg1"'}
  - id: slot_acquired
    meaning: A standby or another consumer acquired or released a replication slot.
    versions: '13-19'
    origin: slot.c
    pattern: '(?:acquired|released) (?:physical|logical) replication slot "'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  acquired physical replication slot "pg2"'}
  - id: replication_command
    meaning: A standby or a backup tool sent a replication command.
    versions: '13-19'
    origin: walsender.c
    pattern: 'received replication command: '
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  received replication command: IDENTIFY_SYSTEM'}
  - id: recovery_conflict_statement
    meaning: A query on a standby was cancelled because it held up replay.
    versions: '13-19'
    origin: postgres.c
    pattern: 'canceling statement due to conflict with recovery'
    event: replication.conflict
    set: {reason: statement}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  canceling statement due to conflict with recovery', fields: {reason: statement}}
  - id: recovery_conflict_session
    meaning: A session on a standby was ended because it held up replay.
    versions: '13-19'
    origin: postgres.c
    pattern: 'terminating connection due to conflict with recovery'
    event: server.ended_session
    set: {reason: conflict}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  terminating connection due to conflict with recovery', fields: {reason: conflict}}
  - id: recovery_still_waiting
    meaning: Replay waits for a query on the standby.
    versions: '>=14'
    origin: standby.c
    pattern: 'recovery still waiting after (?<duration_ms>\d+\.\d+) ms: (?:recovery conflict on )?(?<reason>\S.*)'
    event: replication.conflict
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  recovery still waiting after 1000.123 ms: recovery conflict on snapshot', fields: {duration_ms: '1000.123', reason: snapshot}}
  - id: recovery_finished_waiting
    meaning: WAL replay continues after waiting for a conflicting query on the standby.
    versions: '>=14'
    origin: standby.c
    pattern: 'recovery finished waiting after '
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  recovery finished waiting after 2012.443 ms: recovery conflict on snapshot'}

  # Sessions cut or turned away
  - id: session_crash
    meaning: PostgreSQL ended this session because another of its processes crashed.
    versions: '13-19'
    origin: postgres.c
    pattern: 'terminating connection because of crash of another server process'
    event: server.ended_session
    set: {reason: crash}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] WARNING:  terminating connection because of crash of another server process', fields: {reason: crash}}
  - id: session_admin
    meaning: This session was ended by a fast shutdown or by pg_terminate_backend.
    versions: '13-19'
    origin: postgres.c
    pattern: 'terminating connection due to administrator command'
    event: server.ended_session
    set: {reason: admin}
    examples:
      - {line: '2026-11-23 01:43:19.908 UTC [64] FATAL:  terminating connection due to administrator command', fields: {reason: admin}, real: true}
  - id: session_immediate
    meaning: PostgreSQL ended this session because of an immediate shutdown.
    versions: '>=14'
    origin: postgres.c
    pattern: 'terminating connection due to immediate shutdown command'
    event: server.ended_session
    set: {reason: immediate}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] WARNING:  terminating connection due to immediate shutdown command', fields: {reason: immediate}}
  - id: session_postmaster_exit
    meaning: This session ended because PostgreSQL's main process exited unexpectedly.
    versions: '13-19'
    origin: latch.c
    pattern: 'terminating connection due to unexpected postmaster exit'
    event: server.ended_session
    set: {reason: postmaster_exit}
    examples:
      - {line: '2026-11-23 01:41:28.958 UTC [107] FATAL:  terminating connection due to unexpected postmaster exit', fields: {reason: postmaster_exit}, real: true}
  - id: session_timeout
    meaning: A session was idle for too long, or a transaction took too long.
    versions: '13-19'
    origin: postgres.c
    pattern: 'terminating connection due to (?:idle-in-transaction|idle-session|transaction) timeout'
    event: server.ended_session
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  terminating connection due to idle-in-transaction timeout', fields: {reason: timeout}}
  - id: worker_terminated
    meaning: A background process stops.
    versions: '13-19'
    origin: postgres.c
    pattern: 'terminating (?:background worker "[^"]*"|autovacuum process|logical replication worker|logical replication apply worker|replication slot synchronization worker)'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  terminating background worker "parallel worker" due to administrator command'}
  - id: starting_up
    meaning: A client was turned away because PostgreSQL is still starting or recovering.
    versions: '13-19'
    origin: postmaster.c, backend_startup.c
    pattern: 'the database system is starting up'
    event: server.refused_session
    set: {reason: starting_up}
    examples:
      - {line: '2026-11-23 01:31:23.417 UTC [40] FATAL:  the database system is starting up', fields: {reason: starting_up}, real: true}
  - id: not_accepting
    meaning: A client was turned away because the standby has not reached a consistent state yet, or hot_standby is off.
    versions: '>=14'
    origin: postmaster.c, backend_startup.c
    pattern: 'the database system is not (?:yet )?accepting connections'
    event: server.refused_session
    set: {reason: not_accepting}
    examples:
      - {line: '2026-11-23 01:30:43.261 UTC [77] FATAL:  the database system is not yet accepting connections', fields: {reason: not_accepting}, real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  the database system is not accepting connections', fields: {reason: not_accepting}}
  - id: system_shutting_down
    meaning: A client was turned away because PostgreSQL is shutting down.
    versions: '13-19'
    origin: postmaster.c, backend_startup.c
    pattern: 'the database system is shutting down'
    event: server.refused_session
    set: {reason: shutting_down}
    examples:
      - {line: '2026-11-23 01:43:19.961 UTC [72] FATAL:  the database system is shutting down', fields: {reason: shutting_down}, real: true}
  - id: in_recovery_mode
    meaning: A client was turned away because PostgreSQL is recovering from a crash.
    versions: '13-19'
    origin: postmaster.c, backend_startup.c
    pattern: 'the database system is in recovery mode'
    event: server.refused_session
    set: {reason: recovery}
    examples:
      - {line: '2026-11-23 01:31:36.940 UTC [73] FATAL:  the database system is in recovery mode', fields: {reason: recovery}, real: true}
  - id: read_only_transaction
    meaning: 'PostgreSQL refused a write: it is a standby, its promotion has not finished, or the session is read-only.'
    versions: '13-19'
    origin: utility.c
    pattern: 'cannot execute (?<action>[A-Za-z_][\w() ]{0,60}?) in a read-only transaction'
    event: server.refused_write
    examples:
      - {line: '2026-11-23 01:19:26.795 UTC [84] ERROR:  cannot execute INSERT in a read-only transaction', fields: {action: 'INSERT'}, real: true}
  - id: read_only_transaction_de
    meaning: 'PostgreSQL refused a write: it is a standby, its promotion has not finished, or the session is read-only.'
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: '(?<action>[A-Za-z_][\w() ]{0,60}?) kann nicht in einer Read-Only-Transaktion ausgeführt werden$'
    contains: ' kann nicht in einer Read-Only-Transaktion '
    event: server.refused_write
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FEHLER:  INSERT kann nicht in einer Read-Only-Transaktion ausgeführt werden', fields: {action: 'INSERT'}}
  - id: read_only_transaction_ru
    meaning: 'PostgreSQL refused a write: it is a standby, its promotion has not finished, or the session is read-only.'
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'в транзакции в режиме "только чтение" нельзя выполнить (?<action>[A-Za-z_][\w() ]{0,60}?)$'
    event: server.refused_write
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ОШИБКА:  в транзакции в режиме "только чтение" нельзя выполнить INSERT', fields: {action: 'INSERT'}}
  - id: read_only_transaction_fr
    meaning: 'PostgreSQL refused a write: it is a standby, its promotion has not finished, or the session is read-only.'
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'ne peut pas exécuter (?<action>[A-Za-z_][\w() ]{0,60}?) dans une transaction en lecture seule$'
    event: server.refused_write
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ERREUR:  ne peut pas exécuter INSERT dans une transaction en lecture seule', fields: {action: 'INSERT'}}
  - id: read_only_transaction_es
    meaning: 'PostgreSQL refused a write: it is a standby, its promotion has not finished, or the session is read-only.'
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'no se puede ejecutar (?<action>[A-Za-z_][\w() ]{0,60}?) en una transacción de sólo lectura$'
    event: server.refused_write
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ERROR:  no se puede ejecutar INSERT en una transacción de sólo lectura', fields: {action: 'INSERT'}}
  - id: read_only_transaction_it
    meaning: 'PostgreSQL refused a write: it is a standby, its promotion has not finished, or the session is read-only.'
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'non è possibile eseguire (?<action>[A-Za-z_][\w() ]{0,60}?) in una transazione (?:a|di) sola lettura$'
    event: server.refused_write
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ERRORE:  non è possibile eseguire INSERT in una transazione a sola lettura', fields: {action: 'INSERT'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] ERRORE:  non è possibile eseguire INSERT in una transazione di sola lettura', fields: {action: 'INSERT'}}
  - id: read_only_transaction_ja
    meaning: 'PostgreSQL refused a write: it is a standby, its promotion has not finished, or the session is read-only.'
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'リードオンリーのトランザクションでは (?<action>[A-Za-z_][\w() ]{0,60}?) を実行できません$'
    event: server.refused_write
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ERROR:  リードオンリーのトランザクションでは INSERT を実行できません', fields: {action: 'INSERT'}}
  - id: read_only_transaction_zh_cn
    meaning: 'PostgreSQL refused a write: it is a standby, its promotion has not finished, or the session is read-only.'
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:不能在只读事务中执行 |不能在一个只读模式的事务中执行)(?<action>[A-Za-z_][\w() ]{0,60}?)$'
    event: server.refused_write
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 错误:  不能在只读事务中执行 INSERT', fields: {action: 'INSERT'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 错误:  不能在一个只读模式的事务中执行INSERT', fields: {action: 'INSERT'}}
  - id: during_recovery
    meaning: PostgreSQL refused a command that is not allowed on a standby.
    versions: '13-19'
    origin: utility.c
    pattern: 'cannot execute (?<action>[A-Za-z_][\w() ]{0,60}?) during recovery'
    event: server.refused_write
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  cannot execute VACUUM during recovery', fields: {action: 'VACUUM'}}
  - id: write_mode_refused
    meaning: A session asked for write access, but PostgreSQL is in recovery and read-only.
    versions: '13-19'
    origin: varsup.c, variable.c
    pattern: 'cannot (?<action>assign TransactionIds|set transaction read-write mode) during recovery'
    event: server.refused_write
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  cannot set transaction read-write mode during recovery', fields: {action: 'set transaction read-write mode'}}
  - id: recovery_in_progress
    meaning: A function was called that cannot run while PostgreSQL is in recovery.
    versions: '13-19'
    origin: xlogfuncs.c
    pattern: 'recovery is in progress$'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  recovery is in progress'}
  - id: too_many_clients
    meaning: All connections are in use (max_connections); new clients are turned away.
    versions: '13-19'
    origin: proc.c
    pattern: 'sorry, too many clients already'
    event: fault.connections_exhausted
    set: {reason: clients}
    examples:
      - {line: '2026-11-23 01:32:09.765 UTC [104] FATAL:  sorry, too many clients already', fields: {reason: clients}, real: true}
  - id: slots_reserved
    meaning: All connections for ordinary clients are in use; new ones are turned away.
    versions: '"roles" since 16'
    origin: postinit.c
    pattern: 'remaining connection slots are reserved for (?:roles with|non-replication superuser connections)'
    event: fault.connections_exhausted
    set: {reason: reserved}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  remaining connection slots are reserved for roles with the SUPERUSER attribute', fields: {reason: reserved}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  remaining connection slots are reserved for roles with privileges of the "pg_use_reserved_connections" role', fields: {reason: reserved}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  remaining connection slots are reserved for non-replication superuser connections', fields: {reason: reserved}}
  - id: too_many_walsenders
    meaning: A standby or a backup was turned away because all max_wal_senders connections are in use.
    versions: 'quotes since 17'
    origin: walsender.c, proc.c
    pattern: 'number of requested standby connections exceeds "?(?<setting>max_wal_senders)"? \(currently (?<value>\d+)\)'
    event: fault.configuration
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  number of requested standby connections exceeds "max_wal_senders" (currently 10)', fields: {setting: max_wal_senders, value: '10'}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  number of requested standby connections exceeds max_wal_senders (currently 10)', fields: {setting: max_wal_senders, value: '10'}}
  - id: too_many_for_role
    meaning: A role has used up its own connection limit.
    versions: '13-19'
    origin: miscinit.c
    pattern: 'too many connections for role "(?<user>[^"]+)"'
    event: fault.connections_exhausted
    set: {reason: user}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  too many connections for role "app"', fields: {user: app, reason: user}}
  - id: too_many_for_database
    meaning: A database has used up its own connection limit.
    versions: '13-19'
    origin: postinit.c
    pattern: 'too many connections for database "(?<database>[^"]+)"'
    event: fault.connections_exhausted
    set: {reason: clients}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  too many connections for database "shop"', fields: {database: shop, reason: clients}}
  - id: no_hba
    meaning: pg_hba.conf does not let a node or client in.
    versions: '13-19'
    origin: auth.c
    pattern: '(?:no pg_hba\.conf entry for (?:replication connection from )?|pg_hba\.conf rejects (?:replication )?connection for )host "(?<host>[^"]+)", user "(?<user>[^"]+)"'
    event: fault.authentication
    set: {reason: hba}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  no pg_hba.conf entry for replication connection from host "192.168.100.9", user "replicator", no encryption', fields: {host: '192.168.100.9', user: replicator, reason: hba}}
  - id: password_failed
    meaning: A login failed because the password was wrong.
    versions: '13-19'
    origin: auth.c
    pattern: 'password authentication failed for user "(?<user>[^"]+)"'
    event: fault.authentication
    set: {reason: password}
    examples:
      - {line: '2026-11-23 01:47:17.268 UTC [95] FATAL:  password authentication failed for user "postgres"', fields: {user: postgres, reason: password}, real: true}
  - id: authentication_failed
    meaning: A client failed to authenticate.
    versions: '13-19'
    origin: auth.c
    pattern: '(?<error>(?:Peer|Ident|LDAP|PAM|RADIUS|GSSAPI|SSPI|certificate|BSD|"trust"|OAuth bearer|MD5|SCRAM) authentication failed) for user "(?<user>[^"]+)"'
    event: fault.authentication
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  Peer authentication failed for user "postgres"', fields: {error: 'Peer authentication failed', user: postgres, reason: other}}
  - id: certificate_missing
    meaning: pg_hba.conf asks this client for a certificate, and it sent none that is valid.
    versions: '13-19'
    origin: auth.c
    pattern: '(?<error>connection requires a valid client certificate)'
    event: fault.authentication
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  connection requires a valid client certificate', fields: {reason: other, error: connection requires a valid client certificate}}
  - id: role_refused
    meaning: The role does not exist or may not log in.
    versions: '13-19'
    origin: miscinit.c
    pattern: 'role "(?<user>[^"]+)" (?:does not exist|is not permitted to log in)'
    event: fault.authentication
    set: {reason: role}
    levels: [FATAL]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  role "replicator" does not exist', fields: {user: replicator, reason: role}}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] ERROR:  role "app" does not exist'
  - id: role_not_replication
    meaning: The role lacks the REPLICATION privilege.
    versions: 'new words since 16'
    origin: postinit.c
    pattern: '(?:must be superuser or replication role to start walsender|permission denied to start WAL sender)'
    event: fault.authentication
    set: {reason: role}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  must be superuser or replication role to start walsender', fields: {reason: role}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  permission denied to start WAL sender', fields: {reason: role}}
  - id: database_unknown
    meaning: A client tried to connect to a database that does not exist.
    versions: '13-19'
    origin: postinit.c
    pattern: '(?<error>database "(?<database>[^"]+)" does not exist)'
    event: fault.other
    set: {reason: no_database}
    levels: [FATAL]
    examples:
      - {line: '2026-11-23 01:47:32.267 UTC [101] FATAL:  database "nosuchdb" does not exist', fields: {reason: no_database, database: nosuchdb, error: 'database "nosuchdb" does not exist'}, real: true}
    near_misses:
      - '2026-11-23 01:47:32.267 UTC [101] ERROR:  database "nosuchdb" does not exist'
  - id: database_closed
    meaning: A client was turned away because the database is set to accept no connections (ALLOW_CONNECTIONS false).
    versions: '13-19'
    origin: postinit.c
    pattern: '(?<error>database "(?!template0")(?<database>[^"]+)" is not currently accepting connections)'
    event: fault.other
    examples:
      - {line: '2026-11-23 01:47:32.267 UTC [101] FATAL:  database "shop" is not currently accepting connections', fields: {database: shop, error: 'database "shop" is not currently accepting connections'}}
  - id: database_missing
    meaning: A database that was asked for does not exist, does not accept connections or is in use.
    versions: '13-19'
    origin: postinit.c
    pattern: 'database "[^"]+" (?:does not exist|is not currently accepting connections|is being)'
    examples:
      - {line: '2026-11-23 01:47:32.267 UTC [101] ERROR:  database "nosuchdb" does not exist'}
      - {line: '2026-11-23 01:47:32.267 UTC [101] FATAL:  database "template0" is not currently accepting connections'}

  # Resources
  - id: no_shared_memory
    meaning: PostgreSQL cannot start because it cannot get its shared memory or semaphores.
    versions: '13-19'
    origin: sysv_shmem.c
    pattern: 'could not (?:map anonymous shared memory|create shared memory segment|create semaphores): (?<error>.+)'
    event: server.start_failed
    set: {reason: memory}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not map anonymous shared memory: Cannot allocate memory', fields: {error: 'Cannot allocate memory', reason: memory}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not create semaphores: No space left on device', fields: {error: 'No space left on device', reason: memory}}
  - id: shared_memory_gone
    meaning: A new session failed because PostgreSQL's file in /dev/shm was removed or cannot be opened.
    versions: '13-19'
    origin: dsm_impl.c
    pattern: '(?<error>could not open shared memory segment "[^"]+": (?:No such file or directory|Permission denied))'
    levels: [FATAL]
    event: fault.other
    set: {reason: shared_memory}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not open shared memory segment "/PostgreSQL.42": No such file or directory', fields: {error: 'could not open shared memory segment "/PostgreSQL.42": No such file or directory', reason: shared_memory}}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not open shared memory segment "/PostgreSQL.42": No such file or directory'
  - id: shared_memory_full
    meaning: PostgreSQL could not get more shared memory because /dev/shm is too small, as it often is in containers.
    versions: '13-19'
    origin: dsm_impl.c
    pattern: 'could not resize shared memory segment "(?<path>[^"]+)" to \d+ bytes: (?<error>No space left on device)'
    event: fault.out_of_memory
    set: {reason: shared_memory}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not resize shared memory segment "/PostgreSQL.1804289383" to 16777216 bytes: No space left on device', fields: {path: '/PostgreSQL.1804289383', error: 'No space left on device', reason: shared_memory}}
  - id: disk_full
    meaning: PostgreSQL could not write a file because the disk is full. If the file is WAL, PostgreSQL crashes.
    versions: '13-19'
    origin: md.c, xlog.c, fd.c
    pattern: 'could not [^"]{1,60}"(?<path>[^"]+)"[^"]*: (?<error>No space left on device|Disk quota exceeded)'
    event: fault.disk_full
    examples:
      - {line: '2026-11-23 01:30:19.185 UTC [69] ERROR:  could not extend file "base/5/16403": No space left on device', fields: {path: 'base/5/16403', error: 'No space left on device'}, real: true}
      - {line: '2026-11-23 01:30:43.056 UTC [46] LOG:  could not write to file "pg_replslot/pg2/state.tmp": No space left on device', fields: {path: 'pg_replslot/pg2/state.tmp', error: 'No space left on device'}, real: true}
      - {line: '2026-11-23 01:30:43.056 UTC [46] PANIC:  could not write to file "pg_logical/replorigin_checkpoint.tmp": No space left on device', fields: {path: 'pg_logical/replorigin_checkpoint.tmp', error: 'No space left on device'}, real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] PANIC:  could not write to file "pg_wal/xlogtemp.30": No space left on device', fields: {path: 'pg_wal/xlogtemp.30', error: 'No space left on device'}}
  - id: disk_full_short_write
    meaning: PostgreSQL could not extend a file because the disk is full.
    versions: '13-19'
    origin: md.c
    pattern: 'could not extend file "(?<path>[^"]+)"(?: with FileFallocate\(\))?: (?<error>wrote only \d+ of \d+ bytes)'
    event: fault.disk_full
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not extend file "base/5/16403": wrote only 4096 of 8192 bytes at block 1201', fields: {path: 'base/5/16403', error: 'wrote only 4096 of 8192 bytes'}}
  - id: disk_full_no_path
    meaning: PostgreSQL could not write because the disk is full.
    versions: '13-19'
    origin: xlog.c, copyto.c
    pattern: 'could not [^"]{1,120}: (?<error>No space left on device|Disk quota exceeded)'
    event: fault.disk_full
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] PANIC:  could not write to log file 000000010000000000000003 at offset 8192, length 8192: No space left on device', fields: {error: 'No space left on device'}}
  - id: disk_full_translated
    meaning: PostgreSQL could not write a file because the disk is full. If the file is WAL, PostgreSQL crashes.
    versions: '13-19'
    origin: md.c, xlog.c, fd.c; po/*.po of glibc
    pattern: '(?:[^"\n]{1,100}?(?:"|»|« ?)(?<path>[^"\n]{1,200}?)(?:"|«| ?»)[^\n]{0,100}|[^\n]{1,200}): (?<error>Auf dem Gerät ist kein Speicherplatz mehr verfügbar|На устройстве не осталось свободного места|Aucun espace disponible sur le périphérique|No queda espacio en el dispositivo|Spazio esaurito sul device|デバイスに空き領域がありません|设备上没有空间)$'
    contains:
      - 'Auf dem Gerät ist kein Speicherplatz mehr verfügbar'
      - 'На устройстве не осталось свободного места'
      - 'Aucun espace disponible sur le périphérique'
      - 'No queda espacio en el dispositivo'
      - 'Spazio esaurito sul device'
      - 'デバイスに空き領域がありません'
      - '设备上没有空间'
    event: fault.disk_full
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] PANIC:  n''a pas pu écrire dans le fichier « pg_wal/xlogtemp.33 » : Aucun espace disponible sur le périphérique', fields: {path: 'pg_wal/xlogtemp.33', error: 'Aucun espace disponible sur le périphérique'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FEHLER:  konnte Datei »base/5/16403« nicht erweitern: Auf dem Gerät ist kein Speicherplatz mehr verfügbar', fields: {path: 'base/5/16403', error: 'Auf dem Gerät ist kein Speicherplatz mehr verfügbar'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] ОШИБКА:  не удалось расширить файл "base/5/16403": На устройстве не осталось свободного места', fields: {path: 'base/5/16403', error: 'На устройстве не осталось свободного места'}}
  - id: init_file_not_written
    meaning: A session could not start because PostgreSQL could not write its catalogue cache file, as happens on a full disk.
    versions: '13-19'
    origin: relcache.c
    pattern: '(?<error>could not write init file(?:: .+)?)'
    event: fault.other
    examples:
      - {line: '2026-11-23 01:30:42.576 UTC [71] FATAL:  could not write init file', fields: {error: 'could not write init file'}, real: true}
  - id: could_not_fork_memory
    meaning: PostgreSQL could not start a new process because there is not enough memory.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'could not fork (?:new process for connection|\S.{0,60} process): (?<error>Cannot allocate memory)'
    event: fault.out_of_memory
    set: {reason: fork}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  could not fork new process for connection: Cannot allocate memory', fields: {error: 'Cannot allocate memory', reason: fork}}
  - id: could_not_fork
    meaning: The operating system did not let PostgreSQL start a new process.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'could not fork (?:new process for connection|\S.{0,60} process): (?<error>.+)'
    event: fault.file_descriptors
    set: {reason: processes}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  could not fork new process for connection: Resource temporarily unavailable', fields: {error: 'Resource temporarily unavailable', reason: processes}}
  - id: out_of_memory
    meaning: PostgreSQL ran out of memory.
    versions: '13-19'
    origin: mcxt.c, aset.c
    pattern: 'out of memory$'
    event: fault.out_of_memory
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  out of memory'}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] ERROR:  out of shared memory'
  - id: out_of_shared_memory
    meaning: PostgreSQL ran out of shared memory, usually because the lock table (sized by max_locks_per_transaction) is full.
    versions: '13-19'
    origin: lock.c
    pattern: 'out of shared memory$'
    event: fault.out_of_memory
    set: {reason: shared_memory}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  out of shared memory', fields: {reason: shared_memory}}
  - id: too_many_files
    meaning: PostgreSQL or the host has reached its limit of open files.
    versions: '13-19'
    origin: fd.c
    pattern: '(?<error>out of file descriptors: .+|could not .{1,200}: Too many open files(?: in system)?)'
    event: fault.file_descriptors
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  out of file descriptors: Too many open files; release and retry', fields: {error: 'out of file descriptors: Too many open files; release and retry'}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not open file "base/5/16403": Too many open files', fields: {error: 'could not open file "base/5/16403": Too many open files'}}
  - id: wraparound
    meaning: PostgreSQL refuses writes to prevent transaction ID wraparound, until VACUUM has frozen old rows.
    versions: '13-19'
    origin: varsup.c
    pattern: '(?<error>database is not accepting commands (?:to avoid wraparound|that assign new|that generate new).*)'
    event: fault.other
    set: {reason: wraparound}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  database is not accepting commands to avoid wraparound data loss in database "shop"', fields: {error: 'database is not accepting commands to avoid wraparound data loss in database "shop"', reason: wraparound}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  database is not accepting commands that generate new MultiXactIds to avoid wraparound data loss in database "shop"', fields: {error: 'database is not accepting commands that generate new MultiXactIds to avoid wraparound data loss in database "shop"', reason: wraparound}}
  - id: multixact_members
    meaning: PostgreSQL refuses to lock rows for several transactions, as foreign keys need, until VACUUM has freed old multixacts.
    versions: '13-18'
    origin: multixact.c
    pattern: '(?<error>multixact "members" limit exceeded)'
    event: fault.other
    set: {reason: wraparound}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  multixact "members" limit exceeded', fields: {error: 'multixact "members" limit exceeded', reason: wraparound}}
  - id: checkpoint_failed
    meaning: A checkpoint failed, so WAL piles up and a restart will take longer. The error before this line gives the reason.
    versions: '13-19'
    origin: checkpointer.c
    pattern: '(?<error>checkpoint request failed)'
    event: fault.other
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  checkpoint request failed', fields: {error: checkpoint request failed}}
  - id: wraparound_near
    meaning: Transaction ID wraparound is near. PostgreSQL still accepts writes, but will refuse them unless VACUUM freezes old rows in time.
    versions: '13-19'
    origin: varsup.c, multixact.c
    pattern: '(?<error>database (?:with OID \d+|"[^"]+") must be vacuumed (?:within|before) .*)'
    event: fault.other
    set: {reason: wraparound_near}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] WARNING:  database "shop" must be vacuumed within 39985967 transactions', fields: {error: 'database "shop" must be vacuumed within 39985967 transactions', reason: wraparound_near}}
  - id: archive_failed
    meaning: WAL cannot be archived, so pg_wal grows until the disk is full.
    versions: '13-19'
    origin: shell_archive.c
    pattern: 'archive command (?:failed with exit code (?<code>\d+)|was terminated by signal (?<signal>\d+))'
    event: fault.archiving
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  archive command failed with exit code 1', fields: {code: '1'}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  archive command was terminated by signal 9: Killed', fields: {signal: '9'}}
  - id: archive_failed_too_often
    meaning: A WAL file could not be archived three times in a row; pg_wal grows until the disk is full.
    versions: '13-19'
    origin: pgarch.c
    pattern: 'archiving (?:write-ahead log file|transaction log file) "(?<segment>[^"]+)" failed too many times'
    event: fault.archiving
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] WARNING:  archiving write-ahead log file "000000020000000000000004" failed too many times, will try again later', fields: {segment: '000000020000000000000004'}}
  - id: archive_not_configured
    meaning: archive_mode is on, but no archive command or library is set.
    versions: '13-19'
    origin: pgarch.c
    pattern: '"?archive_mode"? enabled, yet archiving is not configured'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] WARNING:  archive_mode enabled, yet archiving is not configured'}

  # Damage
  - id: wal_record_damaged
    meaning: WAL is damaged before its end, so recovery cannot go on.
    versions: '13-19'
    origin: xlogreader.c
    pattern: '(?<error>(?:invalid record length|record with incorrect prev-link|unexpected pageaddr|invalid magic number|incorrect resource manager data checksum|invalid resource manager ID|contrecord is requested by|there is no contrecord flag)\b.*)'
    event: fault.data_corrupt
    set: {reason: wal}
    levels: [ERROR, FATAL, PANIC]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  incorrect resource manager data checksum in record at 0/4015EB0', fields: {error: 'incorrect resource manager data checksum in record at 0/4015EB0', reason: wal}}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] LOG:  incorrect resource manager data checksum in record at 0/4015EB0'
  - id: data_corrupt_page
    meaning: A page of a table or index is damaged.
    versions: '13-19'
    origin: bufmgr.c, storage.c
    pattern: '(?<error>invalid page in block \d+ of relation) "?(?<path>[^"\s]+)"?'
    event: fault.data_corrupt
    set: {reason: page}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  invalid page in block 7 of relation base/5/16403', fields: {error: 'invalid page in block 7 of relation', path: 'base/5/16403', reason: page}}
  - id: page_verification_failed
    meaning: The checksum of a page is wrong.
    versions: '13-19'
    origin: bufpage.c
    pattern: '(?<error>page verification failed, calculated checksum \d+ but expected \d+)'
    event: fault.data_corrupt
    set: {reason: page}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] WARNING:  page verification failed, calculated checksum 4711 but expected 815', fields: {error: 'page verification failed, calculated checksum 4711 but expected 815', reason: page}}
  # Before the messages about damaged files: a file that the disk does not deliver may be intact.
  - id: io_error
    meaning: The disk could not be read or written.
    versions: '13-19'
    origin: fd.c
    pattern: '(?<error>could not (?!send|receive|get ).{1,200}: (?:Input/output error|Read-only file system|Stale file handle|Structure needs cleaning|Transport endpoint is not connected))'
    event: fault.other
    set: {reason: storage}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] PANIC:  could not fsync file "base/5/16403": Input/output error', fields: {error: 'could not fsync file "base/5/16403": Input/output error', reason: storage}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] PANIC:  could not open file "pg_wal/000000010000000000000003": Read-only file system', fields: {error: 'could not open file "pg_wal/000000010000000000000003": Read-only file system', reason: storage}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not read block 7 in file "base/5/16403": Input/output error', fields: {error: 'could not read block 7 in file "base/5/16403": Input/output error', reason: storage}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] PANIC:  could not open file "global/pg_control": Input/output error', fields: {error: 'could not open file "global/pg_control": Input/output error', reason: storage}}
  - id: block_unreadable
    meaning: A block cannot be read from disk.
    versions: '13-19'
    origin: md.c
    pattern: '(?<error>could not read blocks? [\d.]+ in file) "(?<path>[^"]+)"'
    event: fault.data_corrupt
    set: {reason: page}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not read block 7 in file "base/5/16403": read only 0 of 8192 bytes', fields: {error: 'could not read block 7 in file', path: 'base/5/16403', reason: page}}
  - id: catalog_damaged
    meaning: 'The database is damaged: its data refers to something that does not exist.'
    versions: '13-19'
    origin: slru.c, heaptoast.c, multixact.c
    pattern: '(?<error>could not access status of transaction \d+|missing chunk number \d+ for toast value \d+.*|unexpected chunk number \d+.*|MultiXactId \d+ has not been created yet.*|MultiXact \d+ (?:with offset \(\d+\) )?has (?:invalid (?:next )?offset|zero members|too many members|offset ).*|xlog flush request \S+ is not satisfied.*)'
    event: fault.data_corrupt
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not access status of transaction 1337', fields: {error: 'could not access status of transaction 1337', reason: other}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  MultiXact 4711 has invalid offset', fields: {error: 'MultiXact 4711 has invalid offset', reason: other}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  MultiXact 4711 with offset (9422) has zero members', fields: {error: 'MultiXact 4711 with offset (9422) has zero members', reason: other}}
  - id: transaction_file_failed
    meaning: A file with the status of transactions cannot be used, so PostgreSQL cannot tell which rows are valid.
    versions: '>=19'
    origin: slru.c
    pattern: '(?<error>could not (?:open|seek in|read from|write to|fsync|close) file "pg_(?:xact|multixact|subtrans|commit_ts)/[^"]+"(?: (?:at|to) offset \d+)?: .+)'
    event: fault.data_corrupt
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not open file "pg_xact/0000": No such file or directory', fields: {error: 'could not open file "pg_xact/0000": No such file or directory', reason: other}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not read from file "pg_multixact/offsets/0000" at offset 8192: read too few bytes', fields: {error: 'could not read from file "pg_multixact/offsets/0000" at offset 8192: read too few bytes', reason: other}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not write to file "pg_subtrans/0000" at offset 8192: wrote too few bytes', fields: {error: 'could not write to file "pg_subtrans/0000" at offset 8192: wrote too few bytes', reason: other}}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not write to file "pg_xact/0000" at offset 8192: No space left on device'
      - '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not open file "pg_xact/0000" for reading: No such file or directory'
  - id: files_damaged
    meaning: A file of the database, such as an index or the map of its tables, is damaged or missing.
    versions: '13-19'
    origin: relmapper.c, nbtpage.c, nbtutils.c, heapam.c
    pattern: '(?<error>could not open relation mapping file "[^"]*"|relation mapping file "[^"]*" contains .*|right sibling''s left-link doesn''t match.*|left link changed unexpectedly in block .*|index "[^"]*" contains (?:unexpected zero|corrupted) page at block \d+|found xmin \d+ from before relfrozenxid \d+)'
    event: fault.data_corrupt
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not open relation mapping file "global/pg_filenode.map": No such file or directory', fields: {error: 'could not open relation mapping file "global/pg_filenode.map"', reason: other}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  index "orders_pkey" contains unexpected zero page at block 7', fields: {error: 'index "orders_pkey" contains unexpected zero page at block 7', reason: other}}
  - id: wal_unreadable
    meaning: A WAL segment cannot be read.
    versions: '13-19'
    origin: xlogrecovery.c, xlogreader.c
    pattern: '(?<error>could not read from (?:WAL|log) segment) (?<segment>[0-9A-F]{24})'
    event: fault.data_corrupt
    set: {reason: wal}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  could not read from WAL segment 000000010000000000000003, LSN 0/3002000, offset 8192: read 0 of 8192', fields: {error: 'could not read from WAL segment', segment: '000000010000000000000003', reason: wal}}
  - id: control_file_damaged
    meaning: PostgreSQL cannot start because its control file, pg_control, is damaged.
    versions: '13-19'
    origin: xlog.c
    pattern: '(?<error>incorrect checksum in control file|invalid data in file "[^"]*pg_control"|calculated CRC checksum does not match value stored in (?:control )?file.*)'
    event: fault.data_corrupt
    set: {reason: control_file}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  incorrect checksum in control file', fields: {error: 'incorrect checksum in control file', reason: control_file}}
  - id: control_file_short
    meaning: PostgreSQL's control file, pg_control, is truncated.
    versions: '13-19'
    origin: controldata_utils.c, xlog.c
    pattern: 'could not read file "(?<path>[^"]*pg_control)": (?<error>read \d+ of \d+)'
    event: fault.data_corrupt
    set: {reason: control_file}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] PANIC:  could not read file "global/pg_control": read 0 of 296', fields: {path: 'global/pg_control', error: 'read 0 of 296', reason: control_file}}
  - id: control_file_missing
    meaning: PostgreSQL cannot open pg_control, postmaster.pid or PG_VERSION in its data directory.
    versions: '13-19'
    origin: xlog.c, miscinit.c
    pattern: 'could not (?:open|read|access) (?:control )?file "(?<path>[^"]*(?:pg_control|postmaster\.pid|PG_VERSION))": (?!Permission denied)(?<error>.+)'
    event: fault.data_lost
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] PANIC:  could not open file "global/pg_control": No such file or directory', fields: {path: 'global/pg_control', error: 'No such file or directory'}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  could not open file "postmaster.pid": No such file or directory', fields: {path: 'postmaster.pid', error: 'No such file or directory'}}
  - id: backup_label_invalid
    meaning: The base backup's backup_label or tablespace_map file is damaged.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '(?<error>invalid data in file "(?<path>backup_label|tablespace_map)")'
    event: fault.data_corrupt
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  invalid data in file "backup_label"', fields: {error: 'invalid data in file "backup_label"', path: backup_label, reason: other}}
  - id: host_unknown
    meaning: A host name in the configuration does not resolve.
    versions: '13-19'
    origin: ifaddr.c, hba.c
    pattern: '(?<error>could not translate host name) "(?<host>[^"]+)"'
    event: fault.name_unresolved
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  could not translate host name "db-3", service "5432" to address: Name or service not known', fields: {error: 'could not translate host name', host: 'db-3'}}
  - id: pooler_error
    meaning: PgBouncer sent a client an error of its own.
    versions: 'PgBouncer'
    origin: psql
    pattern: '(?<error>query_wait_timeout|client_login_timeout|pgbouncer cannot connect to server|server conn crashed\?|server login has been failing.{0,200}|no more connections allowed \(max_client_conn\))'
    heads: [bare]
    levels: [ERROR, FATAL]
    event: client.connect_failed
    examples:
      - {line: 'FATAL:  query_wait_timeout', fields: {error: query_wait_timeout}}
    near_misses:
      - 'ERROR:  canceling statement due to statement timeout'

  # Faults of applications; what follows below is no ERROR
  - id: constraint
    meaning: A statement violated a constraint or a row-level security policy.
    versions: '13-19'
    origin: various
    pattern: '.{1,200} violates (?:unique|foreign key|check|not-null|exclusion|row-level security)'
    contains: ' violates '
    levels: [ERROR]
    examples:
      - {line: '2026-11-23 01:46:57.276 UTC [84] ERROR:  duplicate key value violates unique constraint "test_data_pkey"', real: true}
  - id: syntax_error
    meaning: A statement has a syntax error.
    versions: '13-19'
    origin: various
    pattern: 'syntax error at '
    levels: [ERROR]
    examples:
      - {line: '2026-11-23 01:47:07.271 UTC [84] ERROR:  syntax error at or near "SELCT" at character 1', real: true}
  - id: sql_object_missing
    meaning: A statement names something that does not exist.
    versions: '13-19'
    origin: various
    pattern: '.{1,200} does not exist'
    contains: ' does not exist'
    levels: [ERROR]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  relation "order" does not exist at character 15'}
  - id: deadlock
    meaning: PostgreSQL detected a deadlock and aborted one of the transactions.
    versions: '13-19'
    origin: various
    pattern: 'deadlock detected'
    levels: [ERROR]
    examples:
      - {line: '2026-11-23 01:48:50.797 UTC [158] ERROR:  deadlock detected', real: true}
  - id: statement_cancelled
    meaning: A statement was cancelled or took too long.
    versions: '13-19'
    origin: various
    pattern: 'canceling (?:statement|autovacuum task)'
    levels: [ERROR]
    examples:
      - {line: '2026-11-23 01:48:30.074 UTC [147] ERROR:  canceling statement due to statement timeout', real: true}
  - id: permission_denied
    meaning: A statement failed because the role lacks a privilege.
    versions: '13-19'
    origin: various
    pattern: 'permission denied for '
    levels: [ERROR]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  permission denied for table orders'}
  - id: invalid_input
    meaning: A statement contained an invalid value.
    versions: '13-19'
    origin: various
    pattern: 'invalid (?:input (?:syntax|value)|byte sequence|value) for '
    levels: [ERROR]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  invalid input syntax for type integer: "x"'}
  - id: transaction_aborted
    meaning: A statement was ignored because its transaction had already failed.
    versions: '13-19'
    origin: various
    pattern: 'current transaction is aborted'
    levels: [ERROR]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  current transaction is aborted, commands ignored until end of transaction block'}
  - id: serialization
    meaning: A transaction failed because it conflicted with a concurrent one (serialization failure).
    versions: '13-19'
    origin: various
    pattern: 'could not serialize access'
    levels: [ERROR]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not serialize access due to concurrent update'}
  - id: statement_failed
    meaning: A statement failed with an error that failscope does not recognise as a cluster problem.
    versions: '13-19'
    origin: elog.c
    levels: [ERROR, FEHLER, ОШИБКА, ERREUR, ERRORE, 错误]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  division by zero'}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FEHLER:  Division durch Null'}

  # The server starts
  - id: starting
    meaning: PostgreSQL is starting and logged its version.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'starting PostgreSQL (?<version>\d[0-9A-Za-z.]*)'
    event: server.starting
    examples:
      - {line: '2026-11-23 01:31:23.292 UTC [35] LOG:  starting PostgreSQL 15.20 (Debian 15.20-0+deb12u1) on x86_64-pc-linux-gnu, compiled by gcc (Debian 12.2.0-14+deb12u1) 12.2.0, 64-bit', fields: {version: '15.20'}, real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  starting PostgreSQL 18beta1 on x86_64-pc-linux-gnu, compiled by gcc (GCC) 14.2.0, 64-bit', fields: {version: '18beta1'}}
  - id: no_ipv6
    meaning: The host has no IPv6; PostgreSQL listens on its other addresses.
    versions: '13-19'
    origin: pqcomm.c
    pattern: 'could not create IPv6 socket for address "[^"]+": Address family not supported by protocol'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  could not create IPv6 socket for address "::": Address family not supported by protocol'}
  - id: listening_ip
    meaning: PostgreSQL is listening on this address and port.
    versions: '13-19'
    origin: pqcomm.c
    pattern: 'listening on IPv[46] address "[^"]+", port \d+'
    examples:
      - {line: '2026-11-23 01:31:23.294 UTC [35] LOG:  listening on IPv4 address "0.0.0.0", port 5432', real: true}
  - id: listening_unix
    meaning: PostgreSQL is listening on this Unix socket.
    versions: '13-19'
    origin: pqcomm.c
    pattern: 'listening on Unix (?:domain )?socket "[^"]+"'
    examples:
      - {line: '2026-11-23 01:31:23.295 UTC [35] LOG:  listening on Unix socket "/var/run/postgresql/.s.PGSQL.5432"', real: true}
  - id: could_not_bind_in_use
    meaning: Another process is using the port, so PostgreSQL cannot listen on it.
    versions: '13-19'
    origin: pqcomm.c
    pattern: 'could not bind (?:IPv[46]|Unix) address "(?<address>[^"]+)": (?<error>Address already in use)'
    event: server.start_failed
    set: {reason: bind}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  could not bind IPv4 address "0.0.0.0": Address already in use', fields: {address: '0.0.0.0', error: 'Address already in use', reason: bind}}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] LOG:  could not bind IPv6 address "::1": Cannot assign requested address'
  - id: could_not_bind
    meaning: PostgreSQL cannot listen on one of its configured addresses; it still starts if another one works.
    versions: '13-19'
    origin: pqcomm.c
    pattern: 'could not bind (?:IPv[46]|Unix) address "(?<address>[^"]+)": (?<error>.+)'
    event: fault.configuration
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  could not bind IPv4 address "10.20.0.100": Cannot assign requested address', fields: {address: '10.20.0.100', error: 'Cannot assign requested address'}}
  - id: no_listen_socket
    meaning: PostgreSQL cannot start because it could not create any listening socket.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'could not create any (?:TCP/IP|Unix-domain) sockets'
    event: server.start_failed
    set: {reason: bind}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not create any TCP/IP sockets', fields: {reason: bind}}
  - id: listen_socket_skipped
    meaning: PostgreSQL could not listen on one of its configured addresses.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'could not create listen socket for "[^"]+"'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] WARNING:  could not create listen socket for "10.20.0.100"'}
  - id: lock_file_exists
    meaning: Another postmaster runs in this data directory, or a stale lock file was left behind.
    versions: '13-19'
    origin: miscinit.c
    pattern: 'lock file "(?<path>[^"]+)" already exists'
    event: server.start_failed
    set: {reason: lock_file}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  lock file "postmaster.pid" already exists', fields: {path: 'postmaster.pid', reason: lock_file}}
  - id: lock_file_empty
    meaning: 'PostgreSQL''s lock file is empty: another instance is starting, or an earlier one crashed during startup.'
    versions: '13-19'
    origin: miscinit.c
    pattern: 'lock file "(?<path>[^"]+)" is empty'
    event: server.start_failed
    set: {reason: lock_file}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  lock file "postmaster.pid" is empty', fields: {path: 'postmaster.pid', reason: lock_file}}
  - id: shared_memory_in_use
    meaning: Processes of an earlier postmaster still hold the shared memory of this data directory.
    versions: '13-19'
    origin: sysv_shmem.c
    pattern: 'pre-existing shared memory block \(key \d+, ID \d+\) is still in use'
    event: server.start_failed
    set: {reason: lock_file}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  pre-existing shared memory block (key 16785, ID 32770) is still in use', fields: {reason: lock_file}}
  - id: data_directory_missing
    meaning: The data directory does not exist.
    versions: '13-19'
    origin: miscinit.c
    pattern: 'data directory "(?<path>[^"]+)" does not exist'
    event: fault.data_lost
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  data directory "/var/lib/postgresql/16/main" does not exist', fields: {path: '/var/lib/postgresql/16/main'}}
  - id: data_directory_invalid
    meaning: 'The directory is not a valid PostgreSQL data directory: required files are missing.'
    versions: '13-19'
    origin: miscinit.c
    pattern: '"(?<path>[^"]+)" is not a valid data directory'
    contains: '" is not a valid data directory'
    event: fault.data_lost
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  "/var/lib/postgresql/16/main" is not a valid data directory', fields: {path: '/var/lib/postgresql/16/main'}}
  - id: statistics_directory_missing
    meaning: 'The directory of stats_temp_directory is missing, as after a reboot if it is in memory; the data is not affected.'
    versions: '13-14'
    origin: pgstat.c, fd.c
    pattern: 'could not open directory "(?<path>[^"]*pg_stat_tmp)": (?<error>No such file or directory)'
    event: server.start_failed
    set: {reason: configuration}
    levels: [FATAL]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not open directory "/run/postgresql/14-main.pg_stat_tmp": No such file or directory', fields: {path: /run/postgresql/14-main.pg_stat_tmp, error: No such file or directory, reason: configuration}}
  - id: installed_directory_missing
    meaning: A directory of PostgreSQL's installation is missing; the data is not affected.
    versions: '13-19'
    origin: postmaster.c, tzparser.c, pgtz.c
    # The server names everything in its data directory by a relative path.
    pattern: 'could not open directory "(?<path>/[^"]*)(?<!pg_stat_tmp)": (?<error>No such file or directory)'
    event: server.start_failed
    set: {reason: configuration}
    levels: [FATAL]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not open directory "/usr/lib/postgresql/16/lib": No such file or directory', fields: {path: /usr/lib/postgresql/16/lib, error: No such file or directory, reason: configuration}}
  - id: data_directory_unreadable
    meaning: The data directory cannot be read.
    versions: '13-19'
    origin: miscinit.c
    pattern: 'could not (?:access|read permissions of|open(?! directory "/)) directory "(?<path>[^"]+)": (?<error>No such file or directory)'
    event: fault.data_lost
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not open directory "pg_wal": No such file or directory', fields: {path: pg_wal, error: 'No such file or directory'}}
  - id: directory_forbidden
    meaning: PostgreSQL cannot start because its user may not read this directory, or one above it.
    versions: '13-19'
    origin: miscinit.c
    pattern: 'could not (?:access|read permissions of|open) directory "(?<path>[^"]+)": (?<error>Permission denied)'
    event: server.start_failed
    set: {reason: rights}
    levels: [FATAL]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not read permissions of directory "/data": Permission denied', fields: {path: /data, error: Permission denied, reason: rights}}
  - id: data_directory_rights
    meaning: PostgreSQL cannot start because the data directory has the wrong owner or permissions.
    versions: '13-19'
    origin: miscinit.c
    pattern: 'data directory "(?<path>[^"]+)" has (?:wrong ownership|invalid permissions|group or world access)'
    event: server.start_failed
    set: {reason: rights}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  data directory "/var/lib/postgresql/16/main" has invalid permissions', fields: {path: '/var/lib/postgresql/16/main', reason: rights}}
  - id: incompatible_files
    meaning: The data directory was written by another major version or build.
    versions: '13-19'
    origin: miscinit.c, xlog.c
    pattern: 'database files are incompatible with server'
    event: server.start_failed
    set: {reason: version}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  database files are incompatible with server', fields: {reason: version}}
  - id: library_missing
    meaning: PostgreSQL cannot start because it cannot load a library named in its configuration.
    versions: '13-19'
    origin: dfmgr.c
    pattern: 'could not (?:access file|load library) "(?<path>[^"]+)": (?<error>.+)'
    event: server.start_failed
    set: {reason: configuration}
    levels: [FATAL]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not access file "timescaledb": No such file or directory', fields: {path: timescaledb, error: 'No such file or directory', reason: configuration}}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not access file "$libdir/postgis-3": No such file or directory'
  - id: log_file_not_opened
    meaning: PostgreSQL cannot start because it cannot open its log file.
    versions: '13-19'
    origin: syslogger.c
    pattern: 'could not open log file "(?<path>[^"]+)": (?<error>Permission denied|No such file or directory)'
    event: server.start_failed
    set: {reason: configuration}
    levels: [FATAL]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not open log file "/var/log/db/main.log": Permission denied', fields: {path: /var/log/db/main.log, error: Permission denied, reason: configuration}}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] LOG:  could not open log file "/var/log/db/main.log": Permission denied'
  - id: lock_file_not_made
    meaning: PostgreSQL cannot start because it cannot create or read its lock file.
    versions: '13-19'
    origin: miscinit.c
    pattern: 'could not (?:create|open|write|read) lock file "(?<path>[^"]+)": (?<error>Permission denied|No such file or directory)'
    event: server.start_failed
    set: {reason: lock_file}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not create lock file "/var/run/postgresql/.s.PGSQL.5432.lock": No such file or directory', fields: {path: '/var/run/postgresql/.s.PGSQL.5432.lock', error: 'No such file or directory', reason: lock_file}}
  - id: key_rights
    meaning: PostgreSQL cannot start because its TLS key has the wrong owner or permissions.
    versions: '13-19'
    origin: be-secure-common.c
    pattern: '(?:could not (?:load|access) )?private key file "(?<path>[^"]+)"(?: has group or world access| must be owned by |: Permission denied)'
    event: server.start_failed
    set: {reason: rights}
    levels: [FATAL]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  private key file "/etc/postgresql/server.key" has group or world access', fields: {path: '/etc/postgresql/server.key', reason: rights}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not access private key file "server.key": Permission denied', fields: {path: server.key, reason: rights}}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not load private key file "server.key": key values mismatch'
  - id: certificate_unusable
    meaning: PostgreSQL cannot start because it cannot use its TLS certificate or key.
    versions: '13-19'
    origin: be-secure-openssl.c
    pattern: '(?:could not load (?:server certificate|private key|root certificate) file|private key file) "(?<path>[^"]+)"'
    event: server.start_failed
    set: {reason: configuration}
    levels: [FATAL]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not load private key file "/etc/postgresql/server.key": key values mismatch', fields: {path: '/etc/postgresql/server.key', reason: configuration}}
  - id: recovery_conf
    meaning: PostgreSQL cannot start because the data directory contains recovery.conf, which version 12 and later do not support.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'using recovery command file "(?<path>[^"]+)" is not supported'
    event: server.start_failed
    set: {reason: configuration}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  using recovery command file "recovery.conf" is not supported', fields: {path: 'recovery.conf', reason: configuration}}
  - id: was_shut_down_in_recovery
    meaning: PostgreSQL is starting; it was last shut down cleanly as a standby.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'database system was shut down in recovery at (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_shut_down
    set: {role: replica}
    examples:
      - {line: '2026-11-23 01:37:25.343 UTC [38] LOG:  database system was shut down in recovery at 2026-11-23 01:36:53 UTC', fields: {time: '2026-11-23 01:36:53 UTC', role: replica}, real: true}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] LOG:  database system was shut down at 2025-08-10 21:57:20 UTC'
  - id: was_shut_down
    meaning: PostgreSQL is starting; it was last shut down cleanly as a primary.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'database system was shut down at (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_shut_down
    examples:
      - {line: '2026-11-23 01:42:59.937 UTC [41] LOG:  database system was shut down at 2026-11-23 01:42:59 UTC', fields: {time: '2026-11-23 01:42:59 UTC'}, real: true}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] LOG:  database system was shut down in recovery at 2025-08-10 21:57:20 UTC'
  - id: shutdown_interrupted
    meaning: PostgreSQL is starting; its last shutdown did not finish.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'database system shutdown was interrupted; last known up at (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_interrupted
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  database system shutdown was interrupted; last known up at 2025-08-10 21:57:20 UTC', fields: {time: '2025-08-10 21:57:20 UTC'}}
  - id: was_interrupted
    meaning: PostgreSQL is starting after a crash or kill, or from a base backup. The time shown is that of the last checkpoint, not of the crash.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'database system was interrupted; last known up at (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_interrupted
    examples:
      - {line: '2026-11-23 01:31:23.309 UTC [38] LOG:  database system was interrupted; last known up at 2026-11-23 01:31:21 UTC', fields: {time: '2026-11-23 01:31:21 UTC'}, real: true}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] LOG:  database system was interrupted while in recovery at 2025-08-10 21:57:20 UTC'
  - id: was_interrupted_in_recovery
    meaning: PostgreSQL is starting after it crashed or was killed as a standby, or after pg_rewind.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'database system was interrupted while in recovery at log time (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_interrupted
    set: {role: replica}
    examples:
      - {line: '2026-11-23 01:26:37.632 UTC [55] LOG:  database system was interrupted while in recovery at log time 2026-11-23 01:26:19 UTC', fields: {time: '2026-11-23 01:26:19 UTC', role: replica}, real: true}
  - id: was_interrupted_crash_recovery
    meaning: PostgreSQL is starting; its previous crash recovery was interrupted.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'database system was interrupted while in recovery at (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_interrupted
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  database system was interrupted while in recovery at 2025-08-10 21:57:20 UTC', fields: {time: '2025-08-10 21:57:20 UTC'}}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] LOG:  database system was interrupted while in recovery at log time 2025-08-10 21:57:20 UTC'
  - id: not_properly_shut_down
    meaning: PostgreSQL was not shut down cleanly and is running crash recovery.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'database system was not properly shut down; automatic recovery in progress'
    event: server.crash_recovery
    examples:
      - {line: '2026-11-23 01:31:37.073 UTC [69] LOG:  database system was not properly shut down; automatic recovery in progress', real: true}
  - id: ready_accept_read_only
    meaning: The standby accepts read-only clients.
    versions: 'hyphen since 14'
    origin: postmaster.c
    pattern: 'database system is ready to accept read[- ]only connections'
    event: server.ready_read_only
    examples:
      - {line: '2026-11-23 01:31:23.516 UTC [35] LOG:  database system is ready to accept read-only connections', real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  database system is ready to accept read only connections'}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] LOG:  database system is ready to accept connections'
  - id: ready_accept
    meaning: PostgreSQL now accepts writes, after a start as primary, a crash recovery or a promotion.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'database system is ready to accept connections'
    event: server.ready
    examples:
      - {line: '2026-11-23 01:31:37.092 UTC [45] LOG:  database system is ready to accept connections', real: true}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] LOG:  database system is ready to accept read-only connections'
  - id: config_file_errors_start
    meaning: PostgreSQL cannot start because its configuration file contains errors.
    versions: '13-19'
    origin: guc-file.l
    pattern: 'configuration file "(?<path>[^"]+)" contains errors$'
    event: server.start_failed
    set: {reason: configuration}
    levels: [FATAL]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  configuration file "/var/lib/postgresql/data/postgresql.conf" contains errors', fields: {path: '/var/lib/postgresql/data/postgresql.conf', reason: configuration}}
  - id: config_file_errors
    meaning: PostgreSQL found errors in its configuration file during a reload.
    versions: '13-19'
    origin: guc-file.l
    pattern: 'configuration file "(?<path>[^"]+)" contains errors; (?<error>.+)'
    event: fault.configuration
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  configuration file "/var/lib/postgresql/data/postgresql.conf" contains errors; unaffected changes were applied', fields: {path: '/var/lib/postgresql/data/postgresql.conf', error: 'unaffected changes were applied'}}
  - id: config_syntax
    meaning: A PostgreSQL configuration file has a syntax error.
    versions: '13-19'
    origin: guc-file.l
    pattern: 'syntax error in file "(?<path>[^"]+)" line \d+, near'
    event: fault.configuration
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  syntax error in file "/var/lib/postgresql/data/postgresql.conf" line 12, near token "="', fields: {path: '/var/lib/postgresql/data/postgresql.conf'}}
  - id: config_value_invalid
    meaning: A PostgreSQL setting has an invalid value.
    versions: '13-19'
    origin: guc.c
    pattern: 'invalid value for parameter "(?<setting>[^"]+)": (?<value>.+)'
    event: fault.configuration
    levels: [LOG, WARNING, FATAL]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  invalid value for parameter "wal_level": "replika"', fields: {setting: wal_level, value: '"replika"'}}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] ERROR:  invalid value for parameter "DateStyle": "foo"'
  - id: config_value_range
    meaning: A PostgreSQL setting is outside its valid range.
    versions: '13-19'
    origin: guc.c
    pattern: '\S+(?: \S{1,3})? is outside the valid range for parameter "(?<setting>[^"]+)"'
    contains: ' is outside the valid range for parameter "'
    event: fault.configuration
    levels: [LOG, WARNING, FATAL]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  1 is outside the valid range for parameter "max_locks_per_transaction" (10 .. 2147483647)', fields: {setting: max_locks_per_transaction}}
  - id: config_unknown
    meaning: A configuration file names a setting that does not exist.
    versions: '13-19'
    origin: guc.c
    pattern: 'unrecognized configuration parameter "(?<setting>[^"]+)"'
    event: fault.configuration
    levels: [LOG, WARNING, FATAL]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  unrecognized configuration parameter "wal_keep_segments" in file "/var/lib/postgresql/data/postgresql.conf" line 9', fields: {setting: wal_keep_segments}}
  - id: hba_not_loaded
    meaning: PostgreSQL could not load pg_hba.conf. After a reload the old rules stay in force; at startup this is fatal.
    versions: '13-19'
    origin: postmaster.c
    pattern: '(?:/\S+/)?pg_hba\.conf was not reloaded|could not load (?:\S+/)?pg_hba\.conf'
    contains: ['pg_hba.conf was not reloaded', 'could not load ']
    event: fault.configuration
    set: {setting: hba_file}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  /var/lib/postgresql/data/pg_hba.conf was not reloaded', fields: {setting: hba_file}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not load /var/lib/postgresql/data/pg_hba.conf', fields: {setting: hba_file}}
  - id: sync_dir_progress
    meaning: 'Startup is slow: PostgreSQL is still syncing its data directory or resetting unlogged tables.'
    versions: '>=15'
    origin: fd.c
    pattern: '(?:syncing data directory \((?:fsync|syncfs|pre-fsync)\)|resetting unlogged relations \(\w+\)), elapsed time: (?<duration_s>\d+\.\d+) s, current path: (?<path>\S.*)'
    event: recovery.progress
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  syncing data directory (fsync), elapsed time: 10.00 s, current path: ./base/5/16403', fields: {duration_s: '10.00', path: './base/5/16403'}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  resetting unlogged relations (init), elapsed time: 10.00 s, current path: base/16384', fields: {duration_s: '10.00', path: 'base/16384'}}

  # Recovery
  - id: entering_standby
    meaning: PostgreSQL is starting as a standby.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'entering standby mode'
    event: recovery.standby_entered
    examples:
      - {line: '2026-11-23 01:31:23.514 UTC [38] LOG:  entering standby mode', real: true}
  - id: starting_archive_recovery
    meaning: PostgreSQL is starting archive recovery because recovery.signal exists.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'starting archive recovery'
    event: recovery.started
    set: {reason: backup}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  starting archive recovery', fields: {reason: backup}}
  - id: starting_pitr
    meaning: PostgreSQL is starting point-in-time recovery to the target shown.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'starting point-in-time recovery to '
    event: recovery.started
    set: {reason: backup}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  starting point-in-time recovery to 2025-08-10 21:57:20+00', fields: {reason: backup}}
  - id: starting_backup_recovery
    meaning: PostgreSQL is starting recovery from a base backup, or after pg_rewind.
    versions: '>=15, 13 and 14 since 2023'
    origin: xlogrecovery.c
    pattern: 'starting backup recovery with redo LSN [0-9A-F]{1,8}/[0-9A-F]{1,8}'
    examples:
      - {line: '2026-11-23 01:31:23.514 UTC [38] LOG:  starting backup recovery with redo LSN 0/2000028, checkpoint LSN 0/2000060, on timeline ID 1', real: true}
  - id: completed_backup_recovery
    meaning: PostgreSQL has replayed enough WAL to make the base backup consistent.
    versions: '>=15, 13 and 14 since 2023'
    origin: xlogrecovery.c
    pattern: 'completed backup recovery with redo LSN [0-9A-F]{1,8}/[0-9A-F]{1,8}'
    examples:
      - {line: '2026-11-23 01:31:23.516 UTC [38] LOG:  completed backup recovery with redo LSN 0/2000028 and end LSN 0/2000100', real: true}
  - id: redo_starts
    meaning: Replay of WAL begins.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'redo starts at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.started
    examples:
      - {line: '2026-11-23 01:31:23.516 UTC [38] LOG:  redo starts at 0/2000028', fields: {lsn: '0/2000028'}, real: true}
  - id: redo_in_progress
    meaning: A long crash recovery is under way.
    versions: '>=15'
    origin: xlogrecovery.c
    pattern: 'redo in progress, elapsed time: (?<duration_s>\d+\.\d+) s, current LSN: (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.progress
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  redo in progress, elapsed time: 10.00 s, current LSN: 0/4015EB0', fields: {duration_s: '10.00', lsn: '0/4015EB0'}}
  - id: redo_done
    meaning: WAL replay has finished, at the end of crash recovery or as part of a promotion.
    versions: 'usage since 14'
    origin: xlogrecovery.c
    pattern: 'redo done at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})(?: system usage: CPU: user: [\d.]+ s, system: [\d.]+ s, elapsed: (?<duration_s>\d+\.\d+) s)?'
    event: recovery.redo_done
    examples:
      - {line: '2026-11-23 01:31:37.075 UTC [69] LOG:  redo done at 0/3014450 system usage: CPU: user: 0.00 s, system: 0.00 s, elapsed: 0.00 s', fields: {lsn: '0/3014450', duration_s: '0.00'}, real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  redo done at 0/4015EB0', fields: {lsn: '0/4015EB0'}}
  - id: redo_not_required
    meaning: PostgreSQL has no WAL to replay.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'redo is not required'
    examples:
      - {line: '2026-11-23 01:21:49.761 UTC [81] LOG:  redo is not required', real: true}
  - id: last_completed_transaction
    meaning: This is the commit time of the last transaction that was replayed; later commits are not on this server.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'last completed transaction was at log time (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: recovery.last_transaction
    examples:
      - {line: '2026-11-23 01:43:21.192 UTC [29] LOG:  last completed transaction was at log time 2026-11-23 01:43:19.878594+00', fields: {time: '2026-11-23 01:43:19.878594+00'}, real: true}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] DETAIL:  Last completed transaction was at log time 2026-11-23 01:31:55.448744+00.'
  - id: consistent_state
    meaning: Recovery has reached a consistent state, so a hot standby can now accept read-only connections.
    versions: 'LSN not always up to 14'
    origin: xlogrecovery.c
    pattern: 'consistent recovery state reached(?: at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}))?$'
    event: recovery.consistent
    examples:
      - {line: '2026-11-23 01:31:23.516 UTC [38] LOG:  consistent recovery state reached at 0/2000100', fields: {lsn: '0/2000100'}, real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  consistent recovery state reached'}
  - id: waiting_for_wal
    meaning: The standby is waiting for more WAL; it found none in pg_wal, in the archive or by streaming.
    versions: '>=15'
    origin: xlogrecovery.c
    pattern: 'waiting for WAL to become available at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.waiting_for_wal
    examples:
      - {line: '2026-11-23 01:31:36.942 UTC [38] LOG:  waiting for WAL to become available at 0/3014490', fields: {lsn: '0/3014490'}, real: true}
  - id: segment_restored
    meaning: restore_command delivered a WAL segment.
    versions: '13-19'
    origin: xlogarchive.c
    pattern: 'restored log file "(?<segment>[0-9A-F]{24})" from archive'
    event: recovery.restored
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  restored log file "000000020000000000000004" from archive', fields: {segment: '000000020000000000000004'}}
  - id: restored_from_archive
    meaning: restore_command delivered a file.
    versions: '13-19'
    origin: xlogarchive.c
    pattern: 'restored log file "[^"]+" from archive'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  restored log file "00000002.history" from archive'}
  - id: recovery_stopping
    meaning: A recovery target was reached.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'recovery stopping (?:before|after) '
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  recovery stopping before commit of transaction 742, time 2025-08-10 21:57:20.118+00'}
  - id: pausing_end_recovery
    meaning: PostgreSQL reached the recovery target and has paused there instead of promoting.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'pausing at the end of recovery'
    event: recovery.paused
    set: {reason: target}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  pausing at the end of recovery', fields: {reason: target}}
  - id: recovery_paused
    meaning: WAL replay is paused.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'recovery has paused'
    event: recovery.paused
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  recovery has paused'}
  - id: insufficient_params_hot_standby
    meaning: A setting such as max_connections is lower here than on the primary, so the standby replays nothing more until it is raised.
    versions: '>=14'
    origin: xlogrecovery.c
    pattern: 'hot standby is not possible because of insufficient parameter settings'
    event: recovery.paused
    set: {reason: parameters}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] WARNING:  hot standby is not possible because of insufficient parameter settings', fields: {reason: parameters}}
  - id: insufficient_param_stop
    meaning: A setting such as max_connections is lower here than on the primary, so the standby has stopped; the line after it names the setting.
    versions: '>=14'
    origin: xlogrecovery.c
    pattern: '(?<error>recovery aborted because of insufficient parameter settings)'
    event: server.start_failed
    set: {reason: configuration}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  recovery aborted because of insufficient parameter settings', fields: {error: recovery aborted because of insufficient parameter settings, reason: configuration}}
  - id: insufficient_param_13
    meaning: A setting is lower than on the primary, so the standby does not start.
    versions: '<=13'
    origin: xlog.c
    pattern: 'hot standby is not possible because (?<setting>\w+) = (?<value>\S+) is a lower setting than on the (?:master|primary) server'
    event: fault.configuration
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  hot standby is not possible because max_connections = 50 is a lower setting than on the master server (its value was 100)', fields: {setting: max_connections, value: '50'}}
  - id: minimal_wal
    meaning: Recovery cannot use WAL that was written with wal_level=minimal or left by pg_resetwal, so this member has to be rebuilt.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '(?<error>WAL was generated with "?(?<setting>wal_level)=minimal"?, (?:cannot continue recovering|data may be missing))'
    event: server.start_failed
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  WAL was generated with wal_level=minimal, cannot continue recovering', fields: {setting: wal_level, error: 'WAL was generated with wal_level=minimal, cannot continue recovering', reason: other}}
  - id: hot_standby_wal_level
    meaning: wal_level on the primary is too low for a hot standby.
    versions: '<=15'
    origin: xlog.c
    pattern: 'hot standby is not possible because wal_level was not set to'
    event: fault.configuration
    set: {setting: wal_level}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  hot standby is not possible because wal_level was not set to "replica" or higher on the primary server', fields: {setting: wal_level}}
  - id: no_conninfo
    meaning: The standby has neither primary_conninfo nor restore_command set, for example because the cluster has no leader.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'specified neither "?primary_conninfo"? nor "?restore_command"?'
    examples:
      - {line: '2026-11-23 01:19:26.394 UTC [78] WARNING:  specified neither primary_conninfo nor restore_command', real: true}
  - id: shutdown_at_target
    meaning: PostgreSQL reached the recovery target and is shutting down.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'shutdown at recovery target'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  shutdown at recovery target'}
  - id: target_not_reached
    meaning: PostgreSQL cannot start because the WAL ended before the recovery target was reached.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '(?<error>recovery ended before configured recovery target was reached)'
    event: server.start_failed
    set: {reason: target}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  recovery ended before configured recovery target was reached', fields: {error: 'recovery ended before configured recovery target was reached', reason: target}}
  - id: target_too_early
    meaning: PostgreSQL cannot start because the recovery target lies before the end of the backup; an older backup is needed.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '(?<error>requested recovery stop point is before consistent recovery point)'
    event: server.start_failed
    set: {reason: target}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  requested recovery stop point is before consistent recovery point', fields: {error: 'requested recovery stop point is before consistent recovery point', reason: target}}
  - id: replication_state_damaged
    meaning: PostgreSQL cannot start because the file of a replication slot or of the replication origins is damaged; this says nothing about the tables.
    versions: '13-19'
    origin: origin.c, slot.c
    pattern: '(?<error>replication (?:checkpoint has wrong magic|slot checkpoint has wrong checksum|slot file "[^"]+" has (?:wrong magic|corrupted length)).*)'
    event: server.start_failed
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] PANIC:  replication checkpoint has wrong magic 7 instead of 307747550', fields: {error: 'replication checkpoint has wrong magic 7 instead of 307747550', reason: other}}
  - id: invalid_pages
    meaning: The WAL changes pages that this copy of the data does not have, so recovery cannot go on.
    versions: '13-19'
    origin: xlogutils.c
    pattern: '(?<error>WAL contains references to invalid pages)'
    event: fault.data_corrupt
    set: {reason: wal}
    levels: [PANIC]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] PANIC:  WAL contains references to invalid pages', fields: {error: 'WAL contains references to invalid pages', reason: wal}}
  - id: backup_label_mismatch
    meaning: PostgreSQL cannot start because backup_label does not match the control file.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '(?<error>backup_label contains data inconsistent with control file)'
    event: server.start_failed
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  backup_label contains data inconsistent with control file', fields: {error: 'backup_label contains data inconsistent with control file', reason: other}}
  - id: wal_ends_early
    meaning: PostgreSQL cannot start because the WAL ends before the backup is consistent.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'WAL ends before (?<error>end of online backup|consistent recovery point)'
    event: server.start_failed
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  WAL ends before end of online backup', fields: {error: 'end of online backup', reason: other}}

  # The end of WAL: normal on a standby at the end of replay or when the primary vanishes
  - id: zero_length_record
    meaning: Recovery reached the end of the valid WAL, which is usually harmless.
    versions: '<=9.4'
    origin: xlogreader.c
    pattern: 'record with zero length at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.end_of_wal
    examples:
      - {line: '2015-08-10 21:57:58.721 UTC [33] LOG:  record with zero length at 0/4015EB0', fields: {lsn: '0/4015EB0'}}
  - id: invalid_record_length
    meaning: Recovery reached the end of the valid WAL, which is usually harmless.
    versions: '"wanted" up to 15'
    origin: xlogreader.c
    pattern: 'invalid record length at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}): (?:expected at least|wanted) \d+, got \d+'
    event: recovery.end_of_wal
    examples:
      - {line: '2026-11-23 01:31:36.902 UTC [38] LOG:  invalid record length at 0/3014478: wanted 24, got 0', fields: {lsn: '0/3014478'}, real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  invalid record length at 0/4015EB0: expected at least 24, got 0', fields: {lsn: '0/4015EB0'}}
  - id: incorrect_prev_link
    meaning: Recovery reached the end of the valid WAL and found old data in a recycled segment, which is usually harmless.
    versions: '13-19'
    origin: xlogreader.c
    pattern: 'record with incorrect prev-link [0-9A-F]{1,8}/[0-9A-F]{1,8} at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.end_of_wal
    set: {reason: bad_record}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  record with incorrect prev-link 0/4015EB0 at 0/4015E88', fields: {lsn: '0/4015E88', reason: bad_record}}
  - id: unexpected_pageaddr
    meaning: Recovery reached the end of the valid WAL and found old data in a recycled segment, which is usually harmless.
    versions: 'LSN since 16'
    origin: xlogreader.c
    pattern: 'unexpected pageaddr [0-9A-F]{1,8}/[0-9A-F]{1,8} in (?:WAL|log) segment [0-9A-F]+(?:, LSN (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}))?'
    event: recovery.end_of_wal
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  unexpected pageaddr 0/4015EB0 in WAL segment 000000020000000000000004, LSN 0/4015E88, offset 90112', fields: {lsn: '0/4015E88'}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  unexpected pageaddr 0/3FB0000 in log segment 000000020000000000000004, offset 90112'}
  - id: invalid_magic_number
    meaning: Recovery reached an invalid WAL page, usually one that was never written because the WAL ends there.
    versions: 'LSN since 16'
    origin: xlogreader.c
    pattern: 'invalid magic number [0-9A-F]+ in (?:WAL|log) segment [0-9A-F]+(?:, LSN (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}))?'
    event: recovery.end_of_wal
    examples:
      - {line: '2026-11-23 01:29:14.530 UTC [38] LOG:  invalid magic number 0000 in log segment 000000010000000000000003, offset 303104', real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  invalid magic number 0000 in WAL segment 000000010000000000000003, LSN 0/304A000, offset 303104', fields: {lsn: '0/304A000'}}
  - id: incorrect_record_checksum
    meaning: 'A WAL record has a wrong checksum: it was only partly written, or it is damaged if this repeats at the same position.'
    versions: '13-19'
    origin: xlogreader.c
    pattern: 'incorrect resource manager data checksum in record at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.end_of_wal
    set: {reason: bad_record}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  incorrect resource manager data checksum in record at 0/4015EB0', fields: {lsn: '0/4015EB0', reason: bad_record}}
  - id: invalid_resource_manager
    meaning: Recovery reached the end of the valid WAL and found old data in a recycled segment, which is usually harmless.
    versions: '13-19'
    origin: xlogreader.c
    pattern: 'invalid resource manager ID \d+ at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.end_of_wal
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  invalid resource manager ID 48 at 0/4015EB0', fields: {lsn: '0/4015EB0'}}
  - id: contrecord
    meaning: Recovery found an incomplete WAL record at a page boundary, usually where the valid WAL ends.
    versions: '13-19'
    origin: xlogreader.c
    pattern: '(?:contrecord is requested by|there is no contrecord flag at|missing contrecord at|invalid contrecord length \d+(?: \(expected \d+\))? at) (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.end_of_wal
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  there is no contrecord flag at 0/5000000', fields: {lsn: '0/5000000'}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  invalid contrecord length 5413 (expected 12) at 0/5000000', fields: {lsn: '0/5000000'}}
  - id: record_too_long
    meaning: Recovery reached the end of the valid WAL and found old data in a recycled segment, which is usually harmless.
    versions: '13-19'
    origin: xlogreader.c
    pattern: '(?:record length \d+|invalid record offset|invalid xlog switch record|invalid info bits|out-of-order block_id \d+|invalid block_id \d+|record with invalid length) (?:\S+ )?at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.end_of_wal
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  record length 1952543827 at 0/4015EB0 too long', fields: {lsn: '0/4015EB0'}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  invalid record offset at 0/4015EB0', fields: {lsn: '0/4015EB0'}}
  - id: invalid_info_bits
    meaning: Recovery reached a WAL page with an invalid header, usually where the valid WAL ends.
    versions: '13-19'
    origin: xlogreader.c
    pattern: 'invalid info bits [0-9A-F]+ in (?:WAL|log) segment [0-9A-F]+(?:, LSN (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}))?'
    event: recovery.end_of_wal
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  invalid info bits 0000 in log segment 000000010000000000000003, offset 303104'}

  # Promotion
  - id: received_promote
    meaning: PostgreSQL received the request to promote; it may still have to wait for its WAL receiver to stop.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'received promote request'
    event: promotion.requested
    examples:
      - {line: '2026-11-23 01:43:21.192 UTC [29] LOG:  received promote request', real: true}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] NOTICE:  received promote request'
  - id: promote_trigger_file
    meaning: PostgreSQL found the promote trigger file and is promoting.
    versions: '<=15'
    origin: xlogrecovery.c
    pattern: 'promote trigger file found: (?<path>\S.*)'
    event: promotion.requested
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  promote trigger file found: /tmp/promote', fields: {path: '/tmp/promote'}}
  - id: selected_timeline
    meaning: PostgreSQL chose a new timeline for its promotion. It skips numbers that already have a history file.
    versions: '13-19'
    origin: xlog.c
    pattern: 'selected new timeline ID: (?<timeline>\d+)'
    event: timeline.selected
    examples:
      - {line: '2026-11-23 01:43:21.238 UTC [29] LOG:  selected new timeline ID: 2', fields: {timeline: '2'}, real: true}
  - id: archive_recovery_complete
    meaning: Recovery is complete, and PostgreSQL is becoming a primary.
    versions: '13-19'
    origin: xlog.c
    pattern: 'archive recovery complete'
    event: recovery.completed
    examples:
      - {line: '2026-11-23 01:43:21.291 UTC [29] LOG:  archive recovery complete', real: true}
  - id: insufficient_params_promote
    meaning: PostgreSQL cannot be promoted because a setting such as max_connections is lower here than on the primary.
    versions: '>=14'
    origin: xlogrecovery.c
    pattern: 'promotion is not possible because of insufficient parameter settings'
    event: promotion.failed
    set: {reason: parameters}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] WARNING:  promotion is not possible because of insufficient parameter settings', fields: {reason: parameters}}

  # The server stops
  - id: fast_shutdown
    meaning: PostgreSQL was told to end all sessions and shut down cleanly, as in a switchover, restart, demotion or container stop.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'received fast shutdown request'
    event: server.shutdown_requested
    set: {mode: fast}
    examples:
      - {line: '2026-11-23 01:43:19.903 UTC [37] LOG:  received fast shutdown request', fields: {mode: fast}, real: true}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] STATEMENT:  received fast shutdown request'
  - id: smart_shutdown
    meaning: PostgreSQL was told to shut down once all clients have disconnected.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'received smart shutdown request'
    event: server.shutdown_requested
    set: {mode: smart}
    examples:
      - {line: '2026-11-23 01:24:25.624 UTC [14596] LOG:  received smart shutdown request', fields: {mode: smart}, real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  received smart shutdown request', fields: {mode: smart}}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] STATEMENT:  received smart shutdown request'
  - id: immediate_shutdown
    meaning: PostgreSQL was told to stop immediately, without a checkpoint; its next start needs crash recovery.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'received immediate shutdown request'
    event: server.shutdown_requested
    set: {mode: immediate}
    examples:
      - {line: '2026-11-23 02:06:14.539 UTC [35] LOG:  received immediate shutdown request', fields: {mode: immediate}, real: true}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] STATEMENT:  received immediate shutdown request'
  - id: lock_file_invalid
    meaning: 'PostgreSQL is stopping immediately because postmaster.pid vanished or was overwritten: the data directory was removed, or two instances use it.'
    versions: '13-19'
    origin: postmaster.c
    pattern: 'performing immediate shutdown because data directory lock file is invalid'
    event: server.shutdown_requested
    set: {mode: immediate, reason: lock_file}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  performing immediate shutdown because data directory lock file is invalid', fields: {mode: immediate, reason: lock_file}}
  - id: aborting_transactions
    meaning: A fast shutdown ends the sessions.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'aborting any active transactions'
    examples:
      - {line: '2026-11-23 01:43:19.908 UTC [37] LOG:  aborting any active transactions', real: true}
  - id: shutting_down
    meaning: The shutdown checkpoint is being written.
    versions: '13-19'
    origin: xlog.c
    pattern: 'shutting down$'
    event: server.shutting_down
    examples:
      - {line: '2026-11-23 01:43:19.943 UTC [39] LOG:  shutting down', real: true}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] LOG:  shutting down due to startup process failure'
  - id: is_shut_down
    meaning: PostgreSQL has shut down.
    versions: '13-19'
    origin: miscinit.c
    pattern: 'database system is shut down$'
    event: server.shut_down
    examples:
      - {line: '2026-11-23 01:43:20.021 UTC [37] LOG:  database system is shut down', real: true}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] LOG:  database system was shut down at 2025-08-10 21:57:20 UTC'
      - '2025-08-10 21:57:58.721 UTC [33] ERROR:  database system is shut down'
  - id: killing_children
    meaning: PostgreSQL is killing processes that did not exit within five seconds of an immediate shutdown or a crash.
    versions: 'always SIGKILL up to 15'
    origin: postmaster.c
    pattern: 'issuing (?<signal>\w+) to recalcitrant children'
    event: server.stop_slow
    set: {reason: children}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  issuing SIGKILL to recalcitrant children', fields: {signal: 'SIGKILL', reason: children}}
  - id: restart_after_crash_off
    meaning: PostgreSQL is shutting down after a crash instead of restarting, because restart_after_crash is off.
    versions: '>=14'
    origin: postmaster.c
    pattern: 'shutting down because "?restart_after_crash"? is off'
    event: server.shutting_down
    set: {reason: crash}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  shutting down because restart_after_crash is off', fields: {reason: crash}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  shutting down because "restart_after_crash" is off', fields: {reason: crash}}
  - id: abnormal_shutdown
    meaning: PostgreSQL shut down abnormally, without a checkpoint, usually after one of its processes crashed.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'abnormal database system shutdown$'
    event: server.shutting_down
    set: {reason: crash}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  abnormal database system shutdown', fields: {reason: crash}}
  - id: startup_process_failed
    meaning: PostgreSQL is shutting down because recovery failed; an earlier FATAL or PANIC line usually gives the reason.
    versions: '"shutting down" since 14'
    origin: postmaster.c
    pattern: '(?:shutting down|aborting startup) due to startup process failure'
    event: server.start_failed
    set: {reason: startup_process}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  shutting down due to startup process failure', fields: {reason: startup_process}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  aborting startup due to startup process failure', fields: {reason: startup_process}}

  # Server processes die
  - id: startup_process_killed
    meaning: The process that replays WAL was killed.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'startup process \(PID (?<pid>\d+)\) was terminated by signal (?<signal>\d+)'
    event: server.start_failed
    set: {reason: startup_process}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  startup process (PID 38) was terminated by signal 6: Aborted', fields: {pid: '38', signal: '6', reason: startup_process}}
  - id: startup_process_exited
    meaning: The process that replays WAL exited with an error; an earlier FATAL line usually gives the reason.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'startup process \(PID (?<pid>\d+)\) exited with exit code (?<code>\d+)'
    event: server.start_failed
    set: {reason: startup_process}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  startup process (PID 38) exited with exit code 1', fields: {pid: '38', code: '1', reason: startup_process}}
  - id: child_signal
    meaning: 'A PostgreSQL process was killed by a signal: 9 usually means out of memory or a manual kill, 11 a segmentation fault, 6 a PANIC.'
    versions: '13-19'
    origin: postmaster.c
    pattern: '(?<process>.{1,120}?) \(PID (?<pid>\d+)\) was terminated by signal (?<signal>\d+)'
    contains: ') was terminated by signal '
    event: server.backend_crashed
    examples:
      - {line: '2026-11-23 01:31:36.894 UTC [45] LOG:  server process (PID 67) was terminated by signal 9: Killed', fields: {process: 'server process', pid: '67', signal: '9'}, real: true}
      - {line: '2026-11-23 01:30:43.060 UTC [45] LOG:  checkpointer process (PID 46) was terminated by signal 6: Aborted', fields: {process: 'checkpointer process', pid: '46', signal: '6'}, real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  autovacuum launcher process (PID 13353) was terminated by signal 9: Killed', fields: {process: 'autovacuum launcher process', pid: '13353', signal: '9'}}
  - id: child_exception
    meaning: A PostgreSQL process was terminated by a Windows exception.
    versions: '13-19'
    origin: postmaster.c
    pattern: '(?<process>.{1,120}?) \(PID (?<pid>\d+)\) was terminated by exception (?<code>0x[0-9A-Fa-f]+)'
    contains: ') was terminated by exception 0x'
    event: server.backend_crashed
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  server process (PID 4711) was terminated by exception 0xC0000005', fields: {process: 'server process', pid: '4711', code: '0xC0000005'}}
  - id: worker_exit
    meaning: A background worker exited, which is normal during a shutdown.
    versions: '13-19'
    origin: postmaster.c
    pattern: '(?:background worker "[^"]*"|archiver(?: process)?|logger(?: process)?|autovacuum worker(?: process)?) \(PID \d+\) exited with exit code \d+'
    examples:
      - {line: '2026-11-23 01:43:19.930 UTC [37] LOG:  background worker "logical replication launcher" (PID 44) exited with exit code 1', real: true}
  - id: child_exit_code
    meaning: A PostgreSQL process exited abnormally, so PostgreSQL ends all sessions in case shared memory is corrupt.
    versions: '13-19'
    origin: postmaster.c
    pattern: '(?<process>.{1,120}?) \(PID (?<pid>\d+)\) exited with exit code (?<code>\d+)'
    contains: ') exited with exit code '
    event: server.backend_crashed
    levels: [LOG]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  server process (PID 4711) exited with exit code 2', fields: {process: 'server process', pid: '4711', code: '2'}}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] LOG:  background worker "logical replication launcher" (PID 44) exited with exit code 1'
      - '2025-08-10 21:57:58.721 UTC [33] LOG:  statement: SELECT ''server process (PID 1) exited with exit code 2'''
  - id: terminating_others
    meaning: PostgreSQL is ending all sessions because one of its processes crashed.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'terminating any other active server processes'
    event: server.resetting_sessions
    examples:
      - {line: '2026-11-23 01:31:36.894 UTC [45] LOG:  terminating any other active server processes', real: true}
  - id: reinitializing
    meaning: PostgreSQL is restarting itself after one of its processes crashed; crash recovery follows.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'all server processes terminated; reinitializing'
    event: server.reinitializing
    examples:
      - {line: '2026-11-23 01:31:36.904 UTC [45] LOG:  all server processes terminated; reinitializing', real: true}

  # Checkpoints
  - id: checkpoint_starting
    meaning: A checkpoint or restartpoint is starting. One with only the flag "force" usually follows a promotion.
    versions: '13-19'
    origin: xlog.c
    pattern: '(?:checkpoint|restartpoint) starting: '
    examples:
      - {line: '2026-11-23 01:31:37.078 UTC [70] LOG:  checkpoint starting: end-of-recovery immediate wait', real: true}
  - id: checkpoint_complete
    meaning: A checkpoint ended; long times hint at slow storage.
    versions: 'lsn since 16, SLRU since 18, flags since 19'
    origin: xlog.c
    pattern: 'checkpoint complete:(?:[a-z -]+:|:)? wrote [^;]+;[^;]+; write=[\d.]+ s, sync=[\d.]+ s, total=(?<duration_s>\d+\.\d+) s(?:;[^;]+;[^;]+(?:; lsn=(?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}))?)?'
    event: server.checkpoint
    examples:
      - {line: '2026-11-23 01:31:37.085 UTC [70] LOG:  checkpoint complete: wrote 20 buffers (0.5%); 0 WAL file(s) added, 0 removed, 0 recycled; write=0.001 s, sync=0.003 s, total=0.007 s; sync files=15, longest=0.001 s, average=0.001 s; distance=16465 kB, estimate=16465 kB', fields: {duration_s: '0.007'}, real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  checkpoint complete: wrote 20 buffers (0.1%); 0 WAL file(s) added, 0 removed, 0 recycled; write=0.847 s, sync=0.019 s, total=0.891 s; sync files=14, longest=0.005 s, average=0.002 s; distance=87 kB, estimate=87 kB; lsn=0/4019140, redo lsn=0/4015EE0', fields: {duration_s: '0.891', lsn: '0/4019140'}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  checkpoint complete: wrote 8 buffers (0.0%), wrote 3 SLRU buffers; 0 WAL file(s) added, 0 removed, 0 recycled; write=0.807 s, sync=0.002 s, total=0.816 s; sync files=6, longest=0.001 s, average=0.001 s; distance=16 kB, estimate=14747 kB; lsn=0/3012930, redo lsn=0/3011A40', fields: {duration_s: '0.816', lsn: '0/3012930'}}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  checkpoint complete: end-of-recovery fast wait: wrote 8 buffers (0.0%), wrote 3 SLRU buffers; 0 WAL file(s) added, 0 removed, 0 recycled; write=0.807 s, sync=0.002 s, total=0.816 s; sync files=6, longest=0.001 s, average=0.001 s; distance=87 kB, estimate=87 kB; lsn=0/04015EB0, redo lsn=0/04015E88', fields: {duration_s: '0.816', lsn: 0/04015EB0}}
    near_misses:
      - '2025-08-10 21:57:58.721 UTC [33] LOG:  restartpoint complete: wrote 20 buffers (0.1%); 0 WAL file(s) added, 0 removed, 1 recycled; write=0.001 s, sync=0.003 s, total=0.007 s'
  - id: restartpoint_complete
    meaning: A standby's checkpoint ended.
    versions: '13-19, flags since 19'
    origin: xlog.c
    pattern: 'restartpoint complete:(?:[a-z -]+:|:)? wrote '
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  restartpoint complete: time: wrote 20 buffers (0.1%), wrote 3 SLRU buffers; 0 WAL file(s) added, 0 removed, 1 recycled'}
      - {line: '2026-11-23 01:31:55.454 UTC [36] LOG:  restartpoint complete: wrote 23 buffers (0.6%); 0 WAL file(s) added, 0 removed, 0 recycled; write=2.115 s, sync=0.002 s, total=2.120 s; sync files=14, longest=0.001 s, average=0.001 s; distance=16465 kB, estimate=16465 kB', real: true}
  - id: waits_for_upstream
    meaning: The standby is waiting because it has more WAL than its upstream. If that is the primary, the standby has diverged; if another standby, that one must catch up.
    versions: 'minor releases of 2026'
    origin: walreceiver.c
    pattern: 'walreceiver requested start point (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) on timeline (?<timeline>\d+) is ahead of the upstream server''s flush position (?<end_lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: replication.ahead
    set: {reason: waiting}
    examples:
      - {line: '2026-12-23 09:21:40.821 UTC [36] LOG:  walreceiver requested start point 0/04000000 on timeline 2 is ahead of the upstream server''s flush position 0/0303CEB8, waiting', fields: {lsn: 0/04000000, timeline: '2', end_lsn: 0/0303CEB8, reason: waiting}, real: true}
  - id: recovery_restart_point
    meaning: If the standby restarts, it will replay WAL from this position.
    versions: '13-19'
    origin: xlog.c
    pattern: 'recovery restart point at '
    examples:
      - {line: '2026-11-23 01:31:55.454 UTC [36] LOG:  recovery restart point at 0/3014478', real: true}
  - id: checkpoints_too_frequent
    meaning: Checkpoints are happening too often because max_wal_size is small for the write load.
    versions: '13-19'
    origin: checkpointer.c
    pattern: '(?:checkpoints|restartpoints) are occurring too frequently'
    examples:
      - {line: '2026-11-23 01:36:54.394 UTC [46] LOG:  checkpoints are occurring too frequently (11 seconds apart)', real: true}

  # Settings
  - id: sighup
    meaning: PostgreSQL is reloading its configuration files.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'received SIGHUP, reloading configuration files'
    examples:
      - {line: '2026-11-23 01:20:06.939 UTC [75] LOG:  received SIGHUP, reloading configuration files', real: true}
  - id: primary_conninfo_changed
    meaning: primary_conninfo changed; the standby now follows the host it names.
    versions: '13-19'
    origin: guc-file.l
    pattern: 'parameter "(?<setting>primary_conninfo)" changed to "(?<value>(?:[^"]{0,400}? )?host=(?<host>[^\s",]+)[^"]*)"'
    event: server.parameter_changed
    examples:
      - {line: '2026-11-23 01:20:06.940 UTC [75] LOG:  parameter "primary_conninfo" changed to "dbname=postgres user=replicator passfile=/tmp/pgpass0 host=pg2 port=5432 sslmode=prefer application_name=pg1 gssencmode=prefer channel_binding=prefer"', fields: {setting: primary_conninfo, value: 'dbname=postgres user=replicator passfile=/tmp/pgpass0 host=pg2 port=5432 sslmode=prefer application_name=pg1 gssencmode=prefer channel_binding=prefer', host: 'pg2'}, real: true}
  - id: parameter_changed
    meaning: A reload changed a setting.
    versions: '13-19'
    origin: guc-file.l
    pattern: 'parameter "(?<setting>[^"]+)" changed to "(?<value>.*)"$'
    event: server.parameter_changed
    examples:
      - {line: '2026-11-23 01:20:06.940 UTC [75] LOG:  parameter "primary_slot_name" changed to "pg1"', fields: {setting: primary_slot_name, value: 'pg1'}, real: true}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  parameter "synchronous_standby_names" changed to ""pg-1""', fields: {setting: synchronous_standby_names, value: '"pg-1"'}}
  - id: parameter_removed
    meaning: A reload set a setting back to its default.
    versions: '13-19'
    origin: guc-file.l
    pattern: 'parameter "(?<setting>[^"]+)" removed from configuration file, reset to default'
    event: server.parameter_changed
    examples:
      - {line: '2026-11-23 01:29:14.526 UTC [35] LOG:  parameter "primary_conninfo" removed from configuration file, reset to default', fields: {setting: primary_conninfo}, real: true}
  - id: parameter_restart
    meaning: A changed setting takes effect only after PostgreSQL restarts.
    versions: '13-19'
    origin: guc.c
    pattern: 'parameter "(?<setting>[^"]+)" cannot be changed without restarting the server'
    event: server.parameter_changed
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  parameter "max_connections" cannot be changed without restarting the server', fields: {setting: max_connections}}

  # Chatter of the server
  - id: eof_client
    meaning: A client or proxy dropped its connection.
    versions: '13-19'
    origin: postgres.c
    pattern: 'unexpected EOF on client connection'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  unexpected EOF on client connection with an open transaction'}
  - id: client_io
    meaning: A client's connection was reset.
    versions: '13-19'
    origin: various
    pattern: 'could not (?:receive data from|send data to) client: '
    examples:
      - {line: '2026-11-23 01:53:38.213 UTC [67] LOG:  could not receive data from client: Connection reset by peer', real: true}
  - id: client_lost
    meaning: The client had already disconnected when PostgreSQL tried to answer.
    versions: '13-19'
    origin: various
    pattern: 'connection to client lost'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  connection to client lost'}
  - id: startup_packet
    meaning: A connection sent no valid startup packet, as happens with port scans and TCP health checks.
    versions: '13-19'
    origin: various
    pattern: '(?:incomplete|invalid length of|invalid) startup packet'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  incomplete startup packet'}
  - id: frontend_protocol
    meaning: A connection used an unsupported protocol; it was probably not from a PostgreSQL client.
    versions: '13-19'
    origin: various
    pattern: 'unsupported frontend protocol '
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  unsupported frontend protocol 65363.19778: server supports 3.0 to 3.0'}
  - id: ssl_certificate
    meaning: A TLS connection with PostgreSQL failed because one side did not accept the other's certificate.
    versions: '13-19'
    origin: be-secure-openssl.c
    pattern: 'could not accept SSL connection: (?<error>.{0,40}(?:certificate (?:expired|verify failed|unknown|revoked)|bad certificate|unknown ca))'
    event: fault.other
    set: {reason: certificate}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  could not accept SSL connection: sslv3 alert certificate expired', fields: {error: 'sslv3 alert certificate expired', reason: certificate}}
  - id: ssl_accept
    meaning: A client broke off the TLS handshake.
    versions: '13-19'
    origin: various
    pattern: 'could not accept SSL connection: '
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  could not accept SSL connection: EOF detected'}
  - id: authentication_timeout
    meaning: A client did not log in in time.
    versions: '13-19'
    origin: various
    pattern: 'canceling authentication due to timeout'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  canceling authentication due to timeout'}
  - id: temporary_file
    meaning: A statement used a temporary file on disk, for example for sorting.
    versions: '13-19'
    origin: various
    pattern: 'temporary file: path '
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  temporary file: path "base/pgsql_tmp/pgsql_tmp4711.0", size 1048576'}
  - id: lock_wait
    meaning: A session waits for a lock (log_lock_waits).
    versions: '13-19'
    origin: various
    pattern: 'process \d+ (?:still waiting for|acquired|detected deadlock while waiting for|avoided deadlock for|failed to acquire) '
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  process 4711 still waiting for ShareLock on transaction 742 after 1000.123 ms'}
  - id: autovacuum
    meaning: Autovacuum vacuumed or analyzed a table.
    versions: '13-19'
    origin: various
    pattern: 'automatic (?:aggressive )?(?:vacuum|analyze)(?: to prevent wraparound)? of '
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  automatic vacuum of table "shop.public.orders": index scans: 1'}
  - id: worker_started
    meaning: A background process begins or ends.
    versions: '13-19'
    origin: various
    pattern: '(?:autovacuum launcher|logical replication (?:launcher|apply worker|table synchronization worker|sequence).{0,100}|archiver|slot sync worker|replication slot synchronization worker|TimescaleDB \S.{0,60}|pg_cron scheduler) (?:process )?(?:started|has started|shutting down|has finished|starting)'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  logical replication launcher started'}
  - id: slot_sync_ends
    meaning: The standby's replication slot synchronization is stopping or restarting, because of a promotion or a changed setting.
    versions: '>=17'
    origin: slotsync.c
    pattern: 'replication slot synchronization(?: worker)? (?:is shutting down|will stop) because promotion is triggered|replication slot synchronization worker will (?:shut down|restart) because '
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  replication slot synchronization worker is shutting down because promotion is triggered'}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  replication slot synchronization worker will shut down because "sync_replication_slots" is disabled'}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  replication slot synchronization worker will restart because of a parameter change'}
  - id: multixact
    meaning: PostgreSQL logged routine information about MultiXact limits.
    versions: '13-19'
    origin: various
    pattern: 'MultiXact member (?:wraparound protections are|stop limit is|truncation is disabled)'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  MultiXact member wraparound protections are now enabled'}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  MultiXact member truncation is disabled because oldest checkpointed MultiXact 1 does not exist on disk'}
  - id: log_redirected
    meaning: PostgreSQL now sends its log to the logging collector, so later lines are in another file.
    versions: '13-19'
    origin: various
    pattern: 'redirecting log output to logging collector process'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  redirecting log output to logging collector process'}
  - id: server_log_begins
    meaning: PostgreSQL is starting and writes its log to this file from now on.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'ending log output to '
    heads: [csvlog, jsonlog]
    event: server.starting
    examples:
      - {line: '2021-02-25 11:52:48.982 CST,,,14570,,60371f10.38ea,1,,2021-02-25 11:52:48 CST,,0,LOG,00000,"ending log output to stderr",,"Future log output will go to log destination ""csvlog"".",,,,,,,""', real: true}
  - id: log_output_ends
    meaning: PostgreSQL now writes its log to another destination.
    versions: '13-19'
    origin: various
    pattern: 'ending log output to '
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  ending log output to stderr'}
  - id: stale_statistics
    meaning: The statistics collector is slow.
    versions: '13-19'
    origin: various
    pattern: 'using stale statistics instead of current ones'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  using stale statistics instead of current ones because stats collector is not responding'}
  - id: logical_decoding_started
    meaning: A consumer of logical replication began to read from its slot.
    versions: '13-19'
    origin: logical.c
    pattern: 'starting logical decoding for (?:slot "(?<slot>[^"]+)")?'
    event: replication.decoding
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  starting logical decoding for slot "cdc"', fields: {slot: cdc}}
  - id: logical_decoding
    meaning: This is a message about logical replication or logical decoding.
    versions: '13-19'
    origin: various
    pattern: '(?:logical decoding (?:found|will begin|is enabled|is disabled)|logical replication) '
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  logical decoding found consistent point at 0/5000028'}
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  logical decoding is disabled because there are no valid logical replication slots'}
  - id: skipping
    meaning: PostgreSQL skipped a file, or skipped vacuuming or analyzing a table.
    versions: '13-19'
    origin: various
    pattern: 'skipping (?:unexpected|special|missing|vacuum|analyze)'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] WARNING:  skipping special file "./pg_log"'}
  - id: collation_version
    meaning: The operating system's collation version differs from the one recorded for this database.
    versions: '13-19'
    origin: various
    pattern: 'database "[^"]+" has a collation version mismatch'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] WARNING:  database "postgres" has a collation version mismatch'}
  - id: no_transaction
    meaning: An application sent COMMIT or ROLLBACK outside a transaction, or BEGIN inside one.
    versions: '13-19'
    origin: various
    pattern: 'there is (?:no|already a) transaction in progress'
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] WARNING:  there is no transaction in progress'}

  # Tools whose output lies bare in a container's stream
  - id: pg_isready_accepting
    meaning: pg_isready found that PostgreSQL accepts connections.
    versions: '13-19'
    origin: pg_isready.c
    pattern: '(?<host>\S{1,255}):(?<port>\d+) - accepting connections$'
    contains: ' - accepting connections'
    event: server.probed
    set: {state: accepting}
    headless: true
    examples:
      - {line: 'localhost:5432 - accepting connections', fields: {host: localhost, port: '5432', state: accepting}, real: true}
  - id: pg_controldata
    meaning: This is the start of pg_controldata's output, which shows the state recorded in the data directory.
    versions: '13-19'
    origin: pg_controldata.c
    pattern: 'pg_control version number: +\d+$'
    headless: true
    block: true
    examples:
      - {line: 'pg_control version number:            1300', real: true}
  - id: pg_isready_rejecting
    meaning: pg_isready found that PostgreSQL is running but rejects connections.
    versions: '13-19'
    origin: pg_isready.c
    pattern: '(?<host>\S{1,255}):(?<port>\d+) - rejecting connections$'
    contains: ' - rejecting connections'
    event: server.probed
    set: {state: rejecting}
    headless: true
    examples:
      - {line: 'localhost:5432 - rejecting connections', fields: {host: localhost, port: '5432', state: rejecting}, real: true}
  - id: pg_isready_no_response
    meaning: pg_isready got no response from PostgreSQL.
    versions: '13-19'
    origin: pg_isready.c
    pattern: '(?<host>\S{1,255}):(?<port>\d+) - no response$'
    contains: ' - no response'
    event: server.probed
    set: {state: no_response}
    headless: true
    examples:
      - {line: 'localhost:5432 - no response', fields: {host: localhost, port: '5432', state: no_response}, real: true}
  - id: pg_isready_no_attempt
    meaning: pg_isready did not try to connect, for example because of invalid parameters.
    versions: '13-19'
    origin: pg_isready.c
    pattern: '\S+:\d+ - no attempt$'
    contains: ' - no attempt'
    headless: true
    examples:
      - {line: 'localhost:5432 - no attempt'}
  - id: pg_ctl_promoting
    meaning: pg_ctl told PostgreSQL to promote.
    versions: '13-19'
    origin: pg_ctl.c
    pattern: 'server promoting$'
    event: promotion.requested
    headless: true
    examples:
      - {line: 'server promoting', real: true}
  - id: pg_ctl_promoting_ru
    meaning: pg_ctl told PostgreSQL to promote.
    versions: '11-19'
    origin: pg_ctl.c
    pattern: 'сервер повышается$'
    event: promotion.requested
    headless: true
    examples:
      - {line: 'сервер повышается'}
  - id: pg_ctl_waiting
    meaning: pg_ctl is waiting for PostgreSQL to start, shut down or promote.
    versions: '13-19'
    origin: pg_ctl.c
    pattern: 'waiting for server to (?:start|shut down|promote)\.+(?: \w.*)?$'
    headless: true
    examples:
      - {line: 'waiting for server to shut down.... done'}
      - {line: 'waiting for server to promote....'}
  - id: pg_ctl_done
    meaning: pg_ctl carried out its command to start, stop, promote or signal PostgreSQL.
    versions: '13-19'
    origin: pg_ctl.c
    pattern: 'server (?:started|stopped|promoted|starting|signaled|shutting down)$'
    headless: true
    examples:
      - {line: 'server signaled', real: true}
  - id: pg_ctl_start_timeout
    meaning: PostgreSQL did not start before pg_ctl's timeout.
    versions: '13-19'
    origin: pg_ctl.c
    pattern: 'pg_ctl: (?<error>server did not start in time)'
    event: server.start_failed
    set: {reason: timeout}
    headless: true
    examples:
      - {line: 'pg_ctl: server did not start in time', fields: {error: 'server did not start in time', reason: timeout}}
  - id: pg_ctl_start_failed
    meaning: pg_ctl could not start PostgreSQL.
    versions: '13-19'
    origin: pg_ctl.c
    pattern: 'pg_ctl: (?<error>could not start server|не удалось запустить сервер)'
    event: server.start_failed
    set: {reason: other}
    headless: true
    examples:
      - {line: 'pg_ctl: could not start server', fields: {error: 'could not start server', reason: other}}
      - {line: 'pg_ctl: не удалось запустить сервер', fields: {error: не удалось запустить сервер, reason: other}, real: true}
  - id: pg_ctl_stop_slow
    meaning: PostgreSQL did not stop before pg_ctl's timeout.
    versions: '13-19'
    origin: pg_ctl.c
    pattern: 'pg_ctl: (?<error>server does not shut down)'
    event: server.stop_slow
    set: {reason: timeout}
    headless: true
    examples:
      - {line: 'pg_ctl: server does not shut down', fields: {error: 'server does not shut down', reason: timeout}}
  - id: pg_ctl_promote_failed
    meaning: pg_ctl could not promote PostgreSQL.
    versions: '13-19'
    origin: pg_ctl.c
    pattern: 'pg_ctl: (?<error>server did not promote in time|cannot promote server; .+)'
    event: promotion.failed
    headless: true
    examples:
      - {line: 'pg_ctl: cannot promote server; server is not in standby mode', fields: {error: 'cannot promote server; server is not in standby mode'}}
  - id: pg_ctl_no_directory
    meaning: The directory given to pg_ctl does not exist or is not a PostgreSQL data directory.
    versions: '13-19'
    origin: pg_ctl.c
    pattern: 'pg_ctl: directory "(?<path>[^"]+)" (?<error>is not a database cluster directory|does not exist)'
    event: fault.data_lost
    headless: true
    examples:
      - {line: 'pg_ctl: directory "/var/lib/postgresql/data" is not a database cluster directory', fields: {path: '/var/lib/postgresql/data', error: 'is not a database cluster directory'}}
  - id: pg_ctl
    meaning: This is a message from pg_ctl.
    versions: '13-19'
    origin: pg_ctl.c
    pattern: 'pg_ctl: '
    headless: true
    examples:
      - {line: 'pg_ctl: PID file "/var/lib/postgresql/data/postmaster.pid" does not exist'}
  - id: pg_rewind_connected
    meaning: pg_rewind connected to the source server.
    versions: '13-19'
    origin: libpq_source.c
    pattern: 'pg_rewind: connected to server'
    event: rewind.started
    headless: true
    examples:
      - {line: 'pg_rewind: connected to server'}
  - id: pg_rewind_diverged
    meaning: pg_rewind found the WAL position where the two servers diverged.
    versions: '13-19'
    origin: pg_rewind.c
    pattern: 'pg_rewind: servers diverged at WAL location (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) on timeline (?<timeline>\d+)'
    event: rewind.diverged
    headless: true
    examples:
      - {line: 'pg_rewind: servers diverged at WAL location 0/3011C10 on timeline 1', fields: {lsn: '0/3011C10', timeline: '1'}, real: true}
  - id: pg_rewind_from
    meaning: pg_rewind is rewinding from the last checkpoint that both servers share.
    versions: '13-19'
    origin: pg_rewind.c
    pattern: 'pg_rewind: rewinding from last common checkpoint at '
    headless: true
    examples:
      - {line: 'pg_rewind: rewinding from last common checkpoint at 0/2000060 on timeline 1', real: true}
  - id: pg_rewind_diverged_bare
    meaning: pg_rewind found the WAL position where the two servers diverged.
    versions: '<=11'
    origin: pg_rewind.c
    pattern: '(?:The )?servers diverged at WAL (?:location|position) (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) on timeline (?<timeline>\d+)'
    event: rewind.diverged
    headless: true
    examples:
      - {line: 'servers diverged at WAL location 0/3011C10 on timeline 1', fields: {lsn: '0/3011C10', timeline: '1'}}
      - {line: 'The servers diverged at WAL position 0/3011C10 on timeline 1.', fields: {lsn: '0/3011C10', timeline: '1'}}
  - id: pg_rewind_not_required_bare
    meaning: pg_rewind found that no rewind is required.
    versions: '<=11'
    origin: pg_rewind.c
    pattern: '[Nn]o rewind required\.?$'
    event: rewind.not_required
    headless: true
    examples:
      - {line: 'no rewind required'}
      - {line: 'No rewind required.'}
  - id: pg_rewind_from_bare
    meaning: pg_rewind is rewinding from the last checkpoint that both servers share.
    versions: '<=11'
    origin: pg_rewind.c
    pattern: '[Rr]ewinding from last common checkpoint at '
    headless: true
    examples:
      - {line: 'rewinding from last common checkpoint at 0/2000060 on timeline 1'}
  - id: pg_rewind_done
    meaning: pg_rewind is done.
    versions: '13-19'
    origin: pg_rewind.c
    pattern: 'pg_rewind: Done!'
    event: rewind.succeeded
    headless: true
    examples:
      - {line: 'pg_rewind: Done!', real: true}
  - id: pg_rewind_not_required
    meaning: pg_rewind found that no rewind is required.
    versions: '13-19'
    origin: pg_rewind.c
    pattern: 'pg_rewind: (?:no rewind required|source and target cluster are on the same timeline)'
    event: rewind.not_required
    headless: true
    examples:
      - {line: 'pg_rewind: no rewind required'}
      - {line: 'pg_rewind: source and target cluster are on the same timeline'}
  - id: pg_rewind_crash_recovery
    meaning: pg_rewind first runs crash recovery because the target server was not shut down cleanly.
    versions: '13-19'
    origin: pg_rewind.c
    pattern: 'pg_rewind: executing "[^"]+" for target server to complete crash recovery'
    event: server.crash_recovery
    set: {reason: rewind}
    headless: true
    examples:
      - {line: 'pg_rewind: executing "/usr/lib/postgresql/16/bin/postgres" for target server to complete crash recovery', fields: {reason: rewind}}
  - id: pg_rewind_needs_hints
    meaning: pg_rewind cannot be used because the target server has neither data checksums nor wal_log_hints.
    versions: 'fatal up to 14'
    origin: pg_rewind.c
    pattern: 'pg_rewind: (?:error|fatal): (?<error>target server needs to use either data checksums or .+)'
    event: rewind.impossible
    set: {reason: disabled}
    headless: true
    examples:
      - {line: 'pg_rewind: error: target server needs to use either data checksums or "wal_log_hints = on"', fields: {error: 'target server needs to use either data checksums or "wal_log_hints = on"', reason: disabled}}
  - id: pg_rewind_running
    meaning: pg_rewind refused to run because the server is still running or was not shut down cleanly.
    versions: 'fatal up to 14'
    origin: pg_rewind.c
    pattern: 'pg_rewind: (?:error|fatal): (?<error>target server must be shut down cleanly|source data directory must be shut down cleanly|lock file .+)'
    event: rewind.impossible
    set: {reason: running}
    headless: true
    examples:
      - {line: 'pg_rewind: fatal: target server must be shut down cleanly', fields: {error: 'target server must be shut down cleanly', reason: running}}
  - id: pg_rewind_unreachable
    meaning: pg_rewind cannot connect to its source.
    versions: 'fatal up to 14'
    origin: pg_rewind.c
    pattern: 'pg_rewind: (?:error|fatal): (?<error>(?:could not connect to server|connection to server|could not translate host name)\b.*)'
    event: rewind.impossible
    set: {reason: unreachable}
    headless: true
    examples:
      - {line: 'pg_rewind: error: connection to server at "pg2" (192.168.100.7), port 5432 failed: Connection refused', fields: {error: 'connection to server at "pg2" (192.168.100.7), port 5432 failed: Connection refused', reason: unreachable}}
  - id: pg_rewind_error
    meaning: pg_rewind failed.
    versions: 'fatal up to 14'
    origin: pg_rewind.c
    pattern: 'pg_rewind: (?:error|fatal): (?<error>.+)'
    event: rewind.failed
    headless: true
    examples:
      - {line: 'pg_rewind: error: could not find common ancestor of the source and target cluster''s timelines', fields: {error: 'could not find common ancestor of the source and target cluster''s timelines'}}
      - {line: 'pg_rewind: fatal: could not find previous WAL record at 0/3000060', fields: {error: 'could not find previous WAL record at 0/3000060'}}
  - id: pg_rewind
    meaning: This is a message from pg_rewind.
    versions: '13-19'
    origin: pg_rewind.c
    pattern: 'pg_rewind: '
    headless: true
    examples:
      - {line: 'pg_rewind: need to copy 51 MB (total source directory size is 70 MB)', real: true}
  - id: copy_progress
    meaning: pg_rewind or pg_basebackup reported how much it has copied.
    versions: '13-19'
    origin: pg_rewind.c, pg_basebackup.c
    pattern: '\s*\d+/\d+ kB \(\d+%\)'
    contains: ' kB ('
    headless: true
    examples:
      - {line: '52428/52428 kB (100%) copied'}
  - id: pg_basebackup_password
    meaning: The source server rejected pg_basebackup's password.
    versions: '13-19'
    origin: pg_basebackup.c
    pattern: 'pg_basebackup: .{0,300}FATAL: +password authentication failed for user "(?<user>[^"]+)"'
    event: fault.authentication
    set: {reason: password}
    headless: true
    examples:
      - {line: 'pg_basebackup: error: connection to server at "10.20.0.12", port 5432 failed: FATAL:  password authentication failed for user "replicator"', fields: {user: replicator, reason: password}}
  - id: pg_basebackup_no_password
    meaning: The source server asks for a password, and pg_basebackup has none.
    versions: '13-19'
    origin: pg_basebackup.c
    pattern: 'pg_basebackup: .{0,300}fe_sendauth: no password supplied'
    event: fault.authentication
    set: {reason: password}
    headless: true
    examples:
      - {line: 'pg_basebackup: error: connection to server at "10.20.0.11", port 5432 failed: fe_sendauth: no password supplied', fields: {reason: password}}
  - id: pg_basebackup_hba
    meaning: pg_hba.conf on the source server does not allow pg_basebackup's replication connection.
    versions: '13-19'
    origin: pg_basebackup.c
    pattern: 'pg_basebackup: .{0,300}FATAL: +(?:no pg_hba\.conf entry for|pg_hba\.conf rejects) replication connection (?:from|for) host "(?<host>[^"]+)", user "(?<user>[^"]+)"'
    event: fault.authentication
    set: {reason: hba}
    headless: true
    examples:
      - {line: 'pg_basebackup: error: FATAL:  no pg_hba.conf entry for replication connection from host "10.20.0.12", user "replicator", SSL off', fields: {host: 10.20.0.12, user: replicator, reason: hba}}
  - id: pg_basebackup_error
    meaning: pg_basebackup failed.
    versions: '13-19'
    origin: pg_basebackup.c
    pattern: 'pg_basebackup: (?:error: |fatal: |(?=could not |directory "))(?<error>.+)'
    event: clone.failed
    headless: true
    examples:
      - {line: 'pg_basebackup: error: could not receive data from WAL stream: server closed the connection unexpectedly', fields: {error: 'could not receive data from WAL stream: server closed the connection unexpectedly'}}
      - {line: 'pg_basebackup: directory "/data/tablespace1" exists but is not empty', fields: {error: 'directory "/data/tablespace1" exists but is not empty'}}
      - {line: 'pg_basebackup: could not connect to server: SSL error: sslv3 alert bad certificate', fields: {error: 'could not connect to server: SSL error: sslv3 alert bad certificate'}}
  - id: pg_basebackup_started
    meaning: pg_basebackup is starting a base backup.
    versions: '13-19'
    origin: pg_basebackup.c
    pattern: 'pg_basebackup: initiating base backup'
    event: clone.started
    headless: true
    examples:
      - {line: 'pg_basebackup: initiating base backup, waiting for checkpoint to complete'}
  - id: pg_basebackup_completed
    meaning: pg_basebackup completed the base backup.
    versions: '13-19'
    origin: pg_basebackup.c
    pattern: 'pg_basebackup: base backup completed'
    event: clone.succeeded
    set: {reason: pg_basebackup}
    headless: true
    examples:
      - {line: 'pg_basebackup: base backup completed', fields: {reason: pg_basebackup}}
  - id: pg_basebackup
    meaning: This is a message from pg_basebackup.
    versions: '13-19'
    origin: pg_basebackup.c
    pattern: 'pg_basebackup: '
    headless: true
    examples:
      - {line: 'pg_basebackup: starting background WAL receiver'}
  - id: waiting_for_checkpoint
    meaning: pg_basebackup waits for a checkpoint.
    versions: '13-19'
    origin: pg_basebackup.c
    pattern: 'waiting for checkpoint$'
    headless: true
    examples:
      - {line: 'waiting for checkpoint'}
  - id: initdb_started
    meaning: initdb is creating a new data directory.
    versions: '13-19'
    origin: initdb.c
    pattern: 'The files belonging to this database system will be owned by user'
    event: bootstrap.started
    headless: true
    block: true
    examples:
      - {line: 'The files belonging to this database system will be owned by user "postgres".', real: true}
  - id: initdb_directory
    meaning: initdb names the data directory, and after it a separate directory for WAL.
    versions: '13-19'
    origin: initdb.c
    pattern: '(?:creating|fixing permissions on existing) directory (?<path>\S+) \.\.\. ok$'
    event: bootstrap.started
    headless: true
    block: true
    examples:
      - {line: 'creating directory /home/postgres/data ... ok', fields: {path: /home/postgres/data}, real: true}
      - {line: 'fixing permissions on existing directory /data ... ok', fields: {path: /data}}
  - id: initdb_succeeded
    meaning: initdb created a new data directory.
    versions: '13-19'
    origin: initdb.c
    pattern: 'Success\. You can now start the database server using:'
    headless: true
    block: true
    examples:
      - {line: 'Success. You can now start the database server using:', real: true}
  - id: initdb_failed
    meaning: initdb could not create the data directory.
    versions: '13-19'
    origin: initdb.c
    pattern: 'initdb: (?!warning:|hint:|detail:|removing |data directory )(?:(?:error|fatal): )?(?<error>.+)'
    event: bootstrap.failed
    headless: true
    examples:
      - {line: 'initdb: error: directory "/var/lib/postgresql/data" exists but is not empty', fields: {error: 'directory "/var/lib/postgresql/data" exists but is not empty'}}
      - {line: 'initdb: could not create directory "/pgdata/main": Permission denied', fields: {error: 'could not create directory "/pgdata/main": Permission denied'}}
    near_misses:
      - 'initdb: removing data directory "/pgdata/main"'
  - id: initdb_bus_error
    meaning: initdb's server died of a bus error. In a container, that usually means that the host has huge pages which the container may not use.
    versions: '13-19'
    origin: sh
    pattern: '(?:sh: line \d+: +\d+ Bus error .{0,200}/postgres" --(?:boot|check) |running bootstrap script \.\.\. Bus error)'
    event: bootstrap.failed
    set: {error: 'initdb died of a bus error, as it does in a container that may not use the huge pages of its host'}
    headless: true
    examples:
      - {line: 'sh: line 1:    71 Bus error               (core dumped) "/usr/pgsql-16/bin/postgres" --check -F -c max_connections=100', fields: {error: 'initdb died of a bus error, as it does in a container that may not use the huge pages of its host'}}
      - {line: 'running bootstrap script ... Bus error (core dumped)', fields: {error: 'initdb died of a bus error, as it does in a container that may not use the huge pages of its host'}}
    near_misses:
      - 'sh: line 1:    71 Bus error               (core dumped) /usr/bin/report'
  - id: initdb
    meaning: This is a message from initdb.
    versions: '13-19'
    origin: initdb.c
    pattern: 'initdb: '
    headless: true
    examples:
      - {line: 'initdb: warning: enabling "trust" authentication for local connections', real: true}
  - id: psql_connect_failed
    meaning: psql could not connect.
    versions: '13-19'
    origin: psql
    pattern: 'psql: (?:error: )?(?<error>(?:connection to server |could not connect to server|could not translate host name|FATAL: |ERROR: |server closed the connection).*)'
    event: client.connect_failed
    headless: true
    block: true
    examples:
      - {line: 'psql: error: connection to server at "db-2" (10.20.0.12), port 5432 failed: Connection refused', fields: {error: 'connection to server at "db-2" (10.20.0.12), port 5432 failed: Connection refused'}}
      - {line: 'psql: FATAL:  the database system is starting up', fields: {error: 'FATAL:  the database system is starting up'}}
      - {line: 'psql: ERROR:  pgbouncer cannot connect to server', fields: {error: 'ERROR:  pgbouncer cannot connect to server'}}
  - id: psql
    meaning: psql printed a message while running a script.
    versions: '13-19'
    origin: psql
    pattern: 'psql:\S+:\d+: '
    headless: true
    examples:
      - {line: 'psql:schema.sql:12: ERROR:  relation "orders" already exists'}
  - id: libpq_connect
    meaning: A client program could not connect to PostgreSQL.
    versions: '13-19'
    origin: fe-connect.c
    # libpq's text; it does not say which program printed it.
    pattern: 'connection to server (?:at|on socket) "[^"]+".{0,80} failed: '
    headless: true
    block: true
    examples:
      - {line: 'connection to server at "pg2" (192.168.100.7), port 5432 failed: Connection refused'}
      - {line: 'connection to server at "pg2" (192.168.100.7), port 5432 failed: session is read-only'}
  - id: libpq_unknown_host
    meaning: A client program could not resolve PostgreSQL's host name.
    versions: '13-19'
    origin: fe-connect.c
    pattern: 'could not translate host name "[^"]+" to address: '
    headless: true
    examples:
      - {line: 'could not translate host name "pg1" to address: Name or service not known', real: true}
  - id: libpq_could_not_connect
    meaning: A client program could not connect to PostgreSQL.
    versions: '<=13'
    origin: fe-connect.c
    pattern: 'could not connect to server: '
    headless: true
    block: true
    examples:
      - {line: 'could not connect to server: Connection refused'}
  - id: libpq_closed
    meaning: A client program's connection to PostgreSQL was closed unexpectedly.
    versions: '13-19'
    origin: fe-misc.c
    pattern: 'server closed the connection unexpectedly'
    headless: true
    block: true
    examples:
      - {line: 'server closed the connection unexpectedly', real: true}
  - id: no_configuration
    meaning: PostgreSQL cannot start because it cannot access its configuration file.
    versions: '13-19'
    origin: guc.c
    pattern: 'postgres: could not access the server configuration file "(?<path>[^"]+)": (?<error>.+)'
    event: server.start_failed
    set: {reason: configuration}
    headless: true
    examples:
      - {line: 'postgres: could not access the server configuration file "/var/lib/postgresql/data/postgresql.conf": No such file or directory', fields: {path: '/var/lib/postgresql/data/postgresql.conf', error: 'No such file or directory', reason: configuration}}
  - id: no_database_system
    meaning: PostgreSQL found no database cluster in the data directory.
    versions: '13-19'
    origin: postmaster.c
    pattern: 'postgres: could not find the database system'
    event: fault.data_lost
    headless: true
    block: true
    examples:
      - {line: 'postgres: could not find the database system'}
  - id: started_as_root
    meaning: PostgreSQL refused to start because it was run as root.
    versions: '13-19'
    origin: main.c
    pattern: '"root" execution of the PostgreSQL server is not permitted'
    event: server.start_failed
    set: {reason: other}
    headless: true
    block: true
    examples:
      - {line: '"root" execution of the PostgreSQL server is not permitted.', fields: {reason: other}}
  - id: image_init_done
    meaning: The container's entrypoint initialised the data directory, and now starts the server for good.
    versions: 'official image'
    origin: docker-entrypoint.sh
    pattern: 'PostgreSQL init process complete'
    event: bootstrap.succeeded
    headless: true
    examples:
      - {line: 'PostgreSQL init process complete; ready for start up.'}
  - id: image_init_skipped
    meaning: The container's entrypoint found the data directory already initialised.
    versions: 'official image'
    origin: docker-entrypoint.sh
    pattern: 'PostgreSQL Database directory appears to contain a database'
    headless: true
    examples:
      - {line: 'PostgreSQL Database directory appears to contain a database; Skipping initialization'}

  # What remains
  - id: panic
    meaning: PostgreSQL crashed with a PANIC; the line gives the reason.
    versions: '13-19'
    origin: elog.c
    event: fault.other
    levels: [PANIC]
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] PANIC:  stuck spinlock detected at LWLockWaitListLock, lwlock.c:913'}
