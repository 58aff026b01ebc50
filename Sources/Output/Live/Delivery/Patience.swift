import Diagnosis
import Model

/// Holds back an incident's first alert while its trouble may still pass as everyday noise or maintenance.
struct Patience: Sendable {
  private struct Wait {
    /// Nil for an incident of an earlier run.
    var suspected: (kind: IncidentKind, until: Instant)?
    /// The uptime at which the alert is sent, since a log that has fallen silent confirms nothing.
    var deadline: Double
  }

  private var waits: [String: Wait] = [:]

  /// The earliest uptime at which `release` has an alert without a further line.
  var nextDeadline: Double? { waits.values.map(\.deadline).min() }

  /// For an incident that an earlier run held back; the lines since then are read first.
  mutating func resume(_ id: String, uptime: Double) { waits[id] = Wait(deadline: uptime + ClientTime.timeout) }

  /// The notices that receivers get in place of this one.
  ///
  /// `isKnown` is whether they have an open alert on the incident.
  mutating func admit(_ notice: IncidentNotice, isKnown: Bool, in state: LiveState, uptime: Double) -> [IncidentNotice]
  {
    let tracked = notice.incident
    if !isKnown, !tracked.isClosed, keepsWaiting(for: tracked, in: state, uptime: uptime) { return [] }
    guard let wait = waits[tracked.id] else { return [notice] }
    let isOver = tracked.isClosed || tracked.incident.status == .resolved
    let hasPassed = tracked.isWithdrawn || isOver && [nil, tracked.incident.kind].contains(wait.suspected?.kind)
    if hasPassed {
      if tracked.isClosed { waits[tracked.id] = nil }
      return []
    }
    waits[tracked.id] = nil
    var open = tracked
    open.isClosed = false
    guard tracked.isClosed else { return [IncidentNotice(action: .opened, incident: open)] }
    // Its revisions went unused, and each alert needs a key of its own.
    open.revision -= 1
    return [IncidentNotice(action: .opened, incident: open), notice]
  }

  /// The first alerts on the incidents that have outlasted their time, or are no mere suspicions any more.
  mutating func release(in state: LiveState, uptime: Double) -> [IncidentNotice] {
    guard !waits.isEmpty else { return [] }
    let open = state.open.filter { waits[$0.id] != nil && $0.incident.status != .resolved }
    waits = waits.filter { id, wait in wait.deadline > uptime || open.contains { $0.id == id } }
    return open.compactMap { tracked in
      let isResuming = waits[tracked.id].map { $0.suspected == nil && $0.deadline > uptime } ?? false
      if isResuming || keepsWaiting(for: tracked, in: state, uptime: uptime) { return nil }
      waits[tracked.id] = nil
      return IncidentNotice(action: .opened, incident: tracked)
    }
  }

  private mutating func keepsWaiting(for tracked: TrackedIncident, in state: LiveState, uptime: Double) -> Bool {
    guard uptime.isFinite, let until = state.outlook?.suspicions[tracked.incident.id],
      let now = state.report?.input.lastAt
    else { return false }
    var deadline = uptime + until.seconds(since: now)
    // Without new lines, the log's clock stands still.
    if let earlier = waits[tracked.id], earlier.suspected?.until == until { deadline = min(deadline, earlier.deadline) }
    waits[tracked.id] = Wait(suspected: (tracked.incident.kind, until), deadline: deadline)
    return uptime < deadline
  }
}
