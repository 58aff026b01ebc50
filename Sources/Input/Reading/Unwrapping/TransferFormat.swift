import FoundationEssentials
import Model

/// An encoding of the whole file, which is decoded before lines are looked for.
enum TransferFormat: Hashable, Sendable {
  /// Docker's API puts `{stream, 0, 0, 0, length in four bytes}` before each piece of output.
  case dockerFrames
  /// Lines that end with carriage returns alone, as spreadsheets write them for old Macs.
  case carriageReturns
  /// A page that was saved from a browser.
  case page
  /// RFC 2045, with attachments.
  case mail
  case slack
  /// Detected by `Wrapping`, since other tables are exports with a line in each row.
  case tickets(TicketTable)

  /// Nil for plain text.
  init?(_ head: ArraySlice<UInt8>) {
    func text(_ length: Int) -> String { String(decoding: head.prefix(length), as: UTF8.self).lowercased() }
    let beginning = text(32)
    let beginsWithHeader = head.prefix(100).drop(while: \.isNameByte).starts(with: ": ".utf8)
    if Self.frame(in: head) != nil {
      self = .dockerFrames
    } else if !head.contains(0x0A), head.count(where: { $0 == 0x0D }) > 1 {
      self = .carriageReturns
    } else if ["<!doctype html", "<html", "<head", "<meta", "<table", "<pre"].contains(where: beginning.hasPrefix) {
      // Only the start counts, since a client may have written a tag into a log.
      self = .page
    } else if beginsWithHeader,
      text(4096).split(whereSeparator: \.isNewline).contains(where: { $0.hasPrefix("mime-version: ") })
    {
      self = .mail
    } else if head.first?.isOne(of: "[{") == true, SlackMessages(Array(head.prefix(PlannedFile.headSize))) != nil {
      self = .slack
    } else {
      return nil
    }
  }

  func plain(_ text: [UInt8]) -> [UInt8] {
    switch self {
    case .dockerFrames: Self.pieces(text)
    case .carriageReturns: text.map { $0 == 0x0D ? 0x0A : $0 }
    case .page: Self.shown(text)
    case .mail: Self.parts(text)
    case .slack: SlackMessages(text)?.plain ?? text
    case .tickets(let table): table.plain(text)
    }
  }

  /// The payload of the frame at the start of the bytes.
  private static func frame(in bytes: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
    let head = Array(bytes.prefix(8))
    guard head.count == 8, head[0] <= 2, head[1...4] == [0, 0, 0, 0], head[5...7] != [0, 0, 0] else { return nil }
    return bytes.dropFirst(8).prefix(head[5...7].reduce(0) { $0 << 8 | Int($1) })
  }

  private static func pieces(_ text: [UInt8]) -> [UInt8] {
    var (plain, rest) = ([UInt8](), text[...])
    while let piece = frame(in: rest) {
      plain += piece
      rest = rest[piece.endIndex...]
    }
    return plain
  }

  // MARK: - Pages

  /// Elements that begin or end a line.
  private static let breaking: Set<String> = [
    "br", "p", "div", "pre", "tr", "li", "h1", "h2", "h3", "h4", "table", "ul",
  ]
  private static let hidden: Set<String> = ["script", "style", "title"]

  /// The visible text of a page.
  private static func shown(_ text: [UInt8]) -> [UInt8] {
    var plain: [UInt8] = []
    var position = 0
    var hiddenFrom: Int?
    while position < text.count {
      let tag = text.span.firstIndex(of: UInt8(ascii: "<"), from: position, to: text.count)
      if hiddenFrom == nil { plain += text[position..<tag] }
      guard tag + 1 < text.count, text[tag + 1].isLetter || text[tag + 1].isOne(of: "/!?") else {
        plain += text[tag...].prefix(1)
        position = tag + 1
        continue
      }
      let end = text.span.firstIndex(of: UInt8(ascii: ">"), from: tag, to: text.count)
      let element = text[tag..<end].dropFirst()
      let isClosing = element.first == UInt8(ascii: "/")
      let letters = element.dropFirst(isClosing ? 1 : 0).prefix { $0.isNameByte }
      let name = String(decoding: letters, as: UTF8.self).lowercased()
      if hidden.contains(name) { hiddenFrom = isClosing ? nil : hiddenFrom ?? end }
      if breaking.contains(name), plain.last != 0x0A { plain.append(0x0A) }
      if name == "td" || name == "th", !isClosing, plain.last != 0x0A { plain.append(.tab) }
      position = end + 1
      // The source of a table may have a line for each cell.
      if name == "tr" || isClosing && (name == "td" || name == "th") {
        while position < text.count, text[position] <= .blank { position += 1 }
      }
    }
    // An element that never ends was text in a log.
    if let hiddenFrom { plain += text[hiddenFrom...] }
    // With the tags gone, every entity stands for a character of the log.
    let end = TextRepair(lookingAt: plain).apply(to: &plain, 0, plain.count)
    return Array(plain[..<end])
  }

  // MARK: - Mails

  private static func parts(_ text: [UInt8]) -> [UInt8] {
    var (plain, part): ([UInt8], [UInt8]) = ([], [])
    var (encoding, isHeader) = ("", true)
    // The boundaries that the headers declare.
    var marks: Set<String> = []
    for line in text.lines {
      let isMark = text.span.has("--", at: line.lowerBound, end: line.upperBound) && line.count < 100
      let words = isHeader || isMark ? text.span.text(line).lowercased() : ""
      if isMark, marks.contains(words) {
        // Compressed attachments may be much larger than the mail.
        if plain.count < Wrapping.largest { plain += decoded(part, encoding) }
        (part, encoding, isHeader) = ([], "", true)
      } else if isHeader {
        if words.hasPrefix("content-transfer-encoding: ") { encoding = String(words.dropFirst(27)) }
        if let name = words.firstRange(of: "boundary=") {
          let mark = "--" + words[name.upperBound...].filter { $0 != "\"" }.prefix { $0 != ";" && $0 != " " }
          marks.formUnion([mark, mark + "--"])
        }
        isHeader = !line.isEmpty
      } else {
        part += text[line] + [0x0A]
      }
    }
    return plain + decoded(part, encoding)
  }

  /// A mail may be cut off anywhere, so the padding is made anew.
  private static func base64Decoded(_ part: [UInt8]) -> [UInt8] {
    var digits = part.filter { (0x61...0x7A).contains($0 | 0x20) || (0x2F...0x39).contains($0) || $0 == 0x2B }
    if digits.count % 4 == 1 { digits.removeLast() }
    digits += repeatElement(UInt8(ascii: "="), count: (4 - digits.count % 4) % 4)
    return Data(base64Encoded: Data(digits)).map(Array.init) ?? []
  }

  private static func decoded(_ part: [UInt8], _ encoding: String) -> [UInt8] {
    // An attachment may be compressed.
    if encoding.hasPrefix("base64") {
      return FileContents.decompressed(base64Decoded(part), limit: Wrapping.largest)
    }
    guard encoding.hasPrefix("quoted-printable") else { return part }
    var (plain, rest) = ([UInt8](), part[...])
    while let byte = rest.popFirst() {
      if byte != UInt8(ascii: "=") {
        plain.append(byte)
      } else if rest.first == 0x0A {
        // A soft line break.
        rest = rest.dropFirst()
      } else if let code = UInt8(String(decoding: rest.prefix(2), as: UTF8.self), radix: 16) {
        plain.append(code)
        rest = rest.dropFirst(2)
      }
    }
    return plain
  }
}
