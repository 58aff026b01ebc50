import Secrets

/// Finds the secrets of configurations that stand between the lines of a log, where no file name tells what they are.
struct PastedSettings {
  /// By writer, since a collector mixes the lines of several.
  private var blocks: [ArraySlice<UInt8>: SettingsBlock] = [:]

  private static let mostWriters = 1024
  private static let messageKeys: Set = ["log", "message", "MESSAGE", "msg", "line", "textPayload", "body"]

  mutating func replacements(in text: ByteText) -> [Replacement] {
    guard text.has("{\"", at: 0) else { return replacements(inLines: text) }
    return QuotedField.all(in: text).filter { Self.messageKeys.contains($0.name(in: text)) }.flatMap { field in
      field.replacements(in: text) { replacements(inLines: $0) }
    }
  }

  private mutating func replacements(inLines text: ByteText) -> [Replacement] {
    var (found, start) = ([Replacement](), 0)
    while start < text.count {
      let end = text.first(in: start..<text.count) { $0 == .lineFeed }
      let (name, body) = Self.parts(of: start..<end, in: text)
      var block = blocks.isEmpty ? SettingsBlock() : blocks.removeValue(forKey: text.bytes[name]) ?? SettingsBlock()
      for range in block.secrets(in: SettingsLine(text, body)) where !range.isEmpty {
        found.append(Replacement(range: range, replacement: SecretRule.mark))
      }
      if blocks.count >= Self.mostWriters { blocks = [:] }
      if block.isOpen { blocks[Array(text.bytes[name])[...]] = block }
      start = end + 1
    }
    return found
  }

  /// Takes off what Compose, kubectl, a container runtime, syslog or a quoting mail has put before a line.
  private static func parts(of line: Range<Int>, in text: ByteText) -> (writer: Range<Int>, body: Range<Int>) {
    var (writer, start, end) = (0..<0, line.lowerBound, line.upperBound)
    func endOfWord(_ index: Int) -> Int { text.first(in: min(index, end)..<end) { $0 == .blank } }
    while text.has("> ", at: start) { start += 2 }
    let first = endOfWord(start)
    let next = text.first(in: first..<end) { $0 != .blank }
    if first > start, text.at(next) == UInt8(ascii: "|"), text[first - 1] != .colon {
      (writer, start) = (start..<first, next + 2)
      if text.has("\u{1B}[0m", at: start) { start += 4 }
    } else if text.has("[pod/", at: start) {
      (writer, start) = (start..<first, first + 1)
    }
    let isSyslog = text.at(start + 3) == .blank && text.isTime(at: start + 7)
    guard isSyslog || text.at(start + 4) == .hyphen && text.isTime(at: start + 11) else {
      return (writer, min(start, end)..<end)
    }
    start = endOfWord(start + 12) + 1
    if text.has("stdout ", at: start) || text.has("stderr ", at: start) { return (writer, min(start + 9, end)..<end) }
    let host = endOfWord(start)
    let tag = endOfWord(host + 1)
    if ByteText.isWord(text.at(start)), text.at(host - 1) != .colon, text.at(tag - 1) == .colon {
      (writer, start) = (start..<max(start, tag), tag + 1)
    } else if text.has("info: ", at: start) || text.has("debug: ", at: start) {
      start = host + 1
    }
    return (writer, min(start, end)..<end)
  }
}

/// What the lines so far have left open.
private struct SettingsBlock {
  /// The column of the section to which deeper lines belong.
  private var section: (column: Int, isProxy: Bool)?
  /// The last key, for the items of its list and the further lines of its value.
  private var parent: (column: Int, name: String, hasValue: Bool)?
  private var quote: (mark: UInt8, linesLeft: Int)?
  private var isInKey = false

  var isOpen: Bool { section != nil || parent != nil || quote != nil || isInKey }

  /// Exports of logs are YAML and JSON, too, so only these keys begin a configuration.
  private static let sections: Set = [
    "bootstrap", "dcs", "postgresql", "parameters", "restapi", "ctl", "etcd", "etcd3", "consul", "zookeeper", "raft",
    "authentication", "standby_cluster", "recovery_conf", "pg_hba", "services", "environment", "env", "stringData",
    "data",
  ]
  private static let quotedSections: Set = ["bootstrap", "parameters", "recovery_conf"]
  private static let sendingVerbs: Set = [
    "http-check", "tcp-check", "http-request", "http-response", "option httpchk", "stats auth", "setenv",
  ]

  mutating func secrets(in line: SettingsLine) -> [Range<Int>] {
    guard !line.whole.isEmpty else { return [] }
    if let part = partOfKey(line) { return part }
    if isOpen, line.isOfLog { self = SettingsBlock() }
    if let (mark, left) = quote {
      let end = line.text.first(in: line.whole) { $0 == mark }
      quote = end < line.end || left == 0 ? nil : (mark, left - 1)
      // A quote with more behind it may open the next secret, as when the value was cut off.
      return [end + 1 == line.end ? line.whole.lowerBound..<end : line.whole]
    }
    if let parent, line.column > parent.column, parent.hasValue || SecretRule.namesSecret(parent.name) {
      return line.secrets(in: line.whole, named: parent.name)
    }
    if !line.isComment {
      if let column = section?.column, line.column <= column { section = nil }
      if let column = parent?.column, line.column <= column { parent = nil }
    }
    if let login = line.passwordOfLogin { return [login] }
    if let key = line.key, section?.isProxy != true { return secrets(after: key, in: line) }
    guard let section else { return secrets(inWordsOf: line) }
    if line.isComment { return line.column > section.column + 2 ? [line.content] : [] }
    return section.isProxy ? line.secretsOfDirective : line.secrets(in: line.content, named: parent?.name ?? "")
  }

  private mutating func partOfKey(_ line: SettingsLine) -> [Range<Int>]? {
    if line.text.has("private key-----", at: line.end - 16) || line.text.has("key block-----", at: line.end - 14) {
      isInKey = !line.whole.suffix(48).contains { line.text.has("-----end", at: $0) }
      return nil
    }
    // An excerpt may begin within a key, whose lines have one of these lengths.
    guard isInKey || line.whole.count == 64 || line.whole.count == 70 else { return nil }
    let bytes = line.text.bytes[line.whole]
    let word = bytes[(bytes.lastIndex { $0 <= .blank }.map { $0 + 1 } ?? bytes.startIndex)...]
    let isEncoded = word.allSatisfy { ByteText.isWord($0) || "+/=".utf8.contains($0) }
    if isEncoded,
      isInKey ? word == bytes || word.count >= 20 || word.last == .equals : word == bytes && Set(word).count > 20
    {
      isInKey = true
      return [word.indices]
    }
    isInKey = isInKey && line.key != nil && !line.isOfLog
    return nil
  }

  private mutating func secrets(inWordsOf line: SettingsLine) -> [Range<Int>] {
    guard line.mayBeDirective, case let words = line.words.prefix(5).map(line.text.text), let verb = words.first else {
      return []
    }
    if SecretRule.proxySections.contains(verb), words.count <= 2, !line.isComment { section = (line.column, true) }
    let sends =
      Self.sendingVerbs.contains(verb) || Self.sendingVerbs.contains(words.prefix(2).joined(separator: " "))
      || verb == "user" && words.count > 3 && words[2].hasSuffix("password")
        && (words.count == 4 || words[4] == "groups")
    return sends ? line.secretsOfDirective : []
  }

  private mutating func secrets(after key: SettingsLine.Key, in line: SettingsLine) -> [Range<Int>] {
    let isEmpty = key.value.isEmpty || line.text[key.value.lowerBound] == UInt8(ascii: "#") && key.isYAML
    let isHeading = isEmpty || key.isYAML && line.opensCollection(key.value)
    if section == nil, isHeading, key.isYAML, !line.isComment,
      (key.isQuoted ? Self.quotedSections : Self.sections).contains(key.name)
    {
      section = (line.column, false)
    }
    guard section != nil || line.isSetting(key) else { return [] }
    if key.isYAML, !line.isComment { parent = (line.column, key.name, !isHeading) }
    guard !isHeading else { return isEmpty ? [key.value.dropFirst()] : [] }
    if key.isYAML, key.value.count <= 3, "|>".utf8.contains(line.text[key.value.lowerBound]) { return [] }
    let found = line.secrets(in: line.withoutCommand(key), named: key.name)
    if !found.isEmpty, !key.isYAML { quote = line.unclosedQuote(in: key.value).map { ($0, 100) } }
    return found
  }
}
