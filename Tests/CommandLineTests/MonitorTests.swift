import Foundation
import TestSupport
import Testing

/// Each test starts its own PostgreSQL server.
@Suite("monitor", .serialized)
struct MonitorTests {
  private func monitor(_ connection: String, _ more: [String] = []) throws -> RunningProgram {
    try RunningProgram(["monitor", "--dsn", connection, "--interval", "0.05"] + more, hasInput: false)
  }

  private func count(_ form: Regex<Substring>, in text: String) -> Int {
    text.split(separator: "\n").count { $0.wholeMatch(of: form) != nil }
  }

  @Test("failscope recognises every line that monitor prints, in both formats", .slow)
  func lines() throws {
    let server = try PostgresServer()
    let environment = ["PGPASSWORD": PostgresServer.password]
    let arguments = ["monitor", "--dsn", server.place, "--interval", "0", "--count", "3", "--verify"]
    let text = try failscope(arguments, environment: environment)
    #expect(text.status == 0, "\(text.errors)")
    #expect(count(#/\[\d\d:\d\d:\d\d\] WRITE: ID=[123], Data='Test data #[123]'/#, in: text.output) == 3)
    let read = #/\[\d\d:\d\d:\d\d\] READ: Total records=[123], Latest: ID=[123], Data='Test data #[123]'/#
    #expect(count(read, in: text.output) == 3)
    #expect(
      text.output.contains("] SUMMARY: Writes=3, Acknowledged=3, Refused=0, Unknown=0, Reads=3, Failed reads=0\n")
    )
    let verified = "] VERIFY: Acknowledged=3, Found=3, Lost=0, Duplicated=0, Phantom=0, of unknown outcome=0\n"
    #expect(text.output.hasSuffix(verified))

    let objects = try failscope(arguments + ["--format", "ndjson"], environment: environment).output
    for output in [text.output, objects] {
      let events = try failscope("events --format ndjson", input: .text(output)).output
      #expect(events.components(separatedBy: "\"client.write_succeeded\"").count == 4)
      #expect(events.components(separatedBy: "\"client.read_succeeded\"").count == 4)
      let report = try failscope("analyze --format json", input: .text(output)).output
      #expect(report.contains("\"unrecognised_lines\": 0,"))
    }
    let first = try #require(objects.split(separator: "\n").first)
    #expect(
      first.firstMatch(
        of: #/"time":"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z","operation":"write","outcome":"acknowledged"/#
      ) != nil
    )
    #expect(first.firstMatch(of: #/"latency_ms":[0-9.]+,"id":4/#) != nil)
  }

  @Test("the table name follows SQL's rules, and --no-create creates no table", .slow)
  func table() throws {
    let server = try PostgresServer()
    let environment = ["PGPASSWORD": PostgresServer.password]
    let arguments = ["monitor", "--dsn", server.place, "--count", "1", "--table", "\"Odd \"\"; name\""]
    let missing = try failscope(arguments + ["--no-create"], environment: environment)
    #expect(missing.output.contains("] WRITE ERROR: relation \"Odd \"; name\" does not exist\n"))
    #expect(try server.query("SELECT count(*) FROM pg_class WHERE relname LIKE 'Odd%'").hasPrefix("0"))
    let made = try failscope(arguments, environment: environment)
    #expect(made.output.contains("] WRITE: ID=1, Data='Test data #1'\n"))
    #expect(try server.query("SELECT count(*) FROM \"Odd \"\"; name\"") == "1\n")
  }

  @Test("a host that does not answer leaves time for the next one", .slow)
  func hosts() throws {
    let server = try PostgresServer()
    let silent = try SilentListener()
    let hosts = "host=127.0.0.1,127.0.0.1 port=\(silent.port),\(server.port) dbname=postgres"
    let outcome = try failscope(
      ["monitor", "--dsn", "\(hosts) user=\(PostgresServer.user)", "--connect-timeout", "0.3", "--count", "1"],
      environment: ["PGPASSWORD": PostgresServer.password]
    )
    #expect(outcome.output.contains("] WRITE: ID=1, "), "\(outcome.output)")
  }

  @Test("after a restart, the number of failures is printed, also through PgBouncer", .slow)
  func restart() throws {
    let server = try PostgresServer()
    let pooler = try PoolerProcess(for: server)
    defer { withExtendedLifetime(pooler) {} }
    for connection in [server.connectionString, pooler.connectionString] {
      let run = try monitor(connection, ["--statement-timeout", "0.5", "--connect-timeout", "0.5", "--verify"])
      #expect(run.waitFor("] WRITE: ID="))
      try server.stop()
      #expect(run.waitFor("] WRITE ERROR: "))
      try server.start()
      #expect(run.waitFor("] Connection restored after "))
      #expect(run.end(SIGTERM) == 0, "\(run.output)")
      let lines = run.output.split(separator: "\n")
      let restored = try #require(lines.firstIndex { $0.contains("restored") })
      let errors = lines[..<restored].count { $0.contains(" ERROR: ") }
      #expect(lines[restored].hasSuffix("] Connection restored after \(errors) failures"))
      #expect(lines[restored - 2].contains("] WRITE: ID="))
    }
  }

  @Test(
    "a frozen server does not block it; a write that was committed after its timeout is a phantom",
    .slow
  )
  func frozen() throws {
    let server = try PostgresServer()
    let timeouts = ["--statement-timeout", "0.3", "--connect-timeout", "0.3", "--verify"]
    let run = try monitor(server.connectionString, timeouts)
    #expect(run.waitFor("] READ: "))
    server.freeze(all: true)
    #expect(run.waitUntil(seconds: 8) { run.output.components(separatedBy: "ERROR: timeout expired").count > 4 })
    server.thaw()
    #expect(run.waitFor("] Connection restored after "))

    // The server is frozen, so it cannot be asked to cancel the statement.
    try server.query(
      """
      CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(1.5); RETURN new; END';
      CREATE TRIGGER slow BEFORE INSERT ON failscope_monitor FOR EACH ROW EXECUTE FUNCTION slow();
      """
    )
    let before = run.output.count
    server.freeze(all: false)
    #expect(run.waitUntil { run.output.dropFirst(before).contains("WRITE ERROR: timeout expired") })
    Thread.sleep(forTimeInterval: 1.6)
    server.thaw()
    try server.query("DROP TRIGGER slow ON failscope_monitor")
    #expect(run.end(SIGINT) == 0, "\(run.output)")
    let phantom = #/\[\d\d:\d\d:\d\d\] VERIFY PHANTOM: ID=\d+, Data='Test data #\d+', committed, but the connection .+/#
    #expect(count(phantom, in: run.output) >= 1)
    #expect(run.output.contains("Lost=0, Duplicated=0, "))
  }

  @Test("a commit that waits for a synchronous standby in vain is not acknowledged", .slow)
  func synchronous() throws {
    let server = try PostgresServer(settings: PostgresServer.replication + ["synchronous_standby_names = 'gone'"])
    try server.query(
      """
      SET synchronous_commit = local;
      CREATE TABLE failscope_monitor (id bigserial, run text, attempt bigint, data text)
      """
    )
    let arguments = ["monitor", "--dsn", server.connectionString, "--count", "1", "--statement-timeout", "1"]
    let output = try failscope(arguments).output
    #expect(output.contains("] WRITE ERROR: timeout expired\n"), "\(output)")
    #expect(output.contains("Acknowledged=0, Refused=0, Unknown=1"))
  }

  @Test("a table that is dropped is created again", .slow)
  func dropped() throws {
    let server = try PostgresServer()
    let run = try monitor(server.connectionString)
    #expect(run.waitFor("] READ: "))
    try server.query("DROP TABLE failscope_monitor")
    #expect(run.waitFor("] Connection restored after "))
    #expect(run.end(SIGINT) == 0, "\(run.output)")
  }

  @Test("a connect_timeout of any size is taken", .slow)
  func longTimeout() throws {
    let server = try PostgresServer()
    for seconds in ["1e30", "inf"] {
      let outcome = try failscope([
        "monitor", "--dsn", "\(server.connectionString) connect_timeout=\(seconds)", "--count", "1",
      ])
      #expect(outcome.status == 0, "\(outcome.errors)")
    }
  }

  @Test("--verify finds lost, duplicated and unexpected rows", .slow)
  func verify() throws {
    let server = try PostgresServer()
    let run = try monitor(server.connectionString, ["--verify"])
    #expect(run.waitFor("Data='Test data #4'"))
    try server.query(
      """
      INSERT INTO failscope_monitor (run, attempt, data) SELECT run, attempt, data FROM failscope_monitor WHERE id = 1;
      INSERT INTO failscope_monitor (run, attempt, data) SELECT run, 1000000, 'nobody' FROM failscope_monitor WHERE id = 2;
      INSERT INTO failscope_monitor (run, attempt, data) VALUES ('another', 1, 'of another run');
      DELETE FROM failscope_monitor WHERE id = 3;
      """
    )
    #expect(run.end(SIGINT) == 2, "\(run.output)")
    #expect(count(#/\[.{8}\] VERIFY LOST: ID=3, Data='Test data #3'/#, in: run.output) == 1)
    #expect(count(#/\[.{8}\] VERIFY DUPLICATED: IDs=1,\d+, Data='Test data #1'/#, in: run.output) == 1)
    #expect(count(#/\[.{8}\] VERIFY PHANTOM: ID=\d+, Data='nobody', never sent by this run/#, in: run.output) == 1)
    #expect(run.output.hasSuffix("Lost=1, Duplicated=1, Phantom=1, of unknown outcome=0\n"))
  }

  @Test("a password is neither printed nor in the process list", .slow)
  func password() throws {
    let server = try PostgresServer()
    let wrong = "postgresql://app:wrong-horse-8@127.0.0.1:\(server.port)/postgres"
    for (connection, secret) in [(server.connectionString, PostgresServer.password), (wrong, "wrong-horse-8")] {
      let run = try monitor(connection)
      #expect(run.waitFor("WRITE"))
      let list = try #require(FileManager.default.contents(atPath: "/proc/\(run.process.processIdentifier)/cmdline"))
      #expect(String(decoding: list, as: UTF8.self).contains("monitor"))
      #expect(!String(decoding: list, as: UTF8.self).contains(secret))
      #expect(run.end(SIGINT) == 0)
      #expect(!(run.output + run.errors).contains(secret))
    }
    let broken = try failscope(["monitor", "--dsn", "host=x password=correct horse-7"])
    #expect(broken.status == 64)
    #expect(broken.hasOneComplaint)
    #expect(!broken.errors.contains("horse"))
  }

  @Test("without a database, it asks for one")
  func noDatabase() throws {
    // If the program tries to connect nevertheless, no server listens on port 1.
    let outcome = try failscope("monitor --count 1", environment: ["PGPORT": "1"])
    #expect(outcome.status == 64)
    #expect(outcome.hasOneComplaint)
    #expect(outcome.errors.contains("name a database: --dsn "), "\(outcome.errors)")
  }

  @Test("without libpq, monitor gives status 69, and analyze works")
  func withoutLibpq() throws {
    let scratch = try ScratchDirectory()
    _ = try scratch.write("no library", to: "libpq.so.5")
    let environment = ["LD_LIBRARY_PATH": scratch.url.path]
    let outcome = try failscope("monitor --count 1", environment: environment)
    #expect(outcome.status == 69)
    #expect(outcome.hasOneComplaint)
    #expect(outcome.errors.contains("install libpq5"))
    #expect(try failscope(["analyze", failover], environment: environment).status == 0)
  }
}
