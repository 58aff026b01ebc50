import BundledParsers
import Analyzer
import ArgumentParser
import Model
import Reporting

struct RedactionOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Replace names, addresses or users by pseudonyms, or hide SQL statements: --redact names,addresses,users,sql or "
        + "--redact all.",
      valueName: "what"
    ),
    transform: OptionValues.redactables
  )
  var redact: Set<Redactable> = []

  @Option(
    help: ArgumentHelp(
      "Secret key that gives a name the same pseudonym in every report. (default: pseudonyms are numbered)",
      valueName: "key"
    )
  )
  var redactKey: String?

  @Flag(help: "Show passwords, SQL statements and clients' data, which are hidden otherwise.")
  var showSecrets = false

  mutating func validate() throws {
    if let redactKey, redactKey.isEmpty || redact.isEmpty {
      throw ValidationError(
        redactKey.isEmpty ? "--redact-key is empty." : "--redact-key needs --redact, which says what to hide."
      )
    }
  }

  var plan: RedactionPlan {
    var plan = RedactionPlan(hidden: redact, showsSecrets: showSecrets, key: redactKey)
    if redact.count == Redactable.allCases.count { plan.vocabulary = BundledParsers.definitions }
    return plan
  }
}

extension OptionValues {
  /// Parses a list such as `names,addresses`; `all` stands for everything.
  static func redactables(_ text: String) throws -> Set<Redactable> {
    var result: Set<Redactable> = []
    for word in text.split(separator: ",", omittingEmptySubsequences: false) {
      if word == "all" {
        result.formUnion(Redactable.allCases)
      } else if let redactable = Redactable(rawValue: String(word)) {
        result.insert(redactable)
      } else {
        throw ValidationError("Write names, addresses, users, sql or all, with commas between them")
      }
    }
    return result
  }
}
