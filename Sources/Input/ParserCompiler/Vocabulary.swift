/// The cases of an enumeration in `source` with their comments, under the titles of its `MARK` lines.
func vocabulary(in source: String) -> String {
  var lines: [String] = []
  var comment = ""
  for line in source.split(separator: "\n").map({ $0.drop { $0 == " " } }) {
    if line.hasPrefix("///") {
      comment += String(line.dropFirst(3)).filter { $0 != "`" && $0 != "*" }
      continue
    }
    if line.hasPrefix("// MARK:") {
      if !lines.isEmpty { lines.append("") }
      lines.append(line.dropFirst(8).drop { " -".contains($0) }.uppercased())
    } else if let match = line.wholeMatch(of: #/case (\w+)(?: = "([^"]+)")?/#) {
      lines.append("  \(match.2 ?? match.1)")
      lines += wrapped(comment)
    }
    comment = ""
  }
  return lines.map { $0 + "\n" }.joined()
}

/// Indented lines of at most 80 characters.
private func wrapped(_ text: String) -> [String] {
  var lines: [String] = []
  for word in text.split(separator: " ") {
    if let last = lines.last, last.count + 1 + word.count <= 80 {
      lines[lines.count - 1] += " \(word)"
    } else {
      lines.append("      \(word)")
    }
  }
  return lines
}
