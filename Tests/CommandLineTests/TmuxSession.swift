import Foundation
import TestSupport

/// A shell in a tmux server of its own, with failscope on the `PATH`.
final class TmuxSession {
  private let home: ScratchDirectory

  init(shell: String = "bash --norc") throws {
    home = try ScratchDirectory()
    let path = BuiltProgram.executable.deletingLastPathComponent().path + ":/usr/bin:/bin"
    try tmux(
      "new-session",
      "-d",
      "-x",
      "100",
      "-y",
      "50",
      "env -i TERM=screen LANG=C.UTF-8 HOME='\(home.url.path)' PATH='\(path)' \(shell)"
    )
  }

  deinit { _ = try? tmux("kill-server") }

  func type(_ keys: String...) throws { for key in keys { try tmux("send-keys", "--", key) } }

  /// The screen once it shows a text, or after a minute.
  func screen(with text: String) throws -> String {
    for _ in 0..<600 {
      if try tmux("capture-pane", "-p").contains(text) { break }
      Thread.sleep(forTimeInterval: 0.1)
    }
    return try tmux("capture-pane", "-p")
  }

  @discardableResult
  private func tmux(_ words: String...) throws -> String {
    // A test's thread passes on blocked signals, and tmux ends itself with one.
    try runTool(["env", "--default-signal", "tmux", "-u", "-f", "/dev/null", "-S", home.path("socket")] + words).output
  }
}
