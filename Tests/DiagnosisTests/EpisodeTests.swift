import Model
import Testing
import Timeline

struct EpisodeTests {
  let failures = (0...3).map {
    "10:00:\($0)0 pg2 replication.connect_failed reason=\($0 < 3 ? "refused" : "dns") host=pg1"
  }.joined(separator: "\n")

  @Test("Repetitions are one episode with count, length and reasons")
  func counts() throws {
    let episode = try #require(Transcript(failures).observations.tracks.episode(.unreachableUpstream, of: "pg2"))
    #expect(episode.count == 4 && episode.seconds == 30 && episode.evidence.count == 2)
    #expect(episode.reasons == [.refused, .dns] && episode.named(.host) == ["pg1"])
    #expect(episode.because(.refused)?.count == 3 && episode.atLeast(5) == nil && episode.on("pg1") == nil)
  }

  @Test("It is open while it repeats at its pace", arguments: [("10:00:35", true), ("10:05:00", false)])
  func open(end: String, isOpen: Bool) throws {
    let observations = Transcript(failures + "\n\(end) pg2 server.checkpoint").observations
    #expect(observations.tracks.isOpen(try #require(observations.tracks.episode(.unreachableUpstream))) == isOpen)
  }

  @Test(
    "A trouble with a line for its end is open until that line",
    arguments: [("server.checkpoint", true), ("server.ready", false)]
  )
  func ended(kind: String, isOpen: Bool) throws {
    let observations = Transcript("10:00:00 pg2 recovery.paused reason=target\n10:05:00 pg2 \(kind)").observations
    #expect(observations.tracks.isOpen(try #require(observations.tracks.episode(.pausedReplay))) == isOpen)
  }
}
