import Algorithms
import Analyzer
import Foundation
import JSON
import Model
import Reporting
import TestSupport
import Testing

@Suite("Every format shows one list of rows")
struct OneListTests {
  @Test(.sweep, arguments: SavedLog.recordings.sample(3))
  func recordings(_ name: String) throws { try compareFormats(of: SavedLog(recording: name).result().report) }

  @Test(.sweep, arguments: Scenario.all.sample(30).striding(by: 3).map(\.self))
  func scenarios(_ scenario: Scenario) throws { try compareFormats(of: scenario.report()) }

  /// The time and the phase of each row of the first table with phases.
  private func rows(inMarkdown text: String) -> [[String]] {
    let table = text.split(separator: "\n").drop { !$0.hasSuffix("| Phase |") }.prefix { $0.hasPrefix("|") }.dropFirst(
      2
    )
    return table.map { row in
      let cells = row.split(separator: "|").map { $0.trimmingCharacters(in: .whitespaces) }
      return [cells[0], cells[4].replacing("&gt;", with: ">")]
    }
  }

  private func rows(inPage page: String, of number: Int) -> [[String]] {
    let table = page.split(separator: "Timeline of incident \(number)\"").dropFirst().first?.split(
      separator: "</table>"
    )[0]
    return (table ?? "").split(separator: "\n").filter { $0.hasPrefix("<tr><td>") }.map { row in
      let cells = row.split(separator: "</td>").map { $0.replacing(/<[^>]*>/, with: "") }
      return [String(cells[0]), String(cells[4].replacing("&gt;", with: ">"))]
    }
  }

  private func compareFormats(of whole: Report) throws {
    for index in whole.incidents.indices.prefix(4) {
      var report = whole
      report.chosenIncident = index
      let timeline = ClusterStory.all(in: report, timelines: []).markdown(isFull: false)
      let list = rows(inMarkdown: timeline)
      #expect(rows(inMarkdown: markdown(report, isShort: true)) == list)
      #expect(rows(inPage: html(report), of: index + 1) == list)
      let summary = try #require(JSONValue(parsing: summaryJSON(report).utf8)?["incidents"]?[0]?["timeline"]?.elements)
      #expect(summary.map { $0["phase"] != .null } == list.map { !$0[1].isEmpty })
      let screen = terminal(report, options: TerminalOptions(width: 300, isBrief: true))
      for match in screen.matches(of: /(?m)^(\d\d:\d\d:\d\d)  .*[█·▶] ([A-Za-z][a-z-]+)/) {
        #expect(list.contains { $0[0] == match.1 && $0[1].hasPrefix(match.2) }, "\(match.0)")
      }
      #expect(!screen.contains("Why so long") || timeline.contains("Why so long"))
      #expect(!timeline.contains("trouble begins"))
    }
  }
}
