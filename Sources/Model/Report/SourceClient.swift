/// What the lines of a client without a parser were taken to show.
public enum ClientUse: String, CaseIterable, Codable, Hashable, Sendable {
  case writes
  case reads
  /// Attempts that may be either, and so prove nothing about writes.
  case unclear
  /// Failures without any success.
  case errors
  /// Attempts without times.
  case untimed
  /// Nothing, as it is another service.
  case unrelated
}

/// Why a source counts as a client.
public struct SourceClient: Codable, Hashable, Sendable {
  public var shows: ClientUse
  /// Its first success, or else its first failure.
  public var evidence: Evidence

  public init(shows: ClientUse, evidence: Evidence) {
    self.shows = shows
    self.evidence = evidence
  }
}
