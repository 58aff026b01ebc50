import Model

private let timeColumn = 12
/// With less room for the words, they go below the time and the program.
private let minWordColumns = 24

extension TerminalPage {
  /// A row for each event: time, program, words and line.
  mutating func timeline(_ timeline: Timeline) {
    let entries = timeline.rows.compactMap { if case .event(let entry) = $0 { entry } else { nil } }
    let writers = min(width / 4, entries.map { visible($0.writer).width }.max() ?? 0)
    let places = min(width / 3, entries.map { visible($0.evidence.place).width }.max() ?? 0)
    let columns = width - timeColumn - writers - places - 6
    let isTable = columns >= minWordColumns
    for row in timeline.rows {
      switch row {
      case .day(let date): line(Run(date, .strong))
      case .phase(let text, _):
        item(
          blanks(isTable ? timeColumn + 2 : 0) + (options.ascii ? "-- " : "── "),
          text,
          style: .warning,
          textStyle: .warning
        )
      case .event(let entry) where isTable:
        let texts = wrapped(entry.words, indent: width - columns, most: 6)
        line(
          Run(cell(entry.timeText, timeColumn) + "  ", .faint),
          Run(cell(entry.writer, writers) + "  "),
          Run(cell(texts.first ?? "", columns) + "  "),
          Run(cell(ending(of: entry.evidence.place, places), places, right: true), .faint)
        )
        for text in texts.dropFirst() { line(Run(blanks(timeColumn + writers + 4) + text)) }
      case .event(let entry):
        item(cell(entry.timeText, timeColumn) + "  ", entry.writer, style: .faint, most: 2)
        paragraph("\(entry.words) (\(entry.evidence.place))", indent: 2, most: 8)
      }
    }
  }

  /// The names of logs differ at their ends, where the number of the line is, too.
  private func ending(of place: String, _ columns: Int) -> String {
    place.count <= columns ? place : ellipsis + place.suffix(max(0, columns - ellipsis.count))
  }
}
