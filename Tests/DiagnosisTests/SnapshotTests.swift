import Analyzer
import Foundation
import Model
import Reporting
import State
import TestSupport
import Testing

@testable import ClusterFacts
@testable import Remediation

/// `make snapshot` keeps what this build says about every input, for `scripts/compare-reports`.
///
/// Other runs take a few inputs of each kind, and keep nothing.
@Suite("Snapshots for comparing two builds")
struct SnapshotTests {
  private static let folder = ProcessInfo.processInfo.environment["FAILSCOPE_SNAPSHOT"]
  private static let limit = folder == nil ? 2 : Int.max

  private static let recordings = ["samples", "Tests/Chaos", "Tests/Alarms"].flatMap { parent in
    let names = (try? FileManager.default.contentsOfDirectory(atPath: parent)) ?? []
    return names.sorted().filter { !$0.hasSuffix(".md") && $0 != "varied" }.map { "\(parent)/\($0)" }
  }

  private static let faults: [String: @Sendable (inout AnsweringStack) -> Void] = [
    "pg1-stopped": { $0.halt("pg1") },
    "pg1-paused": { $0.halt("pg1", as: "paused") },
    "pg2-stopped": { $0.halt("pg2") },
    "etcd-member-stopped": { $0.halt("etcd3") },
    "etcd-majority-stopped": { $0.halt("etcd1", "etcd2") },
    "proxy-stopped": { $0.halt("haproxy") },
    "proxy-leads-nowhere": { $0.answers.entrances[0].way = .nowhere },
    "pooler-paused": { $0.lines.append("150 pgbouncer pgbouncer PAUSE command issued") },
    "patroni-dead": { ($0.answers.members[0].patroni.process, $0.answers.members[0].agent) = (.absent, nil) },
    "loop-hangs": { $0.answers.members[1].isLoopRunning = false },
    "cut-off": { $0.answers.members[1].reachesStore = false },
    "disk-full": { $0.answers.members[1].freeBytes = 0 },
    "read-only": { $0.answers.members[0].server?.facts?.isReadOnly = true },
    "no-stream": { for index in 0...1 { $0.answers.members[index].server?.facts?.isStreaming = false } },
    "two-primaries": { for index in 0...1 { $0.answers.members[index].server?.facts?.isInRecovery = false } },
  ]

  /// A fault that is paired with itself stands alone.
  private static let pairs = faults.keys.sorted().flatMap { first in
    faults.keys.sorted().filter { $0 >= first }.map { [first, $0] }
  }

  @Test(arguments: Scenario.all.prefix(limit)) func scenarios(_ scenario: Scenario) throws {
    let title = scenario.title.split { !$0.isLetter && !$0.isNumber }.joined(separator: "-").prefix(200)
    try keep(scenario.report(), as: "scenarios/\(scenario.file)/\(title)")
  }

  @Test(arguments: recordings.prefix(limit)) func recording(_ path: String) throws {
    let report = BatchAnalysis(options: AnalysisOptions()).run(paths: [path]).report
    #expect(report.input.lines > 0)
    try keep(report, as: "recordings/\(path)")
  }

  @Test(arguments: pairs.prefix(limit), [false, true]) func checks(_ names: [String], afterFailover: Bool) throws {
    var stack = afterFailover ? AnsweringStack.afterFailover : AnsweringStack()
    for name in names.distinct { Self.faults[name]?(&stack) }
    let report = try stack.report()
    #expect([.degraded, .outage].contains(report.verdict.status) && !report.steps.isEmpty)
    try keep(report, as: "checks/\(afterFailover ? "after-failover" : "calm")/\(names.joined(separator: "+"))")
  }

  private func keep(_ original: Report, as name: String) throws {
    var report = original
    report.generator.version = ""
    // Each run has another scratch folder, and a source may be named after it.
    if let scratch = report.input.sources.first?.path.firstMatch(of: #/.*/(failscope-[0-9A-F-]{36})/#) {
      report.changeTexts { text, _ in text = text.replacing(scratch.0, with: "").replacing(scratch.1, with: "scratch") }
    }
    let texts = [
      "report.json": try json(report),
      "screen.txt": terminal(report, options: TerminalOptions(width: 80, isBrief: true)),
      "full.txt": terminal(report, options: TerminalOptions(width: 80, isBrief: false)),
    ]
    #expect(texts.values.allSatisfy { !$0.isEmpty })
    guard let folder = Self.folder else { return }
    try FileManager.default.createDirectory(atPath: "\(folder)/\(name)", withIntermediateDirectories: true)
    for (file, text) in texts { try Data(text.utf8).write(to: URL(fileURLWithPath: "\(folder)/\(name)/\(file)")) }
  }
}
