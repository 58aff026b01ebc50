import Model
import Testing

@Suite("A planned change is graded by the length of its outage")
struct SeverityTests {
  /// The client cannot write for `seconds`, and logs errors meanwhile or only waits.
  private func switchover(lasting seconds: Double, hasErrors: Bool) throws -> Incident {
    let end = 64 + seconds
    let lines = [
      "0..60/10 a1 patroni no action. I am (a1), the leader with the lock",
      "0.3..60/10 a2 patroni no action. I am (a2), a secondary, and following a leader (a1)",
      "0..64/0.5 shop app insert ok id={n}",
      "64.0 a1 patroni received switchover request with leader=a1 candidate=a2 scheduled_at=None",
      "64.1 a1 patroni switchover: demoting myself", "64.2 a1 postgres received fast shutdown request",
      "\(end - 1.2) a1 postgres database system is shut down", "\(end - 1) a1 patroni Leader key released",
      "\(end - 0.8) a2 patroni promoted self to leader by acquiring session lock",
      "\(end - 0.2) a2 postgres database system is ready to accept connections",
      "\(end)..\(end + 30)/0.5 shop app insert ok id={n}",
      "\(end + 1)..\(end + 30)/10 a2 patroni no action. I am (a2), the leader with the lock",
    ]
    let errors = "64.5..\(end - 0.5)/0.5 shop app:ERROR insert failed: server closed the connection unexpectedly"
    let scenario = Scenario(file: "", title: "", expectations: [], lines: lines + (hasErrors ? [errors] : []))
    return try #require(scenario.report().incidents.first)
  }

  @Test(arguments: [(2, true, Severity.warning), (20, true, .critical), (20, false, .info), (70, false, .critical)])
  func severity(seconds: Double, hasErrors: Bool, expected: Severity) throws {
    let incident = try switchover(lasting: seconds, hasErrors: hasErrors)
    #expect(incident.kind == .switchover && incident.severity == expected, "\(incident.title)")
  }
}
