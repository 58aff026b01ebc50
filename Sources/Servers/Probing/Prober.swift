public import Remediation
public import Model

/// Queries a live cluster: PostgreSQL servers through libpq, Patroni through its REST API.
///
/// Queries run concurrently, each with its own timeout; a source that does not respond is recorded in the result.
public struct Prober: Sendable {
  public struct Server: Sendable {
    /// The member's name, if the user gave it.
    public var name: String?
    public var connection: ConnectionString

    public init(name: String? = nil, connection: ConnectionString) {
      self.name = name
      self.connection = connection
    }
  }

  let library: Library?
  let tls: TLSOptions
  /// The timeout of each query, in seconds.
  let timeout: Int
  let now: @Sendable () -> Instant

  /// `library` may be nil if there is no server to query.
  public init(library: Library?, tls: TLSOptions, timeout: Int, now: @escaping @Sendable () -> Instant) {
    self.library = library
    self.tls = tls
    self.timeout = timeout
    self.now = now
  }

  /// Queries all, and returns the answers in the given order.
  public func ask(servers: [Server], agents: [AgentAddress]) async -> ClusterAnswers {
    async let serverAnswers = inOrder(servers) { await ask($0) }
    async let patroniAnswers = inOrder(agents) { await ask($0) }
    return ClusterAnswers(servers: await serverAnswers, agents: await patroniAnswers)
  }

  private func inOrder<Target: Sendable, Answer: Sendable>(
    _ targets: [Target],
    _ ask: @escaping @Sendable (Target) async -> Answer
  ) async -> [Answer] {
    await withTaskGroup(of: (Int, Answer).self) { group in
      for (index, target) in targets.enumerated() { group.addTask { (index, await ask(target)) } }
      var answers: [(Int, Answer)] = []
      for await answer in group { answers.append(answer) }
      return answers.sorted { $0.0 < $1.0 }.map(\.1)
    }
  }
}
