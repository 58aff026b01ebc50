import Analyzer
import Model
import State
import TestSupport
import Testing

@Suite("The report is read from the timeline")
struct AgreementTests {
  @Test(
    "Both agree, and a missing source neither raises a lower bound nor hides a loss",
    .sweep,
    arguments: Scenario.all.sample(40)
  )
  func everyScenario(_ scenario: Scenario) throws {
    let whole = try agreedReport(on: scenario, "whole")
    let sources = Set(scenario.lines.map { $0.split(separator: " ")[1] })
    for source in sources.sorted() where sources.count > 1 {
      var rest = scenario
      rest.lines.removeAll { $0.split(separator: " ")[1] == source }
      let part = try agreedReport(on: rest, "without \(source)")
      let (least, known) = (part.provenSeconds, whole.outageSeconds)
      // Some sources alone show that there was a second proxy or primary, or that the cluster was only starting.
      let misleads = scenario.value("misleads_without")?.split(separator: ", ").contains(source) ?? false
      withKnownIssue("The other sources look like an outage") {
        #expect(least <= known + 1, "\(least) s, not \(known) s, without \(source)")
      } when: {
        misleads
      }
      for loss in whole.incidents where [.confirmed, .possible].contains(loss.impact.lostWrites.verdict) {
        let denials = part.incidents.filter { incident in
          incident.kind != .replicaOutage && incident.overlaps(loss)
            && (loss.impact.lostWrites.verdict == .confirmed
              ? incident.impact.lostWrites.verdict == .none : incident.impact.lostWrites.scope == .allClients)
        }.map(\.title)
        #expect(denials == [], "without \(source)")
      }
    }
  }

  private func agreedReport(on scenario: Scenario, _ view: Comment) throws -> Report {
    let result = try scenario.analysis()
    let disagreements = result.report.disagreements(with: result.timelines.flatMap(\.lanes))
    #expect(disagreements == [], view)
    return result.report
  }
}

extension Incident {
  fileprivate func overlaps(_ other: Incident) -> Bool {
    startedAt <= other.endedAt ?? startedAt && other.startedAt <= endedAt ?? other.startedAt
  }
}

extension Report {
  private var outages: [ImpactWindow] { incidents.flatMap(\.impact.writeOutages) }

  /// An outage without an end is said to last only where the verdict is that writes fail.
  fileprivate var provenSeconds: Double {
    outages.filter { $0.to != nil || verdict.status == .outage }.compactMap(\.minimum).reduce(0, +)
  }

  fileprivate var outageSeconds: Double {
    outages.reduce(0) { $0 + ($1.to ?? input.lastAt ?? $1.from).seconds(since: $1.from) }
  }

  fileprivate func disagreements(with lanes: [ClusterTimeline.Lane]) -> [String] {
    guard let end = input.lastAt, end.isDated else { return [] }
    func last(_ subject: ClusterTimeline.Subject, of member: String? = nil) -> ClusterTimeline.Span? {
      lanes.last { $0.subject == subject && $0.member == member }?.spans.last
    }
    let failures = lanes.filter { $0.subject == .writes }.flatMap(\.spans).filter { $0.value == "fail" }
    let drawn = RangeSet(failures.map { $0.from.milliseconds..<$0.to.milliseconds })
    let told = RangeSet(outages.map { $0.from.milliseconds..<($0.to ?? end).milliseconds })
    // A client's few seconds of failure, of which no link knows, are no incident.
    let brief = failures.filter { $0.links.isEmpty && $0.to < end && $0.to.seconds(since: $0.from) < 5 }
    let untold = drawn.subtracting(told).subtracting(RangeSet(brief.map { $0.from.milliseconds..<$0.to.milliseconds }))
    var found = [("report", told.subtracting(drawn)), ("timeline", untold)].flatMap { place, times in
      times.ranges.filter { $0.count > 1000 }.map { "\($0.count) ms without writes only in the \(place)" }
    }
    let isClear = [.healthy, .recovered].contains(verdict.status)
    // Two primaries are an outage although both accept writes.
    let hasTwoPrimaries = verdict.isSplitBrain || incidents.contains(where: \.hasSecondPrimary)
    let isOutage = verdict.status == .outage && !hasTwoPrimaries
    if let writes = last(.writes), writes.to == end, writes.value == "fail" ? isClear : isOutage {
      found.append("\(verdict.status), but writes \(writes.value ?? "")")
    }
    if isClear,
      let step = (incidents.flatMap(\.remediation) + remediation + (plan ?? [])).first(where: { $0.urgency == .now })
    {
      found.append("an all-clear, but \(step.code) is urgent")
    }
    let steps = plan ?? []
    if steps.distinct != steps { found.append("a step stands twice in the plan") }
    if steps.isEmpty, incidents.last?.status == .ongoing { found.append("an incident goes on, and there is no step") }
    for member in cluster.members {
      let stream = last(.replication, of: member.name)
      if member.stateAtEnd == .streaming, stream?.value != "streaming" {
        found.append("\(member.name) streams only in the report")
      }
      if isClear, member.roleAtEnd == .replica, stream?.to == end, ["broken", "diverged"].contains(stream?.value) {
        found.append("an all-clear, but \(member.name) does not replicate")
      }
    }
    let open = incidents.filter { $0.status != .ongoing }.flatMap(\.phases).filter {
      $0.name == .readOnlyWindow && $0.to == nil
    }
    return found + open.map { "\($0.name) outlasts its outage" }
  }
}
