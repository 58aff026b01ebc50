@testable import Clocks
import Model
import TestSupport
import Testing

@Suite struct ChronologySkewTests {
  /// Three members and a pooler in one stream; the clock of `pg2` is wrong.
  private func log(skew: Int64, lasting duration: Int64 = 120_000) -> LogWriter {
    var log = LogWriter()
    let pooler = log.source("pgbouncer")
    let first = log.source("pg1")
    let second = log.source("pg2", Style(skew: skew))
    let client = log.source("monitor", Style(printsZone: false, missing: .date, resolution: 1000))
    log.ticks(pooler, every: 500, to: duration, jitter: 200, event: .poolerStarting)
    log.ticks(first, every: 3000, from: 400, to: duration, jitter: 900, event: .agentHeartbeat)
    log.ticks(second, every: 3000, from: 1300, to: duration, jitter: 900, event: .agentHeartbeat)
    log.ticks(client, every: 1000, from: 100, to: duration, jitter: 50, event: .clientWriteSucceeded)
    return log
  }

  private func expectOffset(
    _ clock: SourceClock,
    _ skew: Int64,
    within tolerance: Double = 0.35,
    sourceLocation: SourceLocation = #_sourceLocation
  ) {
    let truth = Double(skew) / 1000
    #expect((clock.lower ?? -.infinity) <= truth, sourceLocation: sourceLocation)
    #expect((clock.upper ?? .infinity) >= truth, sourceLocation: sourceLocation)
    let expected = abs(truth) < 0.5 ? 0 : truth
    #expect(abs((clock.offset ?? .infinity) - expected) <= tolerance, sourceLocation: sourceLocation)
  }

  @Test(arguments: [0, 100, -100, 2000, -3000, 7300, -60_000, 3_600_000, 50_400_000, -50_400_000])
  func arrivalTellsTheOffset(skew: Int64) {
    var log = log(skew: skew)
    let result = log.chronology()
    expectOffset(result.clocks[2], skew)
    for other in [0, 1, 3] { #expect(result.clocks[other].offset == 0) }
    #expect(result.clocks.filter { $0.offsetFrom == .reference }.count == 1)
    #expect(result.warnings.count == (abs(skew) >= 500 ? 1 : 0))
    #expect(log.misplaced(result, slack: abs(skew) < 500 ? abs(skew) : 0).isEmpty)
  }

  @Test func collectorTellsTheOffsetOfGroupedSources() {
    var log = LogWriter()
    log.isGrouped = true
    let first = log.source("pg1", framing: .composeTimestamps)
    let second = log.source("pg2", Style(skew: -5000), framing: .composeTimestamps)
    for time in stride(from: Int64(0), to: 120_000, by: 3000) {
      log.line(first, time, outer: Style())
      log.line(second, time + 700, outer: Style())
    }
    let result = log.chronology()
    expectOffset(result.clocks[1], -5000)
    #expect(log.misplaced(result).isEmpty)
  }

  @Test(arguments: [0, 5000, -40_000, 9_000_000])
  func connectionsTellTheOffsetOfFiles(skew: Int64) {
    var log = LogWriter()
    let pooler = log.source("pgbouncer", framing: .plain)
    let proxy = log.source(
      "haproxy",
      Style(printsZone: false, missing: .year, resolution: 1000, skew: skew),
      input: 1,
      framing: .plain
    )
    log.options.zones = ["haproxy": "UTC"]
    log.ticks(pooler, every: 500, to: 300_000, event: .poolerStarting)
    for time in stride(from: Int64(3000), to: 300_000, by: 21_400) {
      let address = "10.0.0.8:\(time)"
      log.line(proxy, time, event: .proxyConnected, role: .proxy, fields: Fields([.peer: address]))
      let fields = Fields([.localAddress: address])
      log.line(pooler, time + 30, event: .poolerServerConnected, role: .pooler, fields: fields)
    }
    let result = log.chronology()
    expectOffset(result.clocks[1], skew, within: 0.5)
    #expect(log.misplaced(result).isEmpty)
  }

  /// Each file has one interruption, and the two lie 20 s apart; they need not be the same one.
  @Test func equalCountsOfEventsMoveNoClock() {
    var log = LogWriter()
    let primary = log.source("pg1", framing: .plain)
    let standby = log.source("pg2", input: 1, framing: .plain)
    for time in stride(from: Int64(0), to: 200_000, by: 10_000) {
      log.line(primary, time, fields: Fields([.name: "pg1", .role: "leader"]))
      log.line(standby, time + 3000, fields: Fields([.name: "pg2", .role: "replica"]))
    }
    log.line(standby, 75_100, event: .replicationTerminated, role: .server)
    log.line(primary, 95_300, event: .serverShutDown, role: .server)
    let result = log.chronology()
    #expect(result.clocks.allSatisfy { $0.offset ?? 0 == 0 })
    #expect(log.misplaced(result).isEmpty)
  }

  @Test func theRoundThatAFrozenLeaderFinishesMovesNoClock() {
    var log = LogWriter()
    let first = log.source("pg1", framing: .plain)
    let second = log.source("pg2", input: 1, framing: .plain)
    for time in [0, 10_000, 20_000, 70_000] as [Int64] {
      log.line(first, time, fields: Fields([.name: "pg1", .role: "leader"]))
    }
    log.line(first, 70_200, event: .agentLockOwner, fields: Fields([.name: "pg1", .leader: "pg2"]))
    for time in stride(from: Int64(0), through: 40_000, by: 10_000) {
      log.line(second, time, fields: Fields([.name: "pg2", .leader: "pg1"]))
    }
    log.line(second, 52_000, event: .leaderAcquired)
    log.line(second, 62_000, fields: Fields([.name: "pg2", .role: "leader"]))
    #expect(log.chronology().clocks.allSatisfy { $0.offset ?? 0 == 0 })
  }

  @Test func nothingBoundsAClock() {
    var log = LogWriter()
    let first = log.source("pg1", framing: .plain)
    let second = log.source("pg2", input: 1, framing: .plain)
    log.ticks(first, every: 3000, to: 60_000, event: .agentHeartbeat)
    log.ticks(second, every: 3000, to: 50_000, event: .agentHeartbeat)
    let clocks = log.chronology().clocks
    #expect(clocks[0].offsetFrom == .reference)
    #expect(clocks[1].offsetFrom == .assumed)
    #expect(clocks[1].offset == nil && clocks[1].lower == nil && clocks[1].upper == nil)
  }

  /// A single line says little about a clock, but it cannot arrive before it was written.
  @Test func aSingleLineIsNotFromTheFuture() throws {
    var log = log(skew: 0)
    let member = log.source("pg3", Style(skew: 300_000))
    log.line(member, 1900)
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
  }

  /// The clock stands still, and one line is thousands of years ahead, which must not overflow.
  @Test func aFrozenClockLosesNoLine() throws {
    var log = log(skew: 0, lasting: 3_600_000)
    let member = log.source("pg3")
    for name in ["pg4", "pg5"] {
      log.ticks(log.source(name), every: 3000, from: 900, to: 3_600_000, event: .agentHeartbeat)
    }
    for (count, time) in stride(from: Int64(700), to: 3_600_000, by: 20_000).enumerated() {
      let frozen = Int64(count / 20) - time
      log.line(member, time, style: Style(skew: count == 170 ? 250_000_000_000_000 : frozen))
    }
    let result = log.chronology()
    #expect(result.events.count == log.lines.count { $0.event != nil })
  }

  /// An older part of a log that follows a newer one must not move the newer part's last lines.
  @Test func anOlderPartBehindANewerOne() throws {
    var log = LogWriter()
    let sources = ["pg1", "pg2", "pgbouncer"].map { log.source($0) }
    for (start, delay) in [(Int64(3_600_000), Int64(1)), (0, 7_200_000)] {
      for time in stride(from: start, to: start + 120_000, by: 1000) {
        for (place, source) in sources.enumerated() {
          log.line(source, time + Int64(place) * 100, delay: delay)
        }
      }
    }
    #expect(log.misplaced(log.chronology()).isEmpty)
  }

  @Test(arguments: [5000, -90_000])
  func aClockIsSetWithinTheLog(step: Int64) throws {
    var log = log(skew: 0)
    let member = log.source("pg3")
    for time in stride(from: Int64(700), to: 120_000, by: 2000) {
      log.line(member, time, style: Style(skew: time < 70_000 ? 0 : step))
    }
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
    let warning = try #require(result.warnings.first)
    #expect(result.warnings.count == 1)
    #expect(warning.contains("pg3") && warning.contains("was set"))
  }

  /// Members that write every 3 s, in turn, and of which the first one's clock is set.
  private func log(members: Int, step: Int64, at: Int64, hasCollector: Bool = false) -> LogWriter {
    var log = LogWriter()
    for number in 0..<members {
      let member = log.source("pg\(number + 1)", framing: hasCollector ? .composeTimestamps : .compose)
      for time in stride(from: Int64(number * 700), to: 1_800_000, by: 3000) {
        let style = Style(skew: number == 0 && time >= at ? step : 0)
        log.line(member, time, style: style, outer: hasCollector ? Style() : nil)
      }
    }
    return log
  }

  /// Without its step, the first member would be the reference.
  @Test(arguments: [8000, -8000], [Int64(1_080_000), 1_500_000])
  func theReferenceIsSet(step: Int64, at: Int64) {
    for var log in [log(members: 3, step: step, at: at), log(members: 2, step: step, at: at, hasCollector: true)] {
      let result = log.chronology()
      #expect(result.warnings.count == 1)
      #expect(result.warnings.allSatisfy { $0.hasPrefix("The clock of pg1 was set") && !$0.contains("pg2") })
      #expect(log.misplaced(result).isEmpty)
    }
  }

  /// The pooler pauses after the step, so that the members are each other's only neighbours.
  @Test(arguments: [8000, -8000])
  func aClockThatWasSetIsNoWitness(step: Int64) {
    var log = log(members: 2, step: step, at: 1_500_000)
    let pooler = log.source("pgbouncer")
    log.ticks(pooler, every: 500, from: 100, to: 1_600_000)
    log.ticks(pooler, every: 500, from: 1_700_100, to: 1_800_000)
    let result = log.chronology()
    #expect(result.warnings.count == 1)
    #expect(result.warnings.allSatisfy { $0.hasPrefix("The clock of pg1 was set") && !$0.contains("pgbouncer") })
    #expect(log.misplaced(result).isEmpty)
  }

  @Test(arguments: [Int64(900_000), 1_500_000])
  func twoClocksDoNotShowWhichWasSet(at: Int64) {
    var log = log(members: 2, step: 8000, at: at)
    let warnings = log.chronology().warnings
    #expect(warnings.count == 1)
    #expect(warnings.allSatisfy { $0.contains("pg1") && $0.contains("pg2") && $0.hasSuffix("does not show which.") })
  }

  @Test func queuedLinesAreNoStep() {
    var log = log(skew: 0)
    let member = log.source("pg3")
    for time in stride(from: Int64(700), to: 120_000, by: 1000) {
      let isQueued = (40_000..<52_000).contains(time) || time % 20_000 == 1700
      log.line(member, time, delay: isQueued ? 1900 : 1)
    }
    let result = log.chronology()
    #expect(result.clocks[4].offset == 0)
    #expect(result.warnings.isEmpty)
    #expect(log.misplaced(result).isEmpty)
  }

  @Test func sourceOfTwoClocks() {
    var log = log(skew: 0)
    let member = log.source("pg3", Style(skew: 7300))
    for time in stride(from: Int64(700), to: 110_000, by: 2000) {
      log.line(member, time)
      if time % 11_000 == 700 { log.line(member, time + 900, style: Style(), event: .serverReady) }
    }
    let result = log.chronology()
    expectOffset(result.clocks[4], 7300)
    #expect(log.misplaced(result).isEmpty)
  }

  @Test func groupedSourcesSayNothingByTheirOrder() {
    var log = log(skew: 0)
    log.isGrouped = true
    let result = log.chronology()
    #expect(result.clocks.allSatisfy { $0.offset ?? 0 == 0 })
    #expect(log.misplaced(result).isEmpty)
    #expect(result.warnings.isEmpty)
  }

  @Test func chunksOfSourcesSayNothingByTheirOrder() {
    var log = LogWriter()
    let names = ["pg1", "pg2", "pg3"]
    let members = names.map { log.source($0) }
    // Each source has blocks of 40 s, one after the other.
    for time in stride(from: Int64(0), to: 240_000, by: 1000) {
      for member in members {
        let block = time / 40_000
        log.line(member, time + 100, delay: block * 120_000 + Int64(member) * 40_000 - block * 40_000)
      }
    }
    let result = log.chronology()
    #expect(result.clocks.allSatisfy { $0.offset ?? 0 == 0 })
    #expect(log.misplaced(result).isEmpty)
  }

  @Test func manySources() {
    var log = LogWriter()
    for index in 0..<30 {
      let source = log.source("pod\(index)", Style(skew: index == 17 ? 4000 : 0))
      log.ticks(source, every: 2000, from: Int64(index * 61), to: 60_000, jitter: 700, event: .agentHeartbeat)
    }
    let result = log.chronology()
    expectOffset(result.clocks[17], 4000)
    #expect(result.clocks.enumerated().allSatisfy { $0.offset == 17 || $0.element.offset == 0 })
  }
}
