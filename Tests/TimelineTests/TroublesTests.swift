import Model
import Testing

@testable import Timeline

@Suite("Troubles: lines that match a rule of a parser file")
struct TroublesTests {
  private func episodes(failingAt seconds: [Int]) throws -> [RuleEpisode] {
    let failures = seconds.map {
      Lines.postgres("pg1", $0, "PANIC:  could not write to file \"pg_wal/xlogtemp.50\": No space left on device")
    }
    let lines = (Lines.rounds(0...30, leader: "pg1") + failures).sorted()
    return TroubleReader(try Observations(lines).context, version: nil).episodes(after: [], citing: [], incidents: [])
  }

  @Test func repetitionsOnOneNodeAreOneEpisode() throws {
    let episodes = try episodes(failingAt: [31, 33, 35])
    #expect(episodes.count == 1 && episodes.first?.count == 3)
  }

  @Test func heartbeatsAreNoTrouble() throws { #expect(try episodes(failingAt: []).isEmpty) }
}
