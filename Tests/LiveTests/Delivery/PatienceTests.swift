import Foundation
@testable import Live
import Model
import TestSupport
import Testing

/// Two members and a client that writes every three seconds, with lines added or left out.
private struct Shop {
  static let length = 100
  private var lines: [(second: Int, text: String)] = []

  /// The client fails in the given seconds, and is silent from `hangsFrom` on.
  init(failing: Set<Int> = [], hangsFrom: Int = .max) {
    for second in stride(from: 0, to: Self.length, by: 10) {
      add("db1", second, ",000 INFO: no action. I am (db1), the leader with the lock")
      add("db2", second, ",000 INFO: no action. I am (db2), a secondary, and following a leader (db1)")
    }
    for second in stride(from: 0, to: min(Self.length, hangsFrom), by: 3) {
      let failure = ",000 [ERROR] Insert failed: server closed the connection unexpectedly"
      add("probe", second, failing.contains(second) ? failure : ",000 [INFO] Inserted row \(second)")
    }
  }

  /// `back` is nil if the standby stays down.
  mutating func stopStandby(at second: Int, back: Int?) {
    lines.removeAll { $0.text.hasPrefix("db2") && $0.second >= second && $0.second <= back ?? .max }
    log("db2", second, "received fast shutdown request", "database system is shut down")
    guard let back else { return }
    log(
      "db2",
      back,
      "entering standby mode",
      "database system is ready to accept read-only connections",
      "started streaming WAL from primary at 1/4000000 on timeline 1"
    )
  }

  mutating func endClient(at second: Int) {
    lines.removeAll { $0.text.hasPrefix("probe") && $0.second > second }
    lines.append((second, "probe exited with code 0\n"))
  }

  mutating func restoreCopy(at second: Int) {
    log("copy", second, "starting point-in-time recovery to 2026-06-30 23:00:00+00")
    log("copy", second + 1, "selected new timeline ID: 2", "database system is ready to accept connections")
  }

  private mutating func log(_ service: String, _ second: Int, _ messages: String...) {
    for message in messages { add(service, second, ".000 UTC [900] LOG:  " + message) }
  }

  private mutating func add(_ service: String, _ second: Int, _ rest: String) {
    lines.append(
      (second, service + String(format: " | 2026-07-01 10:%02d:%02d", second / 60, second % 60) + rest + "\n")
    )
  }

  /// The seconds at which an incident is first alerted on while the log is written, and the report on all of it.
  func follow() -> (pages: [Int], incidents: [Incident]) {
    var run = LiveRun { $0.pause = 0 }
    var patience = Patience()
    var paged: [String: Int] = [:]
    var handled = 0
    for second in 0..<Self.length {
      run.feed(Array(lines.filter { $0.second == second }.map(\.text).joined().utf8), thenWait: 1)
      let (state, now) = (run.analysis.state, Double(second))
      var notices = run.notices.dropFirst(handled).flatMap {
        patience.admit($0, isKnown: paged[$0.incident.id] != nil, in: state, uptime: now)
      }
      notices += patience.release(in: state, uptime: now)
      handled = run.notices.count
      for notice in notices where paged[notice.incident.id] == nil { paged[notice.incident.id] = second }
    }
    run.finish()
    return (paged.values.sorted(), run.analysis.state.report?.incidents ?? [])
  }
}

@Suite("An alert waits until the trouble is one")
struct PatienceTests {
  @Test(
    "What the report on the whole log does not call an incident was never paged",
    arguments: 1...12 as ClosedRange<UInt64>
  )
  func noise(seed: UInt64) {
    var random = SeededGenerator(seed: seed)
    let first = 3 * Int.random(in: 7...15, using: &random)
    var shop = Shop(failing: Set((0..<Int.random(in: 0...2, using: &random)).map { first + 3 * $0 }))
    let stop = Int.random(in: 20...50, using: &random)
    if Bool.random(using: &random) { shop.stopStandby(at: stop, back: stop + Int.random(in: 1...20, using: &random)) }
    if Bool.random(using: &random) { shop.restoreCopy(at: Int.random(in: 20...60, using: &random)) }
    if Bool.random(using: &random) { shop.endClient(at: first) }
    let (pages, incidents) = shop.follow()
    #expect(pages.count <= incidents.count)
  }

  @Test("An outage pages within 10 s of the first failed write", arguments: [34, Int.max])
  func outage(hangsFrom: Int) throws {
    let page = try #require(Shop(failing: Set(33..<Shop.length), hangsFrom: hangsFrom).follow().pages.first)
    #expect(34...43 ~= page)
  }

  @Test(
    "An outage stays open while the client that saw it hangs, and ends when the client writes",
    arguments: [false, true]
  )
  func hangingClient(resumes: Bool) {
    var log = CalmLog(seconds: 400, hasClient: true)
    log.silence("probe", during: 95..<(resumes ? 300 : 400))
    log.add("[ERROR] Insert failed: server closed the connection unexpectedly", to: "probe", at: 100.5)
    var run = LiveRun { $0.pause = 0 }
    for second in stride(from: 0, to: log.seconds, by: 5) {
      run.feed(log.bytes(in: second..<second + 5), thenWait: 5)
      if 110..<300 ~= second { #expect(run.analysis.state.open.count == 1, "at \(second)") }
    }
    #expect(run.analysis.state.open.isEmpty == resumes)
  }

  @Test("A standby pages only if it stays down")
  func standby() {
    var (restarted, stopped) = (Shop(), Shop())
    restarted.stopStandby(at: 33, back: 50)
    stopped.stopStandby(at: 33, back: nil)
    #expect(restarted.follow().pages.isEmpty)
    #expect(stopped.follow().pages == [63])
  }
}
