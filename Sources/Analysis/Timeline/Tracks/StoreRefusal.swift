public import Model

/// Why the DCS does not do what an agent asks, although the agent can reach it.
public enum StoreRefusal: Hashable, Sendable {
  /// One side does not accept the other's certificate or version of TLS.
  case encryption
  /// The agent's login is wrong or lacks a right.
  case rights
  /// The agent cannot read its own certificate or key.
  case keyFile
  /// etcd does not serve the version of its API that the agent asks for.
  case api
  /// etcd's database has reached its quota.
  case full

  /// Nil if the line tells of another failure, such as a broken connection.
  public init?(_ line: Occurrence) {
    guard line.kind == .dcsUnreachable || line.kind == .dcsSpaceExceeded else { return nil }
    let refusals: KeyValuePairs<Trait, StoreRefusal> = [
      .storeFull: .full, .storeKeyFile: .keyFile, .storeAPI: .api, .storeEncryption: .encryption, .storeRights: .rights,
    ]
    let found = line.kind == .dcsSpaceExceeded ? .full : refusals.first { line.shows($0.key) }?.value
    guard let found else { return nil }
    self = found
  }

  /// The reason as a clause.
  public var reason: String {
    switch self {
    case .encryption: "one side refuses the other's certificate or TLS version"
    case .rights: "the DCS refuses its login or a right"
    case .keyFile: "Patroni cannot read its certificate or key file"
    case .api: "the DCS does not serve the API that Patroni asks for"
    case .full: "etcd's database is full"
    }
  }

  public var cause: RootCauseCode {
    switch self {
    case .encryption, .rights: .authenticationFailure
    case .keyFile, .api: .configurationError
    case .full: .dcsFull
    }
  }
}
