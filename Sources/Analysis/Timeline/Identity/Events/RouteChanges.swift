import Model

/// The changes of a write backend's one server that only a proxy without times shows.
struct RouteChanges {
  /// The lines of the last change: the old server fails its check, and the new one passes it, in either order.
  private(set) var last: (down: Event, up: Event)?

  /// Whether the checks show which server is primary.
  private var showsPrimary = false

  /// Finds nothing if a member's own lines show who leads.
  init(in events: [TimedEvent], topology: Topology) {
    let checks = events.lazy.filter { !$0.isPlaced }.map(\.event).filter { line in
      line[.backend] != nil && line[.server] != nil && !topology.servesReads(line[.backend])
    }
    guard Set(checks.map(\.source)).count == 1,
      events.of([.agentHeartbeat, .leaderAcquired, .timelineSelected]).isEmpty
    else { return }
    showsPrimary = checks.contains(where: \.confirmsRole)
    // Of `pg_5000` and `pg_5001`, the names do not show which is for writes.
    if Set(checks.map { $0[.backend] }).count == 1 { last = Self.lastChange(in: Array(checks)) }
  }

  /// pg_ctl prints no time with `server promoting`, and the line before it may be hours old.
  func removeUndatedPromotions(from events: inout [TimedEvent]) {
    guard showsPrimary else { return }
    events.removeAll { $0.event.kind == .promotionRequested && $0.event.stamp == nil && $0.event.outer == nil }
  }

  private static func lastChange(in checks: [Event]) -> (down: Event, up: Event)? {
    // HAProxy starts with all servers UP, so the primary is the server that passed a check, or the last one left.
    var (primary, lost): (String?, Event?)
    var hasOnlyDenials = true
    var overtaken: (server: String, by: Event)?
    var change: (down: Event, up: Event)?
    for line in checks {
      if line.confirmsRole {
        if let down = lost.take() {
          if down[.server] != line[.server] { change = (down, line) }
        } else if let primary, primary != line[.server] {
          overtaken = (primary, line)
        }
        primary = line[.server]
      } else if line.kind == .proxyServerDown {
        if let old = overtaken, old.server == line[.server], line.fields.integer(.active) == 1 {
          (change, overtaken) = ((line, old.by), nil)
        }
        let isLeftOver = primary == nil && !line.deniesRole && hasOnlyDenials
        if line.emptiesBackend, line[.server] == primary || isLeftOver { lost = lost ?? line }
        hasOnlyDenials = hasOnlyDenials && line.deniesRole
      }
    }
    return change
  }
}
