/// Escapes text of a log so that GitHub and GitLab show it literally.
///
/// Characters of HTML, Markdown and formulas become entities. Both sites look for mentions, issue numbers, URLs and emoji
/// names only after rendering, when entities are gone: an invisible word joiner breaks those.
enum MarkdownText: TicketMarkup {
  /// GitHub allows 65,536 characters; the rest is left for manual additions.
  static let maxLength = 59_000

  static func length(of text: String) -> Int { text.utf8.count }

  /// An invisible character that splits a word for the site.
  static let joiner = "\u{2060}"

  /// `raw` for a paragraph or a table cell.
  ///
  /// After about `limit` bytes, `…` replaces the rest.
  static func escaped(_ raw: String, limit: Int) -> String {
    let scalars = Array(VisibleText(raw, limit: limit).text.unicodeScalars.drop { $0 == " " })
    var output = ""
    for index in scalars.indices {
      let piece = Escaper(scalars: scalars, index: index).piece
      guard output.utf8.count + piece.utf8.count <= limit else { return output + "…" }
      output += piece
    }
    return output
  }

  /// `raw` as inline code.
  ///
  /// Nothing can be escaped between backticks, so text with other signs than those of a plain command gets an HTML element.
  static func code(_ raw: String, limit: Int) -> String {
    let isPlain = raw.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || " -_./=,'()".contains($0)) }
    guard isPlain, (1...limit).contains(raw.count), !raw.contains("www.") else {
      return "<code>\(escaped(raw, limit: limit))</code>"
    }
    return "`\(raw)`"
  }

  /// Lines in a code block that none of them can end.
  static func block(_ lines: [String], language: String?) -> String {
    let visible = lines.map { VisibleText($0).text }
    let backticks = visible.flatMap { $0.utf8.split { $0 != UInt8(ascii: "`") }.map(\.count) }
    let fence = String(repeating: "`", count: max(3, (backticks.max() ?? 0) + 1))
    return "\(fence)\(language ?? "text")\n\(visible.joined(separator: "\n"))\n\(fence)"
  }

  static func strong(_ text: String) -> String { "**\(text)**" }
  static func emphasised(_ text: String) -> String { "*\(text)*" }
  static func heading(_ text: String, level: Int) -> String { String(repeating: "#", count: level) + " " + text }
  static func item(_ text: String) -> String { "- \(text)" }
  static func task(_ text: String) -> String { "- [ ] \(text)" }
  static func prompt(_ text: String) -> String { "<!-- \(text) -->" }

  static func fold(_ title: String) -> (begin: String, end: String) {
    ("<details>\n<summary>\(title)</summary>", "</details>")
  }

  static func head(of table: Table) -> String {
    row(table.titles) + "\n" + row(table.titles.indices.map { table.right.contains($0) ? "---:" : "---" })
  }

  static func row(_ cells: [String]) -> String { "| \(cells.joined(separator: " | ")) |" }
}

/// Escapes the scalar at `index`, looking at its neighbours.
private struct Escaper {
  let scalars: [Unicode.Scalar]
  let index: Int

  private var next: Unicode.Scalar? { index + 1 < scalars.count ? scalars[index + 1] : nil }
  private var previous: Unicode.Scalar? { index > 0 ? scalars[index - 1] : nil }

  var piece: String {
    let scalar = scalars[index]
    switch scalar {
    case "&": return "&amp;" + joinerBeforeWord
    case "<": return "&lt;"
    case ">": return "&gt;"
    case "$": return "<span>$</span>"
    case "|", "`", "*", "\\", "[", "]", "{", "}": return entity(scalar)
    case "_": return isWord(previous) && isWord(next) ? "_" : entity(scalar)
    case "@", "#", "~": return entity(scalar) + joinerBeforeWord
    case "!", "%", "^": return String(scalar) + joinerBeforeWord
    case ":": return next == "/" || isLetter(next) ? ":" + MarkdownText.joiner : ":"
    case "-", "+", "=", ".", ")": return punctuation(scalar)
    default: return String(scalar)
    }
  }

  /// Escapes characters that are markup only at the start of a paragraph, and breaks `www.` and `GH-12`.
  private func punctuation(_ scalar: Unicode.Scalar) -> String {
    if opensList(scalar) { return entity(scalar) }
    if scalar == ".", endsWith("www") { return MarkdownText.joiner + "." }
    if scalar == "-", endsWith("gh") { return "-" + MarkdownText.joiner }
    return String(scalar)
  }

  /// Whether a list or a horizontal rule would begin here.
  private func opensList(_ scalar: Unicode.Scalar) -> Bool {
    if index == 0 { return scalar != "." && scalar != ")" }
    guard scalar == "." || scalar == ")", index < 12, next == nil || next == " " else { return false }
    return scalars[..<index].allSatisfy { $0.properties.numericType != nil }
  }

  private func endsWith(_ word: String) -> Bool {
    let count = word.unicodeScalars.count
    guard index >= count else { return false }
    return String(String.UnicodeScalarView(scalars[(index - count)..<index])).lowercased() == word
  }

  private var joinerBeforeWord: String { isWord(next) || next == "_" ? MarkdownText.joiner : "" }

  private func isWord(_ scalar: Unicode.Scalar?) -> Bool {
    isLetter(scalar) || scalar?.properties.numericType != nil
  }

  private func isLetter(_ scalar: Unicode.Scalar?) -> Bool { scalar?.properties.isAlphabetic == true }

  private func entity(_ scalar: Unicode.Scalar) -> String { "&#\(scalar.value);" }
}
