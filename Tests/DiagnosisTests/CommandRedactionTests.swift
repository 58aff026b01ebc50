import Model
import Reporting
import Testing

@Suite("Redaction hides the names that only commands have")
struct CommandRedactionTests {
  @Test(arguments: [
    "docker exec n1 patronictl reinit walrus n2 --force", "failscope check --compose -- -p walrus",
    "ssh -n -p 2222 walrus sudo systemctl start patroni", "ssh -n walrus@n1 sudo systemctl start patroni",
    "ssh -n -l walrus n1 sudo systemctl start patroni", "failscope check ssh://walrus",
  ])
  func isHidden(command: String) throws {
    var report = try Scenario.all[0].report()
    report.plan = [Remedy(code: .inspectCluster, urgency: .now, summary: "Look.", commands: [command])]
    let redacted = Redactor(plan: RedactionPlan(hidden: Set(Redactable.allCases)), for: report).redacted(report)
    #expect(redacted.plan?[0].commands[0].contains("walrus") == false)
  }
}
