# A client that writes and reads once a second and prints what became of it: the best witness of an outage.
# Where it blocks it prints nothing, so its silence counts too. Lines are printed after the operation is over.
component: monitor
name: Client monitor
role: client
versions: all
programs: [monitor]
levels: {ERROR: error}
heads:
  # psql's error behind a date without a zone, which a server's line always has
  - id: psql_refused
    layout: '{time YYYY-MM-DD hh:mm:ss[.S]} {level}: cannot execute {message}'
    example: '2025-08-10 21:57:54 ERROR:  cannot execute INSERT in a read-only transaction'
  - id: clock
    layout: '[{time hh:mm:ss[.S]}] {message}'
    example: '[21:57:22] WRITE: ID=200, Data=''Test data #75'''
  - id: clock_zoned
    layout: '[{time hh:mm:ss[.S]} {zone}] {message}'
    example: '[21:57:22 UTC] WRITE: ID=200, Data=''Test data #75'''
  - id: dated
    layout: '[{time YYYY-MM-DD hh:mm:ss[.S]}] {message}'
    example: '[2025-08-10 21:57:22.119] WRITE: ID=200, Data=''Test data #75'''
  - id: dated_comma
    layout: '[{time YYYY-MM-DD hh:mm:ss,S}] {message}'
    example: '[2025-08-10 21:57:22,119] WRITE: ID=200, Data=''Test data #75'''
  - id: dated_zoned
    layout: '[{time YYYY-MM-DD hh:mm:ss[.S]} {zone}] {message}'
    example: '[2025-08-10 21:57:22.119 CEST] WRITE: ID=200, Data=''Test data #75'''
  - id: dated_offset
    layout: '[{time YYYY-MM-DD hh:mm:ss[.S]}{zone}] {message}'
    example: '[2025-08-10 23:57:22.119455+02:00] WRITE: ID=200, Data=''Test data #75'''
  - id: iso
    layout: '[{time YYYY-MM-DDThh:mm:ss[.S]}] {message}'
    example: '[2025-08-10T21:57:22.119] WRITE: ID=200, Data=''Test data #75'''
  - id: iso_offset
    layout: '[{time YYYY-MM-DDThh:mm:ss[.S]}{zone}] {message}'
    example: '[2025-08-10T21:57:22.119455Z] WRITE: ID=200, Data=''Test data #75'''
  # A collector's time in whole seconds looks like the line's own, and tells the date.
  - id: clock_collected
    layout: '{time YYYY-MM-DDThh:mm:ss[.S]}{zone} [{skip}:{skip}:{skip}] {message}'
    example: '2025-08-10T21:57:22Z [21:57:22] WRITE: ID=200, Data=''Test data #75'''
  # failscope's own, with --format ndjson.
  - id: json
    json: {time: [time], message: [message]}
    requires: [operation, outcome, message]
    example: '{"time":"2025-08-10T21:57:22.119Z","operation":"write","outcome":"acknowledged","run":"5c1f","attempt":75,"data":"Test data #75","started":"2025-08-10T21:57:22.114Z","latency_ms":5.214,"id":200,"message":"WRITE: ID=200, Data=''Test data #75''"}'
messages:

  # Operations.
  - id: write_succeeded
    meaning: 'A client''s write was committed.'
    versions: 'all'
    pattern: 'WRITE: ID=(?<row_id>\d+)(?:, Data=''(?<text>.*)'')?'
    event: client.write_succeeded
    examples:
      - line: '[21:57:22] WRITE: ID=200, Data=''Test data #75'''
        fields: {row_id: '200', text: 'Test data #75'}
        real: true
      - line: '[2025-08-10 21:57:22.119] WRITE: ID=200'
        fields: {row_id: '200'}
      - line: '[21:57:22] WRITE: ID=201, Data=''It''''s me: WRITE ERROR: read-only'''
        fields: {row_id: '201', text: 'It''''s me: WRITE ERROR: read-only'}
      - line: '{"time":"2025-08-10T21:57:22.119Z","operation":"write","outcome":"acknowledged","run":"5c1f","attempt":75,"data":"Test data #75","started":"2025-08-10T21:57:22.114Z","latency_ms":5.214,"id":200,"message":"WRITE: ID=200, Data=''Test data #75''"}'
        fields: {row_id: '200', text: 'Test data #75'}
    near_misses:
      - '[21:57:54] WRITE ERROR: cannot execute INSERT in a read-only transaction'
  - id: read_succeeded
    meaning: A client's read succeeded. If it counts fewer rows than before an outage, rows were lost.
    versions: 'all'
    pattern: 'READ: Total records=(?<total>\d+)(?:, Latest: ID=(?<row_id>\d+)(?:, Data=''(?<text>.*)'')?)?'
    event: client.read_succeeded
    examples:
      - line: '[21:57:23] READ: Total records=170, Latest: ID=201, Data=''Test data #76'''
        fields: {total: '170', row_id: '201', text: 'Test data #76'}
        real: true
      - line: '[21:57:23] READ: Total records=0'
        fields: {total: '0'}
  - id: write_refused
    meaning: A client's write reached a read-only server, such as a demoted primary or a standby whose promotion has not finished.
    versions: 'all'
    pattern: 'WRITE ERROR: (?=.*(?:read-only transaction|read-only mode|session is read-only|hot standby mode|during recovery|(?<![0-9A-Z])25006(?![0-9A-Z])|ReadOnlySqlTransaction|read_only_sql_transaction))(?<error>.+)'
    event: client.write_failed
    set: {reason: read_only}
    examples:
      - line: '[21:57:54] WRITE ERROR: cannot execute INSERT in a read-only transaction'
        fields: {error: cannot execute INSERT in a read-only transaction, reason: read_only}
        real: true
      - line: '[21:57:54] WRITE ERROR: cannot execute nextval() in a read-only transaction'
        fields: {error: 'cannot execute nextval() in a read-only transaction', reason: read_only}
      - line: '[21:57:54] WRITE ERROR: ERROR: cannot set transaction read-write mode during recovery (SQLSTATE 25006)'
        fields: {error: 'ERROR: cannot set transaction read-write mode during recovery (SQLSTATE 25006)', reason: read_only}
      - line: '[21:57:54] WRITE ERROR: connection to server at "haproxy" (192.168.100.7), port 5432 failed: session is read-only'
        fields: {error: 'connection to server at "haproxy" (192.168.100.7), port 5432 failed: session is read-only', reason: read_only}
      - line: '[21:57:54] WRITE ERROR: connection to server at "pg2" (192.168.100.11), port 5432 failed: server is in hot standby mode'
        fields: {error: 'connection to server at "pg2" (192.168.100.11), port 5432 failed: server is in hot standby mode', reason: read_only}
      - line: '{"time":"2025-08-10T21:57:54.310Z","operation":"write","outcome":"refused","run":"5c1f","attempt":77,"data":"Test data #77","started":"2025-08-10T21:57:54.308Z","latency_ms":1.94,"sqlstate":"25006","timeout":false,"error":"cannot execute INSERT in a read-only transaction","message":"WRITE ERROR: cannot execute INSERT in a read-only transaction"}'
        fields: {error: cannot execute INSERT in a read-only transaction, reason: read_only}
    near_misses:
      - '[21:57:30] WRITE ERROR: server closed the connection unexpectedly'
  - id: write_failed
    meaning: 'A client''s write failed.'
    versions: 'all'
    pattern: 'WRITE ERROR: (?<error>.+)'
    event: client.write_failed
    set: {reason: other}
    examples:
      - line: '[01:16:21] WRITE ERROR: server closed the connection unexpectedly'
        fields: {error: server closed the connection unexpectedly, reason: other}
        real: true
      - line: '[01:32:23] WRITE ERROR: could not translate host name "pgbouncer" to address: Name or service not known'
        fields: {error: 'could not translate host name "pgbouncer" to address: Name or service not known', reason: other}
        real: true
      - line: '[21:57:54] WRITE ERROR: query_wait_timeout'
        fields: {error: query_wait_timeout, reason: other}
    near_misses:
      - '[21:57:54] WRITE ERROR: cannot execute INSERT in a read-only transaction'
  - id: read_failed
    meaning: 'A client''s read failed.'
    versions: 'all'
    pattern: 'READ ERROR: (?<error>.+)'
    event: client.read_failed
    examples:
      - line: '[01:16:21] READ ERROR: server closed the connection unexpectedly'
        fields: {error: server closed the connection unexpectedly}
        real: true
      - line: '[21:57:30] READ ERROR: connection to server at "haproxy" (192.168.100.7), port 5432 failed: timeout expired'
        fields: {error: 'connection to server at "haproxy" (192.168.100.7), port 5432 failed: timeout expired'}

  # Connections.
  - id: connection_failed
    meaning: A client could not connect, or lost its connection.
    versions: 'all'
    pattern: '(?:CONNECTION ERROR|CONNECT ERROR|Connection (?:error|failed|lost)): (?<error>.+)'
    event: client.connect_failed
    examples:
      - line: '[21:57:31] CONNECTION ERROR: connection to server at "haproxy" (192.168.100.7), port 5432 failed: server closed the connection unexpectedly'
        fields: {error: 'connection to server at "haproxy" (192.168.100.7), port 5432 failed: server closed the connection unexpectedly'}
      - line: '[21:57:31] Connection failed: server closed the connection unexpectedly'
        fields: {error: server closed the connection unexpectedly}
  - id: connecting
    meaning: A client is connecting or has connected.
    versions: 'all'
    pattern: '(?:Connecting|Reconnecting|Connected|Reconnected) to (?<host>[^\s:,]+)(?:(?::|, port )(?<port>\d+))?'
    event: client.connected
    examples:
      - line: '[21:52:41] Connecting to haproxy:5432'
        fields: {host: haproxy, port: '5432'}
      - line: '[21:52:41] Connected to haproxy:5432'
        fields: {host: haproxy, port: '5432'}
  - id: restored
    meaning: The client's connection works again; the count is the number of operations that failed.
    versions: 'all'
    pattern: '(?:Connection|CONNECTION) (?:restored|RESTORED)(?: after (?<count>\d+) failures?)?'
    event: client.restored
    examples:
      - line: '[21:57:59] Connection restored after 5 failures'
        fields: {count: '5'}
        real: true

  # psql in a loop that prints the time in brackets before each answer.
  - id: psql_refused
    meaning: A write reached a read-only server, such as a standby or a primary that has just been demoted.
    versions: 'all'
    pattern: '(?:ERROR: +cannot execute )?(?<error>[A-Z][A-Z ]{2,30} in a read-only transaction)'
    contains: ' in a read-only transaction'
    event: client.write_failed
    set: {reason: read_only}
    examples:
      - line: '2025-08-10 21:57:54 ERROR:  cannot execute INSERT in a read-only transaction'
        fields: {error: INSERT in a read-only transaction, reason: read_only}
      - line: '[21:57:54] ERROR:  cannot execute INSERT in a read-only transaction'
        fields: {error: INSERT in a read-only transaction, reason: read_only}
    near_misses:
      - '2025-08-10 21:57:54 UTC [33] ERROR:  cannot execute INSERT in a read-only transaction'
  - id: psql_written
    meaning: A client's write was committed.
    versions: 'all'
    pattern: '(?:INSERT 0|UPDATE|DELETE) [1-9]\d*$'
    event: client.write_succeeded
    examples:
      - line: '[21:57:22] INSERT 0 1'
  - id: psql_failed
    meaning: psql could not connect, so its statement was not run.
    versions: 'all'
    pattern: 'psql: (?:error: )?(?<error>[^\n]{1,300})'
    event: client.write_failed
    set: {reason: other}
    examples:
      - line: '[2025-08-10 21:57:31] psql: error: connection to server at "haproxy" (192.168.100.7), port 5000 failed: timeout expired'
        fields: {error: 'connection to server at "haproxy" (192.168.100.7), port 5000 failed: timeout expired', reason: other}

  # The end of a run of failscope's own monitor: it counts, and says what of it the table holds.
  - id: summary
    meaning: The test client summed up its reads and writes and how they ended.
    versions: 'all'
    pattern: 'SUMMARY: Writes=\d+, Acknowledged=\d+, Refused=\d+, Unknown=\d+, Reads=\d+, Failed reads=\d+$'
    examples:
      - line: '[21:58:02] SUMMARY: Writes=80, Acknowledged=75, Refused=5, Unknown=0, Reads=80, Failed reads=0'
  - id: verified
    meaning: The test client compared the rows in the table with the writes that had been acknowledged.
    versions: 'all'
    pattern: 'VERIFY: Acknowledged=\d+, Found=\d+, Lost=\d+, Duplicated=\d+, Phantom=\d+, of unknown outcome=\d+$'
    examples:
      - line: '[21:58:02] VERIFY: Acknowledged=75, Found=74, Lost=1, Duplicated=0, Phantom=1, of unknown outcome=1'
  - id: verified_row
    meaning: The test client found a write that is lost, duplicated, or in the table without having been acknowledged.
    versions: 'all'
    pattern: 'VERIFY (?:LOST|DUPLICATED|PHANTOM): IDs?=\d+'
    examples:
      - line: '[21:58:02] VERIFY LOST: ID=201, Data=''Test data #76'''
      - line: '[21:58:02] VERIFY DUPLICATED: IDs=202,203, Data=''Test data #77'''
      - line: '[21:58:02] VERIFY PHANTOM: ID=204, Data=''Test data #78'', its outcome was unknown'
    near_misses:
      - '[21:57:22] WRITE: ID=200, Data=''VERIFY LOST: ID=200'''
