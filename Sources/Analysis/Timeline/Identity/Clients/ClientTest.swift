import Algorithms
import Model

/// Decides whether a presumed client uses the cluster, by comparing its failures and pauses with the cluster's stops.
struct ClientTest {
  /// A time without successes that has failures, or is longer than the client's usual pause.
  private struct Gap {
    var lastGood: Instant?
    var firstGood: Instant?
    var failures: [Instant]
    /// Whether some failures were only counted.
    var isFolded = false
  }

  private let lines: [TimedEvent]
  private let outsider: Outsider
  private let route: ClientRoute
  private let topology: Topology
  private let destination: ClientRoute.Destination
  private let stops: ShownStops
  private let successes: [Instant]
  /// The usual time between two successes, in seconds.
  private let rhythm: Double
  private var gaps: [Gap] = []

  /// `otherFailures` are the times of failures to reach another service; such a pause says nothing of the cluster.
  init(
    _ lines: [TimedEvent],
    failingElsewhereAt otherFailures: [Instant],
    saying outsider: Outsider,
    on route: ClientRoute,
    in topology: Topology,
    against stops: ShownStops
  ) {
    (self.lines, self.outsider, self.route, self.topology, self.stops) = (lines, outsider, route, topology, stops)
    // A writer may know the cluster as `db`, but a name that says whose database it is needs a tie.
    let usesAlias: Bool =
      outsider.use == .writes && !stops.hasOwnClient
      && route.otherHosts.allSatisfy { topology.partsByHost[$0] == nil && topology.mayBeAlias($0) }
    destination = route.destination == .other && usesAlias ? .unknown : route.destination
    successes = lines.filter { !$0.event.kind.isClientFailure }.map(\.at)
    rhythm = successes.adjacentPairs().map { $1.seconds(since: $0) }.median ?? Slack.stamp
    let longestPause = max(rhythm * 2, rhythm + Slack.printedAge)
    var gap = Gap(failures: [])
    for line in lines {
      guard !line.event.kind.isClientFailure else {
        gap.failures.append(line.at)
        gap.isFolded = gap.isFolded || line.event.folded != nil
        continue
      }
      gap.firstGood = line.at
      let isLong = line.event.folded == nil && line.at > (gap.lastGood ?? line.at) + longestPause
      let isOwnTrouble = !otherFailures.within(Window(from: gap.lastGood ?? line.at, to: line.at)).isEmpty
      if isLong && !isOwnTrouble || !gap.failures.isEmpty { gaps.append(gap) }
      gap = Gap(lastGood: line.at, failures: [])
    }
    if !gap.failures.isEmpty { gaps.append(gap) }
  }

  /// Nil unless it is tied to another database, or does what no writer of this cluster can.
  var foreignPlacing: Placing? {
    guard !outsider.isGiven else { return nil }
    let failure: Event? = lines.first(where: \.event.kind.isClientFailure)?.event
    if destination == .foreign { return .foreign(.target, by: failure) }
    if destination != .cluster, failsWithForeignServer { return .foreign(.timing, by: failure) }
    let isContradicted: Bool = [.writes, .unclear].contains(outsider.use) && contradictionsOfVacancies > 0
    return isContradicted && !outsider.speaksPostgres ? .foreign(.otherWork, by: lines.first?.event) : nil
  }

  /// The judgement on the client; nil if nothing ties it to the cluster.
  func client() -> ClientSources.Client? {
    var client = ClientSources.Client(use: outsider.use, by: lines.first { !$0.event.kind.isClientFailure } ?? lines[0])
    client.route = route
    client.tie =
      outsider.isGiven ? .option : destination == .cluster ? .target : destination == .other ? .none : .driver
    if destination == .other, !outsider.isGiven { client.otherHost = route.otherHosts.min() }
    if outsider.use == .untimed { client.lastingFailure = lastingFailure }
    client.mayUseOtherService = outsider.use == .unclear && !outsider.speaksPostgres
    if outsider.isGiven { return client }
    if isReader {
      (client.use, client.mayUseOtherService) = (.reads, false)
      return client
    }
    let logsSuccesses: Bool = [.writes, .unclear].contains(outsider.use)
    if logsSuccesses ? mayUseForeignServer : outsider.use == .errors && failsWithoutCluster {
      (client.use, client.mayUseOtherService, client.tie) = (.unclear, true, .none)
      return endsInFailure ? client : nil
    }
    guard logsSuccesses else { return outsider.isTied ? client : nil }
    if outsider.use == .writes, contradictionsOfVacancies > 0 {
      guard let failure = lines.first(where: \.event.kind.isClientFailure) else { return nil }
      (client.use, client.by, client.isContradicted) = (.errors, failure, true)
      return client
    }
    let contradictions = contradictionsOfBlockades
    let (isConsistent, failsWithCluster) = (contradictions == 0, sharedFailures > contradictions)
    let followsCluster = failsWithCluster || isConsistent && pausesWithCluster
    let isKnownByDriver = outsider.speaksPostgres && destination != .other
    var hasWeakerTie: Bool { blamesCluster || startsWithCluster || followsCluster && !endsInFailure }
    guard isKnownByDriver || failsWithCluster || isConsistent && hasWeakerTie else {
      // The client may write to another database, so its lasting failure raises a question but proves no outage.
      (client.use, client.mayUseOtherService, client.tie) = (.unclear, true, .none)
      return isConsistent && mayFailWithCluster ? client : nil
    }
    if !isKnownByDriver, !blamesCluster { client.tie = .timing }
    if outsider.use == .unclear, followsCluster, isConsistent, waitsForEachPromotion {
      (client.use, client.isPresumed) = (.writes, true)
    }
    client.mayUseOtherService = client.use == .unclear && !isKnownByDriver
    return client
  }

  /// Nil unless the source says that it writes, and has never done so while the cluster could not.
  var steadyWriter: SteadyWriter? {
    guard outsider.use == .writes, destination != .other, !mayUseForeignServer,
      contradictionsOfVacancies + contradictionsOfBlockades == 0
    else { return nil }
    return SteadyWriter(lines.filter { !$0.event.kind.isClientFailure }, logEnd: stops.logEnd)
  }

  // MARK: - Contradiction

  /// The number of these periods in which the client kept succeeding.
  ///
  /// The edges are left out, as a write is logged after its commit, and perhaps by another clock.
  private func contradictions(in periods: [Window]) -> Int {
    periods.count { period in
      period.seconds ?? .infinity > 2 * Slack.step && successes.within(period.widened(bySeconds: -Slack.step)).count > 1
    }
  }

  /// A loss may be dated too early, but no write succeeds before the promotion that ends it.
  private var contradictionsOfVacancies: Int {
    // A reader goes on for as long as the proxy sends it to a server.
    guard outsider.use == .writes else { return contradictions(in: stops.vacancies) }
    return contradictions(
      in: unshared(stops.vacancies) { run, period in run.to.map { $0 + Slack.step >= period.to ?? $0 } ?? true }
    )
  }

  /// Both edges of a probable stop are uncertain.
  private var contradictionsOfBlockades: Int { contradictions(in: unshared(stops.blockades) { _, _ in true }) }

  /// The periods that no fitting run of the client's failures shares for half of their time.
  private func unshared(_ periods: [Window], fits: (_ run: Window, _ period: Window) -> Bool) -> [Window] {
    let failing: [Window] = runs.compactMap { run in run.lastGood.map { Window(from: $0, to: run.firstGood) } }
    return periods.filter { period in
      let later = failing[failing.partitioningIndex { ($0.to ?? period.from) >= period.from }...]
      return !later.prefix(while: period.overlaps).contains {
        $0.seconds ?? .infinity >= (period.seconds ?? .infinity) / 2 && fits($0, period)
      }
    }
  }

  /// Whether a client that does not say that it writes uses the route for reads, or works without a primary.
  private var isReader: Bool {
    guard [.unclear, .errors].contains(outsider.use), outsider.speaksPostgres, destination != .other else {
      return false
    }
    if let use = route.use { return use == .reads || contradictionsOfVacancies > 0 }
    let failures: [Instant] = gaps.flatMap(\.failures)
    let alone: [Instant] = failures.filter { !stops.isNearOutage($0) }
    let failsWithReads: Bool = alone.count >= ClientSources.fewestFailures && alone.allSatisfy(stops.isNearLossOfReads)
    return failsWithReads || contradictionsOfVacancies > 0
  }

  /// For each run of its failures, whether a foreign part explains it.
  private var foreignRuns: [Bool] {
    guard topology.foreignStops.hasServer else { return [] }
    return gaps.flatMap { $0.failures.chunked { $1 <= $0 + Horizon.trouble } }.map {
      topology.foreignStops.explain(Array($0), despite: successes, delay: ClientTime.timeout)
    }
  }

  /// Whether foreign parts explain all of its failures, and the cluster does not.
  private var failsWithForeignServer: Bool {
    let runs: [Bool] = foreignRuns
    return !runs.isEmpty && !runs.contains(false) && gaps.flatMap(\.failures).contains { !stops.isNearOutage($0) }
  }

  /// Whether only a driver ties it to the cluster, while it fails or works apart from the own parts.
  private var mayUseForeignServer: Bool {
    guard topology.foreignStops.hasServer, destination != .cluster, !outsider.isGiven, sharedFailures == 0 else {
      return false
    }
    if foreignRuns.contains(true) && !runs.isEmpty { return true }
    return contradictionsOfVacancies + contradictionsOfBlockades > 0 || failsWithoutCluster
  }

  /// Whether its only failures last until the end, apart from the cluster, and may be those of a foreign server.
  ///
  /// A killed server logs nothing until its next start, so the lack of a foreign stop proves nothing.
  private var failsWithoutCluster: Bool {
    let failures: [Instant] = gaps.flatMap(\.failures)
    guard topology.foreignStops.hasServer, destination != .cluster, !outsider.isGiven, let last = failures.last,
      stops.logEnd <= last + Horizon.trouble, runs.allSatisfy({ $0.firstGood == nil }),
      !failures.contains(where: stops.isNearOutage)
    else { return false }
    return !topology.foreignStops.areOutlived { !successes.within($0.widened(bySeconds: -Slack.burst)).isEmpty }
  }

  // MARK: - Ties

  private var endsInFailure: Bool { lines.last?.event.kind.isClientFailure == true }

  /// Whether the client succeeds at a fixed pace, as a probe does.
  private var isRegular: Bool {
    let onTime = successes.adjacentPairs().count {
      abs($1.seconds(since: $0) - rhythm) <= max(rhythm / 4, Slack.answer)
    }
    return onTime * 2 >= successes.count
  }

  /// Whether the cluster may have caused the last failures: they last until the end, or all earlier ones match a stop.
  private var mayFailWithCluster: Bool {
    guard endsInFailure, let last = lines.last else { return false }
    return stops.logEnd <= last.at + rhythm + ClientTime.timeout || runs.dropLast().allSatisfy(failsWithStop)
  }

  /// The runs of failures of a client that had worked.
  private var runs: [Gap] { gaps.filter { $0.lastGood != nil && !$0.failures.isEmpty } }

  private var blamesCluster: Bool {
    !runs.isEmpty && (destination == .cluster || outsider.isTied && destination != .other)
  }

  /// The number of the client's runs of failures that begin and end with a stop of the cluster.
  private var sharedFailures: Int {
    let runs = runs
    let (others, matched) = runs.filter { $0.failures.count > 1 || outsider.isTied }.partitioned(by: failsWithStop)
    let undated = others.count { $0.firstGood != nil && $0.failures.count >= ClientSources.fewestRetries }
    let tied = matched.count + (undated <= stops.undatedRestarts ? undated : 0)
    // A service that fails often also fails during a stop by chance, so enough of its runs must match.
    let mostRuns = isRegular || outsider.isTied ? 3 * tied : tied
    return runs.count <= mostRuns ? tied : 0
  }

  /// Whether the client failed from its start until the cluster first accepted writes.
  private var startsWithCluster: Bool {
    guard outsider.use == .writes, let gap = gaps.first, gap.lastGood == nil, let end = gap.firstGood else {
      return false
    }
    return gap.failures.count > 1 && stops.opening?.contains(end) == true
  }

  /// Whether the client pauses silently while the cluster accepts no writes, and seldom otherwise.
  private var pausesWithCluster: Bool {
    // Every service pauses with the whole stack, so that pause shows nothing.
    let closed = gaps.filter { gap in
      guard let lastGood = gap.lastGood, let end = gap.firstGood else { return false }
      return !stops.stackStops.contains(where: Window(from: lastGood, to: end).overlaps)
    }
    let (others, matched) = closed.partitioned(by: pausesWithOutage)
    let long = others.count { ($0.firstGood ?? .undated) > ($0.lastGood ?? .undated) + ClientOutage.patience(rhythm) }
    return !matched.isEmpty && (outsider.speaksPostgres || long - stops.undatedRestarts < matched.count)
  }

  /// Whether the client pauses at every promotion, as a writer must; a reader goes on.
  private var waitsForEachPromotion: Bool {
    guard let first = successes.first, let last = successes.last else { return false }
    return stops.promotions.within(Window(from: first + Slack.stamp, to: last)).allSatisfy { promotion in
      let gap = gaps[..<gaps.partitioningIndex { ($0.lastGood ?? promotion) > promotion }].last
      return gap.map { promotion <= ($0.firstGood ?? promotion) + Slack.stamp } ?? false
    }
  }

  // MARK: - One gap

  /// The time from a client's first failure until the cluster logs the loss, in seconds.
  ///
  /// Only a driver's errors are sure enough to wait for the expiry of the leader lock.
  private var notice: Double { outsider.speaksPostgres ? PatroniDefaults.ttl : Slack.report }

  private func failsWithStop(_ gap: Gap) -> Bool {
    guard let lastGood = gap.lastGood, let first = gap.failures.first, outsider.speaksPostgres || keepsTrying(in: gap)
    else { return false }
    let begun =
      Self.stops(stops.outages, from: lastGood, to: first + notice)
      + Self.stops(stops.signs, from: lastGood, to: first + Slack.report)
    guard let end = gap.firstGood else { return !begun.isEmpty }
    let repairs = Self.stops(stops.outages, from: lastGood, to: end).compactMap(\.end)
    guard let repair = repairs.max() else { return !begun.isEmpty }
    // Without the old primary's log, only the end of its outage has a time.
    let delay = begun.isEmpty ? ProxyTime.checks : ProxyTime.reconnection
    return Window(from: repair - Slack.step, to: repair + delay).contains(end)
  }

  /// Whether failures take the place of the successes throughout a gap, each after no more than a timeout.
  private func keepsTrying(in gap: Gap) -> Bool {
    let attempts = [gap.lastGood].compacted() + gap.failures + [gap.firstGood].compacted()
    return gap.isFolded || attempts.adjacentPairs().allSatisfy { $1 <= $0 + rhythm + ClientTime.timeout + Slack.stamp }
  }

  private func pausesWithOutage(_ gap: Gap) -> Bool {
    guard let lastGood = gap.lastGood, let end = gap.firstGood else { return false }
    // A pause that begins in the middle of an outage would shorten it.
    let earlier = stops.outages.within(Window(from: lastGood - Horizon.lately, to: lastGood))
    // An outage of unknown length would fit any pause, so only its first round counts.
    let isLate = earlier.contains {
      min($0.certainAt, $0.at + PatroniDefaults.loopWait) + Slack.step < lastGood && ($0.end ?? lastGood) > lastGood
    }
    guard outsider.speaksPostgres || !isLate else { return false }
    let delay = outsider.speaksPostgres ? PatroniDefaults.ttl : rhythm + Slack.step
    return Self.stops(stops.outages, from: lastGood, to: lastGood + delay).contains { outage in
      outage.end.map { Window(from: $0 - Slack.stamp, to: $0 + ProxyTime.reconnection).contains(end) } ?? false
    }
  }

  /// The stops that may have begun between two instants.
  private static func stops(_ all: [ShownStops.Stop], from start: Instant, to end: Instant) -> [ShownStops.Stop] {
    all.within(Window(from: start - Horizon.series, to: end)).filter { start <= $0.certainAt + Slack.step }
  }

  // MARK: - Without times

  /// The last line, if the log ends in attempts that keep failing.
  private var lastingFailure: Event? {
    let events = lines.map(\.event)
    let worked = events.filter { !$0.kind.isClientFailure }.map(\.arrival).max() ?? .min
    // A session that a failover ends does not reconnect, whereas each run of psql is a new attempt.
    let later = events.filter { $0.arrival > worked }
    let retries = later.count { $0.kind != .clientWriteFailed || $0.reason == .readOnly }
    return retries >= ClientSources.fewestRetries || later.count { $0.shows(.namesDriver) } > 1 ? later.last : nil
  }
}
