import Model
import Remediation
import TestSupport
import Testing

@testable import Diagnosis
@testable import Reporting

@Suite("The terminal report")
struct TerminalTests {
  private static let reports: [Report] = [.failover, .quiet, .threeIncidents]

  @Test(arguments: [40, 59, 60, 61, 79, 80, 99, 100, 120, 200, 400])
  func noLineButACommandIsWiderThanTheTerminal(_ width: Int) {
    for report in Self.reports {
      let commands = Set(report.incidents.flatMap(\.remediation).flatMap(\.block))
      for isBrief in [false, true] {
        let text = terminal(report, options: TerminalOptions(width: width, isBrief: isBrief))
        let wide = text.split(separator: "\n").first { line in
          DisplayWidth.of(line) > width && !commands.contains { line.hasSuffix($0) }
        }
        #expect(wide == nil, "\(wide ?? "")")
      }
    }
  }

  @Test func aNarrowerTerminalThanTheLeastGetsTheLeast() {
    #expect(TerminalOptions(width: 3).width == 40)
  }

  @Test func theFirstScreenAnswersTheFiveQuestions() {
    let screen = terminal(.failover, options: TerminalOptions(isBrief: true)).split(
      separator: "\n",
      omittingEmptySubsequences: false
    ).prefix(40)
      .joined(separator: "\n")
    for text in [
      "Cause", "read-only window", "36.3 s without writes", "5 had failed", "Now", "Data lost?",
      "The log shows no loss.", "Next",
      "docker start pg1",
    ] {
      #expect(screen.contains(text), "\(text)")
    }
  }

  @Test func aQuotedLineNamesItsFileOnlyIfThatIsCertain() throws {
    var report = Report.failover
    let line = try #require(report.incidents[0].rootCause.evidence.first)
    var source = report.input.sources[0]
    (source.name, source.path) = (line.source, "patroni.log")
    (report.input.sources, report.input.proseLines) = ([source], 1)
    #expect(terminal(report).contains("patroni.log:\(line.line)"))
    source.path = "postgresql.csv"
    report.input.sources.append(source)
    #expect(!terminal(report).contains("patroni.log:"))
  }

  @Test func theFullReportDoesNotRepeatTheSummary() {
    let text = terminal(.failover, options: TerminalOptions(width: 1_000))
    let incident = Report.failover.withStoreName.incidents[0]
    for sentence in [incident.rootCause.explanation, incident.impact.lostWrites.explanation] {
      #expect(text.ranges(of: sentence).count == 1, "\(sentence)")
    }
  }

  @Test func aTimeOnALaterDayHasItsDate() throws {
    var report = Report.failover
    let start = try #require(report.incidents[0].impact.writeOutage?.from)
    report.incidents[0].impact.writeOutage?.to = start.advanced(bySeconds: 86_400 + 60)
    let text = Answers.clients(of: report.incidents[0], in: report)
    #expect(text.hasPrefix("No writes from 21:57:23 to 2025-08-11 21:58:23"), "\(text)")
  }

  @Test("Trouble that outlasts a resolved incident stands above it")
  func troubleAfterIncident() {
    var report = Report.failover
    report.incidents[0].status = .resolved
    var grounds = Self.working
    grounds.incidents = report.incidents
    grounds.foundReservations = [Finding(code: .atRisk, severity: .warning, summary: "pg3 lags.", confidence: 1)]
    report.verdict = Verdict(on: report, grounds)
    let text = terminal(report, options: TerminalOptions(width: 200, isBrief: true))
    #expect(text.hasPrefix("DEGRADED  Writes work, but pg3 lags."))
    #expect(text.ranges(of: "pg3 lags").count == 1 && text.contains("\nFailover pg1 → pg2"))
  }

  @Test("An outage that lasts has its length so far, and no other answer repeats that it lasts")
  func lastingOutage() {
    var report = Report.failover
    let start = instant("21:57:23")
    report.cluster.members = []
    report.incidents[0].status = .ongoing
    report.incidents[0].impact.writeOutage = ImpactWindow(from: start, minimum: 130, observedBy: .client)
    report.incidents[0].downtime = [
      DowntimeSegment(from: start, waitingFor: "the pooler", explanation: DowntimeSegment.withoutReason)
    ]
    var grounds = Self.working
    grounds.incidents = report.incidents
    grounds.end?.writes?.value = .fail
    report.verdict = Verdict(on: report, grounds)
    let answers = IncidentSummary(at: 0, in: report, beforeSteps: true).answers
    #expect(answers.map(\.label) == ["Cause:", "Clients:", "Data lost?", "Why so long:"])
    #expect(answers[1].text.hasPrefix("No writes since 21:57:23, 2 min 10 s so far (seen by clients)"))
    #expect(answers.last?.text == "Waiting for the pooler")
    grounds.end?.writes = nil
    report.verdict = Verdict(on: report, grounds)
    #expect(IncidentSummary(at: 0, in: report).answer(.now) == "The log does not show whether writes work.")
    #expect(!Answers.clients(of: report.incidents[0], in: report).contains("so far"))
  }

  @Test func theStateIsPrintedOnceAndNamesTheMissingMember() {
    var report = Report.failover
    var grounds = Self.working
    grounds.incidents = report.incidents
    grounds.incidents[0].status = .degraded
    report.verdict = Verdict(on: report, grounds)
    report.incidents.insert(.switchover, at: 0)
    let text = terminal(report, options: TerminalOptions(width: 200, isBrief: true))
    #expect(text.ranges(of: "Writes work, but").count == 1)
    #expect(text.contains("Writes work, but pg1 ") && !text.contains("every member"))
  }

  private static var working: Grounds {
    var grounds = Grounds()
    grounds.end = EndState(agentName: "Patroni")
    grounds.end?.writes = Belief(.work, .shown, since: .undated)
    return grounds
  }

  @Test func adviceDoesNotChangeTheVerdict() throws {
    var report = Report.failover
    try #require(report.incidents[0].remediation.contains { $0.urgency == .now })
    let advised = Verdict(on: report, Self.working)
    report.incidents[0].remediation = []
    #expect(Verdict(on: report, Self.working) == advised)
  }

  @Test func aPossibleLossIsNotCalledNothingUrgent() {
    var incident = Incident.switchover
    incident.remediation = []
    incident.impact.lostWrites.verdict = .possible
    var report = Report.failover
    report.incidents = [incident]
    #expect(IncidentSummary(at: 0, in: report).answer(.loss)?.contains("missing writes") == true)
  }

  @Test func aStepOutsideTheIncidentDoesNotHideTheOneForLostWrites() {
    var report = Report.failover
    report.incidents[0].status = .resolved
    report.incidents[0].remediation = []
    report.incidents[0].impact.lostWrites.verdict = .confirmed
    report.remediation = [Remedy(code: .fixArchiving, urgency: .now, summary: "Repair archive_command.")]
    let text = terminal(report, options: TerminalOptions(width: 200, isBrief: true))
    #expect(text.contains("Tell the application's owners") && text.contains("Repair archive_command."))
    #expect(text.split(separator: "\n").count { $0.hasPrefix("Next") } == 1)
  }

  @Test func aWrongClockIsToldOnce() {
    var report = Report.quiet
    let summary = "The clock of pg3 is 0.7 s behind the others; the times in this report are corrected."
    var finding = Report.failover.incidents[0].findings[0]
    (finding.code, finding.severity, finding.summary) = (.clockSkew, .warning, summary)
    report.findings = [finding]
    report.input.warnings = ["pg3", "pg2"].map {
      "The clock of \($0) is 0.7 s behind the others; its times are corrected."
    }
    let text = terminal(report, options: TerminalOptions(isBrief: true))
    #expect(text.ranges(of: "The clock of pg3").count == 1)
    #expect(text.contains("1 more note"))
  }

  @Test func missingLogsAreToldInOneSentence() {
    var report = Report.failover
    report.findings = ["pg7", "pg8", "pg9"].map { member in
      var finding = report.findings[0]
      (finding.code, finding.severity, finding.member) = (.missingSource, .warning, member)
      return finding
    }
    let text = terminal(report, options: TerminalOptions(width: 200, isBrief: true))
    #expect(text.ranges(of: "Add the logs of").count == 1)
    #expect(text.contains("pg7, pg8 and pg9"))
  }

  @Test func wordyAnswersDoNotHideTheNextStep() {
    let wordy = String(repeating: "Many words about little. ", count: 20)
    var report = Report.failover
    report.incidents[0].title = wordy
    report.incidents[0].rootCause.explanation = wordy
    report.incidents[0].impact.lostWrites.explanation = wordy
    report.incidents[0].remediation[0].risk = wordy
    report.incidents[0].remediation[0].preconditions = [wordy, wordy]
    report.verdict.headline = wordy
    report.incidents[0].whatIf = nil
    let lines = terminal(report, options: TerminalOptions(isBrief: true)).split(separator: "\n")
    #expect(lines.contains { $0.hasSuffix("docker start pg1") })
    #expect(lines.contains { $0.hasPrefix("  1. ") })
  }

  @Test("Steps keep their commands however many they are, and a long screen gives up the waits instead")
  func longStep() {
    var report = Report.failover
    report.incidents[0].whatIf = nil
    report.plan = (1...20).map {
      Remedy(code: .restartMember, urgency: .now, summary: "Start.", commands: ["docker start db\($0)"])
    }
    let tall = terminal(report, options: TerminalOptions(isBrief: true))
    #expect((1...20).allSatisfy { tall.contains("docker start db\($0)\n") } && !tall.contains("Why so long"))
    #expect(tall.contains("Data lost?") && tall.contains("pg2 takes over"))
  }

  @Test func aClosingCommandIsWhole() {
    var report = Report.failover
    report.incidents[0].whatIf = nil
    let command = "failscope analyze --full " + String(repeating: "pg1.log ", count: 8) + "pg2.log"
    let text = terminal(report, options: TerminalOptions(isBrief: true, restCommand: command))
    #expect(text.hasSuffix("\n  \(command)\n"))
  }

  @Test func aNoteIsNotCutInMidSentence() {
    var report = Report.failover
    report.incidents[0].whatIf = nil
    report.input.warnings = [String(repeating: "Lines are cut off, ", count: 8) + "so some are missing; fetch them."]
    let text = terminal(report, options: TerminalOptions(isBrief: true))
    #expect(text.count { $0 == "\n" } <= 40)
    #expect(text.contains("missing") && !text.contains("…") && text.contains("docker start pg1"))
  }

  @Test(arguments: [40, 60])
  func aNarrowTerminalCutsNeitherAWarningNorARisk(width: Int) {
    var report = Report.failover
    let words = String(repeating: "Some more words. ", count: 12)
    report.incidents[0].impact.lostWrites.explanation = words
    report.incidents[0].impact.dualPrimary = .proven
    report.incidents[0].remediation[0].risk = words + "Beware."
    #expect(terminal(report, options: TerminalOptions(width: width, isBrief: true)).contains("TIME."))
    #expect(terminal(report, options: TerminalOptions(width: width)).contains("Beware."))
  }

  @Test func theTableOfManyIncidentsEnds() {
    var report = Report.failover
    report.incidents[0].whatIf = nil
    var earlier = Incident.switchover
    earlier.title = String(repeating: "A long title. ", count: 5)
    report.incidents = Array(repeating: earlier, count: 29) + report.incidents
    #expect(terminal(report, options: TerminalOptions(isBrief: true)).contains(" more incidents.\n"))
  }

  @Test func theBriefReportFitsOneScreen() {
    var report = Report.failover
    report.incidents[0].whatIf = nil
    let lines = terminal(report, options: TerminalOptions(isBrief: true)).split(
      separator: "\n",
      omittingEmptySubsequences: false
    )
    // The text ends with a line break.
    #expect(lines.count - 1 <= 40)
    for text in [
      "Cause", "read-only window", "5 had failed", "Now", "Data lost?", "Next", "docker start pg1", "--full",
    ] {
      #expect(lines.contains { $0.contains(text) }, "\(text)")
    }
  }

  @Test func whatIsNotKnownIsNotClaimed() throws {
    var report = Report.failover
    let start = report.incidents[0].impact.writeOutage?.from
    report.incidents[0].impact.writeOutage?.to = start
    #expect(Answers.clients(of: report.incidents[0], in: report).contains("for less than a second at 21:57:23"))
    report.incidents[0].impact.writeOutage = nil
    report.incidents[0].impact.failedWrites = nil
    #expect(Answers.clients(of: report.incidents[0], in: report).contains("A client got an error"))
    report.incidents[0].impact.errors = []
    #expect(Answers.clients(of: report.incidents[0], in: report).contains("not known whether writes failed"))
  }

  @Test("An incident with lost writes is described before longer ones, and an open one before both")
  func chiefIncident() {
    var report = Report.failover
    var lossy = Incident.switchover
    lossy.id = "lossy"
    lossy.impact.lostWrites.verdict = .confirmed
    var long = Incident.switchover
    long.impact.writeOutage?.duration = 60
    report.incidents = [lossy] + Array(repeating: long, count: 9)
    #expect(report.incidentTableWithCauses(most: 3).rows.map(\.first) == ["1", "9", "10"])
    report.verdict = Verdict(on: report, Self.working)
    let text = terminal(report, options: TerminalOptions(width: 120, isBrief: true))
    #expect(!text.prefix(120).contains("lost") && text.contains("\n  10  "))
    #expect(text.contains("Incident 1: "))
    report.incidents.append(.failover)
    #expect(report.mainIncidentIndex == 10)
  }

  @Test func linesOfOneMeaningShareItAndNoneIsHidden() {
    var report = Report.failover
    report.notable = (1...4).map {
      Notable(
        evidence: Evidence(source: "kv\($0)", line: 1, at: nil, text: "x"),
        count: 1,
        severity: .warning,
        meaning: "Its peer is gone."
      )
    }
    let text = terminal(report)
    #expect(text.ranges(of: "Its peer is gone.").count == 2)
    #expect((1...4).allSatisfy { text.contains("kv\($0):1") })
  }

  @Test("What was true after an earlier incident is not told as if it still were")
  func laterIncidents() {
    var report = Report.threeIncidents
    #expect(IncidentSummary(at: 0, in: report).answer(.now) == nil)
    report.incidents = [.switchover]
    report.cluster.members = []
    report.notable = []
    report.verdict = Verdict(on: report, Self.working)
    #expect(IncidentSummary(at: 0, in: report).answer(.now)?.hasPrefix("Writes work.") == true)
  }

  @Test("Only a proven end and a proven greatest length are told")
  func unknownEnds() {
    var report = Report.failover
    report.incidents[0].impact.writeOutage?.maximum = nil
    #expect(Answers.clients(of: report.incidents[0], in: report).hasPrefix("No writes from 21:57:23"))
    #expect(Answers.clients(of: report.incidents[0], in: report).contains(", perhaps longer"))
    #expect(report.incidentTable.rows[0][3] == "> 36.3 s")
    report.incidents[0].impact.writeOutage = nil
    report.incidents[0].impact.failedWrites = nil
    #expect(report.incidentTable.rows[0][3] == "not known")
  }

  @Test("A No says for which clients it holds, whatever was repaired since, and not while writes fail")
  func doubtfulLoss() {
    var report = Report.failover
    #expect(Answers.loss(in: report.incidents[0]).hasPrefix("The log shows no loss. "))
    report.incidents[0].impact.lostWrites.scope = .loggedClients
    report.incidents[0].status = .resolved
    report.incidents[0].remediation = []
    #expect(
      Answers.loss(in: report.incidents[0]).hasPrefix("None of the logged writes. Other clients are not in the log. ")
    )
    report.incidents[0].impact.lostWrites.scope = .allClients
    #expect(Answers.loss(in: report.incidents[0]).hasPrefix("No client lost a confirmed write. "))
    report.incidents[0].status = .ongoing
    #expect(Answers.loss(in: report.incidents[0]).hasPrefix("Not so far. "))
  }

  @Test("What was found apart from the incidents has its time")
  func timesOfFindings() {
    var report = Report.failover
    report.findings[0].code = .dcsSlow
    report.findings[0].evidence[0].at = instant("21:57:30")
    #expect(terminal(report, options: TerminalOptions(isBrief: true)).contains("At 21:57:30: The monitor's clock"))
  }

  @Test func laterStepsHaveTheirConditions() throws {
    var report = Report.failover
    report.incidents[0].status = .ongoing
    var other = try #require(report.incidents[0].remediation.first { $0.urgency == .now })
    other.preconditions = ["see that pg1 stays down"]
    other.commands = ["patronictl failover", "# CLUSTER: its name"]
    report.incidents[0].remediation.append(other)
    let text = terminal(report, options: TerminalOptions(width: 200, isBrief: true))
    #expect(text.ranges(of: "CLUSTER: its name").count == 1)
    let condition = try #require(text.firstRange(of: "see that pg1 stays down"))
    let command = try #require(text.firstRange(of: "patronictl failover"))
    #expect(condition.upperBound < command.lowerBound)
  }

  @Test func commandsAreWholeOnEveryWidth() {
    let text = terminal(.failover, options: TerminalOptions(width: 40))
    for command in Incident.failover.remediation.filter({ $0.urgency != .later }).flatMap(\.block) {
      #expect(text.split(separator: "\n").contains { $0.hasSuffix(command) }, "\(command)")
    }
  }

  @Test(.slow) func isTheSameWhoeverWritesIt() {
    var report = Report.threeIncidents
    // More than are written at a time.
    for _ in 0..<6 { report.incidents += report.incidents }
    let texts = [1, 2, 5].map { terminal(report, options: TerminalOptions(threads: $0)) }
    #expect(texts[0].contains("INCIDENT 192 "))
    #expect(texts[1] == texts[0])
    #expect(texts[2] == texts[0])
  }

  @Test func severalIncidentsBeginWithAList() {
    let text = terminal(.threeIncidents, options: TerminalOptions(width: 300))
    #expect(text.contains("3 incidents"))
    #expect(text.contains("INCIDENT 3"))
    #expect(text.contains("Possibly, up to 3 confirmed writes."))
    #expect(text.contains("The old primary wrote 18 kB of WAL that the new one does not have."))
    #expect(text.contains("Two members may have been writable at the same time."))
    #expect(text.contains("> 4 min 02 s"))
    #expect(text.contains("between 1.0 s and 3.0 s"))
  }

  @Test func withoutColorThereIsNoEscape() {
    for report in Self.reports {
      #expect(!terminal(report).contains("\u{1b}"))
    }
  }

  @Test func colorAddsNothingButColor() {
    let plain = terminal(.failover)
    let colored = terminal(.failover, options: TerminalOptions(color: true))
    #expect(colored.replacing(#/\e\[[0-9;]*m/#, with: "").withoutTrailingBlanks == plain.withoutTrailingBlanks)
  }

  @Test func asciiIsASCII() {
    #expect(terminal(.threeIncidents, options: TerminalOptions(ascii: true)).utf8.allSatisfy { $0 < 0x80 })
  }
}

extension String {
  fileprivate var withoutTrailingBlanks: String {
    replacing(#/ +\n/#, with: "\n")
  }
}
