import JSON
@testable import Live
import Model
import Remediation
import Reporting
import TestSupport
import Testing

@Suite("Recordings that are cut every few seconds have one cause, one state and one plan")
struct OneStoryTests {
  private static let bystanders = [
    "FATAL:  sorry, too many clients already",
    "ERROR:  could not extend file \"base/5/16400\": No space left on device",
    "ERROR:  cannot execute DELETE in a read-only transaction",
    "LOG:  out of file descriptors: Too many open files; release and retry",
    "ERROR:  out of memory",
  ]

  @Test(
    "All channels give the same first step, and no step contradicts its member's state",
    .sweep,
    arguments: GrowingLog.names.sample(2)
  )
  func plan(_ name: String) throws {
    let log = try GrowingLog(name)
    for moment in log.moments(in: try #require(log.state().report)).sample(4) {
      let state = log.state(upTo: moment)
      let report = try #require(state.report)
      let plan = try #require(report.plan)
      let when = Comment(rawValue: moment.rfc3339)
      #expect(plan.filter { contradicts($0, report.cluster) }.map(\.summary) == [], when)
      let others = try channelsWithAnotherStep(state, report)
      #expect(others == [], when)
      for incident in report.incidents {
        let urgent = incident.remediation.filter { $0.urgency == .now && !isOptionalCopy($0, in: report) }
        #expect(urgent.map(\.summary) == plan.filter(urgent.contains).map(\.summary), when)
      }
    }
  }

  /// Without a sign of lost writes, the copy of a member's data is only in the full report.
  private func isOptionalCopy(_ step: Remedy, in report: Report) -> Bool {
    step.code == .salvageDivergedWrites && report.plan?.contains(step) == false
  }

  private func contradicts(_ step: Remedy, _ cluster: Cluster) -> Bool {
    guard let member = cluster.members.first(where: { $0.name == step.member }) else { return false }
    let isAway = [.stopped, .unreachable].contains(member.stateAtEnd)
    return switch step.code {
    case .restartMember where step.summary.hasPrefix("Restart"): isAway || member.stateAtEnd == .streaming
    case .restartMember:
      !step.summary.contains("once it has stopped") && member.stateAtEnd.isFine
    case .reinitMember, .rewindMember, .rebuildDataDirectory, .salvageDivergedWrites:
      member.stateAtEnd == .streaming || member.name == cluster.primaryAtEnd
    case .fenceOldPrimary: isAway || member.name == cluster.primaryAtEnd
    case .promoteManually: isAway
    // Patroni runs on while it restarts its server as a standby.
    case .fixNetwork: member.stateAtEnd == .unreachable && step.urgency == .now
    default: false
    }
  }

  private func channelsWithAnotherStep(_ state: LiveState, _ report: Report) throws -> [String] {
    let named = report.withStoreName
    guard let first = named.plan?.first else { return [] }
    let live = LiveScreen(state: state, view: ViewState(), size: ScreenSize(columns: 200, rows: 200))
    var texts = [
      ("screen", terminal(report, options: TerminalOptions(isBrief: true))),
      ("summary", JSONValue(parsing: summaryJSON(report).utf8)?["next_steps"]?.line ?? ""),
      ("markdown", markdown(report, isShort: true).replacing(/&#\d+;|<\/?code>/, with: "")), ("jira", jira(report)),
      ("agent", agentText(report)),
      ("live", live.lines.map(\.text).joined()),
    ]
    var others: [String] = []
    for incident in report.incidents where incident.status != .resolved {
      guard incident.risk == nil else {
        if report.advice(for: incident).first.map(report.steps.contains) != true { others.append("lasting trouble") }
        continue
      }
      let notice = IncidentNotice(action: .revised, incident: TrackedIncident(incident))
      for format in [WebhookFormat.slack, .alertmanager, .pagerduty] {
        let body = try format.body(Alert(notice, in: report), secret: nil, now: incident.startedAt)
        texts.append((format.rawValue, body.line))
      }
      let commands = JSONValue.array((report.plan?.first?.commands ?? []).map(JSONValue.string))
      if LiveMessage.incident(notice).json(in: report)["commands"] != commands { others.append("ndjson") }
    }
    func letters(_ text: String) -> [UInt8] {
      text.utf8.filter { (0x61...0x7A).contains($0) || (0x30...0x39).contains($0) }
    }
    func wordings(_ step: Remedy) -> [[UInt8]] { [letters(step.summary), letters(step.brief?.text ?? step.summary)] }
    let steps: [Remedy] = (named.plan ?? []) + named.incidents.flatMap(\.remediation)
    let all = steps.filter { !isOptionalCopy($0, in: named) }.flatMap(wordings)
    return others
      + texts.filter { _, text in
        let text = letters(text)
        let places: [Int] = wordings(first).compactMap { text.firstRange(of: $0)?.lowerBound }
        guard let place = places.min() else { return true }
        return all.contains { text[..<place].contains($0) }
      }.map(\.0)
  }

  @Test("A standby's own trouble changes no outage", .sweep, arguments: GrowingLog.names.sample(3))
  func bystander(_ name: String) throws {
    let log = try GrowingLog(name)
    let whole = try #require(log.state().report)
    var dice = SeededGenerator(seed: 1)
    for moment in log.moments(in: whole).sample(3) {
      guard let report = log.state(upTo: moment).report,
        let incident = report.incidents.last(where: { $0.impact.writeOutage != nil }),
        let outage = incident.impact.writeOutage, outage.from + 5 < min(moment, report.input.lastAt ?? moment),
        let standby = report.cluster.members.first(where: { $0.stateAtEnd.isFine && !incident.involves($0.name) }),
        let message = Self.bystanders.randomElement(using: &dice),
        let troubled = log.adding(message, to: standby.name, at: outage.from + .random(in: -3...3, using: &dice))
      else { continue }
      #expect(
        troubled.state(upTo: moment).report?.stories == report.stories,
        "\(moment.rfc3339) \(standby.name) \(message)"
      )
    }
  }

  @Test("A later incident changes no answer of one that was over", .sweep, arguments: GrowingLog.names.sample(3))
  func earlierAnswers(_ name: String) throws {
    let log = try GrowingLog(name)
    let whole = try #require(log.state().report)
    for (incident, next) in zip(whole.incidents, whole.incidents.dropFirst()) {
      guard incident.status == .resolved, let end = incident.endedAt, end + 10 < next.startedAt else { continue }
      let before = log.state(upTo: next.startedAt - 2).report?.incidents.last { $0.id == incident.id }
      #expect(before?.story == incident.story)
      #expect(before?.impact.lostWrites.verdict == incident.impact.lostWrites.verdict)
    }
  }
}

extension Incident {
  fileprivate var story: String {
    "\(kind) \(rootCause.code) \(rootCause.member ?? "") \(downtime.map(\.waitingFor))"
  }

  /// Whether the member led or was lost in it.
  fileprivate func involves(_ member: String) -> Bool {
    ([oldPrimary, newPrimary] + phases.map(\.member) + (interimLeaders ?? []).map(\.member)).contains(member)
  }
}

extension Report {
  fileprivate var stories: [String] { incidents.filter { $0.impact.writeOutage != nil }.map(\.story) }
}
