import Foundation
import TestSupport
import Testing

@Suite("What users type without reading the help")
struct HabitTests {
  // MARK: - Output

  @Test(
    "the name of the output file decides the format",
    .slow,
    arguments: [("a.html", "html"), ("a.json", "json"), ("a.md", "markdown"), ("a.csv", "csv"), ("a.txt", "terminal")]
  )
  func formatByName(name: String, format: String) throws {
    let printed = try failscope("analyze \(failover) --format \(format)").output
    for option in ["-o", "--output"] {
      let scratch = try ScratchDirectory()
      let path = scratch.path(name)
      #expect(try failscope(["analyze", failover, option, path]).status == 0)
      #expect(try String(contentsOfFile: path, encoding: .utf8) == printed)
    }
  }

  @Test("the output does not replace a log", arguments: ["analyze", "bundle"])
  func outputIsInput(command: String) throws {
    let scratch = try ScratchDirectory()
    let path = try scratch.write("a line\n", to: "pg1.log")
    #expect(try failscope([command, path, "-o", path]).status == 64)
    #expect(try String(contentsOfFile: path, encoding: .utf8) == "a line\n")
  }

  @Test("--format overrides the name of the output file")
  func formatByOption() throws {
    let scratch = try ScratchDirectory()
    let path = scratch.path("report.html")
    #expect(try failscope(["analyze", failover, "--format", "json", "-o", path]).status == 0)
    #expect(try String(contentsOfFile: path, encoding: .utf8).hasPrefix("{"))
  }

  // MARK: - Times

  struct Span {
    var typed: [String]
    var exact: [String]
  }

  /// The log ends at 21:58:01.548.
  static let spans: [Span] = [
    Span(typed: ["--since", "21:57:41"], exact: ["--since", "2025-08-10T21:57:41Z"]),
    Span(typed: ["--since", "21:57", "--until", "21:57:50"], exact: ["--until", "2025-08-10T21:57:50Z"]),
    Span(typed: ["--since", "20s"], exact: ["--since", "2025-08-10T21:57:41.548Z"]),
    Span(typed: ["--since", "20 sec ago"], exact: ["--since", "2025-08-10T21:57:41.548Z"]),
    Span(typed: ["--until", "0m20s"], exact: ["--until", "2025-08-10T21:57:41.548Z"]),
    Span(typed: ["--since", "1h", "--until", "22:00"], exact: []),
  ]

  @Test("a time without lines is not taken for a log without dates")
  func emptySpan() throws {
    let report = try failscope(["analyze", failover, "--since", "2030-01-01", "--full", "--width", "120"]).output
    #expect(report.contains("No line is from the chosen time"), "\(report)")
    #expect(report.contains("the log covers 2025-08-10T21:57:21"))
  }

  @Test(
    "--since and --until take a time of day, or a time before the end of the log",
    .sweep,
    arguments: spans.sample(2)
  )
  func times(_ span: Span) throws {
    let log = BuiltProgram.Input.file(Repository.root.appendingPathComponent(failover).path)
    let inputs: [(paths: [String], input: BuiltProgram.Input)] = [([failover], .nothing), ([], log)]
    for (paths, input) in inputs {
      let expected = try failscope(["events"] + span.exact + paths, input: input)
      let outcome = try failscope(["events"] + span.typed + paths, input: input)
      #expect(outcome.status == 0, "\(outcome.errors)")
      #expect(!outcome.output.isEmpty)
      #expect(outcome.output == expected.output)
    }
  }

  // MARK: - Input

  @Test(
    "an input that cannot be read gives status 1, and the others are analyzed",
    arguments: ["broken.log.gz", "broken.zip", "core", "empty"]
  )
  func unreadable(name: String) throws {
    let scratch = try ScratchDirectory()
    let compressed = Repository.root.appendingPathComponent("samples/etcd-quorum-loss/etcd1.log.gz")
    try Data(contentsOf: compressed).prefix(2000).write(to: scratch.url.appendingPathComponent("broken.log.gz"))
    _ = try scratch.write("PK\u{3}\u{4}", to: "broken.zip")
    _ = try scratch.write(String(repeating: "\0", count: 600), to: "core")
    try FileManager.default.createDirectory(atPath: scratch.path("empty"), withIntermediateDirectories: false)
    let outcome = try failscope(["analyze", failover, scratch.path(name)])
    #expect(outcome.status == 1)
    #expect(outcome.hasOneComplaint, "\(outcome.errors)")
    #expect(outcome.errors.contains(name), "\(outcome.errors)")
    #expect(outcome.output.contains("pg2"))
  }

  @Test("a bundle can be written to standard output")
  func bundleInPipe() throws {
    let line: Substring = "failscope bundle incident.log -o - > c.tar.zst && test ! -e ./- && failscope c.tar.zst"
    #expect(try Self.status(of: line, in: Self.folderOfLogs()) == 0)
  }

  @Test("the output of a command can be given as a file")
  func processSubstitution() throws {
    let scratch = try Self.folderOfLogs()
    let analyzed = try Self.status(of: "failscope <(cat incident.log) | grep pg2", in: scratch)
    #expect(analyzed == 0)
    let dated = try Self.status(of: "failscope --since 1h <(cat incident.log)", in: scratch)
    #expect(dated == 64)
  }

  @Test(
    "the status says whether all of the input was read",
    .slow,
    arguments: [
      ("tar -cf ticket.tar incident && failscope analyze ticket.tar/incident/compose.log", 0),
      ("tar -cf ticket.tar incident && failscope analyze ticket.tar/incident/other.log", 1),
      ("tar -cf t.tar pg1.log && tar -rf t.tar pg1.log && failscope analyze t.tar", 0),
      ("tar -cf t.tar pg1.log && echo >> pg1.log && tar -rf t.tar pg1.log && failscope analyze t.tar", 1),
      ("head -c 2000 pg2.log.gz | failscope analyze -", 1),
      ("cat pg2.log.gz | failscope analyze -", 0),
    ]
  )
  func partsOfFiles(line: Substring, status: Int32) throws {
    #expect(try Self.status(of: line, in: Self.folderOfLogs()) == status)
  }

  // MARK: - Examples

  @Test(
    "the examples in the help can be pasted and run",
    .slow,
    arguments: [
      "", "analyze", "tail", "events", "parsers", "explain", "diff", "stats", "bundle", "check", "monitor", "kube",
    ]
  )
  func examples(command: String) throws {
    let help = try failscope("\(command) --help").output.split(separator: "\n", omittingEmptySubsequences: false)
    let start = try #require(help.firstIndex(of: "EXAMPLES:"))
    let examples = help[(start + 1)...].prefix { !$0.isEmpty }
    #expect(!examples.isEmpty)
    let scratch = try Self.folderOfLogs()
    for example in examples {
      #expect(example.hasPrefix("  "), "the line before '\(example)' is too long, and wraps")
      guard !Self.needsCluster(example) else { continue }
      let status = try Self.status(of: example, in: scratch)
      #expect(status == 0, "\(example)")
    }
  }

  @Test("a write that succeeded after a failover is not called lost, although the log begins during it")
  func lossOfLaterWrites() throws {
    let lines = try Repository.text(failover).split(separator: "\n").drop { !$0.contains("21:57:50") }
    let run = try BuiltProgram([], input: .text(lines.joined(separator: "\n"))).run()
    #expect(run.output.contains("Data lost?   Not known."), "\(run.output)")
  }

  private static func needsCluster(_ example: Substring) -> Bool {
    [
      "--compose", "--kubernetes", "/var/log", "monitor", "check", "patronictl", "loki://", "ssh://", "/etc/",
      "failscope kube",
    ].contains {
      example.contains($0)
    }
  }

  /// A folder with the files that the examples name, and with programs that print a log.
  private static func folderOfLogs() throws -> ScratchDirectory {
    let scratch = try ScratchDirectory()
    let log = try Repository.text(failover)
    for name in ["incident.log", "today.log", "new.log", "pg1.log", "pg2.log", "haproxy.log", "incident/compose.log"] {
      _ = try scratch.write(log, to: name)
    }
    for name in ["pg2.log.gz", "etcd/etcd1.log.gz"] {
      let target = scratch.url.appendingPathComponent(name)
      try FileManager.default.createDirectory(at: target.deletingLastPathComponent(), withIntermediateDirectories: true)
      let sample = "samples/etcd-quorum-loss/\(target.lastPathComponent)"
      try FileManager.default.copyItem(at: Repository.root.appendingPathComponent(sample), to: target)
    }
    let report = try failscope("analyze \(failover) --format json").output
    for name in ["old", "before", "after", "archive/one"] { _ = try scratch.write(report, to: "\(name).json") }
    for name in ["docker", "kubectl", "journalctl"] {
      _ = try scratch.writeProgram("#!/bin/sh\ncat incident.log\n", to: "bin/\(name)")
    }
    _ = try scratch.writeProgram("#!/bin/sh\ncat\n", to: "bin/jq")
    return scratch
  }

  private static func status(of line: Substring, in scratch: borrowing ScratchDirectory) throws -> Int32 {
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    process.arguments = ["bash", "-c", "set -o pipefail; \(line)"]
    process.currentDirectoryURL = scratch.url
    let programs = [scratch.path("bin"), BuiltProgram.executable.deletingLastPathComponent().path, "/usr/bin", "/bin"]
    process.environment = ["HOME": scratch.url.path, "PATH": programs.joined(separator: ":")]
    process.standardInput = FileHandle.nullDevice
    process.standardOutput = FileHandle.nullDevice
    process.standardError = FileHandle.nullDevice
    try process.run()
    process.waitUntilExit()
    return process.terminationStatus
  }
}
