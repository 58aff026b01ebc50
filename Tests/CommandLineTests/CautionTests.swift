import Foundation
import TestSupport
import Testing

/// A reader at night copies the first command that he sees, so its conditions must come before it.
@Suite("Warnings come before commands")
struct CautionTests {
  private static let forms = ["terminal", "terminal --full", "markdown", "jira", "html", "pagerduty"]
  private static let guarded: Set = [
    "restart_member", "resume_cluster", "promote_manually", "salvage_diverged_writes", "reinit_member",
  ]

  @Test(.sweep, arguments: ["seed-failover", "seed-rejoin-failed", "paused-reset", "paused-cluster"].sample(1))
  func conditionsComeFirst(sample: String) throws {
    let json = try failscope("analyze samples/\(sample) --format json").output
    let report = try #require(try JSONSerialization.jsonObject(with: Data(json.utf8)) as? [String: Any])
    let plan = try #require(report["plan"] as? [[String: Any]])
    for form in Self.forms {
      let output = plain(try failscope("analyze samples/\(sample) --format \(form)").output)
      for remedy in plan where Self.guarded.contains(remedy["code"] as? String ?? "") {
        let brief = try #require(remedy["brief"] as? [String: Any])
        let command = plain(try #require((brief["command"] as? [String])?.first))
        let conditions = remedy["preconditions"] as? [String] ?? []
        // A ticket has the brief step first, and the whole one in a fold.
        if form != "terminal --full" {
          let first = try #require(output.range(of: command), "\(sample), \(form)")
          let text = plain(try #require(brief["text"] as? String))
          #expect(output[..<first.lowerBound].contains(text), "\(sample), \(form)")
        }
        for condition in ["terminal", "pagerduty"].contains(form) ? [] : conditions {
          let position = try #require(output.range(of: plain(condition)), "\(sample), \(form): \(condition)")
          #expect(output[position.upperBound...].contains(command), "\(sample), \(form): \(condition)")
        }
      }
    }
  }

  /// Keeps only letters and digits, because formats escape and wrap the rest differently.
  private func plain(_ text: String) -> String {
    String(text.replacing(/&#?[a-z0-9]+;|<\/?span>/, with: "").filter { $0.isLetter || $0.isNumber })
  }
}
