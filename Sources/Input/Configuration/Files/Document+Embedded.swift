import Algorithms

/// Configurations inside variables, and those that a script writes.
extension Document {
  static let variableNames = ["PATRONI_CONFIGURATION", "SPILO_CONFIGURATION"]

  /// The YAML in one of `variableNames`.
  func part(variable: String, yaml: some StringProtocol, line: Int) -> Document {
    var part = part(.patroni, line: line)
    part.variable = variable
    part.readYAML(String(yaml))
    return part
  }

  /// In a script, a unit or a file of variables, where a quoted value may have several lines.
  func assignedParts(in lines: [String]) -> [Document] {
    Self.variableNames.compactMap { name in
      guard let index = lines.lastIndex(where: { $0.contains(name + "=") && !$0.trimmed.hasPrefix("#") }),
        case let rest = lines[index...].joined(separator: "\n"), let sign = rest.firstRange(of: name + "=")
      else { return nil }
      let value = rest[sign.upperBound...]
      let end = [value.first, rest[..<sign.lowerBound].last].compacted().first(where: "\"'".contains) ?? "\n"
      let yaml = value.dropFirst(value.first == end ? 1 : 0).prefix { $0 != end }.replacing("\\n", with: "\n")
      return yaml.contains(":") ? part(variable: name, yaml: yaml, line: firstLine + index) : nil
    }
  }

  /// The here-documents of a script whose first line is `line`.
  func writtenParts(in lines: [String], line: Int) -> [Document] {
    var (parts, rest) = ([Document](), lines[...])
    func inPieces(_ kind: Kind, at index: Int) -> Document {
      var part = part(kind, line: line + index)
      part.problem =
        "\(path):\(line + index): the script writes a configuration in pieces; audit the file that it makes"
      return part
    }
    let extended = Set(lines.filter { $0.contains(">>") }.compactMap(\.redirection))
    while let command = rest.popFirst() {
      guard !command.trimmed.hasPrefix("#") else { continue }
      guard command.contains("<<"), let end = command.prefix(500).firstMatch(of: #/[^<]<<-? *["'\\]?(\w+)/#)?.1 else {
        let prints = ["echo ", "printf "].contains(where: command.contains) && command.contains(">")
        if prints, ["bootstrap:", "loop_wait:", "retry_timeout:", " ttl:"].contains(where: command.contains) {
          return parts + [inPieces(.patroni, at: rest.startIndex - 1)]
        }
        continue
      }
      let body = rest.prefix { $0.trimmed != end }
      rest = rest[body.endIndex...]
      let text = body.map { $0.drop { $0 == "\t" } }.joined(separator: "\n")
      guard var part = Document(text, path: path, firstLine: line + body.startIndex, isEmbedded: true),
        Launch.Program(rawValue: part.kind.rawValue) != nil
      else { continue }
      (part.location, part.origin) = (location, origin)
      parts.append(command.redirection.map(extended.contains) == true ? inPieces(part.kind, at: body.startIndex) : part)
    }
    return parts
  }

  private func part(_ kind: Kind, line: Int) -> Document {
    var part = Document(kind, path: path, settings: Settings())
    (part.location, part.origin, part.firstLine, part.isEmbedded) = (location, origin, line, true)
    return part
  }
}

extension String {
  /// The file that a command writes to.
  fileprivate var redirection: String? { lastIndex(of: ">").flatMap { self[$0...].dropFirst().words.first } }
}
