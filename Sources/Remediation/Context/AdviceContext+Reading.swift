public import Correlation
import Model

extension AdviceContext {
  /// Derives names, runtimes and the state at the end of the log from the observations.
  public init(observations: Observations) {
    let typed = TypedCommands(observations: observations)
    let occurrences = observations.occurrences
    manager = observations.manager
    isManagerShown = observations.isManagerShown
    scope = occurrences.of(.clusterListed, .clusterMemberListed, .operatorCommand).last { $0[.scope] != nil }?[.scope]
    configurationFile = typed.configurationFile
    namespaceOption = observations.namespaceOption
    members = observations.directory.members.map { member in
      MemberReader(member: member, observations: observations).outlook(typed: typed.place)
    }
    leader = observations.leadership.terms.last?.member
    let health = LeaderHealth(observations: observations, members: members)
    isLeaderHealthy = health.isShown
    isLeaderReported = health.isReported
    mayLeaderBeGone = leader != nil && !health.holdsLock
    leaderTimeline = leader.flatMap { Self.timeline(of: $0, in: observations) }
    isPaused = Self.isPaused(occurrences)
    hasFailsafe = observations.failsafeSign != nil
    isSynchronous = Self.isSynchronous(occurrences)
    usesSlots = occurrences.contains(.replicationSlotChanged, .replicationSlotLost)
    isRewindEnabled = Self.isRewindEnabled(occurrences)
    hasLostSlot = occurrences.contains(.replicationSlotLost)
    hasArchivingFailures = occurrences.contains(.faultArchiving)
    stuckArchiver = observations.stuckArchiving?.member
    withoutWatchdog = observations.directory.members.filter { member in
      // The reason is followed by a line that the member is not the healthiest.
      occurrences.of(.candidateRefused, member: member).suffix(2).contains { $0.reason == "watchdog" }
    }
    store = StoreOutlook(observations: observations)
    if let line = occurrences.last(.proxyServerUp, .proxyServerDown) {
      proxy = Runtime(of: line.source, "haproxy", unknown: "PROXY_HOST", in: observations, typed: typed.place)
    }
    stoppedProxy = Self.stoppedProxy(in: observations)
    proxiedMembers = Set(observations.proxies.transitions.compactMap(\.member))
    if let line = occurrences.last(.poolerLoginFailed, .poolerServerClosed, .poolerServerConnected, .poolerStopping) {
      pooler = Runtime(of: line.source, "pgbouncer", unknown: "POOLER_HOST", in: observations, typed: typed.place)
    }
    isPoolerPaused = observations.openPause != nil
    isPoolerDown = observations.poolers.downs.last.map { $0.window.to == nil } ?? false
  }

  private static func stoppedProxy(in observations: Observations) -> Runtime? {
    guard let exit = observations.lostEntrance, exit.isOfProxy else { return nil }
    if exit.reason == "unit" { return Runtime(of: exit.source, "haproxy", unknown: "PROXY_HOST", in: observations) }
    let name = exit[.name] ?? observations.name(of: exit.source)
    let framing = observations.framing(of: exit.source)
    // Compose itself reports the end of a container.
    let isContainer = framing == .plain && exit.kind == .runtimeExited
    return Runtime(source: name, framing: isContainer ? .compose : framing, member: name)
  }

  /// The leader's timeline, by lines that were written since it took over.
  private static func timeline(of leader: String, in observations: Observations) -> Int? {
    let (occurrences, terms) = (observations.occurrences, observations.leadership.terms)
    let before = terms.lastIndex { $0.member != leader }
    let term = before.map { Window(from: terms[$0 + 1].from, to: nil) }
    // The server may be promoted before a line shows that the member leads.
    let promotion = before.map { Window(from: terms[$0].from, to: nil) }
    let own =
      occurrences.of(.timelineSelected, member: leader, in: promotion)
      + occurrences.of(.clusterMemberListed, member: leader, in: term)
    let reported = own.filter { $0.fields.integer(.timeline) != nil }.max { $0.index < $1.index }
    // The highest timeline is the leader's, as a diverged member streams on its old one for a moment.
    let seen =
      occurrences.of(.replicationStreaming, .timelineOfLeader, in: term)
      + occurrences.of(.timelineDiverged, in: term).filter { $0.reason == "forked_before" }
    return reported?.fields.integer(.timeline) ?? seen.compactMap { $0.fields.integer(.timeline) }.max()
  }

  private static func isRewindEnabled(_ occurrences: Occurrences) -> Bool {
    let last = occurrences.of(.rewindStarted, .rewindSucceeded, .rewindImpossible).last {
      $0.kind != .rewindImpossible || $0.reason == "disabled"
    }
    return last.map { $0.kind != .rewindImpossible } ?? false
  }

  private static func isSynchronous(_ occurrences: Occurrences) -> Bool {
    occurrences.of(.replicationSyncChanged).contains { $0.fields[.members]?.isEmpty == false }
      || occurrences.contains(.clusterMemberListed, .agentHeartbeat, with: "sync_standby", in: .role)
  }

  /// Whether the cluster is paused at the end of the log, by the last line that shows it.
  private static func isPaused(_ occurrences: Occurrences) -> Bool {
    let relevant = occurrences.of(
      [.agentHeartbeat, .agentPauseChanged, .clusterMaintenanceListed, .operatorCommand, .operatorAnswered]
    )
    return relevant.reversed().lazy.compactMap(pause).first ?? false
  }

  private static func pause(shownBy occurrence: Occurrence) -> Bool? {
    switch occurrence.kind {
    case .agentHeartbeat: occurrence.fields[.paused] != nil
    case .agentPauseChanged: occurrence.fields[.state] == "paused"
    case .clusterMaintenanceListed: true
    default:
      switch occurrence.fields[.action] {
      case "pause": true
      case "resume": false
      default: nil
      }
    }
  }
}

extension StoreOutlook {
  init(observations: Observations) {
    let failures = observations.occurrences.of(.dcsUnreachable, .dcsSpaceExceeded, .dcsReady)
    let open = observations.store.unreachable.filter { $0.window.to == nil }
    // etcd is ready again when its alarm is disarmed.
    let last = failures.last { $0.kind != .dcsUnreachable || $0.fields[.error] != nil }
    // A refusal is over if the DCS has served the members since.
    let refusal = last.flatMap { line in
      open.contains { $0.window.from.seconds(since: line.at) < 30 } ? StoreRefusal(line) : nil
    }
    let cutOff = open.map(\.member).filter { member in
      // A store that answers questions may still refuse to be written.
      guard refusal == nil else { return true }
      let failure = observations.occurrences.last(.dcsUnreachable, .leaderRenewFailed, member: member)
      let answer = observations.occurrences.last(.agentLockOwner, member: member)
      return answer?.index ?? -1 <= failure?.index ?? -1
    }
    let logging = observations.agents.filter { !$0.value.signs.isEmpty }.keys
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
          ?? members.first { $0.name == lost.name }
          // All members of the DCS are assumed to run in the same kind of environment.
          ?? members.first.map { Runtime(kind: $0.kind, name: lost.name) }
          ?? Runtime(source: lost.name, framing: observations.framing(of: lost.by.source), member: lost.name)
      },
      isMemberRemoved: observations.store.lostMembers.contains { $0.by.reason == "removed" },
      repair: observations.store.lostMembers.lazy.compactMap(\.failure).first.map { LineAdvice.storeRepair($0.event) },
      refusal: refusal,
      isNetworkBlamed: failures.contains { $0.kind == .dcsUnreachable && !$0.isAnswerOfStore },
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
