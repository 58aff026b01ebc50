/// A component's function in the cluster, which parser files declare so that the analysis need not know product names.
public enum ComponentRole: String, CaseIterable, Hashable, Sendable {
  /// The high-availability agent of each server: Patroni, repmgrd.
  case agent
  /// PostgreSQL, and the tools that write to its log.
  case server
  /// Routes connections by role: HAProxy.
  case proxy
  /// Pools connections: PgBouncer.
  case pooler
  /// The distributed configuration store: etcd, Consul, ZooKeeper.
  case dcs
  /// The monitor or an application.
  case client
  /// Runs the other programs: Docker, Kubernetes, systemd.
  case runtime
  /// An operator's command and its output: `patronictl`.
  case operation

  /// Whether its warnings and errors are the cluster's own.
  public var isOfCluster: Bool { self != .client && self != .runtime && self != .operation }
}

/// The program that wrote a line, as its parser file names it.
public struct Component: Hashable, Sendable {
  /// The parser file's `component`, such as `patroni`.
  public var name: String
  public var role: ComponentRole

  public init(name: String, role: ComponentRole) {
    self.name = name
    self.role = role
  }
}

/// A line's log level, on one scale for all components.
public enum Level: UInt8, Comparable, Hashable, Sendable {
  case debug, info, notice, warning, error, fatal, panic

  public static func < (left: Level, right: Level) -> Bool { left.rawValue < right.rawValue }

  private static let names = ["debug", "info", "notice", "warning", "error", "fatal", "panic"]

  public var name: String { Self.names[Int(rawValue)] }

  public init?(name: some StringProtocol) {
    guard let index = Self.names.firstIndex(where: { $0 == name }) else { return nil }
    self.init(rawValue: UInt8(index))
  }
}
