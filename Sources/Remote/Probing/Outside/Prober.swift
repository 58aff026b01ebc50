public import Postgres
public import ClusterFacts
public import Model

/// Queries a live cluster: PostgreSQL servers through libpq, Patroni through its REST API.
///
/// Queries run concurrently, each with its own timeout; a source that does not respond is recorded in the result.
public struct Prober: Sendable {
  /// `name` is the member's, if the user gave it.
  public typealias Server = (name: String?, connection: ConnectionString)

  /// The result of `Curl.tls`, for Patroni's REST API.
  let tls: [String]
  /// The timeout of each query, in seconds.
  let timeout: Int
  let now: @Sendable () -> Instant

  public init(tls: [String], timeout: Int, now: @escaping @Sendable () -> Instant) {
    self.tls = tls
    self.timeout = timeout
    self.now = now
  }

  /// Queries all, and returns the answers in the given order.
  public func ask(servers: [Server], agents: [AgentAddress]) async -> ClusterAnswers {
    let serverTasks = servers.map { server in Task { await ask(server) } }
    let agentTasks = agents.map { agent in Task { await ask(agent) } }
    var answers = ClusterAnswers()
    for task in serverTasks { answers.servers.append(await task.value) }
    for task in agentTasks { answers.agents.append(await task.value) }
    return answers
  }
}
