import Model

/// Narrower columns are hard to read.
private let minColumnWidth = 26
private let timeColumn = 12

extension TerminalPage {
  /// The timeline with a column for each member and one for everything else, or a table if there is no room for that.
  mutating func timeline(_ timeline: Timeline) {
    let members = timeline.members.filter { member in timeline.entries.contains { $0.entry.member == member } }
    let columnWidth = (width - timeColumn) / (members.count + 1) - 3
    guard !members.isEmpty, columnWidth >= minColumnWidth else { return table(timeline.table(withPlaces: false)) }
    row(time: "Time", (members + ["others"]).map { [$0] }, style: .strong, columnWidth: columnWidth)
    for folded in timeline.entries {
      let entry = folded.entry
      if let date = folded.newDate { line(Run(date, .strong)) }
      let column = members.firstIndex { $0 == entry.member }
      let text = column == nil ? "\(entry.writer): \(folded.summary)" : folded.summary
      var cells = [[String]](repeating: [], count: members.count + 1)
      cells[column ?? members.count] = wrapped(text, indent: width - columnWidth, most: 6)
      row(time: entry.timeText, cells, style: .plain, columnWidth: columnWidth)
    }
  }

  private mutating func row(time: String, _ cells: [[String]], style: Style, columnWidth: Int) {
    let separator = options.ascii ? " | " : " │ "
    for index in 0..<max(1, cells.map(\.count).max() ?? 1) {
      var runs = [Run(cell(index == 0 ? time : "", timeColumn), style)]
      for lines in cells {
        runs += [Run(separator, .faint), Run(cell(index < lines.count ? lines[index] : "", columnWidth), style)]
      }
      line(runs)
    }
  }
}
