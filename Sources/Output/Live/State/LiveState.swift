import Diagnosis
import SystemPackage
import Platform
public import Model
import Reporting

/// The state of a live analysis, for the screen, the metrics and the saved report.
public struct LiveState: Sendable {
  /// The last report, without the archived incidents; nil before the first pass has ended.
  public internal(set) var report: Report?
  public internal(set) var archive = IncidentArchive()
  /// The incidents that are not archived, in the order in which they were opened.
  public internal(set) var incidents: [TrackedIncident] = []
  /// The latest events, the newest last.
  public private(set) var recent: [LiveEvent] = []
  var outlook: Outlook?
  public internal(set) var lines = 0
  public internal(set) var bytes = 0
  public private(set) var events = 0
  public internal(set) var unrecognizedLines = 0
  /// The latest time of a line.
  public internal(set) var latest: Instant?
  /// The current time by the clock of the logs; nil before the first line.
  public internal(set) var now: Instant?
  /// In seconds.
  public internal(set) var passDuration = 0.0
  public internal(set) var bufferedEvents = 0

  public internal(set) var silent: [SilentSource] = []
  public internal(set) var unreadableFiles: [UnreadableFile] = []

  /// Sentences about sources without lines.
  public var sourceProblems: [String] {
    let neverLogged = silent.filter { !$0.hasLogged }.map(\.name).joined(separator: ", ")
    return unreadableFiles.map { "\($0.path) cannot be read: \($0.reason)" }
      + silent.filter(\.hasLogged).map { "\($0.name) has had no line for \(Int($0.seconds / 60)) min" }
      + (neverLogged.isEmpty ? [] : ["no new line since failscope started: \(neverLogged)"])
  }

  /// After this many seconds without a recognised line, the logs are stale.
  private static let longestSilence = 120.0

  /// A sentence about the age of the latest line; nil unless the logs are stale.
  public var staleness: String? {
    guard let now, let latest else { return nil }
    let age = now.seconds(since: latest)
    guard abs(age) >= Self.longestSilence else { return nil }
    guard age > 0, latest.hasDay else { return "It is not known how old the lines are" }
    return "Last recognised line \(durationText(age)) ago (\(latest.dateAndTime))"
  }

  /// The title of an open alert beside a report that gives an all-clear.
  package var reservation: String? {
    guard [.healthy, .recovered].contains(report?.verdict.status) else { return nil }
    return open.first(where: \.incident.isOfStatus)?.incident.title
  }

  /// Why the report may not show the cluster as it is now.
  var doubt: String? { staleness ?? reservation }

  /// With stale logs or an open alert, a healthy or recovered cluster counts as unknown.
  public var status: VerdictStatus? {
    report.map {
      doubt != nil && [.healthy, .recovered].contains($0.verdict.status) ? .unknown : $0.verdict.status
    }
  }

  /// The number of events that the screen can show.
  static let recentLimit = 1000

  /// The last report with all incidents; decompressing takes about a millisecond for each archived one.
  public var fullReport: Report? {
    guard var whole = report, !archive.entries.isEmpty else { return report }
    whole.incidents = (archive.incidents + whole.incidents).sorted { $0.startedAt < $1.startedAt }
    return whole
  }

  /// The incidents that are not over, the latest last.
  public var open: [TrackedIncident] { incidents.filter { !$0.isClosed } }

  /// The index in the report of the incident that matters now; nil if the present trouble is part of none.
  var currentIndex: Int? {
    guard let report, let main = report.currentIncidentIndex else { return nil }
    let hasOtherTrouble =
      report.verdict.status == .degraded || report.bearing == .problem && report.plan?.isEmpty == false
    return report.incidents[main].status == .resolved && hasOtherTrouble ? nil : main
  }

  mutating func note(_ event: LiveEvent) {
    events += 1 + (event.event.folded?.count ?? 0)
    recent.append(event)
    if recent.count >= Self.recentLimit * 2 { recent.removeFirst(recent.count - Self.recentLimit) }
  }
}

extension LiveState {
  /// Whether an input fails; a file that does not exist yet is only waited for.
  public var isDeaf: Bool {
    unreadableFiles.contains { $0.reason != System.CallError(.noSuchFileOrDirectory).description }
  }
}
