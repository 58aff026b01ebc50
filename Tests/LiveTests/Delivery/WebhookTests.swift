@testable import Analyzer
import Model
import FlyingFox
import FlyingSocks
import Foundation
@testable import Live
@testable import Reading
@testable import Reporting
import Synchronization
import Testing
import TestSupport

private let now = Instant(milliseconds: 1_754_863_200_000)

/// Webhooks posted to a real HTTP server on the loopback address.
@Suite("Webhooks over HTTP")
struct WebhookTests {
  /// What a server answers, and what it was sent.
  private final class Inbox: Sendable {
    private let bodies = Mutex<[String]>([])
    var received: [String] { bodies.withLock { $0 } }
    func add(_ body: String) -> Int {
      bodies.withLock {
        $0.append(body)
        return $0.count
      }
    }
  }

  private func serve(
    _ answer: @escaping @Sendable (Int) async -> HTTPStatusCode,
    _ inbox: Inbox,
    headers: [HTTPHeader: String] = [:],
    body: String = "",
    _ use: (String) async throws -> Void
  ) async throws {
    let server = HTTPServer(address: .loopback(port: 0), logger: .disabled)
    await server.appendRoute("POST /hook") { request in
      let count = inbox.add(
        "\(request.headers[.authorization] ?? "-") \(String(decoding: try await request.bodyData, as: UTF8.self))"
      )
      return HTTPResponse(statusCode: await answer(count), headers: headers, body: Data(body.utf8))
    }
    let task = Task { try await server.run() }
    // All other tests share its threads.
    try await server.waitUntilListening(timeout: 600)
    let address = await server.listeningAddress
    guard case .ip6(_, port: let port)? = address else {
      Issue.record("no port")
      return
    }
    try await use("http://[::1]:\(port)/hook")
    await server.stop()
    task.cancel()
  }

  private var alert: Alert {
    get throws {
      let report = BatchAnalysis(options: AnalysisOptions())
        .run(paths: [Repository.root.appendingPathComponent("samples/seed-failover").path]).report
      var analysis = LiveAnalysis(
        catalogue: ParserCatalogue.bundled,
        options: .init(analysis: .init())
      )
      analysis.addInputs(from: [.standardInput])
      _ = analysis.feed(Array(try Repository.text("samples/seed-failover/compose.log").utf8), to: 0, uptime: 0)
      let notice = analysis.finish(uptime: 1).lazy.compactMap {
        if case .incident(let notice) = $0 { notice } else { nil }
      }.first
      return Alert(try #require(notice), in: report)
    }
  }

  @Test("the body arrives whole, with its header")
  func posted() async throws {
    let inbox = Inbox()
    let alert = try alert
    try await serve({ _ in .ok }, inbox) { url in
      let hook = Webhook(url: url, format: .generic, secret: "t0k", timeout: 60, now: { now })
      #expect(await hook.post(alert) == .delivered)
    }
    let body = try WebhookFormat.generic.body(alert, secret: nil, now: now).line
    #expect(inbox.received == ["Bearer t0k \(body)"])
  }

  @Test("trouble of the server's is tried again, what it refuses is not")
  func statuses() async throws {
    let inbox = Inbox()
    let alert = try alert
    try await serve({ [.internalServerError, .tooManyRequests, .badRequest][$0 - 1] }, inbox) { url in
      let hook = Webhook(url: url, format: .slack, timeout: 60, now: { now })
      #expect(await hook.post(alert) == .failed("the server answered 500"))
      #expect(await hook.post(alert) == .failed("the server answered 429"))
      #expect(await hook.post(alert) == .refused("the server answered 400"))
    }
  }

  @Test("Slack's refusal is final and quoted, and Retry-After is waited for")
  func replies() async throws {
    let alert = try alert
    try await serve(
      { [.notFound, .tooManyRequests][$0 - 1] },
      Inbox(),
      headers: [HTTPHeader("Retry-After"): "2"],
      body: "no_service"
    ) { url in
      let hook = Webhook(url: url, format: .slack, timeout: 60, now: { now })
      #expect(await hook.post(alert) == .refused("the server answered 404 (no_service)"))
      #expect(await ContinuousClock().measure { _ = await hook.post(alert) } >= .seconds(2))
    }
  }

  @Test("a server that hangs costs its timeout and nothing else; one that is not there fails")
  func hanging() async throws {
    let inbox = Inbox()
    let alert = try alert
    try await serve(
      { _ in
        try? await Task.sleep(for: .seconds(600))
        return .ok
      },
      inbox
    ) { url in
      guard case .failed = await Webhook(url: url, format: .slack, timeout: 1, now: { now }).post(alert) else {
        Issue.record("a hanging server delivered")
        return
      }
    }
    guard case .failed = await Webhook(url: "http://127.0.0.1:1/x", format: .slack, now: { now }).post(alert) else {
      Issue.record("nobody delivered")
      return
    }
  }

  @Test("a body of any length arrives")
  func long() async throws {
    let inbox = Inbox()
    var alert = try alert
    alert.report.input.warnings = [String](repeating: String(repeating: "x", count: 1000), count: 3000)
    try await serve({ _ in .ok }, inbox) { url in
      #expect(await Webhook(url: url, format: .generic, timeout: 60, now: { now }).post(alert) == .delivered)
    }
    #expect(inbox.received.first?.utf8.count ?? 0 > 3_000_000)
  }

  @Test("a receiver that is slow, then down, then back gets each notice in order", arguments: WebhookFormat.allCases)
  func troubled(format: WebhookFormat) async throws {
    let inbox = Inbox()
    let opening = try alert
    var end = opening
    end.notice.action = .closed
    end.notice.incident = try closed(opening.notice.incident)
    var policy = AlertSender.Policy()
    policy.backoff = Backoff(first: 0.05, longest: 0.2)
    let answers: @Sendable (Int) async -> HTTPStatusCode = { count in
      if count == 1 { try? await Task.sleep(for: .seconds(4)) }
      return count < 4 ? .serviceUnavailable : .ok
    }
    try await serve(answers, inbox) { url in
      // Only the first request may time out: on a busy machine a later one would be sent twice.
      let hasty = Webhook(url: url, format: format, secret: "R0", timeout: 2, now: { now })
      let patient = Webhook(url: url, format: format, secret: "R0", timeout: 60, now: { now })
      let sender = AlertSender(
        name: "test",
        policy: policy,
        warn: { _ in },
        attempt: { await (inbox.received.isEmpty ? hasty : patient).post($0) }
      )
      sender.send(opening)
      sender.send(end)
      for _ in 0..<4000 where !sender.isIdle { try await Task.sleep(for: .milliseconds(5)) }
      #expect(sender.tally == AlertSender.Tally(waiting: 0, delivered: 2, failed: 0, dropped: 0))
    }
    // The time-out, two refusals, the beginning and the end; the first four are the same notice.
    let received = inbox.received
    #expect(received.count == 5)
    #expect(Set(received.prefix(4)).count == 1)
    #expect(received.last != received.first)
    let mark = [.generic: "\"closed\"", .pagerduty: "\"resolve\"", .slack: "resolved", .alertmanager: "endsAt"][format]
    #expect(received.last?.contains(try #require(mark)) == true)
  }

  /// The incident after its end.
  private func closed(_ incident: TrackedIncident) throws -> TrackedIncident {
    var text = try JSONValue(encoding: incident).line
    text = text.replacing("\"is_closed\":false", with: "\"is_closed\":true")
      .replacing("\"revision\":1,", with: "\"revision\":2,").replacing(
        "\"status\":\"degraded\"",
        with: "\"status\":\"resolved\""
      )
    return try JSONDecoder().decode(TrackedIncident.self, from: Data(text.utf8))
  }
}
