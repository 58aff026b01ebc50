/// The program of a cluster that a command or a script starts.
public struct Launch: Sendable {
  public enum Program: String, CaseIterable, Sendable { case patroni, etcd, haproxy, pgbouncer }

  public let program: Program
  public let arguments: [String]

  /// Programs that run their arguments.
  private static let wrappers: Set = [
    "exec", "env", "nohup", "sh", "bash", "ash", "su", "sudo", "gosu", "su-exec", "runuser", "setpriv", "chpst", "tini",
    "dumb-init", "python", "python3",
  ]

  /// In the order of the text, with variables filled in.
  public static func all(in script: String, variable: (String) -> String?) -> [Launch] {
    var assigned: [Substring: String] = [:]
    let commands = script.replacing("\\\n", with: " ").split { $0.isNewline || ";&|".contains($0) }
    return commands.prefix(2000).compactMap { command in
      let expanded = command.prefix(4096).replacing(#/\$\{(\w+)(?::?-([^}]*))?\}|\$(\w+)/#, maxReplacements: 20) {
        let name = $0.1 ?? $0.3 ?? ""
        return (assigned[name] ?? variable(String(name)) ?? String($0.2 ?? $0.0)).prefix(1024)
      }
      let words = expanded.filter { $0 != "\"" && $0 != "'" }.split(whereSeparator: \.isWhitespace).map(String.init)
        .prefix { !$0.hasPrefix("#") && !$0.contains(">") }
      if words.count <= 2, let pair = words.last?.wholeMatch(of: #/(\w+)=(.*)/#) { assigned[pair.1] = String(pair.2) }
      return Launch(Array(words))
    }
  }

  private init?(_ whole: [String]) {
    // In `sh -c psql -h etcd`, the command is psql.
    let inner = whole.firstIndex { ["-c", "-ec", "-lc", "-exc"].contains($0) }.map { $0 + 1 } ?? 0
    let words = Array(whole[inner...].drop { $0.contains("=") || ["then", "else"].contains($0) })
    guard let first = words.first?.fileName else { return nil }
    let isWrapped = Self.wrappers.contains(first) || first.hasSuffix(".sh") || first.contains("entrypoint")
    // In `gosu patroni patroni /etc/patroni`, the first is a user and the last a folder.
    let found = words.indices.prefix(isWrapped ? .max : 1).compactMap { index -> (Int, Program)? in
      let word = words[index]
      guard index == 0 || !word.contains("/") || word.contains("bin/") || word.hasSuffix(".py"),
        index == 0 || !["-u", "-h", "--name", "gosu", "su-exec", "su"].contains(words[index - 1])
      else { return nil }
      return Program(rawValue: word.fileName.replacing(".py", with: "")).map { (index, $0) }
    }
    guard let (index, program) = found.last(where: { $0.1 == found.first?.1 }) else { return nil }
    (self.program, arguments) = (program, Array(words[(index + 1)...]))
  }

  /// The files and folders of its configuration.
  public var paths: [String] {
    let words = arguments.flatMap { $0.split(separator: "=") }
    return switch program {
    case .patroni: arguments.filter { !$0.hasPrefix("-") }
    case .pgbouncer: arguments.filter { $0.hasSuffix(".ini") }
    case .haproxy, .etcd:
      zip(words, words.dropFirst()).filter { $0.0 == "-f" || $0.0 == "--config-file" }.map { String($0.1) }
    }
  }
}
