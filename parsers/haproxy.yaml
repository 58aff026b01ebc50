# HAProxy says everything twice if both its standard error and a log target are shown: once with a level and without
# a time, once under a syslog head. Both forms are the same messages here. The severity in <129> is no level word.
component: haproxy
name: HAProxy
role: proxy
versions: '2.0 to 3.5'
programs: [haproxy, hapee-lb]
levels: {DIAG: debug, NOTICE: notice, WARNING: warning, ALERT: error}
heads:
  - id: stderr
    layout: '[{level}] ({pid}) : {message}'
    example: '[ALERT]    (8) : backend ''postgres_primary'' has no server available!'
  # Day of the year and time of day: not enough to make a time of.
  - id: stderr_dated
    layout: '[{level}] {skip}/{skip} ({pid}) : {message}'
    example: '[NOTICE] 136/215539 (1625) : New worker #1 (1627) forked'
  # log stdout format local, the default, and format rfc3164, which has a host name.
  - id: syslog
    layout: '<{skip}>{time Mon D hh:mm:ss} haproxy[{pid}]: {message}'
    example: '<128>Aug 10 21:57:41 haproxy[8]: backend postgres_primary has no server available!'
  - id: syslog_host
    layout: '<{skip}>{time Mon D hh:mm:ss} {skip} haproxy[{pid}]: {message}'
    example: '<129>Nov 23 07:11:59 localhost haproxy[14976]: backend health has no server available!'
  - id: syslog_hapee
    layout: '<{skip}>{time Mon D hh:mm:ss} {skip}hapee-lb[{pid}]: {message}'
    example: '<128>Aug 10 21:57:41 lb1 hapee-lb[8]: backend postgres_primary has no server available!'
  - id: rfc5424
    layout: '<{skip}>1 {time YYYY-MM-DDThh:mm:ss[.S]}{zone} {skip} haproxy {pid} - - {message}'
    example: '<128>1 2026-11-23T07:11:59.978826+00:00 - haproxy 14976 - - backend health has no server available!'
  - id: rfc5424_data
    layout: '<{skip}>1 {time YYYY-MM-DDThh:mm:ss[.S]}{zone} {skip} haproxy {pid} - [{skip}] {message}'
    example: '<128>1 2025-08-10T21:57:41.104221+00:00 lb1 haproxy 8 - [lb@32473 site="a"] backend postgres_primary has no server available!'
  # What syslog daemons write to files.
  - id: file
    layout: '{time Mon D hh:mm:ss} {skip} haproxy[{pid}]: {message}'
    example: 'Feb  6 12:12:56 localhost haproxy[14387]: backend postgres_primary has no server available!'
  - id: file_dated
    layout: '{time YYYY-MM-DDThh:mm:ss[.S]}{zone} {skip} haproxy[{pid}]: {message}'
    example: '2025-08-10T21:57:41.104512+00:00 lb1 haproxy[8]: backend postgres_primary has no server available!'
  # log stdout format timed and iso; another log-tag; formats short and priority; format raw, or the framing already gone.
  - id: timed
    layout: '<{skip}>{time YYYY-MM-DDThh:mm:ss[.S]}{zone} {message}'
    example: '<0>2026-11-23T07:11:59.978824+00:00 backend health has no server available!'
  - id: iso
    layout: '{time YYYY-MM-DDThh:mm:ss[.S]}{zone} {message}'
    named_only: true
    example: '2026-11-23T07:11:59.978822+00:00 backend health has no server available!'
  - id: tagged
    layout: '<{skip}>{time Mon D hh:mm:ss} {skip}[{pid}]: {message}'
    named_only: true
    example: '<128>Aug 10 21:57:41 lb-postgres[8]: backend postgres_primary has no server available!'
  - id: short
    layout: '<{skip}>{message}'
    named_only: true
    example: '<5>Proxy health started.'
  - id: raw
    layout: '{message}'
    named_only: true
    example: 'Proxy health started.'
messages:

  # Connections, the most frequent lines first.
  - id: connected
    meaning: A client connected to HAProxy; the line does not show which server it got.
    versions: '2.0-3.5'
    origin: frontend.c
    pattern: 'Connect from (?<peer>\S+:\d+) to (?<local_address>\S+:\d+) \((?<frontend>[^/\s]+)/(?:TCP|HTTP)\)'
    event: proxy.connected
    examples:
      - line: '<134>Aug 10 21:57:24 haproxy[8]: Connect from 192.168.100.8:59828 to 192.168.100.7:5432 (postgres_write/TCP)'
        fields: {peer: '192.168.100.8:59828', local_address: '192.168.100.7:5432', frontend: postgres_write}
        real: true
      - line: '<134>Nov 23 01:52:10 localhost haproxy[864]: Connect from 127.0.0.1:60040 to 127.0.0.1:5432 (postgres_write/TCP)'
        fields: {peer: '127.0.0.1:60040', local_address: '127.0.0.1:5432', frontend: postgres_write}
    near_misses:
      - '<134>Aug 10 21:57:24 haproxy[8]: Connect to unix:1 (postgres_write/TCP)'
  - id: connected_locally
    meaning: A client connected to HAProxy through a Unix socket.
    versions: '2.0-3.5'
    origin: frontend.c
    pattern: 'Connect to unix:\d+ \((?<frontend>[^/\s]+)/(?:TCP|HTTP)\)'
    event: proxy.connected
    examples:
      - line: '<134>Aug 10 21:57:24 haproxy[8]: Connect to unix:1 (postgres_write/TCP)'
        fields: {frontend: postgres_write}
  - id: answered_itself
    meaning: HAProxy answered a request itself, such as for its statistics page, a redirect or a load balancer's health probe.
    versions: '2.0-3.5'
    origin: log.c
    pattern: '\S+:\d+ \[\d\d/\w{3}/20[0-3]\d:[\d:.]+\] \S+ [^/\s]+/<\w+> [-\d/+]+ \d+ \d+ \S+ \S+ [LP]R[-A-Z]{2} '
    contains: ['/200', '/201', '/202', '/203']
    examples:
      - line: '<134>Nov 23 07:12:04 haproxy[14976]: 127.0.0.1:59770 [23/Nov/2026:07:12:04.420] stats stats/<STATS> 0/0/0/0/0 200 38010 - - LR-- 1/1/0/0/0 0/0 "GET / HTTP/1.0"'
        real: true
  - id: session_without_server
    meaning: HAProxy turned a client away because the backend had no server.
    versions: '2.0-3.5'
    origin: log.c
    pattern: '(?<peer>\S+:\d+) \[\d\d/\w{3}/20[0-3]\d:[\d:.]+\] (?<frontend>[^\s~]+)~? (?<backend>[^/\s]+)/(?<server><NOSRV>) -?\d+/-1/\+?(?<duration_ms>-?\d+) \+?\d+ (?<termination>SC) \d+/\d+/\d+/\d+/\+?\d+ \d+/\d+'
    contains: '/-1/'
    event: proxy.session_ended
    set: {reason: no_server}
    examples:
      - line: '<134>Nov 23 07:12:19 haproxy[14976]: 127.0.0.1:41008 [23/Nov/2026:07:12:19.000] postgres_write postgres_primary/<NOSRV> -1/-1/0 0 SC 1/1/0/0/0 0/0'
        fields: {peer: '127.0.0.1:41008', frontend: postgres_write, backend: postgres_primary, server: '<NOSRV>', duration_ms: '0', termination: SC, reason: no_server}
        real: true
  - id: session_not_connected
    meaning: HAProxy could not connect a client to the server, which refused the connection or did not answer.
    versions: '2.0-3.5'
    origin: log.c
    pattern: '(?<peer>\S+:\d+) \[\d\d/\w{3}/20[0-3]\d:[\d:.]+\] (?<frontend>[^\s~]+)~? (?<backend>[^/\s]+)/(?<server>\S+) -?\d+/-1/\+?(?<duration_ms>-?\d+) \+?\d+ (?<termination>[Ss]C) \d+/\d+/\d+/\d+/\+?\d+ \d+/\d+'
    contains: '/-1/'
    event: proxy.session_ended
    set: {reason: connect_failed}
    examples:
      - line: '<134>Nov 23 01:53:57 haproxy[9]: 192.168.100.8:42496 [23/Nov/2026:01:53:42.046] postgres_write postgres_primary/pg1 1/-1/15002 0 sC 1/1/0/0/2 0/0'
        fields: {peer: '192.168.100.8:42496', frontend: postgres_write, backend: postgres_primary, server: pg1, duration_ms: '15002', termination: sC, reason: connect_failed}
        real: true
  - id: session_queued_too_long
    meaning: HAProxy turned a client away that had waited too long in the queue, because the server had reached its maxconn.
    versions: '2.0-3.5'
    origin: log.c
    pattern: '(?<peer>\S+:\d+) \[\d\d/\w{3}/20[0-3]\d:[\d:.]+\] (?<frontend>[^\s~]+)~? (?<backend>[^/\s]+)/(?<server>\S+) -?\d+/-1/\+?(?<duration_ms>-?\d+) \+?\d+ (?<termination>sQ) \d+/\d+/\d+/\d+/\+?\d+ \d+/\d+'
    contains: '/-1/'
    event: proxy.session_ended
    set: {reason: queue}
    examples:
      - line: '<134>Nov 23 07:12:49 haproxy[14976]: 127.0.0.1:41010 [23/Nov/2026:07:12:19.000] postgres_write postgres_primary/<NOSRV> 30001/-1/30001 0 sQ 101/101/100/0/0 0/1'
        fields: {peer: '127.0.0.1:41010', frontend: postgres_write, backend: postgres_primary, server: '<NOSRV>', duration_ms: '30001', termination: sQ, reason: queue}
  - id: session_ended
    meaning: A TCP session ended; its termination state says who ended it and when.
    versions: '2.0-3.5'
    origin: log.c
    pattern: '(?<peer>\S+:\d+) \[\d\d/\w{3}/20[0-3]\d:[\d:.]+\] (?<frontend>[^\s~]+)~? (?<backend>[^/\s]+)/(?<server>\S+) -?\d+/-?\d+/\+?(?<duration_ms>-?\d+) \+?\d+ (?<termination>[-A-Za-z]{2}) \d+/\d+/\d+/\d+/\+?\d+ \d+/\d+'
    contains: ['/200', '/201', '/202', '/203']
    event: proxy.session_ended
    examples:
      - line: '<134>Nov 23 01:53:41 haproxy[9]: 192.168.100.8:55734 [23/Nov/2026:01:53:24.696] postgres_write postgres_primary/pg1 1/0/17271 18286 -- 2/2/1/1/0 0/0'
        fields: {peer: '192.168.100.8:55734', frontend: postgres_write, backend: postgres_primary, server: pg1, duration_ms: '17271', termination: '--'}
        real: true
      - line: '<134>Nov 23 01:54:12 haproxy[9]: 192.168.100.8:59370 [23/Nov/2026:01:53:57.050] postgres_write postgres_primary/pg1 1/-1/15004 0 DC 1/1/0/0/2 0/0'
        fields: {peer: '192.168.100.8:59370', frontend: postgres_write, backend: postgres_primary, server: pg1, duration_ms: '15004', termination: DC}
        real: true
      - line: 'Feb  6 12:12:56 localhost haproxy[14387]: 10.0.1.2:33313 [06/Feb/2009:12:12:51.443] fnt bck/srv1 0/0/5007 212 -- 0/0/0/0/3 0/0'
        fields: {peer: '10.0.1.2:33313', frontend: fnt, backend: bck, server: srv1, duration_ms: '5007', termination: '--'}
        real: true
    near_misses:
      - '<134>Nov 23 07:12:04 haproxy[14976]: 127.0.0.1:59770 [23/Nov/2026:07:12:04.420] stats stats/<STATS> 0/0/0/0/0 200 38010 - - LR-- 1/1/0/0/0 0/0 "GET / HTTP/1.0"'
  - id: request_ended
    meaning: An HTTP request ended; the first two characters of its termination state say who ended it and when.
    versions: '2.0-3.5'
    origin: log.c
    pattern: '(?<peer>\S+:\d+) \[\d\d/\w{3}/20[0-3]\d:[\d:.]+\] (?<frontend>[^\s~]+)~? (?<backend>[^/\s]+)/(?<server>\S+) -?\d+/-?\d+/-?\d+/-?\d+/\+?(?<duration_ms>-?\d+) (?<code>-?\d+) \+?\d+ \S+ \S+ (?<termination>[-A-Za-z]{2})[-A-Za-z]{2} (?:[\d/+]+ [\d/]+ )?'
    private: true
    contains: ['/200', '/201', '/202', '/203']
    event: proxy.session_ended
    examples:
      - line: 'Feb  6 12:14:14 localhost haproxy[14389]: 10.0.1.2:33317 [06/Feb/2009:12:14:14.655] http-in static/srv1 10/0/30/69/109 200 2750 - - ---- 1/1/1/1/0 0/0 {1wt.eu} {} "GET /index.html HTTP/1.1"'
        fields: {peer: '10.0.1.2:33317', frontend: http-in, backend: static, server: srv1, duration_ms: '109', code: '200', termination: '--'}
        real: true
  - id: session_refused
    meaning: A client's connection to HAProxy failed before its session began, usually in the TLS handshake.
    versions: '2.0-3.5'
    origin: session.c
    pattern: '\S+:\d+ \[\d\d/\w{3}/20[0-3]\d:[\d:.]+\] [^/\s]+/[^:\s]+: '
    contains: ['/200', '/201', '/202', '/203']
    examples:
      - line: '<134>Aug 10 21:57:41 haproxy[8]: 192.168.100.8:59828 [10/Aug/2025:21:57:24.204] postgres_write/1: SSL handshake failure'

  # Servers go down. The count of active servers comes with most of these lines, not with all.
  - id: server_down
    meaning: HAProxy marked a server DOWN after failed health checks; it gets no new connections.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is DOWN, reason: (?<status>[^,."]+)(?:, code: (?<code>\d+))?(?:, info: "(?<error>[^"]*)")?(?:, check duration: (?<duration_ms>\d+)ms)?(?:\. (?<active>\d+) active and (?<backup>\d+) backup servers (?:left|online)\.(?: Running on backup\.)?(?: (?<sessions>\d+) sessions active)?)?'
    event: proxy.server_down
    set: {reason: check}
    examples:
      - line: '<129>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 is DOWN, reason: Layer4 timeout, check duration: 3003ms. 0 active and 0 backup servers left. 1 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: postgres_primary, server: pg1, status: Layer4 timeout, duration_ms: '3003', active: '0', backup: '0', sessions: '1', reason: check}
        real: true
      - line: '[WARNING]  (8) : Server postgres_primary/pg1 is DOWN, reason: Layer4 timeout, check duration: 3003ms. 0 active and 0 backup servers left. 1 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: postgres_primary, server: pg1, status: Layer4 timeout, duration_ms: '3003', active: '0', backup: '0', sessions: '1', reason: check}
        real: true
      - line: '[WARNING]  (14976) : Server postgres_primary/pg1 is DOWN, reason: Layer4 connection problem, info: "Connection refused", check duration: 0ms. 0 active and 1 backup servers left. Running on backup. 0 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: postgres_primary, server: pg1, status: Layer4 connection problem, error: Connection refused, duration_ms: '0', active: '0', backup: '1', sessions: '0', reason: check}
        real: true
      - line: '[WARNING]  (14976) : Backup Server postgres_primary/pg2 is DOWN, reason: Layer7 wrong status, code: 503, info: "Service Unavailable", check duration: 2ms. 0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: postgres_primary, server: pg2, status: Layer7 wrong status, code: '503', error: Service Unavailable, duration_ms: '2', active: '0', backup: '0', sessions: '0', reason: check}
        real: true
      - line: '[WARNING] 272/185536 (6) : Server pg_write/R0 is DOWN, reason: Layer7 timeout, info: " at step 5 of tcp-check (expect string ''f'')", check duration: 1000ms. 2 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: pg_write, server: R0, status: Layer7 timeout, error: ' at step 5 of tcp-check (expect string ''f'')', duration_ms: '1000', active: '2', backup: '0', sessions: '0', reason: check}
      - line: '<1>2026-11-23T07:11:59.978585+00:00 Server health/pg1 is DOWN, reason: Layer4 connection problem, info: "Connection refused", check duration: 2ms. 0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: health, server: pg1, status: Layer4 connection problem, error: Connection refused, duration_ms: '2', active: '0', backup: '0', sessions: '0', reason: check}
        real: true
      - line: '<129>1 2026-11-23T07:11:59.978594+00:00 - haproxy 14976 - - Server health/pg1 is DOWN, reason: Layer4 connection problem, info: "Connection refused", check duration: 2ms. 0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: health, server: pg1, status: Layer4 connection problem, error: Connection refused, duration_ms: '2', active: '0', backup: '0', sessions: '0', reason: check}
        real: true
    near_misses:
      - '[WARNING]  (14976) : SIGHUP: Server health/pg1 is DOWN. Conn: 0 act, 0 pend, 0 tot.'
  - id: server_down_plain
    meaning: HAProxy marked a server DOWN. With option log-health-checks, the preceding health check line gives the cause.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is DOWN(?=\.)(?:\. (?<active>\d+) active and (?<backup>\d+) backup servers (?:left|online)\.(?: Running on backup\.)?(?: (?<sessions>\d+) sessions active)?)?'
    event: proxy.server_down
    set: {reason: check}
    examples:
      - line: '<129>Nov 23 01:52:10 localhost haproxy[864]: Server postgres_primary/pg2 is DOWN. 0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: postgres_primary, server: pg2, active: '0', backup: '0', sessions: '0', reason: check}
        real: true
      - line: '[WARNING]  (14976) : Server loghc/pg1 is DOWN. 0 active and 1 backup servers left. Running on backup. 0 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: loghc, server: pg1, active: '0', backup: '1', sessions: '0', reason: check}
        real: true
    near_misses:
      - '[WARNING]  (14976) : SIGHUP: Server loghc/pg1 is DOWN. Conn: 0 act, 0 pend, 0 tot.'
  - id: server_down_tracked
    meaning: HAProxy marked a server DOWN because the server whose health check it tracks went down.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is DOWN via [^/\s]+/\S+?\. (?<active>\d+) active and (?<backup>\d+) backup servers left\.(?: Running on backup\.)?(?: (?<sessions>\d+) sessions active)?'
    event: proxy.server_down
    set: {reason: tracked}
    examples:
      - line: '[WARNING]  (14976) : Server tracked/pg1 is DOWN via health/pg1. 0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: tracked, server: pg1, active: '0', backup: '0', sessions: '0', reason: tracked}
        real: true
  - id: server_down_operator
    meaning: Somebody manually marked a server DOWN in HAProxy.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is DOWN, changed from (?:CLI|Web interface|Lua script)(?:\. (?<active>\d+) active and (?<backup>\d+) backup servers (?:left|online)\.(?: Running on backup\.)?(?: (?<sessions>\d+) sessions active)?)?'
    event: proxy.server_down
    set: {reason: maintenance}
    examples:
      - line: '[WARNING]  (14976) : Server postgres_primary/pg1 is DOWN, changed from CLI. 0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: postgres_primary, server: pg1, active: '0', backup: '0', sessions: '0', reason: maintenance}
        real: true
  - id: server_down_restored
    meaning: After a reload, HAProxy kept a server DOWN because it was down before.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is DOWN, changed from server-state after a reload(?:\. (?<active>\d+) active and (?<backup>\d+) backup servers (?:left|online)\.(?: Running on backup\.)?(?: (?<sessions>\d+) sessions active)?)?'
    event: proxy.server_down
    examples:
      - line: '<129>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 is DOWN, changed from server-state after a reload. 0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: postgres_primary, server: pg1, active: '0', backup: '0', sessions: '0'}
  - id: server_stopping
    meaning: HAProxy sends no new connections to a server that is stopping; existing ones continue.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is stopping(?:, reason: (?<status>[^,."]+)(?:, code: (?<code>\d+))?(?:, info: "(?<error>[^"]*)")?(?:, check duration: (?<duration_ms>\d+)ms)?|, changed from [^.]+| via [^/\s]+/\S+?(?=\. |$))?(?:\. (?<active>\d+) active and (?<backup>\d+) backup servers (?:left|online))?'
    event: proxy.server_down
    set: {reason: drain}
    examples:
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 is stopping, reason: Layer7 check conditionally passed, code: 404, check duration: 3ms. 0 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.'
        fields: {backend: postgres_primary, server: pg1, status: Layer7 check conditionally passed, code: '404', duration_ms: '3', active: '0', backup: '0', reason: drain}
      - line: '[WARNING]  (8) : Server tracked/pg1 is stopping via postgres_primary/pg1. 0 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.'
        fields: {backend: tracked, server: pg1, active: '0', backup: '0', reason: drain}
  - id: going_down_unresolved
    meaning: HAProxy took a server out of service because its host name no longer resolves, often the first symptom of a stopped container.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is going DOWN for maintenance \((?<error>[^)]*DNS[^)]*|No IP for server ?|entry removed from SRV record)\)(?:\. (?<active>\d+) active and (?<backup>\d+) backup servers (?:left|online)\.(?: Running on backup\.)?(?: (?<sessions>\d+) sessions active)?)?'
    event: proxy.server_down
    set: {reason: dns}
    examples:
      - line: '<129>Nov 23 07:13:41 haproxy[15763]: Server dns/pgd is going DOWN for maintenance (DNS NX status). 0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: dns, server: pgd, error: DNS NX status, active: '0', backup: '0', sessions: '0', reason: dns}
        real: true
  - id: going_down_for_maintenance
    meaning: Somebody put a server into maintenance in HAProxy; it gets no new connections.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is going DOWN for maintenance(?: \([^)]*\)| via [^/\s]+/\S+?(?=\. |$))?(?:\. (?<active>\d+) active and (?<backup>\d+) backup servers (?:left|online)\.(?: Running on backup\.)?(?: (?<sessions>\d+) sessions active)?)?'
    event: proxy.server_down
    set: {reason: maintenance}
    examples:
      - line: '[WARNING]  (14976) : Server postgres_primary/pg1 is going DOWN for maintenance. 0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: postgres_primary, server: pg1, active: '0', backup: '0', sessions: '0', reason: maintenance}
        real: true
      - line: '[WARNING]  (14976) : Server tracked/pg1 is going DOWN for maintenance via health/pg1. 0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: tracked, server: pg1, active: '0', backup: '0', sessions: '0', reason: maintenance}
        real: true
      - line: '<129>Aug 10 21:57:33 haproxy[8]: Server postgres_primary/pg1 is going DOWN for maintenance (''disable'' on stats page). 0 active and 0 backup servers left. 1 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: postgres_primary, server: pg1, active: '0', backup: '0', sessions: '1', reason: maintenance}
    near_misses:
      - '<129>Nov 23 07:13:41 haproxy[15763]: Server dns/pgd is going DOWN for maintenance (DNS NX status). 0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: down_and_unresolved
    meaning: The host name of a server that was already DOWN no longer resolves.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) was DOWN and now enters maintenance \((?<error>[^)]*DNS[^)]*|No IP for server ?|entry removed from SRV record)\)'
    event: proxy.server_down
    set: {reason: dns}
    examples:
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 was DOWN and now enters maintenance (DNS timeout status).'
        fields: {backend: postgres_primary, server: pg1, error: DNS timeout status, reason: dns}
  - id: down_enters_maintenance
    meaning: A server that was already DOWN was put into maintenance.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) was DOWN and now enters maintenance'
    event: proxy.server_down
    set: {reason: maintenance}
    examples:
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 was DOWN and now enters maintenance (changed from CLI).'
        fields: {backend: postgres_primary, server: pg1, reason: maintenance}
  - id: enters_drain
    meaning: 'HAProxy is draining a server: it gets no new connections, but existing ones continue.'
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) enters drain state(?: \([^)]*\)| via [^/\s]+/\S+?(?=\. |$))?(?:\. (?<active>\d+) active and (?<backup>\d+) backup servers (?:left|online)\.(?: Running on backup\.)?(?: (?<sessions>\d+) sessions active)?)?'
    event: proxy.server_down
    set: {reason: drain}
    examples:
      - line: '<133>Nov 23 07:12:06 haproxy[14976]: Server postgres_primary/pg1 enters drain state. 0 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.'
        fields: {backend: postgres_primary, server: pg1, active: '0', backup: '0', reason: drain}
        real: true
      - line: '<133>Nov 23 07:12:12 haproxy[14976]: Server postgres_primary/pg1 enters drain state. 0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: postgres_primary, server: pg1, active: '0', backup: '0', sessions: '0', reason: drain}
        real: true
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 enters drain state (changed from CLI). 0 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.'
        fields: {backend: postgres_primary, server: pg1, active: '0', backup: '0', reason: drain}

  # Servers come up.
  - id: server_up
    meaning: HAProxy marked a server UP after successful health checks; it gets connections again.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is UP, reason: (?<status>[^,."]+)(?:, code: (?<code>\d+))?(?:, info: "(?<error>[^"]*)")?(?:, check duration: (?<duration_ms>\d+)ms)?(?:\. (?<active>\d+) active and (?<backup>\d+) backup servers (?:left|online))?'
    event: proxy.server_up
    set: {reason: check}
    examples:
      - line: '<133>Aug 10 21:57:47 haproxy[8]: Server postgres_primary/pg2 is UP, reason: Layer7 check passed, code: 200, check duration: 1ms. 1 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.'
        fields: {backend: postgres_primary, server: pg2, status: Layer7 check passed, code: '200', duration_ms: '1', active: '1', backup: '0', reason: check}
        real: true
      - line: '[WARNING]  (14976) : Backup Server postgres_primary/pg2 is UP, reason: Layer7 check passed, code: 200, check duration: 0ms. 0 active and 1 backup servers online. Running on backup. 0 sessions requeued, 0 total in queue.'
        fields: {backend: postgres_primary, server: pg2, status: Layer7 check passed, code: '200', duration_ms: '0', active: '0', backup: '1', reason: check}
        real: true
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 is UP, reason: Layer4 check passed, check duration: 3ms. 1 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.'
        fields: {backend: postgres_primary, server: pg1, status: Layer4 check passed, duration_ms: '3', active: '1', backup: '0', reason: check}
  - id: server_up_plain
    meaning: HAProxy marked a server UP. With option log-health-checks, the preceding health check line gives the cause.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is UP(?=\.)(?:\. (?<active>\d+) active and (?<backup>\d+) backup servers (?:left|online))?'
    event: proxy.server_up
    set: {reason: check}
    examples:
      - line: '<133>Nov 23 01:52:17 localhost haproxy[864]: Server postgres_primary/pg2 is UP. 1 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.'
        fields: {backend: postgres_primary, server: pg2, active: '1', backup: '0', reason: check}
        real: true
    near_misses:
      - '[WARNING]  (14976) : SIGHUP: Server <HTTPCLIENT>/<HTTPSCLIENT> is UP. Conn: 0 act, 0 pend, 0 tot.'
  - id: server_up_tracked
    meaning: HAProxy marked a server UP because the server whose health check it tracks came up.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is UP via [^/\s]+/\S+?\. (?<active>\d+) active and (?<backup>\d+) backup servers online'
    event: proxy.server_up
    set: {reason: tracked}
    examples:
      - line: '<133>Nov 23 07:12:02 haproxy[14976]: Server tracked/pg1 is UP via health/pg1. 1 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.'
        fields: {backend: tracked, server: pg1, active: '1', backup: '0', reason: tracked}
        real: true
  - id: server_up_operator
    meaning: Somebody manually marked a server UP in HAProxy.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is UP, changed from (?:CLI|Web interface|Lua script)(?:\. (?<active>\d+) active and (?<backup>\d+) backup servers (?:left|online))?'
    event: proxy.server_up
    set: {reason: maintenance}
    examples:
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 is UP, changed from CLI. 1 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.'
        fields: {backend: postgres_primary, server: pg1, active: '1', backup: '0', reason: maintenance}
  - id: server_up_restored
    meaning: After a reload, HAProxy kept a server UP because it was up before.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is UP, changed from server-state after a reload(?:\. (?<active>\d+) active and (?<backup>\d+) backup servers (?:left|online))?'
    event: proxy.server_up
    examples:
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 is UP, changed from server-state after a reload. 1 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.'
        fields: {backend: postgres_primary, server: pg1, active: '1', backup: '0'}
  - id: left_maintenance
    meaning: A server left maintenance and is UP again in HAProxy.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is UP/READY \(leaving (?:forced )?maintenance\)'
    event: proxy.server_up
    set: {reason: maintenance}
    examples:
      - line: '<133>Nov 23 07:12:10 haproxy[14976]: Server health/pg1 is UP/READY (leaving forced maintenance).'
        fields: {backend: health, server: pg1, reason: maintenance}
        real: true
      - line: '[WARNING]  (14976) : Server tracked/pg1 is UP/READY (leaving maintenance).'
        fields: {backend: tracked, server: pg1, reason: maintenance}
        real: true
    near_misses:
      - '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 is DOWN/READY (leaving forced maintenance).'
  - id: resolves_again
    meaning: The host name of a server resolves again. HAProxy treats it as UP until the next health check decides.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) \(''(?<host>[^'']*)''\) is UP/READY \(resolves again\)'
    event: proxy.address_changed
    set: {reason: dns}
    examples:
      - line: '<133>Nov 23 07:13:34 haproxy[15763]: Server dns/pgd (''pg1.cluster.local'') is UP/READY (resolves again).'
        fields: {backend: dns, server: pgd, host: pg1.cluster.local, reason: dns}
        real: true
  - id: left_into_drain
    meaning: A server left maintenance, but gets no new connections.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) (?:\(''[^'']*''\) )?is (?:UP|DOWN)/DRAIN \('
    event: proxy.server_down
    set: {reason: drain}
    examples:
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 is UP/DRAIN (leaving forced maintenance).'
        fields: {backend: postgres_primary, server: pg1, reason: drain}
  - id: left_maintenance_down
    meaning: A server left maintenance, but is down until its checks succeed.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server [^/\s]+/\S+ (?:\(''[^'']*''\) )?is DOWN/READY \('
    examples:
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 is DOWN/READY (leaving forced maintenance).'
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 (''pg1'') is DOWN/READY (resolves again).'
  - id: left_drain
    meaning: A drained server gets connections again.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is UP \(leaving (?:forced )?drain\)(?:\. (?<active>\d+) active and (?<backup>\d+) backup servers (?:left|online))?'
    event: proxy.server_up
    set: {reason: drain}
    examples:
      - line: '[WARNING]  (14976) : Server postgres_primary/pg1 is UP (leaving forced drain).'
        fields: {backend: postgres_primary, server: pg1, reason: drain}
        real: true
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 is UP (leaving forced drain). 1 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.'
        fields: {backend: postgres_primary, server: pg1, active: '1', backup: '0', reason: drain}
  - id: left_drain_down
    meaning: HAProxy stopped draining a server, but the server is DOWN.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server [^/\s]+/\S+ is DOWN \(leaving '
    examples:
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 is DOWN (leaving drain).'
  - id: remains
    meaning: 'A server stays in maintenance or drain mode: one reason for it has ended, but another still applies.'
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server [^/\s]+/\S+ (?:\(''[^'']*''\) )?(?:resolves again but |is leaving forced \w+ but )?remains in '
    examples:
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 (''pg1'') resolves again but remains in maintenance.'
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 is leaving forced maintenance but remains in maintenance.'
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 remains in forced maintenance.'
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Server postgres_primary/pg1 is leaving forced drain but remains in drain mode.'
  - id: administratively_ready
    meaning: HAProxy took a server out of maintenance, usually because its host name resolves again.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:Backup )?Server [^/\s]+/\S+ administratively READY'
    examples:
      - line: '<133>Nov 23 07:13:34 haproxy[15763]: Server dns/pgd administratively READY thanks to valid DNS answer.'
        real: true
  - id: address_changed_quoted
    meaning: The host name of a server now resolves to a different address.
    versions: '3.0-3.5'
    origin: server.c
    pattern: '(?<backend>[^/\s]+)/(?<server>\S+): IP changed from ''[^'']*'' to ''(?<address>[^'']+)'
    contains: ': IP changed from '''
    event: proxy.address_changed
    examples:
      - line: '<133>Nov 23 07:13:38 haproxy[15763]: dns/pgd: IP changed from ''127.0.0.1'' to ''127.0.0.2'', port changed from ''0'' to ''5432'' by ''d/n1''.'
        fields: {backend: dns, server: pgd, address: '127.0.0.2'}
  - id: address_changed
    meaning: The host name of a server now resolves to a different address.
    versions: '2.0-2.8'
    origin: server.c
    pattern: '(?<backend>[^/\s]+)/(?<server>\S+) changed its IP from \S+ to (?<address>[^\s,]+)'
    contains: ' changed its IP from '
    event: proxy.address_changed
    examples:
      - line: '<133>Nov 23 07:13:38 haproxy[15763]: dns/pgd changed its IP from 127.0.0.1 to 127.0.0.2 by d/n1.'
        fields: {backend: dns, server: pgd, address: '127.0.0.2'}
        real: true
      - line: '[WARNING]  (15763) : dns/pgd changed its IP from (none) to 127.0.0.1 by d/n1.'
        fields: {backend: dns, server: pgd, address: '127.0.0.1'}
        real: true

  # Backends without servers.
  - id: no_server
    meaning: 'HAProxy has no usable server left in one of its backends: every new connection to it fails.'
    versions: '2.0-3.5'
    origin: backend.c
    pattern: '\S+ ''?(?<backend>[^''\s]+)''? has no server available!'
    contains: ' has no server available!'
    event: proxy.no_server
    examples:
      - line: '<128>Aug 10 21:57:41 haproxy[8]: backend postgres_primary has no server available!'
        fields: {backend: postgres_primary}
        real: true
      - line: '[ALERT]    (8) : backend ''postgres_primary'' has no server available!'
        fields: {backend: postgres_primary}
        real: true
      - line: '<128>Aug 10 21:57:41 haproxy[8]: proxy postgres_primary has no server available!'
        fields: {backend: postgres_primary}
      - line: '<0>2026-11-23T07:11:59.978824+00:00 backend health has no server available!'
        fields: {backend: health}
        real: true
    near_misses:
      - '<133>Nov 23 07:12:19 haproxy[14976]: SIGHUP: Proxy postgres_primary has no server available ! Conn: act(FE+BE): 0+0, 0 pend (0 unass), tot(FE+BE): 0+3.'
  - id: states_dumped
    meaning: HAProxy received SIGHUP and listed the state of its servers.
    versions: '2.0-3.5'
    origin: haproxy.c
    pattern: 'SIGHUP'
    examples:
      - line: '<133>Nov 23 07:12:19 haproxy[14976]: SIGHUP received, dumping servers states for proxy health.'
        real: true
      - line: '[WARNING]  (14976) : SIGHUP: Server health/pg1 is DOWN. Conn: 0 act, 0 pend, 0 tot.'
        real: true

  # Single checks, with option log-health-checks. Health 2/3 UP: two more failures until the server is down.
  - id: check_failed
    meaning: A health check of a server failed; the counter shows how close HAProxy is to marking it DOWN.
    versions: '2.0-3.5'
    origin: check.c
    pattern: '(?:Health|Agent) check for (?:backup )?server (?<backend>[^/\s]+)/(?<server>\S+) failed, reason: (?<status>[^,."]+)(?:, code: (?<code>\d+))?(?:, info: "(?<error>[^"]*)")?(?:, check duration: (?<duration_ms>\d+)ms)?(?:, status: (?<value>\d+/\d+) (?<state>\w+))?'
    event: proxy.check_failed
    examples:
      - line: '<133>Nov 23 01:52:09 localhost haproxy[864]: Health check for server postgres_primary/pg1 failed, reason: Layer4 connection problem, info: "Connection refused", check duration: 0ms, status: 0/2 DOWN.'
        fields: {backend: postgres_primary, server: pg1, status: Layer4 connection problem, error: Connection refused, duration_ms: '0', value: '0/2', state: DOWN}
        real: true
      - line: '[WARNING]  (14976) : Health check for backup server loghc/pg2 failed, reason: Layer7 wrong status, code: 503, info: "Service Unavailable", check duration: 1ms, status: 0/2 DOWN.'
        fields: {backend: loghc, server: pg2, status: Layer7 wrong status, code: '503', error: Service Unavailable, duration_ms: '1', value: '0/2', state: DOWN}
        real: true
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Agent check for server postgres_primary/pg1 failed, reason: Layer4 timeout, check duration: 3003ms, status: 2/3 UP.'
        fields: {backend: postgres_primary, server: pg1, status: Layer4 timeout, duration_ms: '3003', value: '2/3', state: UP}
  - id: check_succeeded
    meaning: A health check of a server succeeded; the counter shows how close HAProxy is to marking it UP.
    versions: '2.0-3.5'
    origin: check.c
    pattern: '(?:Health|Agent) check for (?:backup )?server (?<backend>[^/\s]+)/(?<server>\S+) (?:conditionally )?succeeded, reason: (?<status>[^,."]+)(?:, code: (?<code>\d+))?(?:, info: "(?<error>[^"]*)")?(?:, check duration: (?<duration_ms>\d+)ms)?(?:, status: (?<value>\d+/\d+) (?<state>\w+))?'
    event: proxy.check_succeeded
    examples:
      - line: '<133>Nov 23 01:52:16 localhost haproxy[864]: Health check for server postgres_primary/pg2 succeeded, reason: Layer7 check passed, code: 200, check duration: 0ms, status: 1/2 DOWN.'
        fields: {backend: postgres_primary, server: pg2, status: Layer7 check passed, code: '200', duration_ms: '0', value: '1/2', state: DOWN}
        real: true
      - line: '<133>Aug 10 21:57:41 haproxy[8]: Health check for server postgres_primary/pg1 conditionally succeeded, reason: Layer7 check conditionally passed, code: 404, check duration: 3ms, status: 2/3 UP.'
        fields: {backend: postgres_primary, server: pg1, status: Layer7 check conditionally passed, code: '404', duration_ms: '3', value: '2/3', state: UP}

  # The life of the process. Lines about a proxy of the configuration name it as frontend; after a reload they mean the
  # old process only.
  - id: new_worker
    meaning: HAProxy started a worker process, at startup or for a reload.
    versions: '2.0-3.0'
    origin: mworker.c
    pattern: 'New worker (?:#\d+ )?\((?<pid>\d+)\) forked'
    event: proxy.starting
    examples:
      - line: '[NOTICE]   (849) : New worker (864) forked'
        fields: {pid: '864'}
        real: true
      - line: '[NOTICE] 136/215539 (1625) : New worker #1 (1627) forked'
        fields: {pid: '1627'}
        real: true
  - id: initializing_worker
    meaning: HAProxy started a worker process, at startup or for a reload.
    versions: '3.1-3.5'
    origin: mworker.c
    pattern: 'Initializing new worker \((?<pid>\d+)\)'
    event: proxy.starting
    examples:
      - line: '[NOTICE]   (1) : Initializing new worker (8)'
        fields: {pid: '8'}
  - id: proxy_started
    meaning: HAProxy started one of its frontends or backends.
    versions: '2.0-2.2'
    origin: proxy.c
    pattern: 'Proxy (?<frontend>\S+) started\.'
    event: proxy.starting
    examples:
      - line: '<133>Aug 10 21:52:02 haproxy[8]: Proxy postgres_write started.'
        fields: {frontend: postgres_write}
  - id: proxy_stopped
    meaning: HAProxy stopped one of its frontends or backends, for a shutdown or a reload.
    versions: '2.0-3.5'
    origin: proxy.c
    pattern: 'Proxy (?<frontend>\S+) stopped \('
    event: proxy.stopping
    examples:
      - line: '<132>Nov 23 07:12:20 haproxy[14976]: Proxy postgres_write stopped (cumulated conns: FE: 2, BE: 0).'
        fields: {frontend: postgres_write}
        real: true
      - line: '<132>Aug 10 21:57:41 haproxy[8]: Proxy postgres_primary stopped (FE: 12 conns, BE: 12 conns).'
        fields: {frontend: postgres_primary}
  - id: stopping_proxy
    meaning: HAProxy is stopping one of its frontends or backends.
    versions: '2.0-2.4'
    origin: proxy.c
    pattern: 'Stopping \S+ (?<frontend>\S+) in \d+ ms'
    event: proxy.stopping
    examples:
      - line: '<132>Aug 10 21:57:41 haproxy[8]: Stopping backend postgres_primary in 0 ms.'
        fields: {frontend: postgres_primary}
  - id: hard_stopped
    meaning: HAProxy ran out of time for a graceful stop and closed the remaining sessions.
    versions: '2.0-3.5'
    origin: proxy.c
    pattern: 'Proxy (?<frontend>\S+) hard-stopped \((?<sessions>\d+) remaining'
    event: proxy.stopping
    examples:
      - line: '<132>Aug 10 21:57:41 haproxy[8]: Proxy postgres_primary hard-stopped (1 remaining conns will be closed).'
        fields: {frontend: postgres_primary, sessions: '1'}
  - id: stop_takes_too_long
    meaning: HAProxy's graceful stop took longer than hard-stop-after, so it is stopping by force.
    versions: '2.0-3.5'
    origin: proxy.c
    pattern: 'soft-stop running for too long'
    examples:
      - line: '<132>Aug 10 21:57:41 haproxy[8]: soft-stop running for too long, performing a hard-stop.'
  - id: paused
    meaning: HAProxy paused or re-enabled a frontend or backend, usually for a reload.
    versions: '2.0-2.2'
    origin: proxy.c
    pattern: '(?:Paus|Enabl)ing \S+ \S+\.'
    examples:
      - line: '<132>Aug 10 21:57:41 haproxy[8]: Pausing backend postgres_primary.'
      - line: '<132>Aug 10 21:57:41 haproxy[8]: Enabling backend postgres_primary.'
  - id: worker_ended
    meaning: HAProxy's worker process exited because HAProxy is being stopped.
    versions: '2.0-3.5'
    origin: mworker.c
    pattern: 'Current worker (?:#\d+ )?\((?<pid>\d+)\) exited with code (?<code>0|130|143)(?!\d)'
    event: proxy.stopping
    examples:
      - line: '[ALERT]    (849) : Current worker (864) exited with code 143 (Terminated)'
        fields: {pid: '864', code: '143'}
        real: true
      - line: '[ALERT] 136/215539 (1502) : Current worker #1 (1504) exited with code 143 (Terminated)'
        fields: {pid: '1504', code: '143'}
        real: true
    near_misses:
      - '[ALERT]    (14933) : Current worker (15338) exited with code 137 (Killed)'
  - id: worker_died
    meaning: HAProxy's worker process was killed or crashed; all its connections are gone.
    versions: '2.0-3.5'
    origin: mworker.c
    pattern: 'Current worker (?:#\d+ )?\((?<pid>\d+)\) exited with code (?<code>\d+)(?: \((?<signal>[^)]*)\))?'
    event: proxy.worker_died
    examples:
      - line: '[ALERT]    (14933) : Current worker (15338) exited with code 137 (Killed)'
        fields: {pid: '15338', code: '137', signal: Killed}
        real: true
    near_misses:
      - '[ALERT]    (849) : Current worker (864) exited with code 143 (Terminated)'
  - id: former_worker_ended
    meaning: An old HAProxy process from before a reload exited.
    versions: '2.0-3.5'
    origin: mworker.c
    pattern: 'Former (?:worker|program) '
    examples:
      - line: '[WARNING]  (14933) : Former worker (14976) exited with code 0 (Exit)'
        real: true
  - id: exit_on_failure
    meaning: HAProxy is exiting because its worker process died.
    versions: '2.0-3.5'
    origin: mworker.c
    pattern: 'exit-on-failure: killing every process'
    event: proxy.stopping
    examples:
      - line: '[ALERT]    (14933) : exit-on-failure: killing every processes with SIGTERM'
        real: true
  - id: all_workers_ended
    meaning: All of HAProxy's worker processes have exited, and HAProxy has stopped.
    versions: '2.0-3.5'
    origin: mworker.c
    pattern: 'All workers exited\. Exiting\.\.\.(?: \((?<code>\d+)\))?'
    event: proxy.stopping
    examples:
      - line: '[WARNING]  (849) : All workers exited. Exiting... (0)'
        fields: {code: '0'}
        real: true
      - line: '[WARNING]  (14933) : All workers exited. Exiting... (137)'
        fields: {code: '137'}
        real: true
  - id: master_exiting
    meaning: HAProxy was told to stop.
    versions: '2.0-3.5'
    origin: mworker.c
    pattern: 'Exiting Master process'
    event: proxy.stopping
    examples:
      - line: '[WARNING]  (849) : Exiting Master process...'
        real: true
  - id: reloading
    meaning: HAProxy is reloading its configuration.
    versions: '2.0-3.5'
    origin: mworker.c
    pattern: '(?:Reloading HAProxy|Reexecuting Master process)'
    examples:
      - line: '[NOTICE]   (14933) : Reloading HAProxy'
        real: true
      - line: '[WARNING]  (1) : Reexecuting Master process'
  - id: loaded
    meaning: HAProxy loaded its configuration successfully.
    versions: '2.5-3.5'
    origin: haproxy.c
    pattern: 'Loading success\.'
    examples:
      - line: '[NOTICE]   (849) : Loading success.'
        real: true
  - id: load_failed
    meaning: HAProxy could not load the new configuration; the old worker process keeps running.
    versions: '2.5-3.5'
    origin: mworker.c
    pattern: '(?<error>Loading failure!|Failed to load worker)'
    event: fault.configuration
    examples:
      - line: '[WARNING]  (1) : Loading failure!'
        fields: {error: 'Loading failure!'}
      - line: '[ALERT]    (1) : Failed to load worker (8) exited with code 1 (Exit)'
        fields: {error: Failed to load worker}
  - id: version
    meaning: HAProxy printed its version or path. It does so before its first other message, so this need not be a start.
    versions: '2.2-3.5'
    origin: errors.c
    pattern: '(?:haproxy version is|path to executable is) '
    examples:
      - line: '[NOTICE]   (1) : haproxy version is 2.6.12-1+deb12u4'
        real: true
      - line: '[NOTICE]   (1) : path to executable is /usr/sbin/haproxy'
        real: true

  # Faults of the configuration and of the host.
  - id: unresolved
    meaning: HAProxy could not resolve a server's host name at startup; it disables the server or fails to start.
    versions: '2.0-3.5'
    origin: server.c
    pattern: '(?:config : )?(?:parsing )?\[[^\]]+\] ?: ''server (?:(?<backend>[^/'' ]+)/)?(?<server>[^'' ]+)'' ?: could not resolve address ''(?<host>[^'']+)'''
    contains: ': could not resolve address '''
    event: fault.name_unresolved
    examples:
      - line: '[WARNING]  (14933) : config : [h.cfg:42] : ''server dns/pgd'' : could not resolve address ''pg1.cluster.local'', disabling server.'
        fields: {backend: dns, server: pgd, host: pg1.cluster.local}
        real: true
      - line: '[WARNING]  (1) : parsing [/usr/local/etc/haproxy/haproxy.cfg:42] : ''server pg1'' : could not resolve address ''pg1'', disabling server.'
        fields: {server: pg1, host: pg1}
      - line: '[ALERT] 250/123447 (44) : parsing [/etc/haproxy/haproxy.conf:353] : ''server pg1'' : could not resolve address ''pg1''.'
        fields: {server: pg1, host: pg1}
  - id: bind_failed
    meaning: HAProxy cannot listen on an address, usually because it is in use or is not on this host (such as a virtual IP held elsewhere).
    versions: '2.0-3.5'
    origin: proto_tcp.c
    pattern: '(?:\[[^\]]+\] : )?Starting \S+ (?<frontend>[^\s:]+): (?<error>cannot bind (?:UNIX )?socket(?: \([^)]*\))?)'
    contains: ': cannot bind '
    event: fault.other
    examples:
      - line: '[ALERT]    (1) : Starting frontend postgres_write: cannot bind socket (Address already in use) [0.0.0.0:5432]'
        fields: {frontend: postgres_write, error: 'cannot bind socket (Address already in use)'}
  - id: nothing_listens
    meaning: HAProxy is exiting because it could not start a listener.
    versions: '2.0-3.5'
    origin: haproxy.c
    pattern: '\[\S+\.main\(\)\] (?<error>(?:Some protocols failed to start|No enabled listener found)[^.!(]*)'
    contains: ['Some protocols failed to start', 'No enabled listener found']
    event: fault.other
    set: {reason: no_listener}
    examples:
      - line: '[ALERT]    (1) : [haproxy.main()] Some protocols failed to start their listeners! Exiting.'
        fields: {error: Some protocols failed to start their listeners, reason: no_listener}
  - id: limits
    meaning: HAProxy logged a startup warning, usually about resource limits.
    versions: '2.0-3.5'
    origin: haproxy.c
    pattern: '\[\S+\.main\(\)\] '
    contains: '.main()] '
    examples:
      - line: '[ALERT]    (1) : [haproxy.main()] Cannot raise FD limit to 8233, limit is 4096.'
  - id: no_file_descriptors
    meaning: HAProxy is out of file descriptors and accepts no new connections.
    versions: '2.0-3.5'
    origin: listener.c
    pattern: 'Proxy (?<frontend>\S+) (?<error>reached (?:process|system) FD limit)'
    event: fault.file_descriptors
    examples:
      - line: '<129>Aug 10 21:57:41 haproxy[8]: Proxy postgres_write reached process FD limit (maxsock=1024). Please check ''ulimit-n'' and restart.'
        fields: {frontend: postgres_write, error: reached process FD limit}
  - id: no_memory
    meaning: HAProxy is out of memory and accepts no new connections.
    versions: '2.0-3.5'
    origin: listener.c
    pattern: 'Proxy (?<frontend>\S+) reached system memory limit'
    event: fault.out_of_memory
    examples:
      - line: '<129>Aug 10 21:57:41 haproxy[8]: Proxy postgres_write reached system memory limit (maxsock=1024). Please check system tunables.'
        fields: {frontend: postgres_write}
  - id: no_ports
    meaning: HAProxy has no local port left for connections to servers.
    versions: '2.0-3.5'
    origin: proto_tcp.c
    pattern: 'Connect\(\) failed for (?:backend|server) (?<backend>[^\s/:]+)\S*: (?<error>no free ports)'
    event: fault.other
    examples:
      - line: '<128>Aug 10 21:57:41 haproxy[8]: Connect() failed for backend postgres_primary: no free ports.'
        fields: {backend: postgres_primary, error: no free ports}
  - id: configuration_refused
    meaning: HAProxy's configuration has errors; it does not start, or keeps running with the old one.
    versions: '2.0-3.5'
    origin: haproxy.c
    pattern: '(?:config : )?(?:\[[^\]]+\] )?(?<error>Fatal errors found in configuration|Error\(s\) found in configuration file)'
    contains: ' found in configuration'
    event: fault.configuration
    examples:
      - line: '[ALERT]    (1) : config : Fatal errors found in configuration.'
        fields: {error: Fatal errors found in configuration}
      - line: '[ALERT] 222/215741 (8) : Error(s) found in configuration file : /etc/haproxy/haproxy.cfg'
        fields: {error: 'Error(s) found in configuration file'}
  - id: configuration_error
    meaning: A line in HAProxy's configuration is invalid.
    versions: '2.0-3.5'
    origin: cfgparse.c
    levels: [ALERT]
    pattern: '(?:config : )?parsing \[(?<path>[^\]:]+):\d+\] ?: (?<error>.+)'
    event: fault.configuration
    examples:
      - line: '[ALERT]    (1) : config : parsing [/usr/local/etc/haproxy/haproxy.cfg:12] : unknown keyword ''chek'' in ''backend'' section'
        fields: {path: '/usr/local/etc/haproxy/haproxy.cfg', error: 'unknown keyword ''chek'' in ''backend'' section'}
  - id: diagnostics
    meaning: HAProxy logged a diagnostic hint about its configuration.
    versions: '2.4-3.5'
    origin: errors.c
    levels: [DIAG]
    examples:
      - line: '[DIAG]     (1) : config : This hides the warnings of the other lines.'
  - id: configuration_hint
    meaning: HAProxy warned about its configuration but accepted it.
    versions: '2.0-3.5'
    origin: cfgparse.c
    pattern: '(?:config : |parsing \[)'
    examples:
      - line: '[WARNING]  (1) : config : missing timeouts for frontend ''controlPlane''.'
      - line: '[WARNING] 136/215823 (2359) : parsing [/etc/haproxy/haproxy.cfg:23] : ''option httplog'' not usable with frontend ''tcp'' (needs ''mode http''). Falling back to ''option tcplog''.'
  - id: logger_failed
    meaning: HAProxy could not send a line to one of its log targets.
    versions: '2.0-3.5'
    origin: log.c
    pattern: '(?:sendmsg\(\)/writev\(\)|socket\(\)) failed in logger '
    examples:
      - line: '[ALERT]    (9) : sendmsg()/writev() failed in logger #1: No such file or directory (errno=2)'
        real: true

  # log stdout format raw: no head at all, in a container whose name does not tell HAProxy. Only what routes.
  - id: raw_server_down
    meaning: HAProxy marked a server DOWN; it gets no new connections.
    versions: '2.0-3.5'
    origin: server.c
    headless: true
    pattern: '(?:<\d{1,3}>)?(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is DOWN(?:, reason: (?<status>[^,."]+)(?:, code: (?<code>\d+))?(?:, info: "(?<error>[^"]*)")?(?:, check duration: (?<duration_ms>\d+)ms)?|, changed from [^.]+)?\. (?<active>\d+) active and (?<backup>\d+) backup servers left\.(?: Running on backup\.)?(?: (?<sessions>\d+) sessions active)?'
    contains: ' backup servers left.'
    event: proxy.server_down
    set: {reason: check}
    examples:
      - line: 'Server health/pg1 is DOWN, reason: Layer4 connection problem, info: "Connection refused", check duration: 2ms. 0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
        fields: {backend: health, server: pg1, status: Layer4 connection problem, error: Connection refused, duration_ms: '2', active: '0', backup: '0', sessions: '0', reason: check}
        real: true
  - id: raw_server_up
    meaning: HAProxy marked a server UP; it gets connections again.
    versions: '2.0-3.5'
    origin: server.c
    headless: true
    pattern: '(?:<\d{1,3}>)?(?:Backup )?Server (?<backend>[^/\s]+)/(?<server>\S+) is UP(?:, reason: (?<status>[^,."]+)(?:, code: (?<code>\d+))?(?:, info: "(?<error>[^"]*)")?(?:, check duration: (?<duration_ms>\d+)ms)?|, changed from [^.]+)?\. (?<active>\d+) active and (?<backup>\d+) backup servers online'
    contains: ' backup servers online'
    event: proxy.server_up
    set: {reason: check}
    examples:
      - line: 'Server health/pg1 is UP, reason: Layer7 check passed, code: 200, check duration: 1ms. 1 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.'
        fields: {backend: health, server: pg1, status: Layer7 check passed, code: '200', duration_ms: '1', active: '1', backup: '0', reason: check}
        real: true
  - id: raw_no_server
    meaning: 'HAProxy has no usable server left in one of its backends: every new connection to it fails.'
    versions: '2.0-3.5'
    origin: backend.c
    headless: true
    pattern: '(?:<\d{1,3}>)?(?:backend|proxy|listen|frontend) (?<backend>\S+) has no server available!'
    contains: ' has no server available!'
    event: proxy.no_server
    examples:
      - line: 'backend health has no server available!'
        fields: {backend: health}
        real: true
  - id: raw_connected
    meaning: A client connected to HAProxy.
    versions: '2.0-3.5'
    origin: frontend.c
    headless: true
    pattern: '(?:<\d{1,3}>)?Connect from (?<peer>\S+:\d+) to (?<local_address>\S+:\d+) \((?<frontend>[^/\s]+)/(?:TCP|HTTP)\)'
    contains: 'Connect from '
    event: proxy.connected
    examples:
      - line: 'Connect from 127.0.0.1:54562 to 127.0.0.1:15001 (plain/TCP)'
        fields: {peer: '127.0.0.1:54562', local_address: '127.0.0.1:15001', frontend: plain}
        real: true
  - id: raw_session_without_server
    meaning: HAProxy turned a client away because the backend had no server.
    versions: '2.0-3.5'
    origin: log.c
    headless: true
    pattern: '(?:<\d{1,3}>)?(?<peer>\S+:\d+) \[\d\d/\w{3}/20[0-3]\d:[\d:.]+\] (?<frontend>[^\s~]+)~? (?<backend>[^/\s]+)/(?<server><NOSRV>) -?\d+/-1/\+?(?<duration_ms>-?\d+) \+?\d+ (?<termination>SC) \d+/\d+/\d+/\d+/\+?\d+ \d+/\d+'
    contains: '/-1/'
    event: proxy.session_ended
    set: {reason: no_server}
    examples:
      - line: '127.0.0.1:41008 [23/Nov/2026:07:12:19.000] postgres_write postgres_primary/<NOSRV> -1/-1/0 0 SC 1/1/0/0/0 0/0'
        fields: {peer: '127.0.0.1:41008', frontend: postgres_write, backend: postgres_primary, server: '<NOSRV>', duration_ms: '0', termination: SC, reason: no_server}
  - id: raw_session_not_connected
    meaning: HAProxy could not connect a client to the server, which refused the connection or did not answer.
    versions: '2.0-3.5'
    origin: log.c
    headless: true
    pattern: '(?:<\d{1,3}>)?(?<peer>\S+:\d+) \[\d\d/\w{3}/20[0-3]\d:[\d:.]+\] (?<frontend>[^\s~]+)~? (?<backend>[^/\s]+)/(?<server>\S+) -?\d+/-1/\+?(?<duration_ms>-?\d+) \+?\d+ (?<termination>[Ss]C) \d+/\d+/\d+/\d+/\+?\d+ \d+/\d+'
    contains: '/-1/'
    event: proxy.session_ended
    set: {reason: connect_failed}
    examples:
      - line: '192.168.100.8:42496 [23/Nov/2026:01:53:42.046] postgres_write postgres_primary/pg1 1/-1/15002 0 sC 1/1/0/0/2 0/0'
        fields: {peer: '192.168.100.8:42496', frontend: postgres_write, backend: postgres_primary, server: pg1, duration_ms: '15002', termination: sC, reason: connect_failed}
  - id: raw_session_queued_too_long
    meaning: HAProxy turned a client away that had waited too long in the queue, because the server had reached its maxconn.
    versions: '2.0-3.5'
    origin: log.c
    headless: true
    pattern: '(?:<\d{1,3}>)?(?<peer>\S+:\d+) \[\d\d/\w{3}/20[0-3]\d:[\d:.]+\] (?<frontend>[^\s~]+)~? (?<backend>[^/\s]+)/(?<server>\S+) -?\d+/-1/\+?(?<duration_ms>-?\d+) \+?\d+ (?<termination>sQ) \d+/\d+/\d+/\d+/\+?\d+ \d+/\d+'
    contains: '/-1/'
    event: proxy.session_ended
    set: {reason: queue}
    examples:
      - line: '127.0.0.1:41010 [23/Nov/2026:07:12:19.000] postgres_write postgres_primary/<NOSRV> 30001/-1/30001 0 sQ 101/101/100/0/0 0/1'
        fields: {peer: '127.0.0.1:41010', frontend: postgres_write, backend: postgres_primary, server: '<NOSRV>', duration_ms: '30001', termination: sQ, reason: queue}
  - id: raw_session_ended
    meaning: A TCP session ended.
    versions: '2.0-3.5'
    origin: log.c
    headless: true
    pattern: '(?:<\d{1,3}>)?(?<peer>\S+:\d+) \[\d\d/\w{3}/20[0-3]\d:[\d:.]+\] (?<frontend>[^\s~]+)~? (?<backend>[^/\s]+)/(?<server>\S+) -?\d+/-?\d+/\+?(?<duration_ms>-?\d+) \+?\d+ (?<termination>[-A-Za-z]{2}) \d+/\d+/\d+/\d+/\+?\d+ \d+/\d+'
    contains: ['/200', '/201', '/202', '/203']
    event: proxy.session_ended
    examples:
      - line: '127.0.0.1:35776 [23/Nov/2026:07:12:04.018] postgres_write postgres_primary/pg1 1/-1/201 0 CC 1/1/0/0/1 0/0'
        fields: {peer: '127.0.0.1:35776', frontend: postgres_write, backend: postgres_primary, server: pg1, duration_ms: '201', termination: CC}
        real: true
