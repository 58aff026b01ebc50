/// A piece of a pattern's text (https://www.pcre.org/current/doc/html/pcre2pattern.html).
struct PatternPart {
  enum Kind: Equatable {
    /// It matches one byte.
    case atom
    case opening(negates: Bool)
    case closing
    /// A quantifier that gives nothing back.
    case possessive
    /// Any other quantifier, a bar, an option, or an assertion that treats all letters and digits alike.
    case other
  }

  let kind: Kind
  let text: [UInt8]

  /// A name in angle brackets must be tried behind the assertions.
  private static let openings: [(text: String, negates: Bool)] = [
    ("(?:", false), ("(?|", false), ("(?=", false), ("(?<=", false), ("(?!", true), ("(?<!", true),
  ]

  /// Nil for a pattern with a reference, a condition, an atomic group, a verb, quoted text or free spacing.
  static func parts(of pattern: String) -> [PatternPart]? {
    var (rest, parts): (ArraySlice<UInt8>, [PatternPart]) = (ArraySlice(pattern.utf8), [])
    while !rest.isEmpty {
      guard let (kind, length) = first(of: rest), length <= rest.count else { return nil }
      parts.append(PatternPart(kind: kind, text: Array(rest.prefix(length))))
      rest = rest.dropFirst(length)
    }
    return parts
  }

  private static func first(of text: ArraySlice<UInt8>) -> (Kind, length: Int)? {
    switch Unicode.Scalar(text[text.startIndex]) {
    case "\\": escape(text)
    case "[": lengthOfClass(text).map { (.atom, $0) }
    case "(": opening(text)
    case ")": (.closing, 1)
    case "|", "^", "$": (.other, 1)
    case "*", "+", "?": quantifier(text, length: 1)
    case "{": braces(text)
    default: (.atom, 1)
    }
  }

  private static func escape(_ text: ArraySlice<UInt8>) -> (Kind, length: Int)? {
    guard let next = text.dropFirst().first else { return nil }
    if next.isOne(of: "bBAzZK") { return (.other, 2) }
    if next.isOne(of: "dDwWsShHvVtnrfea") || !next.isLetter && !next.isDigit { return (.atom, 2) }
    let isByte: Bool = next == UInt8(ascii: "x") && text.dropFirst(2).prefix(2).count { ($0 | 0x20).isHexDigit } == 2
    return isByte ? (.atom, 4) : nil
  }

  private static func lengthOfClass(_ text: ArraySlice<UInt8>) -> Int? {
    // A bracket is a member where it comes first.
    var rest: ArraySlice<UInt8> = text.dropFirst(text.starts(with: "[^".utf8) ? 2 : 1)
    if rest.first == UInt8(ascii: "]") { rest = rest.dropFirst() }
    while let next = rest.first, next != UInt8(ascii: "]") {
      guard !rest.starts(with: "[:".utf8), !rest.starts(with: #"\Q"#.utf8), !rest.starts(with: #"\c"#.utf8) else {
        return nil
      }
      rest = rest.dropFirst(next == .backslash ? 2 : 1)
    }
    return text.count - rest.count + 1
  }

  private static func opening(_ text: ArraySlice<UInt8>) -> (Kind, length: Int)? {
    guard text.starts(with: "(?".utf8) else {
      return text.starts(with: "(*".utf8) ? nil : (.opening(negates: false), 1)
    }
    if let known = openings.first(where: { text.starts(with: $0.text.utf8) }) {
      return (.opening(negates: known.negates), known.text.utf8.count)
    }
    let isNamed: Bool = text.starts(with: "(?<".utf8)
    let inside: ArraySlice<UInt8> =
      isNamed
      ? text.dropFirst(3).prefix { $0.isLetterByte || $0.isDigit } : text.dropFirst(2).prefix { $0.isOne(of: "ism-") }
    let length: Int = inside.endIndex - text.startIndex + 1
    switch text[inside.endIndex...].first.map(Unicode.Scalar.init) {
    case ">" where isNamed, ":" where !isNamed: return (.opening(negates: false), length)
    case ")" where !isNamed: return (.other, length)
    default: return nil
    }
  }

  /// Versions of PCRE2 differ in what else they take for a quantifier, such as `{,3}`.
  private static func braces(_ text: ArraySlice<UInt8>) -> (Kind, length: Int)? {
    let inside: ArraySlice<UInt8> = text.dropFirst().prefix { $0.isDigit || $0.isOne(of: ", ") }
    guard text[inside.endIndex...].first == UInt8(ascii: "}"), !inside.isEmpty else { return (.atom, 1) }
    let isPlain: Bool = inside.first?.isDigit == true && !inside.contains(.blank) && inside.count { !$0.isDigit } <= 1
    return isPlain ? quantifier(text, length: inside.count + 2) : nil
  }

  private static func quantifier(_ text: ArraySlice<UInt8>, length: Int) -> (Kind, length: Int) {
    let next: UInt8? = text.dropFirst(length).first
    if next == UInt8(ascii: "+") { return (.possessive, length + 1) }
    return (.other, next == UInt8(ascii: "?") ? length + 1 : length)
  }
}
