/// Hides secrets, and replaces names by pseudonyms.
public struct Redactor: Sendable {
  private let plan: RedactionPlan
  private let pseudonyms: Pseudonyms
  private let hidesNames: Bool

  /// `names` must come from all texts that will be redacted.
  public init(plan: RedactionPlan, names: NameCollector = NameCollector()) {
    self.plan = plan
    pseudonyms = Pseudonyms(names, plan: plan)
    hidesNames = plan.hidden.contains { $0 != .sql }
  }

  /// A fast check that lets most texts skip the redaction.
  func mayChange(_ text: String) -> Bool { hidesNames || !plan.isIdle && KeywordFinder.all.hasMatch(in: text) }

  public func redacted(_ text: String) -> String {
    guard mayChange(text) else { return text }
    var bytes = ByteText(text)
    if !plan.showsSecrets { bytes.replace(SecretMask.replacements(in: bytes)) }
    if !plan.showsSecrets || plan.hidden.contains(.sql) {
      bytes.replace(StatementMask(hidesStatements: plan.hidden.contains(.sql)).replacements(in: bytes))
    }
    return renamed(bytes.text)
  }

  /// Replaces names only.
  public func renamed(_ text: String) -> String {
    hidesNames ? pseudonyms.replacingNames(in: text, andAddresses: plan.hidden.contains(.addresses)) : text
  }
}
