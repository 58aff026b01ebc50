import Model
import Reading

/// The lines of a log that was sorted by its text.
///
/// Those with a time are put in order again by it. The others have lost their place, and are left out.
struct SortedLines {
  /// The positions of the events without a time.
  private let moved: Set<Int>
  private let classified: Classified

  /// Times sort a log by themselves, and a few other lines may be in order by chance.
  private static let fewestProofs = 8
  /// The weight of a step back within a second, as from Patroni's `,477` to PostgreSQL's `.432`, which is rare otherwise.
  private static let proofsOfStepBack = 4

  /// Nil unless `sort` has moved a line away from the times beside it.
  init?(in classified: Classified) {
    let events = classified.events
    moved = Set(events.indices.filter { events[$0].stamp ?? events[$0].outer == nil })
    guard !moved.isEmpty, moved.count < events.count else { return nil }
    let orders: [(String) -> [UInt8]] = [
      { Array($0.utf8) },
      // Other locales than C ignore case and punctuation.
      { Array($0.lowercased().filter { $0.isLetter || $0.isNumber }.utf8) },
    ]
    let isSorted = orders.contains { key in
      [false, true].contains { Self.areSorted(events, by: key, isReversed: $0) }
    }
    guard isSorted else { return nil }
    self.classified = classified
  }

  /// Whether each source's lines are in that order; the key of `sort` may or may not include the source's name.
  private static func areSorted(_ events: [Event], by key: (String) -> [UInt8], isReversed: Bool) -> Bool {
    var latest: [SourceID: (event: Event, key: [UInt8])] = [:]
    var proofs: [[String]: Int] = [:]
    // A remark may quote only a part of its line, and Compose's own lines have no name before their text.
    for event in events where event.kind != .remark && event.role != .runtime {
      let next = (event: event, key: key(event.text))
      // Routine lines may have been held back.
      guard let previous = latest.updateValue(next, forKey: event.source), previous.event.arrival < event.arrival else {
        continue
      }
      let (lower, upper) = isReversed ? (next, previous) : (previous, next)
      if upper.key.lexicographicallyPrecedes(lower.key) { return false }
      let back = (lower.event.stamp?.milliseconds ?? 0) - (upper.event.stamp?.milliseconds ?? 0)
      guard back >= 0, lower.event.message != upper.event.message else { continue }
      let pair = [lower.event.message, upper.event.message]
      proofs[pair] = max(proofs[pair] ?? 0, 1..<1000 ~= back ? proofsOfStepBack : 1)
    }
    return proofs.values.reduce(0, +) >= fewestProofs
  }

  /// The events that keep their place.
  var dated: Classified {
    var rest = classified.removing(moved)
    // The further lines of a record, which count as recognised below it, have been moved away, too.
    for (index, tally) in classified.tallies.enumerated() where tally.events > 0 {
      rest.tallies[index].recognizedLines = tally.lines - tally.unrecognizedErrors
    }
    return rest
  }

  /// Whether a line that is left out may be the only sign of a fault that lasts.
  ///
  /// That holds for a container's exit, and for what proxies and clients say unless a client with times shows the writes.
  var mayHideFault: Bool {
    let events = classified.events
    let showsWrites = events.indices.contains { events[$0].kind.isOfClient && !moved.contains($0) }
    return moved.contains { position in
      let event = events[position]
      return event.role == .runtime || !showsWrites && (event.role == .proxy || event.kind.isOfClient)
    }
  }
}
