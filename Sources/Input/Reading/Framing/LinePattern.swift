import Model

/// What stands in front of a line, as a short text.
///
/// Capitals are fields, `_` is any number of blanks, and everything else is itself. A blank at the end may be missing where
/// the line ends.
///
/// | letters | field |
/// | --- | --- |
/// | `T` `L` `U` `J` | time: RFC 3339, the same without `T`, svlogd's, journalctl's |
/// | `A` `K` | any time, time of day |
/// | `C` `P` `H` | name of a container, pod, host |
/// | `F` `X` | path of a log file, anything up to what follows |
/// | `I` `Q` | program with its process id and colon, program alone |
/// | `S` | stream of a container, and whether its line is whole |
/// | `N` `W` `G` `D` | number, word, word in capitals, structured data of syslog |
struct LinePattern: Hashable, Sendable {
  private(set) var text: [UInt8]
  private(set) var framing = Framing.plain

  init(_ text: String, _ framing: Framing = .plain) {
    self.text = Array(text.utf8)
    self.framing = framing
  }

  private init(_ text: ArraySlice<UInt8>) { self.text = Array(text) }

  /// The prefixes of known tools, in the order in which they are tried.
  static let known = [
    compose, LinePattern("[C]_| ", .compose), LinePattern("[C]| ", .compose),
    LinePattern("[pod/P/P] ", .kubectl),
    LinePattern("T S ", .cri), LinePattern("T H I", .journaldISO), arrival, LinePattern("L ", .dockerTimestamps),
    LinePattern("U H I", .svlogd), LinePattern("U ", .svlogd), LinePattern("J H I", .journaldShort),
    LinePattern("[N.N] H I", .journaldShort), LinePattern("[_N.N] H I", .journaldShort),
    LinePattern("<N>J H I", .syslogRFC3164), LinePattern("<N>T H I", .syslogRFC3164),
    LinePattern("<N>1 T H Q W W D ", .syslogRFC5424), LinePattern("<N>1 - H Q W W D ", .syslogRFC5424),
    LinePattern("P P ", .stern), LinePattern("F:N:"), LinePattern("F:"), LinePattern("F-N-"), LinePattern("F-"),
    LinePattern("==> X <=="),
    LinePattern("+ P › P", .stern), LinePattern("+ P > P", .stern),
  ]

  static let compose = LinePattern("C_| ", .compose)
  static let arrival = LinePattern("T ", .dockerTimestamps)

  /// The beginnings of components' records.
  ///
  /// They include the output of `failscope tail`, so that the lines that it quotes are not read twice.
  static let records = [
    "<N>J", "[K] W", "[G]_(", "[L] [G]", "L [N]", "L [N-", "L G [N]", "L G [N-", "L N G", "L G N G:", "L G | ", "L:",
    "L G:", "L G G:", #"{"level":"#, #"{""level"":"#, #"{\"level\":"#, #"{""asctime"":"#, #"{\"asctime\":"#,
    #"{"type":"event","revision""#, #"{"type":"phase","incident""#, #"{"type":"incident","action""#,
  ].map { LinePattern($0) }

  /// Infers the pattern of the text before a line's record; nil without such text, or without a record.
  init?(before bytes: Span<UInt8>, _ line: Range<Int>, _ stamps: inout StampReader) {
    // A record that begins farther into a line is a quotation.
    guard let record = LineShape.record(in: bytes, line, upTo: 400) else { return nil }
    text = []
    var cursor = LineCursor(at: line.lowerBound, end: record)
    while !cursor.isAtEnd {
      let byte = cursor.peek(bytes)
      if byte.isBlank {
        cursor.at = bytes.skippingBlanks(in: cursor.at..<record).lowerBound
        text.append(UInt8(ascii: "_"))
      } else if stamps.read(bytes, &cursor) != nil {
        text.append(UInt8(ascii: "A"))
      } else if case let name = cursor.name(with: UInt8(ascii: "/"), or: UInt8(ascii: "@"), bytes), !name.isEmpty {
        text.append(name.contains { !bytes[$0].isDigit } || name.count > 12 ? UInt8(ascii: "W") : UInt8(ascii: "N"))
      } else {
        text.append(byte)
        cursor.at += 1
      }
    }
  }

  /// Whether it ends inside braces.
  var isOpen: Bool { text.count { $0 == UInt8(ascii: "{") } > text.count { $0 == UInt8(ascii: "}") } }

  /// The part before Compose's `pg1 | `, for lines that have only that part.
  var beforeCompose: LinePattern? {
    text.count > 4 && text.suffix(4).elementsEqual("W_|_".utf8) ? LinePattern(text.dropLast(4)) : nil
  }

  func mayBegin(with byte: UInt8) -> Bool {
    guard let first = text.first, first.isCapital else { return text.first == byte }
    return first == UInt8(ascii: "L")
      ? byte.isDigit : byte.isLetter || byte.isDigit || byte >= 0x80 || byte.isOne(of: "@./")
  }

  /// Nil if the line begins differently.
  func match(_ bytes: Span<UInt8>, _ line: LineCursor, _ stamps: inout StampReader) -> FramedLine? {
    var cursor = line
    var found = FramedLine(framing: framing, payload: 0..<0)
    for (index, part) in text.enumerated() {
      let first = cursor.at
      switch Unicode.Scalar(part) {
      case "A", "J", "L", "T", "U":
        let form = Unicode.Scalar(part)
        if form == "T", cursor.peek(bytes, 10) != part { return nil }
        if form == "U", cursor.peek(bytes, 10) != UInt8(ascii: "_"), cursor.peek(bytes) != UInt8(ascii: "@") {
          return nil
        }
        guard let time = stamps.read(bytes, &cursor, isJournal: form == "J"), form == "A" || time.form == form else {
          return nil
        }
        (found.outer, found.time, found.fractionDigits) = (time.stamp, first..<cursor.at, time.fractionDigits)
        if form == "A" { found.fields.append(found.time) }
      case "A"..."Z": guard found.take(part, bytes, &cursor, rest: text.count - index - 1) else { return nil }
      case "_":
        // A tab at the end belongs to the line, which it marks as a continuation.
        let isLast = index == text.count - 1
        guard cursor.peek(bytes).isBlank || isLast && cursor.isAtEnd else { return nil }
        repeat { cursor.at += 1 } while cursor.peek(bytes).isBlank && !(isLast && cursor.peek(bytes) == .tab)
      case " " where cursor.isAtEnd && index == text.count - 1: break
      default: guard cursor.skip(part, bytes) else { return nil }
      }
    }
    // RFC 5424 allows a byte order mark before the message.
    _ = framing == .syslogRFC5424 && cursor.skip("\u{FEFF}", bytes)
    found.payload = min(cursor.at, cursor.end)..<cursor.end
    if bytes.has("#011", at: cursor.at, end: cursor.end) { found.encoding = .octal }
    found.isAnnouncement = text.first == UInt8(ascii: "=") || text.first == UInt8(ascii: "+")
    return found
  }
}

extension FramedLine {
  /// `rest` is the length of the pattern after this field.
  fileprivate mutating func take(_ part: UInt8, _ bytes: Span<UInt8>, _ cursor: inout LineCursor, rest: Int) -> Bool {
    let first = cursor.at
    let isWord = cursor.peek(bytes).isLetter || cursor.peek(bytes).isDigit
    switch Unicode.Scalar(part) {
    case "C":
      // Swarm prints `service.1.id@node`, Compose with several projects `project/service`.
      name = cursor.name(with: UInt8(ascii: "@"), or: UInt8(ascii: "/"), bytes)
      nameKind = .container
      // Digits alone are a table's row number.
      return isWord && name.count <= 128 && !Self.isLevel(bytes, name) && name.contains { bytes[$0].isLetter }
    case "P":
      // Kubernetes allows neither capitals nor underscores.
      cursor.take(bytes) { $0.isNameByte && !$0.isCapital && $0 != UInt8(ascii: "_") }
      name = (nameKind == .pod ? name.lowerBound : first)..<cursor.at
      nameKind = .pod
      return isWord && 1...253 ~= cursor.at - first
    case "H":
      name = cursor.word(bytes)
      nameKind = .host
      return Self.isHost(bytes, name)
    case "F":
      name = cursor.name(with: UInt8(ascii: "/"), bytes)
      // grep puts a dash after the name in the lines around a match.
      let ending = name.dropFirst().last {
        bytes[$0] == UInt8(ascii: ".") && bytes.range($0..<cursor.at, beginsWith: ".log", ".csv", ".txt")
      }
      (name, nameKind, cursor.at) = (first..<(ending ?? first) + 4, .path, (ending ?? first) + 4)
      return ending != nil && !bytes.looksLike("-00000000", at: cursor.at, end: cursor.end)
    case "X":
      cursor.at = max(first, cursor.end - rest)
      name = first..<cursor.at
      nameKind = .path
      return (1...1024).contains(name.count)
    case "D": return Self.skipStructuredData(bytes, &cursor)
    case "G":
      let word = cursor.take(bytes) { $0.isLetter || $0.isDigit || $0 == UInt8(ascii: "+") }
      return !word.isEmpty && (bytes[first].isCapital || bytes[first] == UInt8(ascii: "+"))
    case "I": return takeProgram(bytes, &cursor)
    case "K":
      cursor.at += 8
      return bytes.looksLike("00:00:00", at: first, end: cursor.end)
    case "N": return !LineShape.beginsWithDate(bytes, first..<cursor.end) && cursor.number(upTo: 12, bytes) != nil
    case "Q":
      identifier = cursor.word(bytes)
      if bytes.equal(identifier, "-") { identifier = 0..<0 }
      return cursor.at > first
    case "W":
      fields.append(cursor.name(with: UInt8(ascii: "/"), or: UInt8(ascii: "@"), bytes))
      return cursor.at > first
    default:
      stream = cursor.skip("stdout ", bytes) ? 1 : cursor.skip("stderr ", bytes) ? 2 : 0
      let flag = cursor.peek(bytes)
      goesOn = flag == UInt8(ascii: "P")
      cursor.at += 1
      if cursor.peek(bytes) == .colon { _ = cursor.word(bytes) }
      return stream > 0 && (goesOn == true || flag == UInt8(ascii: "F"))
    }
  }

  /// Level words stand at the same position in other programs' lines.
  static func isHost(_ bytes: Span<UInt8>, _ word: Range<Int>) -> Bool {
    guard (1...255).contains(word.count), let last = word.last, bytes[last] != .colon else { return false }
    var cursor = LineCursor(word)
    guard cursor.peek(bytes).isLetter || cursor.peek(bytes).isDigit || bytes.equal(word, "-"),
      cursor.name(with: .colon, bytes) == word
    else { return false }
    return !isLevel(bytes, word)
  }

  static func isLevel(_ bytes: Span<UInt8>, _ word: Range<Int>) -> Bool {
    3...8 ~= word.count && bytes[word.upperBound - 1].isLetter && levels.contains(bytes.text(word).uppercased())
  }

  private static let levels: Set<String> = [
    "DEBUG", "INFO", "NOTICE", "WARN", "WARNING", "ERROR", "FATAL", "PANIC", "CRITICAL", "TRACE", "LOG",
  ]

  /// Steps over `identifier[pid]: ` or `identifier: `, and the `[12-1] ` with which PostgreSQL numbers what it sends.
  private mutating func takeProgram(_ bytes: Span<UInt8>, _ cursor: inout LineCursor) -> Bool {
    let first = cursor.at
    let end = min(cursor.end, first + 128)
    while cursor.at < end, bytes[cursor.at] != .blank, bytes[cursor.at] != .quote, bytes[cursor.at] != UInt8(ascii: "[")
    {
      if bytes[cursor.at] == .colon, cursor.at + 1 == cursor.end || cursor.peek(bytes, 1) == .blank { break }
      cursor.at += 1
    }
    identifier = first..<cursor.at
    hasProcessID = cursor.skip(UInt8(ascii: "["), bytes)
    if hasProcessID, cursor.number(upTo: 10, bytes) == nil || !cursor.skip(UInt8(ascii: "]"), bytes) { return false }
    guard !identifier.isEmpty, cursor.skip(.colon, bytes) else { return false }
    _ = cursor.skip(.blank, bytes)
    var rest = cursor
    if rest.skip(UInt8(ascii: "["), bytes), rest.number(upTo: 12, bytes) != nil, rest.skip(UInt8(ascii: "-"), bytes),
      rest.number(upTo: 12, bytes) != nil, rest.skip(UInt8(ascii: "]"), bytes), rest.isAtEnd || rest.skip(.blank, bytes)
    {
      cursor = rest
    }
    return true
  }

  /// Steps over `-` or any number of `[id name="value" …]`.
  private static func skipStructuredData(_ bytes: Span<UInt8>, _ cursor: inout LineCursor) -> Bool {
    if cursor.skip(UInt8(ascii: "-"), bytes) { return true }
    guard cursor.peek(bytes) == UInt8(ascii: "[") else { return false }
    var isQuoted = false
    while !cursor.isAtEnd {
      let byte = cursor.peek(bytes)
      cursor.at += isQuoted && byte == .backslash ? 2 : 1
      if byte == .quote { isQuoted.toggle() }
      if !isQuoted, byte == UInt8(ascii: "]"), cursor.peek(bytes) != UInt8(ascii: "[") { return true }
    }
    return false
  }
}
