import Model
import Testing

@testable import Reporting

@Suite("The Markdown report as a ticket")
struct MarkdownGoldenTests {
  @Test func failover() {
    GoldenFile.expect(markdown(.failover), is: "ticket.md")
  }

  @Test("An urgent step of no incident stands above the folds, and again with the commands")
  func stepOfNoIncident() {
    var report = Report.failover
    report.remediation = [Remedy(code: .fixArchiving, urgency: .now, summary: "Repair the archive")]
    let parts = markdown(report).split(separator: "Repair the archive")
    #expect(parts.count == 3 && parts[0].contains("# Next") && !parts[0].contains("<details"))
  }
}
