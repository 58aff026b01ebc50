import Model
import Remediation

/// Takes out of sections what a reader of the whole report has read before.
struct Repeats {
  /// What stands above the sections.
  struct Head {
    var texts: Set<String> = []
    /// Lines whose meaning it tells.
    var told: Set<Evidence> = []
    var quoted: Set<Evidence> = []

    mutating func add(_ answers: [Answer], of incident: Incident) {
      texts.formUnion(answers.map(\.text) + [Answers.failedRewind(in: incident)].compactMap(\.self))
      if answers.contains(where: { $0.topic == .loss }) { texts.insert(incident.impact.lostWrites.account) }
      if incident.tellsCauseByOutage {
        texts.formUnion(Answers.toldAccounts(of: incident).map { $0.cause.conclusion ?? $0.cause.explanation })
      }
      quoted.formUnion(answers.compactMap(\.line))
      for (meaning, quote) in zip(answers, answers.dropFirst()) where meaning.text != incident.rootCause.explanation {
        if let line = quote.line { told.insert(line) }
      }
    }
  }

  private var lines: Set<Evidence> = []
  /// Where each step stands, by its words and commands.
  private var steps: [[String]: String] = [:]
  /// Those of the present incident.
  private var sentences: Set<String> = []
  private var placeholders: Set<String> = []
  private var isStepNoteSaid = false

  /// `place` is how later sections refer to these.
  mutating func removed(from sections: [Section], below head: Head, place: String) -> [Section] {
    sentences = Set(head.texts.flatMap(\.sentences).map(String.init))
    return sections.map { section in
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
    let key = [entry.text] + entry.cautions + entry.commands.flatMap(\.lines)
    if let first = steps[key], entry.style != Urgency.now.style {
      return Entry(lead: entry.lead, style: entry.style, text: "As in \(first). \(entry.note)")
    }
    steps[key] = place
    if let gist = entry.gist { return Entry(lead: entry.lead, style: entry.style, text: gist) }
    var short = entry
    short.commands.removeAll {
      $0.lines.isEmpty && !placeholders.insert($0.lead).inserted && entry.style != Urgency.now.style
    }
    return short
  }

  private mutating func fact(_ entry: Entry, below head: Head) -> Entry {
    let isTold = entry.title.isEmpty && entry.evidence.count == 1 && head.told.contains(entry.evidence[0])
    var short = entry
    // The row above a quoted line has its member and its count around the same words.
    let isExplained = !head.quoted.isDisjoint(with: entry.evidence) && head.texts.contains { $0.contains(entry.text) }
    if isTold || isExplained || head.texts.contains(entry.text) {
      sentences.formUnion(entry.text.sentences.map(String.init))
      short.text = entry.title.isEmpty ? "See the summary." : ""
    }
    if !entry.title.isEmpty {
      // A later sentence may need the one before it, so only the opening ones are left out.
      let new = short.text.sentences.drop { sentences.contains(String($0)) }
      sentences.formUnion(new.map(String.init))
      short.text = new.joined(separator: " ")
    }
    short.evidence = []
    for line in entry.evidence.distinct {
      if lines.contains(line) || head.quoted.contains(line) {
        short.citations.append(line)
      } else {
        if short.evidence.count < Entry.mostLines { lines.insert(line) }
        short.evidence.append(line)
      }
    }
    return short
  }
}

extension String {
  fileprivate var sentences: [Substring] {
    var previous: UInt8?
    return utf8.split { exchange(&previous, with: $0) == UInt8(ascii: ".") && $0 == UInt8(ascii: " ") }.map(
      Substring.init
    )
  }
}
