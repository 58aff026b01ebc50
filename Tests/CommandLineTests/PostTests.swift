import Model
import TestSupport
import Testing

@Suite("A pasted help request")
struct PostTests {
  private static let configuration = """
    scope: shop
    name: pg1
    restapi:
      listen: 0.0.0.0:8008
    bootstrap:
      dcs:
        ttl: 20
        retry_timeout: 30
    postgresql:
      data_dir: /data/pg
      authentication:
        superuser:
          password: hunter2
    """

  private func post(version: String = "3.1.0") -> String {
    """
    ### What happened?
    We added a user to etcd, and now nothing works.
    Patroni version: \(version)
    ```yaml
    \(Self.configuration)
    ```
    ```
    2026-05-12 10:00:00,000 ERROR: get_cluster
    Traceback (most recent call last):
      File "etcd3.py", line 1, in call
    patroni.dcs.etcd3.InvalidArgument: etcdserver: revision of auth store is old
    ```
    """
  }

  private func run(_ line: String, on text: String) throws -> BuiltProgram.Outcome {
    let scratch = try ScratchDirectory()
    return try failscope("\(line) \(try scratch.write(text + "\n", to: "post.txt"))")
  }

  @Test func everyLineIsAccountedFor() throws {
    let input = try #require(JSONValue(parsing: run("--format json", on: post()).output.utf8)?["input"])
    #expect(
      input["lines"]?.integer == 24 && input["configuration_lines"]?.integer == 13 && input["prose_lines"]?.integer == 7
    )
  }

  @Test(arguments: [("3.1.0", true), ("3.2.0", false), ("4.0.1", false)])
  func aBugIsNamedUnlessItIsFixed(version: String, isNamed: Bool) throws {
    #expect(try run("analyze", on: post(version: version)).output.contains("issues/2913") == isNamed)
  }

  @Test(arguments: ["--full", "--format json", "--format html", "--format markdown", "audit", "audit --format json"])
  func noPasswordIsShown(command: String) throws {
    let outcome = try run(command, on: post())
    #expect(!outcome.output.isEmpty && !(outcome.output + outcome.errors).contains("hunter2"))
  }

  @Test func nofailoverIsNotCorrectedDuringAnOutage() throws {
    let file =
      "scope: shop\nname: pg2\nrestapi:\n  listen: 0.0.0.0:8008\npostgresql:\n  data_dir: /data\ntags:\n  nofailover: true\n"
    let proxy = """
      listen primary
        bind *:5000
        mode tcp
        option httpchk GET /primary
        server pg1 pg1:5432 check port 8008
        server pg2 pg2:5432 check port 8008

      """
    let scratch = try ScratchDirectory()
    let rounds = (0...5).flatMap {
      [
        "pg1 | 2026-11-23 10:00:\($0)0,000 INFO: no action. I am (pg1), the leader with the lock",
        "pg2 | 2026-11-23 10:00:\($0)1,000 INFO: no action. I am (pg2), a secondary, and following a leader (pg1)",
      ]
    }
    let refusals = (2...5).map {
      "pg2 | 2026-11-23 10:01:\($0)1,000 INFO: following a different leader because I am not allowed to promote"
    }
    let paths = [
      try scratch.write(
        (rounds + ["pg1 exited with code 137"] + refusals + [""]).joined(separator: "\n"),
        to: "compose.log"
      ),
      try scratch.write(file, to: "pg2/patroni.yml"), try scratch.write(proxy, to: "haproxy.cfg"),
      try scratch.write(file.replacing("pg2", with: "pg1").replacing("true", with: "false"), to: "pg1/patroni.yml"),
    ]
    let report = try Report(json: Array(failscope("--format json \(paths.joined(separator: " "))").output.utf8))
    func corrects(_ step: Remedy) -> Bool { step.code == .fixKnownProblem && step.summary.contains("nofailover") }
    #expect(report.plan?.first?.code == .restartMember)
    #expect(report.incidents.flatMap(\.remediation).filter(corrects).map(\.urgency) == [.soon])
  }

  private let crash = """
    2026-11-23 10:00:00,000 INFO: no action. I am (pg1), the leader with the lock
    2026-11-23 10:00:05.000 UTC [10] LOG:  server process (PID 123) was terminated by signal 9: Killed
    2026-11-23 10:00:05.200 UTC [13] LOG:  database system was not properly shut down; automatic recovery in progress
    2026-11-23 10:00:06.200 UTC [10] LOG:  database system is ready to accept connections
    2026-11-23 10:00:10,000 INFO: no action. I am (pg1), the leader with the lock

    """

  @Test(arguments: ["synchronous_commit", "fsync"]) func aCrashMayLoseCommitsThatWereNotFlushed(setting: String) throws
  {
    let file = "scope: shop\nname: pg1\npostgresql:\n  data_dir: /data\n  parameters:\n    \(setting): 'off'\n\n"
    let configured = try run("analyze --width 200", on: "Our patroni.yml:\n\n" + file + crash).output
    #expect(configured.contains("never reached its disk: \(setting) is off in the configuration"))
    let change = "2026-11-23 09:59:59.000 UTC [10] LOG:  parameter \"\(setting)\" changed to \"off\"\n"
    #expect(try run("analyze --width 200", on: change + crash).output.contains("\(setting) was off"))
  }

  @Test func theAuditNamesTheLineAndFailsOnRequest() throws {
    let outcome = try run("audit --fail-on mistake", on: post())
    #expect(outcome.status == 2 && outcome.output.contains("post.txt:11"))
    #expect(try run("audit", on: post()).status == 0 && run("audit", on: "Nothing to see.").status == 1)
  }

  @Test func theLabsConfigurationHasNoMistake() throws {
    let outcome = try failscope("audit lab/conf --fail-on mistake")
    #expect(outcome.status == 0, "\(outcome.output)")
  }

  @Test(arguments: ["[41]: [3-1] db=shop,user=app ", "app@shop 10.0.0.7(41000) ", "<shop|41> "])
  func aCrashIsSeenBehindAnyPrefix(prefix: String) throws {
    let line = prefix + "LOG:  server process (PID 77) was terminated by signal 11: Segmentation fault"
    #expect(try run("events", on: line).output.contains("server.backend_crashed"))
  }
}
