import Configuration
import Foundation
import Model
import ClusterFacts
import TestSupport
import Testing

@testable import Probing

@Suite("Where the superuser's password goes")
struct PasswordTests {
  private func logins(_ stack: RecordedStack, of member: Int = 0) -> [String] {
    let inquiry = stack.inquiry
    return inquiry.routes.entrances(openTo: inquiry.members[member]).compactMap(\.route?.name)
  }

  @Test(arguments: ["billing:5432", "pg1.other.example:5432", "pg1:5433", "${hidden}:5432"])
  func notToAnotherServer(address: String) throws {
    var stack = try RecordedStack()
    let server = "    server other \(address) check port 8008\n"
    let backend = "listen billing_primary\n    bind *:5500\n    option httpchk OPTIONS /primary\n" + server
    stack.texts["haproxy.survey"]?.replace("listen stats", with: backend + "listen stats")
    #expect(logins(stack) == ["postgres_primary", "postgres_replicas", "postgres"])
    stack.texts["haproxy.survey"]?.replace("frontend postgres_read", with: server + "frontend postgres_read")
    #expect(logins(stack) == ["postgres_replicas"])
  }

  @Test func routeOfAnotherClusterIsIgnored() throws {
    var stack = try RecordedStack()
    let backend = "listen billing_primary\n bind *:5500\n option httpchk /primary\n server b b:5432 check port 8008\n"
    stack.texts["haproxy.survey"]?.replace("listen stats", with: backend + "listen stats")
    #expect(stack.answers.unasked.isEmpty && stack.answers.entrances.count == 2)
  }

  @Test func notToAMemberOfAnotherCluster() throws {
    var stack = try RecordedStack()
    stack.set("scope", of: "pg2", to: "billing")
    #expect(logins(stack).isEmpty && logins(stack, of: 1).isEmpty)
  }

  @Test func notToAnotherUserOnThePoolersPort() throws {
    var stack = try RecordedStack()
    stack.add("foreign 1920", to: "pgbouncer.survey")
    #expect(logins(stack) == ["postgres_primary", "postgres_replicas"])
  }

  @Test func stoppedMemberDoesNotPreventTheLogin() throws {
    var stack = try RecordedStack()
    stack.states["pg2"] = "exited"
    stack.add("unreached pg2:5432", to: "haproxy.entrance")
    #expect(logins(stack).count == 3)
  }

  private func session(at port: Int) throws -> JSONValue? {
    let scratch = try ScratchDirectory()
    let login = "{username: \(PostgresServer.user), password: \(PostgresServer.password)}"
    let file = try scratch.write("name: a\nscope: s\npostgresql: {authentication: {superuser: \(login)}}", to: "p.yml")
    let entrance: JSONValue = [
      "id": "way", "host": "127.0.0.1", "port": .integer(port), "database": .null, "logins": .null,
    ]
    let request: JSONValue = [
      "patience": .integer(60), "patroni": .integer(0), "file": .string(file), "servers": .array([]),
      "entrances": .array([entrance]),
    ]
    let output = try runTool(["/usr/bin/python3", "-"], input: ProbeProgram.followUp.text(asking: request)).output
    return try #require(JSONValue(parsing: output.utf8), "\(output)")["ways"]?["way"]
  }

  @Test(.slow) func onlyMethodsThatHideThePassword() throws {
    let server = try PostgresServer()
    let pooler = try PoolerProcess(for: server)
    let identity = try #require(session(at: server.port)?["identity"])
    #expect(try session(at: pooler.port)?["identity"] == identity)
    withExtendedLifetime(pooler) {}

    let rules = try server.query("SHOW hba_file").trimmingCharacters(in: .newlines)
    try server.query("SET password_encryption = md5; ALTER ROLE CURRENT_USER PASSWORD '\(PostgresServer.password)'")
    for (method, failure) in [("md5", JSONValue.null), ("password", "clear text")] {
      try "host all all all \(method)\n".write(toFile: rules, atomically: false, encoding: .utf8)
      try server.stop()
      try server.start()
      #expect(try session(at: server.port)?["failure"] == failure)
    }
  }
}
