import Diagnosis
import Model

/// Turns a step into the texts of a report: all of it for scripts and `--full`, and a brief form for the first screen.
final class StepWriter {
  private let step: Step
  private let writer: CommandWriter
  private var context: AdviceContext { writer.context }

  /// patronictl often finds its file itself, so an unknown one is left out.
  private static let unknownFile = "patronictl -c PATRONI_YML "

  init(_ guarded: GuardedStep, with writer: CommandWriter) { (step, self.writer) = (guarded.step, writer) }

  var remedy: Remedy {
    let (lines, preconditions) = (scriptLines, step.conditions.compactMap(task) + step.preconditions)
    var remedy = Remedy(
      code: step.code,
      urgency: step.urgency,
      member: step.member,
      summary: step.summary,
      commands: lines.map(filled) + (lacksFile(lines + preconditions) ? [CommandBlock.fileHint] : []),
      risk: [step.risk, step.sideEffect].sentences,
      preconditions: preconditions.map(filled),
      verify: step.verify.map(filled),
      answers: step.answers
    )
    Placeholder.explain(in: &remedy, by: context.manager)
    if step.urgency != .later { remedy.brief = brief }
    return remedy
  }

  private func filled(_ text: String) -> String {
    Placeholder.filled(text, with: context.placeholders).replacing(Self.unknownFile, with: "patronictl ")
  }

  private func lacksFile(_ texts: [String]) -> Bool {
    context.placeholders["PATRONI_YML"] == nil && texts.contains { $0.contains(Self.unknownFile) }
  }

  private var leader: String { Unnamed.name(context.leader) ?? "another member" }

  // MARK: - For scripts and the full report

  /// The first command that has to wait for the conditions; nil if none has to.
  private var firstWaiting: Int? {
    step.commands.firstIndex { command in
      command.effect == .acts || command.container.map { step.conditions.contains(.containerRuns($0)) } == true
    }
  }

  /// Everything after the first comment needs a person.
  private var scriptLines: [String] {
    var lines = step.commands.map(\.line)
    if let firstWaiting, step.waitsForPerson {
      let clauses = step.conditions.compactMap(\.awaited).distinct
      lines.insert("# only \(clauses.joined(separator: "; ")):", at: firstWaiting)
    }
    return lines + step.sequels.flatMap { ["# \($0.lead):"] + $0.settings + $0.commands.map(\.line) }
  }

  /// Nil if the comment before the commands says it.
  private func task(for condition: Condition) -> String? {
    let how = writer.canList ? " (\(writer.list))" : ""
    switch condition {
    case .leaderRuns:
      let timeline = context.leaderTimeline.map { " on timeline \($0)" } ?? ""
      return "check that \(leader) is a running leader\(timeline)\(how)"
    case .noLeaderBut(let name):
      return "check that no other member leads by now\(how); if one does, copy \(name)'s data aside"
    case .hostAnswers(let name): return "check that \(name)'s host is reachable"
    case .dataIsCopied(let name, _), .commitsAreCounted(let name):
      return "copy \(name)'s data directory aside, or decide that nobody needs the writes that exist only there"
    case .decision(let clause): return firstWaiting == nil ? "do this only \(clause)" : nil
    case .proviso(let clause): return "do this only \(clause)"
    case .precaution(let instruction): return instruction
    case .containerRuns, .statedDecision: return nil
    }
  }

  // MARK: - For the first screen

  private var brief: Remedy.Brief {
    let lines = step.acts ? CommandPassage.chained(shownCommands.map(\.line)) : shownCommands.map(\.line)
    return Remedy.Brief(
      text: ([instruction, step.risk] + step.conditions.map(sentence)).sentences ?? "",
      command: lines.map(filled),
      hints: hints(for: lines)
    )
  }

  private func hints(for lines: [String]) -> [String] {
    let unknown = Placeholder.explanations(for: lines.map(filled), by: context.manager)
    let listed = context.manager == .patroni ? unknown.map(\.word).filter(["CLUSTER", "MEMBER"].contains) : []
    return (listed.isEmpty ? [] : ["Take \(listText(listed)) from patronictl list."])
      + unknown.filter { !listed.contains($0.word) }.map { "\($0.word) is \($0.place)." }
      + (lacksFile(lines) ? ["patronictl may need -c FILE\(step.acts ? ", which the log lacks" : "")."] : [])
  }

  private var instruction: String {
    let clauses = step.conditions.compactMap(clause).distinct.joined(separator: ", and ")
    let isAfterCopy = step.conditions.contains { if case .dataIsCopied = $0 { true } else { false } }
    let sentence =
      step.action.map { $0 + (clauses.isEmpty ? "." : " \(clauses).") }
      ?? step.summary + (clauses.isEmpty ? "" : " Do this only \(clauses).")
    guard isAfterCopy else { return sentence }
    // A rule's advice may begin with a name.
    return step.ruleAdvice == nil
      ? "After the copy, " + sentence.prefix(1).lowercased() + sentence.dropFirst() : "After the copy: " + sentence
  }

  private func clause(for condition: Condition) -> String? {
    switch condition {
    case .leaderRuns: Unnamed.name(context.leader).map { "if \($0) is still the leader" } ?? "if another member leads"
    case .containerRuns(let name): "when \(name) runs"
    case .decision(let clause), .proviso(let clause): clause
    case .noLeaderBut, .hostAnswers, .dataIsCopied, .commitsAreCounted, .statedDecision, .precaution: nil
    }
  }

  private func sentence(for condition: Condition) -> String? {
    switch condition {
    case .commitsAreCounted: "If the count is not 0, copy the data first."
    case .precaution(let instruction): instruction.capitalised + "."
    default: nil
    }
  }

  /// The commands that act, or else the first that reads; the other ones only verify or add detail.
  private var shownCommands: [Command] {
    step.commands.enumerated().filter { index, command in
      command.effect == .acts || command.isEssential || index == 0 && !step.acts
    }.map(\.element)
  }
}
