public import Diagnosis
import Model

extension AdviceContext {
  /// Derives names, runtimes and the state at the end of the log from the observations.
  public init(observations: Observations) {
    let typed = observations.typedCommands
    manager = observations.manager
    isManagerShown = observations.isManagerShown
    scope = observations.scope
    placeholders = observations.configuration.placeholders
    func isOn(_ name: String) -> Bool {
      observations.configuration.settings.contains { $0.setting == name && $0.value != "false" }
    }
    configurationFile = typed.configurationFile
    origin = observations.origin
    members = observations.directory.members.map { MemberOutlook($0, in: observations, typed: typed.runtime) }
    leader = observations.leadership.terms.last?.member
    let health = LeaderHealth(observations: observations)
    isLeaderHealthy = health.isShown
    isLeaderReported = health.isReported
    mayLeaderBeGone = leader != nil && !health.holdsLock
    leaderTimeline = leader.flatMap(observations.timelineID)
    isPaused = observations.isPaused
    hasFailsafe = observations.failsafeSign != nil || isOn("failsafe_mode")
    isSynchronous = observations.isSynchronous || isOn("synchronous_mode")
    usesSlots = observations.usesSlots
    isRewindEnabled = observations.isRewindEnabled || isOn("postgresql.use_pg_rewind")
    hasLostSlot = observations.has(.lostSlot)
    hasArchivingFailures = observations.has(.failedArchiving)
    stuckArchiver = observations.stuckArchiving?.member
    withoutWatchdog = observations.directory.members.filter { MemberAtEnd($0, in: observations).lacksWatchdog }
    store = StoreOutlook(observations: observations)
    if let source = observations.proxySource {
      proxy = Runtime(of: source, "haproxy", unknown: "PROXY_HOST", in: observations, typed: typed.runtime)
    } else if let silent = origin.containers.first(where: { $0.paths["HAPROXY_CFG"] != nil }) {
      proxy = Runtime(kind: .container, name: silent.name, container: silent)
    }
    stoppedProxy = Self.stoppedProxy(in: observations)
    proxiedMembers = Set(observations.proxies.transitions.compactMap(\.member))
    if let source = observations.poolerSource {
      pooler = Runtime(of: source, "pgbouncer", unknown: "POOLER_HOST", in: observations, typed: typed.runtime)
    }
    isPoolerPaused = observations.openPause != nil
    isPoolerDown = observations.poolers.downs.last.map { $0.window.to == nil } ?? false
  }

  private static func stoppedProxy(in observations: Observations) -> Runtime? {
    guard let exit = observations.lostEntrance, observations.entrance(endedBy: exit) == .proxy else { return nil }
    if exit.reason == .unit { return Runtime(of: exit.source, "haproxy", unknown: "PROXY_HOST", in: observations) }
    let name = exit[.name] ?? observations.name(of: exit.source)
    let framing = observations.framing(of: exit.source)
    // Compose itself reports the end of a container.
    let isContainer = framing == .plain && observations.shows(.exit, exit)
    return Runtime(containerOf: name, in: observations)
      ?? Runtime(source: name, framing: isContainer ? .compose : framing, member: name)
  }

}

extension StoreOutlook {
  init(observations: Observations) {
    let (refusal, cutOff, isNetworkBlamed) = observations.storeAtEnd
    let logging = observations.agents.filter { $0.value.isHeard }.keys
    let isWithoutQuorum = observations.store.withoutQuorum.last.map { $0.window.to == nil } ?? false
    // If only one member is in the log, no line shows a member that still reaches the DCS.
    let isOutForAll = !logging.isEmpty && logging.allSatisfy { cutOff.contains($0) }
    let members = observations.store.storeSources.sorted { $0.index < $1.index }.map {
      Runtime(of: $0, "etcd", unknown: "DCS_HOST", in: observations)
    }
    let byLosses = ["consul", "zookeeper"].first { program in
      observations.store.lostMembers.contains { ($0.by[.name] ?? $0.name).lowercased().contains(program) }
    }
    self.init(
      name: observations.store.name ?? observations.store.nameByAgents ?? byLosses,
      isOut: isOutForAll || isWithoutQuorum && !cutOff.isEmpty,
      hasMajority: observations.hasStoreMajority,
      isSeenByOne: logging.count == 1 && !isWithoutQuorum && members.isEmpty,
      members: members,
      lostMembers: observations.store.lostMembers.map { lost in
        lost.source.map { Runtime(of: $0, "etcd", unknown: "LOST_HOST", in: observations) }
          ?? members.first { $0.name == lost.name } ?? Runtime(containerOf: lost.name, in: observations)
          // All members of the DCS are assumed to run in the same kind of environment.
          ?? members.first.map { Runtime(kind: $0.kind, name: lost.name, origin: $0.origin) }
          ?? Runtime(source: lost.name, framing: observations.framing(of: lost.by.source), member: lost.name)
      },
      isMemberRemoved: observations.store.lostMembers.contains { $0.by.reason == .removed },
      repair: observations.store.lostMembers.lazy.compactMap(\.failure).first.map { LineAdvice.storeRepair($0) },
      refusal: refusal,
      isNetworkBlamed: isNetworkBlamed,
      cutOff: observations.directory.members.filter { cutOff.contains($0) }
    )
  }
}

extension Observations {
  func pod(of source: SourceID) -> String? { sources.indices.contains(source.index) ? sources[source.index].pod : nil }

  func framing(of source: SourceID) -> Framing {
    sources.indices.contains(source.index) ? sources[source.index].framing : .plain
  }
}
