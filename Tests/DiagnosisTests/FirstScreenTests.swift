import Foundation
import Model
import Reporting
import TestSupport
import Testing

@Suite("The rules of the first screen hold for every scenario")
struct FirstScreenTests {
  @Test("--full explains nothing twice in an incident", .sweep, arguments: Scenario.all.sample(100))
  func full(_ scenario: Scenario) throws {
    let report = try scenario.report()
    guard report.incidents.count == 1, let incident = report.withStoreName.incidents.first else { return }
    let rows = terminal(report, options: TerminalOptions(width: 1000)).split(separator: "\n")
    let causes = [incident.rootCause] + (incident.otherOutages ?? []).map(\.cause)
    for sentence in causes.compactMap(\.conclusion) + incident.findings.map(\.summary) {
      let count = rows.count { $0.hasPrefix("Cause") ? $0.contains(" " + sentence) : $0.hasPrefix("    " + sentence) }
      #expect(count <= 1, "\(sentence)")
    }
  }

  @Test(arguments: Scenario.all)
  func rules(_ scenario: Scenario) throws {
    let report = try scenario.report()
    let screen = terminal(report, options: TerminalOptions(width: 600, isBrief: true))
    let rows = screen.split(separator: "\n").map(String.init)
    let told = rows.prefix { $0 != "Next" && $0 != "Follow-up" }.filter {
      $0.first?.isLetter == true && !$0.hasPrefix("Line")
    }
    let sentences = told.flatMap {
      ($0 + " ").components(separatedBy: "  ").flatMap { $0.components(separatedBy: ". ") }
    }
    .map { $0.trimmingCharacters(in: [" ", "."]) }.filter { $0.count > 30 }
    #expect(sentences.distinct == sentences, "each fact stands once:\n\(screen)")
    #expect(screen.ranges(of: "log does not show").count <= 1, "what is missing is told once:\n\(screen)")
    #expect(rows.count { $0.hasPrefix("Cause") } <= 1)

    let times = rows.filter { $0.first?.isNumber == true && $0.dropFirst(2).first == ":" }.map { $0.prefix(8) }
    #expect(times == times.sorted(), "the timeline is in order:\n\(screen)")
    if report.verdict.status == .outage {
      #expect(!screen.contains("Writes work") && !screen.contains("probably work"), "\(screen)")
    }
    if [.outage, .degraded].contains(report.verdict.status) { #expect(screen.contains("\n  1. "), "\(screen)") }
    for step in report.withStoreName.plan ?? [] where step.urgency == .now {
      let brief = try #require(step.brief)
      let isRepeated = step.member.map { screen.contains("Do the same for \($0)") } ?? false
      #expect(screen.contains(brief.text.prefix(30)) || isRepeated, "no urgent step is hidden:\n\(screen)")
      // The screen has one check, which also counts if any step asks for that.
      let shown = screen + screen.replacing(" --read-stopped", with: "")
      #expect(brief.command.allSatisfy { shown.contains("\n       \($0)\n") }, "\(screen)")
    }
    #expect(!screen.contains(#/\n *# (?!on | Began)|\$\{/#), "no comment explains or hides a command:\n\(screen)")
    #expect(screen.ranges(of: "failscope check").count <= 1, "\(screen)")
    let plan = report.plan ?? []
    for rebuild in plan where rebuild.code == .reinitMember {
      let isCopied = plan.prefix { $0 != rebuild }.contains {
        $0.code == .salvageDivergedWrites && $0.member == rebuild.member
      }
      let isForced = rebuild.brief?.command.contains { $0.contains(#/ reinit .*--force/#) } == true
      #expect(!(isCopied && isForced), "patronictl asks before it deletes the only copy:\n\(screen)")
      #expect(rebuild.brief?.text.contains("destroys") == true)
    }
    for cause in report.incidents.map(\.rootCause) where cause.presumed == true {
      #expect(cause.explanation.hasPrefix("Probably"))
    }
  }
}
