extension JSONValue {
  /// Parses a text in UTF-8; nil if it is not JSON (RFC 8259).
  ///
  /// Values nested deeper than 32 levels become null. Callers limit the size.
  public init?(parsing text: some Collection<UInt8>) {
    var parser = JSONParser(Array(text))
    guard let value = try? parser.document() else { return nil }
    self = value
  }
}

private struct JSONParser {
  private struct Malformed: Error {}

  /// Limits recursion, so that hostile input cannot overflow the stack.
  private static let maxDepth = 32

  private let bytes: [UInt8]
  private var position = 0

  init(_ bytes: [UInt8]) {
    self.bytes = bytes
    // Skips a UTF-8 byte order mark.
    if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { position = 3 }
  }

  mutating func document() throws -> JSONValue {
    let value = try value(depth: 0)
    skipSpace()
    guard position == bytes.count else { throw Malformed() }
    return value
  }

  private mutating func value(depth: Int) throws -> JSONValue {
    skipSpace()
    guard position < bytes.count else { throw Malformed() }
    switch Unicode.Scalar(bytes[position]) {
    case "{": return try depth < Self.maxDepth ? .object(members(depth: depth + 1)) : skipNested()
    case "[": return try depth < Self.maxDepth ? .array(elements(depth: depth + 1)) : skipNested()
    case "\"": return .string(try string())
    case "n": return try constant("null", .null)
    case "t": return try constant("true", true)
    case "f": return try constant("false", false)
    default: return try number()
    }
  }

  // MARK: Arrays and objects

  private mutating func elements(depth: Int) throws -> [JSONValue] {
    var elements: [JSONValue] = []
    position += 1
    while try hasNext(before: "]", isFirst: elements.isEmpty) { elements.append(try value(depth: depth)) }
    return elements
  }

  private mutating func members(depth: Int) throws -> [JSONMember] {
    var members: [JSONMember] = []
    position += 1
    while try hasNext(before: "}", isFirst: members.isEmpty) {
      skipSpace()
      let key = try string()
      skipSpace()
      guard take(":") else { throw Malformed() }
      members.append(JSONMember(key, try value(depth: depth)))
    }
    return members
  }

  /// Steps over the comma before the next element, or over the bracket at the end.
  private mutating func hasNext(before bracket: Unicode.Scalar, isFirst: Bool) throws -> Bool {
    skipSpace()
    if take(bracket) { return false }
    guard isFirst || take(",") else { throw Malformed() }
    return true
  }

  /// Steps over an array or object, however deep it is.
  private mutating func skipNested() throws -> JSONValue {
    var depth = 0
    repeat {
      guard position < bytes.count else { throw Malformed() }
      switch Unicode.Scalar(bytes[position]) {
      case "\"":
        _ = try string()
        continue
      case "[", "{": depth += 1
      case "]", "}": depth -= 1
      default: break
      }
      position += 1
    } while depth > 0
    return .null
  }

  // MARK: Strings

  private mutating func string() throws -> String {
    guard take("\"") else { throw Malformed() }
    var text: [UInt8] = []
    while true {
      let start = position
      while position < bytes.count, Self.isPlain(bytes[position]) { position += 1 }
      text += bytes[start..<position]
      if take("\"") { break }
      guard take("\\"), let length = bytes.span.extracting(position...).unescape(into: &text) else { throw Malformed() }
      position += length
    }
    guard let string = String(validating: text, as: UTF8.self) else { throw Malformed() }
    return string
  }

  private static func isPlain(_ byte: UInt8) -> Bool {
    byte >= 0x20 && byte != UInt8(ascii: "\"") && byte != UInt8(ascii: "\\")
  }

  // MARK: Numbers and constants

  private mutating func number() throws -> JSONValue {
    let start = position
    _ = take("-")
    if !take("0") { try skipDigits() }
    if take(".") { try skipDigits() }
    if take("e") || take("E") {
      _ = take("+") || take("-")
      try skipDigits()
    }
    let text = String(decoding: bytes[start..<position], as: UTF8.self)
    if let integer = Int(text) { return .integer(integer) }
    guard let number = Double(text), number.isFinite else { throw Malformed() }
    return Int(exactly: number).map(JSONValue.integer) ?? .number(number)
  }

  private mutating func skipDigits() throws {
    let start = position
    while position < bytes.count, (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(bytes[position]) { position += 1 }
    guard position > start else { throw Malformed() }
  }

  private mutating func constant(_ word: String, _ value: JSONValue) throws -> JSONValue {
    guard bytes[position...].starts(with: word.utf8) else { throw Malformed() }
    position += word.utf8.count
    return value
  }

  // MARK: Bytes

  /// Steps over a character if it is the next one.
  private mutating func take(_ character: Unicode.Scalar) -> Bool {
    guard position < bytes.count, bytes[position] == UInt8(ascii: character) else { return false }
    position += 1
    return true
  }

  private mutating func skipSpace() {
    while take(" ") || take("\n") || take("\r") || take("\t") {}
  }
}
