package import Diagnosis
package import Model

/// Fills the texts of rules with the names of one log.
package struct TroubleWords {
  private let manager: ClusterManager
  private let version: String?
  private let meaning: (String) -> String

  /// `meaning` returns the description of a parser's message by its id, and `version` is that of Patroni.
  package init(manager: ClusterManager = .patroni, version: String? = nil, meaning: @escaping (String) -> String) {
    self.manager = manager
    self.version = version
    self.meaning = meaning
  }

  /// What a single line means, and what to do about it.
  package func explanation(of line: Event) -> (meaning: String, advice: String?) {
    let answer = LineAnswer(line)
    return (
      filled(answer.meaning(meaning(line.message)), line.component), answer.advice.map { filled($0, line.component) }
    )
  }

  func notable(_ trouble: TroubleEpisode) -> Notable {
    var line = Notable(
      evidence: trouble.first,
      count: trouble.count,
      severity: trouble.severity,
      member: trouble.member,
      meaning: sentence(trouble),
      advice: advice(trouble)
    )
    line.detail = trouble.words
    line.cause = trouble.answer.rank == .cause ? true : nil
    // A cause that breaks nothing may be logged only once, and stay.
    line.open =
      trouble.isOpen
      ? true : trouble.isMended || trouble.answer.isLasting && trouble.severity != .critical ? false : nil
    return line
  }

  func finding(_ trouble: TroubleEpisode) -> Finding {
    let isHarmless = trouble.answer.rank == .harmless
    let sentence = sentence(trouble)
    return Finding(
      code: isHarmless ? .harmlessMessage : .knownProblem,
      severity: isHarmless ? .info : .warning,
      member: trouble.member,
      summary: sentence,
      confidence: trouble.answer.rule?.isWeak == true ? 0.6 : 0.9,
      evidence: [trouble.detail, trouble.first, trouble.last].compactMap(\.self).distinct
    )
  }

  func advice(_ trouble: TroubleEpisode) -> String? {
    if trouble.seemsForeign {
      return "By its name, this backend does not lead to PostgreSQL: check the program behind it."
    }
    let all = trouble.answer.allAdvice
    guard manager != .patroni else { return all.first.map { filled($0, trouble.component, trouble) } }
    // Under another manager, the sentences about Patroni would mislead.
    let plain = all.map { $0.split(separator: ". ").prefix { !$0.contains("atroni") }.joined(separator: ". ") }
    let best = plain.first { !$0.isEmpty }.map { $0.hasSuffix(".") ? $0 : $0 + "." }
    return
      (best ?? all.first.flatMap { trouble.severity == .critical ? "With Patroni, the step would be: " + $0 : nil }).map
    { filled($0, trouble.component, trouble) }
  }

  private func sentence(_ trouble: TroubleEpisode) -> String {
    let own = filled(trouble.answer.meaning(meaning(trouble.message)), trouble.component, trouble) + trouble.addition
    guard let fixes = trouble.answer.rule?.fixedIn, !fixes.isEmpty else { return own }
    return own
      + " It is fixed in \(listText(fixes)); \(version.map { "this is \($0)" } ?? "compare `patroni --version`")."
  }

  private func filled(_ text: String, _ writer: Component, _ trouble: TroubleEpisode? = nil) -> String {
    guard text.utf8.contains(UInt8(ascii: "{")) else { return text }
    let whole = text.replacing("{listing}", with: (ClusterManager(component: writer.name) ?? manager).listing)
      .replacing("{count}", with: "\(trouble?.count ?? 1)").replacing(
        "{member}",
        with: trouble?.member ?? "this member"
      )
    return text.hasPrefix("{member}") && trouble?.member == nil ? whole.capitalised : whole
  }
}
