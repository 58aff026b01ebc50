public import Configuration
import Parsers
import Reading
public import Diagnosis
public import Model
package import Remediation

public struct AnalysisResult: Sendable {
  public var report: Report
  /// In time order.
  public var events: [TimedEvent] = []
  public var sources: [Source] = []
  /// Errors in the input or in parser files, one line each.
  public var complaints: [String] = []
  public var isPartlyUnread = false
  /// Set if nothing was recognised, and the first input is a table or JSON.
  public internal(set) var export: ExportOutline?
  /// Empty without `AnalysisOptions.keepsSightings`.
  public internal(set) var discarded: [EventPlace] = []
  /// One for each cluster; empty without `AnalysisOptions.keepsTimelines`.
  public internal(set) var timelines: [ClusterTimeline] = []
  public internal(set) var configuration: ConfigurationSummary?
  /// What each cluster has answered to `failscope check`.
  package internal(set) var answers: [InsideAnswers] = []
  /// What these lines would hand on, for each cluster.
  var pasts: [Past] = []
  /// The number of separate logs; verdict and plan are those of the worst.
  var logs = 1
  /// Of the cluster that is worst off; nil without `AnalysisOptions.keepsOutlook`.
  package internal(set) var outlook: Outlook?
  /// For reading the same lines again.
  var reading: (plan: InputPlan, catalogue: ParserCatalogue)?
  var showsSecrets: Bool = false
  var sourceReports = SourceReports()
  /// Their texts are among the report's warnings.
  var clockWarnings: [ClockWarning] = []

  /// Each event's position in time order, or nil if it was left out; events of one line share a position.
  public func places(of held: [Event]) -> [Int?] {
    let places = Dictionary(events.indices.map { (events[$0].event.arrival, $0) }) { first, _ in first }
    return held.map { places[$0.arrival] }
  }

  public var isRecognised: Bool {
    report.input.isRecognised || !report.findings.isEmpty || report.notable.contains { $0.advice != nil }
  }

}

public struct AnalysisProgress: Hashable, Sendable {
  public var bytes: Int
  public var lines: Int

  /// From 0 to 1; nil if the size of the input is not known.
  public var share: Double?

  public init(bytes: Int, lines: Int, done: Int = 0, of size: Int? = nil) {
    share = size.map { min(1, Double(done) / Double(max(1, $0))) }
    self.bytes = bytes
    self.lines = lines
  }
}
