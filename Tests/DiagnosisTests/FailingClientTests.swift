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

  @Test("A new primary that refuses the login does not end it", arguments: [true, false])
  func lockedOutAfterFailover(logsWrites: Bool) throws {
    let refusal = #"@t ERROR pq: no pg_hba.conf entry for host "192.0.2.9", user "app", database "shop""#
    let log = ApplicationLog(failoverAt: 100).saying(every: 1, in: 1..<(logsWrites ? 100 : 1), ApplicationLog.written)
      .saying(every: 1, in: 101..<126, ApplicationLog.refused).saying(every: 1, in: 126..<360, refusal)
    for end in [140.0, 360] { #expect(try log.report(until: end).verdict.status == .outage) }
  }

  @Test("A job that fails beside a probe is no incident")
  func jobBesideProbe() throws {
    let log = ApplicationLog().saying("probe", every: 1, in: 1..<360, ApplicationLog.written)
      .saying("job", every: 1, in: 40..<60, ApplicationLog.written).saying(
        "job",
        every: 1,
        in: 60..<61,
        ApplicationLog.refused
      )
    for end in [62.0, 75, 360] { #expect(try log.report(until: end).incidents.isEmpty) }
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
