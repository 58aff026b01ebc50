@testable import Clocks
import Diagnosis
import Model
import Foundation
@testable import Reading
import TestSupport
import Testing

@testable import Analyzer

@Suite("Which events of a long log are discarded")
struct EventCutTests {
  private static let start = Instant(milliseconds: 1_754_860_000_000)

  /// An incident of the recorded failover, at another time.
  private static func incident(from: Double, to: Double?) throws -> Incident {
    let root = Repository.root
    let path = root.appending(path: "samples/seed-failover/compose.log").path
    var incident = try #require(BatchAnalysis(options: AnalysisOptions()).run(paths: [path]).report.incidents.first)
    incident.startedAt = start.advanced(bySeconds: from)
    incident.endedAt = to.map { start.advanced(bySeconds: $0) }
    incident.status = to == nil ? .ongoing : .resolved
    return incident
  }

  /// Which events are left of those that arrived at these seconds.
  private static func left(
    _ seconds: [Double],
    window: Int,
    incidents: [Incident] = [],
    present: Double,
    repeats: Bool = false,
    ahead: Int = 0
  ) -> [Int]? {
    let events = seconds.indices.map { index in
      Event(
        kind: .clientWriteFailed,
        source: SourceID(index < ahead ? 1 : 0),
        line: index + 1,
        arrival: index,
        component: Component(name: "monitor", role: .client),
        message: "monitor.write_failed\(repeats ? 0 : index)",
        text: ""
      )
    }
    var result = BatchAnalysis(options: AnalysisOptions()).run(paths: [])
    result.report.incidents = incidents
    result.events = events.indices.sorted { (seconds[$0], $0) < (seconds[$1], $1) }.map { index in
      let at = start.advanced(bySeconds: seconds[index])
      return TimedEvent(event: events[index], at: at, earliest: at, latest: at)
    }
    let cut = EventCut(result, of: events, window: window, present: start.advanced(bySeconds: present)) { _ in
      incidents
    } resultBefore: { _ in
      result
    }
    var left = Array(seconds.indices)
    cut?.shorten(&left, range: 0..<left.count)
    return cut == nil ? nil : left
  }

  private static let seconds = (0..<1000).map(Double.init)

  @Test("the log is cut beside incidents, not through them")
  func besideIncidents() throws {
    #expect(Self.left(Self.seconds, window: 900, present: 1000) == Array(550..<1000))
    let incident = try Self.incident(from: 500, to: 600)
    #expect(Self.left(Self.seconds, window: 900, incidents: [incident], present: 1000) == Array(440..<1000))
  }

  @Test("the clock readings of an incident that does not end stay few, and show that the sources went on")
  func endlessReadings() {
    var log = Classified()
    for round in 1...20 {
      let arrivals = (round - 1) * 10_000..<round * 10_000
      log.readings += arrivals.map {
        ClockReading(
          source: SourceID($0 % 2),
          line: $0,
          arrival: $0,
          stamp: Stamp(milliseconds: Int64($0) * 500),
          outer: nil
        )
      }
      log.readings.thin(beside: [])
      #expect(log.readings.count < 2300)
    }
    let own = log.readings.filter { $0.source.index == 0 }
    for (before, next) in zip(own, own.dropFirst()) {
      #expect(next.arrival - before.arrival <= 200_000 / 16)
      #expect(next.followsOthers == (next.arrival - before.arrival > 2))
    }
  }

  @Test("an incident that fills everything keeps its beginning, and loses what it repeats")
  func endlessIncident() throws {
    let incident = try Self.incident(from: 70, to: nil)
    let left = try #require(Self.left(Self.seconds, window: 600, incidents: [incident], present: 1000, repeats: true))
    #expect(left.contains(27..<113))
    #expect(left.suffix(300) == Array(700..<1000)[...])
    #expect(left.count <= 550)
  }

  @Test func eventsOfAFileThatIsReadAheadStay() throws {
    let left = try #require(Self.left([9000, 9001] + Self.seconds, window: 900, present: 1000, ahead: 2))
    #expect(left.starts(with: [0, 1]) && left.count < 500)
  }

  @Test("events are discarded although nothing tells them apart, or their dates are wrong")
  func hostileTimes() throws {
    // A clock that stands still.
    let still = [Double](repeating: 0, count: 250)
    #expect(try #require(Self.left(still, window: 100, present: 0)).count <= 90)
    // A few events from next year that came first go with those that came after them.
    let future = (0..<20).map { 3e7 + Double($0) }
    let left = try #require(Self.left(future + still.prefix(230), window: 100, present: 0))
    #expect(left.allSatisfy { $0 >= 20 })
    #expect(left.count <= 90)
    // Nothing but events from next year.
    #expect(Self.left((0..<250).map { 3e7 * Double($0) }, window: 100, present: 0)?.count == 50)
  }
}
