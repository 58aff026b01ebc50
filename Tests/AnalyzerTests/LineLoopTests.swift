import Analyzer
import BundledParsers
import Model
import Reading
import TestSupport
import Testing

/// The loop leaves a line with a trailing blank to the search among all heads, so such lines are the oracle.
struct LineLoopTests {
  private static let examples: [[String]] = {
    var documented = ParserCatalogue()
    _ = documented.load(ParserFile.unpacked(BundledParsers.sources), findsLiterals: false)
    return documented.components.map {
      $0.heads.compactMap(\.example) + $0.messages.flatMap { $0.examples.map(\.line) }
    }
  }()

  private func classified(_ lines: [String], endingIn end: String, program: String?) -> Classified {
    var batch = LineBatch(bytes: [], lines: [], programs: program.map { [$0] } ?? [])
    for (index, line) in lines.map({ $0 + end }).enumerated() {
      var record = LineRecord(start: batch.bytes.count, length: line.utf8.count, source: SourceID(0), number: index + 1)
      if program != nil { record.program = 0 }
      batch.lines.append(record)
      batch.bytes += line.utf8 + [0x0A]
    }
    var classifier = Classifier(catalogue: .bundled)
    var output = Classified()
    classifier.consume(batch, into: &output)
    classifier.finish(into: &output)
    return output
  }

  @Test(.sweep, arguments: [nil, "patroni", "postgres", "haproxy", "pgbouncer"].sample(1))
  func agreesOnExamplesAmongIndentedLines(program: String?) {
    var random = SeededGenerator(seed: 25)
    var events = 0
    for examples in Self.examples {
      let lines = examples.filter { !$0.contains("\n") }.shuffled(using: &random).flatMap { line in
        let others = ["\t" + line, " " + line, "\t  FROM orders o", "    raise ERROR", "no known line"]
        return [line] + others.shuffled(using: &random).prefix(2)
      }
      let (quick, slow) = (
        classified(lines, endingIn: "", program: program), classified(lines, endingIn: " ", program: program)
      )
      #expect(Set(quick.events).symmetricDifference(slow.events).map { "\($0.message): \($0.text)" } == [])
      #expect(Set(quick.readings).symmetricDifference(slow.readings).map { lines[$0.line - 1] } == [])
      #expect(quick.tallies.map(\.recognizedLines) == slow.tallies.map(\.recognizedLines))
      #expect(quick.tallies.map(\.unrecognizedErrors) == slow.tallies.map(\.unrecognizedErrors))
      events += slow.events.count
    }
    #expect(events > 1000)
  }
}
