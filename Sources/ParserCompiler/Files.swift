import Glibc

/// Prints lines to standard error and ends the program with status 1.
func exit(saying lines: [String]) -> Never {
  let text = lines.joined(separator: "\n") + "\n"
  _ = write(STDERR_FILENO, text, text.utf8.count)
  exit(1)
}

private func contents(of path: String) -> String? {
  guard let file = fopen(path, "r") else { return nil }
  defer { fclose(file) }
  var (bytes, block) = ([UInt8](), [UInt8](repeating: 0, count: 65_536))
  while case let count = fread(&block, 1, block.count, file), count > 0 { bytes += block[..<count] }
  return ferror(file) == 0 ? String(decoding: bytes, as: UTF8.self) : nil
}

func text(of path: String) -> String {
  guard let text = contents(of: path) else { exit(saying: ["\(path): error: the file cannot be read"]) }
  return text
}

/// Saves a file, unless it already has this text, so that nothing is compiled anew without need.
func save(_ text: String, to path: String) {
  guard contents(of: path) != text else { return }
  guard let file = fopen(path, "w"), fputs(text, file) >= 0, fclose(file) == 0 else {
    exit(saying: ["\(path): error: the file cannot be written"])
  }
}
