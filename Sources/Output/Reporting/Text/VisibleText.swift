import Model

/// Text that is safe to print: invisible characters of a log are replaced by a visible notation.
///
/// A log may contain anything: escape sequences that move the cursor, line breaks that forge a line of the report, or
/// bidirectional controls that reorder words. They become `\x1b`, `\n` or `\u{202e}`. Tabs become a blank.
///
/// Every format builds its output from this type.
struct VisibleText: Hashable, Sendable {
  /// Real letters have at most a few combining marks; more would be drawn over the lines above and below.
  private static let maxMarks = 3

  let text: String

  /// Escapes `raw`.
  ///
  /// With `ascii`, characters outside ASCII are replaced, too: `→` by `->`. After `limit` scalars, `…` replaces the rest.
  init(_ raw: some StringProtocol, ascii: Bool = false, limit: Int = .max) {
    var raw = String(raw)
    let isPrintable = raw.withUTF8 { $0.count <= limit && DisplayWidth.isPrintableASCII($0) }
    text = isPrintable ? raw : Self.escaped(raw, ascii: ascii, limit: limit)
  }

  /// Copies plain text in whole pieces, since nearly all text is plain, and escapes the scalars between them.
  private static func escaped(_ raw: String, ascii: Bool, limit: Int) -> String {
    let scalars = raw.unicodeScalars
    var (plain, index, count) = (scalars.startIndex, scalars.startIndex, 0)
    var result = ""
    var marks = 0
    while index < scalars.endIndex, count < limit {
      let scalar = scalars[index]
      let next = scalars.index(after: index)
      if !(ascii ? (0x20..<0x7F).contains(scalar.value) : DisplayWidth.isPlain(scalar)) {
        if plain < index {
          result += raw[plain..<index]
          marks = 0
        }
        marks = DisplayWidth.isMark(scalar) ? marks + 1 : 0
        if ascii {
          result += asciiForms[scalar] ?? notation(of: scalar)
        } else if scalar.isUnsafe || marks > maxMarks || joinsPunctuation(scalar, after: result.unicodeScalars.last) {
          result += notation(of: scalar)
        } else {
          result.unicodeScalars.append(scalar)
        }
        plain = next
      }
      index = next
      count += 1
    }
    result += raw[plain..<index]
    if index < scalars.endIndex { result += ascii ? "..." : "…" }
    return result
  }

  var width: Int { DisplayWidth.of(text) }

  /// Whether a scalar may form one `Character` with a quote, a bracket or the like, which no format would then escape.
  private static func joinsPunctuation(_ scalar: Unicode.Scalar, after previous: Unicode.Scalar?) -> Bool {
    if "\(scalar)<".count == 1 { return true }
    if let previous, !previous.isASCII || Character(previous).isLetter || Character(previous).isNumber { return false }
    return "<\(scalar)".count == 1
  }

  /// The visible notation of a scalar: `\n`, `\x1b`, `\u{202e}`.
  private static func notation(of scalar: Unicode.Scalar) -> String {
    switch scalar {
    case "\n": "\\n"
    case "\r": "\\r"
    case "\t": " "
    case _ where scalar.value < 0x100: "\\x" + scalar.value.digits(2, radix: 16)
    default: "\\u{\(String(scalar.value, radix: 16))}"
    }
  }

  /// ASCII replacements for the characters that reports use.
  private static let asciiForms: [Unicode.Scalar: String] = [
    "→": "->", "←": "<-", "×": "x", "…": "...", "±": "+/-", "·": "-", "–": "-", "—": "-", "─": "-", "│": "|",
    "█": "#", "░": ".", "▶": ">", "≤": "<=", "≥": ">=", "“": "\"", "”": "\"", "‘": "'", "’": "'", "•": "*",
    "\u{A0}": " ", "✓": "ok", "✗": "X", "┬": "+", "├": "+", "└": "+", "↑": "^", "↓": "v",
  ]
}

/// `raw` as text that is safe to print: control characters become a visible notation such as `\x1b`.
public func visible(_ raw: String) -> String { VisibleText(raw).text }

package func visible(_ raw: String, ascii: Bool) -> String { VisibleText(raw, ascii: ascii).text }

/// `raw` in lines of at most `width` columns, safe to print as well.
public func visible(_ raw: String, wrappedTo width: Int) -> [String] { VisibleText(raw).wrapped(to: width) }

extension JSONValue {
  /// `raw` as a string that is safe to print; after `limit` scalars, `…` replaces the rest.
  static func visible(_ raw: String, limit: Int) -> JSONValue { .string(VisibleText(raw, limit: limit).text) }
}

/// Joins lines, with control characters escaped.
package func visibleLines(_ lines: [String]) -> String {
  lines.map { visible($0) + "\n" }.joined()
}
