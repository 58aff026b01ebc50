@testable import Diagnosis
import Model
import Testing

@testable import Remediation

@Suite("What advice reads off the log")
struct AdviceContextTests {
  /// pg1 led, was killed, pg2 took over and goes on.
  private func failover(_ framing: Framing = .compose) -> WrittenLog {
    var log = WrittenLog(framing: framing)
    log.add("pg1", .server, .serverReady)
    log.add("pg2", .server, .serverReadyReadOnly)
    log.beat(leader: "pg1", replica: "pg2")
    if framing != .plain { log.add("compose", .runtime, .runtimeExited, [.name: "pg1", .code: "137"]) }
    log.add("pg2", .agent, .leaderAcquired, [.name: "pg2"])
    log.add("pg2", .server, .timelineSelected, [.timeline: "2"])
    log.add("pg2", .server, .serverReady)
    log.beat(leader: "pg2")
    return log
  }

  @Test("the new leader is healthy, the killed one down")
  func afterFailover() {
    let context = AdviceContext(observations: failover().observations)
    #expect(context.leader == "pg2" && context.isLeaderHealthy && context.leaderTimeline == 2)
    #expect(context.member("pg1").condition == .down)
    #expect(!context.member("pg1").isAgentAlive && context.member("pg2").isAgentAlive)
    #expect(context.scope == nil && context.configurationFile == nil)
    #expect(!context.isPaused)
  }

  @Test("a leader that gave up, stopped, fell silent or lost its data is not healthy")
  func unhealthyLeaders() {
    let ends: [(inout WrittenLog) -> Void] = [
      { $0.add("pg2", .agent, .leaderDemoted, [.name: "pg2", .reason: "dcs"]) },
      { $0.add("pg2", .agent, .leaderReleased, [.name: "pg2"]) },
      { $0.add("compose", .runtime, .runtimeExited, [.name: "pg2", .code: "0"]) },
      { $0.add("pg2", .server, .serverShutDown) },
      { $0.add("pg2", .server, .faultDiskFull) },
      { $0.add("pg2", .server, .faultDataCorrupt, [.reason: "wal"]) },
      { log in
        log.pass(seconds: 200)
        log.add("monitor", .client, .clientWriteFailed)
      },
    ]
    for end in ends {
      var log = failover()
      end(&log)
      #expect(!AdviceContext(observations: log.observations).isLeaderHealthy)
    }
  }

  @Test("a leader without a log here is vouched for by those who name it round after round and reach it")
  func leaderOfOthers() {
    var log = WrittenLog(framing: .plain)
    for _ in 0..<5 {
      log.add("db1", .agent, .agentHeartbeat, [.name: "db1", .role: "replica", .leader: "db2"])
      log.pass(seconds: 9)
    }
    let context = AdviceContext(observations: log.observations)
    #expect(context.leader == "db2" && context.isLeaderHealthy)
    log.add("db1", .server, .replicationConnectFailed, [.reason: "refused"])
    log.add("db1", .agent, .agentHeartbeat, [.name: "db1", .role: "replica", .leader: "db2"])
    #expect(!AdviceContext(observations: log.observations).isLeaderHealthy)
  }

  @Test("two primaries make neither of them a source to copy from")
  func otherPrimary() {
    var log = failover()
    log.add("pg1", .server, .serverReady)
    log.add("pg1", .agent, .agentServerUnresponsive, [.name: "pg1"])
    log.beat(leader: "pg2", rounds: 1)
    let context = AdviceContext(observations: log.observations)
    #expect(context.member("pg1").condition == .primary)
    #expect(!context.isLeaderHealthy)
  }

  @Test("a server that says that it cannot follow has diverged, until it streams or was rebuilt")
  func diverged() {
    var log = failover()
    log.add("pg1", .server, .serverReadyReadOnly)
    log.add("pg1", .agent, .agentHeartbeat, [.name: "pg1", .role: "replica", .leader: "pg2"])
    log.add("pg1", .server, .timelineDiverged, [.reason: "forked_before", .lsn: "0/30AB188"])
    log.add("pg1", .server, .timelineEnded, [.timeline: "1", .lsn: "0/305FC08"])
    log.beat(leader: "pg2", replica: "pg1", rounds: 1)
    let before = AdviceContext(observations: log.observations).member("pg1")
    #expect(before.condition == .diverged && !before.isRepairOrdered)
    #expect(before.fork == LSN("0/305FC08").map { ForkPoint(timeline: 1, lsn: $0) })

    log.add("pg2", .operation, .operatorCommand, [.action: "reinit", .member: "pg1", .scope: "main"])
    #expect(AdviceContext(observations: log.observations).member("pg1").isRepairOrdered)
    log.add("pg1", .agent, .cloneSucceeded, [.name: "pg1"])
    log.add("pg1", .server, .serverReadyReadOnly)
    log.add("pg1", .server, .replicationStreaming, [.timeline: "2"])
    log.beat(leader: "pg2", replica: "pg1", rounds: 2)
    #expect(AdviceContext(observations: log.observations).member("pg1").condition == .streaming)
  }

  @Test("a certificate is to blame for an unreachable DCS only if the last attempt failed because of it")
  func refusedCertificate() {
    var log = failover()
    log.add("pg2", .agent, .dcsUnreachable, [.error: "SSLError(1, 'certificate verify failed: it has expired')"])
    log.add("pg2", .agent, .dcsUnreachable)
    #expect(AdviceContext(observations: log.observations).store.refusal == .encryption)
    log.add("pg2", .agent, .dcsUnreachable, [.error: "Connection refused"])
    #expect(AdviceContext(observations: log.observations).store.refusal == nil)
  }

  @Test("a listing after the last line of a member counts, except for running, which hides divergence")
  func listing() {
    for (state, condition) in [
      ("start failed", MemberCondition.startFailed), ("streaming", .streaming), ("stopped", .down),
    ] {
      var log = failover()
      log.add("shell", .operation, .clusterMemberListed, [.member: "pg1", .role: "replica", .state: state])
      #expect(AdviceContext(observations: log.observations).member("pg1").condition == condition)
    }
  }

  @Test("the reason that says most tells why a server did not start")
  func startFailures() {
    for (reasons, failure) in [
      (["checkpoint", "startup_process"], StartFailure.data), (["startup_process"], .unclear),
      (["lock_file"], .environment),
      (["other", "bind", "other"], .environment),
    ] {
      var log = failover()
      log.add("pg1", .agent, .serverLaunched, [.name: "pg1"])
      log.add("pg1", .server, .serverStarting)
      for reason in reasons { log.add("pg1", .server, .serverStartFailed, [.reason: reason]) }
      let member = AdviceContext(observations: log.observations).member("pg1")
      #expect(member.startFailure == failure)
    }
  }

  @Test("the last line that can tell decides whether the cluster is paused")
  func paused() {
    var log = failover()
    log.add("pg2", .agent, .agentHeartbeat, [.name: "pg2", .role: "leader", .paused: "true"])
    #expect(AdviceContext(observations: log.observations).isPaused)
    log.add("shell", .operation, .operatorCommand, [.action: "resume"])
    #expect(!AdviceContext(observations: log.observations).isPaused)
    log.add("shell", .operation, .operatorCommand, [.action: "pause"])
    #expect(AdviceContext(observations: log.observations).isPaused)
    log.beat(leader: "pg2", rounds: 1)
    #expect(!AdviceContext(observations: log.observations).isPaused)
  }

  struct Typed: Sendable, CustomTestStringConvertible {
    var command: String
    var file: String?
    var runtime: Runtime
    var testDescription: String { command }
  }

  @Test(
    "configuration file and way in are those that people typed",
    arguments: [
      Typed(
        command: "$ patronictl -c /etc/patroni/config.yml list",
        file: "/etc/patroni/config.yml",
        runtime: Runtime(kind: .host, name: "pg1")
      ),
      Typed(
        command: "docker exec pg2 patronictl -c /etc/patroni.yml list",
        file: "/etc/patroni.yml",
        runtime: Runtime(kind: .container, name: "pg1")
      ),
      Typed(
        command: "docker compose exec pg2 patronictl --config-file=/p.yml list",
        file: "/p.yml",
        runtime: Runtime(kind: .composeService, name: "pg1")
      ),
      Typed(
        command: "kubectl exec -it pg2 -- patronictl --config-file '/home/x.yaml' list",
        file: "/home/x.yaml",
        runtime: Runtime(kind: .pod, name: "pg1")
      ),
      Typed(
        command: "docker exec pg2 sh -c '/usr/bin/patronictl -c /etc/patroni.yml list'",
        file: "/etc/patroni.yml",
        runtime: Runtime(kind: .container, name: "pg1")
      ),
      Typed(command: "patronictl list | grep -c a/b", file: nil, runtime: Runtime(kind: .host, name: "pg1")),
      Typed(command: "patronictl -c ~/patroni.yml list", file: nil, runtime: Runtime(kind: .host, name: "pg1")),
      Typed(command: "patronictl -c $HOME/patroni.yml list", file: nil, runtime: Runtime(kind: .host, name: "pg1")),
      Typed(command: "patronictl -c '/my files/p.yml' list", file: nil, runtime: Runtime(kind: .host, name: "pg1")),
      Typed(command: "patronictl list", file: nil, runtime: Runtime(kind: .host, name: "pg1")),
      Typed(command: "patronictl -c", file: nil, runtime: Runtime(kind: .host, name: "pg1")),
      Typed(command: "exec", file: nil, runtime: Runtime(kind: .host, name: "pg1")),
    ]
  )
  func typedCommands(_ typed: Typed) {
    var log = failover(.plain)
    log.add("shell", .operation, .operatorCommand, [.action: "list"], text: typed.command)
    let context = AdviceContext(observations: log.observations)
    #expect(context.configurationFile == typed.file)
    #expect(context.member("pg1").runtime == typed.runtime)
  }

  @Test("a proxy that was killed is down until it starts again")
  func stoppedProxy() {
    var log = failover()
    log.add("compose", .runtime, .runtimeExited, [.name: "haproxy", .code: "137"])
    log.beat(leader: "pg2", rounds: 1)
    #expect(AdviceContext(observations: log.observations).stoppedProxy == Runtime(kind: .container, name: "haproxy"))
    log.add("haproxy", .proxy, .proxyStarting)
    #expect(AdviceContext(observations: log.observations).stoppedProxy == nil)
  }

  @Test("a pause of the pooler lasts until it is resumed, or a client gets an answer")
  func openPause() {
    for end in [EventKind.poolerResumed, .clientWriteSucceeded] {
      var log = failover()
      log.add("pgbouncer", .pooler, .poolerPaused, [.action: "PAUSE"])
      log.beat(leader: "pg2", rounds: 1)
      #expect(log.observations.conditions.openPause != nil)
      log.add("pgbouncer", end == .poolerResumed ? .pooler : .client, end)
      #expect(log.observations.conditions.openPause == nil)
    }
  }

  @Test("pg_rewind is enabled if it ran, unless the server lacks what it needs")
  func rewind() {
    var log = failover()
    log.add("pg1", .agent, .rewindStarted, [.leader: "pg2"])
    log.add("pg1", .agent, .rewindImpossible, [.reason: "unreachable"])
    #expect(AdviceContext(observations: log.observations).isRewindEnabled)
    log.add("pg1", .server, .rewindImpossible, [.reason: "disabled"])
    #expect(!AdviceContext(observations: log.observations).isRewindEnabled)
  }

  @Test("what stands around the lines tells where the members run")
  func runtimes() {
    let expected: [(Framing, Runtime)] = [
      (.compose, Runtime(kind: .container, name: "pg1")), (.dockerJSON, Runtime(kind: .container, name: "pg1")),
      (.kubectl, Runtime(kind: .pod, name: "pg1")), (.stern, Runtime(kind: .pod, name: "pg1")),
      (.journaldISO, Runtime(kind: .host, name: "pg1")), (.plain, Runtime(kind: .host, name: "pg1")),
    ]
    for (framing, runtime) in expected {
      #expect(AdviceContext(observations: failover(framing).observations).member("pg1").runtime == runtime)
    }
  }

  @Test(arguments: [
    ("shop-0", "/home/postgres/pgdata/pgroot/data", Runtime.Kind.pod),
    ("3f2a9c", "/home/postgres/pgdata/pgroot/data", .container), ("shop-0", "/home/postgres/pgdata", .host),
  ])
  func pathsShowSpilo(member: String, path: String, kind: Runtime.Kind) {
    var log = WrittenLog(framing: .plain)
    log.beat(leader: member)
    log.add(member, .server, .serverStartFailed, text: "data directory \"\(path)\" has invalid permissions")
    #expect(AdviceContext(observations: log.observations).member(member).runtime.kind == kind)
  }

  @Test("a pod is reached by its whole name")
  func wholePodName() {
    var log = WrittenLog(framing: .kubectl)
    log.pods = ["pg1": "pg1-0"]
    log.beat(leader: "pg1")
    let runtime = AdviceContext(observations: log.observations).member("pg1").runtime
    #expect(runtime.running("date").line == "kubectl exec pg1-0 -- date")
  }

  @Test(arguments: [
    ("shop-db2", "docker start shop-db1"), ("db2-1", "docker compose up --detach --no-deps --no-recreate db1"),
    ("blue", "docker start db1"),
    ("mariadb2", "docker start db1"),
  ])
  func memberWithoutLogIsNamedLikeTheOthers(container: String, command: String) {
    var log = WrittenLog()
    log.add(container, .agent, .agentHeartbeat, [.name: "db2", .role: "replica", .leader: "db1"])
    #expect(AdviceContext(observations: log.observations).member("db1").runtime.starting().line == command)
  }

  @Test(arguments: [
    ("kubectl -n shop exec pg1 -- patronictl list", " --namespace=shop"),
    ("kubectl exec --namespace=shop pg1 -- patronictl list", " --namespace=shop"),
    ("kubectl exec pg1 -- patronictl list | head -n 5", ""),
    ("kubectl -n $NS exec pg1 -- patronictl list", " --namespace=NAMESPACE"),
  ])
  func typedNamespace(command: String, option: String) {
    var log = failover(.kubectl)
    log.add("shell", .operation, .operatorCommand, [.action: "list"], text: command)
    let runtime = AdviceContext(observations: log.observations).member("pg1").runtime
    #expect(runtime.restarting().line == "kubectl delete pod pg1" + option)
  }

  @Test(arguments: [
    (Framing.dockerJSON, "patroni-db2", "docker start patroni-db1"), (.dockerJSON, "haproxy", "docker start db1"),
    (.compose, "db2", "docker compose up --detach --no-deps --no-recreate db1"),
  ])
  func commandAboveTheLines(framing: Framing, target: String, command: String) {
    var log = WrittenLog(framing: .plain)
    log.viewer = LogViewer(framing, command: "", target: target)
    log.add("pasted", .agent, .agentHeartbeat, [.name: "db2", .role: "replica", .leader: "db1"])
    let context = AdviceContext(observations: log.observations)
    #expect(context.member("db1").runtime.starting().line == command)
    #expect(context.member("db2").runtime.starting().line == command.replacing("db1", with: "db2"))
  }

  @Test("a request to Kubernetes shows that members are pods, and where")
  func requestedNamespace() {
    var log = failover(.plain)
    log.add("pg2", .agent, .dcsUnreachable, text: "Retrying: /api/v1/namespaces/shop/pods/pg2")
    let runtime = AdviceContext(observations: log.observations).member("pg1").runtime
    #expect(runtime.running("date").line == "kubectl exec pg1 --namespace=shop -- date")
  }

  @Test func composeShowsAContainerWithoutItsPrefixes() {
    var log = failover(.plain)
    log.add("compose", .runtime, .runtimeExited, [.name: "pg1", .code: "137"])
    #expect(AdviceContext(observations: log.observations).member("pg1").runtime.kind == .container)
  }

  @Test(arguments: [("kubernetes", Runtime.Kind.pod), ("consul", .host)])
  func storeShowsPods(store: String, kind: Runtime.Kind) {
    var log = failover(.plain)
    log.add("pg2", .agent, .dcsUnreachable, [.store: store])
    #expect(AdviceContext(observations: log.observations).member("pg1").runtime.kind == kind)
  }

  @Test("a lost member of Consul gets no command for etcd")
  func lostConsul() {
    var log = failover()
    log.add("compose", .runtime, .runtimeExited, [.name: "consul2", .code: "137"])
    let store = AdviceContext(observations: log.observations).store
    #expect(store.unit == "consul" && StoreCommands.health(of: store).allSatisfy { $0.line.hasPrefix("consul ") })
  }

  @Test("the end of a timeline is no fork for a member that led or followed after it", arguments: [true, false])
  func earlierFork(leads: Bool) {
    var log = failover()
    log.add("pg3", .agent, .agentHeartbeat, [.name: "pg3", .role: "replica", .leader: "pg2"])
    log.add("pg3", .server, .timelineEnded, [.timeline: "1", .lsn: "0/3000000"])
    if leads {
      log.add("pg3", .agent, .leaderAcquired, [.name: "pg3"])
    } else {
      log.add("pg3", .server, .replicationStreaming, [.timeline: "2"])
    }
    log.add("pg3", .server, .timelineSelected, [.timeline: "3"])
    #expect(AdviceContext(observations: log.observations).member("pg3").fork == nil)
  }

  @Test("a timeline from before the leader took over is not its own")
  func earlierTimeline() {
    var log = WrittenLog()
    log.beat(leader: "pg1", replica: "pg2")
    log.add("pg2", .server, .replicationStreaming, [.timeline: "1"])
    log.add("pg2", .agent, .leaderAcquired, [.name: "pg2"])
    log.beat(leader: "pg2")
    #expect(AdviceContext(observations: log.observations).leaderTimeline == nil)
    log.add("pg1", .server, .timelineDiverged, [.reason: "forked_before", .timeline: "2"])
    #expect(AdviceContext(observations: log.observations).leaderTimeline == 2)
  }

  @Test("a container that compose numbered is reached by its service")
  func numberedContainer() {
    var log = WrittenLog(framing: .compose)
    for _ in 0..<4 { log.add("pg1-1", .agent, .agentHeartbeat, [.name: "pg1", .role: "leader"]) }
    #expect(
      AdviceContext(observations: log.observations).member("pg1").runtime == Runtime(kind: .composeService, name: "pg1")
    )
  }

  @Test("the DCS is out while it has no leader, and its lost members are named")
  func store() {
    var log = failover()
    log.add("etcd1", .dcs, .dcsReady)
    log.add("etcd2", .dcs, .dcsReady)
    log.add("compose", .runtime, .runtimeExited, [.name: "etcd2", .code: "137"])
    log.add("etcd1", .dcs, .dcsQuorumLost)
    log.add("pg2", .agent, .dcsUnreachable, [.name: "pg2"])
    let out = AdviceContext(observations: log.observations).store
    #expect(
      out.isOut && out.name == "etcd" && out.lostMembers == [Runtime(kind: .container, name: "etcd2")]
        && out.cutOff == ["pg2"]
    )

    log.add("etcd2", .dcs, .dcsReady)
    log.add("etcd1", .dcs, .dcsLeaderElected)
    log.beat(leader: "pg2", rounds: 1)
    let back = AdviceContext(observations: log.observations).store
    #expect(!back.isOut && back.lostMembers.isEmpty && back.cutOff.isEmpty)
  }

  @Test("an empty log gives placeholders and no leader")
  func empty() {
    let context = AdviceContext(observations: WrittenLog().observations)
    #expect(context == AdviceContext(isManagerShown: false, mayLeaderBeWell: true))
  }
}
