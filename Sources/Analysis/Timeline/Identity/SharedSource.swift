import Algorithms
import Model

/// A source with lines of several members' agents.
///
/// Either it is one stream of all containers without their names, in which only lines that name their member have an
/// owner, or logs of several nodes were pasted one after the other. In the second case each node's lines are one run,
/// and time steps back between runs.
struct SharedSource: Sendable {
  /// The members in the order of their first lines.
  let members: [String]
  private var runs: [(first: Int, member: String)] = []
  /// Whether the members' lines alternate, so that the silence of one of them cannot be seen.
  var isMixed: Bool { runs.isEmpty }
  /// Who wrote lines that do not say it but fit one member only, by their arrival numbers.
  private var writers: [Int: String] = [:]

  init(_ events: [TimedEvent]) {
    let lines = events.sorted { $0.event.arrival < $1.event.arrival }
    let named = lines.indices.filter { lines[$0].agentName != nil }
    members = lines.compactMap(\.agentName).distinct
    writers = LineWriters.of(lines, among: members)
    let changes = named.adjacentPairs().filter { lines[$0].agentName != lines[$1].agentName }
    let steps = changes.map { Self.stepBack(in: lines, after: $0, upTo: $1) }
    guard let first = named.first, let writer = lines[first].agentName, !steps.contains(nil) else { return }
    runs.append((lines[0].event.arrival, writer))
    for (change, step) in zip(changes, steps) {
      guard let step, let next = lines[change.1].agentName else { continue }
      runs.append((lines[step].event.arrival, next))
    }
  }

  /// The member whose run contains the line with this arrival number, else the only one that can have written it.
  func member(at arrival: Int) -> String? {
    runs.last { $0.first <= arrival }?.member ?? writers[arrival]
  }

  /// The line at which time steps back between two lines of different members.
  private static func stepBack(in lines: [TimedEvent], after first: Int, upTo last: Int) -> Int? {
    let steps = (first + 1...last).filter { index in
      guard let before = lines[index - 1].event.stamp, let after = lines[index].event.stamp else { return false }
      return after.milliseconds < before.milliseconds - 1000
    }
    // If each host has two logs, they were pasted in the same order as those of the first host.
    return lines[0].event.role == .agent ? steps.last : steps.first
  }
}
