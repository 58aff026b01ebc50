/// Why a span of a track has its value.
public enum Basis: Hashable, Sendable {
  /// Lines say so.
  case shown
  case presumed(Inference)

  public enum Inference: String, Sendable {
    /// No line has changed it since it was last shown.
    case lastLine = "last_line"
    /// The same, but lines that could have changed it are missing.
    case outdated
    /// Writes follow the links that they pass.
    case links
    /// A program that logs regularly has stopped doing so.
    case silence
    /// Patroni's rounds go on as usual.
    case heartbeats
    /// The lines of other programs or members imply it.
    case others
  }

  public var inference: Inference? { if case .presumed(let inference) = self { inference } else { nil } }
}

/// What a write has to pass, from the client inwards.
public enum Link: String, Sendable {
  case pooler, route, lock, server, synchrony
}
