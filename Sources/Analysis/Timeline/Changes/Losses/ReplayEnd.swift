package import Model

/// The last commit that a standby had replayed at its promotion; what the old primary confirmed later is lost.
package struct ReplayEnd: ReadsChanges {
  /// The new primary's `last completed transaction was at log time …`.
  package let line: Occurrence
  package let printed: Instant
  /// `printed`, corrected for the old primary's clock.
  let at: Instant
  /// The latest time that the bounds of that clock allow.
  let latest: Instant
  /// From when on writes can be on the new primary.
  let promotion: Instant
  let change: LeadershipChange
  let changes: Changes

  /// Nil if the new primary does not log its last commit before `end`.
  package init?(at change: LeadershipChange, until end: Instant?, in changes: Changes) {
    let window = Window(from: change.acquiredAt - Slack.step, to: end)
    guard let line = changes.tracks.first(.lastCommit, of: change.newPrimary, in: window),
      let printed = line[.time].flatMap({ Instant(rfc3339: $0) })
    else { return nil }
    (self.line, self.printed, self.change, self.changes) = (line, printed, change, changes)
    (at, latest) = changes.tracks.commitTime(printed: printed, by: change.oldPrimary)
    promotion = max(line.at, change.acquiredAt)
  }

  /// The commit's time, with the date if the time of day alone would be taken for one near the promotion.
  package var printedText: String {
    line.at.seconds(since: printed) < Self.halfDay ? printed.timeOfDay : printed.dateAndTime
  }

  private static let halfDay = 43_200.0

  /// What each client lost, as far as its log shows.
  package var losses: [ClientLoss] {
    let reach = Window(from: min(at, promotion), to: promotion).widened(bySeconds: ClientTime.longestWait)
    let writes = Dictionary(grouping: tracks.clients.writesSucceeded.within(reach), by: \.source)
    let (closedAt, overlap) = (closedAt, DualPrimaryReader(changes: changes).overlap(in: [change]))
    return writes.sorted { $0.key < $1.key }.compactMap {
      ClientLossCounter($0.value, after: self, closedAt: closedAt, overlap: overlap)?.loss
    }
  }

  /// Whether the new primary's stream broke right after the commit, and the old primary fell silent with it.
  var hasStreamedToEnd: Bool {
    let sign = tracks.agents[change.oldPrimary]?.lastSign(upTo: change.acquiredAt)
    return change.brokenStream.map { justAfterCommit.contains($0.at) } == true && (sign?.at ?? at) <= at + Slack.step
  }

  /// When the old primary closed its port and fell silent, so that it confirmed no more, whatever a client's clock says.
  private var closedAt: Instant? {
    guard let sign = tracks.agents[change.oldPrimary]?.lastSign(upTo: change.acquiredAt),
      sign.at <= at + Slack.step, sign.at > at - tracks.timing.lateRound
    else { return nil }
    return tracks.episode(.unreachableUpstream, of: change.newPrimary, in: justAfterCommit)?.because(.refused)?.first.at
  }

  private var justAfterCommit: Window { Window(from: at, to: at + Slack.step) }
}
