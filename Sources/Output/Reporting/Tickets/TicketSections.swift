import Model

extension Ticket {
  /// Adds the answers, and everything else folded.
  mutating func add(_ sections: [Section], level: Int, fold title: String) {
    for section in sections where section.importance == .answers { addAnswers(section, level: level) }
    fold(sections.filter { $0.importance != .answers }, level: level, title: title)
  }

  /// Shows one line for each step, and folds the commands together with their conditions.
  private mutating func addAnswers(_ section: Section, level: Int) {
    guard case .entries(let steps)? = section.blocks.first,
      steps.contains(where: { !($0.cautions + $0.commands + $0.checks).isEmpty })
    else { return add(section, level: level) }
    let lines = steps.map { Entry(lead: $0.lead, text: $0.text) }
    add(Section(title: section.title, importance: .answers, blocks: [.entries(lines)]), level: level)
    let commands = Section(title: "Step by step", note: section.note, importance: .answers, blocks: [.entries(steps)])
    fold([commands], level: level + 1, title: "Conditions, commands and checks")
  }

  private mutating func fold(_ sections: [Section], level: Int, title: String) {
    guard sections.contains(where: { !$0.isEmpty }) else { return }
    let fold = Markup.fold(title)
    add(fold.begin)
    for section in sections { add(section, level: level) }
    add(fold.end)
  }

  mutating func add(_ section: Section, level: Int) {
    let note = section.note.isEmpty ? "" : "\n\n" + Markup.emphasised(Markup.prose(section.note))
    var head = Markup.heading(Markup.prose(section.title), level: level) + note + "\n\n"
    for block in section.blocks {
      guard let (rows, markup) = Self.written(block) else { continue }
      add(rows, name: Markup.prose(section.title, limit: 60), section.importance) { [head] in head + markup($0) }
      head = ""
    }
  }

  /// A block's rows, which may be truncated, and the function that renders them; nil if the block is empty.
  static func written(_ block: Block) -> (rows: [String], markup: ([String]) -> String)? {
    switch block {
    case _ where block.isEmpty: nil
    case .text(let text): ([Markup.prose(text)], { $0.joined() })
    case .table(let table):
      (
        table.rows.map { Markup.row($0.map { Markup.prose($0) }) },
        { ([Markup.head(of: table)] + $0).joined(separator: "\n") }
      )
    case .timeline(let timeline): written(.table(timeline.table(withPlaces: true)))
    case .entries(let entries):
      (entries.map(item), { $0.joined(separator: entries.haveCommands ? "\n\n" : "\n") })
    case .lines(let lines):
      (
        lines.map { "\(VisibleText($0.place, limit: 120).text)  \(VisibleText($0.text, limit: 500).text)" },
        { Markup.block($0, language: nil) }
      )
    case .chart: nil
    }
  }

  private static func item(_ entry: Entry) -> String {
    let places = entry.places.isEmpty ? "" : " " + Markup.code(entry.places, limit: 300)
    let item = Markup.item(Markup.strong(entry.lead + ":") + " " + Markup.prose(entry.sentences, limit: 1_200) + places)
    let cautions = entry.cautions.map { Markup.item(Markup.prose($0)) }
    let checks = entry.checks.map { Markup.task("Check: \(Markup.prose($0))") }
    return [([item] + cautions).joined(separator: "\n"), commands(entry.commands), checks.joined(separator: "\n")]
      .filter { !$0.isEmpty }.joined(separator: "\n\n")
  }

  /// Commands to copy; one that is too long is replaced by a pointer to the JSON report.
  private static func commands(_ commands: [String]) -> String {
    let lines = commands.map { command in
      let length = command.utf8.count
      return length <= 2_000 ? command : "# a command of \(bytesText(length)) is in the JSON report"
    }
    return lines.isEmpty ? "" : Markup.block(lines, language: "sh")
  }
}
