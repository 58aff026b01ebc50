import Foundation
import TestSupport
import Testing

struct ClientScriptTests {
  @Test("The client of docker-compose.yml prints the monitor's lines, and no write whose commit failed", .slow)
  func lines() throws {
    let server = try PostgresServer()
    _ = try server.query(
      """
      CREATE TABLE test_data (id bigserial PRIMARY KEY DEFERRABLE INITIALLY DEFERRED, data text);
      INSERT INTO test_data VALUES (1, 'taken')
      """
    )
    let script = Repository.root.appending(path: "lab/monitor.sh").path
    let output = try PostgresServer.output(
      of: ["/bin/bash", "-c", "head -n 5 < <(timeout 60 bash \"$0\" 2>&1) | cut -c 12-", script],
      environment: [
        "PATH": "/usr/bin:/bin", "PGHOST": "127.0.0.1", "PGPORT": "\(server.port)", "PGDATABASE": "postgres",
        "PGUSER": PostgresServer.user, "PGPASSWORD": PostgresServer.password,
      ]
    )
    #expect(
      output.split(separator: "\n") == [
        "WRITE ERROR: duplicate key value violates unique constraint \"test_data_pkey\"",
        "READ: Total records=1, Latest: ID=1, Data='taken'", "WRITE: ID=2, Data='Test data #1'",
        "READ: Total records=2, Latest: ID=2, Data='Test data #1'", "Connection restored after 1 failures",
      ]
    )
    try server.stop()
  }
}
