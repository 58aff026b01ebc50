/// Serialises lists of strings with length prefixes: `1:2:5:hello3:you` is one list of two strings.
enum PackedText {
  static func row(_ lists: [[String]]) -> String {
    "\(lists.count):" + lists.map { "\($0.count):" + $0.map { "\($0.utf8.count):\($0)" }.joined() }.joined()
  }

  /// All lengths come first, so that a row can be read without the others.
  static func rows(_ rows: [[[String]]]) -> String {
    let texts = rows.map(row)
    return "\(texts.count):" + texts.map { "\($0.utf8.count):" }.joined() + texts.joined()
  }
}

struct PackedReader: Sendable {
  private let text: String
  private var position = 0

  init(_ text: String) { self.text = text }

  var isAtEnd: Bool { position >= text.utf8.count }

  var row: [[String]] {
    var reader = self
    return reader.readRow()
  }

  var firstText: String {
    var reader = self
    _ = (reader.number(), reader.number())
    return reader.next()
  }

  mutating func readRow() -> [[String]] { (0..<number()).map { _ in (0..<number()).map { _ in next() } } }

  /// Returns a reader for each row.
  mutating func skipRows() -> [PackedReader] {
    (0..<number()).map { _ in number() }.map { length in
      defer { position += length }
      return self
    }
  }

  private mutating func number() -> Int {
    let bytes = text.utf8.span
    var value = 0
    while bytes[position].isDigit { (value, position) = (value * 10 + Int(bytes[position] - 0x30), position + 1) }
    position += 1
    return value
  }

  private mutating func next() -> String {
    let length = number()
    defer { position += length }
    let bytes = text.utf8.span.extracting(position..<position + length)
    return bytes.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
  }
}
