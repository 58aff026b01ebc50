import Foundation
import TestSupport
import Testing

/// The golden files of this suite are recorded with `make golden`.
@Suite("Golden reports and help texts")
struct GoldenReportTests {
  struct Case: CustomTestStringConvertible {
    var arguments: [String]
    /// Relative to `Golden`.
    var file: String
    var testDescription: String { file }
  }

  /// A form is kept for as few samples as show its layout, so that a reviewer can read all differences.
  private static let forms: [(file: String, options: [String], samples: [Sample])] = [
    ("brief.txt", [], Sample.allCases), ("summary.json", ["--format", "summary"], Sample.allCases),
    ("report.txt", ["--full"], [.seedFailover, .seedRejoinFailed, .switchover, .etcdQuorumLoss, .healthy]),
    ("report.md", ["--format", "markdown"], [.seedFailover]), ("report.json", ["--format", "json"], [.seedFailover]),
  ]
  private static let helpTopics = [
    "", "analyze", "tail", "events", "parsers", "explain", "schema", "diff", "stats", "bundle", "monitor", "check",
    "mcp", "kube", "timeline",
  ]

  static let reports: [Case] = forms.flatMap { file, options, samples in
    samples.map { sample in
      Case(arguments: ["analyze", "samples/\(sample.rawValue)"] + options, file: "\(sample.rawValue)/\(file)")
    }
  }

  static let others: [Case] =
    helpTopics.map { topic in
      Case(
        arguments: (topic.isEmpty ? [] : [topic]) + ["--help"],
        file: "help/\(topic.isEmpty ? "failscope" : topic).txt"
      )
    } + [
      Case(arguments: ["timeline", "samples/seed-failover"], file: "seed-failover/timeline.txt"),
      Case(arguments: ["timeline", "samples/seed-rejoin-failed"], file: "seed-rejoin-failed/timeline.txt"),
      Case(arguments: ["samples/seed-failover", "--format", "markdown", "--short"], file: "seed-failover/ticket.md"),
      Case(arguments: ["timeline", "--full", "samples/seed-failover"], file: "seed-failover/timeline-full.txt"),
      Case(arguments: ["events", "samples/seed-failover"], file: "seed-failover/events.txt"),
      Case(arguments: ["events", "samples/seed-failover", "--format", "ndjson"], file: "seed-failover/events.ndjson"),
    ]

  @Test(arguments: reports + others)
  func output(_ example: Case) throws {
    let outcome = try failscope(example.arguments)
    #expect(outcome.status == 0)
    #expect(outcome.errors.isEmpty)
    let golden = GoldenText("Tests/CommandLineTests/Golden/\(example.file)")
    #expect(golden.difference(from: outcome.output) == nil)
  }

  @Test("a pipe, to which Compose prints no exit of a container")
  func piped() throws {
    let log = try Repository.text(failover).replacing(/.*exited with code.*\n/, with: "")
    let golden = GoldenText("Tests/CommandLineTests/Golden/seed-failover/piped.txt")
    #expect(golden.difference(from: try failscope([], input: .text(log)).output) == nil)
  }

  /// In a page, `<!-- output: FILE -->` stands before a block that is a copy of that golden file.
  ///
  /// `FILE from 'TEXT' before 'TEXT'`, or one of the two, names an excerpt by the first lines that contain the texts.
  @Test("the manual shows what the program prints")
  func manualIsCurrent() throws {
    let block = /(?s)(<!-- output: (\S+)(?: from '([^']+)')?(?: before '([^']+)')? -->\n```\w*\n).*?```/
    let folder = Repository.root.appendingPathComponent("docs").path
    let names = try FileManager.default.subpathsOfDirectory(atPath: folder).filter { $0.hasSuffix(".md") }
    for page in ["README.md"] + names.map({ "docs/\($0)" }) {
      let text = try Repository.text(page)
      let markers = text.components(separatedBy: "<!-- output:").count - 1
      let blocks = text.matches(of: block).count
      #expect(markers == blocks, "\(page) has a malformed marker")
      let current = try text.replacing(block) { match -> String in
        let (_, opening, file, first, end) = match.output
        return try String(opening) + excerpt(of: String(file), from: first, before: end) + "```"
      }
      #expect(GoldenText(page).difference(from: current) == nil)
    }
  }

  /// An ellipsis stands for the lines that are left out at either end.
  private func excerpt(of file: String, from first: Substring?, before end: Substring?) throws -> String {
    var lines: [Substring] = try Repository.text(file).split(separator: "\n", omittingEmptySubsequences: false)
    func position(of text: Substring) throws -> Int {
      let found: Int? = lines.firstIndex { $0.contains(text) }
      return try #require(found, "\(file) has no line with '\(text)'")
    }
    if let first {
      let start = try position(of: first)
      lines.replaceSubrange(..<start, with: ["…"])
    }
    if let end {
      let stop = try position(of: end)
      lines.removeSubrange(stop...)
      while lines.last == "" { lines.removeLast() }
      lines.append("…\n")
    }
    return lines.joined(separator: "\n")
  }

  @Test("the short report on one incident has at most 40 rows", arguments: Sample.allCases)
  func fitsTheScreen(_ sample: Sample) throws {
    let lines = try Repository.text(sample.golden("brief.txt")).dropLast()
      .split(separator: "\n", omittingEmptySubsequences: false)
    let body = lines.suffix(from: lines.firstIndex { $0.hasPrefix("Incident ") } ?? 0)
    #expect(body.reduce(0) { $0 + max(1, ($1.count + 79) / 80) } <= 40)
  }

  @Test("every sample is covered")
  func samplesAreCovered() throws {
    let folder = Repository.root.appendingPathComponent("samples").path
    let names = try FileManager.default.contentsOfDirectory(atPath: folder).filter { $0 != "README.md" }
    #expect(names.sorted() == Sample.allCases.map(\.rawValue).sorted())
    let readme = try Repository.text("samples/README.md")
    for name in names { #expect(readme.contains("`\(name)`")) }
  }
}
