# Whoever uses the database: psql in a loop, pgbench, and applications, whose own logs hold the words of their libraries.
#
# Its heads are those of any logger. They fit no default line of a server, an agent, a proxy or a pooler. In a source that
# is no part of the cluster, its messages are also found behind any other head, or none.
# A lost connection is told as a failed connection, since an application's line rarely says whether it was writing.
component: client
name: Database clients
role: client
versions: "psql and pgbench 12 to 18, libpq, JDBC, psycopg, asyncpg, pgx, Npgsql, node-postgres"
programs: [client, pgbench]
levels:
  {TRACE: debug, DEBUG: debug, INFO: info, NOTICE: notice, WARN: warning, WARNING: warning, ERROR: error, CRITICAL: fatal,
  FATAL: fatal, trace: debug, debug: debug, info: info, warn: warning, warning: warning, error: error, fatal: fatal,
  panic: panic, ERR: error, WRN: warning, INF: info, DBG: debug, FTL: fatal,
  # psql's answer stands where others print a level: the first words of 'INSERT 0 1', all of 'UPDATE 1', and
  # 'psql:' before an error. The command 'date' begins with the day.
  INSERT 0: info, UPDATE 1: info, DELETE 1: info, 'psql:': error,
  Mon: info, Tue: info, Wed: info, Thu: info, Fri: info, Sat: info, Sun: info}

heads:
  # psql in a loop that prints the time before each answer, and logback without a date
  - id: clock
    layout: '{time hh:mm:ss[.S]} {message}'
    example: '21:57:22.119 192.168.100.10 INSERT 0 1'
  # date; psql -c …
  - id: date
    layout: '{level} {time Mon D hh:mm:ss} {zone} {message}'
    example: 'Sun Aug 10 23:57:22 CEST 2025'
  # log4j, logback, Spring Boot, Python and what imitates them
  - id: comma
    layout: '{time YYYY-MM-DD hh:mm:ss,S} {level} {message}'
    example: '2025-08-10 21:57:31,204 ERROR [pool-1-thread-3] shop.OrderStore - Order not saved'
  - id: comma_thread
    layout: '{time YYYY-MM-DD hh:mm:ss,S} [{skip}] {level} {message}'
    example: '2025-08-10 21:57:31,204 [pool-1-thread-3] ERROR shop.OrderStore - Order not saved'
  - id: comma_dashes
    layout: '{time YYYY-MM-DD hh:mm:ss,S} - {skip} - {level} - {message}'
    example: '2025-08-10 21:57:31,204 - shop.orders - ERROR - order not saved'
  - id: dated
    layout: '{time YYYY-MM-DD hh:mm:ss[.S]} {level} {message}'
    example: '2025-08-10 21:57:31.204 ERROR 4711 --- [nio-8080-exec-1] shop.OrderStore : Order not saved'
  # With a number in the brackets, the line is PgBouncer's, whose heads are tried first.
  - id: dated_thread
    layout: '{time YYYY-MM-DD hh:mm:ss.S} [{skip}] {level} {message}'
    example: '2025-08-10 21:57:31.204 [pool-1-thread-3] ERROR shop.OrderStore - Order not saved'
  - id: dated_zone
    layout: '{time YYYY-MM-DD hh:mm:ss[.S]} {zone} {level} {message}'
    example: '2025-08-10 21:57:31 CEST INSERT 0 1'
  - id: iso
    layout: '{time YYYY-MM-DDThh:mm:ss[.S]}{zone} {level} {message}'
    example: '2025-08-10T21:57:31.204+02:00 ERROR 4711 --- [shop] [nio-8080-exec-1] shop.OrderStore : Order not saved'
  # Go's log and slog, logstash
  - id: go
    layout: '{time YYYY/MM/DD hh:mm:ss[.S]} {message}'
    example: '2025/08/10 21:57:31 order not saved'
  - id: slog
    json: {time: [time], level: [level], message: [msg]}
    requires: [time, level, msg, '!pkg', '!controller']
    also: [error, err]
    example: '{"time":"2025-08-10T21:57:31.204Z","level":"ERROR","msg":"order not saved","err":"conn closed"}'
  - id: logstash
    json: {time: ['@timestamp'], level: [level], message: [message]}
    requires: ['@timestamp', level, message, thread_name]
    also: [stack_trace]
    example: '{"@timestamp":"2025-08-10T21:57:31.204Z","@version":"1","message":"Order not saved","logger_name":"shop.OrderStore","thread_name":"main","level":"ERROR","level_value":40000}'
messages:
  # --- Writes -------------------------------------------------------------------------------------------------------
  - id: write_refused
    meaning: A write reached a read-only server, such as a standby or a primary that has just been demoted.
    versions: all
    pattern: '(?:[^\n]*?[^\w\n])??(?<error>cannot execute [^\n]{2,40}? in a read-only transaction|cannot set transaction read-write mode during recovery|session is read-only|server is in hot standby mode)'
    contains:
      - ' in a read-only transaction'
      - 'cannot set transaction read-write mode during '
      - 'session is read-only'
      - 'server is in hot standby mode'
    event: client.write_failed
    set: {reason: read_only}
    examples:
      - {line: '21:57:54.483 ERROR:  cannot execute INSERT in a read-only transaction', fields: {error: cannot execute INSERT in a read-only transaction, reason: read_only}}
      - {line: '2025-08-10 21:57:54,204 ERROR [pool-1-thread-3] shop.OrderStore - org.postgresql.util.PSQLException: ERROR: cannot execute UPDATE in a read-only transaction', fields: {error: cannot execute UPDATE in a read-only transaction, reason: read_only}}
      - {line: '2025-08-10 21:57:54.204 ERROR 4711 --- [exec-1] shop.OrderStore : ERROR: cannot execute UPDATE in a read-only transaction', fields: {error: cannot execute UPDATE in a read-only transaction, reason: read_only}}
      - {line: '2025-08-10 21:57:54.204 [exec-1] ERROR shop.OrderStore - ERROR: cannot execute UPDATE in a read-only transaction', fields: {error: cannot execute UPDATE in a read-only transaction, reason: read_only}}
      - {line: '2025/08/10 21:57:54 save order: ERROR: cannot execute nextval() in a read-only transaction (SQLSTATE 25006)', fields: {error: cannot execute nextval() in a read-only transaction, reason: read_only}}
      - {line: '{"time":"2025-08-10T21:57:54.204Z","level":"ERROR","msg":"order not saved","err":"ERROR: cannot execute INSERT in a read-only transaction (SQLSTATE 25006)"}', fields: {error: cannot execute INSERT in a read-only transaction, reason: read_only}}
      - {line: '2025-08-10 21:57:54 psql: error: connection to server at "pg2" (192.168.100.11), port 5432 failed: session is read-only', fields: {error: session is read-only, reason: read_only}}
    near_misses:
      - '2025-08-10 21:57:54.204 UTC [33] ERROR:  cannot execute INSERT in a read-only transaction'
      - '2025-08-10 21:57:31,204 ERROR [pool-1-thread-3] shop.OrderStore - Order not saved'
  - id: write_refused_translated
    meaning: A write reached a read-only server, such as a standby or a primary that has just been demoted.
    versions: all
    pattern: '(?:[^\n]*?[^\w\n])??(?<error>[A-Za-z_][\w() ]{0,60}? kann nicht in einer Read-Only-Transaktion ausgeführt werden|в транзакции в режиме "только чтение" нельзя выполнить [A-Za-z_][\w() ]{0,60}?|ne peut pas exécuter [A-Za-z_][\w() ]{0,60}? dans une transaction en lecture seule|no se puede ejecutar [A-Za-z_][\w() ]{0,60}? en una transacción de sólo lectura|non è possibile eseguire [A-Za-z_][\w() ]{0,60}? in una transazione (?:a|di) sola lettura|リードオンリーのトランザクションでは [A-Za-z_][\w() ]{0,60}? を実行できません|(?:不能在只读事务中执行 |不能在一个只读模式的事务中执行)[A-Za-z_][\w() ]{0,60}?|ReadOnlyS(?:ql|QL)Transaction(?:Error)?: (?!(?:ERROR: +)?cannot )[^\n]{1,120})'
    contains:
      - 'kann nicht in einer Read-Onl'
      - 'в транзакции в режиме'
      - 'dans une transaction en lect'
      - 'en una transacción de sólo l'
      - 'in una transazione '
      - 'リードオンリーのトランザクションでは'
      - '不能在只读事务中执行 '
      - '不能在一个只读模式的事务中执行'
      - 'ReadOnlySqlTransaction'
      - 'ReadOnlySQLTransaction'
    event: client.write_failed
    set: {reason: read_only}
    examples:
      - {line: '2025-08-10 21:57:54.204 ERROR FEHLER:  INSERT kann nicht in einer Read-Only-Transaktion ausgeführt werden', fields: {error: 'INSERT kann nicht in einer Read-Only-Transaktion ausgeführt werden', reason: read_only}}
    near_misses:
      - '2025-08-10 21:57:54.204 ERROR FEHLER:  Division durch Null'
  - id: write_refused_by_code
    meaning: A write reached a read-only server, such as a standby or a primary that has just been demoted.
    versions: all
    pattern: '(?:[^\n]*?[^\w\n])??(?<error>(?i:sql ?state)\W{1,4}25006\b|(?<=\): )25006: [^\n]{1,120})'
    contains: '25006'
    event: client.write_failed
    set: {reason: read_only}
    examples:
      - {line: '2025-08-10 21:57:54.204 WARN SqlExceptionHelper : SQL Error: 0, SQLState: 25006', fields: {error: 'SQLState: 25006', reason: read_only}}
    near_misses:
      - '2025-08-10 21:57:54.204 INFO shipped order 25006'
  - id: write_succeeded
    meaning: A client's write was committed.
    versions: all
    pattern: '(?:20\d\d )?(?:(?<address>[\da-f]{0,4}[.:][\w.:]{1,40})(?:/\d+)?[ |]+)?(?:INSERT 0|UPDATE|DELETE) [1-9]\d*$'
    contains: ['INSERT 0 ', 'UPDATE ', 'DELETE ']
    event: client.write_succeeded
    examples:
      - {line: '21:57:22.119 INSERT 0 1'}
      - {line: '21:57:22.119 192.168.100.10 INSERT 0 1', fields: {address: 192.168.100.10}}
      - {line: '21:57:22.119 UPDATE 1'}
      - {line: 'Sun Aug 10 23:57:22 CEST 2025 INSERT 0 1'}
    near_misses:
      - '21:57:22.119 INSERT 0 1 took too long'
  - id: write_succeeded_dated
    meaning: A client's write was committed.
    versions: all
    levels: [INSERT 0, UPDATE 1, DELETE 1]
    event: client.write_succeeded
    examples:
      - {line: '2025-08-10 21:57:22 INSERT 0 1'}
      - {line: '2025-08-10 21:57:22 CEST UPDATE 1'}
      - {line: '2025-08-10T21:57:22+02:00 INSERT 0 1'}
    near_misses:
      - '2025-08-10 21:57:22 INSERT failed'
  # A loop that prints only who answered, with 't' or 'f' for pg_is_in_recovery() at most.
  - id: answered_by_standby
    meaning: A standby answered a client's query.
    versions: all
    pattern: '(?<address>(?:10\.0|10\.1|10\.2|10\.3|10\.4|10\.5|10\.6|10\.7|10\.8|10\.9|172\.|192\.168|240\.)[\d.]{3,11})(?:/32)? *\| *t$'
    event: client.read_succeeded
    examples:
      - {line: '21:57:22.119 10.0.3.12 | t', fields: {address: 10.0.3.12}}
      - {line: '21:57:22.119 240.0.0.2 | t', fields: {address: 240.0.0.2}}
  - id: answered
    meaning: The server at this address answered a client's statement.
    versions: all
    pattern: '(?<address>(?:10\.0|10\.1|10\.2|10\.3|10\.4|10\.5|10\.6|10\.7|10\.8|10\.9|172\.|192\.168|240\.)[\d.]{3,11})(?:/32)?(?: *\| *f)?$'
    event: client.succeeded
    examples:
      - {line: '21:57:22.119 192.168.100.10', fields: {address: 192.168.100.10}}
      - {line: '21:57:22.119 10.0.3.12/32 | f', fields: {address: 10.0.3.12}}
    near_misses:
      - '21:57:22.119 10.0.3.12 | t'
      - '21:57:22.119 192.168.100.10 timed out'

  # --- Connections --------------------------------------------------------------------------------------------------
  - id: pool_empty
    meaning: 'An application timed out waiting for a connection from its own pool: the database is slow or unreachable, or the pool is too small.'
    versions: HikariCP, Npgsql, SQLAlchemy, psycopg 3
    pattern: '(?:[^\n]*?[^\w\n])??(?<error>Connection is not available, request timed out after \d+ ?ms|The connection pool has been exhausted|QueuePool limit of size \d+ overflow \d+ reached, connection timed out|(?:PoolTimeout: )?couldn.t get a connection after [\d.]+ sec)'
    contains:
      - 'Connection is not available, request timed out '
      - 'The connection pool has been exhausted'
      - 'QueuePool limit of size '
      - 't get a connection after '
    event: client.connect_failed
    examples:
      - {line: '2025-08-10 21:57:31,204 ERROR [pool-1-thread-3] shop.OrderStore - HikariPool-1 - Connection is not available, request timed out after 30000ms (total=10, active=10, idle=0, waiting=4)', fields: {error: 'Connection is not available, request timed out after 30000ms'}}
      - {line: '2025-08-10 21:57:31,204 - shop.orders - ERROR - QueuePool limit of size 5 overflow 10 reached, connection timed out, timeout 30.00', fields: {error: 'QueuePool limit of size 5 overflow 10 reached, connection timed out'}}
      - {line: "21:57:31 psycopg_pool.PoolTimeout: couldn't get a connection after 30.00 sec", fields: {error: "PoolTimeout: couldn't get a connection after 30.00 sec"}}
  - id: pool_check_failed
    meaning: An application's pool found one of its idle connections closed and replaces it; no statement failed.
    versions: HikariCP
    pattern: '(?:[^\n]*?[^\w\n])??Failed to validate connection '
    contains: 'Failed to validate connection '
    examples:
      - {line: '2025-08-10 21:57:31.204 [exec-1] WARN com.zaxxer.hikari.pool.PoolBase - HikariPool-1 - Failed to validate connection org.postgresql.jdbc.PgConnection@1f2e (This connection has been closed.). Possibly consider using a shorter maxLifetime value.'}
  - id: not_ready
    meaning: PostgreSQL rejected a client because it is starting, shutting down or recovering.
    versions: all
    pattern: '(?:[^\n]*?[^\w\n])??(?<error>the database system is (?:starting up|shutting down|in recovery mode|not (?:yet )?accepting connections))'
    contains: 'the database system is '
    event: client.connect_failed
    examples:
      - {line: '21:57:31.204 psql: error: connection to server at "haproxy" (192.168.100.7), port 5000 failed: FATAL:  the database system is starting up', fields: {error: the database system is starting up}}
      - {line: '21:57:31.204 psql: FATAL:  the database system is shutting down', fields: {error: the database system is shutting down}}
      - {line: '2025-08-10 21:57:31.204 ERROR Order not saved: 57P03: the database system is in recovery mode', fields: {error: the database system is in recovery mode}}
    near_misses:
      - '2025-08-10 21:57:31.204 UTC [33] FATAL:  the database system is starting up'
  - id: too_many
    meaning: PostgreSQL or PgBouncer has no connection left for this client.
    versions: all
    pattern: '(?:[^\n]*?[^\w\n])??(?<error>sorry, too many clients already|remaining connection slots are reserved for [\w -]{1,60}|no more connections allowed \(max_client_conn\)|query_wait_timeout)'
    contains:
      - 'sorry, too many clients already'
      - 'remaining connection slots are reserved for '
      - 'no more connections allowed '
      - 'query_wait_timeout'
    event: client.connect_failed
    examples:
      - {line: '2025-08-10 21:57:31,204 ERROR [pool-1-thread-3] shop.OrderStore - org.postgresql.util.PSQLException: FATAL: sorry, too many clients already', fields: {error: 'sorry, too many clients already'}}
  # psql runs its statement anew each time, so that a failed connection is a statement that was not run.
  - id: psql_failed
    meaning: psql could not connect, so its statement was not run.
    versions: psql
    pattern: '(?:20\d\d )?(?:psql: )?error: (?<error>(?:connection to|could not (?:connect to|translate host name)) [^\n]{1,250})'
    contains: ['error: connection to ', 'error: could not connect to ', 'error: could not translate host name ']
    event: client.write_failed
    set: {reason: other}
    heads: [clock, date, dated, dated_zone, iso]
    examples:
      - {line: '21:57:31.204 psql: error: connection to server at "127.0.0.1", port 5000 failed: timeout expired', fields: {error: 'connection to server at "127.0.0.1", port 5000 failed: timeout expired', reason: other}}
      - {line: '2025-08-10 21:57:31 psql: error: connection to server at "haproxy" (192.168.100.7), port 5000 failed: Connection refused', fields: {error: 'connection to server at "haproxy" (192.168.100.7), port 5000 failed: Connection refused', reason: other}}
      - {line: '2025-08-10T21:57:31+02:00 psql: error: could not translate host name "haproxy" to address: Name or service not known', fields: {error: 'could not translate host name "haproxy" to address: Name or service not known', reason: other}}
      - {line: 'Sun Aug 10 21:57:31 CEST 2025 psql: error: could not connect to server: Connection refused', fields: {error: 'could not connect to server: Connection refused', reason: other}}
  - id: connect_failed
    meaning: A client could not connect to the database.
    versions: libpq
    pattern: '(?:[^\n]*?[^\w\n])??(?<error>connection to server (?:at|on) [^\n]{1,120}? failed: [^\n]{1,200}|(?<=error connecting in .pool-\d.: )connection (?:failed|is bad): [^\n]{1,200}|could not connect to server: [^\n]{1,120}|could not translate host name [\\"]{1,3}[^"\n]{1,255}"{1,2} to address: [^\n"]{1,80}|failed to resolve host \S{1,255}: \[Errno [^\n"]{1,80})'
    contains:
      - 'failed to resolve host '
      - 'error connecting in '
      - 'connection to server at '
      - 'connection to server on '
      - 'could not connect to server: '
      - 'could not translate host name '
    event: client.connect_failed
    examples:
      - {line: '2025-08-10 21:57:31,204 - shop.orders - ERROR - (psycopg2.OperationalError) could not connect to server: Connection refused', fields: {error: 'could not connect to server: Connection refused'}}
      - {line: "2025-08-10 21:57:31,204 ERROR shop.orders failed to resolve host 'haproxy': [Errno -2] Name or service not known", fields: {error: "failed to resolve host 'haproxy': [Errno -2] Name or service not known"}}
      - {line: '2025-08-10 21:57:31,204 ERROR shop.orders connection to server at "haproxy" (192.168.100.7), port 5000 failed: timeout expired', fields: {error: 'connection to server at "haproxy" (192.168.100.7), port 5000 failed: timeout expired'}}
    near_misses:
      - '2025-08-10 21:57:31.204 UTC [33] FATAL:  could not connect to the primary server: connection to server at "pg1" (192.168.100.10), port 5432 failed: Connection refused'
  - id: connect_failed_library
    meaning: An application could not connect to the database.
    versions: JDBC, pgx, Npgsql, node-postgres
    pattern: '(?:[^\n]*?[^\w\n])??(?<error>Connection to [\w.:\[\]-]{1,255}:\d+ refused(?=\. Check that the hostname)|(?<=PSQLException: )Connection to [\w.:\[\]-]{1,255}:\d+ refused|Connection to [\w.:\[\]-]{1,255}:(?:5[04]\d\d|6432) refused|The connection attempt failed|failed to connect to `[^`\n]{1,300}`: [^\n"]{1,200}|(?<=0x80004005\): |NpgsqlException: )Failed to connect to [\w.:\[\]-]{1,255}:\d+|Failed to connect to [\w.:\[\]-]{1,255}:(?:5[04]\d\d|6432)(?!\d)|connect (?:ECONNREFUSED|ETIMEDOUT|EHOSTUNREACH) [\w.:]{1,45}:(?!567[12]|5601)(?:5\d\d\d|6432)(?!\d)|dial tcp [\w.:\[\]-]{1,255}:(?:5432|5433|5000|6432): [^\n"]{1,120})'
    contains:
      - 'Connection to '
      - 'The connection attempt failed'
      - 'failed to connect to `'
      - 'Failed to connect to '
      - 'connect ECONNREFUSED '
      - 'connect ETIMEDOUT '
      - 'connect EHOSTUNREACH '
      - 'dial tcp '
    event: client.connect_failed
    examples:
      - {line: '2025-08-10 21:57:31,204 ERROR [pool-1-thread-3] shop.OrderStore - org.postgresql.util.PSQLException: Connection to haproxy:5000 refused. Check that the hostname and port are correct and that the postmaster is accepting TCP/IP connections.', fields: {error: 'Connection to haproxy:5000 refused'}}
      - {line: '2025/08/10 21:57:31 save order: failed to connect to `user=app database=shop`: 192.168.100.7:5000 (haproxy): dial error: dial tcp 192.168.100.7:5000: connect: connection refused', fields: {error: 'failed to connect to `user=app database=shop`: 192.168.100.7:5000 (haproxy): dial error: dial tcp 192.168.100.7:5000: connect: connection refused'}}
      - {line: '{"time":"2025-08-10T21:57:31.204Z","level":"ERROR","msg":"order not saved","error":"dial tcp 192.168.100.7:5432: connect: connection refused"}', fields: {error: 'dial tcp 192.168.100.7:5432: connect: connection refused'}}
      - {line: '2025-08-10T21:57:31.204Z error Connection to db:26000 refused. Check that the hostname and port are correct', fields: {error: 'Connection to db:26000 refused'}}
      - {line: '2025-08-10T21:57:31.204Z error connect ECONNREFUSED 192.168.100.7:5432', fields: {error: 'connect ECONNREFUSED 192.168.100.7:5432'}}
      - {line: '2025-08-10T21:57:31.204Z error connect ECONNREFUSED 192.168.100.7:5532', fields: {error: 'connect ECONNREFUSED 192.168.100.7:5532'}}
      - {line: '2025-08-10T21:57:31.204Z error PSQLException: Connection to db:15432 refused.', fields: {error: 'Connection to db:15432 refused'}}
    near_misses:
      - '2025-08-10T21:57:31.204Z error connect ECONNREFUSED 192.168.100.7:6379'
      - '2025-08-10T21:57:31.204Z error Failed to connect to cache:6379'
      - '2025-08-10T21:57:31.204Z error Connection to redis:6379 refused'
      - '2025-08-10T21:57:31.204Z error connect ECONNREFUSED 192.168.100.7:5672'
  - id: no_primary
    meaning: An application found no primary among the hosts that it knows, or its pooler reached no server.
    versions: JDBC, Npgsql, PgBouncer
    pattern: '(?:[^\n]*?[^\w\n])??(?<error>Could not find a server with specified targetServerType: (?:primary|master)|No suitable host was found|pgbouncer cannot connect to server|server login has been failing)'
    contains:
      - 'a server with specified targetServerType: '
      - 'No suitable host was found'
      - 'pgbouncer cannot connect to server'
      - 'server login has been failing'
    event: client.connect_failed
    examples:
      - {line: '2025-08-10 21:57:31,204 ERROR [pool-1-thread-3] shop.OrderStore - Could not find a server with specified targetServerType: primary', fields: {error: 'Could not find a server with specified targetServerType: primary'}}
      - {line: '2025-08-10 21:57:31,204 - shop.orders - ERROR - server login has been failing, try again later (server_login_retry)', fields: {error: server login has been failing}}
    near_misses:
      - '2025-08-10 21:57:31,204 ERROR [pool-1-thread-3] shop.OrderStore - Could not find a server with specified targetServerType: secondary'
  - id: connection_lost
    meaning: 'A client lost its database connection: PostgreSQL stopped, crashed or was demoted, or a proxy or the network dropped it.'
    versions: all
    pattern: '(?:[^\n]*?[^\w\n])??(?<error>server closed the connection unexpectedly|terminating connection (?:due|because)[^\n"(]{1,80}[^\n"( ]|SSL connection has been closed unexpectedly|SSL SYSCALL error: [^\n"]{1,80}|could not receive data from server: [^\n"]{1,80}|connection to server was lost|no connection to the server|This connection has been closed|An I/O error occurred while sending to the backend|Exception while reading from stream|Connection terminated unexpectedly|connection was closed in the middle of operation|driver: bad connection|conn closed$|InterfaceError: connection already closed|OperationalError: the connection is closed)'
    contains:
      - 'server closed the connection unexpectedly'
      - 'terminating connection due'
      - 'terminating connection because'
      - 'SSL connection has been closed unexpectedly'
      - 'SSL SYSCALL error: '
      - 'could not receive data from server: '
      - 'connection to server was lost'
      - 'no connection to the server'
      - 'This connection has been closed'
      - 'An I/O error occurred while sending to the '
      - 'Exception while reading from stream'
      - 'Connection terminated unexpectedly'
      - 'connection was closed in the middle of '
      - 'driver: bad connection'
      - 'conn closed'
      - 'InterfaceError: connection already closed'
      - 'OperationalError: the connection is closed'
    event: client.connect_failed
    examples:
      - {line: '21:57:24.871 server closed the connection unexpectedly', fields: {error: server closed the connection unexpectedly}}
      - {line: '2025-08-10 21:57:24,871 - shop.orders - ERROR - psycopg2.OperationalError: terminating connection due to administrator command', fields: {error: terminating connection due to administrator command}}
      - {line: '2025-08-10 21:57:24,871 ERROR [pool-1-thread-3] shop.OrderStore - org.postgresql.util.PSQLException: This connection has been closed.', fields: {error: This connection has been closed}}
      - {line: '2025/08/10 21:57:24 save order: FATAL: terminating connection due to administrator command (SQLSTATE 57P01)', fields: {error: terminating connection due to administrator command}}
      - {line: '2025-08-10 21:57:24.871 ERROR Npgsql.NpgsqlException (0x80004005): Exception while reading from stream', fields: {error: Exception while reading from stream}}
      - {line: '2025-08-10 21:57:24,871 - shop.orders - ERROR - psycopg2.InterfaceError: connection already closed', fields: {error: 'InterfaceError: connection already closed'}}
    near_misses:
      - '2025-08-10 21:57:24,871 - shop.cache - ERROR - redis: connection already closed'
      - '2025-08-10 21:57:24.871 UTC [33] FATAL:  terminating connection due to administrator command'
      - '2025-08-10 21:57:24.871 UTC [1] WARNING S-0x562e437d94f0: postgres/app@192.168.100.7:5432 server closed the connection unexpectedly'

  - id: driver_failed
    meaning: An application's driver could not reach PostgreSQL, or lost its connection.
    versions: psycopg 3, asyncpg, pg8000, pgx, ruby-pg, PDO, Prisma, Postgrex, Postgres.js, SQLx, sysbench
    pattern: '(?:[^\n]*?[^\w\n])??(?<error>connection timeout expired|consuming input failed|the connection is (?:lost|closed)|unexpected connection_lost\(\) call|Connect call failed \(.[\w.:]{1,45}., (?:5[04]\d\d|6432)\)|failed to receive message: [\w /]{1,40}|PG::(?:ConnectionBad|UnableToSend)|(?:SQLSTATE|sqlstate)\W{1,4}080\d\d\]?|the underlying connection is closed|_base\.InterfaceError: connection is closed|Can.t reach database server|Postgrex\.Protocol [^\n]{1,60}(?:failed to connect|disconnected)|PQexec\w*\(\) failed|pg8000\.exceptions\.InterfaceError|psycopg2?\.OperationalError|Connection terminated due to connection timeout|server conn crashed\?|Connection attempt timed out|write CONNECTION_CLOSED|error communicating with database)'
    contains:
      - 'connection timeout expired'
      - 'consuming input failed'
      - 'the connection is '
      - 'unexpected connection_lost'
      - 'Connect call failed '
      - 'failed to receive message: '
      - 'PG::ConnectionBad'
      - 'PG::UnableToSend'
      - 'SQLSTATE'
      - 'sqlstate'
      - ' connection is closed'
      - 't reach database server'
      - 'Postgrex.Protocol '
      - '() failed'
      - 'pg8000.exceptions'
      - '.OperationalError'
      - 'Connection terminated due to'
      - 'server conn crashed'
      - 'Connection attempt timed out'
      - 'write CONNECTION_CLOSED'
      - 'error communicating with database'
    event: client.connect_failed
    examples:
      - {line: '21:57:31 psycopg.errors.ConnectionTimeout: connection timeout expired', fields: {error: connection timeout expired}}
      - {line: '21:57:31 PG::ConnectionBad: PQsocket() can not get socket descriptor', fields: {error: 'PG::ConnectionBad'}}
      - {line: '21:57:31 FATAL: PQexecPrepared() failed: 7', fields: {error: PQexecPrepared() failed}}
      - {line: '21:57:31 Error: write CONNECTION_CLOSED haproxy:5000', fields: {error: write CONNECTION_CLOSED}}
      - {line: '21:57:31 error communicating with database: Connection reset by peer (os error 104)', fields: {error: error communicating with database}}
    near_misses:
      - '21:57:31 sqlite3.OperationalError: database is locked'
      - "21:57:31 Connect call failed ('10.0.0.4', 6379)"

  # --- Attempts in a client's own words, which the traits find in longer lines, too -------------------------------------
  - id: succeeded
    meaning: An attempt of a client worked.
    versions: all
    heads: [clock]
    pattern: 'SUCCESS$'
    event: client.succeeded
    examples:
      - {line: '21:57:22 SUCCESS'}
  - id: failed
    meaning: An attempt of a client failed, or none worked since its last report.
    versions: all
    heads: [clock]
    pattern: 'FAIL$'
    event: client.failed
    examples:
      - {line: '21:57:31 FAIL'}
  - id: unreached
    meaning: A client could not connect to the database, or the server turned it away.
    versions: all
    heads: [clock]
    pattern: 'NO CONNECTION$'
    event: client.connect_failed
    examples:
      - {line: '21:57:31 NO CONNECTION'}

  # --- Lines of their own, below the record of an application ----------------------------------------------------------
  - id: exception_refused
    meaning: An application's write reached a read-only server, such as a standby or a primary that has just been demoted.
    versions: JDBC, Npgsql, psycopg
    headless: true
    pattern: ' {0,8}(?:org\.postgresql\.util\.PSQLException: ERROR: |Npgsql\.PostgresException \(0x80004005\): 25006: |psycopg2?\.errors\.ReadOnlySqlTransaction: )(?<error>cannot execute [^\n]{2,40}? in a read-only transaction)'
    event: client.write_failed
    set: {reason: read_only}
    examples:
      - {line: 'org.postgresql.util.PSQLException: ERROR: cannot execute INSERT in a read-only transaction', fields: {error: cannot execute INSERT in a read-only transaction, reason: read_only}}
      - {line: 'psycopg2.errors.ReadOnlySqlTransaction: cannot execute INSERT in a read-only transaction', fields: {error: cannot execute INSERT in a read-only transaction, reason: read_only}}
  - id: exception
    meaning: An application could not connect to the database, or lost its connection.
    versions: JDBC, HikariCP, Npgsql
    headless: true
    pattern: ' {0,8}(?:org\.postgresql\.util\.PSQLException: (?:FATAL: )?|java\.sql\.SQLTransientConnectionException: [\w.-]{1,60} - |Npgsql\.(?:NpgsqlException|PostgresException) \(0x80004005\): (?:57P0[123]: )?)(?<error>(?:Connection to [\w.:\[\]-]{1,255}:\d+ refused|The connection attempt failed|This connection has been closed|An I/O error occurred while sending to the backend|Connection is not available, request timed out after \d+ ?ms|terminating connection due to [\w -]{1,60}|the database system is [\w -]{1,40}|sorry, too many clients already|Exception while reading from stream|Failed to connect to [\w.:\[\]-]{1,255}:\d+|The connection pool has been exhausted|Could not find a server with specified targetServerType: (?:primary|master)|No suitable host was found))'
    event: client.connect_failed
    examples:
      - {line: 'org.postgresql.util.PSQLException: This connection has been closed.', fields: {error: This connection has been closed}}
      - {line: '      Npgsql.NpgsqlException (0x80004005): Exception while reading from stream', fields: {error: Exception while reading from stream}}
      - {line: 'java.sql.SQLTransientConnectionException: HikariPool-1 - Connection is not available, request timed out after 30000ms.', fields: {error: 'Connection is not available, request timed out after 30000ms'}}
      - {line: 'Npgsql.PostgresException (0x80004005): 57P01: terminating connection due to administrator command', fields: {error: terminating connection due to administrator command}}
    near_misses:
      - 'org.postgresql.util.PSQLException: ERROR: duplicate key value violates unique constraint "orders_pkey"'

  # --- pgbench ------------------------------------------------------------------------------------------------------
  - id: pgbench_stalled
    meaning: pgbench committed no transactions since its last progress report.
    versions: '12-18'
    origin: pgbench.c
    headless: true
    pattern: 'progress: \d+\.\d+ s, 0\.0 tps, lat '
    examples:
      - {line: 'progress: 12.0 s, 0.0 tps, lat 0.000 ms stddev 0.000, 0 failed'}
  - id: pgbench_progress
    meaning: pgbench is completing transactions, which may only read.
    versions: '12-18'
    origin: pgbench.c
    headless: true
    pattern: 'progress: \d+\.\d+ s, (?<text>\d+\.\d tps), lat '
    event: client.succeeded
    examples:
      - {line: 'progress: 12.0 s, 345.1 tps, lat 2.894 ms stddev 0.512, 0 failed', fields: {text: 345.1 tps}}
    near_misses:
      - 'progress: 12.0 s, 0.0 tps, lat 0.000 ms stddev 0.000, 0 failed'
  - id: pgbench_refused
    meaning: A write from pgbench reached a read-only server.
    versions: '12-18'
    origin: pgbench.c
    headless: true
    pattern: 'pgbench: error: client \d+ [^\n]{1,120}?(?<error>cannot execute [^\n]{2,40}? in a read-only transaction)'
    event: client.write_failed
    set: {reason: read_only}
    examples:
      - {line: 'pgbench: error: client 3 script 0 aborted in command 7 query 0: ERROR:  cannot execute UPDATE in a read-only transaction', fields: {error: cannot execute UPDATE in a read-only transaction, reason: read_only}}
  - id: pgbench_aborted
    meaning: A pgbench client aborted, usually because its connection broke; it does not reconnect.
    versions: '12-18'
    origin: pgbench.c
    headless: true
    pattern: 'pgbench: error: (?<error>client \d+ (?:script \d+ )?aborted in command [^\n]{1,200})'
    event: client.write_failed
    set: {reason: other}
    examples:
      - {line: 'pgbench: error: client 3 aborted in command 4 (SQL) of script 0; perhaps the backend died while processing', fields: {error: 'client 3 aborted in command 4 (SQL) of script 0; perhaps the backend died while processing', reason: other}}
    near_misses:
      - 'pgbench: error: client 3 script 0 aborted in command 7 query 0: ERROR:  cannot execute UPDATE in a read-only transaction'
  - id: pgbench_connect_failed
    meaning: pgbench could not connect to the database.
    versions: '12-18'
    origin: pgbench.c
    headless: true
    pattern: 'pgbench: error: (?<error>connection to [^\n]{1,200}? failed: [^\n]{1,200}|could not create connection for client \d+)'
    event: client.connect_failed
    examples:
      - {line: 'pgbench: error: connection to server at "haproxy" (192.168.100.7), port 5000 failed: Connection refused', fields: {error: 'connection to server at "haproxy" (192.168.100.7), port 5000 failed: Connection refused'}}
  - id: pgbench_other
    meaning: This is a message from pgbench.
    versions: '12-18'
    origin: pgbench.c
    headless: true
    pattern: 'pgbench: |pgbench \(\d'
    examples:
      - {line: 'pgbench: error: Run was aborted; the above results are incomplete.'}
      - {line: 'pgbench (17.2)'}

  # --- What remains -------------------------------------------------------------------------------------------------
  - id: other
    meaning: This is an application message that failscope does not recognise as a database problem.
    versions: all
    heads: [comma, comma_thread, comma_dashes, dated, slog, logstash]
    levels: [TRACE, DEBUG, INFO, WARN, WARNING, ERROR, CRITICAL, FATAL, debug, info, warn, error, ERR, WRN, INF, DBG, FTL]
    examples:
      - {line: '2025-08-10 21:57:31,204 ERROR [pool-1-thread-3] shop.OrderStore - Order not saved'}
    near_misses:
      - '2025-08-10 21:57:31,204 ERROR [pool-1-thread-3] shop.OrderStore - This connection has been closed.'
