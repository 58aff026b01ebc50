import Algorithms
package import Model

/// A time in which one link on the path of a write, such as the proxy or the primary, let no write pass.
package struct LinkBreak: Hashable, Sendable {
  package var link: Link
  package var window: Window
  var basis: Basis
  package var by: Occurrence?
  /// For how many of these seconds the link may have worked.
  var doubt = 0.0
  /// The number of the disturbance that it is part of.
  package var disturbance: Int?

  /// By then the link was certainly broken.
  package var certainAt: Instant { window.from + doubt }
}

/// Finds the times in which disturbances broke a link.
struct BreakFinder: ReadsConditions {
  let conditions: Conditions

  /// In time order.
  func breaks(in disturbances: [Disturbance]) -> [LinkBreak] {
    let waits: [CommitWait] = commitWaits
    let ofDisturbances = disturbances.filter { !$0.hasImpliedEnd }.flatMap { disturbance in
      (breaks(in: disturbance) + breaks(in: disturbance, by: waits)).map { found in
        var found = found
        found.disturbance = disturbance.number
        return found
      }
    }
    .filter { $0.window.seconds ?? 0 >= 0 && !conditions.isStandbyCluster(at: $0.window.from) }
    .filter(hasShownExtent)
    return (ofDisturbances + standingBreaks(besides: ofDisturbances, after: disturbances)).sorted {
      $0.window.from < $1.window.from
    }
  }

  private func breaks(in disturbance: Disturbance) -> [LinkBreak] {
    func whole(_ link: Link, _ basis: Basis) -> [LinkBreak] {
      [LinkBreak(link: link, window: disturbance.window, basis: basis, by: disturbance.evidence.first)]
    }
    let writer = disturbance.evidence.first?.role
    return switch disturbance.kind {
    case .leadershipChange, .primaryInterruption: lossOfPrimary(in: disturbance).flatMap(witnessedParts)
    case .routing: whole(.route, .shown).map(fromCertainStart)
    case .proxyRestart: [stop(of: .proxy, in: disturbance)]
    // Only its new start shows that stop, so nothing is known of its length.
    case .poolerDown where disturbance.window.seconds == 0: []
    case .poolerDown: [stop(of: .pooler, in: disturbance)]
    case .poolerFailing: failedLogins(in: disturbance)
    case .descriptorsExhausted where writer == .pooler: whole(.pooler, .presumed(.links))
    case .descriptorsExhausted where writer == .proxy: whole(.route, .presumed(.links))
    case .transactionIDsExhausted where disturbance.window.to == nil && !disturbance.affectsOnlyReplica:
      [refusals(in: disturbance)]
    // The sessions that fill a pool or a server can still write, as can a leader without the DCS until it steps down.
    default: []
    }
  }

  /// A line without a time may be as late as the next one that has one.
  private func fromCertainStart(_ part: LinkBreak) -> LinkBreak {
    guard let line = part.by, !line.hasTime, line.uncertainty > Slack.report, tracks.coverage.hasTime(line) else {
      return part
    }
    var part = part
    part.window.from = min(max(part.window.from, line.latest), part.window.to ?? log.lastAt)
    return part
  }

  /// Whether the input would have the end of a break; a search for trouble finds its beginning only.
  private func hasShownExtent(_ part: LinkBreak) -> Bool {
    guard tracks.coverage.routine.isSearchResult else { return true }
    guard let seconds = part.window.seconds else { return tracks.coverage.isComplete(since: part.window.from) }
    return part.link == .pooler || part.by?.role == .proxy || seconds <= tracks.timing.failover
  }

  /// Where members' lines are missing, a check that a primary passed in between shows that the loss did not last.
  private func witnessedParts(of loss: LinkBreak) -> [LinkBreak] {
    guard !silences.coversAllHeard(during: loss.window) else { return [loss] }
    let inside = Window(from: loss.window.from + Slack.step, to: loss.window.to.map { $0 - ProxyTime.checks })
    let vacancies = tracks.routes.withoutServer.filter { $0.window.overlaps(loss.window) }
    // Among the results of a search, the first complaint may be an echo of the failover before.
    let isUndated = tracks.coverage.routine.isSearchResult && !vacancies.isEmpty
    guard isUndated || vacancies.contains(where: { $0.window.to.map(inside.contains) == true }) else { return [loss] }
    return vacancies.map { vacancy in
      let end = [vacancy.window.to, loss.window.to].compactMap(\.self).min()
      let window = Window(from: max(vacancy.window.from, loss.window.from), to: end)
      return LinkBreak(link: loss.link, window: window, basis: .presumed(.others), by: vacancy.by)
    }
  }

  /// The break in which a server refuses writes; the time after the last refusal is in doubt.
  private func refusals(in disturbance: Disturbance) -> LinkBreak {
    let (window, lines) = (disturbance.window, disturbance.evidence)
    let last = tracks.goesOn(lines) ? nil : lines.last
    let doubt = last.map { log.lastAt.seconds(since: $0.at) } ?? 0
    return LinkBreak(link: .server, window: window, basis: .presumed(.lastLine), by: lines.first, doubt: doubt)
  }

  /// Without a line about its end, a program may have run until just before its next start.
  private func stop(of program: ComponentRole, in disturbance: Disturbance) -> LinkBreak {
    let window = disturbance.window
    let stop =
      disturbance.evidence.first { ![.poolerStarting, .proxyStarting].contains($0.kind) }
      ?? conditions.exit(of: program, in: window)
    var doubt = stop == nil ? window.seconds ?? 0 : 0
    // A line without a time may lie anywhere between its neighbours.
    if let stop, !stop.hasTime { doubt += stop.latest.seconds(since: stop.at) }
    if stop != nil, let start = disturbance.evidence.last, start.kind == .proxyStarting, !start.hasTime {
      doubt += start.at.seconds(since: start.earliest)
    }
    return LinkBreak(
      link: program == .proxy ? .route : .pooler,
      window: Window(from: stop?.at ?? window.from, to: window.to),
      basis: stop == nil ? .presumed(.silence) : .shown,
      by: stop ?? disturbance.evidence.first,
      doubt: doubt
    )
  }

  /// The runs in which a pooler sent clients away for want of a server.
  private func failedLogins(in disturbance: Disturbance) -> [LinkBreak] {
    let connections = tracks.poolers.serverConnected
    let refusals = disturbance.evidence.filter { ![.waitTimeout, .tooMany].contains($0.reason) }
    let runs = refusals.chunked { earlier, later in
      if later.at < earlier.at + Horizon.delay { return true }
      // The results of a search may lack the connections between two refusals.
      if tracks.coverage.routine.isSearchResult { return false }
      return (connections.first(after: earlier.at)?.at ?? later.at) >= later.at
    }
    return runs.compactMap { run in
      guard let first = run.first, let last = run.last else { return nil }
      let next = connections.within(Window(from: last.at, to: last.at + Slack.step)).first
      let end = last == refusals.last && disturbance.window.to == nil ? nil : (next ?? last).at
      return LinkBreak(link: .pooler, window: Window(from: first.at, to: end), basis: .presumed(.links), by: first)
    }
  }

  private func breaks(in disturbance: Disturbance, by waits: [CommitWait]) -> [LinkBreak] {
    let round: Double = tracks.timing.round
    return waits.compactMap { wait in
      let isOwn: Bool = disturbance.kind == .waitingCommits && disturbance.window == wait.window
      guard isOwn || wait.follows(disturbance, round: round) else { return nil }
      let window = Window(from: max(wait.window.from, disturbance.start), to: wait.window.to)
      // A standby that asks for its release goes on confirming commits for two rounds.
      let doubt: Double = isOwn && wait.keepsStandbys ? min(2 * round, window.seconds ?? 0) : 0
      return LinkBreak(link: .synchrony, window: window, basis: .presumed(.links), by: wait.by, doubt: doubt)
    }
  }
}
