package import Model

/// What `failscope timeline` shows of one cluster: its states, and the rows and phases of its whole log.
package struct ClusterStory {
  let states: ClusterTimeline
  let rows: [TimelineEntry]
  let phases: [PhaseBar]
  let store: StoreName

  /// One for each cluster; only the range of the report's chosen incident, if it has one.
  package static func all(in whole: Report, timelines: [ClusterTimeline]) -> [ClusterStory] {
    let report = whole.withStoreName
    // Lines without a time show no state, but they are rows.
    let clusters = timelines.isEmpty ? [ClusterTimeline(name: report.cluster.name, lanes: [])] : timelines
    let incidents = ClusterRecord.incidents(of: report, by: clusters)
    if let chosen = report.chosenIncident.map({ report.incidents[$0] }) {
      let states = zip(clusters, incidents).first { $1.contains(chosen) }?.0 ?? clusters[0]
      let end = chosen.status == .resolved ? chosen.endedAt : report.input.lastAt
      let range = states.clamped(from: chosen.startedAt - margin, to: (end ?? chosen.startedAt) + margin)
      return [ClusterStory(states: range, rows: chosen.timeline, phases: chosen.bars, store: report.store)]
    }
    let others = Dictionary(grouping: report.timelineOutsideIncidents ?? [], by: owner(among: clusters))
    let stories = clusters.indices.map { place in
      ClusterStory(
        states: clusters[place],
        rows: (others[place, default: []] + incidents[place].flatMap(\.timeline)).inOneOrder,
        phases: incidents[place].flatMap(\.bars),
        store: report.store
      )
    }
    return timelines.isEmpty ? stories.filter { !$0.rows.isEmpty } : stories
  }

  /// The seconds around an incident that show the states before and after it.
  private static let margin = 5.0

  /// The cluster that has the row's member, or else a line of its log.
  private static func owner(among clusters: [ClusterTimeline]) -> (TimelineEntry) -> Int {
    let members = clusters.map { Set($0.members) }
    let sources = clusters.map { Set($0.lanes.flatMap(\.spans).flatMap(\.evidence).map(\.source)) }
    return { row in
      members.firstIndex { $0.contains(row.member ?? "") } ?? sources.firstIndex { $0.contains(row.source) } ?? 0
    }
  }
}
