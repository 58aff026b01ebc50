import Model
import TestSupport
import Testing

@Suite("A busy log tells the story of a quiet one")
struct BusyClientTests {
  private static let refused = ApplicationLog.refused
  private static let written = ApplicationLog.written

  private static let stories: [@Sendable () -> ApplicationLog] = [
    { ApplicationLog().saying(every: 1, in: 300..<360, "@t WARN Error: connect ECONNREFUSED 192.0.2.7:5432") },
    {
      ApplicationLog().saying(
        every: 1,
        in: 300..<360,
        "@t ERROR cannot connect to database haproxy:5432: connection refused"
      )
    },
    { ApplicationLog().saying(every: 2, in: 100..<130, refused) },
    { ApplicationLog(failoverAt: 100).saying(every: 1, in: 101..<127, refused) },
    { ApplicationLog(failoverAt: 100).saying(every: 20, in: 101..<360, refused) },
    {
      ApplicationLog().saying(every: 1, in: 1..<320, written).saying(every: 1, in: 320..<350, refused)
        .saying(every: 1, in: 350..<360, written)
    },
    {
      ApplicationLog().saying(every: 1, in: 1..<300, written)
        .saying(every: 1, in: 300..<360, "@t ERROR pq: canceling statement due to statement timeout")
    },
    {
      ApplicationLog().saying(
        every: 1,
        in: 300..<360,
        "@t fail: Middleware[1]\n      Npgsql.NpgsqlException (0x80004005): Failed to connect to 192.0.2.7:5432"
      )
    },
    {
      ApplicationLog().saying(every: 1, in: 1..<200, "@t Zeile @n").saying(every: 1, in: 200..<220, refused)
        .saying(every: 1, in: 220..<360, "@t Zeile @n")
    },
    { ApplicationLog() },
  ]

  private static let unrelated = [
    "@t INFO GET /api/orders/@n 200", "@t INFO POST /api/login 200", "@t INFO rendered page @n", "@t INFO job @n done",
    "@t ERROR request @n: the coupon has expired", "@t WARN Error: connect ECONNREFUSED 192.0.2.7:6379",
    #"{"time":"@t","level":"info","msg":"request completed","id":@n}"#,
    "@t ERROR pq: duplicate key value violates unique constraint \"coupons_pkey\"",
    "@t ERROR request failed\nTraceback (most recent call last):\n  File \"/srv/views.py\", line 7, in cart\nKeyError: 'item'",
  ]

  private static func story(of log: ApplicationLog) throws -> [String] {
    let report = try log.report()
    return [report.verdict.status.rawValue] + (report.plan ?? []).map(\.code.rawValue)
      + report.incidents.map {
        "\($0.kind) \($0.status) \($0.severity) \($0.startedAt.timeOfDay) \($0.endedAt?.timeOfDay ?? "")"
      }
  }

  @Test("Unrelated lines change nothing", .sweep, arguments: Array(0..<stories.count * 4).sample(stories.count))
  func unrelatedLines(seed: Int) throws {
    var dice = SeededGenerator(seed: UInt64(seed))
    let quiet = Self.stories[seed % Self.stories.count]()
    var busy = quiet
    let count = [30, 600, 2500, 6000][seed / Self.stories.count]
    for text in Self.unrelated.shuffled(using: &dice).prefix(3) {
      busy.say("app", at: (0..<count).map { _ in Double.random(in: 1..<358, using: &dice) }, text)
    }
    for _ in 0..<count {
      let word = String((0..<8).map { _ in "ghjkmnqvxz".randomElement(using: &dice) ?? "x" })
      busy.say("app", at: [.random(in: 1..<358, using: &dice)], "@t INFO shared \(word)")
    }
    let stories = try [busy, quiet].map(Self.story)
    #expect(stories[0] == stories[1])
  }

  @Test(
    "The application's other errors change no count of failed writes",
    arguments: ["@t ERROR request @n: the coupon has expired", "@t ERROR could not update the thumbnail"],
    [0.3, 0.7, 2.9]
  )
  func otherErrors(text: String, pause: Double) throws {
    let quiet = ApplicationLog(failoverAt: 100).saying(every: 1, in: 1..<101, Self.written)
      .saying(every: 1, in: 101..<126, "@t ERROR write @n failed").saying(every: 1, in: 126..<360, Self.written)
    let busy = quiet.saying(every: pause, in: 1.05..<359.9, text)
    let counts = try [busy, quiet].map { try $0.report().incidents.map(\.impact.failedWrites) }
    #expect(counts[0] == counts[1] && counts[1] == [25])
  }

  @Test("The number of errors changes nothing", .slow, arguments: [359.0, 250])
  func repeatedErrors(end: Double) throws {
    func log(errorsEvery pause: Double) -> ApplicationLog {
      var log = ApplicationLog()
      for period in [20...100, 170...end] {
        log.say(
          "app",
          at: stride(from: period.lowerBound, to: period.upperBound, by: pause) + [period.upperBound],
          Self.refused
        )
      }
      return log
    }
    #expect(try Self.story(of: log(errorsEvery: 0.005)) == Self.story(of: log(errorsEvery: 1)))
  }
}
