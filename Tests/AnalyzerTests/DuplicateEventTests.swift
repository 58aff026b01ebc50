import Model
import Reading
import Testing

@testable import Analyzer

/// An event that a log has twice counts once.
struct DuplicateEventTests {
  private static func event(
    _ line: Int,
    _ text: String,
    stamp: Int64?,
    message: String = "patroni.owner",
    resolution: UInt16 = 1,
    source: Int = 0
  ) -> Event {
    Event(
      kind: .agentLockOwner,
      source: SourceID(source),
      line: line,
      arrival: line,
      stamp: stamp.map { Stamp(milliseconds: $0, resolution: resolution) },
      component: Component(name: "patroni", role: .agent),
      message: message,
      fields: Fields([.leader: "pg1", .name: "pg1"]),
      text: text
    )
  }

  private static func heard(_ events: [Event]) -> [Int] {
    var classified = Classified()
    classified.events = events
    let sources = [0, 0, 1].map { Source(name: "pg1", path: "-", input: $0, framing: .compose, isNamedByPrefix: true) }
    return classified.withoutDuplicates(in: sources).events.map(\.line)
  }

  private static let undated = "INFO:patroni.ha:Lock owner: pg1; I am pg1"
  private static let dated = "2025-08-10 21:57:43,740 INFO: Lock owner: pg1; I am pg1"

  @Test func theDatedFormIsKept() {
    #expect(Self.heard([Self.event(1, Self.undated, stamp: nil), Self.event(2, Self.dated, stamp: 7)]) == [2])
    #expect(Self.heard([Self.event(1, Self.dated, stamp: 7), Self.event(2, Self.undated, stamp: nil)]) == [1])
  }

  @Test func anUndatedFormAloneIsKept() {
    #expect(Self.heard([Self.event(1, Self.undated, stamp: nil), Self.event(2, Self.undated, stamp: nil)]) == [1, 2])
  }

  @Test func aLineThatCameTwiceIsOneEvent() {
    #expect(Self.heard([Self.event(1, Self.dated, stamp: 7), Self.event(2, Self.dated, stamp: 7)]) == [1])
    #expect(Self.heard([Self.event(1, Self.dated, stamp: 7), Self.event(2, Self.dated, stamp: 8)]) == [1, 2])
  }

  @Test func wholeSecondsDoNotTellACopy() {
    let events = [1, 2].map { Self.event($0, Self.dated, stamp: 1000, resolution: 1000) }
    #expect(Self.heard(events) == [1, 2])
  }

  @Test func aDistantLineWithoutATimeIsNoCopy() {
    let exact = (0..<6).map { Self.event($0, Self.dated, stamp: Int64($0 / 2)) }
    let untimed = [10, 50].map { Self.event($0, "Server primary/pg1 is DOWN", stamp: nil, source: 1) }
    #expect(Self.heard(exact + untimed).suffix(2) == [10, 50])
  }

  @Test func wholeSecondsCountHalfWhereMillisecondsComeTwice() {
    func heard(_ seconds: [Int64], source: Int) -> [Int] {
      let exact = (0..<6).map { Self.event($0, Self.dated, stamp: Int64($0 / 2)) }
      let coarse = seconds.enumerated().map {
        Self.event(10 + $0, Self.dated, stamp: $1 * 1000, resolution: 1000, source: source)
      }
      return Self.heard(exact + coarse).filter { $0 >= 10 }
    }
    #expect(heard([1, 1, 2, 2, 2, 2], source: 1) == [10, 12, 14])
    // Neither a writer whose other lines come once, nor another input.
    #expect(heard([1, 2, 2, 3], source: 1) == [10, 11, 12, 13])
    #expect(heard([1, 1], source: 2) == [10, 11])
  }
}
