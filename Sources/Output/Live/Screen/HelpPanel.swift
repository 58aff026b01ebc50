import Reporting

/// What the keys do, and what the characters on the screen mean.
struct HelpPanel {
  let screen: LiveScreen

  private static let entries: [(key: String, meaning: String)] = [
    ("q", "quit, or go back from another page"),
    ("↑ ↓ PgUp PgDn", "scroll, or select a log line; also Home and End"),
    ("n, N", "show the next or the previous incident; Esc: the current one"),
    ("i", "show the full report on the incident"),
    ("l", "show the latest log lines"),
    ("space, p", "pause and resume the log lines"),
    ("e, Enter", "show the selected line whole, with its fields"),
    ("c", "show one component's lines, then the next one's, then all"),
    ("s", "save the report to a file"),
    ("?, h", "show this page"),
    ("", ""),
    ("✓", "works, as far as the logs show"),
    ("✗", "fails"),
    ("?", "in doubt, or the logs do not show it"),
    ("times", zoneName),
  ]

  var lines: [ScreenLine] {
    [screen.heading("KEYS")]
      + Self.entries.map { entry in
        var line = screen.line()
        line.add("  " + entry.key, column: 17, .strong)
        line.add(entry.meaning)
        return line
      }
  }
}
