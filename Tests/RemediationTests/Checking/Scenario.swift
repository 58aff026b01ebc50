import Model

@testable import ClusterFacts
@testable import Remediation

/// A state of the cluster: the remedy is for pg1, and pg2 and pg3 are the other members.
struct Scenario: CustomStringConvertible, Sendable {
  /// The state of pg1.
  enum Target: CaseIterable, Sendable {
    case leads, primaryBesideLeader, streams, behind, notStreaming, diverged, startFailed, stopped, refused, silent
    case agentRefused, absent, creating, starting, unheard
  }

  /// The state of the other members.
  enum Others: CaseIterable, Sendable {
    /// pg2 answers that it is the leader.
    case leaderHeard
    /// Patroni's member list says that pg2 is the leader.
    case leaderListed
    /// pg2 holds the leader lock, but its server refuses connections.
    case leaderDown
    /// pg2 holds the leader lock, but is in recovery.
    case leaderInRecovery
    /// Nobody holds the leader lock.
    case nobody
    /// Nobody was queried.
    case unknown
    /// Two sources name different leaders.
    case disputed
  }

  var target: Target
  var others: Others
  var isPaused: Bool? = false

  var description: String { "pg1 \(target), others \(others), paused \(isPaused.map { String($0) } ?? "?")" }

  static let all: [Scenario] = Target.allCases.flatMap { target in
    Others.allCases.flatMap { others in
      [true, false, nil].map { Scenario(target: target, others: others, isPaused: $0) }
    }
  }

  var cluster: ObservedCluster {
    var cluster = ObservedCluster(scope: "main", isPaused: isPaused, askedAt: Samples.now)
    if others != .unknown { cluster.listedBy = .dcs }
    // Timeline 4 ended at 0/5000000.
    cluster.history = [HistoryEntry(from: 4, lsn: LSN(bytes: 0x500_0000), at: Samples.start, leader: "pg2")]
    cluster.members = [member1, member2, member3].compactMap { $0 }
    if target == .leads { cluster.lockHolders = [Fact("pg1", .dcs)] }
    switch others {
    case .leaderHeard, .leaderListed, .leaderDown, .leaderInRecovery:
      if target != .leads { cluster.lockHolders = [Fact("pg2", .dcs)] }
    case .disputed: cluster.lockHolders = [Fact("pg2", .dcs), Fact("pg3", .dcs)]
    case .nobody, .unknown: break
    }
    return cluster
  }

  private var member1: ObservedMember? {
    var member = ObservedMember(name: "pg1")
    guard target != .unheard else { return nil }
    member.role = Fact(target == .leads ? "leader" : "replica", .dcs)
    func runs(inRecovery: Bool, timeline: Int, position: UInt64 = 0x600_0000, streams: Bool?) {
      var facts = ServerFacts()
      facts.isInRecovery = inRecovery
      facts.timeline = timeline
      facts.position = LSN(bytes: position)
      facts.isStreaming = streams
      member.learn(facts)
    }
    switch target {
    case .leads: runs(inRecovery: false, timeline: 5, streams: nil)
    case .primaryBesideLeader: runs(inRecovery: false, timeline: 4, streams: nil)
    case .streams: runs(inRecovery: true, timeline: 5, streams: true)
    case .behind: runs(inRecovery: true, timeline: 4, position: 0x400_0000, streams: true)
    case .notStreaming: runs(inRecovery: true, timeline: 5, streams: false)
    case .diverged: runs(inRecovery: true, timeline: 4, streams: false)
    case .startFailed: member.state = Fact("start failed", .patroni)
    case .stopped: member.state = Fact("stopped", .patroni)
    case .refused: member.serverProblem = Unanswered(.refused, "Connection refused")
    case .silent: member.serverProblem = Unanswered(.silent, "timeout expired")
    case .agentRefused: member.agentProblem = Unanswered(.refused, "connection refused")
    case .absent: member.role = nil
    case .creating: member.state = Fact("creating replica", .patroni)
    case .starting: member.state = Fact("starting", .patroni)
    case .unheard: break
    }
    return member
  }

  private var member2: ObservedMember? {
    var member = ObservedMember(name: "pg2")
    switch others {
    case .leaderHeard:
      var facts = ServerFacts()
      // If pg1 leads, pg2 is its standby.
      facts.isInRecovery = target == .leads
      facts.isStreaming = target == .leads ? true : nil
      facts.timeline = 5
      facts.position = LSN(bytes: 0x700_0000)
      member.learn(facts)
    case .leaderListed, .disputed:
      member.role = Fact(target == .leads ? "replica" : "leader", .dcs)
      member.state = Fact(target == .leads ? "streaming" : "running", .dcs)
      member.timeline = Fact(5, .dcs)
    case .leaderDown:
      member.role = Fact("leader", .dcs)
      member.serverProblem = Unanswered(.refused, "Connection refused")
    case .leaderInRecovery:
      var facts = ServerFacts()
      facts.isInRecovery = true
      facts.timeline = 5
      member.learn(facts)
    case .nobody: member.state = Fact("stopped", .dcs)
    case .unknown: return nil
    }
    member.role = member.role ?? Fact("replica", .dcs)
    return member
  }

  private var member3: ObservedMember? {
    guard others == .leaderHeard || others == .leaderListed else { return nil }
    var member = ObservedMember(name: "pg3")
    member.learn(ListedMember(name: "pg3", role: "replica", state: "streaming", timeline: 5, lag: 0), from: .dcs)
    return member
  }

  func question(
    _ remedy: Remedy,
    findings: [Finding] = [],
    identity: ClusterIdentity = .same,
    change: (inout ObservedCluster) -> Void = { _ in }
  ) -> Question {
    var cluster = cluster
    change(&cluster)
    let report = Samples.report([remedy], findings: findings)
    return Question(
      remedy: remedy,
      incident: Samples.incident([remedy], findings: findings),
      target: "pg1",
      report: report,
      cluster: cluster,
      leader: cluster.leader,
      identity: identity
    )
  }
}
