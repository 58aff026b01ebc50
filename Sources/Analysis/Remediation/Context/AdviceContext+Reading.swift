public import Diagnosis
import Model

extension AdviceContext {
  /// Derives names, runtimes and the state at the end of the log from the observations.
  public init(observations: Observations) {
    let typed = observations.typedCommands
    manager = observations.manager
    isManagerShown = observations.isManagerShown || observations.listing != nil
    scope = observations.scope
    placeholders = observations.placeholders
    func isOn(_ name: String) -> Bool {
      observations.configuration.settings.contains { $0.setting == name && $0.value != "false" }
    }
    configurationFile = typed.configurationFile
    origin = observations.origin
    let ends = observations.directory.members.map(observations.end(of:))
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
    leader = observations.leadership.terms.last?.member
    isLeaderUnlisted = observations.listing?.lacksLeader == true
    if let row = observations.listing?.lastRow {
      let first = observations.evidence(row).text.split { $0 == "|" || $0 == " " }.first.map(String.init) ?? ""
      isCitus = Int(first) != nil && first != row.member
    }
    stuckPromotion = observations.stuckPromotion
    rivalLeaders = observations.rivalLeaders
    hasNamelessStraggler = observations.hasNamelessStraggler
    let lead = ends.first { $0.part == .leader }
    // Nobody copies from a leader beside a second primary, or with damaged data.
    let isUnsafe = ends.contains { $0.condition == .primary } || lead?.isDamaged == true
    let isLeaderless = observations.isLockFree || isLeaderUnlisted || lead?.mayLead == false
    mayLeaderBeWell = !isUnsafe && !isLeaderless && stuckPromotion == nil
    mayLeaderBeGone = leader != nil && (isLeaderless || lead?.lock != .renewed)
    isLeaderHealthy = isLockHeld && !isUnsafe
    isLeaderReported = mayLeaderBeWell && lead?.lock != nil
    mayLeaderWriteUnwatched =
      [.silent, .detached].contains(lead?.agent?.value)
      && leader.flatMap { observations.servers[$0]?.finalState } == .primary
    let takeover = observations.leadership.terms.dropFirst().last?.from
    let restart = leader.flatMap { observations.servers[$0]?.writableSpans.dropFirst().last?.from }
    isLeaderNew =
      takeover.map { observations.lastAt < $0 + observations.timing.lateRound } == true
      || restart.map { observations.lastAt < $0 + ServerTime.streamTrial } == true
    isPoolerHeard = observations.isPoolerHeardAtEnd
    leaderTimeline = leader.flatMap(observations.timelineID)
    isPaused = observations.isPaused
    hasFailsafe = observations.failsafeSign != nil || isOn("failsafe_mode")
    isSynchronous = observations.isSynchronous || isOn("synchronous_mode")
    usesSlots = observations.usesSlots
    isRewindEnabled = observations.isRewindEnabled || isOn("postgresql.use_pg_rewind")
    hasLostSlot = observations.has(.lostSlot)
    hasArchivingFailures = observations.has(.failedArchiving)
    withoutWatchdog = observations.directory.members.filter { MemberAtEnd($0, in: observations).lacksWatchdog }
    isStackStopped = observations.isStackStopped
    store = StoreOutlook(observations: observations)
    store.isWhollyLost = !store.lostMembers.isEmpty && (isStackStopped || observations.store.singleMember != nil)
    if let source = observations.proxySource {
      proxy = Runtime(of: source, "haproxy", unknown: "PROXY_HOST", in: observations, typed: typed.runtime)
    } else if let silent = origin.containers.first(where: { $0.paths["HAPROXY_CFG"] != nil }) {
      proxy = Runtime(kind: .container, name: silent.name, container: silent)
    } else if let silent = observations.configuration.containers.first(where: { $0.paths["HAPROXY_CFG"] != nil }) {
      proxy = Runtime(containerOf: silent.source, in: observations) ?? proxy
    } else if let missed = Runtime(missed: .proxy, in: observations) {
      proxy = missed
    }
    stoppedProxy = proxy.isHalted ? proxy : Self.stopped(.proxy, in: observations)
    proxiedMembers = Set(observations.proxies.transitions.compactMap(\.member))
    if let source = observations.poolerSource {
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
      && observations.leadership.terms.last.map { observations.lastAt > $0.from + ProxyTime.checks } ?? false
    let vacancies = observations.proxies.withoutServer
    let changes = [observations.leadership.terms.dropFirst().last?.from, vacancies.last?.window.to].compactMap(\.self)
    isRouteNew = changes.contains { observations.lastAt < $0 + ProxyTime.poolerAttempt }
    ttl = Int(min(observations.timing.ttl, Horizon.memory).rounded(.up))
    poolerPauses = observations.openPauses
    isPoolerDown = pooler.isHalted || observations.poolers.downs.last.map { $0.window.to == nil } ?? false
    if !isPoolerDown, let stopped = Self.stopped(.pooler, in: observations) { (pooler, isPoolerDown) = (stopped, true) }
  }

  private static func stopped(_ program: ComponentRole, in observations: Observations) -> Runtime? {
    guard let exit = observations.lostEntrance(program) else { return nil }
    let (unit, host) = program == .proxy ? ("haproxy", "PROXY_HOST") : ("pgbouncer", "POOLER_HOST")
    if exit.reason == .unit { return Runtime(of: exit.source, unit, unknown: host, in: observations) }
    let name = exit[.name] ?? observations.name(of: exit.source)
    let framing = observations.framing(ofSubjectOf: exit)
    let isNumbered = [.compose, .composeTimestamps].contains(framing) && observations.areServicesNumbered
    return Runtime(containerOf: name, in: observations)
      ?? Runtime(source: name, framing: framing, member: isNumbered ? "" : name)
  }

}

extension StoreOutlook {
  init(observations: Observations) {
    let (refusal, cutOff, isNetworkBlamed) = observations.storeAtEnd
    let heard = observations.agents.filter { $0.value.isHeard }.keys
    let logging = heard.filter {
      cutOff.contains($0) || ![.silent, .stopped].contains(observations.end(of: $0).agent?.value)
    }
    let isWithoutQuorum = observations.store.withoutQuorum.last.map { $0.window.to == nil } ?? false
    // If only one member is in the log, no line shows a member that still reaches the DCS.
    let isOutForAll = !logging.isEmpty && logging.allSatisfy { cutOff.contains($0) }
    let unit = observations.store.name ?? "etcd"
    let members = observations.store.storeSources.sorted { $0.index < $1.index }.map {
      Runtime(of: $0, unit, unknown: "DCS_HOST", in: observations)
    }
    self.init(
      name: observations.store.name ?? observations.store.nameByAgents ?? observations.store.nameByLosses,
      isOut: isOutForAll || isWithoutQuorum && !cutOff.isEmpty,
      hasMajority: observations.hasStoreMajority,
      isSeenByOne: logging.count == 1 && !isWithoutQuorum && members.isEmpty,
      members: members,
      lostMembers: observations.store.lostMembers.map { lost in
        lost.source.map { Runtime(of: $0, unit, unknown: "LOST_HOST", in: observations) }
          ?? members.first { $0.name == lost.name } ?? Runtime(containerOf: lost.name, in: observations)
          // All members of the DCS are assumed to run in the same kind of environment.
          ?? members.first.map { Runtime(kind: $0.kind, name: lost.name, origin: $0.origin) }
          ?? Runtime(source: lost.name, framing: observations.framing(ofSubjectOf: lost.by), member: lost.name)
      },
      isMemberRemoved: observations.store.lostMembers.contains { $0.by.reason == .removed },
      repair: observations.store.lostMembers.lazy.compactMap(\.failure).first.flatMap { LineAnswer($0).advice },
      refusal: refusal,
      isNetworkBlamed: isNetworkBlamed,
      cutOff: observations.directory.members.filter { cutOff.contains($0) },
      failedAddress: observations.failedStoreAddress.flatMap { host, port in
        ShellWord.word(host, or: "") == host && UInt16(port) != nil ? "\(host):\(port)" : nil
      },
      scheme: observations.store.unreachable.contains { $0.by[.address]?.hasPrefix("https:") == true }
        ? "https" : "http",
      lacksQuorum: isWithoutQuorum,
      areLossesOnlyWitnessed: observations.store.lostMembers.contains {
        $0.by[.peer] != nil && !$0.by.shows(.dcsUnknownHost)
      }
    )
  }
}

extension Observations {
  func framing(of source: SourceID) -> Framing { sources[source]?.framing ?? .plain }

  /// Compose reports the end of a container in a line of its own, which has no prefix.
  fileprivate func framing(ofSubjectOf line: Occurrence) -> Framing {
    let framing = framing(of: line.source)
    return framing == .plain && shows(.exit, line) && line.reason != .unit ? .compose : framing
  }
}
