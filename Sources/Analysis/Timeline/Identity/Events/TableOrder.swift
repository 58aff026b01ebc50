import Algorithms
import Model

/// Puts the tables of `patronictl list` in order: by their timelines, and then by their positions.
///
/// A table has no time, and people paste tables above the log or with the newest one first.
enum TableOrder {
  private struct Table {
    let places: [Int]
    let leader: String
    let timeline: Int
  }

  /// More tables than this come from `watch patronictl list`, and are already in order.
  private static let mostTables = 32

  static func sort(_ events: inout [TimedEvent], _ directory: MemberDirectory) {
    let tables = tables(in: events, directory)
    guard (2...mostTables).contains(tables.count), Set(tables.map(\.leader)).count > 1 else { return }
    let takeovers = events.indices.filter { events[$0].event.kind == .leaderAcquired }
    var (moved, followers) = (Set<Int>(), [Int: [TimedEvent]]())
    var previous: (leader: String, end: Int)?
    for table in tables.sorted(by: { ($0.timeline, $0.places[0]) < ($1.timeline, $1.places[0]) }) {
      let takeover = takeovers.first { place in
        guard let previous, previous.leader != table.leader else { return false }
        return place > previous.end && directory.member(on: events[place].event) == table.leader
      }
      guard let anchor = takeover ?? previous?.end, anchor > table.places[0] else {
        previous = (table.leader, table.places.last ?? 0)
        continue
      }
      moved.formUnion(table.places)
      followers[anchor, default: []] += table.places.map { place in
        var row = events[place]
        (row.at, row.latest) = (events[anchor].at, max(row.latest, events[anchor].at))
        return row
      }
      previous = (table.leader, anchor)
    }
    guard !moved.isEmpty else { return }
    events = events.indices.flatMap { (moved.contains($0) ? [] : [events[$0]]) + followers[$0, default: []] }
  }

  /// The tables with one leader and its timeline; none if they are of several clusters, or a collector has dated them.
  private static func tables(in events: [TimedEvent], _ directory: MemberDirectory) -> [Table] {
    let kinds: [EventKind] = [.clusterListed, .clusterMemberListed, .clusterMaintenanceListed]
    let rows = events.indices.filter { events[$0].event.role == .operation && kinds.contains(events[$0].event.kind) }
    guard Set(rows.compactMap { events[$0].event[.scope] }).count <= 1,
      rows.allSatisfy({ events[$0].event.outer == nil })
    else { return [] }
    return rows.chunked { events[$1].event.kind != .clusterListed }.compactMap { places in
      guard let row = places.map({ events[$0].event }).filter({ $0.statedRole == .leader }).only,
        let leader = directory.member(on: row), let timeline = row.fields.integer(.timeline)
      else { return nil }
      return Table(places: Array(places), leader: leader, timeline: timeline)
    }
  }
}
