import Model
import Remediation

extension Ticket {
  /// Adds the answers, and everything else folded.
  mutating func add(_ sections: [Section], level: Int, fold title: String) {
    for section in sections where section.importance == .answers { addAnswers(section, level: level) }
    fold(sections.filter { $0.importance != .answers }, level: level, title: title)
  }

  /// Shows the steps as the first screen does, and folds the rest.
  private mutating func addAnswers(_ section: Section, level: Int) {
    guard case (let brief, var details)? = section.briefAndDetails else { return add(section, level: level) }
    add(brief, level: level)
    let title = exchange(&details.title, with: "Step by step")
    fold([details], level: level + 1, title: title)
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
    case .timeline(let timeline): written(.table(timeline.table))
    case .entries(let entries):
      (entries.map(item), { $0.joined(separator: entries.haveCommands ? "\n\n" : "\n") })
    case .lines(let lines):
      (
        lines.map { "\(VisibleText($0.place, limit: 120).text)  \(VisibleText($0.text, limit: 500).text)" },
        { Markup.block($0, language: nil) }
      )

    }
  }

  private static func item(_ entry: Entry) -> String {
    let places = entry.places.isEmpty ? "" : " " + Markup.code(entry.places, limit: 300)
    let item = Markup.item(Markup.strong(entry.lead + ":") + " " + Markup.prose(entry.sentences, limit: 1_200) + places)
    let cautions = entry.cautions.map { Markup.item(Markup.prose($0)) }
    let checks = entry.checks.map { Markup.task("Check: \(Markup.prose($0))") }
    // GitLab takes a line that begins with a path for a quick action.
    let passages = entry.commands.flatMap {
      [$0.lead.isEmpty ? "" : Markup.item(Markup.prose($0.lead)), commands($0.lines)]
    }
    return ([([item] + cautions).joined(separator: "\n")] + passages + [checks.joined(separator: "\n")])
      .filter { !$0.isEmpty }.joined(separator: "\n\n")
  }

  /// Commands to copy; one that is too long is left out, since a part of it could do something else.
  private static func commands(_ commands: [String]) -> String {
    let lines = commands.map { command in
      let length = command.utf8.count
      return length <= 2_000 ? command : "# a command of \(bytesText(length)) is left out for length"
    }
    return lines.isEmpty ? "" : Markup.block(lines, language: "sh")
  }
}
