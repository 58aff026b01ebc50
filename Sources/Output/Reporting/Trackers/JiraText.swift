enum JiraText: TicketMarkup {
  /// A description has at most 32,767 characters; the rest is left for manual additions.
  static let maxLength = 31_000

  static func length(of text: String) -> Int { text.utf16.count }

  /// Characters that are markup somewhere: emphasis, links, macros, tables, images, lists, headings.
  private static let marks: Set<Character> = [
    "*", "_", "-", "+", "^", "~", "?", "{", "}", "[", "]", "|", "!", "#", "\\", "&",
  ]

  /// Characters that are no markup between two letters or digits, as in `pg-1` or `read_only`.
  private static let plainInWords: Set<Character> = ["_", "-", "+"]

  /// Text without markup: backslashes escape it, and a space breaks URLs.
  ///
  /// After about `limit` characters, `…` replaces the rest.
  static func escaped(_ raw: String, limit: Int) -> String {
    var result = ""
    var length = 0
    let characters = Array(VisibleText(raw, limit: limit).text.replacing("://", with: ": //"))
    for (index, character) in characters.enumerated() {
      let piece = isMarkup(characters, index) || isEmoticon(characters, index) ? "\\\(character)" : String(character)
      length += piece.count
      guard length < limit else { return result + "…" }
      result += piece
    }
    return escapedStart(of: result)
  }

  private static func isMarkup(_ characters: [Character], _ index: Int) -> Bool {
    guard marks.contains(characters[index]) else { return false }
    guard plainInWords.contains(characters[index]), index > 0, index + 1 < characters.count else { return true }
    let neighbours = [characters[index - 1], characters[index + 1]]
    return !neighbours.allSatisfy { $0.isLetter || $0.isNumber }
  }

  /// Whether Jira would show an icon for what begins here: `(x)`, `(on)`, `:)`, `;)`.
  private static func isEmoticon(_ characters: [Character], _ index: Int) -> Bool {
    let rest = characters[index...]
    if rest.first == "(" {
      let name = rest.dropFirst().prefix(8).prefix { $0 != ")" }
      return rest.dropFirst(1 + name.count).first == ")" && emoticons.contains(String(name).lowercased())
    }
    return (rest.first == ":" || rest.first == ";") && rest.dropFirst().first.map { ")(PD".contains($0) } == true
  }

  private static let emoticons: Set<String> = [
    "y", "n", "i", "/", "x", "!", "+", "-", "?", "on", "off", "*", "*r", "*g", "*b", "*y", "flag", "flagoff",
  ]

  static func code(_ raw: String, limit: Int) -> String {
    let text = escaped(raw, limit: limit)
    return text.isEmpty ? "" : "{{\(text)}}"
  }

  /// Lines in a code block; none of them can end the block or the fold around it.
  static func block(_ lines: [String], language: String?) -> String {
    let macro = language == nil ? "noformat" : "code:bash"
    let name = language == nil ? "noformat" : "code"
    let body = lines.map { line in
      VisibleText(line).text.replacing("{\(name)", with: "{ \(name)").replacing("{expand", with: "{ expand")
    }
    return "{\(macro)}\n\(body.joined(separator: "\n"))\n{\(name)}"
  }

  static func strong(_ text: String) -> String { "*\(text)*" }
  static func emphasised(_ text: String) -> String { "_\(text)_" }
  static func heading(_ text: String, level: Int) -> String { "h\(level). \(text)" }
  static func item(_ text: String) -> String { "* \(text)" }
  static func task(_ text: String) -> String { "* \(text)" }
  static func prompt(_ text: String) -> String { emphasised(text) }

  static func fold(_ title: String) -> (begin: String, end: String) { ("{expand:title=\(title)}", "{expand}") }

  static func head(of table: Table) -> String { "||\(table.titles.joined(separator: "||"))||" }
  static func row(_ cells: [String]) -> String { "|\(cells.map { $0.isEmpty ? " " : $0 }.joined(separator: "|"))|" }

  /// Escapes `h1.` and `bq.`, which are markup at the start of a line.
  private static func escapedStart(of text: String) -> String {
    let start = text.prefix(3)
    let isHeading =
      start.count == 3 && start.first == "h" && start.last == "." && start.dropFirst().first?.isNumber == true
    return isHeading || start == "bq." ? "\u{00A0}" + text : text
  }
}
