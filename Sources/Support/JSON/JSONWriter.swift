extension JSONValue {
  /// The value as indented text with a line break at the end.
  ///
  /// Control characters and everything else that a terminal would act on are `\u` escapes. Slashes are not escaped.
  public var text: String { text(isCompact: false) + "\n" }

  /// The value as text on one line, without a line break at the end.
  public var line: String { text(isCompact: true) }

  private func text(isCompact: Bool) -> String {
    var writer = JSONWriter(isCompact: isCompact)
    writer.write(self)
    return String(decoding: writer.output, as: UTF8.self)
  }
}

/// Writes JSON as UTF-8 bytes, since appending many small pieces to a string is slower.
struct JSONWriter {
  var output: [UInt8] = []
  private let isCompact: Bool
  /// The closing bracket of each open array and object, and whether it has elements.
  private var opened: [(end: UInt8, hasItems: Bool)] = []
  private var isAfterKey = false

  init(isCompact: Bool = false) { self.isCompact = isCompact }

  var depth: Int { opened.count }

  mutating func write(_ value: JSONValue) {
    beginItem()
    switch value {
    case .null: append("null")
    case .boolean(let value): append(value ? "true" : "false")
    case .integer(let value): append(String(value))
    case .number(let value): append(Self.text(of: value))
    case .string(let value): write(value)
    case .array(let elements):
      open("[", "]")
      for element in elements { write(element) }
      close(to: depth - 1)
    case .object(let members):
      open("{", "}")
      for member in members {
        write(key: member.key)
        write(member.value)
      }
      close(to: depth - 1)
    }
  }

  mutating func write(key: String) {
    beginItem()
    write(key)
    output.append(UInt8(ascii: ":"))
    if !isCompact { output.append(UInt8(ascii: " ")) }
    isAfterKey = true
  }

  // MARK: Commas, brackets and line breaks

  /// Begins an array or object whose items are written one by one.
  mutating func begin(_ start: Unicode.Scalar, _ end: Unicode.Scalar) {
    beginItem()
    open(start, end)
  }

  private mutating func open(_ start: Unicode.Scalar, _ end: Unicode.Scalar) {
    output.append(UInt8(ascii: start))
    opened.append((UInt8(ascii: end), false))
  }

  /// Closes arrays and objects until `depth` remain open.
  mutating func close(to depth: Int) {
    while opened.count > depth {
      let last = opened.removeLast()
      if last.hasItems { breakLine() }
      output.append(last.end)
    }
  }

  /// Writes the comma and the line break before a key or an array element.
  private mutating func beginItem() {
    if isAfterKey {
      isAfterKey = false
    } else if let last = opened.last {
      if last.hasItems { output.append(UInt8(ascii: ",")) }
      opened[opened.count - 1].hasItems = true
      breakLine()
    }
  }

  private mutating func breakLine() {
    guard !isCompact else { return }
    let indent = 2 * opened.count
    output.append(addingCapacity: indent + 1) { room in
      room.append(UInt8(ascii: "\n"))
      room.append(repeating: UInt8(ascii: " "), count: indent)
    }
  }

  // MARK: Texts and numbers

  private mutating func append(_ text: String) {
    var text = text
    text.withUTF8 { output.append(contentsOf: $0) }
  }

  private mutating func write(_ text: String) {
    var text = text
    output.append(UInt8(ascii: "\""))
    text.withUTF8 { write($0) }
    output.append(UInt8(ascii: "\""))
  }

  /// Writes valid UTF-8; what lies between escaped characters is copied in one piece.
  private mutating func write(_ text: UnsafeBufferPointer<UInt8>) {
    var rest = text
    while true {
      let plain = Self.plainLength(of: rest)
      output.append(contentsOf: UnsafeBufferPointer(rebasing: rest[..<plain]))
      var scalars = UnsafeBufferPointer(rebasing: rest[plain...]).makeIterator()
      var decoder = UTF8()
      guard case .scalarValue(let scalar) = decoder.decode(&scalars) else { return }
      write(scalar)
      rest = UnsafeBufferPointer(rebasing: rest[(plain + UTF8.width(scalar))...])
    }
  }

  /// The number of leading ASCII characters that need no escaping.
  private static func plainLength(of text: UnsafeBufferPointer<UInt8>) -> Int {
    var length = 0
    // In each of eight bytes at once, one of these terms has the top bit set if the byte is not plain.
    while length &+ 8 <= text.count {
      let word = UnsafeRawBufferPointer(text).loadUnaligned(fromByteOffset: length, as: UInt64.self)
      let ones: UInt64 = 0x0101_0101_0101_0101
      let (quotes, backslashes) = ((word ^ (ones * 0x22)) &- ones, (word ^ (ones * 0x5C)) &- ones)
      guard (word | (word &+ ones) | (word &- ones * 0x20) | quotes | backslashes) & (ones * 0x80) == 0 else { break }
      length &+= 8
    }
    while length < text.count, 0x20..<0x7F ~= text[length], text[length] != 0x22, text[length] != 0x5C { length &+= 1 }
    return length
  }

  private mutating func write(_ scalar: Unicode.Scalar) {
    switch scalar {
    case "\"": append("\\\"")
    case "\\": append("\\\\")
    case "\n": append("\\n")
    case "\r": append("\\r")
    case "\t": append("\\t")
    case _ where scalar.isUnsafe: writeEscape(of: scalar)
    default: append(String(scalar))
    }
  }

  private mutating func writeEscape(of scalar: Unicode.Scalar) {
    for unit in String(scalar).utf16 { append("\\u" + unit.digits(4, radix: 16)) }
  }

  /// The shortest text that is read as the same number; whole numbers have no `.0`.
  private static func text(of value: Double) -> String {
    let text = value.description
    return text.hasSuffix(".0") ? String(text.dropLast(2)) : text
  }
}
