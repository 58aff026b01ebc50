import Algorithms
import Model
import State

/// The one list of an incident's rows: its turns, what made it possible, and the lines that support them.
struct ShortTimeline {
  /// In time order.
  private(set) var rows: [TimelineRow] = []
  let store: StoreName
  /// From where the elapsed time counts.
  private var start: Instant?

  private static let usualMainRows: Int = 8
  /// Turns are kept beyond that, as a first screen without one of them would not add up.
  private static let mostMainRows: Int = 16

  /// For events that belong to no incident.
  init(_ entries: [TimelineEntry], store: StoreName) {
    self.store = store
    rows = KeyRows(among: entries).rows
    weighTimes(by: entries)
    start = rows.lazy.compactMap(\.time).first
  }

  init(_ incident: Incident, in report: Report) {
    store = report.store
    let finder = Circumstances(incident: incident, report: report)
    rows = Self.limited(MainRows(incident: incident, report: report).rows) + finder.rows
    bindLines(of: incident)
    rows += finder.edges(besides: rows)
    rows += KeyRows(of: incident, in: report, besides: rows).rows
    weighTimes(by: incident.timeline)
    sort()
    for index in rows.indices { rows[index].text = store.sentence(rows[index].text) }
    let times: [Instant] = rows.compactMap(\.time)
    let first: Instant = min(incident.startedAt, rows.first { $0.isMain }?.time ?? incident.startedAt)
    start = times.first { $0 >= first - 2 } ?? times.first
  }

  /// The rows of the first screen.
  var mainRows: [TimelineRow] { rows.filter(\.isMain) }

  var entries: [TimelineEntry] { rows.flatMap(\.entries) }

  /// Time, elapsed time, program, words and phase of each row.
  var cells: [[String]] {
    rows.map { row in
      let elapsed: String? = row.time.flatMap { at in start.map { Self.elapsed(at.seconds(since: $0)) } }
      let words: String = row.words + row.doubtText
      return [row.time.map(coarseClockText) ?? "no time", elapsed ?? "", row.writer, words, row.phaseText(store)]
    }
  }

  /// Without the plus sign, which Markdown would have to escape.
  var table: Table {
    let rows: [[String]] = cells.map { [$0[0], String($0[1].trimmingPrefix("+"))] + $0[2...] }
    return Table(titles: ["Time", "After", "Who", "What", "Phase"], rows: rows, right: [1])
  }

  private static func elapsed(_ seconds: Double) -> String {
    let units: [(name: String, seconds: Double, below: Double)] = [("s", 1, 1000), ("min", 60, 180), ("h", 3600, 72)]
    let unit = units.first { abs(seconds) / $0.seconds < $0.below } ?? ("d", 86_400, .infinity)
    let count = Int((seconds / unit.seconds).rounded())
    return "\(count < 0 ? "−" : "+")\(abs(count)) \(unit.name)"
  }

  /// Takes the rows of least weight off the first screen.
  private static func limited(_ rows: [TimelineRow]) -> [TimelineRow] {
    let room: Int = max(usualMainRows, min(mostMainRows, rows.count { $0.weight == .turn }))
    var rows: [TimelineRow] = rows
    for index in rows.indices.sorted(by: { (rows[$1].weight, $0) < (rows[$0].weight, $1) }).dropFirst(room) {
      rows[index].weight = .support
    }
    return rows
  }

  /// Gives each row the events that state it, so that one act is one row.
  private mutating func bindLines(of incident: Incident) {
    let events: [TimelineEntry] = incident.timeline
    var taken = Set(rows.filter { !$0.entries.isEmpty }.map(\.place))
    for index in rows.indices.sorted(by: { rows[$0].at < rows[$1].at }) {
      guard let statement = rows[index].statement else { continue }
      let places: [Int] = events.indices.filter { place in
        !taken.contains(place) && statement.fits(events[place], ofRowAt: rows[index].at)
      }
      // A second line of the row's own kind may be the next act.
      let ordered: [Int] = statement.kinds.flatMap { kind in
        let own: [Int] = places.filter { events[$0].isOf(kind) }
        return rows[index].isOfSplit ? own[...] : rows[index].isEnd ? own.suffix(1) : own.prefix(1)
      }
      guard let first = ordered.first else { continue }
      taken.formUnion(ordered)
      rows[index].entries = ordered.map { events[$0] }
      if !rows[index].isEnd { rows[index].place = first }
      if rows[index].isEarliest, events[first].hasTime {
        (rows[index].at, rows[index].isEarliest) = (events[first].at, false)
      }
    }
  }

  /// Makes each row's time no more certain than that of the lines from which it has it.
  private mutating func weighTimes(by events: [TimelineEntry]) {
    let eventsByTime: [Instant: [TimelineEntry]] = Dictionary(grouping: events, by: \.at)
    for (index, row) in rows.enumerated() {
      let own: [TimelineEntry] = row.entries.filter { $0.at == row.at }
      guard let lines = own.isEmpty ? eventsByTime[row.at] : own else { continue }
      if let least = lines.filter(\.hasTime).map(\.uncertainty).min() {
        rows[index].uncertainty = least
      } else if row.entries.isEmpty {
        rows[index].hasTime = false
      }
    }
  }

  private mutating func sort() {
    rows.sort { ($0.at, $0.place, $0.followsItsLine ? 1 : 0) < ($1.at, $1.place, $1.followsItsLine ? 1 : 0) }
    // A client that prints whole seconds seems to write before the promotion that let it.
    for index in rows.indices.dropLast() where rows[index].isEnd {
      let next: TimelineRow = rows[index + 1]
      let isTakeover: Bool = next.entries.contains { $0.isOf(.leaderAcquired, .serverReady) }
      if isTakeover, coarseClockText(next.at) == coarseClockText(rows[index].at), next.at < rows[index].at + 1 {
        rows.swapAt(index, index + 1)
      }
    }
  }
}
