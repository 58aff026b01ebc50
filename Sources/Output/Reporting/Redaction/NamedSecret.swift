import Secrets

/// A secret's name in a text, which a separator and a value may follow in the syntax of any language.
struct NamedSecret {
  private enum Separator {
    /// `=`, `==`, `=>`, `->` and `:=`.
    case sign
    /// Sentences, addresses and paths have it, too.
    case colon
    /// What stands between an option and its argument, or between the two of a pair.
    case gap
    /// The end of a tag.
    case tag
  }

  private let text: ByteText
  private let name: Range<Int>
  private let keyword: Range<Int>
  /// Whether only its ending, such as `key` or `auth`, speaks for a secret.
  private let isWeak: Bool

  /// Limits each search from a name, so that a line of names takes no quadratic time.
  private static let reach = 256

  init?(in text: ByteText, at index: Int) {
    let word = SecretRule.secretWords.first { text.has($0, at: index) }
    let ending = SecretRule.secretEndings.first {
      let end = index + $0.utf8CodeUnitCount
      return text.has($0, at: index) && (!ByteText.isName(text.at(end)) || text.has("->", at: end))
    }
    guard let found = word ?? ending else { return nil }
    (self.text, keyword, isWeak) = (text, index..<index + found.utf8CodeUnitCount, word == nil)
    let start = (index - 64..<index).last { !ByteText.isName(text.at($0)) }.map { $0 + 1 } ?? index
    name = start..<text.first(in: (keyword.upperBound..<text.count).prefix(64)) { !ByteText.isWord($0) }
  }

  /// Without their quotes; several if they are a list.
  var values: [Range<Int>]? {
    guard let (separator, end) = valueField.flatMap(separator) ?? separator(after: name.upperBound),
      SecretRule.namesSecret(inText: text.text(name))
    else { return nil }
    let start = text.skippingBlanks(from: end)
    if separator == .tag {
      return (start..<text.count).prefix(16 * Self.reach).first { text.isClosingTag(at: $0) }.map { [start..<$0] }
    }
    if let strings = text.strings(from: start) { return strings }
    return isBareValue(at: start, after: separator) ? [bareValue(from: start)] : nil
  }

  // MARK: - The name's surroundings

  private var isQuoted: Bool { text.quote(at: name.upperBound) != nil }
  private var isOption: Bool {
    text.has(isWeak && !isSetOff ? "--" : "-", at: name.lowerBound) && !text.has("--no-", at: name.lowerBound)
  }

  /// Whether the keyword is a part of its own, as in `db_pass`, and unlike in `bypass`.
  private var isSetOff: Bool {
    keyword.lowerBound > name.lowerBound + 1
      && text.bytes[keyword.lowerBound - 1...keyword.lowerBound].contains(where: "_-".utf8.contains)
  }

  /// The byte before the name and its quote.
  private var opener: UInt8 {
    let before = (name.lowerBound - 8..<name.lowerBound).last { !"\"'\\".utf8.contains(text.at($0)) }
    return before.map { text.at(isQuoted && text.has("b", at: $0) ? $0 - 1 : $0) } ?? 0
  }

  /// The innermost bracket that is open at the name.
  private var bracket: UInt8? {
    var depth = 0
    return text.bytes[..<name.lowerBound].suffix(Self.reach).last {
      depth += ")]}".utf8.contains($0) ? 1 : "([{".utf8.contains($0) ? -1 : 0
      return depth < 0
    }
  }

  /// Whether the name is itself the value of a field, as in `name="password" value="…"`.
  private var isInField: Bool {
    let end = (name.lowerBound - 8..<name.lowerBound).last { ByteText.isWord(text.at($0)) } ?? -1
    return (text.has("name", at: end - 3) || text.has("key", at: end - 2)) && text.at(end + 1) != .blank
  }

  /// The end of the word `value` that belongs to such a name.
  private var valueField: Int? {
    guard isInField else { return nil }
    func isWord(_ place: Int) -> Bool {
      text.has("value", at: place) && text.isBoundary(place) && text.isBoundary(place + 5)
    }
    let after = name.upperBound..<text.upTo(Array("})".utf8), from: name.upperBound, within: 32)
    let before = (0..<name.lowerBound).suffix(Self.reach).reversed().prefix { !"{<".utf8.contains(text[$0]) }
    return (after.first(where: isWord) ?? before.first(where: isWord)).map { $0 + 5 }
  }

  // MARK: - The separator

  private func separator(after word: Int) -> (Separator, end: Int)? {
    var place = text.quote(at: word)?.upperBound ?? word
    if text.has(">>", at: place) { place += 2 }
    if text.sign(at: place).is("]") { place = text.sign(at: place).end }
    let sign = text.sign(at: text.skippingBlanks(from: place))
    let next = text.sign(at: sign.end)
    let isAfterBlank = text.at(place) == .blank
    if sign.is("=-") && next.is(">") || sign.is(":=") && next.is("=") { return (.sign, next.end) }
    if sign.is("=") { return (.sign, sign.end) }
    if sign.is(":") { return next.is(":") || text.has("//", at: sign.end) ? nil : (.colon, sign.end) }
    if let end = endOfTag(from: place) { return (.tag, end) }
    if isOption, word == keyword.upperBound {
      if sign.is(","), bracket != nil { return (.gap, sign.end) }
      return isAfterBlank && (!isQuoted || text.quote(at: place + 1) != nil) ? (.gap, place) : nil
    }
    if sign.is(",") { return isPair(withSecondAt: sign.end) ? (.gap, sign.end) : nil }
    // A string follows in a call, in what PHP serializes, and after a keyword of SQL or Lisp.
    let isCall = sign.is("(") && !isAfterBlank && !isWeak && !text.has("get", at: keyword.lowerBound - 3)
    if isCall || isQuoted && text.has(";s:", at: place) {
      return text.strings(from: sign.end) == nil ? nil : (.gap, sign.end)
    }
    let isKeyword = opener == .colon || text.has("password", at: word - 8)
    return isKeyword && isAfterBlank && text.quote(at: place + 1) != nil ? (.gap, place) : nil
  }

  private func endOfTag(from place: Int) -> Int? {
    let prefix = opener == .colon ? text.bytes[..<(name.lowerBound - 1)].suffix(16).last { !ByteText.isWord($0) } : nil
    guard prefix ?? opener == UInt8(ascii: "<") || text.has("&lt;", at: name.lowerBound - 4) || isInField,
      text.sign(at: place).is("> "),
      let close = (place..<text.count).prefix(Self.reach).first(where: { text.sign(at: $0).is(">") })
    else { return nil }
    let end = text.sign(at: close).end
    let hasChildren = text.sign(at: text.skipping([.blank], from: end)).is("<") && !text.has("<![cdata[", at: end)
    return hasChildren || text.at(close - 1) == .slash ? nil : end
  }

  /// SQL's lists of columns have round brackets and no quotes.
  private func isPair(withSecondAt place: Int) -> Bool {
    guard (isQuoted ? "([{" : "[{").utf8.contains(opener) else { return false }
    let start = text.skipping([.blank], from: place)
    let end = text.strings(from: start)?.last?.upperBound ?? start
    return ")]}".utf8.contains(text.at(text.upTo(Array(" ,)]}".utf8), from: end, within: Self.reach)))
  }

  // MARK: - A value without quotes

  private func isBareValue(at start: Int, after separator: Separator) -> Bool {
    let word = start..<text.upTo(Array(" \t\r\n\"'".utf8), from: start, within: 32)
    let first = text.text(word.lowerBound..<(word.last { !".,:;)]}".utf8.contains(text[$0]) }.map { $0 + 1 } ?? start))
    // What a structure holds has names of its own.
    if ["{", "[{", "["].contains(first) || SecretRule.emptyValues.contains(first.lowercased()) { return false }
    if isKeyFile(at: start) { return false }
    guard separator != .sign else { return true }
    let isAfterBlank = text.at(start - 1) == .blank
    let rest = text.text((start..<text.count).prefix(64).dropFirst(first.utf8.count))
    if isAfterBlank, SecretRule.beginsReason(first, before: rest) || followsFetch && SecretRule.isProse(first + rest) {
      return false
    }
    guard separator == .colon else { return text.at(start) != .hyphen }
    let isNumber = first.prefix { $0 != "/" && $0 != ":" }.allSatisfy(\.isNumber)
    let isField = valueField != nil || bracket.map { $0 != UInt8(ascii: "(") || !isWeak } == true && opener != .slash
    if isField, !text.has("auth: ", at: name.lowerBound) { return !(isWeak && isNumber) }
    // A file such as `server.key` or a module such as `auth` stands before the colon of many errors.
    if isWeak, !isSetOff || isQuoted || opener == .slash { return false }
    // Without the blank, it may be a host and its port, or a logger's name.
    return isAfterBlank || isQuoted || name.upperBound == keyword.upperBound && !isNumber
  }

  /// Whether it is the file that etcdctl or curl takes right after its certificate: `--cert=/a.pem --key=/b.pem`.
  private func isKeyFile(at start: Int) -> Bool {
    guard name.count == 5, text.has("--key", at: name.lowerBound), text.at(start) == .slash else { return false }
    let before = text.text((0..<name.lowerBound).suffix(Self.reach + 16)).split(separator: " ").last
    return before?.hasPrefix("--cert=/") == true
  }

  /// What a program could not get, it cannot print.
  private var followsFetch: Bool {
    let words = text.text((0..<name.lowerBound).suffix(40)).split(separator: " ").suffix(4)
    return zip(words, words.dropFirst()).contains {
      ["to", "not", "cannot"].contains($0) && ["get", "read", "fetch", "load", "obtain"].contains($1)
    }
  }

  private func bareValue(from start: Int) -> Range<Int> {
    if text.has("[hidden]", at: start) { return start..<start }
    // The values of these headers have blanks.
    if text.has("authorization", at: keyword.lowerBound) || text.has("cookie:", at: keyword.lowerBound) {
      let first = text.has("[", at: start) ? start + 1 : start
      return text.has("[hidden]", at: first) ? first..<first : first..<text.upTo(Array("\"'\n]}".utf8), from: first)
    }
    // ODBC quotes with braces.
    let brace = text.upTo([UInt8(ascii: "}")], from: start, within: Self.reach)
    if text.has("{", at: start), text.has("}", at: brace), !ByteText.isWord(text.at(brace + 1)) {
      return start..<brace + 1
    }
    if isQuoted { return start..<text.endOfWord(from: start) { ",)}]".utf8.contains(text[$0]) } }
    // In a URL's query, in .NET, in a structure and in a quoted argument, the value lasts until the next setting.
    let joint: UInt8? = "?&".utf8.contains(opener) ? UInt8(ascii: "&") : opener == UInt8(ascii: ";") ? opener : nil
    var end = text.endOfWord(from: start) { text[$0] == joint && text.isSetting(at: $0 + 1) }
    guard bracket == UInt8(ascii: "{") || text.at(name.lowerBound - 1) == .apostrophe else { return start..<end }
    while text.at(end) == .blank, ByteText.isWord(text.at(end + 1)), !text.isSetting(at: end + 1) {
      end = text.endOfWord(from: end + 1)
    }
    return start..<end
  }
}
