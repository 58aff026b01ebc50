import Model
import Testing

@testable import Timeline

@Suite("Coverage: what a gap in a track means")
struct CoverageTests {
  private static let early = Lines.rounds(0...30, leader: "pg1", standbys: ["pg2"]).filter { $0.hasPrefix("pg2") }
  private static let leader = Lines.rounds(0...120, leader: "pg1")

  private static func bare(_ lines: [String]) -> [String] { lines.map { String($0.dropFirst("pg1 | ".count)) } }

  private func lastGap(of member: String, in lines: [String]) throws -> Track<ServerState>.Gap? {
    guard case .gap(let gap) = try Observations(lines).tracks.servers[member]?.track.end else { return nil }
    return gap
  }

  @Test func aStateHoldsWhileItsLinesAreOnTime() throws {
    let track = try #require(try Observations(Self.early + Self.leader).tracks.servers["pg1"]?.track)
    #expect(track.end.provenState == .primary)
    #expect(track.changes.map(\.state) == [.primary])
  }

  @Test func aSilenceInAStreamThatGoesOnIsCovered() throws {
    let gap = try #require(try lastGap(of: "pg2", in: Self.early + Self.leader))
    #expect(gap.isCovered && gap.before?.state == .recovery && gap.after == nil && gap.window.from.second == 30)
  }

  @Test(
    arguments: [
      ["On pg2:"] + bare(early) + ["", "On pg1:"] + bare(leader),
      ["$ docker logs pg2"] + bare(early) + ["$ docker logs pg1"] + bare(leader),
      ["```"] + early + ["```", "```"] + leader + ["```"],
      early + ["..."] + leader,
      early + ["[…]"] + leader,
      early + ["[snip]"] + leader,
    ]
  )
  func theEndOfABlockIsTheAuthors(post: [String]) throws {
    #expect(try lastGap(of: "pg2", in: post)?.isCovered == false)
    let end = try Observations(post).conditions.end(of: "pg2")
    #expect(end.server == nil && end.agent == nil && !end.isHeardAtEnd)
  }

  @Test(arguments: [
    ("$ docker compose logs | grep -E 'leader|FATAL'", true),
    ("root@db:~# sudo zgrep INFO patroni.log.1.gz", true),
    ("$ docker compose logs | grep -v checkpoint", false),
    ("$ docker compose logs --tail 50", false),
    ("I did not grep | grep anything", false),
  ])
  func aPromptShowsASearch(prompt: String, isSearch: Bool) throws {
    let coverage = try Observations([prompt] + Self.leader).tracks.coverage
    #expect(coverage.routine.isSearchResult == isSearch)
  }

  @Test func aGapKnowsTheStatesAtBothOfItsEnds() throws {
    let post = Lines.rounds(0...30, leader: "pg1") + ["..."] + Lines.rounds(200...230, leader: "pg2", standbys: ["pg1"])
    let track = try #require(try Observations(post).tracks.servers["pg1"]?.track)
    guard case .gap(let gap) = track.period(at: Lines.start + 100) else {
      Issue.record("no gap")
      return
    }
    #expect(gap.before?.state == .primary && gap.after?.state == .recovery && !gap.isCovered)
  }
}
