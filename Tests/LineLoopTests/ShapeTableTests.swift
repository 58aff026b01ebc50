import LineLoop
import TestSupport
import Testing

@Suite("The table knows only the lines of a shape")
struct ShapeTableTests {
  private let context = ShapeTable.Context(.sifter, HeadMemory(), named: -1)

  private func belongs(_ line: [UInt8], to shape: Shape) -> Bool {
    line.count == shape.symbols.count && shape.identifiers.allSatisfy { line[$0].prefix(16).contains(where: \.isDigit) }
      && zip(line, shape.symbols).allSatisfy { byte, symbol in
        symbol == Shape.identifierMark ? byte.isHexDigit : symbol == Shape.digitMark ? byte.isDigit : byte == symbol
      }
  }

  @Test(arguments: [ShapeTable.Limits.eager, .tiny], 0..<5)
  func mutatedLines(limits: ShapeTable.Limits, seed: Int) {
    var dice = SeededGenerator(seed: UInt64(seed))
    let alphabet = Array("0123456789abcdefgA :;`".utf8)
    let models = (0..<6).map { _ in
      (0..<Int.random(in: 1...70, using: &dice)).compactMap { _ in alphabet.randomElement(using: &dice) }
    }
    var (table, shapes, known) = (ShapeTable(limits), [Shape](), 0)
    for _ in 0..<2000 {
      var line = models.randomElement(using: &dice) ?? []
      if Bool.random(using: &dice) {
        line[Int.random(in: line.indices, using: &dice)] = alphabet.randomElement(using: &dice) ?? 0
      }
      switch table.find(line.span, context) {
      case .known(let number):
        known += 1
        #expect(belongs(line, to: shapes[number]))
      case .due:
        let shape = table.shape(of: line.span, context)
        #expect(belongs(line, to: shape))
        shapes.store(shape, forShape: table.add(shape, context))
      case .unknown: break
      }
    }
    #expect(known > 100)
  }

  @Test func learnsAnIdentifierThatKeepsChanging() {
    var dice = SeededGenerator(seed: 1)
    var (table, proofs, known) = (ShapeTable(.usual), 0, 0)
    for _ in 0..<4000 {
      let line = Array("request \(String(UInt64.random(in: 1 << 60 ... .max, using: &dice), radix: 16)) done".utf8)
      switch table.find(line.span, context) {
      case .known: known += 1
      case .due: (_, proofs) = (table.add(table.shape(of: line.span, context), context), proofs + 1)
      case .unknown: break
      }
    }
    #expect(proofs == 2 && known > 1900)
  }

  @Test(arguments: 0..<5)
  func remembersTheLatestHeads(seed: Int) {
    var dice = SeededGenerator(seed: UInt64(seed))
    var (memory, expected) = (HeadMemory(), [Int32](repeating: -1, count: 4))
    for _ in 0..<100 {
      let head = Int32.random(in: 0..<7, using: &dice)
      memory.remember(head: head)
      expected = Array(([head] + expected.filter { $0 != head }).prefix(4))
      #expect(HeadMemory.turns.map { memory[$0] } == expected)
    }
  }
}
