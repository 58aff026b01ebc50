public import Analyzer

public struct LiveOptions: Sendable {
  public var analysis: AnalysisOptions
  /// Whether events and reports keep passwords and the literals in SQL statements.
  public var showsSecrets = false
  /// Whether the routine lines of a backlog are events, too; otherwise most are only counted.
  public var tellsAllEvents: Bool = false
  /// Minimum seconds between the starts of two passes.
  public var interval = 0.1
  /// The pause after a pass as a multiple of its duration: with 3, passes use at most a quarter of the time.
  public var pause = 3.0
  /// Seconds by which a routine event delays its pass.
  public var routineInterval = 1.0
  /// The number of buffered events above which old ones are evicted.
  public var eventLimit = 20_000
  /// How many of the latest incidents stay uncompressed.
  public var wholeIncidents = 50
  /// The most incidents to keep, including the compressed ones.
  public var incidentLimit = 1000

  public init(analysis: AnalysisOptions) {
    self.analysis = analysis
  }
}
