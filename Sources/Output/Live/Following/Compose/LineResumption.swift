import Model

/// Recognises lines of `docker compose logs --timestamps` that a restarted command prints again.
///
/// Containers print independently of each other. For each, it stores the time of the last line and the number of lines with
/// that time.
struct LineResumption: Sendable {
  private struct Position: Sendable {
    var time: Int64
    var count: Int
  }

  private static let second: Int64 = 1_000_000_000
  /// How long before the last line a restarted command begins, in nanoseconds.
  private static let overlap = 10 * second
  /// Added to the overlap after a restart of failscope itself.
  private static let longOverlap = 600 * second
  /// Bounds memory, since a log may contain any number of container names.
  private static let limit = 4096

  private var positions: [[UInt8]: Position] = [:]
  /// During the overlap: how many lines with the last time each container has repeated.
  private var repeated: [[UInt8]: Int] = [:]
  /// The positions at the last restart.
  private var resumed: [[UInt8]: Position] = [:]
  private var latest: Int64?
  private var failedAt: Int64?
  /// The time up to which the lines of all containers have arrived.
  private var caughtUpAt: Int64?

  /// The `--since` of a restarted command in RFC 3339; nil if it should print everything.
  ///
  /// While the command prints old lines, one container may be hours behind another. Only when it pauses have the lines of
  /// all containers arrived.
  var since: String? { caughtUpAt.map { Instant.text(nanoseconds: $0 - Self.overlap) } }

  /// The same for kubectl, which has not printed the containers that began since its last start, nor those of a node that failed.
  var sinceLastDiscovery: String? {
    caughtUpAt.map {
      Instant.text(nanoseconds: max(min($0, failedAt ?? $0) - 90 * Self.second, $0 - 3600 * Self.second))
    }
  }

  /// Call after each run, with whether some log could not be read.
  mutating func markRun(hasFailed: Bool) { failedAt = hasFailed ? failedAt ?? caughtUpAt : nil }

  /// Takes a line from the journal.
  ///
  /// The earlier run may not have caught up with all containers, so the command begins well before this line.
  mutating func replay(_ line: ArraySlice<UInt8>) {
    _ = isNew(line)
    caughtUpAt = latest.map { $0 - Self.longOverlap }
  }

  mutating func markCaughtUp() {
    caughtUpAt = latest
  }

  mutating func restart() {
    resumed = positions
    repeated = [:]
  }

  /// Whether a line, without its line feed, is new.
  mutating func isNew(_ line: ArraySlice<UInt8>) -> Bool {
    guard let head = ComposePrefix(line) else { return true }
    let (name, time) = (head.name, head.time)
    if let position = resumed[name] {
      if time < position.time { return false }
      if time == position.time, repeated[name, default: 0] < position.count {
        repeated[name, default: 0] += 1
        return false
      }
      if time > position.time { resumed[name] = nil }
    }
    note(name, time)
    return true
  }

  private mutating func note(_ name: [UInt8], _ time: Int64) {
    latest = max(latest ?? time, time)
    if let position = positions[name], position.time >= time {
      // Lines may be out of order; the latest time counts.
      if position.time == time { positions[name]?.count += 1 }
      return
    }
    guard positions[name] != nil || positions.count < Self.limit else { return }
    positions[name] = Position(time: time, count: 1)
  }
}
