import Model
import Testing

@testable import ClusterFacts
@testable import Remediation

/// The report advises nothing, so the outcome depends on the cluster alone.
@Suite("The outcome of a check")
struct OutcomeTests {
  private func check(servers: [ServerAnswers] = [], agents: [PatroniAnswers] = [], files: [SavedFile] = []) -> Check {
    var answers = ClusterAnswers()
    (answers.servers, answers.agents, answers.files) = (servers, agents, files)
    let report = Samples.report()
    return CheckMaker.check(report, answers: answers, at: Samples.now, generator: report.generator)
  }

  /// Without `isInRecovery`, the server does not answer.
  private func server(_ name: String?, isInRecovery: Bool?, timeline: Int = 5) -> ServerAnswers {
    var server = ServerAnswers(place: Place(host: name ?? "10.0.0.9", port: 5432), givenName: name)
    server.facts = isInRecovery.map { ServerFacts(isInRecovery: $0, timeline: timeline) }
    server.unanswered = isInRecovery == nil ? Unanswered(.silent, "timeout expired") : nil
    return server
  }

  /// The roles and states of pg2, pg1 and pg3, in this order.
  private func list(_ rows: [(role: String, state: String)], age: Double = 1) -> SavedFile {
    let members = zip(["pg2", "pg1", "pg3"], rows).map {
      ListedMember(name: $0, role: $1.role, state: $1.state, timeline: 5)
    }
    return SavedFile(name: "list.json", age: age, listing: Listing(members: members))
  }

  private let leader = (role: "leader", state: "running")
  private let standby = (role: "replica", state: "streaming")

  @Test("Patroni's answers alone show that commits wait", arguments: [false, true], [false, true])
  func waitingCommits(isStrict: Bool, hasSynchronousStandby: Bool) {
    var leader = ObservedMember(name: "pg2")
    leader.agent = AgentFacts(role: "primary", state: "running")
    leader.agent?.standbys = [.init(name: "pg1", state: "streaming", isSynchronous: hasSynchronousStandby)]
    var cluster = ObservedCluster(members: [leader])
    cluster.configuration = ["synchronous_mode": "true", "synchronous_mode_strict": "\(isStrict)"]
    #expect(cluster.doCommitsWait(on: leader) == (isStrict && !hasSynchronousStandby))
  }

  @Test("nothing is all done unless the leader is known")
  func unknownLeader() {
    #expect(check(files: [list([leader, standby, standby])]).outcome == .allDone)
    let (frozen, following) = (server("pg2", isInRecovery: nil), server("pg1", isInRecovery: true))
    let checks = [
      check(servers: [following]), check(servers: [following, frozen]),
      check(files: [list([standby, standby, standby], age: 120)]),
      check(files: [list([leader, standby, standby], age: 120)]),
    ]
    for check in checks {
      #expect(check.outcome == .cannotTell)
      #expect(check.trouble?.hasPrefix("It is not known whether there is a healthy leader: ") == true)
    }
    #expect(check(servers: [frozen], files: [SavedFile(name: "history.json", history: [])]).outcome == .noAnswer)
  }

  @Test("a standby that is gone, does not stream or does not replay forbids the all-clear")
  func standbyOut() {
    var agent = PatroniAnswers(place: Place(host: "pg2", port: 8008), givenName: nil)
    agent.listing = list([leader, standby]).listing
    var paused = server("pg3", isInRecovery: true)
    paused.facts?.isReplayPaused = true
    let whole = list([leader, standby, standby])
    let checks = [
      check(agents: [agent]), check(files: [list([leader, standby])]), check(servers: [paused], files: [whole]),
      check(files: [list([leader, standby, ("replica", "in archive recovery")])]),
      check(servers: [server("pg3", isInRecovery: nil)], files: [whole]),
      // Since Patroni 3.0.4, this is the state of a standby that does not stream.
      check(files: [list([leader, standby, ("replica", "running")])]),
    ]
    for check in checks {
      #expect(check.outcome == .cannotTell)
      #expect(check.trouble?.hasPrefix("pg3 ") == true)
    }
  }

  @Test("a standby that streams without its Patroni forbids the all-clear")
  func standbyWithoutAgent() {
    var streaming = server("pg3", isInRecovery: true)
    streaming.facts?.isStreaming = true
    var agent = PatroniAnswers(place: Place(host: "pg3", port: 8008), givenName: nil)
    agent.unanswered = Unanswered(.refused, "connection refused")
    let whole = list([leader, standby, standby])
    #expect(check(servers: [streaming], files: [whole]).outcome == .allDone)
    #expect(check(servers: [streaming], agents: [agent], files: [whole]).outcome == .cannotTell)
    #expect(check(servers: [streaming], files: [list([leader, standby])]).outcome == .cannotTell)
  }

  @Test("the primary alone gives the all-clear only if all other members stream from it", arguments: ["pg2", nil])
  func primaryAlone(name: String?) {
    var primary = server(name, isInRecovery: false)
    let standbys = ["pg1", "pg3"].map { ServerFacts.Standby(name: $0, state: "streaming") }
    for count in 0...2 {
      primary.facts?.standbys = Array(standbys.prefix(count))
      #expect(check(servers: [primary]).outcome == (count == 2 ? .allDone : .cannotTell))
    }
  }

  @Test("a primary without a name may be the leader, unless a fact tells them apart")
  func unnamedPrimary() {
    var agent = PatroniAnswers(place: Place(host: "pg2", port: 8008), givenName: nil)
    agent.listing = list([leader, standby, standby]).listing
    agent.facts = AgentFacts(name: "pg2", role: "primary", state: "running", timeline: 5)
    let unnamed = server(nil, isInRecovery: false)
    let saved = list([leader, standby, standby])
    for check in [check(servers: [unnamed], agents: [agent]), check(servers: [unnamed], files: [saved])] {
      #expect(check.outcome == .cannotTell)
      #expect(check.trouble?.contains("10.0.0.9:5432 may be pg2") == true)
    }
    let seconds = [
      [server(nil, isInRecovery: false, timeline: 4)], [server("pg1", isInRecovery: false)],
      [unnamed, server("pg2", isInRecovery: false)],
    ]
    for servers in seconds { #expect(check(servers: servers, agents: [agent]).notes.first?.code == .dualPrimary) }
  }

  @Test("the leader of a standby cluster is healthy as a standby", arguments: ["streaming", "in archive recovery"])
  func standbyLeader(state: String) {
    #expect(check(files: [list([("standby_leader", state), standby, standby])]).outcome == .allDone)
    #expect(check(files: [list([("leader", state), standby, standby])]).outcome == .nowDangerous)
  }
}
