import Algorithms
import Model

/// Decides what each client without a parser proves, now that its times can be compared with the cluster's.
struct ClientSources: Sendable {
  struct Client {
    var use: ClientUse
    var by: TimedEvent
    /// Whether only its stopping with the primary suggests that it writes.
    var isPresumed = false
    /// Its last line, if it has no times and ends in attempts that keep failing.
    var lastingFailure: Event?
  }

  private(set) var clients: [SourceID: Client] = [:]

  /// After so many failed connections, a client is one that tries again.
  static let fewestRetries = 5

  /// Gives the attempts of those that write their kinds, and removes the lines that prove nothing.
  init(judging events: inout [TimedEvent], sources: [Source], besides foreign: [String]) {
    func isLoose(_ kind: EventKind) -> Bool { kind == .clientSucceeded || kind == .clientFailed }
    let isOutside = sources.map { $0.outsider != nil }
    let own = events.indices.filter {
      let kind = events[$0].event.kind
      return isLoose(kind) || kind.isOfClient && isOutside[events[$0].event.source] == true
    }
    guard !own.isEmpty else { return }
    let service = Service(events)
    let isAlone = own.count == events.count
    var removed = Set<Int>()
    for (source, places) in Dictionary(grouping: own, by: { events[$0].event.source }) {
      let lines = places.map { events[$0] }
      let isOthers = lines.prefix(100).contains { line in
        foreign.contains { line.event[.error]?.contains("\"\($0.withoutReplicaNumber)\"") == true }
      }
      let client = sources[source]?.outsider.flatMap { isOthers ? nil : service.client(lines, saying: $0) }
      clients[source] = client
      for place in places {
        guard let kind = client?.use.kind(of: events[place].event, isAlone: isAlone) else {
          removed.insert(place)
          continue
        }
        events[place].event = events[place].event.meaning(kind).ofClient
      }
    }
    if !removed.isEmpty { events = events.indices.filter { !removed.contains($0) }.map { events[$0] } }
  }
}

/// When the cluster stopped taking writes, and when it began again.
private struct Service {
  private let promotions: [Instant]
  private let returns: [Instant]
  /// The lines that show the end of a primary's work, or of the way to it.
  private let losses: [Instant]
  /// The leader's last heartbeats before its silences.
  private let lastRounds: [Instant]
  private let undatedRestarts: Int

  private static let signsOfLoss: [EventKind] = [
    .leaderDemoting, .replicationBroken, .serverBackendCrashed, .proxyStopping, .poolerStopping,
  ]

  init(_ events: [TimedEvent]) {
    let kinds: [EventKind] = [.leaderAcquired, .serverReady, .proxyStarting, .proxyServerUp, .poolerStarting]
    let lines = events.filter { kinds.contains($0.event.kind) && $0.isPlaced }
    promotions = lines.filter { $0.event.kind == .leaderAcquired && $0.event.reason == .lock }.map(\.at)
    losses = (promotions + events.filter { Self.signsOfLoss.contains($0.event.kind) && $0.isPlaced }.map(\.at)).sorted()
    let forReads = Set(lines.compactMap { $0.event[.backend] }).filter(ProxyHistory.isForReads)
    returns = lines.filter { $0.event[.backend].map { forReads.contains($0) } != true }.map(\.at)
    lastRounds = Self.lastRounds(in: events)
    undatedRestarts = UntimedRoutes.restarts(in: events)
  }

  /// A frozen leader logs nothing, so its silence is measured against the standbys' heartbeats.
  private static func lastRounds(in events: [TimedEvent]) -> [Instant] {
    var silent: [Instant] = []
    var last: Instant?
    for beat in events where beat.event.kind == .agentHeartbeat {
      if let round = last, beat.event.folded == nil, beat.at > round + PatroniDefaults.lateRound {
        silent.append(round)
        last = nil
      }
      if beat.event.statedRole == .leader { last = beat.at }
    }
    return silent
  }

  /// Nil for another service.
  func client(_ lines: [TimedEvent], saying outsider: Outsider) -> ClientSources.Client? {
    let good = lines.filter { !$0.event.kind.isClientFailure }
    var client = ClientSources.Client(use: outsider.use, by: good.first ?? lines[0])
    // A client that logs only errors may work again, but only if the log shows something come back.
    let worked = good.map(\.event.arrival).max() ?? (returns.isEmpty ? Int.min : nil)
    if outsider.use == .untimed, let worked {
      // The sessions that a failover ends do not try again, while each run of psql does.
      let later = lines.map(\.event).filter { $0.arrival > worked }
      let retries = later.count { $0.kind != .clientWriteFailed || $0.reason == .readOnly }
      let runs = later.count { $0.shows(.namesDriver) }
      client.lastingFailure = retries >= ClientSources.fewestRetries || runs > 1 ? later.last : nil
    }
    if outsider.use == .writes, !outsider.isTied, failsWithPrimary(lines) { return client }
    let isOpen = outsider.use == .unclear || outsider.use == .writes && !outsider.isTied
    guard isOpen, isFollowed(by: good, outsider, endsInError: lines.last != good.last) else {
      guard !outsider.isTied else { return client }
      // It may write to another database, so its lasting failure is a question and no outage.
      let failures = lines.suffix(while: \.event.kind.isClientFailure).count
      client.use = .unclear
      return [.writes, .unclear].contains(outsider.use) && failures > 0 ? client : nil
    }
    // A pause at the right time is too weak a tie to say that writes fail now, unless its writes failed then, too.
    let earlierFailures = lines.trimming(while: \.event.kind.isClientFailure).count(where: \.event.kind.isClientFailure)
    let hasFailedWithCluster = outsider.use == .writes && earlierFailures >= ClientSources.fewestRetries
    let isDoubtful = !outsider.isTied && lines.last != good.last && !hasFailedWithCluster
    (client.use, client.isPresumed) = (isDoubtful ? .unclear : .writes, outsider.use == .unclear)
    return client
  }

  /// Whether its runs of failures begin and end with trouble of this cluster, which ties it to the cluster.
  private func failsWithPrimary(_ lines: [TimedEvent]) -> Bool {
    let runs = lines.chunked(on: \.event.kind.isClientFailure).dropFirst().filter { $0.0 }.map(\.1)
    var tied = 0
    var undated = 0
    for run in runs where run.count > 1 {
      let (first, last) = (run[run.startIndex].at, run[run.endIndex - 1].at)
      let isOver = run.endIndex < lines.endIndex
      let end = Window(from: max(first, last - ProxyTime.checks), to: last + Slack.report)
      if isPrimaryLost(around: first) || isOver && !promotions.within(end).isEmpty {
        tied += 1
      } else if isOver, run.count >= ClientSources.fewestRetries {
        undated += 1
      }
    }
    if undated <= undatedRestarts { tied += undated }
    // A service that fails all the time also does so at that moment.
    return tied > 0 && runs.count <= 3 * tied
  }

  private func isPrimaryLost(around failure: Instant) -> Bool {
    let moment = Window(from: failure, to: failure).widened(bySeconds: Slack.report)
    let lastRound = Window(from: failure - PatroniDefaults.loopWait - ClientTime.timeout, to: failure)
    return !losses.within(moment).isEmpty || !lastRounds.within(lastRound).isEmpty
  }

  /// Whether successes paused until the service returned.
  ///
  /// A reader's go on through a promotion, and another service's also pause at other times.
  private func isFollowed(by good: [TimedEvent], _ outsider: Outsider, endsInError: Bool) -> Bool {
    guard let first = good.first?.at, let last = good.last?.at else { return false }
    let rhythm = good.adjacentPairs().map { $1.at.seconds(since: $0.at) }.median ?? Slack.stamp
    let pauses = good.adjacentPairs().compactMap { before, after -> Window? in
      let isLong = after.event.folded == nil && after.at > before.at + max(rhythm * 2, rhythm + Slack.printedAge)
      return isLong ? Window(from: before.at, to: after.at + Slack.stamp) : nil
    }
    let waits = pauses + (endsInError ? [Window(from: last, to: last + Horizon.series)] : [])
    let awaited = waits.count { wait in
      let end = wait.to ?? last
      return !returns.within(
        Window(
          from: wait.from == last ? last : max(wait.from, end - ProxyTime.checks - ProxyTime.poolerAttempt),
          to: end
        )
      ).isEmpty
    }
    // No line with a time may show the end of some of a writer's outages, such as those of a dead proxy.
    let needed = outsider.use == .writes && awaited > 1 ? pauses.count / 2 : pauses.count
    guard awaited > 0, outsider.isTied || awaited >= needed && !pauses.isEmpty else { return false }
    return outsider.use == .writes
      || promotions.within(Window(from: first + Slack.stamp, to: last)).allSatisfy { promotion in
        waits[..<waits.partitioningIndex { $0.from > promotion }].last?.contains(promotion) == true
      }
  }
}

extension ClientUse {
  /// Nil if the line is left out; `isAlone` says that there is no log of a cluster.
  fileprivate func kind(of line: Event, isAlone: Bool) -> EventKind? {
    let hasFailed = line.kind.isClientFailure
    switch self {
    case .writes: return hasFailed ? .clientWriteFailed : .clientWriteSucceeded
    case .reads: return hasFailed ? .clientReadFailed : .clientReadSucceeded
    case .unclear, .errors:
      return !hasFailed ? .clientSucceeded : isAlone && self == .errors ? line.kind : .clientFailed
    case .untimed: return isAlone ? line.kind : nil
    case .unrelated: return nil
    }
  }
}

extension String {
  /// The service `db` for Compose's prefix `db-1`.
  fileprivate var withoutReplicaNumber: Substring { hasSuffix("-1") || hasSuffix("_1") ? dropLast(2) : self[...] }
}
