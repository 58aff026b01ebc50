import Glibc

public enum Pager {
  /// Shows a text in `$PAGER`, or in less; false if there is no pager.
  public static func show(_ text: [UInt8]) -> Bool {
    let chosen = System.environment("PAGER") ?? "less"
    guard chosen != "cat", System.environment("TERM") != "dumb" else { return false }
    // As git does: exit if the text fits on one screen, show colours, and do not clear the screen.
    setenv("LESS", "FRX", 0)
    guard system("command -v \(chosen.prefix { $0 != " " }) > /dev/null") == 0, let pipe = popen(chosen, "w") else {
      return false
    }
    text.withUnsafeBytes { _ = fwrite($0.baseAddress, 1, $0.count, pipe) }
    pclose(pipe)
    return true
  }
}
