import Algorithms
import Model

extension ClientOutage {
  /// The outage, reduced to what a client without a parser proves; nil if the client proves none.
  ///
  /// Such a client may be stopped, give up after an error, or keep a dead connection.
  /// `lastReturn` is when a primary, a proxy or a pooler last began to work.
  func limited(by outsiders: ClientSources, startup: Window?, lastReturn: Instant?, logEnd: Instant) -> ClientOutage? {
    let lines = failures.isEmpty ? [lastGood, firstGood].compactMap(\.self) : failures
    guard lines.allSatisfy({ [.writes, .reads].contains(outsiders.clients[$0.source]?.use) }) else { return self }
    var outage = self
    (outage.isWithoutParser, outage.isCertain) = (true, !failures.isEmpty)
    guard let first = failures.first, let last = failures.last else { return outage }
    guard let firstGood else {
      if let lastGood, failures.allSatisfy({ $0.source != lastGood.source }) {
        let isOtherClientWorking = logEnd <= lastGood.at + rhythm * 2 + Slack.stamp
        if isOtherClientWorking { return nil }
      }
      let isRepaired = lastReturn.map { $0 > window.from } ?? false
      let retries = failures.count { !$0.hasTime && $0.shows(.connectionError) }
      let lull = max(failures.lull, [Occurrence].usualPause)
      let hasGivenUp = logEnd > last.at + lull || outsiders.clients[last.source]?.hasFinished == true
      if last.shows(.goodTotal), isRepaired {
        outage.heardUntil = first.at
      } else if hasGivenUp, isRepaired || retries < ClientSources.fewestRetries {
        (outage.heardUntil, outage.isAbandoned) = (last.at, !isRepaired)
      }
      outage.isBeforeFirstUse = lastGood == nil && startup?.contains(logEnd) == true
      return outage
    }
    // One client's trouble is no outage while another one works.
    let hasOtherClients = outsiders.clients.values.count { $0.use == .writes } > 1 || firstGood.source != last.source
    if hasOtherClients, window.seconds ?? 0 <= rhythm * 2 + Slack.stamp { return nil }
    // A proxy that has just started also sends writes to standbys, until it has checked them.
    let isSettling = lastGood == nil || window.seconds ?? 0 < Slack.report
    outage.isBeforeFirstUse = isSettling && startup?.contains(first.at) == true
    if last.hasTime, firstGood.at > last.at + Horizon.series { outage.heardUntil = last.at }
    return outage
  }
}

extension Occurrence {
  /// Whether the line or its collector has printed a time.
  public var hasTime: Bool { hasOwnTime || event.outer != nil }
}
