import Model

/// Hides every word of a text that is not known to be safe.
///
/// Safe are the fixed words of the parsers, the names of objects, and what the caller keeps.
struct WordMask: ~Copyable {
  static let mark: [UInt8] = Array("[hidden]".utf8)

  private let known: KnownWords
  private var patterns = PatternSet(isAnchored: false)
  private let ofServer: Int
  private let ofClient: Int
  private let ofOutcome: Int
  private var stamps = StampReader()

  /// What does not exist is no object: `column "ann" does not exist` is a value in the wrong quotes.
  private static let objects: String =
    #"\b(?:relation|column|constraint|index|table|sequence|schema|role|database|slot|parameter|extension|subscription"#
    + #"|Relation|Spalte|Constraint|Index|Tabelle) (?<value>(?:\\?"|»)[\w.$-]{1,128}(?:\\?"|«))"#
    + #"(?! does not exist| existiert nicht)|denied for (?:table|schema|sequence|relation) (?<value>\w{1,64})"#
    + #"|file (?<value>\\?"(?:pg_\w+|base|global)/[\w./]{1,128}\\?")"#
  private static let ofStatements: String =
    #"(?:^|: )(?i:INSERT INTO|UPDATE|DELETE FROM|COPY) (?<value>[\w.]{1,128})|^Key (?<value>\([\w, ]{1,200}\))="#
    + #"|\b(?:[Pp]rocess|PID|line|block|character|offset|of transaction|timeline|OID) (?<value>\d{1,10})\b"#
  private static let ofConnections: String =
    #"\b(?:server at|host name|for host|failed for user|role|database) (?<value>\\?"[\w.:-]{1,255}\\?")"#
    + #"|(?<value>\([\d.:a-f]{3,45}\)), port |\bport (?<value>\d{2,5})\b"#
    + #"|(?<value>\b\d{1,3}(?:\.\d{1,3}){3}(?::|', )\d{2,5})\b|(?<value>:\d{4,5})\b(?![.:]\d)"#
    + #"|(?:(?i:sql ?state)\W{1,4}|\bcode\W{1,4}|\): )(?<value>[0-7PXF][0-9A-Z]{4})\b"#
    + #"|(?<value>\b[A-Z][A-Za-z]{1,60}(?:Error|Exception)\b|\b0x80004005|\b\d{4,6} ?ms\b)"#
    + #"|(?:psycopg2?\.errors\.|PG::)(?<value>[A-Za-z]{1,60})"#

  /// The status of a request, sysbench's rates, and the ports that tell a failure of another service.
  private static let ofOutcomes: String =
    #"\b(?:POST|PUT|PATCH) /\S*(?: HTTP/\S+)?\W{1,4}(?<value>\d{3})\b|r/w/o: (?<value>[\d./]{5,40})"#
    + #"|(?:\w:|', )(?<value>25|80|443|465|587)\b"#

  /// `failscope monitor` numbers its writes after these words.
  private static let counter: [UInt8] = Array("Test data #".utf8)
  /// Limits the searches in one line.
  private static let mostNames: Int = 24
  /// Counts, durations and status codes have no more digits, while a PIN or a postcode has.
  private static let longestNumber: Int = 3

  /// Which short numbers are shown.
  private enum Numbers {
    case none
    /// Zeros, durations, what stands beside a word such as `failed`, and all within the wording of a known message.
    case counts(wording: Range<Int>)
  }

  init(_ known: KnownWords) {
    self.known = known
    ofServer = patterns.add("(?|\(Self.objects)|\(Self.ofStatements))")
    ofClient = patterns.add("(?|\(Self.objects)|\(Self.ofConnections))")
    ofOutcome = patterns.add("(?|\(Self.ofOutcomes))")
  }

  /// A server's message about a statement, of which the first `fixed` bytes are a known wording.
  ///
  /// The server escapes no quotes in a value, so all is hidden from the first one that opens to the last that closes.
  mutating func shown(message text: [UInt8], fixed: Int = 0) -> [UInt8] {
    let names: [Range<Int>] = [0..<fixed] + matches(of: ofServer, in: text)
    let marks: [Range<Int>] = Self.quotationMarks(in: text).filter { mark in !names.contains { $0.overlaps(mark) } }
    guard let first = marks.first, let last = marks.last else { return hidingWords(in: text, except: names) }
    let end: Int = marks.count > 1 ? last.lowerBound : text.count
    let after: [Range<Int>] = names.filter { $0.lowerBound >= end }.map { $0.lowerBound - end..<$0.upperBound - end }
    let before: [UInt8] = hidingWords(in: Array(text[..<first.upperBound]), except: names)
    return before + (first.upperBound < end ? Self.mark : []) + hidingWords(in: Array(text[end...]), except: after)
  }

  /// A client's line; `values` are what a rule has read from it, and only a failure has names.
  mutating func shown(ofClient text: [UInt8], keeping values: [String], isFailure: Bool, wording: Range<Int> = 0..<0)
    -> [UInt8]
  {
    var kept: [Range<Int>] = matches(of: ofOutcome, in: text) + (isFailure ? matches(of: ofClient, in: text) : [])
    if let time = LooseTime(in: text.span, &stamps) { kept.append(time.range) }
    for value in values where !value.isEmpty { kept += Self.places(ofWord: Array(value.utf8), in: text) }
    return hidingWords(in: text, except: kept, numbers: .counts(wording: wording))
  }

  private mutating func matches(of pattern: Int, in text: [UInt8]) -> [Range<Int>] {
    var (found, start): ([Range<Int>], Int) = ([], 0)
    while found.count < Self.mostNames, start < text.count,
      patterns.match(pattern, in: text.span.extracting(start..<text.count)) == .matched, let name = patterns.capture(1)
    {
      found.append(start + name.lowerBound..<start + name.upperBound)
      start += name.upperBound
    }
    return found
  }

  private static func places(ofWord word: [UInt8], in text: [UInt8]) -> [Range<Int>] {
    var (found, start): ([Range<Int>], Int) = ([], 0)
    while found.count < mostNames, let first = text.span.firstIndex(of: word.span, from: start) {
      start = first + word.count
      let isWhole: Bool = !KnownWords.isOfWord(text.span[orZero: first - 1]) && !text.span[orZero: start].isDigit
      if isWhole { found.append(first..<start) }
    }
    return found
  }

  /// Without apostrophes within a word, and the empty parentheses of a function.
  private static func quotationMarks(in text: [UInt8]) -> [Range<Int>] {
    let bytes: Span<UInt8> = text.span
    var marks: [Range<Int>] = []
    for position in text.indices {
      let (before, after): (UInt8, UInt8) = (bytes[orZero: position - 1], bytes[orZero: position + 1])
      let length: Int =
        switch text[position] {
        case .quote: 1
        case UInt8(ascii: "'"): after.isLetter && endsWithWord(text[..<position]) ? 0 : 1
        case UInt8(ascii: "("): after == UInt8(ascii: ")") ? 0 : 1
        case UInt8(ascii: ")"): before == UInt8(ascii: "(") ? 0 : 1
        case 0xC2: after == 0xAB || after == 0xBB ? 2 : 0
        default: 0
        }
      if length > 0 { marks.append(position..<position + length) }
    }
    return marks
  }

  /// A single letter is the prefix of a literal, as in `E'…'`.
  private static func endsWithWord(_ text: ArraySlice<UInt8>) -> Bool {
    text.count > 1 && text.suffix(2).allSatisfy(\.isLetter) || text.suffix(mark.count).elementsEqual(mark)
  }

  // MARK: - Words

  /// Hidden words that stand together share one mark.
  private func hidingWords(in text: [UInt8], except kept: [Range<Int>], numbers: Numbers = .none) -> [UInt8] {
    var ahead: ArraySlice<Range<Int>> = kept.sorted { $0.lowerBound < $1.lowerBound }[...]
    var (shown, position): ([UInt8], Int) = ([], 0)
    var endOfMark: Int?
    shown.reserveCapacity(text.count)
    while position < text.count {
      while let next = ahead.first, next.upperBound <= position { ahead.removeFirst() }
      let limit: Int = min(text.count, ahead.first?.lowerBound ?? .max)
      let (end, isSafe): (Int, Bool) =
        limit <= position
        ? (min(text.count, ahead.first?.upperBound ?? .max), true)
        : piece(of: text, from: position, upTo: limit, numbers)
      if isSafe {
        shown += text[position..<end]
        if end - position > 1 || !text[position].isOne(of: " .-/+@") { endOfMark = nil }
      } else if let endOfMark {
        shown.removeLast(shown.count - endOfMark)
      } else {
        // A line of JSON stays one.
        let before: ArraySlice<UInt8> = shown.suffix(4).filter { !$0.isOne(of: " -") }.suffix(2)
        let isMember: Bool = text[position].isDigit && before == [.quote, .colon]
        if isMember, shown.last == UInt8(ascii: "-") { shown.removeLast() }
        shown += isMember ? Array("null".utf8) : Self.mark
        endOfMark = shown.count
      }
      position = end
    }
    return shown
  }

  /// A word, a number, an escape or a single other character.
  private func piece(of text: [UInt8], from start: Int, upTo limit: Int, _ numbers: Numbers)
    -> (end: Int, isSafe: Bool)
  {
    let bytes: Span<UInt8> = text.span
    if text[start] == .backslash {
      let isCodeUnit: Bool = bytes[orZero: start + 1] == UInt8(ascii: "u")
      return (min(limit, start + (isCodeUnit ? 6 : bytes[orZero: start + 1].isOne(of: "nrt\\") ? 2 : 1)), !isCodeUnit)
    }
    if text[start] == UInt8(ascii: "["), text[start...].starts(with: Self.mark) {
      return (start + Self.mark.count, true)
    }
    let symbol: Int = KnownWords.lengthOfSymbol(in: text, at: start)
    guard symbol == 0, KnownWords.isOfWord(text[start]) else { return (start + max(1, symbol), true) }
    if text[start].isDigit { return number(in: text, from: start, upTo: limit, numbers) }
    let end: Int = Self.endOfWord(in: text, from: start, upTo: limit)
    let word: ArraySlice<UInt8> = text[start..<end]
    if let address = Self.endOfAddress(in: text, from: start, upTo: limit) { return (address, false) }
    return (end, known.contains(word) && !isPartOfName(word.indices, in: text))
  }

  private static func endOfAddress(in text: [UInt8], from start: Int, upTo limit: Int) -> Int? {
    func end(from first: Int, upTo last: Int) -> Int {
      (first..<last).first { !KnownWords.isOfWord(text[$0]) && !text[$0].isOne(of: ".+-") } ?? last
    }
    let sign: Int = end(from: start, upTo: min(limit, start + 64))
    guard sign + 1 < limit, text[sign] == UInt8(ascii: "@"), text[sign + 1].isLetter else { return nil }
    return end(from: sign + 1, upTo: limit)
  }

  /// Messages begin with `Will` or `Main`, but only a name is such a word alone in quotes, or two in a row.
  private func isPartOfName(_ word: Range<Int>, in text: [UInt8]) -> Bool {
    func isCapitalised(at start: Int) -> Bool {
      text.span[orZero: start] &- 0x41 < 26 && text.span[orZero: start + 1] &- 0x61 < 26
    }
    guard isCapitalised(at: word.lowerBound), !known.isSign(text[word]) else { return false }
    let (before, after): (UInt8, UInt8) = (text.span[orZero: word.lowerBound - 1], text.span[orZero: word.upperBound])
    if before.isOne(of: "\"'"), after.isOne(of: "\"'\\") { return true }
    if after == UInt8(ascii: " "), isCapitalised(at: word.upperBound + 1) { return true }
    guard before == UInt8(ascii: " ") else { return false }
    return isCapitalised(at: Self.startOfWord(in: text, endingAt: word.lowerBound - 1))
  }

  /// Whether the word before or after a number tells what it counts.
  private func isCount(_ number: Range<Int>, in text: [UInt8]) -> Bool {
    let gap: Int = text[..<number.lowerBound].suffix(4).reversed().prefix { $0.isOne(of: " =:\"#") }.count
    let end: Int = number.lowerBound - gap
    if known.isSign(text[Self.startOfWord(in: text, endingAt: end)..<end]) { return true }
    guard text.span[orZero: number.upperBound] == UInt8(ascii: " "), case let next = number.upperBound + 1 else {
      return false
    }
    let after: ArraySlice<UInt8> = text[next..<Self.endOfWord(in: text, from: next, upTo: text.count)]
    let isKey: Bool = text.span[orZero: after.endIndex] == UInt8(ascii: "=")
    return !isKey && after.first.map { $0 &- 0x61 < 26 } == true && (known.isSign(after) || Self.isUnit(after))
  }

  private static func isUnit(_ word: ArraySlice<UInt8>) -> Bool {
    ["s", "ms", "us"].contains { word.elementsEqual($0.utf8) }
  }

  private static func startOfWord(in text: [UInt8], endingAt end: Int) -> Int {
    end - text[..<end].suffix(64).reversed().prefix(while: KnownWords.isOfWord).count
  }

  /// Three groups of digits are a date, an address or a telephone number, however short each is.
  private func number(in text: [UInt8], from start: Int, upTo limit: Int, _ numbers: Numbers)
    -> (end: Int, isSafe: Bool)
  {
    var ends: [Int] = []
    var position: Int = start - 1
    repeat {
      position = (position + 1..<limit).first { !text[$0].isDigit } ?? limit
      ends.append(position)
    } while position + 1 < limit && text[position].isOne(of: " .-/") && text[position + 1].isDigit
    if ends.count > 2 { return (Self.endOfWord(in: text, from: position, upTo: limit), false) }
    let digits: Int = ends.count == 2 && text[ends[0]] == UInt8(ascii: ".") ? ends[1] : ends[0]
    let end: Int = Self.endOfWord(in: text, from: digits, upTo: limit)
    guard case .counts(let wording) = numbers else { return (end, false) }
    if end == digits, text[..<start].suffix(Self.counter.count).elementsEqual(Self.counter) { return (end, true) }
    guard ends[0] - start <= Self.longestNumber else { return (end, false) }
    guard end == digits else { return (end, Self.isUnit(text[digits..<end])) }
    let isZero: Bool = text[start..<end].allSatisfy { $0.isOne(of: "0.") }
    return (end, wording.contains(start) || isZero || isCount(start..<end, in: text))
  }

  private static func endOfWord(in text: [UInt8], from start: Int, upTo limit: Int) -> Int {
    var end: Int = start
    while end < limit, KnownWords.isOfWord(text[end]), KnownWords.lengthOfSymbol(in: text, at: end) == 0 { end += 1 }
    return end
  }
}
