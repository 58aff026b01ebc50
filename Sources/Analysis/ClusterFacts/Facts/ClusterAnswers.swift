/// The answers of all sources, unprocessed.
public struct ClusterAnswers: Hashable, Sendable {
  public var servers: [ServerAnswers] = []
  public var agents: [PatroniAnswers] = []
  public var files: [SavedFile] = []

  public init() {}
}

public struct ServerAnswers: Hashable, Sendable {
  public var place: Place
  /// Only if the user gave one.
  public var givenName: String?
  public var facts: ServerFacts?
  public var unanswered: Unanswered?
  /// What the role may not see, as part of a sentence.
  public var missing: String?

  public init(place: Place, givenName: String?) {
    self.place = place
    self.givenName = givenName
  }
}

public struct PatroniAnswers: Hashable, Sendable {
  public var place: Place
  /// Only if the user gave one.
  public var givenName: String?
  public var facts: AgentFacts?
  public var listing: Listing?
  public var history: [HistoryEntry]?
  public var configuration: DynamicConfiguration?
  public var unanswered: Unanswered?
  /// Requests that failed, as part of a sentence.
  public var missing: String?

  public init(place: Place, givenName: String?) {
    self.place = place
    self.givenName = givenName
  }

  public var isAnswered: Bool { facts != nil || listing != nil || history != nil || configuration != nil }
}

/// A saved output of `patronictl list` or `patronictl history`.
public struct SavedFile: Hashable, Sendable {
  public var name: String
  /// Seconds since the file was written; nil if unknown.
  public var age: Double?
  public var listing: Listing?
  public var history: [HistoryEntry]?

  public init(name: String, age: Double? = nil, listing: Listing? = nil, history: [HistoryEntry]? = nil) {
    self.name = name
    self.age = age
    self.listing = listing
    self.history = history
  }
}
