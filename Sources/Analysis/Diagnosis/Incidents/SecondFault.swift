import Algorithms
import Model
import Timeline

/// A new primary that stopped accepting writes before clients had reached it, and came back in the same outage.
///
/// Proxy, pooler and clients could do nothing in between, so that time is not theirs.
struct SecondFault {
  let member: String
  let lostAt: Instant
  let writableAt: Instant
  /// When the proxy marked it UP again; nil if no line shows that.
  let routedAt: Instant?
}

extension IncidentFacts {
  var secondFault: SecondFault? {
    guard let member = change?.newPrimary, let promoted = milestones.writableAt,
      let end = draft.outages.last(where: { $0.window.contains(promoted) })?.window.to,
      let spans = tracks.servers[member]?.openings.within(Window(from: promoted, to: end))
    else { return nil }
    let gaps = spans.adjacentPairs().compactMap { earlier, later in
      earlier.untilNext.to.flatMap { $0 < later.from ? Window(from: $0, to: later.from) : nil }
    }
    guard let lostAt = gaps.first?.from, let writableAt = gaps.last?.to else { return nil }
    // Patroni passes the health check as soon as it has the lock, which is a moment before the server is writable.
    let sinceReturn = Window(from: max(lostAt, writableAt - Slack.step), to: end + Slack.stamp)
    let routedAt = tracks.proxies.firstUp(of: member, in: sinceReturn)?.at
    return SecondFault(member: member, lostAt: lostAt, writableAt: writableAt, routedAt: routedAt)
  }

  /// Since when pooler and clients could have reached the primary that ended the outage.
  var lastRoutedAt: Instant? {
    guard let secondFault else { return milestones.routedAt }
    return secondFault.routedAt ?? milestones.routedAt.map { max($0, secondFault.writableAt) }
  }
}
