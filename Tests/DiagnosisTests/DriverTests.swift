import Model
import TestSupport
import Testing

/// The recordings in `Drivers` are those of `lab/lab drivers`.
@Suite("What the errors of real drivers show")
struct DriverTests {
  static let drivers = [
    "asyncpg", "jdbc", "lib-pq", "node-postgres", "pgx", "php-pdo", "psycopg", "psycopg2", "ruby-pg", "sqlalchemy",
  ]
  private static let outages = ["refused", "reset", "no-server", "timed-out", "shutdown", "read-only", "no-slot"]
  private static let logins = ["wrong-password", "missing-database", "pg-hba", "no-connect-privilege"]
  private static let statements = ["recovery-conflict", "statement-timeout", "lock-timeout", "constraint", "overflow"]
  private static let endedSessions = ["idle-in-transaction-timeout", "idle-session-timeout"]

  /// The record of one failed attempt, with `@t` for its times.
  private static func record(of driver: String, _ situation: String) throws -> String {
    let sections = try Repository.text("Tests/DiagnosisTests/Drivers/\(driver).log").split(separator: "\n=== ")
    let section = try #require(sections.first { $0.hasPrefix(situation + "\n") })
    return section.split(separator: "\n", omittingEmptySubsequences: false).dropFirst().map {
      $0.replacing(/^20\d\d-\d\d-\d\dT[\d:.]+Z/, with: "@t")
    }.joined(separator: "\n")
  }

  private static func lastMinute(of record: String, after log: ApplicationLog = ApplicationLog()) throws -> Report {
    try log.saying(every: 6, in: 301..<360, record).report()
  }

  @Test("A client that cannot write is an outage", arguments: drivers)
  func outage(driver: String) throws {
    for situation in Self.outages {
      let record = try Self.record(of: driver, situation)
      // lib/pq's bare "EOF" names no database, no address and no driver.
      guard !record.hasSuffix("order: EOF") else { continue }
      let report = try Self.lastMinute(of: record)
      #expect(report.verdict.status == .outage, "\(situation)")
      #expect(report.incidents.map(\.startedAt) == [ApplicationLog.start + 301], "\(situation)")
    }
  }

  @Test("A translated error of the server means what the English one does")
  func translations() throws {
    let lines = try ["postgresql", "postgresql-translations"].map { try Repository.text("parsers/\($0).yaml") }.joined()
    let names =
      "read_only_transaction|session_admin|session_crash|starting_up|system_shutting_down|too_many_clients"
      + "|slots_reserved|not_yet_consistent|in_recovery_mode|password_failed"
    let title = try Regex("(\(names))_(?:de|ru|fr|es|it|ja|zh_cn)\n")
    let errors = lines.split(separator: "  - id: ").flatMap { entry in
      let name = entry.prefixMatch(of: title)?[1].substring
      return name.map { name in
        entry.matches(of: /line: '.*?\] (.*?)', fields/).map { (name, $0.1.replacing("''", with: "'")) }
      } ?? []
    }
    #expect(errors.count > 70)
    for (index, (name, error)) in errors.enumerated() where SlowTests.areOn || index.isMultiple(of: 9) {
      let record = "@t ERROR order not saved: connection to server at \"haproxy\", port 5000 failed: \(error)"
      let report = try Self.lastMinute(of: record)
      #expect(report.verdict.status == (name == "password_failed" ? .unknown : .outage), "\(error)")
    }
  }

  @Test(
    "08P01 is an outage only by its words",
    arguments: [
      ("FATAL: client_idle_timeout", false), ("ERROR: insufficient data left in message", false),
      ("FATAL: query_wait_timeout", true), ("FATAL: server conn crashed?", true),
    ]
  )
  func protocolViolation(words: String, isOutage: Bool) throws {
    let report = try Self.lastMinute(of: "@t ERROR order not saved: \(words) (SQLSTATE 08P01)")
    #expect((report.verdict.status == .outage) == isOutage)
  }

  @Test("A refused login is no outage and no all-clear", arguments: drivers)
  func refusedLogin(driver: String) throws {
    for situation in Self.logins {
      let report = try Self.lastMinute(of: Self.record(of: driver, situation))
      #expect(report.verdict.status == .unknown && report.incidents.isEmpty, "\(situation)")
      #expect(report.plan?.contains { $0.code == .restartProxy } != true, "\(situation)")
    }
  }

  @Test("Any other answer shows that the server works", arguments: drivers)
  func answer(driver: String) throws {
    for situation in Self.statements + Self.endedSessions {
      let record = try Self.record(of: driver, situation)
      // Some drivers drop the server's last words, and report only the lost connection.
      guard !Self.endedSessions.contains(situation) || record.contains("terminating connection") else { continue }
      #expect(try Self.lastMinute(of: record).verdict.status == .healthy, "\(situation)")
    }
  }

  @Test("The only writer is locked out: an incident, for which the proxy is not blamed", arguments: drivers)
  func lockedOutWriter(driver: String) throws {
    let working = ApplicationLog().saying(every: 6, in: 1..<300, ApplicationLog.written)
    for situation in ["wrong-password", "statement-timeout", "overflow"] {
      let report = try Self.lastMinute(of: Self.record(of: driver, situation), after: working)
      #expect(report.verdict.status == .outage, "\(situation)")
      #expect(report.plan?.contains { $0.code == .restartProxy } != true, "\(situation)")
    }
  }

  @Test("Beside a probe that writes, no failure is an incident", arguments: drivers)
  func besideProbe(driver: String) throws {
    let probed = ApplicationLog().probed(every: 2)
    for situation in ["refused", "wrong-password", "other-port", "other-host"] {
      #expect(
        try Self.lastMinute(of: Self.record(of: driver, situation), after: probed).incidents.isEmpty,
        "\(situation)"
      )
    }
  }

  @Test("A failure that names another host changes no status", arguments: drivers)
  func otherHost(driver: String) throws {
    let record = try Self.record(of: driver, "other-host")

    #expect(try Self.lastMinute(of: record).verdict.status == (record.contains("reports-db") ? .healthy : .outage))
  }
}
