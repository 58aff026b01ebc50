import Algorithms
import Model

/// Decides what each client without a parser proves, now that its times can be compared with the cluster's.
struct ClientSources: Sendable {
  /// The judgement on one client's log.
  struct Client {
    var use: ClientUse
    var by: TimedEvent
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
    /// Whether its container has exited with code 0 after its last line.
    var hasFinished = false
  }

  private(set) var clients: [SourceID: Client] = [:]

  /// The sources that log writes at a steady pace, whether or not anything ties them to the cluster.
  private(set) var writers: [SteadyWriter] = []
  /// Those of them that have never failed, and so prove nothing but that writes went on.
  private var witnesses: [SteadyWriter] = []
  /// The arrivals of the server's answers that are part of an outage.
  private var lastingAnswers: Set<Int> = []

  /// After so many failed connections, a client is one that tries again.
  static let fewestRetries = 5
  /// Fewer failures may be those of one broken connection.
  static let fewestFailures = 3

  /// A writer that went on at an instant, although nothing ties it to the cluster.
  func witness(at instant: Instant) -> SourceID? { witnesses.first { $0.works(at: instant) }?.lastWrite.source }

  /// Whether a failure is an answer of the server that concerns only its client.
  func isOwnMistake(_ failure: Event) -> Bool { failure.isAnswerOfServer && !lastingAnswers.contains(failure.arrival) }

  /// Marks the attempts of each client as writes or reads, and removes the lines that prove nothing.
  ///
  /// `observe` reads the events that are left without these clients.
  init(
    judging events: inout [TimedEvent],
    sources: [Source],
    besides foreign: [String],
    observe: ([TimedEvent]) -> Observations
  ) {
    func isUnclassified(_ kind: EventKind) -> Bool { kind == .clientSucceeded || kind == .clientFailed }
    let isOutside = sources.map { $0.outsider != nil }
    let own = events.indices.filter {
      let kind = events[$0].event.kind
      return isUnclassified(kind) || kind.isOfClient && isOutside[events[$0].event.source] == true
    }
    guard !own.isEmpty else { return }
    let guessed = Set(own)
    let cluster = observe(events.indices.filter { !guessed.contains($0) }.map { events[$0] })
    let stops = ShownStops(cluster, until: events.last?.at ?? cluster.log.lastAt)
    let hosts = ClusterHosts(cluster.tracks)
    let cleanExits = events.filter { $0.event.kind == .runtimeExited && $0.event[.code] == "0" }.suffix(100)

    let isAlone = own.count == events.count
    var removed = Set<Int>()
    let placesBySource = Dictionary(grouping: own) { events[$0].event.source }
    let destinations = placesBySource.mapValues { hosts.destination(of: $0.map { events[$0] }) }
    let hasOwnClient = cluster.tracks.clients.isObserved || destinations.values.contains { $0.whole == .cluster }
    for (source, places) in placesBySource {
      guard var outsider = sources[source]?.outsider else { continue }
      // As lines arrive, those of the cluster date the errors of a client that prints no times.
      if outsider.use == .untimed, places.count(where: { events[$0].isDatedDriverError }) >= Self.fewestFailures {
        outsider.use = .errors
        removed.formUnion(places.filter { events[$0].event.kind == .clientFailed || !events[$0].isPlaced })
      }
      let (whole, otherHosts) = destinations[source] ?? (.unknown, [])
      // A failure that names another host says nothing about the cluster, whichever client logged it.
      let elsewhere = Set(
        places.filter { place in
          let line: Event = events[place].event
          let isOfOtherDatabase: Bool = whole != .other && line.traits[.namesHost].map(otherHosts.contains) == true
          return !outsider.isGiven && (isOfOtherDatabase || hosts.isAboutOtherService(line))
        }
      )
      removed.formUnion(elsewhere)
      let lines = places.filter { !removed.contains($0) }.map { events[$0] }
      let namedHosts = Set(lines.compactMap { $0.event.traits[.namesHost]?[...] })
      let namesForeignService = whole != .cluster && foreign.contains { namedHosts.contains($0.withoutReplicaNumber) }
      guard !lines.isEmpty, !namesForeignService else { continue }
      // The only writer of a project probably knows the cluster by an alias.
      let mayUseAlias = !hasOwnClient && outsider.use == .writes
      let destination = mayUseAlias ? .unknown : whole
      let otherFailures = elsewhere.map { events[$0].at }.sorted()
      let test = ClientTest(lines, failingElsewhereAt: otherFailures, saying: outsider, to: destination, against: stops)
      clients[source] = test.client()
      if destination == .other, !outsider.isGiven { clients[source]?.otherHost = otherHosts.min() }
      if let writer = test.steadyWriter {
        writers.append(writer)
        if clients[source] == nil { witnesses.append(writer) }
      }
      clients[source]?.hasFinished = cleanExits.contains { exit in
        exit.event.arrival > lines[lines.count - 1].event.arrival
          && exit.event[.name]?.isContainer(ofSource: sources[source]?.name ?? "") == true
      }
    }
    writers.sort { $0.lastWrite.source < $1.lastWrite.source }
    witnesses.sort { $0.lastWrite.source < $1.lastWrite.source }
    for (source, places) in placesBySource {
      let client = clients[source]
      let others = writers.filter { $0.lastWrite.source != source }
      let lines = places.filter { !removed.contains($0) }.map { events[$0] }
      let answers = ServerAnswers(in: lines, logsWrites: client?.use == .writes || client?.use == .unclear)
      let lasting = answers.lasting.filter { line in !others.contains { $0.works(at: line.at) } }
      lastingAnswers.formUnion(lasting.map(\.event.arrival))
      var lastSuccess: Instant?
      for place in places {
        let isFalseSuccess = client?.isContradicted == true && !events[place].event.kind.isClientFailure
        guard !removed.contains(place), !isFalseSuccess,
          let kind = client?.use.kind(of: events[place].event, isAlone: isAlone)
        else {
          removed.insert(place)
          continue
        }
        let line: TimedEvent = events[place]
        if kind == .clientWriteSucceeded { lastSuccess = line.at }
        // A witness may write to another database, so it does not outweigh a sign in the cluster's own lines.
        let sinceSuccess = Window(from: (lastSuccess ?? line.at) - Slack.step, to: line.at)
        let isBesideWriter =
          kind == .clientWriteFailed && witness(at: line.at) != nil && !stops.isNearOutage(line.at)
          && !stops.suggestsLoss(in: sinceSuccess)
        let isOnlyWitness = sources[source]?.outsider?.isGiven == true || isAlone
        let isNoOutage = !isOnlyWitness && (isOwnMistake(line.event) || isBesideWriter)
        events[place].event = line.event.meaning(isNoOutage ? .clientFailed : kind).ofClient
      }
    }
    if !removed.isEmpty { events = events.indices.filter { !removed.contains($0) }.map { events[$0] } }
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

extension String {
  /// The service `db` for Compose's prefix `db-1`.
  var withoutReplicaNumber: Substring { hasSuffix("-1") || hasSuffix("_1") ? dropLast(2) : self[...] }
}
