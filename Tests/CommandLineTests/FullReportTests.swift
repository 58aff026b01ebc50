import TestSupport
import Testing

@Suite("--full says nothing twice")
struct FullReportTests {
  @Test(arguments: ["seed-rejoin-failed", "crash-loop", "etcd-quorum-loss", "ordinary-stack", "stalled-leader"])
  func aLineIsQuotedOnceAndThenCited(sample: String) throws {
    var quotes: [Substring] = []
    for line in try failscope("--full --width 1000 samples/\(sample)").output.split(separator: "\n") {
      if let quote = line.wholeMatch(of: #/ +(\S+:\d+  .*)/#)?.output.1 {
        #expect(!quotes.contains(quote))
        quotes.append(quote)
      }
      for place in line.firstMatch(of: #/\(([^()]*) above\)$/#)?.output.1.split(separator: ", ") ?? [] {
        #expect(quotes.contains { $0.hasPrefix(place + "  ") })
      }
    }
    #expect(!quotes.isEmpty)
  }

  @Test(arguments: [
    "20.4 s", "15.1 s", "11.1 s", "6.7 s", "no server for writes", "WAL that is not part", "runs none", "17 to 24",
  ])
  func aFactStandsOnce(fact: String) throws {
    #expect(try failscope("--full --width 1000 samples/seed-rejoin-failed").output.ranges(of: fact).count == 1)
  }

  @Test func aQuotedEventIsListedToo() throws {
    let output = try failscope("--full --width 1000 samples/seed-rejoin-failed").output
    #expect(output.contains("selected new timeline ID: 3") && output.contains("starts timeline 3"))
    #expect(output.contains("leaves recovery") && !output.contains("See the phase"))
  }

  @Test func aStepOfTwoIncidentsStandsOnce() throws {
    let log = try Repository.text(failover)
    let again = log.replacing("2025-08-10", with: "2025-08-11").replacing("Aug 10", with: "Aug 11")
    let output = try failscope("--full --width 1000", input: .text(log + again)).output
    #expect(output.ranges(of: "after SQLSTATE 25006").count == 1 && output.contains("As in incident 1."))
  }

  @Test func aStepForLaterIsOneLine() throws {
    let output = try failscope("--full --width 1000 samples/seed-rejoin-failed").output
    let rows = output.split(separator: "\n").drop { !$0.contains(/^ *\d+\. later/) }.prefix {
      $0.first?.isLetter != true
    }
    #expect(rows.count > 3 && rows.allSatisfy { $0.contains(/^ *\d+\. later .*\(failscope explain \w+\)$/) })
  }

  @Test func certaintyIsAWord() throws {
    let output = try failscope("--full --width 1000 samples/seed-rejoin-failed").output
    #expect(output.contains("likely)") && !output.contains("% sure"))
  }
}
