@testable import Clocks
import Model
import Testing

/// An outage that several files show tells how their clocks differ.
@Suite struct ChronologyInterruptionTests {
  /// The primary crashes at 60 s and is ready again at 70 s; the client and the standby have files of their own.
  private func crash(skew: Int64, of skewed: String, clientIsSilent: Bool = false) -> LogWriter {
    func style(_ name: String) -> Style { Style(skew: name == skewed ? skew : 0) }
    var log = LogWriter()
    let primary = log.source("pg1", style("pg1"), framing: .plain)
    let client = log.source("monitor", style("monitor"), input: 1, framing: .plain)
    let standby = log.source("pg2", style("pg2"), input: 2, framing: .plain)
    for time in stride(from: Int64(0), to: 200_000, by: 10_000) where time < 60_000 || time > 70_000 {
      log.line(primary, time, fields: Fields([.name: "pg1", .role: "leader"]))
    }
    log.line(primary, 60_000, event: .serverBackendCrashed, role: .server)
    log.line(primary, 70_000, event: .serverReady, role: .server)
    for time in stride(from: Int64(300), to: 200_000, by: 1000) where time < 60_000 || time > 71_000 {
      log.line(client, time, event: .clientWriteSucceeded, role: .client)
    }
    if !clientIsSilent { log.line(client, 62_000, event: .clientWriteFailed, role: .client) }
    log.line(standby, 1000, event: .replicationStreaming, role: .server)
    log.line(standby, 60_050, event: .replicationBroken, role: .server)
    log.line(standby, 72_000, event: .replicationStreaming, role: .server)
    return log
  }

  @Test(arguments: [0, 20_000, -20_000, 3_600_000, -50_000_000], ["pg1", "monitor", "pg2"])
  func everyClockIsBound(skew: Int64, skewed: String) throws {
    for clientIsSilent in [false, true] {
      var log = crash(skew: skew, of: skewed, clientIsSilent: clientIsSilent)
      let clocks = log.chronology().clocks
      let reference = try #require(clocks.indices.first { clocks[$0].offsetFrom == .reference })
      let names = ["pg1", "monitor", "pg2"]
      let offReference = names[reference] == skewed ? Double(skew) / 1000 : 0
      for (name, clock) in zip(names, clocks) {
        let truth = (name == skewed ? Double(skew) / 1000 : 0) - offReference
        let lower = try #require(clock.lower, "\(name)")
        let upper = try #require(clock.upper, "\(name)")
        #expect(lower <= truth && truth <= upper, "\(name): \(lower) to \(upper), not \(truth)")
        #expect(upper - lower <= 15, "\(name): \(lower) to \(upper)")
      }
    }
  }

  /// Two outages with different causes say nothing about the clocks.
  @Test func anotherInterruptionLeavesTheClocksUnbound() {
    var log = crash(skew: 0, of: "")
    log.line(1, 150_500, event: .clientWriteFailed, role: .client)
    let clocks = log.chronology().clocks
    #expect(clocks[1].offset == nil || clocks[1].offset == 0)
  }

  /// The client's log has ended long before the crash, in a time in which the server was well.
  @Test func anOutageOfAnotherTimeIsNotPaired() {
    var log = LogWriter()
    let primary = log.source("pg1", framing: .plain)
    let client = log.source("monitor", input: 1, framing: .plain)
    log.ticks(primary, every: 10_000, to: 2_700_000, event: .agentHeartbeat)
    log.line(primary, 2_600_000, event: .serverBackendCrashed, role: .server)
    log.line(primary, 2_605_000, event: .serverReady, role: .server)
    for time in stride(from: Int64(0), to: 60_000, by: 1000) {
      let fails = (20_000..<30_000).contains(time)
      log.line(client, time, event: fails ? .clientWriteFailed : .clientWriteSucceeded, role: .client)
    }
    #expect(log.chronology().clocks.allSatisfy { $0.offset ?? 0 == 0 })
  }

  /// The pooler fails only while the stack starts, and is stopped before the one restart of the server.
  @Test(arguments: [90_000, 150_000, 400_000] as [Int64])
  func containersAreNotMovedApartByOutagesOfEqualNumber(restart: Int64) {
    var log = LogWriter()
    let primary = log.source("pg1")
    let pooler = log.source("pgbouncer")
    log.ticks(primary, every: 10_000, to: restart - 10_000, event: .agentHeartbeat)
    log.line(primary, restart - 1000, event: .serverBackendCrashed, role: .server)
    log.line(primary, restart, event: .serverReady, role: .server)
    log.line(pooler, 2000, event: .poolerLoginFailed, role: .pooler)
    log.line(pooler, 15_000, event: .poolerServerConnected, role: .pooler)
    log.line(pooler, 50_000, event: .poolerStopping, role: .pooler)
    #expect(log.chronology().clocks.allSatisfy { $0.offset ?? 0 == 0 })
  }

  @Test func logsOfDifferentDaysAreNotPaired() {
    var log = crash(skew: 3 * 86_400_000, of: "pg1")
    #expect(log.chronology().clocks.allSatisfy { $0.offset ?? 0 == 0 })
  }

  /// The server's own file has no heartbeats, and the client never writes again after the second crash.
  @Test func aCrashShowsThatTheServerWasRunning() {
    var log = LogWriter()
    let primary = log.source("pg1", framing: .plain)
    let client = log.source("monitor", input: 1, framing: .plain)
    for time: Int64 in [60_000, 90_000] {
      log.line(primary, time, event: .serverBackendCrashed, role: .server)
      log.line(primary, time + 300, event: .serverReady, role: .server)
    }
    for time in stride(from: Int64(500), to: 120_000, by: 1000) {
      let fails = time == 60_500 || time > 90_000
      log.line(client, time, event: fails ? .clientWriteFailed : .clientWriteSucceeded, role: .client)
    }
    #expect(log.chronology().clocks.allSatisfy { $0.offset ?? 0 == 0 })
  }

  /// The standby starts, follows its primary and is promoted, but never logs the end of the stream.
  @Test func theStartOfAStandbyIsNoEndOfService() {
    var log = LogWriter()
    let first = log.source("pg1", framing: .plain)
    let second = log.source("pg2", input: 1, framing: .plain)
    for time in stride(from: Int64(0), to: 60_000, by: 10_000) {
      log.line(first, time, fields: Fields([.name: "pg1", .role: "leader"]))
      log.line(second, time + 3000, fields: Fields([.name: "pg2", .role: "replica"]))
    }
    log.line(second, 1000, event: .serverWasInterrupted, role: .server)
    log.line(second, 2000, event: .replicationStreaming, role: .server)
    log.line(second, 80_000, event: .serverReady, role: .server)
    log.line(first, 101_000, event: .replicationStreaming, role: .server)
    log.line(first, 101_500, event: .replicationTerminated, role: .server)
    log.line(first, 109_000, event: .replicationStreaming, role: .server)
    let clocks = log.chronology().clocks
    #expect(clocks.allSatisfy { ($0.offset ?? 0) == 0 })
  }

  @Test func aReturnAfterAStandbysLastLossMovesNoClock() {
    var log = LogWriter()
    let primary = log.source("pg1", framing: .plain)
    let standby = log.source("pg2", input: 1, framing: .plain)
    log.line(primary, 1000, event: .replicationStreaming, role: .server)
    log.line(primary, 58_000, event: .serverWasInterrupted, role: .server)
    log.line(primary, 58_500, event: .serverReady, role: .server)
    log.line(standby, 2000, event: .replicationStreaming, role: .server)
    log.line(standby, 29_000, event: .replicationBroken, role: .server)
    log.line(standby, 31_000, event: .replicationStreaming, role: .server)
    log.line(standby, 56_000, event: .replicationBroken, role: .server)
    #expect(log.chronology().clocks.allSatisfy { $0.offset ?? 0 == 0 })
  }

  @Test func aStreamFromAPrimaryThatIsStillInRecoveryMovesNoClock() {
    var log = LogWriter()
    let primary = log.source("pg1", framing: .plain)
    let standby = log.source("pg2", input: 1, framing: .plain)
    log.line(primary, 1000, event: .serverReady, role: .server)
    log.line(primary, 60_000, event: .serverShutDown, role: .server)
    log.line(primary, 64_000, event: .serverReadyReadOnly, role: .server)
    log.line(primary, 75_000, event: .serverReady, role: .server)
    log.line(standby, 2000, event: .replicationStreaming, role: .server)
    log.line(standby, 59_900, event: .replicationBroken, role: .server)
    log.line(standby, 65_000, event: .replicationStreaming, role: .server)
    #expect(log.chronology().clocks.allSatisfy { $0.offset ?? 0 == 0 })
  }

  /// The pooler's one outage and the server's one return have nothing to do with each other.
  @Test(arguments: [true, false])
  func aServerHasTheClockOfThePatroniThatStartedIt(isLaunchLogged: Bool) {
    var log = LogWriter()
    let container = log.source("pg1", framing: .plain)
    let server = log.source("postgresql", input: 1, framing: .plain)
    log.line(server, 1000, event: .serverStarting, role: .server, process: 39)
    log.line(server, 2000, event: .replicationStreaming, role: .server)
    log.line(server, 200_000, event: .serverReady, role: .server)
    if isLaunchLogged { log.line(container, 1100, event: .serverLaunched, fields: Fields([.pid: "39"])) }
    log.line(container, 5000, event: .poolerServerConnected, role: .pooler)
    log.line(container, 20_000, event: .poolerLoginFailed, role: .pooler)
    log.line(container, 35_000, event: .poolerServerConnected, role: .pooler)
    #expect(log.chronology().clocks.allSatisfy { abs($0.offset ?? 0) < 3 } == isLaunchLogged)
  }

  @Test func aReturnDuringALaterOutageMovesNoClock() {
    var log = LogWriter()
    let primary = log.source("pg1", framing: .plain)
    let client = log.source("monitor", input: 1, framing: .plain)
    log.line(primary, 0, fields: Fields([.name: "pg1", .role: "leader"]))
    log.line(primary, 40_000, event: .serverBackendCrashed, role: .server)
    log.line(primary, 45_000, event: .serverReady, role: .server)
    for second in Int64(0)..<50 {
      let fails = (20..<30).contains(second) || second >= 40
      log.line(client, second * 1000, event: fails ? .clientWriteFailed : .clientWriteSucceeded, role: .client)
    }
    let clocks = log.chronology().clocks
    #expect(clocks.allSatisfy { ($0.offset ?? 0) == 0 })
  }

  @Test func aReturnAfterThePoolersLastFailureMovesNoClock() {
    var log = LogWriter()
    let pooler = log.source("pgbouncer", framing: .plain)
    let server = log.source("pg1", input: 1, framing: .plain)
    log.line(pooler, 0, event: .poolerLoginFailed, role: .pooler)
    log.line(pooler, 15_000, event: .poolerServerConnected, role: .pooler)
    log.line(pooler, 45_500, event: .poolerLoginFailed, role: .pooler)
    log.line(server, 5000, event: .serverReady, role: .server)
    log.line(server, 47_000, event: .serverWasInterrupted, role: .server)
    log.line(server, 47_100, event: .serverReady, role: .server)
    #expect(log.chronology().clocks.allSatisfy { $0.offset ?? 0 == 0 })
  }

  /// The standby loses its connection just before the primary is down.
  @Test(arguments: [0, 7000, -7000, 90_000])
  func anEndOfStreamBindsBothMembers(skew: Int64) throws {
    var log = LogWriter()
    let first = log.source("pg1", Style(skew: skew), framing: .plain)
    let second = log.source("pg2", input: 1, framing: .plain)
    for time in stride(from: Int64(0), to: 100_000, by: 10_000) {
      log.line(first, time, fields: Fields([.name: "pg1", .role: "leader"]))
      log.line(second, time + 3000, fields: Fields([.name: "pg2", .role: "replica"]))
    }
    log.line(second, 95_100, event: .replicationTerminated, role: .server)
    log.line(first, 95_300, event: .serverShutDown, role: .server)
    let clocks = log.chronology().clocks
    let difference = (clocks[0].offset ?? .infinity) - (clocks[1].offset ?? .infinity)
    let truth = Double(skew) / 1000
    #expect(abs(difference - truth) <= 1.6)
  }

  @Test func aPoolersLastConnectionToTheProxyEndsNoOutage() {
    var log = LogWriter()
    let pooler = log.source("pgbouncer", framing: .plain)
    let server = log.source("pg1", input: 1, framing: .plain)
    log.line(pooler, 1000, event: .poolerServerConnected, role: .pooler)
    log.line(pooler, 47_600, event: .poolerLoginFailed, role: .pooler)
    log.line(pooler, 47_900, event: .poolerServerConnected, role: .pooler)
    log.line(server, 2000, event: .replicationStreaming, role: .server)
    log.line(server, 47_690, event: .replicationTerminated, role: .server)
    log.line(server, 49_500, event: .serverReady, role: .server)
    #expect(log.chronology().clocks.allSatisfy { $0.offset ?? 0 == 0 })
  }
}
