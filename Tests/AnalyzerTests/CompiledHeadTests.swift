import Analyzer
import BundledParsers
import CByteScan
import Model
@testable import Reading
import Testing

/// What the build has made of a head may miss a line, but must say nothing else of one than its steps and all patterns do.
final class CompiledHeadTests {
  private static let catalogue = ParserCatalogue.bundled
  private static let heads = (0..<Int(catalogue.tables.lists.heads.count)).map(catalogue.tables.head)
    .filter { catalogue.functions[Int($0.function)] != nil }

  private static let examples: [[UInt8]] = {
    var documented = ParserCatalogue()
    _ = documented.load(ParserFile.unpacked(BundledParsers.sources), findsLiterals: false)
    let ofHeads = documented.components.flatMap { $0.heads.compactMap(\.example) }
    return (ofHeads + documented.messages.flatMap { $0.examples.map(\.line) }).map { Array($0.utf8) }
  }()

  private let everyPattern = Dispatcher(CompiledHeadTests.catalogue, isExhaustive: true)
  /// How many lines had a message that a function knew.
  private var usualCount = 0

  /// Whether the function takes the line; `minute` is what the source's lines before have left.
  private func compare(_ line: [UInt8], _ head: table_head, _ minute: inout time_cache) -> Bool {
    // The next line stands right behind, and must not be taken for the rest of this one.
    withExtendedLifetime(PaddedText(line + [0x0A] + line)) { both in
      let text = both.text.part(0..<line.count)
      var (quick, thorough) = (head_fit(), head_fit())
      let answer = Self.catalogue.functions[Int(head.function)]?(text.start, &minute, &quick)
      let fits = Self.catalogue.tables.lend {
        head_match($0, head.steps, head.component, text, &minute, &thorough, nil)
      }
      guard let usual = answer, usual != HEAD_MISMATCH else { return false }
      let isSame =
        fits && !thorough.is_weak && quick.message == thorough.message && quick.level == thorough.level
        && Stamp(quick.time) == Stamp(thorough.time)
      if !isSame { Issue.record("function \(head.function) misreads \(text.string())") }
      guard isSame, usual >= 0, let start = quick.message else { return true }
      let group: table_group = Self.catalogue.tables.item(Int(head.component), of: Self.catalogue.tables.lists.groups)
      let (level, bit) = (UInt64(1) << (quick.level & 63), UInt64(1) << head.index)
      let message = LineText(start: start, end: text.end)
      let slot = everyPattern.first(of: Int(head.component), claiming: message, level: level, head: bit)
      let noise = Self.catalogue.tables.message(slot).routine == ROUTINE_NOISE ? Int32(MESSAGE_IS_NOISE) : 0
      if slot + noise != group.first_slot + usual { Issue.record("the message of \(text.string()) is mistaken") }
      usualCount += 1
      return true
    }
  }

  @Test func aCopyOfTheBundledFilesAddsNoHeads() {
    var both = Self.catalogue
    #expect(both.load(ParserFile.unpacked(BundledParsers.sources), findsLiterals: false).isEmpty)
    #expect(both.components.map(\.heads.count) == Self.catalogue.components.map(\.heads.count))
  }

  @Test func theEmbeddedTablesAreThoseOfTheDefinitions() {
    let isSame = BundledParsers.tables == Self.catalogue.compactForm.tables
    #expect(isSame)
  }

  @Test func agreeWithTheirStepsOnExamplesAndDamagedOnes() {
    var state: UInt64 = 0x4EAD
    func random(below limit: Int) -> Int {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return Int(state >> 33) % limit
    }
    let bytes = Array(" \t09:.,-+[]/@AZTaz_\u{1}".utf8) + [0xD0, 0xFF]
    var (used, damagedTaken) = (0, 0)
    for head in Self.heads {
      var minute = time_cache()
      // The first look tells the minute and the zone.
      let taken = Self.examples.filter { compare($0, head, &minute) || compare($0, head, &minute) }
      used += taken.isEmpty ? 0 : 1
      for round in 0..<(taken.isEmpty ? 0 : 600) {
        var line = taken[random(below: taken.count)]
        _ = compare(line, head, &minute)
        let place = random(below: min(line.count, 140))
        switch round % 4 {
        case 0: line[place] = bytes[random(below: bytes.count)]
        case 1: line.insert(bytes[random(below: bytes.count)], at: place)
        case 2: line.remove(at: place)
        default: line.removeSubrange((place + 1)...)
        }
        damagedTaken += compare(line, head, &minute) ? 1 : 0
      }
    }
    #expect(used * 10 > Self.heads.count * 8)
    #expect(damagedTaken > used * 100)
    #expect(usualCount > 1000)
  }

  @Test(arguments: [
    "2025-08-10 21:57:24.204 UTC [1] LOG C-0x562e437743f0: app/app@192.168.100.9:60898 login attempt: db=app",
    "2025-08-10 21:57:24.204 UTC [1] LOG C-0x562e437743f0: production_orders_europe/orders_service_read_write@"
      + "[2001:db8:85a3::8a2e:370:7334]:60898 login attempt: db=app",
    "2025-08-10 23:57:24.204 CEST [41235] LOG:  connection received: host=10.0.0.9 port=60898",
    "2025-08-10 23:57:24 +02 [41235]: [3-1] user=app,db=shop LOG:  connection received: host=10.0.0.9 port=60898",
    "2025-08-10 21:57:24,204 INFO: no action. I am (pg1), the leader with the lock",
    "<134>Aug  9 21:57:24 haproxy[8]: Connect from 192.168.100.8:59828 to 192.168.100.7:5432 (postgres_write/TCP)",
    "[21:57:22] WRITE: ID=200, Data='Test data #75'",
  ])
  func takeTheCommonestLines(_ line: String) {
    var explainer = LineExplainer(catalogue: Self.catalogue)
    let found = explainer.explain(line).first
    let own = Self.heads.filter { head in
      let component = Self.catalogue.components[Int(head.component)]
      return component.component.name == found?.component
        && component.heads[Int(head.index)].id == found?.head
    }
    var minute = time_cache()
    #expect(own.contains { compare(Array(line.utf8), $0, &minute) || compare(Array(line.utf8), $0, &minute) })
    #expect(usualCount > 0 || line.contains("no action") || line.contains("haproxy"))
  }
}
