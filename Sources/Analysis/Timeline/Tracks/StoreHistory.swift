import Algorithms
public import Model

/// The state of the DCS over time, as its clients and its own members saw it.
public struct StoreHistory: Sendable {
  /// A span in which a member's agent could not use the DCS, with the first line that shows it.
  public typealias Unreachable = (member: String, window: Window, by: Occurrence)

  public let unreachable: [Unreachable]
  /// Spans in which the DCS itself had no leader or no quorum.
  public let withoutQuorum: [(window: Window, by: Occurrence)]
  /// Sources with the logs of DCS members.
  public let storeSources: Set<SourceID>
  /// In time order.
  package let absences: [LostStoreMember]
  let members: DCSMembers
  /// The line that shows that the DCS has only one member, if no later line says otherwise.
  public let singleMember: Occurrence?
  /// The names in the DCS's own lines, such as `etcd` or `consul`; empty without such lines.
  public let names: Set<String>
  /// The name in the first of these lines; nil without such lines.
  public let name: String?
  /// The kind of DCS that the agents' lines show, such as `etcd`, `consul` or `kubernetes`.
  public let nameByAgents: String?

  init(
    _ occurrences: Occurrences,
    contents: [SourceContent],
    sources: [Source],
    directory: MemberDirectory,
    timing: Timing,
    _ implications: Implications
  ) {
    storeSources = Set(contents.indices.filter { !contents[$0].stores.isEmpty }.map { SourceID($0) })
    let unreachable = Self.unreachableSpans(occurrences, timing, implications)
    self.unreachable = unreachable
    let lines = storeSources.isEmpty ? [] : occurrences.all.filter { $0.role == .dcs }
    let logs = Dictionary(grouping: lines) { sources[$0.source]?.name ?? "" }
    let witnesses = StoreWitnesses(occurrences, logs: logs, directory: directory)
    func loss(_ line: Occurrence) -> LostStoreMember {
      LostStoreMember(line, occurrences, sources: sources, logs: logs, names: witnesses.names, unreachable: unreachable)
    }
    let reported = Self.losses(occurrences, storeSources: storeSources, sources: sources).map(loss)
    let witnessed = witnesses.losses.map(loss).filter { loss in
      !reported.contains { other in
        if other.name == loss.name, other.window.contains(loss.by.at) { return true }
        let isOtherMember = other.name != loss.name && logs[loss.name] != nil && logs[other.name] != nil
        return !isOtherMember && abs(other.by.at.seconds(since: loss.by.at)) <= StoreTime.lossNoticed
      }
    }
    absences = (reported + witnessed).sorted { $0.by.index < $1.by.index }
    members = DCSMembers(logs: logs, losses: absences)
    singleMember = Self.singleMember(occurrences, storeSources: storeSources)
    let size = singleMember == nil ? max(3, logs.count, witnesses.peerCount) : 1
    withoutQuorum = Self.withoutQuorum(occurrences, lacking: members.withoutMajority(of: size), unreachable)
    names = contents.reduce(into: Set()) { $0.formUnion($1.stores) }
    name = names.isEmpty ? nil : occurrences.all.first { $0.role == .dcs }?.component.name
    nameByAgents = Self.name(in: occurrences.of(.dcsUnreachable, .dcsReconnected, .dcsLeaseLost))
  }

  /// The store after which a lost container or unit is named.
  package var nameByLosses: String? {
    ["etcd", "consul", "zookeeper"].first { program in
      absences.contains { ($0.by[.name] ?? $0.name).lowercased().contains(program) }
    }
  }

  /// The store that a parser names, else the only one that the first lines mention, else the one that a port suggests.
  private static func name(in lines: [Occurrence]) -> String? {
    // Patroni words a failed request to etcd and to Kubernetes alike, so the parser goes by the port.
    if let named = lines.last(where: { $0[.store] != nil && $0[.port] == nil }) { return named[.store] }
    let names: [Trait: String] = [
      .mentionsEtcd: "etcd", .mentionsConsul: "consul", .mentionsZookeeper: "zookeeper",
      .mentionsKubernetes: "kubernetes",
    ]
    let first = lines.prefix(20) + lines.filter { $0.kind == .dcsReconnected }.prefix(1)
    let mentioned = names.filter { trait, _ in first.contains { $0.shows(trait) } }
    let byPort = lines.last { $0[.store] != nil }?[.store]
    if let name = mentioned.only?.value ?? byPort { return name }
    // The Kubernetes API passes on the errors of its own etcd, so these count last.
    return mentioned.isEmpty && first.contains { $0.shows(.storeAnswered) } ? "etcd" : nil
  }

  /// The first line about each loss of a member.
  public var memberLosses: [Occurrence] { absences.map(\.by) }

  /// The members that were lost and did not come back.
  public var lostMembers: [LostStoreMember] { absences.filter { $0.back == nil && $0.isNamed }.uniqued(on: \.name) }

  /// The first start of each member in a time.
  package func memberStarts(in window: Window) -> [(name: String, by: Occurrence?)] {
    members.tracks.sorted { $0.key < $1.key }.compactMap { name, spans in
      spans.within(window).first { $0.state == .starting }.map { (name, $0.began) }
    }
  }

  /// The names of the members that these lines show lost; nil unless each has one.
  package func names(lostBy lines: [Occurrence]) -> [String]? {
    let lost = absences.filter { lines.contains($0.by) }
    return lost.allSatisfy(\.isNamed) ? lost.map(\.name).distinct : nil
  }

  /// Members of the DCS that were lost during a window or up to a minute before it.
  public func losses(around window: Window) -> [Occurrence] {
    let wide = Window(from: window.from - StoreTime.aftermath, to: window.to)
    return memberLosses.filter { wide.contains($0.at) }
  }

  /// The other members that were lost within a minute after this one, and before its return.
  package func losses(joining loss: Occurrence) -> [Occurrence] {
    guard let place = absences.firstIndex(where: { $0.by == loss }) else { return [] }
    let first: LostStoreMember = absences[place]
    let others: [LostStoreMember] = absences[(place + 1)...].filter { other in
      other.name != first.name && other.by.at <= loss.at + StoreTime.aftermath
        && other.by.index < first.back?.index ?? .max
    }
    return others.uniqued(on: \.name).map(\.by)
  }

  /// The ends of a container, its unit and its process count as one loss.
  private static func losses(_ occurrences: Occurrences, storeSources: Set<SourceID>, sources: [Source]) -> [Occurrence]
  {
    let names = Set(storeSources.compactMap { sources[$0]?.name })
    var last: [String: Instant] = [:]
    return occurrences.of(.runtimeExited, .runtimeStateChanged, .dcsStopping, .faultOther).filter { loss in
      if loss.kind == .faultOther, !loss.endsDCSMember { return false }
      let host = sources[loss.source]?.name ?? ""
      let name = loss[.name] ?? host
      if loss.kind == .runtimeStateChanged, loss.state != .stopped { return false }
      guard loss.endsDCSMember || names.contains(name) || ServiceName(name).isStore else { return false }
      let key = storePrograms.contains(name) ? host : name
      defer { last[key] = loss.at }
      return last[key].map { loss.at.seconds(since: $0) > StoreTime.lossNoticed } ?? true
    }
  }

  private static let storePrograms: Set<String> = ["etcd", "consul", "zookeeper"]

  /// Nil unless the last printed list of members has one entry, and no other member is in the log.
  private static func singleMember(_ occurrences: Occurrences, storeSources: Set<SourceID>) -> Occurrence? {
    guard storeSources.count == 1, !occurrences.contains(.dcsPeerLost, .dcsPeerRestored) else { return nil }
    guard let reported = occurrences.of(.dcsMemberChanged).last, reported.action == .voters,
      let members = reported[.members]
    else { return nil }
    return members.split { $0 == " " || $0 == "," }.count == 1 ? reported : nil
  }

  /// The spans of one member that overlap a window.
  public func unreachable(for member: String, in window: Window) -> [Unreachable] {
    unreachable.filter { $0.member == member && $0.window.overlaps(window) }
  }

  /// Joins a member's failures into one span, which ends with the next line that shows a successful use of the DCS.
  private static func unreachableSpans(_ occurrences: Occurrences, _ timing: Timing, _ implications: Implications)
    -> [Unreachable]
  {
    var spans: [Unreachable] = []
    var open: [String: Int] = [:]
    var holder: String?
    let kinds: [EventKind] = [
      .dcsUnreachable, .leaderRenewFailed, .dcsFailsafe, .dcsReconnected, .agentHeartbeat, .leaderDemoting,
      .leaderRenewed, .leaderAcquired, .faultSystemIDMismatch,
    ]
    for occurrence in occurrences.of(kinds) {
      guard let member = occurrence.member else { continue }
      if occurrence.kind == .leaderAcquired { holder = member }
      // A renewal that fails because another member holds the lock shows a working DCS.
      if occurrence.kind == .leaderRenewFailed, let holder, holder != member { continue }
      if open[member] == nil, LostLock(at: occurrence, in: occurrences, timing: timing) != nil { continue }
      switch occurrence.kind {
      // A server compares its data with another server's, an agent with the record in the DCS.
      case .faultSystemIDMismatch where occurrence.role != .agent: continue
      // A demotion shows a renewed lock only if the line names the leader's action.
      case .leaderDemoting where occurrence.action == nil: continue
      case .dcsUnreachable, .leaderRenewFailed, .dcsFailsafe:
        if let index = open[member] {
          spans[index].window.to = occurrence.at
        } else {
          open[member] = spans.count
          spans.append((member, Window(from: occurrence.at, to: occurrence.at), occurrence))
        }
      default:
        guard !open.isEmpty, let index = open[member] else { continue }
        spans[index].window.to = occurrence.at
        if occurrence.kind != .dcsReconnected { open[member] = nil }
      }
    }
    for (member, index) in open
    where implications.rows[member] == nil && !hasStoppedWarning(spans[index], occurrences, timing)
      && !hasSwitchedServer(spans[index], occurrences, timing)
    {
      spans[index].window.to = nil
    }
    return spans
  }

  /// Whether an agent has just switched to another DCS server, after one failed request or the wait at its start.
  private static func hasSwitchedServer(_ span: Unreachable, _ occurrences: Occurrences, _ timing: Timing) -> Bool {
    let kinds: [EventKind] = [.dcsUnreachable, .leaderRenewFailed, .dcsFailsafe, .dcsReconnected]
    let lines = occurrences.of(kinds, member: span.member, in: span.window)
    guard let last = lines.last, last.kind == .dcsReconnected, let end = occurrences.all.last?.at else { return false }
    guard let beat = occurrences.last(.agentHeartbeat, member: span.member) else {
      return occurrences.contains(.bootstrapStarted, in: span.window.widened(bySeconds: timing.round))
    }
    return lines.count == 2 && span.by[.host] != nil && end < beat.at + timing.lateRound
  }

  /// An agent that logs only warnings repeats its failure in every round, and does not say when the DCS is back.
  private static func hasStoppedWarning(_ span: Unreachable, _ occurrences: Occurrences, _ timing: Timing) -> Bool {
    let lines = occurrences.list(ofMember: span.member)
    guard let failure = span.window.to, !lines.contains(where: { $0.role == .agent && $0.isVerbose })
    else { return false }
    return lines.contains { $0.source == span.by.source && $0.at.seconds(since: failure) > timing.ttl }
  }

  /// The losses of quorum that the DCS logs, and the times without a majority in which agents could not use it.
  private static func withoutQuorum(
    _ occurrences: Occurrences,
    lacking: [(window: Window, by: Occurrence)],
    _ unreachable: [Unreachable]
  ) -> [(window: Window, by: Occurrence)] {
    let logged = spansWithoutQuorum(occurrences)
    let counted = lacking.filter { span in
      // The log may not name all members, and a round that succeeds shows that enough of them run.
      let inside = span.window.widened(bySeconds: -StoreTime.lossNoticed)
      guard !occurrences.contains(.agentHeartbeat, in: inside) else { return false }
      let hadWorked = occurrences.contains(.agentHeartbeat, in: .upTo(span.window.from))
      guard hadWorked, unreachable.contains(where: { $0.window.overlaps(span.window) }) else { return false }
      return !logged.contains { $0.window.overlaps(span.window) }
    }
    return (logged + counted).sorted { $0.window.from < $1.window.from }
  }

  private static func spansWithoutQuorum(_ occurrences: Occurrences) -> [(window: Window, by: Occurrence)] {
    var spans: [(window: Window, by: Occurrence)] = []
    for occurrence in occurrences.of(.dcsQuorumLost, .dcsLeaderLost, .dcsTimedOut, .dcsLeaderElected) {
      let isOpen = spans.last.map { $0.window.to == nil } ?? false
      if occurrence.kind == .dcsLeaderElected {
        if isOpen { spans[spans.count - 1].window.to = occurrence.at }
      } else if !isOpen, occurrence.kind != .dcsTimedOut || occurrence.reason == .noLeader {
        spans.append((Window(from: occurrence.at, to: nil), occurrence))
      }
    }
    return spans
  }
}

extension ClusterTracks {
  /// The member's own time without the DCS; if its log is missing, what another member saw.
  public func storeOutage(of member: String, in span: Window) -> (member: String, window: Window, by: Occurrence)? {
    let own = store.unreachable(for: member, in: span).first
    guard own == nil, !log.isHeard(member) else { return own }
    // A member that had been cut off for long says nothing about the leader's contact.
    return store.unreachable.first {
      $0.window.overlaps(span) && $0.window.from > span.from - timing.ttl && !failedOnlyAtHost(of: member, $0)
    }
  }

  /// Whether another agent failed only at the DCS member on this member's host, and then went on.
  package func failedOnlyAtHost(of member: String?, _ cut: StoreHistory.Unreachable) -> Bool {
    guard let member, cut.member != member, cut.window.to != nil else { return false }
    let hosts = log.occurrences.of(.dcsUnreachable, member: cut.member, in: cut.window).compactMap { $0[.host] }
    return !hosts.isEmpty && hosts.allSatisfy { log.directory.canonical($0) == member }
  }

  /// The loss of the DCS member on a database member's host at about an instant: both went with that host.
  package func lostDCSMember(beside member: String, at instant: Instant) -> LostStoreMember? {
    // Without a member's own log, its loss may show only when its lock expires.
    let before = Slack.report + (log.isHeard(member) ? 0 : timing.ttl)
    let near = Window(from: instant - before, to: instant + timing.round + StoreTime.lossNoticed)
    return store.absences.first { near.contains($0.by.at) && log.directory.canonical($0.name) == member }
  }

  /// Whether the log of the DCS covers a span and shows that it kept its leader and its members.
  public func isStoreWell(in span: Window) -> Bool {
    let keptQuorum = !store.withoutQuorum.contains { $0.window.overlaps(span) }
    guard keptQuorum, store.losses(around: span).isEmpty, store.memberStarts(in: span).isEmpty else { return false }
    guard !coverage.routine.isSearchResult, !coverage.hasCut(in: span) else { return false }
    return store.storeSources.contains { source in
      let times = coverage.times(of: source)
      // A log that begins in the trouble, as after --tail, lacks the loss of the leader.
      return (times.first ?? log.lastAt) <= span.from + Horizon.calm && times.contains(where: span.contains)
    }
  }

  public func storeFailure(at loss: Occurrence) -> Occurrence? { log.occurrences.storeFailure(at: loss) }

  /// A sentence that quotes the error with which a lost member of the DCS ended.
  public func lastWords(at loss: Occurrence) -> String? {
    guard let line = storeFailure(at: loss) else { return nil }
    let parts = [line[.text], line[.error]].compactMap(\.self)
    let words = parts.isEmpty ? line.value(of: .storeMessage) ?? line.text : parts.joined(separator: ": ")
    return "The last error of \(line.component.name) was: \(words.prefix(200))."
  }
}
