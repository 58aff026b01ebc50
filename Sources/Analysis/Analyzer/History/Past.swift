import Diagnosis
import Model
import Remediation

/// What one cluster's earlier lines hand on, over a long silence or when their events are discarded.
struct Past: Sendable {
  /// The names of its sources, by which the later lines of the cluster are found.
  private(set) var sources: Set<String> = []
  /// Only the return of their trouble changes them.
  var closed: [Incident] = []
  private(set) var open: [OpenIncident] = []
  private(set) var troubles: [RuleEpisode] = []
  /// The lasting troubles that are not over, which the next lines tell again.
  private var lasting: [Incident] = []
  /// The last incidents, which the next lines may continue, in time order.
  private(set) var precedents: [Precedent] = []
  /// The ids of those that the next lines have taken over.
  private var continued: Set<String> = []
  /// The times of incidents in the next lines that only repeat the last rounds of a closed one.
  private var told: Set<Window> = []
  /// The members and the findings that are over, without incidents.
  private var frame: Report?
  /// For the last states of lost members.
  private var advice: AdviceContext?
  private var doubted: [String: MemberState] = [:]
  private var heard: Set<String> = []
  /// The longest one.
  private var silence: ClosedRange<Instant>?
  private var isBeforeSilence = false
  /// It has the incidents that began before this instant, although their last lines may still be held.
  var boundary = Window.always.from
  /// Only for the live screen.
  var chain: Chain?
  /// The number of incidents that are no longer listed.
  var retired = 0

  /// Each holds the events of its time.
  private static let mostOpen = 8
  private static let mostPrecedents = 16

  init(stored incidents: [Incident] = []) {
    for incident in incidents { add(incident, OpenIncident(stored: incident)) }
  }

  private var isEmpty: Bool { frame == nil && closed.isEmpty && open.isEmpty && retired == 0 }

  private var losses: [String: Instant] { open.reduce(into: [:]) { $0.merge($1.losses, uniquingKeysWith: max) } }

  private mutating func add(_ incident: Incident, _ unfinished: OpenIncident?) {
    if incident.risk != nil, incident.status != .resolved { return lasting.append(incident) }
    if let unfinished, incident.status != .resolved { open.append(unfinished) } else { closed.append(incident) }
    if open.count > Self.mostOpen { closed.append(open.removeFirst().incident) }
  }

  // MARK: - For the next lines

  var parts: [SitePart] { frame?.cluster.parts ?? [] }

  var risks: [Incident] { closed.filter { $0.risk != nil } + lasting }

  var context: CorrelationContext? {
    guard !isEmpty else { return nil }
    var context = CorrelationContext(
      clusterName: frame?.cluster.name,
      settings: frame?.settingsObserved ?? [],
      heardMembers: isBeforeSilence ? [] : heard,
      losses: losses,
      doubted: doubted
    )
    context.isBeforeSilence = isBeforeSilence
    return context
  }

  /// A member may have been repaired in the silence, so nothing is doubted after it.
  mutating func fallSilent(until next: Instant?) {
    (isBeforeSilence, doubted) = (true, [:])
    guard let from = frame?.input.lastAt, let next, next.seconds(since: from) > silence?.seconds ?? 0 else { return }
    silence = from...next
  }

  /// Continues the open incidents by the next lines.
  func followed(by log: CorrelatedLog) -> Past {
    var next = self
    let continued = log.continuedIncidents
    (next.continued, next.told) = (continued, log.toldTimes)
    if !continued.isEmpty {
      next.closed.removeAll { continued.contains($0.id) }
      next.precedents.removeAll { continued.contains($0.incident.id) }
    }
    next.open = open.filter { !continued.contains($0.incident.id) }.map {
      $0.followed(by: log, afterSilence: isBeforeSilence)
    }
    return next
  }

  /// Renews the advice on the open incidents, and returns the context for advice at the end of those lines.
  mutating func advise(after log: CorrelatedLog) -> AdviceContext {
    var context = AdviceContext(observations: log.observations)
    context.stuckArchiver = log.risks.last { $0.risk.code == .archiving && $0.end == nil }?.member
    let primaries = open.filter { $0.incident.status == .ongoing }.compactMap(\.incident.oldPrimary)
    if let advice { context.recall(Set(losses.keys + primaries), doubted: Set(log.doubted.keys), from: advice) }
    for index in open.indices { open[index].incident.remediation = context.followUps(of: open[index]) }
    return context
  }

  /// Whether an incident of the next lines is not one of its own, or further trouble of a member that those lost.
  func lacks(_ incident: Incident) -> Bool {
    guard !told.contains(Window(from: incident.startedAt, to: incident.endedAt)) else { return false }
    guard !continued.contains(incident.id) else { return true }
    guard incident.startedAt >= boundary else { return false }
    guard incident.kind == .replicaOutage, !isBeforeSilence else { return true }
    return !incident.phases.contains { phase in
      phase.name == .redundancyLost && open.contains { $0.misses(phase.member ?? "", at: phase.from) }
    }
  }

  /// The report on the next lines, with what came before them.
  func whole(_ later: Report) -> Report {
    guard !isEmpty || boundary > Window.always.from else { return later }
    var report = framed(later)
    report.incidents = (closed + open.map(\.incident) + later.incidents.filter(lacks)).sorted {
      $0.startedAt < $1.startedAt
    }
    return report
  }

  /// What the verdict on that report rests on.
  func grounds(of log: CorrelatedLog, in report: Report) -> Grounds {
    var grounds = log.grounds
    guard !isEmpty else { return grounds }
    grounds.incidents.removeAll { $0.status != .ongoing && !lacks($0) }
    for awaited in open where awaited.probation != nil {
      grounds.incidents.insert(awaited.incident, at: 0)
      grounds.probations[awaited.incident.id] = awaited.probation
    }
    var past = Grounds.EarlierParts()
    (past.retired, past.silence) = (retired, silence)
    let well = report.cluster.members.filter { $0.stateAtEnd.isFine && log.doubted[$0.name] == nil }.map(\.name)
    past.unhealed =
      open.last { !$0.losses.isEmpty }?.incident ?? closed.last { !$0.losses.allSatisfy { well.contains($0.member) } }
    grounds.past = past
    return grounds
  }

  private func framed(_ later: Report) -> Report {
    guard let frame else { return later }
    var report = later.joined(to: frame)
    // As in a log that is held at once, the first line that names a timeline counts.
    if frame.cluster.timelineAtEnd == nil, !isBeforeSilence {
      report.cluster.timelineAtStart = later.cluster.timelineAtStart
    }
    return report
  }

  // MARK: - When those are old, too

  mutating func add(_ report: Report, risks: [Incident], on log: CorrelatedLog, _ context: AdviceContext) {
    lasting = []
    let ids = Set(risks.map(\.id))
    if !ids.isEmpty { closed.removeAll { ids.contains($0.id) } }
    for incident in risks { add(incident, nil) }
    let news = report.incidents.enumerated().filter { lacks($1) }
    for earlier in exchange(&open, with: []) { add(earlier.incident, earlier) }
    for (index, incident) in news { add(incident, log.open(incident, at: index)) }
    keep(news.compactMap { log.precedent($1, at: $0) })
    frame = framed(report.over)
    (advice, doubted, troubles) = (context, log.doubted, log.troubles.filter(\.isOpen))
    heard.formUnion(log.coverage.joined().compactMap(\.member))
    sources.formUnion(log.coverage.joined().compactMap(\.source))
    isBeforeSilence = false
  }

  private mutating func keep(_ further: [Precedent]) {
    let latest = (precedents + further).sorted { $0.lastAt < $1.lastAt }.suffix(Self.mostPrecedents)
    precedents = latest.sorted { $0.incident.startedAt < $1.incident.startedAt }
  }

  /// Whether lines from an instant on could open a closed incident again.
  func mayContinue(_ incident: Incident, after instant: Instant) -> Bool {
    guard incident.risk == nil else { return TroubleRounds.isReturn(at: instant, after: incident.endedAt) }
    return precedents.contains { $0.incident.id == incident.id && $0.mayRecur }
  }

  /// Leaves out the incidents that will be found again in the events that stay.
  mutating func end(at instant: Instant) {
    closed.removeAll { $0.startedAt >= instant }
    lasting.removeAll { $0.startedAt >= instant }
    open.removeAll { $0.incident.startedAt >= instant }
    precedents.removeAll { $0.incident.startedAt >= instant || $0.lastAt + Horizon.memory <= instant }
  }

  /// For two whose later lines are no longer told apart.
  mutating func merge(_ other: Past) {
    chain = other.chain ?? chain
    lasting += other.lasting
    keep(other.precedents)
    (closed, open, troubles) = (closed + other.closed, open + other.open, troubles + other.troubles)
    (sources, heard) = (sources.union(other.sources), heard.union(other.heard))
    doubted.merge(other.doubted) { own, _ in own }
    (frame, advice) = (other.frame.map(framed) ?? frame, other.advice ?? advice)
    silence = silence ?? other.silence
  }
}

extension Report {
  /// Without incidents, and without the open troubles, which the next lines tell again or end.
  fileprivate var over: Report {
    var past = self
    let open = Set(notable.filter { $0.open == true }.map(\.meaning))
    past.incidents = []
    past.notable.removeAll { $0.open == true || $0.deciding == true }
    past.findings.removeAll { $0.code == .harmlessMessage || $0.code == .knownProblem && open.contains($0.summary) }
    past.remediation.removeAll { $0.code == .fixKnownProblem }
    return past
  }
}
