import Analyzer
import Model
import Testing

@Suite("The times of a proxy's lines beside another proxy or keepalived")
struct ProxyTimeTests {
  private static let down =
    "Server pg_rw/db1 is DOWN, reason: Layer4 timeout, check duration: 2ms. 0 active and 0 backup servers left. "
    + "0 sessions active, 0 requeued, 0 remaining in queue."

  private static func report(on text: String) throws -> Report {
    try SavedLog(testDescription: "proxies", files: ["site.log": text.split(separator: "\n")]).result().report
  }

  @Test func aPastedBlockKeepsItsHour() throws {
    let report = try Self.report(
      on: """
        Apr 22 13:39:05 gate1 haproxy[731]: \(Self.down)
        Apr 22 15:20:11 gate1 haproxy[702]: [WARNING]  (702) : Exiting Master process...
        Apr 22 13:37:27 gate2 haproxy[845]: \(Self.down)
        Apr 22 15:26:48 gate1 haproxy[911]: [NOTICE]   (911) : New worker (919) forked
        """
    )
    #expect(report.input.sources.first { $0.name == "gate2" }?.firstAt?.timeOfDay == "13:37:27.000")
  }

  @Test func keepalivedDatesNoCheck() throws {
    let beats = (0..<6).map {
      "db1 | 2026-05-12 10:00:\($0)0,000 INFO: no action. I am (db1), the leader with the lock"
    }
    let proxy = [
      "Tue May 12 10:00:01 2026: (VI_1) Entering MASTER STATE", "[WARNING]  (8) : \(Self.down)",
      "[ALERT]    (8) : backend 'pg_rw' has no server available!",
      "[WARNING]  (8) : Server pg_rw/db1 is UP, reason: Layer7 check passed, code: 200, check duration: 3ms. "
        + "1 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.",
      "Tue May 12 10:00:49 2026: VRRP_Script(chk_haproxy) succeeded",
    ]
    let report = try Self.report(on: (beats + proxy.map { "lb | " + $0 }).joined(separator: "\n"))
    #expect(report.incidents.allSatisfy { !$0.startedAt.isDated })
    #expect(report.input.sources.first { $0.name == "lb" }?.recognisedLines == proxy.count)
  }
}
