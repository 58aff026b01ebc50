import Reporting

/// What the keys do, and what the characters on the screen mean.
struct HelpPanel {
  let screen: LiveScreen

  private static let entries: [(key: String, meaning: String)] = [
    ("q", "quit, or go back from another page"),
    ("space, p", "pause and resume the list of events"),
    ("↑ ↓ PgUp PgDn", "select an event, or scroll a long page; Home, End"),
    ("e, Enter", "show the whole line of the selected event, and its fields"),
    ("i", "show the whole incident: phases, findings, what to do"),
    ("n, N", "show the next or the previous incident"),
    ("c", "show one component's events, then the next one's, then all"),
    ("s", "save the report to a file"),
    ("?, h", "show this page"),
    ("", ""),
    ("clients", "▪ writes work   ! some fail   x all fail   · no lines"),
    ("▶", "holds the leader lock"),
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
