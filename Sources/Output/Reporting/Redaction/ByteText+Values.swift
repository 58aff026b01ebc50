/// Where values begin and end, however a program has quoted and escaped them.
extension ByteText {
  /// One byte, which may be spelled as an escape.
  struct Sign {
    let byte: UInt8
    let end: Int

    func `is`(_ choices: String) -> Bool { choices.utf8.contains(byte) }
  }

  private static let entities: [(name: StaticString, byte: UInt8)] = [
    ("&quot;", .quote), ("&#34;", .quote), ("&apos;", .apostrophe), ("&#39;", .apostrophe), ("&#x27;", .apostrophe),
    ("&lt;", UInt8(ascii: "<")), ("&gt;", UInt8(ascii: ">")),
  ]
  private static let hexadecimalLeads: [StaticString] = ["%", "\\u00", "\\x"]
  /// What languages print before a string; any other word there may be a part of the secret.
  private static let wrappers: [StaticString] = [
    "{ value:", "{value:", "{\"value\":", "{'value':", "string:", "bytearray(", "some(", "optional(", "secretstr(",
    "secret(", "just ", "[]string{", "(string)", "string(", "(len=", "s:", "<<",
    "[", " ", "b", "u", "@",
  ]

  func sign(at index: Int) -> Sign {
    guard "%&\\".utf8.contains(at(index)) else { return Sign(byte: at(index), end: index + 1) }
    if let entity = Self.entities.first(where: { has($0.name, at: index) }) {
      return Sign(byte: entity.byte, end: index + entity.name.utf8CodeUnitCount)
    }
    if let lead = Self.hexadecimalLeads.first(where: { has($0, at: index) }),
      case let end = index + lead.utf8CodeUnitCount + 2,
      end <= count, let byte = UInt8(text(end - 2..<end), radix: 16)
    {
      return Sign(byte: byte, end: end)
    }
    let place = first(in: (index..<count).prefix(15)) { $0 != .backslash }
    return Sign(byte: at(place), end: min(place + 1, count))
  }

  /// Also skips a terminal's colours.
  func skippingBlanks(from start: Int) -> Int {
    var place = skipping([.blank, .tab], from: start)
    while sign(at: place).byte == 0x1B, case let end = upTo([UInt8(ascii: "m")], from: place, within: 24),
      has("m", at: end)
    {
      place = skipping([.blank, .tab], from: end + 1)
    }
    return place
  }

  func quote(at index: Int) -> Range<Int>? {
    let sign = sign(at: index)
    return sign.is("\"'`") ? index..<sign.end : nil
  }

  func isClosingTag(at index: Int) -> Bool { sign(at: index).is("<") && sign(at: sign(at: index).end).is("/") }

  /// Whether a name and its `=` or `:` begin here.
  func isSetting(at index: Int) -> Bool {
    let end = first(in: (min(index, count)..<count).prefix(64)) { !Self.isName($0) }
    return end > index && "=:".utf8.contains(at(skipping([.blank], from: end)))
  }

  /// The contents of the string at `start`, or of each in a list; nil if there is none.
  func strings(from start: Int) -> [Range<Int>]? {
    var place = start
    while place < start + 32, let wrapper = Self.wrappers.first(where: { has($0, at: place) }) {
      place += wrapper.utf8CodeUnitCount
      let length = skipping(Array("0123456789".utf8), from: place)
      if length > place, "):".utf8.contains(at(length)) { place = length + 1 }
    }
    var found: [Range<Int>] = []
    while let quote = quote(at: place) {
      // In a sentence, a backtick after `password=` closes.
      if has("`", at: place), " .,".utf8.contains(at(place + 1)) { break }
      let string = contents(after: quote)
      found.append(string)
      guard has("[", at: start), at(string.upperBound + quote.count) == .comma else { break }
      place = skipping([.blank], from: string.upperBound + quote.count + 1)
    }
    return found.isEmpty ? nil : found
  }

  /// A string without its quotes, or a word.
  func value(from start: Int) -> Range<Int> {
    has("[hidden]", at: start) ? start..<start : quote(at: start).map(contents) ?? start..<endOfWord(from: start)
  }

  private func contents(after quote: Range<Int>) -> Range<Int> {
    func isQuote(at index: Int) -> Bool { index < count && bytes[index...].starts(with: bytes[quote]) }
    var end = quote.upperBound
    // Within a quoted connection string, the quotes of a value are doubled.
    if quote.count == 1, isQuote(at: end), Self.isWord(at(end + 1)) {
      return end + 1..<upTo([bytes[end]], from: end + 1)
    }
    while end < count {
      // This is how a shell prints an apostrophe within quotes.
      if has("'\\''", at: end) {
        end += 4
        continue
      }
      if isQuote(at: end), at(end - 1) != .backslash {
        guard bytes[end] == .apostrophe, isQuote(at: end + 1) else { break }
        end += 1
      }
      end += 1
    }
    return quote.upperBound..<end
  }

  /// For libpq and the shell only a blank ends a value; quotes and punctuation at its end belong to the message.
  func endOfWord(from start: Int, orWhere isEnd: (Int) -> Bool = { _ in false }) -> Int {
    var end = start
    while at(end) > .blank, !isEnd(end) {
      if Self.isQuote(bytes[end]), !Self.isWord(at(end + 1)) { break }
      end += bytes[end] == .backslash && at(end + 1) == .blank ? 2 : 1
    }
    while end > start + 1, "\\,;)}]".utf8.contains(bytes[end - 1]) { end -= 1 }
    return end
  }
}
