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
  /// The offsets of skipped rows.
  struct Rows: Sendable {
    fileprivate let text: String
    fileprivate let starts: [Int]

    var count: Int { starts.count }

    func row(_ index: Int) -> [[String]] {
      var reader = PackedReader(text, from: starts[index])
      return reader.row()
    }

    func firstText(_ index: Int) -> String {
      var reader = PackedReader(text, from: starts[index])
      _ = (reader.number(), reader.number())
      return reader.next()
    }
  }

  private let text: String
  private var position: Int

  init(_ text: String, from position: Int = 0) { (self.text, self.position) = (text, position) }

  var isAtEnd: Bool { position >= text.utf8.count }

  mutating func row() -> [[String]] { (0..<number()).map { _ in (0..<number()).map { _ in next() } } }

  mutating func rows() -> Rows {
    let starts = (0..<number()).map { _ in number() }.map { length in
      defer { position += length }
      return position
    }
    return Rows(text: text, starts: starts)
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
