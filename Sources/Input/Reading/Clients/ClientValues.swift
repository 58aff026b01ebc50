/// Finds the data that an application logs beside an attempt: the values of its fields, and email addresses.
///
/// What the analysis reads stays, so that a line means the same with its values hidden.
package struct ClientValues {
  /// A value, and the name that stands shortly before it; an email address has none.
  package struct Value: Sendable {
    let name: [UInt8]
    let text: [UInt8]
    let range: Range<Int>
  }

  private(set) var all: [Value] = []

  fileprivate static let mark: [UInt8] = Array("[hidden]".utf8)

  /// The fields that tell when and where an attempt was made, and how it went.
  private static let technicalNames: Set<String> = [
    "time", "timestamp", "@timestamp", "@t", "ts", "t", "level", "severity", "lvl", "logger", "caller", "msg",
    "message",
    "error", "err", "exception", "status", "result", "op", "errno", "sqlstate", "syscall", "host", "hostname",
    "hostaddr", "address", "addr", "port", "database", "dbname", "db",
  ]
  /// Counts and durations are no longer than this.
  private static let longestNumber: Int = 9
  /// Such as `ok`, `down` or `true`.
  private static let longestState: Int = 5

  init(in line: Span<UInt8>, _ recognizer: inout Recognizer) {
    var position = 0
    while position < line.count {
      guard let found = Self.field(in: line, at: position, &recognizer) ?? Self.address(in: line, at: position) else {
        position += 1
        continue
      }
      // A field's value begins behind its separator, an address before its `@`.
      if all.last?.range.upperBound ?? 0 <= found.range.lowerBound { all.append(found) }
      position = max(position + 1, found.range.upperBound)
    }
  }

  static func hidden(in text: String, _ recognizer: inout Recognizer) -> String {
    let values: [Value] = ClientValues(in: text.utf8.span, &recognizer).all
    return values.isEmpty ? text : String(decoding: hiding(values, in: Array(text.utf8)), as: UTF8.self)
  }

  static func hiding(_ values: [Value], in line: [UInt8]) -> [UInt8] {
    values.reversed().reduce(into: line) { $0.replaceSubrange($1.range, with: mark) }
  }

  /// `"email":"ann"`, `'email': 'ann'` or `email=ann`, with its separator at the position.
  private static func field(in line: Span<UInt8>, at separator: Int, _ recognizer: inout Recognizer) -> Value? {
    let isQuoted: Bool = line[separator] == .colon && separator > 0 && line[separator - 1].isOne(of: "\"'")
    guard isQuoted || line[separator] == UInt8(ascii: "=") else { return nil }
    let nameEnd: Int = isQuoted ? separator - 1 : separator
    let name: Range<Int> = run(in: line, before: nameEnd, of: "_-@")..<nameEnd
    let start: Int = separator + (isQuoted && line.has(" ", at: separator + 1, end: line.count) ? 2 : 1)
    guard !name.isEmpty, start < line.count, case let range = value(in: line, at: start),
      !technicalNames.contains(line.text(name).lowercased()),
      !isPlain(range, in: line, isQuoted: range.lowerBound > start),
      !recognizer.tellsOfAttempt(line.extracting(range))
    else { return nil }
    return Value(name: name.map { line[$0] }, text: range.map { line[$0] }, range: range)
  }

  /// Without its quotes; empty for an object or a list, whose fields are found by themselves.
  private static func value(in line: Span<UInt8>, at start: Int) -> Range<Int> {
    guard line[start].isOne(of: "\"'") else {
      // It ends at the next field, too, so that no byte is searched for each field before it.
      return start..<((start..<line.count).first { line[$0].isOne(of: "= ,;)}]{[`\"'\\") } ?? line.count)
    }
    var end: Int = start + 1
    while end < line.count, line[end] != line[start] { end += line[end] == .backslash ? 2 : 1 }
    return start + 1..<min(end, line.count)
  }

  private static func isPlain(_ value: Range<Int>, in line: Span<UInt8>, isQuoted: Bool) -> Bool {
    if value.isEmpty || line.has("[hidden]", at: value.lowerBound, end: line.count) { return true }
    if value.count <= longestState, value.allSatisfy({ line[$0].isLetter }) { return true }
    let digits: Int = value.prefix { line[$0].isDigit }.count
    let isMeasure: Bool = value.dropFirst(digits).allSatisfy { line[$0].isDigit || line[$0].isOne(of: ".msu") }
    return !isQuoted && (1...longestNumber).contains(digits) && isMeasure
  }

  /// Not the login and the host of a URL, as in `postgres://app@db.example.com:5432`.
  private static func address(in line: Span<UInt8>, at sign: Int) -> Value? {
    guard line[sign] == UInt8(ascii: "@") else { return nil }
    let start: Int = run(in: line, before: sign, of: "._+-")
    let end: Int = (sign + 1..<line.count).first { !isPart(line[$0], or: ".-") } ?? line.count
    let isInURL: Bool = start > 0 && line[start - 1].isOne(of: "/") || line.looksLike(":0", at: end, end: line.count)
    let hasDomain: Bool = (sign + 1..<max(sign + 1, end - 1)).contains {
      line[$0] == UInt8(ascii: ".") && line[$0 + 1].isLetter
    }
    guard start < sign, hasDomain, !isInURL else { return nil }
    return Value(name: [], text: (start..<end).map { line[$0] }, range: start..<end)
  }

  /// Where the letters, digits and marks before a position begin.
  private static func run(in line: Span<UInt8>, before end: Int, of marks: StaticString) -> Int {
    let longest: Int = 64
    return (max(0, end - longest)..<end).last { !isPart(line[$0], or: marks) }.map { $0 + 1 } ?? max(0, end - longest)
  }

  private static func isPart(_ byte: UInt8, or marks: StaticString) -> Bool {
    byte.isLetter || byte.isDigit || byte.isOne(of: marks)
  }
}

extension ClientValues.Value {
  /// Hides it in the line as a collector has written it, where quotes may be escaped.
  package func hide(in line: inout [UInt8]) {
    let longestSeparator: Int = 8
    let own: Range<Int>? = line.ranges(of: text).first { range in
      name.isEmpty || line[..<range.lowerBound].suffix(name.count + longestSeparator).contains(name)
    }
    if let own { line.replaceSubrange(own, with: ClientValues.mark) }
  }
}
