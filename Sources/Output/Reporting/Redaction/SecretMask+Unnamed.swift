import Secrets

/// The secrets that no name announces: webhook tokens, `.pgpass` entries, and percent-encoded text.
extension SecretMask {
  /// Python's HTTP clients print a URL's host apart from its path, and JSON may escape the slashes.
  static let pathLeads: [StaticString] = ["url: /", "hooks.", ":\\/"]
  /// A wildcard, the start of a usual port, or a command that writes the file.
  static let passfileLeads: [StaticString] = [":*:", ":543", ":643", ":500", "echo ", "printf "]
  /// A colon and an equals sign, encoded once and twice.
  static let encodedSigns: [StaticString] = ["%3a", "%3d", "%253a", "%253d"]

  private static let wordEnds = Array(" \t\r\n\"'<>".utf8)
  private static let longestWord = 2048
  private static let longestHost = 128

  // MARK: - Webhooks

  /// The path of a webhook's URL; of any other web address, the path from its first random segment on.
  static func token(inPathOf text: ByteText, at index: Int) -> Range<Int>? {
    let hasScheme = text.has("http://", at: index - 4) || text.has("https://", at: index - 5)
    let isPathOnly = text.has("url: /", at: index)
    guard hasScheme || isPathOnly || text.has("hooks.", at: index) else { return nil }
    let host = index + (isPathOnly ? 5 : 3)
    let slash = text.upTo(wordEnds + [.slash], from: host, within: longestHost)
    guard text.at(slash) == .slash else { return nil }
    var end = text.upTo(wordEnds, from: slash, within: longestWord)
    while ").,;:\\".utf8.contains(text[end - 1]) { end -= 1 }
    func namesHook(_ range: Range<Int>) -> Bool { range.contains { text.has("hook", at: $0) } }
    if namesHook((isPathOnly ? index - longestHost : index)..<slash) { return slash + 1..<end }
    let query = text.first(in: slash..<end) { $0 == UInt8(ascii: "?") }
    for segment in text.bytes[slash..<query].split(separator: .slash) {
      if isRandom(segment) { return segment.startIndex..<end }
      let isHookFolder = text.has("hook", at: segment.endIndex - 4) || text.has("hooks", at: segment.endIndex - 5)
      if isHookFolder, segment.endIndex < end { return segment.endIndex + 1..<end }
    }
    return nil
  }

  /// The names of pods have only short runs between their hyphens, and those of WAL files no small letters.
  private static func isRandom(_ segment: ArraySlice<UInt8>) -> Bool {
    func isMixed(_ bytes: ArraySlice<UInt8>) -> Bool {
      bytes.contains(where: ByteText.isDigit) && bytes.contains { (0x61...0x7A).contains($0) }
    }
    let runs = segment.split { !ByteText.isLetter($0) && !ByteText.isDigit($0) }
    let isUUID = runs.map(\.count) == [8, 4, 4, 4, 12]
    let isBase64 = segment.count >= 24 && !segment.contains(.dot) && segment.contains { (0x47...0x5A).contains($0) }
    return isUUID || isBase64 && isMixed(segment) || runs.contains { $0.count >= 16 && isMixed($0) }
  }

  // MARK: - host:port:database:user:password

  /// The password of a `.pgpass` entry within a line, as `set -x` prints it.
  static func password(ofPassfileEntryIn text: ByteText, at index: Int) -> Range<Int>? {
    guard let lead = passfileLeads.first(where: { text.has($0, at: index) }) else { return nil }
    var start = index
    if text[index] == .colon {
      while start > max(0, index - longestHost), !wordEnds.contains(text[start - 1]) { start -= 1 }
    } else {
      start = text.skipping([.quote, .apostrophe], from: index + lead.utf8CodeUnitCount)
    }
    let opening = text.at(start - 1)
    let ends: [UInt8] = [.lineFeed, ByteText.isQuote(opening) ? opening : .blank]
    let entry = start..<text.upTo(ends, from: start, within: 4 * longestHost)
    // grep prints the file's name and the line's number before the host.
    let host = entry.prefix(max(0, index - start)).last { text[$0] == .colon }.map { $0 + 1 } ?? start
    let password = text.password(ofPassfileEntry: entry) ?? text.password(ofPassfileEntry: host..<entry.upperBound)
    guard let password, password.lowerBound > index else { return nil }
    // A log_line_prefix may have such fields, too, and is followed by a level and its colon.
    return text.at(password.upperBound - 1) == .colon ? nil : password
  }

  // MARK: - Percent-encoding

  /// Hides the secrets of an encoded word, and returns where the search goes on; nil if `index` is in no such word.
  func mask(encodedWordIn text: ByteText, at index: Int, into replacements: inout [Replacement]) -> Int? {
    guard encodings < 2, Self.encodedSigns.contains(where: { text.has($0, at: index) }) else { return nil }
    var start = index
    while start > max(0, index - Self.longestHost), ByteText.isName(text[start - 1]) { start -= 1 }
    let end = text.upTo(Self.wordEnds + Array(",;&=:".utf8), from: index)
    let (decoded, places) = text.decodingSeparators(in: start..<end)
    var inner = SecretMask(isAdvice: isAdvice, encodings: encodings + 1)
    replacements += inner.replacements(in: decoded, depth: 0).map {
      Replacement(range: places[$0.range.lowerBound]..<places[$0.range.upperBound], replacement: $0.replacement)
    }
    // The word's last letters may name a value that follows without encoding.
    let lastEscape = (index..<end).last { text[$0] == UInt8(ascii: "%") } ?? index
    return max(lastEscape + 1, replacements.last?.range.upperBound ?? 0)
  }
}

extension ByteText {
  /// The password if the range has the five fields of a `.pgpass` entry.
  func password(ofPassfileEntry entry: Range<Int>) -> Range<Int>? {
    var (start, fields) = (entry.lowerBound, 0)
    for index in entry {
      guard bytes[index] > .blank, bytes[index] != .quote else { return nil }
      guard bytes[index] == .colon, at(index - 1) != .backslash else { continue }
      let field = bytes[start..<index]
      // Times, IPv6 addresses and the output of grep have colons, too.
      let fits =
        switch fields {
        case 0: !has(".log", at: index - 4)
        case 1: (4...5).contains(field.count) && field.allSatisfy(Self.isDigit)
        default: field.first.map(Self.isDigit) == false
        }
      guard fits || field.elementsEqual("*".utf8) else { return nil }
      (start, fields) = (index + 1, fields + 1)
      if fields == 4 { return start..<entry.upperBound }
    }
    return nil
  }

  /// Decodes only the separators of a URL, as a decoded blank or quote would end a password early.
  ///
  /// `places` has the original index of each decoded byte, and of the end.
  fileprivate func decodingSeparators(in range: Range<Int>) -> (text: ByteText, places: [Int]) {
    var decoded: [UInt8] = []
    var places: [Int] = []
    var index = range.lowerBound
    while index < range.upperBound {
      let isEscape = bytes[index] == UInt8(ascii: "%") && index + 3 <= range.upperBound
      let code = isEscape ? UInt8(text(index + 1..<index + 3), radix: 16) : nil
      let separator = code.flatMap { ":/@=?&%".utf8.contains($0) ? $0 : nil }
      decoded.append(separator ?? bytes[index])
      places.append(index)
      index += separator == nil ? 1 : 3
    }
    return (ByteText(decoded[...]), places + [range.upperBound])
  }
}
