import Model

/// Finds the lines of other services in a log of many containers or hosts: another PostgreSQL, or a Python program.
///
/// A member whose Patroni is dead looks like such a service, so any tie to the cluster keeps a source's lines.
enum ForeignServices {
  /// The events without those of such services, and the names of the services that lost events.
  static func removed(from events: [TimedEvent], sources: [Source]) -> (events: [TimedEvent], names: [String]) {
    guard sources.count > 2 else { return (events, []) }
    let beats = events.of([.agentHeartbeat]).filter { $0.component.name == ClusterManager.patroni.component }
    let members = Set(beats.map(\.source)).compactMap { sources[$0] }
    // A different name marks a foreign service only if the names of all members begin alike.
    guard members.count > 1, let stem = Set(members.map { $0.name.prefix(while: \.isLetter) }).only, stem.count > 1
    else { return (events, []) }
    func isNamedDifferently(_ source: Source) -> Bool {
      source.isNamedByPrefix && !source.name.hasPrefix(stem) && members.contains { $0.input == source.input }
    }
    var foreign = Set(sources.indices.filter { isNamedDifferently(sources[$0]) })
    let suspects = events.indices.filter { index in
      let (role, source) = (events[index].event.role, events[index].event.source)
      return (role == .server || role == .agent) && foreign.contains(source.index) && mayBeForeign(events[index].event)
    }
    foreign.formIntersection(suspects.map { events[$0].event.source.index })
    for index in events.indices where !foreign.isEmpty {
      let line = events[index].event
      if showsMember(line) { foreign.remove(line.source.index) }
      // The runtime names every container.
      guard line.role != .runtime, !foreign.contains(line.source.index) else { continue }
      for name in namingFields.compactMap({ line[$0] }) {
        foreign = foreign.filter { !isSame(name, as: sources[$0].name) }
      }
    }
    let lines = Set(suspects.filter { foreign.contains(events[$0].event.source.index) })
    guard !lines.isEmpty else { return (events, []) }
    return (events.indices.filter { !lines.contains($0) }.map { events[$0] }, foreign.sorted().map { sources[$0].name })
  }

  private static let namingFields: [Field] = [.leader, .candidate, .member, .name, .host, .server]

  /// A server's own record, or the last line of a traceback; a server's message without a time is a client's quote.
  private static func mayBeForeign(_ line: Event) -> Bool {
    line.role == .server ? line.isRecord : line.kind.rawValue.hasPrefix("fault.")
  }

  /// Whether only a node of a cluster, or a copy of one, logs this.
  private static func showsMember(_ line: Event) -> Bool {
    guard line.role == .server else { return line.role == .agent && line.isRecord }
    let kinds: [EventKind] = [.recoveryStandbyEntered, .serverReadyReadOnly, .promotionRequested, .timelineSelected]
    return kinds.contains(line.kind) || line.reason == .backup || line.kind.rawValue.hasPrefix("replication.")
  }

  /// A container's name has more parts than its member's, and so has a host's full name.
  private static func isSame(_ name: String, as source: String) -> Bool {
    !name.isEmpty && (source.contains(name) || name.contains(source))
  }
}
