import TestSupport

/// Ways to take a part of a log that can hide whole events, so that times and states may come out wrong.
enum Excerpt: CaseIterable {
  case searched, withHoles, withLateBeginnings

  private static let searchWords = [
    "error", "fatal", "warn", "promot", "demot", "timeline", "lock", "leader", "ready", "shut", "start", "stream",
    "exit", "rewind", "recover",
  ]

  func apply(to lines: [String], using dice: inout SeededGenerator) -> [String] {
    switch self {
    case .searched:
      let words = Self.searchWords.shuffled(using: &dice).prefix(4)
      return lines.filter { line in words.contains(where: line.lowercased().contains) }
    case .withHoles:
      let times = Self.secondsOfDay(of: lines)
      let holes = (0..<2).map { _ in
        let start = times[Int.random(in: lines.count / 4..<lines.count * 4 / 5, using: &dice)]
        return start..<start + Int.random(in: 20...40, using: &dice)
      }
      return zip(lines, times).filter { _, time in !holes.contains { $0.contains(time) } }.map(\.0)
    case .withLateBeginnings:
      let services = Dictionary(grouping: lines.indices) { Self.service(of: lines[$0]) }.sorted { $0.key < $1.key }
      let kept = services.flatMap { _, own in
        own.dropFirst(Bool.random(using: &dice) ? 0 : Int.random(in: 0..<own.count, using: &dice))
      }
      return kept.sorted().map { lines[$0] }
    }
  }

  private static func service(of line: String) -> Substring { line.prefix { $0 != " " } }

  /// A line without a time has that of its service's line before it.
  private static func secondsOfDay(of lines: [String]) -> [Int] {
    var latest: [Substring: Int] = [:]
    return lines.map { line in
      if let clock = line.firstMatch(of: #/(\d\d):(\d\d):(\d\d)/#) {
        latest[service(of: line)] = [clock.1, clock.2, clock.3].reduce(0) { $0 * 60 + (Int($1) ?? 0) }
      }
      return latest[service(of: line)] ?? 0
    }
  }
}
