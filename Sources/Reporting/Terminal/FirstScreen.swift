package import Model

/// The first screen in parts, for the live screen to put its own rows between them.
package struct FirstScreen {
  /// The state in one word, such as `OUTAGE`.
  package let word: String
  /// Not yet escaped.
  package let title: String
  /// The rows between the title and the last line, escaped and painted; only commands are wider than the terminal.
  package let rows: [String]

  package init(_ report: Report, options: TerminalOptions) {
    let summary = Summary(report, opensWithState: true)
    word = summary.word ?? report.verdict.status.rawValue.uppercased()
    title = summary.title
    let text = BriefReport(summary: summary, options: options).rows.text
    rows = text.split(separator: "\n", omittingEmptySubsequences: false).dropLast().map(String.init)
  }
}
