import TestSupport
import Testing

@Suite("One picture of time")
struct PictureTests {
  private let sample = "samples/seed-rejoin-failed"

  @Test func theChartNamesThePhasesAndTheirTimelines() throws {
    let lines = try failscope("timeline --full \(sample)").output.split(separator: "\n")
    let captions = [
      "promotion": "15.1 s, timeline 1 → 3", "read-only window": "11.1 s",
      "timeline split": "not on timeline 3",
    ]
    for (name, caption) in captions { #expect(lines.contains { $0.hasPrefix(name) && $0.contains(caption) }) }
    #expect(lines.contains { $0.contains("═ leads or works") && $0.contains("█ fails") })
  }

  @Test func aPeriodHasOnlyItsPhases() throws {
    let output = try failscope("timeline --full \(sample) --since 21:57:50").output
    #expect(output.contains("promotion") && !output.contains("detection"))
    #expect(output.contains("accepts writes") && !output.contains("takes the leader lock"))
  }

  @Test func thePageNamesThemToo() throws {
    let page = try failscope("\(sample) --format html").output
    #expect(page.contains(">15.1 s, timeline 1 → 3<") && page.contains(">11.1 s<"))
    let names = page.matches(of: #/class="(?:band|mark)">([^<]*)/#).map(\.output.1)
    let phases = ["detection", "routing outage", "promotion", "read-only window", "timeline split"]
    #expect(names.map(String.init) == ["clients", "HAProxy", "pg1", "pg2", "DCS"] + phases)
  }

  @Test func thePageHasItsTitleOnce() throws {
    let body = try #require(failscope("\(sample) --format html").output.split(separator: "<body>").last)
    #expect(body.ranges(of: "Failover pg1 → pg2").count == 1)
  }
}
