import Model
import Testing

@testable import Clocks

/// `docker compose logs -f` prints the past of one container after the other, and then each line as it is written.
@Suite struct LiveTailTests {
  /// The backlog covers 100 s; the proxy has logged at 20 s, and logs again at 125 s if the log lasts so long.
  private func proxyLines(until end: Int64, sessionAt session: Int64? = nil) -> [TimedEvent] {
    var log = LogWriter()
    let members = ["pg1", "pg2"].map { log.source($0) }
    let proxy = log.source("haproxy")
    for (place, member) in members.enumerated() {
      for time in stride(from: Int64(place) * 1000, to: end, by: 5000) {
        log.line(member, time, delay: time < 100_000 ? 100_000 - time + Int64(place) * 10 : 50)
      }
    }
    log.line(proxy, 20_000, delay: 80_005, isStamped: false, event: .proxyServerDown, role: .proxy)
    if let session { log.line(proxy, session, event: .proxySessionEnded, role: .proxy) }
    if end > 125_000 { log.line(proxy, 123_000, isStamped: false, event: .proxyServerUp, role: .proxy) }
    return log.chronology().events.filter { $0.event.role == .proxy }
  }

  @Test func onlyLinesAfterTheBacklogAreDatedByTheirNeighbours() throws {
    let lines = proxyLines(until: 160_000)
    #expect(lines.map(\.isPlaced) == [false, true])
    let live = try #require(lines.last)
    #expect((live.earliest.milliseconds...live.latest.milliseconds).contains(LogWriter.start + 123_000))
    #expect(live.uncertainty <= 5)
  }

  @Test func aRareSessionLineDoesNotDateTheChecksAfterIt() throws {
    let live = try #require(proxyLines(until: 160_000, sessionAt: 108_000).last)
    #expect(abs(live.at.milliseconds - (LogWriter.start + 123_000)) <= 5000)
  }

  @Test func aSavedLogHasNoLiveTail() {
    #expect(proxyLines(until: 100_000).map(\.isPlaced) == [false])
  }
}
