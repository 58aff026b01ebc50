import Algorithms
import Model

/// Where the lines of `docker compose logs -f` begin to arrive as they are written.
///
/// Compose first prints the past of all containers, in pieces of any order. After that backlog, a line without a time
/// was written between its neighbours.
struct LiveTail {
  /// The first line that is newer than the whole backlog.
  let mark: Int
  let at: Int64

  /// So many late lines among ten are a backlog; fewer may have been held up by a process that stood still.
  private static let lateLinesOfBacklog = 3

  /// Nil if the input has no backlog, or ends with it; `times` has those of the cluster's own marks.
  init?(in input: Range<Int>, of table: ClockTable, times: [Int64?]) {
    let lines = input.compactMap { mark in times[mark].map { (mark: mark, at: $0) } }
    let newest = lines.map(\.at).reductions(max)
    let late = lines.indices.filter { lines[$0].at < newest[$0] - ArrivalEvidence.overtaking }
    let crowded = late.windows(ofCount: Self.lateLinesOfBacklog).last { $0[$0.endIndex - 1] - $0[$0.startIndex] < 10 }
    guard let backlogEnd = crowded?.last, table.sources[table.marks[lines[backlogEnd].mark].source].framing == .compose
    else { return nil }

    // The last piece of a saved log runs forward, too, but only one container speaks in it.
    let newer = lines[backlogEnd...].filter { $0.at > newest[backlogEnd] }
    let turns = newer.chunked { table.marks[$0.mark].source == table.marks[$1.mark].source }
    guard turns.count >= 4, let start = turns[1].first, let end = newer.last,
      end.at - start.at > ArrivalEvidence.overtaking
    else { return nil }
    (mark, at) = start
  }
}
