import Clocks
import Model
@testable import Reading
import Analyzer
import TestSupport
import Testing

@Suite("Ordinary damage to a file loses no line")
struct DamagedFileTests {
  private static let lines = (10..<16).map {
    "pg1  | 2025-08-10 21:57:\($0),000 INFO: promoted self to leader by acquiring session lock\n"
  }

  private func events(in text: String) throws -> [String] {
    let scratch = try ScratchDirectory()
    let result = BatchAnalysis(options: AnalysisOptions()).run(paths: [try scratch.write(text, to: "compose.log")])
    return result.events.map { "\(result.sources[$0.event.source.index].name) \($0.event.line) \($0.event.kind)" }
  }

  @Test(arguments: [("", 4096), ("pg1  | 2025-08-10 21:5", 4096), ("pg1  | 2025", 3 << 20), ("\u{FEFF}", 0)])
  func beforeALine(rest: String, zeros: Int) throws {
    var damaged = Self.lines
    damaged[3] = rest + String(repeating: "\0", count: zeros) + damaged[3]
    #expect(try events(in: damaged.joined()) == events(in: Self.lines.joined()))
  }

  @Test(.slow) func anErrorAtTheEndOfTheLongestLine() throws {
    let query = String(repeating: "orders.name, ", count: 80_000)
    let error =
      "app  | 2025-08-10 21:57:20,000 ERROR \(query) psycopg2.OperationalError: server closed the connection unexpectedly\n"
    #expect(try events(in: Self.lines.joined() + error).last?.hasPrefix("app 7 client") == true)
  }
}
