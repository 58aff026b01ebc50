/// Long lines that provoke backtracking in a pattern.
enum HostileLines {
  private static let length = 60_000
  /// Many character classes match these.
  private static let fillers = ["a", "0", " ", "\"a\" ", "a: "].map { repeated(Array($0.utf8)) }

  /// The start of a line on which the pattern reaches PCRE2's limits; nil if none of those tried does.
  static func exhausting(_ message: MessageDefinition) -> String? {
    guard let pattern = message.pattern else { return nil }
    var patterns = PatternSet()
    let index = patterns.add(pattern)
    for line in lines(for: message) where patterns.match(index, in: line.span) == .exhausted {
      return String(decoding: line.prefix(200), as: UTF8.self)
    }
    return nil
  }

  private static func lines(for message: MessageDefinition) -> [[UInt8]] {
    let literal = message.literals.prefixes.first ?? Array((message.inside.first ?? "").utf8)
    var seeds = [literal]
    let example = Array((message.examples.first?.line ?? "").utf8)
    if let start = example.indices.first(where: { example[$0...].starts(with: literal) }) {
      seeds += [Array(example[start...]), literal + example.suffix(8)]
    }
    return seeds.flatMap { seed in [repeated(seed)] + fillers.flatMap { [seed + $0, $0 + seed] } }
  }

  private static func repeated(_ part: [UInt8]) -> [UInt8] {
    var line = part
    while !line.isEmpty, line.count < length { line += line }
    return Array(line.prefix(length))
  }
}
