package import Model

/// The first screen in parts, for the live screen to put its own rows between them.
package final class FirstScreen {
  /// The state in one word, such as `OUTAGE`.
  package let word: String
  /// Not yet escaped.
  package let title: String
  private let summary: Summary
  private let options: TerminalOptions

  package init(_ report: Report, options: TerminalOptions) {
    summary = Summary(report, opensWithState: true)
    self.options = options
    word = summary.word ?? report.verdict.status.rawValue.uppercased()
    title = summary.title
  }

  /// The rows between the title and the last line, escaped and painted; only commands are wider than the terminal.
  package func rows(fitting fits: @escaping ([String]) -> Bool) -> [String] {
    BriefReport(summary: summary, options: options, fits: fits).rows.lines
  }
}
