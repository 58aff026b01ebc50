import Foundation
import Model
import TestSupport
import Testing

/// A log keeps its story in the forms in which people save it, or the report says that it cannot tell.
@Suite struct SavedLogTests {
  private static let logs: [LabelledLog] = LabelledLog.few.fitting { $0.composeLines != nil }

  @Test(.sweep, arguments: logs.sample(1))
  func splitWithinLines(label: LabelledLog) throws {
    let baseline = try Baseline(label)
    let text = Array((baseline.log.files[0].lines.joined(separator: "\n") + "\n").utf8)
    let folder = try ScratchDirectory()
    let size = text.count / 7 + 1
    let paths: [String] = try (0..<7).map { index in
      let path = try folder.write("", to: "compose.log.0\(index)")
      try Data(text.dropFirst(index * size).prefix(size)).write(to: URL(fileURLWithPath: path))
      return path
    }
    baseline.expectSame(Analyst.report(onFiles: paths), after: "split", Comparison())
  }

  @Test(.sweep, arguments: logs.sample(1))
  func rotatedIntoASubfolder(label: LabelledLog) throws {
    let lines = try #require(try label.read().composeLines)
    func rotated(into folder: String) -> LogSet {
      let files: [LogFile] = lines.sources.flatMap { source -> [LogFile] in
        let own = lines.filter { $0.source == source }.map(\.text)
        let cut = own.count * 2 / 3
        return [
          LogFile(name: "\(source)/var/log/\(folder)server.log.1", lines: Array(own[..<cut])),
          LogFile(name: "\(source)/var/log/server.log", lines: Array(own[cut...])),
        ]
      }
      return LogSet(files: files)
    }
    let (beside, below) = (try Analyst.report(on: rotated(into: "")), try Analyst.report(on: rotated(into: "old/")))
    #expect(Comparison().differences(Outline(beside), Outline(below)) == [])
  }

  @Test(.sweep, arguments: logs.sample(2))
  func sortedLinesInventNoIncident(label: LabelledLog) throws {
    let baseline = try Baseline(label)
    let lines = try #require(baseline.log.composeLines)
    for sorted in [lines.sorted { $0.printed(width: 20) < $1.printed(width: 20) }, lines.sorted { $0.text < $1.text }] {
      let report = try Analyst.report(on: sorted.log())
      #expect(report.incidents.map(\.kind) == baseline.report.incidents.map(\.kind))
      #expect([baseline.report.verdict.status, .unknown].contains(report.verdict.status))
    }
  }

  /// Each exit stands between the lines of two services, and may have been the last line.
  @Test func sortedExitsForbidAnAllClear() throws {
    let label = try #require(LabelledLog.all.first { $0.name == "samples/switchover" })
    let lines = try label.read().files[0].lines + ["pg1 exited with code 137", "pg2 exited with code 137"]
    let report = try Analyst.report(on: LogSet(files: [LogFile(name: "compose.log", lines: lines.sorted())]))
    #expect(report.verdict.status == .unknown)
    #expect(report.input.warnings.contains { $0.contains("sorted by their text") })
  }
}
