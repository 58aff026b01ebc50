import CByteScan
import TestSupport
import Testing

@Test("The scanner of this processor and the plain one find every line", arguments: [false, true])
func lineEnds(isPlain: Bool) {
  let scanner = isPlain ? byte_scan_lines_plainly : byte_scan_lines
  var random = SeededGenerator(seed: 7)
  for length in 0..<700 {
    let alphabet = Array(["\n", "ab\t\n", "a long line of text, ü\n", "abcdefgh\n\r\u{1b}\0"][length % 4].utf8)
    let bytes = (0..<length).compactMap { _ in alphabet.randomElement(using: &random) }
    var (scan, found) = (line_scan(), [Range<Int>]())
    var lines = [line_range](repeating: line_range(), count: 70)
    while scan.scanned < length {
      let count = scanner(bytes, length, &scan, &lines, lines.count)
      found += lines[..<count].map { Int($0.start)..<Int($0.end) }
    }
    #expect(found == bytes.split(separator: 0x0A, omittingEmptySubsequences: false).dropLast().map(\.indices))
    #expect(scan.has_controls == bytes.contains { [0, 0x0D, 0x1B].contains($0) })
  }
}
