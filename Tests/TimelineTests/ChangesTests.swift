import Model
import Testing

@testable import Timeline

@Suite("Changes: how a leader was lost and replaced")
struct ChangesTests {
  @Test func aLossIsDatedByItsFirstSignAndNotByTheTakeover() throws {
    let changes = try Observations(Lines.failover).changes
    let loss = PrimaryLoss(of: "pg1", before: Lines.start + 60, after: Lines.start, changes: changes)
    #expect(loss.at.second == 35)
  }

  @Test func aLockThatNobodyReleasedHasExpiredSinceItsLastRenewal() throws {
    let observations = try Observations(Lines.failover)
    let change = try #require(observations.disturbances.compactMap(\.change).first)
    guard case .expired(let expiry) = observations.changes.lockRelease(in: change, freeAt: change.acquiredAt) else {
      Issue.record("the lock has not expired")
      return
    }
    #expect(expiry.renewedAt.second == 30)
  }
}
