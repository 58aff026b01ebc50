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
    let incident = try #require((report["incidents"] as? [[String: Any]])?.last)
    let own = try #require(incident["remediation"] as? [[String: Any]])
    let plan = try #require(report["plan"] as? [[String: Any]])
    for form in Self.forms {
      let remedies = form == "pagerduty" ? own : plan + own.filter { $0["urgency"] as? String != "now" }
      let output = plain(try failscope("analyze samples/\(sample) --format \(form)").output)
      for remedy in remedies where Self.guarded.contains(remedy["code"] as? String ?? "") {
        guard let command = (remedy["commands"] as? [String])?.first.map(plain), let shown = output.range(of: command)
        else {
          continue
        }
        for condition in remedy["preconditions"] as? [String] ?? [] {
          let position = output.range(of: plain(condition))
          #expect(position.map { $0.lowerBound < shown.lowerBound } == true, "\(sample), \(form): \(condition)")
        }
      }
    }
  }

  /// Keeps only letters and digits, because formats escape and wrap the rest differently.
  private func plain(_ text: String) -> String {
    String(text.replacing(/&#?[a-z0-9]+;|<\/?span>/, with: "").filter { $0.isLetter || $0.isNumber })
  }
}
