import Algorithms
import Model

extension Placement {
  /// The first and last time of an input.
  private typealias Ends = (input: Int, first: Int64, last: Int64)

  /// Gives lines without a time one between their neighbours.
  mutating func placeUntimed() {
    let untimed = times.indices.filter { times[$0] == nil }
    guard !untimed.isEmpty else { return }
    let (bounds, liveMarks) = boundsOfUnplaced(among: untimed)
    unplaced = Set(bounds.keys)
    defer { for (index, time) in bounds { times[index] = time } }
    let ofInput = Neighbours(of: table, bySource: { _ in false }, isKnown: { times[$0] != nil })
    let ofSource = Neighbours(of: table, bySource: { _ in true }, isKnown: { times[$0] != nil })
    let logEnd = times.lazy.compactMap { $0?.at }.max() ?? 0
    for index in untimed where ofInput.before(index) != nil || ofInput.after(index) != nil {
      let isLive = liveMarks[table.marks[index].input].map { index > $0 } ?? false
      times[index] = time(of: index, ofSource, ofInput, isLive: isLive)
      // Compose reports an exit at once, but a quiet stream has no later line to bound it.
      if event(at: index)?.kind == .runtimeExited, ofInput.after(index) == nil, let time = times[index] {
        times[index] = Time(at: time.at, earliest: time.earliest, latest: max(time.latest, logEnd))
      }
    }
    placeTablesAfterLinesAbove(untimed)
    let open = table.inputs.indices.filter { input in table.inputs[input].contains { times[$0] == nil } }
    guard !open.isEmpty else { return }
    let ends = table.inputs.indices.compactMap { input -> Ends? in
      let timed = table.inputs[input].compactMap { times[$0] }
      guard let first = timed.map(\.at).min(), let last = timed.map(\.at).max() else { return nil }
      return (input, first, last)
    }
    let latest = ends.max { $0.last < $1.last }
    let beats = times.indices.filter { mark in
      table.marks[mark].event.map { events[$0].kind == .agentHeartbeat && events[$0].statedRole == .leader } ?? false
    }
    // Only after a change of the leader does a listing show by its leader that it is a later one.
    let ordered = beats.sorted { times[$0]?.at ?? 0 < times[$1]?.at ?? 0 }
    let leaders = [ordered.first, ordered.last].map { mark in
      mark.flatMap { table.marks[$0].event }.flatMap { events[$0][.name] }
    }
    let leader = leaders[0] == leaders[1] ? nil : leaders[1]
    for input in open {
      let isLast = leader.map { isListing(table.inputs[input], under: $0) } ?? false
      let next = ends.partitioningIndex { $0.input > input }
      let previous = ends[..<ends.partitioningIndex { $0.input >= input }].last
      placeWholeInput(input, after: isLast ? latest : previous, before: isLast ? nil : ends[next...].first)
    }
  }

  /// A post tells its parts in order, so a table is not older than anything above it, whichever log ended last.
  private mutating func placeTablesAfterLinesAbove(_ untimed: [Int]) {
    let rows = Set(untimed.filter { event(at: $0)?.role == .operation })
    guard !rows.isEmpty else { return }
    for input in table.inputs {
      var newest = Int64.min
      for index in input {
        guard let time = times[index] else { continue }
        newest = max(newest, time.at)
        if rows.contains(index) {
          times[index] = Time(at: newest, earliest: time.earliest, latest: max(newest, time.latest))
        }
      }
    }
  }

  private func event(at mark: Int) -> Event? { table.marks[mark].event.map { events[$0] } }

  /// The lines of proxies and clients whose place among other sources' lines says nothing, each with its bounds.
  ///
  /// `liveMarks` has, by input, the mark from which such lines arrived as they were written.
  private func boundsOfUnplaced(among untimed: [Int]) -> (bounds: [Int: Time], liveMarks: [Int: Int]) {
    let lines = untimed.filter { index in
      table.marks[index].event.map { events[$0].role == .proxy || events[$0].kind.isOfClient } ?? false
    }
    guard !lines.isEmpty else { return ([:], [:]) }
    let ofCluster = zip(times, table.marks).map { table.sources[$1.source].outsider == nil ? $0?.at : nil }
    guard let (first, last) = ofCluster.compacted().minAndMax() else { return ([:], [:]) }
    var isTimed = [Bool](repeating: false, count: table.sources.count)
    // Sessions may be too rare to date the checks between them, and so are the lines of keepalived in the same container.
    let besideKeeper = Set(events.lazy.filter { $0.kind == .runtimeAddress }.map(\.source.index))
    for index in times.indices where times[index] != nil && !isTimed[table.marks[index].source] {
      let (source, line) = (table.marks[index].source, event(at: index))
      let isOfKeeper: Bool = besideKeeper.contains(source) && (line?.role ?? .runtime) == .runtime
      isTimed[source] = line?.kind != .proxySessionEnded && !isOfKeeper
    }
    var orders: [Int: (isWhole: Bool, live: LiveTail?)] = [:]
    var bounds: [Int: Time] = [:]
    for (source, own) in Dictionary(grouping: lines, by: { table.marks[$0].source }) where !isTimed[source] {
      let input = table.inputOfSource[source]
      let range = table.inputs[input]
      let order =
        orders[input] ?? (isOrdered[input] && runsForward(range), LiveTail(in: range, of: table, times: ofCluster))
      orders[input] = order
      if let live = order.live {
        for index in own where index < live.mark { bounds[index] = Time(at: live.at, earliest: first, latest: live.at) }
        continue
      }
      let takesTurns = (own[0]...own[own.count - 1]).contains { times[$0] != nil }
      guard !order.isWhole || !takesTurns && own.count > 2 else { continue }
      for index in own { bounds[index] = Time(at: last, earliest: first, latest: last) }
    }
    return (bounds, orders.compactMapValues { $0.live?.mark })
  }

  /// Whether an input has times, and hardly any of them is older than the line before it.
  private func runsForward(_ input: Range<Int>) -> Bool {
    let known = input.compactMap { times[$0]?.at }
    let late = zip(known, known.reductions(max)).count { $0 < $1 - ArrivalEvidence.overtaking }
    return !known.isEmpty && late * 50 <= known.count
  }

  private func time(of index: Int, _ ofSource: Neighbours, _ ofInput: Neighbours, isLive: Bool) -> Time {
    let mark = table.marks[index]
    let hasOwnNeighbours = ofSource.before(index) != nil || ofSource.after(index) != nil
    let countsAll = isOrdered[mark.input] || isLive || !hasOwnNeighbours
    let before = time(of: ofSource.before(index), countsAll ? ofInput.before(index) : nil, by: max)
    let after = time(of: ofSource.after(index), countsAll ? ofInput.after(index) : nil, by: min)
    let bounds = [before?.at, after?.at].compactMap { $0 }
    let (first, last) = (bounds.min() ?? 0, bounds.max() ?? 0)
    var at = first
    if mark.event.map({ events[$0].component.role }) != .runtime {
      at = besideItsLine(index, ofSource, ofInput) ?? first + (last - first) / 2
    }
    at = min(max(at, first), last)
    return Time(at: at, earliest: min(at, before?.earliest ?? at), latest: max(at, after?.latest ?? at))
  }

  /// The later or earlier time of two marks, either of which may be missing.
  private func time(of one: Int?, _ other: Int?, by choice: (Int64, Int64) -> Int64) -> Time? {
    guard let first = one.flatMap({ times[$0] }) else { return other.flatMap { times[$0] } }
    guard let second = other.flatMap({ times[$0] }) else { return first }
    return Time(
      at: choice(first.at, second.at),
      earliest: choice(first.earliest, second.earliest),
      latest: choice(first.latest, second.latest)
    )
  }

  /// The time of the line that this one belongs to.
  ///
  /// A tool's output follows the line that announces it. HAProxy prints some messages both to its console and to syslog,
  /// and pg_ctl reports a promotion just before the server does.
  private func besideItsLine(_ index: Int, _ ofSource: Neighbours, _ ofInput: Neighbours) -> Int64? {
    let candidates = [ofSource.before(index), ofSource.after(index)].compactMap { $0 }
    if let twin = candidates.first(where: { saysTheSame($0, index) }) { return times[twin]?.at }
    let near = candidates.filter { distance($0, index) <= 4 }
    // The line before a proxy's start is one of its previous run.
    if event(at: index)?.kind == .proxyStarting, let next = ofSource.after(index), !near.isEmpty {
      return times[next]?.at
    }
    let adjacent = near.filter { $0 == ofInput.before(index) || $0 == ofInput.after(index) }
    let nearest = (adjacent.isEmpty ? near : adjacent).min { distance($0, index) < distance($1, index) }
    return nearest.flatMap { times[$0]?.at }
  }

  private func distance(_ one: Int, _ other: Int) -> Int { abs(ranks[one] - ranks[other]) }

  private func saysTheSame(_ one: Int, _ other: Int) -> Bool {
    guard let first = table.marks[one].event, let second = table.marks[other].event, distance(one, other) <= 20 else {
      return false
    }
    let (left, right) = (events[first], events[second])
    if left.kind == .promotionRequested, right.kind == .promotionRequested { return true }
    return left.kind == right.kind && left.component == right.component
      && [Field.backend, .server, .frontend].allSatisfy { left[$0] == right[$0] }
      && (left[.backend] ?? left[.frontend]) != nil
  }

  /// Whether an input holds what a tool lists of the cluster while this member led.
  private func isListing(_ input: Range<Int>, under leader: String) -> Bool {
    let lines = input.compactMap { table.marks[$0].event.map { events[$0] } }
    return lines.allSatisfy { $0.role == .operation }
      && lines.contains { $0.kind == .clusterMemberListed && $0.statedRole == .leader && $0[.member] == leader }
  }

  /// An input without any times follows the input before it, or all of them.
  private mutating func placeWholeInput(_ input: Int, after previous: Ends?, before next: Ends?) {
    let time: Time
    if let previous {
      time = Time(at: previous.last, earliest: previous.last, latest: max(previous.last, next?.first ?? previous.last))
    } else if let next {
      time = Time(at: next.first - 1, earliest: next.first - 1, latest: next.first)
    } else {
      time = Time(at: 0, earliest: 0, latest: 0)
    }
    for index in table.inputs[input] { times[index] = time }
  }
}
