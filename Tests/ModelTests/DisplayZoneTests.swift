import Model
import Testing

@Test(
  "A time on the wall is found on both sides of the end of summer time",
  arguments: [("01:30", "24T23:30"), ("02:30", "25T00:30"), ("03:30", "25T02:30")]
)
func wallTime(wall: String, utc: String) throws {
  let change = try #require(Instant(rfc3339: "2026-10-25T01:00"))
  let zone = DisplayZone(name: "Berlin") { $0 < change ? 7_200_000 : 3_600_000 }
  #expect(Instant(rfc3339: "2026-10-25T" + wall).map(zone.instant) == Instant(rfc3339: "2026-10-" + utc))
}
