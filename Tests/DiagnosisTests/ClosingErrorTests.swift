import Analyzer
import Model
import Reporting
import TestSupport
import Testing

@Suite("An error that ends the log reaches the first screen")
struct ClosingErrorTests {
  /// Each is over, and tells of no trouble that lasts; the first number of a line is its second.
  private static let ordinary: [[(Int, String)]] = [
    [
      (0, "LOG:  fetching timeline history file for timeline 9 from primary server"),
      (0, "LOG:  new target timeline is 9"),
    ],
    [
      (0, "INFO: no action. I am (db2), a secondary, and following a leader (db1)"),
      (9, "INFO: promoted self to leader by acquiring session lock"),
      (10, "INFO: no action. I am (db2), the leader with the lock"),
    ],
    [
      (0, "LOG:  received fast shutdown request"), (1, "LOG:  database system is shut down"),
      (4, "LOG:  database system is ready to accept connections"),
    ],
    [(0, "LOG:  checkpoint starting: time"), (3, "LOG:  received SIGHUP, reloading configuration files")],
    [(0, "LOG:  received promote request"), (1, "LOG:  selected new timeline ID: 4")],
  ]

  private static let errors = [
    #"FATAL:  could not start WAL streaming: ERROR:  replication slot "db3" does not exist"#,
    "ERROR:  all replication slots are in use", "PANIC:  could not locate a valid checkpoint record",
    #"FATAL:  could not write to file "pg_wal/xlogtemp.77": No space left on device"#,
    #"FATAL:  data directory "/data" has invalid permissions"#,
    "FATAL:  could not map anonymous shared memory: Cannot allocate memory",
    "ERROR: Failed to drop replication slot 'db3'", "WARNING: Timeout during postmaster stop, aborting Postgres.",
    "FATAL:  the flux capacitor of this extension is empty",
  ]

  /// PostgreSQL puts two blanks after the level, and Patroni one.
  private func line(_ second: Int, _ text: String) -> String {
    let clock = [second / 3600, second / 60 % 60, second % 60].map { ($0 < 10 ? "0" : "") + String($0) }.joined(
      separator: ":"
    )
    return "2026-05-12 \(clock)" + (text.contains(":  ") ? ".250 UTC [\(100 + second % 60)] " : ",250 ") + text
  }

  private func screen(_ lines: [String]) throws -> String {
    let report = try SavedLog(testDescription: "post", files: ["post.log": lines.map { $0[...] }]).result().report
    return terminal(report, options: TerminalOptions(width: 600, isBrief: true))
  }

  @Test(arguments: errors.indices)
  func behindOrdinaryLines(_ number: Int) throws {
    let (error, end) = (Self.errors[number], 40_000)
    let ending = [0, 5, 10].map { line(end + $0, error) }
    let quote = error.split(separator: " ").dropFirst().prefix(4).joined(separator: " ")
    try #require(screen(ending).contains(quote))
    var dice = SeededGenerator(seed: UInt64(number))
    for _ in 0..<(SlowTests.areOn ? 20 : 5) {
      var (start, before) = (end, [String]())
      for block in Self.ordinary.shuffled(using: &dice).prefix(.random(in: 1...3, using: &dice)) {
        start -= 11 + ([0, 20, 200, 2500].randomElement(using: &dice) ?? 0)
        before = block.map { line(start + $0, $1) } + before
      }
      let shown = try screen(before + ending)
      #expect(shown.contains(quote), "\(before.joined(separator: "\n"))\n\(shown)")
    }
  }
}
