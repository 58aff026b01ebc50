/// What a host has told beside its logs.
public struct HostFacts: Codable, Hashable, Sendable {
  /// What it calls itself, and so the name of its sources.
  public var name: String
  /// By which the user reaches it; nil if the script was run by hand.
  public var address: String?
  /// The texts of its configuration files by their paths, without passwords.
  public var files: [String: String] = [:]
  public var patroniVersion: String?
  /// Set if it stands for a Compose project, whose sources are named after these.
  public var containers: [ContainerFacts]?
  /// Holds only on the machine that fetched the logs, so it is not stored.
  package var access = Access()

  public init(name: String, address: String?) { (self.name, self.address) = (name, address) }

  /// Nil for the source of another host; syslog leaves out the domain.
  public func origin(of source: Source) -> Origin? {
    if let containers {
      guard let own = containers.first(where: { $0.source == source.name }) else { return nil }
      var origin = Origin([.name: source.name, .container: own.name, .project: name, .time: "written"])
      (origin.containers, origin.access) = (containers, access)
      return origin
    }
    guard source.name == name || name.hasPrefix(source.name + ".") else { return nil }
    var origin = Origin([.name: source.name, .host: address ?? name, .time: "written"])
    origin.access = access
    return origin
  }

  private enum CodingKeys: String, CodingKey {
    case name, address, files, containers
    case patroniVersion = "patroni_version"
  }
}
