import Foundation
import Model
import TestSupport
import Testing

@Suite("The short report in its forms")
struct SummaryTests {
  private func summary(_ line: String, input: BuiltProgram.Input = .nothing) throws -> JSONValue {
    let text = try failscope(line + " --format summary", input: input).output
    return try #require(JSONValue(parsing: text.utf8))
  }

  @Test func aTicketHasTheCommandThatAScriptDoesNotRun() throws {
    let step = try #require(try summary("samples/seed-rejoin-failed")["next_steps"]?[1])
    #expect(step["plain_command"] == "docker exec -i pg2 patronictl -c /etc/patroni.yml reinit postgres-cluster pg1")
    #expect(step["instruction"]?.string?.contains("destroys pg1's data") == true)
    #expect(step["commands"]?.elements?.map { $0.string?.first } == ["#", "#"])
    #expect(try failscope("samples/seed-rejoin-failed --width 80").output.count { $0 == "\n" } <= 26)
  }

  @Test(arguments: ["terminal --width 200", "summary", "markdown --short", "jira --short", "markdown", "html"])
  func everyFormTellsTheSameStory(form: String) throws {
    let text = try failscope("samples/seed-rejoin-failed --format \(form)").output
    for words in [
      "pg1 does not start", "has no server", "has diverged", "reinit postgres-cluster pg1", "destroys",
    ] {
      #expect(text.contains(words), "\(words)")
    }
  }

  @Test(.sweep, arguments: Sample.allCases.sample(2))
  func oneIncidentIsShort(sample: Sample) throws {
    let count = try summary("samples/\(sample.rawValue)")["incidents"]?.elements?.count ?? 0
    for form in ["summary", "markdown --short", "jira --short"] {
      let outcome = try failscope("samples/\(sample.rawValue) --format \(form)" + (count > 1 ? " --incident 1" : ""))
      #expect(
        outcome.status == 0 && (100...(form == "summary" ? 6_000 : 4_000)).contains(outcome.output.utf8.count),
        "\(form)"
      )
    }
  }

  @Test func longNamesDoNotBurstIt() throws {
    let log = try Repository.text(failover).replacing(/pg([12])/) { "pg\($0.1)" + String(repeating: "x", count: 60) }
    let text = try failscope("--format summary", input: .text(log)).output
    #expect(text.contains("Failover") && text.utf8.count <= 6_000)
  }

  @Test func tailEndsWithTheSummaryOfAnalyze() throws {
    let log = BuiltProgram.Input.text(try Repository.text(failover))
    let last = try #require(failscope("tail --format summary", input: log).output.split(separator: "\n").last)
    #expect(try JSONValue(parsing: Array(last.utf8)) == summary("-", input: log))
  }

  @Test func anAgentGetsTheSameSummary() throws {
    let requests = """
      {"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"2025-06-18"}}
      {"jsonrpc":"2.0","id":2,"method":"tools/call","params":{"name":"analyze","arguments":{"paths":["\(failover)"],"format":"summary"}}}

      """
    let answer = try #require(failscope("mcp", input: .text(requests)).output.split(separator: "\n").last)
    let text = try #require(JSONValue(parsing: Array(answer.utf8))?["result"]?["content"]?[0]?["text"]?.string)
    #expect(try JSONValue(parsing: text.drop { $0 != "\n" }.utf8) == summary(failover))
  }

  @Test(arguments: ["21:56:50", "21:56:20", "21:52:00", "21:40:00", "21:00:00"])
  func anEarlierLineIsNoOutage(time: String) throws {
    let log = try "monitor    | [\(time)] WRITE: ID=9, Data='Test data #9'\n" + Repository.text(failover)
    let told = try summary("-", input: .text(log))
    #expect(told["title"] == "Failover pg1 → pg2, 36.3 s without writes; pg1 is stopped")
    #expect(told["incidents"]?[0]?["clients"] == .null)
    #expect(told["notes"]?.line.contains("No log has lines from \(time)") == true)
  }

  @Test func pastedTextHasAnOrderAndNoTime() throws {
    let moments = try #require(summary("samples/seed-rejoin-failed")["incidents"]?[0]?["timeline"]?.elements)
    let split = try #require(moments.firstIndex { $0["phase"] == "timeline_split" })
    let end = try #require(moments.firstIndex { $0["text"]?.string?.hasPrefix("writes work again") == true })
    #expect(moments[split]["at"] == .null && moments[end]["at"] != .null && end < split)
  }

  @Test func oneOfSeveralIncidentsIsChosen() throws {
    let logs = "samples/seed-failover samples/switchover"
    #expect(try failscope("\(logs) --incident 2").output.contains("\nIncident 2: Switchover"))
    #expect(try summary("\(logs) --incident 2")["incidents"]?.elements?.map { $0["kind"] } == ["switchover"])
    #expect(try failscope("\(logs) --incident 3").status == 64)
  }

  @Test func severalIncidentsHaveOneShortTitle() throws {
    let logs = "samples/seed-failover samples/switchover"
    let told = try summary(logs)
    let title = try #require(told["title"]?.string)
    #expect(title.hasSuffix(" without writes (1 more incident)") && told["now"]?.string?.contains("over") == false)
    #expect(try failscope("\(logs) --format markdown --short").output.contains("\(title)\n"))
    #expect(try failscope("\(logs) --format html").output.contains("<title>\(title)</title>"))
  }

  @Test func aScriptGetsCountsBoundsAndPrevention() throws {
    let over = try #require(summary("samples/seed-failover")["incidents"]?[0])
    let bounds = ["write_outage_min_s", "write_outage_s", "write_outage_max_s"].compactMap { over[$0]?.number }
    #expect(bounds.count == 3 && bounds == bounds.sorted())
    #expect(over["failed_writes"] == 5 && over["write_outage_so_far_s"] == .null)
    #expect(over["prevention"]?.elements?.contains { $0["code"] == "set_connect_timeout" } == true)
    let open = try #require(summary("samples/paused-reset")["incidents"]?[0])
    #expect(open["write_outage_s"] == .null && open["write_outage_max_s"] == .null)
    #expect(open["write_outage_so_far_s"]?.number.map((130.0...135).contains) == true)
  }

  @Test func theSummarySaysWhoseWritesWereCounted() throws {
    let lost = try summary("samples/seed-failover")["incidents"]?[0]?["lost_writes"]
    #expect(lost?["verdict"] == "none" && lost?["scope"] == "logged_clients")
  }

  @Test func aShortTicketCountsBeforeItRebuilds() throws {
    let ticket = try failscope("samples/seed-rejoin-failed --format markdown --short").output
    #expect(ticket.contains(#/(?s)--read-stopped.*copy the data first\..* reinit /#) && !ticket.contains("--full"))
  }

  @Test func aMisspeltCommandGivesNoReport() throws {
    let outcome = try failscope("analyse samples/switchover")
    #expect(outcome.status == 1 && outcome.output.isEmpty)
  }

  @Test func timesAreShownAndTakenInTheChosenZone() throws {
    let berlin = "\(failover) --display-timezone Europe/Berlin"
    let screen = try failscope(berlin).output
    #expect(screen.contains("23:57:43") && !screen.contains("21:57") && !screen.contains("UTC"))
    #expect(
      try failscope("\(failover) --display-timezone local", environment: ["TZ": "Europe/Berlin"]).output == screen
    )
    #expect(try summary(berlin)["incidents"]?[0]?["started_at"] == "2025-08-10T21:57:23.195Z")
    for time in ["23:57:50", "2025-08-10T23:57:50", "2025-08-10T21:57:50Z"] {
      #expect(try summary("\(berlin) --until \(time)")["incidents"]?[0]?["status"] == "ongoing", "\(time)")
    }
  }

  @Test func yesterdayCountsFromThisMachinesClock() throws {
    let days = [3.0, 0].map {
      Instant(milliseconds: Int64((Date().timeIntervalSince1970 - $0 * 86_400) * 1000)).rfc3339.prefix(10)
    }
    let log = days.map { "\($0) 00:00:01,000 INFO: no action. I am (pg1), the leader with the lock\n" }.joined()
    let events = try failscope("events --since yesterday", input: .text(log)).output
    #expect(!events.contains(days[0]) && events.contains(days[1]))
  }
}
