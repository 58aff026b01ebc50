import Model
@testable import Reading
import TestSupport
import Testing

/// A line at the end of its buffer is never read from the cache, so single bytes into new buffers are the oracle.
@Suite struct FramingCacheTests {
  /// `D` is a day, `K` a time of day, `F` a fraction of up to nine digits, `N` a number, `H` a host, `X` the text.
  private static let framings = [
    "H  | X", "H  | 2025-08-DTK.123456789Z X", "[pod/H-0/db] 2025-08-DTK.123456789+02:00 X", "H-0 db X",
    "2025-08-DTK.123456789Z X", "2025-08-DTKFZ stderr ϕ X", "Aug D K H patroni[N]: X", "Aug D K H postgres[N]: [N-1] X",
    "2025-08-DTK+0200 H patroni: X", "2025-08-DTKF-07:00 H pg2agent[N]: X", "<N>Aug D K H haproxy[N]: X",
    "<134>1 2025-08-DTKFZ H patroni N - - X", "[N.N] H patroni[N]: X",
    #"{"log":"X\n","stream":"stderr","time":"2025-08-DTKFZ"}"#,
    #"{"log":"X\n","stream":"stderr","time":"08/D/2025 K PM +01:00"}"#,
    #"{"time":"2025-08-DTKFZ","container_name":"H","log":"X\n"}"#,
    #"{"time":"2025-08-DTKFZ","log":"X","kubernetes":{"pod_name":"H"}}"#,
    #"{"message":"X","@timestamp":"2025-08-DTKFZ","host":{"name":"H"}}"#, "logs/H.log:X", "H.log:N:X",
  ]
  private static let texts = [
    "2025-08-10 21:57:21,333 INFO: no action.", "2025-08-10 21:57:22.185 UTC [1] LOG:  promoted", "[21:57:22] WRITE",
    "[3-1] LOG:  numbered", "#011continued", "\u{FEFF}marked", "container die 4f2a", "stdout F inside", "",
    "2025-08-10T21:57:43.742913446Z timed", #"with \"quotes\""#, #"one","other":"two"#,
    "2025-08-10T21:57:43.742Z  INFO own time", "2025-08-10T21:57:43Z [info] own time",
    "2025-08-10T21:57:43.742Z [WARNING]  (8) : behind a time", "2025-08-10T21:57:43Z 2025-08-10 21:57:43,740 INFO: too",
  ]

  private static func line(_ framing: String, _ random: inout Generator) -> String {
    func one(of texts: [String]) -> String { texts.randomElement(using: &random) ?? "" }
    func two(_ limit: Int) -> String { String(String(Int.random(in: 100...100 + limit, using: &random)).dropFirst()) }
    return framing.map { mark in
      switch mark {
      case "D": one(of: ["10", "11"])
      case "K": "\(two(24)):\(two(60)):\(two(60))"
      case "F": one(of: ["", ".5", ".25", ".\(two(99))7", ".\(two(99))3456", ".\(two(99))3456789"])
      case "ϕ": one(of: ["F", "F", "F", "P"])
      case "N": String(Int.random(in: 1...190, using: &random))
      case "H": one(of: ["pg1", "pg2"])
      case "X": one(of: Bool.random(using: &random) ? texts : Array(texts.prefix(2)))
      default: String(mark)
      }
    }.joined() + "\n"
  }

  @Test(.sweep, arguments: framings.indices.sample(2))
  func readsLinesAsWithoutIt(framing: Int) {
    var random = Generator(state: UInt64(framing))
    let bytes = Array((0..<1500).map { _ in Self.line(Self.framings[framing], &random) }.joined().utf8)
    let (cached, uncached) = (ReadLine.read(bytes), ReadLine.read(bytes, portions: [1], reusesBuffers: false))
    #expect(cached.count { $0.payload.hasPrefix("2025-08-10 21:57:2") } > 400)
    #expect(cached.count == uncached.count)
    #expect(zip(cached, uncached).first { $0 != $1 }.map { "\($0) at \($0.outer as Any), \($1)" } == nil)
  }

  @Test func joinsSplitRecordsOnceALineFeedHasAppeared() {
    let texts = Array(repeating: "whole", count: 400) + [#"fed\n"#, "first ", #"second\n"#, #"last\n"#]
    let lines = texts.map { #"{"log":"\#($0)","stream":"stderr","time":"2025-08-10T21:57:21.123456789Z"}"# + "\n" }
    #expect(ReadLine.read(lines.joined()).suffix(4).map(\.payload) == ["whole", "fed", "first second", "last"])
  }

  @Test func keepsItsWritersWhenMoreAppearThanItHolds() throws {
    func line(host: Int, second: Int) -> [UInt8] {
      Array("Aug 10 21:57:\(second) db\(host) patroni[7]: 2025-08-10 21:57:21,333 INFO: no action.".utf8)
    }
    var (cache, framer, writer) = (FramingCache(), Framer(), RecordWriter())
    for host in 0..<300 {
      let bytes = line(host: host, second: 10)
      let found = framer.recognise(bytes.span, bytes.indices)
      cache.remember(try #require(found), LineOrigin(source: SourceID(host), program: -1), bytes.span, bytes.indices)
    }
    let cached = (0..<300).filter { host in
      let bytes = line(host: host, second: 21)
      let range = LineRange(start: 0, end: UInt32(bytes.count))
      return cache.find(bytes, [range], number: 1, &writer) == 1
    }
    #expect(cached == Array(0..<256))
  }

  @Test func keepsWritersWhosePrefixesDifferInWidth() throws {
    let lines = ["pgbouncer | ", "pg1 | ", "etcd1 | "].map {
      Array("\($0)2025-08-10 21:57:21,333 INFO: no action.".utf8)
    }
    var (cache, framer, writer) = (FramingCache(), Framer(), RecordWriter())
    for (index, bytes) in lines.enumerated() {
      let found = framer.recognise(bytes.span, bytes.indices)
      cache.remember(try #require(found), LineOrigin(source: SourceID(index), program: -1), bytes.span, bytes.indices)
    }
    for line in lines {
      let found = cache.find(line, [LineRange(start: 0, end: UInt32(line.count))], number: 1, &writer)
      #expect(found == 1)
    }
  }
}
