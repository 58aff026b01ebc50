import Model
import Reading

extension Classified {
  /// The events without duplicates.
  ///
  /// Patroni with two handlers prints each record without a time (`INFO:patroni.ha:…`) and with one, which is kept. Two
  /// collectors that feed one log repeat each line to the millisecond.
  var withoutDuplicates: Classified {
    var recent: [[RecentEvent]] = []
    var duplicates: Set<Int> = []
    for position in events.indices {
      let source = max(0, events[position].source.index)
      while recent.count <= source { recent.append([]) }
      if let duplicate = duplicate(of: events[position], among: recent[source]) { duplicates.insert(duplicate) }
      if recent[source].count == Self.reach { recent[source].removeFirst() }
      recent[source].append((position, events[position].stamp?.milliseconds))
    }
    guard !duplicates.isEmpty else { return self }
    var result = self
    result.events = events.filter { !duplicates.contains($0.arrival) }
    for event in events where duplicates.contains(event.arrival) && result.tallies.indices.contains(event.source.index)
    {
      result.tallies[event.source.index].events -= 1
    }
    return result
  }

  /// A duplicate is searched for among so many of the source's latest events.
  private typealias RecentEvent = (position: Int, time: Int64?)
  private static let reach = 8

  /// The arrival of the redundant one of two equal events, which may be the earlier one.
  private func duplicate(of event: Event, among recent: [RecentEvent]) -> Int? {
    let time = event.stamp?.milliseconds
    // Duplicates have the same time, or only one of them has a time.
    let others = recent.filter {
      ((time == nil) != ($0.time == nil) || time != nil && time == $0.time) && events[$0.position].kind == event.kind
    }
    .map { events[$0.position] }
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
  private static func isCopy(_ event: Event, of other: Event) -> Bool {
    guard let stamp = event.stamp, stamp.resolution == 1, stamp.missing == .nothing, stamp == other.stamp else {
      return false
    }
    return event.line != other.line && event.message == other.message && event.text == other.text
  }
}
