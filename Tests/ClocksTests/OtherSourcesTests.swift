import Model
import Testing

@testable import Clocks

/// What is known of all sources but one.
struct OtherSourcesTests {
  @Test(arguments: 1...9)
  func thePeriodOfTheOthersFollowsEveryChange(count: Int) {
    var plain = (0..<Int64(count)).map { $0 % 3 == 1 ? nil : TimeBracket($0 * 7 % 5, $0 * 11) }
    var spans = SourceSpans(plain)
    for changed in plain.indices.reversed() {
      for source in plain.indices {
        let times = plain.indices.filter { $0 != source }.compactMap { plain[$0] }.flatMap { [$0.lower, $0.upper] }
        #expect(spans.all(besides: source)?.lower == times.min())
        #expect(spans.all(besides: source)?.upper == times.max())
      }
      plain[changed] = TimeBracket(2, Int64(changed))
      spans[changed] = plain[changed]
    }
  }

  @Test func zonesAreInTheOrderOfTheirGroups() {
    var zones = KnownZones()
    let groups: [(index: Int, source: Int, offset: Int64)] = [(4, 2, 1), (2, 1, 2), (3, 3, 1), (1, 0, 1), (0, 0, 1)]
    for (index, source, offset) in groups {
      let stamp = Stamp(milliseconds: 0, zoneOffset: nil, resolution: 1)
      zones.add(
        StampGroup(source: source, isOuter: false, first: stamp, offsets: [offset: 1]),
        at: index,
        writer: "pg1"
      )
    }
    #expect(zones.offsets(besides: 0) == [2, 1])
    #expect(zones.offsets(besides: 1) == [1])
    #expect(zones.offsets(besides: 2) == [1, 2])
    #expect(zones.firstGroupOfWriter == ["pg1": 0])
  }
}
