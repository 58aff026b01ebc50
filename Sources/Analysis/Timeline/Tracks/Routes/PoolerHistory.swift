import Algorithms
import Model

/// The events of all poolers.
public struct PoolerHistory: Sendable {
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

  init(_ occurrences: Occurrences, contents: [SourceContent], directory: MemberDirectory) {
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
}
