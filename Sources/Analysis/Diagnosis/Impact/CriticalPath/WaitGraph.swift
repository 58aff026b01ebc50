import Model

/// The waits of one outage and their dependencies.
///
/// A wait without a known end is left out, and waits that depended on it inherit its dependencies. A wait that ended
/// long after the outage cannot have prolonged it and is left out as well.
struct WaitGraph: Sendable {
  /// Each wait comes after those that it depends on.
  let waits: [Wait]
  let from: Instant
  let to: Instant

  /// One wait's part of the critical path.
  struct PathPart<Time: Comparable> {
    var wait: Wait
    var from: Time
    var to: Time
  }

  init(_ candidates: [Wait], from: Instant, to: Instant) {
    self.from = from
    self.to = to
    var kept: [Wait] = []
    var replaced: [Wait.Name: [Wait.Name]] = [:]
    for var wait in candidates {
      wait.after = wait.after.flatMap { replaced[$0] ?? [$0] }
      guard let end = wait.end, end <= to + Slack.stamp else {
        replaced[wait.name] = wait.after
        continue
      }
      wait.end = min(end, to)
      kept.append(wait)
    }
    waits = kept
  }

  func wait(_ name: Wait.Name) -> Wait? { place(of: name).map { waits[$0] } }

  // The functions below use indices, as copying a wait costs more than they do.

  private func place(of name: Wait.Name) -> Int? { waits.indices.first { waits[$0].name == name } }

  /// When all waits that this one depends on had ended.
  func start(of wait: Wait) -> Instant? {
    wait.after.compactMap { name in place(of: name).flatMap { waits[$0].end } }.max()
  }

  /// The length of the wait itself, without those that it depends on.
  func seconds(of wait: Wait) -> Double {
    guard let end = wait.end, let start = start(of: wait) else { return 0 }
    return max(0, end.seconds(since: start))
  }

  /// The chain of waits that decided when writes worked again, in time order.
  var path: [PathPart<Instant>] { path(from: from, to: to) { $0.end ?? from } }

  /// The chain of waits that would have decided that if they had ended at other times.
  ///
  /// The fault itself is not a wait: the time before it counts to the first wait.
  func path<Time>(from start: Time, to end: Time, ends: (Wait) -> Time) -> [PathPart<Time>] {
    var steps: [PathPart<Time>] = []
    var end = end
    var current = last(by: ends)
    while let wait = current, wait.name != .fault, end > start {
      let before = wait.after.compactMap { self.wait($0) }.max { ends($0) < ends($1) }
      let reached = min(ends(wait), end)
      end = max(start, min(before.map(ends) ?? start, reached))
      if end < reached { steps.append(PathPart(wait: wait, from: end, to: reached)) }
      current = before
    }
    return steps.reversed()
  }

  /// The part of each wait in an outage, in seconds; the client's pause before the fault counts to the first one.
  func parts(from start: Double, to end: Double, ends: (Wait) -> Double) -> [Wait.Name: Double] {
    let path = path(from: start, to: end, ends: ends)
    var parts: [Wait.Name: Double] = [:]
    for step in path { parts[step.wait.name] = step.to - step.from }
    if let first = path.first { parts[first.wait.name, default: 0] += first.from - start }
    return parts
  }

  /// The actual part of each wait in the outage, in seconds.
  var parts: [Wait.Name: Double] {
    parts(from: 0, to: to.seconds(since: from)) { $0.end?.seconds(since: from) ?? 0 }
  }

  /// The wait that ended the outage: the client's, or else the one that ended last.
  func last(by ends: (Wait) -> some Comparable) -> Wait? {
    wait(.client) ?? waits.max { ends($0) < ends($1) }
  }

  /// How much later a wait could have ended without prolonging the outage, in seconds; nil if it is not in the graph.
  ///
  /// The waits that follow it would still have taken their time.
  func slack(of name: Wait.Name) -> Double? {
    wait(name)?.end.map { max(0, latestEnd(of: name).seconds(since: $0)).roundedToMilliseconds }
  }

  /// The latest instant at which a wait could have ended without prolonging the outage.
  private func latestEnd(of name: Wait.Name) -> Instant {
    let followers = waits.indices.filter { waits[$0].after.contains(name) }
    return followers.map { latestEnd(of: waits[$0].name) - seconds(of: waits[$0]) }.min() ?? to
  }
}
