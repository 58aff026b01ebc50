/// What configuration files say about a cluster, as far as an analysis of its logs needs it.
public struct ConfiguredCluster: Hashable, Sendable {
  public var scope: String?
  /// The hosts of each member.
  public var hosts: [String: [String]] = [:]
  public var settings: [ObservedSetting] = []
  /// Whether each of a proxy's backends is for writes.
  public var backends: [String: Bool] = [:]
  /// The values of placeholders in commands, such as `DATA_DIRECTORY`, where all files agree on them.
  public var placeholders: [String: String] = [:]
  /// The services of a Compose file, without a state; `name` is empty unless the file gives one.
  public var containers: [ContainerFacts] = []

  public init() {}

  public func seconds(of setting: String) -> Double? { settings.first { $0.setting == setting }?.lower }
}
