import Analyzer
import Foundation
import Model
import Remediation
import Reporting
import TestSupport
import Testing

/// These rules hold for every input, so they need no expected answer.
@Suite("A report agrees with itself")
struct SelfAgreementTests {
  @Test(arguments: Scenario.all) func scenarios(_ scenario: Scenario) throws {
    let contradictions = try scenario.report().contradictions
    #expect(contradictions == [])
  }

  @Test(.sweep, arguments: Scenario.all.sample(30)) func cutScenarios(_ scenario: Scenario) throws {
    try expectAgreement(in: SavedLog(scenario).cuts(1))
  }

  @Test(.sweep, arguments: SavedLog.samples.sample(3) + SavedLog.recordings.sample(1))
  func savedLogs(_ folder: String) throws {
    let log = try SavedLog(folder: folder)
    try expectAgreement(in: [log] + log.cuts(SlowTests.areOn ? 8 : 2))
  }

  @Test("Each kind of contradiction is noticed") func canaries() throws {
    let broken = try SavedLog(folder: "samples/seed-rejoin-failed").result().report
    #expect(broken.contradictions == [])
    var cleared = broken
    cleared.verdict.status = .recovered
    #expect(cleared.contradictions.contains("an all-clear, but reinit_member is advised"))
    var repaired = broken
    for index in repaired.cluster.members.indices { repaired.cluster.members[index].stateAtEnd = .streaming }
    #expect(repaired.contradictions.contains("pg1 is well, but reinit_member is advised"))
    var sure = try SavedLog(#require(Scenario.all.first { $0.title.hasPrefix("The end of a slow promotion") })).result()
      .report
    sure.verdict.headline = sure.verdict.headline.replacing("probably ", with: "")
    #expect(sure.contradictions.contains("only the screen says that writes probably work"))
    var untold = broken
    (untold.timelineOutsideIncidents, untold.incidents) = (broken.incidents.flatMap(\.timeline), [])
    #expect(untold.contradictions.contains("no incident, but pg2 starts timeline 3"))
    var open = broken
    open.incidents[0].impact.writeOutage?.to = nil
    #expect(open.contradictions.contains("degraded, but an outage is open"))
    var shortened = broken
    shortened.incidents[0].impact.writeOutage?.to = broken.incidents[0].startedAt + 10
    #expect(shortened.contradictions.contains("writes work again without a primary"))
  }

  @Test("A stop that a later line refutes is noticed, and so is a phase beyond its end") func stopCanaries() throws {
    let scenario = try #require(Scenario.all.first { $0.title.hasPrefix("An earlier incident ends at the stop") })
    let report = try scenario.report()
    #expect(report.contradictions == [])
    var stopped = report
    for index in stopped.cluster.members.indices { stopped.cluster.members[index].stateAtEnd = .stopped }
    #expect(stopped.contradictions.contains("n3 is told as stopped, but has started since"))
    var endless = report
    for index in endless.incidents[0].phases.indices { endless.incidents[0].phases[index].to = nil }
    #expect(endless.contradictions.contains("redundancy_lost lasts beyond the stop of everything"))
    #expect(endless.contradictions.contains("promotion lasts beyond the line that ends it"))
  }

  private func expectAgreement(in logs: [SavedLog]) throws {
    for log in logs {
      let contradictions = try log.result().report.contradictions
      #expect(contradictions == [], "\(log.testDescription)")
    }
  }
}

extension Report {
  var contradictions: [String] {
    harmBesideAllClear + repairsOfWellMembers + untoldLandmarks + untoldOutages + writesInBreaks + differencesOfFormats
      + missingCopies + stoppedButHeard + phasesBeyondTheirEnd + commitsInOutages + surerFormats
  }

  private static let replacements: [RemedyCode] = [
    .reinitMember, .rewindMember, .rebuildDataDirectory, .restoreFromBackup, .fenceOldPrimary,
  ]

  /// The plan, and the repairs that `--full` offers in its place.
  private var offeredSteps: [Remedy] {
    let others = incidents.flatMap(\.remediation) + remediation
    return steps + others.filter { Self.replacements.contains($0.code) || $0.code == .restartMember }
  }

  /// The printed commands are read, so that the test does not rely on how the planner classifies them.
  private var harmBesideAllClear: [String] {
    guard [.healthy, .recovered].contains(verdict.status) else { return [] }
    let verbs: Set<Substring> = ["stop", "kill", "restart", "reinit", "delete", "destroy", "failover", "rm", "mv"]
    return offeredSteps.filter { step in
      let words = (step.brief?.command ?? []).flatMap { $0.split(separator: " ") }
      return Self.replacements.contains(step.code) || step.code == .restartMember
        || words.contains(where: verbs.contains)
    }.map { "an all-clear, but \($0.code.rawValue) is advised" }
  }

  private var repairsOfWellMembers: [String] {
    offeredSteps.compactMap { step in
      guard let member = cluster.members.first(where: { $0.name == step.member }) else { return nil }
      let replaces = Self.replacements.contains(step.code)
      let repairs = replaces || [.restartMember, .salvageDivergedWrites].contains(step.code)
      let isWorkingLeader =
        member.name == cluster.primaryAtEnd && member.stateAtEnd == .running && verdict.status != .outage
      guard repairs && member.stateAtEnd == .streaming || replaces && isWorkingLeader else { return nil }
      return "\(member.name) is well, but \(step.code.rawValue) is advised"
    }
  }

  private var missingCopies: [String] {
    steps.prefix { $0.code != .salvageDivergedWrites }.filter { $0.brief?.text.hasPrefix("After the copy") == true }
      .map { "\($0.code.rawValue) waits for a copy that no step makes" }
  }

  /// The landmarks are found by their words here, and not as the analysis finds them.
  private var untoldLandmarks: [String] {
    guard incidents.isEmpty, let rows = timelineOutsideIncidents else { return [] }
    let kinds = Set(rows.compactMap { EventKind(rawValue: $0.kind) })
    var marks = ["forked off current", "Successfully switched over", "Successfully failed over"]
    if !kinds.contains(.rewindNotRequired) { marks += ["servers diverged at", "pg_rewind exit code=0"] }
    // A cluster that is created or restored gets its first primary by a promotion.
    let isRestored = rows.contains { $0.evidence.text.contains(/starting (archive|point-in-time) recovery/) }
    if kinds.isDisjoint(with: [.bootstrapStarted, .bootstrapSucceeded, .dcsStarting]), !isRestored {
      marks += ["selected new timeline ID", "new target timeline is"]
    }
    return rows.filter { marks.contains(where: $0.evidence.text.contains) }.map { "no incident, but \($0.summary)" }
  }

  /// An outage without an end is the status, unless the lines that would have shown that end are missing.
  private var untoldOutages: [String] {
    let open = incidents.filter { $0.impact.writeOutages.contains { $0.to == nil } }
    guard verdict.status != .outage, let incident = open.last else { return [] }
    let lacksLog =
      (findings + incident.findings).contains { [.missingSource, .truncatedLog].contains($0.code) }
      || cluster.members.count < 2
      || cluster.members.allSatisfy { $0.stateAtEnd == .unknown }
    let lacksEndOfPromotion = incident.milestones.leaderElectedAt != nil && incident.milestones.writableAt == nil
    // PostgreSQL does not log that it has ceased to refuse writes.
    let lacksClient = incident.rootCause.code == .transactionWraparound && incident.impact.failedWrites == nil
    let isExcused = verdict.status == .unknown && (lacksLog || lacksClient || lacksEndOfPromotion)
    return isExcused ? [] : ["\(verdict.status.rawValue), but an outage is open"]
  }

  /// No client writes between the shutdown or exit of the old primary and the election of the new one.
  private var writesInBreaks: [String] {
    incidents.filter { $0.kind == .failover && $0.interimLeaders == nil }.flatMap { incident -> [String] in
      guard let elected = incident.timeline.first(where: { $0.kind == EventKind.leaderAcquired.rawValue })?.at else {
        return []
      }
      let own = incident.timeline.filter { $0.member != nil && $0.member == incident.oldPrimary && $0.at < elected }
      guard let stop = own.last, [.runtimeExited, .serverShutDown].contains(EventKind(rawValue: stop.kind)) else {
        return []
      }
      return incident.impact.writeOutages.filter { $0.observedBy == .client && $0.maximum != nil }.compactMap(\.to)
        .filter { $0 > stop.at + 2 && $0 < elected - 2 }.map { _ in "writes work again without a primary" }
    }
  }

  /// A commit that a standby has replayed shows that writes worked at that time.
  private var commitsInOutages: [String] {
    incidents.flatMap { incident -> [String] in
      let commits = incident.timeline.compactMap { row in
        row.evidence.text.firstMatch(of: /last completed transaction was at log time (\S+) (\S+)\+00/)
          .flatMap { Instant(rfc3339: "\($0.1)T\($0.2)Z") }
      }
      // One client may fail while others write, and an outage that may last 0 s claims nothing.
      let outages = incident.impact.writeOutages.filter { $0.observedBy != .client && $0.minimum ?? 0 > 0 }
      return outages.filter { outage in
        guard let end = outage.to, let least = outage.minimum else { return false }
        return commits.contains { $0 > end - least + 2 && $0 < end - 2 }
      }.map { _ in "an outage contains a replayed commit" }
    }
  }

  private var surerFormats: [String] {
    let screen = terminal(self, options: TerminalOptions(width: 2000, isBrief: true))
    let isSurer = screen.contains("Writes probably work") && verdict.headline.contains("Writes work")
    return isSurer ? ["only the screen says that writes probably work"] : []
  }

  private var datedRows: [TimelineEntry] {
    (incidents.flatMap(\.timeline) + (timelineOutsideIncidents ?? [])).filter { $0.evidence.at != nil }
      .sorted { $0.at < $1.at }
  }

  /// The last row about the life of a stopped member's server is not one in which it works.
  private var stoppedButHeard: [String] {
    let work: [EventKind] = [.serverReady, .serverReadyReadOnly, .replicationStreaming]
    let rows = datedRows
    let isPresumed = incidents.last?.title.hasPrefix("Whole cluster probably") == true
    return cluster.members.filter { $0.stateAtEnd == .stopped && !isPresumed }.compactMap { member in
      let own = rows.filter { $0.member == member.name }
      guard own.contains(where: { $0.kind == EventKind.serverShutDown.rawValue }), let last = own.last,
        work.map(\.rawValue).contains(last.kind)
      else { return nil }
      return "\(member.name) is told as stopped, but has started since"
    }
  }

  private var phasesBeyondTheirEnd: [String] {
    let boundaries = incidents.filter { $0.title.hasPrefix("Whole cluster") }.map(\.startedAt)
    let promotions = datedRows.filter { $0.kind == EventKind.serverReady.rawValue }
    return incidents.flatMap { incident in
      incident.phases.compactMap { phase -> String? in
        func outlasts(_ instant: Instant?) -> Bool { instant.map { phase.to ?? $0 + 60 > $0 + 15 } ?? false }
        let ready = promotions.first { $0.member == phase.member && $0.at > phase.from }
        if phase.name == .promotion, incident.interimLeaders == nil, outlasts(ready?.at) {
          return "promotion lasts beyond the line that ends it"
        }
        // A member that is still missing keeps its incident open.
        let boundary = incident.status == .resolved ? boundaries.first { $0 > incident.startedAt } : nil
        return outlasts(boundary) ? "\(phase.name.rawValue) lasts beyond the stop of everything" : nil
      }
    }
  }

  private var differencesOfFormats: [String] {
    let named = withStoreName
    let summary = summaryJSON(self)
    let texts = [
      ("screen", terminal(self, options: TerminalOptions(width: 600, isBrief: true))), ("summary", summary),
      ("ticket", markdown(self, isShort: true).replacing(/&[a-z]+;|<\/?code>/, with: "")),
      ("jira", jira(self, isShort: true)),
    ].map { (format: $0, letters: letters($1)) }
    let document = try? JSONSerialization.jsonObject(with: Data(summary.utf8)) as? [String: Any]
    var found = document?["status"] as? String == verdict.status.rawValue ? [] : ["the summary has another status"]
    let title = document?["title"] as? String ?? "no title"
    if title.count > 100 { found.append("the title is too long") }
    let tickets = [markdown(self, isShort: true), markdown(self), jira(self, isShort: true)]
    let headings = tickets.map { $0.prefix { $0 != "\n" }.replacing(/^h1|&[a-z]+;/, with: "") }
    if headings.contains(where: { letters(String($0)) != letters((cluster.name ?? "") + title) }) {
      found.append("a ticket has another title")
    }
    if (tickets + [summary]).contains(where: { $0.contains("--full") }) { found.append("a ticket refers to --full") }
    // A screen lists the other incidents in a table.
    let subject = letters(title.replacing(#/\(\d+ (more )?incidents?[^()]*\)$/#, with: ""))
    if !subject.isEmpty, !texts[0].letters.contains(subject) { found.append("the screen has another title") }
    let state = tickets[0].firstMatch(of: /\n\*\*[A-Z]+\*\*: (.*)/)?.1.replacing(/&[a-z]+;/, with: "") ?? ""
    let isRepeated = state.split(separator: ". ").first.map { subject.starts(with: letters(String($0))) } ?? false
    // A title that is cut within its sentence needs the whole sentence below it.
    if isRepeated, !title.contains("…") { found.append("a ticket repeats its title") }
    let wordings = named.shownSteps.map { [letters($0.summary), letters($0.brief?.text ?? $0.summary)] }
    guard let first = wordings.first else { return found }
    return found
      + texts.filter { _, text in
        guard let place = first.compactMap({ text.firstRange(of: $0)?.lowerBound }).min() else { return true }
        return wordings.joined().contains { text[..<place].contains($0) }
      }.map { "the \($0.format) has another first step" }
  }

  /// Formats escape and wrap everything else differently.
  private func letters(_ text: String) -> [UInt8] { text.utf8.filter { (0x61...0x7A).contains($0) } }
}
