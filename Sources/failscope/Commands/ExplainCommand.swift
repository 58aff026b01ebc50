import Analyzer
import ArgumentParser
import Diagnosis
import FailscopeKit
import Model
import Platform
import Reading
import Remediation
import Reporting

struct ExplainCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "explain",
    abstract: "Explain a code or term in a report, or a log line.",
    discussion: """
      Codes are the names of incidents, states, phases, root causes, findings and remedies, such as timeline_split. Without \
      an argument, all codes are listed. Put a log line in quotes.

      EXAMPLES:
        failscope explain timeline_split
        failscope explain '2025-08-10 21:57:43,740 INFO: Leader key released'
        failscope explain | grep lock
      """
  )

  @Argument(help: "A code, or a log line in quotes.", completion: .list(allMeanings.map(\.code).sorted()))
  var code: String?

  @OptionGroup var options: ParserOptions

  func run() throws {
    guard let code else { return try StandardOutput.write(Self.list) }
    let width = min(100, Display.standardOutput.width(nil))
    try StandardOutput.write(Self.text(about: code, width: width, parsers: options.directories))
  }

  /// Explains a code or a log line; throws `Failure` if it is unknown.
  static func text(about code: String, width: Int, parsers directories: [String]) throws -> String {
    if let explanation = explanation(of: code) { return explanation.text(width: width) }
    // Words without punctuation may be a term or a short message.
    let isTerm = code.utf8.count <= 60 && code.allSatisfy { $0.isLetter || $0.isNumber || " _-".contains($0) }
    if !isTerm || code.contains(" "), let meaning = try LineMeaning.text(of: code, parsers: directories) {
      return meaning
    }
    guard !isTerm else { throw unknown(code) }
    throw Failure(
      "no parser knows this line. 'failscope parsers match' shows which part of it fits; leave out Docker's prefix."
    )
  }

  private static func unknown(_ code: String) -> Failure {
    let near = codeSuggestions(for: code)
    let help =
      near.isEmpty ? "Run 'failscope explain' to list all codes." : "Did you mean \(near.joined(separator: " or "))?"
    return Failure("unknown word '\(code)'. \(help)", status: .usage)
  }

  private static var list: String {
    var text = ""
    for family in CodeFamily.allCases {
      let meanings = allMeanings.filter { $0.families.contains(family) }
      guard !meanings.isEmpty else { continue }
      text += (text.isEmpty ? "" : "\n") + "\(family.rawValue.uppercased())\n"
      text += columns(meanings.map { ["  " + $0.code, $0.title] })
    }
    return text
  }
}

/// Explains a log line and says what to do about it.
enum LineMeaning {
  /// Analyses the line as a log of its own, so that prefixes of Docker, journald and others are recognised.
  ///
  /// Returns nil if no parser knows it.
  static func text(of line: String, parsers directories: [String]) throws -> String? {
    var folder = try ScratchFolder()
    try folder.append(Array(line.utf8), to: "line")
    let options = AnalysisOptions(parserDirectories: directories, keepsRoutine: true)
    let result = LogAnalyzer(options: options).analysis(ofPaths: [folder.path + "/line"])
    let catalogue = ParserDirectories.catalogue(directories)
    let texts = result.events.map(\.event).filter {
      $0.record == nil && !($0.message.isEmpty && $0.matches.whole.isEmpty)
    }.map { text(of: $0, catalogue) }
    guard texts.isEmpty else { return StoreName(of: result.report).sentence(texts.joined(separator: "\n")) }
    // Messages that matter to no incident give no event, but have a meaning, too.
    var explainer = LineExplainer(catalogue: catalogue)
    guard let message = explainer.explain(line).first?.message else { return nil }
    return columns([["means", visible(catalogue.meaning(ofMessage: message))], ["message", visible(message)]])
  }

  private static func text(of event: Event, _ catalogue: ParserCatalogue) -> String {
    let (answer, words) = (LineAnswer(event), TroubleWords(meaning: catalogue.meaning).explanation(of: event))
    var rows = [["means", visible(words.meaning)]]
    if answer.isKnown { rows.append(["severity", answer.severity(isOpen: true).rawValue]) }
    if let advice = words.advice { rows.append(["do", visible(advice)]) }
    if !event.message.isEmpty { rows.append(["message", visible(event.message)]) }
    if let rule = answer.rule ?? answer.reason { rows.append(["rule", visible(rule.id)]) }
    return columns(rows)
  }
}
