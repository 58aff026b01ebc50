import Algorithms
import Model
import Secrets

/// A document as a text that may be shared: all its keys, but only values of kinds that hold no secret.
extension Document {
  private static let greeting = "failscope.settings/1 "

  /// `Document(_:path:)` reads it again, with the original places.
  public var extract: String {
    let kept = kind == .haproxy ? lines.compactMap(\.harmlessDirective) : settings.all.map(\.harmless)
    let rows = kept.map { JSONValue.array([.string($0.path), .integer($0.line), .string($0.key), .string($0.text)]) }
    return ([Self.greeting + kind.rawValue] + rows.map(\.line)).joined(separator: "\n")
  }

  init?(extract text: String, path: String) {
    guard text.hasPrefix(Self.greeting), case let rows = text.split(separator: "\n"),
      let kind = Kind(rawValue: String(rows[0].dropFirst(Self.greeting.count)))
    else { return nil }
    let all = rows.dropFirst().compactMap { line -> Setting? in
      guard let row = JSONValue(parsing: line.utf8), let path = row[0]?.string, let number = row[1]?.integer,
        let key = row[2]?.string, let text = row[3]?.string
      else { return nil }
      return Setting(key, text, path: path, line: number)
    }
    let (keyed, lines) = all.partitioned(by: \.key.isEmpty)
    self.init(kind, path: path, settings: Settings(keyed), lines: lines.filter { !$0.text.words.isEmpty })
  }
}

extension Setting {
  /// That of a parameter may have dots, and the items of a list have the list's.
  var writtenName: String {
    key.firstRange(of: "parameters.").map { String(key[$0.upperBound...]) }
      ?? String(key.split(separator: ".").last { Int($0) == nil } ?? "")
  }

  /// For evidence, which has the first word of a value; that is safe in HAProxy's directives and options.
  var citable: Setting {
    let isOfProxy = key.isEmpty || key.contains(" ") || Backend.Server.valued.contains(key)
    return isOfProxy ? self : harmless
  }

  fileprivate var harmless: Setting {
    guard writtenName == "pg_hba", case let count = SecretRule.safeCount(ofAccessRule: text.words), count > 0 else {
      return SecretRule.isSafe(text, named: writtenName) ? self : unknown
    }
    return with(text: text.words.prefix(count).joined(separator: " "))
  }

  fileprivate var harmlessDirective: Setting? {
    guard case let words = text.words, words.first.map(SecretRule.isProxyVerb) == true else { return nil }
    let parts = zip(words, SecretRule.safeParts(ofDirective: words)).compactMap {
      $1 ?? ($0.known == nil ? String(Template.mark) : nil)
    }
    return with(text: parts.joined(separator: " "))
  }
}
