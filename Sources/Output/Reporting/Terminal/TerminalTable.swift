private let minLastColumn = 16
/// The largest share of the width that another column may have.
private let maxColumnShare = 0.5

extension TerminalPage {
  /// A table whose last column wraps, indented by two.
  ///
  /// If the last column gets too narrow, each row becomes a block of labelled lines.
  mutating func table(_ table: Table) {
    let widths = table.titles.indices.map { column in
      let widest = (table.rows + [table.titles]).map { visible($0[column], limit: 200).width }.max() ?? 0
      return min(widest, Int(Double(width) * maxColumnShare))
    }
    let room = width - 2 - widths.dropLast().reduce(0) { $0 + $1 + 2 }
    guard room >= min(minLastColumn, widths.last ?? 0) else { return blocks(table) }
    row(table.titles, style: .faint, in: table, widths: widths, room: room)
    for cells in table.rows { row(cells, style: .plain, in: table, widths: widths, room: room) }
  }

  private mutating func row(_ cells: [String], style: Style, in table: Table, widths: [Int], room: Int) {
    let texts = wrapped(cells.last ?? "", indent: width - room, most: 6)
    for index in 0..<max(1, texts.count) {
      var line = "  "
      for (column, width) in widths.dropLast().enumerated() {
        line += cell(index == 0 ? cells[column] : "", width, right: table.right.contains(column)) + "  "
      }
      self.line(Run(line + (index < texts.count ? texts[index] : ""), style))
    }
  }

  private mutating func blocks(_ table: Table) {
    for row in table.rows {
      paragraph(row[0], indent: 2, style: .strong, most: 2)
      for (title, text) in zip(table.titles, row).dropFirst() where !text.isEmpty {
        paragraph("\(title): \(text)", indent: 4, most: 6)
      }
    }
  }
}
