import Algorithms
import Model

/// Dates Compose's `pg1 exited with code 137`, which has no time, by the member's log files.
enum ExitTimes {
  /// Where the members log into files, the line before an exit in Compose's stream may be hours old.
  static func followLastLines(in events: inout [TimedEvent], _ directory: MemberDirectory) {
    let exits = events.indices.filter { place in
      let line = events[place]
      return line.event.kind == .runtimeExited && line.event.outer == nil && line.latest > line.at + Slack.report
    }
    // From the last one back, so that the places of the others stay valid.
    for place in exits.suffix(mostExits).reversed() {
      guard let last = lastLine(before: place, in: events, directory) else { continue }
      let (exit, line) = (events[place], events[last])
      // What arrived after the exit without a time stays after it.
      let first = events[place...last].stablePartition { later in
        let isUndated = later.event.stamp == nil && later.event.outer == nil
        return isUndated && later.event.arrival >= exit.event.arrival && later.latest >= line.at
      }
      for moved in first..<last + 1 { (events[moved].at, events[moved].earliest) = (line.at, line.earliest) }
    }
  }

  /// Limits the work, as the search for each exit may scan all later events.
  private static let mostExits = 64

  /// The place of the last line that the member wrote without a new start or a pause, within the bounds of its exit.
  private static func lastLine(before exit: Int, in events: [TimedEvent], _ directory: MemberDirectory) -> Int? {
    guard let member = directory.member(on: events[exit].event) else { return nil }
    var last = exit
    for place in events.indices.dropFirst(exit + 1) {
      let line = events[place]
      guard line.at <= min(events[exit].latest, events[last].at + PatroniDefaults.loopWait + Slack.step) else { break }
      guard line.event.role.isOnNode, line.event.stamp != nil, directory.member(on: line.event) == member else {
        continue
      }
      if line.event.kind == .agentStarted || line.event.kind == .serverStarting { break }
      last = place
    }
    return last == exit ? nil : last
  }
}
