import Model
import Testing

@testable import Timeline

@Suite("Conditions: what holds when the log ends")
struct ConditionsTests {
  private let calm = Lines.rounds(0...30, leader: "pg1", standbys: ["pg2"])

  @Test func aClusterIsPausedUntilAHeartbeatLacksThePrefix() throws {
    let paused = calm + [Lines.patroni("pg1", 40, "PAUSE: no action. I am (pg1), the leader with the lock")]
    #expect(try Observations(paused).conditions.isPaused)
    #expect(try !Observations(paused + Lines.rounds(50...60, leader: "pg1")).conditions.isPaused)
  }

  @Test func aProxyThatHasExitedIsALostEntrance() throws {
    let up = Lines.haproxy(
      31,
      "[WARNING]  (8) : Server primary/pg1 is UP, reason: Layer7 check passed, code: 200, check duration: 2ms. 1 active and 0 backup servers online. 0 sessions requeued, 0 total in queue."
    )
    #expect(try Observations(calm + [up]).conditions.lostEntrance == nil)
    let lost = try Observations(calm + [up, "haproxy exited with code 137"]).conditions.lostEntrance
    #expect(lost.map(Sign.exit.fits) == true)
  }
}
