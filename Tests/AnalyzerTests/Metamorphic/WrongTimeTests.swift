import Model
import TestSupport
import Testing

/// A time that fits nothing around it is no time: it makes no outage longer, and none out of nothing.
@Suite struct WrongTimeTests {
  @Test(.sweep, arguments: LabelledLog.few.sample(1))
  func oneRedatedLine(label: LabelledLog) throws {
    let baseline = try Baseline(label)
    var generator = SeededGenerator(seed: 11)
    for days: Int64 in [1, -1, 30, -20_000] {
      let change = RedatedLine(place: Double.random(in: 0.05...0.95, using: &generator), days: days)
      guard let log = change.applied(to: baseline.log) else { continue }
      expectSoberTimes(baseline, try Analyst.report(on: log), "\(change)")
    }
  }

  @Test(.sweep, arguments: LabelledLog.few.sample(1))
  func linesOutOfOrder(label: LabelledLog) throws {
    let baseline = try Baseline(label)
    for seed: UInt64 in [1, 2] {
      let change = ShuffledNeighbours(seed: seed)
      guard let log = change.applied(to: baseline.log) else { continue }
      expectSoberTimes(baseline, try Analyst.report(on: log), "\(change)")
    }
  }

  /// Nothing ends before it begins, and nothing lasts longer than the log.
  private func expectSoberTimes(_ baseline: Baseline, _ report: Report, _ change: String) {
    guard let first = baseline.report.input.firstAt, let last = baseline.report.input.lastAt else { return }
    let length = last.seconds(since: first) + 1
    for incident in report.incidents {
      let words = "\(baseline.label), \(change): \(incident.title)"
      if let end = incident.endedAt { #expect(end >= incident.startedAt, "\(words)") }
      for outage in [incident.impact.writeOutage, incident.impact.readOutage].compactMap(\.self) {
        if let seconds = outage.duration { #expect((0...length).contains(seconds), "\(words)") }
      }
      for phase in incident.phases {
        if let seconds = phase.duration { #expect((0...length).contains(seconds), "\(words), \(phase.name)") }
      }
    }
    if !baseline.report.incidents.isEmpty {
      #expect(report.verdict.status != .healthy, "\(baseline.label), \(change): \(report.verdict.headline)")
    }
  }
}
