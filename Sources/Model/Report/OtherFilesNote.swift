/// The warning that names the files of a folder that are no logs.
///
/// A saved report keeps nothing of a warning but its text, so the one type writes it and knows it again.
public enum OtherFilesNote {
  private static let shown = 5

  public static func text(_ names: [String]) -> String {
    "\(names.count)\(words(names.count))\(Array(names.prefix(shown)).list())\(names.count > shown ? " …" : "")"
  }

  public static func isPart(of warning: String) -> Bool { warning.contains(words(1)) || warning.contains(words(2)) }

  private static func words(_ count: Int) -> String { " other \(count == 1 ? "file was" : "files were") not read: " }
}
