/// The state of the cluster at the end of the log.
public struct Verdict: Codable, Hashable, Sendable {
  public var status: VerdictStatus
  /// One sentence, or two.
  public var headline: String
  /// The same for a place that shows the incident and the next step beside it.
  public var state: String?
  /// What an all-clear only presumes, as a sentence.
  public var presumption: String?
  /// Nil in a report that was stored without it.
  public var parts: Parts?
  /// When `failscope check` asked the cluster; nil if the verdict rests on the log alone.
  public var asked: Instant?
  /// If `failscope check` has found several clusters, the verdict on each; the first is the worst, and is this one.
  public var clusters: [OfCluster]?

  public init(status: VerdictStatus, headline: String, state: String? = nil) {
    self.status = status
    self.headline = headline
    self.state = state
  }
}

extension Verdict {
  public struct OfCluster: Codable, Hashable, Sendable {
    /// Patroni's scope; under Citus, `scope/group`.
    public var name: String
    public var status: VerdictStatus
    public var headline: String

    package init(name: String, _ verdict: Verdict) {
      (self.name, status, headline) = (name, verdict.status, verdict.headline)
    }
  }

  /// The verdict in pieces, so that a screen can say each fact once.
  public struct Parts: Codable, Hashable, Sendable {
    /// The worst that is true now, for the top of a screen.
    public var title: String
    /// Whether an incident accounts for the state, so that its title and the next three keys can replace this title.
    public var explained = false
    /// What is still broken, as a clause.
    public var lack: String?
    /// What clients get, as a sentence.
    public var service: String?
    /// What no line shows, each beginning with "whether".
    public var doubts: [String] = []
    /// The lines that the title tells.
    public var evidence: [Evidence] = []

    package init(title: String) {
      self.title = title
    }
  }
}
