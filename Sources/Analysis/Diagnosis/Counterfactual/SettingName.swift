/// A setting whose effect on an outage can be calculated, as `component.setting`.
public enum SettingName: String, CaseIterable, Hashable, Sendable {
  case ttl = "patroni.ttl"
  case loopWait = "patroni.loop_wait"
  case retryTimeout = "patroni.retry_timeout"
  /// `master_start_timeout` up to Patroni 2.1.
  case primaryStartTimeout = "patroni.primary_start_timeout"
  case failsafeMode = "patroni.failsafe_mode"
  case inter = "haproxy.inter"
  case fastinter = "haproxy.fastinter"
  case downinter = "haproxy.downinter"
  case fall = "haproxy.fall"
  case rise = "haproxy.rise"
  case timeoutCheck = "haproxy.timeout_check"
  case serverConnectTimeout = "pgbouncer.server_connect_timeout"
  case serverLoginRetry = "pgbouncer.server_login_retry"
  case queryWaitTimeout = "pgbouncer.query_wait_timeout"
  /// `connect_timeout` in `primary_conninfo`.
  case connectTimeout = "postgresql.connect_timeout"
  case walReceiverTimeout = "postgresql.wal_receiver_timeout"
  case tcpUserTimeout = "postgresql.tcp_user_timeout"
  case tcpKeepalivesIdle = "postgresql.tcp_keepalives_idle"
  case retryInterval = "client.retry_interval"

  /// The type of a setting's values.
  public enum Kind: Hashable, Sendable {
    /// A duration; a bare number is in a unit of so many seconds.
    case duration(unit: Double)
    case count
    case onOff
  }

  public var kind: Kind {
    switch self {
    case .inter, .fastinter, .downinter, .timeoutCheck, .walReceiverTimeout, .tcpUserTimeout: .duration(unit: 0.001)
    case .fall, .rise: .count
    case .failsafeMode: .onOff
    case .ttl, .loopWait, .retryTimeout, .primaryStartTimeout, .serverConnectTimeout, .serverLoginRetry,
      .queryWaitTimeout, .connectTimeout, .tcpKeepalivesIdle, .retryInterval:
      .duration(unit: 1)
    }
  }

  public var component: String { String(rawValue.prefix { $0 != "." }) }

  /// The name in the component's own documentation.
  public var setting: String {
    switch self {
    case .timeoutCheck: "timeout check"
    case .connectTimeout: "primary_conninfo connect_timeout"
    case .retryInterval: "retry interval"
    default: String(rawValue.drop { $0 != "." }.dropFirst())
    }
  }

  /// The settings by their component and the name in its documentation.
  static let bySpelling = Dictionary(uniqueKeysWithValues: allCases.map { ([$0.component, $0.setting], $0) })

  /// Finds a setting by its name, an older name or another spelling.
  public init?(spelled text: String) {
    let name = text.lowercased().replacing("-", with: "_").replacing(" ", with: "_")
    let others: [String: SettingName] = [
      "patroni.master_start_timeout": .primaryStartTimeout, "haproxy.timeout.check": .timeoutCheck,
      "haproxy.check_timeout": .timeoutCheck, "postgresql.primary_conninfo.connect_timeout": .connectTimeout,
      "postgresql.primary_conninfo_connect_timeout": .connectTimeout, "client.retry": .retryInterval,
      "client.interval": .retryInterval,
    ]
    guard let found = SettingName(rawValue: name) ?? others[name] else { return nil }
    self = found
  }
}
