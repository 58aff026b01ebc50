import Clocks
import Model
import Testing

/// Logs whose lines have no year or no date.
@Suite struct ChronologyDateTests {
  private static let monitor = Style(printsZone: false, missing: .date, resolution: 1000)
  private static let syslog = Style(printsZone: false, missing: .year, resolution: 1000)

  /// Milliseconds from the start of the log to the next midnight and the next new year, in UTC.
  private static let midnight: Int64 = 22 * 3_600_000 + 10 * 60_000
  private static let newYear: Int64 = midnight + 38 * 86_400_000

  /// Ten minutes around `middle`: a client and a proxy without dates, and a pooler with complete timestamps.
  private func log(around middle: Int64, apart: Bool, grouped: Bool = false, zone: Int64 = 0) -> LogWriter {
    var log = LogWriter()
    log.isGrouped = grouped
    let pooler = log.source("pgbouncer")
    var clientStyle = Self.monitor
    clientStyle.zone = zone
    let client = log.source("monitor", clientStyle, input: apart ? 1 : 0)
    let proxy = log.source("haproxy", Self.syslog, input: apart ? 2 : 0)
    log.ticks(pooler, every: 500, from: middle - 300_000, to: middle + 300_000, jitter: 300, event: .poolerStarting)
    log.ticks(client, every: 1000, from: middle - 299_000, to: middle + 299_000, event: .clientWriteSucceeded)
    log.ticks(proxy, every: 7000, from: middle - 295_000, to: middle + 295_000, event: .proxyConnected)
    return log
  }

  @Test(arguments: [0, midnight, newYear], [false, true])
  func otherLinesTellTheDate(middle: Int64, apart: Bool) {
    var log = log(around: middle, apart: apart)
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
  }

  @Test(arguments: [midnight, newYear])
  func groupedSourcesTellTheDate(middle: Int64) {
    var log = log(around: middle, apart: false, grouped: true)
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
  }

  @Test func timeOfDayInAnotherZone() {
    var log = log(around: Self.midnight, apart: false, zone: -18_000)
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
    #expect(result.clocks[1].zone == "-05:00")
  }

  @Test func manyMidnights() {
    var log = LogWriter()
    let client = log.source("monitor", Self.monitor, framing: .plain)
    let pooler = log.source("pgbouncer", input: 1, framing: .plain)
    log.ticks(client, every: 600_000, to: 3 * 86_400_000, event: .clientWriteSucceeded)
    log.ticks(pooler, every: 600_000, to: 3 * 86_400_000, event: .poolerStarting)
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
  }

  /// The second piece begins at an earlier time of day than the first.
  @Test func piecesOfTwoDays() {
    var log = LogWriter()
    let client = log.source("monitor", Self.monitor, framing: .plain)
    let pooler = log.source("pgbouncer", input: 1, framing: .plain)
    for start: Int64 in [1_500_000, 86_400_000] {
      log.ticks(client, every: 1000, from: start, to: start + 600_000, event: .clientWriteSucceeded)
      log.ticks(pooler, every: 1000, from: start, to: start + 600_000, event: .poolerStarting)
    }
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
  }

  @Test func overlappingPiecesStayOnOneDay() {
    var log = LogWriter()
    let client = log.source("monitor", Self.monitor, framing: .plain)
    let pooler = log.source("pgbouncer", input: 1, framing: .plain)
    log.ticks(pooler, every: 600_000, from: -100_000_000, to: 7_200_000, event: .poolerStarting)
    log.ticks(client, every: 10_000, to: 3_600_000, event: .clientWriteSucceeded)
    for time in stride(from: Int64(2_400_000), to: 7_200_000, by: 10_000) {
      log.line(client, time, delay: 3_600_000, event: .clientWriteSucceeded)
    }
    let times = log.chronology().sightings[client].map(\.milliseconds)
    #expect((times.max() ?? 0) - (times.min() ?? 0) < 7_200_000)
  }

  @Test func theFirstLineWithAKnownDateComesDaysLater() {
    var log = LogWriter()
    let client = log.source("monitor", Self.monitor)
    let pooler = log.source("pgbouncer")
    let day: Int64 = 86_400_000
    log.ticks(client, every: 600_000, to: 3 * day, event: .clientWriteSucceeded)
    log.ticks(pooler, every: 200_000, from: 2 * day, to: 3 * day, event: .poolerStarting)
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
  }

  /// Two servers lead and refuse writes one after the other, and each has its own file or block, so the second refusal
  /// is the second server's.
  @Test(arguments: [false, true])
  func refusalsOfServersInTurnTellTheDay(apart: Bool) {
    var log = LogWriter()
    log.isGrouped = !apart
    let servers = ["pg1", "pg2"].enumerated().map { log.source($1, input: apart ? $0 : 0) }
    let client = log.source("monitor", Self.monitor, input: apart ? 2 : 0)
    let refusals: [(Int64, Int)] = [(5, 0), (26, 1), (47, 0), (68, 1)].map { ($0 * 3_600_000, $1) }
    for server in servers { log.ticks(server, every: 600_000, to: 3 * 86_400_000, event: .agentHeartbeat) }
    log.ticks(client, every: 60_000, to: 3 * 86_400_000, event: .clientWriteSucceeded)
    for (time, server) in refusals {
      log.line(servers[server], time + 5000, event: .serverRefusedWrite, role: .server)
      log.line(client, time + 5400, event: .clientWriteFailed, fields: Fields([.reason: "read_only"]))
    }
    let result = log.chronology()
    #expect(log.misplaced(result, slack: 1000).isEmpty)
    #expect(result.clocks.allSatisfy { abs($0.offset ?? 0) < 60 })
  }

  /// Only on one of the three days did a server refuse a write at the time of the client's error.
  @Test(arguments: [[5, 26, 47, 68], [5, 8, 26, 29, 47]] as [[Int64]])
  func refusalTellsTheDayOfAShorterLog(hours: [Int64]) {
    var log = LogWriter()
    let server = log.source("pg1", framing: .plain)
    let client = log.source("monitor", Self.monitor, input: 1, framing: .plain)
    log.ticks(server, every: 600_000, to: 3 * 86_400_000, event: .agentHeartbeat)
    log.ticks(client, every: 60_000, to: 30 * 3_600_000, event: .clientWriteSucceeded)
    for hour in hours {
      log.line(server, hour * 3_600_000 + 5000, event: .serverRefusedWrite, role: .server)
      guard hour < 30 else { continue }
      log.line(client, hour * 3_600_000 + 5400, event: .clientWriteFailed, fields: Fields([.reason: "read_only"]))
    }
    let result = log.chronology()
    #expect(log.misplaced(result, slack: 1000).isEmpty)
  }

  @Test func collectorWithoutYearAndZone() {
    var log = LogWriter()
    let member = log.source("pg1", Style(zone: 3600), framing: .journaldShort)
    let outer = Style(zone: 3600, printsZone: false, missing: .year, resolution: 1000)
    for time in stride(from: Int64(0), to: 60_000, by: 3000) {
      log.line(member, time, outer: outer)
      log.line(member, time + 1500, isStamped: false, outer: outer)
    }
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
  }

  /// A hardware clock in local time is ahead until the host gets the time.
  @Test func linesThatAreAheadByAZoneAreStrays() {
    var log = LogWriter()
    let member = log.source("pg1", framing: .plain)
    let hour: Int64 = 3_600_000
    log.ticks(member, every: 10_000, to: hour, event: .agentHeartbeat)
    for line in 0..<Int64(5) { log.line(member, 8 * hour + hour / 2 + 1000 + line * 1000, delay: -8 * hour) }
    #expect(log.chronology().warnings.contains { $0.contains("unlikely date") })
  }

  /// Monday's short file stands between those of Friday and Saturday.
  @Test(arguments: [1, 10]) func aPieceOutOfOrderKeepsItsDate(lines: Int64) {
    var log = LogWriter()
    let member = log.source("pg1", framing: .plain)
    let day: Int64 = 86_400_000
    log.ticks(member, every: 300_000, to: 2 * day, event: .agentHeartbeat)
    for line in 0..<lines { log.line(member, 3 * day + line * 1000, delay: 10 - 2 * day) }
    let result = log.chronology()
    #expect(result.warnings.contains { $0.contains("unlikely date") } == (lines == 1))
    #expect(log.misplaced(result).isEmpty == (lines > 1))
  }

  @Test(arguments: [nil, 2026]) func nothingTellsTheDay(year: Int?) {
    var log = LogWriter()
    log.options.year = year
    let client = log.source("monitor", Self.monitor, framing: .plain)
    log.ticks(client, every: 1000, to: 30_000, event: .clientWriteSucceeded)
    let result = log.chronology()
    #expect(result.warnings.contains { $0.contains("1970-01-01") })
    #expect(result.events.count == 30)
    #expect(result.firstAt?.rfc3339 == "1970-01-01T01:50:00.000Z")
  }

  @Test func optionTellsTheYearOfTheLastLine() {
    var log = LogWriter()
    let proxy = log.source("haproxy", Self.syslog, framing: .plain)
    log.ticks(proxy, every: 1000, from: Self.newYear - 10_000, to: Self.newYear + 10_000, event: .proxyConnected)
    log.options.year = 2027
    let result = log.chronology()
    #expect(log.misplaced(result).isEmpty)
    log.options.year = nil
    let guessed = log.chronology()
    #expect(guessed.warnings.contains { $0.contains("year") })
    #expect(guessed.events.count == 20)
  }
}
