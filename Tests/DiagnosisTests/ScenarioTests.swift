import Foundation
import Model
import TestSupport
import Testing

@Suite("Written logs of every trouble, and of what looks like it and is none")
struct ScenarioTests {
  @Test("The report says what happened, and cites a line for each finding and cause", arguments: Scenario.all)
  func holds(_ scenario: Scenario) throws {
    let report = try scenario.report()
    for (key, value) in scenario.expectations {
      let complaints = ScenarioExpectation(key: key, value: value).complaints(about: report)
      #expect(complaints.isEmpty, "\(scenario.testDescription)")
    }
    let unrecognised = report.input.warnings.filter { $0.contains("is not recognised") }
    #expect(unrecognised.isEmpty, "a line of the scenario is no line of its component")
    for incident in report.incidents {
      if incident.rootCause.code != .unknown { #expect(!incident.rootCause.evidence.isEmpty) }
      for finding in incident.findings { #expect(!finding.evidence.isEmpty, "\(finding.code)") }
    }
  }

  @Test(
    "A healthy second cluster in the same stream changes no incident",
    .sweep,
    arguments: Scenario.all.filter(\.isStreamOfWholeCluster).sample(10)
  )
  func secondCluster(_ scenario: Scenario) throws {
    var both = scenario
    both.lines += [
      "0..90/10 other-1 patroni no action. I am (other-1), the leader with the lock",
      "1..91/10 other-2 patroni no action. I am (other-2), a secondary, and following a leader (other-1)",
    ]
    let (titles, alone) = (try both.report().incidents.map(\.title), try scenario.report().incidents.map(\.title))
    withKnownIssue("Beside a second cluster, the lines that excuse a client's errors are missed") {
      #expect(titles == alone)
    } when: {
      scenario.value("misleads_beside") == "cluster"
    }
  }

  @Test(
    "Members with names that are words get the same story",
    .sweep,
    arguments: Scenario.all.filter(\.isStreamOfWholeCluster).sample(10)
  )
  func otherNames(_ scenario: Scenario) throws {
    let report = try scenario.report()
    var renamed = scenario
    // A member called `a` cannot be told from the article.
    for (member, word) in zip(
      report.cluster.members.filter { $0.name.count > 1 },
      ["certificates", "replenish", "timeouts"]
    ) {
      let name = try Regex("\\b\(NSRegularExpression.escapedPattern(for: member.name))(?![A-Za-z0-9])")
        .wordBoundaryKind(.simple)
      renamed.lines = renamed.lines.map { $0.replacing(name, with: "\(member.name)-\(word)") }
    }
    #expect(try renamed.report().incidents.map(\.outline) == report.incidents.map(\.outline))
  }

  @Test(
    "A cluster with twice the ttl and half the pace has the same changes",
    .sweep,
    arguments: Scenario.all.filter(\.isStreamOfWholeCluster).sample(10)
  )
  func otherPace(_ scenario: Scenario) throws {
    var slow = scenario
    slow.slowness = 2
    #expect(try slow.report().changes == scenario.report().changes)
  }

  @Test(
    "Without one source, less is known, but nothing else",
    .sweep,
    arguments: Scenario.all.filter { $0.isStreamOfWholeCluster && $0.value("kind") != "none" }.sample(10)
  )
  func withoutSource(_ scenario: Scenario) throws {
    let whole = try scenario.report()
    let leaders = whole.incidents.flatMap { [$0.oldPrimary, $0.newPrimary] } + whole.changes + [nil]
    for source in Set(scenario.lines.map { $0.split(separator: " ")[1] }) {
      var part = scenario
      part.lines.removeAll { $0.split(separator: " ")[1] == source }
      for incident in try part.lines.isEmpty ? [] : part.report().incidents
      where [.failover, .switchover].contains(incident.kind) {
        #expect(leaders.contains(incident.oldPrimary) && leaders.contains(incident.newPrimary), "without \(source)")
        let impacts = whole.incidents.map(\.impact)
        #expect(
          incident.impact.lostWrites.verdict != .none || !impacts.contains { $0.lostWrites.verdict == .confirmed },
          "without \(source)"
        )
        #expect(
          incident.impact.dualPrimary != .excluded || !impacts.contains { $0.dualPrimary == .proven },
          "without \(source)"
        )
      }
    }
  }

  @Test("Scenarios are found, and each expects something")
  func areThere() {
    #expect(Scenario.all.count >= 170)
    #expect(Scenario.all.allSatisfy { $0.expectations.contains { ["kind", "kinds"].contains($0.key) } })
    #expect(Scenario.all.allSatisfy { !$0.lines.isEmpty })
  }

  @Test(
    "A wrong expectation is noticed",
    arguments: [
      ("kind", "switchover"), ("cause", "disk_full"), ("findings", "disk_full"), ("no_findings", "leader_lost"),
      ("old", "nobody"), ("status", "resolved"), ("remedies", "free_disk_space"), ("nonsense", "1"),
      ("cause[7]", "unknown"), ("all_findings", "none"), ("all_remedies", "none"), ("all_top", "disk_full"),
      ("members", "n1=asleep"), ("lost_writes", "all"), ("wal_bytes", "1"),
    ]
  )
  func canary(key: String, value: String) throws {
    let scenario = try #require(Scenario.all.first { $0.title.hasPrefix("The only replica is too far behind") })
    let report = try scenario.report()
    #expect(!ScenarioExpectation(key: key, value: value).complaints(about: report).isEmpty)
  }
}

extension Scenario {
  /// Without a client, whose lines would not say which of two clusters it uses.
  fileprivate var isStreamOfWholeCluster: Bool {
    func has(_ text: String) -> Bool { lines.contains { $0.contains(text) } }
    return value("framing") == nil && has("the leader with the lock") && has("following a leader (")
      && !has(" monitor ") && !has(" raw ") && !has(" probe app")
  }
}

extension Incident {
  fileprivate var outline: String { "\(kind) \(status) \(rootCause.code) \(impact.lostWrites.verdict)" }
}

extension Report {
  fileprivate var changes: [String] {
    // Whether two changes are one incident depends on the quiet period, which is no setting of the cluster.
    incidents.flatMap(\.timeline).filter { $0.kind == "leader.acquired" }.compactMap(\.member).distinct
      + [cluster.primaryAtStart, incidents.last { $0.kind == .failover || $0.kind == .switchover }?.newPrimary]
      .compactMap(\.self)
  }
}
