import Model

/// What the cluster is waiting for during an incident.
struct CurrentWait: Hashable, Sendable {
  /// Completes `waiting for …`.
  var waitingFor: String
  var since: Instant
  /// The longest possible wait in seconds; nil if there is no limit.
  var atMost: Double?
  /// Whether the limit is a default value that the log does not confirm.
  var isAssumed = false

  /// Nil if the incident is over, or if the log does not show what the cluster waits for.
  init?(of incident: Incident, settings: [ObservedSetting]) {
    guard let wait = Self.find(incident, settings) else { return nil }
    self = wait
  }

  private init(_ waitingFor: String, since: Instant, atMost: Double? = nil, isAssumed: Bool = false) {
    self.waitingFor = waitingFor
    self.since = since
    self.atMost = atMost
    self.isAssumed = isAssumed
  }

  private static func find(_ incident: Incident, _ settings: [ObservedSetting]) -> CurrentWait? {
    switch incident.status {
    case .resolved: nil
    case .degraded: redundancy(incident)
    case .ongoing: service(incident, settings)
    }
  }

  /// Writes work; a member is missing.
  private static func redundancy(_ incident: Incident) -> CurrentWait? {
    let phases = incident.phases.filter { $0.to == nil }
    if let phase = phases.last(where: { $0.name == .rejoin }) {
      return CurrentWait("\(phase.member ?? "the member") to stream from the new primary", since: phase.from)
    }
    guard let phase = phases.last(where: { $0.name == .redundancyLost }) else { return nil }
    return CurrentWait("\(phase.member ?? "the lost member") to come back", since: phase.from)
  }

  private static func service(_ incident: Incident, _ settings: [ObservedSetting]) -> CurrentWait? {
    switch incident.kind {
    case .failover, .switchover, .splitBrain: handOver(incident)
    case .primaryOutage: lostPrimary(incident, settings)
    case .dcsOutage: CurrentWait("the DCS to answer again", since: incident.startedAt)
    case .routingOutage, .poolerOutage, .saturation: openSegment(incident)
    case .replicaOutage, .bootstrapFailure: nil
    }
  }

  /// A new leader has the lock, but clients cannot write yet.
  private static func handOver(_ incident: Incident) -> CurrentWait? {
    let times = incident.milestones
    guard let elected = times.leaderElectedAt else { return openSegment(incident) }
    let member = incident.newPrimary ?? "the new leader"
    guard let writable = times.writableAt else {
      return CurrentWait("\(member) to finish its promotion", since: elected)
    }
    let isRouting = incident.phases.contains { $0.to == nil && [.routingOutage, .routingSwitch].contains($0.name) }
    if isRouting, times.routedAt == nil { return CurrentWait("the proxy to send writes to \(member)", since: writable) }
    return CurrentWait("the clients' next write", since: max(writable, times.routedAt ?? writable))
  }

  private static func lostPrimary(_ incident: Incident, _ settings: [ObservedSetting]) -> CurrentWait? {
    let since = incident.milestones.faultAt ?? incident.startedAt
    let codes = Set(incident.findings.map(\.code))
    if codes.contains(.clusterPaused) {
      return CurrentWait("a person, since automatic failover is paused", since: since)
    }
    if codes.contains(.noPromotableMember) { return CurrentWait("a member that can take over", since: since) }
    switch incident.rootCause.code {
    case .containerStopped, .hostLost, .patroniStalled, .patroniStopped, .networkPartition:
      let bound = timeToLive(settings)
      return CurrentWait("the leader lock to expire", since: since, atMost: bound.seconds, isAssumed: bound.isAssumed)
    case .dcsQuorumLost, .dcsUnreachable, .dcsSlow:
      return CurrentWait("the DCS to answer again", since: since)
    case .postmasterCrash, .backendCrash, .operatorRestart, .outOfMemory:
      return CurrentWait("PostgreSQL to start again on \(incident.oldPrimary ?? "the primary")", since: since)
    case .diskFull, .postgresStalled, .dataDirectoryLost, .dataCorruption, .systemIDMismatch, .networkDegraded,
      .operatorSwitchover, .operatorFailover, .healthCheckFailure, .proxyRestart, .proxyMisrouting, .poolerRestart,
      .connectionsExhausted, .replicaLag, .walRemoved, .timelineDivergence, .authenticationFailure,
      .configurationError, .transactionWraparound, .unknown:
      return openSegment(incident) ?? CurrentWait("a writable primary", since: since)
    }
  }

  /// Patroni's `ttl` as the log shows it, otherwise its default of 30 s.
  private static func timeToLive(_ settings: [ObservedSetting]) -> (seconds: Double, isAssumed: Bool) {
    guard let ttl = settings.last(where: { $0.setting == "ttl" }) else { return (30, true) }
    return (ttl.value.flatMap(Double.init) ?? ttl.upper ?? 30, false)
  }

  /// The last wait of the write outage, if it is ongoing.
  private static func openSegment(_ incident: Incident) -> CurrentWait? {
    guard let segment = incident.downtime.last, segment.to == nil else { return nil }
    return CurrentWait(segment.waitingFor, since: segment.from)
  }
}
