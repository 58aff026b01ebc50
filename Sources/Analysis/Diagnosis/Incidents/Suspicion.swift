import Model

extension IncidentFacts {
  /// Until when the trouble may still pass as everyday noise or maintenance; nil if it cannot.
  var suspectedUntil: Instant? {
    let end = draft.isClientsOnly ? endOfClientsGrace : endOfRestartGrace
    return end.flatMap { $0 > log.lastAt ? $0 : nil }
  }

  private var endOfClientsGrace: Instant? {
    // The report leaves out what fails before the first use of a new cluster.
    if observations.startup?.contains(start) == true, observations.clients.writesSucceeded.last(upTo: start) == nil {
      return start + ProxyTime.reconnection
    }
    guard !draft.hasFailuresOfIncident else { return nil }
    return draft.disturbances.filter { $0.window.to == nil }.map { $0.start + ClientTime.timeout }.min()
  }

  /// In a rolling restart, each standby has its own time.
  private var endOfRestartGrace: Instant? {
    let stops = draft.disturbances
    let areShort = stops.allSatisfy { $0.window.seconds ?? 0 <= ServerTime.restart }
    guard areShort, stops.allSatisfy(tracks.isRequestedStop) else { return nil }
    let awaited = stops.filter { $0.window.to == nil }.map(\.start).min() ?? stops.map(\.start).max()
    return awaited.map { $0 + ServerTime.restart }
  }
}
