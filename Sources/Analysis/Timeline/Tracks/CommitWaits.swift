package import Model

/// A time in which a primary's commits waited for a synchronous standby.
struct CommitWait {
  let member: String
  let window: Window
  let by: Occurrence?
  /// Whether Patroni kept the standbys that it had named, which confirm commits for as long as they stay connected.
  let keepsStandbys: Bool

  /// Whether a lost primary or standby accounts for it.
  ///
  /// A standby that is told to stop asks for its release first, and waits two rounds for it.
  func follows(_ loss: Disturbance, round: Double) -> Bool {
    guard loss.stopsWrites || loss.kind == .replicaTrouble else { return false }
    let lead: Double = loss.kind == .replicaTrouble ? 2 * round + Slack.step : 0
    return Window(from: loss.start - lead, to: loss.window.to.map { $0 + Slack.report }).contains(window.from)
  }
}

extension ClusterTracks {
  /// Whether the primary has too few synchronous standbys at the end of the log, so that its commits wait.
  public func commitsWait(on member: String) -> Bool {
    guard let track = synchrony[member], track.end.loggedState == .waiting, let wait = track.changes.last else {
      return false
    }
    // Only the server logs the return of a standby that Patroni has kept.
    guard servers[member]?.hasServerLog != true else { return true }
    return !keptStandbys(in: wait).contains { standby in
      servers[standby]?.currentChange.map { $0.state == .recovery && $0.from > wait.from } ?? false
    }
  }

  fileprivate func keptStandbys(in wait: StateChange<SynchronyState>) -> [String] {
    (wait.latest?.listedMembers ?? []).map { log.directory.canonical($0) ?? $0 }
  }
}

extension BreakFinder {
  /// Only a server's log shows when commits are released: the primary's, or that of a standby which they wait for.
  var commitWaits: [CommitWait] {
    log.directory.members.flatMap { member in
      (tracks.synchrony[member]?.changes ?? []).filter { $0.state == .waiting }.compactMap { wait -> CommitWait? in
        let kept: [String] = tracks.keptStandbys(in: wait)
        guard ([member] + kept).contains(where: { tracks.servers[$0]?.hasServerLog == true }),
          let primary = tracks.servers[member]?.openings.last(upTo: wait.from)
        else { return nil }
        let ends: [Instant?] = [release(of: wait, on: member), primary.nextAt, nextPrimary(after: wait.from)?.at]
        let window = Window(from: wait.from, to: ends.compactMap(\.self).min())
        return CommitWait(member: member, window: window, by: wait.began, keepsStandbys: !kept.isEmpty)
      }
    }
  }

  private func release(of wait: StateChange<SynchronyState>, on member: String) -> Instant? {
    let next: Occurrence? = wait.nextAt.flatMap { tracks.synchrony[member]?.changes.last(upTo: $0)?.began }
    if next?.role == .server { return wait.nextAt }
    // Any standby ends the wait, up to a round before Patroni names it, unless a setting bars its site.
    let stream: Occurrence? =
      wait.latest?[.setting] == nil ? log.occurrences.first(.replicationStreaming, in: wait.untilNext) : nil
    return stream?.at ?? wait.nextAt.map { max(wait.from, $0 - tracks.timing.round) }
  }
}

extension DisturbanceFinder {
  /// The waits that no lost member accounts for, as after a change of the settings.
  func waitingCommits(besides losses: [Disturbance]) -> [Disturbance] {
    BreakFinder(conditions: conditions).commitWaits.compactMap { wait in
      // Without the return of a standby that was kept, nothing shows that it was away.
      let isProven: Bool = !wait.keepsStandbys || wait.window.to != nil
      let seconds: Double = (wait.window.to ?? log.lastAt).seconds(since: wait.window.from)
      guard isProven, seconds >= Horizon.delay, !tracks.awaitsFirstStandby(at: wait.window.from),
        !losses.contains(where: { wait.follows($0, round: tracks.timing.round) })
      else { return nil }
      return Disturbance(.waitingCommits, of: wait.member, in: wait.window, by: [wait.by])
    }
  }
}

extension ClusterTracks {
  /// Whether the cluster is so new that no standby can have been copied yet.
  package func awaitsFirstStandby(at instant: Instant) -> Bool {
    first(.founding, in: Window(from: instant - ServerTime.start, to: instant)) != nil
  }
}
