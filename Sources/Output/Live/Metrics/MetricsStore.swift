import Synchronization

/// The current metrics, shared by the analysis and the HTTP server.
public final class MetricsStore: Sendable {
  private struct Content {
    var page = MetricsPage()
    var isHealthy = true
    var problems: [String] = []
  }

  private let content = Mutex(Content())

  public init() {}

  /// Replaces the metrics; `problems` are sentences about sources without lines.
  public func post(_ page: MetricsPage, isHealthy: Bool, problems: [String] = []) {
    content.withLock { $0 = Content(page: page, isHealthy: isHealthy, problems: problems) }
  }

  public var text: String { content.withLock { $0.page.text } }

  /// Whether the analysis still has inputs.
  public var isHealthy: Bool { content.withLock { $0.isHealthy } }

  /// The body of `/healthz`.
  public var health: String {
    content.withLock { content in
      ([content.isHealthy ? "ok" : content.problems.isEmpty ? "all inputs have ended" : "an input fails"]
        + content.problems).map { $0 + "\n" }.joined()
    }
  }
}
