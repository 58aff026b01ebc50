import Algorithms
import Model

/// Decides which logs of PostgreSQL and of its manager are those of members.
///
/// A member whose Patroni is dead looks like another application's server, so each sign of a tie keeps it.
struct ServerPlacer {
  /// For each source with lines of a server or an agent.
  private(set) var placings: [SourceID: Placing] = [:]

  private let site: SiteLines
  private let directory: MemberDirectory
  private let servers: [SourceID: [TimedEvent]]
  private let agents: [SourceID: [TimedEvent]]
  /// The sources in which a manager logs its own records.
  private let managed: [SourceID: Event]
  private let hasPatroni: Bool

  init(_ site: SiteLines, directory: MemberDirectory) {
    (self.site, self.directory) = (site, directory)
    (servers, agents) = (site.bySource(.server), site.bySource(.agent))
    managed = agents.compactMapValues { $0.first { $0.event.isRecord || $0.agentName != nil }?.event }
    hasPatroni = managed.values.contains { $0.component.name == ClusterManager.patroni.component }
    let nodes: [SourceID] = Set(servers.keys).union(agents.keys).sorted().filter { site.sources[$0]?.outsider == nil }
    for source in nodes { placings[source] = tie(of: source) }
    placeSecondLocks()
    guard placings.count < nodes.count else { return }
    let mentions: [SourceID: Event] = mentions
    for source in nodes where placings[source] == nil {
      placings[source] = mentions[source].map { .own(.mention, by: $0) } ?? ownSigns(of: source)
    }
    let tied: [SourceID] = own
    let names: [ServiceName] = (tied.map(site.name) + tied.compactMap(directory.member(ofSource:))).distinct
      .prefix(MemberDirectory.most).map(ServiceName.init)
    for source in nodes where placings[source] == nil {
      let name = ServiceName(site.name(of: source))
      let isSibling: Bool = names.contains(where: name.isSibling) || name.continues(names)
      placings[source] = site.known.recalled(site.name(of: source), .server) ?? (isSibling ? .own(.name) : nil)
    }
    let members: [SourceID] = own
    for source in nodes where placings[source] == nil { placings[source] = placing(ofUntied: source, beside: members) }
  }

  /// Whether a source has lines of PostgreSQL, and not only the errors of some Python program.
  func hasServer(_ source: SourceID) -> Bool { servers[source] != nil || managed[source] != nil }

  private var own: [SourceID] { placings.filter(\.value.isOwn).keys.sorted() }

  // MARK: - Ties

  private func tie(of source: SourceID) -> Placing? {
    if let fixed = site.known.fixed(site.name(of: source), .server) { return fixed }
    if let line = managed[source] { return .own(.manager, by: line) }
    guard let described = site.sources[source] else { return nil }
    // Only a collector's prefix and a file's name identify a server; a heading in pasted text is an informal label.
    let isLabelled: Bool = described.isNamedByPrefix ? described.framing == .plain : described.path == "-"
    let member: String? = directory.member(ofSource: source)
    if isLabelled || member == Unnamed.server || !described.isNamedByPrefix && member == nil { return .own(.alone) }
    guard let member else { return nil }
    if directory.configuration.hosts[member] != nil { return .own(.configuration) }
    let agent: Event? = managed.filter { directory.member(ofSource: $0.key) == member }.min { $0.key < $1.key }?.value
    return agent.map { .own(.manager, by: $0) }
  }

  /// For each source, a line of a manager, a tool, a standby or a health check that names it.
  private var mentions: [SourceID: Event] {
    var names: [String: Event] = [:]
    func take(_ fields: [Field], of line: Event) {
      for name in fields.compactMap({ line[$0] }) where names[name] == nil { names[name] = line }
    }
    for line in site.of(.agent) + site.of(.operation) where placings[line.event.source]?.isOwn != false {
      take([.leader, .candidate, .member, .name, .host], of: line.event)
    }
    for line in site.of(.server) where line.event.kind == .replicationConnectFailed {
      if !runsWithoutPatroni(line.event.source) { take([.host], of: line.event) }
    }
    for line in site.of(.proxy) where line.event.deniesRole || line.event[.code] == "200" {
      take([.server], of: line.event)
    }
    var found: [SourceID: Event] = [:]
    for (name, line) in names.sorted(by: { $0.value.arrival < $1.value.arrival }) {
      let member: String? = directory.member(proxiedAs: name)
      for source in site.sources(named: name) + [member.flatMap(directory.source)].compacted()
      where found[source] == nil {
        found[source] = line
      }
    }
    return found
  }

  private func ownSigns(of source: SourceID) -> Placing? {
    let lines: [Event] = servers[source, default: []].map(\.event)
    if runsWithoutPatroni(source) { return .foreign(.secondServer, by: lines.first(where: \.isOfFirstProcess)) }
    // Patroni passes on the output of pg_isready, wherever its own log goes.
    if let probe = lines.first(where: { $0.kind == .serverProbed && hasManagerElsewhere }) {
      return .own(.manager, by: probe)
    }
    return lines.first(where: \.showsReplication).map { .own(.replication, by: $0) }
  }

  /// The health check of any container may call pg_isready, so that counts only where Patroni's lines are missing.
  private var hasManagerElsewhere: Bool { !managed.keys.contains { site.sources[$0]?.isNamedByPrefix == true } }

  /// A server that is its container's first process is no child of Patroni.
  private func runsWithoutPatroni(_ source: SourceID) -> Bool {
    hasPatroni && managed[source] == nil && servers[source, default: []].contains(where: \.event.isOfFirstProcess)
  }

  // MARK: - Without a tie

  /// Such a server has never replicated, so it is either a primary whose log is otherwise missing, or no member.
  private func placing(ofUntied source: SourceID, beside members: [SourceID]) -> Placing {
    guard let described = site.sources[source], !members.isEmpty else { return .own(.alone) }
    let mates: [SourceID] = members.filter { site.sources[$0]?.input == described.input && described.isNamedByPrefix }
    guard servers[source]?.contains(where: \.event.isRecord) == true else {
      // A member that dies at its start logs only a traceback.
      let names: [ServiceName] = mates.map { ServiceName(site.name(of: $0)) }
      let areNamedAlike: Bool = names.count > 1 && names.allSatisfy(names[0].isSibling)
      let hasOnlyFaults: Bool = agents[source]?.allSatisfy(\.event.mayBeOfAnyProgram) == true
      return areNamedAlike && hasOnlyFaults ? .foreign(.name) : .own(.alone)
    }
    let line: Event? = servers[source]?.first?.event
    guard !mates.isEmpty else {
      return hasServerLogOfEachLeader(among: members) ? .foreign(.secondServer, by: line) : .own(.alone)
    }
    guard lacksPrimary(among: members) else { return .foreign(.secondServer, by: line) }
    return mates.contains { managed[$0] != nil } ? .unplaced : .own(.alone)
  }

  /// The members that lines name as leaders.
  private var leaders: Set<String> {
    let lines: [Event] = site.of(.agent).map(\.event).filter { placings[$0.source]?.isOwn == true }
    let named: [String] = lines.compactMap { line in
      let leads: Bool = line.kind == .leaderAcquired || line.kind == .agentHeartbeat && line.statedRole == .leader
      return leads ? directory.member(on: line) : line[.leader].flatMap(directory.canonical)
    }
    return Set(named)
  }

  private func hasServerLogOfEachLeader(among members: [SourceID]) -> Bool {
    let logged = Set(members.filter { servers[$0] != nil }.compactMap(directory.member(ofSource:)))
    let leaders: Set<String> = leaders
    return !leaders.isEmpty && leaders.isSubset(of: logged) && !lacksPrimary(among: members)
  }

  private func lacksPrimary(among members: [SourceID]) -> Bool {
    let heard = Set(members.compactMap(directory.member(ofSource:)))
    return !leaders.isSubset(of: heard) || members.allSatisfy(beginsAsStandby)
  }

  private func beginsAsStandby(_ source: SourceID) -> Bool {
    let lines: [TimedEvent] = (servers[source, default: []] + agents[source, default: []]).filter { line in
      line.event.showsReplication || [.serverReady, .agentHeartbeat, .leaderAcquired].contains(line.event.kind)
    }
    guard let first = lines.min(by: { $0.at < $1.at })?.event else { return false }
    return first.kind == .agentHeartbeat ? first.statedRole == .replica : first.kind != .serverReady
  }

  // MARK: - Another cluster's Patroni

  /// A cluster has one lock, so a leader that nobody knows is another cluster's, unless it is named like a member.
  private mutating func placeSecondLocks() {
    guard managed.count > 2, managed.count < MemberDirectory.most else { return }
    let beats: [TimedEvent] = site.of(.agent).filter { $0.event.kind == .agentHeartbeat }
    let followed = Set(beats.compactMap { $0.event.statedRole == .replica ? $0.event[.leader] : nil })
    let suspects: [SourceID] = managed.keys.sorted().filter { source in
      placings[source]?.tie == .manager && isLoneLeader(source, besides: followed)
    }
    guard !suspects.isEmpty else { return }
    let checked = Set(
      site.of(.proxy).compactMap { $0.event[.server] }.distinct.compactMap(directory.member(proxiedAs:))
    )
    let names: [ServiceName] = followed.map(ServiceName.init)
    for source in suspects {
      let own: [TimedEvent] = beats.filter { $0.event.source == source }
      guard let first = own.first, let last = own.last, let name = first.agentName, !checked.contains(name),
        !names.contains(where: ServiceName(name).isSibling)
      else { continue }
      let others: [TimedEvent] = beats.within(Window(from: first.at, to: last.at)).filter {
        $0.event.statedRole == .leader && followed.contains($0.agentName ?? "")
      }
      guard let begin = others.first, let end = others.last, end.at > begin.at + PatroniDefaults.ttl else { continue }
      placings[source] = .foreign(.secondLock, by: first.event)
    }
  }

  private func isLoneLeader(_ source: SourceID, besides followed: Set<String>) -> Bool {
    let lines: [Event] = agents[source, default: []].map(\.event)
    guard let name = Set(lines.compactMap { $0[.name] }).only, !followed.contains(name) else { return false }
    return lines.allSatisfy { ($0[.leader] ?? name) == name && $0[.member] == nil && $0.statedRole != .replica }
      && !servers[source, default: []].contains(where: \.event.showsReplication)
      && !site.of(.agent).contains {
        $0.event.source != source && [$0.event[.member], $0.event[.leader]].contains(name)
      }
  }
}

extension Event {
  /// Whether only a node of a cluster, or a copy of one, logs this.
  fileprivate var showsReplication: Bool {
    guard role == .server else { return false }
    let kinds: [EventKind] = [.recoveryStandbyEntered, .serverReadyReadOnly, .promotionRequested, .timelineSelected]
    return kinds.contains(kind) || reason == .backup
      || kind.rawValue.hasPrefix("replication.") && statedRole != .upstream
  }

  fileprivate var isOfFirstProcess: Bool { processID == 1 && role == .server }

  /// The last line of a Python traceback.
  fileprivate var mayBeOfAnyProgram: Bool { kind == .remark || kind.rawValue.hasPrefix("fault.") }
}
