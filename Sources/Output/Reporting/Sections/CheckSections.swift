import Model
import Remediation

extension Check {
  /// The outcome as the first word of the output: `STILL NEEDED`.
  var word: String { words(of: outcome.rawValue).uppercased() }

  /// One sentence that counts the steps by answer.
  var headline: String {
    guard outcome != .noAnswer else { return "No address answered, so the state of the cluster is not known." }
    let isQuiet = remedies.allSatisfy { $0.answer == .alreadyDone }
    if isQuiet, outcome != .allDone, let trouble {
      return "The report advises nothing that is left to do. But: \(trouble)"
    }
    guard !remedies.isEmpty else { return "The report advises nothing." }
    let parts = advice.compactMap { advice in
      let count = remedies.count { $0.answer == advice.answer }
      return count == 0 ? nil : "\(count) \(advice.state)"
    }
    return "The report advises \(countText(remedies.count, "step")): \(listText(parts))."
  }

  /// First what must not be done now, then what is still needed.
  var sections: [Section] {
    let notes = notes.map { Entry(lead: $0.severity.rawValue, style: $0.severity.style, text: $0.summary) }
    let members = cluster.members.map { [$0.name, $0.sources, $0.summary] }
    let table = Block.table(Table(titles: ["Member", "Source", "Now"], rows: members))
    return [
      Section(title: "Know this first", importance: .answers, blocks: [.entries(notes)]),
      Section(title: "Members now", note: cluster.name ?? "", importance: .story, blocks: [table]),
    ] + advice.map(section)
  }

  private func section(for advice: Advice) -> Section {
    let steps = Urgency.allCases.flatMap { urgency in
      remedies.filter { $0.answer == advice.answer && $0.urgency == urgency }
    }
    let entries = steps.enumerated().map { index, remedy in
      // An answer that several steps share is printed once, with the last of them.
      let isShared = steps.dropFirst(index + 1).first?.hasSameAnswer(as: remedy) == true
      return remedy.entry(style: advice.style, isShort: isShared)
    }
    let note = advice.answer == .stillNeeded ? "failscope runs none of these commands" : ""
    return Section(title: advice.title, note: note, importance: advice.importance, blocks: [.entries(entries)])
  }

  /// Which servers were queried, and when.
  var sourceText: String {
    let answered = asked.filter(\.isAnswered).map(\.place)
    let silent = asked.filter { !$0.isAnswered }.map(\.place)
    let places = answered.isEmpty ? "No address answered" : "Queried \(listText(answered))"
    let rest = silent.isEmpty ? "" : "; no answer from \(listText(silent))"
    let until = reportedUntil.map { " The report's log ends at \(startText($0)) \(zoneName)." } ?? ""
    return "\(places)\(rest), at \(startText(checkedAt)) \(zoneName).\(until) Nothing was changed."
  }
}

/// How the steps with a given answer are presented; `state` follows their count in the headline.
private typealias Advice = (
  answer: CheckAnswer, title: String, state: String, style: Style, importance: Section.Importance
)

private let advice: [Advice] = [
  (.nowDangerous, "Do not do this now", "dangerous now", .critical, .answers),
  (.stillNeeded, "Still needed", "still needed", .warning, .answers),
  (.cannotTell, "Not known whether needed", "not known", .plain, .details),
  (.alreadyDone, "Already done", "already done", .good, .story),
]

extension CheckOutcome {
  var style: Style {
    switch self {
    case .allDone: .good
    case .stillNeeded, .cannotTell: .warning
    case .nowDangerous, .noAnswer: .critical
    }
  }
}

extension CheckedMember {
  /// The distinct sources of the member's facts.
  fileprivate var sources: String {
    let sources = facts.map(\.source).distinct
    return sources.isEmpty ? "none" : sources.list()
  }
}

extension CheckedRemedy {
  fileprivate func entry(style: Style, isShort: Bool) -> Entry {
    let place = member.map { " on \($0)" } ?? ""
    var entry = Entry(lead: urgency.rawValue, style: style, title: words(of: code.rawValue) + place)
    guard !isShort else { return entry }
    let step = answer == .stillNeeded ? ["To do: \(summary)"] : []
    let question = wouldTell.map { ["To find out: \($0)"] } ?? []
    entry.text = (reasons + step + question).list(separator: " ")
    entry.cautions = preconditions.map { "First: \($0)" }
    entry.commands = commands.isEmpty ? [] : [CommandPassage(CommandBlock(commands).lines)]
    return entry
  }

  fileprivate func hasSameAnswer(as other: CheckedRemedy) -> Bool {
    answer != .stillNeeded && answer == other.answer && reasons == other.reasons && wouldTell == other.wouldTell
      && commands == other.commands
  }
}
