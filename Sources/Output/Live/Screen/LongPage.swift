import Reporting

/// Lines that may need scrolling; the commands of a step are shown all together and with its cautions, or not at all.
struct LongPage {
  private struct Step {
    /// From its sentence to its last command.
    var rows: Range<Int>
    var firstCaution: Int
    var firstCommand: Int
    var isTooWide = false
  }

  private let blank: ScreenLine
  private(set) var lines: [ScreenLine] = []
  private var steps: [Step] = []

  init(blank: ScreenLine) {
    self.blank = blank
  }

  mutating func add(_ more: [ScreenLine]) { lines += more }

  /// Adds the rows of a report in colour, whose styles tell commands from text.
  mutating func add(painted rows: some Sequence<String>) {
    var (start, cautions) = (lines.count, lines.count)
    for row in rows {
      let pieces = Style.pieces(of: row)
      guard let place = pieces.firstIndex(where: { $0.style == .command }) else {
        if row.isEmpty {
          start = lines.count + 1
        } else if steps.last?.rows.upperBound == lines.count {
          start = lines.count
        }
        lines.append(pieces.reduce(into: blank) { $0.add($1.text, $1.style) })
        if !pieces.contains(where: { $0.style == .warning }) { cautions = lines.count }
        continue
      }
      if steps.last?.rows.upperBound != lines.count {
        steps.append(Step(rows: start..<start, firstCaution: max(start, cautions), firstCommand: lines.count))
      }
      add(command: pieces[place...].map(\.text).joined(), after: pieces[..<place].map(\.text).joined())
      steps[steps.count - 1].rows = start..<lines.count
    }
  }

  private mutating func add(command: String, after indent: String) {
    var line = blank
    line.add(indent)
    // A name that is changed to ASCII would be another name.
    line.isASCII = false
    for part in CommandText.lines(of: command, width: line.room) {
      if DisplayWidth.of(part) > line.room { steps[steps.count - 1].isTooWide = true }
      lines.append(line)
      lines[lines.count - 1].add(part, .command)
    }
  }

  func scrollLimit(room: Int) -> Int { max(0, lines.count - room) }

  /// The lines that are visible above the one that says how much follows.
  private func window(from wanted: Int, room: Int) -> Range<Int> {
    let first = min(wanted, scrollLimit(room: room))
    return first..<(first + room >= lines.count ? lines.count : first + max(1, room - 1))
  }

  /// Where the next page begins: at the step that this one cuts, if there is one.
  func nextPage(from first: Int, room: Int) -> Int {
    let shown = window(from: first, room: room)
    return steps.map(\.rows).first { $0.contains(shown.upperBound) && $0.lowerBound > first }?.lowerBound
      ?? shown.upperBound
  }

  func part(from first: Int, room: Int) -> [ScreenLine] {
    let shown = window(from: first, room: room)
    var part = lines[shown]
    for step in steps where step.isTooWide || step.rows.clamped(to: shown) != step.rows {
      let fits = !step.isTooWide && step.rows.count < room
      // A caution may hold a command, too.
      let hidden = ((fits ? step.firstCaution : step.firstCommand)..<step.rows.upperBound).clamped(to: shown)
      guard let row = hidden.first else { continue }
      for index in hidden { part[index] = blank }
      let hint = fits ? "scroll to see the whole step" : "enlarge the window for the commands, or press s to save them"
      part[row].add(lines[row].text.prefix { $0 == " " } + "(\(hint))", .faint)
    }
    guard shown.upperBound < lines.count else { return Array(part) }
    var more = blank
    more.add("↓ \(lines.count - shown.upperBound) more lines", .strong)
    if steps.contains(where: { $0.rows.upperBound > shown.upperBound }) { more.add(", with commands", .strong) }
    return Array(part) + [more]
  }
}
