package import Model

/// Fills the texts of rules with the names of one log.
package struct TroubleWords {
  private let manager: ClusterManager
  private let version: String?
  private let leader: String?
  private let meaning: (String) -> String

  /// `meaning` returns the description of a parser's message by its id, `version` is that of Patroni, and `leader` the
  /// member that led last.
  package init(
    manager: ClusterManager = .patroni,
    version: String? = nil,
    leader: String? = nil,
    meaning: @escaping (String) -> String
  ) {
    self.manager = manager
    self.version = version
    self.leader = leader
    self.meaning = meaning
  }

  /// What a single line means, and what to do about it.
  package func explanation(of line: Event) -> (meaning: String, advice: String?) {
    let answer = LineAnswer(line)
    return (
      filled(answer.meaning(meaning(line.message)), line.component), answer.advice.map { step($0, line.component) }
    )
  }

  package func notable(_ trouble: RuleEpisode) -> Notable {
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
    line.open =
      trouble.isOpen
      ? true : trouble.isMended || trouble.answer.isLasting && trouble.severity != .critical ? false : nil
    return line
  }

  func finding(_ trouble: RuleEpisode) -> Finding {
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

  package func advice(_ trouble: RuleEpisode) -> String? {
    let all = trouble.answer.allAdvice
    guard manager != .patroni else { return all.first.map { step($0, trouble.component, trouble) } }
    // Under another manager, the sentences about Patroni would mislead.
    let plain = all.map { $0.split(separator: ". ").prefix { !$0.contains("atroni") }.joined(separator: ". ") }
    let best = plain.first { !$0.isEmpty }.map { $0.hasSuffix(".") ? $0 : $0 + "." }
    return
      (best ?? all.first.map { "With Patroni, the step would be: " + $0 }).map { step($0, trouble.component, trouble) }
  }

  private func sentence(_ trouble: RuleEpisode) -> String {
    let own = filled(trouble.answer.meaning(meaning(trouble.message)), trouble.component, trouble) + trouble.addition
    guard let fixes = trouble.answer.rule?.fixedIn, !fixes.isEmpty else { return own }
    return own
      + " It is fixed in \(listText(fixes)); \(version.map { "this is \($0)" } ?? "compare `patroni --version`")."
  }

  /// What anyone must know before running a command, whichever rule names it.
  private static let cautions = [
    (command: "`pg_amcheck", unless: "EXTENSION", text: "pg_amcheck needs `CREATE EXTENSION amcheck` on the primary."),
    (command: "`REINDEX", unless: "CONCURRENTLY", text: "REINDEX without CONCURRENTLY locks the table."),
    (command: "`etcdctl defrag", unless: "not answer", text: "A member does not answer during its defrag."),
  ]

  func step(_ advice: String, _ writer: Component, _ trouble: RuleEpisode? = nil) -> String {
    let cautions = Self.cautions.filter { advice.contains($0.command) && !advice.contains($0.unless) }
    return ([filled(advice, writer, trouble)] + cautions.map(\.text)).joined(separator: " ")
  }

  /// Patroni's list replaces the whole file, so a new list with one rule would lock everybody else out.
  private var accessRules: String {
    switch manager {
    case .patroni: "pg_hba.conf (or Patroni's postgresql.pg_hba, if that list exists already)"
    case .cloudNativePG: "spec.postgresql.pg_hba"
    case .repmgr, .autoFailover: "pg_hba.conf"
    }
  }

  func newData(for member: String?) -> String {
    let remedy = "`failscope explain reinit_member`"
    guard let leader, let member else { return "new data (only if another member leads: \(remedy))" }
    return member == leader
      ? "a sound standby or a backup to take over (it led last, so keep its data)" : "new data (\(remedy))"
  }

  private func filled(_ text: String, _ writer: Component, _ trouble: RuleEpisode? = nil) -> String {
    guard text.utf8.contains(UInt8(ascii: "{")) else { return text }
    let whole = text.replacing("{listing}", with: (ClusterManager(component: writer.name) ?? manager).listing)
      .replacing("{pg_hba}", with: accessRules).replacing("{new_data}", with: newData(for: trouble?.member))
      .replacing("{slots}", with: "`slots` (a logical one restarts the standbys and turns on hot_standby_feedback)")
      .replacing("{count}", with: "\(trouble?.count ?? 1)").replacing(
        "{member}",
        with: trouble?.member ?? "this member"
      )
    return text.hasPrefix("{member}") && trouble?.member == nil ? whole.capitalised : whole
  }
}
