@testable import Analyzer
@testable import Live
import Model
@testable import Reading
import TestSupport
import Testing

@Suite("A trouble that returns is one incident, whatever its kind, its interval and its length")
struct ReturningTroubleTests {
  enum Kind: CaseIterable, Sendable {
    case storage, archiving, contact, subscription, noMemory, fullDisk, crash, poolerExit, proxyCheck

    /// The round from which it is known to recur; each earlier one may have its own alert.
    var recursFrom: Int { [.subscription, .crash, .poolerExit, .proxyCheck].contains(self) ? 3 : 2 }
    var mostKeys: Int { [.poolerExit, .proxyCheck].contains(self) ? 2 : 1 }
  }

  private static let intervals: [Int] = [240, 420, 840]
  private static let firstRound: Int = 305
  private static let longLog: Int = 2 * 86_400

  private static func log(of kind: Kind, rounds: [Int], seconds: Int) -> CalmLog {
    var log = CalmLog(seconds: seconds)
    if kind == .contact {
      let silent = Set(rounds.flatMap { $0..<$0 + 90 })
      log.silence("pg2") { silent.contains(Int($0)) }
    }
    for round in rounds { log.add(kind, at: Double(round)) }
    return log
  }

  /// What `analyze` says if it holds so many events.
  private static func report(on log: CalmLog, window: Int?) -> Report {
    var (scanner, table) = (InputScanner(input: .standardInput), SourceTable())
    var analysis = Analysis(catalogue: LiveRun.catalogue, options: AnalysisOptions(version: "test"), window: window)
    for second in stride(from: 0, to: log.seconds, by: 600) {
      guard let batch = scanner.feed(log.bytes(in: second..<second + 600), into: &table) else { continue }
      analysis.consume(batch, sources: table.sources)
    }
    if let batch = scanner.finish(into: &table) { analysis.consume(batch, sources: table.sources) }
    analysis.finish()
    return analysis.result(sources: table.sources, bytes: 0, complaints: []).report
  }

  private static func expectOneAlert(_ kind: Kind, rounds: [Int], step: Int, eventLimit: Int) {
    let last = rounds[rounds.count - 1]
    let log = Self.log(of: kind, rounds: rounds, seconds: last + 1200)
    let (alerts, clear, incidents) = log.followed(step: step, eventLimit: eventLimit)
    #expect(incidents.map(\.status) == [.resolved], "\(incidents.map(\.title))")
    #expect(incidents.allSatisfy { $0.startedAt < CalmLog.start + Double(rounds[0] + 10) })
    #expect(clear.filter { (rounds[kind.recursFrom - 1] + 130..<last + 300).contains($0) } == [])
    #expect(clear.last ?? 0 >= log.seconds)
    #expect((1...kind.mostKeys).contains(Set(alerts.map(\.id)).count), "\(alerts.map(\.incident.title))")
    #expect(alerts.count(where: \.isOver) <= kind.recursFrom && alerts.last?.isOver == true)
  }

  @Test("It has one alert, and no all-clear between its rounds", .sweep, arguments: Kind.allCases, intervals.sample(1))
  func followed(_ kind: Kind, interval: Int) {
    let rounds = (0..<5).map { Self.firstRound + $0 * interval }
    Self.expectOneAlert(kind, rounds: rounds, step: interval / 4 + 7, eventLimit: 20_000)
  }

  @Test("The same if events are discarded between any two rounds", .slow, arguments: Kind.allCases, intervals)
  func followedInParts(_ kind: Kind, interval: Int) {
    let rounds = (0..<8).map { Self.firstRound + $0 * interval }
    Self.expectOneAlert(kind, rounds: rounds, step: 110, eventLimit: 150)
  }

  /// One kind for each way of joining rounds, since a case takes half a minute.
  @Test("After two days it is still open, and has all its outages", .slow, arguments: [Kind.archiving, .crash], [420])
  func twoDays(_ kind: Kind, interval: Int) throws {
    let rounds = Array(stride(from: Self.firstRound, to: Self.longLog - 200, by: interval))
    let report = Self.report(on: Self.log(of: kind, rounds: rounds, seconds: Self.longLog), window: 2000)
    try #require(report.incidents.count == 1, "\(report.incidents.map(\.title))")
    let start = Self.report(on: Self.log(of: kind, rounds: Array(rounds.prefix(4)), seconds: 2000), window: nil)
    let (incident, early) = (report.incidents[0], try #require(start.incidents.first))
    #expect(incident.id == early.id && incident.status == early.status && incident.status != .resolved)
    #expect(incident.rootCause.code == early.rootCause.code)
    #expect(incident.impact.writeOutages.count == early.impact.writeOutages.count / 4 * rounds.count)
    #expect(report.verdict.status == .degraded)
    #expect(report.plan?.map(\.code) == start.plan?.map(\.code))
    guard kind == .crash else { return }
    #expect([incident.title, incident.rootCause.explanation].allSatisfy { $0.contains(" \(rounds.count) times") })
  }

  @Test("Rounds that are an hour apart stay apart", arguments: [Kind.storage, .archiving, .contact])
  func apart(_ kind: Kind) {
    let report = Self.report(on: Self.log(of: kind, rounds: [305, 3905], seconds: 4400), window: nil)
    #expect(report.incidents.map(\.status) == [.resolved, .resolved])
  }

  @Test func markerEndsTheWaitForTheNextRound() {
    var log = Self.log(of: .storage, rounds: [305, 605], seconds: 850)
    #expect(Self.report(on: log, window: nil).verdict.status == .degraded)
    log.add("LOG:  failscope: storage repaired", to: "pg1", at: 800)
    #expect(Self.report(on: log, window: nil).incidents.map(\.endedAt) == [CalmLog.start + 800])
  }

  @Test func singleFailedRequestsToTheDCSAreNoTrouble() {
    var log = CalmLog(seconds: 1500)
    for second in stride(from: 305.0, to: 1400, by: 240) {
      log.add("ERROR: Error communicating with DCS", to: "pg2", at: second)
    }
    #expect(Self.report(on: log, window: nil).incidents.isEmpty)
  }

  @Test func troubleBesideARecurringOneIsItsOwn() {
    var log = Self.log(of: .crash, rounds: [305, 605, 905, 1205], seconds: 2400)
    log.add(.storage, at: 700)
    #expect(Self.report(on: log, window: nil).incidents.map(\.kind) == [.primaryOutage, .lastingTrouble])
  }
}

extension CalmLog {
  fileprivate mutating func add(_ kind: ReturningTroubleTests.Kind, at start: Double) {
    func primary(_ after: Double, _ message: String) { add(message, to: "pg1", at: start + after) }
    switch kind {
    case .storage:
      primary(0, "ERROR:  could not read block 9 in file \"base/16401/24590\": Input/output error")
      primary(100, "LOG:  checkpoint starting: time")
      primary(
        110,
        "LOG:  checkpoint complete: wrote 20 buffers (0.1%); 0 WAL file(s) added, 0 removed, 0 recycled; "
          + "write=9.8 s, sync=0.01 s, total=10.0 s"
      )
    case .archiving:
      for after in [0.0, 1, 2, 62, 63, 64] { primary(after, "LOG:  archive command failed with exit code 82") }
    case .contact:
      for after in stride(from: 0.0, to: 90, by: 10) {
        add("ERROR: Error communicating with DCS", to: "pg2", at: start + after)
        add("INFO: DCS is not accessible", to: "pg2", at: start + after + 0.1)
      }
    case .subscription:
      primary(0, "LOG:  background worker \"logical replication worker\" (PID 88) exited with exit code 1")
    case .noMemory:
      primary(0, "LOG:  could not fork new process for connection: Cannot allocate memory")
    case .fullDisk:
      primary(0, "ERROR:  could not extend file \"base/5/16390\": No space left on device")
    case .crash:
      primary(0, "LOG:  server process (PID 4711) was terminated by signal 9: Killed")
      primary(0.1, "LOG:  all server processes terminated; reinitializing")
      primary(3, "LOG:  database system is ready to accept connections")
    case .poolerExit:
      add("LOG got SIGTERM, fast exit", to: "pgbouncer", at: start)
      addExit(of: "pgbouncer", at: start + 0.1)
      add("LOG listening on 0.0.0.0:6432", to: "pgbouncer", at: start + 100)
      add("LOG process up: PgBouncer 1.22.0, libevent 2.1.12-stable (epoll)", to: "pgbouncer", at: start + 100.1)
    case .proxyCheck:
      let down =
        "DOWN, reason: Layer7 timeout, check duration: 3001ms. 0 active and 0 backup servers left. 0 sessions active"
      let up = "UP, reason: Layer7 check passed, code: 200, check duration: 1ms. 1 active and 0 backup servers online."
      add("Server primary/pg1 is \(down), 0 requeued, 0 remaining in queue.", to: "haproxy", at: start)
      add("Server primary/pg1 is \(up) 0 sessions requeued, 0 total in queue.", to: "haproxy", at: start + 20)
    }
  }
}
