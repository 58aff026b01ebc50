import Diagnosis
import Model
import Testing

@testable import ClusterFacts
@testable import Remediation

@Suite("Remedies with the names of the log")
struct RemedyTests {
  @Test("a diverged old primary is saved, then built anew, from the new leader's container")
  func reinit() throws {
    let advice = ClusterSample().failover(.leaderLost, .timelineSplit, .writesLost, lostWrites: .confirmed)
    #expect(Array(advice.codes.prefix(3)) == [.salvageDivergedWrites, .reinitMember, .rewindMember])
    let reinit = try #require(advice.first(.reinitMember))
    #expect(reinit.urgency == .now)
    let asking = "docker exec -i pg2 patronictl -c /etc/patroni.yml reinit postgres-cluster pg1"
    #expect(reinit.brief?.command == [asking])
    #expect(reinit.commands == ["# only after the copy, or if you need none:", asking])
    #expect(reinit.risk?.contains("destroys pg1's data") == true)
    #expect(reinit.preconditions.contains { $0.contains("running leader on timeline 2") })
    #expect(reinit.preconditions.contains { $0.hasPrefix("copy pg1's data directory aside") })
    #expect(reinit.verify.contains { $0.contains("pg1 streaming on timeline 2") })
    #expect(reinit.answers == [.timelineSplit])
  }

  @Test("an unknown cluster name is a placeholder")
  func placeholder() throws {
    var sample = ClusterSample()
    sample.scope = nil
    let reinit = try #require(sample.failover(.timelineSplit).first(.reinitMember))
    #expect(reinit.commands.contains { $0.contains("reinit CLUSTER pg1") })
  }

  struct Place: Sendable, CustomTestStringConvertible {
    var runtime: Runtime
    var reinit: String
    var start: String
    var testDescription: String { "\(runtime)" }
  }

  @Test(
    "commands run where the members do",
    arguments: [
      Place(
        runtime: Runtime(kind: .host, name: "pg1"),
        reinit: "patronictl -c /etc/patroni.yml reinit postgres-cluster pg1",
        start: "sudo systemctl start patroni  # on pg1"
      ),
      Place(
        runtime: Runtime(kind: .container, name: "pg1"),
        reinit: "docker exec -i pg2 patronictl -c /etc/patroni.yml reinit postgres-cluster pg1",
        start: "docker start pg1"
      ),
      Place(
        runtime: Runtime(kind: .composeService, name: "pg1"),
        reinit: "docker compose exec pg2 patronictl -c /etc/patroni.yml reinit postgres-cluster pg1",
        start: "docker compose up --detach --no-deps --no-recreate pg1"
      ),
      Place(
        runtime: Runtime(kind: .pod, name: "pg1"),
        reinit: "kubectl exec -i pg2 -- patronictl -c /etc/patroni.yml reinit postgres-cluster pg1",
        start: "kubectl describe pod pg1"
      ),
    ]
  )
  func places(_ place: Place) {
    var sample = ClusterSample(runtime: { Runtime(kind: place.runtime.kind, name: $0) })
    #expect(sample.failover(.timelineSplit).first(.reinitMember)?.brief?.command == [place.reinit])
    sample.condition = .down
    sample.isAgentAlive = false
    #expect(sample.failover(.leaderLost).first(.restartMember)?.brief?.command == [place.start])
  }

  @Test("a proxy whose log never names the new primary may lack it in its configuration")
  func unlistedPrimary() throws {
    var sample = ClusterSample()
    let unlisted = try #require(sample.failover(.proxyMissedPrimary, status: .ongoing).first(.restartProxy))
    #expect(unlisted.summary.contains("server line") && unlisted.commands.first == "# only after the correction:")
    sample.proxiedMembers = ["pg1"]
    let listed = try #require(sample.failover(.proxyMissedPrimary, status: .ongoing).first(.restartProxy))
    #expect(listed.commands == ["docker restart lb"])
  }

  @Test("what has merely stopped is started, and never wiped")
  func restart() {
    var sample = ClusterSample(condition: .down)
    sample.isAgentAlive = false
    let advice = sample.failover(.leaderLost)
    #expect(advice.codes == [.salvageDivergedWrites, .restartMember])
    #expect(!sample.failover(.leaderLost, .memberStartFailed, .timelineSplit).has(.reinitMember))
  }

  @Test("of a cluster that is down, the last leader is started first")
  func leaderFirst() throws {
    var context = ClusterSample(condition: .down, leader: "pg2").context
    for index in context.members.indices {
      context.members[index].condition = .down
      context.members[index].isAgentAlive = false
    }
    let outlook = IncidentOutlook(
      kind: .primaryOutage,
      status: .ongoing,
      findings: [ClusterSample().finding(.leaderLost)],
      oldPrimary: "pg2",
      lostMembers: ["pg1", "pg2"]
    )
    let starts = remedies(in: outlook, context: context).filter { $0.code == .restartMember }
    #expect(starts.map(\.commands) == [["docker start pg2"], ["# only when pg2 leads again:", "docker start pg1"]])
    #expect(starts.last?.summary.hasPrefix("Start pg1 only when pg2 leads again") == true)
  }

  @Test("no command assumes a type of DCS that no line shows")
  func unknownStore() throws {
    var sample = ClusterSample(condition: .running)
    sample.store.isOut = true
    let restore = try #require(sample.remedies(.dcsOutage, [.dcsUnreachable], status: .ongoing).first(.restoreDCS))
    #expect(restore.commands == ["docker exec pg2 patronictl -c /etc/patroni.yml list postgres-cluster"])
  }

  @Test("a script does not resume the cluster before its leader is back", arguments: [nil, "shop"])
  func resumeAfterStart(scope: String?) throws {
    let sample = ClusterSample(condition: .down, scope: scope, leader: "pg1", isLeaderHealthy: false, isPaused: true)
    let steps = sample.remedies(.primaryOutage, [.leaderLost, .clusterPaused], status: .ongoing)
    let resume = try #require(steps.first(.resumeCluster))
    #expect(resume.commands[0].hasPrefix("# only when pg1 leads"))
  }

  @Test("a member that is back needs nothing", arguments: [MemberCondition.streaming, .running, .leader])
  func healed(_ condition: MemberCondition) {
    let sample = ClusterSample(condition: condition)
    let advice = sample.remedies(
      .failover,
      [.leaderLost, .timelineSplit, .memberStartFailed, .rewindRan],
      status: .resolved,
      healed: ["pg1"]
    )
    #expect(advice.isEmpty)
  }

  @Test("slots that are in use get a longer life instead of being switched on")
  func slots() {
    var sample = ClusterSample(condition: .running)
    sample.usesSlots = true
    let advice = sample.remedies(.replicaOutage, [.walRemoved])
    #expect(advice.codes == [.reinitMember, .keepMoreWAL, .memberSlotsTtl])
  }

  @Test("a cluster that was resumed is not resumed again")
  func resumed() {
    var sample = ClusterSample(condition: .streaming)
    #expect(!sample.failover(.clusterPaused).has(.resumeCluster))
    sample.isPaused = true
    #expect(
      sample.failover(.clusterPaused).first(.resumeCluster)?.commands == [
        "docker exec pg2 patronictl -c /etc/patroni.yml resume postgres-cluster --wait"
      ]
    )
  }

  @Test(
    "the end of the pause starts an old primary, as a restart would make it a second one",
    arguments: [true, false]
  )
  func pausedOldPrimary(isAgentAlive: Bool) {
    let sample = ClusterSample(condition: .down, isPaused: true, isAgentAlive: isAgentAlive)
    let resume = "docker exec pg2 patronictl -c /etc/patroni.yml resume postgres-cluster --wait"
    for advice in [sample.failover(.leaderLost, .clusterPaused), sample.failover(.leaderLost)] {
      let cures = advice.filter { $0.urgency == .now && $0.code != .salvageDivergedWrites }
      #expect(cures.flatMap { $0.brief?.command ?? [] } == (isAgentAlive ? [resume] : ["docker start pg1", resume]))
    }
  }

  @Test("a pod is copied before it is fenced, as it starts again")
  func fencedPod() {
    let advice = ClusterSample(condition: .primary, runtime: { Runtime(kind: .pod, name: $0) }).failover(.dualPrimary)
    #expect(Array(advice.codes.prefix(2)) == [.salvageDivergedWrites, .fenceOldPrimary])
    #expect(advice.first(.fenceOldPrimary)?.risk?.contains("keeps its data") == false)
    #expect(advice.first(.salvageDivergedWrites)?.risk?.contains("is stopped") == false)
  }

  @Test("repmgr's old primary in a container is started only if the container lets it rejoin")
  func repmgrContainer() {
    var context = ClusterSample(condition: .down, isAgentAlive: false).context
    context.manager = .repmgr
    var incident = IncidentOutlook(kind: .failover, status: .degraded, findings: [], lostMembers: ["pg1"])
    (incident.oldPrimary, incident.newPrimary) = ("pg1", "pg2")
    let conditions = remedies(in: incident, context: context).first(.restartMember)?.preconditions ?? []
    #expect(conditions.contains { $0.contains("container runs repmgr node rejoin") })
  }

  @Test("after a second primary is fenced, commands run on the leader, which needs no start")
  func afterFence() throws {
    let sample = ClusterSample(condition: .primary, isLeaderHealthy: false, isPaused: true)
    let resume = try #require(sample.failover(.dualPrimary, .clusterPaused).first(.resumeCluster))
    #expect(resume.commands.first?.hasPrefix("docker exec pg2 ") == true)
    #expect(!resume.preconditions.contains { $0.contains("start PostgreSQL") })
  }

  @Test("the name that did not resolve is looked up, not that of the old primary")
  func unresolvedHost() {
    let sample = ClusterSample()
    var incident = IncidentOutlook(kind: .dcsOutage, status: .ongoing, findings: [sample.finding(.dnsFailure)])
    (incident.oldPrimary, incident.unresolvedHost) = ("pg1", "etcd1")
    let commands = remedies(in: incident, context: sample.context).first(.fixDNS)?.commands
    #expect(commands?.first == "docker exec pg1 sh -c 'date; getent hosts etcd1; date'")
  }

  @Test("a full disk is read as root on a host, and beside a container that has exited")
  func fullDisk() {
    func command(_ sample: ClusterSample) -> String {
      sample.failover(.diskFull).first(.freeDiskSpace)?.commands.first ?? ""
    }
    #expect(command(ClusterSample(runtime: { Runtime(kind: .host, name: $0) })).hasPrefix("sudo df "))
    #expect(command(ClusterSample(condition: .down, isAgentAlive: false)).hasPrefix("docker run "))
    #expect(command(ClusterSample(condition: .down)).hasPrefix("docker exec pg1 df "))
  }

  @Test("a fetched log does not overwrite the one that was analysed")
  func fetchedLog() {
    let command = ClusterSample().failover(.truncatedLog).first(.collectMoreLogs)?.commands.first
    #expect(command == "mkdir -p more-logs && docker logs --timestamps pg1 > more-logs/pg1.log 2>&1")
  }

  @Test("a server that does not start is restarted although no restart is pending")
  func wrongSetting() {
    let advice = ClusterSample(condition: .startFailed, startFailure: .environment).failover(.memberStartFailed)
    #expect(advice.first(.fixConfiguration)?.commands.last?.hasSuffix("restart postgres-cluster pg1 --force") == true)
  }

  @Test("a DCS that is back is not restored, failsafe mode is advised for the next time")
  func storeIsBack() {
    let advice = ClusterSample(condition: .streaming).remedies(
      .dcsOutage,
      [.demotedWithoutDCS, .dcsQuorumLost],
      status: .resolved
    )
    #expect(advice.codes == [.enableFailsafe])
  }

  @Test("a DCS that is out is restored first, with its lost members by name")
  func storeIsOut() throws {
    let store = StoreOutlook(
      name: "etcd",
      isOut: true,
      lostMembers: [Runtime(kind: .container, name: "etcd2"), Runtime(kind: .container, name: "etcd3")]
    )
    let advice = ClusterSample(condition: .running, store: store).remedies(
      .dcsOutage,
      [.dcsQuorumLost],
      status: .ongoing
    )
    let restore = try #require(advice.first)
    #expect(restore.code == .restoreDCS)
    #expect(Array(restore.commands.prefix(2)) == ["docker start etcd2", "docker start etcd3"])
  }

  @Test("the keys in the DCS are never deleted while anybody leads or follows", arguments: MemberCondition.allCases)
  func dcsState(_ condition: MemberCondition) {
    var sample = ClusterSample(condition: condition)
    #expect(
      !sample.remedies(.bootstrapFailure, [.waitingForLeader, .systemIDMismatch], status: .ongoing).has(.removeDCSState)
    )
    sample.isLeaderHealthy = false
    let isAlive = [.leader, .primary, .streaming, .running, .diverged].contains(condition)
    var context = sample.context
    context.members.removeLast()
    let outlook = IncidentOutlook(
      kind: .bootstrapFailure,
      status: .ongoing,
      findings: [sample.finding(.waitingForLeader)],
      lostMembers: ["pg1"]
    )
    #expect(remedies(in: outlook, context: context).has(.removeDCSState) == !isAlive)
  }

  @Test("everything that destroys data says so, says what must hold before, and how success is seen")
  func destructiveRemedies() {
    let destructive: Set<RemedyCode> = [
      .reinitMember, .rewindMember, .rebuildDataDirectory, .promoteManually, .removeDCSState, .restoreFromBackup,
    ]
    for condition in MemberCondition.allCases {
      for code in AllFindings.codes {
        for remedy in ClusterSample(condition: condition).remedies(.failover, [code])
        where destructive.contains(remedy.code) {
          #expect(
            remedy.risk?.isEmpty == false && !remedy.preconditions.isEmpty && !remedy.verify.isEmpty,
            "\(remedy.code)"
          )
        }
      }
    }
  }

  @Test("a failed start alone gets no rebuild that a paste would run")
  func unprovenRebuild() throws {
    let advice = ClusterSample(condition: .startFailed, startFailure: .unclear).failover(.memberStartFailed)
    let reinit = try #require(advice.first(.reinitMember))
    #expect(reinit.urgency == .soon && CommandBlock(reinit.commands).lines.allSatisfy { $0.hasPrefix("#") })
  }

  @Test("a second primary is not stopped while it may be the only one")
  func unprovenFence() throws {
    let sample = ClusterSample(condition: .primary, leader: nil, isLeaderHealthy: false)
    let fence = try #require(sample.failover(.dualPrimary).first(.fenceOldPrimary))
    #expect(fence.commands == ["# only if the leader accepts writes:", "docker stop pg1"])
  }

  @Test("no finding sends a command into a stopped container", arguments: AllFindings.codes)
  func stoppedContainer(_ code: FindingCode) {
    let advice = ClusterSample(condition: .down, isAgentAlive: false).failover(code, status: .ongoing)
    #expect(advice.flatMap { CommandBlock($0.commands).lines }.filter { $0.hasPrefix("docker exec pg1") } == [])
  }

  @Test("a copy comes before whatever overwrites the data, with any finding", arguments: MemberCondition.allCases)
  func copyFirst(_ condition: MemberCondition) {
    let destructive: Set<RemedyCode> = [.reinitMember, .rewindMember, .rebuildDataDirectory]
    for code in AllFindings.codes {
      for verdict in LostWritesVerdict.allCases {
        let codes = ClusterSample(condition: condition).remedies(.failover, [code], lostWrites: verdict).codes
        guard let copy = codes.firstIndex(of: .salvageDivergedWrites) else { continue }
        #expect(!codes[..<copy].contains { destructive.contains($0) }, "\(code)")
      }
    }
  }

  @Test(
    "who cannot be rewound is copied before it is built anew",
    arguments: [FindingCode.rewindImpossible, .rewindFailed]
  )
  func copyBeforeReinit(_ code: FindingCode) throws {
    let advice = ClusterSample(condition: .startFailed).failover(.leaderLost, .memberStartFailed, code)
    #expect(advice.codes.first == .salvageDivergedWrites)
    let reinit = try #require(advice.first(.reinitMember))
    #expect(reinit.preconditions.contains { $0.hasPrefix("copy pg1's data directory aside") })
  }

  @Test("a start waits for the copy, whether or not a line shows a loss")
  func copyBeforeStart() {
    var sample = ClusterSample(condition: .down)
    sample.isAgentAlive = false
    #expect(sample.failover(.leaderLost, .rowCountChanged).codes == [.salvageDivergedWrites, .restartMember])
    #expect(sample.failover(.leaderLost, .writesLost).codes.first == .salvageDivergedWrites)
  }

  @Test("a placeholder is explained, and a command that a container cannot run is not sent into it")
  func placeholders() throws {
    let stopped = ClusterSample(condition: .down, isAgentAlive: false, dataDirectory: nil)
    let copy = try #require(stopped.failover(.timelineSplit).first(.salvageDivergedWrites))
    #expect(copy.commands.contains { $0.hasPrefix("# DATA_DIRECTORY: ") })
    #expect(copy.commands.first == "docker cp pg1:DATA_DIRECTORY/PG_VERSION - > /dev/null")
    #expect(
      copy.commands.dropFirst().first == "docker cp -L pg1:DATA_DIRECTORY - > pg1-diverged-$(date +%F-%H%M%S).tar"
    )
    #expect(!copy.commands.contains { $0.hasPrefix("docker exec pg1") })
  }

  @Test("a placeholder in a condition or a check is explained once")
  func placeholdersBesideCommands() {
    var remedy = Remedy(
      code: .restartMember,
      urgency: .now,
      summary: "Start pg1.",
      commands: ["docker start pg1"],
      preconditions: ["check with patronictl -c PATRONI_YML list that nobody leads"],
      verify: ["patronictl -c PATRONI_YML list CLUSTER shows pg1", "CLUSTER has a leader"],
      answers: []
    )
    Placeholder.explain(in: &remedy, by: .patroni)
    #expect(remedy.commands.map { $0.prefix { $0 != ":" } } == ["docker start pg1", "# PATRONI_YML"])
    #expect(remedy.verify[0].contains("shows pg1 (CLUSTER: ") && !remedy.verify[0].contains("PATRONI_YML:"))
    #expect(remedy.verify[1] == "CLUSTER has a leader")
  }

  @Test("every upper-case placeholder says where its value stands", arguments: MemberCondition.allCases)
  func placeholdersAreExplained(_ condition: MemberCondition) {
    let words: Set = [
      "SELECT", "FROM", "WHERE", "GROUP", "ORDER", "LIMIT", "SHOW", "CASE", "WHEN", "THEN", "ELSE", "LIKE", "DESC",
      "RELOAD", "INT", "ANY", "AND", "BY", "AS", "END", "OPTIONS", "REST", "API", "IP", "DCS", "PGDATA", "NOT",
      "UNION", "ALL", "NULLS", "LAST",
    ]
    for kind in [Runtime.Kind.host, .container, .composeService, .pod] {
      var sample = ClusterSample(condition: condition, runtime: { Runtime(kind: kind, name: $0) })
      sample.scope = nil
      for remedy in sample.remedies(.failover, AllFindings.codes, status: .ongoing, lostWrites: .possible) {
        let lines = remedy.commands.filter { !$0.hasPrefix("#") }.joined(separator: " ")
        let reported = Set(
          remedy.commands.filter { $0.hasPrefix("# ") }.compactMap { $0.dropFirst(2).split(separator: ":").first }
        )
        for word in lines.split(whereSeparator: { !($0.isLetter || $0.isNumber || $0 == "_") }) {
          guard word.count > 2, word.first?.isLetter == true, word.uppercased() == word, !words.contains(String(word))
          else { continue }
          #expect(reported.contains(word), "\(remedy.code): \(word)")
        }
      }
    }
  }

  @Test("are in order of urgency, and say something each", arguments: MemberCondition.allCases)
  func order(_ condition: MemberCondition) {
    let advice = ClusterSample(condition: condition).remedies(.failover, AllFindings.codes, lostWrites: .possible)
    let ranks = advice.map { Urgency.allCases.firstIndex(of: $0.urgency) ?? 0 }
    #expect(ranks == ranks.sorted())
    #expect(advice.allSatisfy { !$0.summary.isEmpty && !$0.verify.isEmpty })
    #expect(advice.allSatisfy { $0.commands.allSatisfy { !$0.isEmpty && !$0.contains("\n") } })
    #expect(Set(advice.map { "\($0.code) \($0.summary)" }).count == advice.count)
  }
}
