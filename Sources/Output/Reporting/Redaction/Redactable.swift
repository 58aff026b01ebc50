/// The values of `--redact`.
public enum Redactable: String, CaseIterable, Hashable, Sendable {
  /// Members, hosts, containers, sources, databases, the cluster and its system identifier.
  case names
  case addresses
  /// Database roles.
  case users
  /// Whole statements; their literals are always hidden.
  case sql
}

public struct RedactionPlan: Hashable, Sendable {
  public var hidden: Set<Redactable>
  /// Whether to show literals in statements, and passwords.
  public var showsSecrets: Bool
  /// With a key, a name has the same pseudonym in every report; without one, pseudonyms are numbered.
  public var key: String?
  /// A text with all words that may stay in log lines; nil keeps any word.
  public var vocabulary: String?

  public init(hidden: Set<Redactable> = [], showsSecrets: Bool = false, key: String? = nil) {
    self.hidden = hidden
    self.showsSecrets = showsSecrets
    self.key = key
  }

  public var isIdle: Bool { hidden.isEmpty && showsSecrets }
}
