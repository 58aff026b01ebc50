import Foundation

/// Logs that are longer than what is held of them.
enum LongLog {
  /// The time of day so many seconds after ten o'clock.
  private static func clock(_ seconds: Int) -> String {
    let second = 36_000 + seconds
    return [second / 3600, second / 60 % 60, second % 60].map { String(format: "%02d", $0) }.joined(separator: ":")
  }

  /// By so many the monitor's table grows from one failover to the next.
  private static let rowsOfRound = 1016

  /// The recorded failover in the fourth minutes, to its end, with a client that writes until the next one; every other
  /// time pg1 takes over from pg2.
  static func failover(number: Int) throws -> String {
    let start = number * 240
    func writes(_ seconds: Range<Int>) -> String {
      seconds.map { "monitor    | [2025-08-10 \(clock(start + $0))] WRITE: ID=\(start + $0), Data='x'\n" }.joined()
    }
    let recorded = String(decoding: try Log.bytes(Log.failover), as: UTF8.self)
      .replacing("| [21:", with: "| [2025-08-10 21:")
      .replacing("21:57:", with: clock(start).prefix(6)).replacing("21:58:", with: clock(start + 60).prefix(6))
      .replacing(/(Total records=)(\d+)/) { "\($0.1)\((Int($0.2) ?? 0) + number * rowsOfRound)" }
    let agent = "INFO: no action. I am (pg1), a secondary, and following a leader (pg2)"
    let stream = "started streaming WAL from primary at 0/4000000 on timeline 3"
    func calmRound(at second: Int) -> String {
      let time = "2025-08-10 \(clock(start + second)),000"
      return "pg2        | \(time) INFO: no action. I am (pg2), the leader with the lock\n"
        + "pg1        | \(time) \(agent)\n" + writes(second..<second + 10)
    }
    let text =
      recorded.trimmingCharacters(in: .newlines) + "\n" + writes(62..<80)
      + "pg1        | 2025-08-10 \(clock(start + 80)).000 UTC [50] LOG:  \(stream)\n" + writes(80..<85)
      + "pg1        | 2025-08-10 \(clock(start + 85)),000 \(agent)\n" + writes(85..<105)
      + "pg1        | 2025-08-10 \(clock(start + 105)),000 \(agent)\n" + writes(105..<110)
      + stride(from: 110, to: 260, by: 10).map(calmRound).joined()
    guard !number.isMultiple(of: 2) else { return text }
    return text.replacing("pg1", with: "pg#").replacing("pg2", with: "pg1").replacing("pg#", with: "pg2")
  }

  /// A third member that is killed before some failovers, and comes back after the last one if `returns`.
  static func lostMember(failovers: Int, returns: Bool) throws -> [String] {
    func line(_ second: Int, _ text: String) -> String {
      "pg3        | 2025-08-10 \(clock(second)).000 UTC [50] LOG:  \(text)\n"
    }
    let streaming = "started streaming WAL from primary at 0/4000000 on timeline 3"
    let end = failovers * 240 + 60
    let beats = (1..<9).map { beat in
      "pg3        | 2025-08-10 \(clock(end + beat * 10)),000 INFO: no action. I am (pg3), a secondary, and following a leader (pg1)\n"
    }
    return [line(-600, streaming), "pg3 exited with code 137\n"] + (try (0..<failovers).map(failover))
      + (returns ? [line(end, streaming)] + beats : [])
  }

  /// The recorded failover, in which the new primary stays read-only for so many seconds, or for ever.
  static func outage(seconds: Int, ends: Bool) throws -> [String] {
    let lines = try failover(number: 0).split(separator: "\n", omittingEmptySubsequences: false)
    let promotion = lines.firstIndex { $0.contains("selected new timeline") } ?? 0
    let refusal = "cannot execute INSERT in a read-only transaction"
    let refused = (0..<seconds).map { second in
      let time = "2025-08-10 \(clock(59 + second))"
      let beat = "pg2        | \(time),700 INFO: no action. I am (pg2), the leader with the lock\n"
      return "pg2        | \(time).509 UTC [265] ERROR:  \(refusal)\nmonitor    | [\(time)] WRITE ERROR: \(refusal)\n"
        + (second.isMultiple(of: 10) ? beat : "")
    }
    let end = 59 + seconds
    let restored = (0..<600).map { second in
      let time = "2025-08-10 \(clock(end + second))"
      let beat = "pg2        | \(time),700 INFO: no action. I am (pg2), the leader with the lock\n"
      return "monitor    | [\(time)] WRITE: ID=\(second), Data='x'\n" + (second.isMultiple(of: 10) ? beat : "")
    }
    let open =
      "pg2        | 2025-08-10 \(clock(end)).000 UTC [29] LOG:  database system is ready to accept connections\n"
    return [lines[..<promotion].joined(separator: "\n") + "\n"] + refused + (ends ? [open] + restored : [])
  }
}
