import Model
import Foundation
import TestSupport
import Testing

@testable import Reporting

@Suite("Reports for other tools")
struct ExchangeTests {
  /// A form of the report, by name.
  struct Form: CustomTestStringConvertible, Sendable {
    let testDescription: String
    let render: @Sendable (Report) throws -> String
  }

  static let forms = [
    Form(testDescription: "jira", render: { jira($0) }),
    Form(testDescription: "gitlab", render: { gitLabTimeline($0) }),
    Form(testDescription: "pagerduty", render: { try pagerDuty($0) }),
    Form(testDescription: "otlp", render: { openTelemetryTrace($0) }),
    Form(testDescription: "chrome-trace", render: { chromeTrace($0) }),
    Form(testDescription: "csv", render: { csv($0) }),
    Form(testDescription: "cloudevents", render: { try cloudEvents($0) }),
  ]

  @Test("A form is looked at once and kept", arguments: forms)
  func golden(_ form: Form) throws {
    GoldenFile.expect(try form.render(.failover), is: "failover.\(form.testDescription)")
  }

  @Test(
    "No control, no bidirectional mark, no forged line and no invalid JSON reaches another tool",
    .slow,
    arguments: forms
  )
  func hostileText(_ form: Form) throws {
    let name = form.testDescription
    for report in HostileText.reports + [.failover] {
      let text = try form.render(report)
      if ["pagerduty", "otlp", "chrome-trace", "cloudevents"].contains(name) {
        for document in name == "pagerduty" ? text.components(separatedBy: "\n").filter({ !$0.isEmpty }) : [text] {
          #expect(throws: Never.self) { try JSONSerialization.jsonObject(with: Data(document.utf8)) }
        }
      }
      let unsafe = text.unicodeScalars.first { !"\n\r\u{2060}".unicodeScalars.contains($0) && $0.isUnsafe }
      #expect(unsafe == nil, "U+\(unsafe.map { String($0.value, radix: 16) } ?? "")")
      #expect(!text.split(whereSeparator: \.isNewline).contains { $0.hasPrefix("forged") })
    }
  }

  @Test("A cell is never a formula", arguments: ["=1+1", "+1", "-1", "@SUM(A1)", " =1", "＝1", "|calc", "\t=1"])
  func formulas(_ text: String) {
    #expect(CSVText.cell(text).trimmingCharacters(in: ["\""]).hasPrefix("'"))
  }

  @Test("A row has as many cells as there are titles", .slow)
  func rows() throws {
    for report in HostileText.reports + [.failover] {
      for line in csv(report).components(separatedBy: "\r\n").dropLast() { #expect(Self.cells(line) == 10) }
    }
  }

  private static func cells(_ line: String) -> Int {
    var isQuoted = false
    return line.reduce(1) { count, character in
      if character == "\"" { isQuoted.toggle() }
      return character == "," && !isQuoted ? count + 1 : count
    }
  }

  @Test(
    "Nothing is markup in Jira's prose",
    arguments: ["*b*", "{code}", "[a|http://x]", "!i.png!", "||h||", "h1. x", "bq. x", "so (x) and :)"]
  )
  func jiraProse(_ text: String) {
    let escaped = JiraText.prose(text)
    let bare = escaped.replacing(#/\\./#, with: "")
    #expect(!bare.contains { "*{}[]|!".contains($0) } && !bare.contains("(x)") && !bare.contains(":)"))
    #expect(!escaped.hasPrefix("h1.") && !escaped.hasPrefix("bq."))
  }

  @Test("A log line cannot end a block of log lines or the fold around it")
  func jiraBlock() {
    let block = JiraText.block(["{noformat}", "x {noformat} *bold* {expand}"], language: nil)
    #expect(block.components(separatedBy: "{noformat}").count == 3)
    #expect(!block.contains("{expand}"))
  }

  @Test("The answers and the next step stand before the fold, and all commands behind it")
  func jiraFold() throws {
    let text = jira(.failover)
    let fold = try #require(text.firstRange(of: "{expand:"))
    for needed in ["*Cause:*", "*Data lost?*", "Step 1:", "docker start pg1"] {
      #expect(text[..<fold.lowerBound].contains(needed), "\(needed)")
    }
    for command in Remedy.failover.flatMap(\.commands) {
      #expect(text[fold.upperBound...].contains(command), "\(command)")
    }
  }

  @Test("A ticket begins with about ten lines, the moments and the command", arguments: [1, 40])
  func beginning(incidents: Int) {
    var report = Report.failover
    report.incidents = Array(repeating: report.incidents[0], count: incidents)
    let head = markdown(report).split(separator: "\n").prefix { $0 != "<details>" }.filter { !$0.hasPrefix("|") }
    #expect(head.count <= (incidents == 1 ? 12 : 14))
  }

  @Test func everyStepOfALongPlanHasItsPlainCommand() throws {
    var report = Report.failover
    let commands = (1...6).map {
      "docker exec pg2 patronictl -c /etc/patroni/patroni.yml reinit postgres-cluster db\($0)"
    }
    let risk = String(repeating: "This destroys data. ", count: 8)
    report.plan = commands.map {
      Remedy(code: .reinitMember, urgency: .now, summary: "Rebuild.", commands: [$0], risk: risk)
    }
    let steps = try #require(JSONValue(parsing: summaryJSON(report).utf8)?["next_steps"]?.elements)
    #expect(steps.map { $0["plain_command"]?.string } == commands && steps[0]["is_whole"] == true)
  }

  @Test("A ticket that is too long keeps its commands", arguments: [(8, 0), (1, 500)])
  func jiraCommands(withSteps: Int, withoutSteps: Int) {
    var report = Report.failover
    var earlier = report.incidents[0]
    (earlier.remediation, earlier.whatIf) = ([], nil)
    report.incidents =
      Array(repeating: earlier, count: withoutSteps) + Array(repeating: report.incidents[0], count: withSteps)
    let text = jira(report)
    #expect(text.contains("left out for length") && !text.contains("What to do later: left out"))
    for command in Remedy.failover.flatMap(\.commands) { #expect(text.contains(command), "\(command)") }
  }

  @Test("A comment for GitLab has every command, also without an incident")
  func gitLabCommands() {
    var report = Report.quiet
    #expect(gitLabTimeline(report).isEmpty)
    report.remediation = Remedy.failover
    for text in [gitLabTimeline(report), gitLabTimeline(.failover)] {
      for command in Remedy.failover.flatMap(\.commands) { #expect(text.contains(command), "\(command)") }
    }
  }

  @Test("A description fits into Jira's field, and says what it leaves out")
  func jiraLimit() throws {
    var report = try HostileText.report(with: String(repeating: "{*[|", count: 400))
    report.incidents = Array(repeating: report.incidents[0], count: 40)
    let text = jira(report)
    #expect(text.utf16.count < 32_767)
    #expect(text.contains("left out for length"))
  }

  @Test("A comment for GitLab begins with the ticket")
  func gitLabTicket() throws {
    let text = gitLabTimeline(.failover)
    let command = try #require(text.firstRange(of: "docker start pg1"))
    let action = try #require(text.firstRange(of: "\n/timeline "))
    #expect(text.hasPrefix("# postgres-cluster: Failover") && command.upperBound < action.lowerBound)
  }

  @Test("A quick action is one line of at most 280 characters, with a bar before its minute only")
  func gitLab() throws {
    for report in HostileText.reports + [.failover] {
      for line in gitLabTimeline(report).split(separator: "\n") where line.hasPrefix("/") {
        let parts = line.components(separatedBy: " | ")
        #expect(line.hasPrefix("/timeline ") && parts.count == 2)
        #expect(parts[0].count <= 290)
        #expect(parts.last?.wholeMatch(of: #/\d{4}-\d\d-\d\d \d\d:\d\d/#) != nil)
      }
    }
  }

  @Test("Quick actions are written only for the incidents that the comment describes")
  func gitLabManyIncidents() {
    var report = Report.failover
    let actionsOfOne = gitLabTimeline(report).ranges(of: "\n/timeline ").count
    report.incidents = Array(repeating: report.incidents[0], count: 40)
    #expect(gitLabTimeline(report).ranges(of: "\n/timeline ").count == 12 * actionsOfOne)
  }

  @Test("Without a date, GitLab gets no quick actions")
  func gitLabWithoutDates() {
    var report = Report.failover
    let day = instant("00:00:00").milliseconds
    for index in report.incidents[0].timeline.indices {
      report.incidents[0].timeline[index].at.milliseconds -= day
    }
    report.incidents[0].milestones = Milestones()
    let text = gitLabTimeline(report)
    #expect(!text.contains("/timeline ") && text.contains("--year"))
  }

  @Test("An alert is resolved exactly when the incident is")
  func pagerDutyAction() throws {
    var report = Report.failover
    for (status, action) in [(IncidentStatus.resolved, "resolve"), (.degraded, "trigger"), (.ongoing, "trigger")] {
      report.incidents[0].status = status
      #expect(try report.incidents[0].pagerDutyEvent(in: report)["event_action"] == .string(action))
    }
  }

  @Test("Spans lie below the incident's and end after they begin")
  func spans() throws {
    let trace = try JSONSerialization.jsonObject(with: Data(openTelemetryTrace(.failover).utf8)) as? [String: Any]
    let resources = trace?["resourceSpans"] as? [[String: Any]]
    let scopes = resources?.first?["scopeSpans"] as? [[String: Any]]
    let spans = try #require(scopes?.first?["spans"] as? [[String: Any]])
    let identifiers = spans.compactMap { $0["spanId"] as? String }
    #expect(Set(identifiers).count == spans.count)
    for span in spans {
      let start = try #require(Int(span["startTimeUnixNano"] as? String ?? ""))
      let end = try #require(Int(span["endTimeUnixNano"] as? String ?? ""))
      #expect(start <= end)
      #expect(
        (span["parentSpanId"] as? String).map { identifiers.contains($0) }
          ?? (span["spanId"] as? String == identifiers[0])
      )
    }
  }
}
