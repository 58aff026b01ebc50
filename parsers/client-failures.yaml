# What a client's failure shows. Drivers wrap errors in countless ways, so the server's words and the address decide.
#
# These are searched in the whole line, however long it is.
traits:
  # SQLSTATEs 57P01 to 57P03, 53100, 53300 and 25006, the stop before a wraparound, and PgBouncer without a server.
  - trait: server_unavailable
    events: [client.failed, client.write_failed, client.read_failed, client.connect_failed]
    pattern: 'terminating connection (?:due to (?:administrator|unexpected postmaster|immediate shutdown)|because of (?:crash|unexpected))|the database system is |sorry, too many clients|remaining connection slots|in a read-only transaction|read-write mode during recovery|could not (?:extend|write) [^\n]{1,200}: No space left|database is not accepting commands|(?:(?i:sql ?state)\W{1,4}|\bcode\W{1,3}["''])(?:57P0[123]|53[13]00|25006)\b|\b57P0[123]: |\): (?:53[13]00|25006): |query_wait_timeout|client_login_timeout|no more connections allowed|pgbouncer cannot connect|server login has been failing|server conn crashed|no working server connection|(?:FATAL|ERROR|pq): +(?:server (?:shutting down|DNS lookup failed)|connect (?:failed|timeout)|bouncer config error|pooler is shutting down)'
    contains: ['terminating connection', 'the database system is', 'too many clients', 'remaining connection slots',
      'read-only transaction', 'read-write mode', 'No space left', 'not accepting commands', '57P0', '53100', '53300', '25006',
      'query_wait_timeout', 'client_login_timeout', 'no more connections', 'pgbouncer cannot', 'server login has', 'conn crashed',
      'no working server', 'shutting down', 'DNS lookup failed', 'connect failed', 'connect timeout', 'bouncer config']
    examples:
      - 'pq: terminating connection due to administrator command'
      - "  code: '57P03',"
      - 'ERROR: could not extend file "base/5/16384": No space left on device'
      - 'FATAL:  connect timeout'
    near_misses: ['FATAL:  terminating connection due to conflict with recovery', 'order 53300: not found', 'zip code 53100']
  - trait: login_refused
    events: [client.failed, client.write_failed, client.read_failed, client.connect_failed]
    pattern: '(?<value>(?:\w+ authentication failed for user|no pg_hba\.conf entry for|pg_hba\.conf rejects|permission denied for database|too many connections for (?:role|database)) [^\n]{1,120}|(?:role|database) \\?"[^"\n]{1,64}" (?:does not exist|is not permitted to log in|is not currently accepting connections)|(?<=failed: )FATAL:  (?:unrecognized configuration parameter|invalid value for parameter|unsupported startup parameter|SASL authentication failed|no such (?:user|database)|password authentication failed)[^\n]{0,120}|(?:SASL authentication failed|no such (?:user|database))\b(?=.{0,40}08P01)|(?:(?i:sql ?state)\W{1,4}|\bcode\W{1,3}["''])(?:28000|28P01|3D000)\b|(?<=\): )(?:28000|28P01|3D000): [^\n]{1,120})'
    contains: ['authentication failed', 'pg_hba.conf', 'denied for database', 'too many connections for', '" does not exist',
      '" is not', 'failed: FATAL:', '08P01', '28000', '28P01', '3D000']
    examples:
      - 'pq: password authentication failed for user "shop"'
      - '{"error":"database \"shop\" does not exist"}'
      - 'connection to server at "haproxy", port 5000 failed: FATAL:  unrecognized configuration parameter "x"'
      - 'Npgsql.PostgresException (0x80004005): 28P01: Passwort-Authentifizierung fehlgeschlagen'
    near_misses: ['relation "orders" does not exist', 'login failed for user anna', 'port 5432 failed: FATAL:  tietokanta sammuu']
  - trait: session_ended
    events: [client.failed, client.write_failed, client.read_failed, client.connect_failed]
    pattern: 'terminating connection due to |(?i:sql ?state|code)\W{1,4}(?:57P0[45]|25P0[34])\b'
    contains: ['terminating connection due to', '57P0', '25P0']
    examples: ['FATAL:  terminating connection due to idle-session timeout', '(SQLSTATE 25P04)']
    near_misses: ['(SQLSTATE 25P02)']
  # 08P01 is PgBouncer's code for everything, and the server's for a wrong number of parameters, so its words decide.
  # A SQLSTATE outside the rest of class 08, a driver's mark for an error of the server, or a message that drivers print bare.
  - trait: statement_error
    events: [client.failed, client.write_failed, client.read_failed, client.connect_failed]
    pattern: '(?|(?:\bERROR:  (?=[a-z])|(?:PSQLException|PG::\w+): (?:ERROR|FATAL): +|PostgresException[^:\n]{0,20}: (?!080)|PostgresError: |\bpq: (?!unexpected|could not complete)|(?:psycopg2?\.errors|asyncpg\.exceptions)\.(?!Connection|Sqlclient|Sqlserver|Client|InternalClient|Interface|Target|_)\w+: )(?<value>[^\n]{1,200})|(?<value>(?:canceling statement due to|terminating connection due to|duplicate key value|violates (?:[a-z-]+ ){1,2}(?:constraint|security)|deadlock detected|could not serialize access|syntax error at|value too long for|invalid input syntax|numeric field overflow|current transaction is aborted|permission denied for (?:table|schema|sequence|relation)|(?:relation|column) \\?"[^"\n]{1,130}" does not exist)[^\n]{0,120})|(?<value>(?:ERROR|FATAL): [^\n]{1,200}? )?(?:(?i:sql ?state)\W{1,4}|\bcode: '')(?:(?:0[9ABFLPZ]|[2-7][0-9BDF]|P0|XX|F0)[0-9A-Z]{3}|08P01)\b)'
    contains: ['ERROR:  ', 'PSQLException', 'PG::', 'PostgresE', ' pq: ', 'psycopg', 'asyncpg.exceptions', 'canceling statement',
      'terminating connection', 'duplicate key', 'violates ', 'deadlock detected', 'could not serialize', 'syntax error at',
      'value too long', 'invalid input syntax', 'numeric field overflow', 'transaction is aborted', 'permission denied for',
      '" does not exist', 'sqlstate', 'sql state', "code: '"]
    examples:
      - 'deadlock detected'
      - 'psycopg2.errors.DivisionByZero: division by zero'
      - 'ERROR: integer out of range (SQLSTATE 22003)'
      - "  code: '22012',"
    near_misses:
      - 'server closed the connection unexpectedly'
      - 'psycopg.errors.ConnectionTimeout: connection timeout expired'
      - 'marked as broken because of SQLSTATE(08006), ErrorCode(0)'
      - 'ERROR:    Exception in ASGI application'
  - trait: pool_timeout
    events: [client.failed, client.write_failed, client.read_failed, client.connect_failed]
    pattern: 'Connection is not available, request timed out|connection pool has been exhausted|QueuePool limit of size|couldn.t get a connection after|timeout exceeded when trying to connect|could not obtain a connection from the pool|pool timed out while waiting|Timeout acquiring a connection|Timed out fetching a new connection'
    contains: ['Connection is not available', 'pool has been exhausted', 'QueuePool limit', 't get a connection after',
      'when trying to connect', 'could not obtain a connection', 'pool timed out', 'Timeout acquiring', 'Timed out fetching']
    examples: ['HikariPool-1 - Connection is not available, request timed out after 30000ms.']
    near_misses: ['connection timeout expired']
  # The words of sockets, which any service may be meant by.
  - trait: connection_error
    events: [client.failed, client.connect_failed]
    pattern: '(?i)connection (?:refused|reset|timed out)|no route to host|network is unreachable|broken pipe|(?:i/o|connect(?:ion)?) timeout|dial tcp .{0,300}timeout|connect call failed|\bE(?:CONNREFUSED|CONNRESET|TIMEDOUT|HOSTUNREACH|PIPE)\b|^(?:asyncio\.[a-z.]*)?TimeoutError$'
    contains: ['connection refused', 'connection reset', 'connection timed out', 'no route to host', 'is unreachable', 'broken pipe',
      'o timeout', 'connect timeout', 'connection timeout', 'dial tcp', 'connect call failed', 'ECONNRE', 'ETIMEDOUT', 'EHOSTUNREACH',
      'EPIPE', 'TimeoutError']
    examples: ['write failed: dial tcp 192.0.2.7:5000: connect: connection refused', 'Error: read ECONNRESET']
    near_misses: ['write failed']
  - trait: names_host
    events: [client.failed, client.write_failed, client.read_failed, client.connect_failed]
    pattern: '(?|(?:server at|host name|resolve host) [\\"''`]{1,3}(?<value>[\w.:-]{1,255})|connect to `host=(?<value>[\w.:-]{1,255})|\d \((?<value>[a-zA-Z][\w.-]{0,254})\): (?:dial|server|failed)|(?:lookup|ENOTFOUND|EAI_AGAIN) (?<value>[a-zA-Z][\w.-]{0,254})(?=[: ]|$)(?! failed)|\b(?i:tcp|to|reach|host|addr|address|endpoint|connect|database|db|E[A-Z]{5,12})[ ="''(]{1,3}(?<value>[a-zA-Z][\w.-]{0,254}):\d{2,5}\b)'
    examples:
      - 'connection to server at "haproxy" (192.0.2.7), port 5000 failed'
      - 'failed to connect to `host=haproxy user=app database=shop`'
      - 'Connection to haproxy:5000 refused.'
    near_misses: ['level=error host=web-1 msg="write failed"']
  - trait: names_port
    events: [client.failed, client.write_failed, client.read_failed, client.connect_failed]
    pattern: '(?|, port (?<value>\d{2,5}) failed|failed \(''[\w.:]{2,45}'', (?<value>\d{2,5})|\b(?i:tcp[46]?|to|reach|host|addr|address|endpoint|connect|database|db|E[A-Z]{5,12})[ ="''(/]{1,3}(?:\S{1,60}->)?(?:\[[\w:.%]{2,60}\]|::1|[\w.-]{1,255}):(?<value>\d{2,5})\b(?![.:]\d|->))'
    examples:
      - 'read tcp 192.0.2.9:55440->192.0.2.7:5000: read: connection reset by peer'
      - "Connect call failed ('192.0.2.7', 5000)"
    near_misses: ['order 7 failed at orders.go:52', 'postponed to 10:30:00']
