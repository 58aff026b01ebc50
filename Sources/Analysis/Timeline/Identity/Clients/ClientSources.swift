import Algorithms
import Model

/// Decides what each client without a parser proves, now that its times can be compared with the cluster's.
struct ClientSources: Sendable {
  /// The judgement on one client's log.
  struct Client {
    var use: ClientUse
    var by: TimedEvent
    var route = ClientRoute()
    /// What makes it a client of this cluster.
    var tie: Tie = .none
    /// Whether only its stopping with the primary suggests that it writes.
    var isPresumed = false
    /// Whether the lines that were taken for its successes also appear while no server is primary.
    var isContradicted = false
    /// The host in its errors, if no log of the cluster has it.
    var otherHost: String?
    /// Whether its failures are in its own words, or in those of a driver that it may use for another database.
    var mayUseOtherService = false
    /// Its last line, if it has no times and ends in attempts that keep failing.
    var lastingFailure: Event?
    /// Whether its container has exited after its last line: with code 0, or after a single failure.
    var hasFinished = false
  }

  private(set) var clients: [SourceID: Client] = [:]
  /// All sources that look like clients, with or without a parser.
  private(set) var parts: [SitePart] = []

  /// The sources that log writes at a steady pace, whether or not anything ties them to the cluster.
  private(set) var writers: [SteadyWriter] = []
  /// The arrivals of the server's answers that are part of an outage.
  private var lastingAnswers: Set<Int> = []
  /// Those of the writes in a transaction that the client itself may have made read-only.
  private var ownReadOnly: Set<Int> = []

  /// After so many failed connections, a client is one that tries again.
  static let fewestRetries = 5
  /// Fewer failures may be those of one broken connection.
  static let fewestFailures = 3

  /// Whether a failure is an answer of the server that concerns only its client.
  func isOwnMistake(_ failure: Event) -> Bool {
    failure.isAnswerOfServer && !lastingAnswers.contains(failure.arrival) || ownReadOnly.contains(failure.arrival)
  }

  /// Marks the attempts of each client as writes or reads, and removes the lines that prove nothing.
  ///
  /// `observe` reads the events that are left without these clients.
  init(
    judging events: inout [TimedEvent],
    sources: [Source],
    topology: Topology,
    observe: ([TimedEvent]) -> Observations
  ) {
    func isUnclassified(_ kind: EventKind) -> Bool { kind == .clientSucceeded || kind == .clientFailed }
    let isOutside = sources.map { $0.outsider != nil }
    let own = events.indices.filter {
      let kind = events[$0].event.kind
      return isUnclassified(kind) || kind.isOfClient && isOutside[events[$0].event.source] == true
    }
    parts = Self.parsedClients(in: events, sources: sources)
    guard !own.isEmpty else { return }
    let guessed = Set(own)
    let cluster = observe(events.indices.filter { !guessed.contains($0) }.map { events[$0] })
    let stops = ShownStops(cluster, until: events.last?.at ?? cluster.log.lastAt)
    let exits = events.filter { $0.event.kind == .runtimeExited }.suffix(100)

    let isAlone = own.count == events.count
    var removed = Set<Int>()
    let placesBySource = Dictionary(grouping: own) { events[$0].event.source }
    for (source, places) in placesBySource.sorted(by: { $0.key < $1.key }) {
      guard var outsider = sources[source]?.outsider else { continue }
      // As lines arrive, those of the cluster date the errors of a client that prints no times.
      if outsider.use == .untimed, places.count(where: { events[$0].isDatedDriverError }) >= Self.fewestFailures {
        outsider.use = .errors
        removed.formUnion(places.filter { events[$0].event.kind == .clientFailed || !events[$0].isPlaced })
      }
      let failures: [Event] = places.map { events[$0].event }.filter(\.kind.isClientFailure)
      let route: ClientRoute = topology.route(of: failures, isOfCompose: sources[source]?.isOfCompose == true)
      // A failure that names another host says nothing about the cluster, whichever client logged it.
      let elsewhere = Set(
        places.filter { place in
          let line: Event = events[place].event
          let isOfOtherDatabase: Bool =
            !route.leadsElsewhere && line.traits[.namesHost].map(route.otherHosts.contains) == true
          return !outsider.isGiven && (isOfOtherDatabase || topology.isAboutOtherService(line))
        }
      )
      removed.formUnion(elsewhere)
      let lines = places.filter { !removed.contains($0) }.map { events[$0] }
      guard !lines.isEmpty else { continue }
      let otherFailures = elsewhere.map { events[$0].at }.sorted()
      let test = ClientTest(
        lines,
        failingElsewhereAt: otherFailures,
        saying: outsider,
        on: route,
        in: topology,
        against: stops
      )
      let name: String = sources[source]?.name ?? ""
      if let placing = test.foreignPlacing {
        parts.append(SitePart(name, .client, placing, in: sources))
        continue
      }
      clients[source] = test.client()
      parts.append(clients[source]?.part(named: name, in: sources) ?? SitePart(name, .client, .unplaced, in: sources))
      if let writer = test.steadyWriter { writers.append(writer) }
      clients[source]?.hasFinished = exits.contains { exit in
        (exit.event[.code] == "0" || lines.suffix(while: \.event.kind.isClientFailure).count == 1)
          && exit.event.arrival > lines[lines.count - 1].event.arrival
          && exit.event[.name]?.isContainer(ofSource: sources[source]?.name ?? "") == true
      }
    }
    for (source, places) in placesBySource {
      let client = clients[source]
      let others = writers.filter { $0.lastWrite.source != source && clients[$0.lastWrite.source]?.use == .writes }
      let lines = places.filter { !removed.contains($0) }.map { events[$0] }
      let answers = ServerAnswers(in: lines, logsWrites: client?.use == .writes || client?.use == .unclear)
      let lasting = answers.lasting.filter { line in !others.contains { $0.works(at: line.at) } }
      lastingAnswers.formUnion(lasting.map(\.event.arrival))
      // A client that logs its writes shows by itself whether they all fail.
      for line in lines where client?.use == .errors && line.event.reason == .readOnly {
        if !stops.isNearOutage(line.at), cluster.isWritableLeaderRefusing(at: line.at) {
          ownReadOnly.insert(line.event.arrival)
        }
      }
      for place in places {
        let isFalseSuccess = client?.isContradicted == true && !events[place].event.kind.isClientFailure
        guard !removed.contains(place), !isFalseSuccess,
          let kind = client?.use.kind(of: events[place].event, isAlone: isAlone)
        else {
          removed.insert(place)
          continue
        }
        let line: TimedEvent = events[place]
        let isOnlyWitness = sources[source]?.outsider?.isGiven == true || isAlone
        let isNoOutage = !isOnlyWitness && isOwnMistake(line.event)
        events[place].event = line.event.meaning(isNoOutage ? .clientFailed : kind).ofClient
      }
    }
    if !removed.isEmpty { events = events.indices.filter { !removed.contains($0) }.map { events[$0] } }
  }

  /// A client that has a parser connects to the cluster on purpose.
  private static func parsedClients(in events: [TimedEvent], sources: [Source]) -> [SitePart] {
    let kinds: [EventKind] = [.clientWriteSucceeded, .clientWriteFailed, .clientReadSucceeded, .clientReadFailed]
    var firsts: [SourceID: Event] = [:]
    for index in events.indices
    where firsts[events[index].event.source] == nil && kinds.contains(events[index].event.kind) {
      firsts[events[index].event.source] = events[index].event
    }
    return firsts.sorted { $0.key < $1.key }.compactMap { source, line in
      guard let described = sources[source], described.outsider == nil else { return nil }
      var part = SitePart(described.name, .client, .own(.driver, by: line), in: sources)
      part.use = .writes
      return part
    }
  }
}

extension ClientSources.Client {
  fileprivate func part(named name: String, in sources: [Source]) -> SitePart {
    let placing: Placing = tie == .none ? .unplaced : .own(tie, by: by.event)
    var part = SitePart(name, .client, placing, in: sources)
    guard placing.isOwn else { return part }
    part.use = use == .reads ? .reads : use == .writes ? .writes : route.use
    part.leadsTo = route.parts.map(\.name)
    return part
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
      guard hasFailed else { return .clientSucceeded }
      return isAlone && self == .errors ? line.kind : .clientFailed
    case .untimed: return isAlone ? line.kind : nil
    case .unrelated: return nil
    }
  }
}

extension TimedEvent {
  fileprivate var isDatedDriverError: Bool {
    isPlaced && uncertainty <= Horizon.trouble && event.kind.isClientFailure && event.kind != .clientFailed
  }
}

extension Observations {
  /// Whether the leader itself refuses a write as read-only, although no line has made it so.
  fileprivate func isWritableLeaderRefusing(at instant: Instant) -> Bool {
    guard let leader = conditions.writableLeader(at: instant) else { return false }
    let setting: String? = changes.lastChange(of: "default_transaction_read_only", on: leader, upTo: instant)?.value
    let around: Window = Window(from: instant, to: instant).widened(bySeconds: Horizon.trouble)
    return setting ?? "off" == "off" && conditions.isAloneInRefusingWrites(leader, in: around)
  }
}
