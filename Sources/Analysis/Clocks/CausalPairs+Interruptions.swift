import Algorithms
import Model

extension CausalPairs {
  /// Compares clocks by an outage that several sources report.
  ///
  /// No write succeeds between the end of the primary and the return of the service. If a client reports as many
  /// outages as there were returns, they belong together in order.
  func interruptions() -> [CausalPair] {
    let servers = returns(of: .server)
    let proxies = returns(of: .proxy)
    let clients = clientInterruptions()
    let pools = poolerInterruptions()
    // Where the old primary came back as the primary.
    let readOnly = bySource(marks(of: .serverReadyReadOnly))
    let inPlace = servers.compactMap { back -> Return? in
      guard let end = back.end, ![.replicationTerminated, .replicationBroken].contains(event(end).kind) else {
        return nil
      }
      // Patroni starts it as a standby first, from which the others can stream already.
      let start = readOnly[source(end)]?.before(back.ready).last.flatMap { $0 > end ? $0 : nil }
      return Return(end: end, ready: start ?? back.ready)
    }
    return pairs(of: clients, with: servers + proxies + returns(of: .pooler))
      + pairs(of: pools, with: servers + proxies) + pairs(of: standbyInterruptions(), with: inPlace)
      + pools.sorted { $0.key < $1.key }.flatMap { _, suffered in
        // A pooler's outage is also one for its clients: from its last failure to its next connection.
        pairs(
          of: clients,
          with: suffered.compactMap { $0.lastBad == nil ? nil : Return(end: $0.lastBad, ready: $0.firstGood) }
        )
      }
  }

  // MARK: Returns

  /// The return of a service, and the last line that showed it down.
  private struct Return {
    var end: Int?
    var ready: Int
  }

  /// Lines that end an outage; the first start of a service does not.
  private func returns(of service: Service) -> [Return] {
    let ends = bySource(marks(of: service.ends))
    let signs = bySource(marks(of: service.signs))
    let streams = bySource(marks(of: .replicationStreaming))
    return marks(of: service.start).compactMap { ready in
      let source = source(ready)
      guard signs[source]?.before(ready).isEmpty == false else { return nil }
      let end = ends[source]?.before(ready).last { end in
        guard let from = time(end), let to = time(ready) else { return false }
        return to - from <= 120_000
      }
      // If the server streamed in between, it was a standby, and the primary stopped later.
      let stream = streams[source]?.before(ready).last
      return Return(end: end.flatMap { $0 < stream ?? -1 ? nil : $0 }, ready: ready)
    }
  }

  // MARK: Interruptions

  /// An outage as one source shows it, by marks.
  private struct Interruption {
    /// The last success before it; nil if the source has none.
    var lastGood: Int?
    var firstBad: Int?
    var lastBad: Int?
    /// The first success after it.
    var firstGood: Int
    /// The last success before the next outage, if that one never ends.
    var goodBeforeOpenOutage: Int?
  }

  private func clientInterruptions() -> [Int: [Interruption]] {
    var found = interruptions(good: .clientWriteSucceeded, bad: marks(of: .clientWriteFailed, .clientConnectFailed))
    for (client, writes) in bySource(marks(of: .clientWriteSucceeded)) where found[client, default: []].isEmpty {
      found[client] = pauses(between: writes)
    }
    // A script may print the time before it waits, or fail while the cluster is first started.
    return found.filter { table.sources[$0.key].outsider == nil }
  }

  private func poolerInterruptions() -> [Int: [Interruption]] {
    let bad = marks(of: .poolerLoginFailed, .poolerServerClosed).filter { mark in
      let event = event(mark)
      return event.kind == .poolerLoginFailed
        || [.crashed, .connectFailed, .loginFailed].contains(event.reason)
    }
    guard !bad.isEmpty, let end = table.marks.lazy.compactMap(\.ownTime).max() else { return [:] }
    // A proxy accepts a connection before it has a server for it, so one that has not yet lasted ends no outage.
    return interruptions(good: .poolerServerConnected, bad: bad).filter { _, outages in
      outages.last.flatMap { time($0.firstGood) }.map { end - $0 > Self.relapse } ?? true
    }
  }

  private func standbyInterruptions() -> [Int: [Interruption]] {
    let promotions = bySource(marks(of: .serverReady))
    // A standby that was the primary meanwhile has not waited for another one's restart.
    func hasWaited(_ outage: Interruption) -> Bool {
      // Nor has one that streams again at once: it may have been frozen, and noticed the loss long after the restart.
      if let lost = outage.firstBad.flatMap(time), let back = time(outage.firstGood), back - lost < 1000 {
        return false
      }
      return promotions[source(outage.firstGood)]?.before(outage.firstGood).last ?? -1 < outage.firstBad ?? 0
    }
    return interruptions(good: .replicationStreaming, bad: lostStreams)
      .mapValues { $0.filter(hasWaited) }
      .mapValues { outages in
        outages.map {
          Interruption(
            lastGood: $0.firstBad ?? $0.lastGood,
            firstGood: $0.firstGood,
            goodBeforeOpenOutage: $0.goodBeforeOpenOutage
          )
        }
      }
  }

  /// The silences of a client that otherwise writes regularly: its connection hung.
  private func pauses(between writes: [Int]) -> [Interruption] {
    let steps = writes.adjacentPairs().compactMap { earlier, later -> (Interruption, Int64)? in
      guard event(later).folded == nil, let from = time(earlier), let to = time(later) else { return nil }
      return (Interruption(lastGood: earlier, firstGood: later), to - from)
    }
    let lengths = steps.map(\.1).sorted()
    guard !lengths.isEmpty else { return [] }
    let median = lengths[lengths.count / 2]
    return steps.filter { $0.1 > max(3000, median * 3) }.map(\.0)
  }

  /// The outages of each source, from its successes and failures.
  private func interruptions(good: EventKind, bad: [Int]) -> [Int: [Interruption]] {
    bySource((marks(of: good) + bad).sorted()).mapValues { lines in
      var result: [Interruption] = []
      var lastGood: Int?
      var bad: (first: Int, last: Int)?
      for line in lines {
        if event(line).kind == good {
          if let bad {
            result.append(Interruption(lastGood: lastGood, firstBad: bad.first, lastBad: bad.last, firstGood: line))
          }
          bad = nil
          lastGood = line
        } else if bad == nil, let last = result.last, continues(last, with: line) {
          result.removeLast()
          lastGood = last.lastGood
          bad = (last.firstBad ?? line, line)
        } else {
          bad = (bad?.first ?? line, line)
        }
      }
      if bad != nil, let last = result.indices.last { result[last].goodBeforeOpenOutage = lastGood }
      return result
    }
  }

  /// A failure within so many milliseconds after a success continues the outage.
  private static let relapse: Int64 = 5000

  private func continues(_ outage: Interruption, with failure: Int) -> Bool {
    guard let from = table.marks[outage.firstGood].own, let to = table.marks[failure].own else { return false }
    return (0...Self.relapse).contains(to.milliseconds - from.milliseconds)
  }

  // MARK: Pairs

  /// Whether a return lies in another outage than its partner as the clocks stand, so that the counts agree by chance.
  private func fitsOtherwise(_ returns: [Return], _ outages: [Interruption]) -> Bool {
    let ended: [(Int, Int)] = outages.map { ($0.lastGood ?? $0.firstBad ?? $0.firstGood, $0.firstGood) }
    var spans = ended.map { (from: time($0) ?? 0, to: time($1) ?? 0) }
    // A witness that does not try again has no line after the return that ends its last outage.
    if let lastGood = outages.last?.goodBeforeOpenOutage { spans.append((time(lastGood) ?? 0, .max)) }
    return returns.enumerated().contains { place, back in
      guard let ready = time(back.ready) else { return false }
      let home = spans.partitioningIndex { $0.to >= ready }
      return home != place && home < spans.count && spans[home].from < ready
    }
  }

  private func pairs(of interruptions: [Int: [Interruption]], with returns: [Return]) -> [CausalPair] {
    interruptions.sorted { $0.key < $1.key }.flatMap { witness, seen -> [CausalPair] in
      let restarts = returns.filter { source($0.ready) != witness }.sorted { time($0.ready) ?? 0 < time($1.ready) ?? 0 }
      let suffered = seen.sorted { time($0.firstGood) ?? 0 < time($1.firstGood) ?? 0 }
      guard restarts.count == suffered.count, !fitsOtherwise(restarts, suffered) else { return [] }
      let delays = zip(restarts, suffered).map { (time($1.firstGood) ?? 0) - (time($0.ready) ?? 0) }
      // If they were paired in the wrong order, the delays would differ.
      guard let least = delays.min(), let most = delays.max(), most - least <= 60_000 else { return [] }
      return zip(restarts, suffered).flatMap { back, outage -> [CausalPair] in
        let end = back.end.flatMap { end in outage.lastGood.map { CausalPair.order($0, end, minimumDelay: -200) } }
        return [.order(back.ready, outage.firstGood, minimumDelay: -200)] + [end].compactMap { $0 }
      }
    }
  }
}

/// The lines that show when a service stopped and started.
private struct Service {
  let start: EventKind
  /// They show that it stopped.
  let ends: [EventKind]
  /// They show that it was running.
  let signs: [EventKind]

  static let server = Service(
    start: .serverReady,
    ends: [
      .serverShutDown, .serverBackendCrashed, .serverResettingSessions, .serverWasInterrupted, .serverWasShutDown,
      .replicationTerminated, .replicationBroken,
    ],
    signs: [
      .agentHeartbeat, .serverReady, .serverReadyReadOnly, .replicationStreaming, .serverBackendCrashed,
      .serverResettingSessions, .serverShutdownRequested,
    ]
  )
  static let proxy = Service(
    start: .proxyStarting,
    ends: [.proxyStopping],
    signs: [.proxyConnected, .proxyServerUp, .proxyServerDown, .proxySessionEnded, .proxyStopping]
  )
  static let pooler = Service(
    start: .poolerStarting,
    ends: [.poolerStopping],
    signs: [.poolerServerConnected, .poolerClientFailed, .poolerStopping]
  )
}

extension [Int] {
  /// The marks that arrived before another one.
  func before(_ mark: Int) -> ArraySlice<Int> { self[..<partitioningIndex { $0 >= mark }] }
}
