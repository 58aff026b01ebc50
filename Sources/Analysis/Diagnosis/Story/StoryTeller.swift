import Model
@_spi(Story) import Timeline

/// Makes the timeline of an incident: routine is left out, repetitions are folded.
struct StoryTeller {
  let observations: Observations

  /// A longer timeline loses its details first, then its steps; what remains stays in time order.
  private static let limit = 120
  /// For so many seconds after an outage, the details of other programs may belong to it; a member may stay away for days.
  private static let aftermath = 900.0

  func story(of window: Window, serviceEnd: Instant?) -> [TimelineEntry] {
    var folding = StoryFolding()
    let end = serviceEnd.map { $0 + Self.aftermath }
    for occurrence in observations.events(within: window.widened(bySeconds: Slack.step)) {
      let rank = StoryRank(of: occurrence)
      let isAside = rank == .detail && occurrence.member == nil && occurrence.at > end ?? occurrence.at
      if rank > .omitted, !isAside { folding.add(occurrence, rank: rank) }
    }
    return Self.thinned(folding.folds).map(entry)
  }

  private static func thinned(_ folds: [StoryFold]) -> [StoryFold] {
    guard folds.count > limit else { return folds }
    let kept = folds.indices.sorted { (folds[$1].rank, $0) < (folds[$0].rank, $1) }.prefix(limit)
    return kept.sorted().map { folds[$0] }
  }

  private func entry(_ fold: StoryFold) -> TimelineEntry {
    let occurrence = fold.first
    let until = observations.coverage.hasTime(fold.last) ? " until \(fold.last.at.timeOfDay)" : ""
    let repetition = fold.count > 1 ? " ×\(fold.count)\(until)" : ""
    return TimelineEntry(
      at: occurrence.at,
      uncertainty: occurrence.uncertainty,
      source: observations.name(of: occurrence.source),
      component: occurrence.component.name,
      member: occurrence.member,
      kind: occurrence.kind.rawValue,
      summary: StoryWords.sentence(for: occurrence) + repetition,
      evidence: observations.evidence(occurrence)
    )
  }
}

/// An event of the timeline with its repetitions.
struct StoryFold {
  var first: Occurrence
  var last: Occurrence
  var count: Int
  var rank: StoryRank
}

/// Folds repetitions of the same event from one source; occurrences have to come in time order.
struct StoryFolding {
  private(set) var folds: [StoryFold] = []
  private var latest: [Key: Int] = [:]

  /// A repetition after a longer pause, in seconds, gets an entry of its own.
  private static let reach = 30.0

  /// Repetitions of these have entries of their own.
  private static let neverFolded: Set<EventKind> = [
    .leaderAcquired, .serverReady, .timelineSelected, .runtimeExited, .operatorCommand, .proxyServerUp,
    .proxyServerDown,
  ]

  /// The sentences of these do not name their reason.
  private static let withoutReason: Set<EventKind> = [.poolerLoginFailed, .agentServerUnresponsive]

  /// What two events have in common if one repeats the other.
  private struct Key: Hashable {
    var kind: EventKind
    var source: SourceID
    var member: String?
    var backend: String?
    var server: String?
    var reason: Reason?
  }

  mutating func add(_ occurrence: Occurrence, rank: StoryRank) {
    let key = Key(
      kind: occurrence.kind,
      source: occurrence.source,
      member: occurrence.member,
      backend: occurrence[.backend],
      server: occurrence[.server],
      reason: occurrence.role == .proxy || Self.withoutReason.contains(occurrence.kind) ? nil : occurrence.reason
    )
    if let index = latest[key] {
      let distance = occurrence.at.seconds(since: folds[index].last.at)
      if occurrence.role == .proxy, key.backend != nil, distance <= Slack.step { return }
      if distance <= Self.reach, !Self.neverFolded.contains(occurrence.kind) {
        folds[index].count += 1
        folds[index].last = occurrence
        return
      }
    }
    latest[key] = folds.count
    folds.append(StoryFold(first: occurrence, last: occurrence, count: 1, rank: rank))
  }
}

extension Observations {
  /// What happened in a time, as a list to print.
  func story(of window: Window, serviceEnd: Instant?) -> [TimelineEntry] {
    StoryTeller(observations: self).story(of: window, serviceEnd: serviceEnd)
  }
}
