import Model
@testable import Reading
import TestSupport
import Testing

@Suite("The events are the same with the table of shapes on, off and tiny")
struct ShapeTests {
  private static let catalogue = BundledParserTests.catalogue

  /// Numbers that some pattern, literal or layout names.
  private static let numbers = [
    "25", "80", "200", "503", "5432", "6379", "25006", "53300", "28000", "2025", "10", "60", "99", "0", "1",
  ]

  /// Another line of the same shape, mostly with a valid time.
  private static func variant(of line: String, _ dice: inout SeededGenerator) -> String {
    var bytes = Array(line.utf8)
    for run in bytes.indices.split(whereSeparator: { !bytes[$0].isHexDigit })
    where run.contains(where: { bytes[$0].isDigit }) {
      let digits = run.filter { bytes[$0].isDigit }
      switch Int.random(in: 0..<24, using: &dice) {
      case 0: for place in digits { bytes[place] = UInt8.random(in: 0x30...0x39, using: &dice) }
      case 1, 2:
        let fitting = numbers.filter { $0.utf8.count == run.count }.randomElement(using: &dice) ?? ""
        for (place, digit) in zip(run, fitting.utf8) { bytes[place] = digit }
      case 3...6: bytes[digits[digits.count - 1]] = UInt8.random(in: 0x30...0x39, using: &dice)
      case 7...14 where digits.count < run.count:
        for place in run { bytes[place] = "0123456789abcdef".utf8.randomElement(using: &dice) ?? 0x30 }
      default: break
      }
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  private struct Outcome: Equatable {
    let events: [Event]
    let readings: [ClockReading]
    let counts: [[Int]]
  }

  private static func outcome(of log: String, _ shapes: ShapeTable.Limits) -> Outcome {
    var (table, output) = (SourceTable(), Classified())
    var scanner = InputScanner(input: .standardInput, shapes: shapes)
    var classifier = Classifier(catalogue: catalogue, folding: RoutineFolding(allowance: 0), shapes: shapes)
    if let batch = scanner.feed(Array(log.utf8), into: &table) { classifier.consume(batch, into: &output) }
    if let batch = scanner.finish(into: &table) { classifier.consume(batch, into: &output) }
    classifier.finish(into: &output)
    let counts = output.tallies.map { tally in
      [
        tally.lines, tally.recognizedLines, tally.events, tally.unrecognizedErrors, Int(tally.componentBits),
        tally.shape?.timedLines ?? -1,
      ]
    }
    return Outcome(events: output.events, readings: output.readings, counts: counts)
  }

  /// Returns the number of events.
  @discardableResult
  private static func expectSame(_ lines: [String]) -> Int {
    let log = lines.joined(separator: "\n") + "\n"
    let expected = outcome(of: log, .off)
    for limits in [ShapeTable.Limits.eager, .tiny] {
      let found = outcome(of: log, limits)
      let isSame = found == expected
      let first = zip(found.events, expected.events).first { $0 != $1 }
      #expect(isSame, "\(first?.0.text ?? "") | \(first?.1.text ?? "") | \(found.counts) \(expected.counts)")
    }
    return expected.events.count
  }

  private static func examples(of component: CatalogueComponent) -> [String] {
    component.messages.flatMap { $0.examples.map(\.line) + $0.nearMisses }.filter { $0.utf8.contains(where: \.isDigit) }
  }

  @Test(.sweep, arguments: ["patroni", "postgresql", "etcd", "haproxy", "pgbouncer", "runtime", "patronictl"])
  func linesOfTheCluster(name: String) throws {
    var dice = SeededGenerator(seed: 7)
    let examples = Self.examples(of: try #require(Self.catalogue.component(named: name))).sample(40)
    let lines = examples.flatMap { example in (0..<8).map { _ in Self.variant(of: example, &dice) } }
    #expect(Self.expectSame(lines) > 10)
  }

  @Test(.sweep, arguments: 0..<6)
  func linesOfAnApplication(seed: Int) throws {
    var dice = SeededGenerator(seed: UInt64(seed))
    let traits = Self.catalogue.traits.filter { $0.field == nil && $0.events.contains(.clientFailed) }
    let drivers = Self.examples(of: try #require(Self.catalogue.component(named: "client")))
    let texts =
      (traits.flatMap { $0.examples + $0.nearMisses } + drivers).sample(30, seed: UInt64(seed)) + [
        "POST /orders/123 200 4 ms", "write to 192.0.2.7:6379 failed, rc=1", "code: '25006' in 4f3a9c10be",
        "12 ok, 0 failed",
      ]
    let heads = [
      "2025-08-10 21:57:10.243 [INFO] ", "2025-08-10T21:57:43.742Z ERROR ",
      "192.0.2.9 - - [10/Aug/2025:21:57:43 +0000] ", "", "  ",
      "[9f86d081884c7d65] Aug 10, 2025 11:57:43 PM WARN ", "1754863063.742 ",
    ]
    // Only a source with many lines is searched for literals first.
    let opening = (0..<1001).map { "2025-08-10 21:50:00.000 [INFO] page \($0)" }
    let lines = texts.flatMap { text -> [String] in
      let line = (heads.randomElement(using: &dice) ?? "") + text
      return (0..<12).map { _ in Self.variant(of: line, &dice) }
    }
    #expect(Self.expectSame((opening + lines).map { "shop-1 | \($0)" }) > 10)
    Self.expectSame(opening + lines)
  }

  @Test func linesOfATraceback() {
    var dice = SeededGenerator(seed: 3)
    let record = [
      "2027-01-04 14:20:07,267 ERROR: watch", "Traceback (most recent call last):",
      #"  File "/usr/lib/python3.11/socket.py", line 962, in getaddrinfo"#,
      "    for res in _socket.getaddrinfo(host, port):",
      "               ^^^^^^^^^^^^^^^^^^^", "pg2:", "",
      "urllib3.exceptions.MaxRetryError: HTTPConnectionPool(host='consul', port=8500): <Connection at 0x7f3a9c10be50>",
    ]
    #expect(Self.expectSame((0..<60).flatMap { _ in record.map { Self.variant(of: $0, &dice) } }) > 10)
  }
}
