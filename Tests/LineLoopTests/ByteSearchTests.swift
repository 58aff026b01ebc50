import LineLoop
import TestSupport
import Testing

struct ByteSearchTests {
  private func texts(_ alphabets: [String], upTo limit: Int) -> [[UInt8]] {
    var random = SeededGenerator(seed: 7)
    return (0..<limit).map { length in
      let alphabet = Array(alphabets[length % alphabets.count].utf8)
      return (0..<length).compactMap { _ in alphabet.randomElement(using: &random) }
    }
  }

  @Test func theScanFindsEveryLineWhereverABlockEnds() {
    for bytes in texts(["\n", "ab\t\n", "a long line of text, ü\n", "abcdefgh\n\r\u{1b}\0"], upTo: 700) {
      var (scan, lines) = (LineScan(), [LineRange]())
      for end in [bytes.count / 3, bytes.count] { scan.findLines(in: bytes.span, upTo: end, appendingTo: &lines) }
      #expect(
        lines.map(\.range) == bytes.split(separator: 0x0A, omittingEmptySubsequences: false).dropLast().map(\.indices)
      )
      #expect(scan.hasControls == bytes.contains { [0, 0x0D, 0x1B].contains($0) })
    }
  }

  @Test func nothingBeyondATextIsRead() {
    for around in texts(["abcdefghijk"], upTo: 50) where around.count > 8 {
      let text = Array(around.dropFirst(4).dropLast(4))
      let span = around.span.extracting(4..<around.count - 4)
      for position in 0..<text.count + 20 {
        let expected = Array((text.dropFirst(position) + repeatElement(0, count: 16)).prefix(16))
        let (byte, word, vector) = (span[orZero: position], span.word(at: position), span.vector(at: position))
        #expect(byte == expected[0] && vector == SIMD16(expected))
        #expect(word == expected.prefix(8).reversed().reduce(0) { $0 << 8 | UInt64($1) })
        let found = span.firstIndex(of: 0x61, or: 0x62, from: position, to: text.count)
        #expect(found == text.dropFirst(position).firstIndex { $0 < 0x63 } ?? text.count)
      }
    }
  }

  @Test func theCalendarCountsEveryDayOnce() {
    let dates = (1899...2101).flatMap { year in (0...13).flatMap { month in (0...32).map { (year, month, $0) } } }
    let days = dates.filter(Gregorian.isDate).map(Gregorian.dayNumber)
    #expect(days == Array(-25_932...48_211))
  }
}
