import Foundation

/// Prints lines to standard error and ends the program with status 1.
func exit(saying lines: [String]) -> Never {
  FileHandle.standardError.write(Data((lines.joined(separator: "\n") + "\n").utf8))
  exit(1)
}

func text(of path: String) -> String {
  guard let text = try? String(contentsOfFile: path, encoding: .utf8) else {
    exit(saying: ["\(path): error: the file cannot be read"])
  }
  return text
}

/// Saves a file, unless it already has this text, so that nothing is compiled anew without need.
func save(_ text: String, to path: String) {
  guard (try? String(contentsOfFile: path, encoding: .utf8)) != text else { return }
  do {
    try text.write(toFile: path, atomically: true, encoding: .utf8)
  } catch {
    exit(saying: ["\(path): error: the file cannot be written"])
  }
}
