/// Finds error levels in lines without a known head.
public enum ErrorWords {
  static let words: [StaticString] = [
    "ERROR", "FATAL", "PANIC", "CRITICAL", "ALERT", "EMERG", "level=error", "level=fatal",
  ]
  /// Farther into a line, the word is usually part of a message.
  private static let reach = 160

  /// An indented line is a continuation, and does not count.
  public static func occur(in line: Span<UInt8>) -> Bool {
    guard !line.isEmpty, !line[0].isBlank else { return false }
    let limit = min(line.count, reach)
    for position in 0..<limit where position == 0 || !line[position - 1].isLetterByte {
      guard line[position] == UInt8(ascii: "l") || line[position].isCapital else { continue }
      let isThere = words.contains { word in
        let end = position + word.utf8CodeUnitCount
        return line.has(word, at: position, end: limit) && (end == limit || !line[end].isLetterByte)
      }
      if isThere { return true }
    }
    return false
  }
}
