import Model
import Reading

extension Classified {
  /// The events without duplicates.
  ///
  /// Patroni with two handlers prints each record without a time (`INFO:patroni.ha:…`) and with one, which is kept. Two
  /// collectors that feed one log repeat each line to the millisecond.
  func withoutDuplicates(in sources: [Source]) -> Classified {
    // Of each source, the positions of its events so far.
    var earlier: [[Int]] = []
    var duplicates: Set<Int> = []
    let times = events.indices.map { events[$0].stamp?.milliseconds }
    for position in events.indices {
      let (source, time) = (max(0, events[position].source.index), times[position])
      while earlier.count <= source { earlier.append([]) }
      // Duplicates have the same time and process, or only one of them has a time.
      var others: [Event] = []
      for other in earlier[source].suffix(Self.reach) where events[other].kind == events[position].kind {
        if (time == nil) != (times[other] == nil)
          || time != nil && time == times[other] && events[other].processID == events[position].processID
        {
          others.append(events[other])
        }
      }
      if !others.isEmpty, let duplicate = Self.duplicate(of: events[position], among: others) {
        duplicates.insert(duplicate)
      }
      earlier[source].append(position)
    }
    guard !duplicates.isEmpty else { return self }
    duplicates.formUnion(coarseCopies(beside: duplicates, in: sources))
    var result = self
    result.events = events.filter { !duplicates.contains($0.arrival) }
    for event in events where duplicates.contains(event.arrival) && result.tallies.indices.contains(event.source.index)
    {
      result.tallies[event.source.index].events -= 1
    }
    return result
  }

  /// The arrivals of every second equal event without an exact time, in inputs whose exact events come twice.
  private func coarseCopies(beside duplicates: Set<Int>, in sources: [Source]) -> [Int] {
    struct Content: Hashable {
      var stamp: Stamp?
      var fields: Fields
      var texts: [String]
    }
    func input(_ event: Event) -> Int {
      sources.indices.contains(event.source.index) ? sources[event.source.index].input : -1
    }
    // A few events lack their copy at the ends of a log and of a folded run.
    func isHalf(_ copies: Int, of all: Int) -> Bool { copies * 5 >= all * 2 }
    var exact: [Int: (all: Int, copies: Int)] = [:]
    for event in events where Self.isExact(event) {
      exact[input(event), default: (0, 0)].all += 1
      if duplicates.contains(event.arrival) { exact[input(event)]?.copies += 1 }
    }
    let doubled = exact.filter { $1.copies >= 3 && isHalf($1.copies, of: $1.all) }
    guard !doubled.isEmpty else { return [] }
    let coarse = events.filter { !Self.isExact($0) && doubled[input($0)] != nil }
    return Dictionary(grouping: coarse, by: \.source).values.flatMap { events in
      var single: [Content: Int] = [:]
      let copies = events.filter { event in
        let content = Content(stamp: event.stamp, fields: event.fields, texts: [event.message, event.text])
        // A line without a time that comes again much later reports a second failure.
        let isCopy = single[content].map { event.stamp != nil || event.line - $0 <= Self.reach } ?? false
        single[content] = isCopy ? nil : event.line
        return isCopy
      }
      // The second collector may have read only some of the writers.
      return isHalf(copies.count, of: events.count) ? copies.map(\.arrival) : []
    }
  }

  /// A duplicate is searched for among so many of the source's latest events.
  private static let reach = 8

  /// The arrival of the redundant one of two equal events, which may be the earlier one.
  private static func duplicate(of event: Event, among others: [Event]) -> Int? {
    if let earlier = others.last(where: { Self.isUndatedCopy($0, of: event) }) { return earlier.arrival }
    return others.contains { Self.isUndatedCopy(event, of: $0) || Self.isCopy(event, of: $0) } ? event.arrival : nil
  }

  private static func isUndatedCopy(_ event: Event, of other: Event) -> Bool {
    guard event.stamp == nil, other.stamp != nil, event.message == other.message, event.fields == other.fields else {
      return false
    }
    let level = event.text.prefix { $0.isLetter && $0.isASCII }
    return !level.isEmpty && event.text.dropFirst(level.count).hasPrefix(":patroni.")
  }

  /// Equal times in whole seconds do not prove a copy.
  private static func isExact(_ event: Event) -> Bool {
    event.stamp?.resolution == 1 && event.stamp?.missing == .nothing
  }

  private static func isCopy(_ event: Event, of other: Event) -> Bool {
    guard isExact(event), event.stamp == other.stamp else { return false }
    return event.line != other.line && event.message == other.message && event.text == other.text
  }
}
