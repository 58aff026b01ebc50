import Foundation
import Model
import TestSupport
import Testing

@Suite("Clients without a parser")
struct AnyClientTests {
  private typealias Stack = OrdinaryStack
  private typealias Form = @Sendable (Stack.Attempt) -> String

  private static let writers: [String: Form] = [
    "shell": { "\($0.clock) \($0.isGood ? "OK" : "FAIL")" },
    "exit status": { "\($0.epoch) rc=\($0.isGood ? 0 : 2)" },
    "psql below date": {
      "Wed Dec 30 \($0.clock) UTC 2026\n\($0.isGood ? "INSERT 0 1" : "psql: error: " + Stack.error)"
    },
    "psql's rows": { $0.isGood ? "\($0.time)+00|\($0.number)" : "psql: error: \(Stack.error)" },
    "CSV": { "\($0.iso),\($0.number),\($0.isGood ? "ok" : "error"),4.1" },
    "JSON": { #"{"check":"write","ok":\#($0.isGood),"time":\#($0.epoch)000}"# },
    "logfmt": { "ts=\($0.iso) op=insert \($0.isGood ? "result=ok err=<nil>" : "err=\"driver: bad connection\"")" },
    "another zone": { "[07\($0.clock.dropFirst(2))] \($0.isGood ? "inserted order \($0.number)" : Stack.error)" },
    "pgbench": { $0.isGood ? progress($0.epoch) : "pgbench: error: \(Stack.error)" },
  ]

  private static func progress(_ epoch: Int) -> String {
    "progress: \(epoch).000 s, 340.0 tps, lat 2.814 ms stddev 0.659, 0 failed"
  }

  @Test(.sweep, arguments: writers.keys.sorted().sample(2), [false, true])
  func aWriterGivesBothEnds(form: String, isFile: Bool) throws {
    let own = Stack.attempts.compactMap { Self.writers[form]?($0) }
    let report = try isFile ? Stack.report(file: own) : Stack.report(Stack.prefixed(own) + Stack.cluster)
    let outage = try Stack.outage(in: report)
    #expect(outage.observedBy == .client)
    #expect(abs((outage.duration ?? 0) - Stack.seconds) <= 1)
    #expect(report.incidents.first?.impact.failedWrites == 25)
    #expect(report.input.sources.compactMap(\.client).map(\.shows) == [.writes])
  }

  @Test func errorsAreCountedByAttemptsAndEndWithTheLinks() throws {
    let own = Stack.attempts.filter { !$0.isGood }.map {
      """
      \($0.time) WARN [pool-1] db.Pool - \(Stack.error)
      \($0.time) ERROR [pool-1] shop.Orders - order not saved
      org.postgresql.util.PSQLException: The connection attempt failed.
      \tat shop.Orders.save(Orders.java:41)
      """
    }
    let report = try Stack.report(file: own)
    let outage = try Stack.outage(in: report)
    #expect((35...Stack.seconds).contains(outage.duration ?? 0))
    #expect(report.incidents.first?.impact.errors.map(\.count).reduce(0, +) == 25)
  }

  @Test(.slow, arguments: ["reader", "cache", "jobs", "report"])
  func othersChangeNothing(name: String) throws {
    let first = Stack.attempts[0].epoch
    let own: [String] =
      switch name {
      case "reader": (0..<120).map { Self.progress(first + $0) }
      case "cache":
        Stack.attempts.map { "\($0.iso) \($0.isGood ? "write ok" : "write failed: redis: connection refused")" }
      case "jobs": (0..<120).map { "\(first + $0) job \($0 % 30 < 12 ? "failed" : "ok")" }
      default: [try failscope("analyze samples/seed-failover --full").output]
      }
    #expect(try Stack.outage(in: Stack.report(file: own)) == Stack.outage(in: Stack.report()))
  }

  @Test func failuresWithoutTimesAtTheEndPreventAnAllClear() throws {
    let own = Stack.attempts.map { $0.isGood ? "INSERT 0 1" : "psql: error: \(Stack.error)" }
    #expect(try Stack.report(Stack.cluster + Stack.prefixed(own)).verdict.status == .recovered)
    #expect(try Stack.report(Stack.cluster + Stack.prefixed(own + own.prefix(8))).verdict.status == .unknown)
  }

  @Test func aBareFailureAtTheEndIsNoAllClear() throws {
    let own = Stack.attempts.map { "\($0.clock) \($0.isGood && $0.number < 100 ? "OK" : "FAIL")" }
    #expect(try Stack.report(file: own).verdict.status == .outage)
  }

  @Test func theZoneOfAShortLogIsThatInWhichItMeetsThePromotion() throws {
    let beats = stride(from: 7950, to: 30_000, by: 10).flatMap { second in
      let clock = String(format: "%02d:%02d:%02d", second / 3600, second / 60 % 60, second % 60)
      return zip(1..., ["a secondary, and following a leader (postgres-2)", "the leader with the lock"]).map {
        "postgres-\($0)  | 2026-12-30 \(clock),500 INFO: no action. I am (postgres-\($0)), \($1)"
      }
    }
    let own = Stack.attempts.compactMap { Self.writers["another zone"]?($0) }
    #expect(try Stack.outage(in: Stack.report(Stack.cluster + beats, file: own)).observedBy == .client)
  }

  @Test(arguments: ["sysbench", "psql", "pgbench"])
  func aWriterThatNeverComesBackIsAnOutage(name: String) throws {
    let own = Stack.attempts.suffix(40).enumerated().map { number, attempt in
      let (isGood, error) = (
        number < 20, #"error: could not translate host name "lb" to address: Name or service not known"#
      )
      let rate = isGood ? "\(5 + number % 3).00" : "0.00"
      return switch name {
      case "sysbench": "\(attempt.iso) [ \(number)s ] thds: 1 tps: \(rate) (r/w/o: 0.00/\(rate)/0.00) err/s: 0.00"
      case "psql": "Wed Dec 30 \(attempt.clock) UTC 2026\n\(isGood ? "INSERT 0 1" : "psql: " + error)"
      default: isGood ? Self.progress(attempt.epoch) : "pgbench: " + error
      }
    }
    let lines = ["transaction type: <builtin: TPC-B (sort of)>"] + own
    let report = try Stack.report(Stack.cluster + Stack.prefixed(lines))
    #expect(report.verdict.status == .outage)
    #expect(report.incidents.last?.kind == .routingOutage)
    #expect(try Stack.report(file: lines).incidents.last?.status == .ongoing)
  }

  @Test func aMistakeInAStatementIsNoOutage() throws {
    let own = Stack.attempts.map { attempt in
      let text = 100..<104 ~= attempt.number ? "write failed: duplicate key value" : "write ok"
      return "\(attempt.iso) \(attempt.isGood ? text : Stack.error)"
    }
    #expect(try Stack.report(file: own).incidents.flatMap(\.impact.writeOutages).map(\.observedBy) == [.client])
  }

  @Test(arguments: ["reads", "unrelated"])
  func theOptionCorrects(use: String) throws {
    #expect(try Stack.outage(in: Stack.report(Stack.lines, "--client", "tester=\(use)")).observedBy != .client)
  }

  @Test func theOptionPlacesAServer() throws {
    let time = Stack.attempts[20].iso.dropLast().replacing("T", with: " ")
    let lines = Stack.lines + ["wiki | \(time) UTC [1] LOG:  database system is ready to accept connections"]
    func placement(in report: Report) -> PartPlacement? { report.cluster.parts?.first { $0.name == "wiki" }?.placement }
    #expect(try placement(in: Stack.report(lines)) == .foreign)
    #expect(try placement(in: Stack.report(lines, "--place", "wiki=own")) == .own)
  }

  @Test func aMistypedSourceIsNamed() throws {
    #expect(try Stack.report(Stack.lines, "--client", "testr").input.warnings.contains { $0.contains("testr") })
  }

  @Test func tailHasTheSameWitness() throws {
    let run = try BuiltProgram(["tail", "-"], input: .text(Stack.lines.joined(separator: "\n"))).run()
    #expect(run.output.contains("38.1 s without writes"))
  }

  @Test(.slow, arguments: 1...6)
  func damagedLinesMakeNoMemberAndNoLoss(seed: Int) throws {
    var random = SeededGenerator(seed: UInt64(seed))
    let forms = Self.writers.sorted { $0.key < $1.key }.map(\.value)
    let own = (0..<8).flatMap { _ in Stack.attempts }.map { attempt in
      let texts = forms.shuffled(using: &random).prefix(2).map { $0(attempt) }
      let head = texts[0].dropFirst(.random(in: 0...3, using: &random)).prefix(.random(in: 0...60, using: &random))
      return "\(head)\(texts[1].suffix(.random(in: 0...30, using: &random)))"
    }
    let report = try Stack.report(Stack.cluster + Stack.prefixed(own))
    #expect(report.cluster.members.map(\.name).sorted() == ["postgres-1", "postgres-2"])
    #expect(!report.incidents.contains { $0.impact.isDataHarmed })
  }
}
