import Analyzer
import Foundation
import Model
import TestSupport
import Testing

/// Fewer lines may make a report vaguer, but never contradict it.
@Suite("A part of the logs never contradicts the whole")
struct PartAndWholeTests {
  private static let firstStart =
    "Without the lines of the cluster's first start, a client's wait for it is an incident"
  /// The parts that still contradict the whole.
  private static let knownMisses: [(recording: String, part: LogPart, reason: String)] = [
    ("seed-23", .since, firstStart), ("20307.tar.xz", .since, firstStart), ("20503.tar.xz", .since, firstStart),
    ("seed-109", .oneMember, "The log of a member that is cut off from the DCS is taken for the whole cluster's"),
    ("20375.tar.xz", .withoutServices, "Beside a quiet DCS alone, a proxy's lines without a time are dated too early"),
  ]

  /// `make parts` names a folder of new recordings, and counts the lines that are printed for them.
  private static let newRecordings = ProcessInfo.processInfo.environment["FAILSCOPE_RECORDINGS"].map(SavedLog.folders)

  @Test(arguments: newRecordings ?? SavedLog.recordings + SavedLog.packedRecordings)
  func parts(of recording: String) throws {
    let saved = try SavedLog(recording: recording)
    let whole = try saved.result().report
    let log = ComposeLog(saved.files["compose.log"] ?? [])
    var dice = SeededGenerator(seed: UInt64(log.lines.count))
    for part in LogPart.allCases.flatMap({ repeatElement($0, count: SlowTests.areOn && $0 != .pipe ? 3 : 1) }) {
      guard let text = part.text(of: log, whole: whole, using: &dice) else { continue }
      let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
      let report = try SavedLog(testDescription: recording, files: ["part.log": lines]).result().report
      let contradictions = report.contradictions(to: whole)
      if Self.newRecordings != nil { print(contradictions.isEmpty ? "parts agree" : "parts contradict the whole") }
      let miss = Self.knownMisses.first { recording.hasSuffix($0.recording) && $0.part == part }
      withKnownIssue(Comment(rawValue: miss?.reason ?? ""), isIntermittent: true) {
        #expect(contradictions == [], "\(part) of \(recording)")
      } when: {
        miss != nil
      }
    }
  }

  @Test("Each kind of contradiction is noticed") func canaries() throws {
    let healthy = try SavedLog(folder: "samples/healthy").result().report
    let broken = try SavedLog(folder: "samples/seed-failover").result().report
    #expect(broken.contradictions(to: broken) == [])
    let found = broken.contradictions(to: healthy).map { $0.prefix { $0 != ":" } }
    #expect(Set(found) == ["status", "step", "incident"])
    var shorter = broken
    shorter.incidents[0].impact.writeOutage?.maximum = 10
    #expect(broken.contradictions(to: shorter).map { $0.prefix { $0 != ":" } } == ["outage"])
    #expect(shorter.contradictions(to: broken).map { $0.prefix { $0 != ":" } } == ["outage"])
  }
}

extension Report {
  /// Lines about one moment can be a round of Patroni and a proxy's checks apart, in seconds.
  private static let slack = 15.0

  /// What this report on a part of the logs says against the report on all of them.
  fileprivate func contradictions(to whole: Report) -> [String] {
    let ranks: [VerdictStatus: Int] = [.healthy: 0, .recovered: 0, .degraded: 1, .outage: 2]
    let isWorse = ranks[verdict.status] ?? 0 > ranks[whole.verdict.status] ?? 2
    let onlyReading: [RemedyCode] = [.inspectCluster, .collectMoreLogs, .fixKnownProblem]
    let repairs = (plan ?? []).filter { $0.urgency == .now && !onlyReading.contains($0.code) }
    return (isWorse ? ["status: \(verdict.status), \(verdict.headline)"] : [])
      + (ranks[whole.verdict.status] == 0 ? repairs.map { "step: \($0.summary)" } : [])
      + incidents.filter(\.startedAt.isDated).compactMap { contradiction(of: $0, to: whole) }
  }

  private func contradiction(of incident: Incident, to whole: Report) -> String? {
    let same = whole.incidents.filter {
      incident.startedAt <= $0.lastMoment + Self.slack && $0.startedAt <= incident.lastMoment + Self.slack
    }
    guard !same.isEmpty else { return "incident: \(incident.title), at \(incident.startedAt.timeOfDay)" }
    let wholeOutages = same.flatMap(\.impact.writeOutages)
    for outage in incident.impact.writeOutages {
      let known = wholeOutages.filter { $0.from < outage.to ?? $0.from + 1 && outage.from < $0.to ?? outage.from + 1 }
      guard !known.isEmpty else { continue }
      let most = known.map { $0.maximum ?? .infinity }.reduce(0, +)
      let least = known.map { $0.minimum ?? 0 }.max() ?? 0
      // A client writes once a second, and may print whole seconds.
      if outage.minimum ?? 0 > most + 2.5 || outage.maximum ?? .infinity < least - 2.5 {
        return "outage: \(outage.minimum ?? 0) to \(outage.maximum ?? .infinity) s, not \(least) to \(most) s"
      }
    }
    return nil
  }
}

extension Incident {
  /// An incident lasts until its lost members are back.
  fileprivate var lastMoment: Instant {
    let end =
      status == .resolved
      ? ([milestones.redundancyRestoredAt, endedAt] + impact.writeOutages.map(\.to)).compactMap(\.self).max() : nil
    return end ?? startedAt + 86_400
  }
}
