import CPCRE2

/// Finds prefixes with PCRE2's partial matching (https://www.pcre.org/current/doc/html/pcre2partial.html).
extension PatternSet {
  private static let maximumTexts = 24
  /// A prefix that is long enough ends where more different bytes than this may follow.
  private static let maximumBranches = 8
  /// Matches patterns without lookahead, end anchor or possessive parts.
  private static let plainParts = #"(?:\\[dswDSW\W]|\(\?(?::|<\w+>)|[*+?}](?!\+)|[^\\$(*+?}])*+$"#

  /// Extends prefixes byte by byte, up to `longest`; each byte takes some microseconds.
  mutating func literals(of index: Int, longest: Int) -> PatternLiterals {
    guard let code = try? code(index) else { return PatternLiterals() }
    pcre2_jit_compile_8(code, UInt32(PCRE2_JIT_PARTIAL_HARD))
    let isOpenEnded = isOpenEnded(index)
    func suffices(_ text: [UInt8]) -> Bool { status(of: code, text.span, isOpenEnded ? 0 : PCRE2_PARTIAL_HARD) >= 0 }
    var result = PatternLiterals(prefixSuffices: true)
    var open: [[UInt8]] = [[]]
    while !open.isEmpty {
      var longer: [[UInt8]] = []
      for (number, text) in open.enumerated() {
        if suffices(text) {
          result.prefixes.append(text)
          continue
        }
        let room = Self.maximumTexts - result.prefixes.count - longer.count - (open.count - number - 1)
        // A number's first digit is worth ten literals if it spares the pattern.
        let isShort = text.count < PatternLiterals.minimumLength
        let limit = isShort ? room : min(room, isOpenEnded && suffices(text + [0x30]) ? 10 : Self.maximumBranches)
        let mayEnd = text.count == longest || status(of: code, text.span) >= 0
        if !mayEnd, let bytes = bytes(after: text, in: code, limit: limit) {
          longer += bytes.map { text + [$0] }
        } else {
          result.prefixes.append(text)
          result.prefixSuffices = false
        }
      }
      open = longer
    }
    // A prefix must not end inside a character.
    for index in result.prefixes.indices {
      while String(validating: result.prefixes[index], as: UTF8.self) == nil {
        result.prefixes[index].removeLast()
        result.prefixSuffices = false
      }
    }
    let shortest = result.prefixes.map(\.count).min() ?? 0
    return shortest < PatternLiterals.minimumLength ? PatternLiterals() : result
  }

  /// Whether every extension of a match matches, too; false in doubt.
  private mutating func isOpenEnded(_ index: Int) -> Bool {
    let plain = sources.firstIndex(of: Self.plainParts) ?? add(Self.plainParts)
    return match(plain, in: Array(sources[index].utf8).span) == .matched
  }

  mutating func mayMatch(_ index: Int, textBeginningWith beginning: [UInt8]) -> Bool {
    guard let code = try? code(index) else { return false }
    return status(of: code, beginning.span, PCRE2_PARTIAL_HARD) != PCRE2_ERROR_NOMATCH
  }

  /// The bytes that may follow a text in a match; nil if there are more than `limit`.
  private borrowing func bytes(after text: [UInt8], in code: OpaquePointer, limit: Int) -> [UInt8]? {
    var longer = text + [0]
    var bytes: [UInt8] = []
    // Every build runs this without optimisation, where a range costs more than the match.
    var byte = UInt8.max
    repeat {
      byte &+= 1
      longer[text.count] = byte
      guard status(of: code, longer.span, PCRE2_PARTIAL_HARD) != PCRE2_ERROR_NOMATCH else { continue }
      guard bytes.count < limit else { return nil }
      bytes.append(byte)
    } while byte < 255
    return bytes
  }
}
