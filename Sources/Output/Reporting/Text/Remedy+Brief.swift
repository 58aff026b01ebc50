package import Model
import Remediation

extension Remedy {
  /// Its brief form; without one, all its cautions and its first commands.
  package var forPeople: Brief {
    if let brief { return brief }
    let passages = CommandPassage.all(in: commands)
    let hints = passages.filter(\.lines.isEmpty).map(\.lead.withFullStop)
    let first = passages.first { !$0.lines.isEmpty }
    let lead = first.flatMap { $0.lead.isEmpty ? nil : $0.lead }
    let sentences = [summary] + preconditions.map { "First: \($0)." } + [risk, lead].compactMap(\.self)
    return Brief(text: sentences.joined(separator: " "), command: first?.lines ?? [], hints: hints)
  }
}

extension Remedy.Brief {
  /// All its sentences.
  package var instruction: String { ([text] + hints).joined(separator: " ") }

  /// The command as one text, which is never cut; null if there is none.
  var commandValue: JSONValue {
    command.isEmpty ? .null : .string(command.map { VisibleText($0, limit: .max).text }.joined(separator: "\n"))
  }

  /// `lead` numbers it.
  func entry(_ lead: String) -> Entry {
    Entry(lead: lead, style: .strong, text: instruction, commands: command.isEmpty ? [] : [CommandPassage(command)])
  }
}

extension [Remedy] {
  /// Their brief forms, in which a hint, a look at the cluster and the words for several members stand only once.
  package var briefs: [Remedy.Brief] {
    func isCheck(_ line: String) -> Bool { line.hasPrefix(CommandBlock.check) }
    let all = map(\.forPeople)
    // A check that follows a start is best run after the last one.
    let checking =
      all.firstIndex { $0.command.first.map(isCheck) == true } ?? all.lastIndex { $0.command.contains(where: isCheck) }
    // The check that also counts commits serves every step.
    let widest: String? = all.flatMap(\.command).filter(isCheck).max { $0.count < $1.count }
    var (hints, looks) = (Set<String>(), Set<[String]>())
    return indices.map { index in
      var brief = all[index]
      brief.hints.removeAll { !hints.insert($0).inserted }
      brief.command = brief.command.compactMap { !isCheck($0) ? $0 : index == checking ? widest : nil }
      if !looks.insert(brief.command).inserted, !self[index].code.isCure { brief.command = [] }
      if index > 0, let member = self[index].member, let previous = self[index - 1].member,
        all[index - 1].text.replacing(previous, with: member) == brief.text
      {
        let same =
          "Do the same for \(member)" + (self[index].code.isCure ? ", with the same conditions and risk." : ".")
        if same.count < brief.text.count { brief.text = same }
      }
      return brief
    }
  }
}
