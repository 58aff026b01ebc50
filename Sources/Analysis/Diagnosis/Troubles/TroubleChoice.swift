package import Model

/// Chooses the troubles that a report tells, and the one among them that decides.
package final class TroubleChoice {
  package let log: CorrelatedLog
  /// The most telling first.
  package let troubles: [RuleEpisode]
  /// The most frequent first.
  let noise: [RuleEpisode]
  /// Whether somebody chose the lines, and may be asking about any of them.
  private let isPaste: Bool

  package static let mostProblems = 4

  init(_ log: CorrelatedLog, isPost: Bool) {
    self.log = log
    let isPaste = isPost || log.silences.isExcerpt
    self.isPaste = isPaste
    var (told, noise) = ([RuleEpisode](), [RuleEpisode]())
    let tasks = log.troubles.filter { $0.isOpen && $0.answer.namesTask }
    for var trouble in log.troubles {
      // A server that still starts does not answer, and the start says why.
      let isExplained = tasks.contains { $0.member == trouble.member && trouble.latest <= $0.latest + Horizon.calm }
      if trouble.answer.reportsUnresponsiveServer, isExplained { continue }
      let weight = log.weight(of: trouble, isPaste: isPaste)
      if weight != .full {
        (trouble.isMinor, trouble.isOpen) = (true, weight == .repeated && trouble.isOpen)
      }
      if weight == .noise { noise.append(trouble) } else { told.append(trouble) }
    }
    self.noise = noise.filter { $0.isAside && !$0.isCited && $0.severity != .info }.sorted { $0.count > $1.count }
    troubles = told.map { ($0.order, $0) }.sorted { $0.0.lexicographicallyPrecedes($1.0) }.map(\.1)
  }

  package var openIncident: Incident? { log.incidents.last { $0.status != .resolved } }

  /// Whether an incident's own cause says why.
  package var isExplained: Bool { (openIncident ?? log.incidents.last).map { $0.rootCause.code != .unknown } ?? false }

  /// `hasCure` is said of the plan, and `isClear` of the verdict.
  package func deciding(hasCure: Bool, isClear: Bool) -> RuleEpisode? {
    let told = troubles.filter {
      $0.answer.rank != .harmless && !$0.isPassing && ($0.severity != .info || $0.answer.rule != nil)
        && !($0.isMinor && $0.isOpen && !isClear)
    }
    let open = told.filter { $0.isOpen && !isPartOfRecovery($0) && !isEchoOfLoss($0) && !isBackground($0) }
    guard let incident = openIncident ?? log.incidents.last else {
      return isPaste || !isClear && !hasCure ? open.first : open.first(where: listed.contains)
    }
    return openIncident.flatMap { reason(for: $0, among: open, hasCure: hasCure) }
      ?? told.first { isNews($0, beside: incident) && !isBackground($0) }
      ?? troubles.first { endsLog($0, besides: incident) }
  }

  /// Whether the log ends with its lines, and no incident accounts for them.
  private func endsLog(_ trouble: RuleEpisode, besides incident: Incident) -> Bool {
    guard trouble.answer.rank != .harmless, trouble.answer.level ?? .info >= .warning else { return false }
    guard trouble.last.at != nil, trouble.latest >= log.log.lastAt, !trouble.isPassing else { return false }
    if isPartOfRecovery(trouble) || isEchoOfLoss(trouble) { return false }
    return incident.status == .resolved || !isExplained
  }

  /// Whether it is a symptom that a rewind, or a start or takeover of the last seconds, is about to end.
  private func isPartOfRecovery(_ trouble: RuleEpisode) -> Bool {
    guard !trouble.isCause, trouble.hasEvent, let incident = openIncident else { return false }
    if log.grounds.end?.members.contains(where: {
      $0.name == trouble.member && ($0.isInRepair || hasJustReturned($0.name, in: incident)) && $0.start == nil
    })
      == true
    {
      return true
    }
    return trouble.component.role == .server && trouble.answer.breaks != .server
      && incident.milestones.leaderElectedAt.map { log.log.lastAt <= $0 + Slack.report } == true
  }

  /// Whether it breaks nothing, and came while all was well or at an unknown time, so that it explains no incident.
  private func isBackground(_ trouble: RuleEpisode) -> Bool {
    guard !isPaste, let incident = openIncident, trouble.answer.isKnown, !trouble.answer.isLasting,
      !trouble.answer.isGrave, !trouble.closesEntrance
    else { return false }
    return trouble.first.at == nil || trouble.isAside && trouble.began < incident.startedAt - Horizon.series
  }

  /// A second start may be one of a crash loop.
  private func hasJustReturned(_ member: String, in incident: Incident) -> Bool {
    let observations = log.observations
    guard !isPaste, isExplained, let start = observations.tracks.agents[member]?.starts.after(incident.startedAt).only
    else {
      return false
    }
    return observations.log.lastAt <= start.at + observations.tracks.timing.lateRound + Slack.report
  }

  /// Whether a standby, or a program on the clients' way, only misses a primary whose loss the incident tells.
  private func isEchoOfLoss(_ trouble: RuleEpisode) -> Bool {
    guard !trouble.isCause, !trouble.closesEntrance, let incident = openIncident,
      [.primaryOutage, .failover, .switchover].contains(incident.kind),
      isExplained || !isPaste && incident.kind != .primaryOutage
    else { return false }
    let isOfWay = trouble.hasEvent && [.proxy, .pooler, .client].contains(trouble.component.role)
    guard isOfWay || trouble.answer.reportsLostUpstream && trouble.member != incident.oldPrimary else { return false }
    return incident.milestones.leaderElectedAt.map {
      isOfWay
        ? log.log.lastAt <= $0 + ProxyTime.poolerAttempt
        : trouble.latest <= $0 + log.tracks.timing.lateRound
    } ?? true
  }

  private func reason(for incident: Incident, among open: [RuleEpisode], hasCure: Bool) -> RuleEpisode? {
    let best = open.first { isPaste || $0.isBreaking || $0.isCause && $0.began >= incident.startedAt }
    guard let best, isPaste || !isExplained || !hasCure else {
      // Other incidents have a timeline, which tells their lines.
      let isOfOneNode = [.replicaOutage, .bootstrapFailure].contains(incident.kind)
      let isOfProxy = incident.rootCause.code == .proxyRestart
      return open.first {
        (isOfOneNode || isOfProxy && $0.component.role == .proxy) && $0.isBreaking && $0.isCause && !$0.isOfUpstream
      }
    }
    if isPaste, best.isError { return best }
    // An old warning that breaks nothing does not explain an outage.
    return open.first { $0.answer.isLasting || $0.began >= incident.startedAt - Horizon.series } ?? best
  }

  /// Whether it is open although no track knows it, or came just before an incident without a known cause.
  private func isNews(_ trouble: RuleEpisode, beside incident: Incident) -> Bool {
    let isUnknownError = !trouble.answer.isKnown && trouble.isError
    if trouble.isOpen, !trouble.hasEvent, isUnknownError || trouble.isUrgent || openIncident == nil && trouble.isAside {
      return true
    }
    let start = incident.startedAt - Horizon.lately...incident.startedAt + Slack.report
    let isOfEarlier =
      !trouble.isOpen
      && log.incidents.contains {
        $0.id != incident.id && $0.status == .resolved && $0.startedAt - Slack.report <= trouble.latest
          && trouble.latest <= min($0.endedAt ?? $0.startedAt, incident.startedAt - Slack.report)
      }
    return !isExplained && !isOfEarlier && start.contains(trouble.began)
      && (isUnknownError || trouble.answer.isExact && trouble.answer.isLasting)
  }

  /// The most serious first.
  var listed: [RuleEpisode] {
    let isExcerpt = log.silences.isExcerpt
    let left = troubles.filter { trouble in
      guard !trouble.isCited, trouble.isOpen || trouble.answer.rule?.until.isEmpty != false else { return false }
      if isExcerpt || !trouble.isPassing && trouble.severity == .critical { return true }
      // Lesser trouble during an incident is explained by the incident.
      guard !trouble.hasEvent else { return trouble.isAside }
      return trouble.isOpen || trouble.answer.isFatal && trouble.isCause
        || trouble.isAside && trouble.answer.level ?? .info >= .warning
          && (trouble.isCause || !trouble.answer.isKnown && trouble.first.at != nil)
    }.sorted { $0.severity.rank < $1.severity.rank }
    let serious = left.filter { $0.severity != .info }
    if serious.isEmpty { return log.incidents.isEmpty && isExcerpt ? Array(left.prefix(3)) : [] }
    return Array(serious.prefix(serious[0].severity == .critical || !log.incidents.isEmpty ? NotableLines.most : 3))
  }

  /// Causes that their signs name exactly; a harmless line is told only if there is nothing else to say.
  package var problems: [RuleEpisode] {
    let isUnclear = log.incidents.isEmpty && log.grounds.end?.isAtWork != true
    if isUnclear, log.log.isQuiet(in: .always), troubles.allSatisfy({ $0.answer.rank == .harmless }) {
      return Array(
        troubles.filter { $0.answer.level ?? .info >= .warning || $0.answer.rule?.says.isEmpty == false }.prefix(1)
      )
    }
    let known = troubles.filter { trouble in
      guard let rule = trouble.answer.rule, !rule.signs.isEmpty, !rule.says.isEmpty else { return false }
      if rule.rank == .harmless { return isUnclear && isPaste }
      return rule.rank == .cause
        && (trouble.answer.isLasting
          ? trouble.isOpen : rule.isSequence || !rule.fixedIn.isEmpty || isPaste && !trouble.isAside)
    }
    return Array(known.prefix(Self.mostProblems))
  }

  /// Trouble that came and went within an incident belongs to that one, however soon the next one follows.
  package func incident(of trouble: RuleEpisode) -> Int? {
    let own = log.incidents.lastIndex {
      !trouble.isOpen && trouble.severity != .critical && $0.status == .resolved && $0.startedAt <= trouble.began
        && trouble.latest <= $0.endedAt ?? $0.startedAt
    }
    return own
      ?? log.incidents.lastIndex { incident in
        guard trouble.began.isDated, incident.startedAt.isDated else { return incident.status != .resolved }
        return trouble.latest >= incident.startedAt - Horizon.series
          && (incident.status != .resolved
            || trouble.severity != .critical && trouble.began <= incident.endedAt ?? trouble.began)
      }
  }
}

extension RuleEpisode {
  package var isCause: Bool { answer.rank == .cause }
  package var isUrgent: Bool { isOpen && isCause && severity == .critical }
  fileprivate var isError: Bool { answer.level ?? .info >= .error }

  /// Open before ended, and cause before symptom; of equal ones, the earlier stays first.
  fileprivate var order: [Int] {
    // One client's single mistake is seldom what somebody asks about.
    let isSingle = isCause && !isBreaking && count == 1
    let (hasOwnRule, hasLevel) = (answer.rule != nil, answer.level != nil)
    let isUnderstood = answer.isKnown && severity != .info || hasOwnRule && hasLevel
    return [
      isOpen, isCause, isBreaking, isCause || answer.isLasting, !isSingle, isUnderstood, hasLevel,
      hasOwnRule || !answer.isKnown,
    ].map {
      $0 ? 0 : 1
    }
  }
}
