/// Finds a record of PostgreSQL behind a `log_line_prefix` that no head describes.
enum ServerPrefix {
  private static let levels: [StaticString] = [
    "LOG", "ERROR", "FATAL", "PANIC", "WARNING", "DETAIL", "HINT", "STATEMENT", "CONTEXT",
  ]
  private static let reach = 256

  /// Where the record may begin: at a time in the prefix, or at its level, which only PostgreSQL follows with two blanks.
  static func ends(in line: Span<UInt8>) -> [Int] {
    let limit = min(line.count, reach)
    var colon = line.firstIndex(of: .colon, from: 0, to: limit)
    while colon < limit, !line.has(":  ", at: colon, end: line.count) {
      colon = line.firstIndex(of: .colon, from: colon + 1, to: limit)
    }
    guard colon < limit, !line[0].isBlank,
      let level = levels.first(where: {
        colon > $0.utf8CodeUnitCount && line.has($0, at: colon - $0.utf8CodeUnitCount, end: colon)
      })
    else { return [] }
    let prefix = 0..<colon - level.utf8CodeUnitCount
    // A tab continues a statement, and an exception or a tool only quotes the server.
    let quoting: [StaticString] = ["\t", "#011", "\"", "'", "rror", "xception", "failed", "psql"]
    guard !prefix.contains(where: { place in quoting.contains { line.has($0, at: place, end: colon) } }) else {
      return []
    }
    return prefix.dropFirst().filter { line.looksLike("0000-00-00 00:00", at: $0, end: colon) }.prefix(1) + [
      prefix.upperBound
    ]
  }

  /// Whether the first quote is doubled, with text behind it.
  static func hasDoubledQuotes(_ line: UnsafeBufferPointer<UInt8>) -> Bool {
    let quoted = line.drop { $0 != .quote }
    return quoted.starts(with: [.quote, .quote]) && quoted.dropFirst(2).first.map(\.isLetter) == true
  }
}
