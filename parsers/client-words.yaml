# The words by which a client's line is understood without a parser of its own.
#
# Each is searched in the whole line. They say what a line claims; whether its source uses this database is decided later.
# A line without any literal of `contains` is not searched, so each alternative of a pattern needs one.
traits:
  - trait: says_failure
    events: [client.failed]
    pattern: '(?i)(?<value>(?<![a-z])(?<!\d )(?<!no )(?:(?:err(?:ors?)?|fail(?:ed|ures?|s)?|exception|timeouts?)(?![a-z])(?!(?:/s|_\w+)?"?(?:[=:] *| +)(?:0(?:\.0+)?(?![\d.:])|null|<?nil|none|false|""))(?!=-?(?: |$))|fatal|critical|traceback \(most|refused|timed out|deadline.exceeded|g[ai]v(?:e|ing) up|no (?:answer|response|reply)|unavailable|unreachable|could not|cannot|unable|not ok)[a-z ]{0,60}|(?<=\d )(?<![ ,(]0 )(?:fail(?:ed|ure)?|err(?:or)?|fatal|timeout|timed out)(?![a-z=])(?!(?:/s)?: *0)|(?-i:\b(?:DOWN|KO|NOK|[A-Z]\w+(?:Error|Exception))\b)|(?<=[=,"])down\b|\b(?:ok|success|up)"?[=:] *false|\b(?:rc|exit(?:[_ ]?code)?)"?[=: ]+[1-9]|^[^,;\t]{8,40}[,;\t]\K(?:0|false)(?=[,;\t]|$)|❌|✗|✘|✖|🔴)'
    contains: ['err', 'fail', 'exception', 'timeout', 'timed out', 'fatal', 'critical', 'traceback', 'refused', 'deadline',
      'ive up', 'ave up', 'iving up', 'no answer', 'no response', 'no reply', 'unavailable', 'unreachable', 'could not',
      'cannot', 'unable', 'not ok', ' down ', ' ko ', ' nok ', 'false', ' rc ', 'exit', ',0 ',
      ';0 ', "\t0 ", '❌', '✗', '✘', '✖', '🔴']
    examples: ['21:57:31 FAIL', 'write #3 failed', 'write 4 timed out', 'level=error msg=insert', '{"ok":false}', '3,error,2.7', '❌ 4', 'OperationalError', '21:57:31 rc=2', '21:57:31,0,4.2']
    near_misses: ['340.0 tps, 0 failed', '{"ok":true,"error":null}', 'ok err=<nil>', 'lat 2.1 err/s: 0.00', 'id=4 err= ms=3', 'failover test']
  - trait: says_failure
    events: [client.failed]
    pattern: '\b(?:POST|PUT|PATCH) /\S*(?: HTTP/\S+)?\W{1,4}5\d\d\b'
    contains: ['POST /', 'PUT /', 'PATCH /']
    examples: ['POST /orders 503 5001ms']
    near_misses: ['POST /orders 201 512ms']
  - trait: says_success
    events: [client.succeeded, client.failed]
    pattern: '(?i)(?<![a-z])(?<!not )(?:ok|succe(?:ss(?:ful(?:ly)?)?|eded)|inserted|updated|committed|wrote|written|saved|stored|acked|recovered|created|deleted|done|(?-i:UP|PASS|(?:INSERT|UPDATE|DELETE)(?=[:\]]| +[|-]| id))|(?:rc|exit(?:[_ ]?code)?)"?[=: ]+0)(?![a-z])|^[^,;\t]{8,40}[,;\t]true\b|✅|✓|✔|🟢'
    contains: [' ok ', 'succe', 'insert', 'update', 'delete', 'committed', 'wrote', 'written', 'saved', 'stored', 'acked',
      'recovered', 'created', 'done', ' up ', ' pass ', ' rc ', 'exit', 'true', '✅', '✓', '✔', '🟢']
    examples: ['21:57:22 OK', 'inserted order 7', '✅ 4', 'UPDATE: order 7', 'rc=0']
    near_misses: ['inserting order 7', 'order not saved', 'token']
  - trait: says_success
    events: [client.succeeded, client.failed]
    pattern: '\b(?:POST|PUT|PATCH) /\S*(?: HTTP/\S+)?\W{1,4}2\d\d\b'
    contains: ['POST /', 'PUT /', 'PATCH /']
    examples: ['POST /orders 201 12ms']
    near_misses: ['POST /orders 503 201ms']
  - trait: says_write
    events: [client.succeeded, client.failed]
    pattern: '(?i)(?<![a-z])(?:writ(?:e|es|er|ing|ten)|wrote|insert(?:s|ed|ing|er)?|upsert\w*|updated?|deleted|(?-i:DELETE(?! /))|commit(?:s|ted)?|saved|stored|builtin: (?:TPC-B|simple update)|r/w/o: [\d.]+/(?!0\.00)[\d.]+)(?![a-z])'
    contains: ['writ', 'wrote', 'insert', 'upsert', 'update', 'delete', 'commit', 'saved', 'stored', 'builtin: ', 'r/w/o']
    examples: ['write ok', 'INSERT failed', 'transaction type: <builtin: TPC-B (sort of)>', '(r/w/o: 4760.00/1360.00/680.00)']
    near_misses: ['overwrite', '(r/w/o: 4760.00/0.00/680.00)']
  - trait: says_read
    events: [client.succeeded, client.failed]
    pattern: '(?i)(?<![a-z])(?<!not )(?:read(?:s|er)?(?![-_ ]?(?:only|write|tcp|timed|econn)|: conn)|select(?:ed)?|fetch(?:ed)?|ping|isready|r/w/o: (?!0\.00)[\d.]+/0\.00)(?![a-z])|\| ?t$|recovery\W{1,3}t(?:rue)?\b'
    contains: [' read', 'select', 'fetch', ' ping ', 'isready', 'r/w/o', ' t ', 'recovery']
    examples: ['read ok', '10.0.0.4|t', 'SELECT failed', 'transaction type: <builtin: select only>', '(r/w/o: 4760.00/0.00/680.00)']
    near_misses: ['cannot execute INSERT in a read-only transaction', 'read tcp 10.0.0.1:5432', 'ready']
  - trait: write_worked
    events: [client.succeeded, client.failed]
    # The first verdict in a line counts; later words may be a row's data.
    pattern: '(?i)\b(?:write|insert)\W{1,4}(?:ok|true|success)\b(?!"?[=:] *(?:\d|false))|^(?:(?!fail|err|fatal|warn|exception|\bnot?\b|n''t|nothing|never|unable|cannot|time.{0,2}out).){0,120}?\b(?:inserted|wrote|saved|committed|stored|recovered)\b(?!"?[=:]| 0\b| no| from|.*\b(?:but|then|err(?:or)?"?[=:]))'
    contains: ['write', 'insert', 'wrote', 'saved', 'committed', 'stored', 'recovered']
    examples: ['write=OK read=FAIL', 'inserted order 7 status=failed', 'recovered after 12 failed attempts']
    near_misses: ['write=FAIL read=OK', 'op=write ok=false', 'error: order not saved', 'inserted 0 rows: timeout', 'inserted 7, but the commit failed']
  - trait: good_total
    events: [client.succeeded, client.failed]
    pattern: '(?i)(?|(?<![\d.])(?<value>\d+(?:\.\d+)?) (?:tps(?!:)|(?:ok|writes|inserts|commits)(?=, \d+ (?:fail|err)))|\b(?:tps|ok|success(?:es|ful)?|succeeded|writes(?:_ok)?|inserts|commits)"?[=:] *(?<value>\d+(?:\.\d+)?)(?![\d.]| ?ms))'
    contains: [' tps', ' ok ', 'writes', 'inserts', 'commits', 'succe']
    examples: ['progress: 5.0 s, 340.0 tps', 'thds: 1 tps: 0.00 qps: 0.00', 'ok=120 failed=3', '10 ok, 2 failed']
    near_misses: ['21:57:22 OK', 'ok: 4 ms']
  - trait: names_postgres
    events: [client.succeeded, client.failed]
    pattern: '(?i)postgres|psql|pgbench|psycopg|npgsql|\b(?:db|database)\b|\[ \d+s \] thds: |progress: [\d.]+ s, |\(every [\d.]+s\)|\bpq: |asyncpg|\bpg(?:x|conn|8000|_hba)|sqlstate|sqlalchemy|jdbc|activerecord|sequelize|canceling statement|authentication failed for user|could not (?:extend|access status|read block)|invalid page in|out of shared memory|permission denied for |(?:relation|role|column) "|transaction is aborted|(?-i:(?:ERROR|FATAL):  \w)'
    contains: ['postgres', 'psql', 'pgbench', 'psycopg', 'npgsql', ' db ', 'database', '] thds:', 'progress: ', '(every ', ' pq: ',
      'asyncpg', ' pgx', 'pgconn', 'pg8000', 'pg_hba', 'sqlstate', 'sqlalchemy', 'jdbc', 'activerecord', 'sequelize',
      'canceling statement', 'authentication failed', 'could not extend', 'could not access', 'could not read block',
      'invalid page in', 'out of shared memory', 'permission denied for', 'relation "', 'role "', 'column "',
      'transaction is aborted', 'ERROR:  ', 'FATAL:  ']
    examples: ['progress: 5.0 s, 340.0 tps', 'write to postgres ok']
    near_misses: ['write ok']
  - trait: names_other_matter
    events: [client.succeeded, client.failed]
    pattern: '\b(?:GET|HEAD) /|\[[A-Z]{4,5}\] +agent(?:\.[\w.]+)?: '
    contains: ['GET /', 'HEAD /', ' agent:', ' agent.']
    examples: ['[DEBUG] agent: Check status updated: check=service:shop/pg1', 'GET /health 200 OK']
    near_misses: ['get /health']
  - trait: names_other_matter
    events: [client.succeeded, client.failed]
    pattern: '(?i)https?://(?!.*\b(?:database|postgres))'
    contains: ['http://', 'https://']
    examples: ['could not reach https://shop/orders']
    near_misses: ['POST https://shop/orders: database timeout']
  - trait: names_other_matter
    events: [client.succeeded, client.failed]
    pattern: '(?i)redis|valkey|memcache|\bcache\b|kafka|rabbit|amqp|mongo|mysql|mariadb|elastic|smtp|\bs3\b|minio|gateway|upstream|too many requests|send (?:\w+ )?(?:e-?)?mail|exporter|scrap(?:e|ing)'
    contains: ['redis', 'valkey', 'memcache', ' cache ', 'kafka', 'rabbit', 'amqp', 'mongo', 'mysql', 'mariadb', 'elastic',
      'smtp', ' s3 ', 'minio', 'gateway', 'upstream', 'too many requests', 'mail', 'exporter', 'scrap']
    examples: ['write failed: redis: connection refused', 'caller=postgres_exporter.go:731']
    near_misses: ['write failed: timeout expired']
  - trait: names_other_matter
    events: [client.succeeded, client.failed]
    pattern: '(?i)^(?!.*(?:err|fail|fatal|time.?out|retry|connect)).*\b(?:idle|sleeping|nothing to do|no (?:new |more )?(?:work|jobs?|tasks?|messages)|waiting for (?:new )?(?:work|jobs?|tasks?|messages)|queue (?:is )?empty)\b'
    contains: [' idle ', 'sleeping', 'nothing to do', 'no new ', 'no more ', 'no work', 'no job', 'no task', 'no message',
      'waiting for', 'empty']
    examples: ['queue is empty']
    near_misses: ['write failed, sleeping']
  - trait: names_other_matter
    events: [client.succeeded, client.failed]
    pattern: '(?::|\d'', )(?:25|80|443|465|587|1025|1433|1521|2181|3306|4222|431[78]|567[12]|6379|8080|8443|9000|909[02]|9200|11211|26379|27017)\b(?![:.,]\d)(?<!\d\d:25|:\d\d:\d\d)'
    contains: [' 25 ', ' 80 ', ' 443 ', ' 465 ', ' 587 ', ' 1025 ', ' 1433 ', ' 1521 ', ' 2181 ', ' 3306 ', ' 4222 ', ' 4317 ',
      ' 4318 ', ' 5671 ', ' 5672 ', ' 6379 ', ' 8080 ', ' 8443 ', ' 9000 ', ' 9090 ', ' 9092 ', ' 9200 ', ' 11211 ', ' 26379 ',
      ' 27017 ']
    examples: ['dial tcp 192.0.2.9:6379: connect: connection refused']
    near_misses: ['21:57:25 write failed']
  - trait: names_driver
    events: [client.failed, client.write_failed, client.connect_failed]
    pattern: '^psql:|PG::|PSQLException|org\.postgresql\.|(?:psycopg2?|asyncpg|pg8000)[./]|Npgsql\.|Postgrex\.|/pg(?:-pool)?/|jackc/pg|SQLSTATE\[|: (?:connection )?timeout expired|query_wait_timeout'
    contains: ['psql:', 'PG::', 'PSQLException', 'org.postgresql', 'psycopg', 'asyncpg', 'pg8000', 'Npgsql', 'Postgrex', '/pg/',
      '/pg-pool/', 'jackc/pg', 'SQLSTATE', 'timeout expired', 'query_wait_timeout']
    examples: ['psql: error: connection to server was lost', 'PG::ReadOnlySqlTransaction: ERROR:  cannot execute INSERT']
    near_misses: ['app=psql ERROR:  cannot execute INSERT']
  - trait: names_agent
    events: [client.failed]
    pattern: '^ *File "[^"]*/patroni(?:(?:/\w+){0,2}\.py)?"'
    contains: ['/patroni']
    examples: ['  File "/usr/lib/python3/dist-packages/patroni/ha.py", line 12, in run']
    near_misses: ['  File "/app/shop/views.py", line 18, in create', '  File "/opt/patroni/lib/python3.11/site-packages/psycopg2/__init__.py", line 122']
  - trait: own_report
    events: [client.failed]
    pattern: '^\W{0,6}(?:Data lost\?|All phases, evidence and advice: |schema": ?"failscope\.)'
    contains: ['Data lost?', 'All phases, evidence', '"failscope.']
    examples: ['Data lost?   No, for all clients.', '  "schema": "failscope.report/1",']
    near_misses: ['data lost']
