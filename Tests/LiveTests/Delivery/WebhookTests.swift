@testable import Analyzer
import Model
import Foundation
@testable import Live
import NIOCore
import NIOHTTP1
import NIOPosix
@testable import Reading
@testable import Reporting
import Synchronization
import Testing
import TestSupport

private let now = Instant(milliseconds: 1_754_863_200_000)

/// Webhooks posted to a real HTTP server on the loopback address.
@Suite("Webhooks over HTTP", .slow)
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
    _ answer: @escaping @Sendable (Int) async -> HTTPResponseStatus,
    _ inbox: Inbox,
    headers: HTTPHeaders = [:],
    body: String = "",
    _ use: (String) async throws -> Void
  ) async throws {
    let server = try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
      .childChannelInitializer { channel in
        channel.eventLoop.makeCompletedFuture {
          try channel.pipeline.syncOperations.configureHTTPServerPipeline()
          try channel.pipeline.syncOperations.addHandlers(
            NIOHTTPServerRequestAggregator(maxContentLength: 1 << 24),
            Receiver(headers: headers, body: body) { await answer(inbox.add($0)) }
          )
        }
      }
      .bind(host: "::1", port: 0).get()
    defer { server.close(promise: nil) }
    try await use("http://[::1]:\(try #require(server.localAddress?.port))/hook")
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
      headers: ["Retry-After": "2"],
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
    let answers: @Sendable (Int) async -> HTTPResponseStatus = { count in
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

/// Answers `POST /hook` with the status that `answer` gives for its authorization and body.
private final class Receiver: ChannelInboundHandler, Sendable {
  typealias InboundIn = NIOHTTPServerRequestFull

  private let headers: HTTPHeaders
  private let body: String
  private let answer: @Sendable (String) async -> HTTPResponseStatus

  init(headers: HTTPHeaders, body: String, answer: @escaping @Sendable (String) async -> HTTPResponseStatus) {
    (self.headers, self.body, self.answer) = (headers, body, answer)
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    let (request, channel) = (unwrapInboundIn(data), context.channel)
    let text = "\(request.head.headers["Authorization"].first ?? "-") \(String(buffer: request.body ?? ByteBuffer()))"
    let reply = Task {
      let status = request.head.method == .POST && request.head.uri == "/hook" ? await answer(text) : .notFound
      let head = HTTPResponseHead(version: .http1_1, status: status, headers: headers)
      let parts: [HTTPServerResponsePart] = [
        .head(head), .body(.byteBuffer(ByteBuffer(string: body))), .end(nil),
      ]
      for part in parts { channel.writeAndFlush(part, promise: nil) }
    }
    channel.closeFuture.whenComplete { _ in reply.cancel() }
  }
}
