/// Hides secrets, and replaces names by pseudonyms.
public struct Redactor: Sendable {
  private let plan: RedactionPlan
  private let pseudonyms: Pseudonyms
  public let hidesNames: Bool
  let unknownWords: UnknownWords?

  /// `names` must come from all texts that will be redacted.
  public init(plan: RedactionPlan, names: NameCollector = NameCollector()) {
    self.plan = plan
    unknownWords = plan.vocabulary.map(UnknownWords.init)
    pseudonyms = Pseudonyms(names, plan: plan)
    hidesNames = plan.hidden.contains { $0 != .sql }
  }

  var hidesSecrets: Bool { !plan.showsSecrets }
  var hidesNamesOfServers: Bool { plan.hidden.contains(.names) }

  public static func holdsSecret(_ text: String) -> Bool {
    var mask = SecretMask()
    return !mask.replacements(in: ByteText(text)).isEmpty
  }

  /// For a whole line without those before it.
  func redactedLine(_ line: String) -> String {
    var (text, settings) = (ByteText(line), PastedSettings())
    if hidesSecrets { text.replace(settings.replacements(in: text)) }
    return redacted(text.text)
  }

  /// Its SQL and its placeholders stay, so that it can still be pasted.
  func redactedAdvice(_ advice: String) -> String {
    var (text, mask) = (ByteText(advice), SecretMask(isAdvice: true))
    if hidesSecrets { text.replace(mask.replacements(in: text)) }
    return renamed(text.text)
  }

  /// A fast check that lets most texts skip the redaction.
  func mayChange(_ text: String) -> Bool { hidesNames || !plan.isIdle && KeywordFinder.all.hasMatch(in: text) }

  public func redacted(_ text: String) -> String {
    guard mayChange(text) else { return text }
    var open: StatementMask.Open?
    return redacted(ByteText(text), statement: &open, openColumn: nil)
  }

  /// Redacts a line that may go on with the statement, or the column of csvlog, of the line before.
  func redacted(_ line: ByteText, statement: inout StatementMask.Open?, openColumn: Int?) -> String {
    let isPlain = statement == nil && openColumn == nil && KeywordFinder.all.firstIndex(in: line, from: 0) == nil
    guard !isPlain || QuotedField.isCSVLog(line) else { return renamed(line.text) }
    var line = line
    if !plan.showsSecrets || plan.hidden.contains(.sql) {
      var mask = StatementMask(hidesStatements: plan.hidden.contains(.sql), previous: statement)
      line.replace(mask.replacements(inLine: line, openColumn: openColumn))
      statement = mask.open
    }
    if !plan.showsSecrets {
      var mask = SecretMask()
      line.replace(mask.replacements(in: line, openColumn: openColumn))
    }
    return renamed(line.text)
  }

  /// Replaces names only.
  public func renamed(_ text: String) -> String {
    hidesNames ? pseudonyms.replacingNames(in: text, andAddresses: plan.hidden.contains(.addresses)) : text
  }
}
