import Algorithms
public import Model

/// Maps all names in the logs to the members of the cluster.
///
/// A member's name is the one in its agent's heartbeat (`I am (pg1)`); its container, host and addresses become
/// aliases. A source with lines of a server but without an agent gives the member its own name.
public struct MemberDirectory: Sendable {
  /// Member names in the order in which they first appear.
  public private(set) var members: [String] = []
  /// The name of the member that each source belongs to, or an alias of it; nil if it belongs to none.
  private var ownerOfSource: [String?]
  private var sourceOfOwner: [String: SourceID] = [:]
  private var memberOfAlias: [String: String] = [:]
  private var aliasesOfMember: [String: Set<String>] = [:]
  /// Sources with lines of several agents.
  private var shared: [SourceID: SharedSource] = [:]
  private var firstSharedOfMember: [String: SourceID] = [:]
  private var mixed: Set<String> = []
  private var copiedRuns = CopiedRuns()
  private let sources: [Source]
  private(set) var configuration = ConfiguredCluster()

  /// The limit on members: no real cluster has more, and matching names takes quadratic time.
  package static let most = 256

  public var limitWarning: String? {
    members.count < Self.most
      ? nil
      : "The limit of \(Self.most) members is reached, and further ones are ignored; give the logs of fewer clusters."
  }

  /// Builds the directory from all events in time order, and what the sources contain.
  init(events: [TimedEvent], contents: [SourceContent], sources: [Source], configured: [ConfiguredCluster] = []) {
    self.sources = sources
    ownerOfSource = Array(repeating: nil, count: contents.count)
    nameSources(by: contents, events)
    addMentionedMembers(in: events)
    adopt(configured, hasAgentNames: contents.contains { !$0.names.isEmpty })
    if !contents.contains(where: \.hasAgentLines) { addUpstreams(in: events) }
    collectAliases(from: events)
    copiedRuns = CopiedRuns(events, contents: contents, owner: member(ofSource:))
  }

  /// The member on whose node an event happened.
  func member(on event: Event) -> String? {
    switch event.role {
    case .agent, .server:
      if let owner = member(ofSource: event.source) { return copiedRuns.author(of: event) ?? owner }
      let named = event.role == .agent ? event[.name].flatMap { canonical($0) } : nil
      return named ?? shared[event.source]?.member(at: event.arrival)
    case .runtime where event[.name] == "host" && event.outer == nil && event[.process] == nil:
      // journalctl's `-- Boot … --` names no host, so it counts only in the journal of a single host.
      let hosts = sources.filter { $0.framing.isOfHost && $0.path == sources[event.source]?.path }
      return hosts.isEmpty ? member(ofSource: event.source) : hosts.only.flatMap { canonical($0.name) }
    case .runtime:
      // A line of systemd or of the kernel belongs to the node in whose log it is, unless it is about another program.
      let isOwn = event.unit.map { ServiceName($0).mayRunServer } ?? true
      return event[.name].flatMap { canonicalContainer($0) } ?? (isOwn ? member(ofSource: event.source) : nil)
    case .operation:
      return event[.member].flatMap { canonical($0) }
    case .proxy, .pooler, .dcs, .client:
      return nil
    }
  }

  /// Whether only a heading such as "On the standby:" names a member, so that no tool knows it by that name.
  package func isNamedByRole(_ member: String) -> Bool {
    ["standby", "replica", "secondary", "slave", "follower"].contains(member)
      && source(of: member).flatMap { sources[$0] }?.framing == .plain
  }

  /// Whether only its place among other lines suggests who wrote a line.
  func isWriterGuessed(of event: Event) -> Bool {
    sources[event.source]?.isNamedByPrefix == false && shared[event.source]?.isMixed != true
      || event.stamp == nil && member(on: event) == nil
  }

  /// The member that has this name or alias.
  public func canonical(_ name: String) -> String? { memberOfAlias[name] }

  /// The member in a container, by the container's name or by the service in `project-service-1`.
  func canonicalContainer(_ name: String) -> String? {
    if let member = memberOfAlias[name] { return member }
    let parts = name.split { $0 == "-" || $0 == "_" }.map(String.init)
    guard let last = parts.last, Int(last) != nil, parts.count >= 2 else { return nil }
    return memberOfAlias[parts.dropLast().joined(separator: "-")] ?? memberOfAlias[parts[parts.count - 2]]
  }

  /// Every other name of a member, sorted.
  public func aliases(of member: String) -> [String] {
    aliasesOfMember[member, default: []].subtracting([member]).sorted()
  }

  /// The member whose agent or server writes to a source, or nil.
  public func member(ofSource source: SourceID) -> String? { ownerOfSource[source] ?? nil }

  /// The member whose main source this is; if a member has several, the first one is.
  public func member(lookedForIn source: SourceID) -> String? {
    member(ofSource: source).flatMap { canonical($0) == $0 && self.source(of: $0) == source ? $0 : nil }
  }

  /// The source that the member's agent shares with other agents, so that not every line has an owner.
  func sharedSource(of member: String) -> SourceID? { firstSharedOfMember[member] }

  /// Whether only some of the member's lines can be told from those of others.
  public func isMixed(_ member: String) -> Bool { mixed.contains(member) }

  /// The members whose agents share a source, in the order in which they first appear.
  public func members(sharing source: SourceID) -> [String] {
    guard let sharing = shared[source]?.members else { return [] }
    return members.filter { sharing.contains($0) && sharedSource(of: $0) == source }
  }

  /// The source with the lines of the member's agent or server.
  public func source(of member: String) -> SourceID? { sourceOfOwner[member] }
}

// MARK: - Building

extension MemberDirectory {
  /// A source belongs to the member that its agent names; a source with several agents belongs to none.
  private mutating func nameSources(by contents: [SourceContent], _ events: [TimedEvent]) {
    var ownerOfName: [String: String] = [:]
    var sharedLines: [SourceID: [TimedEvent]] = [:]
    for (index, content) in contents.enumerated() where !content.names.isEmpty {
      ownerOfSource[index] = content.name
      if content.name == nil { sharedLines[SourceID(index)] = [] }
      if let name = sources[SourceID(index)]?.name, ownerOfName[name] == nil { ownerOfName[name] = content.name }
    }
    if !sharedLines.isEmpty {
      for line in events { sharedLines[line.event.source]?.append(line) }
      shared = sharedLines.mapValues(SharedSource.init)
    }
    var nameless: [Int] = []
    let isOneFile = sources.allSatisfy { $0.input == sources[0].input }
    let hasUnnamed = contents.contains { $0.names.isEmpty && $0.hasServerLines }
    let known = hasUnnamed ? Self.namesOfNodes(in: events) : []
    // Beside the container `shop-db2` of db2, `shop-db1` is db1's, but `test-db1` is another server.
    if let model = sources.indices.first(where: { sources[$0].isNamedByPrefix && contents[$0].name != nil }) {
      for member in known.subtracting(contents.flatMap(\.names)) {
        let name = MemberPlace.renamed(sources[model].name, from: contents[model].name, to: member)
        if let name, ownerOfName[name] == nil, !known.contains(name) { ownerOfName[name] = member }
      }
    }
    // If no agent prints its own name, `shop-db1` is the container of the member that other agents call db1.
    let areAgentsNameless = contents.allSatisfy(\.names.isEmpty)
    for member in areAgentsNameless && known.count < Self.most ? known : [] {
      let names = sources.indices.filter {
        contents[$0].hasAgentLines && ("-" + sources[$0].name).hasSuffix("-" + member)
      }
      .map { sources[$0].name }
      if let name = names.distinct.only, !known.contains(name), member.count > (ownerOfName[name]?.count ?? 0) {
        ownerOfName[name] = member
      }
    }
    ownerOfName.merge(containersOfAgents(by: contents)) { own, _ in own }
    for (index, source) in sources.enumerated() where contents[index].names.isEmpty && contents[index].hasServerLines {
      // `pg1/patroni.log` and `pg1/postgresql.log` have the same source name, and the agent's log names the member.
      ownerOfSource[index] = ownerOfName[source.name] ?? source.nodeName(isAlone: isOneFile, known: known)
      if ownerOfSource[index] == nil { nameless.append(index) }
    }
    assignByFolder(nameless, by: contents, isOneFile: isOneFile)
    assignByPromotion(events, by: contents, known: known)
    assignByListing(events, by: contents)
    for (id, source) in shared.sorted(by: { $0.key < $1.key }) {
      for member in source.members where firstSharedOfMember[member] == nil {
        add(member)
        firstSharedOfMember[member] = id
      }
      if source.isMixed { mixed.formUnion(source.members) }
    }
    for (index, owner) in ownerOfSource.enumerated() {
      guard let owner else { continue }
      add(owner)
      guard canonical(owner) != nil else {
        ownerOfSource[index] = nil
        continue
      }
      if sourceOfOwner[owner] == nil { sourceOfOwner[owner] = SourceID(index) }
      if index < sources.count, sources[index].isNamedByPrefix { add(alias: sources[index].name, of: owner) }
    }
  }

  /// By container, the member whose Patroni logs into a file while its PostgreSQL logs there.
  private func containersOfAgents(by contents: [SourceContent]) -> [String: String] {
    let named = sources.indices.filter { contents[$0].name != nil }
    guard !named.contains(where: { sources[$0].isNamedByPrefix }), named.count < Self.most else { return [:] }
    let agents = named.compactMap { contents[$0].name }.distinct
    let unnamed = sources.indices.filter { sources[$0].isOfCompose && !contents[$0].hasAgentLines }
    // A container whose programs all log into files may have too few lines to show a server, unlike its siblings.
    let stems = Set(unnamed.filter { contents[$0].hasServerLines }.map { sources[$0].name.filter { !$0.isNumber } })
    let containers = unnamed.map { sources[$0].name }.filter { stems.contains($0.filter { !$0.isNumber }) }.distinct
    // Compose appends `-1` to the only container of each service.
    let areServices = containers.allSatisfy { $0.hasSuffix("-1") }
    func number(ofContainer name: String) -> Int? { Self.number(areServices ? String(name.dropLast(2)) : name) }
    let numbers = Set(agents.compactMap(Self.number))
    let areNumberedAlike =
      agents.count > 1 && numbers.count == agents.count && containers.count == agents.count
      && numbers == Set(containers.compactMap(number(ofContainer:)))
    return containers.reduce(into: [:]) { owners, container in
      owners[container] =
        agents.filter { container.isContainer(ofSource: $0) || container.isContainer(ofSource: $0 + "-1") }.only
        ?? agents.first { areNumberedAlike && Self.number($0) == number(ofContainer: container) }
    }
  }

  private static func number(_ name: String) -> Int? {
    name.split { !$0.isNumber }.last { $0.count < 4 }.flatMap { Int($0) }
  }

  /// What lines of agents and tools call the nodes.
  private static func namesOfNodes(in events: [TimedEvent]) -> Set<String> {
    var names: Set<String> = []
    for event in events.lazy.map(\.event) where event.role == .agent || event.role == .operation {
      for field in [Field.leader, .candidate, .member, .name] {
        if let name = event[field], !name.isEmpty { names.insert(name) }
      }
    }
    return names
  }

  /// Assigns a server's log without a node name to the agent whose log is closest in the file system, if that is
  /// unambiguous.
  private mutating func assignByFolder(_ nameless: [Int], by contents: [SourceContent], isOneFile: Bool) {
    guard !nameless.isEmpty else { return }
    let agents = sources.indices.filter { contents[$0].name != nil }
    var ownersBelow: [[Substring]: Set<String>] = [:]
    for agent in agents {
      guard let owner = ownerOfSource[agent] else { continue }
      for folder in Self.folders(above: sources[agent].path) { ownersBelow[folder, default: []].insert(owner) }
    }
    let nearest = nameless.map { index in
      Self.folders(above: sources[index].path).compactMap { ownersBelow[$0] }.last?.only
    }
    let claims = nearest.reduce(into: [String: Int]()) { if let owner = $1 { $0[owner, default: 0] += 1 } }
    for (index, owner) in zip(nameless, nearest) {
      let isOnlyServer = nameless.count == 1 && (agents.isEmpty || isOneFile)
      let unambiguous = owner.flatMap { claims[$0] == 1 ? $0 : nil }
      ownerOfSource[index] = unambiguous ?? (isOnlyServer ? Unnamed.server : sources[index].name)
    }
  }

  /// A server that is promoted at the moment when an agent takes the lock is that agent's, whatever its file is called.
  ///
  /// If that leaves one such log and one agent without a server, they belong together, too.
  private mutating func assignByPromotion(_ events: [TimedEvent], by contents: [SourceContent], known: Set<String>) {
    // A collector's prefix identifies a server; a heading or a prompt in pasted text is only an informal label.
    let unnamed = sources.indices.filter {
      !contents[$0].hasAgentLines && (!sources[$0].isNamedByPrefix || sources[$0].framing == .plain)
    }
    var logs = Set(unnamed.filter { ownerOfSource[$0].map { !known.contains($0) } ?? false })
    guard !logs.isEmpty else { return }
    let served = events.lazy.filter { $0.event.role == .server && $0.event.isRecord }.map(\.event.source.index)
    var agents = Set(contents.compactMap(\.name)).subtracting(Set(served).compactMap { ownerOfSource[$0] })
    let (count, locks) = (logs.count, events.filter { $0.event.kind == .leaderAcquired })
    for request in events where request.event.kind == .promotionRequested && logs.contains(request.event.source.index) {
      let near = locks[locks.partitioningIndex { $0.at >= request.at - Slack.stamp }...].prefix {
        $0.at <= request.at + Slack.stamp
      }
      guard let owner = near.only.flatMap({ member(ofSource: $0.event.source) }), agents.remove(owner) != nil else {
        continue
      }
      ownerOfSource[request.event.source.index] = owner
      logs.remove(request.event.source.index)
    }
    if logs.count < count, let log = logs.only, let owner = agents.only { ownerOfSource[log] = owner }
  }

  /// Gives logs without a member's name the names of a listing.
  private mutating func assignByListing(_ events: [TimedEvent], by contents: [SourceContent]) {
    let logs = Set(ownerOfSource.indices.compactMap { contents[$0].names.isEmpty ? ownerOfSource[$0] : nil })
      .subtracting(contents.flatMap(\.names))
    guard !logs.isEmpty, events.contains(where: { $0.event.kind == .clusterMemberListed }) else { return }
    let listed = ListedNodes(events, logs: logs) { event in
      event.role == .server || event.role == .agent ? member(ofSource: event.source) : nil
    }
    for (index, owner) in ownerOfSource.enumerated() {
      if let owner, let member = listed.memberOfLog[owner] { ownerOfSource[index] = member }
    }
    for (log, member) in listed.memberOfLog.sorted(by: { $0.key < $1.key }) where Unnamed.name(log) != nil {
      add(member)
      add(alias: log, of: member)
    }
  }

  /// The folders that a path leads through, from the empty one to its own.
  private static func folders(above path: String) -> [[Substring]] {
    let parts = path.split(separator: "/", omittingEmptySubsequences: false)
    return parts.indices.map { Array(parts[..<$0]) }
  }

  /// Takes the configuration that names one of the members, or the only one if no names contradict it.
  private mutating func adopt(_ all: [ConfiguredCluster], hasAgentNames: Bool) {
    let named = all.filter { $0.hosts.keys.contains(where: members.contains) }
    let uncontradicted = all.only.flatMap { $0.hosts.isEmpty || !hasAgentNames ? $0 : nil }
    configuration = named.only ?? uncontradicted ?? configuration
    let owners = configuration.hosts.flatMap { member, hosts in hosts.distinct.map { (host: $0, member: member) } }
    // Several members on one host cannot be told apart by it.
    for (host, member) in owners where members.contains(member) && owners.count(where: { $0.host == host }) == 1 {
      add(alias: host, of: member)
    }
  }

  /// Adds members that only other members mention.
  private mutating func addMentionedMembers(in events: [TimedEvent]) {
    let naming: [EventKind] = [
      .agentHeartbeat, .agentLockOwner, .candidatePeerAnswered, .candidatePeerUnreachable, .candidatePeerRefused,
      .clusterMemberListed, .operatorRequested, .operatorProceeding, .cloneStarted, .cloneFailed, .rewindFailed,
    ]
    for event in events.of(naming) {
      // A standby cluster rewinds from `remote_member:UUID`.
      if event.kind == .rewindFailed, event[.leader]?.contains(":") != false { continue }
      // A copy may come from a server that is no member.
      let isCopy = event.kind == .cloneStarted || event.kind == .cloneFailed
      for field in isCopy ? [.leader] : [Field.leader, .candidate, .member, .name] {
        if let name = event[field], !name.isEmpty, name != "None" { add(name) }
      }
    }
  }

  /// Without lines of an agent, the host that a standby replicates from is the only name of its primary.
  private mutating func addUpstreams(in events: [TimedEvent]) {
    for event in events.of([.replicationConnectFailed]) {
      guard let host = event[.host], canonical(host) == nil, host.contains(where: \.isLetter), !host.contains(":")
      else { continue }
      if let container = members.filter({ $0.isContainer(ofSource: host) || $0 == host + "-1" }).only {
        add(alias: host, of: container)
      } else {
        add(host)
      }
    }
  }

  private mutating func collectAliases(from events: [TimedEvent]) {
    let naming: [EventKind] = [.candidatePeerAnswered, .candidatePeerUnreachable, .clusterMemberListed]
    for event in events.of(naming + [.replicationConnectFailed]) {
      let (name, alias): (Field, Field) = event.kind == .replicationConnectFailed ? (.host, .address) : (.member, .host)
      if let member = event[name].flatMap({ canonical($0) }), let other = event[alias] { add(alias: other, of: member) }
    }
  }

  /// Learns the names that the cluster's own backends give to its members.
  ///
  /// A further server for writes is a member, too, if the proxy uses the members' own names or no other line has any.
  mutating func addServers(of backends: [Backend]) {
    let (isAlone, named) = (members.isEmpty, Set(members))
    for backend in backends where ServiceName(backend.name).use != .reads {
      let checked: [String] = backend.checks.compactMap { $0.event[.server] }.distinct
      guard isAlone || checked.contains(where: named.contains) else { continue }
      for server in checked { add(server) }
    }
    let servers: [String] = backends.flatMap(\.servers).distinct
    let isByNumber: Bool = servers.allSatisfy { member(proxiedAs: $0) == nil } && areNumberedAlike(servers)
    for backend in backends {
      for server in backend.servers {
        let numbered: String? = isByNumber ? members.first { Self.number($0) == Self.number(server) } : nil
        guard let member = member(proxiedAs: server) ?? numbered else { continue }
        add(alias: "\(backend.name)/\(server)", of: member)
        add(alias: server, of: member)
      }
    }
  }

  /// The member that a proxy knows by this name.
  func member(proxiedAs server: String) -> String? { canonical(server) ?? memberNamed(within: server) }

  /// The member that a proxy's line is about.
  func member(checkedIn line: Event) -> String? {
    line[.server].flatMap { canonical("\(line[.backend] ?? "")/\($0)") ?? canonical($0) }
  }

  /// Whether servers have just the members' numbers, such as `db1` and `db2` beside `pg1` and `pg2`.
  func areNumberedAlike(_ servers: [String]) -> Bool {
    let numbers = Set(members.map(Self.number))
    return members.count > 1 && numbers.count == members.count && !numbers.contains(nil)
      && servers.count == members.count && Set(servers.map(Self.number)) == numbers
  }

  /// The only member whose name is a part of a server's name, such as `pg-1` in `postgresql_pg-1_5432`.
  private func memberNamed(within server: String) -> String? {
    func words(_ name: String) -> [Substring] { name.split { !($0.isLetter || $0.isNumber) } }
    // Compose appends `-1` to the only container of each service.
    let areServices = members.count > 1 && members.allSatisfy { $0.hasSuffix("-1") }
    let whole = words(server)
    let named = members.map { (member: $0, words: Array(words($0).dropLast(areServices ? 1 : 0))) }
      .filter { !$0.words.isEmpty && whole.contains($0.words) }
    // `db` is only a part of `db-2`.
    let longest = named.filter { one in
      !named.contains { $0.words.count > one.words.count && $0.words.contains(one.words) }
    }
    return longest.only?.member
  }

  /// Adds a member unless its name is already known.
  private mutating func add(_ member: String) {
    guard memberOfAlias[member] == nil, members.count < Self.most else { return }
    members.append(member)
    memberOfAlias[member] = member
  }

  private mutating func add(alias: String, of member: String) {
    guard memberOfAlias[alias] == nil || memberOfAlias[alias] == member else { return }
    memberOfAlias[alias] = member
    aliasesOfMember[member, default: []].insert(alias)
  }
}
