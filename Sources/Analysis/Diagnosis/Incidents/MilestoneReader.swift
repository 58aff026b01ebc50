import Model

/// Finds the milestones of an incident.
struct MilestoneReader: ReadsObservations {
  let draft: IncidentDraft
  let roles: PrimaryRoles
  let observations: Observations

  func milestones(writes: [ClientOutage], reads: [ClientOutage]) -> Milestones {
    let fault = draft.disturbances.filter(\.isTrigger).map(\.start).min() ?? draft.start
    let elected = electedAt
    let interim = draft.changes.dropLast().last
    let recovered = writes.last?.firstGood?.at
    return Milestones(
      faultAt: fault,
      firstErrorAt: (writes + reads).flatMap(\.failures).map(\.at).min(),
      lockFreeAt: elected.flatMap {
        changes.lockFreed(
          from: interim?.newPrimary ?? roles.old,
          after: max(fault, interim?.acquiredAt ?? fault),
          before: $0
        ) ?? (draft.changes.isEmpty ? nil : $0)
      },
      leaderElectedAt: elected,
      writableAt: writableAt(clientsBack: recovered),
      routedAt: routedAt(after: elected),
      clientRecoveredAt: recovered,
      redundancyRestoredAt: redundancyRestoredAt
    )
  }

  /// The outages of reads that belong to the incident, in time order.
  var readOutages: [ClientOutage] {
    let clients = draft.all(.client).map(\.window)
    let service = draft.trouble
    let span = Window(from: draft.start - Slack.client, to: draft.serviceEnd?.advanced(bySeconds: Slack.step))
    let isReplicaOnly = draft.isReplicaOnly
    let own = Set(clients)
    let certain = tracks.clients.outages.of(.read, overlapping: span.around(clients)).filter { outage in
      if own.contains(outage.window) { return true }
      // Just before or after it, an outage may be another incident's.
      let isOthers = draft.assignedOutages.contains(outage.window) && !outage.window.overlaps(service)
      return outage.window.overlaps(span) && !isReplicaOnly && !isOthers
    }
    guard certain.isEmpty else { return certain }
    // If a server was down during a longer pause of a client, the client was waiting for it.
    let stops = draft.disturbances.filter(\.stopsWrites).map(\.window)
    guard let first = stops.first else { return [] }
    return tracks.clients.unprovenPauses.of(.read, overlapping: first.around(stops))
      .filter { stops.contains(where: $0.mayBelong) }.map { $0.caused(by: stops) }.filter { $0.window.seconds != 0 }
  }

  // MARK: - The steps of a failover

  private var electedAt: Instant? {
    guard let change = draft.changes.last else { return reacquired?.at }
    // After a long silence, the first line that names the new leader does not show when it took over.
    let silence = Window(from: change.faultAt + Slack.stamp, to: change.acquiredAt - Slack.report)
    let isSeenLate =
      !tracks.shows(.lockTaken, change.acquired)
      && change.acquiredAt.seconds(since: change.faultAt) > tracks.timing.failover
      && log.isQuiet(in: silence)
    return isSeenLate ? nil : change.acquiredAt
  }

  /// The line in which the old leader takes the lock again.
  private var reacquired: Occurrence? {
    guard let old = roles.old, !draft.isReplicaOnly else { return nil }
    let window = Window(from: draft.start, to: draft.serviceEnd?.advanced(bySeconds: Slack.report))
    return observations.tracks.last(.lockTaken, of: old, in: window)
  }

  private func writableAt(clientsBack: Instant?) -> Instant? {
    guard let change = draft.changes.last else {
      let isStandby = draft.endsAsStandby || conditions.isStandbyCluster(at: draft.start)
      return isStandby ? nil : draft.all(.primaryInterruption).last.flatMap { $0.hasImpliedEnd ? nil : $0.window.to }
    }
    let later = Window(from: change.acquiredAt - Slack.stamp, to: nil)
    let ready = changes.promotion(in: change)?.from
    // A primary that takes its lock back needs no promotion.
    if let server = tracks.servers[change.newPrimary], server.hasServerLog, let clientsBack,
      ready ?? clientsBack >= clientsBack,
      server.staysWritable(from: later.from, to: clientsBack)
    {
      return change.acquiredAt
    }
    return ready ?? clientsBack ?? draft.disturbances.last { $0.change != nil }?.window.to
  }

  private func routedAt(after elected: Instant?) -> Instant? {
    guard let member = draft.changes.last?.newPrimary ?? roles.new ?? roles.old else { return nil }
    let from = elected?.advanced(bySeconds: -Slack.stamp) ?? draft.start
    let window = Window(from: from, to: draft.serviceEnd?.advanced(bySeconds: Slack.stamp))
    return tracks.proxies.firstUp(of: member, in: window).map(tracks.proxies.opening)?.at
      ?? draft.all(.routing).last?.window.to
  }

  private var redundancyRestoredAt: Instant? {
    let restorations = draft.lostMembers.map { conditions.restoration(of: $0, after: draft.lossOf($0)) }
    return restorations.contains(nil) ? nil : restorations.compactMap { $0 }.max()
  }
}
