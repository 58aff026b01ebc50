import Model
import Testing

@testable import Clocks

/// Logs whose lines have no time zone.
@Suite struct ChronologyZoneTests {
  /// `pg1` logs local time without a zone, and `pgbouncer` logs UTC.
  private func log(zone: Int64, grouped: Bool = false, separate: Bool = false) -> LogWriter {
    var log = LogWriter()
    log.isGrouped = grouped
    let pooler = log.source("pgbouncer")
    let agent = log.source("pg1", Style(zone: zone, printsZone: false), input: separate ? 1 : 0)
    log.ticks(pooler, every: 700, to: 300_000, event: .poolerStarting)
    log.ticks(agent, every: 3000, from: 500, to: 299_000, event: .agentHeartbeat)
    return log
  }

  @Test(arguments: [0, 3600, 7200, -18_000, 20_700, 50_400, -50_400, -12_600])
  func neighboursTellTheZone(zone: Int64) {
    var log = log(zone: zone)
    let result = log.chronology()
    #expect(result.clocks[1].zone == ClockZoneText.text(zone))
    #expect(result.clocks[1].zoneFrom == .inferred)
    #expect(log.misplaced(result).isEmpty)
    #expect(result.warnings.isEmpty)
  }

  @Test(arguments: [3600, -18_000, 0])
  func logsOfTheSameSpanTellTheZone(zone: Int64) {
    var apart = log(zone: zone, separate: true)
    let result = apart.chronology()
    #expect(result.clocks[1].zone == ClockZoneText.text(zone))
    #expect(apart.misplaced(result).isEmpty)
  }

  @Test(arguments: [3600, -18_000, 0])
  func groupedSourcesOfTheSameSpanTellTheZone(zone: Int64) {
    var grouped = log(zone: zone, grouped: true)
    let result = grouped.chronology()
    #expect(result.clocks[1].zone == ClockZoneText.text(zone))
    #expect(grouped.misplaced(result).isEmpty)
    #expect(!result.warnings.contains { $0.contains("grouped") })
  }

  @Test func otherLinesOfTheSourceTellTheZone() {
    var log = LogWriter()
    let member = log.source("pg1", framing: .plain)
    for time in stride(from: Int64(0), to: 600_000, by: 3000) {
      log.line(member, time, style: Style(printsZone: false))
      if time % 60_000 == 0 { log.line(member, time + 100, style: Style(zone: 3600, resolution: 1000)) }
    }
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
    #expect(result.clocks[0].zone == "UTC")
    #expect(result.clocks[0].zoneFrom == .inferred)
  }

  @Test func twoZonesThatLookAlikeAreToldApart() {
    var log = LogWriter()
    let pooler = log.source("pgbouncer")
    let member = log.source("pg1", Style(printsZone: false))
    log.ticks(pooler, every: 900, to: 300_000, event: .poolerStarting)
    for time in stride(from: Int64(0), to: 290_000, by: 3000) {
      log.line(member, time)
      if time % 15_000 == 0 { log.line(member, time + 200, zone: 19_800) }
    }
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
  }

  @Test func collectorTellsTheZone() {
    var log = LogWriter()
    let member = log.source("pg1", Style(zone: 7200, printsZone: false), framing: .dockerTimestamps)
    for time in stride(from: Int64(0), to: 60_000, by: 3000) { log.line(member, time, outer: Style()) }
    let result = log.chronology()
    #expect(result.clocks[0].zone == "+02:00")
    #expect(log.misplaced(result).isEmpty)
  }

  @Test func sameConnectionInAnotherLogTellsTheZone() {
    var log = LogWriter()
    let proxy = log.source("haproxy", Style(zone: -14_400, printsZone: false, missing: .year, resolution: 1000))
    let pooler = log.source("pgbouncer", input: 1)
    // The logs cover different hours, so their spans cannot be compared.
    log.ticks(proxy, every: 600_000, to: 4 * 3_600_000, event: .proxyStarting)
    log.ticks(pooler, every: 600_000, from: 2 * 3_600_000, to: 40 * 3_600_000, event: .poolerStarting)
    for time: Int64 in [7_300_000, 8_000_000, 9_000_000] {
      let address = "10.0.0.8:\(time / 1000)"
      log.line(proxy, time, event: .proxyConnected, role: .proxy, fields: Fields([.peer: address]))
      let fields = Fields([.localAddress: address])
      log.line(pooler, time + 12, event: .poolerServerConnected, role: .pooler, fields: fields)
    }
    let result = log.chronology()
    #expect(result.clocks[0].zone == "-04:00")
    #expect(log.misplaced(result, slack: 300).isEmpty)
  }

  @Test func summerTimeEndsWithinTheLog() throws {
    var log = LogWriter()
    let pooler = log.source("pgbouncer")
    let agent = log.source("pg1", Style(printsZone: false))
    log.ticks(pooler, every: 5000, to: 3_600_000, event: .poolerStarting)
    for time in stride(from: Int64(0), to: 3_600_000, by: 10_000) {
      log.line(agent, time, zone: time < 1_800_000 ? 7200 : 3600)
    }
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
    #expect(result.clocks[1].offset == 0)
  }

  @Test(arguments: [(7200, 3600), (3600, 7200)] as [(Int64, Int64)])
  func separateFilesFollowAPrintedChangeOfSummerTime(old: Int64, new: Int64) {
    var log = LogWriter()
    let styles = [Style(), Style(printsZone: false), Style(printsZone: false, missing: .date, resolution: 1000)]
    for (input, style) in styles.enumerated() {
      let source = log.source("host\(input)", style, input: input, framing: .plain)
      for time in stride(from: Int64(300_000), to: 900_000, by: 10_000) {
        log.line(source, time, zone: time < 600_000 ? old : new)
      }
    }
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
    #expect(result.clocks[1].zoneFrom == .inferred)
  }

  /// PostgreSQL prints its zone only before the change.
  @Test func anHourThatSummerTimeMayHaveSkippedIsReported() throws {
    let change = try #require(Instant(rfc3339: "2026-03-29T01:00:00Z")).milliseconds - LogWriter.start
    var log = LogWriter()
    let member = log.source("pg1", Style(printsZone: false), framing: .plain)
    for time in stride(from: change - 300_000, to: change + 300_000, by: 10_000) {
      log.line(member, time, zone: time < change ? 3600 : 7200)
      if time < change - 60_000 { log.line(member, time + 50, style: Style(zone: 3600), event: .serverCheckpoint) }
    }
    #expect(log.chronology().warnings.contains { $0.contains("skip an hour") })
  }

  @Test func summerTimeEndsInALogByItself() {
    var log = LogWriter()
    let agent = log.source("pg1", Style(printsZone: false), framing: .plain)
    for time in stride(from: Int64(0), to: 3_600_000, by: 10_000) {
      log.line(agent, time, zone: time < 1_800_000 ? 0 : -3600)
    }
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
  }

  /// Patroni is started again an hour after PostgreSQL's last line, and gives up.
  @Test(arguments: [1, 4]) func anHourOfSilenceIsNoChangeOfTheZone(lastLines: Int64) {
    var log = LogWriter()
    let member = log.source("pg1", Style(printsZone: false), framing: .plain)
    for time in stride(from: Int64(0), to: 300_000, by: 10_000) {
      log.line(member, time)
      log.line(member, time + 50, style: Style(), event: .serverCheckpoint, role: .server)
    }
    for line in 0..<lastLines { log.line(member, 3_950_000 + line * 1000) }
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
  }

  @Test func optionWins() {
    var log = log(zone: 3600)
    log.options.zones = ["pg1": "+02:00"]
    let result = log.chronology()
    #expect(result.clocks[1].zone == "+02:00")
    #expect(result.clocks[1].zoneFrom == .option)
    log.options.zones = ["*": "+01:00"]
    let right = log.chronology()
    #expect(right.clocks[1].zone == "+01:00")
    #expect(log.misplaced(right).isEmpty)
  }

  /// On 2026-10-25 at 01:00 UTC, Berlin's clocks go back from 03:00 to 02:00.
  @Test
  func namedZoneKnowsSummerTime() throws {
    let change = try #require(Instant(rfc3339: "2026-10-25T01:00:00Z")).milliseconds - LogWriter.start
    var log = LogWriter()
    log.options.zones = ["pg1": "Europe/Berlin"]
    let agent = log.source("pg1", Style(printsZone: false), framing: .plain)
    for time in stride(from: change - 5_400_000, to: change + 5_400_000, by: 10_000) {
      log.line(agent, time, zone: time < change ? 7200 : 3600)
    }
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
    #expect(result.clocks[0].zone == "Europe/Berlin")
    #expect(result.clocks[0].zoneFrom == .option)
  }

  /// The logs lie in one pass of the repeated hour, and only PostgreSQL prints which.
  @Test(
    arguments: [7200, 3600]
  )
  func printedZoneTellsThePassOfTheRepeatedHour(zone: Int64) throws {
    let start = try #require(Instant(rfc3339: "2026-10-25T02:18:00Z")).milliseconds - zone * 1000 - LogWriter.start
    var log = LogWriter()
    log.options.zones = ["*": "Europe/Berlin"]
    let first = log.source("pg1", Style(zone: zone, printsZone: false), framing: .plain)
    let second = log.source("pg2", Style(zone: zone, printsZone: false), input: 1, framing: .plain)
    for member in [first, second] {
      log.ticks(member, every: 10_000, from: start, to: start + 120_000, event: .agentHeartbeat)
    }
    log.line(first, start + 55_000, style: Style(zone: zone), event: .serverCheckpoint, role: .server)
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
  }

  @Test func edgesOfASourceTellTheWholeHour() {
    var log = LogWriter()
    let pooler = log.source("pgbouncer")
    let member = log.source("pg1", Style(zone: -18_000, printsZone: false))
    log.line(member, 0)
    log.ticks(pooler, every: 700, from: 100, to: 120_000, event: .poolerStarting)
    let result = log.chronology()
    #expect(result.clocks[1].zone == "-05:00")
    #expect(log.misplaced(result).isEmpty)
  }

  @Test func unknownOptionIsReported() {
    var log = log(zone: 3600)
    log.options.zones = ["pg1": "Mars/Olympus"]
    let result = log.chronology()
    #expect(result.warnings.contains { $0.contains("Mars/Olympus") })
    #expect(log.misplaced(result).isEmpty)
  }

  @Test func nothingTells() {
    var log = LogWriter()
    let agent = log.source("pg1", Style(printsZone: false), framing: .plain)
    log.ticks(agent, every: 3000, to: 60_000, event: .agentHeartbeat)
    let result = log.chronology()
    #expect(result.clocks[0].zone == "UTC")
    #expect(result.clocks[0].zoneFrom == .assumed)
    #expect(result.clocks[0].offsetFrom == .reference)
    #expect(result.warnings.contains { $0.contains("pg1") && $0.contains("UTC is assumed") })
    #expect(log.misplaced(result).isEmpty)
  }
}

/// Names of time zones in the report.
enum ClockZoneText {
  static func text(_ seconds: Int64) -> String {
    if seconds == 0 { return "UTC" }
    let minutes = Int(seconds.magnitude) / 60
    return (seconds < 0 ? "-" : "+") + (minutes / 60).digits(2) + ":" + (minutes % 60).digits(2)
  }
}
