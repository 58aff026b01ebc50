import Algorithms
import Model
@_spi(Story) import Timeline

/// The timeline of a cluster's whole log: one row a line, without routine, and with repetitions folded.
///
/// A row restates its line, so it is true whatever the analysis concludes. An incident is a range of the rows.
struct StoryTeller {
  private let observations: Observations
  private let folds: [StoryFold]

  /// A longer range loses its details first, then its steps; what remains stays in time order.
  private static let limit = 120
  /// For so many seconds after an outage, the details of other programs may belong to it; a member may stay away for days.
  private static let aftermath = 900.0

  /// No fold reaches across a landmark, or across an end of one of the `ranges` that will be asked for.
  init(_ observations: Observations, landmarks: [Landmark], ranges: [Window]) {
    let marks = Set(landmarks.map(\.line.index))
    var edges = ranges.map(Self.widened).flatMap { [$0.from, $0.to.map { $0 + Slack.tick }] }.compacted().sorted()[...]
    var (folding, turns) = (StoryFolding(), RoutineTurns())
    for line in observations.events(within: .always) {
      while let edge = edges.first, edge <= line.at {
        edges.removeFirst()
        folding.divide()
      }
      let isLandmark = marks.contains(line.index)
      let rank = isLandmark ? .keyEvent : turns.isTurn(line) ? .step : StoryRank(of: line)
      if rank > .omitted { folding.add(line, rank: rank, isLandmark: isLandmark) }
    }
    (self.observations, folds) = (observations, folding.folds)
  }

  /// The rows of an incident.
  func rows(in window: Window, serviceEnd: Instant?) -> [TimelineEntry] {
    let end = serviceEnd.map { $0 + Self.aftermath }
    let own = folds[places(in: window)].filter { fold in
      let isAside = fold.rank == .detail && fold.first.member == nil && fold.first.at > end ?? fold.first.at
      return !isAside
    }
    return Self.thinned(own).map(entry)
  }

  /// The rows that belong to no incident; of too many, the newest of each rank stay.
  func rows(outside windows: [Window]) -> [TimelineEntry] {
    let inside = RangeSet(windows.map(places))
    let others = folds.indices.reversed().filter { !inside.contains($0) }.map { folds[$0] }
    return Self.thinned(others).reversed().map(entry)
  }

  /// The rows of the lines without a time that changed nothing at the end of the log; of too many, the last ones stay.
  var undatedRows: [TimelineEntry] {
    var turns = RoutineTurns()
    let lines = observations.undatedEvents.filter { turns.isTurn($0) || StoryRank(of: $0) > .detail }
    // Only neighbours are folded, as their order is all that these lines have.
    let runs = lines.chunked { $0.kind == $1.kind && $0.source == $1.source && $0[.server] == $1[.server] }
    return runs.suffix(Self.limit).map { run in
      let (first, last) = (run[run.startIndex], run[run.endIndex - 1])
      return entry(StoryFold(first: first, last: last, count: first.role == .proxy ? 1 : run.count, rank: .step))
    }
  }

  private static func widened(_ window: Window) -> Window { window.widened(bySeconds: Slack.step) }

  private func places(in window: Window) -> Range<Int> {
    let range = Self.widened(window)
    let start = folds.partitioningIndex { $0.first.at >= range.from }
    return start..<max(start, folds.partitioningIndex { $0.first.at > range.to ?? $0.first.at })
  }

  private static func thinned(_ folds: [StoryFold]) -> [StoryFold] {
    guard folds.count > limit else { return folds }
    let kept = folds.indices.sorted { (folds[$1].rank, $0) < (folds[$0].rank, $1) }.prefix(limit)
    return kept.sorted().map { folds[$0] }
  }

  private func entry(_ fold: StoryFold) -> TimelineEntry {
    let occurrence = fold.first
    let isSpread = observations.coverage.hasTime(fold.last) && fold.last.at != occurrence.at
    let repetition = fold.count > 1 ? " ×\(fold.count)\(isSpread ? " until \(fold.last.at.timeOfDay)" : "")" : ""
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

/// Finds the routine lines that tell something new, because they differ from the one before.
private struct RoutineTurns {
  /// By member, the leader in its last heartbeat.
  private var leaders: [String?: String] = [:]
  private var failingClients: Set<SourceID> = []

  mutating func isTurn(_ line: Occurrence) -> Bool {
    switch line.kind {
    case .agentHeartbeat:
      let followed = line.statedRole == .replica ? line[.leader] : nil
      guard let leader = followed ?? (line.statedRole == .leader ? line.member : nil) else { return false }
      let before = leaders.updateValue(leader, forKey: line.member)
      return followed != nil && before != nil && before != leader
    case .clientWriteFailed:
      failingClients.insert(line.source)
      return false
    case .clientWriteSucceeded: return failingClients.remove(line.source) != nil
    case .serverParameterChanged: return line[.host] != nil
    default: return false
    }
  }
}
