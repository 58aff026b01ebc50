import Algorithms
import Model

/// Puts the tables of `patronictl list` in order: by their timelines, and then by their positions.
///
/// A table has no time, and people paste tables above the log or with the newest one first.
enum TableOrder {
  private struct Table {
    let places: [Int]
    let leader: String
    let timeline: Int?
  }

  /// More tables than this come from `watch patronictl list`, and are already in order.
  private static let mostTables = 32

  static func sort(_ events: inout [TimedEvent], _ directory: MemberDirectory) {
    sortByTimelines(&events, directory)
    moveToTermsOfLeaders(&events, directory)
  }

  /// Moves each table that stands above the lines of an earlier leader to where the lines agree with it.
  private static func moveToTermsOfLeaders(_ events: inout [TimedEvent], _ directory: MemberDirectory) {
    let all = tables(in: events, directory)
    guard (1...mostTables).contains(all.count) else { return }
    let leaders: [String?] = events.map { leader(shownBy: $0.event, directory) }
    var followers: [Int: [Int]] = [:]
    for table in all {
      guard let first = leaders[table.places[0]...].compacted().first, first != table.leader,
        !leaders[..<table.places[0]].contains(table.leader), let anchor = leaders.lastIndex(of: table.leader)
      else { continue }
      followers[anchor, default: []] += table.places
    }
    move(followers, in: &events)
  }

  /// The member that a line of Patroni shows as the leader until then.
  private static func leader(shownBy line: Event, _ directory: MemberDirectory) -> String? {
    switch line.kind {
    case .leaderDemoting, .leaderDemoted: directory.member(on: line)
    case .agentHeartbeat where line.statedRole == .leader: directory.member(on: line)
    case .agentHeartbeat: line[.leader].flatMap(directory.canonical)
    default: nil
    }
  }

  /// Puts rows after other events, and gives them their time; both are given by their positions.
  private static func move(_ followers: [Int: [Int]], in events: inout [TimedEvent]) {
    let moved = Set(followers.values.joined())
    guard !moved.isEmpty else { return }
    events = events.indices.flatMap { anchor in
      let rows: [TimedEvent] = followers[anchor, default: []].map { place in
        var row = events[place]
        (row.at, row.latest) = (events[anchor].at, max(row.latest, events[anchor].at))
        return row
      }
      return (moved.contains(anchor) ? [] : [events[anchor]]) + rows
    }
  }

  private static func sortByTimelines(_ events: inout [TimedEvent], _ directory: MemberDirectory) {
    let tables = tables(in: events, directory).filter { $0.timeline != nil }
    guard (2...mostTables).contains(tables.count), Set(tables.map(\.leader)).count > 1 else { return }
    let takeovers = events.indices.filter { events[$0].event.kind == .leaderAcquired }
    var followers: [Int: [Int]] = [:]
    var previous: (leader: String, end: Int)?
    for table in tables.sorted(by: { ($0.timeline ?? 0, $0.places[0]) < ($1.timeline ?? 0, $1.places[0]) }) {
      let takeover = takeovers.first { place in
        guard let previous, previous.leader != table.leader else { return false }
        return place > previous.end && directory.member(on: events[place].event) == table.leader
      }
      guard let anchor = takeover ?? previous?.end, anchor > table.places[0] else {
        previous = (table.leader, table.places.last ?? 0)
        continue
      }
      followers[anchor, default: []] += table.places
      previous = (table.leader, anchor)
    }
    move(followers, in: &events)
  }

  /// The tables with one leader; none if they are of several clusters, or a collector has dated them.
  private static func tables(in events: [TimedEvent], _ directory: MemberDirectory) -> [Table] {
    let kinds: [EventKind] = [.clusterListed, .clusterMemberListed, .clusterMaintenanceListed]
    let rows = events.indices.filter { events[$0].event.role == .operation && kinds.contains(events[$0].event.kind) }
    guard Set(rows.compactMap { events[$0].event[.scope] }).count <= 1,
      rows.allSatisfy({ events[$0].event.outer == nil })
    else { return [] }
    return rows.chunked { events[$1].event.kind != .clusterListed }.compactMap { places in
      guard let row = places.map({ events[$0].event }).filter({ $0.statedRole == .leader }).only,
        let leader = directory.member(on: row)
      else { return nil }
      return Table(places: Array(places), leader: leader, timeline: row.fields.integer(.timeline))
    }
  }
}
