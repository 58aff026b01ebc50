import Foundation
import Model
import TestSupport
import Testing

/// Each connection starts a real sshd, whose host is a folder.
@Suite("Hosts over ssh", .slow)
struct HostTests {
  private final class Hosts {
    let scratch: ScratchDirectory
    var environment: [String: String] { ["PATH": "\(scratch.path("bin")):/usr/bin:/bin"] }

    init() throws {
      scratch = try ScratchDirectory()
      let folder = scratch.url.path
      try runTool(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", "\(folder)/key"])
      // Only root's sshd needs it.
      try runTool(["mkdir", "-p", "/run/sshd"])
      let key = try String(contentsOfFile: "\(folder)/key.pub", encoding: .utf8)
      _ = try scratch.write("* " + key, to: "known")
      let options =
        "-o AuthorizedKeysFile=\(folder)/key.pub -o StrictModes=no -o LogLevel=QUIET -o SetEnv=FAILSCOPE_ROOT=\(folder)/%h"
      _ = try scratch.write(
        """
        Host dead
          ProxyCommand false
        Host hung
          ProxyCommand sleep 60
        Host attached
          RemoteCommand tmux attach
        Host *
          ProxyCommand /usr/sbin/sshd -i -f /dev/null -h \(folder)/key \(options)
          IdentityFile \(folder)/key
          UserKnownHostsFile \(folder)/known
        """,
        to: "config"
      )
      _ = try scratch.writeProgram(
        "#!/bin/sh\necho $$ > \(folder)/pid\nexec /usr/bin/ssh -F \(folder)/config \"$@\"\n",
        to: "bin/ssh"
      )
    }

    /// The members' lines of the recorded failover, at the paths of a layout.
    func fill(
      configuration: String = "etc/patroni/config.yml",
      agent: String = "var/log/patroni/patroni.log",
      server: String = "var/log/postgresql/postgresql-15-main.log"
    ) throws {
      for member in ["pg1", "pg2"] {
        let lines = try Repository.text(failover).split(separator: "\n").filter { $0.hasPrefix(member + "  ") }.map {
          $0.drop { $0 != "|" }.dropFirst(2) + "\n"
        }
        _ = try scratch.write(member, to: "\(member)/etc/hostname")
        _ = try scratch.write(
          "scope: shop\nname: \(member)\nrestapi:\n  listen: 0.0.0.0:8008\npostgresql:\n  data_dir: /srv/pg\n  authentication:\n    superuser:\n      password: hunter2\n",
          to: "\(member)/\(configuration)"
        )
        _ = try scratch.write(
          lines.filter { agent == server || $0.contains(" UTC [") }.joined(),
          to: "\(member)/\(server)"
        )
        if agent != server {
          _ = try scratch.write(lines.filter { !$0.contains(" UTC [") }.joined(), to: "\(member)/\(agent)")
        }
      }
    }

    func run(_ line: String) throws -> BuiltProgram.Outcome {
      try failscope(line + " --since 2025-08-10 --timezone UTC", environment: environment)
    }
  }

  @Test(arguments: [
    ("etc/patroni/config.yml", "var/log/patroni/patroni.log", "var/log/postgresql/postgresql-15-main.log"),
    ("etc/patroni/patroni.yml", "var/log/patroni/patroni.log.1", "srv/pg/log/postgresql-Sun.log"),
    ("etc/patroni/patroni.yml", "pg/log/patroni/patroni.log", "pg/log/postgres/postgresql-Sun.log"),
    ("var/opt/gitlab/patroni/patroni.yaml", "var/log/gitlab/patroni/current", "var/log/gitlab/patroni/current"),
  ])
  func eachLayoutTellsTheFailover(configuration: String, agent: String, server: String) throws {
    let hosts = try Hosts()
    try hosts.fill(configuration: configuration, agent: agent, server: server)
    let outcome = try hosts.run("ssh://pg1 ssh://pg2 --format json")
    #expect(outcome.status == 0 && outcome.errors.isEmpty, "\(outcome.errors)")
    let report = try Report(json: outcome.output.utf8)
    #expect(
      report.incidents.map(\.newPrimary) == ["pg2"] && report.cluster.members.map(\.name).sorted() == ["pg1", "pg2"]
        && report.cluster.name == "shop"
    )
    #expect(report.input.sources.contains { $0.path.hasPrefix("ssh://pg2/") && $0.path.hasSuffix(server) })
  }

  @Test func anAuditReadsTheHostsAndNamesWhatWasCut() throws {
    let hosts = try Hosts()
    try hosts.fill()
    _ = try hosts.scratch.write(
      #"{"ttl": 30, "postgresql": {"parameters": {"work_mem": "4MB"}}}"#,
      to: "pg1/srv/pg/patroni.dynamic.json"
    )
    _ = try hosts.scratch.write("work_mem = '1GB'\n", to: "pg1/srv/pg/postgresql.auto.conf")
    _ = try hosts.scratch.write(String(repeating: "#", count: 300_000), to: "pg2/etc/haproxy/haproxy.cfg")
    let outcome = try failscope("audit ssh://pg1 ssh://pg2", environment: hosts.environment)
    #expect(outcome.output.contains("ssh://pg1/") && outcome.output.contains("setting_overridden"))
    #expect(
      outcome.status == 1 && outcome.hasOneComplaint && outcome.errors.contains("haproxy.cfg is not read to its end")
    )
  }

  @Test func commandsGoToTheAddressAndABundleKeepsTheConfiguration() throws {
    let hosts = try Hosts()
    try hosts.fill()
    try runTool(["mv", hosts.scratch.path("pg1"), hosts.scratch.path("east")])
    let bundle = hosts.scratch.path("case.tar.zst")
    #expect(try hosts.run("bundle ssh://east ssh://pg2 -o \(bundle)").status == 0)
    let outcomes = [try hosts.run("ssh://east ssh://pg2 --full"), try failscope("\(bundle) --full")]
    for (outcome, place) in zip(outcomes, ["ssh -n east sudo", "# on east"]) {
      #expect(outcome.output.contains(place) && outcome.output.contains("/etc/patroni/config.yml"))
      #expect(outcome.errors.isEmpty)
    }
    #expect(try !hosts.run("ssh://east ssh://pg2 --redact all --format json").output.contains(#/\beast\b/#))
  }

  @Test func aRemoteCommandOfTheUserIsLeftOut() throws {
    let hosts = try Hosts()
    try hosts.fill()
    try runTool(["mv", hosts.scratch.path("pg1"), hosts.scratch.path("attached")])
    #expect(try hosts.run("ssh://attached ssh://pg2").errors.isEmpty)
  }

  @Test func commandsGetDebiansFileAndUnitAndAHost() throws {
    let hosts = try Hosts()
    try hosts.fill(configuration: "etc/patroni/15-shop.yml")
    for host in ["pg1", "pg2"] {
      _ = try hosts.scratch.write("etcd3:\n  host: etcd1:2379\n", to: "\(host)/etc/patroni/dcs.yml")
      try runTool(["sed", "-i", "s/shop/15-shop/", hosts.scratch.path("\(host)/etc/patroni/15-shop.yml")])
    }
    #expect(try hosts.run("ssh://pg1 ssh://pg2").output.contains("ssh -n pg1 sudo systemctl start patroni@15-shop"))
    let report = try Report(json: hosts.run("ssh://pg2 --format json").output.utf8)
    #expect(report.plan?.contains { $0.commands == ["failscope check ssh://pg2"] } == true)
    let commands = report.incidents.flatMap(\.remediation).flatMap(\.commands)
    #expect(commands.contains { $0.contains("patronictl -c /etc/patroni/15-shop.yml ") })
  }

  @Test func aFollowedHostTellsItsConfiguration() throws {
    let hosts = try Hosts()
    try hosts.fill()
    let path = hosts.scratch.path("report.json")
    let run = try RunningProgram(
      ["tail", "ssh://pg2", "--report", path],
      environment: hosts.environment,
      hasInput: false
    )
    #expect(run.waitFor("INCIDENT", seconds: 120) && run.end(SIGTERM) == 0)
    #expect(try Report(json: String(contentsOfFile: path, encoding: .utf8).utf8).cluster.name == "shop")
  }

  @Test func lostHostsAreNamedAndTheOthersReported() throws {
    let hosts = try Hosts()
    try hosts.fill()
    let outcome = try hosts.run("ssh://dead ssh://hung ssh://pg2")
    #expect(outcome.status == 1 && outcome.output.contains("pg1 → pg2"))
    for words in ["'ssh dead' works", "ssh://hung: ", "add ssh://pg1"] { #expect(outcome.errors.contains(words)) }
    #expect(try hosts.run("ssh://hung --ssh-timeout 1").errors.contains("no end within 1 s"))
  }

  @Test func theScriptRunsByHandAndABundleKeepsItsLines() throws {
    let hosts = try Hosts()
    try hosts.fill()
    let script = try failscope("host-script --since 2025-08-10").output
    let output = try runTool(["FAILSCOPE_ROOT=\(hosts.scratch.path("pg2"))", "sh"], input: script).output
    #expect(output.contains("password: hidden") && !output.contains("hunter2"))
    let (saved, bundle) = (try hosts.scratch.write(output, to: "pg2.txt"), hosts.scratch.path("case.tar.zst"))
    #expect(try hosts.run("bundle ssh://pg1 \(saved) -o \(bundle)").status == 0)
    #expect(try failscope(bundle).output.hasPrefix("DEGRADED  Failover pg1 → pg2"))
  }

  @Test func followedLinesComeOnceThroughRotationAndReconnection() throws {
    let hosts = try Hosts()
    let log = try hosts.scratch.write("", to: "pg1/var/log/patroni/patroni.log")
    let arguments = [
      "tail", "ssh://pg1", "--format", "ndjson", "--events", "all", "--state-dir", hosts.scratch.path("state"),
    ]
    var run = try RunningProgram(arguments, environment: hosts.environment, hasInput: false)
    func add(_ numbers: ClosedRange<Int>, after command: String = ":") throws {
      try runTool(
        ["sh", "-c", "\(command); cat >> \(log)"],
        input: numbers.map { "2026-05-12 10:00:\($0),000 INFO: postmaster pid=\($0)\n" }.joined()
      )
      #expect(run.waitFor("pid=\(numbers.upperBound)", seconds: 120), "\(run.errors)")
    }
    try add(10...19)
    try add(20...29, after: "mv \(log) \(log).1")
    try add(30...39, after: "kill $(cat \(hosts.scratch.path("pid")))")
    #expect(run.end(SIGTERM) == 0 && run.captured(#/postmaster pid=(\d+)/#) == Array(10...39))
    run = try RunningProgram(arguments, environment: hosts.environment, hasInput: false)
    try add(40...49)
    #expect(run.end(SIGTERM) == 0 && run.captured(#/postmaster pid=(\d+)/#) == Array(40...49))
  }
}
