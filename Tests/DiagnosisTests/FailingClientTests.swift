import Analyzer
import Clocks
import Model
import TestSupport
import Testing

@Suite("An outage that a client's errors show lasts until they end")
struct FailingClientTests {
  /// The seconds between a client's attempts, which repeat from the end of the list.
  static let paces: [[Double]] = [[1], [3], [15], [29], [0.1, 0.1, 0.1, 25], [1, 2, 4, 8, 16, 32, 60]]

  private static func times(_ pace: [Double], from start: Double) -> [Double] {
    let isBurst = pace[0] < 1
    return Array(
      sequence(state: (at: start, number: 0)) { state in
        defer {
          state = (
            state.at + pace[isBurst ? state.number % pace.count : min(state.number, pace.count - 1)], state.number + 1
          )
        }
        return state.at < ApplicationLog.length ? state.at : nil
      }
    )
  }

  @Test("From its first minute on, the status is an outage", arguments: paces, [nil, 100.0])
  func lasts(pace: [Double], failoverAt: Double?) throws {
    var log = ApplicationLog(failoverAt: failoverAt)
    log.say("app", at: Self.times(pace, from: 101), ApplicationLog.refused)
    for end in stride(from: 161, through: ApplicationLog.length, by: 33) {
      let report = try log.report(until: end)
      #expect(report.verdict.status == .outage, "until \(end)")
      #expect(report.incidents.map(\.severity) == [.critical], "until \(end)")
    }
  }

  @Test("It is over after a silence that is clearly longer than the client's pauses", arguments: paces.dropLast())
  func ends(pace: [Double]) throws {
    var log = ApplicationLog()
    let times = Self.times(pace, from: 101).filter { $0 < 200 }
    log.say("app", at: times, ApplicationLog.refused)
    let report = try log.report()
    #expect(report.verdict.status == .recovered)
    #expect(report.incidents.map(\.endedAt) == [times.last.map { ApplicationLog.start + $0 }])
  }

  @Test("It goes on when a client that has failed fast begins to retry slowly")
  func slowsDown() throws {
    let log = ApplicationLog().saying(every: 1, in: 100..<120, ApplicationLog.refused)
      .saying(every: 20, in: 140..<360, ApplicationLog.refused)
    for end in [141.0, 161, 181, 360] { #expect(try log.report(until: end).incidents.map(\.status) == [.ongoing]) }
  }

  @Test("A total that grows between two errors shows that the client worked")
  func growingTotal() throws {
    let log = ApplicationLog().saying(every: 1, in: 100..<120, ApplicationLog.refused)
      .saying(every: 8, in: 4..<360, "@t INFO stats ok=@n errors=0")
      .saying(every: 1, in: 165..<166, ApplicationLog.refused)
    let outages = try log.report(until: 166).incidents.flatMap(\.impact.writeOutages)
    #expect(outages.allSatisfy { $0.to != nil && $0.duration ?? 0 < 30 })
  }

  @Test(
    "Two totals that stand still do not end errors without times, but a benchmark's rate does",
    arguments: [
      (["Successful: 159", "Successful: 160"], VerdictStatus.unknown),
      (
        ["progress: 8.0 s, 10.0 tps, lat 1.6 ms stddev 0.4", "progress: 9.0 s, 10.0 tps, lat 1.5 ms stddev 0.4"],
        .healthy
      ),
    ]
  )
  func totalsWithoutTimes(totals: [String], status: VerdictStatus) throws {
    let round = (["write failed: dial tcp 192.0.2.7:5432: connect: connection refused"] + totals).joined(
      separator: "\n"
    )
    let log = ApplicationLog().saying(
      every: 1,
      in: 355..<355.5,
      Array(repeating: round, count: 6).joined(separator: "\n")
    )
    #expect(try log.report().verdict.status == status)
  }

  @Test("A record of two lines has the time of its first one", arguments: ["10:0%:00 AM", "1:0%:00\u{202F}PM"])
  func javaLogging(clock: String) throws {
    let lines = (1...4).flatMap { minute -> [Substring] in
      [
        "Jul 01, 2026 \(clock.replacing("%", with: "\(minute)")) BillingJob main"[...],
        "SEVERE: org.postgresql.util.PSQLException: ERROR: cannot execute INSERT in a read-only transaction",
      ]
    }
    let times = try SavedLog(testDescription: "java", files: ["job.log": lines]).result().events.map(\.at.rfc3339)
    #expect(times == (1...4).map { "2026-07-01T\(clock.hasSuffix("AM") ? 10 : 13):0\($0):00.000Z" })
  }

  @Test("The step that may restore writes comes before that for a standby which was lost earlier")
  func proxyComesFirst() throws {
    var log = ApplicationLog(standbyLostAt: 50).saying(every: 1, in: 1..<150, ApplicationLog.written)
    log.say("app", every: 1, in: 150..<200, ApplicationLog.refused)
    #expect(try log.report(until: 200).plan?.prefix(2).map(\.code) == [.restartProxy, .restartMember])
  }

  @Test("One error between two outages does not join them")
  func singleError() throws {
    var log = ApplicationLog().saying(every: 0.5, in: 100..<120, ApplicationLog.refused)
      .saying(every: 0.5, in: 170..<190, ApplicationLog.refused)
    log.say("app", at: [145], ApplicationLog.refused)
    let outages = try log.report().incidents.flatMap(\.impact.writeOutages)
    #expect(outages.count == 2 && outages.allSatisfy { $0.duration ?? 0 < 21 })
  }

  @Test("A new primary that refuses the login does not end it", arguments: [true, false])
  func lockedOutAfterFailover(logsWrites: Bool) throws {
    let refusal = #"@t ERROR pq: no pg_hba.conf entry for host "192.0.2.9", user "app", database "shop""#
    let log = ApplicationLog(failoverAt: 100).saying(every: 1, in: 1..<(logsWrites ? 100 : 1), ApplicationLog.written)
      .saying(every: 1, in: 101..<126, ApplicationLog.refused).saying(every: 1, in: 126..<360, refusal)
    for end in [140.0, 360] {
      let report = try log.report(until: end)
      #expect(report.verdict.status == .outage && report.plan?.contains { $0.code == .restartProxy } == false)
    }
  }

  @Test("The lines of the cluster date the errors of a client that prints no times")
  func withoutTimes() throws {
    let error = "ConnectionRefusedError: [Errno 111] Connect call failed ('192.0.2.7', 5000)"
    let log = ApplicationLog().saying(every: 1, in: 1..<360, "INFO: \"GET /cart HTTP/1.1\" 200 OK")
      .saying(every: 0.5, in: 200..<260, error)
    #expect(try log.report(until: 240).verdict.status == .outage)
    #expect(try log.report().verdict.status == .recovered)
  }

  @Test("A refused connection in the library of another service is none of the database")
  func otherLibrary() throws {
    let trace = """
      Traceback (most recent call last):
        File "/usr/lib/python3/dist-packages/redis/connection.py", line 611, in connect
      ConnectionRefusedError: [Errno 111] Connection refused
      """
    let log = ApplicationLog().saying(every: 1, in: 300..<360, trace)
    #expect(try log.report().verdict.status == .healthy)
  }

  @Test("A job that fails beside a probe is no incident")
  func jobBesideProbe() throws {
    let log = ApplicationLog().probed(every: 1)
      .saying("job", every: 1, in: 40..<60, ApplicationLog.written).saying(
        "job",
        every: 1,
        in: 60..<61,
        ApplicationLog.refused
      )
    for end in [62.0, 75, 360] { #expect(try log.report(until: end).incidents.isEmpty) }
  }

  @Test("A writer that nothing ties to the cluster cancels no outage")
  func untiedWriter() throws {
    let log = ApplicationLog().saying("spooler", every: 1, in: 1..<360, ApplicationLog.written)
      .saying(every: 2, in: 300..<360, ApplicationLog.refused)
    #expect(try log.report().verdict.status == .outage)
  }

  @Test("The client of another database writes on while the only pooler is stopped")
  func writerOfOtherDatabase() throws {
    var log = ApplicationLog().saying("forge", every: 1, in: 3..<360, ApplicationLog.written)
    log.say("forge", at: [20.5], "@t ERROR psycopg2.OperationalError: server closed the connection unexpectedly")
    log.say("gitdb", at: [2], "@s [1] LOG:  database system is ready to accept connections")
    log.say(
      "pool",
      at: [5],
      "@s [1] LOG S-0x55d1: shop/app@192.0.2.7:5000 new connection to server (from 192.0.2.9:40112)"
    )
    log.say("pool", at: [300], "@s [1] LOG got SIGTERM, fast exit")
    #expect(try log.report().verdict.status == .outage)
  }

  @Test("Errors that go on after the probe has stopped are an outage")
  func probeStops() throws {
    let log = ApplicationLog().saying("probe", every: 1, in: 1..<200, ApplicationLog.written)
      .saying(every: 2, in: 150..<360, ApplicationLog.refused)
    #expect(try log.report().verdict.status == .outage)
  }

  @Test("A regular probe that has fallen silent is named", arguments: [20.0, 300])
  func silentProbe(end: Double) throws {
    let report = try ApplicationLog().saying("probe", every: 1, in: 1..<end, ApplicationLog.written).report()
    #expect(report.findings.contains { $0.summary.contains("probe wrote regularly, and has logged nothing since") })
  }
}
