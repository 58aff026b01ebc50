public import Diagnosis
import Model

extension AdviceContext {
  /// Derives names, runtimes and the state at the end of the log from the observations.
  public init(observations: Observations) {
    let typed = observations.tracks.typedCommands
    manager = observations.tracks.manager
    isManagerShown = observations.tracks.isManagerShown || observations.conditions.listing != nil
    scope = observations.tracks.scope
    placeholders = observations.placeholders
    func isOn(_ name: String) -> Bool {
      observations.log.configuration.settings.contains { $0.setting == name && $0.value != "false" }
    }
    configurationFile = typed.configurationFile
    origin = observations.log.origin
    let ends = observations.log.directory.members.map(observations.conditions.end(of:))
    members = ends.map { MemberOutlook($0, in: observations, typed: typed.runtime) }
    let usual = Set(members.compactMap(\.sharedDataDirectory)).only
    for index in members.indices { members[index].usualDataDirectory = usual }
    checkArguments = observations.checkArguments(for: members.map(\.runtime))
    // Debian's unit patroni@15-shop reads /etc/patroni/15-shop.yml.
    if let unit = Set(members.map { $0.runtime.unit(of: "patroni") }).only, unit.hasPrefix("patroni@"),
      placeholders["PATRONI_YML"] == nil
    {
      placeholders["PATRONI_YML"] = "/etc/patroni/\(unit.trimmingPrefix("patroni@")).yml"
    }
    leader = observations.tracks.leadership.terms.last?.member
    isLeaderUnlisted = observations.conditions.listing?.lacksLeader == true
    if let row = observations.conditions.listing?.lastRow {
      let first = observations.tracks.evidence(row).text.split { $0 == "|" || $0 == " " }.first.map(String.init) ?? ""
      isCitus = Int(first) != nil && first != row.member
    }
    stuckPromotion = observations.conditions.stuckPromotion
    rivalLeaders = observations.conditions.rivalLeaders
    hasNamelessStraggler = observations.conditions.hasNamelessStraggler
    let lead = ends.first { $0.part == .leader }
    // Nobody copies from a leader beside a second primary, or with damaged data.
    let isUnsafe = ends.contains { $0.condition == .primary } || lead?.isDamaged == true
    let isLeaderless = observations.tracks.isLockFree || isLeaderUnlisted || lead?.mayLead == false
    mayLeaderBeWell = !isUnsafe && !isLeaderless && stuckPromotion == nil
    mayLeaderBeGone = leader != nil && (isLeaderless || lead?.lock != .renewed)
    isLeaderHealthy = isLockHeld && !isUnsafe
    isLeaderReported = mayLeaderBeWell && lead?.lock != nil
    mayLeaderWriteUnwatched =
      [.silent, .detached].contains(lead?.agent?.value)
      && leader.flatMap { observations.tracks.servers[$0]?.changes.last?.state } == .primary
    let takeover = observations.tracks.leadership.terms.dropFirst().last?.from
    let restart = leader.flatMap { observations.tracks.servers[$0]?.openings.dropFirst().last?.from }
    isLeaderNew =
      takeover.map { observations.log.lastAt < $0 + observations.tracks.timing.lateRound } == true
      || restart.map { observations.log.lastAt < $0 + ServerTime.streamTrial } == true
    isPoolerHeard = observations.conditions.isPoolerHeardAtEnd
    leaderTimeline = leader.flatMap(observations.changes.timelineID)
    isPaused = observations.conditions.isPaused
    hasFailsafe = observations.tracks.failsafeSign != nil || isOn("failsafe_mode")
    isSynchronous = observations.tracks.isSynchronous || isOn("synchronous_mode")
    usesSlots = observations.tracks.usesSlots
    isRewindEnabled = observations.tracks.isRewindEnabled || isOn("postgresql.use_pg_rewind")
    hasLostSlot = observations.tracks.has(.lostSlot)
    hasArchivingFailures = observations.tracks.has(.failedArchiving)
    withoutWatchdog = observations.log.directory.members.filter {
      MemberAtEnd($0, in: observations.conditions).lacksWatchdog
    }
    isStackStopped = observations.tracks.isStackStopped
    isOfCompose = observations.log.sources.contains(where: \.isOfCompose)
    store = StoreOutlook(observations: observations)
    store.isWhollyLost = !store.lostMembers.isEmpty && (isStackStopped || observations.tracks.store.singleMember != nil)
    if let source = observations.conditions.proxySource {
      proxy = Runtime(of: source, "haproxy", unknown: "PROXY_HOST", in: observations, typed: typed.runtime)
    } else if let silent = origin.containers.first(where: { $0.paths["HAPROXY_CFG"] != nil }) {
      proxy = Runtime(kind: .container, name: silent.name, container: silent)
    } else if let silent = observations.log.configuration.containers.first(where: { $0.paths["HAPROXY_CFG"] != nil }) {
      proxy = Runtime(containerOf: silent.source, in: observations) ?? proxy
    } else if let missed = Runtime(missed: .proxy, in: observations) {
      proxy = missed
    }
    stoppedProxy = proxy.isHalted ? proxy : Self.stopped(.proxy, in: observations)
    hasOtherProxy =
      observations.conditions.lostEntrance(.proxy) == nil && observations.tracks.routes.spareStop(of: .proxy) != nil
    proxiedMembers = Set(observations.tracks.proxies.transitions.compactMap(\.member))
    let poolerStop: RouteClosure? = observations.tracks.routes.stoppedPooler
    if let source = poolerStop?.by.source ?? observations.conditions.poolerSource {
      pooler = Runtime(of: source, "pgbouncer", unknown: "POOLER_HOST", in: observations, typed: typed.runtime)
    } else if let missed = Runtime(missed: .pooler, in: observations) {
      pooler = missed
    }
    if let halted = origin.containers.first(where: {
      $0.programs == ["pgbouncer"] && $0.state ?? "running" != "running"
    }) {
      pooler = Runtime(kind: .container, name: halted.name, container: halted)
    }
    routeLoss = RouteLoss(of: leader, in: observations)
    isRouteLost =
      routeLoss != nil
      && observations.tracks.leadership.terms.last.map { observations.log.lastAt > $0.from + ProxyTime.checks } ?? false
    let vacancies = observations.tracks.routes.withoutServer
    let changes = [observations.tracks.leadership.terms.dropFirst().last?.from, vacancies.last?.window.to].compactMap(
      \.self
    )
    isRouteNew = changes.contains { observations.log.lastAt < $0 + ProxyTime.poolerAttempt }
    ttl = Int(min(observations.tracks.timing.ttl, Horizon.memory).rounded(.up))
    poolerPauses = observations.conditions.openPauses
    isPoolerDown = pooler.isHalted || poolerStop != nil
    if !isPoolerDown, let stopped = Self.stopped(.pooler, in: observations) { (pooler, isPoolerDown) = (stopped, true) }
  }

  private static func stopped(_ program: ComponentRole, in observations: Observations) -> Runtime? {
    guard let exit = observations.conditions.lostEntrance(program) ?? observations.tracks.routes.spareStop(of: program)
    else { return nil }
    let (unit, host) = program == .proxy ? ("haproxy", "PROXY_HOST") : ("pgbouncer", "POOLER_HOST")
    if exit.reason == .unit { return Runtime(of: exit.source, unit, unknown: host, in: observations) }
    let name = exit[.name] ?? observations.log.name(of: exit.source)
    let framing = observations.framing(ofSubjectOf: exit)
    let isNumbered = [.compose, .composeTimestamps].contains(framing) && observations.areServicesNumbered
    return Runtime(containerOf: name, in: observations)
      ?? Runtime(source: name, framing: framing, member: isNumbered ? "" : name)
  }

}

extension StoreOutlook {
  init(observations: Observations) {
    let (refusal, cutOff, isNetworkBlamed) = observations.conditions.storeAtEnd
    // On Kubernetes, only the leader writes in every round; a standby's rounds come from a cache.
    let isCached: Bool = observations.tracks.store.nameByAgents == "kubernetes"
    let leader: String? = observations.tracks.leadership.terms.last?.member
    let heard = observations.tracks.agents.filter { $0.value.isHeard }.keys.filter {
      !isCached || $0 == leader || cutOff.contains($0)
    }
    let logging = heard.filter {
      cutOff.contains($0) || ![.silent, .stopped].contains(observations.conditions.end(of: $0).agent?.value)
    }
    let isWithoutQuorum = observations.tracks.store.withoutQuorum.last.map { $0.window.to == nil } ?? false
    // If only one member is in the log, no line shows a member that still reaches the DCS.
    let isOutForAll = !logging.isEmpty && logging.allSatisfy { cutOff.contains($0) }
    let unit = observations.tracks.store.name ?? "etcd"
    let members = observations.tracks.store.storeSources.sorted { $0.index < $1.index }.map {
      Runtime(of: $0, unit, unknown: "DCS_HOST", in: observations)
    }
    self.init(
      name: observations.tracks.store.name ?? observations.tracks.store.nameByAgents
        ?? observations.tracks.store.nameByLosses,
      isOut: isOutForAll || isWithoutQuorum && !cutOff.isEmpty,
      hasMajority: observations.conditions.hasStoreMajority,
      isSeenByOne: logging.count == 1 && !isWithoutQuorum && members.isEmpty,
      members: members,
      lostMembers: observations.tracks.store.lostMembers.map { lost in
        lost.source.map { Runtime(of: $0, unit, unknown: "LOST_HOST", in: observations) }
          ?? members.first { $0.name == lost.name } ?? Runtime(containerOf: lost.name, in: observations)
          // All members of the DCS are assumed to run in the same kind of environment.
          ?? members.first.map { Runtime(kind: $0.kind, name: lost.name, origin: $0.origin) }
          ?? Runtime(source: lost.name, framing: observations.framing(ofSubjectOf: lost.by), member: lost.name)
      },
      isMemberRemoved: observations.tracks.store.lostMembers.contains { $0.by.reason == .removed },
      repair: observations.tracks.store.lostMembers.lazy.compactMap(\.failure).first.flatMap { LineAnswer($0).advice },
      refusal: refusal,
      isNetworkBlamed: isNetworkBlamed,
      cutOff: observations.log.directory.members.filter { cutOff.contains($0) },
      failedAddress: observations.conditions.failedStoreAddress.flatMap { host, port in
        ShellWord.word(host, or: "") == host && UInt16(port) != nil ? "\(host):\(port)" : nil
      },
      scheme: observations.tracks.store.unreachable.contains { $0.by[.address]?.hasPrefix("https:") == true }
        ? "https" : "http",
      lacksQuorum: isWithoutQuorum,
      areLossesOnlyWitnessed: observations.tracks.store.lostMembers.contains {
        $0.by[.peer] != nil && !$0.by.shows(.dcsUnknownHost)
      }
    )
  }
}

extension Observations {
  func framing(of source: SourceID) -> Framing { log.sources[source]?.framing ?? .plain }

  /// Compose reports the end of a container in a line of its own, which has no prefix.
  fileprivate func framing(ofSubjectOf line: Occurrence) -> Framing {
    let framing = framing(of: line.source)
    return framing == .plain && tracks.shows(.exit, line) && line.reason != .unit ? .compose : framing
  }
}
