import Model
import Remediation

extension TerminalPage {
  mutating func section(_ section: Section) {
    guard !section.isEmpty else { return }
    heading(section.title, note: section.note)
    for (index, block) in section.blocks.filter({ !$0.isEmpty }).enumerated() {
      if index > 0 { blank() }
      switch block {
      case .text(let text): paragraph(text, indent: 2, style: .faint)
      case .table(let table): self.table(table)
      case .entries(let entries): self.entries(entries)
      case .lines(let lines): evidence(lines, indent: 2, most: lines.count)

      case .timeline(let timeline): self.timeline(timeline)
      }
    }
  }

  private mutating func entries(_ entries: [Entry]) {
    // Aligns the texts after the labels.
    let column = (entries.map(\.lead.count).max() ?? 0) + 2
    for (index, entry) in entries.enumerated() {
      if index > 0, Array(entries[index - 1...index]).haveCommands { blank() }
      self.entry(entry, column: column)
    }
  }

  /// An entry whose other texts are indented below its first line.
  mutating func entry(_ entry: Entry, column: Int, indent: Int = 4) {
    let isTitled = !entry.title.isEmpty
    // A command never stands without the end of its sentences, which tell its risk.
    let most = entry.commands.isEmpty ? 8 * max(1, 80 / width) : 60
    let lead = entry.lead.padded(to: column)
    item(
      lead,
      isTitled ? entry.title : entry.text,
      style: entry.style,
      textStyle: isTitled ? .strong : .plain,
      most: most
    )
    let cited = entry.citations.isEmpty ? "" : "(\(entry.citations.map(\.place).list()) above)"
    let unquoted = entry.unquoted.isEmpty ? "" : "(see \(entry.unquoted.map(\.place).list()))"
    let rest = [isTitled ? entry.text : "", entry.note, cited, unquoted].filter { !$0.isEmpty }.list(separator: " ")
    if isTitled { paragraph(rest, indent: indent, most: 18) }
    for caution in entry.cautions {
      // A hanging indent after the first word.
      let word = caution.prefix { $0 != " " } + " "
      let text = String(caution.dropFirst(word.count))
      item(blanks(indent) + word, text, style: .warning, textStyle: .warning, most: 20)
    }
    for passage in entry.commands {
      paragraph(passage.lead, indent: indent, style: passage.lines.isEmpty ? .faint : .warning)
      for text in passage.lines { command(text, indent: indent + 2) }
    }
    for check in entry.checks { paragraph("Check: \(check)", indent: indent) }
    if !isTitled { paragraph(rest, indent: indent, style: .faint, most: 8) }
    evidence(entry.evidence, indent: indent, most: Entry.mostLines)
  }
}
