import Analyzer
import Foundation
import Model
import TestSupport
import Testing

/// A folder with more events than are held gives the same incidents as with all of them.
struct SideBySideTests {
  /// Failovers, by the name of the program that logged each line.
  private static func logs() throws -> [String: [String]] {
    var logs: [String: [String]] = [:]
    for line in try (0..<32).map(HistoryTests.failover).joined().split(separator: "\n") {
      guard let bar = line.firstIndex(of: "|") else { continue }
      logs[String(line.prefix { $0 != " " }), default: []].append(String(line[bar...].dropFirst(2)))
    }
    return logs
  }

  /// Whether events were discarded.
  private static func expectSameIncidents(in logs: [String: [String]]) throws -> Bool {
    let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    for (name, lines) in logs {
      try Data((lines.joined(separator: "\n") + "\n").utf8).write(to: folder.appending(path: name + ".log"))
    }
    let whole = BatchAnalysis(options: AnalysisOptions()).run(paths: [folder.path])
    let bounded = BatchAnalysis(options: AnalysisOptions(window: 1500)).run(paths: [folder.path])
    #expect(whole.report.incidents.count >= 32)
    #expect(bounded.report.incidents.map(\.id) == whole.report.incidents.map(\.id))
    #expect(bounded.report.incidents.map(\.summary) == whole.report.incidents.map(\.summary))
    #expect(bounded.report.incidents.map(\.rootCause.code) == whole.report.incidents.map(\.rootCause.code))
    #expect(bounded.report.verdict == whole.report.verdict)
    #expect(bounded.report.input.sources.map(\.lines) == whole.report.input.sources.map(\.lines))
    #expect(bounded.report.input.firstAt == whole.report.input.firstAt)
    let isCompacted = bounded.report.input.warnings.contains { $0.contains("held at once") }
    #expect(isCompacted ? bounded.events.count * 2 < whole.events.count : bounded.report == whole.report)
    return isCompacted
  }

  @Test("old events of a folder are discarded", .slow)
  func folder() throws { #expect(try Self.expectSameIncidents(in: Self.logs())) }

  @Test("also if a client prints no dates", .slow)
  func withoutDates() throws {
    var logs = try Self.logs()
    logs["monitor"] = logs["monitor"]?.map { $0.replacing("[2025-08-10 ", with: "[") }
    #expect(try Self.expectSameIncidents(in: logs))
  }

  @Test("also if a file is in another time zone", .slow)
  func otherZone() throws {
    var logs = try Self.logs()
    logs["monitor"] = logs["monitor"]?.map { line in
      line.replacing("[2025-08-10 01:", with: "[2025-08-10 09:").replacing("[2025-08-10 02:", with: "[2025-08-10 10:")
        .replacing("[2025-08-10 03:", with: "[2025-08-10 11:")
    }
    #expect(try Self.expectSameIncidents(in: logs))
  }

  @Test("all events are kept if old lines follow new ones", .slow)
  func outOfOrder() throws {
    var logs = try Self.logs()
    let lines = try #require(logs["pg2"])
    logs["pg2"] = Array(lines[(lines.count / 4)...] + lines[..<(lines.count / 4)])
    #expect(try !Self.expectSameIncidents(in: logs))
  }
}
