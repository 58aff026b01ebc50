import Algorithms
import Model

/// Finds the lines of another member's server in a member's files, where pg_rewind or pg_basebackup has put them.
///
/// A run lasts from one start of a server to the next. The Patroni that started the run logs `postmaster pid=104`.
struct CopiedRuns: Sendable {
  /// The member that wrote each copied line, by the line's arrival number.
  private var authors: [Int: String] = [:]

  /// How long after the server's first line Patroni logs the process ID, in seconds.
  private static let launchDelay = -Slack.burst...3

  init() {}

  /// `events` are in time order; `owner` names the member to which a source belongs.
  init(_ events: [TimedEvent], contents: [SourceContent], owner: (SourceID) -> String?) {
    var lastCopy: [String: Instant] = [:]
    for line in events where line.event.kind == .rewindSucceeded || line.event.kind == .cloneSucceeded {
      if let member = owner(line.event.source) { lastCopy[member] = line.at }
    }
    guard !lastCopy.isEmpty else { return }
    let launches = Dictionary(grouping: events.filter { $0.event.kind == .serverLaunched }) {
      $0.event.fields.integer(.pid)
    }
    let inFiles = events.filter { $0.event.role == .server && contents[$0.event.source]?.hasAgentLines == false }
    for (source, lines) in Dictionary(grouping: inFiles, by: \.event.source) {
      guard let holder = owner(source), let copiedAt = lastCopy[holder] else { continue }
      // The runs of two members overlap in time, so only the order in the files keeps them apart.
      let runs = lines.sorted { $0.event.arrival < $1.event.arrival }.chunked { $1.event.kind != .serverStarting }
      for run in runs {
        guard let start = run.first, start.event.kind == .serverStarting, let process = start.event.processID
        else { continue }
        let launchers = Self.launches(among: launches[process] ?? [], of: start).compactMap { owner($0.event.source) }
        guard let author = launchers.distinct.only, author != holder else { continue }
        for line in run where line.at >= start.at && line.at <= copiedAt { authors[line.event.arrival] = author }
      }
    }
  }

  /// Nil for a line that is in its own member's log.
  func author(of event: Event) -> String? { authors[event.arrival] }

  private static func launches(among all: [TimedEvent], of start: TimedEvent) -> ArraySlice<TimedEvent> {
    let later = all[all.partitioningIndex { $0.at >= start.at + launchDelay.lowerBound }...]
    return later.prefix { $0.at <= start.at + launchDelay.upperBound }
  }
}
