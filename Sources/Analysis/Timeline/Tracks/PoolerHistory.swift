import Algorithms
import Model

/// The events of all poolers.
public struct PoolerHistory: Sendable {
  /// Spans in which a pooler was down: from its end, or its last sign of life, to its next start.
  public let downs: [(window: Window, by: Occurrence)]
  public let serverConnected: [Occurrence]
  public let serverClosed: [Occurrence]
  /// Whether the log has lines of a pooler.
  public let isHeard: Bool
  public let clientsFailed: [Occurrence]
  /// Failed connection attempts to the server in time order.
  public let failedAttempts: [FailedAttempt]
  /// The member of each pooler, if several have their own; writes then pass only the leader's.
  let members: [SourceID: String]
  /// The logs that a pooler shares with a member.
  let sharedSources: Set<SourceID>
  private let loginsFailed: [Occurrence]
  /// The logs of poolers that run apart from the members.
  let sources: [SourceID]

  init(
    _ occurrences: Occurrences,
    clients: ClientHistory,
    coverage: LogCoverage,
    contents: [SourceContent],
    directory: MemberDirectory
  ) {
    let hosts = directory.members.compactMap { member in
      directory.source(of: member).flatMap { contents[$0]?.hasPooler == true ? ($0, member) : nil }
    }
    sharedSources = Set(hosts.map(\.0))
    members = sharedSources.count > 1 ? Dictionary(hosts) { first, _ in first } : [:]
    sources = contents.indices.map(SourceID.init).filter {
      contents[$0]?.hasPooler == true && directory.member(ofSource: $0) == nil
    }
    serverConnected = occurrences.of(.poolerServerConnected)
    serverClosed = occurrences.of(.poolerServerClosed)
    clientsFailed = occurrences.of(.poolerClientFailed)
    failedAttempts = FailedAttempt.failures(in: occurrences.of(.poolerServerConnected, .poolerServerClosed))
    isHeard = occurrences.contains(.poolerStarting, .poolerServerConnected, .poolerServerClosed)
    loginsFailed = occurrences.of(.poolerLoginFailed)
    downs = Self.downs(occurrences, clients, coverage, contents)
  }

  /// Whether a pooler lost or could not reach its servers, or rejected clients for that reason and not for a bad login.
  package func hasLostServers(in window: Window) -> Bool {
    let closed = serverClosed.within(window)
    if closed.contains(where: { [.crashed, .connectFailed, .connectTimeout].contains($0.reason) }) { return true }
    // PgBouncer repeats this refusal for a while after one failed attempt, whose own line may be missing.
    let isWaitingToRetry = clientsFailed.within(window).contains { $0.reason == .serverLogin && $0[.error] == nil }
    return isWaitingToRetry && loginsFailed.within(Window(from: window.from - Horizon.series, to: window.to)).isEmpty
  }

  /// Whether a client was rejected because its database does not exist, which says nothing about other databases.
  func lacksDatabase(_ client: Occurrence) -> Bool {
    guard client.reason == .serverLogin, client[.error] == nil else { return client.shows(.missingDatabase) }
    // The pool may have another name than its database; the connection that is closed next shows it.
    let recent = loginsFailed.within(Window(from: client.at - Horizon.series, to: client.at + Slack.signal)).suffix(8)
    let login = recent.last { serverClosed.after(index: $0.index).first?[.database] == client[.database] }
    return login?.shows(.missingDatabase) ?? false
  }

  private static func downs(
    _ occurrences: Occurrences,
    _ clients: ClientHistory,
    _ coverage: LogCoverage,
    _ contents: [SourceContent]
  ) -> [(window: Window, by: Occurrence)] {
    var result: [(window: Window, by: Occurrence)] = []
    for occurrence in occurrences.of(.poolerStopping, .poolerStarting) {
      if let last = result.last, last.window.contains(occurrence.at) {
        if occurrence.kind == .poolerStarting { result[result.count - 1].window.to = occurrence.at }
      } else if occurrence.kind == .poolerStopping {
        result.append((Window(from: occurrence.at, to: nil), occurrence))
      } else if !isRestartOfMember(occurrence, occurrences) {
        result += unloggedStop(before: occurrence, clients, coverage, contents).map { [($0, occurrence)] } ?? []
      }
    }
    return result.map {
      ($0.window.to == nil ? Window(from: $0.window.from, to: work(after: $0.by, occurrences)) : $0.window, $0.by)
    }
  }

  /// The time before a start in which a pooler was down without a line about its end; nil if its log begins here.
  private static func unloggedStop(
    before start: Occurrence,
    _ clients: ClientHistory,
    _ coverage: LogCoverage,
    _ contents: [SourceContent]
  ) -> Window? {
    // An image's entrypoint may print some lines just before the first start.
    let hasRun =
      contents[start.source]?.poolersFirstLine != start.event.arrival
      && coverage.times(of: start.source).first.map { $0 < start.at - Slack.report } == true
    let lastWrite = clients.lastWrite(beforeReturnAt: start.at, isRestart: hasRun)
    guard hasRun || lastWrite != nil else { return nil }
    // An idle pooler logs nothing, so its last line dates the stop only together with a client's last write.
    let lastLine = hasRun ? coverage.times(of: start.source).last(upTo: start.at - Slack.burst) : nil
    return Window(from: lastWrite.map { max($0, lastLine ?? $0) } ?? start.at, to: start.at)
  }

  /// When a stopped pooler connects to a server again; `docker compose logs -f` may leave out the lines of its start.
  private static func work(after stop: Occurrence, _ occurrences: Occurrences) -> Instant? {
    let later = Window(from: stop.at + RuntimeTime.stopGrace, to: nil)
    return occurrences.first(Sign(.poolerServerConnected) { $0.source == stop.source }, member: nil, in: later)?.at
  }

  /// Whether the agent in the pooler's container had fallen silent or starts with it, so that the whole member was down.
  private static func isRestartOfMember(_ start: Occurrence, _ occurrences: Occurrences) -> Bool {
    let neighbours = occurrences.members.filter {
      occurrences.last(.agentHeartbeat, member: $0)?.source == start.source
    }
    guard let member = neighbours.only else { return false }
    let startUp = Window(from: start.at - Slack.report, to: start.at + Horizon.calm)
    if occurrences.contains(.agentStarted, .agentServerDown, member: member, in: startUp) { return true }
    let lastRound = Window(from: start.at - PatroniDefaults.lateRound, to: start.at)
    return !occurrences.list(ofMember: member).within(lastRound).contains { $0.role == .agent }
  }
}

extension ClientHistory {
  /// The last write of a client that failed until a program started, and then wrote again.
  ///
  /// Unless the program's own log shows a restart, only a closed port ties the failures to it.
  fileprivate func lastWrite(beforeReturnAt start: Instant, isRestart: Bool) -> Instant? {
    outages.of(.write, overlapping: Window(from: start, to: start)).last { outage in
      let endsWithStart = outage.firstGood.map { $0.at <= start + Slack.report } == true
      return isRestart || endsWithStart && outage.failures.last(upTo: start)?.shows(.portClosed) == true
    }?.lastGood?.at
  }
}
