@testable import Analyzer
import Model
import Foundation
@testable import Live
@testable import Reading
@testable import Reporting
import Synchronization
import Testing
import TestSupport

/// Lines with which the old primary comes back.
private let closing = """
  pg1        | 2025-08-10 21:58:20.000 UTC [50] LOG:  started streaming WAL from primary at 0/4000000 on timeline 3
  pg1        | 2025-08-10 21:58:25,000 INFO: no action. I am (pg1), a secondary, and following a leader (pg2)
  pg1        | 2025-08-10 21:58:45,000 INFO: no action. I am (pg1), a secondary, and following a leader (pg2)

  """

/// The notices of the recorded failover.
private func notices() throws -> (notices: [IncidentNotice], report: Report) { try recorded.get() }

private let recorded = Result { try notices(endingWith: "") }
private let recordedToItsEnd = Result { try notices(endingWith: closing) }

/// The notices of the recorded failover, and of some more lines.
private func notices(endingWith more: String) throws -> (notices: [IncidentNotice], report: Report) {
  let catalogue = ParserCatalogue.bundled
  var options = LiveOptions(analysis: AnalysisOptions())
  options.pause = 0
  var analysis = LiveAnalysis(catalogue: catalogue, options: options)
  analysis.addInputs(from: [.standardInput])
  var messages: [LiveMessage] = []
  var uptime = 0.0
  for line in (try Repository.text("samples/seed-failover/compose.log") + more).split(separator: "\n") {
    messages += analysis.feed(Array((line + "\n").utf8), to: 0, uptime: uptime)
    messages += analysis.pause(0, uptime: uptime)
    uptime += 0.5
    if analysis.isPassDue(uptime: uptime) {
      messages += analysis.endPass(analysis.beginPass(uptime: uptime).run(), uptime: uptime)
    }
  }
  messages += analysis.finish(uptime: uptime)
  let found = messages.compactMap { if case .incident(let notice) = $0 { notice } else { nil } }
  return (found, try #require(analysis.state.report))
}

/// A minute after the recorded failover.
private let now = Instant(milliseconds: 1_754_863_200_000)

@Suite("Webhook bodies")
struct WebhookFormatTests {
  private func alert(isClosed: Bool = false) throws -> Alert {
    let (notices, report) = try notices()
    return Alert(try #require(isClosed ? notices.last : notices.first), in: report)
  }

  @Test("PagerDuty: trigger with a key that stays the same")
  func pagerduty() throws {
    let (notices, report) = try notices()
    let keys = try notices.map { notice in
      try WebhookFormat.pagerduty.body(Alert(notice, in: report), secret: "R0", now: now)["dedup_key"]
    }
    #expect(Set(keys).count == 1)
    let body = try WebhookFormat.pagerduty.body(alert(), secret: "R0", now: now)
    #expect(body["routing_key"] == "R0")
    #expect(body["event_action"] == "trigger")
    let payload = try #require(body["payload"])
    // No write has failed yet.
    #expect(payload["severity"] == "warning")
    let last = try WebhookFormat.pagerduty.body(
      Alert(try #require(notices.last), in: report),
      secret: "R0",
      now: now
    )
    #expect(last["payload"]?["severity"] == "critical")
    #expect(payload["timestamp"] == "2025-08-10T21:57:23.629Z")
    #expect(payload.keys.starts(with: ["summary", "source", "severity"]))
  }

  private func alerts(_ alert: Alert) throws -> [JSONValue] {
    guard case .array(let alerts) = try WebhookFormat.alertmanager.body(alert, secret: nil, now: now) else {
      return []
    }
    return alerts
  }

  @Test("Alertmanager: an alert lasts for an hour unless it is repeated, and ends with the labels it began with")
  func alertmanager() throws {
    let (reported, report) = try recordedToItsEnd.get()
    var filter = DeliveryFilter()
    var firing: Set<String> = []
    var posts = 0
    for notice in reported {
      guard let admitted = filter.admit(Alert(notice, in: report), age: nil) else { continue }
      posts += 1
      for alert in try alerts(admitted) {
        let labels = try #require(alert["labels"]).line
        guard case .string(let end)? = alert["endsAt"], let endsAt = Instant(rfc3339: end) else {
          Issue.record("an alert without an end")
          return
        }
        if endsAt > now { firing.insert(labels) } else { firing.remove(labels) }
      }
      #expect(firing.count == (notice.incident.isClosed ? 0 : 1))
    }
    #expect(posts > 2)
    let first = try #require(try alerts(alert()).first)
    #expect(first["labels"]?["alertname"] == "FailscopeIncident")
    #expect(first["labels"]?["severity"] == "warning")
    #expect(first["endsAt"] == .string(now.advanced(bySeconds: 3600).rfc3339))
    #expect(first["annotations"]?["kind"] == "primary_outage")
  }

  @Test("Slack: the text is escaped")
  func slack() throws {
    let (notices, report) = try notices()
    let body = try WebhookFormat.slack.body(Alert(try #require(notices.last), in: report), secret: nil, now: now)
    guard case .string(let text)? = body["text"] else {
      Issue.record("no text")
      return
    }
    #expect(text.contains("*Failover pg1 → pg2"))
    #expect(text.contains("docker start pg1"))
    #expect(!text.contains("<"))
  }

  @Test("the generic form has the whole report, with this incident alone")
  func generic() throws {
    let body = try WebhookFormat.generic.body(alert(), secret: nil, now: now)
    #expect(body["report"]?["schema"] == "failscope.report/1")
    #expect(body["action"] == "opened")
    guard case .array(let incidents)? = body["report"]?["incidents"] else {
      Issue.record("no incidents")
      return
    }
    #expect(incidents.count == 1)
  }

  @Test("curl gets its options on standard input, quoted")
  func configuration() {
    let hook = Webhook(url: "http://h/\"x", format: .generic, secret: "a\\b", now: { now })
    let text = hook.configuration(key: "i-2")
    #expect(text.contains("url = \"http://h/\\\"x\"\n"))
    #expect(text.contains("header = \"Authorization: Bearer a\\\\b\"\n"))
    #expect(text.contains("header = \"Idempotency-Key: i-2\"\n"))
  }
}

@Suite("Alert senders")
struct AlertSenderTests {
  /// What was attempted.
  private final class Record: Sendable {
    private let ids = Mutex<[Int]>([])
    var revisions: [Int] { ids.withLock { $0 } }
    func add(_ revision: Int) -> Int {
      ids.withLock {
        $0.append(revision)
        return $0.count
      }
    }
  }

  private func wait(for sender: AlertSender) async throws {
    for _ in 0..<1000 where !sender.isIdle { try await Task.sleep(for: .milliseconds(5)) }
    #expect(sender.isIdle)
  }

  private func policy(first: Double = 0.01, longest: Double = 0.02, resolveDelay: Double = 0) -> AlertSender.Policy {
    var policy = AlertSender.Policy()
    policy.backoff = Backoff(first: first, longest: longest)
    policy.resolveDelay = resolveDelay
    return policy
  }

  @Test("what fails is tried again for as long as it takes, what is refused is not")
  func retries() async throws {
    let (notices, report) = try notices()
    let record = Record()
    let warnings = Record()
    let sender = AlertSender(
      name: "test",
      policy: policy(),
      warn: { _ in _ = warnings.add(0) },
      attempt: { record.add($0.notice.incident.revision) < 30 ? .failed("no") : .delivered }
    )
    sender.send(Alert(notices[0], in: report))
    try await wait(for: sender)
    #expect(record.revisions == [Int](repeating: 1, count: 30))
    // When it begins to fail, and when it is over.
    #expect(warnings.revisions.count == 2)
    #expect(sender.tally == AlertSender.Tally(waiting: 0, delivered: 1, failed: 0, dropped: 0))
    let refusing = AlertSender(name: "test", warn: { _ in }, attempt: { _ in .refused("never") })
    refusing.send(Alert(notices[0], in: report))
    try await wait(for: refusing)
    #expect(refusing.tally.failed == 1)
  }

  @Test("of an incident that begins and ends while the receiver is away, it gets the beginning and the end")
  func away() async throws {
    let (reported, report) = try recordedToItsEnd.get()
    let isAway = Mutex(true)
    let got = Mutex<[String]>([])
    let kept = Mutex<[Int]>([])
    let sender = AlertSender(
      name: "test",
      policy: policy(),
      warn: { _ in },
      persist: { _, notices in kept.withLock { $0.append(notices.count) } },
      attempt: { alert in
        if isAway.withLock({ $0 }) { return .failed("away") }
        got.withLock { $0.append(alert.notice.action.rawValue) }
        return .delivered
      }
    )
    var filter = DeliveryFilter()
    for notice in reported {
      if let alert = filter.admit(Alert(notice, in: report), age: nil) { sender.send(alert) }
    }
    try await Task.sleep(for: .milliseconds(100))
    isAway.withLock { $0 = false }
    try await wait(for: sender)
    let actions = got.withLock { $0 }
    #expect(actions.first == "opened")
    #expect(actions.last == "closed")
    #expect(actions.count { $0 == "opened" } == 1)
    #expect(actions.count { $0 == "closed" } == 1)
    // The state of the next run: three notices at most while the receiver is away, none at the end.
    #expect(kept.withLock { $0.max() ?? 0 } <= 3)
    #expect(kept.withLock { $0.last } == 0)
  }

  @Test("the end is held back, and not reported if the incident goes on meanwhile; stop ends the pause")
  func resolveDelay() async throws {
    let (reported, report) = try recordedToItsEnd.get()
    let got = Mutex<[Bool]>([])
    let sender = AlertSender(name: "test", policy: policy(resolveDelay: 600), warn: { _ in }) { alert in
      got.withLock { $0.append(alert.isOver) }
      return .delivered
    }
    let (opening, closed) = (Alert(reported[0], in: report), Alert(try #require(reported.last), in: report))
    #expect(closed.isOver)
    sender.send(opening)
    for _ in 0..<1000 where got.withLock({ $0.isEmpty }) { try await Task.sleep(for: .milliseconds(5)) }
    sender.send(closed)
    sender.send(Alert(reported[1], in: report))
    for _ in 0..<1000 where got.withLock({ $0.count < 2 }) { try await Task.sleep(for: .milliseconds(5)) }
    sender.send(closed)
    try await Task.sleep(for: .milliseconds(50))
    #expect(got.withLock { $0 } == [false, false])
    sender.stop()
    try await wait(for: sender)
    #expect(got.withLock { $0 } == [false, false, true])
  }

  @Test("an end that an earlier run has held back for long enough is reported soon")
  func heldBefore() async throws {
    let (reported, report) = try recordedToItsEnd.get()
    let closed = Alert(try #require(reported.last), in: report)
    var policy = policy(resolveDelay: 600)
    policy.minimumResolveDelay = 0.01
    let sender = AlertSender(name: "test", policy: policy, warn: { _ in }, attempt: { _ in .delivered })
    sender.send(closed, age: 700)
    try await wait(for: sender)
    #expect(sender.tally.delivered == 1)
  }

  @Test("what waits survives a restart as JSON")
  func coding() throws {
    let (reported, report) = try notices()
    let alert = Alert(try #require(reported.last), in: report)
    let text = try JSONValue(encoding: alert).line
    let again = try JSONDecoder().decode(Alert.self, from: Data(text.utf8))
    #expect(again.notice.action == alert.notice.action)
    #expect(again.isOver == alert.isOver)
    #expect(again.key == alert.key)
    #expect(try json(again.report) == json(alert.report))
  }

  @Test("while one attempt hangs, newer states take the place of older ones, and nobody waits")
  func hanging() async throws {
    let (notices, report) = try notices()
    let record = Record()
    let gate = Mutex(false)
    let sender = AlertSender(name: "test", warn: { _ in }) { alert in
      _ = record.add(alert.notice.incident.revision)
      for _ in 0..<60_000 where !gate.withLock({ $0 }) { try? await Task.sleep(for: .milliseconds(2)) }
      return .delivered
    }
    for notice in notices { sender.send(Alert(notice, in: report)) }
    #expect(sender.tally.delivered == 0)
    for _ in 0..<500 where record.revisions.isEmpty { try await Task.sleep(for: .milliseconds(2)) }
    #expect(sender.tally.waiting <= 2)
    gate.withLock { $0 = true }
    try await wait(for: sender)
    #expect(record.revisions.count <= 2)
    #expect(record.revisions.last == notices.last?.incident.revision)
  }

  @Test("a full queue drops the oldest incident that is over and unknown")
  func full() throws {
    let (reported, report) = try notices()
    func alert(_ number: Int, isOver: Bool = false) -> Alert {
      var incident = reported[0].incident.incident
      incident.id = "i\(number)"
      incident.startedAt = Instant(milliseconds: Int64(number))
      incident.status = isOver ? .resolved : .ongoing
      return Alert(.init(action: isOver ? .closed : .opened, incident: .init(incident)), in: report)
    }
    var queue = DeliveryQueue(limit: 2)
    for number in 0..<4 { queue.add(alert(number), due: 0) }
    #expect(queue.dropped == 2)
    let ids = (0..<3).map { _ in queue.next(at: 1)?.id }
    #expect(Set(ids) == ["i2", "i3", nil])
  }

  @Test("pauses double up to a limit")
  func backoff() {
    var backoff = Backoff(first: 1, longest: 5)
    let pauses = (0..<5).map { _ in backoff.next() }
    #expect(pauses == [1, 2, 4, 5, 5])
  }

  @Test("each state of an incident is delivered once; history is not")
  func filter() throws {
    let (reported, report) = try notices()
    var filter = DeliveryFilter()
    let passed = reported.filter { filter.admit(Alert($0, in: report), age: nil) != nil }
    let states = passed.map { notice in
      let incident = notice.incident.incident
      return "\(incident.kind) \(incident.status) \(incident.severity)"
    }
    #expect(states.count < reported.count)
    #expect(states.first == "primaryOutage ongoing warning")
    #expect(states.last == "failover degraded critical")
    #expect(zip(states, states.dropFirst()).allSatisfy { $0 != $1 })
    // What was over before it was first seen wakes nobody.
    var again = DeliveryFilter()
    let last = try #require(reported.last)
    let isPassed = again.admit(Alert(last, in: report), age: nil) != nil
    #expect(isPassed)
    let (closed, _) = try recordedToItsEnd.get()
    let end = try #require(closed.last { $0.incident.isClosed })
    var fresh = DeliveryFilter()
    let isHistoryPassed = fresh.admit(Alert(end, in: report), age: 3600) != nil
    #expect(!isHistoryPassed)
  }
}

@Suite("Programs and files")
struct CommandTests {
  @Test(
    "words of a command line",
    arguments: [
      ("page --now", ["page", "--now"]), ("a 'b c' \"d e\"f", ["a", "b c", "d ef"]), ("a\\ b", ["a b"]),
      ("sh -c 'x | y'", ["sh", "-c", "x | y"]), ("a ''", ["a", ""]),
    ]
  )
  func words(line: String, expected: [String]) {
    #expect(Command.words(of: line) == expected)
  }

  @Test("lines without words", arguments: ["", "  ", "'a", "a \\"])
  func noWords(line: String) {
    #expect(Command.words(of: line) == nil)
  }

  @Test("the program gets the report on standard input and the facts as variables, and no shell in between")
  func run() async throws {
    let (notices, report) = try notices()
    let scratch = try ScratchDirectory()
    let program = try scratch.writeProgram(
      "#!/bin/sh\ncat > '\(scratch.path("report"))'\nenv | grep FAILSCOPE_ > '\(scratch.path("facts"))'\necho \"$1\" >> '\(scratch.path("facts"))'\n",
      to: "page me"
    )
    let outcome = await Command(words: [program, "$(touch \(scratch.path("evil")))"]).run(
      Alert(notices[0], in: report)
    )
    #expect(outcome == .delivered)
    let facts = try String(contentsOfFile: scratch.path("facts"), encoding: .utf8)
    #expect(facts.contains("FAILSCOPE_KIND=primary_outage\n"))
    #expect(facts.contains("FAILSCOPE_STATUS=ongoing\n"))
    #expect(facts.contains("$(touch"))
    #expect(try !scratch.names().contains("evil"))
    let text = try String(contentsOfFile: scratch.path("report"), encoding: .utf8)
    #expect(text.hasPrefix("{\n  \"schema\": \"failscope.report/1\""))
  }

  @Test("a program that leaves its input unread, or closes it, is as good as any")
  func unreadInput() async throws {
    let (notices, report) = try notices()
    var alert = Alert(notices[0], in: report)
    // More than a pipe holds.
    alert.report.input.warnings = [String](repeating: String(repeating: "x", count: 1000), count: 1000)
    for script in ["true", "exec 0<&-; sleep 0.2", "head -c 10 > /dev/null"] {
      #expect(await Command(words: ["sh", "-c", script]).run(alert) == .delivered)
    }
    let size = try json(alert.report).utf8.count
    #expect(await Command(words: ["sh", "-c", "test $(wc -c) = \(size)"]).run(alert) == .delivered)
  }

  @Test("a program that fails, hangs, or is not there")
  func failures() async throws {
    let (notices, report) = try notices()
    let alert = Alert(notices[0], in: report)
    #expect(
      await Command(words: ["sh", "-c", "exit 3"]).run(alert) == .refused("the program exited with status 3")
    )
    #expect(
      await Command(words: ["sleep", "60"], timeout: 1).run(alert)
        == .refused("the program ran for more than 1 s and was stopped")
    )
    guard case .refused = await Command(words: ["/no/such/program"]).run(alert) else {
      Issue.record("a program that is not there was run")
      return
    }
  }

  @Test("two files for each incident; an id cannot leave the directory")
  func directory() throws {
    let (notices, report) = try notices()
    let scratch = try ScratchDirectory()
    for notice in notices {
      let outcome = ReportDirectory.write(Alert(notice, in: report), to: scratch.url.path) { path, bytes in
        try Data(bytes).write(to: URL(fileURLWithPath: path))
      }
      #expect(outcome == .delivered)
    }
    let id = try #require(notices.first?.incident.id)
    #expect(try scratch.names() == ["\(id).json", "\(id).md"])
    #expect(ReportDirectory.fileName("../../etc/x\n") == "------etc-x-")
  }
}
