import Algorithms
import Model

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
  private static let textKeys = Set(
    """
    scope name listen connect_address host hosts protocol data_dir bin_dir username mode level wal_level certfile pg_hba
    initdb synchronous_standby_names initial-cluster advertise-client-urls listen-client-urls version pool_mode hostname
    container_name
    """.words
  )
  /// Parts of the keys of numbers; any other number might be a password.
  private static let numberKeys =
    "ttl wait timeout retry max size count segments port priority retention pool group".words
  private static let directives = Set(
    Backend.sectionKinds
      + "mode timeout option http-check tcp-check no server server-template default-server default_backend use_backend"
      .words
  )

  fileprivate var harmless: Setting {
    let name = key.split(separator: ".").last { Int($0) == nil }.map(String.init) ?? ""
    if isOn != nil || seconds() ?? megabytes != nil && Self.numberKeys.contains(where: name.contains) { return self }
    guard Self.textKeys.contains(name), !text.contains("@") else { return unknown }
    // The options of an access rule may have LDAP's password.
    return name == "pg_hba" ? with(text: text.words.prefix { !$0.contains("=") }.joined(separator: " ")) : self
  }

  /// Without what a check sends after its path, and without conditions, which may compare tokens.
  fileprivate var harmlessDirective: Setting? {
    guard let verb = text.words.first, Self.directives.contains(verb) else { return nil }
    var words = text.words.prefix { !["hdr", "body", "if", "unless", "agent-send", "cookie"].contains($0) }
    if let sent = words.firstIndex(where: { $0 == "httpchk" || $0.hasPrefix("send") && verb.hasSuffix("-check") }) {
      let path = text.words.first { $0.hasPrefix("/") || $0.first == Template.mark }
      let bare = path.map { String($0.prefix { $0 != "?" && $0 != "\\" }) }
      words = words[...sent] + (bare.map { verb == "http-check" ? ["uri", $0] : [$0] } ?? [])
    }
    return with(text: words.joined(separator: " "))
  }
}
