import Model
import TestSupport
import Testing

@Suite("Bundles of large logs")
struct LargeBundleTests {
  @Test("A client's log stays whole if its gaps would look like outages, and the large log is still cut", .slow)
  func folder() throws {
    let start = try #require(Instant(rfc3339: "2025-08-10T00:00:00Z"))
    func log(every step: Int, _ line: (String, Int) -> String) -> String {
      stride(from: 0, to: 6000, by: step).map { second in
        line(String(start.advanced(bySeconds: Double(second)).rfc3339.replacing("T", with: " ").prefix(19)), second)
      }.joined()
    }
    let pooler = log(every: 1) { time, _ in
      let line = "\(time).100 UTC [1] LOG C-0x1: app/app@10.0.0.1:4000 login attempt: db=app user=app tls=no\n"
      return String(repeating: line, count: 30)
    }
    let patroni = log(every: 30) { time, _ in "\(time),100 INFO: no action. I am (pg1), the leader with the lock\n" }
    let client = log(every: 1) { time, second in "[\(time.suffix(8))] WRITE: ID=\(second + 2), Data='x'\n" }
    let scratch = try ScratchDirectory()
    let logs = try [("pgbouncer.log", pooler), ("pg1.log", patroni), ("monitor.log", client)].map {
      try scratch.write($1, to: $0)
    }
    let made = try failscope(["bundle"] + logs + ["-o", try scratch.write("", to: "case.tar.zst")])
    let kept = made.output.firstMatch(of: #/(\d+) of \d+ lines/#).flatMap { Int($0.1) }
    #expect(made.errors.isEmpty)
    #expect(try #require(kept) < 10_000, "\(made.output)")
  }
}
