import Algorithms
import Model
@_spi(Story) import Timeline

/// The timeline of a cluster's whole log: one row an act, without routine, and with repetitions folded.
///
/// A row restates its line, so it is true whatever the analysis concludes. An incident is a range of the rows.
struct StoryTeller: ReadsObservations {
  let observations: Observations
  private let deciding: DecidingLines
  private let folds: [StoryFold]

  /// The rows of one incident, and those of all other times.
  private static let limit = 120
  /// For so many seconds after an outage, the details of other programs may belong to it; a member may stay away for days.
  private static let aftermath = 900.0

  /// No fold reaches across a landmark, or across an end of one of the `ranges` that will be asked for.
  init(_ observations: Observations, deciding: DecidingLines, ranges: [Window]) {
    var edges = ranges.map(Self.widened).flatMap { [$0.from, $0.to.map { $0 + Slack.tick }] }.compacted().sorted()[...]
    var (folding, news) = (StoryFolding(), StoryNews())
    for line in observations.log.events(within: .always) {
      while let edge = edges.first, edge <= line.at {
        edges.removeFirst()
        folding.divide()
      }
      var fold = StoryFold(line, rank: news.rank(of: line))
      let isLandmark = deciding.isLandmark(line)
      let isCited = fold.rank > .omitted && deciding.isCited(line)
      if deciding.isLastWrite(line) { fold.sentence = StoryWords.lastWrite(isAlsoFirst: deciding.isFirstWrite(line)) }
      if isLandmark || isCited || fold.sentence != nil || deciding.isFirstWrite(line) { fold.rank = .deciding }
      if fold.rank > .omitted { folding.add(fold, standsAlone: isCited, isLandmark: isLandmark) }
    }
    (self.observations, self.deciding, folds) = (observations, deciding, folding.folds)
  }

  /// The rows of an incident.
  func rows(in window: Window, serviceEnd: Instant?) -> [TimelineEntry] {
    let end = serviceEnd.map { $0 + Self.aftermath }
    let own = folds[places(in: window)].filter { fold in
      let isAside = fold.rank == .detail && fold.first.member == nil && fold.first.at > end ?? fold.first.at
      return !isAside
    }
    return rows(of: own)
  }

  /// The rows that belong to no incident.
  func rows(outside windows: [Window]) -> [TimelineEntry] {
    let inside = RangeSet(windows.map(places))
    return rows(of: folds.indices.filter { !inside.contains($0) }.map { folds[$0] })
  }

  /// The rows of the lines without a time that changed nothing at the end of the log.
  var undatedRows: [TimelineEntry] {
    var news = StoryNews()
    var runs: [StoryFold] = []
    for line in conditions.undatedEvents {
      let rank = deciding.isUndatedLandmark(line) ? .deciding : news.rank(of: line)
      guard rank > .detail else { continue }
      guard let place = Self.placeOfSame(as: line, among: runs) else {
        runs.append(StoryFold(line, rank: rank))
        continue
      }
      runs[place].rank = max(runs[place].rank, rank)
      runs[place].varying.formUnion(
        StoryWords.fields(of: line.kind).optional.filter { line[$0] != runs[place].first[$0] }
      )
      if line.role != .proxy { runs[place].count += 1 }
    }
    return rows(of: runs)
  }

  /// Only neighbours are folded, as their order is all that lines without a time have.
  ///
  /// HAProxy prints `is DOWN` and `has no server available` to its console, and then both again to syslog.
  private static func placeOfSame(as line: Occurrence, among runs: [StoryFold]) -> Int? {
    let reach = line.role == .proxy && [line.kind, runs.last?.first.kind].contains(.proxyNoServer) ? 2 : 1
    return runs.indices.suffix(reach).last { place in
      let other = runs[place].first
      return other.kind == line.kind && other.source == line.source && other[.server] == line[.server]
        && other[.backend] == line[.backend] && (place == runs.count - 1 || runs.last?.first.kind != .proxyServerUp)
    }
  }

  private static func widened(_ window: Window) -> Window { window.widened(bySeconds: Slack.step) }

  private func places(in window: Window) -> Range<Int> {
    let range = Self.widened(window)
    let start = folds.partitioningIndex { $0.first.at >= range.from }
    return start..<max(start, folds.partitioningIndex { $0.first.at > range.to ?? $0.first.at })
  }

  private func rows(of folds: [StoryFold]) -> [TimelineEntry] {
    guard folds.count > Self.limit else { return folds.map(entry) }
    let groups = folds.map { fold in
      let writer = fold.first.member ?? log.name(of: fold.first.source)
      return RowLimit.Row(group: [fold.first.kind.rawValue, writer], rank: fold.rank)
    }
    let kept = RowLimit.kept(of: groups, limit: Self.limit)
    guard kept.count < folds.count else { return folds.map(entry) }
    return RowLimit.rows(at: kept, omitting: folds.count - kept.count) { entry(folds[$0]) }
  }

  private func entry(_ fold: StoryFold) -> TimelineEntry {
    let line = fold.first
    let isSpread = tracks.coverage.hasTime(fold.last) && fold.last.at != line.at
    let repetition = fold.count > 1 ? " ×\(fold.count)\(isSpread ? " until \(fold.last.at.timeOfDay)" : "")" : ""
    var entry = TimelineEntry(
      at: line.at,
      uncertainty: line.uncertainty,
      source: log.name(of: line.source),
      component: TypedLine(line)?.program ?? line.component.name,
      member: line.member,
      kind: line.kind.rawValue,
      summary: (fold.sentence ?? StoryWords.sentence(for: line, without: fold.varying)) + repetition,
      evidence: tracks.evidence(line)
    )
    entry.count = fold.count > 1 ? fold.count : nil
    entry.deciding = fold.rank == .deciding ? true : nil
    let lists = [Field.host, .name, .member, .members, .leader].compactMap { line[$0] }
    let hosts = lists.flatMap { $0.split { ", ()\"".contains($0) } }.map(String.init)
    // `FIRST 1 (pg2, pg3)` and the IDs of etcd's members name no host.
    entry.names.hosts =
      line.role == .dcs ? [] : hosts.filter { $0.contains(where: \.isLowercase) && entry.summary.contains($0) }
    entry.names.users = [line[.user]].compactMap(\.self)
    entry.names.databases = [line[.database]].compactMap(\.self)
    return entry
  }
}
