import Algorithms
public import Model

/// The incidents of one cluster and the time that its logs cover.
public struct ClusterRecord: Sendable {
  private var scope: String?
  private var members: Set<String>
  private(set) var incidents: [Incident]
  /// In milliseconds since 1970.
  private(set) var covered: RangeSet<Int64>

  /// The chosen time, outside which nothing counts.
  private var period = Int64.min..<Int64.max

  var name: String { scope ?? (members.isEmpty ? "unnamed" : members.sorted().prefix(3).joined(separator: "+")) }

  /// Pauses up to this length between known states are covered: a failover leaves one.
  private static let pause: Int64 = 600_000

  /// The incidents of each timeline's cluster, told by members and time.
  static func incidents(of report: Report, by timelines: [ClusterTimeline]) -> [[Incident]] {
    let known = timelines.map(knownTime)
    let owned = Dictionary(grouping: report.incidents) { incident in
      let near = RangeSet(incident.startedAt.milliseconds - pause..<incident.startedAt.milliseconds + pause)
      func rank(_ place: Int) -> Int {
        (incident.members.isDisjoint(with: timelines[place].members) ? 0 : 2) + (known[place].isDisjoint(near) ? 0 : 1)
      }
      return timelines.indices.max { rank($0) < rank($1) }
    }
    return timelines.indices.map { owned[$0] ?? [] }
  }

  private static func knownTime(of timeline: ClusterTimeline) -> RangeSet<Int64> {
    RangeSet(timeline.lanes.flatMap(\.spans).map { span($0.from, $0.to) })
  }

  /// One for each timeline; a saved report has none, and counts as one cluster.
  public static func all(in report: Report, timelines: [ClusterTimeline] = []) -> [ClusterRecord] {
    func covered(by logs: [Coverage]) -> RangeSet<Int64> {
      logs.reduce(into: RangeSet()) { all, log in
        all.formUnion(
          RangeSet(span(log.firstAt, log.lastAt)).subtracting(RangeSet(log.gaps.map { span($0.from, $0.to) }))
        )
      }
    }
    guard timelines.count > 1 else {
      // A log that cannot show whether writes work, such as a replica's alone, proves no availability.
      let isBlind = report.verdict.status == .unknown && report.incidents.isEmpty
      let logged = covered(by: isBlind ? [] : report.coverage)
      return [
        ClusterRecord(
          scope: report.cluster.name,
          members: Set(report.cluster.members.map(\.name)),
          incidents: report.incidents,
          covered: timelines.first.map { witnessed(in: logged, by: $0) } ?? logged
        )
      ]
    }
    let known = timelines.map(knownTime)
    let owned = incidents(of: report, by: timelines)
    return timelines.enumerated().map { place, timeline in
      let pauses = known[place].ranges.adjacentPairs().map { $0.upperBound..<$1.lowerBound }.filter {
        $0.count <= pause
      }
      return ClusterRecord(
        scope: timeline.name,
        members: Set(timeline.members),
        incidents: owned[place],
        covered: witnessed(in: known[place].union(RangeSet(pauses)), by: timeline)
      )
    }
  }

  /// Keeps the incidents that began in a period, or that cost writes in it.
  public func cut(from since: Instant?, to until: Instant?) -> ClusterRecord {
    var part = self
    let start = since?.milliseconds ?? .min
    part.period = start..<max(start, until?.milliseconds ?? .max)
    part.covered.formIntersection(RangeSet(part.period))
    part.incidents = incidents.filter {
      part.period.contains($0.startedAt.milliseconds) || !part.outages(of: $0).isEmpty
    }
    return part
  }

  func outages(of incident: Incident) -> RangeSet<Int64> { incident.outages.intersection(RangeSet(period)) }

  /// One that began before the period counts from its start.
  func start(of incident: Incident) -> Instant { max(incident.startedAt, Instant(milliseconds: period.lowerBound)) }

  /// Without the long times in which neither a client nor a primary is heard.
  private static func witnessed(in logged: RangeSet<Int64>, by timeline: ClusterTimeline) -> RangeSet<Int64> {
    let shown = timeline.lanes.flatMap { lane in
      lane.spans.filter { lane.subject == .writes || lane.subject == .server && $0.value == "primary" }.filter {
        $0.basis == .shown
      }
    }
    guard !shown.isEmpty else { return RangeSet() }
    let blind = logged.subtracting(RangeSet(shown.map { span($0.from, $0.to) })).ranges.filter { $0.count > pause }
    return logged.subtracting(RangeSet(blind))
  }

  /// Records of one cluster become one; of an incident that several have, the one with the most lines counts.
  static func merged(_ records: [ClusterRecord]) -> [ClusterRecord] {
    records.reduce(into: []) { all, next in
      guard let place = all.firstIndex(where: next.isSameCluster) else { return all.append(next) }
      var unmatched = Array(all[place].incidents.indices)
      for incident in next.incidents {
        guard let found = unmatched.firstIndex(where: { all[place].incidents[$0].isSame(as: incident) }) else {
          all[place].incidents.append(incident)
          continue
        }
        let known = unmatched.remove(at: found)
        if incident.timeline.count >= all[place].incidents[known].timeline.count {
          all[place].incidents[known] = incident
        }
      }
      all[place].scope = all[place].scope ?? next.scope
      all[place].members.formUnion(next.members)
      all[place].covered.formUnion(next.covered)
    }
  }

  private func isSameCluster(as other: ClusterRecord) -> Bool {
    scope != nil && other.scope != nil
      ? scope == other.scope : members == other.members || !members.isDisjoint(with: other.members)
  }

  /// Empty without a date, which includes the year 1970 of logs that print none.
  static func span(_ from: Instant?, _ to: Instant?) -> Range<Int64> {
    guard let from, let to, from.isDated, (365 * 86_400_000..<4_000_000_000_000).contains(from.milliseconds) else {
      return 0..<0
    }
    return from.milliseconds..<min(max(from, to).milliseconds, 4_000_000_000_000)
  }
}

extension Incident {
  fileprivate var members: Set<String> { Set([oldPrimary, newPrimary, rootCause.member].compactMap(\.self)) }

  /// Other sources date the beginning differently, by up to the time of the leader lock.
  fileprivate func isSame(as other: Incident) -> Bool {
    if id == other.id { return true }
    let isSameChange =
      newPrimary == other.newPrimary && (timelineTo == other.timelineTo || timelineTo == nil || other.timelineTo == nil)
    return startedAt.isDated && abs(startedAt.seconds(since: other.startedAt)) <= 60 && isSameChange
      && (kind == other.kind || newPrimary != nil && newPrimary != oldPrimary)
  }

  /// The times without writes; one that has not ended counts as far as it is known.
  var outages: RangeSet<Int64> {
    RangeSet(
      impact.writeOutages.map { outage in
        let seconds = min(1e9, max(0, outage.countedSeconds))
        let from = outage.to?.advanced(bySeconds: -seconds) ?? outage.from
        return ClusterRecord.span(from, from.advanced(bySeconds: seconds))
      }
    )
  }

  /// Whether writes may have failed for longer than `outages`.
  var isDowntimeOpen: Bool {
    impact.writeOutage.map {
      impact.writeOutages.contains(where: \.isLowerBound) || ($0.duration ?? 0) > 0 && outages.isEmpty
    }
      ?? ([.failover, .switchover, .primaryOutage, .routingOutage].contains(kind) && impact.failedWrites != 0)
  }
}
