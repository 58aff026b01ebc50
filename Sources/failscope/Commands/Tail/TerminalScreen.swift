import Model
import Live
import Platform

/// The full-screen view of `failscope tail`: draws it, reads keys, and restores the terminal.
final class TerminalScreen {
  private static let enter = "\u{1b}[?1049h\u{1b}[?25l\u{1b}[2J"
  private static let leave = "\u{1b}[0m\u{1b}[?25h\u{1b}[?1049l"
  /// Seconds between two redraws: at least the first, at most the second, since durations on the screen keep growing.
  private static let minimumInterval = 0.1
  private static let maximumInterval = 1.0
  /// Seconds after which a message is hidden, since it may be out of date.
  private static let messageLifetime = 30.0
  private static let defaultSize = ScreenSize(columns: 80, rows: 24)

  private let isColored: Bool
  private let reportPath: String?
  private let keyboard = TerminalKeyboard()
  private var view = ViewState()
  private var drawn: [String] = []
  private var size = TerminalScreen.defaultSize
  private var lastDrawn = -Double.infinity
  /// In seconds; drawing gets at most a fifth of the time, since the same thread reads the lines.
  private var drawingTime = 0.0
  private var isDirty = true
  /// The sentence above the keys, and since when it is there.
  private var message: (text: String?, since: Double) = (nil, 0)
  /// What the screen showed last: it is drawn again early if this has changed.
  private var shown: (lines: Int, revisions: Int, reportEnd: Instant?) = (-1, 0, nil)
  private(set) var isShown = false

  init(isColored: Bool, isASCII: Bool, reportPath: String?) {
    self.isColored = isColored
    self.reportPath = reportPath
    view.isASCII = isASCII
  }

  var descriptors: [Int32] { keyboard.descriptor.map { [$0] } ?? [] }

  // MARK: - Terminal setup

  func begin() {
    guard !isShown else { return }
    keyboard.begin()
    isShown = true
    drawn = []
    resize()
    try? System.write(Array(Self.enter.utf8), to: System.standardOutput)
  }

  func end() {
    guard isShown else { return }
    isShown = false
    try? System.write(Array(Self.leave.utf8), to: System.standardOutput)
    keyboard.end()
  }

  func resize() {
    size =
      System.size(of: System.standardOutput).map { ScreenSize(columns: $0.columns, rows: $0.rows) } ?? Self.defaultSize
    drawn = []
    isDirty = true
  }

  // MARK: - Keys

  /// Handles key presses; true if one asks to quit.
  func handleKeys(ready: Set<Int32>, state: LiveState) -> Bool {
    guard let descriptor = keyboard.descriptor, ready.contains(descriptor) else { return false }
    for key in Key.keys(in: keyboard.read()) {
      isDirty = true
      switch view.press(key, in: state, on: size) {
      case .quit: return true
      case .saveReport: save(state)
      case nil: continue
      }
    }
    return false
  }

  private func save(_ state: LiveState) {
    guard let report = state.fullReport else {
      view.message = "There is no report to save yet."
      return
    }
    let path = reportPath ?? "failscope-report.md"
    do {
      try report.save(to: path)
      view.message = "Saved the report to \(path)."
    } catch let failure as Failure {
      view.message = failure.message
    } catch {
      view.message = "Cannot write the report: \(error)"
    }
  }

  /// Shows a sentence above the keys for a while, or until the next key press.
  func show(_ message: String) {
    view.message = message
    isDirty = true
  }

  // MARK: - Drawing

  /// Redraws the screen if something has changed or a second has passed.
  ///
  /// Throws `ReaderGone` if the terminal is gone.
  func refresh(_ state: LiveState, uptime: Double) throws {
    guard isShown else { return }
    noteChanges(state)
    view.follow(state)
    if view.message != message.text { message = (view.message, uptime) }
    if uptime - message.since >= Self.messageLifetime { view.message = nil }
    let age = uptime - lastDrawn
    guard age >= Self.maximumInterval || (isDirty && age >= max(Self.minimumInterval, drawingTime * 5)) else { return }
    lastDrawn = uptime
    isDirty = false
    let screen = LiveScreen(state: state, view: view, size: size)
    try draw(screen.lines.map { isColored ? $0.painted : $0.text })
    drawingTime = System.uptime - uptime
  }

  private func noteChanges(_ state: LiveState) {
    let current = (state.lines, state.incidents.reduce(0) { $0 + $1.revision }, state.report?.input.lastAt)
    guard current != shown else { return }
    isDirty = true
    shown = current
  }

  /// Writes only the rows that have changed.
  private func draw(_ rows: [String]) throws {
    var text = ""
    for (index, row) in rows.enumerated() where !drawn.indices.contains(index) || drawn[index] != row {
      // Erasing after a full row would take its last character, too.
      text += "\u{1b}[\(index + 1);1H\u{1b}[K\(row)"
    }
    drawn = rows
    guard !text.isEmpty else { return }
    do {
      try StandardOutput.writeUntilStopped(text)
    } catch {
      throw ReaderGone()
    }
  }
}
