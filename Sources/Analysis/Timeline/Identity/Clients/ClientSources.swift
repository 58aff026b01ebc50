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
    /// Whether its errors name a host that no log of the cluster has.
    var namesOtherHost = false
    /// Its last line, if it has no times and ends in attempts that keep failing.
    var lastingFailure: Event?
    /// Whether its container has exited with code 0 after its last line.
    var hasFinished = false
  }

  private(set) var clients: [SourceID: Client] = [:]

  /// After so many failed connections, a client is one that tries again.
  static let fewestRetries = 5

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
    let hasOwnClient = cluster.tracks.clients.isObserved || destinations.values.contains(.cluster)
    for (source, places) in placesBySource {
      guard let outsider = sources[source]?.outsider else { continue }
      // A failure that names another host says nothing about the cluster, whichever client logged it.
      let elsewhere = outsider.isGiven ? [] : Set(places.filter { hosts.isAboutOtherService(events[$0].event) })
      removed.formUnion(elsewhere)
      let lines = places.filter { !elsewhere.contains($0) }.map { events[$0] }
      let namesForeignService = lines.prefix(100).contains { line in
        foreign.contains { line.event[.error]?.contains("\"\($0.withoutReplicaNumber)\"") == true }
      }
      guard !lines.isEmpty, !namesForeignService else { continue }
      // The only writer of a project probably knows the cluster by an alias.
      let mayUseAlias = !hasOwnClient && outsider.use == .writes
      let destination = destinations[source].flatMap { mayUseAlias ? nil : $0 } ?? .unknown
      let otherFailures = elsewhere.map { events[$0].at }.sorted()
      let test = ClientTest(lines, failingElsewhereAt: otherFailures, saying: outsider, to: destination, against: stops)
      clients[source] = test.client()
      clients[source]?.hasFinished = cleanExits.contains { exit in
        exit.event.arrival > lines[lines.count - 1].event.arrival
          && exit.event[.name]?.isContainer(ofSource: sources[source]?.name ?? "") == true
      }
    }
    for (source, places) in placesBySource {
      let client = clients[source]
      for place in places {
        let isFalseSuccess = client?.isContradicted == true && !events[place].event.kind.isClientFailure
        guard !isFalseSuccess, let kind = client?.use.kind(of: events[place].event, isAlone: isAlone) else {
          removed.insert(place)
          continue
        }
        // An error from PostgreSQL itself shows that the server is reachable and running, so it is no outage.
        let isOwnMistake =
          events[place].event.isAnswerOfServer && sources[source]?.outsider?.isGiven != true && !isAlone
        events[place].event = events[place].event.meaning(isOwnMistake ? .clientFailed : kind).ofClient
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

extension String {
  /// The service `db` for Compose's prefix `db-1`.
  var withoutReplicaNumber: Substring { hasSuffix("-1") || hasSuffix("_1") ? dropLast(2) : self[...] }
}

extension Event {
  /// Whether a client's failure is the server's answer about a login, a role, a database or a row.
  var isAnswerOfServer: Bool {
    kind.isClientFailure && [Trait.statementError, .loginRefused, .ownLimit, .missingDatabase].contains(where: shows)
  }
}
