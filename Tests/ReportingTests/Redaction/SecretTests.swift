import TestSupport
import Testing

@testable import Reporting

@Suite("Secrets and literals are hidden by default")
struct SecretTests {
  private static let redactor = Redactor(plan: RedactionPlan())

  @Test(
    "Secrets of connection strings, settings and headers",
    arguments: [
      "primary_conninfo = 'host=pg1 user=replicator password=s3cr3t port=5432'",
      "password='s3 cr3t' host=pg1", "password = \"s3cr3t\"", "PGPASSWORD=s3cr3t patronictl list",
      "connecting to postgres://app:s3cr3t@pg1:5432/shop", "postgresql://app:s3cr3t@db.example/shop?x=1",
      "{\"user\":\"app\",\"password\":\"s3cr3t\"}", "{\\\"password\\\": \\\"s3cr3t\\\"}", "Authorization: Basic s3cr3t",
      "headers={'Authorization': 'Bearer s3cr3t'}", "client_secret=s3cr3t&x=1", "api_key: s3cr3t",
      "X-Consul-Token: s3cr3t", "{\"access_token\":\"s3cr3t\"}",
      "password=ab,s3cr3t host=pg1", "password=)s3cr3t", #"password=ab\ s3cr3t"#, "postgres://rep:ab/s3cr3t@pg1/x",
      "pgbackrest --repo1-cipher-pass=s3cr3t", "AZURE_STORAGE_KEY=s3cr3t wal-g", "wal-g --password s3cr3t",
      "postgres://rep@srv:s3cr3t@srv/x", "db?user=a&password=s3cr3t;s3cr3t", "a=b;Password=x;s3cr3t;Port=1",
      "sshpass -p s3cr3t scp",
      "404 for url: https://hooks.slack.com/services/T0/B0/s3cr3t",
      "https://chat.example/api/webhooks/12/s3cr3t?wait=1",
      "HTTPSConnectionPool(host='hooks.slack.com', port=443): Max retries exceeded with url: /services/T0/B0/s3cr3t (",
      "curl https://api.example/bot1234:AAHs3cr3t-dqTcvCH1_vGWJxfSe/send",
      #"{"url":"https:\/\/a.example\/hooks\/s3cr3t"}"#,
      "+ echo *:5432:*:replicator:s3cr3t", "+ echo 'pg1:7001:shop:app:s3 cr3t'",
      "wrote pg1:6432:shop:app:s3cr3t to a file",
      "GET /probe?target=postgres%3A%2F%2Fapp%3As3cr3t%40pg1%2Fshop", "postgres%3A//app%3As3%20cr3t%40pg1",
      "postgres%253A%252F%252Fapp%253As3cr3t%2540pg1", "dsn=host%3Dpg1%20password%3Ds3cr3t", "a%3Ab_password=s3cr3t",
      "found .pgpass:1:db1:5432:shop:app:s3cr3t",
      #"{"password" : "s3cr3t"}"#,
      "sent Cookie: theme=dark; grafana_session=s3cr3t", "Set-Cookie: id=s3cr3t; HttpOnly",
      "headers={'Cookie': 'theme=dark; id=s3cr3t'}", "curl --cookie id=s3cr3t http://pg1",
      "rejected eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJzYSJ9.s3cr3t-x_y as expired",
      "fetch with ghp_s3cr3t0123456789abcdefghij was denied", "using hvs.CAESIs3cr3t0123456789 for vault",
      "redis-cli -h cache -a s3cr3t set primary pg2", "['redis-cli', '-a', 's3cr3t', 'ping']",
      "redis-cli -u redis://app:s3cr3t@cache -a s3cr3t", "mysql -uroot -ps3cr3t -e x", "['mysqldump', '-ps3cr3t']",
      "auth_data=[('digest', 'patroni:s3cr3t')]", "addauth digest patroni:s3cr3t",
      "+ echo postgres:s3cr3t | chpasswd", "echo 'postgres:s3 cr3t' | sudo chpasswd", "psql -v pw=s3cr3t -f roles.sql",
      "auth_pass s3cr3t", "auth_pass = s3cr3t",
      "ALTER ROLE app PASSWORD 's3cr3t'", "CREATE USER app WITH PASSWORD E's3\\'cr3t'",
    ]
  )
  func secrets(_ line: String) {
    let text = Self.redactor.redacted(line)
    #expect(!text.contains("s3cr3t") && !text.contains("cr3t"), "\(text)")
    #expect(Self.redactor.redacted(text) == text)
  }

  @Test("Hashes of passwords")
  func hashes() {
    let digits = String(repeating: "0123456789abcdef", count: 2)
    #expect(!Self.redactor.redacted("ALTER ROLE x: md5\(digits) set").contains(digits))
    #expect(!Self.redactor.redacted("secret SCRAM-SHA-256$4096:c2FsdA==$x:y is").contains("c2FsdA"))
  }

  @Test(
    "Literals in SQL statements",
    arguments: [
      (
        "STATEMENT:  INSERT INTO t (a, b) VALUES (4711, 'it''s me')", "STATEMENT:  INSERT INTO t (a, b) VALUES (?, '?')"
      ),
      (
        "LOG:  statement: SELECT * FROM t1 WHERE a = 4711 AND b = $1",
        "LOG:  statement: SELECT * FROM t1 WHERE a = ? AND b = $1"
      ),
      ("{\"statement\":\"UPDATE t SET a = '4711'\",\"pid\":12}", "{\"statement\":\"UPDATE t SET a = '?'\",\"pid\":12}"),
      ("STATEMENT:  SET app.key = '4711'", "STATEMENT:  SET app.key = '?'"),
      ("LOG:  execute <unnamed>: call pay('4711')", "LOG:  execute <unnamed>: call pay('?')"),
      (#"{"log":"STATEMENT:  SET a = 1\n","time":"21:57"}"#, #"{"log":"STATEMENT:  SET a = ?\n","time":"21:57"}"#),
      (#"{"statement":"\nSET \"a\" = 'x'","pid":1}"#, #"{"statement":"\nSET \"a\" = '?'","pid":1}"#),
      (#"1,"to ""PGPASSWORD=""4711"" x""",2"#, #"1,"to ""PGPASSWORD=""[hidden]"" x""",2"#),
      (#"CONTEXT:  SQL statement "SET a = '4711'""#, #"CONTEXT:  SQL statement "SET a = '?'""#),
      ("db?password=4711&sslmode=require", "db?password=[hidden]&sslmode=require"),
      ("Host=pg1;Password=4711;Port=5432", "Host=pg1;Password=[hidden];Port=5432"),
      ("QUERY:  SELECT f($x$4711$x$)", "QUERY:  SELECT f('?')"),
    ]
  )
  func literals(_ line: String, _ expected: String) {
    #expect(Self.redactor.redacted(line) == expected)
  }

  @Test(
    "Every known key and SQL verb is found",
    arguments: [
      "passphrase=4711", "passwd: 4711", "PWD=4711", "secret = 4711", "apikey=4711", "API-Key: 4711", "access_key=4711",
      "DELETE FROM t WHERE a = 4711", "MERGE INTO t USING s ON a = 4711", "CREATE USER x VALID UNTIL '4711'",
      "CREATE ROLE x CONNECTION LIMIT 4711", "ALTER USER x CONNECTION LIMIT 4711", "alter role x SET y = '4711'",
      "WITH RECURSIVE x AS (SELECT 4711)", "COPY t FROM '/4711'", "copy t from '/4711'", "CALL f(4711)",
      "EXECUTE p(4711)", "VALUES (4711)",
    ]
  )
  func leads(_ line: String) {
    #expect(!Self.redactor.redacted(line).contains("4711"))
    #expect(!Self.redactor.redacted("LOG:  \(line) LIMIT 1").contains("4711"))
  }

  @Test(
    "Other text stays the same",
    arguments: [
      "FATAL:  password authentication failed for user \"app\"", "2025-08-10 21:57:54.504 UTC [265] LOG:  ready",
      "WARNING: could not copy 3 files from node 2",
      "ERROR:  cannot execute INSERT in a read-only transaction",
      "ERROR:  cannot execute SELECT FOR UPDATE in a read-only transaction",
      "STATEMENT:  START_REPLICATION SLOT \"pg2\" 0/3000000 TIMELINE 2",
      "[21:57:23] WRITE: ID=201, Data='Test data #76'",
      "Server postgres_primary/pg1 is DOWN, reason: Layer4 timeout, check duration: 3003ms.",
      "GET http://etcd:2379/v2/keys/service/shop/leader", "https://s3.example/wal/00000001000000000000002A.lz4",
      "https://10.0.0.1/api/v1/namespaces/db/pods/shop-pooler-7d9f8b6c5d-x2x4z?labelSelector=app%3Dspilo",
      "10.0.0.1:5432:shop:app:LOG:  ready", "2001:5432:0:1:2:3:4:5", "pg1:5432: connection refused",
      "rsync -a /data pg1:/data", "psql -p5432 -h pg1", "mysql -P3306 -p shop", "Digest: sha256:0123456789abcdef",
      "redis-cli ping; cp -a data copy", "possible SYN flooding on port 5432. Sending cookies.", "ghp_short eyJ.a",
      "pg_basebackup --no-password pg1", "GET http://pg1:8008/a@b",
      "GET http://pg1:8008/patroni (timed out)", "checkpoint complete: wrote 5 buffers (0.0%)",
    ]
  )
  func innocent(_ line: String) {
    #expect(Self.redactor.redacted(line) == line)
  }

  @Test(
    "Repetitive text does not take forever",
    .slow,
    arguments: [
      "://", "token", "invalid input ", "host=", "c-0x", "Key (", "select ", "'", "$a$b", "password='", "update ", "1:",
      "a.",
      "with recursive ", "parameter \"a.b\": ", "Changed a from ", "_command \"", "basic ", "key",
      "-begin private key-----", "<pwd>", "[pwd,", "{pwd:a ", "name=pwd ", "https://", "%3a", "%253a", ":*:", "hooks.",
      "url: /",
    ]
  )
  func hostile(_ piece: String) {
    let text = String(repeating: piece, count: 20_000 / piece.utf8.count)
    var names = NameCollector()
    names.take(text)
    let redactor = Redactor(plan: RedactionPlan(hidden: Set(Redactable.allCases)), names: names)
    #expect(!redactor.redacted("password=hunter2 " + text).contains("hunter2"))
  }

  private static let csvHead = #"2026-01-02 03:04:05.678 UTC,,,57,,6a.39,1,,,3/0,0,ERROR,57014,"canceled",,,,,,"#

  @Test(
    "A statement goes on in the next lines",
    arguments: [
      (
        ["STATEMENT:  UPDATE t -- don't", "\tSET a = 'x", "\ty', b = 7", "FATAL:  no 1", "\tport 5432"],
        ["STATEMENT:  UPDATE t -- don'?'", "\tSET a = '?'", "\t'?', b = ?", "FATAL:  no 1", "\tport 5432"]
      ),
      (
        ["db-1 | STATEMENT:  SET a", "db-2 | \tport 5432", "db-1 | \t= 7"],
        ["db-1 | STATEMENT:  SET a", "db-2 | \tport 5432", "db-1 | \t= ?"]
      ),
      (
        [#"{"log":"STATEMENT:  SET a\n"}"#, #"{"log":"\t= 7\n","n":1}"#],
        [#"{"log":"STATEMENT:  SET a\n"}"#, #"{"log":"\t= ?\n","n":1}"#]
      ),
      (
        ["STATEMENT:  SET a", "\t/* 2026-01-02 03:04:06 */ = 'x'"], ["STATEMENT:  SET a", "\t/* ?-?-? ?:?:? */ = '?'"]
      ),
      (["\tSTATEMENT:  SET a", "\t2026-01-02 03:04:06 x"], ["\tSTATEMENT:  SET a", "\t2026-01-02 03:04:06 x"]),
      (
        [csvHead + "\"SET a", #"2026-01-02 03:04:06,000 INFO: password="abc""#],
        [csvHead + "\"SET a", #"2026-01-02 03:04:06,000 INFO: password="[hidden]""#]
      ),
      ([csvHead + "\"SET a", #"= 7",,,"x",0"#], [csvHead + "\"SET a", #"= ?",,,"x",0"#]),
    ]
  )
  func continued(_ lines: [String], _ expected: [String]) {
    var log = LogRedactor(Self.redactor)
    let redacted = lines.map { log.redacted($0) }
    #expect(redacted == expected)
  }

  @Test(
    "Lines that only look like settings stay",
    arguments: [
      "pg_rewind: Done!", "time=1 level=info msg=ready", "MESSAGE=promoted", "SYSLOG_IDENTIFIER=patroni",
      "    ret = self.query(sql)", "fe80:1234:0:0:0:0:0:1", "a.log:1234:INFO:root:ready", #"  "key": "k8s.pod.name","#,
      #"could not load "server.key": no such file"#, #"LOG:  parameter "work_mem" changed to "8MB""#,
    ]
  )
  func lookalikes(_ line: String) { #expect(Self.redactor.redactedLine(line) == line) }

  @Test("Advice loses what a log has put into it, and nothing else")
  func advice() {
    for text in [
      "psql -c \"ALTER ROLE a PASSWORD 'NEW_PASSWORD'\"", "Set the password: see below", "jwt,pub-key=FILE,ttl=5m",
      "PGPASSWORD=$pw psql",
    ] {
      #expect(Self.redactor.redactedAdvice(text) == text)
    }
    #expect(Self.redactor.redactedAdvice("curl 'http://a:s3cr3t@pg1/'") == "curl 'http://a:[hidden]@pg1/'")
  }

  @Test("The name of a cluster is found in Debian's paths")
  func clusterInPath() {
    let text = "/usr/lib/postgresql/15/bin/postgres -D /var/lib/postgresql/15/shop"
    var names = NameCollector()
    names.take(text)
    let redactor = Redactor(plan: RedactionPlan(hidden: [.names]), names: names)
    #expect(redactor.redactedAdvice(text) == text.replacing("shop", with: "cluster-1"))
  }

  @Test("--show-secrets shows them")
  func shown() {
    let redactor = Redactor(plan: RedactionPlan(showsSecrets: true))
    #expect(redactor.redacted("password=s3cr3t") == "password=s3cr3t")
  }

  @Test("Whole statements can be hidden, except for the verb")
  func statements() {
    let redactor = Redactor(plan: RedactionPlan(hidden: [.sql]))
    #expect(redactor.redacted("STATEMENT:  INSERT INTO payroll VALUES (1)") == "STATEMENT:  INSERT [hidden]")
    #expect(redactor.redacted("cannot execute INSERT in a read-only transaction").hasSuffix("a read-only transaction"))
  }
}
