import Analyzer
import Model

/// A Compose log of six minutes: a cluster of two, and the lines that a test adds for its services.
struct ApplicationLog {
  static let length = 360.0
  static let start = Instant(milliseconds: 1_782_900_000_000)
  static let refused =
    #"@t ERROR psycopg2.OperationalError: connection to server at "haproxy" (192.0.2.7), port 5000 failed: Connection refused"#
  static let written = "@t INFO inserted order @n"

  private var records: [(at: Double, service: String, text: String)] = []

  /// With `failoverAt`, pg1 is killed then, and pg2 accepts writes 25 s later.
  init(failoverAt: Double? = nil, standbyLostAt: Double? = nil) {
    let loss = failoverAt ?? Self.length
    say(
      "haproxy",
      at: [0.1],
      "@t [WARNING]  (8) : Server primary/pg2 is DOWN, reason: Layer7 wrong status, code: 503, check duration: 3ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue."
    )
    say("pg1", every: 10, in: 0.2..<loss, "@p INFO: no action. I am (pg1), the leader with the lock")
    say(
      "pg2",
      every: 10,
      in: 0.4..<(standbyLostAt ?? loss),
      "@p INFO: no action. I am (pg2), a secondary, and following a leader (pg1)"
    )
    guard failoverAt != nil else { return }
    say(
      "pg2",
      at: [loss],
      "@s [40] FATAL:  could not receive data from WAL stream: server closed the connection unexpectedly"
    )
    say("pg2", at: [loss + 24], "@p INFO: promoted self to leader by acquiring session lock")
    say("pg2", at: [loss + 24.5], "@s [20] LOG:  selected new timeline ID: 2")
    say("pg2", at: [loss + 25], "@s [19] LOG:  database system is ready to accept connections")
    say("pg2", every: 10, in: loss + 26..<Self.length, "@p INFO: no action. I am (pg2), the leader with the lock")
    say("pg1", at: [loss + 40], "@s [30] LOG:  started streaming WAL from primary at 0/4000000 on timeline 2")
    say(
      "pg1",
      every: 10,
      in: loss + 41..<Self.length,
      "@p INFO: no action. I am (pg1), a secondary, and following a leader (pg2)"
    )
  }

  /// `@t` is the time of an application, `@p` that of Patroni, `@s` that of a server, and `@n` a count.
  mutating func say(_ service: String, at times: some Sequence<Double>, _ text: String) {
    for (number, at) in times.enumerated() {
      let time = (Self.start + at).rfc3339
      let plain = String(time.dropLast()).replacing("T", with: " ")
      let fields = ["@t": time, "@p": plain.replacing(".", with: ","), "@s": plain + " UTC", "@n": "\(number + 1)"]
      records.append((at, service, fields.reduce(text) { $0.replacing($1.key, with: $1.value) }))
    }
  }

  mutating func say(_ service: String, every pause: Double, in period: Range<Double>, _ text: String) {
    say(service, at: stride(from: period.lowerBound, to: period.upperBound, by: pause), text)
  }

  func saying(_ service: String = "app", every pause: Double, in period: Range<Double>, _ text: String) -> Self {
    var log = self
    log.say(service, every: pause, in: period, text)
    return log
  }

  /// A writer that one refused connection has tied to the cluster's proxy.
  func probed(every pause: Double, until end: Double = length) -> Self {
    saying("probe", every: 1, in: 0.5..<1, Self.refused).saying("probe", every: pause, in: 1..<end, Self.written)
  }

  /// The report on the lines up to a second.
  func report(until end: Double = length) throws -> Report {
    let lines = records.filter { $0.at <= end }.sorted { $0.at < $1.at }.flatMap { record in
      record.text.split(separator: "\n", omittingEmptySubsequences: false).map { "\(record.service) | " + $0 }
    }
    return try SavedLog(testDescription: "application", files: ["compose.log": lines.map { $0[...] }]).result().report
  }
}
