import Algorithms
import Model

/// Recognises an input with the newest line first, as it is copied from a viewer.
struct NewestFirst {
  let marks: ArraySlice<Mark>
  let events: [Event]

  /// The marks with the oldest first; nil if that is their order already.
  var turned: [Mark]? {
    guard isNewestFirst else { return nil }
    guard keepsRecords else { return marks.reversed() }
    let starts = marks.indices.filter { $0 == marks.startIndex || marks[$0].isDated }
    return zip(starts, starts.dropFirst() + [marks.endIndex]).reversed().flatMap { marks[$0..<$1] }
  }

  /// Whether the first lines of each source mostly go back in time.
  private var isNewestFirst: Bool {
    var last: [Int: Mark] = [:]
    var (back, forth, backInTies) = (0, 0, 0)
    for mark in marks.prefix(200) {
      guard let stamp = mark.own, let previous = last.updateValue(mark, forKey: mark.source),
        let before = previous.own, before.missing == stamp.missing
      else { continue }
      if stamp.time < before.time { back += 1 }
      if stamp.time > before.time { forth += 1 }
      if stamp.time == before.time { backInTies -= direction(from: previous, to: mark) }
    }
    return back > forth * 4 && back + max(0, backInTies) >= 3
  }

  /// Whether lines without a time still read downwards, below the line that they continue.
  private var keepsRecords: Bool {
    let pairs = marks.adjacentPairs().lazy.filter { !$0.0.isDated && !$0.1.isDated }
    return pairs.reduce(0) { $0 + direction(from: $1.0, to: $1.1) } > 0
  }

  /// What a server logs in this order only.
  private static let sequences: [[EventKind]] = [
    [.serverShutdownRequested, .serverShuttingDown, .serverShutDown],
    [.serverStarting, .serverWasShutDown, .serverWasInterrupted, .serverCrashRecovery, .serverReady],
    [.serverWasShutDown, .serverWasInterrupted, .recoveryStandbyEntered, .serverReadyReadOnly],
    [.promotionRequested, .timelineSelected, .recoveryCompleted, .serverReady],
  ]

  /// 1 if two lines stand in the order in which a server logs them, -1 if in the opposite one, else 0.
  private func direction(from one: Mark, to other: Mark) -> Int {
    guard one.source == other.source, let first = one.event, let second = other.event else { return 0 }
    for kinds in Self.sequences {
      guard let from = kinds.firstIndex(of: events[first].kind), let to = kinds.firstIndex(of: events[second].kind)
      else { continue }
      return (to - from).signum()
    }
    return 0
  }
}

extension Mark {
  fileprivate var isDated: Bool { own != nil || outer != nil }
}
