import Model

/// The messages of a channel, as Slack exports them or its API returns them.
///
/// A message's time is that of its posting, and says nothing about the lines in it.
struct SlackMessages {
  private struct Message {
    var time: Double?
    var text = Cell()
    var files: Range<Int>?
  }

  private let json: [UInt8]
  /// In the order of the file.
  private var messages: [Message] = []

  /// Nil unless the text begins with a list of messages; it may be cut off.
  init?(_ json: [UInt8]) {
    self.json = json
    let bytes = json.span
    guard let start = json.firstIndex(where: { $0 > .blank }), var list = JSONWalker(bytes, start..<json.count) else {
      return nil
    }
    if !list.isList {
      guard list.find(Array("messages".utf8), bytes), let inner = JSONWalker(bytes, list.value.text) else { return nil }
      list = inner
    }
    var found: [Message] = []
    while list.next(bytes), let message = Self.message(bytes, list.value.text) { found.append(message) }
    guard found.first?.time != nil else { return nil }
    messages = found
  }

  private static func message(_ bytes: Span<UInt8>, _ object: Range<Int>) -> Message? {
    guard var members = JSONWalker(bytes, object) else { return nil }
    var (message, isMessage) = (Message(), false)
    while members.next(bytes) {
      let (key, value) = (members.key, members.value)
      if bytes.equal(key, "type") { isMessage = bytes.equal(value.text, "message") }
      if bytes.equal(key, "ts"), value.encoding == .json { message.time = Double(bytes.text(value.text)) }
      if bytes.equal(key, "text") { message.text = value }
      if bytes.equal(key, "files") { message.files = value.text }
    }
    return isMessage ? message : nil
  }

  /// What was typed and pasted, the oldest message first.
  var plain: [UInt8] {
    var plain: [UInt8] = []
    for message in messages.sorted(by: { $0.time ?? .infinity < $1.time ?? .infinity }) {
      var text: [UInt8] = []
      message.text.encoding.append(message.text.text, to: &text, from: json.span)
      Self.append(markup: text, to: &plain)
      if plain.last ?? 0x0A != 0x0A { plain.append(0x0A) }
    }
    return plain
  }

  /// Whether a text file is attached, of which the export has only the address and the first lines.
  var hasSnippet: Bool {
    messages.compactMap(\.files).contains { files in
      ["\"snippet\"", "\"text\\/plain\"", "\"text/plain\""].contains {
        json.span.extracting(files).holds(Array($0.utf8))
      }
    }
  }

  private static let entities: [(written: StaticString, plain: UInt8)] = [
    ("&lt;", UInt8(ascii: "<")), ("&gt;", UInt8(ascii: ">")), ("&amp;", UInt8(ascii: "&")),
  ]

  /// Slack escapes the text's own angle brackets, and writes a link as `<address>` or `<address|text>`.
  private static func append(markup text: [UInt8], to plain: inout [UInt8]) {
    let bytes = text.span
    var position = 0
    var link: Int?
    while position < bytes.count {
      let byte = bytes[position]
      var length = 1
      if byte == UInt8(ascii: "<") {
        link = plain.count
      } else if byte == UInt8(ascii: "|"), let start = link {
        plain.removeSubrange(start...)
      } else if byte == UInt8(ascii: ">"), link != nil {
        link = nil
      } else if bytes.has("```", at: position, end: bytes.count) {
        // Without the fences, a record that was posted in two messages is whole again.
        if plain.last ?? 0x0A != 0x0A { plain.append(0x0A) }
        length = bytes.has("\n", at: position + 3, end: bytes.count) ? 4 : 3
      } else if let entity = entities.first(where: { bytes.has($0.written, at: position, end: bytes.count) }) {
        plain.append(entity.plain)
        length = entity.written.utf8CodeUnitCount
      } else {
        plain.append(byte)
      }
      if byte == 0x0A { link = nil }
      position += length
    }
  }
}
