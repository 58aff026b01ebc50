import Foundation
import Reading
import TestSupport
import Testing

@Suite("--compose asks Docker")
struct ComposeTests {
  private static let file = """
    # The old password was swordfish.
    x-word: &word swordfish
    scope: orders
    etcd3: {url: "http://me:swordfish@etcd:2379", password: *word}
    bootstrap:
      dcs: {ttl: 20, retry_timeout: 30}
    postgresql:
      data_dir: /data
      parameters: {app.signing: swordfish, app.pin: 918273645}
      pg_hba:
        - host all all all ldap ldapbindpasswd=swordfish
      authentication:
        superuser:
          password: |
            swordfish
    """

  private static func logs(a: String = "a-1", b: String = "b-1") -> String {
    [
      ("00", a, "INFO: no action. I am (pg1), the leader with the lock"),
      ("01", b, "INFO: no action. I am (pg2), a secondary, and following a leader (pg1)"),
      ("30", b, "WARNING: Request failed to pg1: GET http://pg1:8008/patroni (Connection refused)"),
      ("31", b, "INFO: promoted self to leader by acquiring session lock"),
      ("41", b, "INFO: no action. I am (pg2), the leader with the lock"),
    ].map { "\($1)  | 2026-05-12T10:00:\($0).000000000Z 2026-05-12 10:00:\($0),000 \($2)\n" }.joined()
  }

  /// The member pg1 in the service a is lost, and pg2 in b takes over.
  private func project(
    command: String = "patroni /srv/node.yml",
    variables: [String] = [],
    state: [String: Any] = [:],
    files: [String: String] = [:]
  ) throws -> StandInDocker {
    let docker = try StandInDocker()
    let killed: [String: Any] = ["Status": "exited", "ExitCode": 137, "FinishedAt": "2026-05-12T10:00:05Z"]
    for (service, name, line) in [
      ("a", "pg1", "02.000 UTC [7] LOG:  checkpoint starting: time"),
      ("b", "pg2", "31.500 UTC [7] LOG:  database system is ready to accept connections"),
    ] {
      let usual = [
        "/srv/node.yml": Self.file, "/etc/passwd": "root:x:0:0::/:/bin/sh\ndba:x:999:999::/:/bin/sh\n",
        "/data/patroni.dynamic.json": #"{"ttl": 20, "retry_timeout": 30}"#,
        "/data/current_logfiles": "stderr log/new.log\n",
        "/data/log/new.log": "2026-05-12 10:00:\(line)\n",
      ]
      try docker.add(
        service,
        command: command,
        variables: ["PATRONI_NAME=\(name)", "PATRONI_SUPERUSER_PASSWORD=swordfish", "PATRONI_X=swordfish"] + variables,
        state: service == "a" ? killed.merging(state) { $1 } : ["Status": "running"],
        files: usual.merging(files) { $1 }
      )
    }
    try docker.write(Self.logs(), to: "logs")
    return docker
  }

  @Test(arguments: ["", "shop-"])
  func killedMember(prefix: String) throws {
    let docker = try project()
    try docker.write(Self.logs(a: prefix + "a-1", b: prefix + "b-1"), to: "logs")
    let run = try docker.run("--compose --format json -- -p shop")
    #expect(run.status == 0 && run.errors.isEmpty)
    let expected = [
      "Failover pg1 → pg2", "exit code 137", "docker://shop-a-1/data/log/new.log", "docker start shop-a-1",
      "docker exec --user dba shop-b-1 patronictl -c /srv/node.yml list",
    ]
    #expect(expected.filter { !run.output.contains($0) } == [])
    let reads = ["compose -p shop ps ", "compose -p shop logs ", "inspect ", "events "]
    let others = docker.calls.filter { call in !reads.contains { call.hasPrefix($0) } }
    #expect(others.allSatisfy { $0.hasPrefix("cp ") && $0.hasSuffix(" -") })
  }

  @Test(arguments: [
    ("patroni", "PATRONI_CONFIGURATION=" + file, "patronictl list"),
    ("patroni", "PATRONI_SCOPE=orders", "patronictl list"),
    ("gosu patroni /usr/bin/patroni /srv", "A=", "patronictl -c /srv list"),
    ("/start.sh", "FOLDER=/srv", "patronictl -c /srv/node.yml list"),
    ("/start.sh patroni", "FOLDER=/srv", "patronictl -c /srv/node.yml list"),
    ("sh -c nc -z etcd 2379 && /start.sh", "FOLDER=/srv", "patronictl -c /srv/node.yml list"),
    ("supervisord", "PATRONICTL_CONFIG_FILE=/srv/node.yml", "patronictl -c /srv/node.yml list"),
    ("patroni /srv/$(reboot).yml", "A=", "patronictl list"),
  ])
  func patronisFile(command: String, variable: String, advice: String) throws {
    let script =
      "#!/bin/sh\nFILE=\"${FOLDER:-/etc}/node.yml\"\nexec su-exec postgres patroni \"$FILE\"\necho patroni ended\n"
    let docker = try project(command: command, variables: [variable], files: ["/start.sh": script])
    let isAdvised = try docker.run("--compose --format json").output.contains("shop-b-1 " + advice)
    #expect(isAdvised)
  }

  @Test(arguments: [("a", "pg1 in shop-a-1", false), ("web", "shop-web-1", true)])
  func unreadableLoggingDriver(service: String, name: String, isClear: Bool) throws {
    let docker = try project(
      state: ["Status": "running", "ExitCode": 0, "FinishedAt": ""],
      files: ["/data/log/new.log": ""]
    )
    try docker.add("web", command: "nginx")
    try docker.write(Self.logs().split(separator: "\n").suffix(1).joined() + "\n", to: "logs")
    try docker.write(#"level=warning msg="Can't retrieve logs for \"shop-\#(service)-1\": no reading""#, to: "warning")
    try docker.write(#"case "$*" in *' logs '*) cat warning >&2 ;; esac"#, to: "before")
    let output = try docker.run("--compose --format json").output
    let (isNamed, isHealthy) = (output.contains("the log of \(name) is missing"), output.contains(#""healthy""#))
    #expect(isNamed && isHealthy == isClear)
  }

  @Test func outOfMemory() throws {
    let output = try project(state: ["OOMKilled": true]).run("--compose").output
    #expect(output.contains("memory"))
  }

  @Test("an exit code outlasts Docker's memory, and a pause whose end was missed does not")
  func forgottenEvents() throws {
    let docker = try project()
    try docker.write(
      #"{"Action":"pause","Actor":{"ID":"\#(StandInDocker.id("b"))"},"timeNano":1778580045000000000}"#,
      to: "events"
    )
    _ = try docker.run("--compose")
    try docker.write("", to: "events")
    let restarted = ["Status": "running", "StartedAt": "2026-05-12T10:00:50Z"]
    try docker.add("a", command: "patroni /srv/node.yml", state: restarted)
    let events = try docker.run("events --compose").output
    #expect(events.contains("exitCode=137") && events.contains("10:00:50.000000000Z container start"))
    #expect(!events.contains("container pause"))
  }

  @Test func endBeforeThePeriod() throws {
    let output = try project().run("--compose --format json --since 2026-05-12T10:00:35Z").output
    let isNoted = output.contains("shop-a-1 ended before this period")
    #expect(isNoted)
  }

  @Test func pausedMember() throws {
    let docker = try project(state: ["Status": "paused"])
    try docker.write(
      #"{"Action":"pause","Actor":{"ID":"\#(StandInDocker.id("a"))"},"timeNano":1778580005000000000}"#,
      to: "events"
    )
    let (report, events) = (try docker.run("--compose --full").output, try docker.run("events --compose").output)
    // Thawed, the former primary would accept writes beside its successor.
    #expect(
      report.contains(#/ docker kill shop-a-1 &&\s+docker start shop-a-1/#) && !report.contains("unpause")
    )
    #expect(events.contains("10:00:05.000000000Z container pause"))
  }

  @Test func secretsStayInTheContainers() throws {
    let docker = try project()
    let proxy = """
      listen primary
        stats auth me:swordfish
        option httpchk GET /health?key=swordfish HTTP/1.1\\r\\nAuthorization:\\ swordfish
        http-check send hdr Authorization swordfish
        server pg1 a:5432 check port 8008
        server pg2 b:5432 check port 8008
      """
    try docker.add("lb", command: "haproxy -f /lb.cfg", files: ["/lb.cfg": proxy])
    let path = docker.scratch.path("case.tar.zst")
    _ = try docker.run("bundle --compose -o \(path)")
    let bundle = String(decoding: try FileContents.decompressed(path), as: UTF8.self)
    let (replay, audit) = (try failscope("--format json \(path)"), try docker.run("audit --compose").output)
    #expect(replay.errors.isEmpty && replay.output.contains("--user dba shop-b-1 patronictl -c /srv/node.yml"))
    #expect(audit.contains("timing_rule_broken") && audit.contains("check_ignores_role"))
    let all = try bundle + audit + docker.run("--compose --format json").output
    #expect(["swordfish", "918273645", "checks /health,"].filter { all.contains($0) } == ["checks /health,"])
    #expect(bundle.contains("checks /health,"))
  }

  @Test func namesAreRedacted() throws {
    let output = try project(state: ["Status": "paused"]).run("--compose --format json --redact names").output
    #expect(output.split(separator: "\n").filter { $0.contains("shop") } == [])
  }

  @Test("of a folder, only log files are read, and no links")
  func hostileFolder() throws {
    let line = "2026-05-12 10:00:03.000 UTC [7] FATAL:  swordfish\n"
    let docker = try project(files: [
      "/data/current_logfiles": "stderr x.log\ncsvlog ../../proc/1/x\n", "/data/server.key": line,
      "/data/base/x.log": line,
      "/data/\u{1B}[2J\(String(repeating: "x", count: 120)).log": line.replacing("swordfish", with: "shown"),
    ])
    let link = docker.scratch.path("roots/\(StandInDocker.id("a"))/data/link.log")
    try FileManager.default.createSymbolicLink(atPath: link, withDestinationPath: "server.key")
    let run = try docker.run("--compose --format json")
    #expect(["xxx.log", "server.key", "link.log", "base/"].filter { run.output.contains($0) } == ["xxx.log"])
    let asksKernel = docker.calls.contains { $0.contains("proc") }
    #expect(!run.hasControls && !asksKernel && run.errors.contains("were not read"))
  }

  @Test(arguments: [
    ("*:/data/log' -') yes | head -c 999; exit", "its archive is damaged", 1),
    ("*:/etc/passwd*) exec cat /dev/zero", "larger than 4 MiB", 0),
  ])
  func brokenCopy(behaviour: String, message: String, status: Int32) throws {
    let docker = try project()
    try docker.write("case \"$*\" in \(behaviour) ;; esac", to: "before")
    let run = try docker.run("--compose")
    #expect(run.status == status && run.errors.contains(message) && run.output.contains("Failover"))
  }

  @Test(arguments: [
    ("Cannot connect to the Docker daemon. Is the docker daemon running?", "start Docker"),
    ("no configuration file provided: not found", "-p NAME"), ("docker: unknown command: docker compose", "Compose 2"),
    ("", "has no containers"),
  ])
  func nothingToAsk(complaint: String, cure: String) throws {
    let docker = try StandInDocker()
    if !complaint.isEmpty { try docker.write("echo '\(complaint)' >&2; exit 1", to: "before") }
    let run = try docker.run("--compose")
    #expect(run.status == 1 && run.hasOneComplaint && run.errors.contains(cure))
  }

  @Test("a stored count of lost commits reaches its own project, and a damaged one costs a warning")
  func storedCount() throws {
    let docker = try project()
    let plain = try docker.run("--compose --width 300")
    let key = try #require(docker.run("--compose --json").output.firstMatch(of: /"key": ?"([^"]+)"/)).1
    func run(storing text: String) throws -> BuiltProgram.Outcome {
      try docker.write(text, to: "cache/failscope/losses/one.json")
      return try docker.run("--compose --width 300")
    }
    let stored = """
      {"schema": "failscope.losses/1", "containers": ["\(StandInDocker.id("a"))"], "key": "\(key)",
        "synchronous": false, "wal": {
        "member": "pg1", "commits": 25, "complete": true, "schema_commits": 0, "tables": [], "more_tables": 0,
        "whole_transactions": true, "counted_at": "2026-05-12T10:05:00.000Z"}}
      """
    #expect(try run(storing: stored).output.contains("25 commits existed only on pg1, as check counted at 2026-05-12"))
    #expect(try run(storing: stored.replacing(StandInDocker.id("a"), with: "f00")).output == plain.output)
    for text in [String(stored.prefix(70)), "", stored.replacing("losses/1", with: "losses/2")] {
      let damaged = try run(storing: text)
      #expect(damaged.output == plain.output && damaged.errors.contains("one.json cannot be read"))
    }
  }

  @Test func noDocker() throws {
    let scratch = try ScratchDirectory()
    let run = try failscope(
      "audit --compose",
      environment: ["PATH": scratch.url.path, "DOCKER_HOST": "unix://" + scratch.path("none")]
    )
    #expect(run.status == 1 && run.errors.contains("needs the program 'docker'"), "\(run.errors)")
  }

  @Test("lines that came with a copy of the data directory are not the member's own", arguments: [-60.0, 31])
  func inheritedLines(copiedAt: Double) throws {
    let data = try ScratchDirectory()
    let docker = try project(variables: ["PATRONI_POSTGRESQL_DATA_DIR=\(data.url.path)"])
    func line(_ time: String, _ number: Int) -> String {
      "2026-05-12 \(time).000 JST [7] LOG:  selected new timeline ID: \(number)\n"
    }
    let files = [
      ("backup_label.old", "", copiedAt), ("postmaster.opts", "", 31.1),
      ("current_logfiles", "stderr log/Tue.log\n", 0),
      ("log/Mon.log", line("01:00:00", 77), copiedAt),
      ("log/Tue.log", line("18:58:58", 77) + line("19:00:31", 2), 31.4),
    ]
    for (name, text, second) in files {
      let copy = try docker.scratch.write(text, to: "roots/\(StandInDocker.id("b"))\(data.path(name))")
      for path in [copy, try data.write(text, to: name)] {
        try FileManager.default.setAttributes(
          [.modificationDate: Date(timeIntervalSince1970: 1_778_580_000 + second)],
          ofItemAtPath: path
        )
      }
    }
    let run = try RunningProgram(
      ["tail", "--compose", "--events", "all", "--since", "2026-05-11T00:00:00Z"],
      environment: docker.environment,
      hasInput: false
    )
    #expect(run.waitFor("ID: 2") && run.end(SIGINT) == 0)
    for output in [run.output, try docker.run("events --compose").output] {
      #expect(output.contains("ID: 2") && !output.contains("ID: 77"))
    }
  }

  @Test func tailFollowsLogFiles() throws {
    let folder = try ScratchDirectory()
    let log = try folder.write(
      "2026-05-12 10:00:31.500 UTC [7] LOG:  database system is ready to accept connections\n",
      to: "new.log"
    )
    let docker = try project(files: ["/data/current_logfiles": "stderr \(log)\n"])
    try docker.write("case \"$*\" in exec*-a-1*) echo 'container is not running' >&2; exit 1 ;; esac", to: "before")
    let run = try RunningProgram(
      ["tail", "--compose", "--format", "ndjson", "--events", "all"],
      environment: docker.environment,
      hasInput: false
    )
    #expect(run.waitFor("server.ready") && run.waitFor("failscope check --compose"))
    #expect(run.end(SIGINT) == 0)
  }

  @Test(
    "in a piped log, a number that Compose has not given belongs to the container's name",
    arguments: [
      ("shop-pg-1", "shop-pg-2", "docker start shop-pg-1"), ("", "shop-pg-2", "docker logs --timestamps shop-pg-1"),
      ("pg-1-1", "pg-2-1", "docker compose up --detach --no-deps --no-recreate pg-1\""),
    ]
  )
  func pipedNames(a: String, b: String, command: String) throws {
    let log = Self.logs(a: a, b: b).split(separator: "\n").filter { $0.first != " " }.joined(separator: "\n")
    let isAdvised = try failscope("--format json", input: .text(log)).output.contains(command)
    #expect(isAdvised)
  }

  @Test func mountShowsPatronisFile() throws {
    let scratch = try ScratchDirectory()
    let compose = "services:\n  a:\n    image: patroni\n    volumes: ['./node.yml:/srv/ha.yml:ro']\n"
    for (name, text) in ["compose.yml": compose, "node.yml": Self.file, "all.log": Self.logs()] {
      _ = try scratch.write(text, to: name)
    }
    let isAdvised = try failscope("--format json \(scratch.url.path)").output.contains("patronictl -c /srv/ha.yml")
    #expect(isAdvised)
  }
}
