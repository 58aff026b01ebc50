/// The state of the cluster at the end of the log.
public struct Verdict: Codable, Hashable, Sendable {
  public var status: VerdictStatus
  /// One sentence, or two.
  public var headline: String
  /// The same for a place that shows the incident and the next step beside it.
  public var state: String?
  /// What an all-clear only presumes, as a sentence.
  public var presumption: String?

  public init(status: VerdictStatus, headline: String, state: String? = nil) {
    self.status = status
    self.headline = headline
    self.state = state
  }
}
