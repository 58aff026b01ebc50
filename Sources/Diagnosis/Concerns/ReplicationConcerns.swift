import Model

extension ConcernReader {
  /// Replication connections that are refused for half a minute and up to the end of the log.
  ///
  /// An upstream does not say whether they come from a standby or from a backup.
  var refusedReplication: String? {
    let end = Window(from: observations.lastAt - Horizon.recent, to: nil)
    guard let refusals = observations.episode(.refusedReplication, in: end), refusals.seconds >= Horizon.trouble,
      observations.isOpen(refusals)
    else { return nil }
    return
      "replication connections keep being refused, last at \(refusals.last.at.timeOfDay): a standby may not be streaming"
  }

  /// The last time of half a minute or more in which a primary in strict mode confirmed no commit.
  var pastStall: String? {
    let stalls = observations.synchrony.values.flatMap(\.spans).filter { span in
      // A new cluster waits for its first standby.
      span.state == .waiting && span.window.seconds ?? 0 >= Horizon.trouble
        && observations.first(.founding, in: Window(from: span.from - ServerTime.start, to: span.from)) == nil
    }
    guard let last = stalls.max(by: { $0.from < $1.from }), let end = last.to else { return nil }
    return "commits waited for a synchronous standby from \(last.from.timeOfDay) to \(end.timeOfDay)"
  }

  /// The last time at which three sessions in two minutes gave up their wait; a single one may have its own reason.
  var givenUpWaits: String? {
    observations.episode(.abandonedCommit)?.burst(of: 3, within: Horizon.recent).map {
      "sessions kept giving up their wait for a synchronous standby until \($0.last.at.timeOfDay)"
    }
  }

  /// In synchronous mode, Patroni promotes only a synchronous standby; naming another one takes it a few seconds.
  var lostSynchrony: String? {
    guard let leader, let drop = droppedStandby,
      observations.lastAt.seconds(since: drop) > observations.timing.lateRound
    else { return nil }
    return "\(leader) has had no synchronous standby since \(drop.timeOfDay): no standby takes over automatically"
  }

  var freshLossOfSynchrony: String? {
    guard let leader, let drop = droppedStandby else { return nil }
    return "\(leader) dropped its last synchronous standby at \(drop.timeOfDay), and the log ends before it has another"
  }

  /// When the leader dropped its last synchronous standby, if it has named none since.
  private var droppedStandby: Instant? {
    guard let term = observations.leadership.terms.last,
      let span = observations.synchrony[term.member]?.spans.last, span.state == .dropped, let last = span.latest
    else { return nil }
    return last.at >= term.from ? last.at : nil
  }

}
