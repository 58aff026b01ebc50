import Foundation
import Model
import TestSupport
import Testing

@testable import Reading

@Suite("The reader of records")
struct RecordPathTests {
  private static let pieces = [
    "ready", "Lock is fine", "Key 7 exists", "because of ", "\"", "\\", "\n", "\n12", ",", " ", "é", "😀", "\u{1}", "}",
  ]

  private func text(_ random: inout SeededGenerator) -> String {
    (0..<Int.random(in: 0...3, using: &random)).compactMap { _ in Self.pieces.randomElement(using: &random) }.joined()
  }

  private func json(_ text: String) throws -> String { String(decoding: try JSONEncoder().encode(text), as: UTF8.self) }

  /// The loop leaves a line with a trailing blank to the search among all heads.
  @Test(arguments: 0..<UInt64(20)) func theLoopAgreesWithLinesTakenSingly(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    let lines = try (0..<300).flatMap { _ -> [String] in
      let texts = [text(&random), text(&random)]
      let cells = texts.map { "\"\($0.replacing("\"", with: "\"\""))\"" }
      let record =
        seed.isMultiple(of: 2)
        ? "2025-08-10 21:57:58.763 UTC,\"u\",33,\(Bool.random(using: &random) ? "LOG" : "FATAL"),\(cells[0]),\(cells[1])"
        : #"{"level":"INFO","ts":"2025-08-10T21:57:43Z","caller":[{}],"msg":\#(try json(texts[0])),"detail":\#(try json(texts[1]))}"#
      return String(record.prefix(.random(in: 0...record.count * 10, using: &random))).components(separatedBy: "\n")
    }
    var single = Classified()
    var classifier = Classifier(catalogue: Fixture.catalogue)
    for (number, line) in lines.enumerated() {
      classifier.consume(Fixture.batch([(0, line + " ")], firstArrival: number), into: &single)
    }
    classifier.finish(into: &single)
    let whole = Fixture.classified(lines)
    #expect(!whole.events.isEmpty && whole.events.map(\.line) == single.events.map(\.line))
    #expect(whole.tally.lines == lines.count && whole.tally.recognizedLines == single.tally.recognizedLines)
    #expect(whole.tally.unrecognizedErrors == single.tally.unrecognizedErrors)
  }

  @Test(arguments: 0..<UInt64(20)) func escapesAreDecoded(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    let plain = "x" + (0..<8).map { _ in text(&random) }.joined()
    for value in [try json(plain), "\"\(plain.utf16.map { String(format: "\\u%04x", $0) }.joined())\""] {
      let object = Array("{\"a\":{\"b\":1},\"b\":\(value)}".utf8)
      let found = JSONWalker.text(of: "b", in: object.span)
      #expect(found == plain)
    }
  }
}
