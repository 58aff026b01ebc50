import Algorithms
import Model
import Reading

/// Logs that were saved more than once.
extension Classified {
  private struct ResavedLine: Hashable {
    var writer: String
    var text: String
    var outer: Stamp?
    /// A client's first errors are held back, and their events follow the remarks on the same lines.
    var isRemark = false
  }

  /// Without the lines that an earlier save of the same service has, too, as after `>>` or beside an extract.
  func withoutRepeatedSaves(in sources: [Source]) -> Classified {
    let starts = startsOfSaves(in: sources)
    guard !starts.isEmpty else { return self }
    var save: [String: Int] = [:]
    // Equal lines within one save are separate attempts, so a later save may repeat each of them once.
    var counts: [ResavedLine: (earlier: Int, now: Int, save: Int)] = [:]
    var (copies, copiedTimes) = (Set<Int>(), Set<ResavedLine>())
    var followsCopy = false
    for (position, event) in events.enumerated() {
      // A line with its own date is the same line with and without a collector's time.
      let outer = event.stamp?.missing == .nothing ? nil : event.outer
      let writer = Self.writer(event.source, in: sources)
      let line = ResavedLine(writer: writer, text: event.text, outer: outer, isRemark: event.kind == .remark)
      if starts.contains(position) { save[line.writer] = position }
      var count = counts[line] ?? (0, 0, 0)
      if count.save != save[line.writer] ?? 0 { count = (max(count.earlier, count.now), 0, save[line.writer] ?? 0) }
      count.now += 1
      let isKnown = counts.updateValue(count, forKey: line) != nil
      if event.stamp ?? event.outer != nil { followsCopy = count.now <= count.earlier }
      if followsCopy, isKnown { copies.insert(position) }
    }
    copies = confirmed(copies, in: sources)
    guard !copies.isEmpty else { return self }
    var rest = removing(copies)
    let repeated = Set(copies.map { Self.writer(events[$0].source, in: sources) })
    rest.readings.removeAll { reading in
      let time = ResavedLine(
        writer: Self.writer(reading.source, in: sources),
        text: "",
        outer: reading.stamp ?? reading.outer
      )
      return repeated.contains(time.writer) && !copiedTimes.insert(time).inserted
    }
    return rest
  }

  /// A line without a date may come again on another day, so a dated line beside it must be a copy, too, if there is one.
  private func confirmed(_ copies: Set<Int>, in sources: [Source]) -> Set<Int> {
    guard !copies.isEmpty else { return copies }
    let dated = events.indices.filter { events[$0].stamp?.missing == .nothing || events[$0].outer?.missing == .nothing }
    func input(_ position: Int) -> Int? { sources.dropFirst(max(0, events[position].source.index)).first?.input }
    return copies.filter { position in
      let next = dated.partitioningIndex { $0 >= position }
      let beside = (dated[..<next].suffix(1) + dated[next...].prefix(1)).filter { input($0) == input(position) }
      return beside.isEmpty || beside.contains(where: copies.contains)
    }
  }

  /// Files of one name may be of different hosts, but a prefix names its service in every file.
  private static func writer(_ id: SourceID, in sources: [Source]) -> String {
    sources.indices.contains(id.index) && sources[id.index].isNamedByPrefix ? sources[id.index].name : "\n\(id.index)"
  }

  /// The positions of the events at which a writer's time goes back, other than at midnight or the end of summer time.
  private func startsOfSaves(in sources: [Source]) -> Set<Int> {
    let names = sources.indices.map { Self.writer(SourceID($0), in: sources) }
    let firsts = Dictionary(zip(names, names.indices), uniquingKeysWith: min)
    let writers = names.map { firsts[$0] ?? 0 }
    var last = [Stamp?](repeating: nil, count: sources.count)
    var starts = Set<Int>()
    for position in events.indices where writers.indices.contains(events[position].source.index) {
      guard let stamp = events[position].stamp ?? events[position].outer,
        let before = exchange(&last[writers[events[position].source.index]], with: stamp),
        before.missing == stamp.missing,
        case let seconds = (Double(before.milliseconds) - Double(stamp.milliseconds)) / 1000, seconds > 2
      else { continue }
      let isNextDay = stamp.missing != .nothing && seconds > 12 * 3600
      if !isNextDay, abs(seconds - 3600) > 60 { starts.insert(position) }
    }
    return starts
  }

  func removing(_ positions: Set<Int>) -> Classified {
    var rest = self
    rest.events = events.indices.filter { !positions.contains($0) }.map { events[$0] }
    for source in positions.map({ events[$0].source.index }) where tallies.indices.contains(source) {
      rest.tallies[source].events -= 1
    }
    return rest
  }
}
