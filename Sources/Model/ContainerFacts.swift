/// What Docker has told about a container, as far as commands need it.
public struct ContainerFacts: Codable, Hashable, Sendable {
  /// As `docker` takes it.
  public var name: String
  /// What Compose prints before its lines.
  public var source: String
  public var service: String
  /// Its host's name, and that of the member in it.
  public var aliases: [String] = []
  /// The options with which Compose finds its project from any folder.
  public var project: [String: [String]] = [:]
  /// The owner of the data, if `docker exec` would run as somebody else.
  public var user: String?
  public var superuser: String?
  /// The values of placeholders in it; `PATRONI_YML` is empty if Patroni has no file.
  public var paths: [String: String] = [:]
  /// Such as `running`, `paused` or `exited`, and `removed` for a service without one; nil if it may have changed since.
  public var state: String?
  /// Which of `patroni`, `etcd`, `haproxy` and `pgbouncer` it is there to run.
  package var programs: [String]?
  /// The paths in it at which volumes or folders of the host are mounted.
  package var mounts: [String]?
  /// The networks of its service that it has left.
  package var lostNetworks: [Network]?

  package struct Network: Codable, Hashable, Sendable {
    package var name: String
    /// By which the others find the container.
    package var aliases: [String]
    /// Set if the Compose file fixes it.
    package var address: String?

    package init(name: String, aliases: [String], address: String? = nil) {
      (self.name, self.aliases, self.address) = (name, aliases, address)
    }
  }

  public init(name: String, source: String, service: String) {
    (self.name, self.source, self.service) = (name, source, service)
  }
}
