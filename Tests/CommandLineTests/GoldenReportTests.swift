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

  private static let forms = [
    ("brief.txt", []), ("report.txt", ["--full"]), ("report.md", ["--format", "markdown"]),
    ("report.json", ["--format", "json"]), ("summary.json", ["--format", "summary"]),
  ]
  private static let helpTopics = [
    "", "analyze", "tail", "events", "parsers", "explain", "schema", "diff", "stats", "bundle", "monitor", "check",
    "mcp", "kube", "timeline",
  ]

  static let reports: [Case] = Sample.allCases.flatMap { sample in
    forms.map { file, options in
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

  @Test("the README's pipe, to which Compose prints no exit of a container")
  func piped() throws {
    let log = try Repository.text(failover).replacing(/.*exited with code.*\n/, with: "")
    let golden = GoldenText("Tests/CommandLineTests/Golden/seed-failover/piped.txt")
    #expect(golden.difference(from: try failscope([], input: .text(log)).output) == nil)
  }

  /// In a page, `<!-- output: FILE -->` stands before a block that is a copy of that golden file.
  @Test(
    "the manual shows what the program prints",
    arguments: ["README.md", "docs/library.md", "docs/live.md", "docs/timeline.md", "docs/walkthrough.md"]
  )
  func manualIsCurrent(page: String) throws {
    let block = /(?s)(<!-- output: (\S+) -->\n```\w*\n).*?```/
    let text = try Repository.text(page)
    #expect(text.contains(block))
    let current = try text.replacing(block) { try $0.1 + Repository.text(String($0.2)) + "```" }
    #expect(GoldenText(page).difference(from: current) == nil)
  }

  @Test("the short report on one incident has at most 40 rows", arguments: Sample.allCases)
  func fitsTheScreen(_ sample: Sample) throws {
    let lines = try failscope("analyze samples/\(sample.rawValue)").output.dropLast()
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
