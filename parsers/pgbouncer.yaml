# A line about a socket begins with C- (a client) or S- (a connection towards the server), and the same words mean
# different things on either side. So there are heads for both. The messages about the server's side come first and name
# their heads; what they leave is about clients, or about the process.
# A client that is sent away gets two lines, `closing because` and `pooler error`: either of them can be switched off.
component: pgbouncer
name: PgBouncer
role: pooler
versions: '1.12 to 1.26'
programs: [pgbouncer]
levels: {NOISE: debug, DEBUG: debug, LOG: info, WARNING: warning, ERROR: error, FATAL: fatal}
heads:
  - id: client
    layout: '{time YYYY-MM-DD hh:mm:ss[.S]} {zone} [{pid}] {level} C-{pointer}: {database}/{user}@{peer} {message}'
    example: '2025-08-10 21:57:24.204 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 login attempt: db=postgres user=postgres tls=no'
  - id: server
    layout: '{time YYYY-MM-DD hh:mm:ss[.S]} {zone} [{pid}] {level} S-{pointer}: {database}/{user}@{peer} {message}'
    example: '2025-08-10 21:57:24.236 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 new connection to server (from 192.168.100.8:59828)'
  - id: process
    layout: '{time YYYY-MM-DD hh:mm:ss[.S]} {zone} [{pid}] {level} {message}'
    example: '2026-11-23 01:52:18.344 UTC [379] LOG got SIGTERM, fast exit'
  # Old releases: no zone, and no brackets.
  - id: client_old
    layout: '{time YYYY-MM-DD hh:mm:ss.S} {pid} {level} C-{pointer}: {database}/{user}@{peer} {message}'
    example: '2021-04-05 06:15:20.549 3224 LOG C-0x7f0e6aadd410: abc/xyz@10.0.0.9:63996 closing because: pgbouncer cannot connect to server (age=0)'
  - id: server_old
    layout: '{time YYYY-MM-DD hh:mm:ss.S} {pid} {level} S-{pointer}: {database}/{user}@{peer} {message}'
    example: '2019-10-10 06:15:20.549 3224 LOG S-0x7f0e6aae1230: abc/xyz@10.0.0.7:5432 closing because: server conn crashed? (age=17)'
  - id: process_old
    layout: '{time YYYY-MM-DD hh:mm:ss.S} {pid} {level} {message}'
    example: '2019-10-10 06:15:20.549 3224 LOG got SIGTERM, fast exit'
  - id: client_unzoned
    layout: '{time YYYY-MM-DD hh:mm:ss[.S]} [{pid}] {level} C-{pointer}: {database}/{user}@{peer} {message}'
    example: '2019-10-10 06:15:20.549 [3224] LOG C-0x7f0e6aadd410: abc/xyz@10.0.0.9:63996 closing because: pgbouncer cannot connect to server (age=0s)'
  - id: server_unzoned
    layout: '{time YYYY-MM-DD hh:mm:ss[.S]} [{pid}] {level} S-{pointer}: {database}/{user}@{peer} {message}'
    example: '2019-10-10 06:15:20.549 [3224] LOG S-0x7f0e6aae1230: abc/xyz@10.0.0.7:5432 closing because: server conn crashed? (age=17s)'
  - id: process_unzoned
    layout: '{time YYYY-MM-DD hh:mm:ss[.S]} [{pid}] {level} {message}'
    example: '2019-10-10 06:15:20.549 [3224] LOG got SIGTERM, fast exit'
  # With syslog = 1 the text only.
  - id: client_text
    layout: 'C-{pointer}: {database}/{user}@{peer} {message}'
    named_only: true
    example: 'C-0x562e437743f0: postgres/postgres@192.168.100.9:60872 login attempt: db=postgres user=postgres tls=no'
  - id: server_text
    layout: 'S-{pointer}: {database}/{user}@{peer} {message}'
    named_only: true
    example: 'S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: server conn crashed? (age=106s)'
  - id: process_text
    layout: '{message}'
    named_only: true
    example: 'got SIGTERM, fast exit'
messages:

  # Connections towards the server.
  - id: server_connected
    meaning: PgBouncer opened a connection to PostgreSQL, or to a proxy in front of it, and has not logged in yet.
    versions: '1.12-1.26'
    origin: server.c
    heads: [server, server_unzoned, server_old, server_text]
    pattern: 'new connection to server(?: \(from (?<local_address>[^)\s]+)\))?'
    event: pooler.server_connected
    examples:
      - line: '2025-08-10 21:57:24.236 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 new connection to server (from 192.168.100.8:59828)'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: '192.168.100.7:5432', local_address: '192.168.100.8:59828'}
        real: true
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@unix:5432 new connection to server'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: 'unix:5432'}
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@[2001:db8::7]:5432 new connection to server (from [2001:db8::8]:59828)'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: '[2001:db8::7]:5432', local_address: '[2001:db8::8]:59828'}
  - id: server_crashed
    meaning: PostgreSQL, or a proxy in front of it, closed PgBouncer's connection unexpectedly. If this repeats with the same small age, no attempt is getting through.
    versions: '1.12-1.26'
    origin: server.c
    heads: [server, server_unzoned, server_old, server_text]
    pattern: 'closing because: server conn crashed\? \(age=(?<age_s>\d+)s?\)'
    event: pooler.server_closed
    set: {reason: crashed}
    examples:
      - line: '2025-08-10 21:57:23.629 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: server conn crashed? (age=106s)'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: '192.168.100.7:5432', age_s: '106', reason: crashed}
        real: true
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: server conn crashed? (age=15s)'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: '192.168.100.7:5432', age_s: '15', reason: crashed}
        real: true
      - line: '2019-10-10 06:15:20.549 3224 LOG S-0x7f0e6aae1230: abc/xyz@10.0.0.7:5432 closing because: server conn crashed? (age=17)'
        fields: {pointer: '0x7f0e6aae1230', database: abc, user: xyz, peer: '10.0.0.7:5432', age_s: '17', reason: crashed}
    near_misses:
      - '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 closing because: server conn crashed? (age=15s)'
  - id: server_gone
    meaning: The server had already closed the connection when PgBouncer tried to use it.
    versions: '1.12-1.26'
    origin: client.c
    heads: [server, server_unzoned, server_old, server_text]
    pattern: 'closing because: server connection closed \(age=(?<age_s>\d+)s?\)'
    event: pooler.server_closed
    set: {reason: crashed}
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: server connection closed (age=15s)'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: '192.168.100.7:5432', age_s: '15', reason: crashed}
  - id: server_connect_failed
    meaning: 'PgBouncer could not connect: PostgreSQL, or a proxy in front of it, refused the connection or was unreachable.'
    versions: '1.12-1.26'
    origin: server.c
    heads: [server, server_unzoned, server_old, server_text]
    pattern: 'closing because: (?:connect failed|cannot connect|failed connection attempt) \(age=(?<age_s>\d+)s?\)'
    event: pooler.server_closed
    set: {reason: connect_failed}
    examples:
      - line: '2026-11-23 01:51:57.363 UTC [379] LOG S-0x5571eb4ad110: dead/postgres@127.0.0.1:55991 closing because: connect failed (age=0s)'
        fields: {pointer: '0x5571eb4ad110', database: dead, user: postgres, peer: '127.0.0.1:55991', age_s: '0', reason: connect_failed}
        real: true
      - line: '2026-11-23 07:14:02.234 UTC [15854] LOG S-0x55e9efe02840: sock/postgres@unix:5432 closing because: connect failed (age=0s)'
        fields: {pointer: '0x55e9efe02840', database: sock, user: postgres, peer: 'unix:5432', age_s: '0', reason: connect_failed}
        real: true
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: cannot connect (age=0s)'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: '192.168.100.7:5432', age_s: '0', reason: connect_failed}
  - id: server_connect_timeout
    meaning: PgBouncer could not connect and log in to the server within server_connect_timeout.
    versions: '1.12-1.26'
    origin: janitor.c
    heads: [server, server_unzoned, server_old, server_text]
    pattern: 'closing because: connect timeout \(age=(?<age_s>\d+)s?\)'
    event: pooler.server_closed
    set: {reason: connect_timeout}
    examples:
      - line: '2026-11-23 01:56:12.661 UTC [1] LOG S-0x55e095728ef0: postgres/postgres@192.168.100.7:5432 closing because: connect timeout (age=5s)'
        fields: {pointer: '0x55e095728ef0', database: postgres, user: postgres, peer: '192.168.100.7:5432', age_s: '5', reason: connect_timeout}
        real: true
  - id: server_unresolved
    meaning: PgBouncer could not resolve the server's host name.
    versions: '1.13-1.26'
    origin: objects.c
    heads: [server, server_unzoned, server_old, server_text]
    pattern: 'closing because: server (?:DNS|dns) lookup failed \(age=(?<age_s>\d+)s?\)'
    event: pooler.server_closed
    set: {reason: dns}
    examples:
      - line: '2026-11-23 01:51:57.364 UTC [379] LOG S-0x5571eb4aceb0: nohost/postgres@(bad-af):0 closing because: server DNS lookup failed (age=0s)'
        fields: {pointer: '0x5571eb4aceb0', database: nohost, user: postgres, peer: '(bad-af):0', age_s: '0', reason: dns}
        real: true
  - id: server_login_refused
    meaning: PgBouncer closed a server connection because PostgreSQL rejected its login.
    versions: '1.12-1.26'
    origin: server.c
    heads: [server, server_unzoned, server_old, server_text]
    pattern: 'closing because: login failed \(age=(?<age_s>\d+)s?\)'
    event: pooler.server_closed
    set: {reason: login_failed}
    examples:
      - line: '2026-11-23 01:31:36.944 UTC [1] LOG S-0x560a0baa9ef0: postgres/postgres@192.168.100.7:5432 closing because: login failed (age=0s)'
        fields: {pointer: '0x560a0baa9ef0', database: postgres, user: postgres, peer: '192.168.100.7:5432', age_s: '0', reason: login_failed}
        real: true
  - id: server_query_timeout
    meaning: PgBouncer closed a server connection because a query took longer than query_timeout.
    versions: '1.12-1.26'
    origin: janitor.c
    heads: [server, server_unzoned, server_old, server_text]
    pattern: 'closing because: query timeout \(age=(?<age_s>\d+)s?\)'
    event: pooler.server_closed
    set: {reason: query_timeout}
    examples:
      - line: '2026-11-23 07:14:16.898 UTC [15854] LOG S-0x55e9efe02d00: good/postgres@127.0.0.1:25004 closing because: query timeout (age=3s)'
        fields: {pointer: '0x55e9efe02d00', database: good, user: postgres, peer: '127.0.0.1:25004', age_s: '3', reason: query_timeout}
        real: true
  - id: server_lifetime
    meaning: PgBouncer closed a server connection that had reached server_lifetime.
    versions: '1.12-1.26'
    origin: janitor.c
    heads: [server, server_unzoned, server_old, server_text]
    pattern: 'closing because: server lifetime over \(age=(?<age_s>\d+)s?\)'
    event: pooler.server_closed
    set: {reason: lifetime}
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: server lifetime over (age=3600s)'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: '192.168.100.7:5432', age_s: '3600', reason: lifetime}
  - id: server_idle
    meaning: PgBouncer closed a server connection that had been idle for server_idle_timeout.
    versions: '1.12-1.26'
    origin: janitor.c
    heads: [server, server_unzoned, server_old, server_text]
    pattern: 'closing because: server idle timeout \(age=(?<age_s>\d+)s?\)'
    event: pooler.server_closed
    set: {reason: idle}
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: server idle timeout (age=615s)'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: '192.168.100.7:5432', age_s: '615', reason: idle}
  - id: server_obsolete
    meaning: PgBouncer closed an outdated server connection after a RECONNECT, a configuration change or a DNS change.
    versions: '1.12-1.26'
    origin: objects.c
    heads: [server, server_unzoned, server_old, server_text]
    pattern: 'closing because: (?:obsolete connection|database configuration changed|connect string changed|database removed) \(age=(?<age_s>\d+)s?\)'
    event: pooler.server_closed
    set: {reason: obsolete}
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: obsolete connection (age=15s)'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: '192.168.100.7:5432', age_s: '15', reason: obsolete}
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: database configuration changed (age=15s)'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: '192.168.100.7:5432', age_s: '15', reason: obsolete}
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: connect string changed (age=15s)'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: '192.168.100.7:5432', age_s: '15', reason: obsolete}
  - id: server_closed
    meaning: PgBouncer closed a server connection; the line gives the reason.
    versions: '1.12-1.26'
    origin: objects.c
    heads: [server, server_unzoned, server_old, server_text]
    pattern: 'closing because: (?<error>.+?) \(age=(?<age_s>\d+)s?\)$'
    event: pooler.server_closed
    set: {reason: other}
    examples:
      - line: '2026-11-23 01:21:12.004 UTC [1] LOG S-0x55e0ce3dc150: postgres/postgres@192.168.100.7:5432 closing because: idle server got dirty (age=9s)'
        fields: {pointer: '0x55e0ce3dc150', database: postgres, user: postgres, peer: '192.168.100.7:5432', error: idle server got dirty, age_s: '9', reason: other}
        real: true
      - line: '2026-11-23 01:22:01.303 UTC [1] LOG S-0x562da9865150: postgres/postgres@192.168.100.7:5432 closing because: client disconnect while server was not ready (age=0s)'
        fields: {pointer: '0x562da9865150', database: postgres, user: postgres, peer: '192.168.100.7:5432', error: client disconnect while server was not ready, age_s: '0', reason: other}
        real: true
      - line: '2026-11-23 07:14:07.896 UTC [15854] LOG S-0x55e9efe02840: good/postgres@127.0.0.1:25004 closing because: idle transaction timeout (age=2s)'
        fields: {pointer: '0x55e9efe02840', database: good, user: postgres, peer: '127.0.0.1:25004', error: idle transaction timeout, age_s: '2', reason: other}
        real: true
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: transaction timeout (age=15s)'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: '192.168.100.7:5432', error: transaction timeout, age_s: '15', reason: other}
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: test query failed (age=15s)'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: '192.168.100.7:5432', error: test query failed, age_s: '15', reason: other}
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: pause mode (age=15s)'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: '192.168.100.7:5432', error: pause mode, age_s: '15', reason: other}
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: suspend_timeout (age=15s)'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: '192.168.100.7:5432', error: suspend_timeout, age_s: '15', reason: other}
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: evicted (age=15s)'
        fields: {pointer: '0x562e437d94f0', database: postgres, user: postgres, peer: '192.168.100.7:5432', error: evicted, age_s: '15', reason: other}
  - id: login_failed_crash
    meaning: PostgreSQL had crashed, and rejected PgBouncer's login while it was recovering.
    versions: '1.12-1.26'
    origin: server.c
    pattern: '(?:S: login failed|server login failed): (?:[A-Z]+:? )?(?<error>the database system is in recovery mode)'
    event: pooler.login_failed
    set: {reason: recovery}
    examples:
      - line: '2026-11-23 01:31:36.944 UTC [1] ERROR S: login failed: FATAL: the database system is in recovery mode'
        fields: {error: the database system is in recovery mode, reason: recovery}
        real: true
  - id: login_failed_full
    meaning: PostgreSQL had no connection left for PgBouncer.
    versions: '1.12-1.26'
    origin: server.c
    pattern: '(?:S: login failed|server login failed): (?:[A-Z]+:? )?(?<error>(?:sorry, too many clients|too many connections for|remaining connection slots are) .+)'
    event: pooler.login_failed
    set: {reason: too_many}
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] WARNING server login failed: FATAL sorry, too many clients already'
        fields: {error: 'sorry, too many clients already', reason: too_many}
  - id: login_failed
    meaning: PostgreSQL rejected PgBouncer's login with this error.
    versions: '1.12-1.26'
    origin: server.c
    pattern: '(?:S: login failed|server login failed): (?:[A-Z]+:? )?(?<error>.+)'
    event: pooler.login_failed
    examples:
      - line: '2026-11-23 01:31:14.439 UTC [1] ERROR S: login failed: FATAL: could not write init file'
        fields: {error: could not write init file}
        real: true
      - line: '2026-11-23 07:13:50.389 UTC [15854] WARNING server login failed: FATAL the database system is starting up'
        fields: {error: the database system is starting up}
        real: true
    near_misses:
      - '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: login failed (age=0s)'
  - id: packet_when_idle
    meaning: PostgreSQL sent a message on an idle pooled connection, usually an error just before closing it.
    versions: '1.12-1.26'
    origin: server.c
    heads: [server, server_unzoned, server_old, server_text]
    pattern: 'got packet ''.'' from server when not linked'
    examples:
      - line: '2026-11-23 01:43:19.917 UTC [1] WARNING S-0x55a4dfdc9150: postgres/postgres@192.168.100.7:5432 got packet ''E'' from server when not linked'
        real: true
  - id: tls_established
    meaning: PgBouncer established a TLS connection to the server.
    versions: '1.12-1.26'
    origin: server.c
    heads: [server, server_unzoned, server_old, server_text]
    pattern: 'SSL established: '
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 SSL established: TLSv1.3/TLS_AES_256_GCM_SHA384/ECDH=X25519'
  - id: tls_certificate
    meaning: A TLS connection with PgBouncer failed because one side did not accept the other's certificate.
    versions: '1.12-1.26'
    origin: sbuf.c
    pattern: 'TLS (?:handshake|accept|connect) error: .{0,120}?(?<error>certificate (?:expired|verify failed|unknown|revoked)|bad certificate|unknown ca)'
    event: fault.other
    set: {reason: certificate}
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] WARNING TLS handshake error: handshake failed: error:0A000086:SSL routines::certificate verify failed'
        fields: {error: certificate verify failed, reason: certificate}
  - id: tls_failed
    meaning: PgBouncer could not set up TLS on a connection.
    versions: '1.12-1.26'
    origin: sbuf.c
    pattern: '(?:TLS (?:handshake|accept|connect) error|TLS startup failed|server refused SSL)'
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] WARNING TLS handshake error: handshake failed: error:0A000126:SSL routines::unexpected eof while reading'
  - id: connect_failed
    meaning: PgBouncer could not open a connection to the server; the line gives the reason.
    versions: '1.12-1.26'
    origin: sbuf.c
    pattern: 'sbuf_connect failed'
    examples:
      - line: '2026-11-23 07:14:02.234 UTC [15854] WARNING sbuf_connect failed: No such file or directory'
        real: true
      - line: '2025-08-10 21:57:39.244 UTC [1] WARNING sbuf_connect failed to connect to 192.168.100.7: Connection refused'
  - id: unresolved
    meaning: PgBouncer could not resolve a server's host name.
    versions: '1.12-1.26'
    origin: dnslookup.c
    pattern: 'DNS lookup failed: (?<host>[^\s:]+)(?:: result=| - )'
    event: fault.name_unresolved
    examples:
      - line: '2026-11-23 07:13:58.901 UTC [15854] WARNING DNS lookup failed: nosuch.invalid: result=0'
        fields: {host: nosuch.invalid}
        real: true

  # Clients come and go.
  - id: login_attempt
    meaning: A client is logging in to PgBouncer.
    versions: '1.12-1.26'
    origin: client.c
    pattern: 'login attempt: db='
    examples:
      - line: '2025-08-10 21:57:24.204 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 login attempt: db=postgres user=postgres tls=no'
        real: true
      - line: '2026-11-23 07:14:05.573 UTC [15854] LOG C-0x55e9efdfb160: good/postgres@unix(15901):16432 login attempt: db=good user=postgres tls=no'
        real: true
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 login attempt: db=postgres user=postgres tls=no replication=no'
  - id: client_closed
    meaning: A client ended its session in the normal way.
    versions: '1.12-1.26'
    origin: client.c
    heads: [client, client_unzoned, client_old, client_text]
    pattern: 'closing because: client close request '
    examples:
      - line: '2025-08-10 21:57:22.191 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60872 closing because: client close request (age=0s)'
        real: true
  - id: cancel_closed
    meaning: A connection that only carried a request to cancel a query ended; no client was turned away.
    versions: '1.12-1.26'
    origin: objects.c
    pattern: 'closing because: (?:cancel request for idle client|successfully sent cancel request) '
    examples:
      - line: '2026-12-29 08:57:19.747 UTC [1] LOG C-0x55cb5fbd4470: (nodb)/(nouser)@172.23.79.20:35962 closing because: cancel request for idle client (age=0s)'
        real: true
  - id: client_vanished
    meaning: 'A client disconnected without ending its session: it gave up, died, or was a health probe.'
    versions: '1.12-1.26'
    origin: client.c
    pattern: 'closing because: client unexpected eof '
    examples:
      - line: '2026-11-23 07:14:10.578 UTC [15854] LOG C-0x55e9efdfb160: good/postgres@127.0.0.1:45208 closing because: client unexpected eof (age=1s)'
        real: true
  - id: client_idle
    meaning: PgBouncer disconnected a client that had been idle for client_idle_timeout.
    versions: '1.12-1.26'
    origin: janitor.c
    pattern: '(?:closing because|pooler error): client_idle_timeout'
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 closing because: client_idle_timeout (age=15s)'

  # Clients that are sent away.
  - id: wait_timeout
    meaning: PgBouncer disconnected a client that had waited for the server longer than query_wait_timeout or query_timeout.
    versions: '1.12-1.26'
    origin: janitor.c
    pattern: '(?:closing because|pooler error): (?:query_wait_timeout|query_timeout)(?: \(age=(?<age_s>\d+)s?\))?$'
    event: pooler.client_failed
    set: {reason: wait_timeout}
    examples:
      - line: '2026-11-23 02:03:46.534 UTC [1] LOG C-0x560cde215cd0: postgres/postgres@192.168.100.9:50404 closing because: query_wait_timeout (age=10s)'
        fields: {pointer: '0x560cde215cd0', database: postgres, user: postgres, peer: '192.168.100.9:50404', age_s: '10', reason: wait_timeout}
        real: true
      - line: '2026-11-23 02:03:46.534 UTC [1] WARNING C-0x560cde215cd0: postgres/postgres@192.168.100.9:50404 pooler error: query_wait_timeout'
        fields: {pointer: '0x560cde215cd0', database: postgres, user: postgres, peer: '192.168.100.9:50404', reason: wait_timeout}
        real: true
      - line: '2026-11-23 07:13:54.564 UTC [15854] LOG C-0x55e9efdfb3c0: hang/postgres@127.0.0.1:44312 closing because: query_timeout (age=3s)'
        fields: {pointer: '0x55e9efdfb3c0', database: hang, user: postgres, peer: '127.0.0.1:44312', age_s: '3', reason: wait_timeout}
        real: true
    near_misses:
      - '2026-11-23 07:14:16.898 UTC [15854] LOG C-0x55e9efdfb620: good/postgres@127.0.0.1:46170 closing because: query timeout (age=3s)'
  - id: login_timeout
    meaning: PgBouncer disconnected a new client because no server connection came up within client_login_timeout.
    versions: '1.12-1.26'
    origin: janitor.c
    pattern: '(?:closing because|pooler error): client_login_timeout \(server down\)(?: \(age=(?<age_s>\d+)s?\))?$'
    event: pooler.client_failed
    set: {reason: login_timeout}
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 closing because: client_login_timeout (server down) (age=60s)'
        fields: {pointer: '0x562e437743f0', database: postgres, user: postgres, peer: '192.168.100.9:60898', age_s: '60', reason: login_timeout}
      - line: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 pooler error: client_login_timeout (server down)'
        fields: {pointer: '0x562e437743f0', database: postgres, user: postgres, peer: '192.168.100.9:60898', reason: login_timeout}
  - id: login_unfinished
    meaning: A client did not finish logging in to PgBouncer in time.
    versions: '1.12-1.26'
    origin: janitor.c
    pattern: '(?:closing because|pooler error): (?<error>client_login_timeout)(?: \(age=(?<age_s>\d+)s?\))?$'
    event: pooler.client_failed
    set: {reason: other}
    examples:
      - line: '2026-11-23 07:14:23.896 UTC [15854] LOG C-0x55e9efdfd040: (nodb)/(nouser)@127.0.0.1:46178 closing because: client_login_timeout (age=4s)'
        fields: {pointer: '0x55e9efdfd040', database: '(nodb)', user: '(nouser)', peer: '127.0.0.1:46178', error: client_login_timeout, age_s: '4', reason: other}
        real: true
      - line: '2026-11-23 07:14:23.896 UTC [15854] WARNING C-0x55e9efdfd040: (nodb)/(nouser)@127.0.0.1:46178 pooler error: client_login_timeout'
        fields: {pointer: '0x55e9efdfd040', database: '(nodb)', user: '(nouser)', peer: '127.0.0.1:46178', error: client_login_timeout, reason: other}
        real: true
    near_misses:
      - '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 closing because: client_login_timeout (server down) (age=60s)'
  - id: login_failing
    meaning: PgBouncer rejected a client because its last login to the server failed and server_login_retry has not passed yet.
    versions: '1.17-1.26'
    origin: objects.c
    pattern: '(?:closing because|pooler error): server login has been failing, (?:try again later|cached error: (?<error>.+?)) \(server_login_retry\)(?: \(age=(?<age_s>\d+)s?\))?$'
    event: pooler.client_failed
    set: {reason: server_login}
    examples:
      - line: '2026-11-23 01:31:37.188 UTC [1] LOG C-0x560a0baa2a70: postgres/postgres@192.168.100.9:57944 closing because: server login has been failing, try again later (server_login_retry) (age=0s)'
        fields: {pointer: '0x560a0baa2a70', database: postgres, user: postgres, peer: '192.168.100.9:57944', age_s: '0', reason: server_login}
        real: true
      - line: '2026-11-23 01:31:37.188 UTC [1] WARNING C-0x560a0baa2a70: postgres/postgres@192.168.100.9:57944 pooler error: server login has been failing, try again later (server_login_retry)'
        fields: {pointer: '0x560a0baa2a70', database: postgres, user: postgres, peer: '192.168.100.9:57944', reason: server_login}
        real: true
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 closing because: server login has been failing, cached error: the database system is starting up (server_login_retry) (age=15s)'
        fields: {pointer: '0x562e437743f0', database: postgres, user: postgres, peer: '192.168.100.9:60898', error: the database system is starting up, age_s: '15', reason: server_login}
  - id: cannot_connect
    meaning: PgBouncer rejected a client because its last login to the server failed.
    versions: '1.12-1.16'
    origin: objects.c
    pattern: '(?:closing because|pooler error): pgbouncer cannot connect to server(?: \(age=(?<age_s>\d+)s?\))?$'
    event: pooler.client_failed
    set: {reason: server_login}
    examples:
      - line: '2021-04-05 06:15:20.549 3224 LOG C-0x7f0e6aadd410: abc/xyz@10.0.0.9:63996 closing because: pgbouncer cannot connect to server (age=0)'
        fields: {pointer: '0x7f0e6aadd410', database: abc, user: xyz, peer: '10.0.0.9:63996', age_s: '0', reason: server_login}
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 closing because: pgbouncer cannot connect to server (age=15s)'
        fields: {pointer: '0x562e437743f0', database: postgres, user: postgres, peer: '192.168.100.9:60898', age_s: '15', reason: server_login}
  - id: server_login_failed
    meaning: PgBouncer disconnected a waiting client because it cannot log in to the server.
    versions: '1.12-1.26'
    origin: proto.c
    pattern: '(?:closing because|pooler error): server login failed: (?<error>.+?)(?: \(age=(?<age_s>\d+)s?\))?$'
    event: pooler.client_failed
    set: {reason: server_login}
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 closing because: server login failed: wrong password type (age=15s)'
        fields: {pointer: '0x562e437743f0', database: postgres, user: postgres, peer: '192.168.100.9:60898', error: wrong password type, age_s: '15', reason: server_login}
      - line: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 pooler error: server login failed: invalid server signature'
        fields: {pointer: '0x562e437743f0', database: postgres, user: postgres, peer: '192.168.100.9:60898', error: invalid server signature, reason: server_login}
  - id: server_refused
    meaning: PostgreSQL rejected PgBouncer's login, so PgBouncer disconnected a waiting client with the same error.
    versions: '1.12-1.26'
    origin: proto.c
    pattern: '(?:closing because|pooler error): (?<error>the database system is [^(]+?|no pg_hba\.conf entry .+?|password authentication failed for user .+?|(?:role|database) "[^"]*" does not exist|sorry, too many clients already|remaining connection slots are .+?)(?: \(age=(?<age_s>\d+)s?\))?$'
    event: pooler.client_failed
    set: {reason: server_login}
    examples:
      - line: '2026-11-23 07:13:50.389 UTC [15854] LOG C-0x55e9efdfb160: start/postgres@127.0.0.1:44284 closing because: the database system is starting up (age=0s)'
        fields: {pointer: '0x55e9efdfb160', database: start, user: postgres, peer: '127.0.0.1:44284', error: the database system is starting up, age_s: '0', reason: server_login}
        real: true
      - line: '2026-11-23 07:13:50.389 UTC [15854] WARNING C-0x55e9efdfb160: start/postgres@127.0.0.1:44284 pooler error: the database system is starting up'
        fields: {pointer: '0x55e9efdfb160', database: start, user: postgres, peer: '127.0.0.1:44284', error: the database system is starting up, reason: server_login}
        real: true
      - line: '2026-11-23 07:13:54.566 UTC [15854] LOG C-0x55e9efdfb3c0: deny/postgres@127.0.0.1:38888 closing because: no pg_hba.conf entry for host "127.0.0.1", user "postgres", database "deny", no encryption (age=0s)'
        fields: {pointer: '0x55e9efdfb3c0', database: deny, user: postgres, peer: '127.0.0.1:38888', error: 'no pg_hba.conf entry for host "127.0.0.1", user "postgres", database "deny", no encryption', age_s: '0', reason: server_login}
        real: true
      - line: '2021-03-10 19:18:07.736 MSK [63738] WARNING C-0x2675d78: pgbouncer/pgbouncer@[::1]:57584 pooler error: password authentication failed for user "pgbouncer"'
        fields: {pointer: '0x2675d78', database: pgbouncer, user: pgbouncer, peer: '[::1]:57584', error: 'password authentication failed for user "pgbouncer"', reason: server_login}
        real: true
    near_misses:
      - '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 closing because: password authentication failed (age=0s)'
  - id: too_many
    meaning: PgBouncer rejected a client because a limit on client connections was reached.
    versions: '1.12-1.26'
    origin: client.c
    pattern: '(?:closing because|pooler error): (?<error>no more connections allowed \(max_client_conn\)|client connections exceeded \(\w+\))(?: \(age=(?<age_s>\d+)s?\))?$'
    event: pooler.client_failed
    set: {reason: too_many}
    examples:
      - line: '2026-11-23 07:14:18.583 UTC [15854] LOG C-0x55e9efdfcde0: (nodb)/(nouser)@127.0.0.1:46318 closing because: no more connections allowed (max_client_conn) (age=0s)'
        fields: {pointer: '0x55e9efdfcde0', database: '(nodb)', user: '(nouser)', peer: '127.0.0.1:46318', error: 'no more connections allowed (max_client_conn)', age_s: '0', reason: too_many}
        real: true
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 closing because: client connections exceeded (max_user_client_connections) (age=15s)'
        fields: {pointer: '0x562e437743f0', database: postgres, user: postgres, peer: '192.168.100.9:60898', error: 'client connections exceeded (max_user_client_connections)', age_s: '15', reason: too_many}
  - id: no_database
    meaning: A client asked for a database that PgBouncer does not know or that is disabled.
    versions: '1.12-1.26'
    origin: client.c
    pattern: '(?:closing because|pooler error): (?<error>no such database: .+?|database ".*" is disabled|database does not allow connections: .+?)(?: \(age=(?<age_s>\d+)s?\))?$'
    event: pooler.client_failed
    set: {reason: no_database}
    examples:
      - line: '2026-11-23 07:14:05.569 UTC [15854] LOG C-0x55e9efdfb160: (nodb)/postgres@127.0.0.1:45188 closing because: no such database: nosuch (age=0s)'
        fields: {pointer: '0x55e9efdfb160', database: '(nodb)', user: postgres, peer: '127.0.0.1:45188', error: 'no such database: nosuch', age_s: '0', reason: no_database}
        real: true
      - line: '2026-11-23 07:14:25.688 UTC [15854] WARNING C-0x55e9efdfd040: good/postgres@127.0.0.1:37074 pooler error: database "good" is disabled'
        fields: {pointer: '0x55e9efdfd040', database: good, user: postgres, peer: '127.0.0.1:37074', error: 'database "good" is disabled', reason: no_database}
        real: true
  - id: authentication
    meaning: A client failed to authenticate to PgBouncer.
    versions: '1.12-1.26'
    origin: client.c
    pattern: '(?:closing because|pooler error): (?<error>(?:"trust" |password |SASL |PAM |LDAP |GSSAPI |certificate )authentication failed|no such user|login rejected|unix socket login rejected|TLS certificate name mismatch|TLS connection required)(?: \(age=(?<age_s>\d+)s?\))?$'
    event: pooler.client_failed
    set: {reason: authentication}
    examples:
      - line: '2026-11-23 07:14:18.580 UTC [15854] LOG C-0x55e9efdfb620: (nodb)/nosuchuser@127.0.0.1:46172 closing because: "trust" authentication failed (age=0s)'
        fields: {pointer: '0x55e9efdfb620', database: '(nodb)', user: nosuchuser, peer: '127.0.0.1:46172', error: '"trust" authentication failed', age_s: '0', reason: authentication}
        real: true
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 closing because: password authentication failed (age=0s)'
        fields: {pointer: '0x562e437743f0', database: postgres, user: postgres, peer: '192.168.100.9:60898', error: password authentication failed, age_s: '0', reason: authentication}
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 closing because: no such user (age=0s)'
        fields: {pointer: '0x562e437743f0', database: postgres, user: postgres, peer: '192.168.100.9:60898', error: no such user, age_s: '0', reason: authentication}
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 closing because: login rejected (age=0s)'
        fields: {pointer: '0x562e437743f0', database: postgres, user: postgres, peer: '192.168.100.9:60898', error: login rejected, age_s: '0', reason: authentication}
    near_misses:
      - '2021-03-10 19:18:07.736 MSK [63738] WARNING C-0x2675d78: pgbouncer/pgbouncer@[::1]:57584 pooler error: password authentication failed for user "pgbouncer"'
  - id: client_cut
    meaning: A client lost its session because PgBouncer's connection to the server broke.
    versions: '1.12-1.26'
    origin: objects.c
    pattern: '(?:closing because|pooler error): server (?:conn crashed\?|connection closed)(?: \(age=(?<age_s>\d+)s?\))?$'
    event: pooler.client_failed
    set: {reason: crashed}
    examples:
      - line: '2026-11-23 07:14:05.573 UTC [15854] LOG C-0x55e9efdfb160: good/postgres@127.0.0.1:45190 closing because: server conn crashed? (age=0s)'
        fields: {pointer: '0x55e9efdfb160', database: good, user: postgres, peer: '127.0.0.1:45190', age_s: '0', reason: crashed}
        real: true
      - line: '2026-11-23 07:14:05.573 UTC [15854] WARNING C-0x55e9efdfb160: good/postgres@127.0.0.1:45190 pooler error: server conn crashed?'
        fields: {pointer: '0x55e9efdfb160', database: good, user: postgres, peer: '127.0.0.1:45190', reason: crashed}
        real: true
    near_misses:
      - '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: postgres/postgres@192.168.100.7:5432 closing because: server conn crashed? (age=15s)'
  - id: turned_away
    meaning: PgBouncer disconnected a client because it is shutting down.
    versions: '1.23-1.26'
    origin: client.c
    pattern: '(?:closing because|pooler error): (?:pooler is shutting down|server shutting down)(?: \(age=(?<age_s>\d+)s?\))?$'
    event: pooler.client_failed
    set: {reason: shutting_down}
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 closing because: pooler is shutting down (age=0s)'
        fields: {pointer: '0x562e437743f0', database: postgres, user: postgres, peer: '192.168.100.9:60898', age_s: '0', reason: shutting_down}
      - line: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 pooler error: server shutting down'
        fields: {pointer: '0x562e437743f0', database: postgres, user: postgres, peer: '192.168.100.9:60898', reason: shutting_down}
  - id: client_failed
    meaning: PgBouncer disconnected a client; the line gives the reason.
    versions: '1.12-1.26'
    origin: objects.c
    pattern: 'closing because: (?<error>.+?) \(age=(?<age_s>\d+)s?\)$'
    event: pooler.client_failed
    set: {reason: other}
    examples:
      - line: '2026-11-23 07:14:07.896 UTC [15854] LOG C-0x55e9efdfb160: good/postgres@127.0.0.1:45200 closing because: idle transaction timeout (age=2s)'
        fields: {pointer: '0x55e9efdfb160', database: good, user: postgres, peer: '127.0.0.1:45200', error: idle transaction timeout, age_s: '2', reason: other}
        real: true
      - line: '2026-11-23 07:14:16.898 UTC [15854] LOG C-0x55e9efdfb620: good/postgres@127.0.0.1:46170 closing because: query timeout (age=3s)'
        fields: {pointer: '0x55e9efdfb620', database: good, user: postgres, peer: '127.0.0.1:46170', error: query timeout, age_s: '3', reason: other}
        real: true
      - line: '2026-11-23 07:14:18.581 UTC [15854] LOG C-0x55e9efdfb620: (nodb)/(nouser)@127.0.0.1:46174 closing because: unsupported startup parameter: foo_bar (age=0s)'
        fields: {pointer: '0x55e9efdfb620', database: '(nodb)', user: '(nouser)', peer: '127.0.0.1:46174', error: 'unsupported startup parameter: foo_bar', age_s: '0', reason: other}
        real: true
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: postgres/postgres@192.168.100.9:60898 closing because: admin forced disconnect (age=15s)'
        fields: {pointer: '0x562e437743f0', database: postgres, user: postgres, peer: '192.168.100.9:60898', error: admin forced disconnect, age_s: '15', reason: other}
  - id: client_told
    meaning: PgBouncer sent this error to a client and disconnected it.
    versions: '1.12-1.26'
    origin: objects.c
    pattern: 'pooler error: (?<error>.+)'
    event: pooler.client_failed
    set: {reason: other}
    examples:
      - line: '2026-11-23 07:14:07.896 UTC [15854] WARNING C-0x55e9efdfb160: good/postgres@127.0.0.1:45200 pooler error: idle transaction timeout'
        fields: {pointer: '0x55e9efdfb160', database: good, user: postgres, peer: '127.0.0.1:45200', error: idle transaction timeout, reason: other}
        real: true
  - id: reserve_used
    meaning: Clients have waited too long for a pooled connection, so PgBouncer is using its reserve pool.
    versions: '1.12-1.26'
    origin: objects.c
    pattern: 'taking connection from reserve_pool'
    event: fault.connections_exhausted
    set: {reason: pool}
    examples:
      - line: '2026-11-23 07:14:09.896 UTC [15854] WARNING C-0x55e9efdfb3c0: good/postgres@127.0.0.1:45216 taking connection from reserve_pool'
        fields: {pointer: '0x55e9efdfb3c0', database: good, user: postgres, peer: '127.0.0.1:45216', reason: pool}
        real: true
  - id: login_echo
    meaning: PgBouncer logged a problem with a client's login or startup parameters.
    versions: '1.12-1.26'
    origin: client.c
    pattern: '(?:login failed: db=|no such user: |unsupported startup parameter: |ignoring startup parameter: )'
    examples:
      - line: '2026-11-23 07:14:05.569 UTC [15854] LOG C-0x55e9efdfb160: (nodb)/postgres@127.0.0.1:45188 login failed: db=nosuch user=postgres'
        real: true
      - line: '2026-11-23 07:14:18.580 UTC [15854] LOG C-0x55e9efdfb620: (nodb)/(nouser)@127.0.0.1:46172 no such user: nosuchuser'
        real: true
  - id: database_registered
    meaning: PgBouncer added a database on demand that is not in its configuration, or dropped one.
    versions: '1.12-1.26'
    origin: objects.c
    pattern: '(?:registered new auto-database|dropping database '')'
    examples:
      - line: '2026-11-23 01:40:37.892 UTC [1] LOG C-0x55e51c4755b0: (nodb)/(nouser)@192.168.100.9:42874 registered new auto-database: db=postgres'
        real: true

  # The life of the process.
  - id: stats
    meaning: PgBouncer logged its average traffic over the last stats_period.
    versions: '1.12-1.26'
    origin: stats.c
    pattern: 'stats: \d+ xacts/s'
    examples:
      - line: '2026-11-23 01:52:01.354 UTC [379] LOG stats: 0 xacts/s, 0 queries/s, in 0 B/s, out 0 B/s, xact 0 us, query 0 us, wait 0 us'
        real: true
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG stats: 1 xacts/s, 1 queries/s, 0 client parses/s, 0 server parses/s, 0 binds/s, in 97 B/s, out 161 B/s, xact 2104 us, query 2104 us, wait 401 us'
  - id: started
    meaning: PgBouncer started.
    versions: '1.12-1.26'
    origin: main.c
    pattern: 'process up: (?:PgBouncer|pgbouncer) (?<version>[^\s,]+)'
    event: pooler.starting
    examples:
      - line: '2026-11-23 01:51:56.352 UTC [379] LOG process up: PgBouncer 1.18.0, libevent 2.1.12-stable (epoll), adns: c-ares 1.18.1, tls: OpenSSL 3.0.19 27 Jan 2026'
        fields: {version: '1.18.0'}
        real: true
  - id: startup_notes
    meaning: PgBouncer logged its limits or listening sockets at startup.
    versions: '1.12-1.26'
    origin: pooler.c
    pattern: '(?:kernel file descriptor limit: |File descriptor limit: |listening on |sockets? passed from service manager)'
    examples:
      - line: '2026-11-23 01:51:56.351 UTC [379] LOG kernel file descriptor limit: 1024 (hard: 20000); max_client_conn: 100, max expected fd use: 152'
        real: true
      - line: '2026-11-23 01:51:56.352 UTC [379] LOG listening on 127.0.0.1:56432'
        real: true
      - line: '2026-11-23 01:43:00.449 UTC [1] LOG listening on unix:/tmp/.s.PGSQL.6432'
        real: true
  - id: stopping
    meaning: PgBouncer received a signal to stop. Depending on the signal and version, it exits at once or waits for open connections.
    versions: '1.12-1.26'
    origin: main.c
    pattern: 'got SIG(?:INT|TERM|QUIT)(?:,| while )'
    event: pooler.stopping
    set: {reason: signal}
    examples:
      - line: '2026-11-23 01:52:18.344 UTC [379] LOG got SIGTERM, fast exit'
        fields: {reason: signal}
        real: true
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG got SIGINT, shutting down'
        fields: {reason: signal}
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG got SIGINT, shutting down, waiting for all servers connections to be released'
        fields: {reason: signal}
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG got SIGTERM, shutting down, waiting for all clients disconnect'
        fields: {reason: signal}
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG got SIGTERM while shutting down, fast exit'
        fields: {reason: signal}
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG got SIGQUIT, fast exit'
        fields: {reason: signal}
  - id: stopped
    meaning: PgBouncer is exiting because its last connection has closed, or because it was stopped during a takeover or suspend.
    versions: '1.12-1.26'
    origin: janitor.c
    pattern: '(?:(?:server|client) connections dropped, exiting|(?:takeover|suspend) was in progress, going down immediately)'
    event: pooler.stopping
    set: {reason: other}
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG server connections dropped, exiting'
        fields: {reason: other}
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG client connections dropped, exiting'
        fields: {reason: other}
  - id: shutdown_command
    meaning: Somebody told PgBouncer to shut down.
    versions: '1.12-1.26'
    origin: admin.c
    pattern: 'SHUTDOWN(?: \w+)? command issued'
    event: pooler.stopping
    set: {reason: admin}
    examples:
      - line: '2026-11-23 07:14:27.495 UTC [15854] LOG SHUTDOWN command issued'
        fields: {reason: admin}
        real: true
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG SHUTDOWN WAIT_FOR_CLIENTS command issued'
        fields: {reason: admin}
  - id: paused
    meaning: 'Somebody stopped traffic through PgBouncer: new queries wait, or are refused after DISABLE and KILL.'
    versions: '1.12-1.26'
    origin: admin.c
    pattern: '(?<action>PAUSE|SUSPEND|DISABLE|KILL)(?: ''(?<database>.*)'')? command issued'
    event: pooler.paused
    examples:
      - line: '2026-11-23 07:14:23.585 UTC [15854] LOG PAUSE ''good'' command issued'
        fields: {action: PAUSE, database: good}
        real: true
      - line: '2026-11-23 07:14:24.186 UTC [15854] LOG PAUSE command issued'
        fields: {action: PAUSE}
        real: true
      - line: '2026-11-23 07:14:25.387 UTC [15854] LOG DISABLE ''good'' command issued'
        fields: {action: DISABLE, database: good}
        real: true
      - line: '2026-11-23 07:14:25.989 UTC [15854] LOG KILL ''good'' command issued'
        fields: {action: KILL, database: good}
        real: true
  - id: resumed
    meaning: Somebody resumed traffic through PgBouncer.
    versions: '1.12-1.26'
    origin: admin.c
    pattern: '(?<action>RESUME|ENABLE)(?: ''(?<database>.*)'')? command issued'
    event: pooler.resumed
    examples:
      - line: '2026-11-23 07:14:23.885 UTC [15854] LOG RESUME ''good'' command issued'
        fields: {action: RESUME, database: good}
        real: true
      - line: '2026-11-23 07:14:25.688 UTC [15854] LOG ENABLE ''good'' command issued'
        fields: {action: ENABLE, database: good}
        real: true
  - id: command_refused_for_database
    meaning: PgBouncer refused the preceding command on its console, which therefore changed nothing.
    versions: '1.12-1.26'
    origin: admin.c
    heads: [process, process_unzoned, process_old, process_text]
    pattern: '(?<error>(?:no such database|cannot \w+ admin db): (?<database>.+))$'
    event: pooler.command_refused
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] ERROR no such database: nosuch'
        fields: {error: 'no such database: nosuch', database: nosuch}
      - line: '2025-08-10 21:57:39.244 UTC [1] ERROR cannot pause admin db: pgbouncer'
        fields: {error: 'cannot pause admin db: pgbouncer', database: pgbouncer}
  - id: resume_refused
    meaning: PgBouncer refused the preceding RESUME, which must name the same database as the command that it undoes.
    versions: '1.12-1.26'
    origin: admin.c
    heads: [process, process_unzoned, process_old, process_text]
    pattern: '(?<error>pooler is not paused(?:/suspended)?|database (?<database>.+) is not paused)$'
    event: pooler.command_refused
    set: {action: RESUME}
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] ERROR pooler is not paused/suspended'
        fields: {error: pooler is not paused/suspended, action: RESUME}
      - line: '2025-08-10 21:57:39.244 UTC [1] ERROR pooler is not paused'
        fields: {error: pooler is not paused, action: RESUME}
      - line: '2025-08-10 21:57:39.244 UTC [1] ERROR database shop is not paused'
        fields: {error: database shop is not paused, database: shop, action: RESUME}
  - id: paused_by_signal
    meaning: PgBouncer received SIGUSR1 and is pausing all traffic.
    versions: '1.12-1.26'
    origin: main.c
    pattern: 'got SIGUSR1, pausing'
    event: pooler.paused
    set: {action: PAUSE}
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG got SIGUSR1, pausing all activity'
        fields: {action: PAUSE}
  - id: resumed_by_signal
    meaning: PgBouncer received SIGUSR2 and resumed traffic.
    versions: '1.12-1.26'
    origin: main.c
    pattern: 'got SIGUSR2, continuing from '
    event: pooler.resumed
    set: {action: RESUME}
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG got SIGUSR2, continuing from PAUSE'
        fields: {action: RESUME}
  - id: signal_without_effect
    meaning: PgBouncer received a signal to pause or resume, but it had no effect.
    versions: '1.12-1.26'
    origin: main.c
    pattern: 'got SIGUSR[12], but '
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG got SIGUSR1, but already paused/suspended'
  - id: reloading
    meaning: PgBouncer is reloading its configuration.
    versions: '1.12-1.26'
    origin: main.c
    pattern: 'got SIGHUP, re-reading config'
    examples:
      - line: '2026-11-23 01:49:07.261 UTC [1] LOG got SIGHUP, re-reading config'
        real: true
  - id: commands
    meaning: Somebody ran a command on PgBouncer's admin console that does not pause traffic.
    versions: '1.12-1.26'
    origin: admin.c
    pattern: '(?:RELOAD|RECONNECT|WAIT_CLOSE|KILL_CLIENT)(?: [^'']\S*| ''[^'']*'')? command issued'
    examples:
      - line: '2026-11-23 07:14:24.787 UTC [15854] LOG RECONNECT command issued'
        real: true
      - line: '2026-11-23 07:14:27.194 UTC [15854] LOG WAIT_CLOSE ''good'' command issued'
        real: true
  - id: takeover
    meaning: A new PgBouncer process is taking over the sockets of the old one.
    versions: '1.12-1.25'
    origin: takeover.c
    pattern: '(?:disko over|old process killed|waiting for old pidfile|takeover_|socket takeover|canceling shutdown)'
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG disko over, going background'
  - id: no_file_descriptors
    meaning: PgBouncer is out of file descriptors and accepts no new clients.
    versions: '1.12-1.26'
    origin: pooler.c
    pattern: 'accept\(\) failed: (?<error>Too many open files.*)'
    event: fault.file_descriptors
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] ERROR accept() failed: Too many open files'
        fields: {error: Too many open files}
  - id: accept_failed
    meaning: PgBouncer could not accept a client's connection.
    versions: '1.12-1.26'
    origin: pooler.c
    pattern: 'accept\(\) failed: (?<error>.+)'
    event: fault.other
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] ERROR accept() failed: Connection reset by peer'
        fields: {error: Connection reset by peer}
    near_misses:
      - '2025-08-10 21:57:39.244 UTC [1] ERROR accept() failed: Too many open files'
  - id: accept_rests
    meaning: PgBouncer briefly stops accepting connections because accepting one failed.
    versions: '1.12-1.26'
    origin: pooler.c
    pattern: 'trying to sleep a bit'
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] LOG trying to sleep a bit'
  - id: takeover_failed
    meaning: A new PgBouncer process could not take over from the old one, which keeps running.
    versions: '1.12-1.26'
    origin: takeover.c
    levels: [FATAL]
    pattern: '@\S+ in function takeover_(?:init|login_failed)\(\): (?<error>.+)'
    contains: ' in function takeover_'
    event: fault.other
    examples:
      - line: '2021-03-10 19:18:07.736 MSK [63738] FATAL @src/takeover.c:373 in function takeover_login_failed(): login failed'
        fields: {error: login failed}
        real: true
  - id: fatal_at
    meaning: PgBouncer is exiting because of an internal error.
    versions: '1.12-1.26'
    origin: util.c
    levels: [FATAL]
    pattern: '@\S+ in function \w+\(\): (?<error>.+)'
    contains: ' in function '
    event: pooler.stopping
    set: {reason: fatal}
    examples:
      - line: '2021-03-10 19:18:07.736 MSK [63738] FATAL @src/objects.c:512 in function put_in_order(): put_in_order: found existing elem'
        fields: {error: 'put_in_order: found existing elem', reason: fatal}
  - id: fatal
    meaning: PgBouncer hit a fatal error and is exiting or cannot start.
    versions: '1.12-1.26'
    origin: main.c
    levels: [FATAL]
    event: pooler.stopping
    set: {reason: fatal}
    examples:
      - line: '2025-08-10 21:57:39.244 UTC [1] FATAL unix socket is in use, cannot continue'
        fields: {reason: fatal}
      - line: '2022-08-10 08:31:28.124 UTC [1] FATAL pidfile exists, another instance running?'
        fields: {reason: fatal}
  - id: verbose
    meaning: This is a debug message from PgBouncer.
    versions: '1.12-1.26'
    origin: util.c
    levels: [DEBUG, NOISE]
    examples:
      - line: '2023-05-25 13:39:39.809 UTC [1317668] DEBUG C-0x558d849dbba0: (nodb)/(nouser)@unix(1343754):6432 P: got connection: unix->unix'
        real: true
