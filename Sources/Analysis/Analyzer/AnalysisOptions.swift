package import Remediation
public import Configuration
public import Diagnosis
public import Model
package import Reading

public struct AnalysisOptions: Sendable {
  public var clocks: ClockOptions
  public var correlation: CorrelationOptions
  public var since: Instant?
  public var until: Instant?
  /// The user's parser files, which are tried before the bundled ones.
  public var parserDirectories: [String]
  public var version: String
  /// What the user says of services and backends, by their names.
  public var places: [String: GivenPlace] = [:]
  /// The name of the cluster, for the report and its commands; it replaces the one in the logs.
  public var clusterName: String?
  /// The hosts from which logs were fetched.
  public var hosts: [HostFacts] = []
  /// What the running cluster has answered after its logs were fetched.
  package var answers: [InsideAnswers] = []
  /// Set for one of several clusters.
  var rival: Rival?
  /// From a bundle; it counts in place of all configurations in the input.
  public var configuration: ConfigurationSummary?
  /// Why lines are missing that the reader cannot know of, as a clause; it is asked when they have been read.
  public var whyIncomplete: @Sendable () -> String? = { nil }
  /// Whether lines keep the words that are not known to be safe, such as the values in a client's statement.
  public var showsSecrets: Bool = false
  public var keepsRoutine: Bool
  /// In a long log, other routine events are dropped in spite of `keepsRoutine`.
  public var isSelected: @Sendable (Event) -> Bool = { _ in true }
  /// The number of events from which those of finished incidents are discarded; nil keeps all.
  public var window: Int?
  /// Whether the line numbers and times of discarded events are kept.
  public var keepsSightings = false
  /// Whether the result has the timelines, whose memory grows with the number of changes.
  public var keepsTimelines = false
  package var keepsOutlook = false
  /// Whether the lines near the period are analysed, too, as the caller counts only the parts of spans inside it.
  package var cutsSpans = false
  /// Whether an incident that was going on at `since` is reported from its start.
  package var reachesBack = true
  /// Whether the paths are in reading order, as those of a bundle are, whose names may be redacted.
  package var arePathsSorted = false
  /// The paths that the caller has already looked into.
  package var survey = InputSurvey()
  /// So many inputs are read at once; with a single one, a second thread reads ahead and compacts.
  public var threads: Int

  public init(
    clocks: ClockOptions = ClockOptions(),
    correlation: CorrelationOptions = CorrelationOptions(),
    parserDirectories: [String] = [],
    version: String = "0",
    keepsRoutine: Bool = false,
    window: Int? = nil,
    threads: Int = 2
  ) {
    self.clocks = clocks
    self.correlation = correlation
    self.parserDirectories = parserDirectories
    self.version = version
    self.keepsRoutine = keepsRoutine
    self.window = window
    self.threads = threads
  }
}
