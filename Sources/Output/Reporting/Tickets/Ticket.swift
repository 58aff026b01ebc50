import Model

/// The markup of an issue tracker.
///
/// All functions but `escaped`, `code` and `block` take text that is already escaped.
protocol TicketMarkup: SendableMetatype {
  /// The tracker's length limit, minus room for manual additions.
  static var maxLength: Int { get }
  /// The length of a text as the tracker counts it.
  static func length(of text: String) -> Int

  /// Text without markup; after about `limit` characters, `…` replaces the rest.
  static func escaped(_ raw: String, limit: Int) -> String
  /// Inline code.
  static func code(_ raw: String, limit: Int) -> String
  /// A code block that none of the lines can terminate.
  static func block(_ lines: [String], language: String?) -> String
  static func strong(_ text: String) -> String
  static func emphasised(_ text: String) -> String
  static func heading(_ text: String, level: Int) -> String
  static func item(_ text: String) -> String
  /// A checklist item.
  static func task(_ text: String) -> String
  /// The lines above the rows of a table.
  static func head(of table: Table) -> String
  static func row(_ cells: [String]) -> String
  /// A prompt for people to answer in the ticket.
  static func prompt(_ text: String) -> String
  /// The markup around a collapsed section.
  static func fold(_ title: String) -> (begin: String, end: String)
}

extension TicketMarkup {
  static func prose(_ raw: String) -> String { prose(raw, limit: 700) }

  /// Escaped text in which a pair of backticks becomes inline code.
  static func prose(_ raw: String, limit: Int) -> String {
    let parts: [Substring] = raw.prefix(limit + 1).split(separator: "`", omittingEmptySubsequences: false)
    let hasSpans: Bool = parts.count > 1 && !parts.count.isMultiple(of: 2)
    guard hasSpans, !parts.dropFirst().dropLast().contains(where: \.isEmpty) else { return escaped(raw, limit: limit) }
    let text: String = parts.enumerated().map { index, part in
      guard index.isMultiple(of: 2) else { return code(String(part), limit: limit) }
      return (index > 0 && part.first == " " ? " " : "") + escaped(String(part.trimmingPrefix(" ")), limit: limit)
    }.joined()
    return length(of: text) <= limit ? text : escaped(raw, limit: limit)
  }
}

/// Builds a ticket, truncating the least important parts with a note if it exceeds the tracker's limit.
struct Ticket<Markup: TicketMarkup> {
  private struct Part {
    /// Already escaped.
    let name: String
    /// Nil for parts that are never dropped: titles, and the markup that collapses sections.
    let importance: Section.Importance?
    let rows: [String]
    /// Renders the remaining rows.
    let markup: ([String]) -> String

    var text: String { markup(rows) }

    /// The part without its last rows, and a note.
    func shortened(by excess: Int) -> String {
      var rows = rows
      var length = 0
      while length < excess + 100, let last = rows.popLast() { length += Markup.length(of: last) + 1 }
      let rest = rows.isEmpty ? name : "\(name), \(countText(self.rows.count - rows.count, "more row"))"
      let note = Markup.emphasised("\(rest): left out for length.")
      return rows.isEmpty ? note : markup(rows) + "\n\n" + note
    }
  }

  private var parts: [Part] = []

  /// Adds rows that can be left out one by one; `name` is for the note that replaces them.
  mutating func add(
    _ rows: [String],
    name: String,
    _ importance: Section.Importance,
    as markup: @escaping ([String]) -> String
  ) {
    parts.append(Part(name: name, importance: importance, rows: rows, markup: markup))
  }

  /// Adds a paragraph that is never left out.
  mutating func add(_ paragraph: String) {
    parts.append(Part(name: "", importance: nil, rows: [paragraph]) { $0.joined() })
  }

  /// The ticket, which fits into the tracker's field.
  var text: String {
    var texts = parts.map(\.text)
    var excess = texts.reduce(0) { $0 + Markup.length(of: $1) + 2 } - Markup.maxLength
    let order = parts.indices.compactMap { index in parts[index].importance.map { ($0.rawValue, index) } }
    for (_, index) in order.sorted(by: >) where excess > 0 {
      let shortened = parts[index].shortened(by: excess)
      let saved = Markup.length(of: texts[index]) - Markup.length(of: shortened)
      guard saved > 0 else { continue }
      texts[index] = shortened
      excess -= saved
    }
    // Keeps one note per omitted section.
    let shown = texts.indices.filter { $0 == 0 || texts[$0] != texts[$0 - 1] }.map { texts[$0] }
    return shown.joined(separator: "\n\n") + "\n"
  }
}
