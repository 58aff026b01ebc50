import Model

/// The timeline with a column for each member, and one for everything else.
struct TimelineColumns {
  /// Narrower columns are hard to read.
  private static let minColumnWidth = 26
  private static let timeColumn = 12

  private let entries: [FoldedEntry]
  private let members: [String]
  private let columnWidth: Int

  /// Nil if the terminal is too narrow for columns.
  init?(_ timeline: Timeline, width: Int) {
    entries = timeline.entries
    members = timeline.members.filter { member in timeline.entries.contains { $0.entry.member == member } }
    columnWidth = (width - Self.timeColumn) / (members.count + 1) - 3
    if members.isEmpty || columnWidth < Self.minColumnWidth { return nil }
  }

  func write(on page: inout TerminalPage) {
    row(time: "UTC", (members + ["others"]).map { [$0] }, style: .strong, on: &page)
    for folded in entries {
      let entry = folded.entry
      if let date = folded.newDate { page.line(Run(date, .strong)) }
      let column = members.firstIndex { $0 == entry.member }
      let text = column == nil ? "\(entry.writer): \(folded.summary)" : folded.summary
      var cells = [[String]](repeating: [], count: members.count + 1)
      cells[column ?? members.count] = page.wrapped(text, indent: page.width - columnWidth, most: 6)
      row(time: entry.timeText, cells, style: .plain, on: &page)
    }
  }

  private func row(time: String, _ cells: [[String]], style: Style, on page: inout TerminalPage) {
    let separator = page.options.ascii ? " | " : " │ "
    for index in 0..<max(1, cells.map(\.count).max() ?? 1) {
      var runs = [Run(page.cell(index == 0 ? time : "", Self.timeColumn), style)]
      for lines in cells {
        runs += [Run(separator, .faint), Run(page.cell(index < lines.count ? lines[index] : "", columnWidth), style)]
      }
      page.line(runs)
    }
  }
}
