public import Configuration
public import Model

public struct CaseManifest: Codable, Hashable, Sendable {
  /// The version of the format; others are refused.
  public static let schema = "failscope.bundle/1"

  public var schema: String
  public var generator: Generator
  /// Identifies the parsers, since others may give another report.
  public var parsers: String
  public var options: CaseOptions
  /// Names below `logs/`, in the order in which the logs are read.
  public var logs: [String]
  /// The name of the log that was read from standard input.
  public var standardInput: String?
  /// Seconds kept around each incident; null if all lines are kept.
  public var context: Double?
  public var lines: Int
  /// The lines that are kept; omitted ones are empty, so that line numbers stay the same.
  public var keptLines: Int
  /// The kinds of names that were redacted.
  public var redacted: [String]

  public init(
    generator: Generator,
    parsers: String,
    options: CaseOptions,
    logs: [String],
    standardInput: String?,
    context: Double?,
    lines: Int,
    keptLines: Int,
    redacted: [String]
  ) {
    schema = Self.schema
    self.generator = generator
    self.parsers = parsers
    self.options = options
    self.logs = logs
    self.standardInput = standardInput
    self.context = context
    self.lines = lines
    self.keptLines = keptLines
    self.redacted = redacted
  }

  private enum CodingKeys: String, CodingKey {
    case schema, generator, parsers, options, logs
    case standardInput = "standard_input"
    case context = "context_s"
    case lines
    case keptLines = "kept_lines"
    case redacted
  }
}

/// The options that change the report.
public struct CaseOptions: Codable, Hashable, Sendable {
  public var since: Instant?
  public var until: Instant?
  /// Such as `pg1=Europe/Berlin`.
  public var zones: [String]
  public var year: Int?
  public var quietPeriod: Double
  public var namespace: String?
  public var clients: [String: GivenPlace]?
  /// The name that the user has given to the cluster.
  public var cluster: String?
  /// Nil if no host was asked, or names are hidden.
  public var hosts: [HostFacts]?
  /// Nil if there was none, or names are hidden.
  public var configuration: ConfigurationSummary?

  public init(
    since: Instant?,
    until: Instant?,
    zones: [String],
    year: Int?,
    quietPeriod: Double,
    namespace: String? = nil,
    clients: [String: GivenPlace]? = nil,
    hosts: [HostFacts]? = nil,
    configuration: ConfigurationSummary? = nil
  ) {
    self.since = since
    self.until = until
    self.zones = zones
    self.year = year
    self.quietPeriod = quietPeriod
    self.namespace = namespace
    self.clients = clients
    self.hosts = hosts
    self.configuration = configuration
  }

  private enum CodingKeys: String, CodingKey {
    case since, until, zones, year, namespace, clients, cluster, hosts, configuration
    case quietPeriod = "quiet_period_s"
  }
}
