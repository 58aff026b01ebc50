import Model
import Reporting
import State
import TestSupport
import Testing

@testable import ClusterFacts
@testable import Remediation

@Suite("What the running cluster answers decides state and plan")
struct AnswerTests {
  private func expect(
    _ status: VerdictStatus,
    _ words: String,
    pastes: [String],
    on whole: AnsweringStack = AnsweringStack(),
    at place: SourceLocation = #_sourceLocation,
    after fault: (inout AnsweringStack) -> Void
  ) throws {
    var stack = whole
    fault(&stack)
    let report = try stack.report()
    let screen = terminal(report, options: TerminalOptions(width: 600, isBrief: true))
    #expect(report.verdict.status == status && screen.contains(words), "\(screen)", sourceLocation: place)
    #expect(report.pasted == pastes, "\(screen)", sourceLocation: place)
  }

  private let check = "failscope check --compose"

  @Test func wholeCluster() throws {
    try expect(
      .healthy,
      "pg2 streams; 3 of 3 members of etcd are healthy; haproxy and pgbouncer send writes to pg1",
      pastes: []
    ) { _ in }
    try expect(.recovered, "pg1 streams", pastes: [], on: .afterFailover) { _ in }
  }

  @Test func whatWasNotAskedIsNoAllClear() throws {
    try expect(.unknown, "pg2 has no shell", pastes: [check]) { $0.answers.unasked = ["pg2 has no shell"] }
    try expect(.unknown, "pg2 was not queried", pastes: [check]) { $0.answers.members.removeLast() }
    try expect(.unknown, "no answer shows the state of pg1", pastes: [check]) {
      for index in 0...1 { ($0.answers.members[index].agent, $0.answers.members[index].server) = (nil, nil) }
      $0.answers.entrances = []
    }
    try expect(.unknown, "where haproxy leads", pastes: [check]) { $0.answers.entrances[0].way = .unknown }
    try expect(.unknown, "no Patroni was found", pastes: []) { $0.answers.members = [] }
  }

  @Test func deadEntrances() throws {
    try expect(.outage, "Writes fail: haproxy is stopped.", pastes: ["docker start shop-haproxy-1"]) {
      $0.halt("haproxy")
      $0.answers.entrances[1].way = .nowhere
    }
    try expect(.outage, "pgbouncer is frozen", pastes: ["docker unpause shop-pgbouncer-1"]) {
      $0.halt("pgbouncer", as: "paused")
    }
  }

  @Test func wholeStackStartsFromTheDCS() throws {
    let starts = ["etcd1-1 &&", "etcd2-1 &&", "etcd3-1", "pg1-1", "pgbouncer-1"].map { "docker start shop-" + $0 }
    try expect(.outage, "etcd2 and etcd3 are stopped", pastes: starts) {
      $0.halt("pg1", "pg2", "etcd1", "etcd2", "etcd3", "haproxy", "pgbouncer")
    }
  }

  @Test func readOnlyPrimaryIsResetOnlyByAPerson() throws {
    var stack = AnsweringStack()
    stack.answers.members[0].server?.facts?.isReadOnly = true
    let report = try stack.report()
    #expect(report.verdict.status == .outage)
    let lines: [String] = report.steps.flatMap(\.block)
    #expect(lines.filter { $0.contains("ALTER SYSTEM RESET") }.map(\.first) == ["#"])
    #expect(report.steps.first?.brief?.command.first?.contains("ALTER SYSTEM RESET") == true)
  }

  @Test func proxyIsRestartedOnlyIfThatHelps() throws {
    try expect(.outage, "does not send writes to pg1", pastes: ["docker restart shop-haproxy-1"]) {
      $0.answers.entrances[0].way = .nowhere
    }
    try expect(.outage, "health check", pastes: []) { $0.answers.entrances[0].way = .member("pg2") }
    try expect(.outage, "listens", pastes: []) { $0.answers.entrances[0].way = .closed }
    try expect(.degraded, "has lost pg2", pastes: ["docker restart shop-haproxy-1"]) {
      $0.answers.entrances[0].lost = ["pg2"]
    }
    try expect(.outage, "network between haproxy and pg1", pastes: [check]) {
      $0.answers.entrances[0].way = .nowhere
      $0.answers.entrances[0].unreached = ["pg1": "pg1:8008"]
    }
    try expect(.outage, "check again", pastes: [check]) {
      $0.answers.entrances[0].way = .nowhere
      $0.answers.entrances[0].program.age = 2
    }
  }

  @Test func deadPortForReadsCountsIfAStandbyShouldServeIt() throws {
    try expect(.degraded, "5001 of haproxy", pastes: []) {
      $0.answers.entrances[0].deadReadPorts = [5001: ["pg1", "pg2"]]
    }
    try expect(.healthy, "pg2 streams", pastes: []) { $0.answers.entrances[0].deadReadPorts = [5001: ["pg1"]] }
  }

  @Test(arguments: [77, nil]) func fullStoreIsCompactedUpToItsRevision(revision: Int?) throws {
    let verbs = ["compact --physical 77 &&", "defrag --cluster &&", "alarm disarm"].dropFirst(revision == nil ? 1 : 0)
    let commands = verbs.map {
      "docker exec shop-etcd1-1 etcdctl --endpoints=http://etcd1:2379 --command-timeout=5m " + $0
    }
    try expect(.degraded, "is full", pastes: commands + [check]) {
      for index in 0...2 { $0.answers.stores[index].health = .full }
      ($0.answers.stores[0].url, $0.answers.stores[0].revision) = ("http://etcd1:2379", revision)
    }
  }

  @Test func troubleThatTheAnswersShowToBeOverIsNoProblem() throws {
    try expect(.healthy, "quota", pastes: []) {
      $0.lines.append("100 etcd1 etcd alarm NOSPACE raised by peer 8664cabc218a3ab3")
    }
  }

  @Test func proxyThatStartedWithoutAMemberHasLostIt() throws {
    var stack = AnsweringStack()
    stack.lines += [
      "100 haproxy haproxy-stderr config : [h.cfg:17] : 'server primary/pg2' : could not resolve address 'pg2', disabling server.",
      "100.1 haproxy haproxy-stderr:NOTICE New worker (9) forked",
    ]
    try expect(.degraded, "has lost pg2", pastes: ["docker restart shop-haproxy-1"], on: stack) { _ in }
    try expect(.healthy, "pg2 streams", pastes: [], on: stack) { $0.answers.entrances[0].checked = ["pg1", "pg2"] }
    try expect(.healthy, "pg2 streams", pastes: [], on: stack) {
      $0.lines.append(
        "150 haproxy haproxy-stderr Server primary/pg2 is DOWN, reason: Layer7 wrong status, code: 503, check duration: 3ms. 1 active and 0 backup servers left."
      )
    }
  }

  @Test func proxyWithoutStatisticsHasLostAStandbyThatStaysDown() throws {
    var stack = AnsweringStack()
    stack.lines.append(
      "100 haproxy haproxy Server replicas/pg2 is DOWN, reason: Layer4 timeout, check duration: 2001ms. 1 active and 0 backup servers left."
    )
    try expect(.degraded, "has lost pg2", pastes: ["docker restart shop-haproxy-1"], on: stack) { _ in }
    try expect(.healthy, "pg2 streams", pastes: [], on: stack) { $0.answers.entrances[0].checked = ["pg1", "pg2"] }
  }

  @Test func standbyThatLogsNothing() throws {
    try expect(.degraded, "pg2 cannot reach etcd", pastes: [check]) { $0.answers.members[1].reachesStore = false }
    try expect(.degraded, "on pg2 is frozen", pastes: ["docker exec shop-pg2-1 sh -c 'kill -CONT 42'"]) {
      $0.answers.members[1].postgres.process = .frozen([42])
    }
    try expect(.degraded, "pg2 has left", pastes: ["docker network connect --alias pg2 shop_default shop-pg2-1"]) {
      $0.change("pg2") { $0.container?.lostNetworks = [.init(name: "shop_default", aliases: ["pg2"])] }
      $0.answers.members[1].reachesStore = false
    }
    var stack = AnsweringStack()
    stack.answers.members[1].freeBytes = 0
    #expect(try stack.report().steps.map(\.code) == [.freeDiskSpace])
  }

  @Test func missingAliasCountsIfItIsMissed() throws {
    var stack = AnsweringStack()
    stack.change("pg2") { $0.networksWithoutAliases = [.init(name: "net", aliases: ["pg2"])] }
    try expect(.healthy, "pg2 streams", pastes: [], on: stack) { _ in }
    let commands = ["docker network disconnect net shop-pg2-1 &&", "docker network connect --alias pg2 net shop-pg2-1"]
    try expect(.degraded, "has lost pg2", pastes: commands, on: stack) {
      $0.answers.entrances[0].unreached = ["pg2": "pg2:8008"]
    }
  }

  @Test func pausedPoolerOutweighsAnInferredWay() throws {
    try expect(.outage, "has paused it", pastes: ["docker exec shop-pgbouncer-1 sh -c 'kill -USR2 1'"]) {
      $0.lines.append("150 pgbouncer pgbouncer PAUSE command issued")
    }
    let console = "docker exec --user pooler shop-pgbouncer-1 psql -h /run -p 6543 -U pgbouncer pgbouncer"
    try expect(.outage, "has paused it", pastes: [console + " -c RESUME"]) {
      $0.lines.append("150 pgbouncer pgbouncer PAUSE command issued")
      $0.answers.entrances[1].console = .init(account: "pooler", folder: "/run", port: 6543)
    }
  }

  @Test func poolerThatWasJustResumedIsNoOutage() throws {
    try expect(.unknown, "pgbouncer", pastes: [check]) {
      $0.lines += ["150 pgbouncer pgbouncer PAUSE command issued", "195 pgbouncer pgbouncer RESUME command issued"]
      $0.answers.entrances[1].way = .nowhere
    }
  }

  @Test func disabledServerGetsTheCheapestCure() throws {
    var stack = AnsweringStack()
    (stack.answers.entrances[0].disabled, stack.answers.entrances[0].serverNames) = (["pg2"], ["pg2": "primary/two"])
    try expect(.degraded, "ends all sessions", pastes: ["docker restart shop-haproxy-1"], on: stack) { _ in }
    stack.answers.entrances[0].program.master = 7
    try expect(.degraded, "Reload", pastes: ["docker exec shop-haproxy-1 sh -c 'kill -USR2 7'"], on: stack) { _ in }
    let order = #"docker exec shop-haproxy-1 sh -c 'echo "set server primary/two state ready" | socat - /run/h.sock'"#
    try expect(.degraded, "Enable pg2", pastes: [order], on: stack) {
      $0.answers.entrances[0].adminSocket = "/run/h.sock"
    }
  }

  @Test func programUnderSupervisordIsStartedThere() throws {
    try expect(.degraded, "pg2 is stopped", pastes: ["docker exec shop-pg2-1 supervisorctl -c /s.conf start db"]) {
      $0.halt("pg2", as: "running")
      $0.answers.members[1].patroni.supervision = Supervision(name: "db", file: "/s.conf", isStopped: true)
    }
  }

  @Test func storeWaitsWhileAPrimaryRunsWithoutPatroni() throws {
    var stack = AnsweringStack()
    stack.halt("etcd1", "etcd2")
    (stack.answers.members[0].patroni.process, stack.answers.members[0].agent) = (.frozen([9]), nil)
    stack.answers.stores[2].health = .leaderless
    stack.answers.members[1].agent?.listing = nil
    let report = try stack.report()
    let restore = try #require(report.steps.first { $0.code == .restoreDCS })
    #expect(!report.pasted.contains { $0.contains("etcd") })
    #expect(
      restore.brief?.text.contains("two primaries") == true && restore.risk?.contains("force-new-cluster") == true
    )
  }

  @Test func hungLeaderIsRepairedBeforeItsOnlyStandbyIsStarted() throws {
    var stack = AnsweringStack()
    stack.halt("pg2")
    var silent = PatroniAnswers(place: Place(host: "pg1", port: 8008), givenName: "pg1")
    silent.unanswered = Unanswered(.silent, "no answer")
    stack.answers.members[0].agent = silent
    let steps = try stack.report().steps.filter { $0.urgency == .now }
    #expect(steps.map(\.code) == [.restartPatroni, .restartMember], "\(steps.map(\.summary))")
    #expect(steps.map(\.member) == ["pg1", "pg2"])
  }

  @Test func etcdctlGetsPatronisCertificates() throws {
    var stack = AnsweringStack()
    for index in 0...2 { stack.answers.stores[index].health = .full }
    stack.answers.stores[0].url = "https://etcd1:2379"
    stack.change("pg2") {
      $0.container?.paths = ["ETCD_CERT": "/c.pem", "ETCD_KEY": "/k.pem", "ETCDCTL": "/bin/etcdctl"]
    }
    let commands = try stack.report().pasted.filter { $0.contains("etcdctl") }
    #expect(commands.count == 2)
    #expect(commands.allSatisfy { $0.contains("shop-pg2-1 etcdctl") && $0.contains("--cert=/c.pem --key=/k.pem") })
  }

  @Test func frozenPrimaryIsNeverWoken() throws {
    let kill = ["docker kill shop-pg1-1 &&", "docker start shop-pg1-1"]
    try expect(.outage, "pg1 is frozen", pastes: kill) { $0.halt("pg1", as: "paused") }
    try expect(.degraded, "discarded", pastes: kill, on: .afterFailover) { $0.halt("pg1", as: "paused") }
    try expect(.degraded, "pg2 is frozen", pastes: ["docker unpause shop-pg2-1"]) { $0.halt("pg2", as: "paused") }
  }

  @Test func secondPrimaryIsFencedAndCopied() throws {
    var stack = AnsweringStack.afterFailover
    stack.answers.members[0].server?.facts = ServerFacts(isInRecovery: false, timeline: 1)
    let steps = try stack.report().steps
    #expect(steps.map(\.code) == [.fenceOldPrimary, .salvageDivergedWrites, .restartMember])
    #expect(steps.allSatisfy { $0.member == "pg1" })
    stack.halt("haproxy")
    #expect(try stack.report().steps.last?.code == .restartProxy)
  }

  @Test(
    "Whichever containers are halted, each gets its command, and none waits for a later one",
    arguments: 0..<24 as Range<UInt64>
  )
  func anyHalts(seed: UInt64) throws {
    var (random, stack) = (SeededGenerator(seed: seed), AnsweringStack())
    let nodes = ["pg1", "pg2", "etcd1", "etcd2", "etcd3", "haproxy", "pgbouncer"].shuffled(using: &random)
    let halted = nodes.prefix(Int.random(in: 1...7, using: &random))
    for node in halted { stack.halt(node, as: Bool.random(using: &random) ? "exited" : "paused") }
    let report = try stack.report()
    #expect([.degraded, .outage].contains(report.verdict.status))
    let lines = report.steps.flatMap(\.script)
    #expect(!lines.contains { $0.contains("${") || $0.contains("patronictl") || $0.contains("||") }, "\(lines)")
    for node in nodes {
      let isRevived = lines.contains { $0.contains("start shop-\(node)-1") || $0.contains("unpause shop-\(node)-1") }
      #expect(isRevived == halted.contains(node), "\(node): \(lines)")
    }
    #expect(
      !lines.drop { !$0.contains("start shop-haproxy") }.contains {
        $0.contains("start shop-pg1") || $0.contains("start shop-pg2")
      }
    )
  }
}

extension Report {
  fileprivate var pasted: [String] { shownSteps.flatMap(\.block).filter { !$0.hasPrefix("#") } }
}
