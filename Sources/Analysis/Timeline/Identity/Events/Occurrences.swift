import Algorithms
package import Model

/// All occurrences in time order, indexed by kind and member so that queries are fast.
struct Occurrences: Sendable {
  private let every: OccurrenceIndex
  private let ofMember: [String: OccurrenceIndex]

  init(_ events: [TimedEvent], directory: MemberDirectory) {
    let events = Self.withLogicalConsumersMarked(
      Self.withoutCachedHeartbeats(Self.withoutCaughtStartFailures(events))
    )
    let byPlace = events.indices.map { events[$0].event.role.isOnNode ? directory.member(on: events[$0].event) : nil }
    let members = StandbyLines(events, members: byPlace, directory: directory).members
    let log = OccurrenceLog(events, members: members)
    var every = OccurrenceIndex()
    var ofMember: [String: OccurrenceIndex] = [:]
    for index in events.indices {
      let occurrence = Occurrence(index, in: log)
      every.add(occurrence)
      if let member = members[index] { ofMember[member, default: OccurrenceIndex()].add(occurrence) }
    }
    (self.every, self.ofMember) = (every, ofMember)
  }

  /// Drops failed starts whose exception the agent caught and logged, as in a reload; the agent keeps running then.
  private static func withoutCaughtStartFailures(_ events: [TimedEvent]) -> [TimedEvent] {
    let logged = Set(events.of([.faultConfiguration]).filter { $0.level == .error }.map { [$0.source.index, $0.line] })
    guard !logged.isEmpty else { return events }
    return events.filter { line in
      line.event.kind != .agentStartFailed || !logged.contains([line.event.source.index, line.event.record ?? 0])
    }
  }

  /// Drops heartbeats that repeat a cached role while the server rejects connections, as they prove nothing.
  ///
  /// Patroni logs `Failed to determine PostgreSQL state from the connection, falling back to cached role` before them.
  private static func withoutCachedHeartbeats(_ events: [TimedEvent]) -> [TimedEvent] {
    guard !events.of([.agentServerUnresponsive]).isEmpty else { return events }
    var (rejected, assumed) = (Instant.undated, Instant.undated)
    var member: String?
    return events.filter { line in
      let event = line.event
      switch event.kind {
      case .agentLockOwner: member = event[.name]
      case .serverRefusedSession, .serverProbed: if event.state != .accepting { rejected = line.at }
      case .agentTaskRunning: if event.action == .start { rejected = line.at }
      case .agentServerUnresponsive: if event.reason == .cachedRole { assumed = line.at }
      case .agentHeartbeat:
        let isCached = line.at <= assumed + Slack.step && line.at <= rejected + PatroniDefaults.lateRound
        return !isCached || (event[.name] ?? member) != member
      default: break
      }
      return true
    }
  }

  /// PostgreSQL reports missing WAL for a logical replication consumer in the same words as for a standby.
  private static func withLogicalConsumersMarked(_ events: [TimedEvent]) -> [TimedEvent] {
    let missing = events.indices.filter { events[$0].event.kind == .replicationWALMissing }
    guard !missing.isEmpty else { return events }
    func process(_ line: TimedEvent) -> [Int]? { line.event.processID.map { [line.event.source.index, $0] } }
    let decoding = Dictionary(grouping: events.filter { $0.event.kind == .replicationDecoding }, by: process)
    var events = events
    for index in missing where events[index].event.role == .server {
      let line = events[index]
      let signs = process(line).flatMap { decoding[$0] } ?? []
      let recent = signs.dropFirst(signs.partitioningIndex { $0.at >= line.at - ServerTime.replicationTimeout })
      let isDecoding = recent.first.map { $0.at <= line.at + Slack.stamp }
      // A standby's WAL receiver ends with FATAL, a subscription's worker with ERROR.
      let isLogical = line.event.statedRole == .upstream ? isDecoding == true : line.event.level == .error
      if isLogical { events[index].event = line.event.meaning(.replicationConsumerLost) }
    }
    return events
  }

  var all: [Occurrence] { every.all }

  /// All members with a line, in no order.
  var members: some Sequence<String> { ofMember.keys }

  /// All occurrences of a member, in time order.
  func list(ofMember member: String) -> [Occurrence] { ofMember[member]?.all ?? [] }

  /// The last occurrence of a member that meets a condition.
  func last(of member: String, where condition: (Occurrence) -> Bool) -> Occurrence? {
    ofMember[member]?.all.last(where: condition)
  }

  /// The occurrences of some kinds, of one member if one is named, in a window if one is given, in time order.
  func of(_ kinds: EventKind..., member: String? = nil, in window: Window? = nil) -> [Occurrence] {
    of(kinds, member: member, in: window)
  }

  /// The occurrences of some kinds, of one member if one is named, in a window if one is given, in time order.
  func of(_ kinds: [EventKind], member: String? = nil, in window: Window? = nil) -> [Occurrence] {
    let found = each(kinds, member, window)
    return found.count > 1 ? found.joined().sorted { $0.index < $1.index } : Array(found.first ?? [])
  }

  /// The first occurrence of some kinds in a window.
  func first(_ kinds: EventKind..., member: String? = nil, in window: Window? = nil) -> Occurrence? {
    each(kinds, member, window).compactMap { $0.first }.min { $0.index < $1.index }
  }

  /// The last occurrence of some kinds in a window.
  func last(_ kinds: EventKind..., member: String? = nil, in window: Window? = nil) -> Occurrence? {
    last(kinds, member: member, in: window)
  }

  func last(_ kinds: [EventKind], member: String?, in window: Window? = nil) -> Occurrence? {
    each(kinds, member, window).compactMap { $0.last }.max { $0.index < $1.index }
  }

  /// The last occurrence of some kinds up to an instant that meets a condition.
  func last(_ kinds: [EventKind], upTo end: Instant, where condition: (Occurrence) -> Bool) -> Occurrence? {
    each(kinds, nil, .upTo(end)).compactMap { $0.last(where: condition) }.max { $0.index < $1.index }
  }

  func first(_ sign: Sign, member: String?, in window: Window?) -> Occurrence? {
    each(sign.kinds, member, window).compactMap { $0.first(where: sign.fits) }.min { $0.index < $1.index }
  }

  func last(_ sign: Sign, member: String?, in window: Window?) -> Occurrence? {
    each(sign.kinds, member, window).compactMap { $0.last(where: sign.fits) }.max { $0.index < $1.index }
  }

  /// Whether any of the kinds occurs in a window.
  func contains(_ kinds: EventKind..., member: String? = nil, in window: Window? = nil) -> Bool {
    contains(kinds, member: member, in: window)
  }

  func contains(_ kinds: [EventKind], member: String?, in window: Window?) -> Bool {
    !each(kinds, member, window).isEmpty
  }

  /// The occurrences of each kind that has any; most have none, which takes no allocation.
  private func each(_ kinds: [EventKind], _ member: String?, _ window: Window?) -> [ArraySlice<Occurrence>] {
    guard let lines = member.map({ ofMember[$0] }) ?? every else { return [] }
    var found: [ArraySlice<Occurrence>] = []
    for kind in kinds where !lines[kind].isEmpty {
      let inside = window.map(lines[kind].within) ?? lines[kind][...]
      if !inside.isEmpty { found.append(inside) }
    }
    return found
  }
}

extension ComponentRole {
  /// Whether its lines may be about a member's node.
  package var isOnNode: Bool { self == .agent || self == .server || self == .runtime || self == .operation }
}

/// Some occurrences in time order, all and by kind.
private struct OccurrenceIndex: Sendable {
  private(set) var all: [Occurrence] = []
  private var ofKind = [[Occurrence]](repeating: [], count: EventKind.count)

  mutating func add(_ occurrence: Occurrence) {
    all.append(occurrence)
    ofKind[occurrence.kind.number].append(occurrence)
  }

  subscript(kind: EventKind) -> [Occurrence] { ofKind[kind.number] }
}

extension Occurrences {
  /// The first value of a setting that Patroni states, in seconds.
  func stated(_ trait: Trait) -> (value: Int, by: Occurrence)? {
    of(.faultConfiguration).lazy.compactMap { line in
      line.value(of: trait).flatMap { Int($0) }.map { (value: $0, by: line) }
    }
    .first { (1...1_000_000).contains($0.value) }
  }
}
