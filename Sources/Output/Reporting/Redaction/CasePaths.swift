/// Names the logs in a bundle so that failscope still finds the member's name in them.
public enum CasePaths {
  /// Unique names for paths, all within the bundle's folder.
  ///
  /// The last three parts of a path are kept, or all from the folder of a copied host on, replaced by their pseudonyms.
  /// With `hidesUnknown`, parts without a
  /// pseudonym are hidden unless they are common words such as `postgresql`.
  public static func names(
    of paths: [String],
    hidesUnknown: Bool = false,
    rename: (String) -> String = { $0 }
  ) -> [String] {
    var taken: Set<String> = []
    return paths.map { path in
      let parts = path.split(separator: "/").map(String.init).filter { $0 != "." && $0 != ".." }
      let host = parts.indices.dropLast(3).last { parts[$0 + 1] == "var" && ["log", "lib"].contains(parts[$0 + 2]) }
      let count = host.map { parts.count - $0 } ?? min(parts.count, 3)
      let kept = parts.suffix(count).enumerated().map { index, part in
        let isFile = index == count - 1
        let renamed = rename(part)
        guard hidesUnknown else { return renamed }
        return hidingWords(of: part, in: renamed == part ? hidden(part, isFile: isFile) : renamed)
      }
      let name = kept.isEmpty ? "stdin" : kept.joined(separator: "/")
      let names = (1...).lazy.map { $0 == 1 ? name : "copy\($0)/\(name)" }
      return names.first { taken.insert($0).inserted } ?? name
    }
  }

  /// Replaces by `x` the words of a name that its pseudonyms have left, unless every installation has them.
  static func hidingWords(of original: String, in renamed: String) -> String {
    let isSeparator = { (character: Character) in !character.isLetter && !character.isNumber }
    let own = Set(original.split(whereSeparator: isSeparator).filter { !isCommon($0) })
    let words = renamed.split(omittingEmptySubsequences: false, whereSeparator: isSeparator)
    return words.map { (own.contains($0) ? "x" : String($0)) + renamed[$0.endIndex...].prefix(1) }.joined()
  }

  /// The ids of pods and containers count as common, because their logs are recognised by them.
  private static func isCommon(_ word: Substring) -> Bool {
    let letters = word.lowercased().prefix { $0.isLetter }
    if word.count >= 4, word.allSatisfy(\.isHexDigit), letters.count < word.count { return true }
    guard word.dropFirst(letters.count).allSatisfy(\.isNumber) else { return false }
    return [common, Pseudonyms.fileEndings].contains { $0.contains(String(letters)) }
      || GenericWords.contains(String(letters))
  }

  /// Hides a part that a person may have chosen.
  private static func hidden(_ part: String, isFile: Bool) -> String {
    let stem = part.prefix { $0 != "." }
    let program = stem.lowercased().prefix { $0.isLetter }
    if common.contains(String(program)), stem.dropFirst(program.count).allSatisfy({ $0.isNumber || "-_".contains($0) })
    {
      return part
    }
    return isFile ? "log" + part[stem.endIndex...] : "folder"
  }

  private static let common: Set<String> = [
    "patroni", "postgresql", "postgres", "pgbouncer", "haproxy", "etcd", "monitor", "compose", "journald", "syslog",
    "kubectl", "messages", "log", "logs", "var", "pods", "containers", "current", "stdin", "pg", "consul", "zookeeper",
    "lib", "after", "before",
  ]
}
