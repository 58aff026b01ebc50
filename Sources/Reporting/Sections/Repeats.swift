import Model

/// Takes out of sections what a reader of the whole report has read before.
struct Repeats {
  private var lines: Set<Evidence> = []
  /// Where each step stands, by its words and commands.
  private var steps: [[String]: String] = [:]
  private var isStepNoteSaid = false

  /// `head` has the texts above the sections, and `place` is how later ones refer to them.
  mutating func removed(from sections: [Section], below head: [String], place: String) -> [Section] {
    sections.map { section in
      var section = section
      for (index, block) in section.blocks.enumerated() {
        guard case .entries(let entries) = block else { continue }
        if entries.contains(where: \.isStep), exchange(&isStepNoteSaid, with: true) { section.note = "" }
        section.blocks[index] = .entries(
          entries.map { $0.isStep ? step($0, place: place) : fact($0, below: head) }
        )
      }
      return section
    }
  }

  /// An urgent step stays whole, so that nobody has to search for its command.
  private mutating func step(_ entry: Entry, place: String) -> Entry {
    let key = [entry.text] + entry.cautions + entry.commands
    if let first = steps[key], entry.style != Urgency.now.style {
      return Entry(lead: entry.lead, style: entry.style, text: "As in \(first). \(entry.note)")
    }
    steps[key] = place
    return entry
  }

  private mutating func fact(_ entry: Entry, below head: [String]) -> Entry {
    func isInHead(_ text: String) -> Bool { !text.isEmpty && head.contains { $0.utf8.contains(text.utf8) } }
    var short = entry
    if isInHead(entry.text) { short.text = entry.title.isEmpty ? "See the summary." : "" }
    short.evidence = []
    for line in entry.evidence.distinct {
      if lines.contains(line) || isInHead(line.text) {
        short.citations.append(line)
      } else {
        if short.evidence.count < Entry.mostLines { lines.insert(line) }
        short.evidence.append(line)
      }
    }
    return short
  }
}
