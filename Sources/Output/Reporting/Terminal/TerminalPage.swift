import Model

/// The lines of a terminal report.
///
/// It escapes everything and cuts it to the width. Only commands may be wider, so that they can be copied whole.
struct TerminalPage {
  private static let labelColumn = 13

  let options: TerminalOptions
  /// The lines in UTF-8, each with its line break.
  private(set) var output: [UInt8] = []
  /// The number of lines, and of the extra rows taken by commands that the terminal wraps.
  private(set) var screenRows = 0
  /// Whether no other page comes before this one.
  private let isFirst: Bool

  init(options: TerminalOptions, isFirst: Bool = true) {
    self.options = options
    self.isFirst = isFirst
  }

  var width: Int { options.width }

  /// Whether there is no room for labels beside text.
  var isNarrow: Bool { width < 60 }

  /// Marks truncated text.
  var ellipsis: String { options.ascii ? "..." : "…" }

  var text: String { String(decoding: output, as: UTF8.self) }

  var lines: [String] { text.split(separator: "\n", omittingEmptySubsequences: false).dropLast().map(String.init) }

  /// Escapes `raw`, skipping scalars after `limit`, which would be truncated anyway.
  func visible(_ raw: String, limit: Int = 1_000) -> VisibleText {
    VisibleText(raw, ascii: options.ascii, limit: limit)
  }

  /// `raw` escaped, and cut or padded to exactly `columns`.
  func cell(_ raw: String, _ columns: Int, right: Bool = false) -> String {
    let (text, taken) = fitted(raw, columns)
    return right ? blanks(columns - taken) + text : text + blanks(columns - taken)
  }

  /// `raw` escaped and cut to `columns`, and its width.
  private func fitted(_ raw: String, _ columns: Int) -> (text: String, columns: Int) {
    // Plain text has at most three bytes a column, so longer text need not be measured.
    if raw.utf8.count <= 3 * columns,
      let width = options.ascii ? DisplayWidth.ofASCII(raw) : DisplayWidth.ofPlain(raw), width <= columns
    {
      return (raw, width)
    }
    let text = visible(raw, limit: max(0, columns) * 4 + 16).text.cut(to: columns, ellipsis: ellipsis)
    return (text, DisplayWidth.of(text))
  }

  // MARK: - Adding lines

  mutating func append(_ other: TerminalPage) {
    // Avoids two empty lines in a row.
    let isDouble = endsEmpty && other.output.first == lineBreak
    output += isDouble ? other.output.dropFirst() : other.output[...]
    screenRows += other.screenRows - (isDouble ? 1 : 0)
  }

  /// Adds an empty line, unless the page begins here or already ends with one.
  mutating func blank() { if !endsEmpty { endLine() } }

  /// Whether the page ends with an empty line or needs none.
  private var endsEmpty: Bool {
    output.isEmpty ? isFirst : output.dropLast().last.map { $0 == lineBreak } ?? true
  }

  /// A line of several pieces, cut to the width.
  mutating func line(_ runs: Run...) { line(runs) }

  mutating func line(_ runs: [Run]) {
    var columns = 0
    for run in runs where columns < width {
      let (text, taken) = fitted(run.text, width - columns)
      columns += taken
      output += (options.color ? run.style.paint(text) : text).utf8
    }
    while output.last == UInt8(ascii: " ") { output.removeLast() }
    endLine()
  }

  private mutating func endLine() {
    output.append(lineBreak)
    screenRows += 1
  }

  /// Text wrapped to the width; after `most` lines, `…` replaces the rest.
  mutating func paragraph(_ text: String, indent: Int = 0, style: Style = .plain, most: Int = 20) {
    for line in wrapped(text, indent: indent, most: most) {
      self.line(Run(blanks(indent)), Run(line, style))
    }
  }

  func wrapped(_ text: String, indent: Int, most: Int = 20) -> [String] {
    visible(text, limit: width * most * 4).wrapped(to: width - indent, most: most, ellipsis: ellipsis)
  }

  /// A label with its text beside it, or below it on a narrow terminal.
  ///
  /// `most` counts lines at 80 columns; a narrower terminal gets more, so that it loses no more of the text.
  mutating func labelled(_ label: String, _ text: String, style: Style = .plain, most: Int = 4) {
    let most = width < 80 ? most * (80 - Self.labelColumn) / (width - Self.labelColumn) + 1 : most
    guard isNarrow else {
      // Beside its text, a label needs no colon.
      let word = label.last == ":" ? String(label.dropLast()) : label
      return item(word.padded(to: Self.labelColumn), text, style: .strong, textStyle: style, most: most)
    }
    line(Run(label, .strong))
    paragraph(text, indent: 2, style: style, most: most)
  }

  /// A first word in its style, and the text beside it.
  mutating func item(_ lead: String, _ text: String, style: Style, textStyle: Style = .plain, most: Int = 8) {
    let column = DisplayWidth.of(lead)
    for (index, text) in wrapped(text, indent: column, most: most).enumerated() {
      line(Run(index == 0 ? lead : blanks(column), style), Run(text, textStyle))
    }
  }

  /// The title of a section, with a note at the right edge.
  mutating func heading(_ title: String, note: String = "") {
    blank()
    let space = width - DisplayWidth.of(title)
    let fits = visible(note).width + 2 <= space
    line(Run(title, .strong), Run(fits ? cell(note, space, right: true) : "", .faint))
    if !fits { paragraph(note, style: .faint, most: 2) }
    rule()
  }

  mutating func rule(double: Bool = false) {
    let sign = options.ascii ? (double ? "=" : "-") : double ? "═" : "─"
    line(Run(repeated(sign, width), .faint))
  }

  /// A command on a line of its own, never cut.
  mutating func command(_ command: String, indent: Int) {
    let text = VisibleText(command).text
    screenRows += max(0, indent + DisplayWidth.of(text) - 1) / width
    output += (blanks(indent) + (options.color ? Style.command.paint(text) : text)).utf8
    endLine()
  }

  /// Log lines with their places, each cut to one line on a wide terminal and to a few on others.
  mutating func evidence(_ evidence: [Evidence], indent: Int, most: Int = 3) {
    for line in evidence.prefix(most) {
      let lead = blanks(indent) + place(of: line) + "  "
      // Avoids wrapping where possible: it collapses spaces, and users search their logs for the exact line.
      if width >= 100 || visible(line.text, limit: width * 4).width <= width - DisplayWidth.of(lead) {
        self.line(Run(lead, .faint), Run(line.text))
      } else {
        item(lead, line.text, style: .faint, most: isNarrow ? 3 : 2)
      }
    }
    guard evidence.count > most else { return }
    let rest = countText(evidence.count - most, "more line")
    paragraph("and \(rest): --format json has them all", indent: indent, style: .faint)
  }

  /// The place of a line: `pg2:57`.
  ///
  /// Long names lose their beginning, since file names differ at the end.
  private func place(of evidence: Evidence) -> String {
    let most = max(12, width / 3)
    let source = visible(String(evidence.log.suffix(200))).text
    let columns = most - String(evidence.line).count - 1
    guard DisplayWidth.of(source) > columns else { return "\(source):\(evidence.line)" }
    var end = ""
    var taken = DisplayWidth.of(ellipsis)
    for character in source.reversed() {
      taken += DisplayWidth.of(character)
      if taken > columns { break }
      end.insert(character, at: end.startIndex)
    }
    return "\(ellipsis)\(end):\(evidence.line)"
  }
}

private let lineBreak = UInt8(ascii: "\n")
