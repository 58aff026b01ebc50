import Model

extension IncidentFacts {
  /// Until when the trouble may still pass as everyday noise or maintenance; nil if it cannot.
  var suspectedUntil: Instant? {
    // A failure right after a reload of HAProxy is blamed on that reload, although only the client shows any harm.
    let isShownByClients = draft.disturbances.allSatisfy { $0.kind == .client || $0.kind == .proxyRestart }
    let end = isShownByClients ? endOfClientsGrace : endOfRestartGrace
    return end.flatMap { $0 > log.lastAt ? $0 : nil }
  }

  private var endOfClientsGrace: Instant? {
    // The report leaves out what fails before the first use of a new cluster.
    if draft.isClientsOnly, tracks.startup?.contains(start) == true,
      tracks.clients.writesSucceeded.last(upTo: start) == nil
    {
      return start + ProxyTime.reconnection
    }
    let open = draft.all(.client).filter { $0.window.to == nil }
    guard let lastSuccess = open.map(\.start).min() else { return nil }
    let failures = open.flatMap(\.evidence).filter { Sign.failedWrite.fits($0) || Sign.failedConnection.fits($0) }
    let firstFailure = failures.map(\.at).min() ?? lastSuccess
    // A burst of retries may be over within a second, and a client that writes rarely has had no time to retry.
    if draft.hasFailuresOfIncident { return firstFailure + Horizon.delay }
    return max(lastSuccess + ClientTime.timeout, firstFailure + Horizon.task)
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
