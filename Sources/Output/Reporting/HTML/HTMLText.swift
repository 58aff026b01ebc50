import Model
import Remediation

enum HTMLText {
  /// Text without markup and without invisible characters; after `limit` scalars, `…` replaces the rest.
  static func escaped(_ raw: String, limit: Int = 4_000) -> String {
    var result = ""
    for character in VisibleText(raw, limit: limit).text {
      switch character {
      case "&": result += "&amp;"
      case "<": result += "&lt;"
      case ">": result += "&gt;"
      case "\"": result += "&quot;"
      case "'": result += "&#39;"
      default: result.append(character)
      }
    }
    return result
  }

  /// A value as JSON for a script element: no text in it can close that element.
  static func data(_ value: JSONValue) -> String {
    let escapes: [Unicode.Scalar: String] = ["<": "\\u003c", ">": "\\u003e", "&": "\\u0026"]
    var result = ""
    for scalar in value.line.unicodeScalars {
      if scalar <= ">", let escape = escapes[scalar] { result += escape } else { result.unicodeScalars.append(scalar) }
    }
    return result
  }

  /// Escapes the attributes; `content` must already be escaped.
  static func element(_ name: String, _ attributes: KeyValuePairs<String, String> = [:], _ content: String) -> String {
    let written = attributes.map { " \($0.key)=\"\(escaped($0.value, limit: 20_000))\"" }.joined()
    return "<\(name)\(written)>\(content)</\(name)>"
  }

  static func code(_ raw: String, limit: Int = 300) -> String { "<code>\(escaped(raw, limit: limit))</code>" }

  static func badge(_ word: String, _ style: Style) -> String {
    element("span", ["class": "badge \(style.rawValue)"], escaped(word))
  }

  /// A table whose cells are markup already; screen readers announce the caption.
  static func table(_ table: Table, caption: String) -> String {
    let row = { (name: String, cells: [String]) in
      let cells = cells.enumerated().map { column, cell in
        element(name, table.right.contains(column) ? ["class": "number"] : [:], cell)
      }
      return "<tr>\(cells.joined())</tr>"
    }
    let head = row("th", table.titles.map { escaped($0) })
    let body = table.rows.map { row("td", $0) }.joined(separator: "\n")
    let markup = element("table", ["aria-label": caption], "<thead>\(head)</thead>\n<tbody>\n\(body)\n</tbody>")
    // A table that is wider than the page scrolls by itself, also with the keyboard.
    return element("div", ["class": "table", "tabindex": "0"], markup)
  }

  static func commands(_ lines: [String]) -> String {
    guard !lines.isEmpty else { return "" }
    // A truncated command could do something else.
    let text = lines.map { escaped($0, limit: .max) }.joined(separator: "\n")
    return "<div class=\"command\"><pre tabindex=\"0\">\(text)</pre></div>"
  }

  static func evidence(_ lines: [Evidence], limit: Int) -> String {
    guard !lines.isEmpty else { return "" }
    let rows = lines.prefix(limit).map { "\(link($0))  \(escaped($0.text, limit: 1_000))" }
    let rest = lines.count > limit ? "\n… \(lines.count - limit) more" : ""
    return "<pre tabindex=\"0\">\(rows.joined(separator: "\n"))\(rest)</pre>"
  }

  /// The address of a line in the page; the time tells apart two files of one source.
  static func address(source: String = "", line: Int = 0, at: Instant?) -> String {
    let name = VisibleText(source, limit: 100).text.utf8.map {
      $0 < 0x80 && ByteText.isWord($0) || $0 == .hyphen ? String(Unicode.Scalar($0)) : "%" + $0.digits(2, radix: 16)
    }
    return "#line=\(name.joined()):\(line)@\(at?.milliseconds ?? 0)"
  }

  static func link(_ line: Evidence) -> String {
    element(
      "a",
      ["class": "cite", "href": address(source: line.source, line: line.line, at: line.at)],
      escaped(line.place, limit: 100)
    )
  }

  /// Its policy allows only failscope's own style and script.
  static func page(title: String, body: String) -> String {
    """
    <!DOCTYPE html>
    <html lang="en">
    <head>
    <meta charset="utf-8">
    <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src '\(PageAsset.style.hash)'; \
    script-src '\(PageAsset.script.hash)'; base-uri 'none'; form-action 'none'">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta name="referrer" content="no-referrer">
    <title>\(escaped(title, limit: 200))</title>
    <style>\(PageAsset.style.text)</style>
    </head>
    <body>
    \(body)
    </body>
    </html>

    """
  }

  // MARK: - Sections

  /// Longer tables are folded.
  private static let maxRows = 25
  private static let maxLines = 200

  static func section(_ section: Section, level: Int, isOpen: Bool = true) -> String {
    if let (brief, details) = section.briefAndDetails {
      return self.section(brief, level: level) + "\n" + self.section(details, level: level, isOpen: false)
    }
    let note = section.note.isEmpty ? "" : "<p class=\"soft\">\(escaped(section.note))</p>\n"
    let blocks = section.blocks.map { block($0, title: section.title) }.filter { !$0.isEmpty }
    guard isOpen else {
      return fold("<h\(level)>\(escaped(section.title))</h\(level)>", note + blocks.joined(separator: "\n"))
    }
    return "<h\(level)>\(escaped(section.title))</h\(level)>\n\(note)\(blocks.joined(separator: "\n"))"
  }

  static func block(_ block: Block, title: String) -> String {
    switch block {
    case _ where block.isEmpty: ""
    case .text(let text): "<p>\(escaped(text))</p>"
    case .table(let table): folded(table, title: title)
    case .timeline(let timeline): linked(timeline, title: title)
    case .entries(let entries): entries.map(entry).joined(separator: "\n")
    case .lines(let lines): fold(countText(lines.count, "line"), evidence(lines, limit: maxLines))

    }
  }

  private static func folded(_ table: Table, title: String) -> String {
    let markup = unfolded(table, title: title)
    return table.rows.count > maxRows ? fold(countText(table.rows.count, "row"), markup) : markup
  }

  private static func unfolded(_ table: Table, title: String) -> String {
    let rows = table.rows.map { row in row.map { escaped($0, limit: 500) } }
    return HTMLText.table(Table(titles: table.titles, rows: rows, right: table.right), caption: title)
  }

  private static func linked(_ timeline: Timeline, title: String) -> String {
    let plain = timeline.table
    let rows = zip(timeline.rows, plain.rows).map { row, cells in
      let escapedCells = cells.map { escaped($0, limit: 500) }
      guard case .event(let entry) = row else { return escapedCells }
      return escapedCells.dropLast() + ["\(escaped(entry.words, limit: 500)) \(link(entry.evidence))"]
    }
    return table(Table(titles: plain.titles, rows: rows), caption: title)
  }

  private static func fold(_ title: String, _ markup: String) -> String {
    "<details><summary>\(title)</summary>\n\(markup)\n</details>"
  }

  private static func entry(_ entry: Entry) -> String {
    let lead = badge(entry.lead, entry.style)
    let title = entry.title.isEmpty ? "" : "<strong>\(escaped(entry.title))</strong><br>"
    let parts = [
      "<p>\(lead)\(title)\(escaped(entry.text))</p>", entry.span.map(bar) ?? "", list(entry.cautions, style: "risk"),
      entry.commands.map(passage).joined(), list(entry.checks.map { "Check: \($0)" }, style: "checks"),
      entry.note.isEmpty ? "" : "<p class=\"soft\">\(escaped(entry.note))</p>", evidence(entry.evidence, limit: 4),
    ]
    let markup = parts.filter { !$0.isEmpty }.joined(separator: "\n")
    return "<div class=\"entry \(entry.style.rawValue)\">\n\(markup)\n</div>"
  }

  private static func passage(_ passage: CommandPassage) -> String {
    (passage.lead.isEmpty ? "" : "<p>\(escaped(passage.lead))</p>") + commands(passage.lines)
  }

  private static func list(_ items: [String], style: String) -> String {
    guard !items.isEmpty else { return "" }
    return "<ul class=\"\(style)\">\(items.map { "<li>\(escaped($0))</li>" }.joined())</ul>"
  }

  /// Draws a segment's position within the whole outage.
  private static func bar(_ span: (from: Double, to: Double)) -> String {
    let left = Int(min(0.997, span.from) * 1_000)
    let width = max(3, Int((span.to - span.from) * 1_000))
    return
      "<svg viewBox=\"0 0 1000 12\" aria-hidden=\"true\"><rect class=\"track\" y=\"5\" width=\"1000\" height=\"2\"/>"
      + "<rect x=\"\(left)\" width=\"\(width)\" height=\"12\"/></svg>"
  }
}
