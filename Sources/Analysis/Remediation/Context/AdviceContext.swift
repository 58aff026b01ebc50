import Model
import Diagnosis

/// The facts that advice depends on besides the incident: names for commands, and the state at the end of the log.
public struct AdviceContext: Hashable, Sendable {
  var manager: ClusterManager = .patroni
  /// Whether the log has lines of the manager; else it is a guess.
  var isManagerShown: Bool = true
  /// The cluster's name for `patronictl`; nil becomes the placeholder `CLUSTER`.
  var scope: String?
  /// Patroni's configuration file, from a command in the log; nil becomes the placeholder `PATRONI_YML`.
  var configurationFile: String?
  var origin = Origin()
  /// The arguments with which `failscope check` asks this cluster; empty if it cannot.
  var checkArguments: [String] = []
  /// Whether the plan rests on the answers to `failscope check`, which then is no step of it.
  var isAsked: Bool { present != nil }
  /// Whether the last table of the members begins with the column of their groups.
  var isCitus = false
  package var rival: Rival?
  /// What the rules advise against the error that keeps a member from working.
  package var startAdvice: [String: String] = [:]
  /// The same, if that error is no mere symptom.
  package var causeAdvice: [String: String] = [:]
  /// The values of placeholders that configuration files give.
  var placeholders: [String: String] = [:]
  var members: [MemberOutlook] = []
  /// Whether all members were stopped together, and none has been started.
  var isStackStopped = false
  var isOfCompose = false
  /// The last holder of the leader lock.
  var leader: String?
  /// Whether the leader accepts writes at the end of the log, without any contrary sign.
  var isLeaderHealthy: Bool = false
  /// Whether the leader may be well, and its name is in the lock at the end of the log.
  var isLeaderReported: Bool = false
  /// Whether nothing but missing lines puts the leader into doubt.
  var mayLeaderBeWell = false
  /// The leader whose promotion does not end.
  var stuckPromotion: String?
  /// Whether a standby cannot follow, and no line tells which.
  var hasNamelessStraggler = false
  /// The members that all claim the leader lock.
  var rivalLeaders: [String] = []
  /// Whether no line near the end of the log shows the leader at work with the lock.
  var mayLeaderBeGone = false
  var isLockHeld: Bool { leader != nil && !mayLeaderBeGone }
  /// Whether the leader's Patroni is silent or dead, and has left its server a primary.
  var mayLeaderWriteUnwatched = false
  /// Whether the last table of the members has no leader.
  var isLeaderUnlisted = false
  /// Whether the standbys may not have turned to it yet.
  var isLeaderNew = false
  /// Whether the pooler has logged in the last seconds, and so is not stopped.
  var isPoolerHeard = false
  var leaderTimeline: Int?
  var isPaused: Bool = false
  /// Whether the log shows that failsafe mode is enabled.
  var hasFailsafe: Bool = false
  /// Whether the log shows a synchronous standby.
  var isSynchronous: Bool = false
  /// Whether the log shows that members use replication slots.
  var usesSlots = false
  /// Whether pg_rewind ran, so that it need not be enabled.
  var isRewindEnabled: Bool = false
  /// Whether a slot was invalidated because it kept too much WAL.
  var hasLostSlot: Bool = false
  var hasArchivingFailures: Bool = false
  /// The member that still cannot archive WAL at the end of the log.
  package var stuckArchiver: String?
  /// Members whose last leader race ended at the watchdog that they must have.
  var withoutWatchdog: [String] = []
  var store: StoreOutlook = StoreOutlook()
  /// Where the proxy runs; a placeholder without its log.
  var proxy: Runtime = Runtime(kind: .host, name: "PROXY_HOST")
  /// Where the proxy ran that ended and was not started again.
  var stoppedProxy: Runtime?
  /// Whether that is one of several, and writes may pass another one.
  var hasOtherProxy = false
  /// Members that the proxy has marked UP or DOWN.
  var proxiedMembers: Set<String> = []
  /// Where the pooler runs; a placeholder without its log.
  var pooler: Runtime = Runtime(kind: .host, name: "POOLER_HOST")
  /// The pauses of the pooler that nothing has undone.
  var poolerPauses: [PoolerPause] = []
  /// Whether the pooler ended and was not started again.
  var isPoolerDown: Bool = false
  /// Why the proxy lost its last server for writes; nil if it has one at the end of the log.
  var routeLoss: RouteLoss?
  /// Whether the proxy still has no server for writes, although its checks have had time to find the leader.
  var isRouteLost = false
  /// Whether the leader or the route to it is so new that a pooler may not have tried again.
  var isRouteNew = false
  /// For how many seconds a silent Patroni keeps the leader lock.
  var ttl = 30
  /// Nil unless the cluster was asked.
  var present: Present?
  /// The last leader in the log, if the answers name another.
  var replacedLeader: String?

  /// Keeps what earlier lines showed of lost members that have since been silent, or are among the `doubted`.
  package mutating func recall(_ lost: Set<String>, doubted: Set<String>, from earlier: AdviceContext) {
    for var old in earlier.members where lost.contains(old.name) && !old.condition.isGood {
      let now = member(old.name)
      guard
        now.condition == .unknown
          || doubted.contains(old.name) && [.running, .streaming].contains(now.condition) && old.condition.isAlive
      else { continue }
      old.isAgentAlive = now.isAgentAlive
      members = members.filter { $0.name != old.name } + [old]
    }
    scope = scope ?? earlier.scope
    placeholders.merge(earlier.placeholders) { now, _ in now }
    configurationFile = configurationFile ?? earlier.configurationFile
  }

  /// The containers in which no command can be run now.
  var stoppedContainers: Set<String> {
    let programs: [(Runtime?, String)] =
      members.filter(\.isHalted).map { ($0.runtime, "patroni") } + store.lostMembers.map { ($0, store.unit) }
      + [(stoppedProxy, "haproxy"), (isPoolerDown ? pooler : nil, "pgbouncer")]
    return Set(
      programs.compactMap { place, program in
        guard let place, place.isDocker, place.container?.state != "running" else { return nil }
        return place.isStoppedBySupervisor(program) ? nil : place.word
      }
    )
  }

  /// The facts about a member; nothing is known about one that the log only mentions.
  func member(_ name: String) -> MemberOutlook {
    members.first { $0.name == name } ?? MemberOutlook(name: name, condition: .unknown, isAgentAlive: false)
  }
}

/// The state of the DCS at the end of the log.
struct StoreOutlook: Hashable, Sendable {
  /// `etcd`, `consul`, `zookeeper` …; nil if no line shows it.
  var name: String?
  /// Whether it still has no quorum, or no member can reach it.
  var isOut: Bool = false
  /// Whether it has worked since it last lost a member.
  var hasMajority = false
  /// Whether its only member is lost, or it was stopped with all members of the cluster.
  var isWhollyLost = false
  var needsRestoring: Bool { isOut || (lostMembers.count >= 2 || isWhollyLost) && !hasMajority }
  /// Whether only one member's word says so.
  var isSeenByOne: Bool = false
  /// Its members with a log, and the names by which others reach them.
  var members: [Runtime] = []
  /// Its members that were lost and did not come back.
  var lostMembers: [Runtime] = []
  /// Whether its lost member was removed from the cluster, so that it cannot start with its data.
  var isMemberRemoved: Bool = false
  /// What has to be done before its lost member can start, if that ended with an error.
  var repair: String?
  /// Why it still refuses requests; nil if the last one failed for another reason, or if that is over.
  var refusal: StoreRefusal?
  /// Whether a request failed without an answer of the DCS.
  var isNetworkBlamed: Bool = false
  /// Members of the PostgreSQL cluster that still cannot reach it.
  var cutOff: [String] = []
  /// `host:port` of the last request that failed, if it means nothing to a shell.
  var failedAddress: String?
  var scheme = "http"
  /// Whether its own lines end without a quorum.
  var lacksQuorum = false
  /// Whether a lost member logged no end and has kept its name, so that it may be frozen.
  var areLossesOnlyWitnessed = false

  /// Its lost members as `check` has found them.
  var halted: [AskedProgram] = []

  /// What brings its lost members back, as an instruction without a full stop.
  var revival: String { "\(halted.allSatisfy { $0.process == .absent } ? "Start" : "Bring back") \(lostNames)" }

  private var lostNames: String {
    let names = lostMembers.map(\.name).filter { !Placeholder.words.contains($0) }
    let members = "the lost \(lostMembers.count == 1 ? "member" : "members") of the DCS"
    guard !names.isEmpty else { return members }
    return names.allSatisfy { $0.contains(unit) } ? listText(names) : "\(members) (\(listText(names)))"
  }

  /// The systemd unit of its members.
  var unit: String { name == "consul" ? "consul" : name == "zookeeper" || name == "exhibitor" ? "zookeeper" : "etcd" }

  /// Whether no line shows its type.
  var isUnknown: Bool { name == nil && members.isEmpty && lostMembers.isEmpty }
}

extension AdviceContext {
  /// The name that commands give to patronictl.
  package var clusterName: String? { scope ?? placeholders["CLUSTER"] }

  /// patronictl takes the scope, so the user's name for the cluster counts only if no scope is known.
  package mutating func name(cluster name: String) {
    guard clusterName == nil else { return }
    scope = name
    placeholders["CLUSTER"] = ShellWord.isPlain(name) ? name : nil
  }
}
