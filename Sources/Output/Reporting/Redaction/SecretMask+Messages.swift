import Secrets

/// The messages that print a parameter, a command or a key.
extension SecretMask {
  static let phrases: [StaticString] = [
    "parameter \"", "parameter \\", "parameters", "parameter=", "changed ", "private key-----", "bearer ", "basic ",
  ]

  /// What stands between the name of a parameter and its value.
  private static let links: [StaticString] = [
    "\" changed to ", "\": ", " value=", " from the config due to the invalid value=", " from ",
  ]

  static func secrets(inMessage text: ByteText, at index: Int) -> [Range<Int>]? {
    guard let phrase = phrases.first(where: { text.has($0, at: index) }) else { return nil }
    let start = index + phrase.utf8CodeUnitCount
    if text.has("private", at: index) {
      guard (index - 24..<index).contains(where: { text.has("-begin ", at: $0) }) else { return nil }
      return [text.trimmed(start..<((start..<text.count).first { text.has("-----end", at: $0) } ?? text.count))]
    }
    if text.has("parameters", at: index) { return values(ofMappingIn: text, after: start) }
    if text.has("b", at: index) { return token(in: text, from: start).map { [$0] } }
    let name = start..<text.first(in: (start..<text.count).prefix(128)) { !ByteText.isName($0) }
    guard let link = links.first(where: { text.has($0, at: name.upperBound) }) else { return nil }
    func isSecret(_ value: String) -> Bool { SecretRule.isSecret(value, ofParameter: text.text(name)) }
    guard isSecret(SecretRule.mark) else { return nil }
    let first = name.upperBound + link.utf8CodeUnitCount
    var rest = text.trimmed(first..<text.count)
    for ending: StaticString in [" (restart might be required)", " (restart required)", " from the config"]
    where text.has(ending, at: rest.upperBound - ending.utf8CodeUnitCount) {
      rest = rest.dropLast(ending.utf8CodeUnitCount)
    }
    let middle = text.has("changed", at: index) ? rest.first { text.has(" to ", at: $0) } : nil
    let values = middle.map { [rest.lowerBound..<$0, ($0..<rest.upperBound).dropFirst(4)] } ?? [rest]
    return values.map(text.unquoted).map { isSecret(text.text($0)) ? $0 : $0.upperBound..<$0.upperBound }
  }

  /// The parameters on one line, as `patroni.dynamic.json` has them and Python prints them.
  private static func values(ofMappingIn text: ByteText, after key: Int) -> [Range<Int>]? {
    var place = text.skipping([.quote, .apostrophe, .colon, .blank], from: key)
    guard text.at(place) == UInt8(ascii: "{") else { return nil }
    place += 1
    var (found, name) = ([Range<Int>](), "")
    while place < text.count, text[place] != UInt8(ascii: "}"), text[place] != UInt8(ascii: "{") {
      defer { place += 1 }
      let isQuoted = ByteText.isQuote(text[place])
      guard isQuoted || ByteText.isWord(text[place]) else { continue }
      let string = isQuoted ? text.value(from: place) : place..<text.upTo(Array(",:{}".utf8), from: place)
      place = string.upperBound - (isQuoted ? 0 : 1)
      if text.at(place + 1) == .colon, isQuoted || text.at(place + 2) == .blank {
        name = text.text(string.prefix(128))
      } else if !SecretRule.isSafe(text.text(string), named: name) {
        found.append(string)
      }
    }
    return found.isEmpty ? nil : found
  }

  /// A word of a sentence, as in `basic authentication`, has only small letters after its first.
  private static func token(in text: ByteText, from start: Int) -> Range<Int>? {
    let word = start..<text.first(in: start..<text.count) { !ByteText.isName($0) && !"+/=~".utf8.contains($0) }
    let isEncoded = text.bytes[word.dropFirst()].contains { ByteText.isDigit($0) || (0x41...0x5A).contains($0) }
    return word.count >= 8 && isEncoded ? word : nil
  }

  /// The arguments of a shell command from the configuration; its program stays.
  static func arguments(ofCommandIn text: ByteText, at index: Int) -> Range<Int>? {
    if let lead = commandLeads.first(where: { text.has($0, at: index) }) {
      return arguments(ofAgentsCommandIn: text, after: index + lead.utf8CodeUnitCount)
    }
    guard let ending = SecretRule.commandEndings.first(where: { text.has($0, at: index) }) else { return nil }
    var place = index + ending.utf8CodeUnitCount
    let command: Range<Int>
    if text.has(" was: ", at: place) {
      command = place + 6..<text.count
    } else if text.has(" \"", at: place) {
      let isOfServer = text.has(":  ", at: index - 3) || index == 0 || text.has("execute ", at: index - 8)
      guard isOfServer || text.at(index - 1) == UInt8(ascii: "_") else { return nil }
      // PostgreSQL does not escape the quotes within it.
      command = place + 2..<((place + 2..<text.count).last { text[$0] == .quote } ?? text.count)
    } else {
      guard text.at(index - 1) == UInt8(ascii: "_") || text[index] == UInt8(ascii: "_") else { return nil }
      place = text.skipping([.blank, .quote, .apostrophe, .backslash], from: place)
      let sign = text.at(place)
      guard sign == .equals || sign == .colon else { return nil }
      place = text.skipping([.blank], from: place + 1)
      let isQuoted = ByteText.isQuote(text.at(place)) || text.at(place) == .backslash
      guard isQuoted || sign == .equals else { return nil }
      command = isQuoted ? text.value(from: place) : place..<text.upTo([.lineFeed], from: place)
    }
    return arguments(of: command, in: text)
  }

  /// Patroni prints a script of the user's as a list of Python, or after a word and a colon.
  static let commandLeads: [StaticString] = [
    "to execute [", "command '[", "trying to archive ", "fetch the missing ", "using method ",
  ]

  private static func arguments(ofAgentsCommandIn text: ByteText, after lead: Int) -> Range<Int>? {
    if text.has("[", at: lead - 1) {
      let line = lead..<text.upTo([.lineFeed], from: lead)
      let end = line.last { text.has("]", at: $0) } ?? line.upperBound
      return (text.first(in: lead..<end) { $0 == .comma }..<end).dropFirst(2)
    }
    let colon = text.upTo([.colon, .blank], from: lead, within: 128)
    guard text.has(": ", at: colon) else { return nil }
    let rest = colon + 2..<text.upTo([.lineFeed], from: colon + 2)
    return arguments(of: colon + 2..<(rest.last { text.has(" exited with code", at: $0) } ?? rest.upperBound), in: text)
  }

  private static func arguments(of command: Range<Int>, in text: ByteText) -> Range<Int> {
    let whole = text.trimmed(command)
    let program = text.first(in: whole) { !ByteText.isName($0) && $0 != .slash }
    return program == whole.upperBound || text[program] == .blank ? (program..<whole.upperBound).dropFirst() : whole
  }
}
